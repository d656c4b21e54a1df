//! What there is to see: what each client was told when, what each machine had at that time, and the
//! answer that cannot be right.

use std::sync::Arc;

use faultline_linearizability::{Action, Operation};
use faultline_runtime::Scene;
use faultline_runtime::text::grouped;
use faultline_sim::{NodeId, Time};
use faultline_view::picture::*;
use faultline_view::{Tone, View};

use super::Kv;
use super::judge::{Wrong, value};
use crate::raft::leader;
use crate::raft::picture::who_leads;

/// So many seconds are shown, the latest.
const SHOWN: f64 = 4.0;
/// The palette's colours without grey and black.
const COLOURS: u32 = 6;

pub(super) fn view(run: &Scene<Kv>) -> View {
    let (cluster, mechanism) = super::mechanism::view(run);
    View {
        headline: headline(run),
        legend: text("Full box: a write. Outline: a read."),
        stage: stage(run),
        cluster,
        mechanism,
        panels: vec![who_leads(run)],
        ..View::default()
    }
}

/// How many answers one order explains, and the first that none does.
fn headline(run: &Scene<Kv>) -> Block {
    let judge = &run.system.judge;
    let figure = figure(grouped(judge.explained));
    match &judge.wrong {
        None if judge.is_linearizable().is_none() => {
            figure.and("answers are linearizable.\nThe rest are undecided")
        }
        None => figure.and("answers,\nand one order explains them all"),
        Some(Wrong { answer, .. }) => {
            let client = run.name(NodeId(answer.client as u32));
            let held = value(answer).filter(|held| !held.is_empty());
            let held = held.unwrap_or("nothing");
            figure
                .and("answers are right. Then\n")
                .and(format!("{client} was told {} = {held}", answer.key))
                .strong()
        }
    }
}

/// The colour of a value.
pub(super) fn colour(value: u32) -> Tone {
    match value {
        0 => Tone::Muted,
        _ => Tone::Series((value % COLOURS) as u8),
    }
}

fn lane(node: NodeId) -> String {
    format!("lane {node}")
}

/// Each machine with the clients that are near it; a cut cable runs between them.
fn stage(run: &Scene<Kv>) -> Picture {
    let to = run.now().as_secs_f64().max(SHOWN);
    let span = (to - SHOWN, to);
    let settings = run.config();
    let mut rows = Vec::new();
    let mut above = None;
    for id in settings.members_from_leader() {
        if above.is_some_and(|above| run.network().is_cut(above, id)) {
            let cut = text("partition").strong().tone(Tone::Bad).centred();
            let line = || {
                column([
                    space().high(1.0),
                    space().hatched(Tone::Bad).high(2.0),
                    space().high(1.0),
                ])
                .gap(0.0)
            };
            rows.push([Block::default(), row([line(), cut, line()]).high(0.1)]);
        }
        above = Some(id);
        let near = settings
            .clients()
            .filter(|client| settings.nearest(*client) == id);
        for client in near {
            let name = text(run.name(client)).strong().node(run.name(client));
            let asked = track(span.0, span.1, asked(run, client, span.0));
            rows.push([name, asked.named(lane(client)).high(2.0)]);
        }
        let name = text(run.name(id)).round();
        let name = match leader(run).is_some_and(|(leader, _)| leader == id) {
            true => name.strong().filled(Tone::Ink),
            false => name.outlined(Tone::Ink),
        };
        let held = track(span.0, span.1, held(run, id, span.0));
        rows.push([name.node(run.name(id)), held.high(1.0)]);
    }
    let picture = Picture::new(grid(rows).gap(0.3));
    match &run.system.judge.wrong {
        Some(Wrong {
            answer,
            against: Some(against),
        }) => {
            let end = |one: &Operation, at: u64| {
                let at = Time::from_nanos(at).as_secs_f64();
                (lane(NodeId(one.client as u32)), at.max(span.0))
            };
            let from = end(against, against.end.unwrap_or_default());
            let line = link(from, end(answer, answer.start)).tone(Tone::Bad);
            picture.link(line.line(Line::Thick).label("later"))
        }
        _ => picture,
    }
}

/// What a client asked and was answered.
fn asked(run: &Scene<Kv>, client: NodeId, from: f64) -> Vec<(f64, f64, Block)> {
    let wrong = run.system.judge.wrong.as_ref();
    let is_wrong =
        |one: &Arc<Operation>| wrong.is_some_and(|wrong| Arc::ptr_eq(one, &wrong.answer));
    let own = run
        .operations()
        .iter()
        .filter(|one| one.client == u64::from(client.0));
    // Who asks something else has given up.
    let next = own
        .clone()
        .skip(1)
        .map(|one| one.start)
        .chain([run.now().as_nanos()]);
    let shown = own.zip(next).map(|(one, next)| {
        let end = Time::from_nanos(one.end.unwrap_or(next));
        let since = Time::from_nanos(one.start).as_secs_f64();
        let number = value(one).and_then(|value| value.parse().ok()).unwrap_or(0);
        let words = match (&one.action, one.end) {
            (Action::Read { .. }, None) => format!("{}?", one.key),
            (Action::Read { .. }, _) => format!("{} is {number}", one.key),
            _ => format!("{} = {number}", one.key),
        };
        let short = text(one.end.map_or("?".to_owned(), |_| number.to_string()))
            .strong()
            .centred();
        let framed = |block: Block| match one.action {
            _ if one.end.is_none() => block.outlined(Tone::Muted).line(Line::Dashed),
            Action::Read { .. } if is_wrong(one) => {
                block.tone(Tone::Bad).outlined(Tone::Bad).line(Line::Thick)
            }
            Action::Read { .. } => block.outlined(colour(number)).line(Line::Thick),
            _ => block.filled(colour(number)),
        };
        let wordings = [
            text(words.replace(' ', "\u{a0}")).strong().centred(),
            short,
            Block::default(),
        ];
        let block = either(wordings.map(framed)).high(1.0);
        (since.max(from), end.as_secs_f64(), block)
    });
    shown.filter(|(_, end, _)| *end > from).collect()
}

/// What the first key held on a machine.
fn held(run: &Scene<Kv>, id: NodeId, from: f64) -> Vec<(f64, f64, Block)> {
    let states = run.system.held.of(NodeId(id.0 - 1), run.now());
    let shown = states.map(|(held, since, until)| {
        let block = match held {
            None => {
                let words = text("down").strong().tone(Tone::Bad);
                either([words, text("")]).underlined(Tone::Bad, Line::Dotted)
            }
            Some(held) => {
                let words = text(held.to_string()).quiet();
                either([words, text("")]).underlined(colour(held), Line::Thick)
            }
        };
        (since.as_secs_f64().max(from), until.as_secs_f64(), block)
    });
    shown.filter(|(_, until, _)| *until > from).collect()
}
