//! Translating an author's commands to other settings, by playing both runs side by side.

use faultline_run::TimedCommand;
use faultline_systems::commands::Names;

use super::cluster::{Cluster, LEADER, join_argument, verb};
use super::pane_run::PaneRun;
use super::partition::Partition;

/// Each of the author's commands under the settings of `target`; none where it has no counterpart.
pub(super) fn translate(source: &PaneRun, target: &PaneRun) -> Vec<Option<TimedCommand>> {
    if source.commands.is_empty() || source.has_settings_of(target) {
        return source.commands.iter().cloned().map(Some).collect();
    }
    let (mut old, mut new) = (Cluster::start(source), Cluster::start(target));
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
            // It is for a node of another pane, or for one that joins later.
            return Some(command.clone());
        }
        new.apply(command.at, &text?)
    });
    translated.collect()
}

pub(super) fn names_message(text: &str) -> bool {
    matches!(
        verb(text),
        "drop" | "duplicate" | "delay" | "hold" | "deliver"
    )
}

/// A node of the authored run, and the one that plays its part.
#[derive(Clone, Copy)]
struct Pair {
    old: usize,
    new: usize,
    /// It was named as the leader, so later commands mean the same node even once it is deposed.
    has_led: bool,
}

#[derive(Default)]
struct Roles {
    pairs: Vec<Pair>,
    /// The latest partition in the authored run, and in the new one.
    partitions: Option<(Partition, Partition)>,
}

impl Roles {
    fn translate(&mut self, text: &str, old: &Cluster, new: &Cluster) -> Option<String> {
        if old.joining(text).is_some() {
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
        // These replace an earlier fault, so they belong to the node that has it.
        let may_repair = matches!(verb(text), "slow" | "clock" | "offset");
        old.rename(text, &mut |node| {
            let counterpart = self.counterpart(node, may_repair, old, new)?;
            new.names.get(counterpart).cloned()
        })
    }

    fn pair(&mut self, old: usize, new: usize, has_led: bool) {
        self.pairs.retain(|pair| pair.old != old && pair.new != new);
        self.pairs.push(Pair { old, new, has_led });
    }

    fn counterpart(
        &mut self,
        node: usize,
        may_repair: bool,
        old: &Cluster,
        new: &Cluster,
    ) -> Option<usize> {
        let leads = old.leader == Some(node);
        // During an election in either run, no node has the leader's role.
        let leader = old.leader.and(new.leader);
        let paired = self.pairs.iter().find(|pair| pair.old == node).copied();
        let counterpart = match (paired, leader) {
            (Some(pair), _) if may_repair || pair.has_led || !old.is_up(node) => {
                return Some(pair.new);
            }
            (_, Some(leader)) if leads => leader,
            (Some(pair), _) if Some(pair.new) != leader => pair.new,
            _ => self.free_peer(node, leader, old, new)?,
        };
        self.pair(node, counterpart, leads);
        Some(counterpart)
    }

    /// The most similar node that has no part yet and does not lead.
    fn free_peer(
        &self,
        node: usize,
        leader: Option<usize>,
        old: &Cluster,
        new: &Cluster,
    ) -> Option<usize> {
        let namesake = new.namesake(old, node);
        // In a small cluster, a node that has recovered can take a second part.
        let is_taken = |peer| self.pairs.iter().any(|pair| pair.new == peer);
        let has_recovered = |peer: usize| {
            let life = new
                .lab
                .kernel()
                .ids()
                .nth(peer)
                .map(|id| new.lab.kernel().life(id));
            new.is_up(peer) && life > Some(0)
        };
        let changes_side = |peer| {
            let partitions = self.partitions.as_ref();
            partitions.is_some_and(|(old, new)| old.sides.get(node) != new.sides.get(peer))
        };
        (new.peers(old, node).rev())
            .filter(|&peer| Some(peer) != leader && (!is_taken(peer) || has_recovered(peer)))
            .min_by_key(|&peer| (is_taken(peer), changes_side(peer), Some(peer) != namesake))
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
        let pairs: Vec<_> = self
            .pairs
            .iter()
            .rev()
            .map(|pair| (pair.old, pair.new))
            .collect();
        let scaled = partition.by_share(old, new, &pairs);
        let text = if scaled == partition && old.names == new.names {
            text.to_owned()
        } else {
            scaled.write(new)?
        };
        self.partitions = Some((partition, scaled));
        Some(text)
    }

    /// Names the message of the same kind that is in flight between the same roles.
    fn message(&mut self, text: &str, old: &Cluster, new: &Cluster) -> Option<String> {
        let id = text.split(' ').nth(1)?;
        let is_known = old.is_simulated && new.is_simulated;
        let Some(original) = old.lab.message(id).filter(|_| is_known) else {
            return Some(text.to_owned());
        };
        let from = self.counterpart(old.find(&original.from)?, false, old, new)?;
        let to = self.counterpart(old.find(&original.to)?, false, old, new)?;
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
