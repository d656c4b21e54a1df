//! The placement strategies, as pure functions of the names of keys and nodes. The hash ring's own
//! rules are in the private module `ring`.

use faultline_derive::Choice;
use faultline_runtime::code::Datum;
use faultline_sim::Fingerprint;
use sha2::{Digest, Sha256};

use super::hasher::Hasher;
pub use super::ring::Point;
use super::ring::Ring;

/// A hash as an integer of 256 bits, the leading 64 first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Hash(pub [u64; 4]);

impl Hash {
    /// The SHA-256 digest of a text.
    pub fn of(text: &str) -> Self {
        Self::of_bytes(&Sha256::digest(text.as_bytes()).into())
    }

    /// A hash of a numbered key that is cheap enough to compute for every request.
    pub fn of_key(key: u64) -> Self {
        let mut digest = Fingerprint::new();
        Self(std::array::from_fn(|_| {
            digest.word(key);
            digest.value()
        }))
    }

    fn of_bytes(bytes: &[u8; 32]) -> Self {
        let (words, _) = bytes.as_chunks::<8>();
        Self(std::array::from_fn(|index| {
            u64::from_be_bytes(words[index])
        }))
    }

    /// A whole number from 0 to 2^256 - 1; none for anything else.
    pub fn of_number(number: &Datum) -> Option<Self> {
        match number {
            Datum::Int(value) => Some(Self([0, 0, 0, u64::try_from(*value).ok()?])),
            Datum::Large(bytes) => Some(Self::of_bytes(bytes)),
            _ => None,
        }
    }

    /// How many bits the integer has, from 0 to 256.
    pub fn bits(self) -> u32 {
        let leading = self.0.iter().position(|word| *word > 0);
        leading.map_or(0, |at| (4 - at as u32) * 64 - self.0[at].leading_zeros())
    }

    /// Whether two hashes differ in a bit. Bit 0 is the lowest.
    pub fn differs_in(self, other: Self, bit: usize) -> bool {
        let word = 3 - bit / 64;
        (self.0[word] ^ other.0[word]) >> (bit % 64) & 1 == 1
    }

    /// Scales a hash of 32, 64, 128 or 256 bits up to 256. One that is too wide becomes the
    /// maximum.
    pub fn stretched(self, width_bits: u32) -> Self {
        let [.., third, last] = self.0;
        match width_bits {
            _ if self.bits() > width_bits => Self([u64::MAX; 4]),
            32 => Self([last << 32, 0, 0, 0]),
            64 => Self([last, 0, 0, 0]),
            128 => Self([third, last, 0, 0]),
            _ => self,
        }
    }

    /// The integer modulo `n`, which is at least 1.
    pub fn modulo(self, n: u32) -> u32 {
        // Divide 32 bits at a time, because WebAssembly has no 128-bit division.
        let half = |rest: u64, half: u64| (rest << 32 | half) % u64::from(n.max(1));
        let digit = |rest: u64, word: &u64| half(half(rest, word >> 32), word & 0xFFFF_FFFF);
        self.0.iter().fold(0, digit) as u32
    }

    /// The position on the ring as a fraction of a turn in [0, 1), to 53 bits, for drawing.
    pub fn turn(self) -> f64 {
        (self.0[0] >> 11) as f64 / (1u64 << 53) as f64
    }

    /// In lower-case hexadecimal digits.
    pub fn hex(self) -> String {
        self.0.iter().map(|word| format!("{word:016x}")).collect()
    }
}

/// How keys are placed on nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Choice)]
pub enum Strategy {
    /// `hash mod n`.
    #[choice("Modulo")]
    Modulo,
    /// Consistent hashing on a ring with virtual nodes (Karger et al. 1997).
    #[choice("Hash ring")]
    Ring,
    /// Highest random weight (Thaler and Ravishankar 1998).
    #[choice("Rendezvous")]
    Rendezvous,
    /// Jump consistent hash (Lamping and Veach 2014).
    #[choice("Jump hash")]
    Jump,
}

/// The nodes that a strategy chooses for some keys.
pub(super) struct Ranking {
    /// The node indexes of all keys' replicas in one flat list, each key's owner first.
    pub node_indexes: Vec<u32>,
    /// Under rendezvous hashing, each key's score on every node, from 0 to 1; otherwise empty.
    pub scores: Vec<f32>,
}

/// A rule that places any key on one of a list of nodes.
#[derive(Clone, Debug)]
pub struct Placer {
    /// None if a learner's router places the keys.
    strategy: Option<Strategy>,
    nodes: Vec<String>,
    /// Empty under other strategies.
    ring: Ring,
    hasher: Hasher,
}

impl Placer {
    /// A rule for nodes of these names, such as "Node A"; there is at least one.
    /// The ring puts `virtual_nodes` points per node, labelled `{node}-{i}` with i from 0.
    pub fn new(strategy: Strategy, nodes: Vec<String>, virtual_nodes: u32) -> Self {
        Self::with(Some(strategy), nodes, &|_| virtual_nodes, Hasher::Sha256)
    }

    /// A rule with any hasher. `virtual_nodes` gives the number of points for the node at an index.
    pub(super) fn with(
        strategy: Option<Strategy>,
        nodes: Vec<String>,
        virtual_nodes: &dyn Fn(u32) -> u32,
        hasher: Hasher,
    ) -> Self {
        let ring = match strategy {
            Some(Strategy::Ring) => Ring::new(&nodes, virtual_nodes, &hasher),
            _ => Ring::default(),
        };
        Self {
            strategy,
            nodes,
            ring,
            hasher,
        }
    }

