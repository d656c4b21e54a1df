//! The debugger's traces.

mod bounds;
mod calls;
mod events;
mod failures;
mod state;
mod unchanged;

use std::fs;
use std::rc::Rc;

use faultline_run::{Engine as _, RecordingPane, RecordingRequest};
use faultline_script::trace::{Call, EventKind, Focus, Origin, RunTrace, Value};
use faultline_script::{Limits, Python};
use faultline_sim::Time;
use faultline_systems::code::{Program as _, Tape, TapePlayer};
use faultline_systems::{hosted, registry};

const SECOND: u64 = 1_000_000_000;

fn python() -> Python<'static> {
    Python {
        systems: registry(),
        name: "test.py",
        limits: Limits::default(),
        progress: &|_| {},
    }
}

fn lesson(file: &str) -> String {
    fs::read_to_string(format!(
        "{}/../../../lessons/{file}",
        env!("CARGO_MANIFEST_DIR")
    ))
    .unwrap()
}

/// `run` is a system's name and its parameters: `lab nodes=2`.
fn request(run: &str, seconds: u64, code: &str) -> RecordingRequest {
    let mut words = run.split(' ');
    let system = words.next().unwrap().into();
    let params = words.map(|word| word.split_once('=').unwrap());
    let params = params
        .map(|(name, value)| (name.into(), value.into()))
        .collect();
    let panes = vec![RecordingPane {
        params,
        commands: Vec::new(),
    }];
    RecordingRequest {
        system,
        code: code.into(),
        seed: 1,
        until: seconds * SECOND,
        panes,
        protocol: String::new(),
    }
}

/// A class with these methods on two nodes. Their text begins on line 2.
fn nodes(methods: &str) -> RecordingRequest {
    let code = format!("import heapq; from faultline import *\nclass Own(Node):{methods}\n");
    request("lab nodes=2 workload=none", 5, &code)
}

fn paxos(code: &str) -> RecordingRequest {
    let protocol = lesson("47-paxos/protocol.py");
    hosted::install(faultline_declarations::read("paxos", &protocol).unwrap());
    RecordingRequest {
        protocol,
        ..request("paxos", 5, code)
    }
}

/// Traces a run, and checks that it is the same as without tracing.
fn trace(request: &RecordingRequest) -> RunTrace {
    let trace = python().trace(request, 0, Focus::Call(0));
    let error = trace.failure.as_ref().map(|failure| &failure.error);
    let code = &request.code;
    let recorded = python().record(request);
    assert_eq!(error, recorded.as_ref().err(), "{code}");
    if let Ok(recorded) = recorded {
        let pane = &recorded.panes[0];
        assert_eq!(
            (trace.fingerprint, trace.steps),
            (pane.fingerprint, pane.steps),
            "{code}"
        );
        assert!(trace.tape == pane.tape, "{code}");
        let prints = trace.calls.iter().flat_map(|call| &call.prints);
        let printed: Vec<String> = prints
            .take(200)
            .map(|line| line.text.chars().take(500).collect())
            .collect();
        assert_eq!(printed, pane.printed, "{code}");
    }
    trace
}

fn trace_without_failure(request: &RecordingRequest) -> RunTrace {
    let trace = trace(request);
    assert!(
        trace.failure.is_none(),
        "{:?}",
        trace.failure.unwrap().error
    );
    trace
}

/// The fingerprint of a replay.
fn replay(request: &RecordingRequest, pane: usize, tape: &Tape, until: u64) -> u64 {
    let player = Rc::new(TapePlayer::new(Rc::new(tape.clone())));
    let mut lab = request
        .start(registry(), pane, Some(player.clone()))
        .unwrap();
    player.drive(&mut lab, Time(until));
    assert!(lab.seek(Time(until), u64::MAX).reached);
    lab.fingerprint()
}

/// The first node's turns, with their indices.
fn turns(trace: &RunTrace) -> Vec<(usize, &Call)> {
    let calls = trace.calls.iter().enumerate();
    calls
        .filter(|(_, call)| matches!(call.origin, Origin::Turn(turn) if turn.node == 0))
        .collect()
}

/// A call's events, apart from its lines.
fn event_texts(call: &Call) -> Vec<String> {
    let events = call.events.iter().flatten().filter_map(|event| {
        let text = match &event.kind {
            EventKind::Line => return None,
            EventKind::Enter { arguments, .. } => format!("enter({arguments})"),
            EventKind::Resume { locals, .. } => format!("resume({locals})"),
            EventKind::Condition { operands, holds } => format!("{operands}: {holds}"),
            EventKind::Assign { target, value } => format!("{target} = {value}"),
            EventKind::Unchanged { target, value } => format!("{target} is still {value}"),
            EventKind::Return(value) => format!("return {value}"),
            EventKind::Catch(error) => format!("catch {error}"),
            EventKind::Effect(index) => format!("{:?}", call.effects[*index].kind),
            EventKind::Print(index) => format!("print {}", call.prints[*index].text),
            other => format!("{other:?}"),
        };
        Some(format!("{} {text}", event.place.line))
    });
    events.collect()
}

fn variable<'a>(call: &'a Call, name: &str) -> &'a Rc<Value> {
    let state = call.state.as_ref().unwrap();
    let found = state
        .memory
        .iter()
        .chain(&*state.disk)
        .find(|(known, _)| &**known == name);
    &found.unwrap_or_else(|| panic!("no {name} in {state:?}")).1
}
