//! Message bodies as JSON.
//!
//! An integer beyond 64 bits keeps its digits, as an [`Opaque::Numeral`]. Rounding it to a float
//! would make distinct 128-bit IDs look like duplicates.

use std::collections::BTreeMap;
use std::fmt::{self, Display, Formatter};

use faultline_runtime::code::{Datum, Entries, Opaque};
use serde_json::Value;
use serde_json::value::RawValue;

const DEPTH_MAX: usize = 64;

/// Reads a JSON object. Keys are sorted, so that equal objects are equal data.
///
/// # Errors
/// Why the text is not an object, as a clause.
pub fn read(text: &str) -> Result<Entries, String> {
    read_object(text, 0)
}

fn read_object(text: &str, depth: usize) -> Result<Entries, String> {
    let fields: BTreeMap<String, &RawValue> = serde_json::from_str(text).map_err(error_text)?;
    let entry = |(name, value)| Ok((Datum::Text(name), read_value(value, depth + 1)?));
    fields.into_iter().map(entry).collect()
}

fn read_value(value: &RawValue, depth: usize) -> Result<Datum, String> {
    if depth > DEPTH_MAX {
        return Err(format!("it is nested more than {DEPTH_MAX} levels deep"));
    }
    let text = value.get();
    Ok(match text.as_bytes()[0] {
        b'n' => Datum::None,
        b't' | b'f' => Datum::Bool(text == "true"),
        b'"' => Datum::Text(serde_json::from_str(text).map_err(error_text)?),
        b'{' => Datum::Dict(read_object(text, depth)?),
        b'[' => {
            let items: Vec<&RawValue> = serde_json::from_str(text).map_err(error_text)?;
            let mut list = Vec::with_capacity(items.len());
            for item in items {
                list.push(read_value(item, depth + 1)?);
            }
            Datum::List(list)
        }
        _ if text.contains(['.', 'e', 'E']) => {
            // Unlike serde_json, the standard library rounds correctly.
            let number = text.parse().ok().filter(|number: &f64| number.is_finite());
            number.map_or_else(|| Datum::Other(Opaque::Numeral(text.into())), Datum::Float)
        }
        _ => text
            .parse()
            .map_or_else(|_| Datum::Other(Opaque::Numeral(text.into())), Datum::Int),
    })
}

fn error_text(error: serde_json::Error) -> String {
    error.to_string()
}

/// Writes a JSON object.
pub fn object(entries: &Entries) -> impl Display {
    fmt::from_fn(|f| write_object(entries, f))
}

/// Writes any JSON value.
pub fn value(datum: &Datum) -> impl Display {
    fmt::from_fn(|f| write_value(datum, f))
}

fn write_object(entries: &Entries, f: &mut Formatter) -> fmt::Result {
    f.write_str("{")?;
    for (index, (key, field_value)) in entries.iter().enumerate() {
        f.write_str(if index > 0 { "," } else { "" })?;
        match key {
            Datum::Text(_) => write_value(key, f)?,
            _ => Value::from(key.to_string()).fmt(f)?,
        }
        f.write_str(":")?;
        write_value(field_value, f)?;
    }
    f.write_str("}")
}

fn write_value(datum: &Datum, f: &mut Formatter) -> fmt::Result {
    match datum {
        Datum::Bool(truth) => truth.fmt(f),
        Datum::Int(_) | Datum::Large(_) | Datum::Other(_) => datum.fmt(f),
        Datum::Float(number) => Value::from(*number).fmt(f),
        Datum::Text(text) => Value::from(text.as_str()).fmt(f),
        Datum::Dict(entries) => write_object(entries, f),
        Datum::List(items) => {
            f.write_str("[")?;
            for (index, item) in items.iter().enumerate() {
                f.write_str(if index > 0 { "," } else { "" })?;
                write_value(item, f)?;
            }
            f.write_str("]")
        }
        _ => f.write_str("null"),
    }
}
