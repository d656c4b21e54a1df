//! A story on paper, with each step's picture and sentence made from its own runs.

use faultline_lesson::direction::isolated;
use faultline_lesson::{Inline, Lesson};
use faultline_session::exports::html::{self, blocks, element, inlines};
use faultline_session::{Session, names};
use faultline_view::View;
use faultline_view::arrangement::Shown;
use faultline_view::display::Size;
use faultline_view::svg::escaped;

use crate::story_results::{StoryResults, open_earlier, open_scene};
use crate::{Comparison, Outcome, Summary, find_question, has_same_panes, summarise};

/// Two steps fit on a page at this size, with text of about 8 points.
const PICTURE_SIZE: Size = Size {
    width: 920.0,
    height: 370.0,
    scale: 1.0,
};
/// The most events in one document, because the browser waits for them. Steps that exceed it are
/// printed without their pictures.
const MAX_EVENTS: u64 = 9_000_000;
/// The most that one pane may use, so that a long run does not starve the other steps.
const MAX_PANE_EVENTS: u64 = MAX_EVENTS / 3;

/// A step's stage.
struct Staged {
    session: Session,
    summary: Option<Summary>,
}

impl Staged {
    /// None if the step is not a run, lacks a recording or exceeds the `budget` of events.
    fn of(story: &Lesson, step: usize, results: &StoryResults, budget: &mut u64) -> Option<Self> {
        let scene = story.scene(step).filter(|scene| scene.cover.is_none())?;
        let mut session = open_scene(story, step)?;
        results.play_on(&mut session).then_some(())?;
        let progress = session.settle(MAX_PANE_EVENTS.min(*budget));
        *budget = budget.saturating_sub(progress.events);
        progress.reached.then_some(())?;
        let Some(result) = &scene.result else {
            let summary = None;
            return Some(Self { session, summary });
        };
        let mut complete = |session: &Session| {
            let mut outcome = Outcome::of(session);
            outcome.set_end(result.end);
            for _ in 0..session.pane_count() {
                *budget = budget.saturating_sub(outcome.advance(MAX_PANE_EVENTS.min(*budget)));
            }
            outcome.is_complete().then_some(outcome)
        };
        let after = complete(&session)?;
        let before = match open_earlier(&session) {
            Some(mut earlier) => {
                results.play_on(&mut earlier).then_some(())?;
                Some(complete(&earlier)?)
            }
            None => None,
        };
        let before = before.filter(|before| has_same_panes(before.run(), after.run()));
        let titles = match session.pane_count() {
            1 => Vec::new(),
            _ => names::titles(&session),
        };
        let asked = before
            .as_ref()
            .filter(|_| result.is_question && titles.is_empty());
        let runs = asked.map(|before| [before.run().clone(), after.run().clone()]);
        let (summary, _) = summarise(Comparison {
            after: &after,
            before: before.as_ref(),
            question: runs.and_then(|runs| find_question(&session, &runs)),
            step: None,
            titles: &titles,
        });
        let summary = Some(summary);
        Some(Self { session, summary })
    }

    fn mechanism(&self, size: Size) -> String {
        html::mechanism(&self.session, self.session.followed_pane(), size)
    }

    /// The charts, if the system has any.
    fn results(&self, size: Size) -> Option<String> {
        let session = &self.session;
        session.view(0).has_results().then_some(())?;
        let results = |pane| match &self.summary {
            Some(summary) => summary.results(pane, &session.view(pane), summary.end.as_secs_f64()),
            None => session.view(pane),
        };
        let views: Vec<View> = (0..session.pane_count()).map(results).collect();
        Some(html::results(session, &views, &session.focus().marks, size))
    }

    /// The one picture that a narrow screen shows.
    fn picture(&self) -> String {
        let shown = self.session.staging().shown(false, false);
        let results = (shown != Shown::Mechanism).then(|| self.results(PICTURE_SIZE));
        (results.flatten()).unwrap_or_else(|| self.mechanism(PICTURE_SIZE))
    }
}

/// A step as paper shows it.
pub struct PrintedStep {
    /// Its stage, in HTML.
    pub picture: String,
    /// Its narration, followed by the sentence on its result if it has one.
    pub narration: Vec<Inline>,
}

