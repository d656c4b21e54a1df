//! A goal's conditions and texts, as trees that need no parser in the page.

use std::cmp::Ordering;
use std::fmt::{self, Display};

use faultline_sim::Span;
use faultline_systems::number;
use faultline_systems::text::grouped;
use serde::{Deserialize, Serialize};

/// The value of an expression. True and false are 1 and 0.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub enum Value {
    /// A missing value, such as a metric that does not exist yet.
    None,
    /// A number, a truth value or a time in seconds.
    Number(f64),
    /// A string. One that spells a number or a time equals that number.
    Text(String),
    /// A list, which reads "1, 2 and 3" in a text.
    List(Vec<Value>),
}

/// An expression, translated from the Python syntax that `docs/goals.md` describes.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub enum Expr {
    /// A constant.
    Literal(Value),
    /// A name that the goal's kind provides, such as `choice`.
    Variable(String),
    /// A field of the trace event that is being examined, written `event.<field>`.
    EventField(String),
    /// A field of the event that caused it.
    CauseField(String),
    /// An operator or a built-in function, with its arguments.
    Call(Function, Vec<Expr>),
    /// A search of the trace for events with these fields.
    Events(Pick, Vec<(String, Expr)>),
}

/// The result of a search: the number of events found, or a field of the first or the last.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub enum Pick {
    /// The number of matching events, written `count(…)`.
    Count,
    /// The named field of the earliest match, written `first(…).field`.
    First(String),
    /// The named field of the latest match, written `last(…).field`.
    Last(String),
}

/// Operators and built-in functions.
#[derive(Clone, Copy, Debug, Deserialize, PartialEq, Serialize)]
#[expect(missing_docs, reason = "docs/goals.md describes each function")]
pub enum Function {
    And,
    Or,
    Not,
    If,
    Equal,
    Less,
    AtMost,
    In,
    Add,
    Subtract,
    Multiply,
    Divide,
    Remainder,
    List,
    Min,
    Max,
    Abs,
    Round,
    Plural,
    /// The metric whose name is the arguments, joined by dots.
    Metric,
    Violated,
    Status,
    State,
    Connected,
    Now,
    Used,
    At,
    Gain,
    Rate,
    Floor,
    Ceiling,
    Power,
    /// A list comprehension: the variable's name, the list, the condition and the item.
    Each,
    Range,
    Length,
    Sum,
    Item,
    Slice,
    Sorted,
    Distinct,
    Join,
    RandomInteger,
    Choice,
    Sample,
}

impl Function {
    /// Whether its result is random. Such functions are allowed only in the `values` of a
    /// [`Draw`](crate::goals::draw::Draw).
    pub fn is_random(self) -> bool {
        matches!(self, Self::RandomInteger | Self::Choice | Self::Sample)
    }

    fn reads_run(self) -> bool {
        use Function::{At, Connected, Gain, Metric, Now, Rate, State, Status, Used, Violated};
        matches!(
            self,
            At | Connected | Gain | Metric | Now | Rate | State | Status | Used | Violated
        )
    }
}

/// Variables with their values.
pub type Bindings = Vec<(String, Value)>;

/// A text template: expressions whose values are concatenated.
pub type Template = Vec<Expr>;

impl Expr {
    /// The condition that always holds.
    pub const TRUE: Self = Self::Literal(Value::Number(1.0));

    /// A string literal.
    pub fn text(text: &str) -> Self {
        Self::Literal(text.into())
    }

    /// The same expression, with values in place of some of its variables.
    #[must_use]
    pub fn bind(&self, bindings: &[(String, Value)]) -> Self {
        match self {
            Self::Variable(name) => match bindings.iter().find(|(bound, _)| bound == name) {
                Some((_, value)) => Self::Literal(value.clone()),
                None => self.clone(),
            },
            Self::Call(function, arguments) => {
                let arguments = arguments.iter().map(|argument| argument.bind(bindings));
                Self::Call(*function, arguments.collect())
            }
            Self::Events(pick, fields) => {
                let field =
                    |(name, expected): &(String, Self)| (name.clone(), expected.bind(bindings));
                Self::Events(pick.clone(), fields.iter().map(field).collect())
            }
            Self::Literal(_) | Self::EventField(_) | Self::CauseField(_) => self.clone(),
        }
    }

