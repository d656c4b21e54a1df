//! Checks the numbers in a step's text against the run.

mod drawn;

use faultline_experiments::sweeps::Curves;
use faultline_lesson::parser::Diagnostics;
use faultline_lesson::parser::manifest::FigureEntry;
use faultline_lesson::{Block, Found, Readings, Step, plain};
use faultline_run::{Action, Run};
use faultline_session::Session;
use faultline_sim::Span;
use faultline_view::sentences;

use crate::draft::Draft;
use crate::painted::Painted;
use crate::screens;
use drawn::DrawnCheck;
pub(crate) use drawn::undrawn_numbers;

/// A number as it is written.
#[derive(Clone, Debug, PartialEq)]
struct Number {
    text: String,
    value: f64,
    /// The rounding error that its last digit allows.
    tolerance: f64,
    /// The unit that follows it.
    unit: Unit,
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Unit {
    None,
    Percent,
    Seconds,
    Milliseconds,
}

impl Number {
    fn rounds(&self, exact: f64) -> bool {
        (self.value - exact).abs() <= self.tolerance * (1.0 + 1e-9)
    }

    /// Whether this number quotes another, perhaps rounded or in another unit of time.
    fn quotes(&self, other: &Number) -> bool {
        match (self.unit, other.unit) {
            (Unit::Seconds, Unit::Milliseconds) => self.rounds(other.value / 1e3),
            (Unit::Milliseconds, Unit::Seconds) => self.rounds(other.value * 1e3),
            (unit, other_unit) => {
                (unit == other_unit || other_unit == Unit::None) && self.rounds(other.value)
            }
        }
    }

