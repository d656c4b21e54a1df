//! What there is to see: who was dead when, which writes succeeded meanwhile, and what each machine
//! has for the key at hand.

use faultline_runtime::Scene;
use faultline_runtime::panels::table;
use faultline_sim::{NodeId, Time};
use faultline_view::picture::*;
use faultline_view::sorting::SmallSort;
use faultline_view::{Label, Panel, Tone, View};

use super::process::MACHINES;
use super::{Capstone, mechanism};

/// The picture shows so much of the past, seconds, at least and at most.
const SHOWN: (f64, f64) = (20.0, 30.0);
/// Lines of the client that are shown, the latest.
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

/// How many writes succeeded while machines died; or how many reads were wrong, if that is all that
/// went wrong.
fn headline(run: &Scene<Capstone>) -> Block {
    let judge = &run.system.judge;
    let (ok, all) = (judge.writes_ok(), judge.writes.len());
    let died = match run.system.monkey.kills() {
        0 => String::new(),
        1 => "\nwith 1 crash".to_owned(),
        many => format!("\nwith {many} crashes"),
    };
    let wrong = judge.wrong_reads.len() as u64;
    if ok == all && wrong > 0 {
        let reads = judge.reads_ok + judge.reads_failed + wrong;
        return figure(format!("{wrong} of {reads}")).and(format!("reads were wrong{died}"));
    }
    let value = match ok == all {
        true => ok.to_string(),
        false => format!("{ok} of {all}"),
    };
    figure(value).and(format!("writes succeeded{died}"))
}

/// A lane for each machine, and one for the writes.
fn stage(run: &Scene<Capstone>) -> Picture {
    let to = run.now().as_secs_f64().max(SHOWN.0);
    let from = (to - SHOWN.1).max(0.0);
    let key = run.system.call.as_ref().map(|call| call.key.clone());
    let lane = |node: NodeId| {
        let states = run.system.up.of(node, run.now());
        let states = states.filter(|(is_up, since, until)| {
            until.as_secs_f64() > from && (since < until || !is_up)
        });
        let spans = states.map(|(is_up, since, until)| {
            let shown = match is_up {
                true => text("").underlined(Tone::Hair, Line::Thin),
                // It has crashed this very moment, so its band has no width yet.
                false if since == until => sign(Sign::Cross, Tone::Bad),
                false => either([text("down").strong().centred(), text("")]).hatched(Tone::Bad),
            };
            (since.as_secs_f64().max(from), until.as_secs_f64(), shown)
        });
        let spans = track(from, to, spans.collect::<Vec<_>>());
        [
            held(run, node, key.as_deref()).wide(1.0).high(1.0),
            spans.wide(2.0).high(1.0),
        ]
    };
    let judge = &run.system.judge;
    let marks = |name: &'static str, all: Vec<(Time, bool)>| {
        let all = all.into_iter().map(|(at, right)| (at.as_secs_f64(), right));
        let shown = all.filter(|(at, _)| *at >= from).map(|(at, right)| {
            let shown = match right {
                true => sign(Sign::Check, Tone::Series(0)),
                false => sign(Sign::Cross, Tone::Bad),
            };
            (at, at, shown)
        });
        let shown = track(from, to, shown.collect::<Vec<_>>());
        [text(name).strong(), shown.wide(2.0)]
    };
    let wrong: Vec<_> = judge.wrong_reads.iter().map(|at| (*at, false)).collect();
    let wrong = (!wrong.is_empty()).then(|| marks("wrong reads", wrong));
    let seconds = format!("the last {} seconds", to - from);
    let title = text(key.clone().unwrap_or_default()).strong();
    let rows = [[title, text(seconds).quiet()]]
        .into_iter()
        .chain(MACHINES.map(lane))
        .chain([marks("writes", judge.writes.clone())])
        .chain(wrong);
    let why = run.system.judge.fault.clone();
    let why = why.map(|why| text(why).tone(Tone::Bad).optional());
    let blocks = [grid(rows).gap(0.5).high(1.0)].into_iter().chain(why);
    Picture::new(column(blocks).gap(0.6))
}

/// What a machine has for the key at hand, or that it is down.
fn held(run: &Scene<Capstone>, node: NodeId, key: Option<&str>) -> Block {
    let name = run.name(node);
    let held = key.and_then(|key| run.disk(node).get(key));
    let block = if run.is_down(node) {
        text(format!("{name} is down")).strong().hatched(Tone::Bad)
    } else {
        let value = held.map_or("nothing", |held| &held.value);
        let words = |size| {
            let name = text(name.clone()).strong().size(size);
            name.and(format!("  {value}")).size(size)
        };
        let is_newest = held.is_some_and(|held| Some(&held.value) == newest(run));
        let framed = |words: Block| match is_newest {
            true => words.filled(Tone::Series(0)),
            false => words.boxed(),
        };
        either([TextSize::Large, TextSize::Body].map(|size| framed(words(size))))
    };
    block.node(run.name(node))
}

/// The value that the key at hand should have.
fn newest(run: &Scene<Capstone>) -> Option<&Label> {
    let call = run.system.call.as_ref()?;
    match &call.written {
        Some((value, _)) => Some(value),
        None => run.system.judge.newest(&call.key),
    }
}

/// Every key, with what each machine has.
fn values(run: &Scene<Capstone>) -> Panel {
    let mut keys: Vec<&Label> = MACHINES
        .iter()
        .flat_map(|id| run.disk(*id).keys())
        .collect();
    keys.small_sort();
    keys.dedup();
    let row = |key: &Label| {
        let held = |id| {
            run.disk(id)
                .get(key)
                .map_or("–".into(), ToString::to_string)
        };
        let [a, b, c] = MACHINES.map(held).map(Label::from);
        [key.clone(), a, b, c]
    };
    let columns = [("key", false), ("A", false), ("B", false), ("C", false)];
    table("Data on each replica", columns, keys.into_iter().map(row))
}
