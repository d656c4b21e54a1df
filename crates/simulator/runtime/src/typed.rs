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

/// A command line's output at one moment.
#[derive(Clone, Debug, Default)]
pub struct Output {
    /// The text on the terminal.
    pub text: String,
    /// Whether the result is still to come, so that the terminal waits for it. A
    /// [live](Prints::Live) screen is pending until it has its first result. An
    /// [answer](Prints::Answer) is pending while its outcome is open, and the terminal reports that
    /// outcome even if it comes after later commands.
    pub is_pending: bool,
}

impl From<String> for Output {
    fn from(text: String) -> Self {
        Self {
            text,
            is_pending: false,
        }
    }
}

/// Computes terminal output from a run.
pub type Read = Rc<dyn Fn(&Lab) -> Output>;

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

impl Prints {
    /// A [live](Self::Live) screen, and the command that stops its program.
    pub fn live<T: Into<Output>>(read: impl Fn(&Lab) -> T + 'static, stop: Option<String>) -> Self {
        Self::Live(Rc::new(move |lab| read(lab).into()), stop)
    }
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
    pub fn live<T: Into<Output>>(read: impl Fn(&Lab) -> T + 'static) -> Self {
        Self {
            prints: Prints::live(read, None),
            ..Self::text("")
        }
    }

    /// Places commands, and prints this once they are answered.
    pub fn answer<T: Into<Output>>(
        commands: impl IntoIterator<Item = String>,
        read: impl Fn(&Lab) -> T + 'static,
    ) -> Self {
        Self {
            set: Vec::new(),
            commands: commands.into_iter().collect(),
            prints: Prints::Answer(Rc::new(move |lab| read(lab).into())),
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
