//! Exports the trace, one JSON object per line.

use std::borrow::Cow;

use faultline_sim::Time;
use faultline_systems::LogEntry;
use faultline_view::Label;
use serde::{Serialize, Serializer};

use crate::Session;
use crate::exports::replay::Replay;
use crate::exports::{ExportError, Progress, write_json_line};

/// A trace being written.
pub(crate) struct Lines(Replay);

impl Lines {
    pub(crate) fn of(session: &Session, pane: usize) -> Result<Self, ExportError> {
        Ok(Self(Replay::of(session, pane)?))
    }

    pub(crate) fn step(
        &mut self,
        max_events: u64,
        out: &mut String,
    ) -> Result<Progress, ExportError> {
        self.0.step(max_events, &mut |entry| {
            write_json_line(&Line::from(entry), out);
            Ok(())
        })
    }
}

/// One trace entry. Times are in nanoseconds. Absent fields are null, except for `arrives`, which
/// only messages in flight have.
#[derive(Serialize)]
struct Line<'a> {
    id: u64,
    cause: Option<u64>,
    at: Time,
    node: Option<&'a str>,
    kind: &'static str,
    message: Option<&'a str>,
    peer: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    arrives: Option<Time>,
    label: &'a str,
    #[serde(serialize_with = "as_object")]
    fields: &'a [(Label, Label)],
}

impl<'a> From<&'a LogEntry> for Line<'a> {
    fn from(entry: &'a LogEntry) -> Self {
        Self {
            id: entry.id,
            cause: entry.cause,
            at: entry.at,
            node: entry.node.as_deref(),
            kind: entry.kind,
            message: entry.message.as_deref(),
            peer: entry.peer.as_deref(),
            arrives: entry.arrives,
            label: &entry.label,
            fields: &entry.fields,
        }
    }
}

/// JSON readers keep only one of two members with the same name, so the second becomes `key_2`.
fn as_object<S: Serializer>(fields: &&[(Label, Label)], serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_map(fields.iter().enumerate().map(|(index, (name, value))| {
        let same = fields[..index].iter().filter(|(other, _)| other == name);
        let name = match same.count() {
            0 => Cow::Borrowed(&**name),
            before => format!("{name}_{}", before + 1).into(),
        };
        (name, &**value)
    }))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fields_are_an_object_and_none_is_lost() {
        let entry = LogEntry {
            id: 7,
            cause: Some(3),
            at: Time::from_millis(1),
            node: Some("A".into()),
            kind: "sent",
            message: Some("A.1".into()),
            peer: Some("B".into()),
            arrives: Some(Time(1_500_001)),
            label: "Put".into(),
            fields: vec![
                ("key".into(), "say \"hi\"\n".into()),
                ("value".into(), "1".into()),
                ("key".into(), "other".into()),
            ],
        };
        let mut out = String::new();
        super::write_json_line(&Line::from(&entry), &mut out);
        assert_eq!(
            out,
            "{\"id\":7,\"cause\":3,\"at\":1000000,\"node\":\"A\",\"kind\":\"sent\",\
             \"message\":\"A.1\",\"peer\":\"B\",\"arrives\":1500001,\"label\":\"Put\",\
             \"fields\":{\"key\":\"say \\\"hi\\\"\\n\",\"value\":\"1\",\"key_2\":\"other\"}}\n"
        );
    }
}
