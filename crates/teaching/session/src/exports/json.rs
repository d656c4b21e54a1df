//! A run's results, as one JSON object on one line.

use faultline_consistency::linearizability::Verdict;
use faultline_sim::Time;
use faultline_systems::{Metrics, PlacedCommand, PropertyReport, PropertyState, Values};
use faultline_view::Label;
use serde::{Serialize, Serializer};
use serde_json::Number;

use crate::exports::{Measurement, Results, write_json_line};
use crate::{Session, names};

/// The first pane's figures with the fingerprint of the whole run and, where there are several
/// panes, every pane's figures with its own.
#[derive(Serialize)]
struct Object<'a> {
    #[serde(flatten)]
    first: Figures<'a>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    panes: Vec<Pane<'a>>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    commands: Vec<Command>,
    #[serde(skip_serializing_if = "Option::is_none")]
    result: Option<Experiment<'a>>,
}

/// The result on the page's stage.
#[derive(Serialize)]
struct Experiment<'a> {
    sentence: &'a str,
    runs: Vec<ExperimentRun<'a>>,
}

#[derive(Serialize)]
struct ExperimentRun<'a> {
    pane: &'a str,
    title: &'a str,
    seed: u64,
    params: &'a Values,
    #[serde(serialize_with = "as_figures")]
    metrics: &'a [Measurement],
}

impl<'a> Experiment<'a> {
    fn of(results: &'a Results) -> Self {
        let runs = results.runs.iter().zip(&results.labs);
        let runs = runs.map(|(run, lab)| ExperimentRun {
            pane: &run.name.id,
            title: &run.name.title,
            seed: lab.seed(),
            params: lab.values(),
            metrics: &run.figures,
        });
        Self {
            sentence: &results.sentence,
            runs: runs.collect(),
        }
    }
}

fn as_figures<S: Serializer>(figures: &[Measurement], serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_map(figures.iter().map(|(name, value, _)| (&**name, value)))
}

/// A command of the user's, with the log entries that it caused in the first pane.
#[derive(Serialize)]
struct Command {
    time_ms: Number,
    text: String,
    /// Why it did nothing.
    #[serde(skip_serializing_if = "Option::is_none")]
    refused: Option<String>,
    answer: Vec<Answer>,
}

#[derive(Serialize)]
struct Answer {
    time_ms: Number,
    node: Option<Label>,
    text: Label,
}

impl Command {
    fn of(session: &Session, command: PlacedCommand) -> Self {
        let answer = session.answer(command.id, 0).into_iter();
        Self {
            time_ms: millis(command.at),
            text: command.text,
            refused: command.refused,
            answer: answer
                .map(|line| Answer {
                    time_ms: millis(line.at),
                    node: line.node,
                    text: line.label,
                })
                .collect(),
        }
    }
}

#[derive(Serialize)]
struct Pane<'a> {
    pane: &'a str,
    title: Label,
    #[serde(flatten)]
    figures: Figures<'a>,
}

/// The figures of one run at its cursor.
#[derive(Serialize)]
struct Figures<'a> {
    system: &'static str,
    seed: u64,
    params: &'a Values,
    time_ms: Number,
    #[serde(skip_serializing_if = "Option::is_none")]
    ended_early: Option<End>,
    events: u64,
    /// 16 hexadecimal digits. As a JSON number, it would lose precision in parsers that use
    /// doubles.
    fingerprint: String,
    #[serde(serialize_with = "as_object")]
    metrics: Metrics,
    /// Each property's name, and whether it is "open", "held" or "violated".
    #[serde(serialize_with = "as_states")]
    properties: Vec<PropertyReport>,
    /// The liveness properties in more detail, by name.
    #[serde(serialize_with = "as_liveness")]
    liveness: Vec<PropertyReport>,
    /// Whether the store's client history is linearizable; null if that could not be decided.
    #[serde(skip_serializing_if = "Option::is_none")]
    linearizable: Option<Option<bool>>,
    /// The same verdict as text: "linearizable", "not-linearizable" or "undecided".
    #[serde(skip_serializing_if = "Option::is_none")]
    linearizability: Option<&'static str>,
    /// The end time of the first operation that cannot be linearized, in nanoseconds.
    #[serde(skip_serializing_if = "Option::is_none")]
    breaks_at: Option<u64>,
    /// The lines that its program printed.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    printed: &'a [String],
}

