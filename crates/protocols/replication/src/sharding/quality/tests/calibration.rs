//! How often a random function fails each test. A full run prints the rates with `--nocapture`.

use faultline_sim::{Fingerprint, Purpose, Stream};
use faultline_testing::seeds;

use super::super::chance::Loads;
use super::super::spread::SPREAD_FALSE_ALARM_RATE;
use super::*;

/// Asserts that `alarms` could come from a true rate between the two bounds, given per thousand.
fn assert_rate(label: &str, alarms: u32, trials: usize, [min, max]: [f64; 2]) {
    let [min, max] = [min, max].map(|rate| rate * trials as f64 / 1_000.0);
    let plausible = min - 4.0 * libm::sqrt(min)..=max + 4.0 * libm::sqrt(max) + 1.0;
    println!("{label}: {alarms} in {trials}");
    assert!(
        plausible.contains(&alarms.into()),
        "{label}: {alarms} in {trials}"
    );
}

/// Draws a gamma variable with a shape of at least 1, by the method of Marsaglia and Tsang.
fn gamma(shape: f64, random: &mut Stream) -> f64 {
    let scale = shape - 1.0 / 3.0;
    loop {
        let normal = random.normal();
        let root = 1.0 + normal / libm::sqrt(9.0 * scale);
        let cube = root * root * root;
        let bound = normal * normal / 2.0 + scale * (1.0 - cube + libm::log(cube));
        if root > 0.0 && libm::log(random.unit()) < bound {
            return scale * cube;
        }
    }
}

/// How many of `count` uniform numbers are below `chance`, by drawing their median recursively.
fn binomial(count: u32, chance: f64, random: &mut Stream) -> u32 {
    if count < 16 {
        return (0..count).filter(|_| random.unit() < chance).count() as u32;
    }
    let rank = count / 2;
    let below = gamma(rank.into(), random);
    let median = below / (below + gamma((count + 1 - rank).into(), random));
    if median < chance {
        rank + binomial(count - rank, (chance - median) / (1.0 - median), random)
    } else {
        binomial(rank - 1, chance / median, random)
    }
}

/// Draws the loads that a random function would give. A ring's arcs are exponential up to scale, so
/// a node's share is a gamma variable.
fn random_loads(mut keys: u32, nodes: u32, points: Option<u32>, random: &mut Stream) -> Vec<u32> {
    let share = |_| points.map_or(1.0, |points| gamma(points.into(), random));
    let shares: Vec<f64> = (0..nodes).map(share).collect();
    let load = |node: usize| {
        let load = binomial(
            keys,
            shares[node] / shares[node..].iter().sum::<f64>(),
            random,
        );
        keys -= load;
        load
    };
    (0..shares.len()).map(load).collect()
}

fn spread_alarms(keys: u32, nodes: u32, points: Option<u32>, trials: usize) -> u32 {
    let chance = Loads::new(keys, nodes, points, SPREAD_FALSE_ALARM_RATE);
    let index = u64::from(nodes) << 32 | u64::from(points.unwrap_or(0));
    let mut random = Stream::derive(keys.into(), Purpose::Workload, index);
    let fails = |_: &usize| !chance.explains(&random_loads(keys, nodes, points, &mut random));
    (0..trials).filter(fails).count() as u32
}

/// The same hash for the same text, and otherwise as good as random.
fn random_function(seed: u64, range: u64) -> impl Fn(&str) -> u64 {
    move |key| {
        let mut digest = Fingerprint::new();
        digest.text(key);
        Stream::derive(seed, Purpose::Code, digest.value()).range(0, range - 1)
    }
}

#[test]
fn spread_fails_one_random_function_in_a_thousand() {
    let trials = seeds(50, 20_000).count();
    let mut total = 0;
    let mut settings = 0;
    for keys in [3, 10, 40, 41, 70, 100, 300, 1_000, 10_000, 100_000] {
        for nodes in 2..=NodeChange::NODES_MAX {
            let alarms = [None, Some(100)].map(|points| spread_alarms(keys, nodes, points, trials));
            let alarms = alarms[0] + alarms[1];
            // With few keys there are too few possible splits to reach the allowed false-alarm
            // rate.
            let min = if keys >= 100 { 0.5 } else { 0.0 };
            assert_rate(
                &format!("{keys} keys, {nodes} nodes"),
                alarms,
                trials,
                [min, 1.5],
            );
            if keys >= 100 {
                total += alarms;
                settings += 1;
            }
        }
    }
    assert_rate("spread", total, settings * trials, [0.8, 1.3]);
}

#[test]
fn spread_allows_for_any_number_of_virtual_nodes() {
    let trials = seeds(200, 20_000).count();
    for points in [1, 3, 10, 1_000] {
        for (keys, nodes) in [(20, 4), (100, 2), (100, 26), (1_000, 4), (100_000, 26)] {
            let label = format!("{keys} keys, {nodes} nodes with {points} points");
            let alarms = spread_alarms(keys, nodes, Some(points), trials);
            assert_rate(&label, alarms, trials, [0.0, 0.8]);
        }
    }
}

#[test]
fn avalanche_fails_one_random_function_in_a_thousand() {
    let letters = ["a", "b", "c"].map(String::from).to_vec();
    let chinese = ["王伟", "李娜静", "周静勇华明"].map(String::from).to_vec();
    let mut total = 0;
    let mut all_trials = 0;
    for (label, keys, range, full_trials) in [
        ("three letters", letters, 1 << 32, 10_000),
        ("three names", chinese, 1 << 24, 4_000),
        ("numbered keys", numbered(1_000), 1 << 32, 4_000),
        ("a prime range", numbered(10), 1_000_000_007, 4_000),
        (
            "a rare top bit",
            numbered(100),
            (1 << 40) + (1 << 33),
            2_000,
        ),
        ("UUIDs", uuids(1_000), 1 << 32, 1_000),
    ] {
        let probes = Probes::like(&keys);
        let trials = seeds(2, full_trials).count();
        let fails = |seed: &u64| {
            let hashes = hash_all(&random_function(*seed, range), probes.texts());
            !Avalanche::new(&probes, &hashes).is_good()
        };
        let alarms = (0..trials as u64).filter(fails).count() as u32;
        assert_rate(label, alarms, trials, [0.0, 1.1]);
        total += alarms;
        all_trials += trials;
    }
    assert_rate("avalanche", total, all_trials, [0.7, 1.1]);
}

#[test]
fn collisions_fail_at_most_one_random_function_in_a_thousand() {
    for (count, range, full_trials) in [
        (100, 1 << 24, 20_000),
        (3_000, 1 << 32, 5_000),
        (20_000, 20_000_003, 2_000),
    ] {
        let keys = numbered(count);
        let trials = seeds(5, full_trials).count();
        let fails = |seed: &u64| {
            !Collisions::new(&keys, &hash_all(&random_function(*seed, range), &keys)).is_good()
        };
        let alarms = (0..trials as u64).filter(fails).count() as u32;
        assert_rate(
            &format!("collisions among {count}"),
            alarms,
            trials,
            [0.0, 1.0],
        );
    }
}
