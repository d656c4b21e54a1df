//! Leadership transfer (the dissertation's section 3.10).

use faultline_sim::NodeId;

use super::{Election, Leader, Out, Role, Server};
use crate::raft::process::Message;

impl Leader {
    /// Sends `TimeoutNow` to a follower that has caught up, if it is the target of a transfer.
    pub(super) fn hand_over_if_target(&mut self, follower: NodeId, out: &mut Out) {
        if self.transfer.is_some_and(|(target, _)| target == follower) {
            self.has_handed_over = true;
            let term = out.disk().current_term;
            out.send(follower, Message::TimeoutNow { term });
        }
    }
}

impl Server {
    /// The node that this leader is handing over to. Until that ends, it rejects writes.
    pub fn transfer_target(&self) -> Option<NodeId> {
        match &self.role {
            Role::Leader(leader) => leader.transfer.map(|(to, _)| to),
            _ => None,
        }
    }

    /// Transfers leadership to a voter once its log is up to date. This replaces a transfer under
    /// way, and naming the leader itself cancels one.
    pub fn transfer_leadership(&mut self, to: NodeId, out: &mut Out) {
        self.abort_transfer(&format!("node {to} is to lead instead"), out);
        if let Role::Leader(leader) = &mut self.role
            && to != out.me()
        {
            leader.transfer = Some((to, out.clock()));
            self.broadcast_append_entries(out);
        }
    }

    pub(super) fn on_timeout_now(&mut self, term: u32, out: &mut Out) {
        if term == out.disk().current_term {
            self.start_election(Election::Transfer, out);
        }
    }

    /// Ends a transfer that can no longer succeed, so that writes are accepted again.
    pub(super) fn review_transfer(&mut self, out: &mut Out) {
        let Role::Leader(leader) = &self.role else {
            return;
        };
        let Some((to, since)) = leader.transfer else {
            return;
        };
        let voters = &out.disk().log.members().voters;
        if voters.iter().all(|voter| voter.node != to) {
            self.abort_transfer("it is no longer a voter", out);
        } else if out.clock().since(since) >= out.config().election_timeout {
            self.abort_transfer("it timed out", out);
        }
    }

    fn abort_transfer(&mut self, reason: &str, out: &mut Out) {
        if let Role::Leader(leader) = &mut self.role
            && let Some((to, _)) = leader.transfer.take()
        {
            out.report(format!("aborts the transfer to node {to}: {reason}"));
        }
    }
}
