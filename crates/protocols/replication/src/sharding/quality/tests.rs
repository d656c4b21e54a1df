//! The hash quality tests on well-known hashes and on hashes with planted flaws, and the wording of
//! their verdicts.

use std::rc::Rc;

use faultline_view::display::{DisplayList, Size};
use faultline_view::mechanism::Mechanism;
use faultline_view::picture::Picture;
use faultline_view::{View, legibility, mechanism, paint};

use super::avalanche::Weakness;
use super::*;
use crate::sharding::hashing::Hash;
use crate::sharding::known::KnownHash::{self, *};

mod calibration;
mod weak_hashes;

const JOIN: NodeChange = NodeChange {
    before: 3,
    after: 4,
};

fn numbered(count: usize) -> Vec<String> {
    (0..count).map(|number| format!("key_{number}")).collect()
}

fn hash_all(hash: &dyn Fn(&str) -> u64, keys: &[String]) -> Vec<Hash> {
    keys.iter().map(|key| Hash([0, 0, 0, hash(key)])).collect()
}

fn known(hash: KnownHash) -> impl Fn(&str) -> u64 {
    move |key| hash.hash(key).0[3]
}

fn sum(key: &str) -> u64 {
    key.bytes().map(u64::from).sum()
}

fn grid(hash: &dyn Fn(&str) -> u64, keys: &[String]) -> Avalanche {
    let probes = Probes::like(keys);
    Avalanche::new(&probes, &hash_all(hash, probes.texts()))
}

/// Keys of 36 characters, shaped like UUIDs.
fn uuids(count: usize) -> Vec<String> {
    let uuid = |number: usize| {
        let hex = Hash::of(&number.to_string()).hex();
        [0..8, 8..12, 12..16, 16..20, 20..32]
            .map(|part| &hex[part])
            .join("-")
    };
    (0..count).map(uuid).collect()
}

fn spread_of(loads: &[u32], virtual_nodes: Option<u32>) -> Spread {
    let named = (0..).map(NodeChange::letter).zip(loads.iter().copied());
    Spread::new(named.collect(), virtual_nodes)
}

fn run_quality_tests(
    hash: &dyn Fn(&str) -> u64,
    keys: &[String],
    change: NodeChange,
) -> (Rebalance, Collisions, Avalanche) {
    let hashes = hash_all(hash, keys);
    (
        Rebalance::new(&hashes, &hash_all(hash, &change.labels()), change),
        Collisions::new(keys, &hashes),
        grid(hash, keys),
    )
}

#[test]
fn a_narrow_hash_does_not_ignore_the_characters_of_one_long_key() {
    let narrow = |key: &str| Hash::of(key).0[3] % 8;
    for length in 100..120 {
        let mut keys = ["ann", "bob", "eve", "joe"].map(String::from).to_vec();
        keys.push("x".repeat(length));
        assert_eq!(grid(&narrow, &keys).ignored, None, "{length}");
    }
}

#[test]
fn each_test_has_its_own_verdict() {
    for (hash, moved, fullest, verdicts) in [
        (Djb2, [0, 750], ("A", 1_000), [false, true, true, false]),
        (Fnv1a, [247, 734], ("C", 514), [false, true, true, false]),
        (Crc32, [264, 765], ("D", 264), [true, true, true, false]),
        (Murmur3, [227, 748], ("C", 262), [true; 4]),
        (Xxhash32, [278, 727], ("D", 278), [true; 4]),
    ] {
        let (rebalance, collisions, avalanche) =
            run_quality_tests(&known(hash), &numbered(1_000), JOIN);
        assert_eq!(
            [rebalance.moved_on_ring, rebalance.moved_with_modulo],
            moved
        );
        assert_eq!(rebalance.ring.fullest(), fullest);
        let found = [
            rebalance.ring.is_good(),
            rebalance.modulo.is_good(),
            collisions.is_good(),
            avalanche.is_good(),
        ];
        assert_eq!(found, verdicts, "{hash:?}");
    }
}

