//! Tests that `faultline test` accepts Maelstrom's command line, and explains invalid arguments.

use super::{assert_contains, assert_reply, folder};

#[test]
fn a_bad_argument_exits_with_254_and_says_what_is_allowed() {
    let folder = folder("refused");
    folder.write("empty", "");
    assert_reply(&folder.call("test"), 254, &["--bin"]);
    for (args, allowed) in [
        ("-w brodcast", "txn-list-append"),
        ("--nemesis partition,fire", "pause, loss or duplication"),
        ("--node-count 0", "--node-count: '0'"),
        ("--nodes a,b", "count up from n0 or n1"),
        ("--nodes n1,n1", "count up from n0 or n1"),
        ("--nodes-file nowhere", "no such file"),
        ("--nodes-file empty", "names no nodes"),
        ("--rate -1", "--rate: '-1'"),
        ("--rate NaN", "--rate: 'NaN'"),
        ("--time-limit 0", "positive number of seconds"),
        ("--concurrency n", "10 or 2n"),
        ("--concurrency 4000000000n", "--concurrency: '"),
        ("--availability 99", "from 0 to 1"),
        ("--latency-dist normal", "exponential"),
        (
            "-w txn-rw-register --consistency-models causal",
            "read-committed",
        ),
        ("--seeds 1..2 --test-count 2", "cannot be used with"),
        ("--site example.org", "https://"),
        ("--nemisis partition", "--nemesis"),
    ] {
        let reply = folder.call(&format!("test --bin echo.py {args}"));
        assert_reply(&reply, 254, &[allowed]);
        assert_eq!((reply.err.lines().count(), &*reply.out), (1, ""));
    }
    assert!(!folder.0.join("store").exists());
}

#[test]
fn options_reach_the_run() {
    let folder = folder("options");
    folder.write("names", "n1\n");
    let reply = folder.call(
        "test -w txn-rw-register --bin python3 store.py --nodes-file names -n n2 --concurrency 2n \
         --time-limit 9 --time-limit 1 --rate 50 --latency 7 --availability total \
         --consistency-models read-committed,read-uncommitted –-nemesis partition --seed 4 \
         --no-ssh --leave-db-running --username a --password b --store out --log-net-recv",
    );
    assert_reply(
        &reply,
        0,
        &[
            "typographic dash",
            "is cut off from",
            "recv c0 → n2",
            "-- store.py",
        ],
    );
    let replayed = folder.call("replay out/latest/run.faultline").out;
    assert_contains(
        &replayed,
        &[
            r#""seed":4"#,
            r#""nodes":2,"first_node":1,"clients":4"#,
            r#""time_limit":"1s""#,
            r#""latency":"7ms""#,
            r#""consistency":"read-committed""#,
        ],
    );
}

#[test]
fn repeated_tests_stop_at_the_first_failure() {
    let folder = folder("repeated");
    let test = "test -w unique-ids --bin store.py --time-limit 0.3 --rate 100 --test-count 2";
    let alone = folder.call(&format!("{test} --node-count 1"));
    assert_reply(&alone, 0, &["2 valid; this is seed 2"]);
    let together = folder.call(&format!("{test} --node-count 2"));
    assert_reply(&together, 1, &["1 invalid (1), 1 not run"]);
}
