//! The picture of the results: the figures, tables, charts and timelines that `@results` returns.

use faultline_runtime::Scene;
use faultline_view::Tone;
use faultline_view::chart::Chart;
use faultline_view::display::{Dash, Rect};
use faultline_view::picture::*;

use super::Hosted;
use super::widgets::{Fields, Item};
use crate::space_time::{Arrow, Event, SpaceTime};

/// The most rows of a table that scrolls.
const LOG_ROWS_MAX: usize = 10;
/// A table gives up its caption before it shows fewer rows than this.
const CAPTIONED_ROWS_MIN: usize = 3;
/// How far a timeline scrolls past its last item, as a share of its length.
const RESTING_MARGIN: f64 = 0.1;
/// The size of a bar, in pixels beside 16-pixel type.
const BAR: (f32, f32) = (90.0, 10.0);

/// The headline, and the picture beneath it.
pub fn view(run: &Scene<Hosted>) -> (Block, Picture) {
    let observer = &run.system.observer;
    let (mut headline, mut picture) = (Block::default(), Picture::default());
    let (mut blocks, mut has_chart, mut has_table) = (Vec::new(), false, false);
    for block in Fields::of(&observer.results).each() {
        match block.text(0) {
            "figure" if headline == Block::default() => headline = big_figure(block),
            "figure" => blocks.push(big_figure(block)),
            "table" => blocks.push(table(block)),
            "chart" if has_chart => {
                let further = observer.charts.draw(run, block).unlabelled_shades();
                blocks.push(chart(further).optional());
            }
            "chart" if has_table => blocks.push(chart(observer.charts.draw(run, block)).optional()),
            "chart" => blocks.push(chart(observer.charts.draw(run, block))),
            "timeline" => {
                let lanes = chart(timeline(run, block));
                blocks.push(match block.text(6) {
                    "" => lanes,
                    caption => either([captioned(lanes.clone(), caption), lanes]).high(1.0),
                });
            }
            _ => blocks.push(item(&Item::read(block))),
        }
        has_table |= block.text(0) == "table";
        has_chart |= matches!(block.text(0), "chart" | "timeline");
    }
    if !blocks.is_empty() || headline != Block::default() {
        picture.root = column(blocks).gap(0.7);
    }
    (headline, picture)
}

fn big_figure(fields: Fields) -> Block {
    let tone = fields.tone(3).unwrap_or(Tone::Ink);
    let block = figure(fields.text(1)).tone(tone).and(fields.text(2));
    match fields.text(4) {
        "" => block,
        note => block.and(format!("\n{note}")).strong().tone(tone),
    }
}

fn captioned(block: Block, caption: &str) -> Block {
    column([block, text(caption).quiet().size(TextSize::Small)]).gap(0.5)
}

fn chip(words: Block, tone: Tone, is_solid: bool) -> Block {
    match is_solid {
        true => words.filled(Tone::Paper).outlined(tone),
        false => words.filled(Tone::Paper).outlined(tone).line(Line::Dashed),
    }
}

fn item(item: &Item) -> Block {
    let words = text(item.words());
    match *item {
        Item::Chip(_, tone, is_solid) => chip(words.strong(), tone, is_solid),
        Item::Bar(_, tone, share) => {
            let bar = drawing(BAR.0, BAR.1, |list| {
                let filled = BAR.0 * share.clamp(0.0, 1.0) as f32;
                for (width, tone) in [(BAR.0, Tone::Hair), (filled, tone.area())] {
                    list.rect(
                        Rect::new(0.0, 0.0, width, BAR.1),
                        2.0,
                        Some(tone.into()),
                        None,
                    );
                }
            });
            row([bar, words]).gap(0.4)
        }
        Item::Text(_, tone) => words.tone(tone),
        Item::Countdown(..) | Item::Clock => words,
    }
}

/// As many of the last rows as fit, beneath the headings.
fn table(fields: Fields) -> Block {
    let (headings, rows) = (fields.list(1), fields.list(2));
    let columns = 0..headings.count();
    let cell = |cell: Fields| {
        let items = cell.each().map(|one| item(&Item::read(one)));
        row(items).gap(0.25)
    };
    let last = |count: usize| {
        let heading = |index| {
            let words = text(headings.text(index)).quiet().size(TextSize::Small);
            words.wide(1.0)
        };
        let head: Vec<_> = columns.clone().map(heading).collect();
        let shown = rows.each().skip(rows.count() - count);
        let shown = shown.map(|row| columns.clone().map(|at| cell(row.list(at))).collect());
        grid([head].into_iter().chain(shown)).gap(0.45)
    };
    let caption = fields.text(4);
    let (fewest, most) = match fields.flag(3) {
        true => (rows.count().min(1), rows.count().min(LOG_ROWS_MAX)),
        false if caption.is_empty() => return last(rows.count()),
        false => (rows.count(), rows.count()),
    };
    let counts = (fewest..=most).rev();
    let explained = counts
        .clone()
        .filter(|count| !caption.is_empty() && *count >= most.min(CAPTIONED_ROWS_MIN))
        .map(|count| captioned(last(count), caption));
    either(explained.chain(counts.map(last))).down(Align::Start)
}

/// Lanes over true time, which scroll with the run and come to rest on the last activity.
fn timeline(run: &Scene<Hosted>, fields: Fields) -> Chart {
    let (names, now) = (fields.list(1), run.now().as_secs_f64());
    let lanes: Vec<String> = (0..names.count()).map(|at| names.text(at).into()).collect();
    let lane = |name: &str| lanes.iter().position(|known| known == name);
    let length = fields.number(4).unwrap_or(10.0).max(0.001);
    let items = fields.list(2).each();
    let ends = items.clone().map(|item| item.number(3).unwrap_or(now));
    let end = now.min(ends.reduce(f64::max).unwrap_or(now) + length * RESTING_MARGIN);
    let start = fields.number(3).unwrap_or((end - length).max(0.0));
    let event = |item: Fields| {
        let at = item.number(2)?;
        let (until, usual) = match (item.text(0), item.text(4)) {
            ("mark", "") => (None, Tone::Ink),
            ("mark", _) => (None, Tone::Series(0)),
            ("span", _) => (item.number(3).or(Some(now)), Tone::Series(0)),
            _ => return None,
        };
        let event = Event {
            lane: lane(item.text(1))?,
            at,
            until,
            words: item.text(4).into(),
            tone: item.tone(5).unwrap_or(usual),
            is_solid: item.flag(6),
        };
        until.is_none_or(|until| until > at).then_some(event)
    };
    let arrow = |item: Fields| {
        Some(Arrow {
            from: (lane(item.text(1))?, item.number(2)?),
            to: (lane(item.text(4))?, item.number(3)?),
            tone: item.tone(5).unwrap_or(Tone::Muted),
            dash: if item.flag(6) {
                Dash::default()
            } else {
                Dash::Dashed
            },
            is_lost: false,
        })
    };
    let diagram = SpaceTime {
        window: (start, start + length),
        // A program may draw what is yet to come.
        now: f64::INFINITY,
        events: items.clone().filter_map(event).collect(),
        arrows: items
            .filter(|item| item.text(0) == "arrow")
            .filter_map(arrow)
            .collect(),
        lanes,
    };
    run.mark_faults(diagram.chart(fields.text(5)))
}
