//! The door for learner code: what a system may ask of a program that a learner wrote.
//!
//! A system asks, and knows no language. What answers is an engine, where there is one, or a
//! [`Tape`]: the answers that an engine gave when the same run was recorded. A run that plays a
//! tape can go back, fork and be played again like any other, on a page that carries no engine.
//!
//! A program is asked in two ways. [`Program::each`] is for pure functions, and takes many
//! arguments at once: what it answers depends on nothing else. [`Program::ask`] is for functions
//! that may remember: its answers depend on all that was asked before, so each question has a
//! [`Turn`], which names it within the run.
//!
//! A program can also drive a run ([`Program::drive`]): built-ins of its system place commands and
//! let virtual time pass until there is an answer. What came of that is a list of timed commands.

use std::cell::{Cell, RefCell};
use std::fmt;
use std::rc::Rc;

use faultline_sim::{Fingerprint, Time};
use litemap::LiteMap;
use serde::{Deserialize, Serialize};

use crate::text::excerpt;
use crate::{Lab, Values};

mod builtin;
mod changes;

pub use builtin::*;
pub use changes::*;

/// A function that a system may ask a program for.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
pub struct FunctionSpec {
    /// How it is written, e.g. `hash(key)`.
    pub usage: &'static str,
    /// What it is given and has to return, one or two sentences.
    pub help: &'static str,
}

/// Builds a run from parameters, a seed and a program.
pub type StartWith = fn(&Values, u64, Rc<dyn Program>) -> Lab;

/// What a system asks of programs.
pub struct CodeSpec {
    /// The functions that it may ask for, in the order shown. A program has one of them at least.
    pub functions: &'static [FunctionSpec],
    /// What they find beside the language.
    pub builtins: &'static [Builtin],
    /// The name of the function that a run with these parameters cannot do without; none if it
    /// needs no program.
    pub needs: fn(values: &Values) -> Option<&'static str>,
    /// By which metric programs are ranked beside what is built in, the lowest first; none if
    /// they are not.
    pub rank_by: Option<&'static str>,
    /// Builds a run at time 0 that asks a program.
    pub start: StartWith,
}

impl FunctionSpec {
    /// A function that drives the run. A system that has it brings built-ins that place commands
    /// ([`Caller::command`]) and wait ([`Caller::wait`]).
    pub const MAIN: Self = Self {
        usage: "main()",
        help: "Drives the run from the start. Everything it calls happens in virtual time.",
    };

    /// Its name, e.g. "hash".
    pub fn name(&self) -> &'static str {
        name_of(self.usage)
    }
}

/// Plain data that goes through the door, either way.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Datum {
    /// Nothing.
    None,
    /// Yes or no.
    Bool(bool),
    /// A whole number.
    Int(i64),
    /// A whole number from 2^63 to 2^256 - 1, big-endian.
    Large([u8; 32]),
    /// A number.
    Float(f64),
    /// A text.
    Text(String),
    /// Several.
    List(Vec<Datum>),
    /// Named fields, e.g. a worker; a program reads them as `worker.active`.
    Record(Vec<(String, Datum)>),
    /// A dictionary: texts or numbers, each with its value, in the order in which they were set.
    Dict(Entries),
    /// What cannot go through: the type's name, e.g. "function".
    Other(String),
    /// What a built-in made. It goes to built-ins alone, as does the next.
    #[serde(skip)]
    Object(ObjectRef),
    /// A function of the program's.
    #[serde(skip)]
    Function(Function),
    /// The built-in function of this name, as a field of a record: `node.send`.
    #[serde(skip)]
    Builtin(Name),
    /// A dictionary that the program keeps from one question to the next, under this name. The
    /// first question of a life says what it holds then.
    ///
    /// What a function answers that is given some of these is a list: what it returned, the list
    /// of what it [told](Caller::tell), and for each of them, in order, its [`changes`].
    #[serde(skip)]
    Kept(Name, Rc<Entries>),
    /// Like [`Datum::Kept`], but empty at first and never read back, so it may hold any value:
    /// sets are reported as lists, and objects as dictionaries of their attributes.
    #[serde(skip)]
    Shown(Name),
}

/// A name that a system gives. (Serde takes a reference that it sees for one to be read.)
type Name = &'static str;

/// What a dictionary holds.
pub type Entries = Vec<(Datum, Datum)>;

