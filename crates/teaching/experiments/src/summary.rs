//! Everything that the stage shows of an experiment.

use faultline_view::{Label, View, comparison};

use crate::sentence::{affected_panes, explain_panes};
use crate::{Comparison, Outcome, Sentence};

/// The type of [`summarise`], which a page loads on demand.
pub type Summarise = fn(Comparison) -> Summary;

/// A whole run's results, beside those of the run before it.
#[derive(Debug, PartialEq)]
pub struct Summary {
    /// The sentence beneath the stage.
    pub sentence: Sentence,
    panes: Vec<PaneSummary>,
}

#[derive(Debug, PartialEq)]
struct PaneSummary {
    results: View,
    /// The sentence for this pane alone, if the change has affected it and others too.
    sentence: Option<Sentence>,
    /// The named quantities that the mechanism shows at the end of this run, and at the end of the
    /// run before.
    readings: [Vec<(Label, f64)>; 2],
}

/// Draws and explains complete outcomes.
pub fn summarise(comparison: Comparison) -> Summary {
    let Comparison { after, before, .. } = comparison;
    let before =
        before.filter(|before| has_same_panes(before, after) && !before.is_of(after.run()));
    let comparison = Comparison {
        before,
        ..comparison
    };
    let affected = affected_panes(comparison);
    let sentence = explain_panes(comparison, &affected);
    let summarise_pane = |pane: usize| {
        let final_view = after.labs()[pane].view();
        let mut readings = [final_view.mechanism.readings(), Vec::new()];
        // This view is cloned in every frame, so keep only what the results need.
        let mut results = View {
            headline: final_view.headline,
            legend: final_view.legend,
            stage: final_view.stage,
            ..View::default()
        };
        let is_affected = affected.contains(&pane);
        let before = before.filter(|_| is_affected);
        if let Some(earlier) = before.map(|before| before.labs()[pane].view()) {
            comparison::add_before(&mut results, &earlier, &sentence.circumstance);
            readings[1] = earlier.mechanism.readings();
        }
        let is_one_of_several = is_affected && affected.len() > 1;
        PaneSummary {
            results,
            sentence: is_one_of_several.then(|| explain_panes(comparison, &[pane])),
            readings,
        }
    };
    let panes = (0..after.labs().len()).map(summarise_pane).collect();
    Summary { sentence, panes }
}

/// Whether both outcomes have the same panes. A fork replaces a lesson's panes with two new ones,
/// which have no earlier run to be compared with.
fn has_same_panes(before: &Outcome, after: &Outcome) -> bool {
    let [old, new] = [before, after].map(|outcome| outcome.run().panes.iter().map(|pane| &pane.id));
    before.labs().len() == after.labs().len() && old.eq(new)
}

impl Summary {
    /// How many panes it describes.
    pub fn pane_count(&self) -> usize {
        self.panes.len()
    }

    /// The sentence for a stage that shows only this pane.
    pub fn sentence_for(&self, pane: usize) -> &Sentence {
        let pane_sentence = self.panes.get(pane).and_then(|pane| pane.sentence.as_ref());
        pane_sentence.unwrap_or(&self.sentence)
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

    /// A pane's view at the cursor, with the earlier run's readings added to its mechanism. Those
    /// were taken at the end of that run, so for a fair comparison this returns `None` until the
    /// mechanism has reached its own final readings.
    pub fn mechanism(&self, pane: usize, at_cursor: &View) -> Option<View> {
        let [final_readings, earlier] = &self.panes[pane].readings;
        if earlier.is_empty() || at_cursor.mechanism.readings() != *final_readings {
            return None;
        }
        Some(View {
            mechanism: at_cursor.mechanism.with_before(earlier)?,
            ..at_cursor.clone()
        })
    }
}
