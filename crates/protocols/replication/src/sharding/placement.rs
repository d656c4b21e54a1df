//! The keys of a run, and where a list of nodes places them.

use std::cell::{OnceCell, RefCell};
use std::collections::VecDeque;
use std::fmt::{self, Display};
use std::rc::Rc;

use faultline_runtime::text::listed;
use faultline_sim::NodeId;
use faultline_view::Label;
use fixedbitset::FixedBitSet;

use super::hash_quality::avalanche;
use super::hasher::Hasher;
use super::hashing::{Hash, Placer, Strategy};
use super::process::Settings;

/// The most storage nodes a run can have: one per letter.
pub const STORES_MAX: u8 = 26;
/// The most keys that rendezvous places: it hashes each of them with every node.
pub const RENDEZVOUS_MAX: u32 = 10_000;
/// The most keys that a picture shows one by one.
const DOTS_MAX: u32 = 10_000;
/// How many placements are remembered, so that going back in time does not hash again.
const REMEMBERED: usize = 8;

/// Keys by their numbers.
pub type KeySet = FixedBitSet;

/// A storage node: A is 0, Z is 25.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StoreId(pub u8);

impl StoreId {
    pub fn all() -> impl Iterator<Item = Self> {
        (0..STORES_MAX).map(Self)
    }

    /// The storage node that is this node of the kernel; none for the client.
    pub fn of(node: NodeId) -> Option<Self> {
        Some(Self(node.0.checked_sub(1)? as u8))
    }

    pub fn node(self) -> NodeId {
        NodeId(u32::from(self.0) + 1)
    }

    /// The position in lists of all storage nodes.
    pub fn index(self) -> usize {
        self.0.into()
    }

    /// The name that the guide prints and the ring hashes, e.g. "Node A".
    pub fn long_name(self) -> String {
        format!("Node {self}")
    }
}

impl Display for StoreId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", (b'A' + self.0) as char)
    }
}

/// One of the run's keys.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct KeyId(pub usize);

impl Display for KeyId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "key_{}", self.0)
    }
}

/// What can be looked up.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Key {
    Own(KeyId),
    /// Any text but those: no node stores it.
    Text(Label),
}

impl Display for Key {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Own(key) => key.fmt(f),
            Self::Text(text) => f.write_str(text),
        }
    }
}

/// The run's keys with their hashes, and the rule that places them.
#[derive(Clone, Debug)]
pub struct Keyspace {
    pub settings: Settings,
    /// None if a learner's router places the keys.
    pub strategy: Option<Strategy>,
    pub hasher: Hasher,
    names: Vec<String>,
    pub hashes: Vec<Hash>,
    /// How wide the ring is.
    pub width_bits: u32,
    /// Steps that a learner's hash takes for a key, on average; 0 without one.
    pub steps_per_key: f64,
    /// See [`Keyspace::avalanche`].
    avalanche: OnceCell<Vec<f64>>,
    /// The latest placements, the last one first.
    placements: RefCell<VecDeque<Rc<Placement>>>,
}

impl Keyspace {
    pub fn new(settings: Settings, hasher: Hasher) -> Self {
        let strategy = match hasher {
            Hasher::Router(_) => None,
            Hasher::Sha256 | Hasher::Learner(_) => Some(settings.strategy),
        };
        let count = match strategy {
            Some(Strategy::Rendezvous) => settings.keys.min(RENDEZVOUS_MAX),
            _ => settings.keys,
        };
        let names = (0..count as usize).map(|number| KeyId(number).to_string());
        let names: Vec<String> = names.collect();
        let (hashes, steps) = hasher.hash_all(&names);
        let width_bits = hasher.width_bits(&hashes);
        let keys = Self {
            settings,
            strategy,
            hasher,
            names,
            width_bits,
            steps_per_key: steps as f64 / f64::from(count),
            avalanche: OnceCell::new(),
            hashes,
            placements: RefCell::default(),
        };
        if let Hasher::Learner(_) = keys.hasher {
            // A program is asked in the same order whoever looks at the run.
            keys.avalanche();
        }
        keys
    }

    /// In which share of all cases each bit of the hash turns over with one bit of the key, the
    /// lowest bit first; empty for a router.
    pub fn avalanche(&self) -> &[f64] {
        self.avalanche.get_or_init(|| match self.strategy {
            Some(_) => avalanche(&self.hasher, &self.names, self.width_bits),
            None => Vec::new(),
        })
    }

    /// How many keys there are.
    pub fn count(&self) -> u32 {
        self.names.len() as u32
    }

    /// How many keys a dot of a picture stands for.
    pub fn keys_per_dot(&self) -> u32 {
        self.count().div_ceil(DOTS_MAX)
    }

    /// Where a hash stands on the ring, as a fraction of a turn in [0, 1).
    pub fn turn(&self, hash: Hash) -> f64 {
        hash.stretched(self.width_bits).turn()
    }

    /// The first eight hexadecimal digits of a hash, and an ellipsis if there are more.
    pub fn hash_start(&self, hash: Hash) -> String {
        let hex = hash.stretched(self.width_bits).hex();
        let more = if self.width_bits > 32 { "…" } else { "" };
        format!("{}{more}", &hex[..8])
    }

