//! Drawing a goal's numbers at random, and making the run that they describe.
//!
//! A draw is a function of its seed, on every platform, so a seed is enough to name a variant.

use faultline_run::{Panes, Run, TimedCommand};
use faultline_sim::{Stream, Time};
use faultline_systems::Lab;
use serde::{Deserialize, Serialize};

use crate::goals::expr::{Bindings, Expr, Template, Value};
use crate::goals::lists;
use crate::goals::scope::{Memory, Scope};

/// How many times the numbers are drawn before the conditions are assumed to be unsatisfiable.
const MAX_ATTEMPTS: usize = 1_000;
/// The latest time that an expression may give, in seconds.
const MAX_SECONDS: f64 = 600.0;

/// The random part of a run.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct Draw {
    /// Names with the expressions that draw them. Each can use the names before it.
    pub values: Vec<(String, Expr)>,
    /// The values are drawn again unless all of these hold.
    pub conditions: Vec<Expr>,
    /// Parameters, which replace those of the run that is being varied.
    pub params: Vec<(String, Template)>,
    /// Commands, which are added to its timeline.
    pub timeline: Vec<Repeated<Command>>,
}

/// A list entry that the draw may leave out or repeat.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Repeated<T> {
    /// An expression that gives a list. The entry is repeated for each element, with the variables
    /// `item` and `index` bound.
    pub each: Option<Expr>,
    /// The entry's `if`. A repetition is left out unless it holds.
    pub condition: Option<Expr>,
    /// The entry itself, whose expressions are evaluated for each repetition.
    pub entry: T,
}

/// A command of a timeline, whose time and text can depend on the drawn values.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Command {
    /// In seconds.
    pub at: Expr,
    /// The command, which is filled in by [`fill_exact`].
    pub text: Template,
}

/// The outcome of a [`Draw`].
#[derive(Clone, Debug, PartialEq)]
pub struct Drawn {
    /// Each name with the value drawn for it.
    pub values: Bindings,
    /// The base run, with the drawn parameters and commands applied.
    pub run: Run,
}

/// A mistake by the goal's author that a draw has revealed.
#[derive(Clone, Debug, PartialEq, thiserror::Error)]
pub enum DrawError {
    /// Every attempt failed a condition under `where`.
    #[error("none of {MAX_ATTEMPTS} draws meets the conditions under where")]
    Impossible,
    /// A drawn name, or a part of a text, evaluates to `None`. The string says which.
    #[error("{0} has no value")]
    NoValue(String),
    /// A time is not a number of seconds in the allowed range.
    #[error("{0} is not a time from 0 to {MAX_SECONDS} seconds")]
    NotATime(String),
    /// An `each` gives this value instead of a list.
    #[error("each must be a list, but is {0}")]
    NotAList(String),
    /// Evaluating an expression revealed the mistake that this message describes.
    #[error("{0}")]
    Flaw(String),
}

impl Draw {
    /// Draws values until the conditions hold. `lab` is needed only to create a scope for the
    /// expressions, which do not read it.
    ///
    /// # Errors
    /// The conditions never hold, or an expression has no sensible value.
    pub fn sample(&self, base: &Run, lab: &Lab, rng: Stream) -> Result<Drawn, DrawError> {
        let memory = Memory::new(lab).with_rng(rng);
        for _ in 0..MAX_ATTEMPTS {
            let mut scope = memory.scope(lab, &[]);
            let mut values = Bindings::new();
            for (name, expr) in &self.values {
                let value = scope.value(expr);
                scope = scope.with(name.clone(), value.clone());
                values.push((name.clone(), value));
            }
            let meets_conditions = (self.conditions.iter()).all(|condition| scope.holds(condition));
            if let Some(flaw) = memory.flaw() {
                return Err(DrawError::Flaw(flaw));
            }
            if meets_conditions {
                if let Some((name, _)) = values.iter().find(|(_, value)| *value == Value::None) {
                    return Err(DrawError::NoValue(format!("draw.{name}")));
                }
                let run = self.run(base, &scope)?;
                return Ok(Drawn { values, run });
            }
        }
        Err(DrawError::Impossible)
    }

    fn run(&self, base: &Run, scope: &Scope) -> Result<Run, DrawError> {
        let mut run = base.clone();
        for (name, template) in &self.params {
            run.set(Panes::All, &[(name.clone(), fill_exact(scope, template)?)]);
        }
        for command in &self.timeline {
            for scope in command.scopes(scope)? {
                let at = time(&scope, &command.entry.at)?;
                let text = fill_exact(&scope, &command.entry.text)?;
                run.place(TimedCommand::new(at.as_nanos(), text));
            }
        }
        Ok(run)
    }
}

impl<T> Repeated<T> {
    /// One scope for each repetition of the entry.
    ///
    /// # Errors
    /// `each` is not a list.
    pub fn scopes<'a>(&self, scope: &Scope<'a>) -> Result<Vec<Scope<'a>>, DrawError> {
        let mut scopes = match &self.each {
            None => vec![scope.clone()],
            Some(each) => {
                let list = scope.value(each);
                let items = lists::items(&list).ok_or_else(|| DrawError::NotAList(list.name()))?;
                let scope_of = |(index, item): (usize, &Value)| {
                    (scope.clone().with("index", index)).with("item", item.clone())
                };
                items.iter().enumerate().map(scope_of).collect()
            }
        };
        if let Some(condition) = &self.condition {
            scopes.retain(|scope| scope.holds(condition));
        }
        Ok(scopes)
    }
}

/// Fills in a command or a parameter: numbers have all their digits, and a list reads `1,2,3`.
///
/// # Errors
/// One of its values does not exist.
pub fn fill_exact(scope: &Scope, template: &[Expr]) -> Result<String, DrawError> {
    fn exact_text(value: &Value) -> Option<String> {
        match value {
            Value::None => None,
            // Sums such as 0.1 + 0.2 are off in their last digit.
            Value::Number(number) => Some(((number * 1e9).round() / 1e9 + 0.0).to_string()),
            Value::Text(text) => Some(text.clone()),
            Value::List(items) => Some(
                items
                    .iter()
                    .map(exact_text)
                    .collect::<Option<Vec<_>>>()?
                    .join(","),
            ),
        }
    }
    let parts = template.iter().map(|part| exact_text(&scope.value(part)));
    parts.collect::<Option<String>>().ok_or_else(|| {
        let text: String = template
            .iter()
            .map(|part| scope.value(part).name())
            .collect();
        DrawError::NoValue(format!("a part of \"{text}\""))
    })
}

/// The time that an expression gives in seconds.
///
/// # Errors
/// It gives something else.
pub fn time(scope: &Scope, expr: &Expr) -> Result<Time, DrawError> {
    let value = scope.value(expr);
    match value.number() {
        Some(seconds) if (0.0..=MAX_SECONDS).contains(&seconds) => {
            Ok(Time::from_nanos((seconds * 1e9).round() as u64))
        }
        _ => Err(DrawError::NotATime(value.name())),
    }
}
