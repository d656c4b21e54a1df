//! A system's description: its name, parameters, commands and metrics.

use faultline_consistency::linearizability::Model;
use faultline_sim::Span;
use faultline_view::Label;
use serde::Serialize;

use crate::code::CodeSpec;
use crate::typed::Guide;
use crate::{Lab, ParamSpec, System, Values};

/// A system's entry in the catalogue: its name, parameters, commands, metrics and constructor.
pub struct SystemInfo {
    /// The public, stable name used by the command line and links, e.g. "sharding".
    pub name: &'static str,
    /// E.g. "Sharding and consistent hashing".
    pub title: &'static str,
    /// One sentence.
    pub summary: &'static str,
    /// Parameters in the order shown.
    pub params: &'static [ParamSpec],
    /// The system's own commands; the commands every system knows are in
    /// [`COMMON_COMMANDS`](crate::COMMON_COMMANDS).
    pub commands: &'static [CommandSpec],
    /// Metrics in the order shown.
    pub metrics: &'static [MetricSpec],
    /// Names in `metrics` of those that are worth a chart over time, best first.
    pub charts: &'static [&'static str],
    /// Names in `metrics` of the durations that may still be counting when a run ends.
    pub stopwatches: &'static [&'static str],
    /// The metrics by which learners' designs are compared, the main score first; empty if the
    /// system has no designs.
    pub compares: &'static [&'static str],
    /// The metrics in units of time for which 0 is a result, such as the time without a leader. Any
    /// other time reads 0 only while there has been nothing to measure.
    pub zero_times: &'static [&'static str],
    /// Parameters that give an otherwise idle system a workload. A fault search starts with these.
    pub busy: &'static [(&'static str, &'static str)],
    /// The default length of a run.
    pub duration: Span,
    /// Its interface to learner code; `None` if it runs none.
    pub code: Option<CodeSpec>,
    /// The model against which its client history is checked for linearizability; `None` if it
    /// records no history. See [`Lab::judge`].
    pub store: Option<Model>,
    /// The scripts and ports from the system's workshop guide, which the simulated terminal
    /// imitates.
    pub guide: Guide,
    /// Its scenarios and toolbar in the playground.
    pub playground: crate::Playground,
    /// Its declarations, if it is written in Python.
    pub protocol: Option<&'static crate::protocol::Protocol>,
    /// Builds a run at time 0.
    pub start: fn(values: &Values, seed: u64) -> Lab,
}

impl SystemInfo {
    /// A default entry for `S`, to be completed with struct update syntax.
    pub const fn of<S: System>() -> Self {
        Self {
            name: "",
            title: "",
            summary: "",
            params: &[],
            commands: &[],
            metrics: S::METRICS,
            charts: &[],
            stopwatches: &[],
            compares: &[],
            zero_times: &[],
            busy: &[],
            duration: Span::from_secs(30),
            code: None,
            store: None,
            guide: Guide::NONE,
            playground: crate::Playground::PLAIN,
            protocol: None,
            start: Lab::start::<S>,
        }
    }

    /// The text of its `protocol.py`; empty for a system written in Rust.
    pub fn source(&self) -> &'static str {
        self.protocol.map_or("", |protocol| &protocol.source)
    }
}

/// A command: something a user does to a run, typed or by a button.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
pub struct CommandSpec {
    /// Its syntax, such as `crash <node>` or `lookup <key>`.
    pub usage: &'static str,
    /// A button's text, e.g. "Look up a key".
    pub label: &'static str,
    /// One sentence.
    pub help: &'static str,
}

/// A metric's name, unit and meaning.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
pub struct MetricSpec {
    /// Public and stable, e.g. "keys_moved" or `node.<name>.keys`, where `<name>` is any node.
    pub name: &'static str,
    /// Unit; empty for a count.
    pub unit: &'static str,
    /// One sentence.
    pub help: &'static str,
}

impl MetricSpec {
    /// A metric as [`metrics!`](crate::metrics) declares it.
    pub const fn declared(name: &'static str, unit: &'static str, help: &'static str) -> Self {
        let help = help.trim_ascii_start();
        Self { name, unit, help }
    }

    /// Whether its unit is one of time.
    pub fn is_time(&self) -> bool {
        matches!(self.unit, "ms" | "s")
    }

    /// Fills in a pattern's placeholder: `node.<name>.keys` with "A" gives `node.A.keys`.
    pub fn name_of(pattern: &str, place: &str) -> Label {
        let (before, after) = pattern.split_once('<').unwrap_or((pattern, ""));
        let after = after.split_once('>').map_or("", |(_, after)| after);
        [before, place, after].concat().into()
    }

