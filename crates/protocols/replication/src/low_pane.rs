//! Results for a pane that is too low for a chart, as when two runs share a phone.

use faultline_runtime::text::grouped;
use faultline_view::Tone;
use faultline_view::picture::{Block, dots, drawing, either, grid, group, row, text};

/// An empty drawing of this height can shrink to about nine times the type's size.
const STRUT: f32 = 260.0;

/// The chart or, where its lines would merge, a simpler picture.
pub(crate) fn chart_or(chart: Block, simpler: Block) -> Block {
    let tall = row([chart.wide(1.0).high(1.0), drawing(1.0, STRUT, |_| {})]).gap(0.0);
    either([tall, simpler])
}

/// The chart, or a heap of dots for each count, such as "7 stale".
pub(crate) fn chart_or_heaps(chart: Block, counts: &[(u64, &str, Tone)]) -> Block {
    let counts = counts.iter().filter(|(count, ..)| *count > 0);
    let (heaps, captions): (Vec<Block>, Vec<Block>) = counts
        .map(|&(count, what, tone)| {
            let caption = text(format!("{} {what}", grouped(count)));
            (
                dots([group(count as u32, tone)]).wide(1.0),
                caption.strong().tone(tone),
            )
        })
        .unzip();
    if heaps.is_empty() {
        return chart;
    }
    chart_or(chart, grid([heaps, captions]).gap(0.4))
}