#[test]
fn random_functions_pass_whatever_their_range() {
    let mut verdicts = 0;
    let mut alarms = 0;
    for seed in faultline_testing::seeds(60, 2_000) {
        let range = [1 << 32, 1_000_000_007, 3_000_000_019, 1 << 24, u64::MAX][seed as usize % 5];
        let hash = |key: &str| Hash::of(&format!("{seed}/{key}")).0[0] % range;
        let keys = numbered([1, 12, 300, 5_000][seed as usize % 4]);
        let after = [2, 4, 26][seed as usize % 3];
        let (rebalance, collisions, avalanche) =
            run_quality_tests(&hash, &keys, NodeChange { before: 3, after });
        for is_good in [
            rebalance.ring.is_good(),
            rebalance.modulo.is_good(),
            collisions.is_good(),
            avalanche.is_good(),
        ] {
            verdicts += 1;
            alarms += u32::from(!is_good);
        }
    }
    assert!(alarms <= 1 + verdicts / 500, "{alarms} of {verdicts}");
}

#[test]
fn the_ring_is_fitted_to_the_range() {
    for range in [1_000_000_007, 1 << 31, 360] {
        let hashes = hash_all(&|key| known(Md5)(key) % range, &numbered(1_000));
        let middle = Range::of(hashes).turn(Hash([0, 0, 0, range / 2]));
        assert!((middle - 0.5).abs() < 0.01, "{range}: {middle}");
    }
    assert!(Range::of_bits(256).turn(Hash([u64::MAX; 4])) < 1.0);
    assert_eq!(Range::of([Hash::default()]).turn(Hash::default()), 0.0);
}

#[test]
fn the_grid_shows_where_a_hash_is_weak() {
    let murmur = known(Murmur3);
    let weakness = |hash: &dyn Fn(&str) -> u64| grid(hash, &numbered(1_000)).weakness();
    assert_eq!(
        weakness(&|key| murmur(key) & 0xFFFF),
        Some(Weakness::UnusedBits(16))
    );
    assert_eq!(weakness(&|key| murmur(key) & !1), Some(Weakness::LowBits));
    assert_eq!(weakness(&known(Crc32)), Some(Weakness::Linear));
    assert_eq!(weakness(&known(Fnv1a)), Some(Weakness::Character(6)));
}

