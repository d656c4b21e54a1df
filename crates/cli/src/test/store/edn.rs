//! Writing EDN, the notation of Jepsen's files.

use std::fmt::{self, Display, Formatter};

use faultline_systems::code::Datum;
use faultline_systems::stdio::json;

/// A map that fits within this many columns stays on one line.
const WIDTH: usize = 88;

#[derive(Clone)]
pub enum Edn {
    /// A value that is already written out.
    Atom(String),
    Vector(Vec<Self>),
    Map(Vec<(Self, Self)>),
}

impl Edn {
    pub fn atom(value: impl ToString) -> Self {
        Self::Atom(value.to_string())
    }

    pub fn nil() -> Self {
        Self::atom("nil")
    }

    /// A string, written with JSON's escapes, which are valid in Clojure too.
    pub fn string(text: &str) -> Self {
        Self::atom(serde_json::Value::from(text))
    }

    /// A keyword, or a string if the name is not fit for one.
    pub fn keyword(name: &str) -> Self {
        let is_plain = name.starts_with(|c: char| c.is_ascii_alphabetic())
            && name
                .chars()
                .all(|c| c.is_ascii_alphanumeric() || "-_?".contains(c));
        if is_plain {
            Self::Atom(format!(":{name}"))
        } else {
            Self::string(name)
        }
    }

    /// A map with keywords as keys.
    pub fn record<'a>(fields: impl IntoIterator<Item = (&'a str, Self)>) -> Self {
        Self::Map(
            fields
                .into_iter()
                .map(|(name, value)| (Self::keyword(name), value))
                .collect(),
        )
    }

    /// Formats the value as if it started at `column`, with a line for each entry of a long map.
    pub fn pretty(&self, column: usize) -> String {
        let flat = self.to_string();
        match self {
            Self::Map(entries) if column + flat.len() > WIDTH => {
                let entry = |(key, value): &(Self, Self)| {
                    let key = key.to_string();
                    format!("{key} {}", value.pretty(column + key.len() + 2))
                };
                let lines: Vec<String> = entries.iter().map(entry).collect();
                format!("{{{}}}", lines.join(&format!(",\n {:column$}", "")))
            }
            _ => flat,
        }
    }
}

impl From<&Datum> for Edn {
    fn from(datum: &Datum) -> Self {
        let entry = |(key, value): &(Datum, Datum)| match key {
            Datum::Text(name) => (Self::keyword(name), value.into()),
            _ => (key.into(), value.into()),
        };
        match datum {
            Datum::None => Self::nil(),
            Datum::List(items) => Self::Vector(items.iter().map(Self::from).collect()),
            Datum::Dict(entries) => Self::Map(entries.iter().map(entry).collect()),
            _ => Self::atom(json::value(datum)),
        }
    }
}

impl Display for Edn {
    fn fmt(&self, f: &mut Formatter) -> fmt::Result {
        match self {
            Self::Atom(text) => f.write_str(text),
            Self::Vector(items) => {
                f.write_str("[")?;
                for (index, item) in items.iter().enumerate() {
                    f.write_str(if index > 0 { " " } else { "" })?;
                    item.fmt(f)?;
                }
                f.write_str("]")
            }
            Self::Map(entries) => {
                f.write_str("{")?;
                for (index, (key, value)) in entries.iter().enumerate() {
                    write!(f, "{}{key} {value}", if index > 0 { ", " } else { "" })?;
                }
                f.write_str("}")
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn whatever_a_node_sends_stays_one_value() {
        let body = r#"{"a} b":"\"\n","id":[null,true,1.5,123456789012345678901234567890]}"#;
        assert_eq!(
            Edn::from(&Datum::Dict(json::read(body).unwrap())).to_string(),
            r#"{"a} b" "\"\n", :id [nil true 1.5 123456789012345678901234567890]}"#
        );
    }
}
