//! A program's variables, and the lines that changed them.

use std::rc::Rc;

use faultline_script::trace::{Shape, Value};

use super::{SECOND, nodes, request, trace_without_failure, turns, variable};

/// The line that last changed a value, and then those of its parts.
fn lines(value: &Value) -> Vec<u32> {
    let all = [value]
        .into_iter()
        .chain(value.items.iter().map(|(_, part)| &**part));
    all.map(|value| value.changed.place.map_or(0, |place| place.line))
        .collect()
}

#[test]
fn a_change_leads_to_its_line() {
    // The first value is set on line 4, and the statements begin on line 8.
    let cases: &[(&str, &str, &[u32])] = &[
        ("{1: 0, 2: 0}", "x[1] = 1; x[1] = 1; self.x = x", &[8, 8, 4]),
        ("{1: 0, 2: 0}", "del x[1]; x.pop(7, 0)", &[8, 4]),
        ("{1: 0, 2: 0}", "self.x = {2: 0, 1: 0}", &[4, 4, 4]),
        (
            "{1: 0, 2: 0}",
            "x.update({2: 1}); x.setdefault(3, [])",
            &[9, 4, 8, 9],
        ),
        ("{1: 0, 2: 0}", "x |= {2: 1}", &[8, 4, 8]),
        (
            "[1, 2]",
            "x.append(3); x.append(4); x.pop(0)",
            &[10, 4, 8, 9],
        ),
        ("[1, 2]", "x.append(3); x.append(3)", &[9, 4, 4, 8, 9]),
        ("[0, 0]", "x[0] = 1; x[-1] = 1", &[9, 8, 9]),
        ("[1, 2]", "x[1:] = [5, 6]; x.sort()", &[8, 4, 8, 8]),
        ("[1, 2]", "x.reverse()", &[8, 4, 4]),
        ("[1, 2]", "x += [3]", &[8, 4, 4, 8]),
        ("[1, 2]", "self.x = x + [3]", &[8, 4, 4, 8]),
        ("[1, 2]", "heapq.heappush(self.x, 0)", &[8, 8, 4, 4]),
        // The tracer does not see a change made through an alias of a method, so it reports no line
        // (0) rather than guessing one.
        ("[1]", "push = x.append; push(2); len(x)", &[0, 4, 0]),
        ("[[1], [2]]", "x[0].append(1); x.append([])", &[9, 8, 4, 9]),
        ("{1}", "x.add(2); x.add(2)", &[8, 4, 8]),
        ("deque([1, 2], 2)", "x.append(3)", &[8, 4, 8]),
        (
            "defaultdict(list)",
            "x[1].append(1); x[2] += [1]",
            &[9, 8, 9],
        ),
        ("Point(1, 2)", "x.b += 1; x.a = 1", &[8, 4, 8]),
        ("1", "self.x = 2; self.x = 1", &[4]),
        ("1", "setattr(self, 'x', 2)", &[8]),
    ];
    let mut wrong = Vec::new();
    for (first, statements, expected) in cases {
        let statements = statements.replace("; ", "\n        ");
        let trace = trace_without_failure(&nodes(&format!(
            "
    def on_start(self):
        self.x = {first}
        self.after(1, self.change)
    def change(self):
        x = self.x
        {statements}
from collections import defaultdict, deque
class Point:
    __slots__ = 'a', 'b'
    def __init__(self, a, b): self.a, self.b = a, b"
        )));
        let turns = turns(&trace);
        let value = variable(turns[1].1, "self.x");
        let call = turns[usize::from(expected[0] != 4)].0;
        if lines(value) != *expected || value.changed.call != call {
            wrong.push((statements, lines(value), value.changed.call));
        }
    }
    assert_eq!(wrong, []);
}

#[test]
fn only_the_disk_keeps_its_history_through_a_restart() {
    let mut request = nodes(
        "
    def on_start(self):
        self.disk.setdefault('log', [(1, 'a')])
        self.timer, self.callback = self.after(9, self.on_start), self.on_start
        self.broadcast('hello')
    def on_hello(self, msg):
        self.last = msg",
    );
    request.panes[0].commands = vec![
        (SECOND, "crash n1".into()),
        (2 * SECOND, "restart n1".into()),
    ];
    let trace = trace_without_failure(&request);
    let [(first, start), (_, hello), (last, restart)] = turns(&trace)[..] else {
        panic!()
    };
    let log = |call| variable(call, r#"self.disk["log"]"#);
    assert!(Rc::ptr_eq(log(start), log(hello)));
    assert_eq!(
        (log(restart).changed.call, lines(log(restart))),
        (first, vec![4, 4])
    );
    assert_eq!(variable(hello, "self.last").shape, Shape::Object);
    let [(_, timer)] = &restart.state.as_ref().unwrap().memory[..] else {
        panic!("{:?}", restart.state)
    };
    assert_eq!(
        (&*timer.text, timer.changed.call),
        ("<Timer on_start>", last)
    );
}

#[test]
fn a_limiter_may_keep_its_state_anywhere() {
    let code = "class Bucket:
    made = 0
bucket, tokens = Bucket(), 0
def make(count):
    def allow(client, now, seen=[]):
        global tokens; nonlocal count
        tokens += 1
        count += 1
        Bucket.made += 1
        bucket.level = tokens
        seen.append(now)
        allow.calls = tokens
        return True
    return allow
allow = make(0)";
    let trace = trace_without_failure(&request("rate-limit algorithm=custom", 3, code));
    let names = [
        "tokens",
        "allow.count",
        "Bucket.made",
        "bucket",
        "allow.seen",
        "allow.calls",
    ];
    let call = trace.calls.last().unwrap();
    assert_eq!(
        names.map(|name| lines(variable(call, name))[0]),
        [7, 8, 9, 10, 11, 12]
    );
    assert_eq!(call.state.as_ref().unwrap().memory.len(), names.len());
}
