//! Shell commands in the simulated terminal: a program with its options, or a `curl` request. The
//! system's [`Guide`] defines their effects.

mod guide;
mod http;

use std::fmt::Display;
use std::rc::Rc;

use faultline_sim::NodeId;

use crate::commands::Names;
use crate::text::{excerpt, listed};
use crate::{CommandError, Lab, Scene, System};

pub use guide::{Endpoint, Guide, Script};
pub use http::{HttpRequest, is_local, json_string};

/// The last line of a [live](Prints::Live) screen that has no results yet. While this line is
/// showing, the terminal does not move on to the next command.
pub const WAITING: &str = "Waiting for the first response...";

/// The last sentence of an [answer](Prints::Answer) whose outcome is still open. The terminal waits
/// for the outcome, and reports it even if it comes after later commands.
pub const UNDECIDED: &str = "The outcome is not known yet.";

/// The number of lines on a program's screen.
const SCREEN_LINES: usize = 24;

/// A command line.
#[derive(Clone, Debug, PartialEq)]
pub struct CommandLine {
    /// As it was typed.
    pub text: String,
    /// Its name alone, without folders and without `python3`.
    pub program: String,
    /// The arguments after the program's name.
    pub arguments: Vec<String>,
}

/// A command line's effects on a run, and its output.
pub struct Typed {
    /// Parameters to set, from the start of the run on.
    pub set: Vec<(String, String)>,
    /// Commands to place on the timeline at the present moment.
    pub commands: Vec<String>,
    /// Its output.
    pub prints: Prints,
}

/// Computes terminal output from a run.
pub type Read = Rc<dyn Fn(&Lab) -> String>;

/// A command line's output.
#[derive(Clone)]
pub enum Prints {
    /// The trace notes that its commands cause.
    Notes,
    /// Fixed text.
    Text(String),
    /// Text that is computed once its commands have completed.
    Answer(Read),
    /// Text that is refreshed until the program is stopped, and an optional command to insert then.
    Live(Read, Option<String>),
    /// Replaces the run on the stage with a new one, which has a pane for each of these values of
    /// this parameter, and prints the new run's text output.
    Experiment(&'static str, &'static [&'static str]),
}

/// The result of interpreting a command line; `None` if the system does not recognise it.
pub type ReadTyped = Option<Result<Typed, CommandError>>;

impl Typed {
    /// Prints this, and does nothing.
    pub fn text(text: impl Into<String>) -> Self {
        Self {
            set: Vec::new(),
            commands: Vec::new(),
            prints: Prints::Text(text.into()),
        }
    }

    /// Puts an [experiment](Prints::Experiment) on the stage and prints its results.
    pub fn experiment(param: &'static str, values: &'static [&'static str]) -> Self {
        Self {
            prints: Prints::Experiment(param, values),
            ..Self::text("")
        }
    }

    /// Shows the last lines of the [run as text](crate::System::text).
    pub fn screen() -> Self {
        Self::live(|lab| {
            let text = lab.text();
            let lines: Vec<&str> = text.lines().collect();
            lines[lines.len().saturating_sub(SCREEN_LINES)..].join("\n")
        })
    }

    /// Shows output that is recomputed as the run advances.
    pub fn live(read: impl Fn(&Lab) -> String + 'static) -> Self {
        Self {
            prints: Prints::Live(Rc::new(read), None),
            ..Self::text("")
        }
    }

    /// Places commands, and prints this once they are answered.
    pub fn answer(
        commands: impl IntoIterator<Item = String>,
        read: impl Fn(&Lab) -> String + 'static,
    ) -> Self {
        Self {
            set: Vec::new(),
            commands: commands.into_iter().collect(),
            prints: Prints::Answer(Rc::new(read)),
        }
    }

    /// Starts a node from its disk. A running node is crashed first.
    pub fn starts<S: System>(run: &Scene<S>, node: NodeId, prints: impl Into<String>) -> Self {
        let name = run.name(node);
        let stops = (!run.is_down(node)).then(|| format!("crash {name}"));
        Self {
            commands: stops
                .into_iter()
                .chain([format!("restart {name}")])
                .collect(),
            ..Self::text(prints)
        }
    }
}

impl CommandLine {
    /// An option's value: `5001` of `--port 5001` or `--port=5001`. The last one wins.
    pub fn option(&self, name: &str) -> Option<&str> {
        let mut arguments = self.arguments.iter().enumerate().rev();
        arguments.find_map(|(at, argument)| match argument.strip_prefix(name)? {
            "" => self.arguments.get(at + 1).map(String::as_str),
            rest => rest.strip_prefix('='),
        })
    }

    /// Checks an option whose value is fixed in the simulation. Returns a line saying that the
    /// given value was ignored if it differs from `actual`, and an empty string otherwise.
    pub fn fixed(&self, name: &str, actual: &dyn Display) -> String {
        match self.option(name) {
            Some(given) if given != actual.to_string() => {
                format!(
                    "Ignored {name} {}: this run uses {actual}.\n",
                    excerpt(given)
                )
            }
            _ => String::new(),
        }
    }

    /// A whole number that follows an option; none if the option is missing.
    ///
    /// # Errors
    /// No number, or one that is too large.
    pub fn number(&self, name: &str, max: u32) -> Result<Option<u32>, CommandError> {
        let read = |text: &str| {
            let number = text.parse().ok().filter(|number| *number <= max);
            number.ok_or_else(|| {
                let text = excerpt(text);
                CommandError(format!(
                    "{name} '{text}' is not allowed; use a whole number from 0 to {max}"
                ))
            })
        };
        self.option(name).map(read).transpose()
    }

    /// The node that an option names.
    ///
    /// # Errors
    /// No such option, or no such node; the text lists the names.
    pub fn node<S: System>(&self, option: &str, run: &Scene<S>) -> Result<NodeId, CommandError> {
        let given = self.option(option).ok_or_else(|| {
            CommandError(format!(
                "{} needs {option} with one of {}",
                self.program,
                listed(&*run.names, "or")
            ))
        })?;
        Names(&run.names).node(given)
    }

    /// Parses the arguments as a `curl` request; `None` if they have no URL with a port.
    pub fn request(&self) -> Option<HttpRequest> {
        HttpRequest::read(&self.arguments)
    }
}
