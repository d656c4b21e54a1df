//! `faultline history`: verdicts on valid files, and errors for invalid ones.

use std::io::Write;
use std::path::Path;
use std::process::{Command, Stdio};
use std::{fs, str};

use crate::common::{Expect, check, faultline, stdout};
use serde_json::{Value, json};

/// Writes a file and gives its path.
fn file(name: &str, content: impl AsRef<[u8]>) -> String {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    fs::write(&path, content).expect("the file can be written");
    path.to_str().expect("a path in text").to_owned()
}

/// A line as a recorder writes it.
fn line(
    client: u64,
    op: &str,
    value: Value,
    result: Value,
    start: u64,
    end: Option<u64>,
) -> String {
    let line = json!({
        "client": client, "op": op, "key": "x", "value": value, "result": result,
        "start": start, "end": end,
    });
    format!("{line}\n")
}

/// Client 3 reads 1 again after client 2 has read 2.
fn stale_read() -> String {
    [
        line(1, "write", json!(1), Value::Null, 0, Some(1)),
        line(1, "write", json!(2), Value::Null, 2, None),
        line(2, "read", Value::Null, json!(2), 3, Some(4)),
        line(3, "read", Value::Null, json!(1), 5, Some(8)),
        line(2, "cas", json!([2, 3]), json!(true), 6, Some(7)),
    ]
    .concat()
}

#[test]
fn a_verdict_is_given_as_text_or_json() {
    let stale = file("stale.jsonl", stale_read());
    let args = ["history", &stale, "--model", "register"];
    check(
        &args,
        Expect::Failed(&[
            "Not linearizable: client 3's read of key \"x\" (start 5, end 8) returned 1, which no \
         valid order of the operations explains; 2 or 3 would have been valid.",
        ]),
    );
    let output = faultline(&[&args[..], &["--format", "json"]].concat());
    assert_eq!(output.status.code(), Some(1));
    let report: Value = serde_json::from_slice(&output.stdout).expect("JSON");
    assert_eq!(
        report,
        json!({
            "linearizable": false,
            "breaks_at": 8,
            "operation": {
                "client": 3, "op": "read", "key": "x", "value": null, "result": 1,
                "start": 5, "end": 8,
            },
            "possible": [2, 3],
            "counts": { "ok": 4, "failed": 0, "indeterminate": 1 },
            "nothing_succeeded": false,
            "never_succeeded": [],
        })
    );

    let right = file(
        "right.jsonl",
        stale_read().replace("\"result\":1,", "\"result\":3,"),
    );
    let args = ["history", &right, "--model", "register"];
    check(&args, Expect::Text(&["Linearizable: "]));
    check(
        &[&args[..], &["--format", "json"]].concat(),
        Expect::Json(&[("/linearizable", json!(true)), ("/breaks_at", Value::Null)]),
    );
}

#[test]
fn a_history_recorded_by_a_run_is_checked() {
    let check_run = |name: &str, set: &[&str], expected| {
        let args = ["run", "quorum", "--format", "history"];
        let recorded = file(name, stdout(&[&args[..], set].concat()));
        check(&["history", &recorded, "--model", "register"], expected);
    };
    let texts = file(
        "raft.jsonl",
        stdout(&["run", "raft", "--format", "history"]),
    );
    let linearizable = Expect::Text(&["Linearizable: "]);
    check(&["history", &texts, "--model", "kv"], linearizable);
    let fault_free = ["--set", "scenario=workload"];
    check_run("calm.jsonl", &fault_free, Expect::Text(&["Linearizable: "]));
    let stale_settings = ["--set", "scenario=stale", "--set", "r=1", "--set", "w=1"];
    let expected = Expect::Failed(&["Not linearizable: client 0's read of key \"my_key\""]);
    check_run("unlucky.jsonl", &stale_settings, expected);
    // The run's own verdict is the same.
    let args = [&["run", "quorum", "--format", "json"], &stale_settings[..]].concat();
    let run: Value = serde_json::from_str(&stdout(&args)).expect("JSON");
    assert_eq!(run["linearizable"], json!(false));
    let recorded = stdout(
        &[
            &["run", "quorum", "--format", "history"],
            &stale_settings[..],
        ]
        .concat(),
    );
    let end = format!("\"end\":{}}}", run["breaks_at"]);
    assert!(recorded.contains(&end), "{end}");
    let run: Value = serde_json::from_str(&stdout(&["run", "bully", "--format", "json"])).unwrap();
    assert_eq!(run.get("linearizable"), None);
}

