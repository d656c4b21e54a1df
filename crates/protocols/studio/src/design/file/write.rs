//! Writing a design in its one canonical form.

use faultline_runtime::{Value, Values};
use faultline_sim::Span;

use super::{Comments, NO_KEY};
use crate::design::Design;

impl Design {
    /// The design's file. A setting at its default is left out, unless it has a comment.
    pub fn to_toml(&self) -> String {
        let mut out = Writer {
            text: String::new(),
            comments: &self.comments,
        };
        out.field("format", &self.format().to_string());
        out.string("title", &self.title);
        if !self.note.is_empty() || self.comments.contains_key("note") {
            out.string("note", &self.note);
        }
        out.settings(&self.site);
        for part in &self.parts {
            out.table("[[part]]", &part.comments);
            out.string("name", &part.name);
            out.string("kind", part.kind.name());
            out.settings(&part.settings);
        }
        for connection in &self.connections {
            out.table("[[connection]]", &connection.comments);
            out.string("from", &self.parts[connection.from].name);
            out.string("to", &self.parts[connection.to].name);
            out.settings(&connection.settings);
        }
        if let Some(last) = self.comments.get(NO_KEY) {
            out.text.extend(["\n", &last.above]);
        }
        out.text
    }
}

/// Formats a time as people write it: "100ms", although "0.1s" is shorter.
fn format_time(span: Span) -> String {
    match span.as_nanos() / 1_000_000 {
        millis @ 1..1_000 if span == Span::from_millis(millis) => format!("{millis}ms"),
        _ => span.to_string(),
    }
}

struct Writer<'a> {
    text: String,
    /// The comments of the table that is being written.
    comments: &'a Comments,
}

impl<'a> Writer<'a> {
    fn table(&mut self, header: &str, comments: &'a Comments) {
        self.comments = comments;
        self.text.push('\n');
        self.line(NO_KEY, header);
    }

    fn settings(&mut self, values: &Values) {
        for (spec, value) in values.iter() {
            if value == spec.kind.default_value() && !self.comments.contains_key(spec.name) {
                continue;
            }
            match value {
                Value::Choice(name) => self.string(spec.name, name),
                Value::Span(span) => self.string(spec.name, &format_time(span)),
                Value::Int(_) | Value::Float(_) => self.field(spec.name, &value.to_string()),
                Value::Bool(switch) => self.field(spec.name, &switch.to_string()),
            }
        }
    }

    /// Writes a string field. A valid design has no control characters, so only backslashes and
    /// quotes need escaping.
    fn string(&mut self, key: &str, text: &str) {
        let escaped = text.replace('\\', "\\\\").replace('"', "\\\"");
        self.field(key, &format!("\"{escaped}\""));
    }

    fn field(&mut self, key: &str, value: &str) {
        self.line(key, &format!("{key} = {value}"));
    }

    fn line(&mut self, key: &str, line: &str) {
        match self.comments.get(key) {
            Some(comment) => {
                self.text
                    .extend([comment.above.as_str(), line, &comment.beside, "\n"])
            }
            None => self.text.extend([line, "\n"]),
        }
    }
}
