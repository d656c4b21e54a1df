//! The end of a lesson: its closing questions, then how the learner did, what the lesson has taught
//! and the way on.

use std::rc::Rc;

use faultline_curriculum::glossary::Term;
use faultline_curriculum::outline::{GoalOutline, LessonOutline};
use faultline_curriculum::roadmap::MainPart;
use faultline_curriculum::{Link, Step};
use faultline_sharing::Address;
use faultline_storage::progress::Progress;
use faultline_storage::results::{GoalResult, Results};
use faultline_systems::text::pluralise;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::view::PageView;
use crate::app::el::{El, button_of, el};
use crate::app::outline::{self, outline};
use crate::app::prose::blocks;
use crate::app::quiz::{Asked, Quiz, Setting};
use crate::app::{dom, journey, results};
use crate::content::{LessonRef, Unloaded, roadmap};
use crate::workspace::keys::Press;

#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    lesson: LessonRef,
    progress: Rc<Progress>,
    /// Set if only the main part has ended.
    main_part: Option<MainPart>,
    on_deeper: Callback<MouseEvent>,
}

impl PageView<'_> {
    pub(super) fn recap(&self) -> Props {
        let main_part = self.state.content().extras().main_part;
        Props {
            lesson: self.lesson(),
            progress: Rc::clone(&self.site.progress),
            main_part: main_part.filter(|_| self.state.offers_deeper()),
            on_deeper: self.presses(Press::Deeper),
        }
    }
}

impl Props {
    /// The optional steps that lie ahead.
    fn steps_ahead(&self) -> &'static [Step] {
        self.main_part
            .map_or(&[], |part| &self.lesson.0.steps[part.steps..])
    }

    /// The lesson's goals, apart from those of such steps.
    fn goals(&self) -> impl Iterator<Item = &'static GoalOutline> {
        let lesson = outline().lesson(&self.lesson.0.slug).into_iter();
        let goals = lesson.flat_map(|one| &one.goals);
        goals.filter(|goal| self.steps_ahead().iter().all(|step| step.id != goal.id))
    }
}

pub fn content(props: Props) -> Html {
    html! { <Ending ..props /> }
}

/// The recap in presenter mode. A room sees none of the presenter's own results.
pub(super) fn for_room(props: &Props) -> El {
    let slug = &props.lesson.0.slug;
    let goal = |goal: &'static GoalOutline| {
        el("li").child(link(Address::of_step(slug, &goal.id)).text(goal.title.as_str()))
    };
    el("div").child(recap(props)).child(
        el("ol")
            .class("standings")
            .children(props.goals().map(goal)),
    )
}

/// The questions come first, because the recap would give their answers away.
enum Phase {
    Loading,
    Asking(Rc<[Asked]>),
    Recap,
    /// The recap, because the questions did not load.
    Unloaded,
}

#[component]
fn Ending(props: &Props) -> Html {
    let Props {
        lesson, main_part, ..
    } = *props;
    let phase = use_state(|| Phase::Loading);
    let setter = phase.setter();
    let begin = Callback::from(move |always_asks: bool| {
        let setter = setter.clone();
        spawn_local(async move {
            setter.set(
                load(lesson, main_part, always_asks)
                    .await
                    .unwrap_or(Phase::Unloaded),
            );
        });
    });
    let ask_again = begin.reform(|_| true);
    use_effect_with((), move |()| begin.emit(false));
    use_effect_with(matches!(*phase, Phase::Recap), |&is_recap| {
        if is_recap {
            dom::focus("standing");
        }
    });
    let standing = match &*phase {
        Phase::Loading => return el("p").class("loading").text("Loading\u{2026}").into(),
        Phase::Asking(questions) => {
            let setter = phase.setter();
            let on_end = Callback::from(move |()| setter.set(Phase::Recap));
            return html! { <Quiz questions={questions.clone()} setting={Setting::Lesson} {on_end} /> };
        }
        Phase::Recap => {
            let outline = outline().lesson(&lesson.0.slug);
            outline.map(|lesson| standing(props, lesson, ask_again))
        }
        Phase::Unloaded => Some(
            el("p")
                .set("role", "alert")
                .text("The questions did not load. Check your connection. ")
                .child(button_of("btn", "Try again").on_click(ask_again)),
        ),
    };
    el("div").child_some(standing).child(recap(props)).into()
}

/// A learner who has answered everything correctly is asked again only on request.
async fn load(
    LessonRef(lesson): LessonRef,
    main_part: Option<MainPart>,
    always_asks: bool,
) -> Result<Phase, Unloaded> {
    let Some(lesson) = outline::load().await?.lesson(&lesson.slug) else {
        return Ok(Phase::Recap);
    };
    let (mut due, results) = (question_ids(lesson, main_part), results::of(lesson));
    // After the optional steps, the main part's questions are not asked a second time.
    if let Some(earlier) = roadmap()
        .main_part(&lesson.slug)
        .filter(|_| main_part.is_none() && !always_asks)
    {
        let (asked, rest) = due.split_at(earlier.questions);
        if asked.iter().all(|id| results.answer(id).is_some()) {
            due = rest;
        }
    }
    if due.is_empty() || !always_asks && correct(due, &results) == due.len() {
        return Ok(Phase::Recap);
    }
    let mut questions = outline::questions(lesson).await?;
    questions.retain(|asked| due.contains(&asked.question.id));
    Ok(Phase::Asking(questions.into()))
}

/// The questions on what the learner has seen.
fn question_ids(lesson: &LessonOutline, main_part: Option<MainPart>) -> &[String] {
    main_part.map_or(&lesson.questions, |part| {
        &lesson.questions[..part.questions]
    })
}

