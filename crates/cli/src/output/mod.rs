//! Writing a run in the format that `--format` names.

mod comparison;
mod hash;
mod hash_advice;
pub mod json;
pub mod seeds;
mod svg;
pub mod table;

use std::io::Write;

use clap::ValueEnum;
use faultline_session::Session;
use faultline_session::exports::{Export, ExportError};
use faultline_sim::Span;
use faultline_systems::studio::explain::explain;
use faultline_systems::text::readable;

use crate::failure::Failure;

/// Events between two writes of a long output.
const EVENTS_PER_WRITE: u64 = 10_000;

/// The form of a run's output.
#[derive(Clone, Copy, Debug, Eq, PartialEq, ValueEnum)]
pub enum Format {
    /// A human-readable summary.
    Text,
    /// One object: system, seed, parameters, time, events, fingerprint, metrics, properties.
    Json,
    /// The trace, one entry per line; times in nanoseconds.
    Jsonl,
    /// Client requests and responses, one operation per line, for `faultline history`.
    History,
    /// The trace as a log for ShiViz's default parser.
    Shiviz,
    /// The metrics as a table: at the end of the run or, with --every, over time.
    Csv,
    /// An image of the stage at the end of the run.
    Svg,
    /// A run file, which `run`, `replay` and the web app can open.
    Run,
}

/// The form of every other output.
#[derive(Clone, Copy, Debug, Eq, PartialEq, ValueEnum)]
pub enum Plain {
    /// Human-readable text.
    Text,
    /// One object, on one line.
    Json,
}

/// How often the metrics are sampled.
#[derive(clap::Args)]
pub struct Sampling {
    /// With --format csv, sample the numeric metrics at this interval of virtual time, from 0 to
    /// the end: 100ms, 1s.
    #[arg(long, value_name = "TIME")]
    every: Option<Span>,
}

impl Sampling {
    /// Refuses `--every` with any format but CSV, where it would have no effect.
    pub fn check(&self, format: Format) -> Result<(), Failure> {
        match self.every {
            Some(every) if format != Format::Csv => Err(Failure::Refused(format!(
                "--every {every}: only --format csv samples over time"
            ))),
            _ => Ok(()),
        }
    }
}

/// Writes a run's result. `mismatch` is the saved fingerprint of a run that replayed differently.
pub fn write(
    session: &Session,
    mismatch: Option<u64>,
    format: Format,
    sampling: &Sampling,
    out: &mut dyn Write,
) -> Result<(), Failure> {
    match format {
        Format::Text if session.is_compared() => comparison::write(session, out),
        Format::Text => {
            for pane in 0..session.pane_count() {
                if pane > 0 {
                    writeln!(out)?;
                }
                for line in session.printed(pane) {
                    writeln!(out, "{line}")?;
                }
                let lab = session.lab(pane);
                writeln!(out, "{}", lab.text().trim_end())?;
                if lab.info().takes_design() {
                    writeln!(out, "\n{}", explain(lab).text.replace('\u{a0}', " "))?;
                }
                hash::write(session, pane, out)?;
                write_answers(session, pane, out)?;
            }
            Ok(())
        }
        Format::Svg => Ok(out.write_all(svg::picture(session.lab(0)).as_bytes())?),
        Format::Json => write_json(session, mismatch, out),
        Format::Jsonl => write_export(session, faultline_session::exports::Format::JsonLines, out),
        Format::History => write_export(session, faultline_session::exports::Format::History, out),
        Format::Shiviz => write_export(session, faultline_session::exports::Format::ShiViz, out),
        Format::Csv => {
            let every = sampling.every;
            write_export(
                session,
                faultline_session::exports::Format::Csv { every },
                out,
            )
        }
        Format::Run => write_export(session, faultline_session::exports::Format::RunFile, out),
    }
}

fn write_json(
    session: &Session,
    mismatch: Option<u64>,
    out: &mut dyn Write,
) -> Result<(), Failure> {
    let mut object = Export::new(session, 0, faultline_session::exports::Format::Json)?.finish()?;
    // Only on a mismatch, so that a faithful replay prints the same bytes as the original run.
    if let Some(saved) = mismatch {
        let fields = format!(r#""replays_differently":true,"saved_fingerprint":"{saved:016x}","#);
        object.insert_str("{".len(), &fields);
    }
    Ok(out.write_all(object.as_bytes())?)
}

/// Writes the lines that the run logged in response to each command, if any.
fn write_answers(session: &Session, pane: usize, out: &mut dyn Write) -> Result<(), Failure> {
    for command in session.commands() {
        let answer = session.answer(command.id, pane);
        if !answer.is_empty() {
            writeln!(out, "\n{} at {}:", command.text, readable(command.at))?;
        }
        for line in answer {
            let node = line
                .node
                .map_or_else(String::new, |node| format!("[{node}] "));
            writeln!(out, "{:8.3} s {node}{}", line.at.as_secs_f64(), line.label)?;
        }
    }
    Ok(())
}

fn write_export(
    session: &Session,
    format: faultline_session::exports::Format,
    out: &mut dyn Write,
) -> Result<(), Failure> {
    let mut export = Export::new(session, 0, format)?;
    let mut chunk = String::new();
    loop {
        let progress = export.step(EVENTS_PER_WRITE, &mut chunk)?;
        out.write_all(chunk.as_bytes())?;
        if progress.done {
            return Ok(());
        }
        chunk.clear();
    }
}

impl From<ExportError> for Failure {
    fn from(error: ExportError) -> Self {
        match error {
            ExportError::Interval { .. } | ExportError::Cells { .. } => {
                Self::Refused(format!("--every: {error}"))
            }
            ExportError::Log { .. } => Self::Failed(format!("{error} (see --until)")),
            _ => Self::Failed(error.to_string()),
        }
    }
}
