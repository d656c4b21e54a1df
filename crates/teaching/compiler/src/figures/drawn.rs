//! Checks that the measurements in a step's headline and narration appear in its picture. This
//! applies only to lessons with `format = 5`.

use faultline_lesson::Step;
use faultline_lesson::parser::manifest::StepEntry;

use super::{Number, Unit, given_texts, numbers};
use crate::mentions::visible_text;
use crate::painted::{Contents, Painted};

/// Checks a lesson's pictures step by step. It keeps state because a step may quote a number from
/// the one before.
#[derive(Default)]
pub(super) struct DrawnCheck {
    drawn_before: Vec<Number>,
    given_before: Vec<Number>,
}

impl DrawnCheck {
    pub fn step(&mut self, entry: &StepEntry, step: &Step, painted: &Painted) -> Vec<String> {
        let text = visible_text(step);
        let given = input_numbers(entry, step, painted);
        let measured = declared_figures(entry, &text);
        let mut laptop = numbers_in_picture(&painted.laptop);
        let phone = numbers_in_picture(&painted.phone);
        let mut problems = Vec::new();
        for number in numbers(&text) {
            let is_given = !measured.contains(&number)
                && given
                    .iter()
                    .chain(&self.given_before)
                    .any(|value| number.restates(value));
            if is_given || number.is_among(&self.drawn_before) {
                continue;
            }
            let Some(why) = painted
                .why_missing(&|contents: &Contents| number.is_among(&numbers_in_picture(contents)))
            else {
                continue;
            };
            let similar = laptop.iter().find(|in_picture| {
                (in_picture.unit == Unit::None) == (number.unit == Unit::None)
                    && number.quotes(in_picture)
            });
            let advice = match similar.filter(|_| !number.is_among(&laptop)) {
                Some(in_picture) => format!(
                    "if it is the picture's {}, write it that way",
                    in_picture.with_unit()
                ),
                None => "quote what this step's picture shows, or move the sentence to a later \
                         paragraph, which goes under Why?"
                    .to_owned(),
            };
            let problem = format!(
                "the text has the number {}, but {why}; {advice}",
                number.with_unit()
            );
            if !problems.contains(&problem) {
                problems.push(problem);
            }
        }
        laptop.retain(|number| number.is_among(&phone));
        self.drawn_before = laptop;
        self.given_before = given;
        problems
    }
}

/// The numbers in `text` that the step declares as figures. These count as measurements, even if
/// some setting has the same value.
fn declared_figures(entry: &StepEntry, text: &str) -> Vec<Number> {
    let figures = entry.figures.iter();
    figures
        .map(|figure| figure.says.get_ref().as_str())
        .filter(|says| text.contains(*says))
        .flat_map(numbers)
        .collect()
}

/// The measurements in a step's text that a picture lacks, as they are written.
pub(crate) fn undrawn_numbers(entry: &StepEntry, step: &Step, painted: &Painted) -> Vec<String> {
    let text = visible_text(step);
    let given = input_numbers(entry, step, painted);
    let measured = declared_figures(entry, &text);
    let is_undrawn = |number: &&Number| {
        let is_given =
            !measured.contains(number) && given.iter().any(|value| number.restates(value));
        let is_drawn = |contents: &Contents| number.is_among(&numbers_in_picture(contents));
        !is_given && painted.why_missing(&is_drawn).is_some()
    };
    numbers(&text)
        .iter()
        .filter(is_undrawn)
        .map(Number::with_unit)
        .collect()
}

/// The numbers in a picture.
pub(super) fn numbers_in_picture(contents: &Contents) -> Vec<Number> {
    // A number and its unit may be painted as two texts in different styles, so read the texts both
    // joined and separately.
    let mut found = numbers(&contents.texts.join(" "));
    found.extend(contents.texts.iter().flat_map(|text| numbers(text)));
    found
}

/// The numbers that the text may use without their being in the picture: the set-up, constants, a
/// goal's rules and a sweep's points.
fn input_numbers(entry: &StepEntry, step: &Step, painted: &Painted) -> Vec<Number> {
    let picture = painted.picture;
    let mut texts = given_texts(picture.session, step);
    texts.extend(
        entry
            .constants
            .iter()
            .map(|constant| constant.get_ref().clone()),
    );
    if let Some((goal, session)) = picture.goal {
        texts.extend(given_texts(session, step));
        texts.extend(goal.rules.iter().cloned());
    }
    if let Some(sweep) = picture.sweep {
        texts.extend(sweep.sources.iter().cloned());
    }
    if let Some(lesson) = picture
        .session
        .lesson()
        .filter(|lesson| lesson.has_protocol)
    {
        // A whole protocol contains almost every small number, so only its constants count.
        let protocol = lesson.protocol();
        texts.retain(|text| text.as_str() != protocol);
        let constants = protocol
            .lines()
            .filter(|line| line.starts_with(char::is_uppercase));
        texts.extend(constants.map(str::to_owned));
    }
    texts.iter().flat_map(|text| numbers(text)).collect()
}

impl Number {
    /// Whether any of `others` has the same value and unit as this number.
    fn is_among(&self, others: &[Number]) -> bool {
        others
            .iter()
            .any(|other| other.value == self.value && other.unit == self.unit)
    }

    /// Whether this number equals `given` exactly, perhaps in another unit of time.
    fn restates(&self, given: &Number) -> bool {
        let exact = Number {
            tolerance: 1e-9,
            ..self.clone()
        };
        exact.quotes(given)
    }

    fn with_unit(&self) -> String {
        let unit = match self.unit {
            Unit::None => "",
            Unit::Percent => "%",
            Unit::Seconds => " s",
            Unit::Milliseconds => " ms",
        };
        format!("{}{unit}", self.text)
    }
}