    /// Whether a name matches this metric's pattern, as `node.A.keys` matches `node.<name>.keys`.
    pub fn describes(&self, name: &str) -> bool {
        let mut names = name.split('.');
        let mut parts = self.name.split('.');
        loop {
            match (names.next(), parts.next()) {
                (None, None) => return true,
                (Some(name), Some(part)) => {
                    let is_placeholder = part.starts_with('<') && part.ends_with('>');
                    if name != part && (!is_placeholder || name.is_empty()) {
                        return false;
                    }
                }
                _ => return false,
            }
        }
    }
}

/// A metric's value at a moment.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(untagged)]
pub enum MetricValue {
    /// A count.
    Int(i64),
    /// A finite measurement.
    Float(f64),
    /// A name or state.
    Text(Label),
}

/// Metrics at a moment, in the registry's order, e.g. `("node.A.keys", Int(273))`.
pub type Metrics = Vec<(Label, MetricValue)>;

macro_rules! from_count {
    ($($of:ty)+) => {$(
        impl From<$of> for MetricValue {
            fn from(value: $of) -> Self {
                Self::Int(i64::try_from(value).unwrap_or(i64::MAX))
            }
        }
    )+};
}

from_count!(u32 u64 usize bool);

impl From<f64> for MetricValue {
    fn from(value: f64) -> Self {
        Self::Float(value)
    }
}

/// In milliseconds.
impl From<Span> for MetricValue {
    fn from(value: Span) -> Self {
        Self::Float(value.as_millis_f64())
    }
}

impl From<Label> for MetricValue {
    fn from(value: Label) -> Self {
        Self::Text(value)
    }
}

impl From<&str> for MetricValue {
    fn from(value: &str) -> Self {
        Self::Text(value.into())
    }
}

/// Declares the metrics of a [`System`], inside its `impl` block. Each has a doc comment, which
/// becomes its help text, and an expression for its value. Per-node metrics go in a `for` block,
/// whose first variable fills the placeholder in angle brackets.
///
/// ```text
/// metrics! { |run|
///     /// Rounds of the token.
///     "rounds" = run.counter("rounds");
///
///     /// How long the last round took.
///     "round_ms" ["ms"] = run.system.last_round;
///
///     for (name, node) in (nodes(run)) {
///         /// How often the node had the token.
///         "node.<name>.rounds" = node.rounds;
///     }
/// }
/// ```
#[macro_export]
macro_rules! metrics {
    (|$run:ident|
        $($(#[doc = $help:literal])+ $name:literal $([$unit:literal])? = $value:expr;)*
        $(for ($each:ident, $item:pat) in ($all:expr) {
            $($(#[doc = $help_of:literal])+ $name_of:literal $([$unit_of:literal])? = $value_of:expr;)+
        }
        $($(#[doc = $more_help:literal])+ $more:literal $([$more_unit:literal])? = $more_value:expr;)*)*
    ) => {
        const METRICS: &'static [$crate::MetricSpec] = &[
            $($crate::MetricSpec::declared($name, concat!("" $(, $unit)?), concat!($($help),+)),)*
            $($($crate::MetricSpec::declared(
                $name_of, concat!("" $(, $unit_of)?), concat!($($help_of),+)
            ),)+
            $($crate::MetricSpec::declared(
                $more, concat!("" $(, $more_unit)?), concat!($($more_help),+)
            ),)*)*
        ];

        fn metrics($run: &$crate::Scene<Self>) -> $crate::Metrics {
            #[allow(unused_mut)]
            let mut metrics: $crate::Metrics = vec![
                $(($name.into(), $crate::MetricValue::from($value))),*
            ];
            $(for ($each, $item) in $all {
                $(metrics.push((
                    $crate::MetricSpec::name_of($name_of, &$each),
                    $crate::MetricValue::from($value_of),
                ));)+
            }
            $(metrics.push(($more.into(), $crate::MetricValue::from($more_value)));)*)*
            metrics
        }
    };
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_metric_is_described_by_its_pattern() {
        let spec = |name| MetricSpec {
            name,
            unit: "",
            help: "",
        };
        let keys = spec("node.<name>.keys");
        let moved = spec("keys_moved");
        assert!(moved.describes("keys_moved"));
        assert!(keys.describes(&MetricSpec::name_of(keys.name, "A")));
        for name in [
            "node..keys",
            "node.A",
            "node.A.keys.x",
            "nodes.A.keys",
            "",
            "keys_move",
        ] {
            assert!(!keys.describes(name), "{name}");
            assert!(!moved.describes(name), "{name}");
        }
    }
}
