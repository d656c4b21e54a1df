//! Designs made by random edits, under random faults: nothing panics, and the audit reports no
//! anomaly that the design rules out.

use faultline_runtime::testing::{number, numbers, replay, run, seek, troubles};
use faultline_runtime::{Lab, ParamKind};
use faultline_sim::{Purpose, Stream, Time};
use faultline_studio::Studio;
use faultline_studio::design::{Design, EXAMPLES, Kind};
use faultline_studio::explain::explain;
use faultline_testing::seeds;

/// Few keys make requests collide, and a low rate keeps the tests quick.
pub(crate) const TRAFFIC: &str =
    "arrivals=open traffic=steady rate=30 keys=20 users=3 writes=30 payments=30";

pub(crate) fn pick<T: Clone>(random: &mut Stream, all: &[T]) -> T {
    all[random.index(all.len())].clone()
}

/// Gives settings such as "retries=0 loss=0" to every part and connection that has them.
pub(crate) fn everywhere(design: &Design, settings: &str) -> Design {
    let mut assignments = Vec::new();
    for (name, value) in settings
        .split(' ')
        .filter_map(|setting| setting.split_once('='))
    {
        let matching = design
            .parameters()
            .into_iter()
            .filter(|parameter| parameter.spec.name == name);
        assignments.extend(matching.map(|parameter| (parameter.name, value)));
    }
    design.with_parameters(&assignments).unwrap()
}

/// The starter with more parts of these kinds, and with many of its choices and counts changed.
fn edited(seed: u64, kinds: &[Kind]) -> Design {
    let random = &mut Stream::derive(seed, Purpose::Chaos, 1);
    let mut design = EXAMPLES[0].design();
    for _ in 0..random.index(30) {
        let place = pick(random, &design.items().collect::<Vec<_>>());
        design = design
            .insert(pick(random, kinds), place)
            .map_or(design, |(edited, _)| edited);
    }
    design = everywhere(&design, TRAFFIC);
    for parameter in design.parameters() {
        let value = match (parameter.spec.name, parameter.spec.kind) {
            ("joins_at" | "node_joins_at", _) => format!("{}s", random.index(9)),
            ("replicas" | "instances" | "nodes", _) => random.index(6).to_string(),
            ("move_time", _) => format!("{}ms", random.index(50)),
            ("retries", _) => random.index(2).to_string(),
            (_, kind @ (ParamKind::Choice { .. } | ParamKind::Bool { .. })) => {
                pick(random, &kind.extremes()).to_string()
            }
            _ => continue,
        };
        if random.percent(50.0) {
            design = design
                .set(parameter.item, parameter.spec.name, &value)
                .unwrap_or(design);
        }
    }
    everywhere(&design, TRAFFIC)
}

pub(crate) fn start(design: &Design, seed: u64) -> Lab {
    let text = design.to_toml();
    println!("seed {seed}:\n{text}");
    run::<Studio>(&[("design", &text)], &[], "0s", seed)
}

/// A run with random faults on every machine, and as many again on the databases, all of which are
/// repaired at 15 s.
pub(crate) fn with_random_faults(design: &Design, seed: u64) -> Lab {
    let mut lab = start(design, seed);
    let databases = design
        .parts_of(Kind::Database)
        .flat_map(|part| design.parts[part].machine_names());
    for (names, seed) in [(design.machine_names(), seed), (databases.collect(), !seed)] {
        let names: Vec<_> = names.iter().map(String::as_str).collect();
        if !names.is_empty() {
            for (at, command) in troubles(seed, &names, 15) {
                lab.insert(at, &command).unwrap();
            }
        }
    }
    lab
}

