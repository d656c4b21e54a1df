//! `--design`: a design from the studio is run, swept and checked like any system.

use serde_json::json;

use crate::scratch::{Scratch, call};

const SHOP: &str = r#"format = 6
title = "=1+1 <script>"

[[part]]
name = "Users"
kind = "clients"
writes = 60

[[part]]
name = "=Shop, <b>"
kind = "service"

[[part]]
name = "A"
kind = "database"
replicate_every = "700ms"

[[connection]]
from = "Users"
to = "=Shop, <b>"

[[connection]]
from = "=Shop, <b>"
to = "A"
"#;

fn folder(name: &str) -> Scratch {
    let folder = Scratch::new(name);
    folder.write("shop.toml", SHOP);
    folder
}

#[test]
fn a_crash_loses_writes_unless_a_setting_makes_replication_synchronous() {
    let folder = folder("design-run");
    let run = |options: &str| {
        let line = format!("run studio --design shop.toml --until 10s {options} --at 2s");
        let args: Vec<_> = line.split(' ').chain(["crash A1"]).collect();
        call(&folder.0, &args, b"")
    };
    let lossy = run("--format json").json();
    assert!(
        lossy["metrics"]["lost_writes"].as_u64() > Some(0),
        "{lossy}"
    );
    assert_eq!(lossy["params"]["design"], "custom");
    assert_eq!(lossy["params"]["Users.writes"], 60);
    let safe = run("--format json --set A.replication=sync").json();
    assert_eq!(safe["metrics"]["lost_writes"], 0);

    let link = run("--link").out;
    folder.write("run.json", run("--format run").out);
    folder.write("shop.toml", "");
    for saved in [link.trim(), "run.json"] {
        assert_eq!(
            folder.call(&format!("replay {saved} --format json")).json(),
            lossy
        );
    }
    assert_eq!(
        folder
            .call("run run.json --set A.replication=sync --format json")
            .json(),
        safe
    );
}

#[test]
fn a_design_comes_from_a_file_an_example_or_standard_input() {
    let folder = folder("design-sources");
    let run = |design: &str, input: &[u8]| {
        let line = format!("run studio --design {design} --until 1s --format json");
        call(&folder.0, &Vec::from_iter(line.split(' ')), input).json()
    };
    let from_windows = format!("\u{feff}{}", SHOP.replace('\n', "\r\n"));
    let utf_16 = Vec::from_iter(from_windows.encode_utf16().flat_map(u16::to_le_bytes));
    assert_eq!(run("-", &utf_16), run("shop.toml", b""));
    assert_eq!(run("shop", b"")["params"]["design"], "shop");
}

#[test]
fn a_setting_is_read_as_it_is_in_a_file() {
    let reply = folder("design-values").call(
        "run studio --design shop.toml --until 10ms --format json --set Users.rate=1,000 \
         --set Users.writes=5% --set A.read_time=0,25Seconds --set A.write_time=2",
    );
    let params = &reply.json()["params"];
    let values =
        ["Users.rate", "Users.writes", "A.read_time", "A.write_time"].map(|name| &params[name]);
    assert_eq!(json!(values), json!([1000, 5, "250ms", "2s"]));
    assert!(
        reply.err.contains("A.write_time was given no unit"),
        "{reply:?}"
    );
}

#[test]
fn the_list_has_the_designs_own_values() {
    let list = folder("design-list")
        .call("list studio --design shop.toml --format json")
        .json();
    let params = list["systems"][0]["params"].as_array().unwrap();
    let writes = params.iter().find(|param| param["name"] == "Users.writes");
    assert_eq!(writes.unwrap()["default"], 60);
}

