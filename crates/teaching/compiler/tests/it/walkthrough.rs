//! Steps, votes and presenting, driven as the page drives them.

use faultline_lesson::Course;
use faultline_session::Session;
use faultline_session::reader::walkthrough::{Arrival, Onward, Request, Screens, Walkthrough};
use faultline_sim::Time;

use crate::lessons::course;

/// A lesson whose first two steps ask a question each.
fn bully(course: &Course) -> Session {
    let opening = course.lesson("09-bully").unwrap().opening.clone();
    Session::open(course, opening).unwrap()
}

fn take_and_skip(walk: &mut Walkthrough, session: &mut Session) -> Arrival {
    let span = session.take_step().unwrap();
    let until = walk.play(session, span);
    assert_eq!(walk.onward(session), Onward::Skip(until));
    assert_eq!(walk.arrive(session), Arrival::Waiting);
    session.seek(until, u64::MAX);
    walk.arrive(session)
}

#[test]
fn a_question_is_answered_before_its_step_plays() {
    let mut walk = Walkthrough::default();
    let mut session = bully(&course());
    assert_eq!(walk.onward(&session), Onward::Ask);
    walk.answer(&session, 2);
    assert_eq!(walk.onward(&session), Onward::Take);
    assert_eq!(take_and_skip(&mut walk, &mut session), Arrival::Done);
    assert_eq!((session.step_index(), walk.guess("silence")), (1, Some(2)));
    assert!(walk.shows_answer(&session));

    session.go_to_step(0).unwrap();
    walk.go_back();
    assert_eq!(walk.arrive(&mut session), Arrival::Waiting);
    walk.begin_again();
    assert_eq!(walk.onward(&session), Onward::Ask);
}

#[test]
fn a_changed_run_offers_the_way_back_and_never_advances() {
    let mut walk = Walkthrough::default();
    let mut session = bully(&course());
    walk.answer(&session, 0);
    session.seek(Time::from_secs(2), u64::MAX);
    assert!(
        !walk.is_off_script(&session),
        "moving in time changes nothing"
    );
    session.insert(Time::from_secs(12), "heal").unwrap();
    session.seek(Time::from_secs(20), u64::MAX);
    assert!(session.step_holds());
    assert_eq!(walk.arrive(&mut session), Arrival::Waiting);
    assert_eq!(walk.onward(&session), Onward::Return);
    session.go_to_step(0).unwrap();
    assert_eq!(walk.onward(&session), Onward::Take);

    session.set("nodes", "4").unwrap();
    assert!(walk.is_off_script(&session));
    session.undo();
    session.set_seed(99).unwrap();
    assert!(walk.is_off_script(&session));
}

#[test]
fn a_class_votes_and_sees_the_bars_with_the_question() {
    let mut walk = Walkthrough::default();
    let mut session = bully(&course());
    walk.answer(&session, 1);
    walk.presenting = true;
    assert!(walk.awaits_answer(&session), "the rehearsal does not count");
    assert!(walk.begin_vote(&session) && !walk.begin_vote(&session));
    for (choice, hands) in [(0, 1), (0, 1), (1, -1), (9, 1)] {
        walk.count(&session, choice, hands);
    }
    assert_eq!(walk.shown_vote(&session).unwrap().1, None);
    assert_eq!(take_and_skip(&mut walk, &mut session), Arrival::Done);

    let (vote, right) = walk.shown_vote(&session).unwrap();
    let hands: Vec<u32> = vote.choices.iter().map(|choice| choice.1).collect();
    assert_eq!((hands, right), (vec![2, 0, 0], Some(0)));
    assert_eq!(walk.narrated_step(&session), 0);
    assert!(walk.count(&session, 0, 1).is_none(), "the vote is over");
    assert_eq!(walk.onward(&session), Onward::CloseVote);
    walk.close_vote();
    assert_eq!(walk.narrated_step(&session), 1);
}

#[test]
fn a_speakers_window_keeps_the_presentation_when_full_screen_ends() {
    let screens = |is_full_screen, has_speaker| Screens {
        is_full_screen,
        has_speaker,
    };
    for (screens, request, expected) in [
        (screens(true, false), Request::Toggle, false),
        (screens(false, false), Request::ScreenChanged, false),
        (screens(false, false), Request::Escape, false),
        (screens(false, true), Request::ScreenChanged, true),
        (screens(false, true), Request::Escape, true),
        (screens(false, true), Request::Toggle, true),
        (screens(true, true), Request::Toggle, false),
    ] {
        let after = screens.is_presenting_after(request, true);
        assert_eq!(after, expected, "{request:?} with {screens:?}");
    }
    assert!(Screens::default().is_presenting_after(Request::Toggle, false));
}

