//! Clocks, timers, randomness and the order of events.

use std::collections::BTreeSet;
use std::iter;

use faultline_nodes::{Cluster, EventKind};
use faultline_sim::{NodeId, Time};

use crate::common::{N0, events, program, started};

const TICKER: &str = "(loop (call $sleep_until_input (i64.const 100_000_000))
    (drop (call $flags (i32.const 0) (i32.const 4))) (drop (call $read))
    (call $say (i32.const 1)) (br 0))";
const PRINT_NUMBER: &str = "(call $write (i32.const 1) (i32.const 512) (i32.const 8))";

/// The numbers that the nodes print in the first millisecond after a time.
fn numbers(cluster: &mut impl Cluster, from_ms: u64) -> Vec<u64> {
    iter::from_fn(|| cluster.next(Time::from_millis(from_ms + 1)))
        .map(|event| match event.kind {
            EventKind::Stdout(bytes) => u64::from_le_bytes(bytes.try_into().unwrap()),
            other => panic!("{other:?}"),
        })
        .collect()
}

#[test]
fn a_poll_ends_at_its_deadline_or_on_input() {
    let mut cluster = started(&program("tick", TICKER));
    assert_eq!(events(&mut cluster, 130), ["100 out tick"]);
    cluster.write(N0, "wake\n".into(), Time::from_millis(130));
    assert_eq!(events(&mut cluster, 300), ["130 out tick", "230 out tick"]);
}

#[test]
fn a_deadline_may_be_absolute() {
    let body = "(drop (call $clock (i32.const 0) (i64.const 0) (i32.const 512)))
        (call $sleep (i64.const 5_000_000)) (i32.store8 (i32.const 56) (i32.const 1))
        (call $sleep (i64.add (i64.load (i32.const 512)) (i64.const 7_000_000)))";
    assert_eq!(
        events(&mut started(&program("", body)), 20),
        ["7 exited with status 0"]
    );
}

#[test]
fn a_pause_delays_timers_and_a_crash_discards_output() {
    let mut cluster = started(&program("tick", TICKER));
    assert!(events(&mut cluster, 50).is_empty());
    cluster.pause(N0);
    assert!(events(&mut cluster, 450).is_empty());
    cluster.resume(N0, Time::from_millis(450));
    assert_eq!(events(&mut cluster, 550), ["450 out tick"]);
    cluster.kill(N0);
    assert!(events(&mut cluster, 1_000).is_empty());
}

#[test]
fn time_passes_for_a_program_that_keeps_checking_stdin() {
    for pause in [
        "",
        "(call $sleep (i64.const 0))",
        "(call $sleep (i64.const 1))",
        "(drop (call $yield))",
    ] {
        let body = format!(
            "(drop (call $flags (i32.const 0) (i32.const 4))) (loop {pause} (br_if 0 (call $read)))"
        );
        let mut cluster = started(&program("", &body));
        assert!(events(&mut cluster, 12_000).is_empty(), "{pause}");
        cluster.write(N0, "wake\n".into(), Time::from_secs(12));
        assert_eq!(
            events(&mut cluster, 13_000),
            ["12001 exited with status 0"],
            "{pause}"
        );
    }
}

#[test]
fn output_is_delayed_by_varying_amounts_but_stays_in_order() {
    let body = "(loop (drop (call $read))
        (call $write (i32.const 1) (i32.const 1024) (i32.load (i32.const 8))) (br 0))";
    let mut cluster = started(&program("", body));
    let mut seen = Vec::new();
    let sent = |index: usize| Time::from_micros(50 * index as u64);
    for index in 0..100 {
        cluster.write(N0, index.to_string(), sent(index));
        seen.extend(iter::from_fn(|| cluster.next(sent(index + 1))));
    }
    let mut delays = BTreeSet::new();
    for (index, event) in seen.into_iter().enumerate() {
        assert!(
            matches!(event.kind, EventKind::Stdout(text) if text == index.to_string().as_bytes())
        );
        delays.insert(event.at.since(sent(index)).as_nanos());
    }
    assert!(delays.len() > 50);
    assert!(
        delays
            .iter()
            .all(|delay| (200_000..=400_000).contains(delay))
    );
}

#[test]
fn clocks_and_random_numbers_differ_by_seed_node_and_incarnation() {
    for (call, spread_max) in [
        ("$random (i32.const 512) (i32.const 8)", u64::MAX),
        (
            "$clock (i32.const 0) (i64.const 0) (i32.const 512)",
            2_000_000,
        ),
    ] {
        let module = program(
            "",
            &format!("(drop (call {call})) {PRINT_NUMBER} (call $hang)"),
        );
        let printed_numbers = |seed| {
            let mut cluster = module.cluster(seed, &[]);
            cluster.start(N0, "n0", Time::ZERO).unwrap();
            cluster.start(NodeId(1), "n1", Time::ZERO).unwrap();
            let before = numbers(&mut cluster, 0);
            cluster.kill(N0);
            cluster.start(N0, "n0", Time::from_millis(1)).unwrap();
            [before, numbers(&mut cluster, 1)].concat()
        };
        assert_eq!(printed_numbers(1), printed_numbers(1));
        let all: BTreeSet<u64> = [1, 2].into_iter().flat_map(printed_numbers).collect();
        assert_eq!(all.len(), 6);
        assert!(all.last().unwrap() - all.first().unwrap() <= spread_max);
    }
}

#[test]
fn not_a_number_has_the_same_bits_on_every_processor() {
    let zero = "(f64.load (i32.const 512))";
    let body =
        format!("(f64.store (i32.const 512) (f64.div {zero} {zero})) {PRINT_NUMBER} (call $hang)");
    assert_eq!(
        numbers(&mut started(&program("", &body)), 0),
        [0x7ff8 << 48]
    );
}
