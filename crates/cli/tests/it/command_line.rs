//! Arguments, help and lists. A change of the wording is accepted with
//! `INSTA_UPDATE=always cargo xtask test native --only command_line::`.

use std::io::Read;
use std::process::{Command, Stdio};

use crate::common::{Expect, check, faultline, json_of, stdout};
use serde_json::{Value, json};

/// The arguments of a call that must be refused, and the texts that its error must contain.
type Refusal<'a> = (&'a [&'a str], &'a [&'a str]);

/// Errors that the command line produces itself.
#[test]
fn arguments_that_make_no_sense_are_refused_in_one_line() {
    let missing_folder = std::env::temp_dir().join("no-such-lessons");
    let missing_folder = missing_folder
        .to_str()
        .expect("the folder has a name in text");
    let table: &[Refusal] = &[
        (
            &[],
            &[
                "list, run, sweep, replay, check, goal, grade, autograder, repl, new, serve, site, ",
                "lint, verify, article, storyboard, handout, quiz, bench, history, test, node, ",
                "migrate;",
            ],
        ),
        (&["rn"], &["rn", "replay"]),
        (&["run"], &["SYSTEM_OR_LESSON", "faultline list"]),
        (
            &["run", "shardng"],
            &["did you mean \"sharding\"?", "01-small"],
        ),
        (&["run", ""], &["sharding"]),
        (&["run", "a\nb"], &["a\\nb", "sharding"]),
        (
            &["run", "01-small", "--lessons", missing_folder],
            &["no-such-lessons"],
        ),
        (&["run", "sharding", "--set", "nodes"], &["name=value"]),
        (
            &["run", "sharding", "--seed", "-1"],
            &["--seed", "whole number"],
        ),
        (
            &["run", "sharding", "--seed", "one"],
            &["--seed", "whole number"],
        ),
        (
            &["run", "sharding", "--seed", "1", "--seed", "2"],
            &["multiple times"],
        ),
        (
            &["run", "sharding", "--at", "1s"],
            &["<TIME> <COMMAND>", "2 values"],
        ),
        (
            &["run", "sharding", "--until", "1s", "--at", "2s", "heal"],
            &["--until", "1s"],
        ),
        (
            &["run", "sharding", "--code", "x.star"],
            &["--code x.star: there is no such file"],
        ),
        (
            &["run", "sharding", "--format", "xml"],
            &["text, json, jsonl, history, shiviz, csv, svg, run"],
        ),
        (
            &["run", "sharding", "--formt", "json"],
            &["--format", "--until"],
        ),
        (
            &["run", "sharding", "--link", "--format", "json"],
            &["--link", "--format"],
        ),
        (
            &["run", "sharding", "--seeds", "1..3", "--seed", "2"],
            &["--seeds", "--seed"],
        ),
        (
            &["run", "sharding", "--seeds", "3..1"],
            &["--seeds", "1..200"],
        ),
        (&["run", "sharding", "--seeds", "1..100001"], &["100000"]),
        (
            &["run", "sharding", "--seeds", "1..3", "--format", "svg"],
            &["text, json"],
        ),
        (
            &["run", "sharding", "--every", "1s"],
            &["--every 1s", "--format csv"],
        ),
        (
            &["run", "sharding", "--format", "csv", "--every", "often"],
            &["--every", "250ms"],
        ),
        (
            &["run", "sharding", "--format", "csv", "--every", "0s"],
            &["--every", "100000 rows"],
        ),
        (
            &["run", "sharding", "--format", "csv", "--every", "1us"],
            &["every 1us until", "100000 rows", "every 110us or less"],
        ),
        (
            &["run", "gone.json"],
            &["gone.json", "there is no such file"],
        ),
        (
            &["replay", "gone.json", "--format", "text"],
            &["gone.json", "there is no such file"],
        ),
        (
            &["run", "lesson.toml"],
            &["lesson.toml: this is not a run file", "line 1"],
        ),
        (&["run", "sharding", "extra"], &["extra", "--set"]),
        (&["replay"], &["LINK_OR_FILE", "link", "run file"]),
        (&["list", "shardng"], &["did you mean \"sharding\"?"]),
        (&["lint", missing_folder], &["no-such-lessons"]),
        (&["bench"], &["WORKLOAD", "mm1, pingring, timers"]),
        (&["bench", "mm2"], &["mm1, pingring, timers", "'mm1'"]),
        (
            &["bench", "mm1", "--seed", "4294967296"],
            &["--seed", "4294967295"],
        ),
        (&["history"], &["<FILE>", "standard input"]),
        (&["history", "x.jsonl"], &["x.jsonl: there is no such file"]),
        (
            &["history", "x.jsonl", "--model", "set"],
            &["--model", "register, kv"],
        ),
        (
            &["history", "x.jsonl", "--model", "kv"],
            &["x.jsonl: there is no such file"],
        ),
        (
            &["history", "x.jsonl", "--model", "kv", "--budget", "10"],
            &["--budget", "ms"],
        ),
    ];
    // Mask the list of systems in the snapshot, so that adding or removing one does not change it.
    let systems = names(&json_of(&["list", "--format", "json"])["systems"]).join(", ");
    let mut lines = String::new();
    for (args, texts) in table {
        check(args, Expect::Refused(texts));
        let line = String::from_utf8(faultline(args).stderr).expect("the error is text");
        lines.push_str(&format!("faultline {args:?}\n    {line}"));
    }
    let lines = lines
        .replace(missing_folder, "NOWHERE")
        .replace(&systems, "SYSTEMS");
    insta::assert_snapshot!("refusals", lines);
}

/// Errors from systems and links, whose wording is the same everywhere.
#[test]
fn parameters_commands_and_links_that_make_no_sense_are_refused_in_one_line() {
    let long = "x".repeat(40_000);
    let table: &[Refusal] = &[
        (
            &["--set", "strategy=bogus"],
            &["modulo", "ring", "rendezvous", "jump"],
        ),
        (&["--set", "strategy=rng"], &["did you mean \"ring\"?"]),
        (
            &["--set", "stratgy=ring"],
            &["did you mean \"strategy\"?", "nodes"],
        ),
        (&["--set", "nodes=-1"], &["nodes", "-1", "25"]),
        (&["--set", "nodes=many"], &["nodes", "whole number"]),
        (&["--until", "60"], &["--until", "ms"]),
        (&["--until", "soon"], &["--until", "250ms"]),
        (&["--at", "now", "heal"], &["--at", "250ms"]),
        (&["--at", "1s", "explode"], &["explode", "crash", "heal"]),
        (&["--at", "1s", "crash Z"], &["Z", "A"]),
        (&["--at", "1s", ""], &["1s"]),
    ];
    for (args, texts) in table {
        check(
            &[&["run", "sharding"], *args].concat(),
            Expect::Refused(texts),
        );
    }
    let table: &[(&str, &[&str])] = &[
        ("", &["run=3."]),
        ("-", &["not a run file"]),
        ("-x", &["3."]),
        ("junk", &["3."]),
        ("1.!x", &["A-Z a-z 0-9"]),
        ("1.AAAA", &["damaged"]),
        (
            "9.AAAA",
            &[
                "version 9, made by a newer Faultline",
                "reads versions up to 3",
            ],
        ),
        ("https://example.org/faultline/#/05-sharding", &["run=3."]),
        (&long, &["32768"]),
    ];
    for (link, texts) in table {
        check(&["replay", link], Expect::Refused(texts));
    }
}

#[test]
fn help_has_usage_and_examples() {
    for args in [
        ["--help"].as_slice(),
        &["list", "--help"],
        &["run", "--help"],
        &["replay", "--help"],
        &["lint", "--help"],
        &["bench", "--help"],
        &["history", "--help"],
        &["test", "--help"],
    ] {
        check(args, Expect::Text(&["Usage:", "Examples:"]));
        insta::assert_snapshot!(format!("help_{}", args[0].trim_matches('-')), stdout(args));
    }
    check(&["--version"], Expect::Text(&["faultline "]));
}

/// The names in a list of JSON objects.
fn names(list: &Value) -> Vec<String> {
    let entries = list.as_array().expect("an array");
    let name = |entry: &Value| entry["name"].as_str().expect("a name").to_owned();
    entries.iter().map(name).collect()
}

#[test]
fn lists_are_complete() {
    check(
        &["list"],
        Expect::Text(&["01-small", "sharding: ", "crash <node>"]),
    );
    check(
        &["list", "--format", "json"],
        Expect::Json(&[
            ("/lessons/0/slug", json!("01-small")),
            ("/lessons/0/system", json!("sharding")),
        ]),
    );
    let list = json_of(&["list", "sharding", "--format", "json"]);
    let system = &list["systems"][0];
    let params = names(&system["params"]);
    for name in ["strategy", "nodes", "change", "virtual_nodes", "keys"] {
        assert!(
            params.iter().any(|param| param == name),
            "no {name} in {params:?}"
        );
    }
    assert_eq!(system["params"][0]["type"], "choice");
    // The text output has everything that the JSON has.
    let text = stdout(&["list", "sharding"]);
    for name in params.into_iter().chain(names(&system["metrics"])) {
        assert!(text.contains(&name), "no {name} in\n{text}");
    }
    for command in system["commands"].as_array().expect("an array") {
        let usage = command["usage"].as_str().expect("a usage");
        assert!(text.contains(usage), "no {usage} in\n{text}");
    }
    assert!(text.contains("modulo|ring|rendezvous|jump"), "{text}");
    assert!(text.contains("1..1000 "), "{text}");
    assert!(text.contains("default 100 "), "{text}");
}

#[test]
fn lint_finds_the_lessons_and_their_problems() {
    check(&["lint"], Expect::Text(&["1 lesson checked: no problems"]));
    let folder = "../../../faulty";
    check(
        &["lint", folder],
        Expect::Failed(&[
            "faulty/01-faulty/lesson.toml:9:1: unknown field `sped`",
            "faulty/02-rules/lesson.md:7:1: ",
            "faulty/02-rules/lesson.toml:1:9: ",
            "rong",
            "keys_moovd",
        ]),
    );
    let text = stdout(&["lint", folder]);
    let (diagnostics, last) = text.trim_end().rsplit_once('\n').expect("several lines");
    for diagnostic in diagnostics.lines() {
        let parts: Vec<&str> = diagnostic.splitn(4, ':').collect();
        let position: Vec<u32> = parts[1..3]
            .iter()
            .map(|number| number.parse().unwrap())
            .collect();
        assert!(position.iter().all(|number| *number >= 1), "{diagnostic}");
        assert!(parts[3].len() > 10, "{diagnostic}");
    }
    assert_eq!(
        last,
        format!(
            "2 lessons checked: {} problems",
            diagnostics.lines().count()
        )
    );
    check(
        &["run", "01-small", "--lessons", folder],
        Expect::Failed(&["faultline lint"]),
    );
}

#[cfg(unix)]
#[test]
fn an_argument_that_is_not_utf8_is_refused() {
    use std::os::unix::ffi::OsStrExt as _;
    let output = Command::new(env!("CARGO_BIN_EXE_faultline"))
        .args(["run".as_ref(), std::ffi::OsStr::from_bytes(b"a\xff")])
        .output()
        .expect("the command starts");
    assert_eq!(output.status.code(), Some(2));
    let error_text = String::from_utf8(output.stderr).expect("the error is text");
    assert!(
        error_text.starts_with("error: ") && error_text.contains("UTF-8"),
        "{error_text}"
    );
}

#[test]
fn a_closed_output_pipe_is_not_an_error() {
    let mut child = Command::new(env!("CARGO_BIN_EXE_faultline"))
        .args(["run", "sharding", "--format", "jsonl"])
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("the command starts");
    drop(child.stdout.take());
    let mut error_text = String::new();
    child
        .stderr
        .take()
        .expect("a pipe")
        .read_to_string(&mut error_text)
        .expect("text");
    assert_eq!(error_text, "");
    assert!(child.wait().expect("it ends").success());
}
