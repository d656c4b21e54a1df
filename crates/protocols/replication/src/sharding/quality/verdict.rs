//! The findings in words. A `hash` argument names the function, as in "your hash" or "djb2", and
//! never begins a sentence.

use std::fmt;

use faultline_runtime::text::{counted, grouped};

use super::avalanche::{CHARACTERS, Weakness};
use super::collisions::Pattern;
use super::{Avalanche, Collisions, Rebalance, Spread};

const USE_EVERY_CHARACTER: &str = "Loop over the whole key, and multiply by a large odd number \
    after each character: `h = ((h ^ ord(char)) * 0x01000193) & 0xFFFFFFFF`. The XOR (^) mixes \
    the character in, and the mask (&) keeps 32 bits.";
const USE_32_BITS: &str = "Use all 32 bits: drop any small modulus or mask, and multiply after \
    each character, as in `h = ((h ^ ord(char)) * 0x01000193) & 0xFFFFFFFF`.";
const MIX_UPWARDS: &str = "Multiplying by a large odd number carries low bits up to the top. Try \
    `h = (h * 0x85EBCA6B) & 0xFFFFFFFF` just before you return.";
const MIX_DOWNWARDS: &str = "Multiplying only carries bits upwards. Fold the top half into the \
    bottom half with `h ^= h >> 16` just before you return.";
const MIX_AGAIN: &str = "Add a round of mixing just before you return: `h ^= h >> 15` shifts the \
    top bits down and mixes them in, and then `h = (h * 0xC2B2AE35) & 0xFFFFFFFF` carries bits up.";

/// What a test found, in a sentence or two.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Verdict {
    /// The text before the main finding, the finding, and the text after it.
    pub parts: [String; 3],
    /// What to try next, with code between backticks.
    pub hint: Option<&'static str>,
}

impl Verdict {
    /// A verdict without a hint.
    pub fn new(
        before: impl Into<String>,
        finding: impl Into<String>,
        after: impl Into<String>,
    ) -> Self {
        Self {
            parts: [before.into(), finding.into(), after.into()],
            hint: None,
        }
    }

    /// Adds a sentence.
    #[must_use]
    pub fn and(mut self, sentence: &str) -> Self {
        self.parts[2] = format!("{} {sentence}", self.parts[2]);
        self
    }

    fn hinting(self, hint: &'static str) -> Self {
        Self {
            hint: Some(hint),
            ..self
        }
    }
}

impl fmt::Display for Verdict {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.parts.concat())
    }
}

fn keys(count: u32) -> String {
    counted(count.into(), "key", "keys")
}

impl Spread {
    /// `strategy` begins the sentence, as in "On a ring".
    pub fn verdict(&self, strategy: &str, hash: &str) -> Verdict {
        let gives = format!("{strategy}, {hash} gives ");
        let (node, load) = self.fullest();
        if self.loads.len() == 1 {
            Verdict::new("With ", "only one node", ", there is no spread to judge.")
        } else if !self.is_conclusive() {
            let before = if Self::new(self.loads.clone(), None).by_chance[0] > 0 {
                "With so few keys or virtual nodes, ".to_owned()
            } else {
                format!(
                    "With {} on {} nodes, ",
                    keys(self.total()),
                    self.loads.len()
                )
            };
            Verdict::new(
                before,
                "chance alone could leave a node empty",
                ", so the spread says little about the hash.",
            )
        } else if self.is_good() {
            Verdict::new(
                format!("{strategy}, {hash} spreads these keys "),
                "as evenly as chance would",
                ".",
            )
        } else if load == self.total() {
            Verdict::new(gives, format!("node {node} all {}", keys(load)), ".")
        } else if self.is_overloaded() {
            let times = format!(", {:.2} times its fair share.", self.max_over_mean());
            Verdict::new(gives, format!("node {node} {}", keys(load)), times)
        } else {
            let (node, load) = self.emptiest();
            let amount = if load == 0 {
                "no keys".to_owned()
            } else {
                format!("only {}", keys(load))
            };
            let least = format!(
                ", where chance would give it at least {}.",
                grouped(self.by_chance[0].into())
            );
            Verdict::new(gives, format!("node {node} {amount}"), least)
        }
    }
}

