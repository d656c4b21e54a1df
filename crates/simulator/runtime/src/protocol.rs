//! A protocol written in Python, as far as it is known without running it.
//!
//! `faultline-declarations` reads this from a lesson's `protocol.py`, and the `hosted` system turns
//! it into a [`SystemInfo`]. The page can then place commands and show controls before the engine
//! has loaded.

use std::sync::{Mutex, MutexGuard, PoisonError};

use faultline_sim::{FaultKind, Span};
use faultline_view::NodeKind;
use serde::{Deserialize, Serialize};

use crate::SystemInfo;

/// The name of the file in a lesson folder.
pub const FILE: &str = "protocol.py";

/// The declarations of a `protocol.py`.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct Protocol {
    /// The system's public name.
    pub name: String,
    /// The file's text.
    pub source: String,
    /// E.g. "Paxos".
    pub title: String,
    /// The first paragraph of the file's docstring.
    pub summary: String,
    /// The default length of a run.
    pub duration: Span,
    /// Virtual seconds per real second in the playground.
    pub speed: f64,
    /// The parameters, ending with the built-in `latency`.
    pub params: Vec<Param>,
    /// The node classes, from left to right on the stage.
    pub classes: Vec<NodeClass>,
    /// The pairs of nodes that are drawn as linked from the start; empty for the default.
    pub links: Vec<(String, String)>,
    /// The commands that nodes accept.
    pub commands: Vec<Command>,
    /// The metrics.
    pub metrics: Vec<Metric>,
    /// The invariants.
    pub invariants: Vec<Invariant>,
    /// The playground's scenarios.
    pub scenarios: Vec<Scenario>,
}

/// A call of `param()`.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Param {
    /// The name for `--set`.
    pub name: String,
    /// The text beside its control.
    pub label: String,
    /// Its help text.
    pub help: String,
    /// The unit of a number.
    pub unit: String,
    /// Its type, default and range.
    pub domain: Domain,
}

/// The values that a parameter can have. Ranges are written default, minimum, maximum.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub enum Domain {
    /// The default, and each option with its label.
    Choice(String, Vec<(String, String)>),
    /// A whole number.
    Int([i64; 3]),
    /// A number.
    Float([f64; 3]),
    /// A length of time, which Python sees in seconds.
    Span([Span; 3]),
    /// On or off, with the default.
    Bool(bool),
}

/// A class decorated with `@nodes`.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct NodeClass {
    /// The class's name.
    pub name: String,
    /// The names of its nodes.
    pub nodes: Vec<String>,
    /// The parameter that says how many of them a run has; empty for all.
    pub count: String,
    /// How they are drawn.
    pub shape: NodeKind,
    /// Where each one stands, from 0 to 1 across and down; empty for a column.
    pub places: Vec<(f32, f32)>,
    /// Test suites use the lesson's class, whatever the learner's program defines.
    pub is_fixed: bool,
    /// The fault search aims no faults at them.
    pub is_reliable: bool,
}

/// A method decorated with `@command`.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct Command {
    /// The method's name. The command has hyphens for its underscores.
    pub method: String,
    /// The index of its class.
    pub class: usize,
    /// A button's text.
    pub label: String,
    /// Its help text.
    pub help: String,
    /// The method's parameters after `self`.
    pub arguments: Vec<Argument>,
    /// A node and arguments for a button in the playground; empty for no button.
    pub example: String,
}

/// A parameter of a command's method.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Argument {
    /// Its name.
    pub name: String,
    /// Its annotation.
    pub kind: ArgumentKind,
    /// Whether it has a default.
    pub is_optional: bool,
}

/// The types that a command's argument can have.
#[derive(Clone, Copy, Debug, Deserialize, PartialEq, Serialize)]
pub enum ArgumentKind {
    /// `str`: one word.
    Text,
    /// `int`.
    Int,
    /// `float`.
    Float,
}

/// A function decorated with `@metric`.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct Metric {
    /// The function's name.
    pub name: String,
    /// Empty for a count.
    pub unit: String,
    /// Its docstring.
    pub help: String,
}

/// A function decorated with `@invariant`.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct Invariant {
    /// The function's name.
    pub name: String,
    /// Its docstring, without the full stop.
    pub text: String,
    /// The faults that it claims to survive.
    pub survives: Vec<FaultKind>,
}

/// A call of `scenario()`.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct Scenario {
    /// Its name in the playground's menu.
    pub title: String,
    /// The seed.
    pub seed: u64,
    /// Parameters that differ from the defaults.
    pub params: Vec<(String, String)>,
    /// Commands, each after its time in milliseconds.
    pub commands: Vec<(u64, String)>,
}

impl Command {
    /// The verb that a user types.
    pub fn verb(&self) -> String {
        self.method.replace('_', "-")
    }
}

/// The systems made from protocols so far, the latest last. They live as long as the process.
static INSTALLED: Mutex<Vec<&'static SystemInfo>> = Mutex::new(Vec::new());

fn installed() -> MutexGuard<'static, Vec<&'static SystemInfo>> {
    INSTALLED.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Makes a protocol's system the one that its name refers to.
pub fn register(system: &'static SystemInfo) {
    let mut all = installed();
    all.retain(|other| !std::ptr::eq(*other, system));
    all.push(system);
}

/// The most recently registered system that satisfies `is_wanted`.
pub fn find(is_wanted: &dyn Fn(&SystemInfo, &Protocol) -> bool) -> Option<&'static SystemInfo> {
    let matches = |system: &&SystemInfo| {
        system
            .protocol
            .is_some_and(|protocol| is_wanted(system, protocol))
    };
    installed().iter().copied().rfind(matches)
}

/// The system with this name that was made from exactly this source.
pub fn find_exact(name: &str, source: &str) -> Option<&'static SystemInfo> {
    find(&|_, protocol| protocol.name == name && protocol.source == source)
}
