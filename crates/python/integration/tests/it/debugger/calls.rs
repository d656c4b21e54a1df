//! Navigating between calls in the debugger, and what it shows for the selected call.

use faultline_script::debugger::{Action, Moment, Step};

use super::{Learner, PING, SECOND, line};
use crate::support::assert_says;

#[test]
fn a_call_shows_its_trigger_lines_conditions_and_changes() {
    let mut learner = Learner::in_lab(PING, &[]);
    learner.only("n3", "on_ping").act(Action::Number(1));
    assert_says(&learner.call().heading, "ping from n1");
    assert_eq!((learner.view.count, learner.view.has_previous), (4, false));
    assert_eq!(learner.lines(), [19, 20, 21]);
    assert_eq!(learner.notes(21), ["1 > 1 → False"]);
    assert_eq!(learner.call().changes, Some(Vec::new()));

    learner.act(Action::Call(Step::Next));
    assert_eq!(learner.call().input, "round=2");
    assert_eq!(
        learner.call().changes.as_ref().unwrap(),
        &[r#"self.disk["log"][0] = 2"#]
    );
}

#[test]
fn a_helpers_loop_shows_every_pass_and_can_be_stepped_through() {
    let mut learner = Learner::in_lab(PING, &[]);
    learner.only("n2", "on_count");
    assert_eq!(learner.notes(30)[..2], ["total = 2", "total = 5"]);
    for expected in [24, 25, 27, 28, 29, 30] {
        learner.act(Action::Line(Step::Next));
        assert_eq!(learner.call().focus, Some(line(expected)));
    }
    assert_eq!(learner.notes(30), ["total = 2"]);
    assert!(learner.notes(25).is_empty(), "the reply is still to come");
}

#[test]
fn a_line_leads_to_its_calls_on_every_node() {
    let mut learner = Learner::in_lab(PING, &[]);
    learner
        .only("n1", "tick")
        .act(Action::OnlyLine(Some(line(22))));
    assert_eq!(learner.view.count, 6);
    assert_says(&learner.view.calls.items[5].detail, "[2, 3, 4]");
    learner.act(Action::OnlyLine(Some(line(17))));
    assert_eq!(learner.view.notice, "Line 17 never ran in this run.");
}

#[test]
fn messages_timers_and_waits_lead_to_their_other_ends() {
    let mut learner = Learner::in_lab(PING, &[(500, "partition n3")]);
    learner.only("n1", "tick").act(Action::Number(1));
    assert_eq!(
        learner.notes(12),
        ["sent ping to n2, n3 (cut off): round=1"]
    );
    let tick = learner.call().index;

    learner.follow(|learner| &learner.call().sent[2].fate);
    assert_says(&learner.call().heading, "count from n1");
    assert_eq!(learner.view.filter.node.as_deref(), Some("n2"));
    learner.follow(|learner| &learner.call().related[0]);
    assert_eq!(
        (learner.call().index, learner.call().focus),
        (tick, Some(line(14)))
    );

    learner.follow(|learner| &learner.call().related[1]);
    assert_eq!(learner.notes(15), ["printed n2 has 0"]);
    assert_eq!(
        learner.notes(11),
        ["self.round = 1"],
        "from before the wait"
    );
    learner.follow(|learner| &learner.call().related[1]);
    assert_eq!(learner.call().index, tick);
    learner.follow(|learner| &learner.call().related[0]);
    assert_eq!(learner.call().focus, Some(line(8)));
}

#[test]
fn duplicates_and_a_paused_nodes_messages_keep_their_own_calls() {
    let commands = [
        (0, "duplication 100"),
        (500, "pause n3"),
        (3_500, "resume n3"),
    ];
    let mut learner = Learner::in_lab(PING, &commands);
    assert_eq!(learner.only("n3", "on_ping").view.count, 8);
    for number in 1..=8 {
        learner.only("n3", "on_ping").act(Action::Number(number));
        let input = learner.call().input.clone();
        assert_says(&learner.notes(19)[0], &input);
        learner.follow(|learner| &learner.call().related[0]);
        assert_says(&learner.notes(12)[0], &input);
    }
}

#[test]
fn prints_follow_the_cursor_far_beyond_the_first_200() {
    let chatty = PING.replace(
        "log = self",
        "[print(msg.round, n) for n in range(150)]; log = self",
    );
    let mut learner = Learner::in_lab(&chatty, &[]);
    let output = &learner.view.output;
    assert!(output.earlier.is_some() && output.later.is_none());
    assert!(output.items.iter().any(|item| item.link.text == "4 149"));
    assert_eq!(output.items.last().unwrap().node, "n1");

    let at = 2 * SECOND;
    let entry = None;
    learner.act(Action::Cursor(Moment { at, entry }));
    learner.follow(|learner| {
        let mut items = learner.view.output.items.iter();
        &items.find(|item| item.is_later).unwrap().link
    });
    assert_eq!(
        (&*learner.call().input, learner.call().focus),
        ("round=2", Some(line(20)))
    );
}

#[test]
fn an_exception_opens_on_its_call_with_the_local_variables() {
    let learner = Learner::in_lab(&PING.replace("+= value", "+= 6 // (3 - value)"), &[]);
    assert_says(
        &learner.view.failure.as_ref().unwrap().text,
        "count from n1",
    );
    assert_says(learner.notes(30).last().unwrap(), "ZeroDivisionError");
    let locals = learner.view.locals[0].rows.iter();
    let locals: Vec<_> = locals.map(|row| (&*row.name.text, &*row.value)).collect();
    assert!(
        locals.ends_with(&[("total", "6"), ("value", "3")]),
        "{locals:?}"
    );
}

#[test]
fn a_resumed_handler_never_shows_the_values_of_a_concurrent_one() {
    let twins = PING.replace(
        "self.every(1, self.tick)",
        "self.spawn(self.tick()); self.spawn(self.tick())",
    );
    let mut learner = Learner::in_lab(&twins, &[]);
    assert_eq!(learner.only("n1", "on_start").call().related.len(), 2);
    learner.follow(|learner| &learner.call().related[0]);
    assert!(learner.notes(11).is_empty() && learner.lines().contains(&15));
}

#[test]
fn a_dictionarys_views_and_order_are_shown() {
    let code = "import collections
def on_start(node):
    recent = node.state['recent'] = collections.OrderedDict(a=1, b=2)
    recent.move_to_end('a')
    counts = {'a': 1}
    assert 'a' in counts.keys()
    counts['all'] = counts.values()
def on_message(node, message): pass";
    let learner = Learner::in_lab(code, &[]);
    assert_eq!(learner.notes(6), [r#""a" in dict_keys(["a"]) → True"#]);
    assert_eq!(
        learner.row(r#"node.state["recent"]"#).value,
        r#"{"b": 2, "a": 1}"#
    );
}

#[test]
fn a_long_loop_is_cut_short_with_a_notice() {
    let long = PING.replace(r#"in self.disk["log"]"#, "in range(60000)");
    let mut learner = Learner::in_lab(&long, &[(1_500, "crash n1")]);
    assert_says(&learner.only("n2", "on_count").view.notice, "left out");
    assert_says(&learner.notes(31)[0], "1799970000");
}

#[test]
fn a_lines_own_result_follows_those_of_its_lambdas_and_recursive_calls() {
    let code = "def total(n):
    if n == 0:
        return 0
    rest = total(n - 1)
    return n + rest
def on_start(node):
    shortest = min(['abc', 'de'], key=lambda word: len(word))
    total(3)
def on_message(node, message): pass";
    let learner = Learner::in_lab(code, &[]);
    assert_eq!(
        learner.notes(7),
        [
            r#"word="abc""#,
            "returned 3",
            r#"word="de""#,
            "returned 2",
            r#"shortest = "de""#
        ]
    );
    let recursive = learner.call().lines.iter().find(|ran| ran.line == line(4));
    let passes = recursive.unwrap().passes.iter();
    let notes: Vec<_> = passes.map(|pass| pass.notes[0].text()).collect();
    assert_eq!(notes, ["rest = 0", "rest = 1", "rest = 3"]);
}

#[test]
fn a_refused_message_does_not_take_the_place_of_the_next() {
    let sends = "self.send('n9', 'a')\n        self.send('n2', 'b')";
    let code = PING.replace(r#"self.broadcast("ping", round=self.round)"#, sends);
    let mut learner = Learner::in_lab(&code, &[]);
    learner.only("n1", "tick");
    assert_says(&learner.notes(12)[0], "a was not sent");
    assert_says(&learner.notes(13)[0], "sent b to n2");
}

#[test]
fn a_coroutine_that_is_dropped_from_a_list_fails_as_it_does_untraced() {
    let code = PING.replace("self.round = 0", "jobs = [self.tick()]; jobs[0] = None");
    let learner = Learner::in_lab(&code, &[]);
    assert_says(learner.notes(6).concat(), "await");
}
