//! A lesson on paper, as HTML that `static/page/handout.css` lays out.

use faultline_lesson::direction::isolated;
use faultline_lesson::goals::Goal;
use faultline_lesson::question::Question;
use faultline_lesson::sentences::plain_question;
use faultline_lesson::{Block, Lesson, Step};
use faultline_view::arrangement::Shown;
use faultline_view::display::{DisplayList, Size};
use faultline_view::paint::paint_untitled;
use faultline_view::picture::{Picture, row, space};
use faultline_view::svg::{self, Description, escaped};
use faultline_view::theme::Theme;
use faultline_view::{Panel, sentences};

use crate::Session;
use crate::exports::html::{self, blocks, element, inlines};
use crate::sharing::Address;

/// The picture's size in pixels, chosen so that its text is about 8 points at the width of a page.
const PICTURE_SIZE: Size = Size {
    width: 920.0,
    height: 600.0,
    scale: 1.0,
};

/// The most lines of a program that fit on the first page.
const MAX_PROGRAM_LINES: usize = 10;

/// The worksheet for a class: a session's stage, the lesson's address on a site, and the questions
/// with room for answers. `goals` has the ids of the steps that set goals.
pub fn worksheet(lesson: &Lesson, session: &Session, site: &str, goals: &[String]) -> String {
    let picture = picture(session);
    pages(lesson, &escaped(&caption(lesson, site)), &picture, goals)
}

/// [`worksheet`] for an edited lesson, with the `link` to it if it is a copy.
pub fn edited_worksheet(
    lesson: &Lesson,
    session: &Session,
    site: &str,
    goals: &[String],
    link: Option<&str>,
) -> String {
    let caption = match link {
        Some(link) => {
            // `static/live/print-code.js` adds its QR code.
            let start = format!("a class=copy-link href=\"{}\"", escaped(link));
            element(
                &start,
                "Faultline: open the link that your instructor has shared.",
            )
        }
        None => escaped(&caption(lesson, site)),
    };
    pages(lesson, &caption, &picture(session), goals)
}

/// The picture of the lesson's first step, as a narrow screen shows it. Any other could give an
/// answer away, so there is none for a session at a later step.
fn picture(session: &Session) -> String {
    let shown = session.staging().shown(false, false);
    if session.step_index() > 0 {
        String::new()
    } else if shown == Shown::Result && session.view(0).has_results() {
        html::stage(session, PICTURE_SIZE) + &legend(session)
    } else {
        let size = Size::new(PICTURE_SIZE.width, PICTURE_SIZE.height * 0.8);
        html::mechanism(session, session.followed_pane(), size)
    }
}

/// A worksheet with a caption and a picture, both in HTML.
fn pages(lesson: &Lesson, caption: &str, picture: &str, goals: &[String]) -> String {
    let code = &lesson.opening.code;
    let program = (1..=MAX_PROGRAM_LINES)
        .contains(&code.lines().count())
        .then(|| Block::Code(code.clone()));
    let promise = match lesson.subtitle.as_str() {
        "" => &lesson.promise,
        question => question,
    };
    let front = [
        element("p class=name", "Name"),
        element("p class=caption", caption),
        element("h1", &escaped(&lesson.title)),
        element("p class=promise", &escaped(promise)),
        picture.to_owned(),
        blocks(&lesson.intro),
        blocks(program.as_slice()),
    ];
    let mut parts = vec![element("header", &front.concat())];
    let is_task = |step: &Step| !step.options.is_empty() || goals.contains(&step.id);
    let first_question = lesson.steps.iter().position(is_task);
    for (index, step) in lesson.steps.iter().enumerate() {
        // The narration after the first question or goal explains earlier answers, even in steps
        // that set a task. From there on, print only the questions and tasks themselves.
        let shows_narration = first_question.is_none_or(|first| index <= first);
        // Print a step's heading, which sets the scene, unless it would give away the outcome of
        // the previous task.
        let follows_task = lesson.steps[..index].last().is_some_and(is_task);
        let is_titled = shows_narration || !follows_task || goals.contains(&step.id);
        let (text, task) = match step.action.label.as_str() {
            _ if step.by_code => {
                let text = if shows_narration {
                    inlines(&step.say)
                } else {
                    "Complete the programming task on the page.".to_owned()
                };
                (text, "What did you change, and why?".to_owned())
            }
            _ if goals.contains(&step.id) => {
                let text = if shows_narration {
                    inlines(&step.say)
                } else {
                    format!("Solve this goal at step {} on the page.", index + 1)
                };
                (text, "What did you do, and why did it work?".to_owned())
            }
            _ if !step.options.is_empty() => {
                let text = if shows_narration {
                    inlines(&step.say)
                } else {
                    escaped(&plain_question(&step.say))
                };
                let task = "Tick your prediction before you run it. What happened, and why?";
                (
                    with_other_run_warning(lesson, index, text, picture),
                    task.to_owned(),
                )
            }
            _ if !shows_narration => continue,
            "" => (inlines(&step.say), "In your own words:".to_owned()),
            label => (
                inlines(&step.say),
                format!("Press “{}”. What do you see?", isolated(label)),
            ),
        };
        let options = step
            .options
            .iter()
            .map(|text| element("li", &isolated_html(text)));
        let step = [
            heading(lesson, index, is_titled),
            element("p", &text),
            element("ul class=boxes", &options.collect::<String>()),
            element("p class=task", &escaped(&task)),
        ];
        parts.push(element("section", &step.concat()));
    }
    if lesson.story.is_none() {
        let task = format!("Explain in your own words: {}.", lesson.teaches.join(", "));
        let terms = element("h2", "Terms") + &element("p class=task", &escaped(&task));
        parts.push(element("section", &terms));
    }
    element("article class=handout", &parts.join("\n"))
}

