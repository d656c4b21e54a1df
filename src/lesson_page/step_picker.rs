//! Where the reader is in the lesson, and the way to any other step.

use std::cmp::Ordering;

use faultline_course::{Session, Step};
use yew::prelude::*;

use super::{LessonPage, Msg, Over};
use crate::app::el::{El, button_of, el};
use crate::app::results::{self, GoalResult};
use crate::content::LessonRef;
use crate::workspace::intent::{Intent, Workspace};
use crate::workspace::keys::Press;

impl LessonPage {
    pub(super) fn step_picker(&self, ctx: &Context<Self>, index: usize) -> El {
        let (link, steps) = (ctx.link(), &self.lesson.0.steps);
        let back = (index > 0).then(|| {
            Html::from(
                button_of("back", "Back")
                    .id("back")
                    .on_click(link.callback(|_| Msg::Press(Press::Backward))),
            )
        });
        let dot = |place: usize| {
            el("i").class(match place.cmp(&index) {
                Ordering::Less => "done",
                Ordering::Equal => "now",
                Ordering::Greater => "later",
            })
        };
        let place = format!("Step {} of {}", index + 1, steps.len());
        let dots = el("span")
            .class("dots")
            .set("role", "img")
            .set("aria-label", place)
            .children((0..steps.len()).map(dot));
        let picker = el("button")
            .class("back step-picker")
            .id("jump")
            .set("type", "button")
            .on_click(link.callback(|_| Msg::Over(Some(Over::Steps))))
            .child(dots)
            .child(el("span").text("Steps"));
        el("div")
            .class("steps")
            .child(back.unwrap_or_default())
            .child(picker)
    }
}

/// The list of a lesson's steps, for its dialog.
pub fn content(
    workspace: &Workspace,
    LessonRef(lesson): LessonRef,
    goals: &[String],
    diagnosis: Option<&str>,
) -> Html {
    let (current, steps) = (workspace.player.read(Session::step_index), &lesson.steps);
    let open = diagnosis.filter(|id| !workspace.player.read(|session| session.is_done(id)));
    let mystery = steps
        .iter()
        .position(|step| Some(&*step.id) == open)
        .filter(|place| *place >= current);
    let item = |(index, step): (usize, &'static Step)| {
        // The heading after a question states its answer.
        let is_spoiler = index > current
            && !steps[index - 1].options.is_empty()
            && !goals.contains(&step.id)
            && !workspace
                .player
                .read(|session| session.is_done(&steps[index - 1].id));
        let title = match is_spoiler {
            _ if mystery.is_some_and(|place| index > place) => "After the diagnosis".to_owned(),
            true => format!("After the question in step {index}"),
            false => step.event.clone(),
        };
        // A presenter's rehearsal is not for the class to see.
        let standing = (goals.contains(&step.id) && !workspace.presenting)
            .then(|| standing(results::goal(&lesson.slug, &step.id).as_ref()));
        let button = button_of("", format!("{}. {title}", index + 1))
            .child_some(standing)
            .set_some("aria-current", (index == current).then_some("step"))
            .on_click(workspace.on_intent.reform(move |_| Intent::Step(index)));
        el("li").child(button)
    };
    el("ol")
        .class("menu")
        .children(steps.iter().enumerate().map(item))
        .into()
}

fn standing(result: Option<&GoalResult>) -> El {
    let is_solved = result.is_some_and(GoalResult::is_solved);
    el("small")
        .class(if is_solved { "right" } else { "muted" })
        .text(format!(" {}", results::standing(result)))
}
