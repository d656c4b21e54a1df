//! The view: the headline, and tables of quorums, operations and replicas.

use std::cmp::Reverse;
use std::rc::Rc;

use faultline_runtime::Scene;
use faultline_runtime::panels::table;
use faultline_runtime::text::{counted, grouped, listed};
use faultline_sim::{NodeId, Status};
use faultline_view::picture::{Block, figure, text};
use faultline_view::plural::noun_for;
use faultline_view::{Column, Label, Panel, Table, Tone, View};

use super::availability::QuorumStatus;
use super::process::{CLIENT, Versioned};
use super::request::{Kind, Request};
use super::{Quorum, Summary, charts, mechanism};

/// How many of the latest operations are shown.
const OPERATION_ROWS: usize = 8;
/// The most replicas that are listed by name as having replied.
const REPLIES_LISTED_MAX: u32 = 4;

pub(super) fn view(run: &Scene<Quorum>) -> View {
    View {
        headline: headline(run),
        legend: text(if run.system.availability.has_been_unavailable(run.now()) {
            "Stale: missed a newer write. Available: enough replicas can answer."
        } else {
            "A stale read returns an old value."
        }),
        stage: charts::results(run),
        cluster: mechanism::cluster(run),
        mechanism: mechanism::diagram(run),
        panels: vec![Panel::Table(quorums(run)), operations(run), replicas(run)],
        ..View::default()
    }
}

/// The headline: how many reads failed or were stale or, if only writes have been unavailable, how
/// many writes failed. In the roaming scenario, stale and failed reads are always counted together,
/// so that any two such runs can be compared, and requests that got no answer are added.
fn headline(run: &Scene<Quorum>) -> Block {
    let out_of = |part: u64, all: u64| format!("{} of {}", grouped(part), grouped(all));
    let share = |part: u64, all: u64| {
        let tone = if part > 0 { Tone::Bad } else { Tone::Ink };
        figure(out_of(part, all)).tone(tone)
    };
    let [ok, failed, writes_ok, writes_failed] =
        ["reads_ok", "reads_failed", "writes_ok", "writes_failed"].map(|name| run.counter(name));
    let stale = run.system.stale_reads;
    let non_monotonic = run.system.non_monotonic_reads;
    let reads = share(failed + stale + non_monotonic, ok + failed);
    if run.config().is_roaming() {
        let unanswered: u64 = Summary::of_scene(run).unanswered.iter().sum();
        let writes = out_of(writes_failed, writes_ok + writes_failed);
        let (main, has_writes_line) = match (failed + stale + non_monotonic, writes_failed) {
            (0, 0) if unanswered > 0 => {
                let count = figure(grouped(unanswered)).tone(Tone::Bad);
                return count.and(format!(
                    "{} got\nno answer",
                    noun_for(unanswered, "request")
                ));
            }
            (0, 0) if ok == 0 => return Block::default(),
            (_, 0) if unanswered == 0 => return reads.and("reads were stale\nor failed"),
            (0, _) => {
                let writes = share(writes_failed, writes_ok + writes_failed);
                (writes.and("writes failed"), false)
            }
            _ => (reads.and("reads were stale or failed"), writes_failed > 0),
        };
        let requests = counted(unanswered, "request", "requests");
        let lines = [
            has_writes_line.then(|| format!("\n{writes} writes failed")),
            (unanswered > 0).then(|| format!("\n{requests} got no answer")),
        ];
        let lines = lines.into_iter().flatten();
        return lines.fold(main, |headline, line| headline.and(line).tone(Tone::Bad));
    }
    let mut writes = run.system.availability.of_writes(run.now());
    let lacked_replicas = writes.any(|(status, ..)| status == QuorumStatus::Unavailable);
    if failed + stale + non_monotonic == 0 && writes_failed > 0 && lacked_replicas {
        return share(writes_failed, writes_ok + writes_failed).and("writes\nfailed");
    }
    if ok + failed == 0 {
        return Block::default();
    }
    reads.and(match (failed, stale, non_monotonic) {
        (0, 0, 1..) => "reads went\nback in time",
        (0, ..) => "reads\nwere stale",
        (_, 0, 0) => "reads\nfailed",
        _ => "reads were stale\nor failed",
    })
}

