use std::rc::Rc;

use faultline_view::display::{DisplayList, Size};
use faultline_view::picture::Picture;
use faultline_view::{View, legibility, mechanism, paint};

use super::avalanche::Weakness;
use super::*;
use crate::sharding::hashing::Hash;
use crate::sharding::known::KnownHash::{self, *};

const JOIN: NodeChange = NodeChange {
    before: 3,
    after: 4,
};

fn numbered(count: usize) -> Vec<String> {
    (0..count).map(|number| format!("key_{number}")).collect()
}

fn all(hash: &dyn Fn(&str) -> u64, keys: &[String]) -> Vec<Hash> {
    keys.iter().map(|key| Hash([0, 0, 0, hash(key)])).collect()
}

fn known(hash: KnownHash) -> impl Fn(&str) -> u64 {
    move |key| hash.hash(key).0[3]
}

fn sum(key: &str) -> u64 {
    key.bytes().map(u64::from).sum()
}

fn judge(
    hash: &dyn Fn(&str) -> u64,
    keys: &[String],
    change: NodeChange,
) -> (Rebalance, Collisions, Avalanche) {
    let hashes = all(hash, keys);
    (
        Rebalance::new(&hashes, &all(hash, &change.labels()), change),
        Collisions::new(keys, &hashes),
        Avalanche::new(&all(hash, &Avalanche::probes())),
    )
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
        let (placed, collisions, avalanche) = judge(&known(hash), &numbered(1_000), JOIN);
        assert_eq!([placed.moved_on_ring, placed.moved_with_modulo], moved);
        assert_eq!(placed.ring.fullest(), fullest);
        let found = [
            placed.ring.is_good(),
            placed.modulo.is_good(),
            collisions.is_good(),
            avalanche.is_good(),
        ];
        assert_eq!(found, verdicts, "{hash:?}");
    }
}

#[test]
fn random_functions_pass_whatever_their_range() {
    let (mut verdicts, mut alarms) = (0, 0);
    for seed in faultline_testing::seeds(60, 2_000) {
        let range = [1 << 32, 1_000_000_007, 3_000_000_019, 1 << 24, u64::MAX][seed as usize % 5];
        let hash = |key: &str| Hash::of(&format!("{seed}/{key}")).0[0] % range;
        let keys = numbered([1, 12, 300, 5_000][seed as usize % 4]);
        let after = [2, 4, 26][seed as usize % 3];
        let (placed, collisions, avalanche) = judge(&hash, &keys, NodeChange { before: 3, after });
        for is_good in [
            placed.ring.is_good(),
            placed.modulo.is_good(),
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
        let hashes = all(&|key| known(Md5)(key) % range, &numbered(1_000));
        let middle = Range::of(hashes).turn(Hash([0, 0, 0, range / 2]));
        assert!((middle - 0.5).abs() < 0.01, "{range}: {middle}");
    }
    assert!(Range::of_bits(256).turn(Hash([u64::MAX; 4])) < 1.0);
    assert_eq!(Range::of([Hash::default()]).turn(Hash::default()), 0.0);
}

#[test]
fn the_grid_shows_where_a_hash_is_weak() {
    let murmur = known(Murmur3);
    let weakness =
        |hash: &dyn Fn(&str) -> u64| Avalanche::new(&all(hash, &Avalanche::probes())).weakness();
    assert_eq!(
        weakness(&|key| key.len() as u64),
        Some(Weakness::IgnoresCharacters)
    );
    assert_eq!(
        weakness(&|key| murmur(&key[1..])),
        Some(Weakness::IgnoresCharacter(0))
    );
    assert_eq!(
        weakness(&|key| murmur(key) & 0xFFFF),
        Some(Weakness::UnusedBits(16))
    );
    assert_eq!(weakness(&|key| murmur(key) & !1), Some(Weakness::LowBits));
    assert_eq!(weakness(&known(Crc32)), Some(Weakness::Linear));
    assert_eq!(weakness(&known(Fnv1a)), Some(Weakness::Character(3)));
}

#[test]
fn sentences_quote_their_evidence() {
    let spread = |hash: &dyn Fn(&str) -> u64, keys| {
        let (placed, collisions, avalanche) = judge(hash, &numbered(keys), JOIN);
        placed
            .verdict("it", &collisions, Some(&avalanche))
            .to_string()
    };
    for (found, wanted) in [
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
        assert!(found.contains(wanted), "{found}");
    }
    let keys = ["stop", "pots", "tops", "other"].map(String::from);
    let collisions = Collisions::new(&keys, &all(&sum, &keys));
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
        } else {
            let factor = &line.strip_prefix("h = (h * 0x").expect(line)[..8];
            h = h.wrapping_mul(u64::from_str_radix(factor, 16).unwrap()) & 0xFFFF_FFFF;
        }
    }
    h
}

#[test]
fn following_the_hints_repairs_weak_hashes() {
    for start in [Djb2, Fnv1a, Crc32] {
        let mut lines = Vec::new();
        loop {
            let hash = |key: &str| mixed(known(start)(key), &lines);
            let (placed, collisions, avalanche) = judge(&hash, &numbered(1_000), JOIN);
            let spread = placed.verdict("it", &collisions, Some(&avalanche));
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
    for (after, keys) in [(1, 1), (4, 1_000), (7, 20_000), (26, 1_000)] {
        let (placed, collisions, avalanche) =
            judge(&sum, &numbered(keys), NodeChange { before: 3, after });
        let view = View {
            mechanism: Rc::new(placed).picture(),
            ..View::default()
        };
        for size in [
            Size::new(290.0, 170.0),
            Size::new(420.0, 230.0),
            Size::new(700.0, 500.0),
        ] {
            mechanism::paint(&view, size, &mechanism::Focus::default(), &mut list);
            assert_eq!(
                legibility::faults(&list, size),
                [""; 0],
                "{after} nodes in {size:?}"
            );
            for block in [collisions.picture(), avalanche.picture()] {
                paint::paint(&Picture::new(block).into(), size, &mut list);
                assert_eq!(legibility::faults(&list, size), [""; 0], "{size:?}");
            }
        }
    }
}
