//! Isolation anomalies, with their names in the literature and descriptions in words.

/// An isolation anomaly: the evidence that a history violates a level.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Anomaly {
    /// A read that is invalid whatever the version order, such as a dirty read.
    Read {
        /// Index of the reading transaction in the history.
        reader: usize,
        /// The key that it read.
        key: String,
        /// The reason that the read is invalid.
        fault: ReadFault,
    },
    /// A cycle in the dependency graph: each transaction must precede the next, and the last must
    /// precede the first. If several version orders are possible, each has a cycle, and this is one
    /// of them.
    Cycle(Vec<Dependency>),
}

/// The ways in which a read can be invalid.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReadFault {
    /// Garbage read: no transaction wrote the value.
    Unwritten,
    /// Aborted read (G1a): the value was written by a transaction that did not commit.
    Aborted,
    /// Intermediate read (G1b): the writer changed the value again before it committed.
    Intermediate,
    /// Future read: the reader itself wrote the value, but only later.
    Future,
    /// Incompatible order: another read returned the list's elements in a different order.
    OtherOrder,
    /// A list has a duplicate element, or one transaction's appends are interleaved with another's.
    Torn,
    /// Internal inconsistency: the read contradicts the same transaction's earlier read or write.
    Internal,
}

/// An edge of a dependency cycle, which leads to the `first` of the next edge.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Dependency {
    /// Index in the history of the transaction that must come first.
    pub first: usize,
    /// The kind of dependency.
    pub kind: DependencyKind,
    /// The key on which the two conflict; `None` for a real-time dependency.
    pub key: Option<String>,
}

/// The kinds of dependencies.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DependencyKind {
    /// Write dependency (*ww*): the second transaction overwrote a version that the first wrote.
    WriteWrite,
    /// Read dependency (*wr*): the second transaction read a version that the first wrote.
    WriteRead,
    /// Anti-dependency (*rw*): the second transaction overwrote a version that the first read.
    ReadWrite,
    /// Real-time dependency: the second transaction began after the first had completed.
    Time,
}

impl Anomaly {
    /// Its name in the literature, such as `G1c` or `G-single`.
    pub fn name(&self) -> &'static str {
        let cycle = match self {
            Self::Read { fault, .. } => return fault.name(),
            Self::Cycle(cycle) => cycle,
        };
        let count = |kind| cycle.iter().filter(|edge| edge.kind == kind).count();
        let is_rw = |at: usize| cycle[at % cycle.len()].kind == DependencyKind::ReadWrite;
        if count(DependencyKind::Time) > 0 {
            return "real time";
        }
        match count(DependencyKind::ReadWrite) {
            0 if count(DependencyKind::WriteRead) == 0 => "G0",
            0 => "G1c",
            1 => "G-single",
            _ if (0..cycle.len()).any(|at| is_rw(at) && is_rw(at + 1)) => "G2",
            _ => "G-nonadjacent",
        }
    }

    /// The name by which textbooks and database manuals know it, if it has one.
    pub fn common_name(&self) -> Option<&'static str> {
        use DependencyKind::{ReadWrite, WriteRead, WriteWrite};
        let cycle = match self {
            Self::Read { fault, .. } => return fault.common_name(),
            Self::Cycle(cycle) => cycle,
        };
        let count = |kind| cycle.iter().filter(|edge| edge.kind == kind).count();
        // Whether the cycle has an edge of this kind followed by an anti-dependency on the same
        // key.
        let precedes_rw = |kind| {
            let mut pairs = cycle.iter().zip(cycle.iter().cycle().skip(1));
            pairs.any(|(into, out)| {
                into.kind == kind && out.kind == ReadWrite && into.key == out.key
            })
        };
        Some(match self.name() {
            "G0" => "dirty write",
            "G1c" => "circular information flow",
            "G-single" if precedes_rw(WriteWrite) => "lost update",
            "G-single" => "read skew",
            "G2" => "write skew",
            "G-nonadjacent" if count(WriteRead) == count(ReadWrite) => "long fork",
            "real time" if count(ReadWrite) > 0 => "stale read",
            _ => return None,
        })
    }

    /// Describes the anomaly in words. `name` gives the name of the transaction at an index.
    pub fn text(&self, name: impl Fn(usize) -> String) -> String {
        let cycle = match self {
            Self::Read { reader, key, fault } => {
                let key = key_in_words(key);
                return format!("{} read {key} {}", name(*reader), fault.text());
            }
            Self::Cycle(cycle) => cycle,
        };
        let next = cycle.iter().cycle().skip(1);
        let steps = cycle.iter().zip(next).map(|(edge, next)| {
            let (first, second) = (name(edge.first), name(next.first));
            let key = key_in_words(edge.key.as_deref().unwrap_or_default());
            match edge.kind {
                DependencyKind::WriteWrite => format!("{second} wrote {key} after {first}"),
                DependencyKind::WriteRead => format!("{second} read {key} from {first}"),
                DependencyKind::ReadWrite => format!("{first} missed {second}'s write to {key}"),
                DependencyKind::Time => format!("{second} began after {first} completed"),
            }
        });
        steps.collect::<Vec<_>>().join(", ")
    }
}

/// A key as it appears in a sentence: "x", but "key 7", since a bare number would read as a value.
pub fn key_in_words(key: &str) -> String {
    match key.chars().next() {
        Some(first) if first.is_alphabetic() => key.to_owned(),
        Some(_) => format!("key {key}"),
        None => "the empty key".to_owned(),
    }
}

impl ReadFault {
    const fn name(self) -> &'static str {
        match self {
            Self::Aborted => "G1a",
            Self::Intermediate => "G1b",
            Self::Future => "G1c",
            Self::Unwritten => "unwritten",
            Self::OtherOrder => "incompatible order",
            Self::Torn => "torn list",
            Self::Internal => "internal",
        }
    }

    const fn common_name(self) -> Option<&'static str> {
        match self {
            Self::Aborted => Some("dirty read"),
            Self::Intermediate => Some("intermediate read"),
            _ => None,
        }
    }

    const fn text(self) -> &'static str {
        match self {
            Self::Aborted => "from an aborted transaction",
            Self::Intermediate => "and saw another transaction's intermediate write",
            Self::Future => "and saw a value that it only wrote later",
            Self::Unwritten => "and saw a value that was never written",
            Self::OtherOrder => "in an order that conflicts with other reads",
            Self::Torn => "with an element duplicated or out of place",
            Self::Internal => "and contradicted its own earlier read or write",
        }
    }
}
