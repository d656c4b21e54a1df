//! How a caller spreads its calls over the machines that service discovery has listed.

use faultline_sim::NodeId;

use super::{Call, Context, Machine};
use crate::design::{Design, Kind};

/// A set of a part's machines, with a bit for each.
#[derive(Clone, Copy, PartialEq)]
pub struct Members(u128);

impl Members {
    pub(crate) const ALL: Self = Self(u128::MAX);

    pub(crate) fn from_predicate(count: usize, is_member: &dyn Fn(usize) -> bool) -> Self {
        let members = (0..count).filter(|index| is_member(*index));
        Self(members.map(|index| 1_u128 << index).sum())
    }

    /// The initial members for a connection's callers, or `None` if they do not use discovery.
    pub(crate) fn at_start(design: &Design, connection: usize) -> Option<Self> {
        let part = &design.parts[design.connections[connection].to];
        let is_listed = match part.kind {
            Kind::Service => part.autoscales() || design.link(connection).spread,
            Kind::Balancer | Kind::Router | Kind::Queue => part.machines() > 1,
            _ => false,
        };
        is_listed.then(|| Self::from_predicate(part.settings.int("instances") as usize, &|_| true))
    }

    pub(crate) fn contains(self, index: usize) -> bool {
        self.0 >> index & 1 == 1
    }

    /// The members that are also in `preferred` or, if none is, all members.
    pub(crate) fn preferring(self, preferred: Self) -> Self {
        match self.0 & preferred.0 {
            0 => self,
            both => Self(both),
        }
    }

    /// The first member at or after `index`, wrapping round.
    fn next_from(self, index: u32) -> u32 {
        assert_ne!(self.0, 0, "a part always has a machine in service");
        (index + self.0.rotate_right(index).trailing_zeros()) % u128::BITS
    }
}

/// A caller's view of the machines at the end of one connection.
#[derive(Clone)]
pub(super) struct Directory {
    pub members: Members,
    next_index: u32,
}

impl Directory {
    pub fn new(listed: Option<Members>) -> Self {
        Self {
            members: listed.unwrap_or(Members::ALL),
            next_index: 0,
        }
    }
}

impl Machine {
    pub(crate) fn listed(&self, connection: usize) -> Members {
        let lane = self.plan.links[connection].lane;
        self.lanes[lane].directory.members
    }
}

impl Context<'_, '_> {
    fn directory(&mut self, connection: usize) -> &mut Directory {
        &mut self.lanes[self.plan.links[connection].lane].directory
    }

    pub(super) fn learn_members(&mut self, connection: usize, members: Members) {
        self.directory(connection).members = members;
    }

    /// Chooses the next listed machine in round-robin order. A retry or a hedge avoids the machine
    /// that had the previous attempt.
    pub fn next_listed(&mut self, call: &Call) -> NodeId {
        let target = self.plan.target(call.connection);
        let directory = self.directory(call.connection);
        let mut index = directory.members.next_from(directory.next_index);
        if target.node(index as usize) == call.to {
            index = directory.members.next_from(index + 1);
        }
        directory.next_index = index + 1;
        target.node(index as usize)
    }
}
