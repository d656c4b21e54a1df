//! The results view: the outcomes of requests during the crashes, and how close the store came to
//! losing data.

use faultline_runtime::Scene;
use faultline_runtime::panels::table;
use faultline_sim::{NodeId, Time};
use faultline_view::chart::{Axis, Chart, Line};
use faultline_view::picture::*;
use faultline_view::{Label, Panel, Tone, View};

use super::judge::QUORUM;
use super::process::MACHINES;
use super::{Capstone, mechanism};
use crate::detail::with_detail;

/// The shortest and longest time window that the charts show, in seconds.
const WINDOW_SECONDS: std::ops::RangeInclusive<f64> = 30.0..=120.0;
/// The most crashes that are labelled on a chart. More labels would cover the lines.
const LABELLED_CRASHES_MAX: usize = 2;
/// How many of the client's latest log lines are shown.
const LOG_ROWS: usize = 8;

pub(super) fn view(run: &Scene<Capstone>) -> View {
    let earlier = run.log().len().saturating_sub(LOG_ROWS);
    let row = |(at, _, line): &(Time, NodeId, String)| {
        [
            format!("{:.1}", at.as_secs_f64()).into(),
            Label::from(line.as_str()),
        ]
    };
    let columns = [("time (s)", true), ("line", false)];
    let log: Vec<_> = run.log().skip(earlier).map(row).collect();
    let (cluster, mechanism) = mechanism::view(run);
    View {
        headline: headline(run),
        stage: stage(run),
        cluster,
        mechanism,
        panels: vec![table("Client output", columns, log), values(run)],
        ..View::default()
    }
}

/// The number of successful writes and of crashes, or the number of wrong reads if every write
/// succeeded.
fn headline(run: &Scene<Capstone>) -> Block {
    let judge = &run.system.judge;
    let ok = judge.writes_ok();
    let total = judge.writes.len();
    let crashes = match run.system.monkey.kills() {
        0 => String::new(),
        1 => "\nwith 1 replica crash".to_owned(),
        many => format!("\nwith {many} replica crashes"),
    };
    let wrong = judge.wrong_reads.len() as u64;
    if ok == total && wrong > 0 {
        let reads = judge.reads_ok + judge.reads_failed + wrong;
        return figure(format!("{wrong} of {reads}"))
            .tone(Tone::Bad)
            .and(format!("reads were wrong{crashes}"));
    }
    let value = if ok == total {
        ok.to_string()
    } else {
        format!("{ok} of {total}")
    };
    if judge.fault.is_some() && ok == total {
        figure(value)
            .and("writes succeeded,\n")
            .and("but the store has a bug")
            .strong()
            .tone(Tone::Bad)
    } else {
        figure(value).and(format!("writes succeeded{crashes}"))
    }
}

fn stage(run: &Scene<Capstone>) -> Picture {
    let charts = with_detail(chart(outcomes(run)), chart(copies(run))).high(1.0);
    let explanation = run.system.judge.fault.clone();
    let explanation = explanation.map(|explanation| {
        text(explanation)
            .tone(Tone::Bad)
            .size(TextSize::Small)
            .optional()
    });
    Picture::new(column([charts].into_iter().chain(explanation)).gap(0.3))
}

fn outcomes(run: &Scene<Capstone>) -> Chart {
    let judge = &run.system.judge;
    let writes = |stored: bool| -> Vec<Time> {
        let matching = judge.writes.iter().filter(|write| write.1 == stored);
        matching.map(|write| write.0).collect()
    };
    let line = |label, tone, times: &[Time]| {
        let counts = [Time::ZERO].iter().chain(times).copied().zip(0..);
        let counts = counts.chain([(run.now(), times.len())]);
        let points = counts.map(|(at, count)| (at.as_secs_f64(), count as f64));
        Line::new(label, tone, points.collect()).steps()
    };
    let empty = |note| {
        run.time_chart(
            Axis::new("Requests so far", note).whole().including(10.0),
            WINDOW_SECONDS,
        )
    };
    let empty = match run.system.monkey.kills() {
        ..=LABELLED_CRASHES_MAX => empty(""),
        _ => empty("faults are shaded").unlabelled_shades(),
    };
    empty
        .line(line("Wrong reads", Tone::Series(3), &judge.wrong_reads))
        .line(line("Failed writes", Tone::Bad, &writes(false)))
        .line(line("Stored writes", Tone::Series(0), &writes(true)))
}

fn copies(run: &Scene<Capstone>) -> Chart {
    let axis = Axis::new("Copies of the least replicated key", "").whole();
    let copies = run.system.copies.line(run.now());
    run.time_chart(axis.between(0.0, MACHINES.len() as f64), WINDOW_SECONDS)
        .unlabelled_shades()
        .line(Line::new("", Tone::Series(0), copies).steps().area())
        .level("Needed", QUORUM as f64)
        .placeholder("Nothing is stored yet")
}

/// A table of each replica's value for every key.
fn values(run: &Scene<Capstone>) -> Panel {
    let mut keys: Vec<&Label> = MACHINES
        .iter()
        .flat_map(|id| run.disk(*id).keys())
        .collect();
    keys.sort();
    keys.dedup();
    let row = |key: &Label| {
        let stored_value = |id| {
            run.disk(id)
                .get(key)
                .map_or("–".into(), ToString::to_string)
        };
        let [a, b, c] = MACHINES.map(stored_value).map(Label::from);
        [key.clone(), a, b, c]
    };
    let columns = [("key", false), ("A", false), ("B", false), ("C", false)];
    table("Data on each replica", columns, keys.into_iter().map(row))
}
