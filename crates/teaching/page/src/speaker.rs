//! The data that is sent to the speaker view. That window has no run of its own, so it can show
//! only what is sent here.

mod stopwatch;

use faultline_experiments::story_results::StoryResults;
use faultline_lesson::question::Question;
use faultline_lesson::{Block, Step};
use faultline_session::exports::html;
use faultline_session::reader::walkthrough::Onward;
use faultline_sim::Status;
use faultline_view::View;
use faultline_view::arrangement::Shown;
use faultline_view::display::Size;
use faultline_view::svg::{self, escaped};
use faultline_view::theme::Theme;
use serde::{Deserialize, Serialize};

use crate::keys::Press;
use crate::panel::Panel;
use crate::state::Slide;
use crate::vote::VoteCue;
use crate::{LessonState, recap};
pub use stopwatch::Stopwatch;

/// The stage in the speaker view, in pixels.
const PICTURE_SIZE: Size = Size {
    width: 1_000.0,
    height: 470.0,
    scale: 1.0,
};
/// The size of the mechanism or of the results, when they stand side by side.
const HALF_PICTURE_SIZE: Size = Size {
    width: 560.0,
    ..PICTURE_SIZE
};
/// The most nodes that get a button in the speaker view.
const NODES_MAX: usize = 9;
const ASK_THE_ROOM: (&str, Press) = ("Ask the room (A)", Press::Vote);
const COMPUTING_NOTE: &str = "Computing the result\u{2026}";
const OFF_SCRIPT_NOTE: &str =
    "You have changed the run, so this step's text is hidden from the audience.";

/// Everything that the speaker view shows at one moment.
#[derive(Deserialize, PartialEq, Serialize)]
pub struct Cue {
    /// The lesson's title.
    pub title: String,
    /// How long it should take.
    pub minutes: u32,
    /// The class's position in the lesson, such as "Step 2 of 11".
    pub place: String,
    /// The current step.
    pub now: StepNotes,
    /// The one after it.
    pub next: Option<StepNotes>,
    /// The notes on the whole lesson, in HTML.
    pub notes: String,
    /// The stage's picture as HTML; `None` while a program is being run.
    pub stage: Option<String>,
    /// The status of the program or the goal, or why something was refused.
    pub status: Option<String>,
    /// Where the cursor is.
    pub time_ns: u64,
    /// The press that continues the lesson, with its button's label.
    pub onward: Option<(String, Press)>,
    /// The step's extra action, with its button's label.
    pub offer: Option<(String, Press)>,
    /// The vote and the live room.
    pub vote: VoteCue,
    /// Whether the projected screen is black.
    pub is_blank: bool,
    /// Whether a closing question or the recap covers the stage.
    pub is_ending: bool,
    /// The open panel.
    pub panel: Option<Panel>,
    /// The first few nodes: the name of each, and whether it is down.
    pub nodes: Vec<(String, bool)>,
    /// Whether the projected window has the whole screen.
    pub is_full_screen: bool,
}

/// A message from the speaker view. The lesson answers each with a [`Cue`].
#[derive(Deserialize, Serialize)]
pub enum Signal {
    /// The speaker view is still open.
    Heartbeat,
    /// Something was pressed in it.
    Press(Press),
    /// A question was typed in it. It stays as JSON here, so that its parser loads with the voting
    /// code.
    Question(String),
}

/// The speaker's notes for a step.
#[derive(Default, Deserialize, PartialEq, Serialize)]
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
    fn titled(event: &str) -> Self {
        Self {
            event: event.to_owned(),
            ..Self::default()
        }
    }

    fn of_question(question: &Question) -> Self {
        Self {
            event: "Check yourself".to_owned(),
            say: html::element("p", &escaped(&question.ask)),
            notes: html::element("p", &escaped(&question.why)),
            options: question.options.clone(),
            answer: question.answer,
        }
    }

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

/// An activity's part of a [`Cue`].
pub struct ActivityCue {
    /// The label of the main (black) button.
    pub button: String,
    /// The activity's status, in words.
    pub status: String,
    /// The solution's choice in the decision that is due.
    pub answer: Option<String>,
    /// Whether a vote could begin now.
    pub can_vote: bool,
}

