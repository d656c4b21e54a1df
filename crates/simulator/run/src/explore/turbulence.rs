//! Random faults for a while, all of which are then repaired, so that liveness can be checked.

use std::ops::Range;

use faultline_runtime::Lab;
use faultline_runtime::commands::Names;
use faultline_sim::{Fault, FaultKind, NodeId, Purpose, Span, Stream, Time};

use super::messages::{self, Adversary};
use super::nemesis::Nemesis;
use super::outages::{Episode, Outages, STEP};
use super::random::Nodes;
use super::trial::{insert_faults, is_driven, react};
use crate::run::TimedCommand;

/// The maximum number of outages at random times when they are a run's only faults.
/// `BACKGROUND_MAX` is the maximum when they accompany another strategy.
const OUTAGES_MAX: u64 = 8;
const BACKGROUND_MAX: u64 = 2;

/// A period of random faults, by the end of which every one has been repaired.
#[derive(Clone, Debug, PartialEq)]
pub struct Turbulence {
    kinds: Vec<FaultKind>,
    targets: Vec<String>,
    window: Range<Time>,
}

impl Turbulence {
    /// Faults of these kinds, aimed at the named nodes, or at all under test if none is named.
    pub fn new(kinds: Vec<FaultKind>, targets: Vec<String>, window: Range<Time>) -> Self {
        Self {
            kinds,
            targets,
            window,
        }
    }

    /// The names of the nodes that it is aimed at.
    pub fn targets(&self) -> &[String] {
        &self.targets
    }

    /// Injects the faults that follow from a seed, running `lab` as far as that takes. Consecutive
    /// seeds take turns at the strategies. Returns each fault together with its repair.
    ///
    /// If a program [drives](is_driven) the run, the caller must start it again with those commands.
    pub fn inject(&self, lab: &mut Lab, seed: u64, events_max: u64) -> Vec<Vec<TimedCommand>> {
        let episodes = self.episodes(lab, seed, events_max).into_iter();
        let names = lab.node_names();
        let command = |(at, fault): &(Time, Fault)| {
            TimedCommand::new(
                at.as_nanos(),
                super::random::command_text(fault, Names(&names)),
            )
        };
        episodes
            .map(|episode| episode.iter().map(command).collect())
            .collect()
    }

    pub(super) fn episodes(&self, lab: &mut Lab, seed: u64, events_max: u64) -> Vec<Episode> {
        let random = &mut Stream::derive(seed, Purpose::Chaos, self.window.end.as_nanos());
        let nodes = self.nodes(lab);
        lab.seek(self.window.start, events_max);
        // End one step early, so that anything scheduled for the end of the window finds the
        // cluster repaired.
        let window = self.window.start..self.window.end - STEP;
        let timed_kinds = self.random_kinds(|kind| *kind != FaultKind::Duplicate, random);
        let reactive_kinds = self.random_kinds(can_follow_an_action, random);
        let message_kinds = self.random_kinds(messages::applies, random);
        let can_watch = !is_driven(lab);
        let reacts = can_watch && seed % 3 == 2 && !reactive_kinds.is_empty();
        let intercepts = can_watch
            && (seed.is_multiple_of(3) || timed_kinds.is_empty())
            && !message_kinds.is_empty();
        let count = if reacts || intercepts {
            random.range(1, BACKGROUND_MAX)
        } else {
            random.range(2, OUTAGES_MAX)
        };
        let outages = Outages {
            kinds: &timed_kinds,
            nodes: &nodes,
            healthy: *lab.kernel().network().default_link(),
            window: window.clone(),
        };
        let mut episodes = outages.draw(count, random);
        episodes.sort_by_key(|episode| episode[0].0);
        let mut episodes: Vec<_> = episodes
            .into_iter()
            .map(|episode| insert_faults(lab, episode))
            .collect();
        if reacts {
            episodes.extend(reactions(
                lab,
                &reactive_kinds,
                &nodes,
                window,
                random,
                events_max,
            ));
        } else if intercepts {
            let seed = random.range(0, u64::MAX);
            let adversary = Adversary::new(seed, &message_kinds, &nodes.targets, window);
            let faults = adversary.run(lab, events_max);
            episodes.extend(faults.into_iter().map(|fault| vec![fault]));
        }
        episodes
    }

    fn nodes(&self, lab: &Lab) -> Nodes {
        let mut nodes = Nodes::of(lab);
        let names = lab.node_names();
        if !self.targets.is_empty() {
            let named = self.targets.iter().map(|name| Names(&names).node(name));
            nodes.targets = named.flatten().collect();
        }
        nodes
    }

    /// A random subset of the fault kinds that satisfy `is_usable`, as in swarm testing. It is
    /// empty only if no kind is usable.
    fn random_kinds(
        &self,
        is_usable: fn(&FaultKind) -> bool,
        random: &mut Stream,
    ) -> Vec<FaultKind> {
        let mut kinds: Vec<_> = self.kinds.iter().copied().filter(is_usable).collect();
        random.shuffle(&mut kinds);
        kinds.truncate(1 + random.index(kinds.len().max(1)));
        kinds
    }
}

fn can_follow_an_action(kind: &FaultKind) -> bool {
    matches!(
        kind,
        FaultKind::Crash | FaultKind::Pause | FaultKind::Partition | FaultKind::Loss
    )
}

/// Lets a nemesis react to the nodes, possibly after a random delay, and repairs its faults within
/// the window.
fn reactions(
    lab: &mut Lab,
    kinds: &[FaultKind],
    nodes: &Nodes,
    window: Range<Time>,
    random: &mut Stream,
    events_max: u64,
) -> Vec<Episode> {
    let seed = random.range(0, u64::MAX);
    let length = window.end.since(window.start);
    let mut nemesis = Nemesis::new(seed, lab.seed(), kinds, nodes.clone(), Time::ZERO + length);
    if random.chance(0.5) {
        lab.seek(
            window.start + random.span(Span::ZERO, length.scaled(0.7)),
            events_max,
        );
    }
    let is_target = |node: &NodeId| nodes.targets.contains(node);
    react(lab, window.end - STEP, events_max, 0, |entries| {
        let mut faults = nemesis.react_to(entries)?;
        let (now, first) = faults.first()?.clone();
        match first {
            Fault::Message { id, .. } => return is_target(&id.from).then_some(faults),
            Fault::Partition { .. } => {
                faults.push((
                    now + random.span(Span::ZERO, length.scaled(0.25)),
                    Fault::Heal,
                ));
            }
            _ => {}
        }
        let (repaired, _) = faults.last_mut()?;
        let rounded = (repaired.as_nanos() + 1).next_multiple_of(STEP.as_nanos());
        *repaired = Time::from_nanos(rounded).min(window.end);
        Some(faults)
    })
}
