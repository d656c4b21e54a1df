//! Tracing changes nothing. [`trace`] compares each run with an untraced one.

use faultline_testing::seeds;

use super::{SECOND, lesson, nodes, paxos, replay, request, trace, trace_without_failure};
use crate::differential::from_cpython;

#[test]
fn every_kind_of_system_runs_the_same() {
    let runs = [
        ("capstone", "07-capstone/solution.py"),
        ("sharding", "13-hash/solution.py"),
        ("sharding", "13-hash/ring.py"),
        ("service policy=custom", "14-policy/solution.py"),
        ("rate-limit algorithm=custom", "15-limiter/right-log.py"),
        ("datacenter", "23-shards/solution.py"),
        ("lab workload=g-counter", "36-counter/solution.py"),
        ("lab workload=lin-kv", "40-own-store/solution.py"),
        ("lab workload=lin-kv", "40-own-store/right-async.py"),
    ];
    let runs = runs.map(|(run, file)| request(run, 4, &lesson(file)));
    let protocols =
        ["47-paxos/protocol.py", "47-paxos/solution.py"].map(|file| paxos(&lesson(file)));
    for mut request in runs.into_iter().chain(protocols) {
        if request.system == "lab" {
            request.panes[0].commands = vec![
                (SECOND, "crash n1".into()),
                (2 * SECOND, "restart n1".into()),
            ];
        }
        let trace = trace_without_failure(&request);
        assert_eq!(
            replay(&request, 0, &trace.tape, request.until),
            trace.fingerprint
        );
        assert!(
            trace.calls.iter().any(|call| !call.lines.is_empty()),
            "{}",
            request.system
        );
        for (index, call) in trace.calls.iter().enumerate() {
            let state = call.state.as_ref().unwrap();
            for (name, value) in state.memory.iter().chain(&*state.disk) {
                let is_traced = value.changed.place.is_some() || &*call.function == "<module>";
                assert!(
                    is_traced || value.changed.call < index,
                    "{name} in {}",
                    call.function
                );
            }
        }
    }
}

#[test]
fn generated_programs_run_the_same() {
    for seed in seeds(2, 100) {
        for kind in ["scopes", "match", "deques", "sorting"] {
            let Some(case) = from_cpython("generate.py", &[kind, &seed.to_string()]) else {
                return;
            };
            trace_without_failure(&request("datacenter", 1, case["program"].as_str().unwrap()));
        }
    }
}

#[test]
fn no_special_method_runs_more_often_or_at_another_time() {
    let trace = trace_without_failure(&nodes(
        "
    def on_start(self):
        self.a = a = Loud()
        self.d = d = {a: 1}
        d[a] += 1; d[1] = 2; d[a, 1] = 3
        if a and not a or a == a: pass
        b = (a and a or a), not a, a == a == a, f'{1 < 2 = }'
        a.size = a.size
        self.items = items = Items([Loud()])
        items[0] = 1; items.append(2)
        try: [Loud()].append(1 / 0)
        except ZeroDivisionError: print('caught')
        Loud().x = d[Loud()] = 1
        box = [Loud()]; box.pop(); print('popped')
        box = [Loud()]; box[0] = 1; print('replaced')
        box = [Loud()]; Loud.box = box; del box[0]; Loud.box = None
        print(id(Loud()), id(a), id(d), sorted(locals()))
class Loud:
    box = None
    def __bool__(self): print('bool'); return True
    def __eq__(self, other): print('eq'); return self
    def __hash__(self): print('hash'); return 1
    def __repr__(self): print('repr'); return ''
    def __getattr__(self, name): print(name)
    def __del__(self): box = Loud.box; print('del')
    size = property(lambda self: print('get'), lambda self, value: print('set'))
class Items(list):
    def __len__(self): print('len'); return 0
    def __iter__(self): print('iter'); yield 0
    def __getitem__(self, index): print('item')",
    ));
    assert!(trace.calls.iter().any(|call| call.prints.len() > 20));
}

#[test]
fn memory_runs_out_at_the_same_moment() {
    let trace = trace(&nodes(
        "
    def on_start(self):
        self.every(0.01, self.grow, [])
    def grow(self, texts):
        for n in range(200): self.last = {n: [n < 2]}; self.last[n].append(0.5)
        texts.append('x' * 500_000)
        print(len(texts))",
    ));
    assert!(
        trace
            .failure
            .unwrap()
            .error
            .message
            .contains("memory limit")
    );
}

#[test]
fn errors_have_the_same_message_and_place() {
    let failing_snippets = [
        "self.id.append(1)",
        "self.nothing.add(1)",
        "self.disk['a']['b'] = 1",
        "self.id.x = 1",
        "self.ids[9] += 1",
        "self.n += 1",
        "self.id += 1",
        "del self.disk[1]",
        "a, b = self.ids.pop() or 1, 2, 3",
        "if self.id < 1 < 2: pass",
        "x = 1 in self.now",
        "assert self.id == 1",
        "assert not self.id, 'why'",
        "for x in self.now or 1: pass",
        "with self.ids.pop(): pass",
        "(self.id or 1).x",
        "(self.id or 1)()",
        "await self.now",
        "self.on_start()",
        "x = x + 1",
        "f = lambda: f(); f()",
        "raise self.id or 1",
        "[x for x in self.now or 1]",
        "while True: self.ids.append('x' * 10**6)",
    ];
    for failing_code in failing_snippets {
        assert!(
            trace(&nodes(&format!(
                "\n async def on_start(self):\n  {failing_code}"
            )))
            .failure
            .is_some(),
            "{failing_code}"
        );
    }
}
