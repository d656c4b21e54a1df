//! The functions of an expression that make and read lists, and those that draw at random.

use faultline_sim::Stream;

use crate::goals::expr::{Function, Value};

/// The longest list that an expression can make.
const MAX_ITEMS: usize = 200;
/// Limits on the number of values in a nested list, and on the length of a text that an expression
/// makes. Nesting would otherwise let both grow exponentially.
const MAX_VALUES: usize = 2_000;
const MAX_TEXT_BYTES: usize = 2_000;

/// Applies a list function. Like every function in an expression, it has no value if its arguments
/// have the wrong types.
pub(crate) fn apply(function: Function, arguments: &[Value]) -> Option<Value> {
    let first = arguments.first()?;
    Some(match function {
        Function::Range => {
            let (start, end) = match arguments {
                [end] => (0, integer(end)?),
                [start, end] => (integer(start)?, integer(end)?),
                _ => return None,
            };
            list((start..end).map(|number| Value::Number(number as f64)))?
        }
        Function::Length => items(first)?.len().into(),
        Function::Sum => numbers(first)?.iter().sum::<f64>().into(),
        Function::Item => {
            let items = items(first)?;
            let index = from_end(integer(arguments.get(1)?)?, items.len());
            items.get(usize::try_from(index).ok()?)?.clone()
        }
        Function::Slice => {
            let items = items(first)?;
            let bound = |value: &Value, default: usize| match value {
                Value::None => Some(default),
                _ => {
                    let index = from_end(integer(value)?, items.len());
                    Some(index.clamp(0, items.len() as i64) as usize)
                }
            };
            let start = bound(arguments.get(1)?, 0)?;
            let end = bound(arguments.get(2)?, items.len())?;
            Value::List(items.get(start..end).unwrap_or_default().to_vec())
        }
        Function::Sorted => {
            let mut items = items(first)?.to_vec();
            match numbers(first) {
                Some(_) => items.sort_by(|left, right| {
                    let number = |item: &Value| item.number().unwrap_or_default();
                    number(left).total_cmp(&number(right))
                }),
                None => items.sort_by_key(Value::name),
            }
            Value::List(items)
        }
        Function::Distinct => {
            let mut distinct: Vec<Value> = Vec::new();
            for item in items(first)? {
                if !distinct.iter().any(|earlier| earlier.equals(item)) {
                    distinct.push(item.clone());
                }
            }
            Value::List(distinct)
        }
        Function::Join => {
            let names: Vec<_> = items(first)?.iter().map(Value::name).collect();
            let separator = text(arguments.get(1)?.name())?;
            text(names.join(&separator.name()))?
        }
        _ => return None,
    })
}

/// Applies one of the functions that Python has in `random`.
pub(crate) fn draw(function: Function, arguments: &[Value], rng: &mut Stream) -> Option<Value> {
    let first = arguments.first()?;
    match function {
        Function::RandomInteger => {
            let low = integer(first)?;
            let high = integer(arguments.get(1)?)?;
            let offset = rng.range(0, u64::try_from(high - low).ok()?);
            Some((low as f64 + offset as f64).into())
        }
        Function::Choice => {
            let items = items(first).filter(|items| !items.is_empty())?;
            Some(items[rng.index(items.len())].clone())
        }
        Function::Sample => {
            let mut items = items(first)?.to_vec();
            let count = usize::try_from(integer(arguments.get(1)?)?).ok()?;
            rng.shuffle(&mut items);
            Some(Value::List(items.get(..count)?.to_vec()))
        }
        _ => None,
    }
}

/// The text as a value, unless it is too long.
pub(crate) fn text(text: String) -> Option<Value> {
    (text.len() <= MAX_TEXT_BYTES).then_some(Value::Text(text))
}

/// Collects a list, unless it would be too long.
pub(crate) fn list(items: impl Iterator<Item = Value>) -> Option<Value> {
    let items: Vec<_> = items.take(MAX_ITEMS + 1).collect();
    bounded((items.len() <= MAX_ITEMS).then_some(Value::List(items))?)
}

/// The value, unless it has too many others nested in it.
pub(crate) fn bounded(value: Value) -> Option<Value> {
    fn count(value: &Value) -> usize {
        1 + items(value).map_or(0, |items| items.iter().map(count).sum())
    }
    (count(&value) <= MAX_VALUES).then_some(value)
}

pub(crate) fn items(value: &Value) -> Option<&[Value]> {
    match value {
        Value::List(items) => Some(items),
        _ => None,
    }
}

fn numbers(value: &Value) -> Option<Vec<f64>> {
    items(value)?.iter().map(Value::number).collect()
}

pub(crate) fn integer(value: &Value) -> Option<i64> {
    let number = value.number().filter(|number| number.abs() < 1e15)?;
    let rounded = number.round();
    ((number - rounded).abs() < 1e-9).then_some(rounded as i64)
}

/// A negative index counts from the end, as in Python.
fn from_end(index: i64, length: usize) -> i64 {
    if index < 0 {
        index + length as i64
    } else {
        index
    }
}
