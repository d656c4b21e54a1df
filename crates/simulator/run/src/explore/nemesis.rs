//! Faults that strike right after a node has done something.
//!
//! A protocol is weakest for a few milliseconds: a vote is given and not yet counted, a leader is
//! elected and nobody knows. Faults at random times seldom meet one such moment, and hardly ever
//! three. A nemesis (Jepsen's word) watches the run instead. It sorts what nodes do into classes,
//! such as "got a vote, and wrote to its disk", and answers some of the classes, each with a fault
//! of its own. It knows no protocol: which classes, and which faults, follows from its seed.

use faultline_sim::{
    Entry, Fault, FaultKind, Fingerprint, Kind, MessageAction, NodeId, Purpose, Span, Stream, Time,
};

use super::random::{self, Nodes};

/// The share of the classes that are answered: of those that write or note something, and of others.
const ANSWERED: f64 = 0.4;
const ROUTINE_ANSWERED: f64 = 0.05;
/// How often routine is answered: each time, it would let nothing else happen.
const ROUTINE_SHARE: f64 = 0.125;

/// Answers what nodes do with faults.
pub struct Nemesis {
    /// Decides which classes are answered, and how.
    seed: u64,
    /// One or two, lest one hide what another does.
    kinds: Vec<FaultKind>,
    /// Whether it [opens](Nemesis::opening) with a pause.
    pauses: bool,
    nodes: Nodes,
    /// Whether a node has written or noted anything yet. Until then, routine is all there is.
    has_seen_milestone: bool,
    /// The longest that a fault lasts.
    longest: Span,
    /// Decides each single time.
    random: Stream,
}

impl Nemesis {
    /// A nemesis for a run of these nodes that ends at `end`.
    pub fn new(seed: u64, run_seed: u64, kinds: &[FaultKind], nodes: Nodes, end: Time) -> Self {
        let own = &mut Stream::derive(seed, Purpose::Chaos, 0);
        Self {
            seed,
            kinds: (0..own.range(1, 2))
                .filter_map(|_| random::kind(kinds, own))
                .collect(),
            pauses: kinds.contains(&FaultKind::Pause) && own.chance(0.5),
            nodes,
            has_seen_milestone: false,
            longest: end.since(Time::ZERO).scaled(0.25),
            random: Stream::derive(run_seed, Purpose::Chaos, seed),
        }
    }

    /// The faults with which the run begins. Nodes that go on together after a pause have all their
    /// timers fire at once: a race that random time-outs are there to make rare.
    pub fn opening(&mut self) -> Vec<(Time, Fault)> {
        let end = Time::ZERO + self.random.span(Span::ZERO, self.longest);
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

    /// The faults that follow the entries of one instant: now, and their ends later.
    pub fn answer(&mut self, entries: &[&Entry]) -> Option<Vec<(Time, Fault)>> {
        let is_input = |entry: &&&Entry| {
            matches!(entry.kind, Kind::Delivered { .. } | Kind::TimerFired { .. })
        };
        let input = entries.iter().find(is_input)?;
        let (node, now) = (input.node?, input.time);
        let effects = entries.iter().filter(|one| one.cause == Some(input.id));
        let sent = effects
            .clone()
            .find(|one| matches!(one.kind, Kind::Sent { .. }));
        let effects = effects.map(|one| &one.kind);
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
        let rule = &mut Stream::derive(self.seed, Purpose::Chaos, class.value());
        let is_target = self.nodes.targets.contains(&node);
        self.has_seen_milestone |= is_target && (wrote || noted);
        let routine_answered = match self.has_seen_milestone {
            true => ROUTINE_ANSWERED,
            false => ANSWERED,
        };
        let is_answered = match wrote || noted {
            true => rule.chance(ANSWERED),
            false => rule.chance(routine_answered) && self.random.chance(ROUTINE_SHARE),
        };
        if !is_answered {
            return None;
        }

        let (kind, is_small) = (random::kind(&self.kinds, rule)?, rule.chance(0.6));
        let lasts = self.random.span(Span::ZERO, self.longest);
        let restart = |empty_disk| Fault::Restart { node, empty_disk };
        let to_sent = |action: MessageAction| {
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
            // Even an instant restart needs its crash: restarting a running node has no effect.
            FaultKind::Crash => {
                let back = if is_small { now } else { now + lasts };
                vec![(now, Fault::Crash { node }), (back, restart(false))]
            }
            FaultKind::Empty => vec![(now, restart(true))],
            FaultKind::Pause => vec![
                (now, Fault::Pause { node }),
                (now + lasts, Fault::Resume { node }),
            ],
            FaultKind::Partition => {
                let all = (0..self.nodes.count).map(NodeId);
                let side = all.filter(|one| *one == node || !is_small && self.random.chance(0.3));
                vec![(
                    now,
                    Fault::Partition {
                        groups: vec![side.collect()],
                    },
                )]
            }
            FaultKind::Loss => to_sent(MessageAction::Drop),
            FaultKind::Latency => to_sent(MessageAction::Delay(lasts)),
            FaultKind::Duplicate => to_sent(MessageAction::Duplicate),
            // These need time to do harm, whenever they begin.
            FaultKind::Slow | FaultKind::Clock | FaultKind::Offset => return None,
        })
    }
}
