//! Translating an author's commands to other settings, by playing both runs side by side.

use faultline_run::TimedCommand;
use faultline_systems::Value;
use faultline_systems::commands::{FaultVerb, Names, Words};

use super::cluster::{Cluster, LEADER, join_argument};
use super::pane_run::PaneRun;
use super::partition::Partition;

/// Each of the author's commands under the settings of `target`; none where it has no counterpart.
pub(super) fn translate(source: &PaneRun, target: &PaneRun) -> Vec<Option<TimedCommand>> {
    if source.commands.is_empty() || source.has_settings_of(target) {
        return source.commands.iter().cloned().map(Some).collect();
    }
    let mut old = Cluster::start(source);
    let mut new = Cluster::start(target);
    let needs_state = source
        .system
        .metrics
        .iter()
        .any(|metric| metric.name == LEADER)
        || (source.commands.iter())
            .any(|command| names_message(&command.text) || join_argument(&command.text).is_some());
    old.is_simulated = needs_state && !source.has_program && !target.has_program;
    new.is_simulated = old.is_simulated;
    let mut roles = Roles::default();
    let translated = source.commands.iter().map(|command| {
        old.advance(command.at);
        new.advance(command.at);
        let text = roles.translate(&command.text, &old, &new);
        if old.apply(command.at, &command.text).is_none() {
            // The authored pane itself refuses the command, because it names a node of another pane
            // or one that joins later. Keep it unchanged.
            return Some(command.clone());
        }
        if needs_randomness(command, source, target) {
            return None;
        }
        new.apply(command.at, &text?)
    });
    translated.collect()
}

/// Whether a command should be dropped because the user has turned off Raft's timeout randomness.
/// An author's forced timeout imitates one node timing out first by luck, which cannot happen once
/// all timeouts are equal. A timeout forced before any node could time out by itself is kept,
/// because it only sets up the scenario.
fn needs_randomness(command: &TimedCommand, source: &PaneRun, target: &PaneRun) -> bool {
    let has_fixed_timeouts =
        |pane: &PaneRun| pane.values.get("timeout_randomness") == Some(Value::Float(0.0));
    source.system.name == "raft"
        && command.words().verb() == "timeout"
        && has_fixed_timeouts(target)
        && !has_fixed_timeouts(source)
        && command.at > source.values.span("election_timeout").as_nanos()
}

pub(super) fn names_message(text: &str) -> bool {
    matches!(
        Words::split(text).fault_verb(),
        Some(
            FaultVerb::Drop
                | FaultVerb::Duplicate
                | FaultVerb::Delay
                | FaultVerb::Hold
                | FaultVerb::Deliver
        )
    )
}

fn is_recovery(text: &str) -> bool {
    matches!(
        Words::split(text).fault_verb(),
        Some(FaultVerb::Restart | FaultVerb::Resume)
    )
}

/// A node of the authored run, and the node that takes its role in the new run.
#[derive(Clone, Copy)]
struct Pair {
    old: usize,
    new: usize,
    /// A command named this node while it was the leader, so later commands mean the same node even
    /// once it is deposed.
    has_led: bool,
    /// A fault has struck it, and it has not been restarted or resumed since.
    has_fault: bool,
}

#[derive(Default)]
struct Roles {
    pairs: Vec<Pair>,
    /// The latest partition in the authored run, and in the new one.
    partitions: Option<(Partition, Partition)>,
}

impl Roles {
    fn translate(&mut self, text: &str, old: &Cluster, new: &Cluster) -> Option<String> {
        if old.added_node(text).is_some() {
            self.pair(old.names.len(), new.names.len(), false);
            return new.join_next(text);
        }
        if let Some(partition) = Partition::read(text, old) {
            return self.partition(text, partition, old, new);
        }
        if names_message(text) {
            return self.message(text, old, new);
        }
        if text.split([' ', ',', '|', '>']).any(|word| word == LEADER)
            && let Some((old_leader, new_leader)) = old.leader.zip(new.leader)
        {
            self.pair(old_leader, new_leader, true);
        }
        old.rename(text, &mut |node| {
            let counterpart = self.counterpart(node, text, old, new)?;
            new.names.get(counterpart).cloned()
        })
    }

    fn pair(&mut self, old: usize, new: usize, has_led: bool) {
        let has_fault = self.pair_of(new).is_some_and(|pair| pair.has_fault);
        self.pairs.retain(|pair| pair.old != old && pair.new != new);
        self.pairs.push(Pair {
            old,
            new,
            has_led,
            has_fault,
        });
    }

