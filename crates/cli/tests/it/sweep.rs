//! Tests of `faultline sweep`: its results, output formats and errors.

use serde_json::{Value, json};

use crate::common::{Expect, check, json_of, stdout};

const COURSE: &str = "--lessons ../../../../../../lessons";
const BALANCE: &str =
    "sweep sharding --set strategy=ring --vary virtual_nodes=1,20,200 --metric load_max_over_mean";

/// Splits a line into arguments at spaces for `call`. A tilde stands for a space within an
/// argument.
fn with_args<R>(line: &str, call: impl FnOnce(&[&str]) -> R) -> R {
    let words: Vec<_> = line
        .split_whitespace()
        .map(|word| word.replace('~', " "))
        .collect();
    call(&words.iter().map(String::as_str).collect::<Vec<_>>())
}

fn json(line: &str) -> Value {
    with_args(&format!("{line} --format json"), json_of)
}

#[test]
fn each_point_is_what_run_gives_on_any_number_of_cores() {
    let program =
        "sharding --set keys=50 --until 2s --code ../../../../../../lessons/05-sharding/fnv.py";
    for (setup, param, values, metric) in [
        (
            "gossip --at 2s crash~2 --until 9s",
            "period",
            ["300ms", "1s"],
            "spread_ms",
        ),
        // Each phase is a preset, whose parameters `--set` overrides.
        (
            "service --set nodes=2 --until 3s",
            "phase",
            ["1", "3"],
            "latency_ms_mean",
        ),
        (
            "service --set nodes=2 --until 9s",
            "phase",
            ["1", "3"],
            "latency_ms_mean",
        ),
        (program, "nodes", ["2", "5"], "chi_square"),
    ] {
        let line = format!(
            "sweep {setup} --vary {param}={} --metric {metric} --seeds 4..5",
            values.join(",")
        );
        let sweep = json(&format!("{line} --jobs 2"));
        assert_eq!(sweep, json(&format!("{line} --jobs 1")));
        for (stop, value) in values.iter().enumerate() {
            let run = json(&format!("run {setup} --set {param}={value} --seed 5"));
            let point = &sweep["lines"][0]["points"][stop];
            let value = run["metrics"][metric].as_f64().expect("a number");
            // A latency of 0 means that no request has ended, which leaves a gap.
            let is_gap = metric == "latency_ms_mean" && value == 0.0;
            let sample = (!is_gap).then(|| json!({ "seed": 5, "value": value }));
            assert_eq!(point["samples"][1], json!(sample), "{line}");
            assert_eq!(point["params"], run["params"], "{line}");
        }
    }
}

#[test]
fn every_format_has_the_points() {
    let points = &json(BALANCE)["lines"][0]["points"];
    let first = points[0]["mean"].as_f64().unwrap();
    assert!(points[0]["theory"].as_f64().unwrap() > points[2]["theory"].as_f64().unwrap());
    for (flags, text) in [
        (
            "--format csv",
            format!("virtual_nodes,load_max_over_mean,theory\r\n1,{first},"),
        ),
        ("--format text", format!(" {first:.2} ")),
        ("--format svg", format!("Simulated: {first:.2} at 1,")),
        ("--link", "#/sharding?sweep=3.".to_owned()),
    ] {
        with_args(&format!("{BALANCE} {flags}"), |args| {
            check(args, Expect::Text(&[&text]))
        });
    }
}

#[test]
fn a_second_parameter_makes_lines_and_a_missing_metric_a_gap() {
    let line = "sweep quorum --set scenario=none --vary n=2..3 --vary read_repair=on,off \
                --metric node.3.version --format csv";
    let rows = [
        "n,read_repair,node.3.version",
        "2,on,",
        "3,on,1",
        "2,off,",
        "3,off,1",
    ];
    assert_eq!(Vec::from_iter(with_args(line, stdout).lines()), rows);
}

#[test]
fn a_lessons_panes_are_lines_unless_their_difference_is_varied() {
    let lines = |vary| {
        json(&format!(
            "sweep 05-sharding {COURSE} --vary {vary} --metric keys_moved"
        ))["lines"]
            .take()
    };
    let panes = lines("keys=1000");
    assert_eq!(panes[0]["title"], "Modulo hashing");
    assert_eq!(
        [0, 1].map(|line| panes[line]["points"][0]["mean"].clone()),
        [746.0, 246.0]
    );
    assert_eq!(lines("strategy=modulo,ring").as_array().unwrap().len(), 1);
}

#[test]
fn mistakes_are_refused_in_one_line() {
    for (flags, expected_text) in [
        ("", "--vary NAME=VALUES is required"),
        ("--vary node=1,2", "did you mean \"nodes\""),
        ("--vary nodes", "name=values"),
        ("--vary nodes=", "name=values"),
        ("--vary nodes=1,99", "from 1 to 25"),
        ("--vary nodes=1..3,2", "2 is listed twice"),
        ("--vary nodes=5..2", "put the lower value first"),
        ("--vary nodes=1..5:0", "above 0"),
        ("--vary nodes=1..5:x1", "a factor above 1"),
        ("--vary strategy=rign", "did you mean \"ring\""),
        ("--vary strategy=modulo..ring", "list the values"),
        ("--vary keys=1..100000", "too many values"),
        ("--vary keys=1..1000 --seeds 1..11", "too many runs: 11,000"),
        ("--vary keys=1 --vary nodes=1..17", "too many lines"),
        ("--vary keys=1 --vary keys=2", "another parameter"),
        (
            "--vary keys=1 --vary nodes=2 --vary replicas=1",
            "at most twice",
        ),
        ("--vary keys=1 --set keys=2", "both --set and --vary"),
        ("--vary keys=1 --set nods=2", "did you mean \"nodes\""),
        (
            "--vary nodes=1,9 --at 1s crash~F",
            "with nodes=1, seed 1: at 1s",
        ),
        (
            "--vary keys=1 --metric keys_move",
            "did you mean \"keys_moved\"",
        ),
        ("--vary keys=1 --metric lookup_node", "is text"),
        ("--vary keys=1 --metric node.<name>.keys", "is a pattern"),
        (
            "--vary keys=1 --metric node.Z.keys",
            "no run gives a number",
        ),
    ] {
        let metric = if flags.contains("--metric") {
            ""
        } else {
            "--metric keys_moved"
        };
        with_args(&format!("sweep sharding {flags} {metric}"), |args| {
            check(args, Expect::Refused(&[expected_text]))
        });
    }
    check(
        &["sweep", "01-small", "--step", "end"],
        Expect::Refused(&["no step of 01-small"]),
    );
}

#[test]
fn a_steps_chart_is_in_the_storyboard_and_the_key_but_not_the_worksheet() {
    for (command, has_chart) in [
        ("storyboard", true),
        ("handout --key", true),
        ("handout", false),
    ] {
        let page = with_args(&format!("{command} 05-sharding {COURSE}"), stdout);
        assert_eq!(
            page.contains("Dashes show the theory"),
            has_chart,
            "{command}"
        );
    }
}
