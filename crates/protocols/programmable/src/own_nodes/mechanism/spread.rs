//! How far the values of the broadcast workload have spread.

use faultline_runtime::Scene;
use faultline_runtime::text::{listed, pluralise};
use faultline_sim::NodeId;
use faultline_view::Tone;
use faultline_view::display::Rect;
use faultline_view::mechanism::Pen;

use super::super::OwnNodes;
use super::super::knowledge::Knowledge;
use super::HIGHLIGHT;
use crate::caption::Caption;

/// No more values than this are shown.
const VALUES_MAX: usize = 12;

pub struct Spread {
    nodes: usize,
    /// One bit for each node that is up.
    up: u32,
    /// The most interesting first: the oldest that some node lacks, then the latest of the rest.
    values: Vec<Value>,
}

#[derive(Clone, Copy)]
pub struct Value {
    pub value: i64,
    /// Its index in the order of broadcasts.
    order: usize,
    /// One bit for each node that has it.
    holders: u32,
}

impl Value {
    pub fn has(&self, node: NodeId) -> bool {
        self.holders.checked_shr(node.0).unwrap_or(0) & 1 == 1
    }
}

impl Spread {
    pub fn of(run: &Scene<OwnNodes>) -> Self {
        let known = Knowledge::of(run);
        let nodes = run.config().nodes as usize;
        let value = |(order, sent)| {
            let holders = run.config().servers().filter(|id| known.has(*id, sent));
            Value {
                value: sent.value,
                order,
                holders: holders.fold(0, |bits, id| bits | 1 << id.0),
            }
        };
        let sent = run.system.replicas.broadcasts.iter().enumerate();
        let lacking = sent.clone().filter(|(_, sent)| !known.is_everywhere(sent));
        let latest = sent.rev().filter(|(_, sent)| known.is_everywhere(sent));
        let values = lacking.chain(latest).take(VALUES_MAX).map(value).collect();
        let up = run
            .config()
            .servers()
            .fold(0, |bits, id| bits | u32::from(!run.is_down(id)) << id.0);
        Self { nodes, up, values }
    }

    /// The value whose spread is highlighted, by tinting the nodes that have it.
    pub fn followed(&self) -> Option<Value> {
        self.values.first().copied()
    }

    /// A copy that highlights the value which the text beside the stage names, as in "value 7".
    /// `None` if the text names none, or names the one that is highlighted already.
    pub fn following_marked(&self, pen: &Pen) -> Option<Self> {
        let is_marked = |value: &Value| pen.is_marked(&format!("value {}", value.value));
        let index = self
            .values
            .iter()
            .position(is_marked)
            .filter(|index| *index > 0)?;
        let mut values = self.values.clone();
        values[..=index].rotate_right(1);
        Some(Self { values, ..*self })
    }

    pub fn caption(&self) -> Caption {
        let Some(Value { value, holders, .. }) = self.followed() else {
            let text = "No value has been broadcast yet.";
            return Caption::new(text.into(), text.into(), Tone::Ink);
        };
        // Crashed nodes are not tinted, so if only they have the value, the caption must not say
        // "shown in blue".
        if holders != 0 && holders & self.up == 0 {
            let full = format!("Value {value} has not reached any node that is still up.");
            return Caption::new(full, format!("No live node has value {value}."), HIGHLIGHT);
        }
        let reached = format!(
            "has reached {} of {}.",
            holders.count_ones(),
            pluralise(self.nodes, "node")
        );
        let full = format!("Value {value}, shown in blue, {reached}");
        Caption::new(full, format!("Value {value} {reached}"), HIGHLIGHT)
    }

    pub fn describe(&self) -> Vec<String> {
        let lacks = |node: u32| {
            let missing = self.values.iter().filter(|value| !value.has(NodeId(node)));
            let missing = listed(missing.map(|value| value.value), "and");
            (!missing.is_empty()).then(|| format!("Node n{} is missing {missing}.", node + 1))
        };
        (0..self.nodes as u32).filter_map(lacks).collect()
    }

    /// One box for each value, in rows of a given height: solid if the node has it.
    pub fn paint(&self, node: NodeId, cell: Rect, row: f32, centered: bool, pen: &mut Pen) {
        let widest = self
            .values
            .iter()
            .map(|value| value.value)
            .max()
            .unwrap_or(0);
        let digits = pen.small(Tone::Ink).bold().width(&widest.to_string());
        let pitch = (digits + 7.0).max(pen.unit * 1.6);
        let across = ((cell.width / pitch) as usize).max(1);
        let capacity = across * ((cell.height / row + 0.01) as usize).max(1);
        let mut visible = self.values[..capacity.min(self.values.len())].to_vec();
        visible.sort_by_key(|value| value.order);
        let left = if centered {
            cell.center().x - across.min(visible.len()) as f32 * pitch / 2.0 + 1.0
        } else {
            cell.x
        };
        let followed = self.followed().map(|value| value.order);
        let height = (row - 2.0).min(pen.unit * 1.45);
        for (index, value) in visible.iter().enumerate() {
            let x = left + (index % across) as f32 * pitch;
            let y = cell.y + (index / across) as f32 * row + (row - height) / 2.0;
            let tone = if !value.has(node) {
                Tone::Bad
            } else if followed == Some(value.order) {
                HIGHLIGHT
            } else {
                Tone::Muted
            };
            let rect = Rect::new(x, y, pitch - 2.0, height);
            pen.entry(rect, &[&value.value.to_string()], tone, value.has(node));
        }
    }
}