    /// A ring whose [labels](Ring::label) have been hashed already, node after node.
    pub(super) fn ring_of(nodes: Vec<String>, virtual_nodes: u32, labels: &[Hash]) -> Self {
        let point = |(index, hash): (u32, &Hash)| Point {
            hash: *hash,
            owner: index / virtual_nodes,
            replica: index % virtual_nodes,
        };
        let indexes = 0..nodes.len() as u32 * virtual_nodes;
        Self {
            strategy: Some(Strategy::Ring),
            nodes,
            ring: Ring::of_points(indexes.zip(labels).map(point).collect()),
            hasher: Hasher::Sha256,
        }
    }

    /// The index of each key's node.
    pub fn place_all(&self, keys: &[String], hashes: &[Hash]) -> Vec<u32> {
        self.rank(keys, hashes, 1).node_indexes
    }

    /// The index of the node that owns a hash.
    ///
    /// # Panics
    /// Under rendezvous hashing or a learner's router, which need the key itself.
    pub fn owner(&self, hash: Hash) -> u32 {
        let n = self.nodes.len() as u32;
        match self.strategy {
            Some(Strategy::Modulo) => hash.modulo(n),
            Some(Strategy::Jump) => jump(self.hasher.jump_key(hash), n),
            Some(Strategy::Ring) => self.point(hash).owner,
            Some(Strategy::Rendezvous) | None => panic!("this strategy needs the key"),
        }
    }

    /// Places each key on `replicas` distinct nodes, which must not exceed the number of nodes. A
    /// ring takes the next nodes clockwise, rendezvous the highest scores, and the others the next
    /// nodes of the list.
    pub(super) fn rank(&self, keys: &[String], hashes: &[Hash], replicas: usize) -> Ranking {
        let n = self.nodes.len() as u32;
        let hashes = hashes.iter();
        let mut node_indexes = Vec::with_capacity(keys.len() * replicas);
        let mut list_from = |first: u32| {
            node_indexes.extend((first..).take(replicas).map(|index| index % n));
        };
        match self.strategy {
            None => (self.hasher.route_all(keys, &self.nodes).into_iter()).for_each(list_from),
            Some(Strategy::Modulo | Strategy::Jump) => {
                hashes.for_each(|hash| list_from(self.owner(*hash)));
            }
            Some(Strategy::Ring) => {
                hashes.for_each(|hash| {
                    self.ring
                        .preference_list(*hash, replicas, &mut node_indexes)
                });
            }
            Some(Strategy::Rendezvous) => return self.rendezvous(keys, replicas),
        }
        let scores = Vec::new();
        Ranking {
            node_indexes,
            scores,
        }
    }

    /// On a ring, the first virtual node strictly after a hash, wrapping round past the last.
    pub fn point(&self, hash: Hash) -> &Point {
        self.ring.successor(hash)
    }

    /// The number of virtual nodes at or before a hash.
    pub(super) fn points_up_to(&self, hash: Hash) -> usize {
        self.ring.points_up_to(hash)
    }

    /// The virtual nodes in the order of the ring; empty for other strategies.
    pub fn points(&self) -> &[Point] {
        self.ring.points()
    }

    /// Rendezvous hashing: the nodes with the largest hashes of `"{node}:{key}"`. Ties go to the
    /// first.
    fn rendezvous(&self, keys: &[String], replicas: usize) -> Ranking {
        let texts = |key| self.nodes.iter().map(move |node| format!("{node}:{key}"));
        let texts: Vec<String> = keys.iter().flat_map(texts).collect();
        let (weights, _) = self.hasher.hash_all(&texts);
        let mut node_indexes = Vec::with_capacity(keys.len() * replicas);
        for weights in weights.chunks(self.nodes.len()) {
            let first = node_indexes.len();
            for _ in 0..replicas {
                // `max_by_key` returns the last of equal maxima, so iterate in reverse.
                let last_first = (0..weights.len() as u32).rev();
                let unchosen = last_first.filter(|index| !node_indexes[first..].contains(index));
                let heaviest = unchosen.max_by_key(|index| weights[*index as usize]);
                node_indexes.extend(heaviest);
            }
        }
        let width = self.hasher.width_bits(&weights);
        let score = |weight: &Hash| weight.stretched(width).turn() as f32;
        let scores = weights.iter().map(score).collect();
        Ranking {
            node_indexes,
            scores,
        }
    }
}

/// Jump consistent hash: a bucket from 0 to `buckets - 1` (Lamping and Veach 2014, figure 1).
///
/// The division and the product are single IEEE operations, which are exact to the last bit on
/// every platform.
pub fn jump(mut key: u64, buckets: u32) -> u32 {
    let buckets = i64::from(buckets.max(1));
    let mut bucket = 0;
    let mut next = 0;
    while next < buckets {
        bucket = next;
        key = key.wrapping_mul(2_862_933_555_777_941_757).wrapping_add(1);
        let ratio = (1u64 << 31) as f64 / ((key >> 33) + 1) as f64;
        next = ((bucket + 1) as f64 * ratio) as i64;
    }
    bucket as u32
}

#[cfg(test)]
mod tests;
