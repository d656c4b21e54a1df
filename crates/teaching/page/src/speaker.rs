//! What the speaker view is told. It holds no run, so this is all that it can show.

use faultline_curriculum::{Block, Step};
use faultline_exports::html;
use faultline_reader::walkthrough::{Onward, Vote};
use faultline_sim::Status;
use faultline_view::arrangement::Shown;
use faultline_view::display::Size;
use serde::{Deserialize, Serialize};

use crate::LessonState;
use crate::door::Door;
use crate::keys::Press;

/// The stage in the speaker view, in pixels.
const PICTURE: Size = Size {
    width: 1_000.0,
    height: 470.0,
    scale: 1.0,
};
/// The most nodes that get a button there.
const NODES_MAX: usize = 9;
const OFF_SCRIPT: &str =
    "You have changed the run, so this step's text is hidden from the audience.";

/// See the [module](self).
#[derive(Deserialize, PartialEq, Serialize)]
pub struct Cue {
    /// The lesson's title.
    pub title: String,
    /// How long it should take.
    pub minutes: u32,
    /// The step's index, and how many there are.
    pub place: (usize, usize),
    /// The current step.
    pub now: StepNotes,
    /// The one after it.
    pub next: Option<StepNotes>,
    /// The notes on the whole lesson, in HTML.
    pub notes: String,
    /// In HTML; none while a program is being run.
    pub stage: Option<String>,
    /// How the program or the goal stands, or why something was refused.
    pub status: Option<String>,
    /// Where the cursor is.
    pub time_ns: u64,
    /// What leads on, with its button's words.
    pub onward: Option<(String, Press)>,
    /// What else the step offers.
    pub offer: Option<(String, Press)>,
    /// The vote, with the right choice once that is shown.
    pub vote: Option<(Vote, Option<usize>)>,
    /// The open panel.
    pub door: Option<Door>,
    /// The first few nodes: the name of each, and whether it is down.
    pub nodes: Vec<(String, bool)>,
    /// Whether the projected window has the whole screen.
    pub is_full_screen: bool,
}

/// What there is to say at a step.
#[derive(Deserialize, PartialEq, Serialize)]
pub struct StepNotes {
    /// Its heading.
    pub event: String,
    /// Its text, in HTML.
    pub say: String,
    /// Its feedback and longer text, in HTML.
    pub notes: String,
    /// The options of its question.
    pub options: Vec<String>,
    /// The index of the right one.
    pub answer: usize,
}

impl StepNotes {
    fn of(step: &Step) -> Self {
        let feedback = (!step.feedback.is_empty()).then(|| Block::Paragraph(step.feedback.clone()));
        Self {
            event: step.event.clone(),
            say: format!("<p>{}</p>", html::sentence(step)),
            notes: html::blocks(feedback.as_slice()) + &html::blocks(&step.why),
            options: step.options.clone(),
            answer: step.answer,
        }
    }
}

/// What an activity adds to a [`Cue`].
pub struct ActivityCue {
    /// The words on the black button.
    pub button: String,
    /// How it stands.
    pub status: String,
}

impl LessonState {
    /// What the speaker view is to show now.
    pub fn cue(&self, is_full_screen: bool) -> Cue {
        let (lesson, session) = (self.lesson(), self.session());
        let index = self.walkthrough.narrated_step(session);
        let (step, next) = (&lesson.steps[index], lesson.steps.get(index + 1));
        let activity = self.activity.loaded().and_then(|one| one.cue(self));
        let onward = match (self.walkthrough.onward(session), next) {
            _ if self.activity.has_stage() => {
                activity.as_ref().map(|cue| (&*cue.button, Press::Onward))
            }
            _ if self.content.is_playground() => None,
            (Onward::Return, _) => Some(("Back to the lesson", Press::Onward)),
            (Onward::Skip(_), _) => Some(("Skip ahead", Press::Onward)),
            (Onward::CloseVote | Onward::Continue, _) => Some(("Continue", Press::Onward)),
            (_, None) if self.content.is_story() => Some(("Start again", Press::Again)),
            (_, None) => self
                .content
                .next_lesson()
                .map(|_| ("Next lesson", Press::NextLesson)),
            _ if step.options.is_empty() => Some((&*step.action.label, Press::Onward)),
            _ => Some(("Show the answer", Press::Onward)),
        };
        let status = self
            .status
            .refusal()
            .or(activity.as_ref().map(|cue| &*cue.status))
            .or(self.is_off_script().then_some(OFF_SCRIPT))
            .or(self.exercise.summary(session));
        let owned = |(words, press): (&str, Press)| (words.to_owned(), press);
        let stage = || match self.stage_view.shown(&self.playback) {
            Shown::Result => html::stage(session, PICTURE),
            _ => html::mechanism(session, self.stage_view.followed(session), PICTURE),
        };
        let lab = session.lab(session.followed_pane());
        let nodes = lab.kernel().ids().zip(lab.node_names()).take(NODES_MAX);
        let is_down = |node| lab.kernel().status(node) == Some(Status::Down);
        let vote = self.walkthrough.shown_vote(session);
        Cue {
            title: lesson.title.clone(),
            minutes: lesson.minutes,
            place: (index, lesson.steps.len()),
            now: StepNotes::of(step),
            next: next.map(StepNotes::of),
            notes: html::blocks(&lesson.notes),
            stage: (!session.needs_recording()).then(stage),
            status: status.map(str::to_owned),
            time_ns: session.now().as_nanos(),
            onward: onward.map(owned),
            offer: self.presenter_action().map(owned),
            vote: vote.map(|(vote, right)| (vote.clone(), right)),
            door: self.panels.open(),
            nodes: nodes
                .map(|(node, name)| (name.to_string(), is_down(node)))
                .collect(),
            is_full_screen,
        }
    }
}