#[test]
fn every_operation_of_both_models_is_read() {
    let register = [
        line(1, "cas", json!([null, "a"]), json!(true), 0, Some(1)),
        line(1, "cas", json!(["b", true]), json!(false), 2, Some(3)),
        line(1, "write", json!(-1), Value::Null, 4, Some(5)),
        // The string "-1" differs from the number.
        line(1, "read", Value::Null, json!("-1"), 6, Some(7)),
    ];
    let register = file("all-register.jsonl", register.concat());
    check(
        &["history", &register, "--model", "register"],
        Expect::Failed(&["returned \"-1\"", "; -1 would have been valid"]),
    );
    let kv = [
        line(1, "get", Value::Null, json!(""), 0, Some(1)),
        line(1, "put", json!("a"), Value::Null, 2, Some(3)),
        line(1, "append", json!("b"), Value::Null, 4, Some(5)),
        line(1, "get", Value::Null, json!("ab"), 6, Some(7)),
        line(1, "get", Value::Null, json!("b"), 8, Some(9)),
    ];
    let kv = file("all-kv.jsonl", kv.concat());
    check(
        &["history", &kv, "--model", "kv"],
        Expect::Failed(&[
            "client 1's get of key \"x\"",
            "returned \"b\"",
            "\"ab\" would",
        ]),
    );
}

#[test]
fn files_of_other_systems_are_read() {
    let text = format!("\u{feff}{}\n\n", stale_read()).replace('\n', "\r\n");
    let file = file("windows.jsonl", text);
    check(
        &["history", &file, "--model", "register"],
        Expect::Failed(&["client 3's read"]),
    );

    let mut child = Command::new(env!("CARGO_BIN_EXE_faultline"))
        .args(["history", "-", "--model", "register"])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .expect("the command starts");
    let mut input = child.stdin.take().expect("a pipe");
    input.write_all(stale_read().as_bytes()).expect("it reads");
    drop(input);
    let output = child.wait_with_output().expect("it ends");
    let text = str::from_utf8(&output.stdout).expect("text");
    assert!(text.contains("client 3's read"), "{text}");
}

#[test]
fn a_history_from_jepsen_needs_no_options() {
    let register = file(
        "register.edn",
        "{:type :invoke, :f :read, :value [7 nil], :process 0}\n\
         {:type :ok, :f :read, :value [7 0], :process 0}\n",
    );
    check(
        &["history", &register],
        Expect::Failed(&[
            "client 0's read of key 7 (line 2) returned 0",
            "Read as Jepsen EDN (register). Keys: 1. Operations: 1 ok, 0 failed, 0 indeterminate.",
        ]),
    );
    let linearizable = Expect::Text(&["Linearizable: "]);
    check(&["history", &register, "--initial", "0"], linearizable);
    let lists = file(
        "lists.txt",
        "4 :invoke :txn [[:r 1 nil]]\n4 :ok :txn [[:r 1 [2 3]]]",
    );
    let legend = Expect::Failed(&[
        "read committed no",
        "  T0: read key 1 = [2 3] (lines 1 and 2)",
    ]);
    check(&["history", &lists], legend);
    let refused = Expect::Refused(&["lists.txt:1: this is a transaction"]);
    check(&["history", &lists, "--model", "kv"], refused);
}

#[test]
fn a_budget_that_is_too_small_is_reported() {
    // Any of these operations may have taken effect, at any time, but none wrote the value of the
    // last read.
    let pairs = (0..64).map(|pair| json!([pair / 8, pair % 8]));
    let mut lines: Vec<String> = pairs
        .map(|pair| line(1, "cas", pair, Value::Null, 2, None))
        .collect();
    lines.push(line(0, "write", json!(0), Value::Null, 0, Some(1)));
    lines.extend((1..=30).map(|i| {
        let value = if i == 30 { 9 } else { i * 3 % 8 };
        line(
            0,
            "read",
            Value::Null,
            json!(value),
            i * 2 + 1,
            Some(i * 2 + 2),
        )
    }));
    let hard = file("hard.jsonl", lines.concat());
    let args = ["history", &hard, "--model", "register", "--budget", "0ms"];
    let output = faultline(&args);
    let text = str::from_utf8(&output.stdout).expect("text");
    assert!(
        text.starts_with("Undecided: ") && text.contains(" in 0s"),
        "{text}"
    );
    assert_eq!(output.status.code(), Some(3));
    let output = faultline(&[&args[..], &["--format", "json"]].concat());
    assert!(
        output
            .stdout
            .starts_with(b"{\"linearizable\":null,\"breaks_at\":null,\"counts\":")
    );
}

