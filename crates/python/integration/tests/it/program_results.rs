//! The charts and the latest events of the systems that run Python.

use faultline_lesson::Course;
use faultline_run::Run;
use faultline_session::{Session, playground};
use faultline_systems::{Lab, hosted};
use faultline_view::picture;

use crate::lessons::{course, settle};

const TICKER: &str = r#""""A ticks four times a second."""
from faultline import *
system("Ticker", duration=15)

@runs_on("A B C")
class Member(Node):
    def on_start(self):
        if self.id == "A":
            self.every(0.25, self.broadcast, "tick")

    def on_tick(self, msg):
        pass

    @command("Ring")
    def ring_bell(self):
        self.record("bell")

@results
def summary(cluster):
    chart, up = Chart("Ticks", length=5), len(cluster.running(Member))
    chart.rate("Sent", len(cluster.sent("tick")))
    chart.line("Up", up)
    chart.limit("Capacity", 10 * up)
    chart.state("A", cluster["A"].status)
    lanes = Timeline("AB", title="Bells")
    for e in cluster.events("bell"):
        lanes.mark(e.node, e.time, "ding")
    return [chart, lanes]
"#;

fn play(run: Run, commands: &[(&str, &str)], until: &str) -> Lab {
    let mut session = Session::open(&Course::default(), run).unwrap();
    for (at, command) in commands {
        session.insert(at.parse().unwrap(), command).unwrap();
    }
    settle(&mut session);
    session.seek(until.parse().unwrap(), u64::MAX);
    session.lab(0).clone()
}

fn ticker(commands: &[(&str, &str)], until: &str) -> Lab {
    hosted::install(faultline_declarations::read("ticker", TICKER).unwrap());
    let run = Run {
        code: TICKER.into(),
        ..Run::of_system("ticker", 1)
    };
    play(run, commands, until)
}

fn scenario(name: &str, index: usize, until: &str) -> Lab {
    let system = course()
        .systems()
        .into_iter()
        .find(|system| system.name == name)
        .unwrap();
    play(
        playground::run_of(system, &system.playground.scenarios[index]),
        &[],
        until,
    )
}

/// A line of the first chart.
fn line(lab: &Lab, label: &str) -> Vec<(f64, f64)> {
    let stage = lab.view().stage;
    let found = stage.charts()[0]
        .lines()
        .iter()
        .find(|line| line.label() == label);
    found.expect(label).points().to_vec()
}

fn events(lab: &Lab) -> Vec<String> {
    lab.latest_events(100)
        .into_iter()
        .map(|(_, sentence)| sentence)
        .collect()
}

#[test]
fn a_chart_remembers_the_values_that_a_protocol_gave_it() {
    let lab = ticker(&[("1s", "ring-bell B"), ("2600ms", "crash A")], "5s");
    assert_eq!(line(&lab, "Up"), [(0.0, 3.0), (2.6, 2.0), (5.0, 2.0)]);
    assert_eq!(
        line(&lab, "Capacity"),
        [(0.0, 30.0), (2.6, 20.0), (5.0, 20.0)]
    );
    assert_eq!(
        line(&lab, "Sent"),
        [(1.0, 6.0), (2.0, 8.0), (3.0, 6.0), (4.0, 0.0), (5.0, 0.0)]
    );
    let stage = lab.view().stage;
    for (chart, sentence) in [
        (0, "A: up from 0 s to 2.6 s, down from 2.6 s to 5 s."),
        (0, "Node A down from 2.6 s to 5 s."),
        (1, "B: ding at 1 s."),
        (1, "Node A down from 2.6 s to 5 s."),
    ] {
        let description = stage.charts()[chart].describe();
        assert!(
            description.iter().any(|text| text == sentence),
            "{description:?}"
        );
    }
}

#[test]
fn a_timeline_rests_on_its_last_activity() {
    let stage = ticker(&[("1s", "ring-bell B")], "14s").view().stage;
    assert!(stage.charts()[1].says("ding"));
}

#[test]
fn results_name_what_went_wrong() {
    for (system, broken, until, text_shown) in [
        ("clock-skew", 1, "11s", "x = 4 lost to the older x = 3"),
        ("vector-clocks", 1, "11s", "reply without its cause"),
        ("leases", 1, "11s", "Client A down"),
        ("primary-backup", 1, "11s", "Server A down"),
        ("vector-clocks", 1, "11s", "too early"),
        ("crdts", 2, "19s", "Edits refused: 1"),
        ("leases", 1, "11s", "expired"),
        ("leases", 3, "14s", "erased"),
        ("primary-backup", 2, "11s", "x=1 stale"),
        ("paxos", 2, "7s", "No value"),
        ("isolation", 1, "11s", "both read 0 and wrote 1"),
    ] {
        let says = |index| picture::says(&scenario(system, index, until).view(), text_shown);
        assert!(says(broken), "{system} does not say {text_shown:?}");
        assert!(!says(0), "a healthy {system} says {text_shown:?}");
    }
}