#[test]
fn a_design_with_safe_settings_keeps_its_data_and_one_without_shows_anomalies() {
    let harm = ["lost_writes", "duplicate_writes", "ghost_reads"];
    for seed in seeds(10, 300) {
        let design = edited(seed, &Kind::ALL);
        let mut lab = with_random_faults(
            &everywhere(
                &design,
                "replication=sync idempotency=on pass_key=on optional=off",
            ),
            seed,
        );
        seek(&mut lab, "25s");
        assert_eq!(numbers(&lab, harm), [0.0; 3], "{}", replay(&lab));
        assert!(number(&lab, "confirmed_writes") > 0.0, "{}", replay(&lab));
    }
    let mut caught = [false; 2];
    let mut careless = (1..=100).map(|seed| {
        with_random_faults(
            &everywhere(
                &edited(seed, &Kind::ALL),
                "replication=async idempotency=off",
            ),
            seed,
        )
    });
    while caught != [true; 2] {
        let mut lab = careless
            .next()
            .expect("these faults can do both kinds of harm");
        seek(&mut lab, "20s");
        caught = [0, 1].map(|index| caught[index] || number(&lab, harm[index]) > 0.0);
    }
}

#[test]
fn without_copies_or_queues_no_read_is_stale() {
    let kinds: Vec<_> = Kind::ALL
        .into_iter()
        .filter(|kind| !kind.is_aside())
        .collect();
    for seed in seeds(6, 300) {
        let design = everywhere(
            &edited(seed, &kinds),
            "replica_reads=off idempotency=on optional=off",
        );
        // A replaced primary can serve stale reads, so only a design without replicas gets faults.
        for mut lab in [
            start(&design, seed),
            with_random_faults(&everywhere(&design, "replicas=0"), seed),
        ] {
            seek(&mut lab, "20s");
            assert_eq!(
                numbers(&lab, ["stale_reads", "lost_writes"]),
                [0.0; 2],
                "{}",
                replay(&lab)
            );
        }
    }
}

#[test]
fn a_design_with_spare_capacity_recovers_once_its_faults_are_repaired() {
    for seed in seeds(6, 300) {
        let mut design = everywhere(
            &edited(seed, &Kind::ALL),
            "workers=32 prefetch=64 timeout=2s retry_budget=on",
        );
        for limiter in design
            .parts
            .iter_mut()
            .filter(|part| part.kind == Kind::Limiter)
        {
            limiter.settings.set("rate", "max").unwrap();
        }
        let mut lab = with_random_faults(&design, seed);
        seek(&mut lab, "35s");
        let [available, served] =
            numbers(&lab, ["recent_availability_percent", "recent_throughput"]);
        assert!(
            available == 100.0 && served > 0.0,
            "{available}%: {}",
            replay(&lab)
        );
    }
}

#[test]
fn odd_designs_with_extreme_settings_can_be_run_explained_and_rewound() {
    for seed in seeds(10, 300) {
        let random = &mut Stream::derive(seed, Purpose::Chaos, 2);
        let mut design = edited(seed, &Kind::ALL);
        for _ in 0..40 {
            let [from, to] = [(); 2].map(|()| random.index(design.parts.len()));
            let parameter = pick(random, &design.parameters());
            let value = pick(random, &parameter.spec.kind.extremes()).to_string();
            let next = match random.index(20) {
                0 => design.remove(from),
                1..=7 => design.connect(from, to),
                _ => design.set(parameter.item, parameter.spec.name, &value),
            };
            design = next
                .ok()
                .filter(|next| next.peak_rate() < 200.0)
                .unwrap_or(design);
        }
        let mut lab = with_random_faults(&design, seed);
        for second in [4, 9] {
            let wipe = format!("restart {} --empty", pick(random, &design.machine_names()));
            lab.insert(Time::from_secs(second), &wipe).unwrap();
        }
        let mut at = |time| {
            seek(&mut lab, time);
            let [requests, succeeded, failed, confirmed, lost] = numbers(
                &lab,
                [
                    "requests",
                    "succeeded",
                    "failed",
                    "confirmed_writes",
                    "lost_writes",
                ],
            );
            assert!(
                succeeded + failed <= requests && lost <= confirmed,
                "{}",
                replay(&lab)
            );
            assert!(!lab.view().cluster.nodes.is_empty());
            (lab.metrics(), explain(&lab).text)
        };
        let [_, first, _, again] = ["5s", "10s", "18s", "10s"].map(&mut at);
        assert_eq!(first, again);
    }
}