/// Warns that a question is not about the worksheet's picture, which could suggest a wrong answer.
fn with_other_run_warning(
    lesson: &Lesson,
    index: usize,
    question: String,
    picture: &str,
) -> String {
    let changes_run = |step: &Step| step.action.run.is_some() || !step.action.set.is_empty();
    if !lesson.steps[..index].iter().any(changes_run) {
        return question;
    }
    let lead = match picture {
        "" => "Look",
        _ => "This is not the run in the picture, so look",
    };
    let words = format!("{lead} at step {} on the page.", index + 1);
    element("em", &words) + " " + &isolated(&question)
}

/// The caption with the lesson's address. A story's link is too long to type, so it is left out.
fn caption(lesson: &Lesson, site: &str) -> String {
    match lesson.story {
        Some(_) => "Faultline".to_owned(),
        None => format!("Faultline: {}", Address::lesson(&lesson.slug).on(site)),
    }
}

/// The answer key for the instructor: each step with its answer and the reasons, the solution, and
/// the notes. It includes the hints and the solution of each of these goals, whose scripts the
/// caller has replaced with words.
pub fn key(lesson: &Lesson, goals: &[Goal]) -> String {
    let mut parts = vec![element(
        "h1",
        &format!("Key: {}", isolated_html(&lesson.title)),
    )];
    for (index, step) in lesson.steps.iter().enumerate() {
        let right = step
            .right()
            .map(|right| format!("Answer: {}", isolated_html(right)));
        let goal = goals.iter().find(|goal| goal.id == step.id);
        let step = [
            heading(lesson, index, true),
            element("p", &inlines(&step.say)),
            goal.map(solution).unwrap_or_default(),
            right
                .map(|right| element("p class=right", &right))
                .unwrap_or_default(),
            element("p", &inlines(&step.feedback)),
            blocks(&step.why),
        ];
        parts.push(element("section", &step.concat()));
    }
    for goal in goals {
        if let Some(task) = &goal.task {
            let task = element("h2", &escaped(&goal.title)) + &element("p", &escaped(task));
            parts.push(element("section", &(task + &solution(goal))));
        }
    }
    if let Some(code) = lesson
        .code
        .as_ref()
        .filter(|code| lesson.is_written() && lesson.story.is_none() && !code.solution.is_empty())
    {
        parts.push(section("A solution", &[Block::Code(code.solution.clone())]));
    }
    parts.push(section("Recap", &lesson.remember));
    parts.push(section("For the presenter", &lesson.notes));
    element("article class=handout", &parts.join("\n"))
}

/// The closing questions on a lesson's worksheet. A brief's questions would give away its answer,
/// so they are only mentioned.
pub fn printed_questions(lesson: &Lesson) -> String {
    if lesson.brief_step().is_some() && !lesson.questions.is_empty() {
        return element(
            "article class=handout",
            "<p>The closing questions follow the debrief.</p>",
        );
    }
    closing_questions(&lesson.questions, false)
}

/// The closing questions, to follow a worksheet or, with their answers, a key.
pub fn closing_questions(questions: &[Question], with_answers: bool) -> String {
    let question = |(closing, number): (&Question, usize)| {
        let rest = if with_answers {
            let right = format!(
                "Answer: {}",
                isolated_html(&closing.options[closing.answer])
            );
            element("p class=right", &right) + &element("p", &escaped(&closing.why))
        } else {
            let options = closing
                .options
                .iter()
                .map(|text| element("li", &isolated_html(text)));
            element("ul class=boxes", &options.collect::<String>())
        };
        let heading = element("h2", &format!("Check yourself: question {number}"));
        element(
            "section",
            &[heading, element("p", &escaped(&closing.ask)), rest].concat(),
        )
    };
    let sections: String = questions.iter().zip(1..).map(question).collect();
    match questions {
        [] => sections,
        _ => element("article class=handout", &sections),
    }
}

/// A goal's hints, and its solution unless that is withheld.
fn solution(goal: &Goal) -> String {
    let hints = goal
        .hints
        .iter()
        .map(|hint| element("p", &format!("Hint: {}", isolated_html(hint))));
    let moves = format!("A solution: {}", escaped(&goal.solution.join("; ")));
    let moves = element("p class=right", &moves);
    let moves = (!goal.solution.is_empty()).then_some(moves);
    hints.chain(moves).collect()
}

/// The picture's legend.
fn legend(session: &Session) -> String {
    let panel = Panel::from(Picture::new(row([
        session.view(0).legend,
        space().wide(1.0),
    ])));
    let size = Size::new(PICTURE_SIZE.width, 30.0);
    let mut list = DisplayList::new();
    paint_untitled(&panel, size, &mut list);
    let words = Description {
        title: "Legend",
        description: &sentences::panel(&panel).join(" "),
    };
    element(
        "figure class='drawing caption'",
        &svg::write(&list, size, &Theme::LIGHT, words),
    )
}

/// A step's number with its own heading, or else with its kind of task.
fn heading(lesson: &Lesson, index: usize, with_event: bool) -> String {
    let step = &lesson.steps[index];
    let title = if with_event {
        isolated_html(&step.event)
    } else if step.by_code {
        "Write a program.".to_owned()
    } else {
        "Make a prediction.".to_owned()
    };
    element("h2", &format!("Step {}. {title}", index + 1))
}

/// An author's text as HTML, isolated so that its direction cannot reorder the fixed words or the
/// tick box before it.
fn isolated_html(text: &str) -> String {
    escaped(&isolated(text))
}

fn section(title: &str, text: &[Block]) -> String {
    match text {
        [] => String::new(),
        _ => element("section", &(element("h2", title) + &blocks(text))),
    }
}
