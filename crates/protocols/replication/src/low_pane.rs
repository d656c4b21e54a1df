//! Simpler result pictures for a pane that is too short for a chart, as when two runs share a
//! phone's screen.

use faultline_runtime::text::grouped;
use faultline_view::Tone;
use faultline_view::picture::{Block, dots, either, grid, group, text, with_least_height};

/// The least height at which a chart is legible, in multiples of the font size.
const MIN_CHART_HEIGHT: f32 = 8.94;

/// The chart or, if the pane is too short for it to be legible, a simpler picture.
pub(crate) fn chart_or(chart: Block, simpler: Block) -> Block {
    either([with_least_height(chart, MIN_CHART_HEIGHT), simpler])
}

/// The chart or, if the pane is too short for it, a heap of dots for each count, with a caption
/// such as "7 stale".
pub(crate) fn chart_or_heaps(chart: Block, counts: &[(u64, &str, Tone)]) -> Block {
    let counts = counts.iter().filter(|(count, ..)| *count > 0);
    let (heaps, captions): (Vec<Block>, Vec<Block>) = counts
        .map(|&(count, label, tone)| {
            let caption = text(format!("{} {label}", grouped(count)));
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
