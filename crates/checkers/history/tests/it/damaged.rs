//! Files that are malformed or unsupported.

use faultline_history::{MAX_BYTES, Options, read};
use rand::{RngExt, SeedableRng};
use rand_pcg::Pcg64Mcg;

use crate::{STALE_READ, log, read_and_check_with};

const FAULTLINE_JSON: &str = r#"[{"client":"a","op":"write","key":1,"value":1,"result":null,"start":0,"end":1},
{"client":"b","op":"read","key":1,"value":null,"result":1,"start":2,"end":3}]"#;

#[test]
fn a_refusal_names_the_line_and_the_cause() {
    let replaced = |from: &str, to: &str| STALE_READ.replacen(from, to, 1);
    let deep = format!(":value {}{}", "[".repeat(10_000), "]".repeat(10_000));
    for (text, expected) in [
        ("\nDear diary".to_owned(), "line 2: this is not a history"),
        (
            replaced("[1 2], :process 0}", "[1 2], :process 0"),
            "line 4: malformed EDN: a bracket",
        ),
        (
            format!("[{STALE_READ}"),
            "line 1: the list that begins here is never closed",
        ),
        (
            replaced("[1 2]", "[1 2)"),
            "line 4: malformed EDN: ) closes nothing",
        ),
        (
            replaced(":ok", ":okay"),
            "line 2: type is \"okay\"; allowed: invoke, ok, fail, info",
        ),
        (
            replaced(":ok", ":invoke"),
            "line 2: process 0 invokes an operation before the one on line 1",
        ),
        (
            replaced(":invoke", ":ok"),
            "line 1: process 0 completes an operation that it has not",
        ),
        (
            replaced(":ok, :f :write", ":ok, :f :read"),
            "line 2: f is \"read\"; allowed: write, as invoked",
        ),
        (
            STALE_READ.replace(":cas", ":enqueue"),
            "line 4: f is \"enqueue\"; allowed: read,",
        ),
        (
            STALE_READ.replace("[1 2]", "2"),
            "line 4: value of a cas is 2; allowed: [expected new]",
        ),
        (
            replaced(":read, :value 1", ":read, :value #{1}"),
            "line 7: result of a read is [1]",
        ),
        (
            replaced(":value 1", &deep),
            "line 1: a value is nested more than 32 levels",
        ),
        (
            log("0 :invoke :read nil; 0 :ok :re"),
            "line 2: the line is cut short",
        ),
        (
            r#"{"type":"info","msg":"started"}"#.to_owned(),
            "the file has no client operations",
        ),
        (
            "{:type :info, :process :nemesis, :f :start}".to_owned(),
            "the file has no client operations",
        ),
        (
            log(
                "0 :invoke :write [1 2]; 0 :ok :write [1 2]; 0 :invoke :read nil; 0 :ok :read [1 2]",
            ),
            "line 4: value is [1,2], which reads as [key value], but the invocation on line 3",
        ),
        (
            log("0 :invoke :read [1 nil]; 0 :ok :read [2 nil]"),
            "line 2: value is [2,null], which reads as [key value]",
        ),
        (
            log("0 :invoke :txn [[:send 1 2]]"),
            "line 1: [\"send\",1,2]: operation type",
        ),
        (
            FAULTLINE_JSON.replace("\"end\":1}", "\"end\":1"),
            "line 1: key must be a string",
        ),
        (
            FAULTLINE_JSON.replace("\"start\":2", "\"start\":4"),
            "line 2: end is 3",
        ),
    ] {
        let refusal = read_and_check_with(&text, &Options::default()).expect_err(expected);
        assert!(refusal.starts_with(expected), "{refusal}");
    }
}

#[test]
fn the_size_limit_is_enforced() {
    let refusal = read(&vec![0; MAX_BYTES + 1], &Options::default()).err();
    assert!(refusal.is_some_and(|why| why.cause.contains("at most 268435456 bytes")));
}