    /// The share of a hash that turns over with one bit of the key.
    pub fn mean_avalanche(&self) -> f64 {
        let avalanche = self.avalanche();
        avalanche.iter().sum::<f64>() / avalanche.len().max(1) as f64
    }

    pub fn hash(&self, key: &Key) -> Hash {
        match key {
            Key::Own(KeyId(number)) => self.hashes[*number],
            Key::Text(text) => self.hasher.hash_all(&[text.to_string()]).0[0],
        }
    }

    /// The key of a text: one of the run's own if it is spelt as they are.
    pub fn key(&self, text: &str) -> Key {
        let digits = text.strip_prefix("key_").unwrap_or_default();
        match digits.parse() {
            Ok(key) if self.names.get(key).is_some_and(|name| name == text) => Key::Own(KeyId(key)),
            _ => Key::Text(text.into()),
        }
    }

    /// The nodes before any change.
    pub fn initial(&self) -> Rc<Placement> {
        let members = StoreId::all().take(self.settings.nodes as usize);
        self.place(&members.collect::<Vec<_>>())
    }

    /// Where a list of nodes, in the order they joined, places every key.
    pub fn place(&self, members: &[StoreId]) -> Rc<Placement> {
        let mut placements = self.placements.borrow_mut();
        if let Some(known) = placements.iter().find(|one| one.members == members) {
            return Rc::clone(known);
        }
        let placement = Rc::new(Placement::new(self, members));
        placements.push_front(Rc::clone(&placement));
        placements.truncate(REMEMBERED);
        placement
    }
}

/// Where a list of nodes places every key.
#[derive(Debug)]
pub struct Placement {
    /// The nodes in the order they joined; at least one.
    pub members: Vec<StoreId>,
    pub placer: Placer,
    /// The owner of each key.
    pub owners: Vec<StoreId>,
    /// The keys that each storage node owns.
    pub owned: Vec<KeySet>,
}

/// E.g. "ABC".
impl Display for Placement {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.members.iter().try_for_each(|member| member.fmt(f))
    }
}

impl Placement {
    fn new(keys: &Keyspace, members: &[StoreId]) -> Self {
        let names = members.iter().map(|member| member.long_name()).collect();
        let (virtual_nodes, hasher) = (keys.settings.virtual_nodes, keys.hasher.clone());
        let placer = Placer::with(keys.strategy, names, virtual_nodes, hasher);
        let places = placer.place_all(&keys.names, &keys.hashes).into_iter();
        let owners: Vec<StoreId> = places.map(|place| members[place as usize]).collect();
        let mut owned = vec![KeySet::with_capacity(owners.len()); STORES_MAX.into()];
        for (key, owner) in owners.iter().enumerate() {
            owned[owner.index()].insert(key);
        }
        Self {
            members: members.to_vec(),
            placer,
            owners,
            owned,
        }
    }

    pub fn has(&self, node: StoreId) -> bool {
        self.members.contains(&node)
    }

    pub fn owner(&self, key: &Key, hash: Hash) -> StoreId {
        match key {
            Key::Own(KeyId(number)) => self.owners[*number],
            Key::Text(text) => {
                let places = self.placer.place_all(&[text.to_string()], &[hash]);
                self.members[places[0] as usize]
            }
        }
    }

    /// The members after a node has joined or left.
    ///
    /// # Errors
    /// Why it cannot.
    pub fn changed(&self, node: StoreId, joins: bool) -> Result<Vec<StoreId>, String> {
        let mut members = self.members.clone();
        match (joins, self.has(node)) {
            (true, false) => members.push(node),
            (true, true) => return Err(format!("node {node} is a member already")),
            (false, false) => {
                let members = listed(&members, "or");
                return Err(format!("node {node} is no member; use {members}"));
            }
            (false, true) if members.len() == 1 => {
                return Err(format!("node {node} is the last one and cannot leave"));
            }
            (false, true) => members.retain(|member| *member != node),
        }
        Ok(members)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use faultline_runtime::Values;

    #[test]
    fn a_placement_covers_every_key_once() {
        for (strategy, _) in Strategy::OPTIONS {
            let set = [("strategy", *strategy), ("keys", "300")];
            let values = Values::parse(Settings::PARAMS, &set).unwrap();
            let keys = Keyspace::new(Settings::read(&values), Hasher::Sha256);
            let placement = keys.place(&[StoreId(0), StoreId(2), StoreId(1)]);
            let counts = placement.owned.iter().map(|owned| owned.count_ones(..));
            assert_eq!(counts.sum::<usize>(), 300, "{strategy}");
            for key in (0..300).map(|number| Key::Own(KeyId(number))) {
                assert_eq!(keys.key(&key.to_string()), key);
                let by_text = Key::Text(key.to_string().into());
                let hash = keys.hash(&key);
                assert_eq!(keys.hash(&by_text), hash);
                assert_eq!(placement.owner(&key, hash), placement.owner(&by_text, hash));
            }
            for text in ["key_07", "key_+7", "key_300", "user_123", "key_", ""] {
                assert_eq!(keys.key(text), Key::Text(text.into()), "{text}");
            }
        }
    }
}