#[test]
fn an_invalid_history_is_refused_with_its_line() {
    let good = line(1, "read", Value::Null, Value::Null, 0, Some(1));
    let with = |from: &str, to: &str| {
        assert!(good.contains(from), "{good}");
        format!("{good}\n{}", good.replace(from, to))
    };
    let table: &[(String, &[&str])] = &[
        (String::new(), &["the file is empty", "{\"client\":1,"]),
        ("\n\n".to_owned(), &["the file is empty"]),
        ("[\n".to_owned(), &[":1: ", "{\"client\":1,"]),
        (with("}", ""), &[":3: EOF", "{\"client\":1,"]),
        (with("\"end\"", "\"ends\""), &[":3: missing field `end`"]),
        (
            with("\"read\"", "\"raed\""),
            &[":3: op is \"raed\"; allowed: read, write, cas; did you mean \"read\"?"],
        ),
        (
            with("\"read\"", "\"get\""),
            &["op is \"get\"", "the other --model"],
        ),
        (
            with("\"read\"", "7"),
            &["op is 7; allowed: read, write, cas"],
        ),
        (with("\"x\"", "null"), &["key is null; allowed: a string"]),
        (
            with("\"client\":1", "\"client\":-1"),
            &["client is -1; allowed: a whole number of at least 0"],
        ),
        (
            with("\"start\":0", "\"start\":0.5"),
            &["start is 0.5; allowed: a whole number"],
        ),
        (
            with("\"start\":0", "\"start\":2"),
            &["end is 1; allowed: a whole number of at least 2; null if"],
        ),
        (
            with("\"value\":null", "\"value\":1"),
            &["value of a read is 1; allowed: null"],
        ),
        (
            with("\"result\":null", "\"result\":1.5"),
            &["result of a read is 1.5; allowed: a whole number, a string"],
        ),
        (
            with("\"result\":null", "\"result\":[1]"),
            &["result of a read is [1]"],
        ),
        (
            with("\"read\"", "\"write\""),
            &["value of a write is null; allowed: a whole number, a string"],
        ),
        (
            with("\"read\"", "\"cas\""),
            &["value of a cas is null; allowed: [expected, new]"],
        ),
        (
            line(1, "cas", json!([1, 2]), Value::Null, 0, Some(1)),
            &["result of a cas is null; allowed: true, false"],
        ),
        (
            line(1, "read", Value::Null, json!(1), 0, None),
            &["result is 1; allowed: null, because end is null"],
        ),
    ];
    for (content, texts) in table {
        let file = file("refused.jsonl", content);
        check(
            &["history", &file, "--model", "register"],
            Expect::Refused(texts),
        );
    }
    let binary = file("binary.jsonl", [0xff, 0xd8, 0, 1]);
    check(
        &["history", &binary, "--model", "kv"],
        Expect::Refused(&["a binary file", "UTF-8", "history.edn"]),
    );
    check(
        &["history", ".", "--model", "kv"],
        Expect::Refused(&[".: "]),
    );
}

/// Histories of transactions, one per line, from each transaction's state and operations.
fn transactions(histories: &[&[(&str, Value)]]) -> String {
    let histories = histories.iter().map(|history| {
        let txns = history.iter().enumerate().map(|(index, (state, ops))| {
            let start = 2 * index;
            let end = (*state != "unknown").then_some(2 * index + 1);
            let txn = format!("T{}", index + 1);
            json!({ "txn": txn, "state": state, "start": start, "end": end, "ops": ops })
        });
        let line = json!({ "txns": txns.collect::<Vec<_>>() });
        format!("{line}\n")
    });
    histories.collect()
}

