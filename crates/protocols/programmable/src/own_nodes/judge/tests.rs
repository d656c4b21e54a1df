//! Each workload's checker, given what two clients report about two nodes.

use faultline_linearizability::Action;
use faultline_runtime::Values;
use faultline_runtime::code::Datum;
use faultline_runtime::testing::undecided_history;

use super::*;

const NODES: [NodeId; 2] = [NodeId(0), NodeId(1)];
const CLIENTS: [NodeId; 2] = [NodeId(2), NodeId(3)];

struct Run {
    judge: Judge,
    settings: Settings,
}

impl Run {
    fn of(workload: &str) -> Self {
        let set = [("workload", workload), ("nodes", "2")];
        let settings = Settings::read(&Values::parse(Settings::PARAMS, &set).unwrap());
        Self {
            judge: Judge::new(settings.workload),
            settings,
        }
    }

    fn hear(mut self, from: NodeId, line: Line) -> Self {
        self.judge
            .hear(Time::from_secs(1), from, &line, &self.settings);
        self
    }

    fn request(self, node: usize, ask: Ask, answer: Answer) -> Self {
        let (machine, client, since) = (NODES[node], CLIENTS[node], Time::ZERO);
        let answered = Line::Answered {
            machine,
            ask,
            since,
            answer,
        };
        self.hear(client, Line::Sent(machine, ask.body()))
            .hear(machine, Line::Received(client, ask.body()))
            .hear(client, answered)
    }

    fn repeat(self, times: u32, ask: Ask, answer: &Answer) -> Self {
        (0..times).fold(self, |run, _| run.request(0, ask, answer.clone()))
    }

    fn final_reads(mut self, answers: [Answer; 2]) -> Self {
        for (machine, answer) in NODES.into_iter().zip(answers) {
            self = self.hear(CLIENTS[machine.index()], Line::LastRead { machine, answer });
        }
        self
    }

    fn history(mut self, history: &[Operation]) -> Self {
        self.judge.decide(history, &self.settings);
        self
    }

    /// Ends the workload, and compares the outcome and its explanation.
    #[track_caller]
    fn expect(self, (goal, is_wrong): (Goal, bool), words: &str) {
        let Self { judge, settings } = self
            .hear(CLIENTS[0], Line::Done)
            .hear(CLIENTS[1], Line::Done);
        let (passed, finding) = judge.verdict(&settings);
        let reason = format!("{}\n{}", finding.reason, finding.sentence);
        assert!(reason.contains(words), "{reason}");
        assert_eq!(passed, goal == Goal::Met, "{reason}");
        assert_eq!(judge.goal(&settings), goal, "{reason}");
        assert_eq!(!judge.is_right(&settings), is_wrong, "{reason}");
        assert_eq!(judge.is_undecided(&settings), words == UNDECIDED);
    }

    #[track_caller]
    fn passes(self) {
        self.expect((Goal::Met, false), "all is right");
    }
}

const UNDECIDED: &str = "checker ran out of budget";

/// Outcomes: the liveness goal, and whether safety is violated.
const WRONG: (Goal, bool) = (Goal::Missed, true);
const UNAVAILABLE: (Goal, bool) = (Goal::Missed, false);
const INCONCLUSIVE: (Goal, bool) = (Goal::Idle, false);

#[test]
fn an_echo_must_match() {
    let echo = |said| Run::of("echo").request(0, Ask::Echo(1), Answer::Same(echoed(said)));
    echo(1).passes();
    echo(2).expect(WRONG, "n1 was told");
}

#[test]
fn ids_must_differ_within_and_between_nodes() {
    let second = |node, id: &str| {
        Run::of("unique-ids")
            .request(0, Ask::Generate, Answer::Id("a".into()))
            .request(node, Ask::Generate, Answer::Id(id.into()))
    };
    second(1, "b").passes();
    second(0, "a").expect(WRONG, "n1 gave the id a twice");
    second(1, "a").expect(WRONG, "n1 and n2 both gave the id a");
}

