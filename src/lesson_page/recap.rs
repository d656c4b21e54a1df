//! The end of a lesson: its closing questions, then how the learner did, what the lesson has taught
//! and the way on.

use std::rc::Rc;

use faultline_curriculum::glossary::Term;
use faultline_curriculum::outline::{GoalOutline, LessonOutline};
use faultline_curriculum::{Lesson, Link};
use faultline_sharing::Address;
use faultline_storage::results::{GoalResult, Results};
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::app::el::{El, button_of, el};
use crate::app::outline::{self, outline};
use crate::app::prose::blocks;
use crate::app::quiz::{Asked, Quiz, Setting};
use crate::app::{dom, results};
use crate::content::{LessonRef, Unloaded};

pub fn content(lesson: LessonRef) -> Html {
    html! { <Ending {lesson} /> }
}

/// The recap in presenter mode. A room sees none of the presenter's own results.
pub(super) fn for_room(lesson: LessonRef) -> El {
    let slug = &lesson.0.slug;
    let goals = outline()
        .lesson(slug)
        .into_iter()
        .flat_map(|one| &one.goals);
    let goal = |goal: &'static GoalOutline| {
        el("li").child(link(Address::of_step(slug, &goal.id)).text(goal.title.as_str()))
    };
    el("div")
        .child(recap(lesson))
        .child(el("ol").class("standings").children(goals.map(goal)))
}

#[derive(PartialEq, Properties)]
struct Props {
    lesson: LessonRef,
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
    let Props { lesson } = *props;
    let phase = use_state(|| Phase::Loading);
    let setter = phase.setter();
    let begin = Callback::from(move |always_asks: bool| {
        let setter = setter.clone();
        spawn_local(async move {
            setter.set(load(lesson, always_asks).await.unwrap_or(Phase::Unloaded));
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
            outline.map(|lesson| standing(lesson, ask_again))
        }
        Phase::Unloaded => Some(
            el("p")
                .set("role", "alert")
                .text("The questions did not load. Check your connection. ")
                .child(button_of("btn", "Try again").on_click(ask_again)),
        ),
    };
    el("div").child_some(standing).child(recap(lesson)).into()
}

/// A learner who has answered everything correctly is asked again only on request.
async fn load(LessonRef(lesson): LessonRef, always_asks: bool) -> Result<Phase, Unloaded> {
    let Some(lesson) = outline::load().await?.lesson(&lesson.slug) else {
        return Ok(Phase::Recap);
    };
    let is_due = always_asks || correct(lesson, &results::of(lesson)) < lesson.questions.len();
    if lesson.questions.is_empty() || !is_due {
        return Ok(Phase::Recap);
    }
    Ok(Phase::Asking(outline::questions(lesson).await?.into()))
}

fn correct(lesson: &LessonOutline, results: &Results) -> usize {
    let is_right = |id: &&String| results.answer(id) == Some(true);
    lesson.questions.iter().filter(is_right).count()
}

/// The lesson's goals and questions, each with how it went.
fn standing(lesson: &'static LessonOutline, ask_again: Callback<MouseEvent>) -> El {
    let results = results::of(lesson);
    let goal = |goal: &'static GoalOutline| {
        el("li")
            .child(link(Address::of_step(&lesson.slug, &goal.id)).text(goal.title.as_str()))
            .child(goal_standing(results.goal(&goal.id)))
    };
    let count = lesson.questions.len();
    let correct = correct(lesson, &results);
    let score = el("span")
        .class(if correct == count { "right" } else { "muted" })
        .text(format!("{correct} of {count} answered correctly"));
    let again = button_of("btn", "Back to the questions")
        .id("ask-again")
        .on_click(ask_again);
    el("ol")
        .class("standings")
        .id("standing")
        .set("tabindex", "-1")
        .set("aria-label", "Questions and goals")
        .child_some((count > 0).then(|| el("li").child(again).child(score)))
        .children(lesson.goals.iter().map(goal))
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

fn recap(lesson: LessonRef) -> El {
    let outline = outline().lesson(&lesson.0.slug);
    // Without questions, this is the dialog's own title.
    let heading = outline
        .filter(|one| !one.questions.is_empty())
        .map(|_| el("h3").text("Recap"));
    let incidents = outline.and_then(|one| Link::to_incidents(&one.incidents));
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
        .child(el("p").child(playground))
        .child(onward(lesson))
}

/// The next lesson and, if that is optional, the next one that is not. The black button keeps the
/// learner on the kind of lesson that they have just taken.
fn onward(lesson: LessonRef) -> El {
    let is_optional = |lesson: &LessonRef| outline().is_optional(&lesson.0.slug);
    let to = |prefix: &str, lesson: &Lesson| {
        el("a")
            .set("href", Address::lesson(&lesson.slug).to_string())
            .text(format!("{prefix}: {}", lesson.title))
    };
    let mut later = std::iter::successors(lesson.following(), |one| one.following());
    let core = later.find(|one| !is_optional(one));
    let (next, other) = match (lesson.following().filter(is_optional), core) {
        (Some(optional), _) if is_optional(&lesson) => {
            (Some(optional), core.map(|core| to("Skip to", core.0)))
        }
        (optional, _) => (core, optional.map(|one| to("Optional", one.0))),
    };
    let next = match next {
        Some(next) => to("Next", next.0),
        None => el("a")
            .set("href", Address::Course.to_string())
            .text("All lessons"),
    };
    el("div")
        .class("onward")
        .child(next.class("black").id("next-lesson"))
        .child_some(other)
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
