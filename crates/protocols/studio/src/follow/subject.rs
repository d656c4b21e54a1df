//! The requests and anomalies that can be followed.

use crate::message::RequestId;
use crate::status::{Anomaly, AnomalyKind};

/// A request or an anomaly.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Subject {
    /// The request with this number.
    Request(RequestId),
    /// One case of a category, counted from 0.
    Case(Category, u64),
}

/// A list of cases to choose from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Category {
    /// Recent requests, starting with the nearest to their median latency.
    Typical,
    /// The slowest requests that succeeded, slowest first.
    Slow,
    /// The latest requests that failed, newest first.
    Failed,
    /// Every confirmed write that was lost.
    Lost,
    /// Every payment that was applied again.
    Duplicate,
    /// Every stale read.
    Stale,
    /// Every read of a value that the database had lost.
    Ghost,
}

impl Subject {
    /// A recent request with about the median latency.
    pub const TYPICAL: Self = Self::Case(Category::Typical, 0);
    /// The slowest request that succeeded.
    pub const SLOW: Self = Self::Case(Category::Slow, 0);
    /// The latest request that failed.
    pub const FAILED: Self = Self::Case(Category::Failed, 0);

    /// The subject that refers to this anomaly.
    pub fn of(anomaly: &Anomaly) -> Self {
        Self::Case(Category::of(anomaly), anomaly.index)
    }
}

impl Category {
    /// Every category, in the order of a menu.
    pub const ALL: [Self; 7] = [
        Self::Typical,
        Self::Slow,
        Self::Failed,
        Self::Lost,
        Self::Duplicate,
        Self::Stale,
        Self::Ghost,
    ];

    /// The category of an anomaly.
    pub fn of(anomaly: &Anomaly) -> Self {
        match anomaly.kind {
            AnomalyKind::Lost { .. } => Self::Lost,
            AnomalyKind::Duplicate { .. } => Self::Duplicate,
            AnomalyKind::Stale { .. } => Self::Stale,
            AnomalyKind::Ghost { .. } => Self::Ghost,
        }
    }

    /// The category's name in a menu.
    pub fn label(self) -> &'static str {
        match self {
            Self::Typical => "Typical requests",
            Self::Slow => "Slowest requests",
            Self::Failed => "Latest failures",
            Self::Lost => "Lost writes",
            Self::Duplicate => "Duplicate payments",
            Self::Stale => "Stale reads",
            Self::Ghost => "Reads of lost writes",
        }
    }
}
