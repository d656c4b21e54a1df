//! Taking a run apart into its panes, and putting their commands together again.

use faultline_run::{Panes, Run, RunError, TimedCommand, with_overrides};
use faultline_systems::{ParamSpec, SystemInfo, Value, Values};

/// One pane as a run of its own.
#[derive(Clone)]
pub(super) struct PaneRun {
    pub system: &'static SystemInfo,
    pub id: String,
    pub seed: u64,
    pub values: Values,
    pub has_program: bool,
    pub commands: Vec<TimedCommand>,
}

impl PartialEq for PaneRun {
    fn eq(&self, other: &Self) -> bool {
        self.has_settings_of(other) && self.commands == other.commands
    }
}

impl PaneRun {
    pub fn all(system: &'static SystemInfo, run: &Run) -> Result<Vec<Self>, RunError> {
        let mut panes = Vec::new();
        for index in 0..run.panes.len().max(1) {
            let pane = run.panes.get(index).cloned().unwrap_or_default();
            let commands = (run.commands.iter())
                .filter(|command| command.panes.contain(index))
                .map(|command| TimedCommand::new(command.at, &command.text));
            panes.push(Self {
                system,
                id: pane.id,
                seed: run.seed,
                values: system.values(&with_overrides(&run.params, &pane.set))?,
                has_program: !run.code.is_empty() || system.protocol.is_some(),
                commands: commands.collect(),
            });
        }
        Ok(panes)
    }

    pub fn has_settings_of(&self, other: &Self) -> bool {
        self.seed == other.seed && self.values == other.values
    }

    /// How many settings the user must have changed to get from this run to another.
    pub fn distance_to(&self, other: &Self) -> usize {
        let values = other.values.iter();
        let changed = values.filter(|(spec, value)| self.value_in(spec, other) != Some(*value));
        changed.count() + usize::from(self.seed != other.seed)
    }

    /// The parameters that hold a node's number.
    pub fn node_params(&self) -> Vec<(&'static ParamSpec, i64)> {
        let numbers = self.values.iter().filter_map(|(spec, value)| match value {
            Value::Int(node) if names_node(spec) => Some((spec, node)),
            _ => None,
        });
        numbers.collect()
    }

    /// This run's value of a parameter, with a node number capped at the cluster size of `other`.
    pub fn value_in(&self, spec: &ParamSpec, other: &Self) -> Option<Value> {
        match (self.values.get(spec.name)?, other.values.get("nodes")) {
            (Value::Int(node), Some(Value::Int(nodes))) if names_node(spec) => {
                Some(Value::Int(node.min(nodes)))
            }
            (value, _) => Some(value),
        }
    }
}

fn names_node(spec: &ParamSpec) -> bool {
    spec.name.ends_with("_node")
}

/// Merges the panes' commands into one timeline that keeps each pane's order. A command that all
/// panes have is listed once.
pub(super) fn merge(panes: &[PaneRun]) -> Vec<TimedCommand> {
    let mut queues: Vec<&[TimedCommand]> = panes.iter().map(|pane| &pane.commands[..]).collect();
    let mut merged = Vec::new();
    loop {
        let is_shared = |command| queues.iter().all(|queue| queue.contains(command));
        let heads = (0..queues.len()).filter_map(|pane| Some((pane, queues[pane].first()?)));
        let Some((pane, next)) = heads.min_by_key(|&(_, head)| (head.at, is_shared(head))) else {
            return merged;
        };
        let mut next = next.clone();
        if queues.iter().any(|queue| queue.first() != Some(&next)) {
            next.panes = Panes::Only(pane);
        }
        for pane in (0..panes.len()).filter(|pane| next.panes.contain(*pane)) {
            queues[pane] = &queues[pane][1..];
        }
        merged.push(next);
    }
}
