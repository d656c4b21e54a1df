//! Taking a part or a connection out, and closing the gap.

use crate::design::error::Result;
use crate::design::{Design, Item, Kind};

impl Design {
    /// Removes a part, and connects its callers to whatever was behind it.
    ///
    /// Parts that only served it go too, such as a service's balancer and cache, a queue's
    /// consumer, or all but one of a router's shards.
    pub fn remove(&self, part: usize) -> Result<Self> {
        let mut design = self.clone_if_contains(Item::Part(part))?;
        let onward = match self.parts[part].kind {
            Kind::Router => self.first_shard(part),
            _ => self.behind(part),
        };
        design.bypass(part, onward);
        // `pass_key` and `spread` concern the callee. The callers now reach that callee directly,
        // so they take these settings from the removed part's own connection to it.
        if let Some(last) = self.next(part) {
            let (from, to) = self.ends(last);
            let names = [
                (to == Kind::Outside).then_some("pass_key"),
                (from == Kind::Service).then_some("spread"),
            ];
            for name in names.into_iter().flatten() {
                let is_on = self.connections[last].settings.bool(name);
                for call in &mut design.connections {
                    if Some(call.to) == onward && self.connection(call.from, call.to).is_none() {
                        let set = call.settings.set(name, if is_on { "on" } else { "off" });
                        debug_assert!(set.is_ok());
                    }
                }
            }
        }
        design.delete(part);
        design.pruned()
    }

    /// Removes a connection, and any parts that requests can then no longer reach.
    pub fn disconnect(&self, connection: usize) -> Result<Self> {
        let mut design = self.clone_if_contains(Item::Connection(connection))?;
        design.connections.remove(connection);
        design.pruned()
    }

    /// Reconnects a part's callers to `onward`, and in turn bypasses any caller that is left with
    /// no purpose.
    fn bypass(&mut self, part: usize, onward: Option<usize>) {
        let onward = onward.filter(|_| !self.parts[part].kind.is_aside());
        while let Some(index) = self
            .connections
            .iter()
            .position(|connection| connection.to == part)
        {
            let from = self.connections[index].from;
            let caller = self.parts[from].kind;
            // Drop the connection instead of redirecting it if the caller is a balancer with other
            // services to use, or is already connected to `onward`.
            let has_others = caller == Kind::Balancer && self.branches(from);
            let fits = |&to: &usize| {
                caller.may_lead_to(self.parts[to].kind) && self.connection(from, to).is_none()
            };
            if let Some(to) = onward.filter(fits).filter(|_| !has_others) {
                self.connections[index].to = to;
                continue;
            }
            self.connections.remove(index);
            if !caller.answers() && self.next(from).is_none() {
                self.bypass(from, onward);
            }
        }
    }

    fn pruned(mut self) -> Result<Self> {
        for part in 0..self.parts.len() {
            if let (None, Some(cache_connection)) = (self.next(part), self.cache(part)) {
                self.connections.remove(cache_connection);
            }
        }
        while let Some(part) = self.orphan() {
            self.delete(part);
        }
        self.validated()
    }

    fn delete(&mut self, part: usize) {
        self.parts.remove(part);
        self.connections
            .retain(|connection| connection.from != part && connection.to != part);
        for connection in &mut self.connections {
            connection.from -= usize::from(connection.from > part);
            connection.to -= usize::from(connection.to > part);
        }
    }
}