fn correct(ids: &[String], results: &Results) -> usize {
    ids.iter()
        .filter(|id| results.answer(id) == Some(true))
        .count()
}

/// The lesson's goals and questions, each with how it went.
fn standing(props: &Props, lesson: &'static LessonOutline, ask_again: Callback<MouseEvent>) -> El {
    let results = results::of(lesson);
    let goal = |goal: &'static GoalOutline| {
        el("li")
            .child(link(Address::of_step(&lesson.slug, &goal.id)).text(goal.title.as_str()))
            .child(goal_standing(results.goal(&goal.id)))
    };
    let questions = question_ids(lesson, props.main_part);
    let (count, correct) = (questions.len(), correct(questions, &results));
    let answered = questions.iter().filter_map(|id| results.answer(id)).count();
    let words = match answered {
        0 => "Not answered yet".to_owned(),
        _ => format!("{correct} of {count} answered correctly"),
    };
    let score = el("span")
        .class(if correct == count { "right" } else { "muted" })
        .text(words);
    let again = button_of("btn", "Back to the questions")
        .id("ask-again")
        .on_click(ask_again);
    el("ol")
        .class("standings")
        .id("standing")
        .set("tabindex", "-1")
        .set("aria-label", "Questions and goals")
        .child_some((count > 0).then(|| el("li").child(again).child(score)))
        .children(props.goals().map(goal))
}

fn goal_standing(result: Option<&GoalResult>) -> El {
    let is_solved = result.is_some_and(GoalResult::is_solved);
    let words = match result.and_then(GoalResult::link) {
        Some(to) => link(to.to_owned()).set("title", "Open your solution"),
        None => el("span"),
    };
    words
        .class(if is_solved { "right" } else { "muted" })
        .text(results::standing(result))
}

/// A link within the lesson. The browser would ignore it if its address were open already.
pub(super) fn link(to: String) -> El {
    el("a")
        .set("href", to.clone())
        .on_click(Callback::from(move |_| {
            if dom::window().location().hash().is_ok_and(|open| open == to) {
                dom::go(&to);
            }
        }))
}

fn recap(props: &Props) -> El {
    let lesson = props.lesson;
    let outline = outline().lesson(&lesson.0.slug);
    // Without questions, this is the dialog's own title.
    let heading = outline
        .filter(|one| !one.questions.is_empty())
        .map(|_| el("h3").text("Recap"));
    let incidents = outline.and_then(|one| Link::to_incidents(&one.incidents));
    let briefs = outline.and_then(|one| Link::to_briefs(&one.briefs));
    let playground = el("a")
        .set(
            "href",
            Address::lesson(&lesson.0.opening.system).to_string(),
        )
        .text("Experiment in the playground");
    el("div")
        .class("prose recap")
        .child_some(heading)
        .child(blocks(&lesson.0.remember))
        .child_some(terms(lesson))
        .child(el("h3").text("Further reading"))
        .child(blocks(&lesson.0.reading))
        .child(blocks(incidents.as_slice()))
        .child(blocks(briefs.as_slice()))
        .child(el("p").child(playground))
        .child(onward(props))
}

/// The way to the next lesson, and into the optional steps.
fn onward(props: &Props) -> El {
    let (lesson, journey) = (props.lesson, journey::of(&props.progress));
    let (next, other, home) = match journey.path_through(lesson.0) {
        Some(_) => (
            journey.following(lesson.0).map(LessonRef),
            None,
            "Back to the paths",
        ),
        None => {
            let (next, other) = next_in_course(lesson);
            (next, other, "All lessons")
        }
    };
    let next = match next {
        Some(next) => lesson_link("Next", next),
        None => el("a").set("href", Address::Course.to_string()).text(home),
    };
    let deeper = props.main_part.map(|part| {
        let action = &lesson.0.steps[part.steps - 1].action.label;
        let steps = pluralise(props.steps_ahead().len(), "more step");
        button_of("btn", "Go deeper")
            .id("go-deeper")
            .on_click(props.on_deeper.clone())
            .child(el("small").text(format!(" {action} \u{b7} {steps}")))
    });
    el("div")
        .class("onward")
        .child(next.class("black").id("next-lesson"))
        .child_some(deeper)
        .child_some(other)
}

/// The next lesson of the kind that the learner has just taken, optional or not, and a link to the
/// other kind if the course forks here.
fn next_in_course(lesson: LessonRef) -> (Option<LessonRef>, Option<El>) {
    let is_optional = |lesson: &LessonRef| outline().is_optional(&lesson.0.slug);
    let mut later = std::iter::successors(lesson.following(), |one| one.following());
    let core = later.find(|one| !is_optional(one));
    match lesson.following().filter(is_optional) {
        Some(optional) if is_optional(&lesson) => (
            Some(optional),
            core.map(|core| lesson_link("Skip to", core)),
        ),
        optional => (core, optional.map(|one| lesson_link("Optional", one))),
    }
}

fn lesson_link(prefix: &str, LessonRef(lesson): LessonRef) -> El {
    el("a")
        .set("href", Address::lesson(&lesson.slug).to_string())
        .text(format!("{prefix}: {}", lesson.title))
}

/// The terms that a lesson teaches, with their definitions.
fn terms(LessonRef(lesson): LessonRef) -> Option<El> {
    let defined = |name: &String| lesson.terms.iter().find(|term| term.name == *name);
    let entry = |term: &'static Term| {
        [
            el("dt").text(term.heading()),
            el("dd").text(term.definition.as_str()),
        ]
    };
    let entries: Vec<El> = lesson
        .teaches
        .iter()
        .filter_map(defined)
        .flat_map(entry)
        .collect();
    (!entries.is_empty()).then(|| {
        el("section")
            .child(el("h3").text("Terms"))
            .child(el("dl").class("terms").children(entries))
    })
}
