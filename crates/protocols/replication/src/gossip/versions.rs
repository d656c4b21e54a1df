//! Version vectors: the newest known version of every node, shared until it changes.
//!
//! A node whose disk was emptied counts its updates from 0 again. So that these are not mistaken
//! for old ones, versions are ordered by incarnation first, like the generation in Cassandra's
//! gossip (Lakshman and Malik, "Cassandra: a decentralized structured storage system", 2010).

use std::fmt::{self, Display};
use std::rc::Rc;

use faultline_sim::Fingerprint;

/// Clusters up to this size are written out in full: `1:1, 2:0`.
const FULL_TEXT_NODES_MAX: usize = 12;
/// For a larger cluster, only this many of the updated nodes are listed.
const MAX_LISTED_NODES: usize = 3;

/// A version of a node. The greater is the newer.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Version {
    /// How often the node had restarted when it was last updated.
    pub incarnation: u32,
    /// The node's count of its own updates, including this one.
    pub number: u32,
}

impl Version {
    /// Before any update.
    pub const NONE: Self = Self {
        incarnation: 0,
        number: 0,
    };
}

/// `3`, or `3 (life 2)` for a node that had restarted. The alternate form is the number alone.
impl Display for Version {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.incarnation == 0 || f.alternate() {
            write!(f, "{}", self.number)
        } else {
            write!(
                f,
                "{} (life {})",
                self.number,
                u64::from(self.incarnation) + 1
            )
        }
    }
}

/// A version vector: for every node, the newest version that is known here.
///
/// Clones share the table, so a thousand nodes with the same vector need only one, and messages and
/// checkpoints need no copy.
#[derive(Clone, Debug)]
pub struct Versions(Rc<Table>);

#[derive(Debug)]
struct Table {
    versions: Box<[Version]>,
    /// A hash of the versions, so that a message can be fingerprinted in constant time.
    digest: u64,
}

/// How many versions are newer and how many are older than in another vector.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Difference {
    pub newer: u32,
    pub older: u32,
}

impl Versions {
    /// The vector of a cluster in which no node has been updated.
    pub fn none(nodes: u32) -> Self {
        Self::new(vec![Version::NONE; nodes as usize].into())
    }

    fn new(versions: Box<[Version]>) -> Self {
        let mut fingerprint = Fingerprint::new();
        for version in &versions {
            fingerprint.word(u64::from(version.incarnation) << 32 | u64::from(version.number));
        }
        let digest = fingerprint.value();
        Self(Rc::new(Table { versions, digest }))
    }

    /// The version of the node at an index, or [`Version::NONE`] if there is no such node.
    pub fn of(&self, node: u32) -> Version {
        let version = self.0.versions.get(node as usize);
        version.copied().unwrap_or(Version::NONE)
    }

    /// A hash of all versions. Equal vectors have equal digests.
    pub fn digest(&self) -> u64 {
        self.0.digest
    }

    /// Increments a node's version. `incarnation` is how often that node has restarted.
    pub fn increment(&mut self, node: u32, incarnation: u32) {
        let mut versions = self.0.versions.clone();
        let number = self.of(node).number.saturating_add(1);
        versions[node as usize] = Version {
            incarnation,
            number,
        };
        *self = Self::new(versions);
    }

    /// Compares with another vector.
    pub fn compare(&self, other: &Self) -> Difference {
        let mut difference = Difference::default();
        if !Rc::ptr_eq(&self.0, &other.0) {
            for (mine, theirs) in self.0.versions.iter().zip(&other.0.versions) {
                difference.newer += u32::from(mine > theirs);
                difference.older += u32::from(mine < theirs);
            }
        }
        difference
    }

    /// Takes the newer version of each entry.
    pub fn merge(&mut self, other: &Self) {
        match self.compare(other) {
            Difference { older: 0, .. } => {}
            Difference { newer: 0, .. } => *self = other.clone(),
            _ => {
                let pairs = self.0.versions.iter().zip(&other.0.versions);
                *self = Self::new(pairs.map(|(mine, theirs)| *mine.max(theirs)).collect());
            }
        }
    }

    /// The table's approximate size in bytes, divided among all the clones that share it.
    pub fn size_bytes(&self) -> usize {
        let table = size_of::<Table>() + size_of_val(&*self.0.versions);
        table / Rc::strong_count(&self.0)
    }
}

/// `1:1, 2:0`, with nodes counted from 1. A large cluster lists only some of its updated nodes.
impl Display for Versions {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let versions = (1..).zip(&self.0.versions);
        let is_brief = f.alternate();
        let text = |(node, version): (u32, &Version)| {
            if is_brief {
                format!("{node}:{version:#}")
            } else {
                format!("{node}:{version}")
            }
        };
        if self.0.versions.len() <= FULL_TEXT_NODES_MAX {
            return f.write_str(&versions.map(text).collect::<Vec<_>>().join(", "));
        }
        let updated: Vec<_> = versions
            .filter(|(_, version)| **version > Version::NONE)
            .collect();
        let named = updated.iter().take(MAX_LISTED_NODES).copied().map(text);
        f.write_str(&named.collect::<Vec<_>>().join(", "))?;
        match updated.len() {
            0 => f.write_str("all 0"),
            1..=MAX_LISTED_NODES => f.write_str(", others 0"),
            many => write!(f, " and {} more", many - MAX_LISTED_NODES),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The vector after these updates, each given as a node and its incarnation.
    fn updated(nodes: u32, updates: &[(u32, u32)]) -> Versions {
        let mut versions = Versions::none(nodes);
        for &(node, incarnation) in updates {
            versions.increment(node, incarnation);
        }
        versions
    }

    #[test]
    fn merging_keeps_newer_versions_and_shares_the_table() {
        let [mut mine, theirs] =
            [&[(0, 0), (0, 0)], &[(0, 1), (1, 0)]].map(|updates| updated(3, updates));
        mine.merge(&theirs);
        assert!(
            Rc::ptr_eq(&mine.0, &theirs.0),
            "a later incarnation is newer"
        );
        assert_eq!(mine.to_string(), "1:1 (life 2), 2:1, 3:0");
        let mut both = updated(3, &[(2, 0)]);
        both.merge(&mine);
        assert_eq!(both.to_string(), "1:1 (life 2), 2:1, 3:1");
        let again = updated(3, &[(2, 0), (1, 0), (0, 1)]);
        assert_eq!(both.digest(), again.digest());
        assert_eq!(both.compare(&again), Difference::default());
    }

    #[test]
    fn the_text_of_a_large_cluster_stays_short() {
        let text = |updates: &[(u32, u32)]| updated(1000, updates).to_string();
        assert_eq!(text(&[]), "all 0");
        assert_eq!(text(&[(16, 0)]), "17:1, others 0");
        let five = [(16, 0), (2, 0), (5, 0), (7, 0), (8, 0)];
        assert_eq!(text(&five), "3:1, 6:1, 8:1 and 2 more");
    }
}
