//! EDN, Clojure's data notation: maps one after another, or one vector or list of them.
//!
//! Values are converted to JSON as in elle-cli's JSON files, with keywords as strings.

use clojure_reader::edn::{self, Edn};
use clojure_reader::error::{Code, Error};
use serde_json::Value;

use super::Parsed;
use crate::ReadError;

/// How deeply a value may be nested.
const MAX_DEPTH: usize = 32;

/// Visits every entry with its line. Only these `fields` are converted, because the others can
/// hold anything, such as a stack trace.
pub fn each(
    text: &str,
    fields: &[&str],
    visit: impl FnMut(usize, Value) -> Result<(), String>,
) -> Result<(), ReadError> {
    let parse = |text| {
        let (form, rest) = edn::read(text).map_err(|error| to_read_error(text, &error))?;
        let mut form = &form;
        // Strip the tag from a Clojure record, such as #jepsen.history.Op{...}.
        while let Edn::Tagged(_, inner) = form {
            form = inner;
        }
        let Edn::Map(map) = form else {
            return Ok((to_json(form, 0)?, rest));
        };
        let mut entry = serde_json::Map::new();
        for (key, value) in map {
            if let Edn::Key(key) = key
                && fields.contains(&key.as_ref())
            {
                entry.insert(key.to_string(), to_json(value, 0)?);
            }
        }
        Ok((Value::Object(entry), rest))
    };
    super::each(text, "", parse, visit)
}

/// Parses the value at the start of `text`.
pub fn value(text: &str) -> Parsed<'_, Value> {
    let (form, rest) = edn::read(text).map_err(|error| to_read_error(text, &error))?;
    Ok((to_json(&form, 0)?, rest))
}

fn to_json(form: &Edn, depth: usize) -> Result<Value, ReadError> {
    if depth > MAX_DEPTH {
        let cause = format!("a value is nested more than {MAX_DEPTH} levels deep");
        return Err(ReadError::at(1, cause));
    }
    let inner = |form| to_json(form, depth + 1);
    Ok(match form {
        Edn::Nil => Value::Null,
        Edn::Bool(value) => (*value).into(),
        Edn::Int(value) => (*value).into(),
        Edn::Double(value) if value.is_finite() => value.0.into(),
        Edn::Key(text) | Edn::Symbol(text) | Edn::Str(text) => text.as_ref().into(),
        Edn::Tagged(_, form) => inner(form)?,
        Edn::Vector(forms) | Edn::List(forms) => {
            forms.iter().map(inner).collect::<Result<_, _>>()?
        }
        Edn::Set(forms) => forms.iter().map(inner).collect::<Result<_, _>>()?,
        Edn::Map(map) => {
            let entry = |(key, value)| Ok((crate::value::called(&inner(key)?), inner(value)?));
            Value::Object(map.iter().map(entry).collect::<Result<_, ReadError>>()?)
        }
        other => other.to_string().into(),
    })
}

fn to_read_error(text: &str, error: &Error) -> ReadError {
    // An unclosed entry swallows the following ones, so the parser fails far from the cause. Report
    // the line where the entry begins instead.
    let before = text.get(..error.ptr.unwrap_or(0)).unwrap_or_default();
    let begins_entry = |line: &str| line.trim_start().starts_with("{:") && line.contains(":type ");
    let mut later = before.lines().skip(1);
    if error.code == Code::UnexpectedEOF || later.any(begins_entry) {
        return ReadError::at(
            1,
            "malformed EDN: a bracket or a string that begins here is never closed, or a key has \
             no value",
        );
    }
    let cause = match error.code {
        Code::UnmatchedDelimiter(bracket) => format!("{bracket} closes nothing"),
        Code::HashMapDuplicateKey => "a map has the same key twice".to_owned(),
        Code::SetDuplicateKey => "a set has the same element twice".to_owned(),
        Code::InvalidEscape => {
            r#"a string has an escape other than \t, \r, \n, \\ or \""#.to_owned()
        }
        Code::InvalidChar => "a character literal is invalid".to_owned(),
        Code::InvalidKeyword => "a keyword is invalid".to_owned(),
        Code::InvalidTag => "a tag is invalid".to_owned(),
        _ => "a number is invalid, or does not fit into 64 bits".to_owned(),
    };
    ReadError::at(
        error.line.unwrap_or(1).max(1),
        format!("malformed EDN: {cause}"),
    )
}
