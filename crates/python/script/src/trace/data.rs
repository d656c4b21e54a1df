//! The result of a traced run: plain data that outlives the interpreter's objects.

use std::rc::Rc;

use faultline_run::ProgramError;
use faultline_runtime::code::{Tape, Turn};
use faultline_sim::Time;

/// Shared text. A value in it is written as Python would, and ends in `…` if it was cut short.
pub type Text = Rc<str>;

/// A source file whose lines are traced.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum File {
    /// The program in the editor.
    Program,
    /// The lesson's `protocol.py`, where that is not the program itself.
    Protocol,
}

/// A line of a source file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Place {
    /// The file.
    pub file: File,
    /// The line, from 1.
    pub line: u32,
}

/// Everything that a program did in one run.
#[derive(Debug, Default)]
pub struct RunTrace {
    /// The calls, in the order in which they ran.
    pub calls: Vec<Call>,
    /// The number of later calls that did not fit.
    pub omitted_calls: u64,
    /// The program's answers, with which the run can be replayed.
    pub tape: Tape,
    /// The error that ended the run early.
    pub failure: Option<Failure>,
    /// The run's final fingerprint.
    pub fingerprint: u64,
    /// The steps that the program took.
    pub steps: u64,
}

/// The part of a run to trace in detail. If the trace is too large to keep everything, calls that
/// are far from both this point and the end lose their events and state.
#[derive(Clone, Copy, Debug)]
pub enum Focus {
    /// Around this time.
    Time(Time),
    /// Around the call with this index.
    Call(usize),
}

/// An uncaught exception, an exceeded limit or a return value that the system refused.
#[derive(Debug)]
pub struct Failure {
    /// The same error as an untraced run reports.
    pub error: ProgramError,
    /// The index of the call in which it happened.
    pub call: Option<usize>,
    /// The traced functions that were running, outermost first.
    pub frames: Vec<Frame>,
}

/// A function at the moment of a [`Failure`].
#[derive(Debug)]
pub struct Frame {
    /// Its name.
    pub function: Text,
    /// The line that it was running.
    pub place: Place,
    /// Its local variables.
    pub locals: Vec<(Text, Rc<Value>)>,
}

/// Why the program was running.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Origin {
    /// Its top level ran, as part of this turn if it was loaded for one.
    Load(Option<Turn>),
    /// The system called a handler, a policy or a limiter.
    Turn(Turn),
    /// The system called a pure function, such as a hash, on one argument.
    Batch,
    /// The program is driving the run, that is, issuing its commands and waiting in virtual time.
    /// This is `main()`, or a function that a built-in called back.
    Driver,
}

/// One uninterrupted stretch of the program, in which no virtual time passes.
#[derive(Debug)]
pub struct Call {
    /// Why it ran.
    pub origin: Origin,
    /// The virtual time, which for a turn may be that of the node's own clock.
    pub at: Time,
    /// The first traced function that it entered or resumed; empty if there was none.
    pub function: Text,
    /// That function's arguments, without `self`: `key="a", now=1.5`.
    pub arguments: Text,
    /// The call in which that function was suspended, if this one resumes it.
    pub resumes: Option<usize>,
    /// Every line that ran, sorted and without repeats, even if its events were left out.
    pub lines: Rc<[Place]>,
    /// The events, in order; none for a call that is too far from the [`Focus`].
    pub events: Option<Vec<Event>>,
    /// The messages, timers and commands that it issued.
    pub effects: Vec<Effect>,
    /// The lines that it printed.
    pub prints: Vec<Print>,
    /// The number of printed lines that were left out.
    pub omitted_prints: u64,
    /// The variables afterwards; none for a call that is too far from the [`Focus`].
    pub state: Option<State>,
}

/// The variables that a program keeps between calls, by the expressions that name them:
/// `self.term`, `self.disk["log"]`, `node.state["seen"]` or a global such as `tokens`.
#[derive(Clone, Debug, Default)]
pub struct State {
    /// The variables that a crash would lose. Functions, classes and modules are left out.
    pub memory: Rc<[(Text, Rc<Value>)]>,
    /// The variables that survive a crash.
    pub disk: Rc<[(Text, Rc<Value>)]>,
}

