//! Putting a new part on a connection or beside a part, with whatever it needs in order to work.

use crate::design::error::Result;
use crate::design::{Connection, Design, DesignError, Item, Kind, Part};

impl Design {
    /// The kinds that [`insert`](Self::insert) accepts here. There may be none.
    pub fn offers(&self, place: Item) -> Vec<Kind> {
        Kind::ALL
            .into_iter()
            .filter(|&kind| self.insert(kind, place).is_ok())
            .collect()
    }

    /// Adds a part, and returns the new design with the part's index. Existing parts and
    /// connections keep their indices.
    ///
    /// A shard router brings a second shard, and a queue brings its consumer.
    pub fn insert(&self, kind: Kind, place: Item) -> Result<(Self, usize)> {
        let misplaced = || DesignError::new(placement_hint(kind));
        let (design, part) = self
            .clone_if_contains(place)?
            .with_part(kind, place)
            .ok_or_else(misplaced)?;
        Ok((design.validated()?, part))
    }

    /// The design with the new part, or `None` if that kind does not belong at `place`. The result
    /// is not validated, so it may exceed the limits.
    pub(super) fn with_part(mut self, kind: Kind, place: Item) -> Option<(Self, usize)> {
        let part = match place {
            Item::Part(part) => self.put_beside(kind, part),
            Item::Connection(index) => self.put_on(kind, index),
            Item::Site => None,
        }?;
        Some((self, part))
    }

    fn put_on(&mut self, kind: Kind, index: usize) -> Option<usize> {
        let Connection { from, to, .. } = self.connections[index];
        match (kind, self.ends(index)) {
            (Kind::Clients, _) | (_, (_, Kind::Cache | Kind::Queue)) => None,
            (Kind::Cache | Kind::Queue | Kind::Outside, (Kind::Service, _))
            | (Kind::Database, (Kind::Service, Kind::Database))
            | (Kind::Database, (Kind::Router, _))
            // Nothing can stand between a balancer and its instances, so a part inserted on that
            // connection is placed beside one of its two ends instead.
            | (Kind::Limiter | Kind::Breaker, (Kind::Balancer, _)) => self.put_beside(kind, from),
            (Kind::Service, (Kind::Balancer | Kind::Queue, _))
            | (Kind::Cache | Kind::Database | Kind::Router, _) => self.put_beside(kind, to),
            _ => self.splice(kind, &[index]),
        }
    }

    fn put_beside(&mut self, kind: Kind, part: usize) -> Option<usize> {
        let behind = self.behind(part);
        match (kind, self.parts[part].kind) {
            (Kind::Clients, Kind::Clients) => {
                let group = self.push(kind, "Visitors");
                self.connections.push(Connection::new(group, behind?));
                Some(group)
            }
            (Kind::Cache, Kind::Service) if behind.is_some() && self.cache(part).is_none() => {
                let cache = self.append(part, kind, kind.label());
                // Use a short timeout, so that a dead cache delays a request only briefly.
                self.connections
                    .last_mut()?
                    .settings
                    .set("timeout", "20ms")
                    .ok()?;
                Some(cache)
            }
            (Kind::Queue, Kind::Service) if self.queue(part).is_none() => {
                let queue = self.append(part, kind, kind.label());
                let consumer = self.append(queue, Kind::Service, "Consumer");
                if let Some(next) = self.next(part) {
                    let call = &self.connections[next];
                    let mut onward = Connection::new(consumer, call.to);
                    for name in ["requests", "pass_key", "spread"] {
                        let value = call.settings.get(name)?.to_string();
                        // A queue's consumer gets no reads, so it would never make a call that is
                        // only for reads.
                        if value != "reads" {
                            onward.settings.set(name, &value).ok()?;
                        }
                    }
                    self.connections.push(onward);
                }
                Some(queue)
            }
            (Kind::Database, Kind::Service) if behind.is_none() && self.is_chain() => {
                Some(self.add_store())
            }
            (Kind::Database | Kind::Outside, Kind::Service) => self.add_dependency(part, kind),
            (Kind::Database, Kind::Router) => self.add_shard(part),
            (Kind::Database, Kind::Database) => self.add_shard(self.caller(part, Kind::Router)?),
            (Kind::Router, Kind::Database) => {
                let router = self.put_before(kind, part)?;
                self.parts[part].settings.set("joins_at", "0s").ok()?;
                self.add_shard(router).and(Some(router))
            }
            (Kind::Service, Kind::Service) => match self.next(part) {
                Some(next) => self.splice(kind, &[next]),
                None => self.add_dependency(part, kind),
            },
            (Kind::Service | Kind::Balancer | Kind::Limiter | Kind::Breaker, Kind::Clients) => {
                self.splice(kind, &[self.next(part)?])
            }
            (Kind::Limiter | Kind::Breaker, _) => {
                self.put_before(kind, self.caller(part, Kind::Balancer).unwrap_or(part))
            }
            (Kind::Service | Kind::Balancer, _) => self.put_before(kind, part),
            _ => None,
        }
    }

