//! Generates random designs that have spare capacity, and random faults for them.
//!
//! The designs are built part by part, because the editor's edits make only the usual shapes.

use faultline_sim::{Purpose, Stream};
use faultline_studio::design::{Connection, Design, Item, Kind, Part};

use super::design_from_routes;
use crate::random::pick;

const TRAFFIC: &str = "Users.rate=60 Users.writes=30 Users.payments=30 Users.keys=20 Users.users=3
    Users.deadline=1s Users.Shop.timeout=3s";
const SHOP: usize = 1;

/// Whether a balancer may choose between different services, which makes routes depend on timing.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Balancers {
    OneService,
    SeveralServices,
}

/// Applies settings such as "workers=1 waiting=hold".
pub(super) fn set(design: &mut Design, item: Item, settings: &str) {
    for (name, value) in settings.split(' ').filter_map(|pair| pair.split_once('=')) {
        design.values_mut(item).set(name, value).unwrap();
    }
}

/// Up to five services that share a few stores, by way of queues, caches, balancers, rate limiters
/// and breakers.
pub(super) fn design(seed: u64, balancers: Balancers) -> Design {
    let random = &mut Stream::derive(seed, Purpose::Chaos, 4);
    loop {
        let mut builder = Builder {
            design: design_from_routes("Users>Shop", TRAFFIC),
            random,
            balancers,
        };
        builder.add_parts();
        builder.choose_settings();
        if builder.design.validate().is_ok() {
            return builder.design;
        }
    }
}

/// Gives some optional calls a short timeout, and returns commands that inject a fault into one
/// machine or part from 1 s to 2 s. A third of the seeds get no fault.
pub(super) fn random_faults(design: &mut Design, seed: u64) -> Vec<(u64, String)> {
    if seed.is_multiple_of(3) {
        return Vec::new();
    }
    let random = &mut Stream::derive(seed, Purpose::Chaos, 5);
    for call in 0..design.connections.len() {
        if design.link(call).optional && random.percent(50.0) {
            set(design, Item::Connection(call), "timeout=8ms");
        }
    }
    let part = pick(random, &design.parts[SHOP..]);
    let id = part.id();
    let machine = part.machine_name(0);
    let [harm, repair] = pick(
        random,
        &[
            [format!("crash {machine}"), format!("restart {machine}")],
            [format!("pause {machine}"), format!("resume {machine}")],
            [format!("partition {machine}"), "heal".to_owned()],
            [format!("slow-part {id} 200"), format!("slow-part {id} 1")],
        ],
    );
    vec![(1, harm), (2, repair)]
}

struct Builder<'a> {
    design: Design,
    random: &'a mut Stream,
    balancers: Balancers,
}

impl Builder<'_> {
    fn add(&mut self, kind: Kind) -> usize {
        let letter = char::from(b'A' + self.design.parts_of(kind).count() as u8);
        let name = format!("{} {letter}", kind.label());
        self.design.parts.push(Part::new(&name, kind));
        self.design.parts.len() - 1
    }

    fn connect(&mut self, from: usize, to: usize) {
        if self.design.connection(from, to).is_none() {
            self.design.connections.push(Connection::new(from, to));
        }
    }

    fn add_store(&mut self) -> usize {
        if self.random.percent(80.0) {
            return self.add(Kind::Database);
        }
        let router = self.add(Kind::Router);
        for _ in 0..2 {
            let shard = self.add(Kind::Database);
            self.connect(router, shard);
        }
        router
    }

    /// Adds the services, stores and calls. Calls only go to later services, so there is no cycle.
    fn add_parts(&mut self) {
        let mut callees = vec![SHOP];
        for _ in 0..self.random.index(5) {
            callees.push(self.add(Kind::Service));
        }
        let services = callees.clone();
        for _ in 0..=self.random.index(3) {
            callees.push(self.add_store());
        }
        if self.random.percent(50.0) {
            callees.push(self.add(Kind::Outside));
        }
        for (index, &service) in services.iter().enumerate() {
            let later = &services[index + 1..];
            for _ in 0..pick(self.random, &[0, 1, 1, 2, 2, 2, 3]) {
                let callee = pick(self.random, &callees[index + 1..]);
                self.add_call(service, callee, later);
            }
            if !later.is_empty() && self.random.percent(45.0) {
                let queue = self.add(Kind::Queue);
                let consumer = pick(self.random, later);
                self.connect(service, queue);
                self.connect(queue, consumer);
            }
            if self.design.next(service).is_some() && self.random.percent(20.0) {
                let cache = self.add(Kind::Cache);
                self.connect(service, cache);
            }
        }
        for (index, &callee) in callees.iter().enumerate().skip(1) {
            if self.design.incoming(callee).next().is_none() {
                let caller = pick(self.random, &services[..index.min(services.len())]);
                self.connect(caller, callee);
            }
        }
    }

    fn add_call(&mut self, caller: usize, callee: usize, later: &[usize]) {
        let kind = match self.random.index(12) {
            0 => Kind::Limiter,
            1 => Kind::Breaker,
            2..=5 if later.contains(&callee) => Kind::Balancer,
            _ => return self.connect(caller, callee),
        };
        let between = self.add(kind);
        self.connect(caller, between);
        self.connect(between, callee);
        if kind == Kind::Balancer && self.balancers == Balancers::SeveralServices {
            let other = pick(self.random, later);
            self.connect(between, other);
        }
    }

    fn choose_settings(&mut self) {
        // Use idempotency keys everywhere or nowhere. With keys on only some routes, the number of
        // copies would depend on which arrives first.
        let has_keys = self.random.percent(50.0);
        for item in self.design.items().skip(1) {
            let (usual, unusual): (&str, &[&str]) = match item {
                Item::Part(part) => match self.design.parts[part].kind {
                    Kind::Service => (
                        "workers=48 service_time=2ms",
                        &[
                            "waiting=hold",
                            "waiting=hold workers=16",
                            "calls=parallel",
                            "instances=2",
                        ],
                    ),
                    Kind::Database => (
                        "workers=32 failover_after=400ms",
                        &["replication=sync", "replication=sync", "replica_reads=true"],
                    ),
                    Kind::Outside => ("service_time=10ms", &[]),
                    Kind::Queue => ("prefetch=32", &["instances=2"]),
                    Kind::Limiter => ("rate=5000 burst=1000", &[]),
                    Kind::Cache => ("", &["single_flight=true"]),
                    _ => ("", &[]),
                },
                Item::Connection(call) if self.design.ends(call).0 == Kind::Service => (
                    "",
                    &[
                        pick(
                            self.random,
                            &["requests=reads", "requests=writes", "requests=payments"],
                        ),
                        "optional=true",
                        pick(
                            self.random,
                            &["fan_out=2", "requests=payments", "spread=true"],
                        ),
                    ],
                ),
                _ => ("", &[]),
            };
            set(&mut self.design, item, usual);
            for settings in unusual {
                if self.random.percent(22.0) {
                    set(&mut self.design, item, settings);
                }
            }
            for key in ["idempotency", "pass_key"] {
                if has_keys && self.design.values(item).get(key).is_some() {
                    set(&mut self.design, item, &format!("{key}=true"));
                }
            }
        }
    }
}
