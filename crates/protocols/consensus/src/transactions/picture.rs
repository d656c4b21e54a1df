//! The results: balances or outcomes over time, and when each account was locked.

use faultline_runtime::panels::seconds;
use faultline_runtime::text::listed;
use faultline_runtime::{Curve, NodeState, Scene};
use faultline_sim::NodeId;
use faultline_view::chart::{Axis, Chart, Line};
use faultline_view::picture::*;
use faultline_view::{Label, Tone, View};

use super::group::Role;
use super::ledger::{Lock, is_small};
use super::process::{Node, OmittedRule, coordinator_name};
use super::{Transactions, blocked, coordinators, mechanism, totals};
use crate::past::lane;

/// The least and the most time that the chart shows, in seconds.
const CHART_SPAN_SECS: std::ops::RangeInclusive<f64> = 8.0..=30.0;
/// How high the chart's axis reaches, so that the line for the total of two accounts stays below
/// the fault labels.
const AXIS_MAX_COINS: f64 = 250.0;
/// Colours that no coordinator has.
const ACCOUNT_TONES: [Tone; 2] = [Tone::Series(4), Tone::Series(5)];

pub(super) fn view(run: &Scene<Transactions>) -> View {
    View {
        headline: headline(run),
        legend: legend(run),
        stage: stage(run),
        cluster: mechanism::cluster(run),
        mechanism: mechanism::diagram(run),
        ..View::default()
    }
}

fn legend(run: &Scene<Transactions>) -> Block {
    if run.config().without == OmittedRule::Locks {
        return text("Rows are accounts. Nothing locks them, so transactions can overlap.");
    }
    let names = listed(coordinators(run).map(|id| run.name(id)), "or");
    text(format!(
        "Rows are accounts. Coordinator {names} locks one until it commits or aborts."
    ))
}

/// The money lost or created, or else how long shards have been blocked, or else the total.
fn headline(run: &Scene<Transactions>) -> Block {
    let [actual, expected] = totals(run);
    if actual != expected {
        let caption = if actual < expected {
            "have been lost"
        } else {
            "have been created"
        };
        return figure(format!("{} coins", actual.abs_diff(expected)))
            .tone(Tone::Bad)
            .and(caption);
    }
    let mut down_coordinators: Vec<Label> = blocked(run)
        .map(|id| coordinator_name(id.by).into())
        .collect();
    down_coordinators.dedup();
    if let Some(waited) = run
        .system
        .blocked
        .span(run.now())
        .filter(|_| !down_coordinators.is_empty())
    {
        let down_coordinators = match &down_coordinators[..] {
            [only] => format!("coordinator {only}"),
            _ => format!("coordinators {}", listed(down_coordinators, "and")),
        };
        return figure(seconds(waited))
            .tone(Tone::Bad)
            .and(format!("blocked, waiting for\n{down_coordinators}"));
    }
    figure(format!("{actual} coins")).and("in total:\nmoney is conserved")
}

/// The fullest chart that fits, above the totals that coordinators have read.
fn stage(run: &Scene<Transactions>) -> Picture {
    let reads = coordinators(run).filter_map(|id| match run.node(id) {
        Node::Coordinator(node) if run.is_up(id) => {
            Some(format!("{} read {}", run.name(id), node.total_read?))
        }
        _ => None,
    });
    let reads: Vec<String> = reads.collect();
    // An empty text keeps this line's space, so that the chart's height does not change between
    // reads.
    let reads = if reads.is_empty() {
        text("")
    } else {
        text(format!("{} coins", reads.join(", "))).strong()
    };
    let locks = run.time_chart(Axis::new("Locks on each account", ""), CHART_SPAN_SECS);
    let lines = lines(run);
    let charts = [
        with_locks(run, lines.clone()),
        with_locks(run, locks),
        lines,
    ];
    Picture::new(column([either(charts.map(chart)).high(1.0), reads.optional()]).gap(0.1))
}

fn lines(run: &Scene<Transactions>) -> Chart {
    let ledger = &run.system.ledger;
    let line = |label, tone, curve: &Curve| Line::new(label, tone, curve.line(run.now())).steps();
    if !is_small(run.config()) {
        return run
            .time_chart(
                Axis::new("Transactions so far", "").whole().including(4.0),
                CHART_SPAN_SECS,
            )
            .line(line("Aborted", Tone::Bad, &ledger.aborts))
            .line(line("Committed", Tone::Ink, &ledger.commits));
    }
    let total = run
        .time_chart(
            Axis::new("Committed balances", "coins").including(AXIS_MAX_COINS),
            CHART_SPAN_SECS,
        )
        .line(line("Total", Tone::Ink, &ledger.total));
    let accounts = run
        .config()
        .accounts()
        .zip(ACCOUNT_TONES)
        .zip(&ledger.balances);
    accounts.fold(total, |chart, ((account, tone), curve)| {
        chart.line(line(account.name(), tone, curve))
    })
}

fn with_locks(run: &Scene<Transactions>, chart: Chart) -> Chart {
    let lane_style = |lock| match lock {
        Lock::Free => (String::new(), Tone::Surface),
        Lock::Held(by) => (format!("Locked by {}", run.name(by)), mechanism::colour(by)),
        Lock::Blocked => ("Blocked: still locked".into(), Tone::Bad),
    };
    run.config().accounts().fold(chart, |chart, account| {
        let locks = lane(
            &run.system.ledger.locks,
            NodeId(account.0),
            run.now(),
            lane_style,
        );
        chart.lane(account.name(), locks)
    })
}

pub(super) fn inspect(run: &Scene<Transactions>, id: NodeId, into: &mut NodeState) {
    let disk = run.disk(id);
    match run.node(id) {
        Node::Coordinator(node) => {
            let open = node
                .attempt
                .as_ref()
                .map(|open| open.pending.request.to_string());
            into.state("current transaction", &open.unwrap_or("none".into()));
            into.state("queued requests", &node.queue.len());
            into.disk("unacknowledged commits", &disk.commit_records.len());
        }
        Node::Replica(replica) => {
            let role = match &replica.role {
                Role::Leader(_) => "leader".to_owned(),
                Role::Candidate(..) => "candidate".to_owned(),
                Role::Follower(Some(leader)) => format!("follower of {}", run.name(*leader)),
                Role::Follower(None) => "follower with no leader".to_owned(),
            };
            into.state("role", &role);
            into.disk("version", &disk.copy.version);
            for (account, balance) in &disk.copy.shard.held {
                into.disk(account.name(), balance);
            }
            let prepared: Vec<_> = disk
                .copy
                .shard
                .prepared()
                .map(|open| open.id.to_string())
                .collect();
            let prepared = match prepared.len() {
                0 => "none".into(),
                _ => prepared.join(", "),
            };
            into.disk("prepared transactions", &prepared);
        }
    }
}
