//! The results view: the verdict, with either a table of the requests that show a violation, or a
//! chart of the latency of all requests.

use faultline_runtime::Scene;
use faultline_runtime::text::{grouped, shortened};
use faultline_view::chart::Chart;
use faultline_view::mechanism::Mechanism;
use faultline_view::picture::*;
use faultline_view::{Tone, Topology, View};

use super::Profile;
use super::finding::Verdict;
use super::highlights::Highlights;
use super::history::{Outcome, Request, transaction_name};
use super::judge::Judge;
use super::settings::Settings;
use super::workload::Workload;
use crate::latency_chart::{Window, latency_chart};

/// How many requests are listed at most.
const ROWS_MAX: usize = 6;

/// Builds a system's view from the verdict, and that system's own cluster diagram and latency
/// chart.
pub fn view<P: Profile>(
    run: &Scene<P>,
    verdict: &Verdict,
    (cluster, mechanism): (Topology, Mechanism),
    latencies: impl FnOnce(&Scene<P>) -> Chart,
) -> View {
    let judge = run.system.judge();
    let chart = || with_cost(latencies(run), judge);
    View {
        headline: headline(run, verdict),
        stage: Picture::new(requests(judge, verdict).unwrap_or_else(chart)),
        cluster,
        mechanism,
        ..View::default()
    }
}

fn headline<P: Profile>(run: &Scene<P>, verdict: &Verdict) -> Block {
    let judge = run.system.judge();
    let total = grouped(judge.succeeded + judge.failed);
    let block = figure(format!("{} of {total}", grouped(judge.succeeded))).and("requests answered");
    let (prefix, tone) = match verdict {
        Verdict::Running => return block,
        Verdict::Passed(Some(_)) => ("", Tone::Ink),
        Verdict::Passed(None) => ("Passed. ", Tone::Ok),
        Verdict::Undecided(_) => ("Undecided. ", Tone::Muted),
        Verdict::Incorrect(_) | Verdict::Unavailable(_) => ("", Tone::Bad),
    };
    // Shorten the reason, which may describe a long cycle. The text output has it in full.
    let reason = shortened(&verdict.reason(run.config(), run.now()), 160);
    block.and(format!("\n{prefix}{reason}")).strong().tone(tone)
}

/// A table of the requests behind a finding, or else of the latest transactions. If this is none,
/// the latency chart is shown instead.
fn requests(judge: &Judge, verdict: &Verdict) -> Option<Block> {
    let settings = &judge.settings;
    let count = judge.history.len();
    match verdict.finding() {
        Some(finding) if !finding.requests.is_empty() => Some(table(
            judge,
            "The requests that show it",
            &finding.requests,
            &finding.highlights,
        )),
        // For transactions, the values read matter more than latency, until some fail.
        _ if settings.workload.is_transactional() && count > 0 && judge.failed == 0 => {
            let latest: Vec<usize> = (count.saturating_sub(ROWS_MAX)..count).collect();
            Some(table(
                judge,
                "Latest transactions",
                &latest,
                &Highlights::default(),
            ))
        }
        _ => None,
    }
}

/// The latency of the latest requests.
pub fn latencies<P: Profile>(run: &Scene<P>) -> Chart {
    let judge = run.system.judge();
    let settings = run.config();
    let last = judge.recent().rfind(|(_, request)| !request.is_final);
    let last = last
        .map(|(end, _)| end)
        .filter(|_| run.now() > settings.ends());
    let window = Window::new(run.now(), last, settings.rate);
    let requests = judge.history.iter().filter(|request| !request.is_final);
    let requests = requests.filter_map(|request| {
        request
            .end
            .map(|end| (end, end.since(request.start), request.is_ok()))
    });
    latency_chart(run, window, requests)
}

/// A chart, with a caption that gives the average number of messages per request.
fn with_cost(latencies: Chart, judge: &Judge) -> Block {
    let purpose = match judge.settings.workload {
        Workload::Echo => "echo a text",
        Workload::UniqueIds => "generate an ID",
        Workload::Broadcast | Workload::GSet => "add or read values",
        Workload::GCounter | Workload::PnCounter => "change or read the counter",
        Workload::LinKv => "read or write a key",
        Workload::Kafka => "write or read a log",
        Workload::TxnRwRegister | Workload::TxnListAppend => "run a transaction",
    };
    let services = if judge.used.contains(&true) {
        " and services"
    } else {
        ""
    };
    let cost = text(format!("A client's request to {purpose} costs ")).quiet();
    let cost = cost
        .and(format!("{:.1} messages", judge.messages_per_op()))
        .strong();
    let cost = cost
        .and(format!(" between nodes{services}, on average."))
        .quiet();
    let has_cost = judge.settings.nodes > 1 && judge.succeeded + judge.failed > 0;
    column(
        [chart(latencies)]
            .into_iter()
            .chain(has_cost.then_some(cost.optional())),
    )
    .gap(0.4)
}

/// A table of as many of the last of these requests as fit.
fn table(judge: &Judge, heading: &str, indices: &[usize], highlights: &Highlights) -> Block {
    let variants = [ROWS_MAX, 4, 3, 2, 1].into_iter().flat_map(|rows| {
        let visible = &indices[indices.len().saturating_sub(rows)..];
        // The smallest tables must also fit where two operations are too wide.
        let per_line = if rows > 3 { 2 } else { 1 };
        let rows = grid(
            visible
                .iter()
                .map(|index| request_row(judge, *index, per_line, highlights)),
        )
        .gap(0.5);
        [
            column([text(heading).strong(), rows.clone()]).gap(0.5),
            column([rows]),
        ]
    });
    either(variants)
}

fn request_row(
    judge: &Judge,
    index: usize,
    per_line: usize,
    highlights: &Highlights,
) -> [Block; 4] {
    let request = &judge.history[index];
    let is_txn = request.body.kind() == "txn";
    let name = if is_txn {
        transaction_name(index)
    } else {
        judge.settings.name(request.client).to_string()
    };
    let node = judge.settings.name(request.node);
    let arrow = if is_txn { "" } else { "→\u{a0}" };
    let description = request
        .outcome_words(&judge.settings, highlights)
        .replace("error ", "error\u{a0}");
    let outcome = text(format!("{arrow}{description}"));
    [
        text(name).strong(),
        text(node.clone()).round().outlined(Tone::Ink).node(node),
        if is_txn {
            operations(request, per_line, &judge.settings, highlights)
        } else {
            text(request.words(&judge.settings, highlights))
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
fn operations(
    request: &Request,
    per_line: usize,
    settings: &Settings,
    highlights: &Highlights,
) -> Block {
    let operation_block = |operation: (&str, i64, _)| {
        let block = text(
            request
                .operation_words(operation, settings, highlights)
                .replace(' ', "\u{a0}"),
        );
        let tone = Tone::Series((operation.1 - 1) as u8 % 2);
        match operation.0 {
            "r" => block.outlined(tone),
            _ => block.strong().filled(tone),
        }
    };
    // Show at most four operations. Only a final read has more.
    let quoted = request.quoted_operations(highlights);
    let is_abridged = request.operations().count() > quoted.len().min(4);
    let more = is_abridged.then(|| text("…"));
    let blocks = quoted.into_iter().take(4).map(operation_block);
    let mut blocks = blocks.chain(more).peekable();
    let mut lines = Vec::new();
    while blocks.peek().is_some() {
        lines.push(row(blocks.by_ref().take(per_line)).gap(0.25));
    }
    row(lines).gap(0.25).wraps()
}
