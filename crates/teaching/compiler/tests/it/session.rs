//! Sessions: panes advance in lock-step, changes can be undone, and a link reopens a run at the
//! same event.

use faultline_compiler::compile;
use faultline_lesson::{Check, Comparison};
use faultline_run::{Action, MAX_COMMANDS, Pane, Panes, Run, RunError, TimedCommand};
use faultline_session::{MAX_END, SearchGoal, SearchResult, Session};
use faultline_sim::{Span, Time};
use faultline_testing::seeds;

use crate::fuzz::Random;
use crate::tiny;
use crate::tiny::{commands, course, open, pairs, tiny};

/// A session of the sharding system without a lesson.
fn bare() -> Session {
    open(Run::of_system("sharding", 3))
}

fn refusal(run: Run) -> String {
    Session::open(&course(), run)
        .err()
        .expect("it is refused")
        .to_string()
}

/// All of a session's observable state.
fn state(session: &Session) -> (Time, u64, Vec<u64>, Option<Time>) {
    (
        session.now(),
        session.events(),
        session.fingerprints(),
        session.next_time(),
    )
}

#[test]
fn a_lesson_opens_with_its_own_parameters_and_panes() {
    let session = tiny();
    assert_eq!(session.pane_count(), 2);
    assert_eq!((session.pane_id(0), session.pane_id(1)), ("left", "right"));
    assert_eq!(session.now(), Time::from_millis(100));
    assert_eq!(session.end(), Time::from_secs(10));
    assert_eq!(session.lab(0).values().choice("strategy"), "modulo");
    assert_eq!(session.lab(1).values().choice("strategy"), "ring");
    assert_eq!(session.lab(1).values().int("keys"), 100);
    assert_eq!(session.seed(), 7);
    let opening = course().lessons[0].opening.clone();
    assert_eq!(session.run().panes.len(), opening.panes.len());
    assert_eq!(open(session.run()).fingerprints(), session.fingerprints());
}

#[test]
fn a_panes_settings_override_the_runs() {
    let pane = |id: &str, set| Pane {
        id: id.into(),
        set: pairs(set),
        ..Pane::default()
    };
    let session = open(Run {
        params: pairs(&[
            ("strategy", "jump"),
            ("keys", "50"),
            ("virtual_nodes", "100"),
        ]),
        panes: vec![
            pane("a", &[("strategy", "modulo"), ("keys", "50")]),
            pane("b", &[]),
        ],
        ..Run::of_system("sharding", 1)
    });
    assert_eq!(session.lab(0).values().choice("strategy"), "modulo");
    assert_eq!(session.lab(1).values().choice("strategy"), "jump");
    assert_eq!(session.lab(0).values().int("keys"), 50);
    // Values that equal the system's defaults, or those of all panes, are not kept.
    let run = session.run();
    assert_eq!(run.params, pairs(&[("strategy", "jump"), ("keys", "50")]));
    assert_eq!(run.panes[0].set, pairs(&[("strategy", "modulo")]));
}

#[test]
fn what_cannot_be_opened_says_why() {
    let of = |system: &str| Run::of_system(system, 1);
    let check = |run: Run, expected: &str| {
        let message = refusal(run);
        assert!(
            message.contains(expected),
            "{message:?} does not say {expected:?}"
        );
        assert!(!message.contains('\n'), "{message:?}");
    };
    check(of("nope"), "there is no system \"nope\"; allowed: service");
    check(
        Run {
            params: pairs(&[("keys", "x")]),
            ..of("sharding")
        },
        "a whole number from 1 to",
    );
    check(
        Run {
            params: pairs(&[("k", "1")]),
            ..of("sharding")
        },
        "'k' is not a parameter",
    );
    check(
        Run {
            code: "x".into(),
            ..of("bully")
        },
        "bully does not accept a program",
    );
    check(
        Run {
            commands: commands(&[(5, "crash A"), (9, "explode")]),
            ..of("sharding")
        },
        "at 0.009us: 'explode'",
    );
    check(
        Run {
            commands: commands(&[(1_000, "crash Q")]),
            ..course().lessons[0].opening.clone()
        },
        "at 1us, in left: ",
    );
    check(
        Run {
            commands: vec![TimedCommand::new(0, "heal"); MAX_COMMANDS + 1],
            ..of("sharding")
        },
        "1000",
    );
    let wrong = Pane {
        id: "a".into(),
        set: pairs(&[("keys", "-1")]),
        ..Pane::default()
    };
    check(
        Run {
            panes: vec![wrong],
            ..of("sharding")
        },
        "keys: '-1'",
    );
}

