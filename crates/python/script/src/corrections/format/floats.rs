//! The digits of a float in each of Python's notations.

use rustpython_vm::common::wtf8::Wtf8Buf;

use super::spec::Spec;

/// The most digits requested from Rust's formatter, which panics at far more. A float's further
/// digits are all zero.
const DIGITS_MAX: usize = 1100;
/// The exponent from which `repr` uses scientific notation.
const REPR_EXPONENT: i64 = 16;

pub fn format(value: f64, spec: &Spec) -> Wtf8Buf {
    let is_percent = spec.kind == Some('%');
    let magnitude = value.abs() * if is_percent { 100.0 } else { 1.0 };
    let (whole, mut rest, is_zero) = if magnitude.is_finite() {
        let digits = Digits::new(magnitude, spec);
        let rest = digits.after_whole_part(spec);
        let is_zero = (digits.whole.chars().chain(digits.fraction.chars())).all(|c| c == '0');
        (digits.whole, rest, is_zero)
    } else {
        (String::new(), magnitude.to_string().to_lowercase(), false)
    };
    if spec.kind.is_some_and(char::is_uppercase) {
        rest.make_ascii_uppercase();
    }
    rest.extend(is_percent.then_some('%'));
    let is_negative =
        value.is_sign_negative() && !value.is_nan() && !(is_zero && spec.drops_negative_zero);
    spec.number(is_negative, "", &whole, &rest)
}

struct Digits {
    whole: String,
    fraction: String,
    exponent: Option<i64>,
}

impl Digits {
    fn new(value: f64, spec: &Spec) -> Self {
        let precision = spec.precision.unwrap_or(6);
        let mut digits = match (spec.kind, spec.precision) {
            (Some('f' | 'F' | '%'), _) => return Self::fixed(value, precision),
            (Some('e' | 'E'), _) => return Self::scientific(value, precision),
            (None, None) => Self::shortest(value),
            (kind, _) => {
                let decimals = precision.saturating_sub(1);
                let digits = Self::scientific(value, decimals);
                let fixed_decimals = decimals as i64 - digits.exponent.unwrap_or(0);
                // If the format has no type letter, a whole number needs room for its ".0".
                if digits.exponent >= Some(-4) && fixed_decimals >= i64::from(kind.is_none()) {
                    Self::fixed(value, fixed_decimals as usize)
                } else {
                    digits
                }
            }
        };
        if !spec.is_alternate {
            let trimmed_length = digits.fraction.trim_end_matches('0').len();
            digits.fraction.truncate(trimmed_length);
        }
        if spec.kind.is_none() && digits.exponent.is_none() && digits.fraction.is_empty() {
            digits.fraction.push('0');
        }
        digits
    }

    /// The fewest digits that identify the value. If two such numbers are equally near, Rust takes
    /// the larger, so this corrects it to the even one as in Python.
    fn shortest(value: f64) -> Self {
        let mut text = format!("{value:e}");
        let is_fixed = matches!(Self::read(&text, 0).exponent, Some(-4..REPR_EXPONENT));
        if is_fixed {
            text = value.to_string();
        }
        let decimals = Self::read(&text, 0).fraction.len();
        let nearest = if is_fixed {
            format!("{value:.decimals$}")
        } else {
            format!("{value:.decimals$e}")
        };
        let is_same = nearest.parse::<f64>() == Ok(value);
        Self::read(if is_same { &nearest } else { &text }, 0)
    }

    fn fixed(value: f64, decimals: usize) -> Self {
        Self::read(&format!("{value:.*}", decimals.min(DIGITS_MAX)), decimals)
    }

    fn scientific(value: f64, decimals: usize) -> Self {
        Self::read(&format!("{value:.*e}", decimals.min(DIGITS_MAX)), decimals)
    }

    /// Parses Rust's notation, and pads the fraction with zeros to `decimals` digits.
    fn read(text: &str, decimals: usize) -> Self {
        let (number, exponent) = text.split_once('e').unwrap_or((text, ""));
        let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
        Self {
            whole: whole.to_owned(),
            fraction: fraction.to_owned() + &"0".repeat(decimals.saturating_sub(fraction.len())),
            exponent: exponent.parse().ok(),
        }
    }

    fn after_whole_part(&self, spec: &Spec) -> String {
        let mut text = String::new();
        text.extend((spec.is_alternate || !self.fraction.is_empty()).then_some('.'));
        for (index, digit) in self.fraction.chars().enumerate() {
            text.extend((spec.fraction_grouping).filter(|_| index > 0 && index.is_multiple_of(3)));
            text.push(digit);
        }
        text.extend(self.exponent.map(|exponent| format!("e{exponent:+03}")));
        text
    }
}