impl PrintedStep {
    /// A step with both its mechanism and its charts, each at a size.
    pub fn in_full(story: &Lesson, step: usize, results: &StoryResults, size: Size) -> Self {
        let mut budget = MAX_EVENTS;
        Self::of(story, step, results, &mut budget, |staged| {
            staged.mechanism(size) + &staged.results(size).unwrap_or_default()
        })
    }

    fn of(
        story: &Lesson,
        step: usize,
        results: &StoryResults,
        budget: &mut u64,
        draw: impl FnOnce(&Staged) -> String,
    ) -> Self {
        let (picture, sentence) = if let Some(hashes) = results.hashes_at(story, step) {
            (hashes.drawing.clone(), Some(hashes.sentence.clone()))
        } else if let Some(staged) = Staged::of(story, step, results, budget) {
            let picture = draw(&staged);
            (picture, staged.summary.map(|it| it.sentence.to_string()))
        } else {
            (pointer_to(step), None)
        };
        let mut narration = story.steps[step].say.clone();
        if story.scene(step).is_some_and(|scene| scene.says_result) {
            let sentence = sentence.as_deref().unwrap_or("The page shows the result.");
            let space = if narration.is_empty() { "" } else { " " };
            narration.push(Inline::Text(format!("{space}{sentence}")));
        }
        Self { picture, narration }
    }
}

fn pointer_to(step: usize) -> String {
    let text = format!("Look at step {} on the page.", step + 1);
    element("p", &element("em", &text))
}

/// The story with its sentences written into the narration, for an answer key. Any other lesson
/// stays as it is.
pub fn with_sentences(story: &Lesson, results: &StoryResults) -> Lesson {
    let mut written = story.clone();
    let mut budget = MAX_EVENTS;
    for (index, step) in written.steps.iter_mut().enumerate() {
        step.say = PrintedStep::of(story, index, results, &mut budget, |_| String::new()).narration;
        // The step that answers a question repeats its longer text.
        if step.scene.is_some() && index > 0 && step.why == story.steps[index - 1].why {
            step.why.clear();
        }
    }
    written
}

/// The worksheet, which leaves out each step that answers the question before it.
pub fn worksheet(story: &Lesson, results: &StoryResults, link: Option<&str>) -> String {
    let caption = match link {
        // `static/live/print-code.js` adds its QR code.
        Some(link) => element(
            &format!("a class=copy-link href=\"{}\"", escaped(link)),
            "Faultline: open the link that your instructor has shared.",
        ),
        None => "Faultline".to_owned(),
    };
    let front = [
        element("p class=name", "Name"),
        element("p class=caption", &caption),
        element("h1", &escaped(&story.title)),
        blocks(&story.intro),
    ];
    let mut budget = MAX_EVENTS;
    let mut parts = vec![element("section", &front.concat())];
    for (index, step) in story.steps.iter().enumerate() {
        let is_answer = index > 0 && !story.steps[index - 1].options.is_empty();
        if is_answer && step.options.is_empty() {
            continue;
        }
        // A question that is also an answer keeps only its own words.
        let printed = if is_answer {
            PrintedStep {
                picture: pointer_to(index),
                narration: step.say.clone(),
            }
        } else {
            PrintedStep::of(story, index, results, &mut budget, Staged::picture)
        };
        let number = index + 1;
        let heading = if is_answer { "" } else { &step.event };
        let option = |text: &String| element("li", &escaped(&isolated(text)));
        let task = if step.options.is_empty() {
            "Why does this happen?"
        } else {
            "Tick your prediction before you run it. What happened, and why?"
        };
        let section = [
            element(
                "h2",
                &format!("Step {number}. {}", escaped(&isolated(heading))),
            ),
            printed.picture,
            element("p", &inlines(&printed.narration)),
            element(
                "ul class=boxes",
                &step.options.iter().map(option).collect::<String>(),
            ),
            element("p class=task", task),
        ];
        parts.push(element("section", &section.concat()));
    }
    element("article class=handout", &parts.join("\n"))
}