#[test]
fn stepping_goes_through_every_event_of_every_pane_and_back() {
    let mut session = tiny();
    session
        .insert(Time::from_millis(150), "add D")
        .expect("allowed");
    session
        .insert(Time::from_millis(150), "lookup x")
        .expect("allowed");
    let mut states = vec![state(&session)];
    for _ in 0..400 {
        assert!(session.step());
        states.push(state(&session));
    }
    assert!(
        states.windows(2).all(|pair| pair[0].0 <= pair[1].0),
        "time goes forward"
    );
    let same_instant_count = states
        .windows(2)
        .filter(|pair| pair[0].0 == pair[1].0)
        .count();
    assert!(
        same_instant_count > 0,
        "no two events of one instant: the test does not reach that case"
    );
    for before in states.iter().rev().skip(1) {
        assert!(session.step_back());
        assert_eq!(state(&session), *before);
    }
    while session.step_back() {}
    assert_eq!(session.now(), Time::ZERO);
    session.seek(states.last().expect("a trail").0, u64::MAX);
    session.seek(Time::from_millis(100), u64::MAX);
    assert_eq!(state(&session), states[0]);
}

#[test]
fn a_link_made_between_two_events_of_an_instant_opens_there() {
    let mut session = tiny();
    session
        .insert(Time::from_millis(150), "add D")
        .expect("allowed");
    let mut same_instant_count = 0;
    for _ in 0..300 {
        assert!(session.step());
        let run = session.run();
        same_instant_count += u32::from(run.steps > 0);
        let link = run.to_link().expect("it fits");
        let again = open(Run::from_link(&link).expect("our own link"));
        assert_eq!(state(&again), state(&session));
        assert_eq!(again.run(), run);
        // The page asks for the cursor's own time again and again; that must not move it.
        let before = state(&session);
        session.seek(session.now(), u64::MAX);
        assert_eq!(state(&session), before);
    }
    assert!(
        same_instant_count > 0,
        "no instant with several events: the test does not reach that case"
    );
}

#[test]
fn an_incremental_seek_reaches_the_same_state() {
    let mut direct = tiny();
    direct
        .insert(Time::from_millis(200), "add D")
        .expect("allowed");
    let mut sliced = open(direct.run());
    let to = Time::from_secs(1);
    assert!(direct.seek(to, u64::MAX).reached);
    let mut calls = 1;
    while !sliced.seek(to, 10).reached {
        assert!(!sliced.is_settled());
        calls += 1;
    }
    assert!(calls > 5 && sliced.is_settled());
    assert_eq!(state(&sliced), state(&direct));
}

#[test]
fn a_command_that_one_pane_refuses_is_placed_in_none() {
    let mut session = tiny();
    session
        .insert(Time::from_millis(50), "add D")
        .expect("allowed");
    let before = (state(&session), session.run());
    let error = session
        .insert(Time::from_millis(60), "crash Z")
        .expect_err("there is no Z");
    assert!(matches!(&error, RunError::Command { pane: Some(pane), .. } if pane == "left"));
    let id = session.commands()[0].id;
    session
        .edit(id, Time::from_millis(70), "crash Z")
        .expect_err("there is no Z");
    session
        .edit(99, Time::ZERO, "heal")
        .expect_err("there is no 99");
    session.set("keys", "none").expect_err("not a number");
    let far = Time::from_nanos(u64::MAX);
    session
        .insert(far, "heal")
        .expect_err("beyond the limit of links");
    let long = "x".repeat(2_000);
    session
        .insert(Time::ZERO, &long)
        .expect_err("longer than commands may be");
    assert_eq!((state(&session), session.run()), before);
    let labs = [session.lab(0), session.lab(1)];
    assert!(labs.iter().all(|lab| lab.commands().len() == 1));
}

#[test]
fn an_action_is_done_whole_or_not_at_all_and_undone_as_one() {
    let mut session = tiny();
    let before = (state(&session), session.run());
    let action = |commands: &[&str]| Action {
        label: "Try".into(),
        set: pairs(&[("keys", "200")]),
        commands: commands.iter().map(|text| (*text).to_owned()).collect(),
        play: "2s".into(),
        ..Action::default()
    };
    session
        .act_in(Panes::All, &action(&["add D", "crash Z"]))
        .expect_err("there is no Z");
    assert_eq!((state(&session), session.run()), before);
    assert!(!session.can_undo());

    let play = session
        .act_in(Panes::All, &action(&["add D", "crash D"]))
        .expect("allowed");
    assert_eq!(play, Span::from_secs(2));
    let after = session.run();
    assert_eq!(after.commands.len(), 2);
    assert!(session.undo() && !session.can_undo());
    assert_eq!((state(&session), session.run()), before);
    assert!(session.redo() && !session.can_redo());
    assert_eq!(session.run(), after);
}

