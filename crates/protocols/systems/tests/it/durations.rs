//! A latency or a duration of nothing reads 0, and must not count as a measurement.

use faultline_sim::Time;
use faultline_systems::{Lab, MetricValue, Values, find, registry};

fn started(system: &str) -> Lab {
    let info = find(system).unwrap();
    (info.start)(
        &Values::parse(info.params, &[] as &[(&str, &str)]).unwrap(),
        1,
    )
}

/// The names of the times that are 0 and count as measured.
fn measured_zeros(lab: &Lab) -> Vec<String> {
    let is_time = |name: &str| {
        let mut specs = lab.info().metrics.iter();
        specs.any(|spec| spec.is_time() && spec.describes(name))
    };
    let metrics = lab.metrics().into_iter();
    let zeros = metrics.filter(|(name, value)| {
        is_time(name) && *value == MetricValue::Float(0.0) && lab.is_measured(name, value)
    });
    zeros.map(|(name, _)| name.to_string()).collect()
}

#[test]
fn before_anything_has_happened_only_totals_and_lags_are_measured() {
    let systems = registry().iter();
    let mut zeros: Vec<_> = systems
        .flat_map(|info| measured_zeros(&started(info.name)))
        .filter(|name| !name.ends_with(".lag_ms"))
        .collect();
    zeros.sort();
    zeros.dedup();
    assert_eq!(
        zeros,
        [
            "blocked_ms",
            "failed_after_recovery_ms",
            "leaderless_ms",
            "stale_age_ms_max",
            "two_leaders_ms",
            "waited_ms"
        ]
    );
}

#[test]
fn a_latency_is_measured_once_a_request_has_been_answered() {
    for (system, metric) in [("quorum", "read_ms"), ("service", "latency_ms_p95")] {
        let is_measured = |lab: &Lab| {
            let mut metrics = lab.metrics().into_iter();
            metrics.any(|(name, value)| *name == *metric && lab.is_measured(metric, &value))
        };
        let mut lab = started(system);
        assert!(!is_measured(&lab), "{metric}");
        lab.seek(Time::from_secs(20), u64::MAX);
        assert!(is_measured(&lab), "{metric}");
    }
}

#[test]
fn every_time_that_may_be_zero_is_one_of_the_systems_metrics() {
    for info in registry() {
        for name in info.zero_times {
            let mut specs = info.metrics.iter();
            assert!(
                specs.any(|spec| spec.name == *name && spec.is_time()),
                "{name}"
            );
        }
    }
}