impl LessonState {
    /// The current contents of the speaker view.
    pub fn cue(&self, is_full_screen: bool) -> Cue {
        let cue = self.step_cue(is_full_screen);
        let mut cue = match self.slide() {
            Some(slide) => self.ending_cue(&slide, cue),
            None => cue,
        };
        if let Some(words) = self.vote.forward {
            cue.onward = Some(owned_button((words, Press::Advance)));
            cue.offer =
                (!self.vote.is_shown).then(|| owned_button(("Skip the vote", Press::Reveal)));
        }
        cue
    }

    /// Puts a story's hash step in a cue, once its results are known.
    pub fn add_hashes_to_cue(&self, results: &StoryResults, cue: &mut Cue) {
        let Some(hashes) = results.hashes_at(self.lesson(), self.session().step_index()) else {
            return;
        };
        cue.stage = Some(hashes.drawing.clone());
        if !cue.is_ending && self.scene().is_some_and(|scene| scene.says_result) {
            cue.now.say += &html::element("p", &escaped(&hashes.sentence));
        }
    }

    fn ending_cue(&self, slide: &Slide, step: Cue) -> Cue {
        let recap = StepNotes {
            say: html::blocks(&recap::points(self.lesson(), self.ended_part())),
            ..StepNotes::titled("Recap")
        };
        let remaining = self.ending.remaining(self.closing_questions());
        let questions = remaining.iter().map(StepNotes::of_question);
        let deeper = self.content.deeper_start().filter(|_| self.offers_deeper());
        let deeper = deeper.map(|start| StepNotes::of(&self.lesson().steps[start]));
        let mut notes = questions.chain([recap]).chain(deeper);
        let (place, onward, offer) = match slide {
            Slide::Question(question) => (
                question.caption(),
                Some((question.main_button(), Press::Advance)),
                question.can_vote().then_some(ASK_THE_ROOM),
            ),
            // *Next lesson* is not on the main button, so that one click too many does not leave
            // the lesson.
            Slide::Recap => {
                let next = self
                    .content
                    .next_lesson()
                    .map(|_| ("Next lesson", Press::NextLesson));
                let deeper = self.offers_deeper().then_some(("Go deeper", Press::Deeper));
                let turn = (self.recap_page().has_next()).then_some(("Next page", Press::Advance));
                ("Recap".to_owned(), turn.or(deeper), next)
            }
        };
        Cue {
            place,
            now: notes.next().unwrap_or_default(),
            next: notes.next(),
            onward: onward.map(owned_button),
            offer: offer.map(owned_button),
            is_ending: true,
            ..step
        }
    }

