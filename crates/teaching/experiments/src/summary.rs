//! Everything that the stage shows of an experiment.

use faultline_view::{Label, View, comparison};

use crate::{Comparison, Sentence, explain};

/// The type of [`summarise`], which a page loads on demand.
pub type Summarise = fn(Comparison) -> Summary;

/// A whole run's results, beside those of the run before it.
#[derive(Debug, PartialEq)]
pub struct Summary {
    /// The words beneath the stage.
    pub sentence: Sentence,
    panes: Vec<PaneSummary>,
}

#[derive(Debug, PartialEq)]
struct PaneSummary {
    results: View,
    /// The mechanism's readings at the end of the run, and those of the run before.
    readings: [Vec<(Label, f64)>; 2],
}

/// Draws and explains complete outcomes.
pub fn summarise(comparison: Comparison) -> Summary {
    let Comparison { after, before, .. } = comparison;
    let before = before
        .filter(|before| before.labs().len() == after.labs().len() && !before.is_of(after.run()));
    let sentence = explain(Comparison {
        before,
        ..comparison
    });
    let summarise_pane = |pane: usize| {
        let whole = after.labs()[pane].view();
        let mut readings = [whole.mechanism.readings(), Vec::new()];
        // It is copied in every frame, so it keeps only what the results need.
        let mut results = View {
            headline: whole.headline,
            legend: whole.legend,
            stage: whole.stage,
            ..View::default()
        };
        if let Some(earlier) = before.map(|before| before.labs()[pane].view()) {
            comparison::add_before(&mut results, &earlier, &sentence.circumstance);
            readings[1] = earlier.mechanism.readings();
        }
        PaneSummary { results, readings }
    };
    let panes = (0..after.labs().len()).map(summarise_pane).collect();
    Summary { sentence, panes }
}

impl Summary {
    /// How many panes it describes.
    pub fn pane_count(&self) -> usize {
        self.panes.len()
    }

    /// A pane's results for the whole run, given its view at the cursor and the cursor's time.
    pub fn results(&self, pane: usize, at_cursor: &View, seconds: f64) -> View {
        let mut view = View {
            title: at_cursor.title.clone(),
            term: at_cursor.term.clone(),
            ..self.panes[pane].results.clone()
        };
        comparison::set_present(&mut view, seconds);
        view
    }

    /// A pane's view at the cursor with the earlier run in its mechanism. The earlier readings are
    /// final ones, so there is none unless the mechanism already shows its own final ones.
    pub fn mechanism(&self, pane: usize, at_cursor: &View) -> Option<View> {
        let [own, earlier] = &self.panes[pane].readings;
        if earlier.is_empty() || at_cursor.mechanism.readings() != *own {
            return None;
        }
        Some(View {
            mechanism: at_cursor.mechanism.with_before(earlier)?,
            ..at_cursor.clone()
        })
    }
}
