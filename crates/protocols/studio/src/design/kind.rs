//! The kinds of part, and which of them can send requests to which.

use faultline_runtime::ParamSpec;

use crate::design::settings;

/// The kind of a part.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Kind {
    /// A group of users who send reads, writes and payments.
    Clients,
    /// Runs your code on each request, with a fixed number of workers.
    Service,
    /// Spreads requests over the instances of a service.
    Balancer,
    /// Keeps recently read values in memory, beside a service.
    Cache,
    /// Stores values on a primary, and copies them to its replicas.
    Database,
    /// Splits the keys between several databases.
    Router,
    /// Accepts a service's writes at once, and holds them for a consumer.
    Queue,
    /// Rejects requests above a set rate.
    Limiter,
    /// Rejects requests at once while the part behind it is failing.
    Breaker,
    /// Somebody else's service, such as a payment provider, which you cannot resize.
    Outside,
}

impl Kind {
    /// Every kind, in the order offered.
    pub const ALL: [Self; 10] = [
        Self::Clients,
        Self::Service,
        Self::Balancer,
        Self::Cache,
        Self::Database,
        Self::Router,
        Self::Queue,
        Self::Limiter,
        Self::Breaker,
        Self::Outside,
    ];

    /// The kind that a file calls by this name.
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|kind| kind.name() == name)
    }

    /// The kind's name in a design's file.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Clients => "clients",
            Self::Service => "service",
            Self::Balancer => "load-balancer",
            Self::Cache => "cache",
            Self::Database => "database",
            Self::Router => "shard-router",
            Self::Queue => "queue",
            Self::Limiter => "rate-limiter",
            Self::Breaker => "circuit-breaker",
            Self::Outside => "outside-service",
        }
    }

    /// The kind's name on a button.
    pub const fn label(self) -> &'static str {
        match self {
            Self::Clients => "Clients",
            Self::Service => "Service",
            Self::Balancer => "Load balancer",
            Self::Cache => "Cache",
            Self::Database => "Database",
            Self::Router => "Shard router",
            Self::Queue => "Queue",
            Self::Limiter => "Rate limiter",
            Self::Breaker => "Circuit breaker",
            Self::Outside => "Outside service",
        }
    }

    /// The kind's name within a sentence.
    pub const fn noun(self) -> &'static str {
        match self {
            Self::Clients => "clients",
            Self::Service => "service",
            Self::Balancer => "load balancer",
            Self::Cache => "cache",
            Self::Database => "database",
            Self::Router => "shard router",
            Self::Queue => "queue",
            Self::Limiter => "rate limiter",
            Self::Breaker => "circuit breaker",
            Self::Outside => "outside service",
        }
    }

    /// A one-sentence description of the kind.
    pub const fn help(self) -> &'static str {
        match self {
            Self::Clients => "A group of users who send reads, writes and payments.",
            Self::Service => "Runs your code on each request, with a fixed number of workers.",
            Self::Balancer => "Spreads requests over the instances of a service.",
            Self::Cache => "Keeps recently read values in memory, beside a service.",
            Self::Database => "Stores values on a primary, and copies them to its replicas.",
            Self::Router => "Splits the keys between several databases.",
            Self::Queue => "Accepts a service's writes at once, and holds them for a consumer.",
            Self::Limiter => "Rejects requests above a set rate.",
            Self::Breaker => "Rejects requests at once while the part behind it is failing.",
            Self::Outside => {
                "Somebody else's service, such as a payment provider, which you cannot resize."
            }
        }
    }

    /// The slug of the lesson that explains this kind of part.
    pub const fn lesson(self) -> &'static str {
        match self {
            Self::Clients => "01-nodes",
            Self::Service => "02-scaling",
            Self::Balancer => "03-balancing",
            Self::Cache => "11-stampede",
            Self::Database => "46-primary-backup",
            Self::Router => "05-sharding",
            Self::Queue => "57-outbox",
            Self::Limiter => "04-rate-limiting",
            Self::Breaker => "10-breaker",
            Self::Outside => "30-once-or-twice",
        }
    }

    /// The settings that a part of this kind has.
    pub const fn specs(self) -> &'static [ParamSpec] {
        match self {
            Self::Clients => settings::Clients::PARAMS,
            Self::Service => settings::Service::PARAMS,
            Self::Balancer => settings::Balancer::PARAMS,
            Self::Cache => settings::Cache::PARAMS,
            Self::Database => settings::Database::PARAMS,
            Self::Router => settings::Router::PARAMS,
            Self::Queue => settings::Queue::PARAMS,
            Self::Limiter => settings::Limiter::PARAMS,
            Self::Breaker => settings::Breaker::PARAMS,
            Self::Outside => settings::Outside::PARAMS,
        }
    }

    /// Whether a part of this kind may send requests to a part of kind `to`.
    pub fn may_lead_to(self, to: Self) -> bool {
        match self {
            Self::Service => to != Self::Clients,
            Self::Clients if to == Self::Outside => false,
            Self::Clients | Self::Limiter | Self::Breaker => to != Self::Clients && !to.is_aside(),
            Self::Balancer | Self::Queue => to == Self::Service,
            Self::Router => to == Self::Database,
            Self::Cache | Self::Database | Self::Outside => false,
        }
    }

    /// Whether this is a cache or a queue, which is attached beside a service rather than on the
    /// path to the data.
    pub fn is_aside(self) -> bool {
        matches!(self, Self::Cache | Self::Queue)
    }

    /// Whether a part of this kind runs on the design's own machines, which are placed in its
    /// zones.
    pub fn is_hosted(self) -> bool {
        !matches!(self, Self::Clients | Self::Outside)
    }

    /// Whether a part of this kind can be connected to several parts of kind `to`.
    pub(crate) fn branches_to(self, to: Self) -> bool {
        matches!(self, Self::Service | Self::Balancer | Self::Router) && !to.is_aside()
    }

    /// Whether connections to these two kinds have the same role: cache, queue or ordinary
    /// dependency.
    pub(crate) fn shares_role_with(self, other: Self) -> bool {
        self == other || !(self.is_aside() || other.is_aside())
    }

    /// Whether a part of this kind can answer a request itself, and so needs nothing behind it.
    pub(crate) fn answers(self) -> bool {
        matches!(
            self,
            Self::Service | Self::Cache | Self::Database | Self::Outside
        )
    }
}
