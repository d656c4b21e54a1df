//! Checks single keys against the guide and the papers. The tests of whole runs check the totals.

use super::super::theory::expected_moves;
use super::*;

fn placer(strategy: Strategy, nodes: &str) -> Placer {
    let names = nodes.chars().map(|node| format!("Node {node}"));
    Placer::new(strategy, names.collect(), 100)
}

#[test]
fn the_guides_key_has_the_documented_hash_and_owner() {
    let key = "user_123";
    let hash = Hash::of("user_123");
    let digest = "80fba0ae1c48e3978e43e4efc365e14e12ea0c830ba8ba5b9a2dafc7e3f2ab8b";
    assert_eq!(hash.hex(), digest);
    assert_eq!((hash.modulo(3), hash.modulo(4)), (1, 3));
    assert_eq!(hash.0[0], 0x80fb_a0ae_1c48_e397);
    assert!((hash.turn() - 0.503_839_5).abs() < 1e-6, "{}", hash.turn());
    for (strategy, nodes, place) in [
        (Strategy::Modulo, "ABC", 1),
        (Strategy::Ring, "ABC", 1),
        (Strategy::Ring, "ABCD", 1),
    ] {
        let placed = placer(strategy, nodes).place_all(&[key.into()], &[hash]);
        assert_eq!(placed, [place], "{strategy:?}");
    }
}

#[test]
fn jump_gives_the_buckets_of_the_papers_figure() {
    // Computed by the paper's C++ figure, compiled as it stands.
    for (key, buckets, bucket) in [
        (0, 1, 0),
        (1, 10, 6),
        (42, 57, 43),
        (256, 1024, 520),
        (0x80FB_A0AE_1C48_E397, 1_000_000, 93_522),
    ] {
        assert_eq!(jump(key, buckets), bucket, "{key} into {buckets}");
    }
}

#[test]
fn a_ring_wraps_and_a_key_on_a_point_belongs_to_the_next() {
    let ring = placer(Strategy::Ring, "ABC");
    let points = ring.points();
    assert!(points.len() == 300 && points.is_sorted());
    assert_eq!(*ring.point(points[7].hash), points[8]);
    for hash in [points[299].hash, Hash([u64::MAX; 4]), Hash([0; 4])] {
        assert_eq!(*ring.point(hash), points[0]);
    }
}

#[test]
fn expected_moves_follow_theory_and_agree_with_measurement() {
    use Strategy::{Jump, Modulo, Rendezvous, Ring};
    let keys: Vec<String> = (0..4_000).map(|key| format!("key_{key}")).collect();
    let hashes: Vec<Hash> = keys.iter().map(|key| Hash::of(key)).collect();
    let place = |strategy, nodes: &str| -> Vec<u8> {
        let indexes = placer(strategy, nodes).place_all(&keys, &hashes);
        let owners = indexes
            .iter()
            .map(|place| nodes.as_bytes()[*place as usize]);
        owners.collect()
    };
    for (strategy, before, after, percent) in [
        (Modulo, "ABC", "ABCD", 75.0),
        (Modulo, "ABCD", "ABC", 75.0),
        (Modulo, "ABC", "ABC", 0.0),
        (Modulo, "AB", "ABCD", 50.0),
        (Modulo, "A", "AB", 50.0),
        (Modulo, "AB", "BA", 100.0),
        // Removing the first node shifts the list, so a key stays only if its new index happens to
        // name the same node.
        (Modulo, "ABCD", "BCD", 75.0),
        (Ring, "ABC", "ABCD", 25.0),
        (Ring, "ABCDE", "ACDE", 20.0),
        (Rendezvous, "ABCDEFGHI", "ABCDEFGHIJ", 10.0),
        (Jump, "ABC", "ABCD", 25.0),
        (Jump, "ABCD", "ABC", 25.0),
        // Removing the first of four nodes changes the node of every remaining bucket. Only a third
        // of the last bucket's keys stay on their node.
        (Jump, "ABCD", "BCD", 91.7),
    ] {
        let expected = expected_moves(strategy, before.as_bytes(), after.as_bytes());
        assert_eq!(expected.percent(), percent, "{strategy:?} {before} {after}");
        let (old, new) = (place(strategy, before), place(strategy, after));
        let moved = old.iter().zip(&new).filter(|(a, b)| a != b).count() as f64;
        // Five standard errors of a share of 4000 keys; the ring's arcs are uneven besides.
        let tolerance = if strategy == Ring { 0.08 } else { 0.04 };
        let error = (moved / 4_000.0 - expected.value()).abs();
        assert!(
            error < tolerance,
            "{strategy:?} {before} to {after}: {error}"
        );
    }
}
