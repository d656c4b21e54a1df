//! Starting a server from its disk, and measuring it for the simulator's checkpoints.

use super::{Out, Role, Server};
use crate::raft::members::Members;
use crate::raft::process::Rule;

impl Server {
    /// Starts or restarts as a follower, from the state on the disk.
    pub fn start(&mut self, out: &mut Out) {
        if out.disk().id.is_none() {
            initialise_disk(out);
        }
        if out.incarnation() > 0 && out.config().left_out == Rule::SavedVotes {
            out.write_disk(|disk| disk.voted_for = None);
        }
        self.restore(out.disk().log.snapshot.clone());
        self.last_heard = out.clock();
        self.last_request_number = out.first_number();
        self.start_election_timer(out);
    }

    pub fn size_bytes(&self) -> usize {
        let peers = match &self.role {
            Role::Leader(leader) => size_of_val(&*leader.peers),
            Role::Candidate { votes, .. } => size_of_val(&**votes),
            Role::Follower => 0,
        };
        peers + self.state_machine.size_bytes() + size_of_val(&*self.local_requests)
    }
}

/// Gives an empty disk its id. A founding member starts with the initial configuration. Any other
/// server, including one whose disk was erased, has none and waits to hear from a leader.
fn initialise_disk(out: &mut Out) {
    let incarnation = out.incarnation();
    let initial = Members::first(out.config().first_members());
    let is_founder = incarnation == 0 && initial.nodes().any(|node| node == out.me());
    // If a lesson leaves out the `EmptyDisks` rule, an erased disk is treated as the original one.
    let poses_as_original = out.config().left_out == Rule::EmptyDisks;
    out.write_disk(|disk| {
        disk.id = Some(if poses_as_original { 0 } else { incarnation });
        if is_founder || poses_as_original {
            disk.log.snapshot.members = initial;
        }
    });
}
