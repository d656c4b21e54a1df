//! The state machine's inputs.

use std::rc::Rc;

use faultline_experiments::{FindQuestion, Summarise};
use faultline_lesson::suite::Feedback;
use faultline_run::{Panes, Recorded, RecordingRequest};
use faultline_saved_work::progress::Progress;
use faultline_session::reader::walkthrough::Screens;

use crate::Timer;
use crate::activity::Activity;
use crate::brief::BriefMessage;
use crate::goal::GoalMessage;
use crate::incident::Evidence;
use crate::intent::Intent;
use crate::keys::Press;
use crate::panel::Panel;
use crate::state::{Modal, RecapPage, ViewChoice};
use crate::studio::StudioMessage;
use crate::vote::Voting;

/// Something that has happened to a lesson.
pub enum Message {
    /// A hot-key, or a button that has one.
    Press(Press),
    /// A part of the workspace was used.
    Intent(Intent),
    /// *Skip ahead* was pressed.
    SkipAhead,
    /// An option of the step's question was chosen, by its place.
    Answer(usize),
    /// The switch between the stage's views was used.
    ChooseView(ViewChoice),
    /// A speed was chosen, by its index in [`SPEEDS`](crate::clock::SPEEDS).
    SetSpeed(usize),
    /// The reader's changes are to go to these panes.
    SetTargetPanes(Panes),
    /// A panel's button was pressed.
    TogglePanel(Panel),
    /// *Explore this run* or *Hide tools* was pressed.
    ToggleTools,
    /// Pins the open panel so that it is always open, or unpins it.
    PinPanel(bool),
    /// A dialog is to open, or to close.
    ShowModal(Option<Modal>),
    /// One of a goal's own controls was used.
    Goal(GoalMessage),
    /// Another part of an incident's console was chosen.
    Examine(Evidence),
    /// One of a brief's own controls was used.
    Brief(BriefMessage),
    /// Something has happened in the studio's editor.
    Studio(Box<StudioMessage>),
    /// The run, its cursor or its playback has changed.
    Changed,
    /// A timer has run out.
    Timer(Timer),
    /// The stage may have another size.
    Resized {
        /// Whether it has room for the cluster and the results side by side.
        has_room: bool,
        /// Whether it would have in smaller type, as on a projector.
        can_shrink: bool,
    },
    /// The browser has entered or left full screen.
    FullScreenChanged,
    /// A speaker view has opened, or has found this page.
    SpeakerConnected,
    /// A key or button was pressed in the speaker view.
    SpeakerPress(Press),
    /// An [`OwnQuestion`](crate::vote::OwnQuestion) was typed in the speaker view; it is given as
    /// JSON.
    SpeakerQuestion(String),
    /// The recorder of programs has loaded, or has failed to.
    RecorderLoaded,
    /// [`Environment::summarise`] has loaded, or has failed to.
    ExperimentsLoaded,
    /// The earlier run of a link has been recorded as requested, or has failed.
    EarlierRunRecorded(Box<(RecordingRequest, Option<Recorded>)>),
    /// The lesson's goals or incident have loaded, or have failed to.
    ActivityLoaded(Option<Box<dyn Activity>>),
    /// The voting code has loaded, or has failed to.
    VotingLoaded(Option<Box<dyn Voting>>),
    /// The live room's status, in JSON.
    Room(String),
    /// The projected recap's number of pages has changed, or the focus has moved to another page.
    RecapPaged(RecapPage),
    /// The grader's feedback in the address has been decoded.
    Graded(Box<Feedback>),
}

impl Message {
    /// Whether it comes from the reader, and may lead to another step or run.
    pub fn may_change_run(&self) -> bool {
        match self {
            Self::Intent(Intent::Seek(_) | Intent::Hold | Intent::Select(_) | Intent::Say(_)) => {
                false
            }
            Self::Press(Press::Play | Press::SlowMotion | Press::Theme) => false,
            Self::Press(_)
            | Self::SpeakerPress(_)
            | Self::Intent(_)
            | Self::SkipAhead
            | Self::Answer(_) => true,
            _ => false,
        }
    }
}

impl From<Press> for Message {
    fn from(press: Press) -> Self {
        Self::Press(press)
    }
}

impl From<Intent> for Message {
    fn from(intent: Intent) -> Self {
        Self::Intent(intent)
    }
}

impl From<GoalMessage> for Message {
    fn from(message: GoalMessage) -> Self {
        Self::Goal(message)
    }
}

/// The state of the browser and the rest of the site when a message arrives.
#[derive(Clone, Default)]
pub struct Environment {
    /// Whether the page has the whole screen, and whether a speaker view is open.
    pub screens: Screens,
    /// The reader has asked for less motion.
    pub reduces_motion: bool,
    /// Single letters and digits are hot-keys.
    pub has_letter_keys: bool,
    /// The header's menu is open. The browser opens it by itself.
    pub is_menu_open: bool,
    /// The reader's progress in every lesson.
    pub progress: Rc<Progress>,
    /// The function that draws and explains an experiment, once it has loaded.
    pub summarise: Option<Summarise>,
    /// The function that recognises a link's question. It loads with `summarise`.
    pub find_question: Option<FindQuestion>,
    /// The function that changes a story's scene. It loads with the story.
    pub enter_scene: Option<crate::story::EnterScene>,
    /// The function that finds a recording which was made when the story opened.
    pub recorded_ahead: Option<crate::story::RecordedAhead>,
}
