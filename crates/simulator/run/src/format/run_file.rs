//! Run files: the contents of a link as JSON, for people to read, keep and edit.
//!
//! ```json
//! {
//!   "product": "Faultline",
//!   "version": 3,
//!   "system": "sharding",
//!   "seed": 1,
//!   "panes": [
//!     { "id": "modulo", "set": { "strategy": "modulo" } },
//!     { "id": "ring", "title": "Ring rule" }
//!   ],
//!   "commands": [{ "at": "1s", "command": "crash A", "pane": "ring" }],
//!   "at": "10s"
//! }
//! ```
//!
//! Like a link, a file is untrusted. It has a size limit, a strict schema and the limits of links,
//! and every error is one line.

mod compared;
mod first_release;

use faultline_runtime::text::shortened;
use faultline_sim::Time;
use serde::de::{Deserialize, Deserializer, Error as _, IgnoredAny};

use super::SavedRun;
use super::layout::{Members, lines, member, quoted};
use super::v0::Openings;
use crate::SavedComparison;
use crate::link::LinkError;
use crate::run::{Pane, Panes, Run, TimedCommand};

/// The version that this release writes for a run alone. It reads all earlier ones too.
const VERSION: u32 = 3;
/// The maximum size of a run file, which is several times what a link can hold.
pub const MAX_FILE_BYTES: usize = 1 << 20;
/// The value of the `product` field.
const PRODUCT: &str = "Faultline";

/// Why a text is not a valid run file, or a run does not fit in one.
#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
pub enum RunFileError {
    /// Larger than any run.
    #[error("the file has {given} bytes; the limit for a run file is {MAX_FILE_BYTES}")]
    TooLarge {
        /// Its size in bytes.
        given: usize,
    },
    /// Not JSON, or JSON of something else.
    #[error("this is not a run file, {{\"product\": \"Faultline\", \"version\": 3, ...}}: {why}")]
    NotARunFile {
        /// The parser's error, with line and column.
        why: String,
    },
    /// Made by a later Faultline.
    #[error(
        "the run file has version {given}, made by a newer Faultline; this one reads versions up \
         to {VERSION} and version {}, so update it or reload the page",
        compared::VERSION
    )]
    Newer {
        /// The version given.
        given: u32,
    },
    /// A run file that does not match the schema.
    #[error("the run file is malformed: {why}")]
    Malformed {
        /// The parser's error, with line and column.
        why: String,
    },
    /// A part of the run breaks a limit.
    #[error(transparent)]
    Limit(#[from] LinkError),
}

impl Run {
    /// The run as a run file, which [`Run::from_file`] reads back as the same run.
    ///
    /// # Errors
    /// A run that breaks the limits of links, or whose file would be larger than is read.
    pub fn to_file(&self) -> Result<String, RunFileError> {
        self.file_with(None)
    }

    fn file_with(&self, fingerprint: Option<u64>) -> Result<String, RunFileError> {
        self.check_limits()?;
        let mut members = vec![
            member("product", &quoted(PRODUCT)),
            member("version", &VERSION.to_string()),
            member("system", &quoted(&self.system)),
        ];
        if !self.lesson.is_empty() {
            members.push(member("lesson", &quoted(&self.lesson)));
        }
        members.push(member("seed", &self.seed.to_string()));
        if !self.params.is_empty() {
            let params = lines(['{', '}'], 2, &params(&self.params));
            members.push(member("params", &params));
        }
        if !self.panes.is_empty() {
            let panes: Vec<_> = self.panes.iter().map(pane).collect();
            members.push(member("panes", &lines(['[', ']'], 2, &panes)));
        }
        if !self.commands.is_empty() {
            let commands = self
                .commands
                .iter()
                .map(|timed| command(timed, &self.panes));
            let commands: Vec<_> = commands.collect();
            members.push(member("commands", &lines(['[', ']'], 2, &commands)));
        }
        members.push(time("at", self.at));
        if self.steps > 0 {
            members.push(member("steps", &self.steps.to_string()));
        }
        if let Some(fingerprint) = fingerprint {
            members.push(member(
                "fingerprint",
                &quoted(&format!("{fingerprint:016x}")),
            ));
        }
        for (name, text) in [("step", &self.step), ("code", &self.code)] {
            if !text.is_empty() {
                members.push(member(name, &quoted(text)));
            }
        }
        let text = lines(['{', '}'], 0, &members) + "\n";
        check_size(&text)?;
        Ok(text)
    }

