//! Tests each workload's checker, by feeding it the requests and outcomes of two clients and two
//! nodes.

use faultline_consistency::linearizability::{Action, Operation};
use faultline_runtime::code::Datum;
use faultline_runtime::testing::undecided_history;
use faultline_runtime::{System, Values};
use faultline_sim::{NodeId, Time, World};

use super::*;
use crate::host::finding::Safety;
use crate::host::history::Outcome;
use crate::host::message::Body;
use crate::host::process::{Line, Node};
use crate::host::schema;
use crate::host::workload::{counter, echo, read, register, set, unique_ids};

struct Run(OwnNodes, World<Node<OwnNodes>>);

fn ok(field: &str, value: Datum) -> Outcome {
    Outcome::Ok(Body::new("read_ok", [(field, value)]))
}

fn done() -> Outcome {
    Outcome::Ok(Body::default())
}

fn rejected() -> Outcome {
    Outcome::Rejected(Body::default())
}

fn total(value: i64) -> Outcome {
    ok("value", Datum::Int(value))
}

fn values(all: &[i64]) -> Outcome {
    ok(
        "messages",
        Datum::List(all.iter().copied().map(Datum::Int).collect()),
    )
}

fn echoed(number: i64) -> Outcome {
    Outcome::Ok(echo::request("hello", number))
}

impl Run {
    fn of(workload: &str) -> Self {
        let set = [("workload", workload), ("nodes", "2")];
        let values = Values::parse(OwnNodes::info().params, &set).unwrap();
        let (system, world) = OwnNodes::build(&values, 1);
        Self(system, world)
    }

    fn report(mut self, from: u32, line: Line) -> Self {
        self.0.on_line(&self.1, NodeId(from), &line);
        self.0.observe(&self.1);
        self
    }

    /// Records a request and its outcome. A request with the field `final` is a final read.
    fn request(self, node: u32, request: Body, outcome: Outcome) -> Self {
        let server = NodeId(node);
        let responder = NodeId(node);
        let client = node + 2;
        let body = request.clone();
        let is_final = request.get("final").is_some();
        let invoked = Line::Invoked {
            server,
            request,
            is_final,
        };
        let completed = Line::Completed {
            server,
            responder,
            outcome,
        };
        self.report(client, invoked)
            .report(client, Line::Sent(server, body.clone()))
            .report(node, Line::Received(NodeId(client), body))
            .report(client, completed)
    }

    fn repeat(self, times: u32, request: Body, outcome: &Outcome) -> Self {
        (0..times).fold(self, |run, _| {
            run.request(0, request.clone(), outcome.clone())
        })
    }

    fn final_reads(self, [first, second]: [Outcome; 2]) -> Self {
        let read = || read().with("final", Datum::None);
        self.request(0, read(), first).request(1, read(), second)
    }

    fn end(self) -> Self {
        self.report(2, Line::Done).report(3, Line::Done)
    }

    /// Checks these operations in place of the kernel's.
    fn operations(mut self, operations: &[Operation]) -> Self {
        self = self.end();
        let judge = &mut self.0.judge;
        let last = |_| judge.history.len() - 1;
        match register::check(operations, &last, &judge.history, &judge.settings) {
            Safety::Kept => {}
            Safety::Violated(finding) => judge.mistakes.push(finding.into()),
            Safety::Undecided => judge.gave_up = true,
        }
        self
    }

    /// Ends the workload, and compares the outcome and its explanation.
    #[track_caller]
    fn expect(self, (goal, is_wrong): (LivenessState, bool), phrase: &str) {
        let Self(lab, _) = self.end();
        let (passed, wording) = lab.verdict();
        let reason = format!("{}\n{}", wording.reason, wording.sentence);
        assert!(reason.contains(phrase), "{reason}");
        assert_eq!(passed, goal == LivenessState::Met, "{reason}");
        assert_eq!(lab.goal(), goal, "{reason}");
        assert_eq!(!lab.is_right(), is_wrong, "{reason}");
        assert_eq!(lab.is_undecided(), phrase == UNDECIDED);
    }

    #[track_caller]
    fn passes(self) {
        self.expect((LivenessState::Met, false), "all is right");
    }
}

const UNDECIDED: &str = "checker ran out of budget";

/// Outcomes: the liveness goal, and whether safety is violated.
const WRONG: (LivenessState, bool) = (LivenessState::Missed, true);
const UNAVAILABLE: (LivenessState, bool) = (LivenessState::Missed, false);
const INCONCLUSIVE: (LivenessState, bool) = (LivenessState::Idle, false);

#[test]
fn an_echo_must_match() {
    let echo = |returned| Run::of("echo").request(0, echo::request("hello", 1), echoed(returned));
    echo(1).passes();
    echo(2).expect(WRONG, "n1 was told");
}

#[test]
fn ids_must_differ_within_and_between_nodes() {
    let second = |node, id: &str| {
        Run::of("unique-ids")
            .request(0, unique_ids::request(), ok("id", Datum::Text("a".into())))
            .request(
                node,
                unique_ids::request(),
                ok("id", Datum::Text(id.into())),
            )
    };
    second(1, "b").passes();
    second(0, "a").expect(WRONG, "n1 gave the id a twice");
    second(1, "a").expect(WRONG, "n1 and n2 both gave the id a");
}

