//! Programs that drive a run: what they do is recorded, and plays like any run.

use std::cell::Cell;
use std::rc::Rc;

use faultline_lesson::Course;
use faultline_run::{Engine as _, ProgramError, Recorded, Run, TimedCommand};
use faultline_script::{Limits, Python};
use faultline_session::Session;
use faultline_sim::Time;
use faultline_systems::commands::Names;
use faultline_systems::registry;

const DRIVER: &str = "\
def main():
    for i in range(100):
        if not write(\"x\", i):
            print(\"no quorum for\", i)
            break
        print(\"read\", read(\"x\"))
    print(\"y is\", read(\"y\"))
";

/// A session in which `code` drives the quorum system, with commands at times in milliseconds.
fn session(code: &str, commands: &[(u64, &str)]) -> Session {
    let run = Run {
        params: vec![("scenario".into(), "none".into())],
        code: code.into(),
        commands: commands
            .iter()
            .map(|(millis, text)| TimedCommand::new(Time::from_millis(*millis).as_nanos(), *text))
            .collect(),
        at: Time::from_secs(10).as_nanos(),
        ..Run::of_system("quorum", 7)
    };
    Session::open(&Course::default(), run).unwrap()
}

fn record(session: &Session, limits: Limits) -> Result<Recorded, ProgramError> {
    let engine = Python {
        systems: registry(),
        name: "driver.star",
        limits,
        progress: &|_| {},
    };
    engine.record(&session.recording(session.end()).unwrap())
}

/// Records the session and plays it, and checks that every pane replays exactly.
fn record_and_play(session: &mut Session) {
    let recorded = record(session, Limits::default()).unwrap();
    let fingerprints: Vec<_> = recorded.panes.iter().map(|pane| pane.fingerprint).collect();
    session.play(recorded).unwrap();
    let at = session.now();
    assert!(session.seek(session.end(), u64::MAX).reached);
    assert_eq!(session.fingerprints(), fingerprints);
    assert!(session.seek(at, u64::MAX).reached);
}

#[test]
fn a_program_writes_reads_prints_and_branches() {
    let mut session = session(DRIVER, &[(200, "crash 1"), (400, "crash 2")]);
    record_and_play(&mut session);
    let printed = session.printed(0);
    assert_eq!(printed[..3], ["read 0", "read 1", "read 2"]);
    assert!(
        printed[printed.len() - 2].starts_with("no quorum for "),
        "{printed:?}"
    );
    assert_eq!(printed.last().unwrap(), "y is None");
    // The program's commands are on the timeline, separate from the user's.
    let issued = session.lab(0).program_commands();
    assert_eq!(issued[0].text, "write x=0");
    assert_eq!(issued[1].text, "read");
    assert_eq!(session.commands().len(), 2);
    assert!(
        session
            .lab(0)
            .commands()
            .iter()
            .all(|user| user.text.starts_with("crash"))
    );
    let id = issued[0].id;
    let mut lab = session.lab(0).clone();
    assert!(!lab.remove(id));
    assert!(lab.edit(id, Time::ZERO, "read").is_err());
}

#[test]
fn a_driven_run_can_be_rewound_forked_and_shared() {
    let mut session = session(DRIVER, &[(2_000, "crash 1")]);
    record_and_play(&mut session);
    let fingerprint_at = |session: &mut Session, millis| {
        assert!(session.seek(Time::from_millis(millis), u64::MAX).reached);
        session.fingerprint()
    };
    let first = [500, 3_000].map(|millis| fingerprint_at(&mut session, millis));
    let again = [3_000, 500].map(|millis| fingerprint_at(&mut session, millis));
    assert_eq!(first, [again[1], again[0]]);
    // A link holds only the program, and recording it again gives the same run.
    let mut opened = Session::open(&Course::default(), session.run()).unwrap();
    record_and_play(&mut opened);
    assert_eq!(fingerprint_at(&mut opened, 500), first[0]);
    // Taking a change back needs no new recording.
    let id = session.insert(Time::from_millis(500), "crash 3").unwrap();
    assert!(session.needs_recording());
    session.remove(id);
    assert!(!session.needs_recording());
    assert_eq!(fingerprint_at(&mut session, 3_000), first[1]);
    // A fork: each of the two runs has its own program.
    assert!(session.seek(Time::from_secs(1), u64::MAX).reached);
    session.fork(0).unwrap();
    session
        .insert_in(faultline_run::Panes::Only(1), Time::from_secs(1), "crash 2")
        .unwrap();
    record_and_play(&mut session);
    assert_eq!(session.pane_count(), 2);
    assert_ne!(session.printed(0), session.printed(1));
}

#[test]
fn top_level_code_drives_the_run_too() {
    let mut session = session("write(\"x\", \"a b\")\nprint(read(\"x\"))\n", &[]);
    record_and_play(&mut session);
    assert_eq!(session.printed(0), ["a b"]);
}

#[test]
fn a_driver_that_waits_for_a_node_that_is_down_goes_on_after_the_time_out() {
    let code = "def main():\n    print(write(\"x\", 1), read(\"x\"))\n";
    let mut session = session(code, &[(0, "crash client")]);
    record_and_play(&mut session);
    assert_eq!(session.printed(0), ["False None"]);
}

#[test]
fn a_driver_ends_at_its_limits() {
    let error_of = |code: &str, limits| record(&session(code, &[]), limits).unwrap_err();
    // The program never lets virtual time pass.
    let endless = "def main():\n    for i in range(10000000):\n        pass\n";
    let step_error = error_of(endless, Limits::default());
    assert_eq!(step_error.line, 2, "{step_error}");
    assert!(
        step_error.message.contains("too many steps"),
        "{step_error}"
    );
    // The program issues commands until the run is over or there are too many.
    let for_ever = "def main():\n    for i in range(10000000):\n        read(\"x\")\n";
    let recorded = record(&session(for_ever, &[]), Limits::default());
    match recorded {
        Ok(recorded) => assert!(recorded.panes[0].tape.commands.len() > 100),
        Err(error) => assert!(error.message.contains("5000 commands"), "{error}"),
    }
    // The wall-clock limit expires while the program waits.
    let clock_reads = Rc::new(Cell::new(0));
    let limits = Limits {
        clock: Some(Rc::new(move || {
            clock_reads.replace(clock_reads.get() + 1) > 3
        })),
        ..Limits::default()
    };
    let timeout_error = error_of(for_ever, limits);
    assert_eq!(timeout_error.line, 3, "{timeout_error}");
    // A built-in refuses an invalid argument.
    let argument_error = error_of("def main():\n    write(1, 2)\n", Limits::default());
    assert_eq!(
        argument_error.message,
        "ValueError: a key must be a string without =, not 1"
    );
}

#[test]
fn a_server_knows_the_line_that_created_it() {
    let code = "\
def team(size):
    return [Worker(db) for i in range(size)]

db = Database()
workers = team(2) + [
    Worker(db),
]
Simulation(LoadBalancer(workers)).run()
";
    let run = Run {
        code: code.into(),
        at: Time::from_secs(1).as_nanos(),
        ..Run::of_system("datacenter", 7)
    };
    let mut session = Session::open(&Course::default(), run).unwrap();
    record_and_play(&mut session);
    let lab = session.lab(0);
    let lines = ["DB1", "W1", "W2", "W3", "LB1", "users", "W4"].map(|name| lab.line_of(name));
    let [database, team, more, balancer] = [4, 2, 6, 8].map(Some);
    assert_eq!(lines, [database, team, team, more, balancer, None, None]);
}

#[test]
fn the_error_for_a_rule_without_parameters_names_the_one_it_needs() {
    let error_of = |rule: &str| {
        let code = format!("b = LoadBalancer(Worker(Database()))\n{rule}\nb.set_hash(rule)\n");
        let run = Run {
            code,
            ..Run::of_system("datacenter", 7)
        };
        let session = Session::open(&Course::default(), run).unwrap();
        record(&session, Limits::default()).unwrap_err().message
    };
    assert_eq!(
        error_of("def rule(): return 1"),
        "ValueError: this function must take one argument, as in def rule(user):"
    );
    let within = "def one(): return 1\ndef rule(user): return one(user)";
    assert_eq!(
        error_of(within),
        "TypeError: one() takes 0 positional arguments but 1 was given"
    );
}

/// The sender, kind and source line of every message sent in a run's first second.
fn message_lines(system: &str, code: &str) -> Vec<(String, String, Option<u32>)> {
    let run = Run {
        code: code.into(),
        at: Time::from_secs(1).as_nanos(),
        ..Run::of_system(system, 7)
    };
    let mut session = Session::open(&Course::default(), run).unwrap();
    record_and_play(&mut session);
    let lab = session.lab(0);
    let names = session.lab(0).node_names();
    let ids = lab.entries(0, usize::MAX);
    let ids = ids.filter_map(|entry| entry.kind.message_id());
    let mut lines: Vec<_> = ids
        .map(|id| lab.message(&Names(&names).message(id)).unwrap())
        .map(|sent| (sent.from.to_string(), sent.kind.to_string(), sent.line))
        .collect();
    lines.sort();
    lines.dedup();
    lines
}

#[test]
fn a_message_knows_the_line_that_sent_it() {
    let node = "\
from faultline import Node

class Echo(Node):
    def on_start(self):
        self.broadcast('hello')

    def on_hello(self, msg):
        self.send(msg.src, 'welcome')

    def on_message(self, msg):
        if msg.type == 'echo':
            self.reply(msg, echo=msg.echo)
";
    let client = "\
def main():
    put('A', 'x', 'one', 1)
    get('B', 'x')
";
    let lines = [
        message_lines("lab", node),
        message_lines("capstone", client),
    ]
    .concat();
    for (from, kind, line) in [
        ("n1", "hello", Some(5)),
        ("n2", "welcome", Some(8)),
        ("n1", "echo_ok", Some(12)),
        ("c1", "echo", None),
        ("client", "Put", Some(2)),
        ("client", "Get", Some(3)),
        ("client", "Ping", None),
        ("A", "Stored", None),
    ] {
        let found = lines.iter().filter(|sent| sent.0 == from && sent.1 == kind);
        let found: Vec<_> = found.map(|sent| sent.2).collect();
        assert_eq!(found, [line], "{kind} from {from}");
    }
}
