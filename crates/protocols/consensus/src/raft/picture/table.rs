//! The logs as a table, with a row for each node and a column for each index.

use faultline_runtime::Scene;
use faultline_view::Tone;
use faultline_view::display::{Family, Point, Stroke, Weight};
use faultline_view::measure;
use faultline_view::picture::*;

use crate::raft::Raft;
use crate::raft::logs::{Cell, Logs, MAX_ENTRIES_SHOWN, Row};

/// The most logs that fit on every screen when their entries show text.
const ROWS_WITH_TEXT: usize = 6;
/// Text up to this width, in ems, fits the narrowest entry.
const NARROWEST_ENTRY_EMS: f32 = 2.9;
/// The preferred width of an entry, in a drawing's units. The tables with the most columns are used
/// only where their entries can be this wide.
const PREFERRED_ENTRY_WIDTH: f32 = 150.0;

/// The number of entries that fit on every screen.
const COLUMNS: u32 = 5;
/// The number of entries shown on a phone while one of them needs a wider box to be readable.
const WIDE_COLUMNS: u32 = 3;

#[derive(Clone, Copy, PartialEq)]
enum Detail {
    Full,
    /// Entries without their text.
    Colours,
    /// Tight rows without the line of terms, for use beneath a chart that already shows the terms'
    /// colours.
    Compact {
        has_text: bool,
    },
}

/// A short table, which at least shows how far each log reaches.
pub(super) fn compact(run: &Scene<Raft>, has_text: bool) -> Block {
    table(run, &Logs::of(run), COLUMNS, Detail::Compact { has_text })
}

/// The table of logs, with as many of the latest entries as fit.
pub(super) fn logs(run: &Scene<Raft>) -> Block {
    let logs = Logs::of(run);
    let table = |columns, detail| table(run, &logs, columns, detail);
    let with_min_width = |entries: u32, columns| {
        let width = drawing(PREFERRED_ENTRY_WIDTH * entries as f32, 0.0, |_| {});
        column([width, table(columns, Detail::Full)]).gap(0.0)
    };
    let mut tables = vec![with_min_width(MAX_ENTRIES_SHOWN, MAX_ENTRIES_SHOWN)];
    if ends_in_long_entry(&logs) {
        // The names take about as much room as one more entry.
        tables.push(with_min_width(COLUMNS + 1, COLUMNS));
        tables.push(column([table(WIDE_COLUMNS, Detail::Full)]));
    } else {
        tables.push(column([table(COLUMNS, Detail::Full)]));
    }
    if logs.rows.len() > ROWS_WITH_TEXT {
        tables.push(column([table(COLUMNS, Detail::Colours)]));
    }
    either(tables)
}

fn ends_in_long_entry(logs: &Logs) -> bool {
    logs.rows.iter().any(|row| {
        let mut latest = logs
            .window(WIDE_COLUMNS)
            .filter_map(|index| row.cell(index));
        latest.any(|cell| !cell.wordings.iter().any(|wording| always_fits(wording)))
    })
}

fn always_fits(wording: &str) -> bool {
    measure::width(wording, 1.0, Weight::Strong, Family::Sans) <= NARROWEST_ENTRY_EMS
}

fn table(run: &Scene<Raft>, logs: &Logs, columns: u32, detail: Detail) -> Block {
    let is_full = detail == Detail::Full;
    let has_text = is_full || detail == Detail::Compact { has_text: true };
    let window = logs.window(columns);
    let (from, to) = (*window.start(), *window.end() + 1);
    let line = |spans: Vec<(u32, u32, Block)>| {
        let spans = spans.into_iter();
        let spans = spans.map(|(first, last, block)| (first.into(), (last + 1).into(), block));
        track(from.into(), to.into(), spans)
    };
    let mut rows = Vec::new();
    if is_full && logs.rows.len() < ROWS_WITH_TEXT {
        let heading = text("Each node's log")
            .strong()
            .and("  coloured by election term")
            .quiet();
        rows.push([Block::default(), heading.says("")]);
    }
    let indexes = window.clone();
    let indexes = indexes.map(|index| (index, index, caption(&index.to_string()).centred()));
    let corner = match detail {
        Detail::Compact { .. } => text("Logs").strong(),
        Detail::Colours => Block::default(),
        Detail::Full => caption("Node").says(""),
    };
    rows.push([corner, line(indexes.collect()).says("")]);
    for row in &logs.rows {
        if row.is_cut_off {
            rows.push([Block::default(), zigzag(columns)]);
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
        rows.push([name(run, row, is_full), entries]);
    }
    if let Detail::Compact { .. } = detail {
        return grid(rows).gap(0.1).high(0.0);
    }
    let terms = logs
        .terms(window)
        .into_iter()
        .map(|(first, last, term, tone)| {
            let label = |wording: String| caption(&wording.replace(' ', "\u{a0}")).tone(tone);
            let wordings = [format!("term {term}"), term, String::new()];
            let wordings = wordings.map(|wording| label(wording).bracketed(tone));
            (first, last, either(wordings))
        });
    // An empty caption keeps this row at its height before the first entry is written.
    rows.push([caption(""), line(terms.collect()).says("")]);
    grid(rows).gap(if has_text { 0.35 } else { 0.1 }).high(0.0)
}

fn caption(wording: &str) -> Block {
    text(wording).quiet().size(TextSize::Small)
}

/// A row's label: the node's name, and whether it is down or leads. If the column has no "Node"
/// heading, each name needs that word as a prefix, which leaves no room for "leads".
fn name(run: &Scene<Raft>, row: &Row, has_heading: bool) -> Block {
    let prefix = if has_heading || row.is_down {
        ""
    } else {
        "Node\u{a0}"
    };
    let (state, tone) = match (row.is_down, row.is_leader) {
        (true, _) => ("\u{a0}down", Tone::Bad),
        (_, true) if has_heading => ("\u{a0}leads", Tone::Ink),
        _ => ("", Tone::Ink),
    };
    let name = run.name(row.node);
    text(format!("{prefix}{name}{state}"))
        .strong()
        .size(TextSize::Small)
        .tone(tone)
        .node(name)
}

/// Draws a log entry: solid once its node knows that it is committed, and dashed until then.
fn entry(cell: &Cell, is_committed: bool, has_text: bool) -> Block {
    let tone = cell.tone();
    let framed = |block: Block| {
        if is_committed {
            block.filled(tone)
        } else {
            block.tone(tone).outlined(tone).line(Line::Dashed)
        }
    };
    if !has_text {
        return framed(Block::default());
    }
    let labelled = |wording: &str| {
        let wording = text(wording.replace(' ', "\u{a0}"));
        framed(wording.strong().size(TextSize::Small).centred())
    };
    let full = &cell.wordings[0];
    if always_fits(full) {
        return labelled(full);
    }
    let wordings = cell.wordings.iter().map(|wording| &**wording);
    either(wordings.chain(["…"]).map(labelled)).high(1.0)
}

/// A partition between two rows.
fn zigzag(columns: u32) -> Block {
    let teeth = columns * if columns == MAX_ENTRIES_SHOWN { 24 } else { 16 };
    let line = drawing(teeth as f32 * 6.5, 7.0, |list| {
        let corner = |tooth: u32| Point::new(tooth as f32 * 6.5, 1.0 + (tooth % 2) as f32 * 5.0);
        let stroke = Some(Stroke::new(Tone::Bad, 2.0));
        list.polyline((0..=teeth).map(corner), false, None, stroke);
    });
    line.wide(1.0)
        .says("A partition separates the nodes above from those below")
}
