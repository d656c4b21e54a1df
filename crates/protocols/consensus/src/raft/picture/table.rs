//! The logs as a table, with a row for each node and a column for each index.

use faultline_runtime::Scene;
use faultline_sim::NodeId;
use faultline_view::Tone;
use faultline_view::display::{Family, Point, Stroke, Weight};
use faultline_view::measure;
use faultline_view::picture::*;

use super::has_texts;
use crate::raft::Raft;
use crate::raft::logs::{Cell, Logs, Row, SHOWN_MAX, term_tone};
use crate::raft::mechanism::election_timer;

/// Up to this many rows with text fit on every screen.
const ROWS_WITH_TEXT: usize = 6;
/// Text up to this width, in ems, fits the narrowest entry.
const ALWAYS_FITS: f32 = 2.9;
/// The width that one entry of the long table would like, as a drawing measures it.
const ROOMY_ENTRY: f32 = 150.0;

/// The longest table that fits.
pub(super) fn logs(run: &Scene<Raft>) -> Block {
    let logs = Logs::of(run);
    // Until somebody writes, votes and timeouts matter more than the logs.
    let has_votes = !has_texts(run);
    let table = |columns, has_text| table(run, &logs, columns, has_votes, has_text);
    let width = drawing(ROOMY_ENTRY * SHOWN_MAX as f32, 0.0, |_| {});
    let long = column([width, table(SHOWN_MAX, true)]).gap(0.0);
    let columns = if has_votes { 4 } else { 5 };
    let mut tables = vec![long, column([table(columns, true)])];
    if logs.rows.len() > ROWS_WITH_TEXT {
        tables.push(column([table(columns, false)]));
    }
    either(tables)
}

fn table(run: &Scene<Raft>, logs: &Logs, columns: u32, has_votes: bool, has_text: bool) -> Block {
    let window = logs.window(columns);
    let (from, to) = (*window.start(), *window.end() + 1);
    let line = |spans: Vec<(u32, u32, Block)>| {
        let spans = spans.into_iter();
        let spans = spans.map(|(first, last, block)| (first.into(), (last + 1).into(), block));
        track(from.into(), to.into(), spans)
    };
    let mut rows: Vec<Vec<Block>> = Vec::new();
    let mut push = |name: Block, election: [Block; 2], entries: Block| {
        let election = election.into_iter().filter(|_| has_votes);
        rows.push(
            [name]
                .into_iter()
                .chain(election)
                .chain([entries])
                .collect(),
        );
    };
    if logs.rows.len() < ROWS_WITH_TEXT {
        let heading = text("Logs").strong().and("  by index").quiet();
        push(Block::default(), Default::default(), heading.says(""));
    }
    let indexes = window.clone();
    let indexes = indexes.map(|index| (index, index, caption(&index.to_string()).centred()));
    let heads = ["vote", "timeout"].map(|head| caption(head).says(""));
    push(Block::default(), heads, line(indexes.collect()).says(""));
    for row in &logs.rows {
        if row.is_cut_off {
            push(Block::default(), Default::default(), zigzag(columns));
        }
        let slot = |index| match row.cell(index) {
            Some(cell) => entry(cell, index <= row.committed, has_text),
            None if index == from && row.last > 0 && has_text => {
                caption(&format!("←\u{a0}{}", row.last)).centred().soft()
            }
            None => Block::default().soft(),
        };
        let entries = window.clone().map(|index| (index, index, slot(index)));
        let entries = line(entries.collect()).says(row.describe());
        let election = [ballot(run, row), timeout(run, row.node)];
        push(name(run, row, has_text), election, entries);
    }
    let terms = logs
        .terms(window)
        .into_iter()
        .map(|(first, last, term, tone)| {
            let label = |words: String| caption(&words.replace(' ', "\u{a0}")).tone(tone);
            let wordings = [format!("term {term}"), term, String::new()];
            let wordings = wordings.map(|words| label(words).bracketed(tone));
            (first, last, either(wordings))
        });
    // The blank keeps the row's height before the first entry is written.
    push(
        caption(""),
        Default::default(),
        line(terms.collect()).says(""),
    );
    grid(rows).gap(if has_text { 0.35 } else { 0.1 }).high(0.0)
}

fn caption(words: &str) -> Block {
    text(words).quiet().size(TextSize::Small)
}

fn name(run: &Scene<Raft>, row: &Row, is_round: bool) -> Block {
    let name = text(run.name(row.node)).strong().size(TextSize::Small);
    let name = match (row.is_down, row.is_leader) {
        (true, _) if is_round => name
            .tone(Tone::Bad)
            .round()
            .outlined(Tone::Bad)
            .line(Line::Dashed),
        (true, _) => name.tone(Tone::Bad),
        (_, true) if is_round => name.round().filled(term_tone(row.term)),
        _ if is_round => name.round().outlined(term_tone(row.term)),
        _ => name,
    };
    name.node(run.name(row.node))
}

/// Whom a node has voted for in its current term.
fn ballot(run: &Scene<Raft>, row: &Row) -> Block {
    let Some(vote) = run.disk(row.node).voted_for else {
        return Block::default();
    };
    let ballot = caption(&format!("for\u{a0}{vote}")).strong();
    ballot
        .tone(term_tone(row.term))
        .says(format!("voted for {vote}"))
}

fn timeout(run: &Scene<Raft>, node: NodeId) -> Block {
    let left = election_timer(run, node).map(|left| format!("{left:.1}\u{a0}s"));
    left.map_or_else(Block::default, |left| {
        text(&*left).centred().says(format!("times out in {left}"))
    })
}

/// Solid once its node knows that it is committed, dashed until then.
fn entry(cell: &Cell, is_committed: bool, has_text: bool) -> Block {
    let tone = cell.tone();
    let framed = |block: Block| match is_committed {
        true => block.filled(tone),
        false => block.tone(tone).outlined(tone).line(Line::Dashed),
    };
    if !has_text {
        return framed(Block::default());
    }
    let worded = |words: &str| {
        let words = text(words.replace(' ', "\u{a0}"));
        framed(words.strong().size(TextSize::Small).centred())
    };
    let full = &cell.wordings[0];
    if measure::width(full, 1.0, Weight::Strong, Family::Sans) <= ALWAYS_FITS {
        return worded(full);
    }
    let wordings = cell.wordings.iter().map(|words| &**words);
    either(wordings.chain(["…"]).map(worded)).high(1.0)
}

/// A partition between two rows.
fn zigzag(columns: u32) -> Block {
    let teeth = columns * if columns == SHOWN_MAX { 24 } else { 16 };
    let line = drawing(teeth as f32 * 6.5, 7.0, |list| {
        let corner = |tooth: u32| Point::new(tooth as f32 * 6.5, 1.0 + (tooth % 2) as f32 * 5.0);
        let stroke = Some(Stroke::new(Tone::Bad, 2.0));
        list.polyline((0..=teeth).map(corner), false, None, stroke);
    });
    line.wide(1.0)
        .says("A partition separates the nodes above from those below")
}
