//! The picture of the results: the figures, tables, charts and timelines that `@results` returns.

use faultline_runtime::Scene;
use faultline_view::Tone;
use faultline_view::display::Rect;
use faultline_view::picture::*;

use super::item::Item;
use super::widgets::{COLUMNS_MAX, Fields};
use super::{Hosted, timeline};

/// The most rows of a table that scrolls.
const LOG_ROWS_MAX: usize = 10;
/// A table gives up its caption before it shows fewer rows than this.
const CAPTIONED_ROWS_MIN: usize = 3;
/// The size of a bar, in pixels beside 16-pixel type.
const BAR_SIZE: (f32, f32) = (90.0, 10.0);

/// The headline, and the picture beneath it.
pub fn view(run: &Scene<Hosted>) -> (Block, Picture) {
    let observer = &run.system.observer;
    let now = run.now().as_secs_f64();
    let mut headline = Block::default();
    let mut picture = Picture::default();
    let mut blocks = Vec::new();
    let mut has_chart = false;
    let mut has_table = false;
    for block in Fields::of(&observer.results).each() {
        match block.text(0) {
            "figure" if headline == Block::default() => headline = big_figure(block),
            "figure" => blocks.push(big_figure(block)),
            "table" => blocks.push(titled(block.text(5), table(block, now))),
            "grid" => blocks.push(tiles(block, now)),
            "chart" if has_chart => {
                let further = observer.charts.draw(run, block).unlabelled_shades();
                blocks.push(chart(further).optional());
            }
            "chart" if has_table => blocks.push(chart(observer.charts.draw(run, block)).optional()),
            "chart" => blocks.push(chart(observer.charts.draw(run, block))),
            "timeline" => {
                let lanes = chart(run.mark_faults(timeline::chart(run, block)));
                blocks.push(match block.text(6) {
                    "" => lanes,
                    caption => either([captioned(lanes.clone(), caption), lanes]).high(1.0),
                });
            }
            _ => blocks.push(item(&Item::read(block).at(now))),
        }
        has_table |= matches!(block.text(0), "table" | "grid");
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

fn chip(label: Block, tone: Tone, is_solid: bool) -> Block {
    if is_solid {
        label.filled(Tone::Paper).outlined(tone)
    } else {
        label.filled(Tone::Paper).outlined(tone).line(Line::Dashed)
    }
}

fn item(item: &Item) -> Block {
    let label = text(item.words());
    match *item {
        Item::Chip(_, tone, is_solid) => chip(label.strong(), tone, is_solid),
        Item::Bar(_, tone, share) => {
            let bar = drawing(BAR_SIZE.0, BAR_SIZE.1, |list| {
                let filled = BAR_SIZE.0 * share.clamp(0.0, 1.0) as f32;
                for (width, tone) in [(BAR_SIZE.0, Tone::Hair), (filled, tone.area())] {
                    list.rect(
                        Rect::new(0.0, 0.0, width, BAR_SIZE.1),
                        2.0,
                        Some(tone.into()),
                        None,
                    );
                }
            });
            row([bar, label]).gap(0.4)
        }
        Item::Text(_, tone) => label.tone(tone),
        Item::Tile(ref tile) => {
            let tone = tile.tone.unwrap_or(Tone::Muted);
            chip(label.strong().tone(tone), tone, tile.is_solid).says(item.describe())
        }
        Item::Places(ref places) => {
            let further =
                (places.further > 0).then(|| text(format!("+{}", places.further)).quiet());
            row(further
                .into_iter()
                .chain(places.cells.iter().map(self::item)))
            .gap(0.25)
        }
        Item::Blank => text("–").quiet(),
        _ => text(item.describe()),
    }
}

/// As many of the last rows as fit, beneath the headings.
fn table(fields: Fields, now: f64) -> Block {
    let headings = fields.list(1);
    let rows = fields.list(2);
    let columns = 0..headings.count();
    let last = |count: usize| {
        let heading = |index| {
            let label = text(headings.text(index)).quiet().size(TextSize::Small);
            label.wide(1.0)
        };
        let head: Vec<_> = columns.clone().map(heading).collect();
        let visible = rows.each().skip(rows.count() - count);
        let visible =
            visible.map(|row| columns.clone().map(|at| cell(row.list(at), now)).collect());
        grid([head].into_iter().chain(visible)).gap(0.45)
    };
    let caption = fields.text(4);
    let (min_rows, max_rows) = if fields.flag(3) {
        (rows.count().min(1), rows.count().min(LOG_ROWS_MAX))
    } else if caption.is_empty() {
        return last(rows.count());
    } else {
        (rows.count(), rows.count())
    };
    let counts = (min_rows..=max_rows).rev();
    let with_caption = counts
        .clone()
        .filter(|count| !caption.is_empty() && *count >= max_rows.min(CAPTIONED_ROWS_MIN))
        .map(|count| captioned(last(count), caption));
    either(with_caption.chain(counts.map(last))).down(Align::Start)
}

fn tiles(fields: Fields, now: f64) -> Block {
    let cells = fields.list(2);
    let columns = fields.whole(3).clamp(1, COLUMNS_MAX);
    let line = |first: usize| {
        (first..first + columns)
            .map(|at| cell(cells.list(at), now))
            .collect::<Vec<_>>()
    };
    let entry = |fields: Fields| {
        let dot = sign(Sign::Dot, fields.tone(1).unwrap_or(Tone::Hair));
        row([dot, text(fields.text(0)).quiet().size(TextSize::Small)]).gap(0.3)
    };
    let key = row(fields.list(4).each().map(entry)).gap(0.8).wraps();
    let cells = grid((0..cells.count()).step_by(columns).map(line)).gap(0.25);
    titled(fields.text(1), column([cells, key]).gap(0.5))
}

fn titled(title: &str, block: Block) -> Block {
    match title {
        "" => block,
        _ => column([text(title).strong(), block]).gap(0.4),
    }
}

fn cell(items: Fields, now: f64) -> Block {
    row(items.each().map(|fields| item(&Item::read(fields).at(now)))).gap(0.25)
}
