//! Keys that have the same hash.

use std::cmp::Reverse;

use faultline_runtime::text::{grouped, shortened};
use faultline_view::Tone;
use faultline_view::picture::{Block, column, text};

use super::chance::poisson_limit;
use super::{FALSE_ALARM_RATE, Range, short_hex};
use crate::sharding::hashing::Hash;

const MAX_GROUPS_LISTED: usize = 50;
const MAX_KEYS_LISTED: usize = 4;
const MAX_GROUPS_DRAWN: usize = 4;
const MAX_CHARS_DRAWN: usize = 14;

/// Keys that share one hash.
#[derive(Clone, Debug, PartialEq)]
pub struct CollidingKeys {
    /// Their hash.
    pub hash: Hash,
    /// How many there are.
    pub count: usize,
    /// The first few of the keys, and at least two.
    pub keys: Vec<String>,
}

/// The collisions among some distinct keys, beside what chance would give.
#[derive(Clone, Debug, PartialEq)]
pub struct Collisions {
    /// How many keys there are.
    pub total: usize,
    /// How many of them have the same hash as an earlier key.
    pub count: usize,
    /// The average count for a random function.
    pub expected: f64,
    /// The largest count that chance explains.
    pub limit: usize,
    /// How many hashes are shared.
    pub shared_hashes: usize,
    /// The largest groups, the largest first.
    pub groups: Vec<CollidingKeys>,
    /// Whether the keys of every group differ only in the order of their characters.
    pub(super) are_anagrams: bool,
    pub(super) range: Range,
}

impl Collisions {
    /// Finds the collisions, given each key's hash.
    pub fn new(keys: &[String], hashes: &[Hash]) -> Self {
        let mut sorted: Vec<(Hash, usize)> = hashes.iter().copied().zip(0..).collect();
        sorted.sort_unstable();
        let groups = sorted.chunk_by(|left, right| left.0 == right.0);
        let mut groups: Vec<_> = groups.filter(|group| group.len() > 1).collect();
        groups.sort_unstable_by_key(|group| (Reverse(group.len()), group[0].1));
        let listed = groups
            .iter()
            .take(MAX_GROUPS_LISTED)
            .map(|group| CollidingKeys {
                hash: group[0].0,
                count: group.len(),
                keys: (group.iter().take(MAX_KEYS_LISTED))
                    .map(|(_, index)| keys[*index].clone())
                    .collect(),
            });
        let characters = |(_, index): &(Hash, usize)| {
            let mut characters: Vec<char> = keys[*index].chars().collect();
            characters.sort_unstable();
            characters
        };
        let mut neighbours = groups.iter().flat_map(|group| group.windows(2));
        let are_anagrams = neighbours.all(|pair| characters(&pair[0]) == characters(&pair[1]));
        let range = Range::of(hashes.iter().copied());
        let total = keys.len();
        let pairs = total as f64 * (total as f64 - 1.0) / 2.0;
        let expected = pairs / range.standard().size();
        Self {
            total,
            count: groups.iter().map(|group| group.len() - 1).sum(),
            expected,
            limit: poisson_limit(expected, FALSE_ALARM_RATE),
            shared_hashes: groups.len(),
            groups: listed.collect(),
            are_anagrams,
            range,
        }
    }

    /// Whether chance explains the number of collisions.
    pub fn is_good(&self) -> bool {
        self.count <= self.limit
    }

    /// Whether the hash passes the collision test; none for a single key, which cannot collide.
    pub fn passes(&self) -> Option<bool> {
        (self.total > 1).then(|| self.is_good())
    }

    /// The count, above the largest groups.
    pub fn picture(&self) -> Block {
        let line = |group: &CollidingKeys| {
            let [first, second] =
                [0, 1].map(|index| shortened(&group.keys[index], MAX_CHARS_DRAWN));
            let keys = match group.count - 2 {
                0 => format!("{first} and {second}"),
                more => format!("{first}, {second} and {} more", grouped(more as u64)),
            };
            text(keys)
                .and(format!(" → {}", short_hex(group.hash)))
                .quiet()
                .optional()
        };
        let tone = if self.is_good() { Tone::Ink } else { Tone::Bad };
        let head = text(self.count_in_words()).strong().tone(tone);
        let head = head
            .and(format!("; chance would give {}", self.chance_in_words()))
            .quiet();
        let lines = self.groups.iter().take(MAX_GROUPS_DRAWN).map(line);
        column([head].into_iter().chain(lines)).gap(0.25)
    }
}
