//! The Raft state of every node, at every moment of a run at which it changed.

use std::rc::Rc;

use faultline_runtime::checker::Violation;
use faultline_runtime::code::{Datum, Entries};
use faultline_runtime::text::shortened;
use faultline_runtime::{Lab, Scene};
use faultline_sim::{NodeId, Time};

use super::super::OwnNodes;
use super::name;
use crate::host::message::readable;
use crate::host::process::Node;

/// The attributes that the task prescribes.
pub const TERM: &str = "term";
pub const LEADER: &str = "leader";
pub const LOG: &str = "entries";

#[derive(Clone, PartialEq)]
pub struct Entry {
    pub term: i64,
    pub content: Datum,
}

#[derive(Clone, Default, PartialEq)]
pub struct State {
    pub term: i64,
    pub leader: Option<NodeId>,
    pub log: Vec<Entry>,
    pub committed: usize,
    /// How often the node has restarted.
    pub incarnation: u32,
}

/// The cluster just after one node has changed. A crashed node keeps its last state.
pub struct Moment {
    pub at: Time,
    pub node: NodeId,
    pub before: Rc<State>,
    pub states: Vec<Rc<State>>,
}

impl Moment {
    /// A failed check that blames the handler call which made this change.
    pub fn violation(&self, found: String) -> Violation {
        Violation::new(found).at(self.at).on_node(self.node)
    }

    pub fn of(&self, node: NodeId) -> &State {
        &self.states[node.index()]
    }

    /// The state of the node that has changed.
    pub fn after(&self) -> &State {
        self.of(self.node)
    }

    pub fn nodes(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.states.len() as u32).map(NodeId)
    }

    pub fn leads(&self, node: NodeId) -> bool {
        self.of(node).leader == Some(node)
    }
}

/// Which attributes an exercise requires: `term` and `leader` for elections, plus `entries` and
/// `committed` for the log.
#[derive(Clone, Copy, PartialEq)]
pub enum Attributes {
    Election,
    Log,
}

/// The moments of a run, in order. There is always at least one.
pub struct History(pub Vec<Moment>);

impl History {
    /// Replays a run.
    ///
    /// # Errors
    /// An attribute is missing or has the wrong type.
    pub fn of(lab: &Lab, attributes: Attributes) -> Result<Self, Violation> {
        let mut replay = lab.clone();
        replay.seek(Time::ZERO, u64::MAX);
        let nodes = lab.scene::<OwnNodes>().config().nodes as usize;
        let mut states = vec![Rc::<State>::default(); nodes];
        let mut seen: Vec<Option<[Rc<Entries>; 2]>> = vec![None; nodes];
        let mut moments = Vec::new();
        loop {
            let run = replay.scene::<OwnNodes>();
            let at = replay.now();
            for node in run.config().servers().filter(|node| !run.is_down(*node)) {
                let Node::Server(server) = run.node(node) else {
                    continue;
                };
                let stores = [&server.handlers.state, &run.disk(node).entries];
                let is_same = |old: &[Rc<Entries>; 2]| {
                    Rc::ptr_eq(&old[0], stores[0]) && Rc::ptr_eq(&old[1], stores[1])
                };
                // A restarted node has no attributes until its on_start has run.
                let is_starting = stores[0].is_empty() && at > Time::ZERO;
                if is_starting || seen[node.index()].as_ref().is_some_and(is_same) {
                    continue;
                }
                let is_first = seen[node.index()].replace(stores.map(Rc::clone)).is_none();
                let state = read(run, node, stores.map(|entries| &**entries), attributes).map_err(
                    |reason| {
                        Violation::new(format!("On {}, {reason}.", name(node)))
                            .at(at)
                            .on_node(node)
                    },
                )?;
                if is_first || state != *states[node.index()] {
                    let before = std::mem::replace(&mut states[node.index()], Rc::new(state));
                    let states = states.clone();
                    moments.push(Moment {
                        at,
                        node,
                        before,
                        states,
                    });
                }
            }
            if replay.next_time().is_none_or(|next| next > lab.now()) || !replay.step() {
                break;
            }
        }
        if moments.is_empty() {
            Err(Violation::new("No node has the attribute term."))
        } else {
            Ok(Self(moments))
        }
    }

    /// Like `of`, but unreadable attributes make the result undecided. That suits a safety checker,
    /// since they prove no violation.
    pub fn or_undecided(lab: &Lab, attributes: Attributes) -> Result<Self, Violation> {
        Self::of(lab, attributes).map_err(|reason| Violation {
            is_undecided: true,
            ..reason
        })
    }

    /// The moment that is in force at `from`, and those that follow it up to `to`.
    pub fn between(&self, from: Time, to: Time) -> &[Moment] {
        let last = |at: Time| {
            self.0
                .partition_point(|moment| moment.at <= at)
                .saturating_sub(1)
        };
        &self.0[last(from)..=last(to)]
    }

    pub fn at(&self, at: Time) -> &Moment {
        &self.between(at, at)[0]
    }
}

fn field<'a>(entries: &'a Entries, name: &str) -> Option<&'a Datum> {
    let is_match = |key: &Datum| matches!(key, Datum::Text(key) if key == name);
    let found = entries.iter().find(|(key, _)| is_match(key));
    found.map(|(_, value)| value)
}

/// Reads a node's Raft state. Each attribute is looked for in memory, then on the disk.
fn read(
    run: &Scene<OwnNodes>,
    node: NodeId,
    stores: [&Entries; 2],
    attributes: Attributes,
) -> Result<State, String> {
    let get = |name: &str| {
        let found = stores.iter().find_map(|entries| field(entries, name));
        found.ok_or_else(|| format!("on_start does not set self.{name}, which the tests read"))
    };
    let type_error = |name: &str, value: &Datum, expected: &str| {
        format!("{name} is {}, but it must be {expected}", value.describe())
    };
    let number = |name: &str| match get(name)? {
        Datum::Int(number @ 0..) => Ok(*number),
        other => Err(type_error(name, other, "an integer from 0")),
    };
    let mut state = State {
        term: number(TERM)?,
        incarnation: run.incarnation(node),
        ..State::default()
    };
    let leader = get(LEADER)?;
    let is_leader = |id: &NodeId| matches!(leader, Datum::Text(text) if *text == *run.name(*id));
    state.leader = run.config().servers().find(is_leader);
    if state.leader.is_none() && *leader != Datum::None {
        return Err(type_error(LEADER, leader, "a node's id or None"));
    }
    if attributes == Attributes::Log {
        state.log = match get(LOG)? {
            Datum::List(items) => items.iter().map(entry).collect::<Result<_, _>>()?,
            other => return Err(type_error(LOG, other, "a list")),
        };
        state.committed = number("committed")? as usize;
    }
    Ok(state)
}

fn entry(content: &Datum) -> Result<Entry, String> {
    let term = match content {
        Datum::List(parts) => parts.first(),
        Datum::Dict(fields) => field(fields, "term"),
        _ => None,
    };
    match term {
        Some(&Datum::Int(term)) => Ok(Entry {
            term,
            content: content.clone(),
        }),
        _ => Err(format!(
            "a log entry is not of the form [term, command], but {}",
            shortened(&readable(content).to_string(), 60)
        )),
    }
}