    fn pair_of(&self, new: usize) -> Option<&Pair> {
        self.pairs.iter().find(|pair| pair.new == new)
    }

    /// The node of the new run that takes the role of `node`, which the command `text` names.
    fn counterpart(
        &mut self,
        node: usize,
        text: &str,
        old: &Cluster,
        new: &Cluster,
    ) -> Option<usize> {
        let is_fault = TimedCommand::new(0, text).is_fault();
        // These commands override an earlier fault, so they must go to the node that has it.
        let may_repair = matches!(
            Words::split(text).fault_verb(),
            Some(FaultVerb::Slow | FaultVerb::Clock | FaultVerb::Offset)
        ) || !old.is_up(node);
        let paired = self.pairs.iter().find(|pair| pair.old == node).copied();
        let has_led = old.leader == Some(node) || paired.is_some_and(|pair| pair.has_led);
        // During an election in either run, no node has the leader's role.
        let leader = old.leader.and(new.leader);
        let counterpart = match (paired, leader) {
            (Some(pair), _) if may_repair || pair.has_led => pair.new,
            (None, _) if !old.is_up(node) => new
                .corresponding_node(old, node)
                .filter(|node| !new.is_up(*node))?,
            (_, Some(leader)) if has_led => leader,
            (Some(pair), _) if Some(pair.new) != leader => pair.new,
            _ => self.free_peer(node, is_fault && !is_recovery(text), old, new)?,
        };
        self.pair(node, counterpart, has_led);
        if is_fault {
            self.pairs.last_mut()?.has_fault = !is_recovery(text);
        }
        Some(counterpart)
    }

    /// The node most similar to `node` that is not the leader and is not paired yet. In a small
    /// cluster, a fault may instead go to a node that is already paired but is healthy.
    fn free_peer(
        &self,
        node: usize,
        is_fault: bool,
        old: &Cluster,
        new: &Cluster,
    ) -> Option<usize> {
        let corresponding_node = new.corresponding_node(old, node);
        let leader = old.leader.and(new.leader);
        let is_taken = |peer| self.pair_of(peer).is_some();
        let is_free = |peer| {
            self.pair_of(peer)
                .is_none_or(|pair| is_fault && !pair.has_fault && new.is_up(peer))
        };
        let changes_side = |peer| {
            let partitions = self.partitions.as_ref();
            partitions.is_some_and(|(old, new)| old.sides.get(node) != new.sides.get(peer))
        };
        (new.peers(old, node).rev())
            .filter(|&peer| Some(peer) != leader && is_free(peer))
            .min_by_key(|&peer| {
                (
                    is_taken(peer),
                    changes_side(peer),
                    Some(peer) != corresponding_node,
                )
            })
    }

    fn partition(
        &mut self,
        text: &str,
        partition: Partition,
        old: &Cluster,
        new: &Cluster,
    ) -> Option<String> {
        if let Some((old_leader, new_leader)) = old.leader.zip(new.leader) {
            self.pair(old_leader, new_leader, true);
        }
        // If the run is not simulated, roles are unknown, so only faulty nodes keep their pairs.
        // The rest go by position, which keeps a client with its server.
        let pairs: Vec<_> = (self.pairs.iter().rev())
            .filter(|pair| new.is_simulated || pair.has_fault)
            .map(|pair| (pair.old, pair.new))
            .collect();
        let scaled = partition.by_share(old, new, &pairs)?;
        let text = scaled.rewrite(text, new)?;
        self.partitions = Some((partition, scaled));
        Some(text)
    }

    /// Rewrites a command that names a message, so that it names the message of the same kind that
    /// is in flight between the corresponding nodes of the new run.
    fn message(&mut self, text: &str, old: &Cluster, new: &Cluster) -> Option<String> {
        let id = text.split(' ').nth(1)?;
        let is_known = old.is_simulated && new.is_simulated;
        let Some(original) = old.lab.message(id).filter(|_| is_known) else {
            return Some(text.to_owned());
        };
        let from = self.counterpart(old.find(&original.from)?, text, old, new)?;
        let to = self.counterpart(old.find(&original.to)?, text, old, new)?;
        let message = (new.lab.kernel().message_ids())
            .filter(|id| id.from.index() == from)
            .filter_map(|id| new.lab.message(&Names(&new.names).message(id)))
            .filter(|message| message.kind == original.kind && new.find(&message.to) == Some(to))
            .min_by_key(|message| {
                let gap = message.sent.as_nanos().abs_diff(original.sent.as_nanos());
                (gap, message.id != original.id)
            })?;
        Some(text.replacen(id, &message.id, 1))
    }
}