#[test]
fn a_point_of_a_sweep_is_the_run_with_that_setting() {
    let folder = folder("design-sweep");
    let shared = "studio --design shop.toml --set Users.rate=50 --until 2s --format json";
    let sweep = folder
        .call(&format!(
            "sweep {shared} --vary A.workers=1,2 --metric latency_ms_mean"
        ))
        .json();
    let run = folder
        .call(&format!("run {shared} --set A.workers=1"))
        .json();
    let mean = |point: usize| sweep["lines"][0]["points"][point]["mean"].as_f64();
    assert_eq!(mean(0), run["metrics"]["latency_ms_mean"].as_f64());
    assert!(mean(1) < mean(0));
}

#[test]
fn the_search_needs_one_crash_to_lose_a_write_and_its_link_replays() {
    let folder = folder("design-check");
    let check = "check studio --design shop.toml --property no_lost_writes --runs 16 --budget 30m --format json";
    let report = folder.call(check).json();
    assert_eq!(
        report["schedule"],
        json!([{ "at": "2s", "command": "crash A1" }])
    );
    let link = report["link"].as_str().unwrap();
    let replayed = folder.call(&format!("replay {link} --format json")).json();
    assert_eq!(replayed["properties"]["no_lost_writes"], "violated");
    let safe = folder.call(&format!("{check} --set A.replication=sync"));
    assert_eq!(safe.json()["found"], 0);
}

#[test]
fn a_check_says_what_it_tested_and_its_exit_code_agrees() {
    let folder = folder("design-verdicts");
    let check = "check studio --design shop.toml --set Users.rate=10 --set A.replication=sync --runs 8 --budget 30m --exit-code";
    for (options, code, verdict, expected_text) in [
        ("", 0, "passed", "Not judged: availability"),
        ("--set A.replicas=0", 1, "broken", "restart A1 --empty"),
        (
            "--set Users.writes=0",
            3,
            "inconclusive",
            "no write was confirmed",
        ),
        ("--until 3s", 3, "inconclusive", "runs were limited to 3 s"),
    ] {
        let reply = folder.call(&format!("{check} {options}"));
        assert!(
            reply.code == code && reply.out.contains(expected_text),
            "{reply:?}"
        );
        let report = folder
            .call(&format!("{check} {options} --format json"))
            .json();
        assert_eq!(report["verdict"], verdict);
    }
}

#[test]
fn a_check_waits_for_both_a_queue_and_a_call_that_it_does_not_replace() {
    let folder = folder("design-length");
    folder.write(
        "queued.toml",
        r#"format = 7
part = [
  { name = "Users", kind = "clients", rate = 10, writes = 50 },
  { name = "Api", kind = "service" },
  { name = "Jobs", kind = "queue" },
  { name = "Worker", kind = "service" },
  { name = "A", kind = "database", replication = "sync" },
]
connection = [
  { from = "Users", to = "Api" },
  { from = "Api", to = "Jobs" },
  { from = "Api", to = "A", timeout = "8s" },
  { from = "Jobs", to = "Worker" },
  { from = "Worker", to = "A" },
]
"#,
    );
    let needed_seconds = |requests: &str| -> u64 {
        let check = "check studio --design queued.toml --runs 2 --budget 30m --until 3s";
        let reply = folder.call(&format!("{check} --set Worker.A.requests={requests}"));
        let (_, rest) = reply.out.split_once("but need ").expect(&reply.out);
        rest.split_once(' ').unwrap().0.parse().unwrap()
    };
    assert!(needed_seconds("payments") > needed_seconds("all"));
}

#[test]
fn a_short_check_claims_nothing_and_does_not_pass() {
    let folder = folder("design-short-checks");
    let check = "check studio --design shop.toml --set Users.rate=10 --set A.replication=sync";
    for (options, code) in [
        ("--runs 1", 3),
        ("--runs 1 --exit-code=false", 0),
        ("--budget 1ms", 3),
        ("--budget 1ms --runs 4", 3),
        ("--runs 1 --set Users.writes=0", 3),
        ("--runs 8 --until 1ms", 3),
    ] {
        let reply = folder.call(&format!("{check} {options}"));
        assert!(
            reply.code == code && reply.out.starts_with("Inconclusive"),
            "{reply:?}"
        );
        for claim in ["No counterexample", "pause"] {
            assert!(!reply.out.contains(claim), "{reply:?}");
        }
    }
}

