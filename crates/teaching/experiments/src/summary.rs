//! The one result of an experiment, from which the stage, the sentence, the speaker view and the
//! exports are all made.

use faultline_sim::Time;
use faultline_view::{Label, View, comparison};

use crate::advice::Advice;
use crate::measured::Measured;
use crate::template::Side;
use crate::{Comparison, Figures, Sentence};

/// The type of [`summarise`], which a page loads on demand.
pub type Summarise = fn(Comparison) -> (Summary, Advice);

/// A run's results over a period, beside those of the run before it.
#[derive(Clone, Debug, PartialEq)]
pub struct Summary {
    /// The sentence beneath the stage.
    pub sentence: Sentence,
    /// The end of the period, which begins with the run.
    pub end: Time,
    /// When the reader acted; zero for a change of setting.
    pub since: Time,
    /// The setting before the change, such as "with a fanout of 1". It may be empty.
    pub circumstance: String,
    panes: Vec<PaneSummary>,
}

#[derive(Clone, Debug, PartialEq)]
struct PaneSummary {
    results: View,
    figures: Figures,
    earlier_figures: Option<Figures>,
    /// The sentence for this pane alone, if the change has affected it and others too.
    sentence: Option<Sentence>,
    /// The named quantities that the mechanism shows at the end of this run, and at the end of the
    /// run before.
    readings: [Vec<(Label, f64)>; 2],
}

/// Measures, draws and explains complete outcomes. If a setting has made no difference, the
/// [`Advice`] can go on to look for a run in which it does.
pub fn summarise(comparison: Comparison) -> (Summary, Advice) {
    let measured = Measured::of(comparison);
    let Comparison { after, before, .. } = measured.comparison;
    let affected = measured.affected_panes();
    let cause = measured.cause.as_ref();
    let circumstance = measured.circumstance(&affected);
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
            comparison::add_before(&mut results, &earlier, &circumstance);
            readings[1] = earlier.mechanism.readings();
        }
        let is_one_of_several = is_affected && affected.len() > 1;
        PaneSummary {
            results,
            figures: measured.after[pane].clone(),
            earlier_figures: measured.before.get(pane).cloned(),
            sentence: is_one_of_several.then(|| measured.sentence(&[pane])),
            readings,
        }
    };
    let summary = Summary {
        sentence: measured.sentence(&affected),
        end: after.end(),
        since: cause.map_or(Time::ZERO, |cause| cause.time()),
        panes: (0..after.labs().len()).map(summarise_pane).collect(),
        circumstance,
    };
    (summary, Advice::on(&measured))
}

impl Summary {
    /// How many panes it describes.
    pub fn pane_count(&self) -> usize {
        self.panes.len()
    }

    /// A pane's figures in one of the runs; none if there is no earlier run.
    pub fn figures(&self, side: Side, pane: usize) -> Option<&Figures> {
        let pane = self.panes.get(pane)?;
        match side {
            Side::Before => pane.earlier_figures.as_ref(),
            Side::After => Some(&pane.figures),
        }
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