#[test]
fn paxos_shows_why_coffee_gets_no_votes() {
    let lab = scenario("paxos", 1, "7s");
    assert!(picture::says(
        &lab.view(),
        "Q wanted coffee, but adopted tea"
    ));
    let votes = |value| line(&lab, value).last().unwrap().1;
    assert_eq!(["tea", "coffee"].map(votes), [3.0, 0.0]);
}

#[test]
fn a_rate_stays_exact_as_the_chart_scrolls() {
    let expected: Vec<_> = (4..=9).map(|second| (f64::from(second), 8.0)).collect();
    assert_eq!(line(&ticker(&[], "9900ms"), "Sent"), expected);
}

#[test]
fn a_protocol_without_narration_reports_a_repeated_broadcast_once() {
    assert_eq!(
        events(&ticker(&[("1s", "ring-bell B")], "3s")),
        [
            "Node A sends “tick” to B and C.",
            "Node B records “bell”.",
            "Node B gets the command “ring-bell”.",
        ]
    );
}

#[test]
fn scenarios_report_their_key_events() {
    let mut missing = Vec::new();
    for (system, index, sentence) in [
        ("clock-skew", 1, "B discards x = 2 for the older x = 1."),
        (
            "vector-clocks",
            2,
            "C holds “Pizza!” back for an earlier post.",
        ),
        ("crdts", 2, "Replica C cannot reach A, and refuses an edit."),
        ("leases", 2, "Store rejects A's outdated token 1."),
        (
            "primary-backup",
            1,
            "View 2 begins, with B as primary and no backup.",
        ),
        ("paxos", 1, "Q adopts tea in ballot 2."),
        ("isolation", 2, "The invariant “serializable” is violated."),
        ("lab", 0, "Client c1 stores value 1 at node n1."),
        ("lab", 3, "Node n1 sends “ping” to n2."),
        ("maelstrom", 3, "Node n1 is cut off from the other nodes."),
    ] {
        let reported = events(&scenario(system, index, "14s"));
        assert!(
            reported.iter().all(|event| event.chars().count() <= 70),
            "{reported:#?}"
        );
        if !reported.iter().any(|event| event == sentence) {
            missing.push(format!("no {sentence:?} in {reported:#?}"));
        }
    }
    assert!(missing.is_empty(), "{}", missing.join("\n"));
}

#[test]
fn the_charts_of_workloads_agree_with_the_metrics() {
    let metric = faultline_systems::testing::number;
    let flooding = scenario("lab", 1, "10s");
    let last = |label| line(&flooding, label).last().unwrap().1;
    assert!(metric(&flooding, "unheard") > 0.0);
    assert_eq!(
        last("Accepted by a node") - last("On every node"),
        metric(&flooding, "unheard")
    );

    for system in ["lab", "maelstrom"] {
        let run = Run {
            params: vec![("nodes".into(), "3".into())],
            ..Run::of_system(system, 1)
        };
        let lab = play(run, &[("1s", "latency 20ms"), ("2s", "crash n1")], "9s");
        let (answered, failed) = (line(&lab, "Answered"), line(&lab, "Failed"));
        assert!(!failed.is_empty());
        assert_eq!(failed.len() as f64, metric(&lab, "errors"));
        assert_eq!(answered.len() as f64, metric(&lab, "commands_processed"));
        assert_eq!(answered.last().unwrap().1, 40.0);
    }
}

#[test]
fn numbers_in_a_tuple_key_are_not_taken_for_broadcast_values() {
    let unheard = |key: &str| {
        let code = format!(
            "from faultline import Node
class Silent(Node):
    def on_start(self): self.kept = {{{key}: 'sent' for number in range(1000)}}
    def on_broadcast(self, msg): self.reply(msg)
    def on_read(self, msg): self.reply(msg, messages=[])"
        );
        let run = Run {
            params: vec![("workload".into(), "broadcast".into())],
            code,
            ..Run::of_system("lab", 1)
        };
        faultline_systems::testing::number(&play(run, &[], "2s"), "unheard")
    };
    assert!(unheard("('n2', number)") > unheard("number"));
}

#[test]
fn the_outbox_can_cancel_its_default_order() {
    let course = course();
    let run = course.lesson("57-outbox").unwrap().opening.clone();
    let commands = [("100ms", "place Orders book"), ("200ms", "cancel Orders")];
    let lab = play(run, &commands, "10s");
    assert_eq!(lab.now(), faultline_sim::Time::from_secs(10));
}