#[test]
fn a_broadcast_that_was_acknowledged_or_read_must_reach_every_node() {
    let n2_reads = |outcome| {
        Run::of("broadcast")
            .repeat(9, set::add(Workload::Broadcast, 7), &done())
            .request(0, set::add(Workload::Broadcast, 8), Outcome::TimedOut)
            .final_reads([values(&[7, 8]), outcome])
    };
    n2_reads(values(&[7, 8])).passes();
    n2_reads(values(&[7])).expect(WRONG, "n1 accepted 8, but n2 does not");
    Run::of("broadcast")
        .repeat(9, set::add(Workload::Broadcast, 7), &done())
        .request(0, set::add(Workload::Broadcast, 8), Outcome::TimedOut)
        .final_reads([values(&[7]), values(&[7])])
        .passes();
    n2_reads(values(&[8])).expect(WRONG, "value 7, but n2 does not");
    n2_reads(Outcome::TimedOut).expect(UNAVAILABLE, "n2 does not say");
    let mut late_fault = n2_reads(values(&[8]));
    late_fault.0.judge.last_fault = Time::from_secs(13);
    late_fault.expect(INCONCLUSIVE, "no time to catch up");
    let mut caught_up = n2_reads(values(&[7, 8]));
    caught_up.0.judge.last_fault = Time::from_secs(13);
    caught_up.passes();
    n2_reads(rejected()).expect(UNAVAILABLE, "n2 does not say");
    n2_reads(values(&[7, 9])).expect(WRONG, "9, which nobody had broadcast");
}

#[test]
fn every_read_of_a_counter_is_bounded() {
    let reads = |count| {
        Run::of("g-counter")
            .request(0, counter::add(2), done())
            .request(1, read(), total(count))
            .request(0, counter::add(5), done())
            .final_reads([7, 7].map(total))
    };
    reads(0).passes();
    reads(2).passes();
    reads(3).expect(WRONG, "n2 says 3, but at most 2");
    reads(-1).expect(WRONG, "n2 says -1");
}

#[test]
fn only_definite_errors_mean_that_nothing_happened() {
    for code in (0..40).chain([1_000]) {
        let error = Body::new("error", [("code", Datum::Int(code))]);
        let is_definite = matches!(code, 1 | 10..=12 | 14 | 20..=22 | 30);
        let outcome =
            schema::read::<OwnNodes>(Run::of("g-counter").1.config(), &counter::add(1), error);
        assert_eq!(
            matches!(outcome, Outcome::Rejected(_)),
            is_definite,
            "{code}"
        );
    }
}

#[test]
fn a_counter_may_include_unanswered_additions_but_not_refused_ones() {
    let n2_reads = |count| {
        Run::of("g-counter")
            .repeat(20, counter::add(1), &done())
            .request(0, counter::add(2), Outcome::TimedOut)
            .request(0, counter::add(1), rejected())
            .final_reads([20, count].map(total))
    };
    n2_reads(19).expect(WRONG, "n2 says 19");
    n2_reads(20).passes();
    n2_reads(22).passes();
    n2_reads(23).expect(WRONG, "n2 says 23");
}

#[test]
fn a_store_history_is_linearizable_not_linearizable_or_undecided() {
    let store = || Run::of("lin-kv").request(0, register::read(0), total(2));
    let write_then_read = |read: &str| {
        let value = Some("1".into());
        let result = Some(read.into());
        let actions = [(0, Action::Write { value }), (2, Action::Read { result })];
        actions.map(|(start, action)| Operation {
            client: 2,
            key: "0".into(),
            action,
            start,
            end: Some(start + 1),
        })
    };
    store().operations(&write_then_read("1")).passes();
    store()
        .operations(&write_then_read("2"))
        .expect(WRONG, "read 2 from x");
    store().operations(&write_then_read("2")).expect(
        WRONG,
        "Not linearizable: c1 read x = 2 after the write of x = 1 had been acknowledged.",
    );
    store().operations(&write_then_read("2")[1..]).expect(
        WRONG,
        "c1 read x = 2, which no order of the requests explains.",
    );
    let undecided = || store().operations(&undecided_history());
    undecided().expect(INCONCLUSIVE, UNDECIDED);
    undecided()
        .request(0, register::read(0), Outcome::TimedOut)
        .expect(UNAVAILABLE, "1 of 2");
}

#[test]
fn a_tenth_of_requests_may_go_unanswered_or_a_third_for_a_store() {
    for (workload, request, outcome, enough) in [
        ("echo", echo::request("hello", 1), echoed(1), 9),
        ("lin-kv", register::write(0, 1), done(), 2),
    ] {
        let run = |answered| {
            Run::of(workload)
                .request(0, request.clone(), Outcome::TimedOut)
                .repeat(answered, request.clone(), &outcome)
        };
        run(enough).passes();
        run(enough - 1).expect(UNAVAILABLE, "had no answer");
        run(0).expect(UNAVAILABLE, "no question was answered");
    }
}

#[test]
fn floods_and_malformed_replies_are_errors() {
    Run::of("echo")
        .report(1, Line::Storm(None))
        .expect(WRONG, "n2 sends more");
    let flaw = schema::Flaw::Other("no echo field".into());
    let invalid = Outcome::Invalid(Body::default(), flaw.into());
    Run::of("echo")
        .request(0, echo::request("hello", 1), invalid)
        .expect(WRONG, "no echo field");
}
