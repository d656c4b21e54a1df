//! What has happened between the machines lately, for who draws it.

use std::rc::Rc;

use faultline_runtime::{Latest, States};
use faultline_sim::{NodeId, Status, Time, World};
use faultline_view::Label;

use super::message::Body;
use super::process::{Line, Node, Settings};
use super::workload::{Answer, Ask, key_name};

/// Up to so many machines and clients each has a lane.
pub const LANES_MAX: usize = 8;

/// Characters of a logged line that are shown.
const WORDS_MAX: usize = 24;

/// A message.
#[derive(Clone, Debug)]
pub struct Arrow {
    pub from: NodeId,
    pub to: NodeId,
    pub body: Body,
    pub arrived: Option<Time>,
}

/// A question that a machine has answered, or a line that it has logged, in a few words.
#[derive(Clone, Debug)]
pub struct Mark {
    pub node: NodeId,
    pub at: Time,
    /// Empty for a question that got no answer.
    pub words: Label,
    /// Who got the answer, and when; none for a line of the log.
    pub client: Option<(NodeId, Time)>,
}

/// The latest messages and answers, and when what was broken.
#[derive(Clone, Debug, Default)]
pub struct Story {
    pub arrows: Latest<Arrow>,
    pub marks: Latest<Mark>,
    /// Whether each node is up, paused or down.
    pub status: States<Option<Status>>,
    /// Whether the cable from each machine to the next is cut, other than by a partition.
    pub cut: States<bool>,
    /// Whether a partition separates each machine from the next.
    pub partitioned: States<bool>,
    /// Whether the program has ever set a timer.
    pub has_timers: bool,
}

impl Story {
    pub fn observe(&mut self, world: &World<Node>) {
        let nodes = world.config().nodes;
        if nodes as usize > LANES_MAX {
            return;
        }
        let now = world.now();
        self.status
            .record(now, world.ids().map(|id| world.status(id)));
        let pairs = (1..nodes).map(|next| (NodeId(next - 1), NodeId(next)));
        let is_cut = |(one, next)| world.network().is_cut(one, next);
        let is_partitioned = world.network().is_partitioned();
        for (states, applies) in [
            (&mut self.cut, !is_partitioned),
            (&mut self.partitioned, is_partitioned),
        ] {
            states.record(now, pairs.clone().map(|pair| applies && is_cut(pair)));
        }
        let has_timer = |node: &Node| matches!(node, Node::Machine(one) if !one.timers.is_empty());
        self.has_timers |= world.nodes().iter().any(has_timer);
    }

    pub fn hear(&mut self, now: Time, node: NodeId, line: &Line, settings: &Settings) {
        if settings.nodes as usize > LANES_MAX {
            return;
        }
        match line {
            Line::Sent(to, body) => {
                let (to, body) = (*to, body.clone());
                let from = node;
                self.arrows.record(
                    now,
                    Arrow {
                        from,
                        to,
                        body,
                        arrived: None,
                    },
                );
            }
            Line::Received(from, body) => {
                let is_it = |arrow: &&mut Arrow| {
                    (arrow.from, arrow.to) == (*from, node)
                        && arrow.arrived.is_none()
                        && Rc::ptr_eq(&arrow.body.0, &body.0)
                };
                if let Some(arrow) = self.arrows.latest_mut().find(is_it) {
                    arrow.arrived = Some(now);
                }
            }
            Line::Answered {
                machine,
                ask,
                since,
                answer,
            } => {
                let from = node;
                let (node, at, words) = match (answer, in_words(*ask, answer)) {
                    (Answer::Unknown, _) => (node, now, Label::default()),
                    (_, Some(words)) => (*machine, *since + now.since(*since).scaled(0.5), words),
                    (_, None) => return,
                };
                let client = Some((from, now));
                self.marks.record(
                    now,
                    Mark {
                        node,
                        at,
                        words,
                        client,
                    },
                );
            }
            Line::Text(text) => {
                let words = text.chars().take(WORDS_MAX).collect::<String>().into();
                self.marks.record(
                    now,
                    Mark {
                        node,
                        at: now,
                        words,
                        client: None,
                    },
                );
            }
            _ => {}
        }
    }
}

/// What a machine did, in as few words as there are; none for what is seen without.
fn in_words(ask: Ask, answer: &Answer) -> Option<Label> {
    Some(match (ask, answer) {
        (_, Answer::Refused(_)) => "error".into(),
        (_, Answer::Id(id)) => id.trim_matches('"').into(),
        (Ask::Add(delta), _) => format!("+{delta}").into(),
        (Ask::Read(key), Answer::Value(Some(value))) => {
            format!("{} is {value}", key_name(key)).into()
        }
        (Ask::Read(key), _) => format!("no {}", key_name(key)).into(),
        (Ask::Write(key, value), _) => format!("{}={value}", key_name(key)).into(),
        (Ask::Cas(key, _, value), Answer::Done) => format!("{}={value}", key_name(key)).into(),
        _ => return None,
    })
}