/// A copy of a Python value. Parts that a call leaves unchanged are shared with the copy before it.
#[derive(Debug)]
pub struct Value {
    /// How it is written.
    pub shape: Shape,
    /// A scalar as Python writes it, or else the name of its type.
    pub text: Text,
    /// Its parts, each with its key as Python writes it, or its attribute's name. The key is empty
    /// in a list, a tuple or a set.
    pub items: Vec<(Text, Rc<Value>)>,
    /// The number of further parts that were left out.
    pub omitted: usize,
    /// The last change to it or to anything inside it.
    pub changed: Change,
}

/// The kind of a [`Value`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shape {
    /// A value without parts, or one that is not looked into, such as a function.
    Scalar,
    /// A list or a deque.
    List,
    /// A tuple.
    Tuple,
    /// A set.
    Set,
    /// A dictionary.
    Dict,
    /// An instance with attributes, or a message.
    Object,
    /// A container that is inside itself.
    Cycle,
}

/// When a value last changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Change {
    /// The call's index.
    pub call: usize,
    /// The line, if it is known.
    pub place: Option<Place>,
}

/// A line of output.
#[derive(Debug)]
pub struct Print {
    /// The line that printed it.
    pub place: Option<Place>,
    /// The text, without its newline.
    pub text: Text,
}

/// A message, timer or command that a line issued.
#[derive(Debug)]
pub struct Effect {
    /// The innermost traced line; none if only the library was running, as for a periodic timer.
    pub place: Option<Place>,
    /// The kind of effect, with its details.
    pub kind: EffectKind,
}

/// The kind of an [`Effect`].
#[derive(Debug, PartialEq)]
pub enum EffectKind {
    /// A message to the named node, or to all the others.
    Send {
        /// The receiver; none for a broadcast.
        to: Option<Text>,
        /// The message's type.
        kind: Text,
    },
    /// A timer was set.
    SetTimer {
        /// Its name.
        name: Text,
        /// Its delay.
        seconds: f64,
    },
    /// The named timer was cancelled.
    CancelTimer(Text),
    /// A driver placed this command on the timeline.
    Command(Text),
}

/// One thing that happened in a call.
#[derive(Debug)]
pub struct Event {
    /// The line: a statement's first, or that of a `def`, an `elif`, an `except` or a `case`.
    pub place: Place,
    /// The number of frames that were running, which tells a recursive call from its caller.
    pub depth: usize,
    /// The kind of event, with its details.
    pub kind: EventKind,
}

/// The kind of an [`Event`].
#[derive(Debug, PartialEq)]
pub enum EventKind {
    /// A function began. The place is its `def`.
    Enter {
        /// Its arguments, without `self`.
        arguments: Text,
        /// The last line of its body.
        last_line: u32,
    },
    /// A function resumed after waiting. The place is the statement that waited.
    Resume {
        /// The line of its `def`.
        first_line: u32,
        /// The last line of its body.
        last_line: u32,
        /// Its local variables, written like arguments.
        locals: Text,
    },
    /// A statement began, or a loop came back to its header.
    Line,
    /// A condition was evaluated.
    Condition {
        /// The part that was evaluated, with values in place of operands: `2 > 3 or None`.
        operands: Text,
        /// The outcome.
        holds: bool,
    },
    /// A variable, an attribute or an item was assigned, or a container was changed in place.
    Assign {
        /// The target, with an index replaced by its value: `counts["n2"]`.
        target: Text,
        /// Its new value.
        value: Text,
    },
    /// A method that can change a container left it as it was, as when a set has the item already.
    Unchanged {
        /// The container, written like an assignment's target.
        target: Text,
        /// Its value.
        value: Text,
    },
    /// A `return` or a `yield` gave this value.
    Return(Text),
    /// The function began to wait, and resumes in a later call.
    Suspend,
    /// An `except` clause caught this exception: `Timeout: n2 did not reply`.
    Catch(Text),
    /// The index of one of the call's effects.
    Effect(usize),
    /// The index of one of the call's prints.
    Print(usize),
    /// This many lines ran here, in the middle of a long call, and were left out.
    Omitted(u64),
}
