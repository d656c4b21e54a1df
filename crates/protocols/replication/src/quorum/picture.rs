//! What there is to see: which nodes have the new value and which answer a read, and the last
//! operations.

use std::cmp::Reverse;
use std::rc::Rc;

use faultline_runtime::Scene;
use faultline_runtime::panels::{series, steps, table};
use faultline_runtime::text::{grouped, listed};
use faultline_sim::{NodeId, Status};
use faultline_view::picture::*;
use faultline_view::{Column, Label, Panel, Table, Tone, View};

use super::client::{Kind, Request};
use super::process::{CLIENT, Versioned};
use super::{Quorum, mechanism};

/// Operations that are shown, the latest.
const OPERATION_ROWS: usize = 8;
/// Reads that the stage shows, the latest.
const READS_SHOWN: usize = 12;
/// Up to so many nodes each has a box of its own.
const BOXES_MAX: u32 = 7;
/// Nodes that replied are named up to so many.
const REPLIES_LISTED_MAX: u32 = 4;

pub(super) fn view(run: &Scene<Quorum>) -> View {
    let (system, now) = (&run.system, run.now());
    let lines = vec![
        steps("answered", Tone::Accent, system.reads.line(now)),
        steps("stale", Tone::Bad, system.stale_reads.line(now)),
    ];
    View {
        headline: headline(run),
        legend: row([
            text("  ").filled(Tone::Series(0)),
            text("has the new value"),
            text("  ").line(Line::Thick),
            text("answers the read"),
        ]),
        stage: stage(run),
        cluster: mechanism::cluster(run),
        mechanism: mechanism::diagram(run),
        panels: vec![
            Panel::Table(quorums(run)),
            operations(run),
            Panel::Series(series("Reads", "reads", lines)),
            copies(run),
        ],
        ..View::default()
    }
}

/// How many reads failed or, if none did, gave an old value.
fn headline(run: &Scene<Quorum>) -> Block {
    let (ok, failed) = (run.counter("reads_ok"), run.counter("reads_failed"));
    if ok + failed == 0 {
        return Block::default();
    }
    let stale = run.system.stale_reads.max() as u64 + run.system.reads_back;
    let (part, words) = match failed {
        0 => (stale, "reads gave\nthe old value"),
        _ => (failed, "reads\nfailed"),
    };
    figure(format!("{} of {}", grouped(part), grouped(ok + failed))).and(words)
}

/// The last operation of a kind.
fn last(run: &Scene<Quorum>, reads: bool) -> Option<&Rc<Request>> {
    let mut over = run.log().rev().map(|(.., request)| request);
    over.find(|one| (one.kind == Kind::Read) == reads)
}

fn stage(run: &Scene<Quorum>) -> Picture {
    let (read, write) = (last(run, true), last(run, false));
    let in_time = |one: Option<&Rc<Request>>, id| one.and_then(|one| one.in_time(id)) == Some(true);
    let boxes = run.config().nodes().map(|id| {
        let (read, write) = (in_time(read, id), in_time(write, id));
        machine(run, id, read, read && write)
    });
    let boxes = match run.config().n > BOXES_MAX {
        true => {
            let new = run.config().nodes().filter(|id| is_new(run, *id)).count() as u32;
            let all = [
                group(new, Tone::Series(0)).label("have the new value"),
                group(run.config().n - new, Tone::Ink)
                    .hollow()
                    .label("have not"),
            ];
            dots(all)
        }
        false => row(boxes).gap(0.4).high(1.0),
    };
    let answers = read.map(|read| {
        let count = read.replies.len().min(read.needed as usize);
        match (&read.answer, count) {
            (None, _) => {
                text(format!("{count} answered, {} were needed", read.needed)).tone(Tone::Bad)
            }
            (Some(_), 1) => text("1 answers the read"),
            (Some(_), many) => text(format!("{many} answer the read, the newest counts")),
        }
        .strong()
        .optional()
    });
    let reads = run.log().rev().map(|(.., request)| request);
    let mut reads: Vec<_> = reads
        .filter(|one| one.kind == Kind::Read)
        .take(READS_SHOWN)
        .collect();
    reads.reverse();
    let signs = reads.iter().map(|one| {
        let is_old = run.system.missed(one).is_some() || run.system.goes_back(one);
        let (sign, tone, words) = match one.answer {
            None => (Sign::Cross, Tone::Bad, "failed"),
            Some(_) if is_old => (Sign::Cross, Tone::Bad, "old"),
            Some(_) => (Sign::Check, Tone::Series(0), ""),
        };
        let word = text(words).size(TextSize::Small).tone(Tone::Bad).centred();
        column([self::sign(sign, tone).centred(), word]).gap(0.05)
    });
    let history = (!reads.is_empty()).then(|| {
        let words = text("The last reads:").quiet();
        column([words, row(signs).gap(0.5)]).gap(0.3).optional()
    });
    let blocks = [boxes].into_iter().chain(answers).chain(history);
    Picture::new(column(blocks).gap(0.6))
}