#[test]
fn ignored_characters_are_named_and_never_blamed_on_mixing() {
    let emails: Vec<String> = (0..500)
        .map(|id| format!("user{}@example.org", id * id))
        .collect();
    let names = ["Zoë", "王伟 Wang", "Renée", "Li 李娜", "Ann"].map(String::from);
    let mut mostly_short = numbered(1_000);
    mostly_short.push("x".repeat(100));
    let long: Vec<String> = uuids(20).iter().map(|key| key.repeat(8)).collect();
    let uuids = uuids(100);
    let numbered = numbered(1_000);
    type Keeps = fn(usize, usize, char) -> bool;
    let cases: [(&[String], Keeps, &str); 12] = [
        (&uuids, |at, _, _| at < 8, "characters after the 8th are"),
        (&emails, |at, _, _| at < 12, "characters after the 12th are"),
        (&mostly_short, |at, _, _| at < 32, "after the 32nd are"),
        (&long, |at, _, _| at != 200, "character 201 is ignored"),
        (&numbered, |_, _, _| false, "a character changes nothing"),
        (&numbered, |at, _, _| at > 0, "the first character is"),
        (&numbered, |at, _, _| at > 3, "the first 4 characters are"),
        (
            &emails,
            |at, length, _| at + 1 < length,
            "the last character is",
        ),
        (
            &emails,
            |at, length, _| at + 5 >= length,
            "all but the last 5",
        ),
        (&uuids, |at, _, _| at % 2 == 0, "2, 4, 6, 8 and 14 more are"),
        (
            &emails,
            |at, length, _| at < length / 4 * 4,
            "character 17 of \"user",
        ),
        (
            &names,
            |_, _, letter| letter.is_ascii(),
            "outside ASCII are",
        ),
    ];
    for (keys, keeps, expected) in cases {
        let hash = |key: &str| {
            let letters = key.chars().enumerate();
            let length = key.chars().count();
            let retained = letters.filter(|(at, letter)| keeps(*at, length, *letter));
            known(Murmur3)(&retained.map(|(_, letter)| letter).collect::<String>())
        };
        let (rebalance, collisions, avalanche) = run_quality_tests(&hash, keys, JOIN);
        let verdict = avalanche.verdict("it");
        assert!(!avalanche.is_good(), "{expected}");
        assert!(
            verdict.to_string().contains(expected),
            "{expected}: {verdict}"
        );
        for verdict in [
            verdict,
            rebalance.verdict("it", &collisions, Some(&avalanche)),
            collisions.verdict("it").noting_ignored(Some(&avalanche)),
        ] {
            let is_apt = (verdict.hint).is_none_or(|hint| hint == hints::READ_EVERY_CHARACTER);
            assert!(is_apt, "{verdict}");
        }
    }
    let lower_case = grid(&|key| known(Murmur3)(&key.to_lowercase()), &numbered);
    let verdict = lower_case.verdict("it").to_string();
    assert!(verdict.contains("character 1 from 'k' to 'K'"), "{verdict}");
    assert_eq!(
        lower_case.verdict("it").hint,
        Some(hints::READ_EVERY_CHARACTER)
    );
    // This hash reads the whole key, but has only 1,024 different results.
    let coarse = grid(
        &|key| (known(Murmur3)(key) & 0x3FF) * 0x0040_1005,
        &numbered,
    );
    assert!(coarse.verdict("it").hint.unwrap().contains("equal hashes"));
    let low_bytes = |key: &str| {
        let letters = key.chars().map(|letter| char::from(letter as u8));
        known(Murmur3)(&letters.collect::<String>())
    };
    let chinese = ["王伟明华", "李娜静勇"].map(String::from);
    assert!(grid(&low_bytes, &chinese).ignores_input());
}

#[test]
fn long_wide_keys_cost_little_more_than_ascii_and_are_still_scanned_throughout() {
    let keys = |first: u32| -> Vec<String> {
        let letter = |at: u32| char::from_u32(first + at * at % 61).unwrap();
        let key = |number: u32| (number..number + 1_000).map(letter).collect();
        (0..20).map(key).collect()
    };
    let bytes = |keys: &[String]| -> usize {
        let probes = Probes::like(keys);
        probes.texts().iter().map(String::len).sum()
    };
    let (chinese, ascii) = (keys(0x4E00), bytes(&keys(0x40)));
    for wide in [&chinese, &keys(0x1F600)] {
        assert!(bytes(wide) < 2 * ascii, "{} and {ascii}", bytes(wide));
    }
    assert!(grid(&known(Murmur3), &chinese).is_good());
    let skipping = |key: &str| {
        let retained = key.chars().take(700).chain(key.chars().skip(701));
        known(Murmur3)(&retained.collect::<String>())
    };
    let verdict = grid(&skipping, &chinese).verdict("it").to_string();
    assert!(verdict.contains("character 701 is ignored"), "{verdict}");
    let low_bytes = |key: &str| {
        let letters = key.chars().map(|letter| char::from(letter as u8));
        known(Murmur3)(&letters.collect::<String>())
    };
    assert!(grid(&low_bytes, &chinese).ignores_input());
}