    /// Whether this number is a metric's value, perhaps rounded. Metrics count time in milliseconds
    /// and may give a share as a fraction, so seconds and percentages are also compared after
    /// conversion.
    fn states(&self, metric: f64) -> bool {
        match self.unit {
            Unit::Seconds => self.rounds(metric / 1e3) || self.rounds(metric),
            Unit::Percent => self.rounds(metric) || self.rounds(metric * 100.0),
            Unit::None | Unit::Milliseconds => self.rounds(metric),
        }
    }
}

/// The numbers in a text. Digits within a name, as in "p95", "2PC" or "SHA-256", are skipped.
fn numbers(text: &str) -> Vec<Number> {
    let mut found = Vec::new();
    let mut rest = text;
    while let Some(start) = rest.find(|c: char| c.is_ascii_digit()) {
        let before = rest[..start].strip_suffix('-').unwrap_or(&rest[..start]);
        let is_in_name = before.ends_with(|c: char| c.is_alphabetic() || c == '_');
        let from = &rest[start..];
        let length = from.find(|c: char| !c.is_ascii_digit() && c != '.' && c != ',');
        let digits = from[..length.unwrap_or(from.len())].trim_end_matches(['.', ',']);
        rest = &from[digits.len()..];
        if is_in_name || rest.starts_with(char::is_uppercase) {
            continue;
        }
        let word = rest.trim_start();
        let unit = match word.split(|c: char| !c.is_alphabetic()).next() {
            _ if word.starts_with('%') => Unit::Percent,
            Some("s" | "second" | "seconds") => Unit::Seconds,
            Some("ms" | "millisecond" | "milliseconds") => Unit::Milliseconds,
            _ => Unit::None,
        };
        // "1,000" is one number, and "1,2" is two.
        let is_grouped = digits.split(',').skip(1).all(|group| {
            group
                .split('.')
                .next()
                .is_some_and(|whole| whole.len() == 3)
        });
        let parts = if is_grouped {
            vec![digits]
        } else {
            digits.split(',').collect()
        };
        found.extend(parts.into_iter().filter_map(|text| {
            let decimals = text.split_once('.').map_or(0, |(_, rest)| rest.len());
            Some(Number {
                text: text.to_owned(),
                value: text.replace(',', "").parse().ok()?,
                tolerance: (0..decimals).fold(0.5, |tolerance, _| tolerance / 10.0),
                unit,
            })
        }));
    }
    found
}

/// The parts of a step's chart that its text may refer to.
pub(crate) struct StepChart {
    pub step: usize,
    /// The labels that the text may highlight.
    pub labels: Vec<String>,
    /// Texts whose numbers the step may quote.
    pub sources: Vec<String>,
    pub curves: Curves,
}

/// Checks a lesson's numbers step by step. It keeps state because a step may quote a number from
/// the one before.
#[derive(Default)]
pub(crate) struct FigureCheck {
    before: Vec<Number>,
    drawn: DrawnCheck,
}

impl FigureCheck {
    /// Checks the numbers in the text of the session's current step. Each entry of the step's
    /// `figures` must match its metric in the run. If the lesson states a `format`, every other
    /// number needs a source too, such as the stage or the run's set-up. If `painted` is given, the
    /// headline and the narration are checked against that picture.
    pub fn step(
        &mut self,
        draft: &Draft,
        session: &Session,
        chart: Option<&StepChart>,
        painted: Option<&Painted>,
        diagnostics: &mut Diagnostics,
    ) {
        let index = session.step_index();
        let entry = &draft.manifest.steps.get_ref()[index];
        let text = text_at(&draft.lesson.steps, index);
        let mut known = sources(session, &draft.lesson.steps[index]);
        known.extend(
            chart
                .iter()
                .flat_map(|chart| &chart.sources)
                .flat_map(|text| numbers(text)),
        );
        for figure in &entry.figures {
            if let Some(problem) = problem(figure, &text, session) {
                diagnostics.add(&draft.toml, figure.says.span(), problem);
            }
            known.extend(numbers(figure.says.get_ref()));
        }
        for constant in &entry.constants {
            if !text.contains(constant.get_ref()) {
                diagnostics.add(&draft.toml, constant.span(), NOT_IN_TEXT);
            }
            known.extend(numbers(constant.get_ref()));
        }
        let unchecked = match painted {
            Some(painted) => {
                for problem in self.drawn.step(entry, &draft.lesson.steps[index], painted) {
                    draft.report_step(index, &problem, diagnostics);
                }
                known.extend(drawn::numbers_in_picture(&painted.laptop));
                asides_at(&draft.lesson.steps, index)
            }
            None => text,
        };
        let has_source = |number: &Number| {
            let mut sources = known.iter().chain(&self.before);
            sources.any(|source| number.quotes(source))
        };
        for number in numbers(&unchecked) {
            if draft.manifest.is_strict() && !has_source(&number) {
                let message = format!(
                    "the number {} in this step's text is neither on the stage nor in the run's \
                     set-up; list it under `figures` or `constants`",
                    number.text
                );
                diagnostics.add(&draft.toml, entry.id.span(), message);
            }
        }
        self.before = known;
    }
}

const NOT_IN_TEXT: &str = "this step's text does not contain these words";

/// The single number in a figure's phrase `says`, which must occur in the step's `text`.
fn number_in_phrase(says: &str, text: &str) -> Result<Number, &'static str> {
    match &numbers(says)[..] {
        _ if !text.contains(says) => Err(NOT_IN_TEXT),
        [number] => Ok(number.clone()),
        _ => Err("a figure's words must contain exactly one number, in digits"),
    }
}

/// Checks a phrase that quotes a point of a sweep, and returns the problem, if any. Its number may
/// be in the chart's unit or the metric's.
pub(crate) fn misquotation(says: &str, text: &str, [charted, metric]: [f64; 2]) -> Option<String> {
    match number_in_phrase(says, text) {
        Ok(number) if number.rounds(charted) || number.states(metric) => None,
        Ok(_) => Some(format!(
            "the text says {says:?}, but the sweep gives {charted}"
        )),
        Err(problem) => Some(problem.to_owned()),
    }
}

/// Checks a declared figure against the run, and returns the problem, if any.
fn problem(figure: &FigureEntry, text: &str, session: &Session) -> Option<String> {
    let says = figure.says.get_ref();
    let number = match number_in_phrase(says, text) {
        Ok(number) => number,
        Err(problem) => return Some(problem.to_owned()),
    };
    let pane = match &figure.pane {
        Some(id) => (0..session.pane_count()).find(|pane| session.pane_id(*pane) == id),
        None => Some(0),
    };
    let Some(pane) = pane else {
        return Some("there is no such pane at this step".to_owned());
    };
    match Readings::of(session.lab(pane)).find(&figure.metric) {
        Some(Found::Number(found)) if number.states(found) => None,
        Some(found) => Some(format!("the text says {says:?}, but the run gives {found}")),
        None => Some(format!("there is no {:?} at this step", figure.metric)),
    }
}

