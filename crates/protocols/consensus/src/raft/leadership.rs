//! Each node's role over time, for charts and narration.

use faultline_runtime::States;
use faultline_sim::{NodeId, Status, Time, World};
use faultline_view::Tone;
use faultline_view::chart::Stretch;

use super::logs::term_tone;
use super::process::Node;
use super::server::Role;
use crate::past::{Events, lane};

/// Roles are recorded in one row per node id. The client has no role, so its row is used to record
/// the cluster's current leader.
const CLUSTER: NodeId = super::CLIENT;

#[derive(Clone, Copy, Debug, PartialEq)]
enum RoleState {
    Follower,
    PreVote,
    Candidate { term: u32 },
    Leader { node: NodeId, term: u32 },
    Paused,
    Down,
}

impl RoleState {
    fn of(world: &World<Node>, node: NodeId) -> Self {
        let Node::Server(server) = world.node(node) else {
            return Self::Follower;
        };
        let term = world.disk(node).current_term;
        match (world.status(node), &server.role) {
            (Some(Status::Down) | None, _) => Self::Down,
            (Some(Status::Paused), _) => Self::Paused,
            (_, Role::Follower) => Self::Follower,
            (_, Role::Candidate { pre_vote: true, .. }) => Self::PreVote,
            (_, Role::Candidate { .. }) => Self::Candidate { term },
            (_, Role::Leader(_)) => Self::Leader { node, term },
        }
    }

    /// Describes the change of role from `before`. Returns `None` if there is nothing to report, as
    /// for a crash or a pause, which are narrated as faults.
    fn describe_change_from(self, before: Self) -> Option<String> {
        Some(match (before, self) {
            (Self::Paused, _) => return None,
            (_, Self::PreVote) => "hears no leader and asks for pre-votes".into(),
            (_, Self::Candidate { term }) => format!("starts an election for term {term}"),
            (_, Self::Leader { term, .. }) => format!("wins a majority and leads term {term}"),
            (Self::Leader { term, .. }, Self::Follower) => {
                format!("steps down as the leader of term {term}")
            }
            _ => return None,
        })
    }
}

/// The roles of all nodes over time.
#[derive(Clone, Debug, Default)]
pub struct Leadership(States<RoleState>);

impl Leadership {
    pub fn observe(&mut self, world: &World<Node>) {
        let leader = super::leader(world).map_or(CLUSTER, |(id, _)| id);
        let rows = [leader].into_iter().chain(super::nodes(world));
        self.0
            .record(world.now(), rows.map(|id| RoleState::of(world, id)));
    }

    /// The successive leaders, and the gaps between them.
    pub fn leaders(&self, now: Time) -> Vec<Stretch> {
        lane(&self.0, CLUSTER, now, |state| match state {
            RoleState::Leader { node, term } => (format!("Node {node}"), term_tone(term)),
            _ => ("No leader".into(), Tone::Bad),
        })
    }

    /// The successive roles of one node.
    pub fn roles(&self, node: NodeId, now: Time) -> Vec<Stretch> {
        lane(&self.0, node, now, |state| match state {
            RoleState::Follower => ("Follower".into(), Tone::Hair),
            RoleState::PreVote => ("Pre-vote".into(), Tone::Muted),
            RoleState::Candidate { .. } => ("Candidate".into(), Tone::Muted),
            RoleState::Leader { term, .. } => (format!("Leads term {term}"), term_tone(term)),
            // These states have a neutral colour, because the chart already shades faults, and
            // reserves vermillion for the gaps between leaders.
            RoleState::Paused => ("Paused".into(), Tone::Surface),
            RoleState::Down => ("Down".into(), Tone::Surface),
        })
    }

    /// Up to `count` of each node's latest changes of role.
    pub fn events(&self, now: Time, count: usize) -> Events {
        let mut events = Vec::new();
        for node in (1..self.0.nodes()).map(NodeId) {
            let roles: Vec<_> = self.0.of(node, now).collect();
            let changes = roles.windows(2).rev().filter_map(|pair| {
                let ((before, ..), (after, at, _)) = (pair[0], pair[1]);
                Some((
                    at,
                    format!("Node {node} {}.", after.describe_change_from(before)?),
                ))
            });
            events.extend(changes.take(count));
        }
        events
    }

    pub fn size_bytes(&self) -> usize {
        self.0.size_bytes()
    }
}