#[test]
fn random_damage_is_read_or_refused_at_a_line_of_the_file() {
    let transactions =
        log("0 :invoke :txn [[:append 1 2] [:r 1 nil]]; 0 :ok :txn [[:append 1 2] [:r 1 [2]]]");
    let characters: Vec<char> = "{}[]()\"\\#:;,_ \n01-é".chars().collect();
    let mut accepted = 0;
    let mut refused = 0;
    for seed in 0..3_000 {
        let mut rng = Pcg64Mcg::seed_from_u64(seed);
        let mut text: Vec<char> = [STALE_READ, FAULTLINE_JSON, &transactions][seed as usize % 3]
            .chars()
            .collect();
        for _ in 0..rng.random_range(1..4) {
            let position = rng.random_range(0..text.len());
            match rng.random_range(0..8) {
                0 => text.truncate(position + 4),
                1..4 if text.len() > 1 => drop(text.remove(position)),
                _ => text.insert(position, characters[rng.random_range(0..characters.len())]),
            }
        }
        let text: String = text.into_iter().collect();
        match read(text.as_bytes(), &Options::default()) {
            Ok(_) => {
                accepted += usize::from(read_and_check_with(&text, &Options::default()).is_ok())
            }
            Err(why) => {
                let lines = 1..=text.lines().count();
                assert!(
                    why.line.is_none_or(|line| lines.contains(&line)),
                    "seed {seed}: {why}"
                );
                refused += 1;
            }
        }
    }
    assert!(accepted > 100 && refused > 100, "{accepted}, {refused}");
}

#[test]
fn a_bad_first_line_is_blamed_and_not_a_later_one() {
    let events = |values: [&str; 3]| {
        let event = |(f, value), kind| {
            format!(r#"{{"process":0,"type":"{kind}","f":"{f}","value":{value}}}"#)
        };
        let calls = ["write", "write", "read"].into_iter().zip(values);
        let lines = calls.flat_map(|call| ["invoke", "ok"].map(|kind| event(call, kind)));
        lines.collect::<Vec<_>>().join("\n")
    };
    let plain = events(["1", "2", "2"]);
    let keyed = events(["[7,1]", "[7,2]", "[7,2]"]);
    let replace_first = |text: &str, from: &str, to: &str| text.replacen(from, to, 1);
    let logged = log("0 :invoke :write 1; 0 :ok :write 1");
    let faultline_line = |op: &str| {
        format!(r#"{{"client":1,"op":"{op}","key":1,"value":"a","result":null,"start":0,"end":1}}"#)
            + "\n"
    };
    for (text, cause) in [
        (
            replace_first(&plain, "write", "WRITE"),
            "f is \"WRITE\"; allowed: read, write, cas, get, put, append, txn; did you mean \"write\"?",
        ),
        (replace_first(&plain, r#""f":"write","#, ""), "f is missing"),
        (replace_first(&plain, r#""write""#, "7"), "f is 7"),
        (
            replace_first(&plain, r#""process":0,"#, ""),
            "process is missing",
        ),
        (replace_first(&plain, ":0,", r#":"O","#), "process is \"O\""),
        (
            replace_first(&plain, r#""type":"invoke","#, ""),
            "type is null",
        ),
        (
            replace_first(&plain, ":1}", ":[7,1]}"),
            "value is [7,1]; allowed: a value without a key",
        ),
        (
            replace_first(&keyed, "[7,1]", "1"),
            "value is 1; allowed: [key value]",
        ),
        (
            plain.replace(":1}", r#":[["w",7,1]]}"#),
            "this is a transaction",
        ),
        (
            plain
                .replacen("write", "append", 2)
                .replace(":1}", r#":"a"}"#),
            "a register has no append",
        ),
        (
            replace_first(&plain, "}", "").replace('\n', "\n  "),
            "expected `,` or `}`",
        ),
        (
            replace_first(STALE_READ, ":write", ":wirte"),
            "f is \"wirte\"",
        ),
        (
            replace_first(STALE_READ, ", :process 0", ""),
            "process is missing",
        ),
        (
            replace_first(&logged, ":invoke", "Invoke"),
            "this event is malformed",
        ),
        (replace_first(&logged, "0 ", ""), "this event is malformed"),
        (
            faultline_line("put") + &faultline_line("write").repeat(2),
            "op is \"put\"",
        ),
        (
            faultline_line("write") + &faultline_line("put").repeat(2),
            "op is \"write\"",
        ),
    ] {
        let refusal = read_and_check_with(&text, &Options::default()).expect_err(&text);
        assert!(
            refusal.starts_with(&format!("line 1: {cause}")),
            "{refusal}\n{text}"
        );
    }
}
