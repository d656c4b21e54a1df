//! The requests and replies with which an engine runs a learner's program and records its results.

use std::rc::Rc;

use faultline_runtime::code::{Program, Tape};
use faultline_runtime::{Lab, SystemInfo, protocol};
use serde::{Deserialize, Serialize};

use crate::error::{RunError, listed};
use crate::explore::{ExploreRequest, Explored};
use crate::outcome::SeedResult;
use crate::placing::place_on;

/// A self-contained description of a run, for an engine to execute and record.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct RecordingRequest {
    /// The system's name.
    pub system: String,
    /// The program.
    pub code: String,
    /// The seed of all panes.
    pub seed: u64,
    /// The end time, in nanoseconds.
    pub until: u64,
    /// The panes, in order. Each runs its own instance of the program.
    pub panes: Vec<RecordingPane>,
    /// The lesson's `protocol.py`, for a system that is written in Python.
    #[serde(default)]
    pub protocol: String,
}

/// A pane's run.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct RecordingPane {
    /// Its parameters that differ from the system's own, as text, by name.
    pub params: Vec<(String, String)>,
    /// Its commands, (time in nanoseconds, text), in the order they apply.
    pub commands: Vec<(u64, String)>,
}

/// The result of recording a run.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Recorded {
    /// The end time, in nanoseconds.
    pub until: u64,
    /// The panes' tapes, in their order.
    pub panes: Vec<RecordedPane>,
}

/// An error in a learner's program, with its source location.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize, thiserror::Error)]
#[error("{line}:{column}: {message}")]
pub struct ProgramError {
    /// The first line, from 1.
    pub line: u32,
    /// The character in the line, from 1.
    pub column: u32,
    /// The last line, from 1.
    pub end_line: u32,
    /// The character after the last one, from 1.
    pub end_column: u32,
    /// In words for a beginner: one or two sentences, without a full stop at the end.
    pub message: String,
    /// The program's output before the error.
    pub printed: Vec<String>,
    /// The program's own stack frames at the error, outermost first. Empty for a syntax error.
    #[serde(default)]
    pub traceback: Vec<StackFrame>,
    /// Whether the message ends in advice about a slip. Only the engine's own caller needs this.
    #[serde(skip)]
    pub has_advice: bool,
    /// Whether the program, a limit or the engine is to blame. No verdict may be based on a
    /// breakdown of the engine. Only the engine's own caller needs this.
    #[serde(skip)]
    pub cause: ErrorCause,
}

/// The reason why a program ended.
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq)]
pub enum ErrorCause {
    /// A mistake of its own.
    #[default]
    Program,
    /// A breakdown of the engine.
    Engine,
    /// The limit on wall-clock time.
    Time,
    /// The limit on the steps of one call.
    CallSteps,
    /// The limit on the steps of all calls together.
    RunSteps,
    /// The limit on its memory.
    Memory,
    /// The limit on the size of its recorded answers.
    TapeSize,
    /// The limit on the simulator's events.
    Events,
    /// Its timers were multiplying.
    Runaway,
}

/// One entry of a traceback.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Eq, Serialize)]
pub struct StackFrame {
    /// The function's name, or `<module>` for code outside all functions.
    pub function: String,
    /// The line that was running in it, from 1.
    pub line: u32,
}

/// An interpreter for learner code.
pub trait Engine {
    /// Runs all panes, and records their programs' return values.
    ///
    /// # Errors
    /// The program failed to compile or run.
    fn record(&self, recording: &RecordingRequest) -> Result<Recorded, ProgramError>;

    /// The same engine for test suites, if it can run them.
    fn runner(&self) -> Option<&dyn Runner> {
        None
    }
}

/// Runs learner code for a test suite. It has no time limit, so that a verdict is the same on
/// every machine.
pub trait Runner {
    /// Starts the first pane, whose program may take `steps` steps, and hands it to `work`.
    ///
    /// # Errors
    /// The program failed to compile or run.
    fn run(
        &self,
        recording: &RecordingRequest,
        steps: u64,
        work: &mut dyn FnMut(&mut Lab),
    ) -> Result<(), ProgramError>;

    /// Suspected small mistakes that might make this program fail its tests, the likeliest first.
    fn slips(&self, _code: &str) -> Vec<crate::slip::Slip> {
        Vec::new()
    }

    /// The suspected mistake that the run's error message points to, if there is a repair for it.
    fn slip_behind(&self, _recording: &RecordingRequest, _steps: u64) -> Option<crate::slip::Slip> {
        None
    }
}

/// The recording of one pane.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct RecordedPane {
    /// The program's recorded return values.
    pub tape: Tape,
    /// The run's final fingerprint, which a replay of the tape reproduces.
    pub fingerprint: u64,
    /// Steps that the program took.
    pub steps: u64,
    /// The program's output, line by line.
    pub printed: Vec<String>,
    /// The metrics by which [designs](crate::designs) are compared.
    pub figures: Vec<f64>,
}

/// A request from the page to the engine's worker.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub enum EngineRequest {
    /// Record all panes.
    Record(RecordingRequest),
    /// Measure all panes on consecutive seeds, starting with the recording's.
    Outcomes {
        /// The run with its first seed.
        recording: RecordingRequest,
        /// The last seed.
        to: u64,
    },
    /// Continue a fault search for a while, or start one if the request differs from the last.
    Explore(ExploreRequest),
    /// Check a program without running it.
    Check {
        /// The name of the system that it is for.
        system: String,
        /// The program.
        code: String,
    },
}

/// The worker's reply to an [`EngineRequest`].
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub enum EngineReply {
    /// The recording, or the program's error.
    Recorded(Result<Recorded, ProgramError>),
    /// The results for the seeds completed so far.
    Outcomes {
        /// In the order of their seeds; the page asks for what is missing.
        outcomes: Vec<SeedResult>,
        /// The program's error on the next seed, if it failed there.
        fault: Option<ProgramError>,
    },
    /// The search's progress, or the reason that it cannot continue.
    Explored(Result<Explored, String>),
    /// The program's error; `None` if it passed the check.
    Checked(Option<ProgramError>),
    /// The request was not understood, because the page and the worker have different versions.
    Unknown,
}

impl RecordingRequest {
    /// Finds the request's system: its Python protocol if that has been installed, or else the one
    /// in `systems` with its name.
    pub fn system(&self, systems: &[&'static SystemInfo]) -> Option<&'static SystemInfo> {
        let built_in = || {
            systems
                .iter()
                .copied()
                .find(|info| info.name == self.system)
        };
        protocol::find_exact(&self.system, &self.protocol).or_else(built_in)
    }

    /// Starts a pane's run with its commands in place. The system is looked up in `systems`, and
    /// receives `program` if it runs learner code.
    ///
    /// # Errors
    /// The system, pane, a parameter or a command is invalid.
    pub fn start(
        &self,
        systems: &[&'static SystemInfo],
        pane: usize,
        program: Option<Rc<dyn Program>>,
    ) -> Result<Lab, RunError> {
        let info = self.system(systems);
        let info = info.ok_or_else(|| RunError::UnknownSystem {
            given: self.system.clone(),
            allowed: listed(systems.iter().map(|info| info.name)),
        })?;
        let pane = self.panes.get(pane).ok_or_else(|| RunError::NoPane {
            given: pane.to_string(),
            allowed: self.panes.len().to_string(),
        })?;
        let values = info.values(&pane.params)?;
        let lab = match (&info.code, program) {
            (Some(code), Some(program)) => (code.start)(&values, self.seed, program),
            _ => (info.start)(&values, self.seed),
        };
        place_on(lab, &pane.commands)
    }
}
