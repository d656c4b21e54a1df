//! What a history can break, by its name in the literature and in a sentence.

/// What a history breaks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Anomaly {
    /// A transaction read what no committed one had left there.
    Read {
        /// Who read it.
        reader: usize,
        /// Of which key.
        key: String,
        /// What is wrong with it.
        fault: ReadFault,
    },
    /// Each of these transactions must come before the next one, and the last before the first. If
    /// several orders of the writes are possible, each has such a cycle, and this is one.
    Cycle(Vec<Dependency>),
}

/// What is wrong with what was read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReadFault {
    /// Nobody wrote it.
    Unwritten,
    /// It was written by a transaction that did not take effect (G1a).
    Aborted,
    /// Its writer changed it once more before it committed (G1b).
    Intermediate,
    /// The reader itself wrote it later.
    Future,
    /// Another answer had the elements of the list in another order.
    OtherOrder,
    /// An element is there twice, or others stand between those of one transaction.
    Torn,
    /// The reader itself had read or written something else there before.
    Internal,
}

/// Why a transaction must come before the next one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Dependency {
    /// The first, as a place in the history.
    pub first: usize,
    /// Why.
    pub kind: DependencyKind,
    /// Which key they have in common.
    pub key: Option<String>,
}

/// The kinds of dependencies.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DependencyKind {
    /// The second overwrote what the first had written.
    WriteWrite,
    /// The second read what the first had written.
    WriteRead,
    /// The second overwrote what the first had read.
    ReadWrite,
    /// The second was asked for when the first had been answered.
    Time,
}

impl Anomaly {
    /// Its name in the literature, as far as it has one.
    pub fn name(&self) -> &'static str {
        let cycle = match self {
            Self::Read { fault, .. } => return fault.name(),
            Self::Cycle(cycle) => cycle,
        };
        let count = |kind| cycle.iter().filter(|one| one.kind == kind).count();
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
        let count = |kind| cycle.iter().filter(|one| one.kind == kind).count();
        // Whether a transaction that missed a write to a key depends on that key in this way too.
        let also = |kind| {
            let mut pairs = cycle.iter().zip(cycle.iter().cycle().skip(1));
            pairs.any(|(into, out)| {
                into.kind == kind && out.kind == ReadWrite && into.key == out.key
            })
        };
        Some(match self.name() {
            "G0" => "dirty write",
            "G1c" => "circular information flow",
            "G-single" if also(WriteWrite) => "lost update",
            "G-single" => "read skew",
            "G2" => "write skew",
            "G-nonadjacent" if count(WriteRead) == count(ReadWrite) => "long fork",
            "real time" if count(ReadWrite) > 0 => "stale read",
            _ => return None,
        })
    }

    /// What happened, with the transactions called by these names.
    pub fn text(&self, name: impl Fn(usize) -> String) -> String {
        let cycle = match self {
            Self::Read { reader, key, fault } => {
                let key = key_in_words(key);
                return format!("{} read {key} {}", name(*reader), fault.text());
            }
            Self::Cycle(cycle) => cycle,
        };
        let next = cycle.iter().cycle().skip(1);
        let steps = cycle.iter().zip(next).map(|(one, next)| {
            let (first, second) = (name(one.first), name(next.first));
            let key = key_in_words(one.key.as_deref().unwrap_or_default());
            match one.kind {
                DependencyKind::WriteWrite => format!("{second} wrote {key} after {first}"),
                DependencyKind::WriteRead => format!("{second} read {key} from {first}"),
                DependencyKind::ReadWrite => format!("{first} missed {second}'s write to {key}"),
                DependencyKind::Time => format!("{second} began after {first} completed"),
            }
        });
        steps.collect::<Vec<_>>().join(", ")
    }
}

/// A key as it stands in a sentence: "x", but "key 7", since a bare number would read as a value.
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