#[test]
fn an_action_can_begin_where_there_is_something_to_see() {
    let mut session = tiny();
    let action = |command: &str| Action {
        label: "Try".into(),
        set: pairs(&[("keys", "200")]),
        from: "300ms".into(),
        commands: vec![command.into()],
        play: "1s".into(),
        ..Action::default()
    };
    let before = (state(&session), session.run());
    session
        .act_in(Panes::All, &action("crash Z"))
        .expect_err("there is no Z");
    assert_eq!((state(&session), session.run()), before);
    session
        .act_in(Panes::All, &action("add D"))
        .expect("allowed");
    assert_eq!(session.now(), Time::from_millis(300));
    assert_eq!(session.commands()[0].at, Time::from_millis(300));
}

#[test]
fn commands_keep_their_ids_and_say_when_they_did_nothing() {
    let mut session = tiny();
    let crash = session
        .insert(Time::from_millis(20), "kill A")
        .expect("allowed");
    let again = session
        .insert(Time::from_millis(30), "crash A")
        .expect("allowed");
    let texts = |session: &Session| -> Vec<(u64, String, bool)> {
        let commands = session.commands().into_iter();
        commands
            .map(|c| (c.id, c.text, c.refused.is_some()))
            .collect()
    };
    assert_eq!(
        texts(&session),
        [
            (crash, "crash A".into(), false),
            (again, "crash A".into(), true)
        ]
    );
    session.set("keys", "300").expect("allowed");
    session
        .edit(crash, Time::from_millis(40), "crash B")
        .expect("allowed");
    assert_eq!(
        texts(&session),
        [
            (again, "crash A".into(), false),
            (crash, "crash B".into(), false)
        ]
    );
    assert!(session.remove(again) && !session.remove(again));
    assert_eq!(texts(&session), [(crash, "crash B".into(), false)]);
}

#[test]
fn a_command_that_one_pane_takes_has_done_something() {
    let mut session = tiny();
    session.fork(0).expect("allowed");
    session.seek(Time::from_millis(200), u64::MAX);
    session
        .insert_in(Panes::Only(0), Time::from_millis(120), "crash A")
        .expect("allowed");
    let late = Time::from_millis(130);
    session.insert(late, "crash A").expect("allowed");
    let refused = |session: &Session| {
        let mut commands = session.commands().into_iter();
        let last = commands.rfind(|command| command.at == late);
        last.and_then(|command| command.refused)
    };
    assert_eq!(refused(&session), None, "the second pane had an A to crash");
    session
        .insert_in(Panes::Only(1), Time::from_millis(125), "crash A")
        .expect("allowed");
    assert!(refused(&session).is_some(), "A was down in both");
}

#[test]
fn commands_that_need_each_other_open_in_any_order_and_leave_together() {
    let mut session = tiny();
    let add = session
        .insert(Time::from_secs(2), "add D")
        .expect("allowed");
    session
        .insert(Time::from_secs(1), "add E")
        .expect("D makes E possible");
    session.insert(Time::from_secs(1), "heal").expect("allowed");
    session
        .insert(Time::from_secs(1), "crash E")
        .expect("allowed");
    let run = session.run();
    let texts = |run: &Run| {
        run.commands
            .iter()
            .map(|command| command.text.clone())
            .collect::<Vec<_>>()
    };
    assert_eq!(texts(&run), ["add E", "heal", "crash E", "add D"]);
    assert_eq!(open(run.clone()).run(), run);
    session
        .edit(add, Time::ZERO, "heal")
        .expect_err("E needs D");
    assert_eq!(session.run(), run);
    assert!(session.remove(add));
    assert_eq!(texts(&session.run()), ["heal"]);
    assert!(session.undo());
    assert_eq!(session.run(), run);
}

