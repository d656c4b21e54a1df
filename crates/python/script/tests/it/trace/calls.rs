//! How a run is divided into calls.

use faultline_script::trace::{EffectKind, EventKind, File, Origin};
use faultline_sim::Time;

use super::{event_texts, lesson, nodes, paxos, request, trace_without_failure, turns, variable};

#[test]
fn nested_coroutines_resume_where_they_waited() {
    let trace = trace_without_failure(&nodes(
        r#"
    async def on_start(self):
        self.got = []
        self.got.append(1 < await self.nap(1))
        try:
            await self.ask()
        except Timeout:
            pass
    async def nap(self, seconds):
        await self.sleep(seconds)
        return 2
    async def ask(self):
        await self.call(self.peers[0], "ping", n=1)
    def on_ping(self, msg): pass"#,
    ));
    let [(first, start), (second, woken), (_, ping), (_, late)] = turns(&trace)[..] else {
        panic!("{:?}", trace.calls)
    };
    assert_eq!(
        event_texts(start)[3..],
        [
            r#"11 SetTimer { name: "sleep", seconds: 1.0 }"#,
            "11 Suspend",
            "5 Suspend"
        ]
    );
    assert_eq!(
        (&*woken.function, woken.resumes, woken.at),
        ("on_start", Some(first), Time::from_secs(1))
    );
    assert_eq!(
        event_texts(woken)[..7],
        [
            "5 resume()",
            "11 resume(seconds=1)",
            "12 return 2",
            "5 1 < 2: true",
            "5 self.got = [True]",
            "13 enter()",
            r#"14 Send { to: Some("n2"), kind: "ping" }"#
        ]
    );
    assert!(woken.lines.iter().any(|place| place.line == 10));
    assert_eq!(
        &*ping.arguments,
        r#"msg=Message(type="ping", src="n2", n=1, msg_id=1)"#
    );
    assert_eq!(late.resumes, Some(second));
    assert_eq!(
        event_texts(late),
        [
            "7 resume()",
            "14 resume()",
            "8 catch Timeout: n2 did not reply to ping within 1.0 s"
        ]
    );
}

#[test]
fn the_function_api_has_its_own_names() {
    let code = "def on_start(node):\n node.state['a'] = node.disk['b'] = 1\ndef on_message(node, msg): pass";
    let trace = trace_without_failure(&request("lab workload=none", 1, code));
    let (_, start) = turns(&trace)[0];
    assert_eq!((&*start.function, &*start.arguments), ("on_start", ""));
    for name in [r#"node.state["a"]"#, r#"node.disk["b"]"#] {
        assert_eq!(variable(start, name).changed.place.unwrap().line, 2);
    }
}

#[test]
fn a_driver_is_split_wherever_time_passes() {
    for (system, file, callback) in [
        ("capstone", "07-capstone", Some("write_quorum")),
        ("datacenter", "21-five-workers", None),
    ] {
        let trace = trace_without_failure(&request(
            system,
            100,
            &lesson(&format!("{file}/solution.py")),
        ));
        let mut commands = Vec::new();
        for call in &trace.calls {
            for effect in &call.effects {
                let EffectKind::Command(text) = &effect.kind else {
                    panic!("{effect:?}")
                };
                commands.push((call.at, &**text));
            }
            if let Some(earlier) = call.resumes.map(|index| &trace.calls[index]) {
                assert_eq!(earlier.function, call.function);
                assert_eq!(
                    earlier.events.iter().flatten().last().unwrap().kind,
                    EventKind::Suspend
                );
            }
        }
        assert!(
            trace
                .tape
                .commands
                .iter()
                .map(|command| (command.at, &*command.text))
                .eq(commands)
        );
        assert!(
            trace.calls.iter().any(|call| call.resumes.is_some()),
            "{system}"
        );
        let first = trace
            .calls
            .iter()
            .find(|call| call.origin == Origin::Driver && call.resumes.is_none());
        assert_eq!(first.map(|call| &*call.function), callback);
    }
}

#[test]
fn a_batch_has_a_call_for_each_key() {
    let trace = trace_without_failure(&request(
        "sharding",
        1,
        "print('loaded')\ndef hash(key): return len(key)",
    ));
    let keys: usize = trace
        .tape
        .each
        .values()
        .map(|answers| answers.values.len())
        .sum();
    assert_eq!(
        trace
            .calls
            .iter()
            .filter(|call| call.origin == Origin::Batch)
            .count(),
        keys
    );
    assert_eq!(&*trace.calls[0].function, "<module>");
}

#[test]
fn a_protocol_is_traced_without_its_drawing() {
    let trace = trace_without_failure(&paxos(
        "import protocol\nclass Proposer(protocol.Proposer):\n def show(self):\n  print('drawn')",
    ));
    let turns = || {
        trace
            .calls
            .iter()
            .filter(|call| matches!(call.origin, Origin::Turn(_)))
    };
    assert_eq!(
        turns().count(),
        trace
            .tape
            .turns
            .keys()
            .filter(|turn| turn.node != u32::MAX)
            .count()
    );
    assert!(
        turns()
            .flat_map(|call| &*call.lines)
            .all(|place| place.file == File::Protocol)
    );
    assert!(turns().any(|call| !call.prints.is_empty() && !call.lines.is_empty()));
}
