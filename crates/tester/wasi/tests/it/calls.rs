//! The effects of WASI calls, and the program's isolation from the host.

use faultline_nodes::{Cluster, MistakeKind};
use faultline_sim::{Purpose, Stream, Time};
use faultline_wasi::Module;

use crate::common::{N0, assert_ends, events, load, program, started};

#[test]
fn arguments_follow_a_fixed_name_and_the_environment_is_empty() {
    let body = "(drop (call $args_get (i32.const 512) (i32.const 600)))
        (call $write (i32.const 1) (i32.load (i32.const 512)) (i32.const 5))
        (call $write (i32.const 1) (i32.load (i32.const 516)) (i32.const 7))
        (drop (call $environ (i32.const 512) (i32.const 516)))
        (call $exit (i32.load (i32.const 512)))";
    let seen = events(&mut started(&program("", body)), 1);
    assert_eq!(seen, ["0 out node\0--fast\0", "0 exited with status 0"]);
}

#[test]
fn real_files_sockets_and_bad_pointers_get_error_numbers() {
    for (call, errno) in [
        ("$open (i32.const 0) (i64.const 2)", 44),
        ("$accept (i32.const 3) (i32.const 0) (i32.const 0)", 52),
        ("$random (i32.const 65535) (i32.const 2)", 21),
        ("$random (i32.const -1) (i32.const -1)", 21),
        (
            "$fd_write (i32.const 9) (i32.const 0) (i32.const 1) (i32.const 8)",
            8,
        ),
        (
            "$poll (i32.const 0) (i32.const 0) (i32.const -1) (i32.const 8)",
            28,
        ),
    ] {
        let module = program("Cargo.toml", &format!("(call $exit (call {call}))"));
        assert_eq!(
            events(&mut started(&module), 1),
            [format!("0 exited with status {errno}")]
        );
    }
}

#[test]
fn a_new_file_is_the_log_and_cannot_be_read_after_a_restart() {
    let body = "(drop (call $open (i32.const 0) (i64.const 2)))
        (drop (call $open (i32.const 1) (i64.const 64)))
        (call $say (i32.load (i32.const 8))) (call $hang)";
    let mut cluster = started(&program("node.log", body));
    assert_eq!(events(&mut cluster, 5), ["0 err node.log"]);
    assert!(!std::fs::exists("node.log").unwrap());
    cluster.kill(N0);
    cluster.start(N0, "n0", Time::from_millis(5)).unwrap();
    assert_ends(&mut cluster, "Unsupported: n0 keeps data in a file");
}

#[test]
fn a_log_can_be_rotated_and_removed_but_not_read_under_its_new_name() {
    // The other name is the first four letters of this one.
    let names = [
        "(i32.const 3) (i32.const 256) (i32.const 8)",
        "(i32.const 3) (i32.const 256) (i32.const 4)",
    ];
    let [log, other] = names;
    let create = "(drop (call $open (i32.const 1) (i64.const 64)))";
    let exit_with_read = "(call $exit (call $open (i32.const 0) (i64.const 2)))";
    let rotate = format!("(call $rename {log} {other})");
    for (body, expected) in [
        (format!("(call $exit {rotate})"), "status 44"),
        (format!("{create} (call $exit {rotate})"), "status 0"),
        (
            format!("{create} (drop {rotate}) {exit_with_read}"),
            "status 44",
        ),
        (
            format!("{create} (drop (call $unlink {log})) {exit_with_read}"),
            "status 44",
        ),
        (
            format!(
                "{create} (drop {rotate}) (drop (call $rename {other} {log})) {exit_with_read}"
            ),
            "keeps data in a file",
        ),
    ] {
        assert_ends(&mut started(&program("node.log", &body)), expected);
    }
}

#[test]
fn goroutines_that_a_blocking_read_has_stopped_are_not_blamed() {
    let plain = wat::parse_str(include_str!("../nodes/echo.wat")).unwrap();
    let (header, sections) = plain.split_at(8);
    let from_go = [header, b"\0\x0b\x0ago:buildid", sections].concat();
    for (bytes, is_go) in [(&plain, false), (&from_go, true)] {
        let mut cluster = started(&Module::new(bytes).unwrap());
        assert_eq!(cluster.caveat(), None);
        assert!(events(&mut cluster, 10).is_empty());
        assert_eq!(cluster.caveat().is_some(), is_go);
        let cause = cluster
            .diagnose(N0)
            .map(|mistake| (mistake.kind, mistake.cause.contains("goroutines")));
        assert_eq!(cause, is_go.then_some((MistakeKind::Unsupported, true)));
    }
}

#[test]
fn lines_that_a_program_left_unread_are_counted() {
    let mut cluster = started(&program("", "(drop (call $read))"));
    for letter in ["a", "b", "c"] {
        cluster.write(N0, letter.repeat(1_023) + "\n", Time::ZERO);
    }
    assert_ends(&mut cluster, "exited");
    assert_eq!(cluster.unread_lines(N0), 2);
}

#[test]
fn silence_is_explained_only_when_there_is_evidence() {
    let diagnosis = |body| {
        let mut cluster = started(&program("in_reply_to", body));
        cluster.write(N0, "init\n".into(), Time::ZERO);
        assert!(events(&mut cluster, 10_000).is_empty());
        cluster.diagnose(N0).map(|mistake| mistake.kind)
    };
    let read_all = "(loop (drop (call $read)) (br_if 0 (i32.load (i32.const 8))))";
    let flush_at_exit = format!("{read_all} (call $say (i32.const 1))");
    assert_eq!(diagnosis(read_all), None);
    assert_eq!(diagnosis(&flush_at_exit), Some(MistakeKind::Unflushed));
    assert_eq!(diagnosis("(call $hang)"), Some(MistakeKind::NotReading));
}

#[test]
fn calls_with_any_arguments_return_an_error_number() {
    let names = "args_get args_sizes_get clock_res_get clock_time_get environ_sizes_get fd_close \
        fd_fdstat_get fd_fdstat_set_flags fd_filestat_get fd_prestat_dir_name fd_prestat_get \
        fd_read fd_seek fd_write path_filestat_get path_open path_rename path_unlink_file \
        poll_oneoff random_get";
    let values = [0, 1, 1, 2, 3, 3, 8, 1024, 65_532, 65_536, i32::MAX, -8, -1];
    for seed in faultline_testing::seeds(40, 2_000) {
        let mut random = Stream::derive(seed, Purpose::Workload, 0);
        let mut value = || format!("(i32.const {})", values[random.index(values.len())]);
        for name in names.split_whitespace() {
            let args: String = (0..9).map(|_| value()).collect();
            let params = "i32 ".repeat(9);
            let filling = value();
            let source = format!(
                r#"(import "wasi_snapshot_preview1" "{name}" (func (param {params}) (result i32)))
                (memory (export "memory") 1)
                (func (export "_start")
                  (memory.fill (i32.const 0) {filling} (i32.const 65536))
                  (if (i32.gt_u (call 0 {args}) (i32.const 76)) (then unreachable)))"#
            );
            let mut cluster = started(&load(&source).unwrap());
            cluster.write(N0, "input\n".into(), Time::ZERO);
            assert_ends(&mut cluster, "exited with status 0");
        }
    }
}