/// When and why a run ended early.
#[derive(Serialize)]
struct End {
    time_ms: Number,
    cause: String,
}

impl<'a> Figures<'a> {
    fn of(session: &'a Session, pane: usize, fingerprint: u64) -> Self {
        let lab = session.lab(pane);
        let operations = lab.shared_operations();
        let verdict = lab.judge_all();
        Self {
            system: lab.info().name,
            seed: lab.seed(),
            params: lab.values(),
            time_ms: millis(lab.now()),
            ended_early: lab.early_end().map(|end| End {
                time_ms: millis(end.at),
                cause: end.cause,
            }),
            events: lab.events(),
            fingerprint: format!("{fingerprint:016x}"),
            metrics: lab.metrics(),
            properties: lab.properties(),
            liveness: lab.properties(),
            linearizable: verdict.as_ref().map(Verdict::is_linearizable),
            linearizability: verdict.as_ref().map(Verdict::name),
            breaks_at: match verdict {
                Some(Verdict::NotLinearizable {
                    operation,
                    is_first: true,
                    ..
                }) => operations[operation].end,
                _ => None,
            },
            printed: session.printed(pane),
        }
    }
}

fn as_object<S: Serializer>(metrics: &Metrics, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_map(metrics.iter().map(|(name, value)| (&**name, value)))
}

fn as_states<S: Serializer>(
    properties: &[PropertyReport],
    serializer: S,
) -> Result<S::Ok, S::Error> {
    let states = properties.iter();
    serializer.collect_map(states.map(|property| (property.name, property.state.name())))
}

#[derive(Serialize)]
struct Liveness {
    state: &'static str,
    /// Since when it has held, or been overdue.
    since_ms: Option<Number>,
    /// How long it may go without progress.
    within_ms: Option<Number>,
}

fn as_liveness<S: Serializer>(
    properties: &[PropertyReport],
    serializer: S,
) -> Result<S::Ok, S::Error> {
    let details = |property: &PropertyReport| Liveness {
        state: property.state.name(),
        since_ms: match property.state {
            PropertyState::Open => None,
            PropertyState::Held { at } | PropertyState::Violated { at } => Some(millis(at)),
        },
        within_ms: property.within.map(|within| millis(Time::ZERO + within)),
    };
    let goals = properties
        .iter()
        .filter(|property| property.kind == "eventually");
    serializer.collect_map(goals.map(|property| (property.name, details(property))))
}

/// A time in milliseconds: whole ones as an integer, else with a fraction.
pub fn millis(time: Time) -> Number {
    const NANOS_PER_MILLI: u64 = 1_000_000;
    let nanos = time.as_nanos();
    if nanos.is_multiple_of(NANOS_PER_MILLI) {
        return (nanos / NANOS_PER_MILLI).into();
    }
    // A time is finite.
    Number::from_f64(time.as_millis_f64()).unwrap_or_else(|| 0.into())
}

pub(crate) fn text(session: &Session, results: Option<&Results>) -> String {
    let pane = |index| Pane {
        pane: session.pane_id(index),
        title: names::title(session, index),
        figures: Figures::of(session, index, session.lab(index).fingerprint()),
    };
    let several = session.pane_count() > 1;
    let panes = if several { session.pane_count() } else { 0 };
    let commands = session.commands().into_iter();
    let mut out = String::new();
    write_json_line(
        &Object {
            first: Figures::of(session, 0, session.fingerprint()),
            panes: (0..panes).map(pane).collect(),
            commands: commands
                .map(|command| Command::of(session, command))
                .collect(),
            result: results.map(Experiment::of),
        },
        &mut out,
    );
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn whole_milliseconds_are_integers() {
        assert_eq!(millis(Time::from_millis(10_000)).to_string(), "10000");
        assert_eq!(millis(Time(1_500_000)).to_string(), "1.5");
    }
}