impl Rebalance {
    /// The worse news about the spread, and its cause as far as the other tests show it.
    pub fn verdict(
        &self,
        hash: &str,
        collisions: &Collisions,
        avalanche: Option<&Avalanche>,
    ) -> Verdict {
        if self.is_good() {
            return self.ring.verdict("On a ring and with modulo", hash);
        }
        let verdict = if self.ring.is_good() {
            self.modulo.verdict("With modulo", hash)
        } else {
            self.ring.verdict("On a ring", hash)
        };
        let distinct = collisions.total - collisions.count;
        if distinct * 2 <= collisions.total {
            let cause = match distinct {
                1 => "Every key has the same hash.".to_owned(),
                _ => format!(
                    "The keys have only {} different hashes.",
                    grouped(distinct as u64)
                ),
            };
            return verdict.and(&cause).hinting(USE_EVERY_CHARACTER);
        }
        if self.ring.is_good() {
            let nodes = self.modulo.loads.len();
            let cause = format!(
                "Divided by {nodes}, the hashes leave some remainders more often than others."
            );
            return verdict.and(&cause).hinting(MIX_DOWNWARDS);
        }
        let what = if self.has_clumps {
            "The keys land in clumps"
        } else {
            "The nodes' points divide the ring unequally"
        };
        let verdict = if avalanche.is_some_and(Avalanche::last_character_misses_top_bits) {
            let cause = format!(
                "{what}: a last character hardly changes the top bits, which set the position."
            );
            verdict.and(&cause).hinting(MIX_UPWARDS)
        } else {
            verdict.and(&format!("{what}.")).hinting(MIX_AGAIN)
        };
        if !self.modulo.is_good() {
            verdict.and(&self.modulo.verdict("With modulo", "it").to_string())
        } else if self.modulo.is_conclusive() {
            verdict.and("With modulo, the spread is even.")
        } else {
            verdict
        }
    }
}

impl Collisions {
    /// As in "3 collisions".
    pub fn count_in_words(&self) -> String {
        counted(self.count as u64, "collision", "collisions")
    }

    /// What a random function would give, as in "up to 6".
    pub fn chance_in_words(&self) -> String {
        match self.limit {
            0 => "none".to_owned(),
            limit => format!("up to {}", grouped(limit as u64)),
        }
    }

    /// Their number beside chance, and what the colliding keys have in common.
    pub fn verdict(&self, hash: &str) -> Verdict {
        let before = format!("On {}, {hash} has ", keys(self.total as u32));
        if self.count == 0 {
            return Verdict::new(
                before,
                "no collisions",
                ": every key has a hash of its own.",
            );
        }
        let chance = format!(
            ", where a random function with {} bits would have {}.",
            self.range.standard().bits(),
            self.chance_in_words()
        );
        let verdict = Verdict::new(before, self.count_in_words(), chance);
        if self.is_good() {
            return verdict.and("That is no fault of the hash.");
        }
        let verdict = verdict.hinting(USE_EVERY_CHARACTER);
        match self.pattern() {
            Pattern::Anagrams => verdict.and(
                "The keys that are listed together differ only in the order of their characters.",
            ),
            Pattern::NarrowRange(largest) => verdict
                .and(&format!(
                    "None of its results is above {}.",
                    grouped(largest)
                ))
                .hinting(USE_32_BITS),
            Pattern::Unknown => verdict,
        }
    }
}

impl Avalanche {
    /// The share of biased pairs, as in "41%". A bias that counts never rounds to nothing.
    pub fn percent_biased(&self) -> String {
        let percent = self.biased_share() * 100.0;
        let decimals = usize::from(!self.is_good() && percent < 1.0);
        format!("{percent:.decimals$}%")
    }

    /// Where the bias lies, if there is any.
    pub fn verdict(&self, hash: &str) -> Verdict {
        let Some(weakness) = self.weakness() else {
            let before = format!("With {hash}, every bit of the key flips every bit of the hash ");
            return Verdict::new(before, "about as often as chance would", ".");
        };
        let (finding, hint) = match weakness {
            Weakness::IgnoresCharacters => (
                "changing a character changes nothing".to_owned(),
                USE_EVERY_CHARACTER,
            ),
            Weakness::IgnoresCharacter(index) => (
                format!("{} is ignored", character(index)),
                USE_EVERY_CHARACTER,
            ),
            Weakness::UnusedBits(bits) => (
                format!(
                    "the top {bits} of {} bits never change for short keys",
                    self.bits()
                ),
                MIX_UPWARDS,
            ),
            Weakness::Linear => (
                "each bit of the key always flips the same bits of the hash".to_owned(),
                MIX_UPWARDS,
            ),
            Weakness::Character(index) => (
                format!("{} is the least well mixed in", character(index)),
                MIX_AGAIN,
            ),
            Weakness::LowBits => (
                "the lowest bits are the least well mixed".to_owned(),
                MIX_DOWNWARDS,
            ),
            Weakness::TopBits => (
                "the top bits are the least well mixed".to_owned(),
                MIX_AGAIN,
            ),
            Weakness::Scattered => (
                "the bias is spread over the whole grid".to_owned(),
                MIX_AGAIN,
            ),
        };
        let before = format!(
            "With {hash}, {} of the pairs of bits are biased, and ",
            self.percent_biased()
        );
        Verdict::new(before, finding, ".").hinting(hint)
    }
}

fn character(index: usize) -> String {
    if index + 1 == CHARACTERS {
        "the last character".to_owned()
    } else {
        format!("character {}", index + 1)
    }
}
