//! The findings in words. A `hash` argument names the function, as in "your hash" or "djb2", and
//! never begins a sentence.

use std::fmt;

use faultline_runtime::text::{capitalised, counted, excerpt, grouped, listed};

use super::avalanche::Weakness;
use super::hints::{self, MIX_AGAIN, MIX_DOWNWARDS, MIX_UPWARDS};
use super::ignored::Ignored;
use super::probes::CHARACTER_BITS;
use super::{Avalanche, Collisions, Rebalance, Spread, has_too_few_distinct};

const UNLUCKY_SPREAD: &str =
    "A good hash is occasionally this unlucky, so try another number of nodes too.";
const UNLUCKY_KEYS: &str = "A good hash is occasionally this unlucky, so try other keys too.";
/// Ignored characters beyond this many are only counted.
const POSITIONS_LISTED: usize = 4;

/// A test's finding, in a sentence or two.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Verdict {
    /// The text before the main finding, the finding, and the text after it.
    pub parts: [String; 3],
    /// A suggested repair, with code between backticks.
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

    /// If this verdict is a failure, adds the characters that the hash ignores. That flaw must be
    /// fixed first, so its hint replaces any other.
    #[must_use]
    pub fn noting_ignored(self, avalanche: Option<&Avalanche>) -> Self {
        let ignored = avalanche.and_then(|avalanche| avalanche.ignored.as_ref());
        match ignored.filter(|_| self.hint.is_some()) {
            Some(ignored) => self
                .and(&format!("{}.", capitalised(&ignored.in_words())))
                .with_hint(hints::for_ignored(ignored)),
            None => self,
        }
    }

    fn and_if(self, applies: bool, sentence: &str) -> Self {
        if applies { self.and(sentence) } else { self }
    }

    fn with_hint(self, hint: &'static str) -> Self {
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

/// Formats a share, as in "41%". Only exactly 0 and 1 are shown as 0% and 100%.
pub(super) fn percent(share: f64) -> String {
    match share * 100.0 {
        0.0 => "0%".to_owned(),
        ..0.1 => "<0.1%".to_owned(),
        percent @ ..1.0 => format!("{percent:.1}%"),
        99.0..100.0 => "99%".to_owned(),
        percent => format!("{percent:.0}%"),
    }
}

impl Spread {
    /// The verdict on one strategy's spread. `strategy` begins the sentence, as in "On a ring".
    pub fn verdict(&self, strategy: &str, hash: &str) -> Verdict {
        (self.finding(strategy, hash)).and_if(self.is_borderline, UNLUCKY_SPREAD)
    }

    fn finding(&self, strategy: &str, hash: &str) -> Verdict {
        let gives = format!("{strategy}, {hash} gives ");
        let (fullest, max_load) = self.fullest();
        let (emptiest, min_load) = self.emptiest();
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
        } else if max_load == self.total() {
            Verdict::new(gives, format!("node {fullest} all {}", keys(max_load)), ".")
        } else if self.is_overloaded() {
            let times = format!(", {:.2} times its fair share.", self.max_over_mean());
            Verdict::new(gives, format!("node {fullest} {}", keys(max_load)), times)
        } else if self.is_underloaded() {
            let amount = if min_load == 0 {
                "no keys".to_owned()
            } else {
                format!("only {}", keys(min_load))
            };
            let limit = format!(
                ", where chance would give it at least {}.",
                grouped(self.by_chance[0].into())
            );
            Verdict::new(gives, format!("node {emptiest} {amount}"), limit)
        } else {
            Verdict::new(
                format!("{gives}the nodes "),
                format!(
                    "from {} to {} each",
                    grouped(min_load.into()),
                    keys(max_load)
                ),
                ". Taken together, their loads are more uneven than chance explains.",
            )
        }
    }
}

