//! The contents of each node's `node.state` and `node.disk`, as the fields of a table.

use faultline_runtime::Scene;
use faultline_runtime::code::{Datum, Entries};
use faultline_runtime::text::{listed, pluralise, shortened};
use faultline_sim::NodeId;

use super::super::OwnNodes;
use super::payload;
use crate::caption::seconds;
use crate::host::message::{Body, displayed, readable, unambiguous};
use crate::host::process::{Node, Timer};
use crate::host::settings::Cables;
use crate::host::workload::{Workload, register};

/// The most entries that are read from a node's state, or from its disk.
const FIELDS_MAX: usize = 12;
/// A longer list or dictionary is only counted.
const ITEMS_MAX: usize = 10;

/// Where a field comes from.
#[derive(Clone, Copy, PartialEq)]
pub enum Source {
    /// The broadcast values that a node has, wherever it keeps them.
    Values,
    Disk,
    Memory,
    Timer,
    Network,
}

impl Source {
    pub const fn heading(self) -> &'static str {
        match self {
            Self::Disk => "on disk",
            Self::Memory => "in memory",
            Self::Values => "dashed: missing",
            Self::Timer => "timers",
            Self::Network => "messages",
        }
    }
}

pub struct Field {
    pub name: String,
    pub source: Source,
    /// For each node, its value in full and abridged; none where it has no such field.
    pub cells: Vec<Option<[String; 2]>>,
}

/// The fields of all nodes, the most informative first.
pub fn fields(run: &Scene<OwnNodes>, has_values: bool) -> Vec<Field> {
    let settings = run.config();
    let activity = &run.system.activity;
    let field = |name: &str, source, cell: &dyn Fn(NodeId) -> Option<[String; 2]>| Field {
        name: name.into(),
        source,
        cells: run.config().servers().map(cell).collect(),
    };
    let mut fields = Vec::new();
    if has_values {
        fields.push(field("values", Source::Values, &|_| None));
    }
    for source in [Source::Disk, Source::Memory] {
        for id in run.config().servers() {
            match (source, run.node(id)) {
                (Source::Disk, _) => add(&mut fields, run, id, source, &run.disk(id).entries),
                (_, Node::Server(server)) if !run.is_down(id) => {
                    add(&mut fields, run, id, source, &server.handlers.state);
                }
                _ => {}
            }
        }
    }
    // Hide a variable named `seen`, the usual name for a node's set of broadcast values, because
    // the field `values` already shows them.
    fields.retain(|field| !has_values || field.name != "seen");
    if activity.has_timers {
        fields.push(field("next timer", Source::Timer, &|id| timer(run, id)));
    }
    let is_simple = settings.workload == Workload::Echo;
    if settings.nodes <= 2 || settings.cables == Cables::All && (is_simple || settings.nodes == 3) {
        let latest = || activity.messages.iter().rev().map(|(_, recent)| recent);
        fields.push(field("last received", Source::Network, &|id| {
            let recent = latest().find(|recent| recent.to == id && recent.arrived.is_some())?;
            Some(message(&recent.body, "from", &run.name(recent.from)))
        }));
        fields.push(field("last sent", Source::Network, &|id| {
            let recent = latest().find(|recent| recent.from == id)?;
            Some(message(&recent.body, "to", &run.name(recent.to)))
        }));
    }
    fields
}

fn add(
    fields: &mut Vec<Field>,
    run: &Scene<OwnNodes>,
    id: NodeId,
    source: Source,
    entries: &Entries,
) {
    for (key, value) in entries.iter().take(FIELDS_MAX) {
        let name = match (key, run.config().workload) {
            (Datum::Int(key @ 0..=1), Workload::LinKv) => register::letter(*key).into(),
            _ => shortened(&displayed(key), 14),
        };
        let is_match = |field: &Field| field.source == source && field.name == name;
        let index = fields.iter().position(is_match).unwrap_or(fields.len());
        if index == fields.len() {
            let cells = vec![None; run.config().nodes as usize];
            fields.push(Field {
                name,
                source,
                cells,
            });
        }
        fields[index].cells[id.index()] = Some(wordings(&readable(value)));
    }
}

