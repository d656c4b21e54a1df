//! Why elections begin and how they end, in sentences.

use faultline_runtime::journal::Journal;
use faultline_runtime::panels::seconds;
use faultline_sim::{NodeId, Time, World};

use super::log::Line;
use super::process::{Node, id};
use super::{Role, leaders, role};

#[derive(Clone, Default)]
pub(super) struct Narrator {
    pub journal: Journal,
    leaderless_since: Option<Time>,
    /// The leader that the journal last reported as agreed, until a node doubts or challenges it.
    agreed: Option<NodeId>,
}

impl Narrator {
    /// Narrates a node's log line. Elections that are set off by another election are left out,
    /// since there are dozens.
    pub fn on_line(&mut self, world: &World<Node>, node: NodeId, line: Line) {
        let has_restarted = world.now() > Time::ZERO && world.node(node).started_at == world.now();
        let reason = match line {
            Line::LeaderIsDown(other) => format!("gets no reply from node {}", id(other)),
            Line::IsBack(other) => format!("finds that node {} is back", id(other)),
            Line::DoesNotLead(other) => format!("finds that node {} no longer leads", id(other)),
            Line::Restarts => "hears of no winner in time".to_owned(),
            Line::Starts if has_restarted => "remembers no leader".to_owned(),
            _ => return,
        };
        self.agreed = None;
        self.journal.tell(
            world.now(),
            format!("Node {} {reason} and calls an election.", id(node)),
        );
    }

    /// Compares each node's role with the one that it had before this event.
    pub fn observe(&mut self, world: &World<Node>, before: &[(Role, Time)]) {
        let now = world.now();
        let count = leaders(world).count();
        for node in world.running() {
            let was = before.get(node.index()).map(|(role, _)| *role);
            let leads = world.node(node).leader == Some(node);
            if leads == (was == Some(Role::Leads)) {
                continue;
            }
            let event = match self.leaderless_since {
                _ if !leads => "steps down in favour of a higher node".to_owned(),
                _ if was == Some(Role::Paused) => "carries on as leader".to_owned(),
                _ if count > 1 => format!("declares itself leader, so {count} nodes now lead"),
                Some(since) if since < now => format!(
                    "becomes the leader after {} without one",
                    seconds(now.since(since))
                ),
                _ => "becomes the leader".to_owned(),
            };
            self.agreed = None;
            self.journal
                .tell(now, format!("Node {} {event}.", id(node)));
        }
        self.leaderless_since = (count == 0).then(|| self.leaderless_since.unwrap_or(now));
        if self.agreed.is_none() {
            self.agreed = undisputed_leader(world);
            if let Some(leader) = self.agreed.map(id) {
                self.journal.tell(
                    now,
                    format!("Every running node now follows node {leader}."),
                );
            }
        }
    }
}

fn undisputed_leader(world: &World<Node>) -> Option<NodeId> {
    let leader = leaders(world).next()?;
    let follows = |node| node == leader || role(world, node) == Role::Follows(leader);
    (world.running().count() > 1 && world.running().all(follows)).then_some(leader)
}
