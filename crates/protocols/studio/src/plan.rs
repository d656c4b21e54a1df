//! `Plan` is a design in the form that its machines read: their configuration, which never changes
//! during a run.

mod network;
mod placement;
mod routes;
mod stores;

use std::ops::Range;

use faultline_sim::{NodeId, Span, Time};

use crate::design::{Design, Kind, settings};
use crate::machine::Members;
use crate::message::{Outcome, Request, Value};
pub(crate) use placement::Placement;
use routes::Route;
pub(crate) use routes::Step;
use stores::StorePlan;
pub(crate) use stores::Stores;

/// The points that each cache node has on a ring, as in the ketama clients of memcached.
const CACHE_VIRTUAL_NODES: u32 = 160;

/// A design with its machines numbered, and its settings read.
pub struct Plan {
    pub(crate) design: Design,
    pub(crate) parts: Vec<PartPlan>,
    pub(crate) links: Vec<LinkPlan>,
    /// The part of each machine.
    owners: Vec<usize>,
    /// The zone of each machine.
    zones: Vec<Option<u32>>,
    zone_latency: Span,
    pub(crate) stores: Vec<StorePlan>,
    /// The stores that have databases, and those that are outside services.
    pub(crate) databases: Stores,
    pub(crate) providers: Stores,
    /// Whether any request makes several calls or an optional one, or has a choice of services.
    pub(crate) branches: bool,
    /// How many keys there are.
    pub(crate) keys: u32,
    /// Whether reads carry session tokens.
    pub(crate) has_sessions: bool,
    /// The store whose versions those tokens count.
    pub(crate) session_store: Option<u8>,
}

pub(crate) struct PartPlan {
    pub kind: Kind,
    /// How many parts of its kind come before it. Random streams are numbered by this, so that
    /// adding or renaming a part leaves the others' draws as they were.
    pub ordinal: u32,
    nodes: Range<u32>,
    /// The connection on which the part passes requests on.
    pub next: Option<usize>,
    /// For a cache, which node has each key.
    pub placement: Option<Placement>,
    pub database: Option<settings::Database>,
    /// The store to which the part belongs. `source` is the store whose values the part returns to
    /// reads.
    pub store: Option<u8>,
    pub source: Option<u8>,
    /// The onward route of each operation.
    routes: [Route; 3],
}

pub(crate) struct LinkPlan {
    pub to: usize,
    /// How many of its caller's connections come before it.
    pub lane: usize,
    /// The machines that service discovery lists at first, if its callers use that.
    pub listed: Option<Members>,
    pub settings: settings::Link,
}

impl PartPlan {
    pub fn nodes(&self) -> impl ExactSizeIterator<Item = NodeId> + Clone + use<> {
        self.nodes.clone().map(NodeId)
    }

    pub fn node(&self, index: usize) -> NodeId {
        NodeId(self.nodes.start + index as u32)
    }

    pub fn index_of(&self, node: NodeId) -> usize {
        (node.0 - self.nodes.start) as usize
    }
}

impl Plan {
    pub(crate) fn new(design: Design) -> Self {
        let mut parts = Vec::<PartPlan>::new();
        let mut owners = Vec::new();
        let mut keys = 0;
        for (index, part) in design.parts.iter().enumerate() {
            let kind = part.kind;
            let first = owners.len() as u32;
            owners.extend((0..part.machines()).map(|_| index));
            if kind == Kind::Clients {
                keys = keys.max(settings::Clients::read(&part.settings).keys);
            }
            parts.push(PartPlan {
                kind,
                ordinal: parts.iter().filter(|other| other.kind == kind).count() as u32,
                nodes: first..owners.len() as u32,
                next: design.next(index),
                store: None,
                source: None,
                routes: Default::default(),
                placement: (kind == Kind::Cache).then(|| cache_placement(part)),
                database: (kind == Kind::Database)
                    .then(|| settings::Database::read(&part.settings)),
            });
        }
        let stores = stores::number(&design, &mut parts);
        let session_store = parts.iter().find_map(|part| {
            part.store.filter(|_| {
                part.database
                    .is_some_and(|database| database.read_your_writes)
            })
        });
        let zone =
            |(node, &part): (u32, &usize)| design.zone_of(part, node - parts[part].nodes.start);
        let mut plan = Self {
            zones: (0..).zip(&owners).map(zone).collect(),
            zone_latency: design.site().zone_latency,
            links: (0..design.connections.len())
                .map(|index| link_plan(&design, index))
                .collect(),
            stores,
            databases: stores::of_kind(&parts, Kind::Database),
            providers: stores::of_kind(&parts, Kind::Outside),
            branches: false,
            has_sessions: session_store.is_some(),
            session_store,
            design,
            parts,
            owners,
            keys,
        };
        plan.plan_routes();
        plan
    }

