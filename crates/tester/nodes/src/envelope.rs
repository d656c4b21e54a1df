//! Reads and writes a message's envelope: the line of JSON with its `src`, `dest` and `body`.

use std::collections::BTreeMap;
use std::sync::Arc;

use faultline_runtime::text::{listed, shortened};
use faultline_sim::NodeId;
use serde_json::Value;
use serde_json::value::RawValue;

use crate::{Mistake, MistakeKind};

const MESSAGE_FORMAT_HINT: &str =
    r#"A message looks like {"src": "n1", "dest": "c1", "body": {"type": "echo_ok"}}."#;

type Fields<'a> = BTreeMap<String, &'a RawValue>;

pub fn write(id: usize, src: &str, dest: &str, body: &str) -> String {
    let (src, dest) = (Value::from(src), Value::from(dest));
    format!("{{\"id\":{id},\"src\":{src},\"dest\":{dest},\"body\":{body}}}\n")
}

/// The `src`, `dest` and body of a line that the node `name` wrote. `names` lists the servers
/// first.
pub fn read<'a>(
    line: &'a str,
    name: &str,
    names: &[String],
    servers: usize,
) -> Result<(NodeId, NodeId, &'a str), Mistake> {
    let bad_output = |problem: &str, advice: &str| {
        Mistake::new(MistakeKind::BadOutput, format!("{name} {problem}."), advice).quoting(line)
    };
    let fields: Fields = serde_json::from_str(line).map_err(|error| {
        let problem = "wrote a line to stdout that is not a JSON message";
        bad_output(problem, advice_on_syntax(line, &error))
    })?;
    let text = |field: &str| {
        let text = fields
            .get(field)
            .and_then(|raw| serde_json::from_str::<String>(raw.get()).ok());
        text.ok_or_else(|| {
            let advice = format!("{MESSAGE_FORMAT_HINT} Write anything else to stderr.");
            bad_output(
                &format!("wrote JSON to stdout with no node's name in \"{field}\""),
                &advice,
            )
        })
    };
    let (src, dest) = (text("src")?, text("dest")?);
    let find = |name: &str| Some(NodeId(names.iter().position(|known| known == name)? as u32));
    let Some(from) = find(&src) else {
        let problem = format!("sent a message whose \"src\" is {:?}", shortened(&src, 40));
        return Err(bad_output(
            &problem,
            "Use the node_id from the init message, and send nothing before that arrives.",
        ));
    };
    let Some(to) = find(&dest) else {
        let problem = format!(
            "sent a message to {:?}, which does not exist",
            shortened(&dest, 40)
        );
        let advice = format!(
            "It can send to {}, to a client that has called it, or to the services lin-kv, seq-kv, lww-kv and lin-tso.",
            listed(&names[..servers], "or")
        );
        return Err(bad_output(&problem, &advice));
    };
    match fields.get("body").map(|body| body.get()) {
        Some(body) if body.starts_with('{') => match stray_field(&fields) {
            None => Ok((from, to, body)),
            Some((problem, advice)) => Err(bad_output(&problem, advice)),
        },
        _ => Err(bad_output(
            "sent a message whose \"body\" is not a JSON object",
            MESSAGE_FORMAT_HINT,
        )),
    }
}

/// Describes a field outside the body that Maelstrom's network would reject, with advice.
fn stray_field(fields: &Fields) -> Option<(String, &'static str)> {
    let is_integer = |value: &RawValue| {
        let mut digits = value.get().trim_start_matches('-').bytes();
        digits.all(|byte| byte.is_ascii_digit())
    };
    fields.iter().find_map(|(name, value)| match name.as_str() {
        "src" | "dest" | "body" => None,
        "id" if is_integer(value) => None,
        "id" => Some((
            "sent a message whose \"id\" is not a whole number".into(),
            "Maelstrom rejects such a message too. Leave \"id\" out, because the network sets it.",
        )),
        _ => Some((
            format!("sent a message with {:?} outside its body", shortened(name, 40)),
            "Maelstrom rejects such a message too. Put every field but \"src\" and \"dest\" in \"body\".",
        )),
    })
}

fn advice_on_syntax(line: &str, error: &serde_json::Error) -> &'static str {
    if line.starts_with("{'") {
        "It looks like a Python dict. Encode it with json.dumps."
    } else if line.starts_with('{') && error.is_eof() {
        "Each message must be on a single line, so turn off pretty-printing."
    } else if line.starts_with('{') && line.matches("\"dest\"").count() > 1 {
        "Two messages ran together. End each with a newline, and hold a lock while writing both."
    } else {
        "Stdout is only for messages, one per line. Write debug output to stderr."
    }
}

/// A body with its long fields cut short. The simulator only shows what nodes send each other, and
/// a node that gossips its whole state would otherwise fill the memory. The receiver still gets the
/// whole body.
pub fn abridged(body: &Arc<str>) -> Arc<str> {
    const UNABRIDGED_BYTES_MAX: usize = 300;
    const FIELDS_MAX: usize = 10;
    const FIELD_MAX: usize = 80;
    if body.len() <= UNABRIDGED_BYTES_MAX {
        return Arc::clone(body);
    }
    let mut fields: Fields = serde_json::from_str(body).unwrap_or_default();
    let kind = fields.remove_entry("type");
    let field = |(name, value): (String, &RawValue)| {
        let name = Value::from(shortened(&name, FIELD_MAX));
        match value.get() {
            short if short.len() <= FIELD_MAX => format!("{name}:{short}"),
            long => format!("{name}:{}", Value::from(shortened(long, FIELD_MAX))),
        }
    };
    let abridged_fields: Vec<String> = kind
        .into_iter()
        .chain(fields)
        .take(FIELDS_MAX)
        .map(field)
        .collect();
    format!("{{{}}}", abridged_fields.join(",")).into()
}

/// A body's `type`; empty if it has none.
pub fn kind(body: &str) -> String {
    let fields: Fields = serde_json::from_str(body).unwrap_or_default();
    let kind = fields
        .get("type")
        .and_then(|raw| serde_json::from_str::<String>(raw.get()).ok());
    shortened(&kind.unwrap_or_default(), 40)
}