#[test]
fn labels_that_collide_are_not_blamed_on_mixing() {
    // This hash reads all of each key, but not all of a label such as "Node A-10".
    let hash = |key: &str| known(Murmur3)(&key[..key.len().min(7)]);
    let (rebalance, collisions, avalanche) = run_quality_tests(&hash, &numbered(1_000), JOIN);
    let verdict = rebalance.verdict("it", &collisions, Some(&avalanche));
    let expected = "The virtual nodes have only 4 different hashes.";
    assert!(verdict.to_string().ends_with(expected), "{verdict}");
    assert!(verdict.hint.unwrap().contains("whole key"));

    // Enough labels differ here for an even spread.
    let hash = |key: &str| known(Murmur3)(&key.replace("-9", "-8").replace("-7", "-6"));
    let (rebalance, collisions, avalanche) = run_quality_tests(&hash, &numbered(1_000), JOIN);
    let verdict = rebalance.verdict("it", &collisions, Some(&avalanche));
    let expected = "the 400 virtual nodes' labels only 312 different hashes";
    assert!(verdict.to_string().contains(expected), "{verdict}");
}

#[test]
fn one_stuck_pair_of_bits_fails() {
    // Bit 9 of the hash depends on everything but bit 2 of character 5.
    let hash = |key: &str| {
        let mut bytes = key.as_bytes().to_vec();
        bytes[4] &= !4;
        let other = known(Xxhash32)(str::from_utf8(&bytes).unwrap());
        known(Murmur3)(key) & !(1 << 9) | other & 1 << 9
    };
    for keys in [numbered(1_000), uuids(100)] {
        let verdict = grid(&hash, &keys).verdict("it").to_string();
        let expected = "<0.1% of the pairs of bits are biased, and bit 2 of character 5 flips bit \
                        9 of the hash 0% of the time.";
        assert!(verdict.ends_with(expected), "{verdict}");
    }
}

#[test]
fn the_nodes_are_judged_together() {
    let uneven = spread_of(&[300, 300, 200, 200], None);
    assert!(!uneven.is_overloaded() && !uneven.is_underloaded() && !uneven.is_good());
    let verdict = uneven.verdict("With modulo", "it").to_string();
    assert!(verdict.contains("from 200 to 300 keys each"), "{verdict}");
    assert!(!verdict.contains("unlucky"), "{verdict}");
    // A ring's arcs vary by chance too.
    assert!(spread_of(&[300, 300, 200, 200], Some(100)).is_good());
    assert!(!spread_of(&[350, 350, 150, 150], Some(100)).is_good());
    let narrowly = spread_of(&[286, 286, 214, 214], None).verdict("With modulo", "it");
    assert!(narrowly.to_string().contains("unlucky"), "{narrowly}");

    let mut ten_keys = [0; 26];
    ten_keys[..3].copy_from_slice(&[4, 3, 3]);
    assert!(!spread_of(&ten_keys, None).is_good());
    assert!(!spread_of(&[3, 0, 0, 0], None).is_conclusive());
}

#[test]
fn a_pass_says_what_was_tested() {
    let long: Vec<String> = uuids(3).iter().map(|key| key.repeat(3)).collect();
    for (keys, expected) in [
        (numbered(1_000), "On 7-character keys like these"),
        (
            vec!["a".to_owned(), String::new()],
            "padded to 4 characters",
        ),
        (vec!["王伟明华".to_owned()], "On 4-character keys"),
        (long, "in the 30 characters sampled"),
    ] {
        let avalanche = grid(&known(Murmur3), &keys);
        let verdict = avalanche.verdict("it").to_string();
        assert!(
            avalanche.is_good() && verdict.contains(expected),
            "{verdict}"
        );
    }
    let key = numbered(1);
    assert_eq!(Collisions::new(&key, &hash_all(&sum, &key)).passes(), None);
}