impl Rebalance {
    /// The verdict on the spread, with the cause of a failure as far as the other tests show it. If
    /// both strategies fail, the ring comes first.
    pub fn verdict(
        &self,
        hash: &str,
        collisions: &Collisions,
        avalanche: Option<&Avalanche>,
    ) -> Verdict {
        if self.is_good() {
            // Virtual nodes' labels, such as "Node A-10", are often longer than the keys. So many
            // equal hashes among them can expose a hash that reads only the start of its input.
            let (distinct, points) = self.distinct_points();
            let warning = format!(
                "But it gives the {} virtual nodes' labels only {}, so try longer keys.",
                grouped(points as u64),
                counted(distinct as u64, "hash", "different hashes")
            );
            let is_suspect =
                has_too_few_distinct(distinct, points) && self.range.narrow_limit().is_none();
            let verdict = self.ring.verdict("On a ring and with modulo", hash);
            return verdict.and_if(is_suspect, &warning);
        }
        let mut verdict = if self.ring.is_good() {
            self.modulo.finding("With modulo", hash)
        } else {
            self.ring.finding("On a ring", hash)
        };
        let hint = if let Some(cause) = self.equal_hashes(collisions) {
            verdict = verdict.and(&cause);
            hints::for_collisions(self.range)
        } else {
            let (cause, mixing) = self.poor_mixing(avalanche);
            verdict = cause
                .iter()
                .fold(verdict, |verdict, cause| verdict.and(cause));
            if collisions.is_good() {
                hints::for_mixing(self.range, mixing)
            } else {
                hints::for_collisions(self.range)
            }
        };
        let is_excused = |spread: &Spread| spread.is_good() || spread.is_borderline;
        let is_borderline = is_excused(&self.ring)
            && is_excused(&self.modulo)
            && collisions.is_good()
            && avalanche.is_some_and(Avalanche::is_good);
        (verdict.and_if(is_borderline, UNLUCKY_SPREAD))
            .with_hint(hint)
            .noting_ignored(avalanche)
    }

    /// A sentence, if many of the keys or of the ring's points repeat another's hash.
    fn equal_hashes(&self, collisions: &Collisions) -> Option<String> {
        let (distinct_points, points) = self.distinct_points();
        let (noun, distinct) = match collisions.total - collisions.count {
            distinct if has_too_few_distinct(distinct, collisions.total) => ("key", distinct),
            _ if !self.ring.is_good() && has_too_few_distinct(distinct_points, points) => {
                ("virtual node", distinct_points)
            }
            _ => return None,
        };
        Some(if distinct == 1 {
            format!("Every {noun} has the same hash.")
        } else {
            let distinct = grouped(distinct as u64);
            format!("The {noun}s have only {distinct} different hashes.")
        })
    }

    /// Sentences on how different hashes come to be spread unevenly, and the mixing that helps.
    fn poor_mixing(&self, avalanche: Option<&Avalanche>) -> (Vec<String>, &'static str) {
        if self.ring.is_good() {
            let nodes = self.modulo.loads.len();
            let cause = format!(
                "Divided by {nodes}, the hashes leave some remainders more often than others."
            );
            return (vec![cause], MIX_DOWNWARDS);
        }
        let (reason, hint) = if avalanche.is_some_and(Avalanche::last_character_misses_top_bits) {
            let reason = ": a last character hardly changes the top bits, which set the position";
            (reason, MIX_UPWARDS)
        } else {
            ("", MIX_AGAIN)
        };
        let mut sentences = Vec::new();
        if self.has_clumps {
            sentences.push(format!("The keys land in clumps{reason}."));
        } else if self.has_unequal_arcs {
            sentences.push(format!(
                "The nodes' points divide the ring unequally{reason}."
            ));
        }
        if !self.modulo.is_good() {
            sentences.push(self.modulo.finding("With modulo", "it").to_string());
        } else if self.modulo.is_conclusive() {
            sentences.push("With modulo, the spread is within chance.".to_owned());
        }
        (sentences, hint)
    }
}

impl Collisions {
    /// As in "3 collisions".
    pub fn count_in_words(&self) -> String {
        counted(self.count as u64, "collision", "collisions")
    }

    /// The count that a random function would give, as in "up to 6".
    pub fn chance_in_words(&self) -> String {
        match self.limit {
            0 => "none".to_owned(),
            limit => format!("up to {}", grouped(limit as u64)),
        }
    }

    /// The verdict: the number of collisions compared with chance, and what the colliding keys have
    /// in common.
    pub fn verdict(&self, hash: &str) -> Verdict {
        if self.passes().is_none() {
            return Verdict::new(
                "With ",
                "only one key",
                ", there is nothing to collide with.",
            );
        }
        let before = format!("On {}, {hash} has ", keys(self.total as u32));
        if self.count == 0 {
            return Verdict::new(
                before,
                "no collisions",
                ": every key has a hash of its own.",
            );
        }
        let narrow_limit = self.range.narrow_limit();
        let reference_range = narrow_limit.map_or("the same range", |_| "32 bits");
        let chance_limit = match self.limit {
            0 => "any".to_owned(),
            limit => format!("more than {}", grouped(limit as u64)),
        };
        let chance =
            format!(", where a random function with {reference_range} rarely has {chance_limit}.");
        let mut verdict = Verdict::new(before, self.count_in_words(), chance);
        if self.is_good() {
            return verdict.and("Chance alone could explain that.");
        }
        verdict = verdict.and_if(
            self.are_anagrams,
            "The keys that collide differ only in the order of their characters.",
        );
        if let Some(largest) = narrow_limit {
            verdict = verdict.and(&format!("No key's hash is above {}.", grouped(largest)));
        }
        verdict.with_hint(hints::for_collisions(self.range))
    }
}