#[test]
fn a_command_on_a_node_that_one_pane_lacks_is_for_the_other() {
    let mut files = tiny::files();
    let toml = files
        .get_mut("01-tiny/lesson.toml")
        .expect("the tiny lesson");
    *toml = toml.replace("strategy = \"modulo\"", "strategy = \"modulo\", nodes = 5");
    let course = compile(&files).expect("no faults");
    let mut session = Session::open(&course, course.lessons[0].opening.clone()).expect("it opens");
    let at = Time::from_millis(200);
    let crash = session.insert(at, "crash E").expect("the left pane has E");
    assert_eq!(session.panes_of(crash), Some(Panes::All));
    let left = session.id_in_pane(crash, 0);
    assert!(left.is_some() && session.id_in_pane(crash, 1).is_none());
    let refused = session.insert(at, "crash Q").expect_err("nobody has Q");
    assert!(refused.to_string().contains("'Q'"), "{refused}");

    // Once the right pane gets an E, the crash is for it too.
    session
        .insert(Time::from_millis(300), "add D")
        .expect("it joins on the right");
    session
        .insert(Time::from_millis(400), "add E")
        .expect("it joins on the right");
    let again = Session::open(&course, session.run()).expect("it opens again");
    let commands = again.commands();
    let crash = commands.iter().find(|command| command.text == "crash E");
    let crash = crash.expect("it is still there").id;
    assert!(again.id_in_pane(crash, 1).is_some());
    assert!(session.remove(crash));
}

#[test]
fn a_comparison_has_two_panes_and_can_be_ended() {
    let mut session = bare();
    assert_eq!(
        (session.pane_count(), session.fingerprint()),
        (1, session.lab(0).fingerprint())
    );
    session
        .compare(&pairs(&[("strategy", "modulo")]))
        .expect("allowed");
    session.seek(Time::from_secs(5), u64::MAX);
    let moved = |session: &Session, pane: usize| {
        let metrics = session.lab(pane).metrics();
        let (_, moved) = metrics
            .iter()
            .find(|(name, _)| &**name == "keys_moved")
            .expect("there");
        format!("{moved:?}")
    };
    assert_eq!(session.pane_count(), 2);
    assert_ne!(moved(&session, 0), moved(&session, 1));
    assert_ne!(session.fingerprint(), session.lab(0).fingerprint());
    let again = open(session.run());
    assert_eq!(again.fingerprint(), session.fingerprint());
    session.keep(0).expect("allowed");
    assert_eq!(session.pane_count(), 1);
}

/// Does what the current step's button does, and plays that.
fn take_step_and_play(session: &mut Session) {
    let span = session.take_step().expect("allowed");
    session.seek(session.now() + span, u64::MAX);
}

#[test]
fn each_step_starts_from_its_authored_run() {
    let mut session = tiny();
    assert_eq!(session.step_index(), 0);
    assert!(!session.step_holds(), "it asks for nothing");
    take_step_and_play(&mut session);
    assert!(session.finish_step() && session.is_done("ask"));
    let checks = session.check_status();
    let holds: Vec<bool> = checks.iter().map(|check| check.holds).collect();
    assert_eq!(holds, [false, false, true]);
    assert_eq!(checks[1].found, None, "there is no node D yet");
    let moment = (session.fingerprints(), session.now());

    // The learner's changes do not affect the next step.
    session.insert(session.now(), "crash A").expect("allowed");
    session.seek(Time::from_secs(9), u64::MAX);
    take_step_and_play(&mut session);
    assert!(session.step_holds());
    assert_eq!(session.commands().len(), 2, "the crash was put aside");
    assert!(session.finish_step());
    assert_eq!(session.run().step, "more");

    session.go_to_step(1).expect("it was there");
    assert_eq!((session.fingerprints(), session.now()), moment);
    session.go_to_step(2).expect("it was there");
    take_step_and_play(&mut session);
    assert!(session.step_holds() && session.finish_step());
    assert_eq!(session.current_step().expect("a step").id, "end");
    assert!(session.is_done("end") && !session.finish_step());
    session.begin_again().expect("the opening opens");
    assert!(session.step_index() == 0 && !session.is_done("ask"));
    assert_eq!(session.fingerprints(), tiny().fingerprints());
}

#[test]
fn undo_brings_back_the_step_too() {
    let mut session = tiny();
    session
        .insert(Time::from_millis(50), "crash A")
        .expect("allowed");
    let before = session.run();
    take_step_and_play(&mut session);
    session.finish_step();
    assert!(session.undo());
    assert_eq!(session.run(), before);
    assert!(session.redo());
    assert_eq!(session.step_index(), 1);
}

