//! Command lines as hand-outs have them: a program with its options, or a request by `curl`. What
//! each does to a run is up to the [system](crate::System::typed).

use std::rc::Rc;

use faultline_sim::NodeId;

use crate::commands::Names;
use crate::text::{excerpt, listed};
use crate::{CommandError, Lab, Scene, System, Values};

/// A program's screen has so many lines.
const SCREEN_LINES: usize = 24;

/// A command line.
#[derive(Clone, Debug, PartialEq)]
pub struct CommandLine {
    /// As it was typed.
    pub text: String,
    /// Its name alone, without folders and without `python3`.
    pub program: String,
    /// What follows the program's name.
    pub arguments: Vec<String>,
}

/// What a command line does to a run, and what it prints.
pub struct Typed {
    /// Parameters to set, from the start of the run on.
    pub set: Vec<(String, String)>,
    /// Commands to place on the timeline at the present moment.
    pub commands: Vec<String>,
    /// What it prints.
    pub prints: Prints,
}

/// Reads what is to be printed off a run.
pub type Read = Rc<dyn Fn(&Lab) -> String>;

/// What a command line prints.
#[derive(Clone)]
pub enum Prints {
    /// What the run notes because of its commands.
    Notes,
    /// This.
    Text(String),
    /// This, once its commands are answered.
    Answer(Read),
    /// This, read again and again until the program is stopped, which places a command.
    Live(Read, Option<String>),
}

/// What a system makes of a command line; none if it does not know it.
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

    /// Shows the last lines of the [run as text](crate::System::text).
    pub fn screen() -> Self {
        Self::live(|lab| {
            let text = lab.text();
            let lines: Vec<&str> = text.lines().collect();
            lines[lines.len().saturating_sub(SCREEN_LINES)..].join("\n")
        })
    }

    /// Shows something that changes.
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

    /// Starts a node from its disk; one that runs is stopped first.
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

    /// What a run of its own prints that begins with these parameters: for programs that simulate
    /// by themselves.
    pub fn of_new_run<S: System>(set: &[(&str, &str)]) -> String {
        let info = S::info();
        let values = Values::parse(info.params, set).expect("a system knows its parameters");
        let mut lab = (info.start)(&values, 1);
        lab.seek(faultline_sim::Time::ZERO + info.duration, u64::MAX);
        lab.text()
    }
}

impl CommandLine {
    /// What follows an option: `5001` of `--port 5001`.
    pub fn option(&self, name: &str) -> Option<&str> {
        let at = self.arguments.iter().position(|one| one == name)?;
        self.arguments.get(at + 1).map(String::as_str)
    }

    /// A whole number that follows an option; none if the option is missing.
    ///
    /// # Errors
    /// No number, or one that is too large.
    pub fn number(&self, name: &str, most: u32) -> Result<Option<u32>, CommandError> {
        let read = |text: &str| {
            let number = text.parse().ok().filter(|number| *number <= most);
            number.ok_or_else(|| {
                let text = excerpt(text);
                CommandError(format!(
                    "{name} '{text}' is not allowed; use a whole number from 0 to {most}"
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

    /// What `curl` is to ask; none if the line has no address.
    pub fn request(&self) -> Option<HttpRequest> {
        HttpRequest::read(&self.arguments)
    }
}

/// A request by `curl`.
#[derive(Clone, Debug, PartialEq)]
pub struct HttpRequest {
    /// By `-X POST`, or because it has a body.
    pub is_post: bool,
    /// The port; whichever host stands before it.
    pub port: u32,
    /// What follows the port, without the first slash.
    pub path: String,
    /// What follows `-d`.
    pub body: String,
}

impl HttpRequest {
    /// Reads the arguments of `curl`.
    pub fn read(arguments: &[String]) -> Option<Self> {
        let after = |option: &str| {
            let at = arguments.iter().position(|one| one == option)?;
            arguments.get(at + 1)
        };
        let addresses = arguments.iter();
        let address = addresses
            .filter_map(|one| one.strip_prefix("http://"))
            .next()?;
        let (place, path) = address.split_once('/').unwrap_or((address, ""));
        let (_, port) = place.rsplit_once(':')?;
        let body = after("-d").or_else(|| after("--data"));
        Some(Self {
            is_post: body.is_some() || after("-X").is_some_and(|method| method == "POST"),
            port: port.parse().ok()?,
            path: path.to_owned(),
            body: body.cloned().unwrap_or_default(),
        })
    }

    /// The text of a field in a body that is a JSON object of plain texts.
    pub fn field(&self, name: &str) -> Option<&str> {
        let (_, after) = self.body.split_once(&format!("\"{name}\""))?;
        let value = after.trim_start().strip_prefix(':')?.trim_start();
        let (text, _) = value.strip_prefix('"')?.split_once('"')?;
        (!text.is_empty()).then_some(text)
    }

    /// What `curl` prints if nobody listens there.
    pub fn refused(&self) -> String {
        let port = self.port;
        format!("curl: (7) Failed to connect to localhost port {port}: Connection refused")
    }
}