#[test]
fn transactions_are_checked_against_four_isolation_levels() {
    let file = file(
        "transactions.jsonl",
        transactions(&[
            &[
                ("ok", json!([["w", "x", 1], ["a", "y", 2]])),
                ("ok", json!([["r", "x", 1], ["r", "y", [2]]])),
            ],
            &[
                ("ok", json!([["w", "x", 1]])),
                ("ok", json!([["r", "x", null]])),
            ],
            &[
                ("ok", json!([["w", "x", 1], ["w", "y", 1]])),
                ("ok", json!([["r", "x", 1], ["r", "y", null]])),
            ],
            &[
                ("aborted", json!([["a", 7, "a"]])),
                ("ok", json!([["r", 7, ["a"]]])),
            ],
            &[
                ("unknown", json!([["r", "x", null], ["append", "y", 1]])),
                ("ok", json!([["r", "y", [1]]])),
            ],
        ]),
    );
    let args = ["history", &file, "--model", "transactions"];
    let found = faultline(&[&args[..], &["--format", "json"]].concat()).stdout;
    let found = String::from_utf8(found).unwrap();
    let mut found: Vec<Value> = found
        .lines()
        .map(|line| serde_json::from_str(line).unwrap())
        .collect();
    for (report, ok) in found.iter_mut().zip([2, 2, 2, 1, 1]) {
        let fields = report.as_object_mut().unwrap();
        assert_eq!(fields.remove("counts").unwrap()["ok"], ok);
        assert_eq!(fields.remove("nothing_succeeded"), Some(json!(false)));
        assert!(fields.remove("never_succeeded").is_some());
    }
    let levels = |id, allowed: [bool; 4]| {
        let [committed, snapshot, serialisable, strict] = allowed;
        json!({
            "id": id, "read_committed": committed, "snapshot_isolation": snapshot,
            "serialisable": serialisable, "strict": strict,
        })
    };
    let broken = |id, allowed, [anomaly, common_name]: [&str; 2], because: &str| {
        let mut line = levels(id, allowed);
        line["anomaly"] = anomaly.into();
        line["common_name"] = common_name.into();
        line["because"] = because.into();
        line
    };
    let expected = [
        levels(1, [true; 4]),
        broken(
            2,
            [true, true, true, false],
            ["real time", "stale read"],
            "T2 began after T1 completed, T2 missed T1's write to x",
        ),
        broken(
            3,
            [true, false, false, false],
            ["G-single", "read skew"],
            "T2 read x from T1, T2 missed T1's write to y",
        ),
        broken(
            4,
            [false; 4],
            ["G1a", "dirty read"],
            "T2 read key 7 from an aborted transaction",
        ),
        levels(5, [true; 4]),
    ];
    assert_eq!(found, expected);
    check(
        &args,
        Expect::Failed(&[
            "3: read committed yes, snapshot isolation no, serialisable no, strict no (read skew, G-single: T2",
        ]),
    );
}

#[test]
fn invalid_transactions_are_refused_with_their_line() {
    let good = transactions(&[&[
        ("ok", json!([["w", "x", 1]])),
        ("unknown", json!([["r", "x", null]])),
    ]]);
    let with = |from: &str, to: &str| {
        assert!(good.contains(from), "{good}");
        format!("{good}\n{}", good.replace(from, to))
    };
    let table: &[(String, &[&str])] = &[
        (String::new(), &["the file is empty", "{\"txns\":["]),
        (with("\"txns\"", "\"ops\""), &[":3: missing field `txns`"]),
        (
            with("\"end\":1", "\"ends\":1"),
            &[":3: missing field `end`"],
        ),
        (
            with("\"ok\"", "\"okay\""),
            &[":3: T1: state is \"okay\"; allowed: ok, aborted, unknown"],
        ),
        (
            with("\"end\":1", "\"end\":null"),
            &[":3: T1: end is null; allowed: a whole number"],
        ),
        (
            with("\"start\":2", "\"start\":-2"),
            &[":3: T2: start is -2; allowed: a whole number"],
        ),
        (
            with("\"w\"", "\"v\""),
            &[":3: T1: [\"v\",\"x\",1]: operation type is \"v\"; allowed: r, w, a"],
        ),
        (
            with("[\"w\",\"x\",1]", "[\"w\",\"x\"]"),
            &["expected an operation such as [\"r\",\"x\",1]"],
        ),
        (
            with("\"x\",1", "\"x\",1.5"),
            &["value is 1.5; allowed: a whole number, a string"],
        ),
        (
            with("\"x\",1", "null,1"),
            &["key is null; allowed: a string, a whole number"],
        ),
        (
            with("\"r\",\"x\",null", "\"a\",\"x\",2"),
            &[":3: T2: x is used both as a list and as a register"],
        ),
    ];
    for (content, texts) in table {
        let file = file("refused-transactions.jsonl", content);
        check(
            &["history", &file, "--model", "transactions"],
            Expect::Refused(texts),
        );
    }
}

