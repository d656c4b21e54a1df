//! Log compaction (section 7).

use faultline_sim::NodeId;

use super::{AppendResult, Out, Server, send_append_reply};
use crate::raft::log::Snapshot;
use crate::raft::process::Message;
use crate::raft::rpc::InstallSnapshot;

impl Server {
    pub(super) fn take_snapshot_if_due(&mut self, out: &mut Out) {
        let applied_since = self.last_applied - out.disk().log.snapshot.last.index;
        if applied_since >= out.config().snapshot_after {
            self.take_snapshot(out);
        }
    }

    /// Replaces the applied entries with a snapshot.
    pub fn take_snapshot(&mut self, out: &mut Out) {
        let log = &out.disk().log;
        let last = log.id_at(self.last_applied);
        if let Some(last) = last.filter(|last| last.index > log.snapshot.last.index) {
            let snapshot = Snapshot {
                last,
                members: log.members_up_to(last.index).1.clone(),
                state_machine: self.state_machine.clone(),
            };
            out.write_disk(|disk| disk.log.install(snapshot));
        }
    }

    pub(super) fn on_install_snapshot(
        &mut self,
        leader: NodeId,
        request: InstallSnapshot,
        out: &mut Out,
    ) {
        let InstallSnapshot {
            term,
            snapshot,
            sent,
        } = request;
        self.observe_term(term, out);
        if term < out.disk().current_term {
            return send_append_reply(leader, AppendResult::StaleTerm, sent, out);
        }
        self.become_follower(Some(leader), out);
        let index = snapshot.last.index;
        if index > self.commit_index {
            out.write_disk(|disk| disk.log.install(snapshot.clone()));
            self.restore(snapshot);
        }
        send_append_reply(leader, AppendResult::Matches(index), sent, out);
    }

    /// Resets the state machine to a snapshot.
    pub(super) fn restore(&mut self, snapshot: Snapshot) {
        self.commit_index = snapshot.last.index;
        self.last_applied = snapshot.last.index;
        self.state_machine = snapshot.state_machine;
    }
}

pub(super) fn send_snapshot(follower: NodeId, out: &mut Out) {
    let request = InstallSnapshot {
        term: out.disk().current_term,
        snapshot: out.disk().log.snapshot.clone(),
        sent: out.clock(),
    };
    out.send(follower, Message::InstallSnapshot(request));
}