#[test]
fn an_acknowledged_broadcast_must_reach_every_node() {
    let n2_reads = |answer| {
        Run::of("broadcast")
            .repeat(9, Ask::Broadcast(7), &Answer::Done)
            .request(0, Ask::Broadcast(8), Answer::Unknown)
            .final_reads([Answer::Values(vec![7, 8]), answer])
    };
    n2_reads(Answer::Values(vec![7])).passes();
    n2_reads(Answer::Values(vec![8])).expect(WRONG, "value 7, but n2 does not");
    n2_reads(Answer::Unknown).expect(UNAVAILABLE, "n2 does not say");
    let mut late_fault = n2_reads(Answer::Values(vec![8]));
    late_fault.judge.trouble = Time::from_secs(13);
    late_fault.expect(INCONCLUSIVE, "no time to catch up");
    let mut caught_up = n2_reads(Answer::Values(vec![7]));
    caught_up.judge.trouble = Time::from_secs(13);
    caught_up.passes();
    n2_reads(Answer::Refused("busy".into())).expect(UNAVAILABLE, "n2 does not say");
    n2_reads(Answer::Values(vec![7, 9])).expect(WRONG, "9, which nobody had broadcast");
}

#[test]
fn every_read_of_a_counter_is_bounded() {
    let reads = |count| {
        Run::of("g-counter")
            .request(0, Ask::Add(2), Answer::Done)
            .request(1, Ask::ReadAll, Answer::Value(Some(count)))
            .request(0, Ask::Add(5), Answer::Done)
            .final_reads([7, 7].map(|count| Answer::Value(Some(count))))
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
        let answer = Ask::Add(1).read(&error, true).unwrap();
        assert_eq!(answer != Answer::Unknown, is_definite, "{code}");
    }
}

#[test]
fn a_counter_may_include_unanswered_additions_but_not_refused_ones() {
    let n2_reads = |count| {
        Run::of("g-counter")
            .repeat(20, Ask::Add(1), &Answer::Done)
            .request(0, Ask::Add(2), Answer::Unknown)
            .request(0, Ask::Add(1), Answer::Refused("busy".into()))
            .final_reads([20, count].map(|count| Answer::Value(Some(count))))
    };
    n2_reads(19).expect(WRONG, "n2 says 19");
    n2_reads(20).passes();
    n2_reads(22).passes();
    n2_reads(23).expect(WRONG, "n2 says 23");
}

#[test]
fn a_store_is_right_wrong_or_undecided() {
    let store = || Run::of("lin-kv").request(0, Ask::Write(0, 1), Answer::Done);
    let write_then_read = |read: &str| {
        let (value, result) = (Some("1".into()), Some(read.into()));
        let actions = [(0, Action::Write { value }), (2, Action::Read { result })];
        actions.map(|(start, action)| Operation {
            client: 2,
            key: "0".into(),
            action,
            start,
            end: Some(start + 1),
        })
    };
    store().history(&write_then_read("1")).passes();
    store()
        .history(&write_then_read("2"))
        .expect(WRONG, "read 2 from x");
    store().history(&write_then_read("2")).expect(
        WRONG,
        "Not linearizable: c1 read x = 2 after the write of x = 1 had been acknowledged.",
    );
    store().history(&write_then_read("2")[1..]).expect(
        WRONG,
        "c1 read x = 2, which no order of the requests explains.",
    );
    let undecided = || store().history(&undecided_history());
    undecided().expect(INCONCLUSIVE, UNDECIDED);
    undecided()
        .request(0, Ask::Read(0), Answer::Unknown)
        .expect(UNAVAILABLE, "1 of 2");
}

#[test]
fn a_tenth_of_requests_may_go_unanswered_or_a_third_for_a_store() {
    for (workload, ask, answer, enough) in [
        ("echo", Ask::Echo(1), Answer::Same(echoed(1)), 9),
        ("lin-kv", Ask::Write(0, 1), Answer::Done, 2),
    ] {
        let run = |answered| {
            Run::of(workload)
                .request(0, ask, Answer::Unknown)
                .repeat(answered, ask, &answer)
        };
        run(enough).passes();
        run(enough - 1).expect(UNAVAILABLE, "had no answer");
        run(0).expect(UNAVAILABLE, "no question was answered");
    }
}

#[test]
fn floods_and_malformed_replies_are_errors() {
    Run::of("echo")
        .hear(NODES[1], Line::Flood(None))
        .expect(WRONG, "n2 sends more");
    let (machine, why) = (NODES[0], "no echo field".into());
    Run::of("echo")
        .hear(CLIENTS[0], Line::Nonsense { machine, why })
        .expect(WRONG, "no echo field");
}
