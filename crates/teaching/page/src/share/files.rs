//! The data files of *Share*. Where the stage shows an experiment's result, they hold that result.

use faultline_experiments::{Figure, Figures, Outcome, Side, Summary};
use faultline_run::Run;
use faultline_session::exports::{
    Export, ExportError, Format, MeasuredRun, Measurement, Results, RunName,
};
use faultline_sim::Time;

use crate::LessonState;

impl LessonState {
    /// The time up to which the stage's results, and so the files, are counted.
    pub fn results_end(&self) -> Time {
        let summary = self.playback.summary();
        summary.map_or_else(|| self.session().now(), |summary| summary.end)
    }

    /// The end of the result's period, if the stage has one that the *Charts* tab can sample.
    pub fn result_period(&self) -> Option<Time> {
        let summary = self.playback.summary()?;
        (!self.session().needs_recording()).then_some(summary.end)
    }

    /// Begins to write a file. `pane` matters only to a trace.
    ///
    /// # Errors
    /// The result is still being computed, or it does not fit in the format.
    pub fn export(&self, pane: usize, format: Format) -> Result<Export, ExportError> {
        let session = self.session();
        if format == Format::RunFile {
            return match self.saved_comparison() {
                Some(comparison) => Export::run_file(session, &comparison),
                None => Export::new(session, pane, format),
            };
        }
        let Some(summary) = self.playback.summary() else {
            return Export::new(session, pane, format);
        };
        let results = self.results(summary).ok_or(ExportError::OnItsWay)?;
        Export::of_results(session, pane, format, results)
    }

    /// `None` while the summary still describes the run before the reader's last change.
    fn results(&self, summary: &Summary) -> Option<Results> {
        let outlook = &self.playback.outlook;
        if outlook.is_awaited() || self.session().needs_recording() {
            return None;
        }
        let after = outlook.outcome()?;
        let mut names = RunName::of_panes(self.session());
        let mut sides = Vec::new();
        if summary.figures(Side::Before, 0).is_some() {
            let before = outlook.earlier()?;
            let earlier_names = match &mut names[..] {
                [only] => {
                    let [before, after] = names_of_change(summary);
                    *only = after;
                    vec![before]
                }
                _ => self.names_of_earlier_panes(before)?,
            };
            sides.push((Side::Before, before, earlier_names));
        }
        sides.push((Side::After, after, names));

        let mut results = Results {
            end: summary.end,
            sentence: summary.sentence.to_string(),
            runs: Vec::new(),
            labs: Vec::new(),
        };
        for (side, outcome, names) in sides {
            for (pane, name) in names.into_iter().enumerate() {
                let figures = rows(summary.figures(side, pane)?);
                results.runs.push(MeasuredRun { name, figures });
            }
            results.labs.extend(outcome.labs().iter().cloned());
        }
        Some(results)
    }

    /// A pane's title may name the very setting that was changed, so the earlier run gets its own.
    fn names_of_earlier_panes(&self, before: &Outcome) -> Option<Vec<RunName>> {
        let mut session = self.session().duplicate();
        let start = Run {
            at: 0,
            steps: 0,
            step: session.step_id().to_owned(),
            ..before.run().clone()
        };
        session.go_to(&start).ok()?;
        let earlier = |name: RunName| RunName {
            id: format!("{}-before", name.id),
            title: format!("Before: {}", name.title),
        };
        Some(
            RunName::of_panes(&session)
                .into_iter()
                .map(earlier)
                .collect(),
        )
    }
}

/// The names of a single run before and after a change, in the stage's words.
fn names_of_change(summary: &Summary) -> [RunName; 2] {
    let sentence = &summary.sentence;
    let change = format!("{} {}", sentence.lead.to_lowercase(), sentence.change);
    let name = |time: &str, words: &str| RunName {
        id: time.to_lowercase(),
        title: match words.trim() {
            "" => time.to_owned(),
            words => format!("{time}: {}", words.replace('\u{a0}', " ")),
        },
    };
    [
        name("Before", &summary.circumstance),
        name("After", &change),
    ]
}

fn rows(figures: &Figures) -> Vec<Measurement> {
    let row = |figure: &Figure| (figure.name.clone(), figure.value.clone(), figure.unit);
    figures.measured().map(row).collect()
}
