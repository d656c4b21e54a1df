//! The limits on a trace's size.

use faultline_script::memory;
use faultline_script::trace::{EventKind, Focus, Shape};
use faultline_sim::Time;

use super::{event_texts, nodes, python, request, trace_without_failure, turns, variable};

#[test]
fn huge_deep_and_cyclic_values_are_cut_short() {
    let code =
        "whole, huge, text, cycle, deep = list(range(5000)), [0] * 10**6, 'é' * 10**6, [], []
cycle.append(cycle)
for _ in range(60): deep = [deep, deep]
after = [1]
def allow(client, now): return True";
    let trace = trace_without_failure(&request("rate-limit algorithm=custom", 1, code));
    let value = |name| variable(trace.calls.last().unwrap(), name);
    assert_eq!(
        (value("whole").items.len(), value("after").items.len()),
        (5000, 1)
    );
    assert_eq!(value("huge").omitted, 990_000);
    assert!(value("text").text.contains("é… ("));
    let levels = std::iter::successors(Some(value("deep")), |outer| Some(&outer.items.first()?.1));
    assert_eq!(levels.last().unwrap().omitted, 2);
    assert_eq!(value("cycle").items[0].1.shape, Shape::Cycle);
    assert!(
        ["huge", "cycle", "deep"]
            .iter()
            .all(|name| value(name).changed.call == 0)
    );
    assert!(
        event_texts(&trace.calls[0])
            .iter()
            .all(|event| event.len() < 300)
    );
}

#[test]
fn a_long_call_keeps_both_ends() {
    let trace = python().trace_hash(
        "def hash(key):\n for n in range(5000):\n  print(n)\n return n",
        "",
    );
    let call = trace.calls.last().unwrap();
    let lines = call.events.iter().flatten().map(|event| match event.kind {
        EventKind::Line => 1,
        EventKind::Omitted(lines) => lines,
        _ => 0,
    });
    assert_eq!(lines.sum::<u64>(), 10_002);
    assert_eq!((call.prints.len(), call.omitted_prints), (500, 4500));
    let event_texts = event_texts(call);
    assert_eq!(event_texts[1..3], ["2 n = 0", "3 print 0"]);
    assert_eq!(
        event_texts[event_texts.len() - 2..],
        ["3 print 4999", "4 return 4999"]
    );
}

#[test]
fn an_infinite_loop_shows_its_last_values() {
    let trace = python().trace_hash("def hash(key):\n n = 0\n while True:\n  n += 1", "");
    let (_, last) = &trace.failure.as_ref().unwrap().frames[0].locals[1];
    assert_eq!(
        event_texts(trace.calls.last().unwrap()).pop(),
        Some(format!("4 n = {}", last.text))
    );
}

#[test]
fn the_failing_call_is_kept_even_if_earlier_ones_are_not() {
    let code = "def allow(client, now, a='x' * 300, b='x' * 250, c='x' * 300):\n assert now < 300\n return True";
    let request = request(
        "rate-limit algorithm=custom good_every=10ms bad_every=10ms",
        301,
        code,
    );
    let trace = python().trace(&request, 0, Focus::Call(0));
    assert!(trace.omitted_calls > 0);
    // The load and the failing call are not on the tape.
    assert_eq!(
        trace.calls.len() + trace.omitted_calls as usize,
        trace.tape.turns.len() + 2
    );
    let call = &trace.calls[trace.failure.unwrap().call.unwrap()];
    assert!(event_texts(call)[1].ends_with(" < 300: false"));
}

#[test]
fn a_large_run_keeps_its_details_near_the_focus_and_the_end() {
    let request = nodes(
        "
    def on_start(self):
        self.every(0.005, self.tick)
    def tick(self):
        global texts
        texts = [str(self.now) + 'x' * 1900] * 50
        print(*texts[:5], sep='\\n')",
    );
    let before = memory::taken();
    let trace = python().trace(&request, 0, Focus::Time(Time::from_secs(2)));
    assert!(
        trace.failure.is_none(),
        "the trace's memory is not the program's"
    );
    assert!((80..110).contains(&((memory::taken() - before) >> 20)));
    for (tick, is_kept) in [
        (1, false),
        (395, true),
        (405, true),
        (800, false),
        (1000, true),
    ] {
        let (_, call) = turns(&trace)[tick];
        assert_eq!(
            [
                call.events.is_some(),
                call.state.is_some(),
                call.omitted_prints == 0
            ],
            [is_kept; 3],
            "{tick}"
        );
        assert_eq!(call.lines.len(), 3);
    }
}