    /// Whether its value depends on a run, directly or through one of these variables.
    pub fn reads_run(&self, observed: &[&str]) -> bool {
        match self {
            Self::Literal(_) => false,
            Self::Variable(name) => observed.contains(&name.as_str()),
            Self::Call(function, arguments) => {
                function.reads_run() || arguments.iter().any(|part| part.reads_run(observed))
            }
            Self::Events(..) | Self::EventField(_) | Self::CauseField(_) => true,
        }
    }
}

impl Value {
    /// Whether it is true as in Python, except that `'False'` and `'false'` are false too.
    pub fn is_true(&self) -> bool {
        match self {
            Self::None => false,
            Self::Number(number) => *number != 0.0,
            // The inspector and the parameters give flags as text.
            Self::Text(text) => !matches!(&**text, "" | "False" | "false"),
            Self::List(items) => !items.is_empty(),
        }
    }

    /// The value as a number. Text is parsed, because the trace and the inspector give numbers and
    /// times as text.
    pub fn number(&self) -> Option<f64> {
        match self {
            Self::Number(number) => Some(*number),
            Self::Text(text) => {
                number::read(text).or_else(|| text.parse().ok().map(Span::as_secs_f64))
            }
            Self::None | Self::List(_) => None,
        }
    }

    /// Compares two values. Numbers are ordered, allowing for rounding errors; other values are
    /// only tested for equality.
    pub fn compare(&self, other: &Self) -> Option<Ordering> {
        match (self.number(), other.number()) {
            (Some(a), Some(b)) if (a - b).abs() <= a.abs().max(1.0) * 1e-12 => {
                Some(Ordering::Equal)
            }
            (Some(a), Some(b)) => a.partial_cmp(&b),
            _ => (self == other).then_some(Ordering::Equal),
        }
    }

    /// The `==` operator: equality by [`Value::compare`], item by item for lists.
    pub fn equals(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::List(a), Self::List(b)) => {
                a.len() == b.len() && a.iter().zip(b).all(|(a, b)| a.equals(b))
            }
            _ => self.compare(other) == Some(Ordering::Equal),
        }
    }

    /// The `in` operator: whether `part` is an item of this list or a substring of this text.
    pub fn contains(&self, part: &Self) -> bool {
        match self {
            Self::List(items) => items.iter().any(|item| item.equals(part)),
            Self::Text(text) => *part != Self::None && text.contains(&part.name()),
            Self::None | Self::Number(_) => false,
        }
    }

    /// The value as the name of a node, a metric or a field.
    pub fn name(&self) -> String {
        match self {
            Self::Number(number) => number.to_string(),
            other => other.to_string(),
        }
    }
}

/// Formats the value for a learner, with thousands separators and at most two decimals.
impl Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::None => f.write_str("none"),
            Self::Number(number) if *number >= 1_000.0 => {
                f.write_str(&grouped(number.round() as u64))
            }
            // Adding zero turns -0 into 0.
            Self::Number(number) => ((number * 100.0).round() / 100.0 + 0.0).fmt(f),
            Self::Text(text) => f.write_str(text),
            Self::List(items) => {
                let items: Vec<_> = items.iter().filter(|item| **item != Self::None).collect();
                for (index, item) in items.iter().enumerate() {
                    let separator = match index {
                        0 => "",
                        _ if index + 1 == items.len() => " and ",
                        _ => ", ",
                    };
                    write!(f, "{separator}{item}")?;
                }
                Ok(())
            }
        }
    }
}

impl From<&str> for Value {
    fn from(text: &str) -> Self {
        Self::Text(text.to_owned())
    }
}

impl From<bool> for Value {
    fn from(is_true: bool) -> Self {
        usize::from(is_true).into()
    }
}

impl From<usize> for Value {
    fn from(count: usize) -> Self {
        Self::Number(count as f64)
    }
}

impl From<f64> for Value {
    fn from(number: f64) -> Self {
        if number.is_finite() {
            Self::Number(number)
        } else {
            Self::None
        }
    }
}
