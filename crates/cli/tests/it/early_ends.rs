//! `sweep` and `run --seeds` mark the runs that ended early.

use serde_json::Value;

use crate::common::{faultline, json_of, stdout};

const SITE_WITH_CRASH: [&str; 6] = ["datacenter", "--until", "8s", "--at", "3s", "crash W1"];

fn arguments<'a>(command: &'a str, setup: &[&'a str], flags: &'a str) -> Vec<&'a str> {
    [&[command], setup, &Vec::from_iter(flags.split(' '))].concat()
}

#[test]
fn a_sweep_of_a_dead_site_prints_when_it_ended() {
    let text = stdout(&arguments(
        "sweep",
        &SITE_WITH_CRASH,
        "--vary rate=20 --metric latency_ms_p95",
    ));
    // The site's last response came just before the crash.
    let is_row = |line: &str| {
        line.split_whitespace()
            .eq("20 ended early at 2.9 s".split(' '))
    };
    assert!(text.lines().any(is_row), "{text}");
    assert!(
        text.contains("seed 1: the site stopped answering."),
        "{text}"
    );
}

#[test]
fn statistics_of_a_dead_site_keep_their_fields_but_have_no_latency() {
    let report = json_of(&arguments(
        "run",
        &SITE_WITH_CRASH,
        "--seeds 1..2 --format json",
    ));
    let latency = &report["metrics"]["latency_ms_p95"];
    assert_eq!(latency["runs"], 0);
    assert_eq!(latency.get("mean"), Some(&Value::Null));
    assert_eq!(report["metrics"]["score"]["runs"], 2);
    assert_eq!(report["ended_early"][1]["seed"], 2);
    let output = faultline(&arguments(
        "run",
        &SITE_WITH_CRASH,
        "--seeds 1..2 --exit-code",
    ));
    let text = String::from_utf8(output.stdout).unwrap();
    assert!(text.contains("2 of 2 runs ended early"), "{text}");
    assert_eq!(output.status.code(), Some(1));
}

#[test]
fn nodes_that_were_silenced_for_a_message_storm_ended_early() {
    let program = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join("early-storm.py");
    let code = "\
from faultline import Node


class Storm(Node):
    def on_start(self):
        self.on_ping(None)

    def on_echo(self, msg):
        self.reply(msg, echo=msg.echo)

    def on_ping(self, msg):
        for other in 20 * list(self.neighbours):
            self.send(other, 'ping')
";
    std::fs::write(&program, code).unwrap();
    let setup = ["lab", "--until", "2s", "--code", program.to_str().unwrap()];
    let flags = "--vary nodes=2,3 --metric latency_ms_p50 --format json --jobs 2";
    let report = json_of(&arguments("sweep", &setup, flags));
    let point = &report["lines"][0]["points"][0];
    assert_eq!(point["mean"], Value::Null);
    let cause = point["ended_early"][0]["cause"].as_str().unwrap();
    assert!(cause.contains("exceeded the limit"), "{cause}");
}