impl Datum {
    /// What it is, for a message: `None`, `-5`, `"abc"`, `a list`.
    pub fn describe(&self) -> String {
        match self {
            Datum::None => "None".into(),
            Datum::Bool(true) => "True".into(),
            Datum::Bool(false) => "False".into(),
            Datum::Int(value) => value.to_string(),
            Datum::Large(_) => "an integer above 2**63".into(),
            Datum::Float(_) => "a float".into(),
            Datum::Text(text) => format!("\"{}\"", excerpt(text)),
            Datum::List(_) => "a list".into(),
            Datum::Record(_) => "a record".into(),
            Datum::Dict(_) | Datum::Kept(..) | Datum::Shown(_) => "a dict".into(),
            Datum::Other(kind) => kind.clone(),
            Datum::Object(object) => format!("a {}", object.0.kind()),
            Datum::Function(_) | Datum::Builtin(_) => "a function".into(),
        }
    }
}

/// As a program writes it: `{"a": [1, 2.5, None]}`.
impl fmt::Display for Datum {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Text(text) => write!(f, "{text:?}"),
            Self::Float(value) => write!(f, "{value:?}"),
            Self::Large(bytes) => f.write_str(&decimal(*bytes)),
            Self::List(items) => {
                f.write_str("[")?;
                for (index, item) in items.iter().enumerate() {
                    write!(f, "{}{item}", if index > 0 { ", " } else { "" })?;
                }
                f.write_str("]")
            }
            Self::Dict(entries) => {
                f.write_str("{")?;
                for (index, (key, value)) in entries.iter().enumerate() {
                    write!(f, "{}{key}: {value}", if index > 0 { ", " } else { "" })?;
                }
                f.write_str("}")
            }
            other => f.write_str(&other.describe()),
        }
    }
}

/// The digits of a big-endian number above zero, by long division.
fn decimal(mut bytes: [u8; 32]) -> String {
    let mut digits = String::new();
    while bytes != [0; 32] {
        let mut remainder = 0;
        for byte in &mut bytes {
            let part = remainder * 256 + u16::from(*byte);
            (*byte, remainder) = ((part / 10) as u8, part % 10);
        }
        digits.insert(0, char::from(b'0' + remainder as u8));
    }
    digits
}

impl<const N: usize> From<[&str; N]> for Datum {
    fn from(texts: [&str; N]) -> Self {
        Self::List(texts.map(|text| Datum::Text(text.into())).into())
    }
}

/// Names a question within a run: the node that asks, when the life of it began that it is in,
/// and how many questions it asked before in this life. A program forgets what it knows when its
/// node begins a new life.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
)]
pub struct Turn {
    /// The kernel's node.
    pub node: u32,
    /// When it started, or restarted last.
    pub life: Time,
    /// Questions before this one.
    pub number: u64,
}

/// What a pure function answered to many arguments.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Answers {
    /// One for each argument.
    pub values: Vec<Datum>,
    /// Steps that the program took for all of them: calls and rounds of loops. The same on every
    /// machine, which seconds are not.
    pub steps: u64,
}

/// A learner's program, as a system sees it.
///
/// Where an answer is none the program has failed, or the tape has ended: the run ends here, and
/// what the system does with it is never shown.
pub trait Program {
    /// Whether the program has a function of this name.
    fn defines(&self, function: &str) -> bool;

