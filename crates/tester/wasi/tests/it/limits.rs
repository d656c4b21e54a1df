//! Programs that crash, spin or use too much.

use std::thread;

use faultline_nodes::{Cluster, MistakeKind};
use faultline_sim::{NodeId, Time};

use crate::common::{N0, assert_ends, events, load, program, started};

#[test]
fn each_way_of_ending_is_named() {
    for (body, expected) in [
        ("(call $exit (i32.const 2))", "exited with status 2"),
        ("unreachable", "panicked or aborted"),
        ("(call $start)", "overflowed its stack"),
        (
            "(drop (i32.load (i32.const -4)))",
            "crashed (out of bounds memory access)",
        ),
        (
            "(call $say (i32.const 2)) unreachable",
            "Unsupported: n0 uses threads",
        ),
        ("(loop (drop (call $yield)) (br 0))", "signal.Notify"),
        (
            "(drop (memory.grow (i32.const 4096)))",
            "Limit: n0 needed more than 256 MiB",
        ),
        (
            "(loop (call $write (i32.const 2) (i32.const 0) (i32.const 65536)) (br 0))",
            "Limit: n0 wrote more than 8 MiB",
        ),
    ] {
        assert_ends(
            &mut started(&program("failed to spawn thread", body)),
            expected,
        );
    }
}

/// A loop that burns about 1,000 units of fuel a round, quickly: it pays for code that it skips.
fn burn(rounds: u32) -> String {
    let skipped = "(drop (f64.const 0))".repeat(1_000);
    format!(
        "(local.set $count (i32.const {rounds}))
         (loop (br_if 0 (local.tee $count (i32.sub (local.get $count) (i32.const 1)))) {skipped})"
    )
}

#[test]
fn fuel_is_renewed_by_time_and_messages_but_not_by_short_sleeps() {
    for (sleep, messages, expected) in [
        (1, 0, "kept computing"),
        (1, 200, "exited with status 0"),
        (20_000_000, 0, "exited with status 0"),
    ] {
        let work = burn(60_000);
        let body = format!("{work} (call $sleep (i64.const {sleep})) {work}");
        let mut cluster = started(&program("", &body));
        for _ in 0..messages {
            cluster.write(N0, "work\n".into(), Time::ZERO);
        }
        assert_ends(&mut cluster, expected);
    }
}

#[test]
fn a_busy_loop_runs_out_of_fuel_in_constant_stack() {
    let module = program("", &burn(u32::MAX));
    let spin = move || assert_ends(&mut started(&module), "Unsupported: n0 kept computing");
    thread::Builder::new()
        .stack_size(256 << 10)
        .spawn(spin)
        .unwrap()
        .join()
        .unwrap();
}

#[test]
fn the_nodes_share_a_limit_on_memory() {
    let module = load(r#"(memory (export "memory") 4096) (func (export "_start"))"#).unwrap();
    let mut cluster = started(&module);
    for node in 1..4 {
        cluster.start(NodeId(node), "other", Time::ZERO).unwrap();
    }
    let mistake = cluster.start(NodeId(4), "n4", Time::ZERO).unwrap_err();
    assert_eq!(
        mistake.cause,
        "Together, the nodes needed more than 1024 MiB of memory."
    );
    cluster.kill(N0);
    cluster.start(NodeId(4), "n4", Time::ZERO).unwrap();
}

#[test]
fn a_huge_table_is_refused() {
    let source = r#"(table 9000000 funcref) (memory (export "memory") 1) (func (export "_start"))"#;
    let result = load(source)
        .unwrap()
        .cluster(1, &[])
        .start(N0, "n0", Time::ZERO);
    assert_eq!(result.unwrap_err().kind, MistakeKind::CannotStart);
}

#[test]
fn unread_input_is_bounded_once_the_node_has_had_time_to_read() {
    let mut cluster = started(&program("", "(call $hang)"));
    for _ in 0..10 {
        cluster.write(N0, "x".repeat(1 << 20), Time::ZERO);
    }
    assert!(events(&mut cluster, 5).is_empty());
    cluster.write(N0, "more\n".into(), Time::from_millis(5));
    assert_ends(&mut cluster, "NotReading: n0");
}
