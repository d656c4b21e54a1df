//! Holds an experiment's result against the traces of its runs.

use faultline_experiments::{Claim, Comparison, Figure, Outcome, Side, Summary, summarise};
use faultline_session::Session;
use faultline_systems::{Lab, MetricValue};
use faultline_view::View;
use faultline_view::comparison::Headline;

use crate::oracles::{Facts, facts};
use crate::trace::Trace;

/// Words whose digits are not a measurement.
const TERMS: [&str; 3] = ["p50", "p95", "p99"];

/// A result, with what the traces say of each pane.
pub struct Checked {
    pub summary: Summary,
    /// Before the change, and after it.
    facts: [Vec<Facts>; 2],
    titles: Vec<String>,
}

impl Checked {
    /// Computes an experiment as the page does, from the runs before and after a change.
    pub fn of(sessions: [&Session; 2]) -> Self {
        let [before, after] = sessions.map(|session| {
            let mut outcome = Outcome::of(session);
            outcome.set_end(sessions[1].end());
            while !outcome.is_complete() {
                outcome.advance(u64::MAX);
            }
            outcome
        });
        let (mut summary, mut advice) = summarise(Comparison {
            after: &after,
            before: Some(&before),
            question: None,
            step: None,
            titles: &[],
        });
        while !advice.is_over() {
            if let Some(change) = advice.advance(sessions[1], u64::MAX) {
                summary.advise(&change);
            }
        }
        Self::against(summary, sessions, Vec::new())
    }

    /// Replays both runs over the period that a result names.
    pub fn against(summary: Summary, sessions: [&Session; 2], titles: Vec<String>) -> Self {
        let of_pane = |mut lab: Lab| {
            let trace = Trace::of(&mut lab, summary.since, summary.end);
            facts(&trace, &lab)
        };
        let facts = sessions.map(|session| {
            let labs = session.labs_of(&session.edits()).unwrap();
            labs.into_iter().map(of_pane).collect()
        });
        Self {
            summary,
            facts,
            titles,
        }
    }

    /// Everything in the result that the traces contradict, or do not support.
    pub fn faults(&self) -> Vec<String> {
        let sentence = &self.summary.sentence;
        let claims = sentence.claims.iter();
        let mut faults: Vec<_> = claims.filter_map(|claim| self.fault_in(claim)).collect();
        faults.extend(self.unclaimed_number());
        for pane in 0..self.summary.pane_count() {
            // The figures that chose the wording, or that only an export shows, must be right too.
            for side in [Side::Before, Side::After] {
                let figures = self.summary.figures(side, pane).into_iter();
                let figures = figures.flat_map(|figures| figures.measured());
                let known = &self.facts_of(side, pane).figures;
                let wrong = figures.filter_map(|figure| {
                    contradiction(figure, known.get(&*figure.name)?)
                        .map(|why| format!("{side:?}: {why}"))
                });
                faults.extend(wrong);
            }
            faults.extend(self.faults_on_stage(pane));
        }
        faults.sort();
        faults.dedup();
        faults
    }

    pub fn value_of(&self, name: &str) -> f64 {
        let figures = self.summary.figures(Side::After, 0).unwrap();
        figures.get(name).unwrap().number().unwrap()
    }

    /// Fails unless the checker reports this fault once the sentence claims a value, in these
    /// words.
    #[track_caller]
    pub fn assert_rejects(
        &mut self,
        name: &str,
        value: impl Into<MetricValue>,
        words: &str,
        fault: &str,
    ) {
        let figures = self.summary.figures(Side::After, 0).unwrap();
        let mut figure = figures.get(name).unwrap().clone();
        figure.value = value.into();
        self.summary.sentence.claims.push(Claim {
            side: Side::After,
            pane: 0,
            figure,
            words: words.to_owned(),
        });
        let faults = self.faults().join("\n");
        self.summary.sentence.claims.pop();
        assert!(faults.contains(name) && faults.contains(fault), "{faults}");
    }

    fn facts_of(&self, side: Side, pane: usize) -> &Facts {
        &self.facts[usize::from(side == Side::After)][pane]
    }