/// All that a reader sees of the text at a step, which includes the feedback on the step before.
pub(crate) fn text_at(steps: &[Step], index: usize) -> String {
    let step = &steps[index];
    let feedback = steps[..index].last().map(|before| plain(&before.feedback));
    let mut parts = vec![
        step.event.clone(),
        feedback.unwrap_or_default(),
        plain(&step.say),
    ];
    parts.extend(step.why.iter().map(Block::plain));
    parts.join("\n")
}

/// The part of [`text_at`] that is neither headline nor narration.
fn asides_at(steps: &[Step], index: usize) -> String {
    let mut parts: Vec<String> = steps[index].why.iter().map(Block::plain).collect();
    parts.extend(steps[..index].last().map(|before| plain(&before.feedback)));
    parts.join("\n")
}

/// The numbers on the stage, in the run's set-up, and in what the step's button will do.
fn sources(session: &Session, step: &Step) -> Vec<Number> {
    let mut texts = screens::mechanism_texts(session);
    for view in &screens::views(session) {
        texts.extend(sentences::headline(view));
        texts.extend(sentences::panel(&view.stage.clone().into()));
    }
    texts.extend(given_texts(session, step));
    texts.iter().flat_map(|text| numbers(text)).collect()
}

/// Texts whose numbers are inputs rather than measurements: the run's set-up, and what the step's
/// button will do.
fn given_texts(session: &Session, step: &Step) -> Vec<String> {
    let mut texts: Vec<String> = Vec::new();
    for pane in 0..session.pane_count() {
        let values = session.lab(pane).values();
        let params = values.specs().iter();
        texts.extend(params.filter_map(|spec| Some(values.get(spec.name)?.to_string())));
        texts.extend(
            session
                .lab(pane)
                .node_names()
                .iter()
                .take(9)
                .map(ToString::to_string),
        );
    }
    texts.extend(setup_texts(&session.run()));
    let Action {
        run,
        set,
        commands,
        play,
        code,
        ..
    } = &step.action;
    texts.extend(run.iter().flat_map(setup_texts));
    texts.extend(set.iter().map(|(_, value)| value.clone()));
    texts.extend(commands.iter().chain([play, code]).cloned());
    texts.extend(step.checks.iter().map(|check| check.says.clone()));
    texts
}

fn setup_texts(run: &Run) -> Vec<String> {
    let time = |nanos| Span::from_nanos(nanos).to_string();
    let mut texts = vec![time(run.at), run.code.clone()];
    let pane_params = run.panes.iter().flat_map(|pane| &pane.set);
    texts.extend(
        run.params
            .iter()
            .chain(pane_params)
            .map(|(_, value)| value.clone()),
    );
    for command in &run.commands {
        texts.extend([time(command.at), command.text.clone()]);
    }
    texts
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_read_with_their_units_and_not_from_names() {
        let text = "Nodes 1,2 sent 1,000.5 in 2.50 s, 74.6% by 9ms. p95, 2PC, key_7 and SHA-256 cost $17,000.";
        let read: Vec<_> = numbers(text)
            .iter()
            .map(|number| (number.value, number.unit))
            .collect();
        let expected = [
            (1.0, Unit::None),
            (2.0, Unit::None),
            (1000.5, Unit::None),
            (2.5, Unit::Seconds),
            (74.6, Unit::Percent),
            (9.0, Unit::Milliseconds),
            (17000.0, Unit::None),
        ];
        assert_eq!(read, expected);
    }

    #[test]
    fn a_quotation_may_round_and_convert_but_not_differ() {
        let quotes = |text, other| numbers(text)[0].quotes(&numbers(other)[0]);
        assert!(quotes("75%", "74.6%") && quotes("1.3 s", "1250ms") && quotes("500 ms", "0.5s"));
        assert!(!quotes("74%", "74.6%") && !quotes("74.6%", "75%") && !quotes("5 s", "5%"));
    }
}
