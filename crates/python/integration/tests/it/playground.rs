//! Every playground's scenarios run as they are written, and its toolbar names what exists.

use faultline_compiler::screens;
use faultline_lesson::Course;
use faultline_run::Run;
use faultline_session::{Session, playground};
use faultline_sim::{Span, Time};
use faultline_systems::{Standing, SystemInfo, registry};

use crate::claims::check::Checked;
use crate::claims::draw::{assert_true_claims, opened};
use crate::engine::try_record;
use crate::lessons::{course, settle};
use crate::settings;

#[test]
fn every_scenario_runs_legibly_and_without_a_refused_command() {
    let mut illegible = Vec::new();
    for system in course().systems() {
        let scenarios = system.playground.scenarios;
        assert!(
            scenarios.len() >= 3,
            "{} has too few scenarios",
            system.name
        );
        for (index, scenario) in faultline_testing::sample(1, scenarios.iter().enumerate()) {
            let name = format!("{}: {}", system.name, scenario.title);
            let run = playground::run_of(system, scenario);
            let mut session = Session::open(&Course::default(), run).expect(&name);
            assert_eq!(playground::scenario_of(&session), Some(index), "{name}");
            settle(&mut session);
            let last = session
                .commands()
                .last()
                .map_or(Time::ZERO, |command| command.at);
            session.seek(last + Span::from_secs(1), u64::MAX);
            let refused: Vec<_> = session
                .commands()
                .into_iter()
                .filter_map(|command| command.refused)
                .collect();
            assert_eq!(refused, Vec::<String>::new(), "{name}");
            session.seek(session.now() + Span::from_millis(1_370), u64::MAX);
            for (_, event) in playground::latest_events(&session, 20) {
                if !is_sentence(&event) {
                    illegible.push(format!("{name}: {event:?} is not a sentence"));
                }
            }
            let found = screens::faults(&session).into_iter();
            illegible.extend(found.map(|problem| format!("{name}: {problem}")));
        }
    }
    assert!(illegible.is_empty(), "{}", illegible.join("\n"));
}

fn is_sentence(event: &str) -> bool {
    event.ends_with('.') && !event.starts_with(char::is_lowercase) && !event.contains(['{', '['])
}

#[test]
fn a_log_line_is_not_a_sentence() {
    for line in [
        "bad started",
        "client: I am healthy!",
        "Node 1: {\"status\":1}.",
    ] {
        assert!(!is_sentence(line), "{line}");
    }
}

#[test]
fn faults_are_marked_on_charts_for_as_long_as_they_last() {
    let mut session = Session::open(&Course::default(), Run::of_system("bully", 1)).unwrap();
    for (second, command) in [
        (1, "crash 1"),
        (1, "crash 2"),
        (2, "restart 1"),
        (3, "restart 2"),
        (4, "partition 1"),
    ] {
        session.insert(Time::from_secs(second), command).unwrap();
    }
    let mut marks_at = |millis| {
        session.seek(Time::from_millis(millis), u64::MAX);
        let mut sentences = session.view(0).stage.charts()[0].describe();
        sentences.retain(|sentence| sentence.contains(" from ") && !sentence.contains(':'));
        sentences
    };
    let all = [
        "2 nodes down from 1 s to 2 s.",
        "Node 2 down from 2 s to 3 s.",
        "Partition from 4 s to 5 s.",
    ];
    assert_eq!(marks_at(5_000), all);
    assert_eq!(marks_at(1_500), ["2 nodes down from 1 s to 1.5 s."]);
}

#[test]
fn every_toolbar_has_real_parameters_and_commands() {
    for system in registry() {
        for name in system.playground.params {
            let is_known = system.params.iter().any(|spec| spec.name == *name);
            assert!(is_known, "{} has no parameter {name}", system.name);
        }
        let actions = system.playground.actions;
        for (index, (label, _)) in actions.iter().enumerate() {
            // A button may undo the one before it, as Restart does Crash.
            let works = |first: usize| refusals(system, &actions[first..=index]).is_empty();
            assert!(works(index) || works(0), "{}: {label}", system.name);
        }
    }
}

/// Presses buttons one after the other as the playground opens.
fn refusals(system: &SystemInfo, actions: &[(&str, &str)]) -> Vec<String> {
    let mut session = Session::open(&Course::default(), playground::opening(system)).unwrap();
    let mut at = Time::from_secs(1);
    for (label, command) in actions {
        at += Span::from_millis(500);
        session.insert(at, command).expect(label);
    }
    settle(&mut session);
    session.seek(at, u64::MAX);
    session
        .commands()
        .into_iter()
        .filter_map(|command| command.refused)
        .collect()
}

