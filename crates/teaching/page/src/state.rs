//! The page's state. Each part is a small type that only its own methods change.

mod content;
mod editor;
mod ending;
mod exercise;
mod fingerprints;
mod panels;
mod presenter;
mod search;
mod selection;
mod stage_view;
mod status;

use std::collections::VecDeque;
use std::rc::Rc;

use faultline_lesson::Lesson;
use faultline_session::Session;
use faultline_session::reader::walkthrough::Walkthrough;

use crate::activity::ActivitySlot;
use crate::captions::Captioning;
use crate::experiment::Experiment;
use crate::playback::{HasPlayback, Playback};
use crate::speech::Speech;
use crate::update::settings::SettingsNotice;
use crate::vote::VoteSlot;
use crate::{Effect, Environment, Message};
pub use content::{Content, Placement};
pub(crate) use editor::EditorState;
pub(crate) use ending::Ending;
pub use ending::{ClosingQuestion, RecapPage, Slide};
pub(crate) use exercise::ExerciseState;
pub(crate) use fingerprints::Fingerprints;
pub use panels::{Modal, Panels};
pub use presenter::Presenter;
pub(crate) use presenter::Stop;
pub(crate) use search::SearchState;
pub use selection::{Popover, SelectionState};
pub use stage_view::{StageView, ViewChoice};
pub use status::Status;

/// A lesson, story or playground that is open. [`Self::update`] is the way to change it.
pub struct LessonState {
    pub(crate) content: Content,
    pub(crate) playback: Playback,
    /// Steps, answers and presenting.
    pub(crate) walkthrough: Walkthrough,
    pub(crate) presenter: Presenter,
    pub(crate) vote: VoteSlot,
    pub(crate) ending: Ending,
    pub(crate) lead_in: LeadIn,
    /// The main button has only just taken the place of *Skip ahead*.
    pub(crate) is_button_new: bool,
    pub(crate) activity: ActivitySlot,
    pub(crate) panels: Panels,
    pub(crate) stage_view: StageView,
    pub(crate) selection: SelectionState,
    pub(crate) status: Status,
    pub(crate) speech: Speech,
    pub(crate) captioning: Captioning,
    pub(crate) settings_notice: Option<SettingsNotice>,
    pub(crate) experiment: Experiment,
    pub(crate) editor: EditorState,
    pub(crate) exercise: ExerciseState,
    pub(crate) search: SearchState,
    pub(crate) fingerprints: Fingerprints,
    /// The index of the step that was bookmarked last, or that needs no bookmark.
    pub(crate) bookmarked: usize,
    /// The address lags behind the run, and its timer is running.
    pub(crate) is_address_due: bool,
    /// How many commands the run had when that timer was started.
    pub(crate) scheduled_commands: usize,
    /// The environment that came with the latest message.
    pub(crate) environment: Environment,
    /// The messages that the current update has yet to handle, and the effects that it has
    /// requested so far.
    pub(crate) inbox: VecDeque<Message>,
    pub(crate) effects: Vec<Effect>,
}

/// The state of the lead-in: the part of the run that plays by itself when the page opens.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(crate) enum LeadIn {
    /// It begins once the run's program is recorded.
    Due,
    Playing,
    /// Time has stopped short of the first step.
    Paused,
    Over,
}

impl LessonState {
    /// The lesson.
    pub fn lesson(&self) -> &Lesson {
        self.content.lesson()
    }

    /// The lesson as an `Rc`, for a caller that needs it beyond this borrow.
    pub fn shared_lesson(&self) -> Rc<Lesson> {
        Rc::clone(self.content.lesson())
    }

    /// The lesson, and where it is shown.
    pub fn content(&self) -> &Content {
        &self.content
    }

    /// The run on the stage.
    pub fn session(&self) -> &Session {
        self.playback.session()
    }

    /// The reader's way through the steps.
    pub fn walkthrough(&self) -> &Walkthrough {
        &self.walkthrough
    }

    /// The goal, incident or test that may have the page.
    pub fn activity(&self) -> &ActivitySlot {
        &self.activity
    }

    /// Which panel and dialog are open.
    pub fn panels(&self) -> &Panels {
        &self.panels
    }

    /// The stage's choice of view.
    pub fn stage_view(&self) -> &StageView {
        &self.stage_view
    }

    /// The reader's selection.
    pub fn selection(&self) -> &SelectionState {
        &self.selection
    }

    /// Refusals and announcements.
    pub fn status(&self) -> &Status {
        &self.status
    }

    /// How the last search for a condition ended.
    pub fn search_outcome(&self) -> &str {
        self.search.outcome()
    }

    /// Whether the screen is blank, and what the presenter is told.
    pub fn presenter(&self) -> &Presenter {
        &self.presenter
    }

    /// Whether the page is in presenter mode.
    pub fn is_presenting(&self) -> bool {
        self.walkthrough.presenting
    }

    /// Whether the page has yet to finish playing into its first step.
    pub fn is_leading_in(&self) -> bool {
        self.lead_in != LeadIn::Over
    }

    /// Whether the stage shows the step's sweep chart instead of the run. The run is shown again
    /// whenever the reader plays it, changes it or opens a panel that needs it.
    pub fn shows_sweep(&self) -> bool {
        let is_playing = self.walkthrough.is_playing() || self.playback.is_playing();
        self.content.has_sweep(self.session().step_id())
            && self.panels.leaves_sweep_in_view()
            && !(self.activity.has_stage() || is_playing)
            && self.is_narrated()
    }

    pub(crate) fn emit(&mut self, effect: Effect) {
        self.effects.push(effect);
    }
}

impl HasPlayback for LessonState {
    fn playback(&self) -> &Playback {
        &self.playback
    }

    fn playback_mut(&mut self) -> &mut Playback {
        &mut self.playback
    }
}