/// Makes random edits, and checks after each that the session's run reopens to the same state.
#[test]
fn the_run_reproduces_the_session_after_any_edits() {
    for seed in seeds(20, 100) {
        let random = &mut Random::new(seed);
        let mut session = if seed % 2 == 0 { tiny() } else { bare() };
        let mut undone = 0;
        for _ in 0..random.below(14) {
            random_edit(&mut session, random, &mut undone);
            let run = session.run();
            let again = open(run.clone());
            assert_eq!(again.run(), run);
            assert_eq!(state(&again), state(&session), "after {run:?}");
            check_pane_timelines(&session);
        }
        // Undoing everything restores the opening, and leaves the cursor in place.
        while session.undo() {}
        assert!(session.run().commands.is_empty());
    }
}

/// Checks that each pane's timeline matches the session's list of commands.
fn check_pane_timelines(session: &Session) {
    for pane in 0..session.pane_count() {
        let listed = session.commands().into_iter();
        let listed = listed.filter(|command| session.id_in_pane(command.id, pane).is_some());
        let on_timeline = session.lab(pane).commands().into_iter();
        assert_eq!(
            on_timeline.map(|c| (c.at, c.text)).collect::<Vec<_>>(),
            listed.map(|c| (c.at, c.text)).collect::<Vec<_>>()
        );
    }
}

fn random_edit(session: &mut Session, random: &mut Random, undone: &mut u32) {
    // Use few distinct times, so that commands often share one.
    let at = Time::from_millis(random.next() % 30 * 100);
    let texts = [
        "add",
        "add D",
        "add E",
        "crash D",
        "crash E",
        "remove B",
        "crash A",
        "restart A",
        "crash C",
        "lookup x",
        "heal",
        "loss 20",
        "slow B 4",
        "partition A|B,C",
        "latency 1-90ms",
        "pause B",
        "resume B",
        "nonsense",
    ];
    let ids: Vec<u64> = session
        .commands()
        .iter()
        .map(|command| command.id)
        .collect();
    let text = match random.below(8) {
        0 => format!(
            "lookup {}",
            random.text(&['a', 'é', ' ', '"', '\u{7f}'], 90)
        ),
        _ => (*random.pick(&texts)).to_owned(),
    };
    let panes = *random.pick(&[Panes::All, Panes::Only(0), Panes::Only(1)]);
    // Refusals are normal; only the state after them matters.
    match random.below(16) {
        0..=1 => drop(session.insert(at, &text)),
        2..=3 => drop(session.insert_in(panes, at, &text)),
        4 if !ids.is_empty() => drop(session.edit(*random.pick(&ids), at, &text)),
        5 if !ids.is_empty() => assert!(session.remove(*random.pick(&ids))),
        11 if !ids.is_empty() => {
            drop(session.edit_in(panes, *random.pick(&ids), at, &text));
        }
        12 if !ids.is_empty() => drop(session.remove_in(panes, *random.pick(&ids))),
        13 => drop(session.fork(random.below(2))),
        14 => drop(session.keep(random.below(2))),
        15 => {
            let keys = (random.below(90) + 1).to_string();
            drop(session.set_in(panes, &[("keys".to_owned(), keys)]));
        }
        6 => {
            let keys = (random.below(90) + 1).to_string();
            let strategy = random.pick(&["ring", "jump", "rendezvous"]).to_string();
            let params = [("keys".to_owned(), keys), ("strategy".to_owned(), strategy)];
            drop(session.set_in(Panes::All, &params));
        }
        7 => *undone += u32::from(session.undo()),
        8 => drop(session.redo()),
        9 => {
            for _ in 0..random.below(20) {
                let moved = if random.below(2) == 0 {
                    session.step()
                } else {
                    session.step_back()
                };
                if !moved {
                    break;
                }
            }
        }
        10 => drop(session.set_seed(random.next() % 5)),
        _ => drop(session.seek(at, u64::MAX)),
    }
}

/// The comparison above is sensitive: a run without one of its commands has another fingerprint.
#[test]
fn a_changed_run_has_another_fingerprint() {
    let mut session = tiny();
    session
        .insert(Time::from_millis(150), "crash A")
        .expect("allowed");
    session.seek(Time::from_secs(1), u64::MAX);
    let run = session.run();
    let without = Run {
        commands: Vec::new(),
        ..run.clone()
    };
    let reseeded = Run {
        seed: run.seed + 1,
        ..run.clone()
    };
    let later = Run {
        commands: commands(&[(150_000_001, "crash A")]),
        ..run.clone()
    };
    for other in [without, reseeded, later] {
        assert_ne!(open(other).fingerprint(), session.fingerprint());
    }
    assert_eq!(open(run).fingerprint(), session.fingerprint());
}