/// A lesson at its exercise, with the index of that step.
fn exercise(course: &Course) -> (Session, usize) {
    let lesson = course.lesson("31-echo").unwrap();
    let index = lesson.steps.iter().position(|step| step.by_code).unwrap();
    (Session::open(course, lesson.moment(index)).unwrap(), index)
}

#[test]
fn only_passed_tests_complete_an_exercise_and_the_reader_chooses_when_to_leave() {
    let mut walk = Walkthrough::default();
    let (mut session, index) = exercise(&course());
    let id = session.current_step().unwrap().id.clone();
    let span = session.take_step().unwrap();
    session.seek(walk.play(&session, span), u64::MAX);
    assert_eq!(walk.arrive(&mut session), Arrival::Failed);
    walk.leave_exercise(&mut session).unwrap();
    assert!(session.step_index() == index && !session.is_done(&id));

    walk.tested(&mut session, Some("# mine".to_owned()));
    assert_eq!(walk.arrive(&mut session), Arrival::Waiting);
    assert!(session.step_index() == index && session.is_done(&id));
    walk.tested(&mut session, None);
    assert_eq!(walk.onward(&session), Onward::Take);

    walk.tested(&mut session, Some("# mine".to_owned()));
    assert_eq!(walk.onward(&session), Onward::Continue);
    walk.leave_exercise(&mut session).unwrap();
    assert_eq!(
        (session.step_index(), session.code()),
        (index + 1, "# mine")
    );
}

#[test]
fn a_demonstrated_solution_completes_neither_the_exercise_nor_the_lesson() {
    let mut walk = Walkthrough::default();
    let (mut session, index) = exercise(&course());
    let steps = session.lesson().unwrap().steps.clone();
    walk.demonstrate(&session);
    assert_eq!(walk.arrive(&mut session), Arrival::Done);
    while session.step_index() + 1 < steps.len() {
        session.finish_step();
    }
    assert!(!session.is_done(&steps[index].id));
    assert!(!session.is_done(&steps.last().unwrap().id));
}

#[test]
fn a_saved_vote_resumes_at_its_question_and_with_its_bars() {
    let mut walk = Walkthrough::default();
    let mut session = bully(&course());
    walk.begin_vote(&session);
    walk.count(&session, 1, 120);
    let saved = walk.saved_vote(&session).unwrap();
    let resumed = |session: &Session, saved: &str| {
        let mut walk = Walkthrough::default();
        walk.resume_vote(session, saved)?;
        let (vote, right) = walk.shown_vote(session)?;
        Some((vote.choices[1].1, right.is_some()))
    };
    assert_eq!(resumed(&session, &saved), Some((120, false)));
    assert_eq!(resumed(&session, &saved.replace("120", "x")), None);
    session.finish_step();
    assert_eq!(resumed(&session, &saved), Some((120, true)));
    session.finish_step();
    assert_eq!(resumed(&session, &saved), None);
}

#[test]
fn an_edited_protocol_leaves_the_script_and_stays_out_of_the_exercise() {
    let course = course();
    let lesson = course.lesson("42-clock-skew").unwrap();
    let exercise = lesson.steps.iter().position(|step| step.by_code).unwrap();
    let walk = Walkthrough::default();
    let edited = format!("{}# Edited.\n", lesson.protocol());
    let mut session = Session::open(&course, lesson.opening.clone()).unwrap();
    assert!(!walk.is_off_script(&session));
    session.set_code(&edited).unwrap();
    assert_eq!(walk.onward(&session), Onward::Return);

    // The same holds after a reload.
    for mut session in [Session::open(&course, session.run()).unwrap(), session] {
        session.go_to_step(exercise).unwrap();
        assert_eq!(session.code(), lesson.code.as_ref().unwrap().starter);
        session.run_step("import protocol\n").unwrap();
        session.go_to_step(0).unwrap();
        assert_eq!(session.code(), lesson.protocol());
        session.set_code(&edited).unwrap();
        session.go_to_step(exercise).unwrap();
        assert_eq!(session.code(), "import protocol\n");
    }
}

#[test]
fn a_search_restores_the_workload_that_the_steps_silence() {
    let course = course();
    let opening = course.lesson("48-isolation").unwrap().opening.clone();
    let session = Session::open(&course, opening).unwrap();
    let searched = session.undisturbed(0).panes.swap_remove(0);
    assert_eq!(searched.params, [("level".to_owned(), "rc".to_owned())]);
}