#[test]
fn sentences_quote_their_evidence() {
    let spread = |hash: &dyn Fn(&str) -> u64, keys| {
        let (rebalance, collisions, avalanche) = run_quality_tests(hash, &numbered(keys), JOIN);
        rebalance
            .verdict("it", &collisions, Some(&avalanche))
            .to_string()
    };
    for (found, expected) in [
        (
            spread(&known(Fnv1a), 1_000),
            "node C 514 keys, 2.06 times its fair share. The keys land in clumps: a last",
        ),
        (spread(&known(Djb2), 1_000), "gives node A all 1,000 keys."),
        (spread(&|_| 7, 1_000), "Every key has the same hash."),
        (
            spread(&|key| known(Murmur3)(key) & !1, 1_000),
            "With modulo, it gives node",
        ),
        (spread(&known(Murmur3), 5), "says little about the hash"),
    ] {
        assert!(found.contains(expected), "{found}");
    }
    let keys = ["stop", "pots", "tops", "other"].map(String::from);
    let collisions = Collisions::new(&keys, &hash_all(&sum, &keys));
    assert_eq!(
        (collisions.count, &collisions.groups[0].keys[..]),
        (2, &keys[..3])
    );
    assert!(
        collisions
            .verdict("it")
            .to_string()
            .contains("order of their characters")
    );
}

/// Applies the lines of Python that hints suggest.
fn mixed(mut h: u64, lines: &[&str]) -> u64 {
    for line in lines {
        if let Some(bits) = line.strip_prefix("h ^= h >> ") {
            h ^= h >> bits.parse::<u32>().unwrap();
        } else if let Some(prime) = line.strip_prefix("h %= 0x") {
            h %= u64::from_str_radix(prime, 16).unwrap();
        } else {
            let factor = &line.strip_prefix("h = (h * 0x").expect(line)[..8];
            h = h.wrapping_mul(u64::from_str_radix(factor, 16).unwrap()) & 0xFFFF_FFFF;
        }
    }
    h
}

#[test]
fn following_the_hints_repairs_weak_hashes() {
    let djb2 = known(Djb2);
    let fnv = known(Fnv1a);
    let crc = known(Crc32);
    let starts: [&dyn Fn(&str) -> u64; 5] = [
        &djb2,
        &fnv,
        &crc,
        &|key| fnv(key) ^ fnv(key) >> 16,
        // A 32-bit mask would leave nothing of this hash.
        &|key| fnv(key) << 32,
    ];
    for (start, unmixed) in starts.into_iter().enumerate() {
        let mut lines = Vec::new();
        loop {
            let hash = |key: &str| mixed(unmixed(key), &lines);
            let (rebalance, collisions, avalanche) =
                run_quality_tests(&hash, &numbered(1_000), JOIN);
            let spread = rebalance.verdict("it", &collisions, Some(&avalanche));
            let Some(hint) = spread.hint.or(avalanche.verdict("it").hint) else {
                break;
            };
            lines.extend(hint.split('`').skip(1).step_by(2));
            assert!(lines.len() <= 8, "{start:?}: {lines:?}");
        }
        assert!(!lines.is_empty());
    }
}

#[test]
fn the_pictures_are_legible() {
    let mut list = DisplayList::new();
    let numbered =
        [(1, 1), (4, 1_000), (7, 20_000), (26, 1_000)].map(|(after, keys)| (after, numbered(keys)));
    for (after, keys) in numbered.into_iter().chain([(4, uuids(50))]) {
        let (rebalance, collisions, avalanche) =
            run_quality_tests(&sum, &keys, NodeChange { before: 3, after });
        let views = [
            Rc::new(rebalance).picture(),
            Mechanism::new(avalanche.clone()),
        ]
        .map(|mechanism| View {
            mechanism,
            ..View::default()
        });
        for size in [
            Size::new(290.0, 170.0),
            Size::new(420.0, 230.0),
            Size::new(700.0, 500.0),
        ] {
            for view in &views {
                mechanism::paint(view, size, &mechanism::Focus::default(), &mut list);
                let faults = legibility::faults(&list, size);
                assert_eq!(faults, [""; 0], "{after} nodes in {size:?}");
            }
            for block in [collisions.picture(), avalanche.picture()] {
                paint::paint(&Picture::new(block).into(), size, &mut list);
                assert_eq!(legibility::faults(&list, size), [""; 0], "{size:?}");
            }
        }
    }
}