pub(super) fn is_new(run: &Scene<Quorum>, id: NodeId) -> bool {
    let held = &run.disk(id).held;
    held.version > 0 && held.version >= run.system.newest_known_version()
}

/// How a replica's version compares with what clients know.
pub(super) fn state(run: &Scene<Quorum>, id: NodeId) -> &'static str {
    match run.disk(id).held.version {
        0 => "empty",
        // A write that is under way, or has failed, is ahead of what clients know.
        version if version > run.system.newest_known_version() => "pending",
        _ if is_new(run, id) => "current",
        _ => "old",
    }
}

/// The last operations, the latest first.
fn operations(run: &Scene<Quorum>) -> Panel {
    let closed = run.log().rev().take(OPERATION_ROWS);
    let mut closed: Vec<&Request> = closed.map(|(.., request)| &**request).collect();
    closed.sort_by_key(|request| Reverse((request.started, request.number)));
    let row_of = |request: &Request| {
        let (kind, result) = match (
            &request.kind,
            &request.answer,
            run.system.missed_version(request),
        ) {
            (Kind::Read, None, _) => ("read", "failed".into()),
            (Kind::Read, Some(answer), None) => ("read", format!("version {}", answer.version)),
            (Kind::Read, Some(answer), Some(newer)) => {
                ("read", format!("stale: v{}, not v{newer}", answer.version))
            }
            (Kind::Write(new), Some(_), _) => ("write", format!("stored v{}", new.version)),
            (Kind::Write(new), None, _) => ("write", format!("failed to store v{}", new.version)),
        };
        // The nodes that replied, in few words.
        let replied = request.replied();
        let replies = match replied.len() as u32 {
            0 => "none".into(),
            all if all == request.sent => format!("all {all}"),
            1..=REPLIES_LISTED_MAX => listed(replied, "and"),
            count => format!("{count} of {}", request.sent),
        };
        let started = format!("{:.2}", request.started.as_secs_f64());
        [started, kind.into(), result, replies].map(Label::from)
    };
    let columns = [
        ("time (s)", true),
        ("operation", false),
        ("result", false),
        ("replies from", false),
    ];
    table(
        "Operations, newest first",
        columns,
        closed.into_iter().map(row_of),
    )
}

/// Which nodes made up the last write and the last read, and which were in both.
fn quorums(run: &Scene<Quorum>) -> Table {
    let closed = || run.log().rev().map(|(.., request)| request);
    let write = closed().find(|request| request.kind != Kind::Read);
    let read = closed().find(|request| request.kind == Kind::Read);
    let in_quorum = |request: Option<&Rc<Request>>, id| request?.in_quorum(id);
    let both = |id| match (in_quorum(write, id), in_quorum(read, id)) {
        (Some(true), Some(true)) => Some(true),
        _ => None,
    };
    let row_of = |name: &str, in_quorum: &dyn Fn(NodeId) -> Option<bool>| {
        let cell = |id| match in_quorum(id) {
            Some(true) => "●",
            Some(false) => "late",
            None => "–",
        };
        let cells = run.config().nodes().map(cell);
        std::iter::once(name)
            .chain(cells)
            .map(Label::from)
            .collect()
    };
    let column = |id: NodeId| Column {
        label: match id {
            CLIENT => "node".into(),
            _ => run.name(id),
        },
        numeric: false,
    };
    Table {
        title: "Members of the last quorums".into(),
        columns: [CLIENT]
            .into_iter()
            .chain(run.config().nodes())
            .map(column)
            .collect(),
        rows: vec![
            row_of("write", &|id| in_quorum(write, id)),
            row_of("read", &|id| in_quorum(read, id)),
            row_of("both", &both),
        ],
    }
}

fn replicas(run: &Scene<Quorum>) -> Panel {
    let row_of = |id: NodeId| {
        let Versioned { version, value } = &run.disk(id).held;
        let status = match run.status(id) {
            Some(Status::Up) => "up",
            Some(Status::Paused) => "paused",
            Some(Status::Down) | None => "down",
        };
        let name = format!("Node {id}");
        let version = version.to_string();
        [name.into(), status.into(), version.into(), value.clone()]
    };
    let columns = [
        ("node", false),
        ("status", false),
        ("version", true),
        ("value", false),
    ];
    table("Replicas", columns, run.config().nodes().map(row_of))
}