#[test]
fn events_report_commands_and_name_messages_by_their_kind() {
    let raft = registry()
        .iter()
        .find(|system| system.name == "raft")
        .unwrap();
    let mut session = Session::open(&Course::default(), playground::opening(raft)).unwrap();
    let at = Time::from_secs(3);
    session.insert(at, "write hello").unwrap();
    session.seek(at, u64::MAX);
    let events = playground::latest_events(&session, 1);
    assert_eq!(
        events,
        [(at, "The client takes a user's request: “hello”.".to_owned())]
    );

    let lab = session.lab(0);
    let mut sent = (0..20).filter_map(|number| lab.message(&format!("client.{number}")));
    let message = sent.find(|message| message.sent == at).unwrap();
    let then = at + Span::from_millis(1);
    session
        .insert(then, &format!("drop {}", message.id))
        .unwrap();
    session.seek(then, u64::MAX);
    let dropped = format!(
        "The {} message from the client to node {} is dropped.",
        message.kind, message.to
    );
    assert_eq!(playground::latest_events(&session, 1), [(then, dropped)]);
}

#[test]
fn the_playgrounds_with_a_program_are_legible_at_every_main_setting() {
    let systems = registry().iter();
    for system in systems.filter(|system| settings::needs_program(system)) {
        settings::assert_legible(system, settle);
    }
}

/// Runs a session's program, unless that refuses the settings.
fn record(session: &mut Session) {
    if let Some(Ok(recorded)) = session.wanted_recording().as_ref().map(try_record) {
        session.play(recorded).unwrap();
    }
}

#[test]
fn the_playgrounds_with_a_program_claim_only_what_their_runs_measure() {
    let systems = course().systems().into_iter();
    let systems = systems.filter(|system| settings::needs_program(system));
    for system in faultline_testing::sample(5, systems) {
        assert_true_claims(system, faultline_testing::seeds(1, 6), record);
    }
}

fn swim() -> &'static SystemInfo {
    let mut systems = course().systems().into_iter();
    systems.find(|system| system.name == "swim").unwrap()
}

/// Most draws bring no verdict, so one is too few to exercise the oracle.
#[test]
fn swim_claims_only_the_verdicts_that_its_nodes_reach() {
    assert_true_claims(swim(), faultline_testing::seeds(3, 12), record);
}

#[test]
fn a_protocols_nodes_are_legible_in_a_ring_and_in_rows() {
    for nodes in ["7", "12", "13", "32"] {
        let mut session = Session::open(&Course::default(), playground::opening(swim())).unwrap();
        session.set("nodes", nodes).unwrap();
        let moment = Time::from_millis(5_170);
        let request = session.recording(moment).unwrap();
        session.play(try_record(&request).unwrap()).unwrap();
        session.seek(moment, u64::MAX);
        assert_eq!(session.now(), moment);
        assert_eq!(screens::faults(&session), [""; 0], "{nodes} nodes");
    }
}

#[test]
fn a_protocols_wrong_metric_or_headline_is_contradicted_by_its_events() {
    let systems = course().systems();
    let outbox = systems.iter().find(|system| system.name == "outbox");
    let before = playground::opening(outbox.unwrap());
    let after = Run {
        seed: before.seed + 1,
        ..before.clone()
    };
    let [before, after] = [before, after].map(|run| opened(run, record));
    let mut checked = Checked::of([&before, &after]);
    assert_eq!(checked.faults(), [""; 0]);
    for name in ["orders_shipped", "overpaid"] {
        let wrong = checked.value_of(name) + 1.0;
        checked.assert_rejects(name, wrong, "", "but the trace gives");
    }
    checked.assert_rejects("headline.figure", "$21", "$21", "but the trace gives");
}

#[test]
fn a_change_that_only_violates_a_property_has_made_a_difference() {
    let systems = course().systems();
    let system = systems.iter().find(|system| system.name == "vector-clocks");
    let [before, mut after] =
        [(); 2].map(|()| opened(playground::opening(system.unwrap()), record));
    after.set("clock", "lamport").unwrap();
    record(&mut after);
    let sentence = Checked::of([&before, &after]).summary.sentence;
    assert!(sentence.violation.is_some(), "{sentence}");
    assert!(!sentence.result.contains("no difference"), "{sentence}");
}

#[test]
fn nothing_is_ticked_until_some_work_has_been_done() {
    let systems = course().systems();
    let leases = systems.iter().find(|system| system.name == "leases");
    let statuses = |params: &[(&str, &str)]| -> Vec<Standing> {
        let run = playground::opening(leases.unwrap());
        let mut session = Session::open(&Course::default(), run).unwrap();
        for (name, value) in params {
            session.set(name, value).unwrap();
        }
        settle(&mut session);
        session.seek(Time::from_secs(20), u64::MAX);
        let items = session.lab(0).checklist().into_iter();
        let items = items.filter(|item| item.report.kind != "sometimes");
        items.map(|item| item.standing).collect()
    };
    // Every lease expires before its job is done, so the file is never written.
    let idle = statuses(&[("lease", "1s"), ("work", "5s")]);
    assert!(idle.contains(&Standing::Pending), "{idle:?}");
    assert!(idle.iter().all(|state| state.sign() != "✓"), "{idle:?}");
    let working = statuses(&[]);
    assert!(
        working.iter().all(|state| state.sign() == "✓"),
        "{working:?}"
    );
}