    fn step_cue(&self, is_full_screen: bool) -> Cue {
        let lesson = self.lesson();
        let session = self.session();
        let index = self.walkthrough.narrated_step(session);
        let step = &lesson.steps[index];
        let next = lesson.steps.get(index + 1);
        let next = next.filter(|_| !self.content.ends_at(index));
        let activity = self
            .activity
            .loaded()
            .and_then(|activity| activity.cue(self));
        let onward = match (self.walkthrough.onward(session), next) {
            _ if self.activity.has_stage() => {
                activity.as_ref().map(|cue| (&*cue.button, Press::Advance))
            }
            _ if self.content.is_playground() => None,
            _ if self.withholds_result() => Some(("Skip ahead", Press::Onward)),
            // After a step's slider has moved, `Press::Onward` would go on to the next step.
            _ if self.has_moved_slider() => Some(("Back to the lesson", Press::Return)),
            (Onward::Return, _) => Some(("Back to the lesson", Press::Onward)),
            (Onward::Skip(_), _) => Some(("Skip ahead", Press::Onward)),
            (Onward::CloseVote | Onward::Continue, _) => Some(("Continue", Press::Onward)),
            (_, None) if self.content.is_story() => Some(("Start again", Press::Again)),
            (_, None) => Some((self.ending_name(), Press::Onward)),
            _ if step.options.is_empty() => Some((&*step.action.label, Press::Onward)),
            _ => Some(("Show the answer", Press::Onward)),
        };
        let status = self
            .presenter
            .note()
            .or(self.status.refusal())
            .or(activity.as_ref().map(|cue| &*cue.status))
            .or(self.is_off_script().then_some(OFF_SCRIPT_NOTE))
            .or(self.exercise.summary(session));
        let mechanism = |size| {
            // A goal changes which parts are hidden or highlighted, so use the playback's current
            // focus rather than the step's.
            let view = self.playback.mechanism(self.stage_view.followed(session));
            let picture = svg::mechanism(&view, size, self.playback.focus(), &Theme::LIGHT);
            html::element("figure class=drawing", &picture)
        };
        let results = |size| {
            let panes = 0..session.pane_count();
            let views = panes.map(|pane| View::clone(&self.playback.results(pane)));
            let marks = &self.playback.focus().marks;
            html::results(session, &views.collect::<Vec<_>>(), marks, size)
        };
        let is_covered = self.scene().is_some_and(|scene| scene.cover.is_some());
        let stage = || match self.stage_view.shown(&self.playback) {
            _ if is_covered => html::element("p", "This step is shown only on the projector."),
            Shown::Result => results(PICTURE_SIZE),
            Shown::Mechanism => mechanism(PICTURE_SIZE),
            Shown::Both => {
                let halves = [mechanism(HALF_PICTURE_SIZE), results(HALF_PICTURE_SIZE)];
                html::element("div class=drawing", &halves.concat())
            }
        };
        let lab = session.lab(session.followed_pane());
        let nodes = lab.kernel().ids().zip(lab.node_names());
        let nodes = nodes.take(if is_covered { 0 } else { NODES_MAX });
        let is_down = |node| lab.kernel().status(node) == Some(Status::Down);
        let mut now = StepNotes::of(step);
        let mut offer = self.presenter_action();
        if let Some(annotations) = self.content.annotations() {
            now.notes.insert_str(0, annotations.notes_on(&step.id));
        }
        if !self.activity.has_stage() {
            now.event = self
                .question()
                .map_or_else(|| self.heading(), |question| question.title());
        }
        if self.shows_scene_result() {
            let sentence = self.scene_report().and_then(|report| report.sentence);
            now.say.extend(
                sentence.map(|sentence| html::element("p", &escaped(&sentence.to_string()))),
            );
        } else if let Some(report) = self.report_on_run()
            && let Some(sentence) = report.sentence
        {
            // The last sentence would pass for the answer to the new title.
            let is_current = report.progress.is_none();
            let sentence = is_current.then(|| sentence.to_string());
            let mut words = escaped(sentence.as_deref().unwrap_or(COMPUTING_NOTE));
            if let Some(scope) = report.scope.filter(|_| is_current) {
                words += &html::element("small", &format!(" {scope}"));
            }
            let step_text = std::mem::replace(&mut now.say, html::element("p", &words));
            if !self.content.is_playground() {
                now.notes.insert_str(0, &step_text);
            }
        }
        if let Some(activity) = &activity {
            now.options = Vec::from_iter(activity.answer.clone());
            now.answer = 0;
            offer = activity.can_vote.then_some(ASK_THE_ROOM).or(offer);
        }
        let ending = self
            .content
            .is_course_lesson()
            .then(|| StepNotes::titled(self.ending_name()));
        Cue {
            title: lesson.title.clone(),
            minutes: lesson.minutes,
            place: self.content.place(index),
            now,
            next: next.map(StepNotes::of).or(ending),
            notes: html::blocks(&lesson.notes),
            stage: (!session.needs_recording()).then(stage),
            status: status.map(str::to_owned),
            time_ns: session.now().as_nanos(),
            onward: onward.map(owned_button),
            offer: offer.map(owned_button),
            vote: self
                .voting()
                .map(|voting| voting.cue(self))
                .unwrap_or_default(),
            is_blank: self.presenter.is_blank(),
            is_ending: false,
            panel: self.panels.open(),
            nodes: nodes
                .map(|(node, name)| (name.to_string(), is_down(node)))
                .collect(),
            is_full_screen,
        }
    }
}

fn owned_button((label, press): (&str, Press)) -> (String, Press) {
    (label.to_owned(), press)
}
