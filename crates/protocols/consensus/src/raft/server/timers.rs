//! A server's election and heartbeat timers.

use faultline_sim::NodeId;

use super::{Out, Server};
use crate::raft::process::Timer;

/// The node whose very first election timeout is shortened, so that it becomes the first leader.
pub const FIRST_LEADER: NodeId = NodeId(2);

impl Server {
    /// Sets the election timer of a server that has just started.
    pub(super) fn start_election_timer(&mut self, out: &mut Out) {
        self.reset_election_timer(out);
        if out.incarnation() == 0 && out.me() == FIRST_LEADER {
            let timeout = out.config().election_timeout.scaled(0.5);
            self.election_timer = self
                .election_timer
                .filter(|timer| out.reset_timer(*timer, timeout));
        }
    }

    /// Restarts the election timer with a random timeout, which makes split votes rare.
    pub(super) fn reset_election_timer(&mut self, out: &mut Out) {
        let min = out.config().election_timeout;
        let max = out.config().longest_timeout();
        let timeout = out.random().span(min, max);
        if !self
            .election_timer
            .is_some_and(|timer| out.reset_timer(timer, timeout))
        {
            self.election_timer = Some(out.set_timer(Timer::Election, timeout));
        }
    }

    pub(super) fn cancel_election_timer(&mut self, out: &mut Out) {
        if let Some(timer) = self.election_timer.take() {
            out.cancel_timer(timer);
        }
    }

    pub(super) fn set_heartbeat_timer(&mut self, out: &mut Out) {
        let interval = out.config().heartbeat_every;
        self.heartbeat_timer = Some(out.set_timer(Timer::Heartbeat, interval));
    }

    pub(super) fn cancel_heartbeat_timer(&mut self, out: &mut Out) {
        if let Some(timer) = self.heartbeat_timer.take() {
            out.cancel_timer(timer);
        }
    }
}