    fn fault_in(&self, claim: &Claim) -> Option<String> {
        let Claim { side, figure, .. } = claim;
        if figure.is_setting() {
            return None;
        }
        let why = match self.facts_of(*side, claim.pane).figures.get(&*figure.name) {
            None => format!("no oracle knows {}", figure.name),
            Some(fact) => {
                contradiction(figure, fact).or_else(|| misquoted(&claim.words, figure))?
            }
        };
        Some(format!("{side:?}: {why}"))
    }

    /// A digit in the sentence that is not part of a claim.
    fn unclaimed_number(&self) -> Option<String> {
        let sentence = &self.summary.sentence;
        // Advice names a setting that it has tried.
        let result = sentence.result.split(", but it does with ").next()?;
        let claimed = sentence.claims.iter().map(|claim| claim.words.as_str());
        let titles = self.titles.iter().map(String::as_str);
        let mut known: Vec<&str> = claimed.chain(titles).chain(TERMS).collect();
        known.retain(|words| !words.is_empty());
        known.sort_by_key(|words| std::cmp::Reverse(words.len()));
        let without = |text: String, words: &&str| text.replace(words, "_");
        let rest = known.iter().fold(result.to_owned(), without);
        let has_digit = rest.contains(|letter: char| letter.is_ascii_digit());
        has_digit.then(|| format!("a number is not a claim: {rest}"))
    }

    fn faults_on_stage(&self, pane: usize) -> Vec<String> {
        let facts = self.facts_of(Side::After, pane);
        let end = self.summary.end.as_secs_f64();
        let view = self.summary.results(pane, &View::default(), end);
        let mut faults = Vec::new();
        if let Some(name) = &facts.headline {
            let figures = self.summary.figures(Side::After, pane).unwrap();
            let shown = Headline::of(&view).unwrap().figure;
            let fault = misquoted(&shown, figures.get(name).unwrap());
            faults.extend(fault.map(|why| format!("the headline: {why}")));
        }
        for (label, expected) in &facts.last_points {
            let charts = view.stage.charts();
            let mut lines = charts.first().into_iter().flat_map(|chart| chart.lines());
            // A comparison gives a name to a line that had none.
            let names: [&str; 2] = [label, if label.is_empty() { "This run" } else { label }];
            let line = lines.find(|line| names.contains(&line.label()));
            let last = line.and_then(|line| Some(line.points().last()?.1));
            if !last.is_some_and(|last| is_near(last, *expected, 0.02)) {
                faults.push(format!("{label:?} ends at {last:?}, not at {expected}"));
            }
        }
        faults
    }
}

fn is_near(value: f64, fact: f64, tolerance: f64) -> bool {
    (value - fact).abs() <= fact.abs() * tolerance + 1e-9
}

fn contradiction(figure: &Figure, (fact, tolerance): &(MetricValue, f64)) -> Option<String> {
    let agrees = match (figure.number(), fact) {
        (Some(value), MetricValue::Int(count)) => is_near(value, *count as f64, *tolerance),
        (Some(value), MetricValue::Float(measure)) => is_near(value, *measure, *tolerance),
        _ => figure.value == *fact,
    };
    let Figure { name, value, .. } = figure;
    (!agrees).then(|| format!("{name} is {value:?}, but the trace gives {fact:?}"))
}

/// Says so if the first number in `words` is not the figure, rounded to its last digit.
fn misquoted(words: &str, figure: &Figure) -> Option<String> {
    let value = figure.number().filter(|_| !words.is_empty())?;
    let plain = words.replace(',', "").replace('\u{2212}', "-");
    let is_numeric = |letter: char| letter.is_ascii_digit() || ".-".contains(letter);
    let length = plain.find(|letter| !is_numeric(letter));
    let (digits, unit) = plain.split_at(length.unwrap_or(plain.len()));
    let value = match (figure.unit, unit.trim()) {
        ("ms", "s") => value / 1e3,
        ("s", "ms") => value * 1e3,
        _ => value,
    };
    let decimals = digits.split_once('.').map_or(0, |(_, tail)| tail.len());
    let half_step = 0.5 / 10_f64.powi(decimals as i32);
    let is_rounded = |shown: f64| (shown - value).abs() <= half_step + 1e-9;
    let is_right = digits.parse().is_ok_and(is_rounded);
    (!is_right).then(|| format!("{} is {value}, but reads {words}", figure.name))
}
