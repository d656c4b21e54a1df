//! A design as a graph of parts and connections.

use faultline_runtime::Values;
use faultline_sim::Span;

use crate::design::file::Comments;
use crate::design::settings::Link;
use crate::design::{Kind, Part};

/// A system made of parts.
#[derive(Clone, Debug, PartialEq)]
pub struct Design {
    /// The design's title.
    pub title: String,
    /// A sentence that suggests what to try. May be empty.
    pub note: String,
    /// The design's parts. Everything else refers to a part by its index here.
    pub parts: Vec<Part>,
    /// The connections along which parts send requests.
    pub connections: Vec<Connection>,
    /// The values of [`Site::PARAMS`](crate::design::settings::Site::PARAMS).
    pub(crate) site: Values,
    pub(crate) comments: Comments,
}

/// A path for requests, and for their responses in the other direction.
#[derive(Clone, Debug, PartialEq)]
pub struct Connection {
    /// The part that sends the requests.
    pub from: usize,
    /// The part that receives them.
    pub to: usize,
    /// The values of [`Link::PARAMS`].
    pub settings: Values,
    pub(crate) comments: Comments,
}

/// Something that can be selected, and has settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Item {
    /// An index into [`Design::parts`].
    Part(usize),
    /// An index into [`Design::connections`].
    Connection(usize),
    /// The design as a whole, which has the zones.
    Site,
}

impl Connection {
    /// A connection with the default settings.
    pub fn new(from: usize, to: usize) -> Self {
        Self {
            from,
            to,
            settings: Values::defaults(Link::PARAMS),
            comments: Comments::new(),
        }
    }
}

impl Design {
    /// The part with this name, or else with this identifier or label in either case.
    pub fn find(&self, name: &str) -> Option<usize> {
        let name = name.trim();
        let by = |text: fn(&Part) -> String| {
            self.parts
                .iter()
                .position(|part| text(part).eq_ignore_ascii_case(name))
        };
        let exact = self.parts.iter().position(|part| part.name == name);
        exact.or_else(|| by(Part::id)).or_else(|| by(Part::label))
    }

    /// Every part, and then every connection.
    pub fn items(&self) -> impl Iterator<Item = Item> + use<> {
        let connections = (0..self.connections.len()).map(Item::Connection);
        (0..self.parts.len()).map(Item::Part).chain(connections)
    }

    /// Everything that has settings.
    pub fn items_and_site(&self) -> impl Iterator<Item = Item> + use<> {
        self.items().chain([Item::Site])
    }