impl Avalanche {
    /// The share of biased pairs, as in "41%".
    pub fn percent_biased(&self) -> String {
        percent(self.biased_share())
    }

    /// The characters that are ignored, or else where the bias lies, if there is any.
    pub fn verdict(&self, hash: &str) -> Verdict {
        if let Some(ignored) = &self.ignored {
            let scope = if ignored.is_rule() {
                " in keys like these."
            } else {
                "."
            };
            return Verdict::new(format!("With {hash}, "), ignored.in_words(), scope)
                .with_hint(hints::for_ignored(ignored));
        }
        let Some(weakness) = self.weakness() else {
            return self.pass(hash);
        };
        let (finding, mixing) = self.describe_weakness(weakness);
        let hint = if self.has_collisions {
            hints::for_collisions(self.range)
        } else {
            hints::for_mixing(self.range, mixing)
        };
        let before = format!(
            "With {hash}, {} of the pairs of bits are biased, and ",
            self.percent_biased()
        );
        Verdict::new(before, finding, ".")
            .and_if(self.has_collisions, "Many of the tested keys collide.")
            .and_if(self.is_borderline(), UNLUCKY_KEYS)
            .with_hint(hint)
    }

    fn pass(&self, hash: &str) -> Verdict {
        let length = self.key_length();
        let tested = self.characters.len();
        let before = if self.is_padded {
            format!("On keys like these, padded to {length} characters, {hash} ")
        } else {
            format!(
                "On {}-character keys like these, {hash} ",
                grouped(length as u64)
            )
        };
        let after = if tested < length {
            format!(" in the {tested} characters sampled.")
        } else {
            ".".to_owned()
        };
        Verdict::new(
            before,
            "ignores no character and shows no biased pair of bits",
            after,
        )
    }

    fn describe_weakness(&self, weakness: Weakness) -> (String, &'static str) {
        let character = |position: usize| {
            if position + 1 == self.key_length() {
                "the last character".to_owned()
            } else {
                format!("character {}", position + 1)
            }
        };
        match weakness {
            Weakness::UnusedBits(bits) => (
                format!("the top {bits} of {} bits never change", self.bits()),
                MIX_UPWARDS,
            ),
            Weakness::Linear => (
                "each bit of the key always flips the same bits of the hash".to_owned(),
                MIX_UPWARDS,
            ),
            Weakness::Character(position) => (
                format!("{} is the least well mixed in", character(position)),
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
            Weakness::Pair { row, bit } => (
                format!(
                    "bit {} of {} flips bit {bit} of the hash {} of the time",
                    row % CHARACTER_BITS,
                    character(self.characters[row / CHARACTER_BITS].position),
                    percent(self.rate(row, bit))
                ),
                MIX_AGAIN,
            ),
        }
    }
}

impl Ignored {
    fn in_words(&self) -> String {
        let subject = match self {
            Self::Everything => return "changing a character changes nothing".to_owned(),
            Self::Flip {
                position, from, to, ..
            } => {
                return format!(
                    "changing character {} from {from:?} to {to:?} can leave the hash unchanged",
                    position + 1
                );
            }
            Self::Example { key, position } => {
                return format!(
                    "character {} of {:?} is ignored",
                    position + 1,
                    excerpt(key)
                );
            }
            Self::First(1) => return "the first character is ignored".to_owned(),
            Self::Last(1) => return "the last character is ignored".to_owned(),
            Self::Positions(positions) if positions.len() == 1 => {
                return format!("character {} is ignored", positions[0] + 1);
            }
            Self::First(count) => format!("the first {count} characters"),
            Self::Last(count) => format!("the last {count} characters"),
            Self::AllButFirst(count) => format!("characters after the {}", ordinal(*count)),
            Self::AllButLast(1) => "all characters but the last".to_owned(),
            Self::AllButLast(count) => format!("all but the last {count} characters"),
            Self::NonAscii => "characters outside ASCII".to_owned(),
            Self::Positions(positions) => {
                let numbers = positions.iter().map(|position| (position + 1).to_string());
                let more = positions.len().saturating_sub(POSITIONS_LISTED);
                let more = (more > 0).then(|| format!("{more} more"));
                let numbers = numbers.take(POSITIONS_LISTED).chain(more);
                format!("characters {}", listed(numbers, "and"))
            }
        };
        format!("{subject} are ignored")
    }
}

fn ordinal(number: usize) -> String {
    let suffix = match (number % 100, number % 10) {
        (11..=13, _) => "th",
        (_, 1) => "st",
        (_, 2) => "nd",
        (_, 3) => "rd",
        _ => "th",
    };
    format!("{number}{suffix}")
}
