//! Which settings matter, given the others, and which of them are shown first.

use faultline_runtime::{ParamSpec, Value};
use faultline_sim::Span;

use crate::settings::{Arrivals, Clients, Database, Link, Popularity, Replication, Traffic};
use crate::{Design, Item, Kind};

/// A setting as the inspector shows it.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Setting {
    /// Its name, label, help and range.
    pub spec: &'static ParamSpec,
    /// What it is set to.
    pub value: Value,
    /// Whether it is one of the few that are never folded away.
    pub is_main: bool,
}

impl Design {
    /// The settings that have an effect at present, with the main ones first.
    pub fn settings(&self, item: Item) -> Vec<Setting> {
        let relevant = self
            .values(item)
            .iter()
            .filter(|(spec, _)| self.is_relevant(item, spec.name));
        let (mut main, mut rest): (Vec<_>, Vec<_>) = relevant
            .map(|(spec, value)| Setting {
                spec,
                value,
                is_main: self.is_main(item, spec.name),
            })
            .partition(|setting| setting.is_main);
        // The size of a retry budget follows its switch, which is the last of the main settings.
        rest.sort_by_key(|setting| setting.spec.name != "budget");
        main.extend(rest);
        main
    }

    pub(crate) fn is_main(&self, item: Item, name: &str) -> bool {
        let Item::Part(part) = item else {
            return ["latency", "timeout", "retries", "retry_budget"].contains(&name);
        };
        let main: &[&str] = match self.parts[part].kind {
            Kind::Clients => match self.values(item).read("arrivals") {
                Arrivals::Open => &["rate", "writes", "payments", "traffic"],
                Arrivals::Closed => &["users", "think_time", "writes", "payments"],
            },
            Kind::Service => &["instances", "workers", "service_time", "idempotency"],
            Kind::Balancer => &["policy", "health_checks", "check_interval"],
            Kind::Cache => &["capacity", "ttl", "invalidate", "nodes"],
            Kind::Database => &["replicas", "replication", "replica_reads"],
            Kind::Router | Kind::Queue | Kind::Limiter | Kind::Breaker => return true,
        };
        main.contains(&name)
    }

    pub(crate) fn is_relevant(&self, item: Item, name: &str) -> bool {
        let values = self.values(item);
        let part = match item {
            Item::Part(part) => part,
            Item::Connection(index) => {
                return matters_to_link(Link::read(values), self.ends(index), name);
            }
        };
        match (self.parts[part].kind, name) {
            (Kind::Clients, _) => matters_to_clients(Clients::read(values), name),
            (Kind::Database, "joins_at" | "move_time") => self.is_shard(part),
            (Kind::Database, "read_your_writes") => {
                // Without replicas or a cache there is no copy to skip, but it must be possible to turn it off.
                values.bool(name)
                    || self.parts[part].machines() > 1
                    || self.parts_of(Kind::Cache).next().is_some()
            }
            (Kind::Database, _) => matters_to_database(Database::read(values), name),
            (Kind::Service, "idempotency") => self.parts_of(Kind::Database).next().is_some(),
            (Kind::Balancer, "check_interval" | "unhealthy_after") => values.bool("health_checks"),
            (Kind::Cache, "placement") => self.parts[part].machines() > 1,
            (Kind::Router, "virtual_nodes") => values.choice("placement") == "ring",
            (Kind::Limiter, "per_group") => self.parts_of(Kind::Clients).count() > 1,
            _ => true,
        }
    }
}

fn matters_to_link(link: Link, ends: (Kind, Kind), name: &str) -> bool {
    match (name, ends) {
        ("latency" | "loss", _) => true,
        // A queue redelivers instead of retrying, and a cache that does not answer is a miss.
        (_, (Kind::Queue, _)) => false,
        ("timeout", _) => true,
        (_, (_, Kind::Cache)) => false,
        ("retries", _) => true,
        _ if link.retries == 0 => false,
        ("jitter", _) => link.backoff > Span::ZERO,
        ("budget", _) => link.retry_budget,
        _ => true,
    }
}

fn matters_to_clients(clients: Clients, name: &str) -> bool {
    let is_open = clients.arrivals == Arrivals::Open;
    match name {
        "rate" | "traffic" => is_open,
        "think_time" => !is_open,
        "surge" | "surge_at" | "surge_for" => is_open && clients.traffic != Traffic::Steady,
        "read_back" => clients.writes + clients.payments > 0,
        "skew" => clients.popularity == Popularity::Zipf,
        "hot_share" => clients.popularity == Popularity::Hot,
        _ => true,
    }
}

fn matters_to_database(database: Database, name: &str) -> bool {
    let has_replicas = database.replicas > 0;
    match name {
        "replication" | "replica_reads" | "replica_latency" | "failover" => has_replicas,
        "replicate_every" => has_replicas && database.replication == Replication::Async,
        "failover_after" => has_replicas && database.failover,
        _ => true,
    }
}
