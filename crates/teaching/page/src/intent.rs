//! The reader's requests. The stage, the diagram, the log, the charts and the inspector all send
//! the same intents, which keeps them linked to each other.

use faultline_experiments::Question;
use faultline_lesson::Check;
use faultline_lesson::puzzle::Puzzle;
use faultline_run::{Action, Run};
use faultline_session::reader::console::Staged;
use faultline_view::Selection;
use faultline_view::display::Rect;
use faultline_view::mechanism::ring_key::KeyMove;

use crate::panel::Panel;
use crate::program::case::{CaseResult, TestCase};
use crate::settings::Change;

/// A request from the reader, from any part of the workspace.
#[derive(Clone, Debug, PartialEq)]
pub enum Intent {
    /// Selects something in every part of the workspace.
    Select(Selected),
    /// Opens the menu of faults for something on the stage, which is at this place in the window.
    OpenFaultMenu(Selected, Rect),
    /// Opens a text field at this place in the window; the typed text completes this command.
    Prompt(String, Rect),
    /// Places a command at the cursor, and plays on to show its effect.
    Inject(String),
    /// Looks at another key on the hash ring of this pane.
    MoveKey(usize, KeyMove),
    /// Sets a parameter to a value, from a control that is drawn on the stage.
    Set(String, String),
    /// A change in the *Settings* tab.
    Adjust(Box<Change>),
    /// A change from a slider that is still held. A whole drag counts as one change.
    Slide(Box<Change>),
    /// The slider has been let go.
    Release,
    /// Reapplies the last change of a setting from the cursor on, instead of from the start.
    OnlyFromNow,
    /// Plays the run that answers one of the playground's questions.
    Ask(&'static Question),
    /// Reruns with this seed.
    Seed(u64),
    /// Starts another run from its beginning.
    Start(Box<Run>),
    /// Goes to the lesson's step at this index.
    Step(usize),
    /// Starts a puzzle.
    Puzzle(Box<Puzzle>),
    /// Moves the cursor to this time, in nanoseconds.
    Seek(u64),
    /// Goes to the moment at which a run violates an invariant.
    ShowMoment {
        /// The index of its pane.
        pane: usize,
        /// In nanoseconds.
        at: u64,
    },
    /// Places a command on the timeline, at a given time or at the cursor.
    Place {
        /// Its time; `None` for the cursor.
        at: Option<u64>,
        /// The command's text.
        text: String,
    },
    /// Moves or rewrites a command on the timeline.
    Edit {
        /// The command's id.
        id: u64,
        /// Its new time, in nanoseconds.
        at: u64,
        /// Its new text.
        text: String,
    },
    /// Removes the command with this id from the timeline.
    Remove(u64),
    /// Performs the action of one of the lesson's buttons.
    Act(Box<Action>),
    /// Replaces the run's program.
    Code(String),
    /// The outcome of an exercise's tests has changed.
    Tested(Box<Tested>),
    /// Puts a failed test case on the stage.
    Counterexample(Box<Run>, Box<TestCase>),
    /// The engine has judged a program against the test case on the stage.
    CaseJudged(Box<CaseResult>),
    /// Goes to the moment at which the test case on the stage fails.
    ShowEvidence,
    /// Returns to the lesson's own run.
    LeaveCase,
    /// Goes to the moment of a call in the debugger.
    ShowCall {
        /// Its pane, and its node if it has one.
        node: Selected,
        /// Its time, in nanoseconds.
        at: u64,
        /// The last trace entry of the event in which the call ran; none to include every event at
        /// that instant.
        entry: Option<u64>,
    },
    /// A program could not be run, and the editor says why.
    ProgramFailed,
    /// A link's program has raised an error, so the lesson's own program runs instead.
    LinkedProgramReplaced,
    /// One of the lesson's programs has been put into the editor.
    Saw(String),
    /// Performs the main (black) button's action.
    Onward,
    /// Closes the editor of a protocol.
    CloseCode,
    /// Opens a panel.
    Show(Panel),
    /// The terminal has put a guide's run on the stage.
    Staged(Staged),
    /// Starts or stops drawing a network partition by hand.
    Cut(bool),
    /// Runs forward until this condition holds.
    Until(Check),
    /// A search for faults has begun, or ended.
    Exploring(bool),
    /// Stops playback and any search.
    Hold,
    /// Shows the reason why something cannot be done.
    Refuse(String),
    /// Announces this text in the live region.
    Say(String),
}

/// The state of an exercise's tests for the text in the editor.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Tested {
    /// The exercise's index among the steps.
    pub step: usize,
    /// The text, if it has passed.
    pub passed: Option<String>,
    /// A sentence or two; empty before the first run.
    pub summary: String,
}

/// The reader's selection, and its pane.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Selected {
    /// The pane's index.
    pub pane: usize,
    /// The node, message or mark.
    pub what: Selection,
}