    /// The parts of one kind.
    pub fn parts_of(&self, kind: Kind) -> impl Iterator<Item = usize> + '_ {
        (0..self.parts.len()).filter(move |&part| self.parts[part].kind == kind)
    }

    /// The connection from one part to another.
    pub fn connection(&self, from: usize, to: usize) -> Option<usize> {
        self.outgoing(from)
            .find(|&index| self.connections[index].to == to)
    }

    /// The connections on which a part sends requests.
    pub fn outgoing(&self, part: usize) -> impl Iterator<Item = usize> + '_ {
        (0..self.connections.len()).filter(move |&index| self.connections[index].from == part)
    }

    /// The connections on which a part receives requests.
    pub fn incoming(&self, part: usize) -> impl Iterator<Item = usize> + '_ {
        (0..self.connections.len()).filter(move |&index| self.connections[index].to == part)
    }

    /// The connection from a service to its cache.
    pub fn cache(&self, part: usize) -> Option<usize> {
        self.in_role(part, Kind::Cache)
    }

    /// The connection from a service to the queue that takes its writes.
    pub fn queue(&self, part: usize) -> Option<usize> {
        self.in_role(part, Kind::Queue)
    }

    /// Whether a part is a database behind a shard router.
    pub fn is_shard(&self, part: usize) -> bool {
        self.caller(part, Kind::Router).is_some()
    }

    /// For each part, the number of connections on the longest path to it from any clients.
    pub fn tiers(&self) -> Vec<usize> {
        let mut tiers = vec![0; self.parts.len()];
        for index in self.downstream() {
            let Connection { from, to, .. } = self.connections[index];
            tiers[to] = tiers[to].max(tiers[from] + 1);
        }
        tiers
    }

    /// How many machines there are. A group of clients counts as one.
    pub fn machines(&self) -> u32 {
        self.parts.iter().map(Part::machines).sum()
    }

    /// Every machine's name, in the order of the parts.
    pub fn machine_names(&self) -> Vec<String> {
        self.parts.iter().flat_map(Part::machine_names).collect()
    }

    /// The price of every machine, in dollars a month.
    pub fn cost_usd(&self) -> u32 {
        self.parts.iter().map(Part::cost_usd).sum()
    }

    /// "Database A", or "Shop → Database A".
    pub fn label(&self, item: Item) -> String {
        self.item_name(item, Part::label, " → ")
    }

    /// The prefix of an item's parameter names, such as `A` or `Shop.A`.
    pub fn id(&self, item: Item) -> String {
        self.item_name(item, Part::id, ".")
    }

    /// All the settings of a part or a connection.
    pub fn values(&self, item: Item) -> &Values {
        match item {
            Item::Part(index) => &self.parts[index].settings,
            Item::Connection(index) => &self.connections[index].settings,
            Item::Site => &self.site,
        }
    }

    /// An item's settings, mutably. The design must then be [validated](Self::validate) again.
    pub fn values_mut(&mut self, item: Item) -> &mut Values {
        match item {
            Item::Part(index) => &mut self.parts[index].settings,
            Item::Connection(index) => &mut self.connections[index].settings,
            Item::Site => &mut self.site,
        }
    }

    /// The kinds of part that a connection leads from and to.
    pub fn ends(&self, connection: usize) -> (Kind, Kind) {
        let Connection { from, to, .. } = self.connections[connection];
        (self.parts[from].kind, self.parts[to].kind)
    }

    /// The first of a part's outgoing connections that has the same role (cache, queue or
    /// dependency) as a connection to `kind`.
    pub(crate) fn in_role(&self, part: usize, kind: Kind) -> Option<usize> {
        self.outgoing(part)
            .find(|&index| self.ends(index).1.shares_role_with(kind))
    }

    /// The part to which this one passes requests on.
    pub(crate) fn behind(&self, part: usize) -> Option<usize> {
        self.next(part).map(|index| self.connections[index].to)
    }

    /// The first part of a kind that sends requests to this one.
    pub fn caller(&self, part: usize, kind: Kind) -> Option<usize> {
        let mut callers = self
            .incoming(part)
            .map(|index| self.connections[index].from);
        callers.find(|&from| self.parts[from].kind == kind)
    }

    /// The first of a router's shards that is there when the run starts.
    pub(crate) fn first_shard(&self, router: usize) -> Option<usize> {
        let mut shards = self
            .outgoing(router)
            .map(|index| self.connections[index].to);
        shards.find(|&shard| self.parts[shard].settings.span("joins_at") == Span::ZERO)
    }

    /// The connections in topological order, without those on or behind a cycle.
    pub fn downstream(&self) -> Vec<usize> {
        let parts = 0..self.parts.len();
        let mut waiting: Vec<_> = parts
            .clone()
            .map(|part| self.incoming(part).count())
            .collect();
        let mut ready: Vec<_> = parts.filter(|&part| waiting[part] == 0).collect();
        let mut order = Vec::new();
        while let Some(part) = ready.pop() {
            for index in self.outgoing(part) {
                order.push(index);
                let to = self.connections[index].to;
                waiting[to] -= 1;
                if waiting[to] == 0 {
                    ready.push(to);
                }
            }
        }
        order
    }

    /// The first part, other than clients, to which no connection leads.
    pub(crate) fn orphan(&self) -> Option<usize> {
        (0..self.parts.len()).find(|&part| {
            self.parts[part].kind != Kind::Clients && self.incoming(part).next().is_none()
        })
    }

    fn item_name(&self, item: Item, name: fn(&Part) -> String, separator: &str) -> String {
        match item {
            Item::Site => "Site".to_owned(),
            Item::Part(index) => name(&self.parts[index]),
            Item::Connection(index) => {
                let Connection { from, to, .. } = self.connections[index];
                [from, to]
                    .map(|part| name(&self.parts[part]))
                    .join(separator)
            }
        }
    }
}
