//! Queries on the dependency graph: a service's calls, the stores behind them, and machines' zones.

use crate::design::settings::{Link, Requests, Site, Zone};
use crate::design::{Design, Item, Kind};

/// The letter of a zone, counting from 0.
pub fn zone_letter(zone: u32) -> char {
    char::from(b'a' + zone as u8)
}

impl Design {
    /// A part's connections, apart from those to its cache and its queue, in the order of its calls.
    pub fn dependencies(&self, part: usize) -> impl Iterator<Item = usize> + '_ {
        self.outgoing(part)
            .filter(|&index| !self.ends(index).1.is_aside())
    }

    /// Whether a service or a balancer has several dependencies.
    pub fn branches(&self, part: usize) -> bool {
        self.parts[part].kind != Kind::Router && self.dependencies(part).nth(1).is_some()
    }

    /// Whether nothing branches or calls an outside service, and every route ends at the same store.
    pub fn is_chain(&self) -> bool {
        let stores = self.stores().len();
        stores <= 1
            && (0..self.parts.len()).all(|part| match self.parts[part].kind {
                Kind::Outside => false,
                Kind::Service if self.dependencies(part).next().is_none() => stores == 0,
                _ => !self.branches(part),
            })
    }

    /// The connection on which a part passes requests on; for a router, the one to its first shard.
    ///
    /// For a service with several dependencies, this is the call that supplies a read's value, and
    /// so the call that a cache hit avoids: the first that takes reads, is required and leads to a
    /// store.
    pub fn next(&self, part: usize) -> Option<usize> {
        if self.parts[part].kind != Kind::Service || !self.branches(part) {
            return self.dependencies(part).next();
        }
        self.dependencies(part).min_by_key(|&index| {
            let call = &self.connections[index];
            (
                !call.settings.read::<Requests>("requests").has_reads(),
                call.settings.bool("optional"),
                self.stores_behind(call.to).is_empty(),
            )
        })
    }

    /// Whether writes go to the service's queue instead of along this connection. They do if the
    /// queue's consumers lead to the same place, and reach every store and provider that the
    /// connection would.
    pub fn is_queued(&self, connection: usize) -> bool {
        let call = &self.connections[connection];
        let Some(queue) = self.queue(call.from).filter(|&queue| queue != connection) else {
            return false;
        };
        let consumed = self.written_from(self.connections[queue].to);
        let written = self.written_from(call.to);
        let mut stores_and_providers = self
            .stores()
            .into_iter()
            .chain(self.parts_of(Kind::Outside));
        if stores_and_providers.any(|part| written[part] && !consumed[part]) {
            return false;
        }
        let keeps_no_data =
            self.stores().is_empty() && self.parts_of(Kind::Outside).next().is_none();
        consumed[call.to]
            || self
                .stores_behind(call.to)
                .iter()
                .any(|&store| consumed[store])
            || self.parts_of(Kind::Outside).any(|part| written[part])
            || keeps_no_data && self.next(call.from) == Some(connection)
    }

    /// The design's stores. A store is a part that has a value for every key: a shard router, or a
    /// database that is not a shard.
    pub fn stores(&self) -> Vec<usize> {
        (0..self.parts.len())
            .filter(|&part| self.store_of(part) == Some(part))
            .collect()
    }

    /// The store to which a database or a router belongs.
    pub fn store_of(&self, part: usize) -> Option<usize> {
        match self.parts[part].kind {
            Kind::Router => Some(part),
            Kind::Database => self.caller(part, Kind::Router).or(Some(part)),
            _ => None,
        }
    }

    /// The stores that a request to this part can reach, which may include the part itself.
    pub fn stores_behind(&self, part: usize) -> Vec<usize> {
        let reached = self.reached_from(part);
        let mut stores = self.stores();
        stores.retain(|&store| reached[store]);
        stores
    }

    /// For each part, whether it is this one or lies behind it.
    pub fn reached_from(&self, part: usize) -> Vec<bool> {
        self.reached_along(part, &|_| true)
    }

    /// Like `reached_from`, but ignores calls that are made only for reads.
    fn written_from(&self, part: usize) -> Vec<bool> {
        self.reached_along(part, &|index| {
            let requests: Requests = self.connections[index].settings.read("requests");
            requests != Requests::Reads || self.ends(index).0 != Kind::Service
        })
    }

    fn reached_along(&self, part: usize, follows: &dyn Fn(usize) -> bool) -> Vec<bool> {
        let mut reached = vec![false; self.parts.len()];
        let mut next = vec![part];
        while let Some(part) = next.pop() {
            if !std::mem::replace(&mut reached[part], true) {
                let calls = self.outgoing(part).filter(|&index| follows(index));
                next.extend(calls.map(|index| self.connections[index].to));
            }
        }
        reached
    }

    /// A connection's settings, with the default for any that has no effect there.
    pub fn link(&self, connection: usize) -> Link {
        Link::read(&self.effective(Item::Connection(connection)))
    }

    /// The settings of the design as a whole.
    pub fn site(&self) -> Site {
        Site::read(&self.site)
    }

    /// How many zones there are.
    pub fn zones(&self) -> u32 {
        self.site.read("zones")
    }

    /// The zone of a part's machine, both counting from 0. Clients and outside services have
    /// none, and nor does anything in a design with a single zone.
    pub fn zone_of(&self, part: usize, machine: u32) -> Option<u32> {
        let part = &self.parts[part];
        let zones = self.zones();
        (zones > 1 && part.kind.is_hosted()).then(|| {
            part.settings
                .read::<Zone>("zone")
                .index()
                .unwrap_or(machine % zones)
        })
    }
}
