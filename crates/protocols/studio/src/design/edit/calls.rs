//! Changing which parts a part calls, and in which order.

use super::insert::placement_hint;
use crate::design::error::Result;
use crate::design::{Connection, Design, DesignError, Item, Kind};

impl Design {
    /// Connects two parts. If `from` may have only one connection of that sort, the existing one is
    /// redirected to `to`.
    pub fn connect(&self, from: usize, to: usize) -> Result<Self> {
        let mut design = self.clone_if_contains(Item::Part(from.max(to)))?;
        if !self.parts[from].kind.branches_to(self.parts[to].kind) {
            return self.redirect(from, to);
        }
        design.push_call(from, to);
        design.validated()
    }

    /// Connects `from` to `to`. If `from` already has connections in the same role (cache, queue or
    /// dependency), this replaces the first of them. A router keeps its other shards.
    pub fn redirect(&self, from: usize, to: usize) -> Result<Self> {
        let mut design = self.clone_if_contains(Item::Part(from.max(to)))?;
        let redirects =
            self.parts[from].kind != Kind::Router && self.connection(from, to).is_none();
        match self.in_role(from, self.parts[to].kind) {
            Some(index) if redirects => design.connections[index].to = to,
            _ => design.connections.push(Connection::new(from, to)),
        }
        design.validated()
    }

    /// The parts to which [`connect`](Self::connect) can connect this one.
    pub fn targets(&self, from: usize) -> Vec<usize> {
        (0..self.parts.len())
            .filter(|&to| self.connect(from, to).is_ok())
            .collect()
    }

    /// Adds a part that a service or a balancer calls besides the others, and returns its index too.
    pub fn branch(&self, from: usize, kind: Kind) -> Result<(Self, usize)> {
        let mut design = self.clone_if_contains(Item::Part(from))?;
        let part = design
            .add_dependency(from, kind)
            .ok_or_else(|| DesignError::new(placement_hint(kind)))?;
        Ok((design.validated()?, part))
    }

    /// Swaps one of a service's calls with the one before it.
    pub fn call_earlier(&self, connection: usize) -> Result<Self> {
        let mut design = self.clone_if_contains(Item::Connection(connection))?;
        let from = self.connections[connection].from;
        let calls: Vec<_> = self.dependencies(from).collect();
        match calls.windows(2).find(|pair| pair[1] == connection) {
            Some(pair) if self.parts[from].kind == Kind::Service => {
                design.connections.swap(pair[0], pair[1])
            }
            _ => return Err(DesignError::new("No call comes before that one.")),
        }
        design.validated()
    }

    pub(super) fn add_dependency(&mut self, from: usize, kind: Kind) -> Option<usize> {
        let (name, sibling) = match (self.parts[from].kind, kind) {
            (Kind::Service, Kind::Outside) => ("Payment provider", None),
            (Kind::Service, Kind::Service | Kind::Database) => (kind.label(), None),
            (Kind::Balancer, Kind::Service) => (kind.label(), self.behind(from)),
            _ => return None,
        };
        let part = self.push(kind, name);
        self.push_call(from, part);
        // The services behind a balancer take the same requests, so they need the same data.
        let shared: Vec<_> = sibling
            .iter()
            .flat_map(|&service| self.outgoing(service))
            .collect();
        for index in shared {
            self.copy_call(index, part);
        }
        Some(part)
    }

    fn copy_call(&mut self, index: usize, from: usize) {
        let original = &self.connections[index];
        let copy = Connection {
            settings: original.settings.clone(),
            ..Connection::new(from, original.to)
        };
        self.connections.push(copy);
    }

    /// Adds a connection, with the settings that are usual for its two kinds of part.
    fn push_call(&mut self, from: usize, to: usize) {
        let mut call = Connection::new(from, to);
        let result = match (self.parts[from].kind, self.parts[to].kind) {
            (Kind::Service, Kind::Service) => call.settings.set("spread", "on"),
            (Kind::Service, Kind::Outside) => call.settings.set("requests", "payments"),
            _ => Ok(()),
        };
        debug_assert!(result.is_ok());
        self.connections.push(call);
    }
}
