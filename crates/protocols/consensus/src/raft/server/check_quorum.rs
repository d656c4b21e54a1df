//! Protects a working leader from disruptive elections, and deposes one that has lost its majority
//! (sections 4.2.3 and 6.2 of the dissertation).

use super::{Out, Role, Server, logging};
use crate::raft::rpc::RequestVote;

impl Server {
    /// With the `check_quorum` setting, a leader steps down when no majority has responded for an
    /// election timeout.
    pub(super) fn check_quorum(&mut self, out: &mut Out) {
        let Role::Leader(leader) = &self.role else {
            return;
        };
        let now = out.clock();
        let majority_heard = leader.majority_value(now, |peer| peer.last_heard, out);
        if now.since(majority_heard) < out.config().election_timeout {
            self.last_heard = now;
        } else if out.config().check_quorum {
            logging::quorum_lost(out);
            self.become_follower(None, out);
        }
    }

    /// Whether to ignore a request because it would depose a leader that is still being heard.
    pub(super) fn is_disruptive(&self, request: &RequestVote, out: &Out) -> bool {
        let is_guarded = request.pre_vote || out.config().check_quorum;
        is_guarded && !request.transfer && self.has_recent_leader(out)
    }

    /// Whether this server has heard from a leader within the minimum election timeout. With lease
    /// reads, a server that has just restarted must assume so: it may have acknowledged a leader
    /// just before it crashed, and that leader's lease relies on it not voting yet.
    fn has_recent_leader(&self, out: &Out) -> bool {
        let may_have_heard = out.config().lease_reads && out.incarnation() > 0;
        (self.leader.is_some() || may_have_heard)
            && out.clock().since(self.last_heard) < out.config().election_timeout
    }
}
