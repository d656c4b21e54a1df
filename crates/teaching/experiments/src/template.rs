//! Text with placeholders for figures. A lesson's author and a topic both write these, so every
//! number in a sentence is a [`Claim`] that can be checked.
//!
//! | placeholder | gives |
//! | --- | --- |
//! | `{timeouts}` | the figure, rounded as on the stage |
//! | `{turn/timeouts}` | the figure of the pane `turn` |
//! | `{share_percent:0}` | the figure in its own unit, to that many decimal places |
//! | `{before timeouts}` | the earlier run's figure |
//! | `{instead of timeouts}` | " instead of 11", ", as before" or, with no earlier figure, nothing |
//! | `{timeouts\|0: none\|<3: only #\|#}` | the first case that fits, with the figure for `#` |

use std::fmt;

use faultline_systems::MetricValue;

use crate::figures::Figure;

/// Deeper nesting than this is a mistake, and would use up a browser's stack.
const DEPTH_MAX: usize = 8;

/// One of an experiment's two runs.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Side {
    /// The run before the reader's change.
    Before,
    /// The run on the stage.
    After,
}

/// A figure that a sentence relies on.
#[derive(Clone, Debug, PartialEq)]
pub struct Claim {
    /// The run in which it was measured.
    pub side: Side,
    /// The index of the pane.
    pub pane: usize,
    /// The measurement.
    pub figure: Figure,
    /// The figure as the sentence shows it. It is empty if the figure only chose among wordings.
    pub words: String,
}

/// Why a text is not a template, or cannot be filled in.
#[derive(Clone, Debug, PartialEq, thiserror::Error)]
pub enum TemplateError {
    /// Its braces do not match.
    #[error("its braces do not match")]
    Braces,
    /// Placeholders are nested too deeply.
    #[error("its placeholders are nested more than {DEPTH_MAX} deep")]
    Depth,
    /// A placeholder's start cannot be read.
    #[error("{{{0}}} is not a placeholder; write one such as {{timeouts}} or {{pane/timeouts:0}}")]
    Placeholder(String),
    /// A case other than the last has no condition.
    #[error("each case of {{{0}}} but the last needs a condition, as in {{{0}|0: none|#}}")]
    Case(String),
    /// A run lacks a figure.
    #[error("the run has no figure {0:?}")]
    Unknown(String),
}

/// A parsed template.
#[derive(Clone, Debug, PartialEq)]
pub struct Template(Vec<Piece>);

#[derive(Clone, Debug, PartialEq)]
enum Piece {
    Words(String),
    Figure(Side, Reference),
    Contrast(Reference),
    /// The cases with their conditions, and the one for any other value.
    Choice(Side, Reference, Vec<(String, Template)>, Template),
}

/// The figure that a placeholder names.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Reference {
    /// The id of a pane; empty for the one that is being described.
    pub pane: String,
    pub name: String,
    decimals: Option<usize>,
}

impl Reference {
    fn parse(text: &str) -> Option<Self> {
        let (pane, rest) = text.split_once('/').unwrap_or(("", text));
        let (name, decimals) = match rest.split_once(':') {
            Some((name, digit @ ("0" | "1" | "2" | "3"))) => (name, digit.parse().ok()),
            Some(_) => return None,
            None => (rest, None),
        };
        (!name.is_empty() && !text.contains(char::is_whitespace)).then(|| Self {
            pane: pane.to_owned(),
            name: name.to_owned(),
            decimals,
        })
    }

    fn words(&self, figure: &Figure) -> String {
        let rounded = self.decimals.map(|decimals| figure.rounded(decimals));
        rounded.unwrap_or_else(|| figure.to_string())
    }
}

impl fmt::Display for Reference {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let slash = if self.pane.is_empty() { "" } else { "/" };
        write!(out, "{}{slash}{}", self.pane, self.name)
    }
}

/// Finds a figure, with the index of its pane.
pub(crate) type Lookup<'a> = dyn Fn(Side, &Reference) -> Option<(usize, &'a Figure)> + 'a;

impl Template {
    /// Reads a template.
    ///
    /// # Errors
    /// A malformed placeholder.
    pub fn parse(mut text: &str) -> Result<Self, TemplateError> {
        let template = Self::read(&mut text, None, 0)?;
        if text.is_empty() {
            Ok(template)
        } else {
            Err(TemplateError::Braces)
        }
    }

