//! The replication family's simulated curves against their formulas.

use faultline_sim::Time;
use faultline_systems::testing::number;
use faultline_systems::theory::{Conditions, predict};
use faultline_systems::{Values, find};

/// One point of a curve.
struct Point {
    system: &'static str,
    values: Values,
    until: Time,
}

impl Point {
    fn new(system: &'static str, set: &str, seconds: u64) -> Self {
        let set: Vec<_> = set
            .split(' ')
            .filter_map(|pair| pair.split_once('='))
            .collect();
        let values = Values::parse(find(system).unwrap().params, &set).unwrap();
        Self {
            system,
            values,
            until: Time::from_secs(seconds),
        }
    }

    fn theory(&self, metric: &str) -> Option<f64> {
        let conditions = Conditions {
            values: &self.values,
            commands: &[],
            until: self.until,
        };
        Some(predict(self.system, metric, &conditions)?.value)
    }

    fn mean(&self, metric: &str, seeds: u32) -> f64 {
        let measure = |seed: u32| {
            let mut lab = (find(self.system).unwrap().start)(&self.values, seed.into());
            assert!(lab.seek(self.until, u64::MAX).reached);
            number(&lab, metric)
        };
        (1..=seeds).map(measure).sum::<f64>() / f64::from(seeds)
    }

    #[track_caller]
    fn assert_agrees(&self, metric: &str, seeds: u32, tolerance: f64) {
        let mean = self.mean(metric, seeds);
        let theory = self.theory(metric).unwrap();
        let set = self.values.differences();
        assert!(
            (mean - theory).abs() <= tolerance,
            "{metric} is {mean}, not {theory}, with {set:?}"
        );
    }
}

#[test]
fn formulas_give_the_textbook_values() {
    for (system, set, metric, expected) in [
        // The longest of n random arcs is the nth harmonic number times the mean.
        (
            "sharding",
            "nodes=4 change=none virtual_nodes=1 keys=100000",
            "load_max_over_mean",
            25.0 / 12.0,
        ),
        ("sharding", "nodes=1 change=none", "load_max_over_mean", 1.0),
        ("sharding", "strategy=modulo", "moved_percent", 75.0),
        (
            "quorum",
            "scenario=failures failure_percent=10",
            "read_availability_percent",
            97.2,
        ),
        (
            "quorum",
            "scenario=failures w=4",
            "write_availability_percent",
            0.0,
        ),
    ] {
        let found = Point::new(system, set, 60).theory(metric).unwrap();
        assert!((found - expected).abs() < 0.001, "{set}: {found}");
    }
}

/// A ring does not depend on the seed, so this averages over cluster sizes instead.
#[test]
fn virtual_nodes_even_out_the_load_as_predicted() {
    for (virtual_nodes, tolerance) in [(1, 0.2), (10, 0.15), (100, 0.07), (500, 0.05)] {
        for metric in ["load_max_over_mean", "keys_max"] {
            let ratios = [3, 6, 10, 15, 20, 25].map(|nodes| {
                let set = format!("change=none nodes={nodes} virtual_nodes={virtual_nodes}");
                let point = Point::new("sharding", &set, 1);
                point.mean(metric, 1) / point.theory(metric).unwrap()
            });
            let mean = ratios.iter().sum::<f64>() / ratios.len() as f64;
            assert!(
                (mean - 1.0).abs() < tolerance,
                "{virtual_nodes}: {ratios:?}"
            );
        }
    }
}

#[test]
fn each_strategy_moves_the_predicted_share_of_keys() {
    for strategy in ["modulo", "ring", "rendezvous", "jump"] {
        for change in ["add", "remove"] {
            let set = format!("nodes=4 strategy={strategy} change={change}");
            Point::new("sharding", &set, 4).assert_agrees("moved_percent", 1, 4.0);
        }
    }
}

#[test]
fn measured_availability_is_binomial() {
    for quorums in [
        "r=1 w=3",
        "r=2 w=2",
        "r=3 w=1",
        "n=5 r=2 w=4",
        "r=1 write_back=on",
    ] {
        for percent in [0, 10, 40, 100] {
            let set =
                format!("scenario=failures timeout=100ms failure_percent={percent} {quorums}");
            let point = Point::new("quorum", &set, 300);
            for metric in ["read_availability_percent", "write_availability_percent"] {
                let theory = point.theory(metric).unwrap();
                let standard_error = (theory * (100.0 - theory) / 600.0).sqrt();
                point.assert_agrees(metric, 1, 3.5 * standard_error);
            }
        }
    }
}

/// One run deviates by about 1.3 rounds, so the mean of 25 is well within 0.8.
#[test]
fn push_gossip_takes_the_predicted_number_of_rounds() {
    for nodes in [10, 40, 150] {
        for lockstep in ["on", "off"] {
            let point = Point::new("gossip", &format!("nodes={nodes} lockstep={lockstep}"), 44);
            point.assert_agrees("spread_rounds", 25, 0.8);
        }
    }
    Point::new("gossip", "nodes=40", 44).assert_agrees("spread_ms", 25, 1_600.0);
}

#[test]
fn formulas_predict_nothing_where_their_assumptions_fail() {
    for (system, metric, base, departures) in [
        (
            "sharding",
            "keys_max",
            "",
            &["replicas=2", "keys=5", "transfer_gap=100ms"][..],
        ),
        (
            "quorum",
            "read_availability_percent",
            "scenario=failures",
            &["timeout=20ms"],
        ),
        (
            "gossip",
            "spread_rounds",
            "",
            &[
                "mode=pull",
                "hot_rounds=2",
                "latency=1s",
                "period=60s",
                "first_update=0s",
            ],
        ),
    ] {
        let point = Point::new(system, base, 60);
        assert!(point.theory(metric).is_some(), "{system}");
        let commands = [(0, "loss 50".to_owned())];
        let disturbed = Conditions {
            values: &point.values,
            commands: &commands,
            until: point.until,
        };
        assert_eq!(predict(system, metric, &disturbed), None);
        for set in departures {
            assert_eq!(
                Point::new(system, &format!("{base} {set}"), 60).theory(metric),
                None,
                "{set}"
            );
        }
    }
}
