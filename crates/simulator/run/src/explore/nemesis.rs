//! Faults that strike right after a node has acted.
//!
//! A protocol is most vulnerable for a few milliseconds: a vote is cast but not yet counted, or a
//! leader is elected but not yet known. Faults at random times seldom hit one such moment, and
//! hardly ever three. A nemesis (Jepsen's word) watches the run instead. It sorts the nodes'
//! actions into classes, such as "received a vote and wrote to disk", and reacts to some classes,
//! each with its own kind of fault. It knows no protocol: its seed determines the classes and the
//! faults.

use faultline_sim::{
    Entry, Fault, FaultKind, Fingerprint, Kind, MessageAction, NodeId, Purpose, Span, Stream, Time,
};

use super::random::{self, Nodes};

/// The share of milestone classes that trigger a fault. A milestone is an action that writes to
/// disk or logs a note.
const TRIGGER_SHARE: f64 = 0.4;
/// The share of routine action classes that trigger a fault.
const ROUTINE_TRIGGER_SHARE: f64 = 0.05;
/// The probability that a routine trigger fires. If it always did, the run could make no progress.
const ROUTINE_FIRE_PROBABILITY: f64 = 0.125;

/// Reacts to nodes' actions with faults.
pub struct Nemesis {
    /// Determines which classes trigger which faults.
    seed: u64,
    /// The kinds of fault to inject. There are only one or two, so that one does not mask the
    /// effect of another.
    kinds: Vec<FaultKind>,
    /// Whether the run [opens](Nemesis::opening) by pausing some of its nodes.
    pauses: bool,
    nodes: Nodes,
    /// Whether a target node has written to disk or logged a note yet. Until then, routine actions
    /// are as likely to be triggers as milestones.
    has_seen_milestone: bool,
    /// The longest that a fault lasts.
    max_duration: Span,
    /// The source of the choices that vary from one trigger to the next.
    random: Stream,
}

impl Nemesis {
    /// A nemesis for a run of these nodes that ends at `end`.
    pub fn new(seed: u64, run_seed: u64, kinds: &[FaultKind], nodes: Nodes, end: Time) -> Self {
        let setup_random = &mut Stream::derive(seed, Purpose::Chaos, 0);
        Self {
            seed,
            kinds: (0..setup_random.range(1, 2))
                .filter_map(|_| random::kind(kinds, setup_random))
                .collect(),
            pauses: kinds.contains(&FaultKind::Pause) && setup_random.chance(0.5),
            nodes,
            has_seen_milestone: false,
            max_duration: end.since(Time::ZERO).scaled(0.25),
            random: Stream::derive(run_seed, Purpose::Chaos, seed),
        }
    }

    /// The faults with which the run begins. Nodes that resume together after a pause have all
    /// their timers fire at once, which provokes the race that random timeouts normally make rare.
    pub fn opening(&mut self) -> Vec<(Time, Fault)> {
        let end = Time::ZERO + self.random.span(Span::ZERO, self.max_duration);
        let all = self.nodes.targets.iter().copied();
        let paused = all.filter(|_| self.pauses && self.random.chance(0.7));
        let faults = |node| {
            [
                (Time::ZERO, Fault::Pause { node }),
                (end, Fault::Resume { node }),
            ]
        };
        paused
            .flat_map(faults)
            .take(random::FAULTS_MAX / 2)
            .collect()
    }

    /// The reaction to the entries of one instant: faults now, and their repairs later.
    pub fn react_to(&mut self, entries: &[&Entry]) -> Option<Vec<(Time, Fault)>> {
        let is_input = |entry: &&&Entry| {
            matches!(entry.kind, Kind::Delivered { .. } | Kind::TimerFired { .. })
        };
        let input = entries.iter().find(is_input)?;
        let node = input.node?;
        let now = input.time;
        let effects = entries.iter().filter(|entry| entry.cause == Some(input.id));
        let sent = effects
            .clone()
            .find(|entry| matches!(entry.kind, Kind::Sent { .. }));
        let effects = effects.map(|entry| &entry.kind);
        let wrote = effects
            .clone()
            .any(|kind| matches!(kind, Kind::DiskWritten));
        let noted = effects
            .clone()
            .any(|kind| matches!(kind, Kind::Noted { .. }));

        let mut class = Fingerprint::new();
        for entry in [input].into_iter().chain(sent) {
            class.text(entry.payload.as_ref()?.label().split(' ').next()?);
        }
        class.word(u64::from(wrote) + 2 * u64::from(noted));
        let class_random = &mut Stream::derive(self.seed, Purpose::Chaos, class.value());
        let is_target = self.nodes.targets.contains(&node);
        self.has_seen_milestone |= is_target && (wrote || noted);
        let routine_share = if self.has_seen_milestone {
            ROUTINE_TRIGGER_SHARE
        } else {
            TRIGGER_SHARE
        };
        let is_triggered = if wrote || noted {
            class_random.chance(TRIGGER_SHARE)
        } else {
            class_random.chance(routine_share) && self.random.chance(ROUTINE_FIRE_PROBABILITY)
        };
        if !is_triggered {
            return None;
        }

        let kind = random::kind(&self.kinds, class_random)?;
        let is_mild = class_random.chance(0.6);
        let duration = self.random.span(Span::ZERO, self.max_duration);
        let restart = |empty_disk| Fault::Restart { node, empty_disk };
        let fault_sent_messages = |action: MessageAction| {
            let fault = |kind: &Kind| match *kind {
                Kind::Sent {
                    id,
                    arrives: Some(_),
                    ..
                } => Some((now, Fault::Message { id, action })),
                _ => None,
            };
            effects.clone().filter_map(fault).collect()
        };
        Some(match kind {
            FaultKind::Crash | FaultKind::Empty | FaultKind::Pause | FaultKind::Partition
                if !is_target =>
            {
                return None;
            }
            // Crash the node even if it restarts at once, because restarting a running node has no
            // effect.
            FaultKind::Crash => {
                let restart_at = if is_mild { now } else { now + duration };
                vec![(now, Fault::Crash { node }), (restart_at, restart(false))]
            }
            FaultKind::Empty => vec![(now, restart(true))],
            FaultKind::Pause => vec![
                (now, Fault::Pause { node }),
                (now + duration, Fault::Resume { node }),
            ],
            FaultKind::Partition => {
                let all = (0..self.nodes.count).map(NodeId);
                let side =
                    all.filter(|other| *other == node || !is_mild && self.random.chance(0.3));
                vec![(
                    now,
                    Fault::Partition {
                        groups: vec![side.collect()],
                    },
                )]
            }
            FaultKind::Loss => fault_sent_messages(MessageAction::Drop),
            FaultKind::Latency => fault_sent_messages(MessageAction::Delay(duration)),
            FaultKind::Duplicate => fault_sent_messages(MessageAction::Duplicate),
            // These do harm only over time, so the moment at which they begin does not matter.
            FaultKind::Slow | FaultKind::Clock | FaultKind::Offset => return None,
        })
    }
}