    /// Reads up to the end of the text, or of a case of the placeholder `within`.
    fn read(text: &mut &str, within: Option<&Piece>, depth: usize) -> Result<Self, TemplateError> {
        let marks: &[char] = match within {
            Some(_) => &['{', '}', '|', '#'],
            None => &['{', '}'],
        };
        let mut pieces = Vec::new();
        loop {
            let (words, rest) = text.split_at(text.find(marks).unwrap_or(text.len()));
            pieces.push(Piece::Words(words.to_owned()));
            *text = rest;
            if let Some(rest) = rest.strip_prefix('{') {
                *text = rest;
                pieces.push(Self::read_placeholder(text, depth + 1)?);
            } else if let Some(rest) = rest.strip_prefix('#') {
                *text = rest;
                pieces.extend(within.cloned());
            } else {
                return Ok(Self(pieces));
            }
        }
    }

    fn read_placeholder(text: &mut &str, depth: usize) -> Result<Piece, TemplateError> {
        if depth > DEPTH_MAX {
            return Err(TemplateError::Depth);
        }
        let (head, rest) = text.split_at(text.find(['|', '}']).ok_or(TemplateError::Braces)?);
        *text = rest;
        let malformed = || TemplateError::Placeholder(head.to_owned());
        if let Some(name) = head.strip_prefix("instead of ") {
            *text = rest.strip_prefix('}').ok_or_else(malformed)?;
            return Ok(Piece::Contrast(
                Reference::parse(name).ok_or_else(malformed)?,
            ));
        }
        let (side, name) = match head.strip_prefix("before ") {
            Some(name) => (Side::Before, name),
            None => (Side::After, head),
        };
        let reference = Reference::parse(name).ok_or_else(malformed)?;
        let figure = Piece::Figure(side, reference.clone());
        let mut cases = Vec::new();
        while let Some(rest) = text.strip_prefix('|') {
            let condition = rest
                .split_once(':')
                .filter(|(condition, _)| !condition.contains([' ', '{', '}', '|', '#']));
            *text = condition.map_or(rest, |(_, case)| case.strip_prefix(' ').unwrap_or(case));
            let case = Self::read(text, Some(&figure), depth)?;
            cases.push((condition.map(|(condition, _)| condition.to_owned()), case));
        }
        *text = text.strip_prefix('}').ok_or(TemplateError::Braces)?;
        let Some((last_condition, otherwise)) = cases.pop() else {
            return Ok(figure);
        };
        let conditional = |(condition, case): (Option<String>, _)| Some((condition?, case));
        match cases.into_iter().map(conditional).collect() {
            Some(cases) if last_condition.is_none() => {
                Ok(Piece::Choice(side, reference, cases, otherwise))
            }
            _ => Err(TemplateError::Case(name.to_owned())),
        }
    }

    /// Fills in the figures, and adds each one that it uses to `claims`.
    pub(crate) fn fill(
        &self,
        lookup: &Lookup,
        claims: &mut Vec<Claim>,
    ) -> Result<String, TemplateError> {
        let find = |side, reference: &Reference| {
            let (pane, figure) = lookup(side, reference)
                .ok_or_else(|| TemplateError::Unknown(reference.to_string()))?;
            Ok(Claim {
                side,
                pane,
                words: reference.words(figure),
                figure: figure.clone(),
            })
        };
        let mut text = String::new();
        for piece in &self.0 {
            match piece {
                Piece::Words(words) => text += words,
                Piece::Figure(side, reference) => {
                    let claim = find(*side, reference)?;
                    text += &claim.words;
                    claims.push(claim);
                }
                Piece::Contrast(reference) => {
                    let now = find(Side::After, reference)?;
                    if let Ok(earlier) = find(Side::Before, reference) {
                        text += &contrast(&now.words, &earlier.words);
                        claims.extend([now, earlier]);
                    }
                }
                Piece::Choice(side, reference, cases, otherwise) => {
                    let mut claim = find(*side, reference)?;
                    let mut cases = cases.iter();
                    let case = cases.find(|(condition, _)| fits(condition, &claim.figure));
                    claim.words.clear();
                    claims.push(claim);
                    text += &case
                        .map_or(otherwise, |case| &case.1)
                        .fill(lookup, claims)?;
                }
            }
        }
        Ok(text)
    }
}

/// Compares two figures as they are written, so that rounding never gives "0.2 s instead of 0.2 s".
fn contrast(now: &str, before: &str) -> String {
    match before {
        _ if before == now => ", as before".to_owned(),
        "0" => " instead of none".to_owned(),
        _ => format!(" instead of {before}"),
    }
}

/// Whether a figure equals a word or a number, or is below a number such as "<3".
fn fits(condition: &str, figure: &Figure) -> bool {
    match (&figure.value, figure.number()) {
        (MetricValue::Text(text), _) => **text == *condition,
        (_, number) => match condition.strip_prefix('<') {
            Some(limit) => number < limit.parse().ok(),
            None => number == condition.parse().ok(),
        },
    }
}

#[cfg(test)]
mod tests;
