//! The summary of a sweep over seeds.

use std::io::{self, Write};

use faultline_experiments::sweeps::{EarlyEnds, Metric};
use faultline_session::exports::millis;
use faultline_sim::Time;
use faultline_systems::Values;
use serde::ser::SerializeMap;
use serde::{Serialize, Serializer};

use super::comparison::rounded;
use super::{Plain, json, table};
use crate::failure::Failure;
use crate::seeds::Seeds;

/// A run over many seeds.
pub struct OverSeeds {
    /// The system's name.
    pub system: &'static str,
    /// The range of seeds.
    pub seeds: Seeds,
    /// Where each run ended.
    pub end: Time,
    /// The panes of the stage, at least one.
    pub panes: Vec<Pane>,
}

/// A pane of the stage over all seeds.
#[derive(Serialize)]
pub struct Pane {
    /// The pane's name.
    #[serde(skip)]
    pub id: String,
    /// The pane's parameters.
    pub params: Values,
    /// The summaries of the pane's numeric metrics.
    #[serde(serialize_with = "as_map")]
    pub metrics: Summaries,
    /// The seeds for which the pane's run ended early.
    #[serde(serialize_with = "as_runs", skip_serializing_if = "Option::is_none")]
    pub ended_early: Option<EarlyEnds>,
}

/// The numeric metrics of a pane.
pub struct Summaries {
    /// The metrics that have a value in at least one run.
    pub measured: Vec<Metric>,
    /// The names of the metrics that were cut short in every run, and so have no value.
    pub cut_short: Vec<String>,
}

fn as_runs<S: Serializer>(ends: &Option<EarlyEnds>, serializer: S) -> Result<S::Ok, S::Error> {
    ends.as_ref().map(EarlyEnds::runs).serialize(serializer)
}

/// A sweep as JSON: the first pane's summaries and, where there are several, every pane's.
#[derive(Serialize)]
struct Report<'a> {
    system: &'static str,
    seeds: Seeds,
    time_ms: serde_json::Number,
    #[serde(flatten)]
    first: &'a Pane,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    panes: Vec<NamedPane<'a>>,
}

#[derive(Serialize)]
struct NamedPane<'a> {
    pane: &'a str,
    #[serde(flatten)]
    summaries: &'a Pane,
}

/// Writes a sweep.
pub fn write(sweep: &OverSeeds, format: Plain, out: &mut dyn Write) -> Result<(), Failure> {
    match format {
        Plain::Json => json::line(&report(sweep), out),
        Plain::Text => Ok(write_text(sweep, out)?),
    }
}

fn report(sweep: &OverSeeds) -> Report<'_> {
    let panes = if sweep.panes.len() > 1 {
        sweep.panes.as_slice()
    } else {
        &[]
    };
    Report {
        system: sweep.system,
        seeds: sweep.seeds,
        time_ms: millis(sweep.end),
        first: &sweep.panes[0],
        panes: panes
            .iter()
            .map(|pane| NamedPane {
                pane: &pane.id,
                summaries: pane,
            })
            .collect(),
    }
}

/// Serialises the summaries as a map by metric name. An integer metric's extremes and percentiles
/// are written as integers.
fn as_map<S: Serializer>(metrics: &Summaries, serializer: S) -> Result<S::Ok, S::Error> {
    let mut map = serializer.serialize_map(None)?;
    for metric in &metrics.measured {
        let summary = &metric.summary;
        let number = |value: f64| -> serde_json::Value {
            if metric.whole {
                (value as i64).into()
            } else {
                value.into()
            }
        };
        let summary = serde_json::json!({
            "runs": summary.runs,
            "mean": summary.mean,
            "standard_deviation": summary.standard_deviation,
            "min": number(summary.min),
            "min_seed": summary.min_seed,
            "p50": number(summary.p50),
            "p95": number(summary.p95),
            "max": number(summary.max),
            "max_seed": summary.max_seed,
        });
        map.serialize_entry(&metric.name, &summary)?;
    }
    for name in &metrics.cut_short {
        let summary = serde_json::json!({
            "runs": 0, "mean": null, "standard_deviation": null, "min": null, "min_seed": null,
            "p50": null, "p95": null, "max": null, "max_seed": null,
        });
        map.serialize_entry(name, &summary)?;
    }
    map.end()
}

fn write_text(sweep: &OverSeeds, out: &mut dyn Write) -> io::Result<()> {
    let OverSeeds {
        system,
        seeds,
        end,
        panes,
    } = sweep;
    let from = seeds.from;
    let to = seeds.to;
    let count = seeds.count();
    writeln!(
        out,
        "{system}, seeds {from} to {to} ({count} runs), each until {end}"
    )?;
    for pane in panes {
        writeln!(out)?;
        if panes.len() > 1 {
            writeln!(out, "{}", pane.id)?;
        }
        let headings = "metric|mean|sd|min|p50|p95|max|seed of min|of max";
        let mut rows = vec![headings.split('|').map(str::to_owned).collect::<Vec<_>>()];
        let mut has_footnote = false;
        for Metric { name, summary, .. } in &pane.metrics.measured {
            let is_partial = pane.ended_early.is_some() && summary.runs < count;
            has_footnote |= is_partial;
            rows.push(vec![
                format!("{name}{}", if is_partial { "*" } else { "" }),
                rounded(summary.mean),
                rounded(summary.standard_deviation),
                rounded(summary.min),
                rounded(summary.p50),
                rounded(summary.p95),
                rounded(summary.max),
                summary.min_seed.to_string(),
                summary.max_seed.to_string(),
            ]);
        }
        if let Some(ends) = &pane.ended_early {
            writeln!(out, "{ends}\n")?;
        }
        table::write(&rows, "", &[1, 2, 3, 4, 5, 6, 7, 8], out)?;
        if has_footnote {
            writeln!(out, "\n* From the complete runs only.")?;
        }
        if !pane.metrics.cut_short.is_empty() {
            let names = pane.metrics.cut_short.join(", ");
            writeln!(out, "\nNo complete run has measured: {names}.")?;
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn figures_are_short() {
        assert_eq!(rounded(746.0), "746");
        assert_eq!(rounded(74.6), "74.6");
        assert_eq!(rounded(0.0), "0");
        assert_eq!(rounded(1.0 / 3.0), "0.333");
    }
}