/// Runs a search to its end, a few events at a time.
fn search(session: &mut Session, goal: SearchGoal) -> SearchResult {
    let mut search = session.search_for(goal);
    for _ in 0..100_000 {
        match session.search(&mut search, 7) {
            SearchResult::Going => {}
            end => return end,
        }
    }
    panic!("the search never ends");
}

fn above(metric: &str, value: &str) -> SearchGoal {
    SearchGoal::Check(Check {
        pane: "right".into(),
        metric: metric.into(),
        is: Comparison::Above,
        value: value.into(),
        says: String::new(),
    })
}

#[test]
fn a_search_stops_at_the_first_event_after_which_it_holds() {
    let mut session = tiny();
    session.insert(Time::from_millis(200), "add D").unwrap();
    let SearchResult::Found(found) = search(&mut session, above("keys_moved", "5")) else {
        panic!("not found");
    };
    assert_eq!(found, "6");
    let after = state(&session);
    assert!(session.step_back());
    let before = search(&mut session, above("keys_moved", "5"));
    assert_eq!(
        before,
        SearchResult::Found("6".into()),
        "the event before is too early"
    );
    assert_eq!(state(&session), after);
    assert_eq!(
        search(&mut session, above("keys_moved", "5")),
        SearchResult::Found("The condition already holds".into())
    );
    // A search for a condition that never holds stops at the end of the timeline.
    let SearchResult::Ended(Some(last)) = search(&mut session, above("keys_moved", "1000")) else {
        panic!("found");
    };
    assert!(last.to_string().parse::<f64>().unwrap() > 5.0);
    assert_eq!(session.now(), session.end());
    let SearchResult::Ended(None) = search(&mut session, above("nothing", "0")) else {
        panic!("found");
    };
}

#[test]
fn notable_events_are_found_forward_and_back() {
    let mut session = tiny();
    session.insert(Time::from_millis(200), "add D").unwrap();
    session.insert(Time::from_secs(2), "crash B").unwrap();
    // Node A is up, so this command is only refused.
    session.insert(Time::from_secs(3), "restart A").unwrap();
    session.seek(Time::ZERO, u64::MAX);
    let mut stops = vec![(Time::ZERO, session.fingerprint())];
    while let SearchResult::Found(_) = search(&mut session, SearchGoal::Notable) {
        stops.push((session.now(), session.fingerprint()));
    }
    for at in [
        Time::from_millis(200),
        Time::from_secs(2),
        Time::from_secs(3),
    ] {
        assert!(stops.iter().any(|stop| stop.0 == at), "{at} in {stops:?}");
    }
    assert!(stops.windows(2).all(|two| two[0].0 < two[1].0), "{stops:?}");
    assert_eq!(session.now(), session.end());
    for stop in stops.iter().rev() {
        assert!(session.back_to_notable().is_some());
        assert_eq!((session.now(), session.fingerprint()), *stop);
    }
    assert_eq!(session.back_to_notable(), None);
}

#[test]
fn a_timeline_goes_on_beyond_its_end_but_not_for_ever() {
    let mut session = tiny();
    let duration = session.duration();
    assert!(session.extend());
    assert_eq!(session.end(), Time::ZERO + duration + duration);
    while session.extend() {}
    assert_eq!(session.end(), MAX_END);
    // Seeking or placing a command beyond the lesson's end extends the timeline.
    let mut session = tiny();
    session.insert(Time::from_secs(77), "add D").unwrap();
    assert_eq!(session.end(), Time::from_secs(77));
    session.seek(Time::from_secs(99), u64::MAX);
    session.seek(Time::ZERO, u64::MAX);
    assert_eq!(session.end(), Time::from_secs(99));
}

#[test]
fn going_to_a_run_restores_its_exact_moment() {
    let mut session = tiny();
    session.insert(Time::from_millis(150), "add D").unwrap();
    session.seek(Time::from_millis(300), u64::MAX);
    session.step();
    let run = session.run();
    let before = state(&session);
    session.set("keys", "70").unwrap();
    session.insert(Time::from_millis(400), "crash B").unwrap();
    session.seek(Time::from_secs(5), u64::MAX);
    session.go_to(&run).unwrap();
    assert_eq!((session.run(), state(&session)), (run, before));
    assert!(session.undo());
    assert_eq!(session.commands().len(), 2);
}