    /// Asks a pure function for each of the arguments. The answers are as many.
    ///
    /// `context` are global names that the program reads, each a list of texts, such as `nodes`;
    /// the program is loaded afresh with them.
    fn each(
        &self,
        function: &'static str,
        context: &[(&'static str, Vec<String>)],
        arguments: &[String],
    ) -> Option<Rc<Answers>>;

    /// Asks a function that may remember. The arguments are made only if they are needed.
    fn ask(
        &self,
        function: &'static str,
        turn: Turn,
        arguments: &dyn Fn() -> Vec<Datum>,
    ) -> Option<Datum>;

    /// Sets the time that the program's `time` module reports during the calls that follow.
    fn set_clock(&self, now: Time) {
        let _ = now;
    }

    /// Sets how far `time.time()` is ahead of that, in nanoseconds.
    fn set_clock_offset(&self, nanos: i64) {
        let _ = nanos;
    }

    /// Tells a protocol's program about its run, before the first question.
    fn prepare(&self, run: &dyn Fn() -> ProtocolRun) {
        let _ = run;
    }

    /// An answer is of no use: the program fails with this message, at the function. `what` is
    /// a whole sentence without its full stop, and says what would be of use.
    fn refuse(&self, function: &'static str, what: &str);

    /// Like [`refuse`](Program::refuse), for an answer that would be of use if the run turned this
    /// parameter on.
    #[doc(hidden)]
    fn refuse_without(&self, parameter: &'static str, function: &'static str, what: &str) {
        let _ = parameter;
        self.refuse(function, what);
    }

    /// Whether it has failed, or its tape has ended: it answers nothing any more.
    fn ended(&self) -> bool;

    /// Plays a longer tape of the same run from now on. False if it cannot: it plays none, or has
    /// already been asked for more than it had.
    fn extend(&self, tape: &Rc<Tape>) -> bool {
        let _ = tape;
        false
    }

    /// Lets the program do what it does to a run by itself, up to a time. The run stands at its
    /// start with all that users placed, and afterwards where the program is done with it.
    fn drive(&self, lab: &mut Lab, until: Time) {
        let _ = (lab, until);
    }
}

/// What the program of a [protocol](crate::protocol) needs to know when it is loaded.
#[derive(Clone, Debug, Default)]
pub struct ProtocolRun {
    /// The parameters that differ from their defaults.
    pub params: Entries,
    /// Each class's name, with those of its nodes.
    pub classes: Entries,
    /// The nodes for which a test suite uses the lesson's class.
    pub fixed: Vec<u32>,
}

impl ProtocolRun {
    /// Stands in a [`Turn`] for the copy of the program that evaluates invariants and metrics.
    pub const OBSERVER: u32 = u32::MAX;
}

/// Something that a program did to its run: a command that it placed there.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ProgramCommand {
    /// When.
    pub at: Time,
    /// The command.
    pub text: String,
    /// The program's line that did it, from 1.
    pub line: u32,
}

/// A program's answers in one run.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Tape {
    /// Names of the functions that systems asked for and the program has.
    pub functions: Vec<String>,
    /// Answers of pure functions, by [`question`].
    pub each: LiteMap<u64, Rc<Answers>>,
    /// Answers of functions that may remember.
    pub turns: LiteMap<Turn, Datum>,
    /// What the program did to the run by itself, in the order it applies.
    pub commands: Vec<ProgramCommand>,
}

/// Names a question to a pure function: a hash of all that its answer depends on.
pub fn question(
    function: &str,
    context: &[(&'static str, Vec<String>)],
    arguments: &[String],
) -> u64 {
    let mut hash = Fingerprint::new();
    hash.text(function);
    for (name, values) in context {
        hash.text(name);
        values.iter().for_each(|value| hash.text(value));
    }
    arguments.iter().for_each(|argument| hash.text(argument));
    hash.value()
}

/// The former name of [`TapePlayer`].
pub use TapePlayer as Player;

/// Plays a tape.
pub struct TapePlayer {
    tape: RefCell<Rc<Tape>>,
    ended: Cell<bool>,
}

impl TapePlayer {
    /// A player of a tape.
    pub fn new(tape: Rc<Tape>) -> Self {
        Self {
            tape: RefCell::new(tape),
            ended: Cell::new(false),
        }
    }

    fn or_end<T>(&self, answer: Option<T>) -> Option<T> {
        if answer.is_none() {
            self.ended.set(true);
        }
        answer
    }
}

impl Program for TapePlayer {
    fn defines(&self, function: &str) -> bool {
        self.tape
            .borrow()
            .functions
            .iter()
            .any(|name| name == function)
    }

    fn each(
        &self,
        function: &'static str,
        context: &[(&'static str, Vec<String>)],
        arguments: &[String],
    ) -> Option<Rc<Answers>> {
        let question = question(function, context, arguments);
        self.or_end(self.tape.borrow().each.get(&question).cloned())
    }

    fn ask(
        &self,
        _function: &'static str,
        turn: Turn,
        _arguments: &dyn Fn() -> Vec<Datum>,
    ) -> Option<Datum> {
        self.or_end(self.tape.borrow().turns.get(&turn).cloned())
    }

    fn refuse(&self, _function: &'static str, _what: &str) {
        // A tape holds no answer that was refused.
        self.ended.set(true);
    }

    fn ended(&self) -> bool {
        self.ended.get()
    }

    fn extend(&self, tape: &Rc<Tape>) -> bool {
        self.tape.replace(Rc::clone(tape));
        !self.ended()
    }

    fn drive(&self, lab: &mut Lab, _until: Time) {
        for command in &self.tape.borrow().commands {
            // The run of the tape takes them all; one that was changed since is not shown.
            let _ = lab.insert_for_program(command);
        }
    }
}

impl fmt::Debug for dyn Program {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a learner's program")
    }
}
