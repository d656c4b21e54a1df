//! Steps, votes and presenting, driven as the page drives them.

use faultline_course::walkthrough::{Arrival, Onward, Request, Screens, Walkthrough};
use faultline_course::{Course, Session};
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
    let (mut walk, mut session) = (Walkthrough::default(), bully(&course()));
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
    let (mut walk, mut session) = (Walkthrough::default(), bully(&course()));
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
    let (mut walk, mut session) = (Walkthrough::default(), bully(&course()));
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