#[test]
fn names_stay_text() {
    let folder = folder("design-names");
    let sweep = "sweep studio --vary ShopB.workers=1,2 --vary ShopB.queue=1,9 --metric shed";
    for command in ["run studio", sweep] {
        let [svg, csv] = ["svg", "csv"].map(|format| {
            folder
                .call(&format!(
                    "{command} --design shop.toml --until 2s --format {format}"
                ))
                .out
        });
        assert!(
            svg.contains("<svg") && !svg.contains("<b>") && !svg.contains("<script"),
            "{svg}"
        );
        assert!(csv.contains("ShopB") && !csv.contains('='), "{csv}");
    }
}

#[test]
fn a_mistake_gets_one_line_of_help() {
    let folder = folder("design-mistakes");
    folder.write("typo.toml", SHOP.replace("writes", "wrytes"));
    folder.write("long.toml", "#".repeat(70_000));
    for (line, help) in [
        (
            "sweep studio --set A.x=1 --vary A.workers=1,2 --metric shed",
            "error: 'A.x'",
        ),
        ("run studio --design typo.toml", "typo.toml:7: Users"),
        ("check studio --design long.toml", "the limit for a design"),
        ("run studio --design startr", "did you mean \"starter\"?"),
        ("run raft --design shop.toml", "needs the system studio"),
        ("list --design shop.toml", "needs the system studio"),
        ("run shop.toml", "studio --design shop.toml"),
        ("run studio --design shop --set design=starter", "both"),
        (
            "run studio --design shop.toml --set User.rate=2",
            "did you mean \"Users.rate\"?",
        ),
        (
            "run studio --set A.replicas=99",
            "A.replicas cannot be '99'. Use a whole number from 0 to 5.",
        ),
        (
            "run studio --set Customers.rate=max --set Customers.traffic=spike",
            "the limit is",
        ),
        (
            "sweep studio --vary A.replica=1,2 --metric shed",
            "did you mean \"A.replicas\"?",
        ),
        (
            "sweep studio --vary Customers.payments=0,100 --metric shed",
            "100%",
        ),
    ] {
        let reply = folder.call(line);
        assert_eq!(
            (reply.code, reply.err.lines().count()),
            (2, 1),
            "{line}: {reply:?}"
        );
        assert!(reply.err.contains(help), "{line}: {reply:?}");
    }
}

#[test]
fn the_summary_the_metrics_and_the_exit_code_agree_about_a_lost_disk() {
    let folder = folder("design-disk");
    for (replication, code) in [("async", 1), ("sync", 0)] {
        let run = |format: &str| {
            let line = format!(
                "run studio --design shop.toml --until 3s --exit-code --format {format} --set A.replication={replication}"
            );
            let faults = ["--at", "1s", "crash A2", "--at", "2s", "restart A1 --empty"];
            let args: Vec<_> = line.split(' ').chain(faults).collect();
            call(&folder.0, &args, b"")
        };
        let text = run("text");
        let json = run("json").json();
        let lost = &json["metrics"]["lost_writes"];
        assert_eq!((text.code, *lost == 0), (code, code == 0), "{text:?}");
        assert!(text.out.contains(&format!(" {lost} lost,")), "{text:?}");
    }
}

#[test]
fn the_picture_has_the_parts_as_well_as_the_charts() {
    let svg = folder("design-svg")
        .call("run studio --design shop.toml --until 2s --format svg")
        .out;
    let (_, drawing) = svg.split_once("</desc>").unwrap();
    for expected_text in [
        "Users",
        "=Shop, &lt;b&gt;",
        "Database A",
        "Latency",
        "Timeout: ",
        "Lost writes",
    ] {
        assert!(drawing.contains(expected_text), "{expected_text}");
    }
}
