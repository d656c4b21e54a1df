//! What the reader wants. The stage, the diagram, the log, the charts and the inspector all speak
//! this language, so that each is linked with all others.

use faultline_curriculum::Check;
use faultline_curriculum::puzzle::Puzzle;
use faultline_experiments::Question;
use faultline_reader::console::Staged;
use faultline_run::{Action, Run};
use faultline_view::Selection;
use faultline_view::display::Rect;
use faultline_view::mechanism::ring_key::KeyMove;

use crate::panel::Panel;
use crate::program::case::{CaseResult, TestCase};
use crate::settings::Change;

/// What the reader wants, whichever part of the workspace it was said to.
#[derive(Clone, Debug, PartialEq)]
pub enum Intent {
    /// To look at something, in all parts.
    Select(Selected),
    /// The menu of faults for something on the stage, which is at this place in the window.
    Offer(Selected, Rect),
    /// A text field at this place in the window; what is typed completes this command.
    Prompt(String, Rect),
    /// A command at the cursor, and then time running to show what comes of it.
    Inject(String),
    /// To look at another key on the hash ring of a pane.
    MoveKey(usize, KeyMove),
    /// Another value for a parameter, from a control that is drawn on the stage.
    Set(String, String),
    /// A change in the *Settings* tab.
    Adjust(Box<Change>),
    /// The same from a slider that is still held. All of a drag is one change.
    Slide(Box<Change>),
    /// The slider has been let go.
    Release,
    /// The last change of a setting is to apply only from the cursor on.
    OnlyFromNow,
    /// One of the playground's questions.
    Ask(&'static Question),
    /// Another seed.
    Seed(u64),
    /// Another run, from its beginning.
    Start(Box<Run>),
    /// Another step of the lesson: its index.
    Step(usize),
    /// To try a puzzle.
    Puzzle(Box<Puzzle>),
    /// The cursor there: nanoseconds.
    Seek(u64),
    /// The moment at which a run violates an invariant.
    ShowMoment {
        /// The index of its pane.
        pane: usize,
        /// In nanoseconds.
        at: u64,
    },
    /// A command on the timeline: at a time in nanoseconds, or at the cursor.
    Place {
        /// When; none: where the cursor stands.
        at: Option<u64>,
        /// As one would type it.
        text: String,
    },
    /// A command of the timeline moved or rewritten.
    Edit {
        /// Which.
        id: u64,
        /// When now, nanoseconds.
        at: u64,
        /// What now.
        text: String,
    },
    /// A command taken off the timeline.
    Remove(u64),
    /// What a button of the lesson does.
    Act(Box<Action>),
    /// Another program for the run.
    Code(String),
    /// The outcome of an exercise's tests has changed.
    Tested(Box<Tested>),
    /// A failed test on the stage.
    Counterexample(Box<Run>, Box<TestCase>),
    /// The engine has judged a program in that case.
    CaseJudged(Box<CaseResult>),
    /// The moment at which that case fails.
    ShowEvidence,
    /// The lesson's own run again.
    LeaveCase,
    /// The moment of a call in the debugger.
    ShowCall {
        /// Its pane, and its node if it has one.
        node: Selected,
        /// Its time, in nanoseconds.
        at: u64,
        /// The last trace entry of its event; none for the whole instant.
        entry: Option<u64>,
    },
    /// A program could not be run, and the editor says why.
    ProgramFailed,
    /// A link's program has raised an error, so the lesson's own runs instead.
    StandIn,
    /// One of the lesson's programs has been put into the editor.
    Saw(String),
    /// What the black button does.
    Onward,
    /// Closes the editor of a protocol.
    CloseCode,
    /// A panel opened.
    Show(Panel),
    /// The terminal has put a guide's run on the stage.
    Staged(Staged),
    /// To divide the network by hand, or not any more.
    Cut(bool),
    /// The cursor forward to where this holds.
    Until(Check),
    /// A search for faults has begun, or ended.
    Exploring(bool),
    /// No more looking, and no more running.
    Hold,
    /// Something that cannot be done: why not.
    Refuse(String),
    /// Something for the live region.
    Say(String),
}

/// How an exercise's tests stand for the text in the editor.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Tested {
    /// The exercise's index among the steps.
    pub step: usize,
    /// The text, if it has passed.
    pub passed: Option<String>,
    /// A sentence or two; empty before the first run.
    pub summary: String,
}

/// What the reader looks at, and in which pane.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Selected {
    /// The pane's index.
    pub pane: usize,
    /// The node, message or mark.
    pub what: Selection,
}
