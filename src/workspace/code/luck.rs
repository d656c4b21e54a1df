//! A program's results with other seeds, which show whether it was lucky.

use faultline_experiments::sweeps::{EarlyEnds, metrics};
use faultline_page::program::luck::verdicts;
use faultline_systems::SystemInfo;

use super::designs::{is_judged, rounded};
use super::seeds::Tally;
use crate::app::el::{El, el};

/// A sentence and, where designs are compared by their figures, a last row for their table.
pub fn show(tally: &Tally, info: &SystemInfo) -> (El, Option<El>) {
    let (text, row) = if !is_judged(info) {
        (
            tally.describe("The last row shows the range"),
            ranges(info, tally),
        )
    } else if tally.runs() {
        (tally.describe(""), None)
    } else {
        (
            tally.failure().unwrap_or_default() + &verdicts(&tally.outcomes),
            None,
        )
    };
    let text = match EarlyEnds::among(&tally.outcomes, 0).filter(|_| !tally.runs()) {
        Some(ends) => format!("{text} {ends}"),
        None => text,
    };
    let status = el("p").id("code-luck-said").set("role", "status");
    (status.text(text), row)
}

/// The minimum and maximum over many runs.
fn ranges(info: &SystemInfo, tally: &Tally) -> Option<El> {
    let metrics = metrics(&tally.outcomes, 0);
    let span = |name: &&str| {
        let summary = &metrics.iter().find(|metric| metric.name == **name)?.summary;
        let [min, max] = [summary.min, summary.max].map(rounded);
        Some(if min == max {
            min
        } else {
            format!("{min} to {max}")
        })
    };
    let cells: Option<Vec<_>> = info.compares.iter().map(span).collect();
    let cells = cells?.into_iter().map(|text| el("td").text(text));
    let runs = el("td").text(format!("{} runs", tally.outcomes.len()));
    Some(el("tfoot").child(el("tr").id("code-luck").children(cells).child(runs)))
}
