//! The results: the verdict, the logs as clients know them, and the requests that matter.

use faultline_runtime::Scene;
use faultline_runtime::text::{grouped, shortened};
use faultline_view::picture::*;
use faultline_view::sorting::SmallSort;
use faultline_view::{Tone, View};

use super::history::{Outcome, Request, log_name, log_number, transaction_name};
use super::judge::Verdict;
use super::rules::kafka::records;
use super::settings::Workload;
use super::{Maelstrom, mechanism, messages_per_op};
use crate::own_nodes::plain;

/// How many requests are listed at most.
const ROWS: usize = 6;
/// The logs are drawn from this many recent requests.
const RECENT: usize = 120;

pub fn view(run: &Scene<Maelstrom>) -> View {
    let (cluster, mechanism) = mechanism::view(run);
    View {
        headline: headline(run),
        stage: Picture::new(results(run)),
        cluster,
        mechanism,
        ..View::default()
    }
}

fn headline(run: &Scene<Maelstrom>) -> Block {
    let judge = &run.system.judge;
    let all = grouped(judge.succeeded + judge.failed);
    let block = figure(format!("{} of {all}", grouped(judge.succeeded))).and("requests answered");
    let (prefix, tone) = match judge.verdict {
        Verdict::Running => return block,
        Verdict::Passed if judge.divergence.is_some() => ("", Tone::Ink),
        Verdict::Passed => ("Passed. ", Tone::Ok),
        Verdict::Undecided(_) => ("Undecided. ", Tone::Muted),
        Verdict::Incorrect(_) | Verdict::Unavailable(_) => ("", Tone::Bad),
    };
    // The text output has the whole of a long cycle.
    let reason = shortened(&judge.reason(run.config(), run.now()), 160);
    block.and(format!("\n{prefix}{reason}")).strong().tone(tone)
}

fn results(run: &Scene<Maelstrom>) -> Block {
    let judge = &run.system.judge;
    let evidence = judge.shown().map_or(&[][..], |finding| &finding.requests);
    let places: Vec<usize> = match evidence {
        [] => (0..judge.history.len()).collect(),
        _ => evidence.to_vec(),
    };
    let Some(last) = places.last() else {
        return text("No client has sent a request yet.").quiet().boxed();
    };
    let table = |rows: usize| {
        let shown = &places[places.len().saturating_sub(rows)..];
        // The smallest tables must also fit where two operations are too wide.
        let per_line = if rows > 3 { 2 } else { 1 };
        grid(shown.iter().map(|place| request_row(run, *place, per_line))).gap(0.5)
    };
    let cost = || {
        let cost = text(format!("{:.1}", messages_per_op(run))).strong();
        (evidence.is_empty() && run.config().nodes > 1)
            .then(|| cost.and(" messages per request").quiet())
    };
    let is_kafka = run.config().workload == Workload::Kafka;
    let variant = |(offsets, rows): (i64, usize)| {
        let logs = (is_kafka && offsets > 0)
            .then(|| logs(run, *last, offsets))
            .flatten();
        let table = (rows > 0 || logs.is_none()).then(|| table(rows.max(1)));
        let cost = cost().filter(|_| rows != 1);
        column([logs, table, cost].into_iter().flatten()).gap(0.9)
    };
    let variants: &[_] = match (is_kafka, evidence.is_empty()) {
        (true, true) => &[(9, 4), (6, 3), (6, 2), (9, 0), (6, 0), (4, 0), (0, 1)],
        (true, false) => &[(9, 2), (6, 2), (0, 2), (0, 1)],
        (false, _) => &[(0, ROWS), (0, 4), (0, 3), (0, 2), (0, 1)],
    };
    either(variants.iter().copied().map(variant))
}

fn request_row(run: &Scene<Maelstrom>, place: usize, per_line: usize) -> [Block; 4] {
    let request = &run.system.judge.history[place];
    let is_txn = request.body.kind() == "txn";
    let name = match is_txn {
        true => transaction_name(place),
        false => run.name(request.client).to_string(),
    };
    let node = run.name(request.node);
    let arrow = if is_txn { "" } else { "→\u{a0}" };
    let words = request.outcome_words().replace("error ", "error\u{a0}");
    let outcome = text(format!("{arrow}{words}"));
    [
        text(name).strong(),
        text(node.clone()).round().outlined(Tone::Ink).node(node),
        match is_txn {
            true => operations(request, per_line),
            false => text(request.words()),
        },
        match request.outcome {
            Outcome::Pending => outcome.quiet(),
            Outcome::Ok(_) => outcome.strong(),
            _ => outcome.strong().tone(Tone::Bad),
        },
    ]
}

/// A transaction's operations in the colours of their keys: reads outlined, and writes filled.
/// If they do not fit on one line, each line has `per_line` of them.
fn operations(request: &Request, per_line: usize) -> Block {
    let operation = |one: (&str, i64, _)| {
        let block = text(request.operation_words(one).replace(' ', "\u{a0}"));
        let tone = Tone::Series((one.1 - 1) as u8 % 2);
        match one.0 {
            "r" => block.outlined(tone),
            _ => block.strong().filled(tone),
        }
    };
    // Only a final read is longer.
    let more = request.operations().nth(4).map(|_| text("…"));
    let blocks = request.operations().take(4).map(operation);
    let mut blocks = blocks.chain(more).peekable();
    let mut lines = Vec::new();
    while blocks.peek().is_some() {
        lines.push(row(blocks.by_ref().take(per_line)).gap(0.25));
    }
    row(lines).gap(0.25).wraps()
}

/// The last offsets of the first logs, as the responses up to one request describe them.
fn logs(run: &Scene<Maelstrom>, last: usize, columns: i64) -> Option<Block> {
    let history = &run.system.judge.history[..=last];
    let mut known: Vec<(usize, i64, String)> = Vec::new();
    for request in history.iter().rev().take(RECENT) {
        for record in records(request).iter().rev().take(RECENT) {
            let place = (log_number(record.key), record.offset);
            let message = shortened(&plain(record.message), 6);
            if !(known.iter()).any(|one| (one.0, one.1) == place && one.2 == message) {
                known.push((place.0, place.1, message));
            }
        }
    }
    let mut rows = Vec::new();
    for (series, log) in (0..2).zip(run.config().logs()) {
        let of_log = || known.iter().filter(move |one| one.0 == log);
        let mut offsets: Vec<i64> = of_log().map(|one| one.1).collect();
        offsets.small_sort();
        offsets.dedup();
        let offsets = &offsets[offsets.len().saturating_sub(columns as usize)..];
        let mut heads = vec![text("offset").quiet()];
        let mut cells = vec![text(format!("log\u{a0}{}", plain(&log_name(log)))).strong()];
        if offsets.is_empty() {
            continue;
        }
        for offset in offsets {
            let here = of_log().filter(|one| one.1 == *offset);
            let messages: Vec<&str> = here.rev().take(2).map(|one| &*one.2).collect();
            let tone = match messages.len() {
                1 => Tone::Series(series),
                _ => Tone::Bad,
            };
            heads.push(text(offset.to_string()).quiet().centred());
            let cell = text(messages.join("\u{a0}and\u{a0}")).strong();
            cells.push(cell.filled(tone).centred());
        }
        for mut row in [heads, cells] {
            row.resize(columns as usize + 1, text(""));
            rows.push(row);
        }
    }
    (!rows.is_empty()).then(|| grid(rows).gap(0.3))
}