pub(super) fn is_new(run: &Scene<Quorum>, id: NodeId) -> bool {
    let held = &run.disk(id).held;
    held.version > 0 && held.version >= run.system.known()
}

/// A node's box: what it has, and a thick frame if it answers the last read.
fn machine(run: &Scene<Quorum>, id: NodeId, answers: bool, in_both: bool) -> Block {
    let is_down = run.status(id) != Some(Status::Up);
    let new = is_new(run, id);
    let word = if new { "new" } else { "old" };
    let word = |size| {
        let word = text(word).strong().size(size).centred();
        if new { word } else { word.quiet() }
    };
    let word = either([TextSize::Huge, TextSize::Body].map(word));
    // Who has lost its disk is in neither any more.
    let both = text(if in_both && new { "in both" } else { "" })
        .strong()
        .centred();
    let name = match is_down {
        true => {
            let names = [format!("machine {id} is down"), format!("{id} down")];
            either(names.map(|name| text(name).strong()))
        }
        false => either([format!("machine {id}"), id.to_string()].map(text)).optional(),
    };
    let inner = column([both, word.high(1.0), name.centred()])
        .gap(0.1)
        .wide(1.0)
        .high(1.0);
    let inner = match (is_down, new) {
        (true, _) => inner.hatched(Tone::Bad).outlined(Tone::Bad),
        (false, true) => inner.filled(Tone::Series(0)),
        (false, false) => inner.boxed(),
    };
    let frame = if answers { Tone::Ink } else { Tone::Paper };
    column([inner])
        .outlined(frame)
        .line(Line::Thick)
        .node(run.name(id))
        .wide(1.0)
        .high(1.0)
}

/// The last operations, the latest first.
fn operations(run: &Scene<Quorum>) -> Panel {
    let over = run.log().rev().take(OPERATION_ROWS);
    let mut over: Vec<&Request> = over.map(|(.., request)| &**request).collect();
    over.sort_by_key(|one| Reverse((one.started, one.number)));
    let row_of = |one: &Request| {
        let (kind, result) = match (&one.kind, &one.answer, run.system.missed(one)) {
            (Kind::Read, None, _) => ("read", "failed".into()),
            (Kind::Read, Some(answer), None) => ("read", format!("version {}", answer.version)),
            (Kind::Read, Some(answer), Some(newer)) => {
                ("read", format!("stale: {}, not {newer}", answer.version))
            }
            (Kind::Write(new), Some(_), _) => ("write", format!("stored {}", new.version)),
            (Kind::Write(new), None, _) => ("write", format!("failed {}", new.version)),
        };
        // The nodes that replied, in few words.
        let replied = one.replied();
        let replies = match replied.len() as u32 {
            0 => "none".into(),
            all if all == one.sent => format!("all {all}"),
            1..=REPLIES_LISTED_MAX => listed(replied, "and"),
            count => format!("{count} of {}", one.sent),
        };
        let started = format!("{:.2}", one.started.as_secs_f64());
        [started, kind.into(), result, replies].map(Label::from)
    };
    let columns = [
        ("time (s)", true),
        ("operation", false),
        ("result", false),
        ("replies from", false),
    ];
    table(
        "Operations, the latest first",
        columns,
        over.into_iter().map(row_of),
    )
}

/// Which nodes made up the last write and the last read, and which were in both.
fn quorums(run: &Scene<Quorum>) -> Table {
    let (write, read) = (last(run, false), last(run, true));
    let in_time = |one: Option<&Rc<Request>>, id| one?.in_time(id);
    let both = |id| match (in_time(write, id), in_time(read, id)) {
        (Some(true), Some(true)) => Some(true),
        _ => None,
    };
    let row_of = |name: &str, in_time: &dyn Fn(NodeId) -> Option<bool>| {
        let cell = |id| match in_time(id) {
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
        title: "Who made up the last quorums".into(),
        columns: run.ids().map(column).collect(),
        rows: vec![
            row_of("write", &|id| in_time(write, id)),
            row_of("read", &|id| in_time(read, id)),
            row_of("both", &both),
        ],
    }
}

fn copies(run: &Scene<Quorum>) -> Panel {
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
    table("Copies", columns, run.config().nodes().map(row_of))
}
