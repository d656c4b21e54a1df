//! Formatting and comparing the snapshots of Python values that a trace holds.

use std::collections::BTreeMap;
use std::rc::Rc;

use faultline_runtime::text::shortened;

use crate::trace::{Shape, Text, Value};

/// The maximum length of each value in a description of a change.
const CHANGE_CHARS: usize = 80;

/// A value's Python representation, truncated with `…` after about `chars` characters.
pub fn repr(value: &Value, chars: usize) -> String {
    let mut text = String::new();
    write(value, chars, &mut text);
    text
}

fn write(value: &Value, chars: usize, out: &mut String) {
    let (open, close) = match value.shape {
        Shape::Scalar => return out.push_str(&shortened(&value.text, chars)),
        Shape::Cycle => return out.push_str(&format!("<this {} again>", value.text)),
        Shape::Set if size(value) == 0 => return out.push_str(&format!("{}()", value.text)),
        Shape::List => ("[", "]"),
        Shape::Tuple if size(value) == 1 => ("(", ",)"),
        Shape::Tuple | Shape::Object => ("(", ")"),
        Shape::Set | Shape::Dict => ("{", "}"),
    };
    if value.shape == Shape::Object {
        out.push_str(&value.text);
    }
    out.push_str(open);
    for index in 0..size(value) {
        if index > 0 {
            out.push_str(", ");
        }
        let Some((key, item)) = value.items.get(index).filter(|_| out.len() < chars) else {
            out.push('\u{2026}');
            break;
        };
        match value.shape {
            Shape::Dict => out.extend([key, ": "]),
            Shape::Object => out.extend([key, "="]),
            _ => {}
        }
        write(item, chars, out);
    }
    out.push_str(close);
}

/// The number of a value's parts, whether or not they were kept.
pub fn size(value: &Value) -> usize {
    value.items.len() + value.omitted
}

/// A value's parts, each with its accessor: `[3]`, `["n1"]` or `.term`. A set's members are named
/// by their own text.
pub fn parts(value: &Value) -> impl Iterator<Item = (String, &Value)> {
    let items = value.items.iter().enumerate();
    items.map(|(index, (key, item))| {
        let name = match value.shape {
            Shape::Dict => format!("[{key}]"),
            Shape::Object => format!(".{key}"),
            Shape::Set => repr(item, usize::MAX),
            _ => format!("[{index}]"),
        };
        (name, &**item)
    })
}

/// The value at a path, which is a variable's name followed by those of [`parts`].
pub fn at<'a>(variables: &'a [(Text, Rc<Value>)], path: &[String]) -> Option<&'a Value> {
    let (variable, rest) = path.split_first()?;
    let (_, root) = variables.iter().find(|(name, _)| **name == **variable)?;
    rest.iter().try_fold(&**root, |value, segment| {
        parts(value).find_map(|(name, part)| (name == *segment).then_some(part))
    })
}

/// Whether two values are equal, whatever the order of their keys.
pub fn are_equal(left: &Value, right: &Value) -> bool {
    if std::ptr::eq(left, right) {
        return true;
    }
    if left.text != right.text || size(left) != size(right) {
        return false;
    }
    let others: BTreeMap<_, _> = parts(right).collect();
    parts(left).all(|(name, part)| {
        others
            .get(&name)
            .is_some_and(|other| are_equal(part, other))
    })
}

/// Describes how a value has changed, as precisely as it can: `counts["n3"]: 8 → 12`.
pub fn describe_changes(
    name: &str,
    old: Option<&Value>,
    new: Option<&Value>,
    out: &mut Vec<String>,
) {
    let brief = |value| repr(value, CHANGE_CHARS);
    let (old, new) = match (old, new) {
        (Some(old), Some(new)) if !are_equal(old, new) => (old, new),
        (None, Some(new)) => return out.push(format!("{name} = {}", brief(new))),
        (Some(old), None) => return out.push(format!("{name} removed (was {})", brief(old))),
        _ => return,
    };
    if old.shape != new.shape || matches!(new.shape, Shape::Scalar | Shape::Tuple) {
        return out.push(format!("{name}: {} \u{2192} {}", brief(old), brief(new)));
    }
    let mut unmatched: BTreeMap<_, _> = parts(old).collect();
    let mut pairs: Vec<_> = parts(new)
        .map(|(key, part)| (unmatched.remove(&key), Some(part), key))
        .collect();
    let removed = parts(old).filter(|(key, _)| unmatched.contains_key(key));
    pairs.extend(removed.map(|(key, part)| (Some(part), None, key)));
    let count = out.len();
    for (before, after, key) in pairs {
        match (new.shape, before, after) {
            (Shape::Set, None, _) => out.push(format!("{name} gained {key}").trim().to_owned()),
            (Shape::Set, _, None) => out.push(format!("{name} lost {key}").trim().to_owned()),
            _ => describe_changes(&format!("{name}{key}"), before, after, out),
        }
    }
    // No part that the trace kept has changed, so the change is in the type or among the parts that
    // were left out. Show the type and the size instead.
    if out.len() == count {
        let sized = |value: &Value| format!("{} of {}", value.text, size(value));
        out.push(format!("{name}: {} \u{2192} {}", sized(old), sized(new)));
    }
}
