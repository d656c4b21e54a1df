//! Reading the bodies of messages, whose fields the program chose.

use std::collections::BTreeMap;

use faultline_runtime::text::shortened;
use serde_json::value::RawValue;

/// The fields that belong to the protocol rather than to the program.
pub const RESERVED: [&str; 3] = ["type", "msg_id", "in_reply_to"];

/// A body's fields as they were written, so that a huge integer keeps its digits.
pub struct Body<'a>(BTreeMap<String, &'a RawValue>);

impl<'a> Body<'a> {
    pub fn new(json: &'a str) -> Self {
        Self(serde_json::from_str(json).unwrap_or_default())
    }

    /// A field as JSON.
    pub fn get(&self, name: &str) -> Option<&'a str> {
        self.0.get(name).map(|value| value.get())
    }

    /// A field without its quotation marks; empty if it is missing.
    pub fn text(&self, name: &str) -> &'a str {
        self.get(name).unwrap_or_default().trim_matches('"')
    }

    /// A few words for an arrow, such as "cas total 5 → 7".
    pub fn label(&self) -> String {
        let kind = self.text("type");
        let key = self.text("key");
        let rest = match (kind, self.get("from").zip(self.get("to"))) {
            ("error", _) => self.text("code").into(),
            ("cas", Some((from, to))) => format!("{key} {from} → {to}"),
            _ => {
                let program_fields = self
                    .0
                    .keys()
                    .filter(|name| !RESERVED.contains(&name.as_str()));
                let values: Vec<&str> = program_fields.map(|name| self.text(name)).collect();
                values.join(" ")
            }
        };
        let kind = shortened(if kind.is_empty() { "message" } else { kind }, 26);
        match rest.len() {
            1..=26 => format!("{kind} {rest}"),
            _ => kind,
        }
    }
}