    /// Which database has each key, in the store of a router or a database.
    pub(crate) fn shards_of(&self, part: usize) -> Option<&Placement> {
        self.stores[usize::from(self.parts[part].store?)]
            .shards
            .as_ref()
    }

    /// The stores that keep their writes permanently: databases and providers, but not queues.
    pub(crate) fn permanent_stores(&self) -> Stores {
        let mut stores = self.databases;
        stores.include(self.providers);
        stores
    }

    /// The part of a store that should have a key.
    pub(crate) fn part_for_key(&self, store: u8, key: u32, now: Time) -> usize {
        let StorePlan { part, shards } = &self.stores[usize::from(store)];
        shards
            .as_ref()
            .map_or(*part, |shards| shards.owner_at(now, key))
    }

    /// The version that the outcome of a write adds to its user's session, if any.
    pub(crate) fn session_token(&self, outcome: Outcome) -> Option<u32> {
        match outcome {
            Outcome::Value(value) if value.store == Some(self.session_store?) => {
                Some(value.version)
            }
            _ => None,
        }
    }

    /// Whether a value is recent enough for a read's session.
    pub(crate) fn satisfies(&self, value: Value, read: &Request) -> bool {
        value.version >= read.at_least || value.store != self.session_store
    }

    pub(crate) fn node_count(&self) -> u32 {
        self.owners.len() as u32
    }

    pub(crate) fn count(&self, kind: Kind) -> usize {
        self.parts.iter().filter(|part| part.kind == kind).count()
    }

    pub(crate) fn part_of(&self, node: NodeId) -> usize {
        self.owners[node.index()]
    }

    pub(crate) fn kind_of(&self, node: NodeId) -> Kind {
        self.parts[self.part_of(node)].kind
    }

    pub(crate) fn name(&self, node: NodeId) -> String {
        let part = self.part_of(node);
        self.design.parts[part].machine_name(self.parts[part].index_of(node) as u32)
    }

    /// A machine's name as it appears within a sentence.
    pub(crate) fn name_in_sentence(&self, node: NodeId) -> String {
        let part = self.part_of(node);
        crate::explain::words::machine(&self.design, part, self.parts[part].index_of(node))
    }

    /// The part that a connection leads to.
    pub(crate) fn target(&self, connection: usize) -> &PartPlan {
        &self.parts[self.links[connection].to]
    }

    /// The machines that have a connection to a part.
    pub(crate) fn callers(&self, part: usize) -> impl Iterator<Item = NodeId> {
        let incoming = self.design.incoming(part);
        incoming.flat_map(|index| self.parts[self.design.connections[index].from].nodes())
    }

    /// When a machine starts to take keys: zero unless it is a shard or cache node that joins later.
    pub(crate) fn joins_at(&self, node: NodeId) -> Time {
        let index = self.part_of(node);
        let part = &self.parts[index];
        match (&part.placement, self.shards_of(index)) {
            (Some(nodes), _) => nodes.joins_at(part.index_of(node)),
            (_, Some(shards)) => shards.joins_at(index),
            _ => Time::ZERO,
        }
    }
}

fn link_plan(design: &Design, index: usize) -> LinkPlan {
    let connection = &design.connections[index];
    let (from, to) = (&design.parts[connection.from], &design.parts[connection.to]);
    let mut settings = design.link(index);
    if from.kind == Kind::Queue {
        settings.timeout = settings::Queue::read(&from.settings).redeliver_after;
    }
    if from.kind == Kind::Queue || to.kind == Kind::Cache {
        settings.retries = 0;
    }
    let lane = design
        .outgoing(connection.from)
        .filter(|other| *other < index)
        .count();
    LinkPlan {
        to: connection.to,
        listed: Members::at_start(design, index),
        lane,
        settings,
    }
}

fn cache_placement(part: &crate::design::Part) -> Placement {
    let cache = settings::Cache::read(&part.settings);
    let member = |index| {
        if index < cache.nodes {
            (Time::ZERO, index as usize)
        } else {
            (Time::ZERO + cache.node_joins_at, index as usize)
        }
    };
    Placement::new(
        cache.placement,
        CACHE_VIRTUAL_NODES,
        (0..part.machines()).map(member).collect(),
    )
}