    /// Reads a run file.
    ///
    /// # Errors
    /// The text is not a valid run file, or exceeds a limit. No input makes this panic.
    pub fn from_file(text: &str) -> Result<Run, RunFileError> {
        Ok(SavedRun::from_file(text, &|_| None)?.run)
    }
}

impl SavedRun {
    /// Writes a run file.
    ///
    /// # Errors
    /// As [`Run::to_file`].
    pub fn to_file(&self) -> Result<String, RunFileError> {
        self.run.file_with(self.fingerprint)
    }

    /// Writes a run file that also holds a comparison.
    ///
    /// # Errors
    /// As [`Run::to_file`].
    pub fn to_file_with(&self, comparison: &SavedComparison) -> Result<String, RunFileError> {
        let text = compared::write(&self.to_file()?, &comparison.to_string());
        check_size(&text)?;
        Ok(text)
    }

    /// Reads a run file of any release.
    ///
    /// # Errors
    /// As [`Run::from_file`].
    pub fn from_file(text: &str, openings: Openings) -> Result<Self, RunFileError> {
        Ok(Self::with_comparison_from_file(text, openings)?.0)
    }

    /// Reads a run file, with its comparison if it has one.
    ///
    /// # Errors
    /// As [`Run::from_file`].
    pub fn with_comparison_from_file(
        text: &str,
        openings: Openings,
    ) -> Result<(Self, Option<SavedComparison>), RunFileError> {
        check_size(text)?;
        // Some editors add a byte order mark.
        let text = text.trim_start_matches('\u{feff}');
        let not_a_run_file = |why: &str| RunFileError::NotARunFile {
            why: shortened(why, 300),
        };
        let head: Head =
            serde_json::from_str(text).map_err(|why| not_a_run_file(&why.to_string()))?;
        if head.product != PRODUCT {
            return Err(not_a_run_file("its \"product\" field does not match"));
        }
        match head.version {
            // Two releases wrote version 1. Only the first release's files have an "of" field.
            1 if head.of.is_none() => {}
            1 | 2 => return Ok((first_release::read(text)?.upgrade(openings)?.into(), None)),
            VERSION | compared::VERSION => {}
            0 => return Err(not_a_run_file("its version is not a positive whole number")),
            given => return Err(RunFileError::Newer { given }),
        }
        let (file, comparison) = if head.version == compared::VERSION {
            let file: compared::ComparedFile = serde_json::from_str(text).map_err(malformed)?;
            (file.run, Some(SavedComparison::read(&file.comparison)))
        } else {
            (serde_json::from_str::<File>(text).map_err(malformed)?, None)
        };
        let fingerprint = file.fingerprint;
        let run = file.run()?;
        run.check_limits()?;
        Ok((Self { run, fingerprint }, comparison))
    }
}

fn check_size(text: &str) -> Result<(), RunFileError> {
    if text.len() <= MAX_FILE_BYTES {
        return Ok(());
    }
    Err(RunFileError::TooLarge { given: text.len() })
}

fn time(name: &str, nanos: u64) -> String {
    member(name, &quoted(&Time::from_nanos(nanos).to_string()))
}

fn params(params: &[(String, String)]) -> Vec<String> {
    let params = params.iter();
    params
        .map(|(name, value)| member(name, &quoted(value)))
        .collect()
}

/// An object on one line.
fn object(members: &[String]) -> String {
    format!("{{ {} }}", members.join(", "))
}

fn pane(pane: &Pane) -> String {
    let mut members = vec![member("id", &quoted(&pane.id))];
    for (name, text) in [("title", &pane.title), ("term", &pane.term)] {
        if !text.is_empty() {
            members.push(member(name, &quoted(text)));
        }
    }
    if !pane.set.is_empty() {
        members.push(member("set", &object(&params(&pane.set))));
    }
    object(&members)
}