    /// Puts a new part between this one and all its callers, except for queues.
    fn put_before(&mut self, kind: Kind, part: usize) -> Option<usize> {
        let calls: Vec<_> = self
            .incoming(part)
            .filter(|&index| self.ends(index).0 != Kind::Queue)
            .collect();
        self.splice(kind, &calls)
    }

    /// Diverts connections that end at the same part through a new one. Callers keep their retries.
    fn splice(&mut self, kind: Kind, connections: &[usize]) -> Option<usize> {
        let fits = |&index: &usize| {
            let (from, to) = self.ends(index);
            from.may_lead_to(kind) && kind.may_lead_to(to) && !to.is_aside()
        };
        let first = *connections
            .first()
            .filter(|_| connections.iter().all(fits))?;
        let part = self.push(kind, kind.label());
        let mut onward = Connection::new(part, self.connections[first].to);
        // Copy these settings to the new onward connection. With a longer timeout than its
        // caller's, a breaker would count abandoned calls as successes. `pass_key` and `spread`
        // concern the callee, so they belong on the connection that reaches it.
        for name in ["timeout", "pass_key", "spread"] {
            let value = self.connections[first].settings.get(name)?;
            onward.settings.set(name, &value.to_string()).ok()?;
        }
        for &index in connections {
            self.connections[index].to = part;
            self.use_every_instance(index)?;
        }
        self.connections.push(onward);
        Some(part)
    }

    /// Lets a call to a new service reach any instances that it is given later.
    fn use_every_instance(&mut self, index: usize) -> Option<()> {
        if self.is_relevant(Item::Connection(index), "spread") {
            self.connections[index].settings.set("spread", "on").ok()?;
        }
        Some(())
    }

    /// Adds the first database, at the end of every route.
    fn add_store(&mut self) -> usize {
        let last_services: Vec<_> = self
            .parts_of(Kind::Service)
            .filter(|&part| self.next(part).is_none())
            .collect();
        let database = self.push(Kind::Database, "Shard");
        self.connections.extend(
            last_services
                .into_iter()
                .map(|from| Connection::new(from, database)),
        );
        database
    }

    /// Adds a shard that is set up like the first.
    fn add_shard(&mut self, router: usize) -> Option<usize> {
        let first_shard = self.first_shard(router)?;
        let link = self.connections[self.connection(router, first_shard)?]
            .settings
            .clone();
        let shard = self.append(router, Kind::Database, "Shard");
        self.parts[shard].settings = self.parts[first_shard].settings.clone();
        self.connections.last_mut()?.settings = link;
        Some(shard)
    }

    fn append(&mut self, from: usize, kind: Kind, name: &str) -> usize {
        let part = self.push(kind, name);
        self.connections.push(Connection::new(from, part));
        part
    }

    /// Adds a part under a free name: A, B, C for databases, and otherwise Cache, Cache B, Cache C.
    /// Numbered names are the last resort, because machines' names are numbered too.
    pub(super) fn push(&mut self, kind: Kind, name: &str) -> usize {
        let lettered = ('A'..='Z').map(|letter| match (kind, letter) {
            (Kind::Database, _) => letter.to_string(),
            (_, 'A') => name.to_owned(),
            _ => format!("{name} {letter}"),
        });
        let ids = self.parts.iter().map(Part::id);
        let taken: Vec<_> = ids.chain(self.machine_names()).collect();
        let is_free = |part: &Part| {
            let mut names = part.machine_names().chain([part.id()]);
            names.all(|name| !taken.iter().any(|other| other.eq_ignore_ascii_case(&name)))
        };
        let free = lettered
            .chain((27..).map(|number| format!("{name} {number}")))
            .map(|name| Part::new(&name, kind))
            .find(is_free);
        self.parts.extend(free);
        self.parts.len() - 1
    }
}

pub(super) fn placement_hint(kind: Kind) -> &'static str {
    match kind {
        Kind::Clients => "A new group of clients goes beside an existing group.",
        Kind::Service => "A service goes between the clients and the data.",
        Kind::Balancer => "A load balancer goes in front of a service that does not have one yet.",
        Kind::Cache => {
            "A cache goes beside a service that calls another part and has no cache yet."
        }
        Kind::Database => "A database goes behind a service or a shard router.",
        Kind::Outside => "An outside service goes behind the service that calls it.",
        Kind::Router => "A shard router goes in front of a database that is not sharded yet.",
        Kind::Queue => "A queue goes behind a service that does not have one yet.",
        Kind::Limiter => "A rate limiter goes between the clients and the data.",
        Kind::Breaker => "A circuit breaker goes between the clients and the data.",
    }
}