fn wordings(value: &Datum) -> [String; 2] {
    let is_flat = |item: &Datum| !matches!(item, Datum::List(_) | Datum::Dict(_));
    let (count, items): (_, Option<Vec<String>>) = match value {
        Datum::None => return ["None".into(), "None".into()],
        Datum::List(items) => (
            pluralise(items.len(), "item"),
            (items.len() <= ITEMS_MAX && items.iter().all(is_flat))
                .then(|| items.iter().map(unambiguous).collect()),
        ),
        Datum::Dict(entries) => {
            let entry = |(key, value): &(Datum, Datum)| {
                format!("{}: {}", unambiguous(key), unambiguous(value))
            };
            let is_short =
                entries.len() <= ITEMS_MAX && entries.iter().all(|pair| is_flat(&pair.1));
            let mut items: Option<Vec<_>> = is_short.then(|| entries.iter().map(entry).collect());
            // Sort the entries, so that they can be compared between nodes.
            items.iter_mut().for_each(|items| items.sort());
            (pluralise(entries.len(), "key"), items)
        }
        other => return [40, 10].map(|chars| shortened(&displayed(other), chars)),
    };
    let full = match (value, items) {
        (_, None) => count.clone(),
        (Datum::List(_), Some(items)) => format!("[{}]", items.join(", ")),
        (_, Some(items)) => format!("{{{}}}", items.join(", ")),
    };
    [shortened(&full, 80), count]
}

fn timer(run: &Scene<OwnNodes>, id: NodeId) -> Option<[String; 2]> {
    let timers = run.pending_timers().filter(|pending| pending.node == id);
    let next = timers.min_by_key(|pending| pending.due)?;
    let Timer::Own { name } = next.timer else {
        return None;
    };
    let left = seconds(next.due.since(run.now()));
    Some([format!("{} in {left}", shortened(name, 14)), left])
}

fn message(body: &Body, direction: &str, other: &str) -> [String; 2] {
    let kind = shortened(body.kind(), 12);
    let full = match payload(body) {
        Some((_, value)) => format!("{kind} ({}) {direction} {other}", shortened(&value, 16)),
        None => format!("{kind} {direction} {other}"),
    };
    [full, kind]
}

/// Describes one node's row of the table in a sentence.
pub fn describe(fields: &[Field], node: usize) -> Option<String> {
    let clauses = fields.iter().filter_map(|field| {
        let [value, _] = field.cells[node].as_ref()?;
        let name = &field.name;
        Some(match field.source {
            Source::Timer => format!("will fire its timer {value}"),
            Source::Network => format!("{name} {value}"),
            source => format!("has {name} = {value} {}", source.heading()),
        })
    });
    let clauses = listed(clauses, "and");
    (!clauses.is_empty()).then(|| format!("Node n{} {clauses}.", node + 1))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn text(text: &str) -> Datum {
        Datum::Text(text.into())
    }

    #[test]
    fn values_that_differ_in_python_differ_on_the_stage() {
        let pair = Datum::List(vec![text("n2"), Datum::Int(7)]);
        let keys = [Datum::Int(1), text("1"), pair, text("n2, 7"), Datum::None];
        let dict = Datum::Dict(keys.map(|key| (key, text("sent"))).into());
        assert_eq!(
            wordings(&dict)[0],
            r#"{"1": sent, "n2, 7": sent, (n2, 7): sent, 1: sent, None: sent}"#
        );
        assert!(dict.to_string().contains(r#", ("n2", 7): "sent", "#));
        let list = Datum::List(vec![text("n1"), text("None"), text(""), text("2.5")]);
        assert_eq!(wordings(&list)[0], r#"[n1, "None", "", "2.5"]"#);
        assert_eq!(wordings(&text("7"))[0], r#""7""#);
        assert_eq!(wordings(&text("n1: ready"))[0], "n1: ready");
    }
}