fn command(command: &TimedCommand, panes: &[Pane]) -> String {
    let mut members = vec![
        time("at", command.at),
        member("command", &quoted(&command.text)),
    ];
    if let Panes::Only(index) = command.panes
        && let Some(pane) = panes.get(index)
    {
        members.push(member("pane", &quoted(&pane.id)));
    }
    object(&members)
}

/// The fields that every version has.
#[derive(serde::Deserialize)]
struct Head {
    product: String,
    version: u32,
    of: Option<IgnoredAny>,
}

/// Version 3 and, without the fingerprint, version 1 of release 1386b63. Frozen.
#[derive(serde::Deserialize)]
#[serde(deny_unknown_fields)]
struct File {
    #[serde(rename = "product")]
    _product: IgnoredAny,
    #[serde(rename = "version")]
    _version: IgnoredAny,
    system: String,
    #[serde(default)]
    lesson: String,
    seed: u64,
    #[serde(default)]
    params: Members<String>,
    #[serde(default)]
    panes: Vec<PaneEntry>,
    #[serde(default)]
    commands: Vec<CommandEntry>,
    #[serde(default, deserialize_with = "nanos")]
    at: u64,
    #[serde(default)]
    steps: u64,
    #[serde(default)]
    step: String,
    #[serde(default)]
    code: String,
    #[serde(default, deserialize_with = "hexadecimal")]
    fingerprint: Option<u64>,
}

#[derive(serde::Deserialize)]
#[serde(deny_unknown_fields)]
struct PaneEntry {
    id: String,
    #[serde(default)]
    title: String,
    #[serde(default)]
    term: String,
    #[serde(default)]
    set: Members<String>,
}

#[derive(serde::Deserialize)]
#[serde(deny_unknown_fields)]
struct CommandEntry {
    #[serde(deserialize_with = "nanos")]
    at: u64,
    command: String,
    pane: Option<String>,
}

/// Parses a time such as "1.5s" into nanoseconds.
fn nanos<'de, D: Deserializer<'de>>(deserializer: D) -> Result<u64, D::Error> {
    let text = String::deserialize(deserializer)?;
    let time: Time = text.parse().map_err(D::Error::custom)?;
    Ok(time.as_nanos())
}

fn hexadecimal<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<u64>, D::Error> {
    let text = String::deserialize(deserializer)?;
    match u64::from_str_radix(&text, 16) {
        Ok(number) if text.len() == 16 => Ok(Some(number)),
        _ => Err(D::Error::custom(
            "a fingerprint must have 16 hexadecimal digits",
        )),
    }
}

impl File {
    fn run(self) -> Result<Run, RunFileError> {
        let pane = |pane: PaneEntry| Pane {
            id: pane.id,
            title: pane.title,
            term: pane.term,
            set: pane.set.0,
        };
        let panes: Vec<Pane> = self.panes.into_iter().map(pane).collect();
        let mut run = Run {
            system: self.system,
            lesson: self.lesson,
            seed: self.seed,
            params: self.params.0,
            panes,
            code: self.code,
            commands: Vec::new(),
            at: self.at,
            steps: self.steps,
            step: self.step,
        };
        // Hand-written commands may be in any order. Those with equal times keep their order.
        for CommandEntry { at, command, pane } in self.commands {
            let panes = match pane {
                None => Panes::All,
                Some(id) => {
                    let index = run.panes.iter().position(|pane| pane.id == id);
                    let unknown = || {
                        malformed(format!(
                            "a command refers to pane {id:?}, which does not exist"
                        ))
                    };
                    Panes::Only(index.ok_or_else(unknown)?)
                }
            };
            let text = command;
            run.place(TimedCommand { at, text, panes });
        }
        Ok(run)
    }
}

/// Shortens the reason, because it may quote the input.
fn malformed(why: impl ToString) -> RunFileError {
    RunFileError::Malformed {
        why: shortened(&why.to_string(), 300),
    }
}