#[test]
fn transactions_of_a_run_are_checked() {
    let check_run = |set: &[&str]| {
        let args = ["run", "transactions", "--format", "history"];
        let recorded = file("recorded.jsonl", stdout(&[&args[..], set].concat()));
        let output = faultline(&[
            "history",
            &recorded,
            "--model",
            "transactions",
            "--format",
            "json",
        ]);
        serde_json::from_slice::<Value>(&output.stdout).expect("a line of JSON")
    };
    assert_eq!(check_run(&[])["strict"], json!(true));
    let broken = check_run(&["--set", "without=locks", "--set", "every=100ms"]);
    assert_eq!(broken["serialisable"], json!(false), "{broken}");
}

#[test]
fn operations_that_never_succeed_make_a_history_inconclusive() {
    let failed = "0 :invoke :write 1\n0 :fail :write 1\n";
    let aborted = "0 :invoke :txn [[:w 1 1]]\n0 :fail :txn [[:w 1 1]]\n";
    let read = "1 :invoke :read nil\n1 :ok :read nil\n";
    let stale = "1 :invoke :read nil\n1 :ok :read 1\n";
    let committed = "1 :invoke :txn [[:r 1 nil]]\n1 :ok :txn [[:r 1 nil]]\n";
    for (events, never_succeeded, codes, expected_text) in [
        (
            &[failed][..],
            &["write"][..],
            [0, 3],
            "Inconclusive: nothing succeeded.\nNo write is known",
        ),
        (
            &[aborted],
            &["write"],
            [0, 3],
            "history: inconclusive, because nothing succeeded\n",
        ),
        (
            &[failed, read],
            &["write"],
            [0, 3],
            "No write is known to have succeeded",
        ),
        (
            &[aborted, committed],
            &["write"],
            [0, 3],
            "  Transactions: 1 ok, 1 failed, 0 indeterminate.",
        ),
        (&[failed, stale], &["write"], [1, 1], "Not linearizable"),
        (
            &[read],
            &[],
            [0, 0],
            "Operations: 1 ok, 0 failed, 0 indeterminate.",
        ),
    ] {
        let file = file("successes.txt", events.concat());
        let call = |flags: &[&str]| faultline(&[&["history", &file], flags].concat());
        let found = [&["--require-success=false"][..], &[]].map(|flags| call(flags).status.code());
        assert_eq!(found, codes.map(Some), "{events:?}");
        assert_eq!(call(&["--require-success"]).status.code(), found[1]);
        let text = String::from_utf8(call(&[]).stdout).unwrap();
        assert!(text.contains(expected_text), "{text}");
        let report: Value = serde_json::from_slice(&call(&["--format=json"]).stdout).unwrap();
        let is_vacuous = events == [failed] || events == [aborted];
        assert_eq!(report["nothing_succeeded"], is_vacuous);
        assert_eq!(report["never_succeeded"], json!(never_succeeded));
    }
}

#[test]
fn transactions_must_be_strictly_serialisable_unless_a_weaker_level_is_chosen() {
    let stale = transactions(&[&[
        ("ok", json!([["w", "x", 1]])),
        ("ok", json!([["r", "x", null]])),
    ]]);
    let dirty = transactions(&[&[
        ("aborted", json!([["a", "x", 1]])),
        ("ok", json!([["r", "x", [1]]])),
    ]]);
    for (content, flags, code) in [
        (&stale, &[][..], 1),
        (&stale, &["--level", "serializable"], 0),
        (&dirty, &["--level", "read-committed"], 1),
    ] {
        let file = file("levels.jsonl", content);
        let output = faultline(&[&["history", &file], flags].concat());
        assert_eq!(output.status.code(), Some(code), "{flags:?}");
    }
}

#[test]
fn a_run_that_outlasts_its_history_is_undecided_and_cannot_be_exported() {
    let run = |words: &str| faultline(&words.split(' ').collect::<Vec<_>>());
    let kv = "run kv --set clients=5 --set every=0.3s --until 11m --format";
    let report: Value = serde_json::from_slice(&run(&format!("{kv} json")).stdout).unwrap();
    assert_eq!(report["linearizability"], "undecided");
    let metric = |name: &str| report["metrics"][name].as_f64().unwrap();
    assert_eq!([metric("linearizable"), metric("undecided")], [0.0, 1.0]);
    assert!(metric("explained") <= 10_000.0 && metric("answered") > 10_000.0);
    for (words, limit) in [
        (kv, "10,000 operations"),
        (
            "run transactions --set every=100ms --until 10m --format",
            "1,000 transactions",
        ),
    ] {
        let output = run(&format!("{words} history"));
        let error = String::from_utf8(output.stderr).unwrap();
        assert!(output.stdout.is_empty() && error.contains(limit), "{error}");
    }
}
