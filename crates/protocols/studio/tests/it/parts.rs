//! How each part behaves when something fails.

mod cache;
mod chaos;
mod database;
mod disks;
mod platform;
mod queue;
mod shards;
mod traffic;

use std::fmt::Debug;
use std::ops::RangeBounds;

use faultline_runtime::Lab;
use faultline_runtime::testing::{number, replay, run};
use faultline_studio::Studio;
use faultline_studio::status::{AnomalyKind, LossCause, StaleCause, Status};

const KINDS: &[(&str, &str)] = &[
    ("Users", "clients"),
    ("Bots", "clients"),
    ("Limiter", "rate-limiter"),
    ("Balancer", "load-balancer"),
    ("Shop", "service"),
    ("Cache", "cache"),
    ("Queue", "queue"),
    ("Worker", "service"),
    ("Search", "service"),
    ("Stock", "service"),
    ("Provider", "outside-service"),
    ("Breaker", "circuit-breaker"),
    ("Router", "shard-router"),
];

/// A design's file from routes such as "Users>Shop>A Shop>Cache". Unknown names are databases.
pub(crate) fn file(routes: &str) -> String {
    let mut text = "format = 7\ntitle = \"Test\"\n".to_owned();
    let mut seen = Vec::new();
    for name in routes.split([' ', '>']) {
        if !seen.contains(&name) {
            seen.push(name);
            let kind = KINDS
                .iter()
                .find(|(known, _)| *known == name)
                .map_or("database", |(_, kind)| kind);
            text += &format!("[[part]]\nname = \"{name}\"\nkind = \"{kind}\"\n");
        }
    }
    for route in routes.split(' ') {
        for (from, to) in route.split('>').zip(route.split('>').skip(1)) {
            text += &format!("[[connection]]\nfrom = \"{from}\"\nto = \"{to}\"\n");
        }
    }
    text
}

pub(crate) fn play_seed(routes: &str, set: &str, commands: &str, until: &str, seed: u64) -> Lab {
    let file = file(routes);
    let mut params = vec![("design", file.as_str())];
    params.extend(
        set.split_whitespace()
            .filter_map(|setting| setting.split_once('=')),
    );
    let commands: Vec<_> = commands
        .split("; ")
        .filter_map(|command| command.split_once(' '))
        .collect();
    run::<Studio>(&params, &commands, until, seed)
}

pub(crate) fn play(routes: &str, set: &str, commands: &str, until: &str) -> Lab {
    play_seed(routes, set, commands, until, 1)
}

#[track_caller]
pub(crate) fn expect(lab: &Lab, metric: &str, range: impl RangeBounds<u64> + Debug) {
    let value = number(lab, metric);
    let replay = replay(lab).replace('\n', " ");
    assert!(
        range.contains(&(value.round() as u64)),
        "{metric} is {value}, not {range:?}\n{}{replay}",
        lab.text()
    );
}

#[track_caller]
pub(crate) fn expect_none(lab: &Lab, metrics: &str) {
    for metric in metrics.split(' ') {
        expect(lab, metric, ..=0);
    }
}

#[track_caller]
pub(crate) fn expect_healthy(lab: &Lab) {
    expect(lab, "recent_availability_percent", 100..);
    expect(lab, "recent_throughput", 1..);
}

pub(crate) fn status(lab: &Lab) -> Status {
    Status::of(lab.scene())
}

/// The causes of the lost writes, in order and without repeats.
pub(crate) fn loss_causes(lab: &Lab) -> Vec<LossCause> {
    let causes = status(lab)
        .anomalies
        .into_iter()
        .filter_map(|anomaly| match anomaly.kind {
            AnomalyKind::Lost { cause, .. } => Some(cause),
            _ => None,
        });
    let mut causes: Vec<_> = causes.collect();
    causes.dedup();
    causes
}

pub(crate) fn is_stale_because(lab: &Lab, expected: StaleCause) -> bool {
    let mut anomalies = status(lab).anomalies.into_iter();
    anomalies.any(
        |anomaly| matches!(anomaly.kind, AnomalyKind::Stale { cause, .. } if cause == expected),
    )
}
