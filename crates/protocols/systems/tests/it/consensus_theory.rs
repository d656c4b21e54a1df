//! The latency of follower reads, beside what theory predicts.

use faultline_systems::kv::Kv;
use faultline_systems::testing::{number, play};
use faultline_systems::theory::{Conditions, predict};

#[test]
fn only_an_undisturbed_follower_read_takes_one_round_trip() {
    for (set, expected) in [
        ("reads=follower latency=20ms", Some(40.0)),
        ("reads=follower latency=150ms", Some(300.0)),
        ("reads=follower latency=1s", None),
        ("reads=follower partition=true", None),
        ("reads=leader", None),
    ] {
        let lab = play::<Kv>(set, "", "40s", 1);
        let conditions = Conditions {
            values: lab.values(),
            commands: &[],
            until: lab.now(),
        };
        let predicted = predict("kv", "read_ms", &conditions).map(|found| found.value);
        assert_eq!(predicted, expected, "{set}");
        let measured = number(&lab, "read_ms");
        assert!(
            predicted.is_none_or(|mean| (measured / mean - 1.0).abs() < 0.1),
            "{set}: {measured}"
        );
    }
}
