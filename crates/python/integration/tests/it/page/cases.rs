//! A test's case on the stage, a run that raises an exception, and the debugger's control of the
//! cursor.

use faultline_lesson::suite::{Options, Verdict};
use faultline_lesson::test_runner::Testing;
use faultline_page::intent::{Intent, Selected, Tested};
use faultline_page::playback::HasPlayback as _;
use faultline_page::program::case::{CaseResult, Evidence, TestCase};
use faultline_page::{Control, Effect, Message};
use faultline_run::Run;
use faultline_sim::Time;
use faultline_tapes::engine;
use faultline_view::arrangement::Shown;
use faultline_view::display::{DisplayList, Size};
use faultline_view::{Selection, mechanism};

use crate::support::{EXERCISE, Tab, assert_says};

const WRONG: &str = "def on_message(node, message):\n    node.reply(message, {'echo': 'wrong'})";
const FAILS_AT: Time = Time::from_secs(7);

fn result(code: &str, verdict: Verdict, evidence: Option<Evidence>) -> CaseResult {
    CaseResult {
        code: code.to_owned(),
        verdict,
        expected: "The text comes back.".to_owned(),
        found: "n1 answered wrongly.".to_owned(),
        evidence,
    }
}

fn show(tab: &mut Tab, run: Run, evidence: Evidence) {
    let case = TestCase {
        has_passed_all: false,
        scenario: "Three servers".to_owned(),
        title: "Three servers, run 2".to_owned(),
        result: Some(result(&run.code, Verdict::Failed, Some(evidence))),
    };
    tab.effects.clear();
    tab.send(Intent::Counterexample(Box::new(run), Box::new(case)))
        .rest();
}

/// Stages a case that fails after the lesson's own run has ended.
fn with_case(mut tab: Tab) -> Tab {
    tab.send(Intent::Code(WRONG.to_owned())).rest();
    let run = Run {
        seed: 99,
        ..tab.session().run()
    };
    let evidence = Evidence {
        at: FAILS_AT.as_nanos(),
        until: Time::from_secs(9).as_nanos(),
        view: Some(Shown::Mechanism),
        ..Evidence::default()
    };
    show(&mut tab, run, evidence);
    tab
}

#[test]
fn show_me_opens_the_debugger_at_the_moment_and_in_the_view_of_the_evidence() {
    let mut tab = with_case(Tab::present(EXERCISE));
    assert_eq!(tab.heading(), "Failed: Three servers, run 2");
    assert_eq!(tab.session().now(), FAILS_AT);
    assert_eq!(
        tab.state.stage_view().shown(tab.state.playback()),
        Shown::Mechanism
    );
    assert!(
        tab.effects
            .iter()
            .any(|effect| matches!(effect, Effect::Debug(_)))
    );
    assert_eq!(tab.focus(), Some(Control::Page));

    tab.send(Intent::Seek(0))
        .rest()
        .send(Intent::ShowEvidence)
        .rest();
    assert_eq!(tab.session().now(), FAILS_AT);
}

#[test]
fn a_case_outlasts_edits_and_reloads_until_the_learner_leaves_it() {
    let mut tab = with_case(Tab::open(EXERCISE));
    let edited = format!("{WRONG}\n    print('here')");
    tab.send(Intent::Code(edited.clone())).rest();
    assert_eq!((tab.session().seed(), tab.session().now()), (99, FAILS_AT));
    assert_eq!(tab.session().end(), Time::from_secs(9));
    assert!(tab.state.test_case().unwrap().needs_judging());

    let judged = |code| Intent::CaseJudged(Box::new(result(code, Verdict::Passed, None)));
    assert_says(tab.send(judged(WRONG)).heading(), "Checking");
    assert_says(
        tab.send(judged(&edited)).rest().heading(),
        "This case now passes",
    );
    assert_says(tab.state.test_case().unwrap().finding(), "only one case");
    assert_eq!(tab.button(), "Run tests");
    assert_eq!(tab.reload().heading(), "Checking: Three servers, seed 99");

    let tested = Tested {
        step: tab.session().step_index(),
        passed: Some(edited.clone()),
        summary: String::new(),
    };
    tab.send(Intent::Tested(Box::new(tested)));
    assert_says(
        tab.state.test_case().unwrap().finding(),
        "other tests pass too",
    );

    tab.send(Intent::LeaveCase).rest();
    assert!(tab.state.test_case().is_none() && !tab.address.contains("&test="));
    assert_eq!((tab.session().seed(), tab.session().code()), (1, &*edited));
    assert_eq!(tab.session().end(), Time::from_secs(5));
}

#[test]
fn a_run_with_another_fault_is_not_passed_off_as_the_case() {
    let mut tab = with_case(Tab::open(EXERCISE));
    tab.send(Intent::Inject("crash n1".to_owned())).rest();
    assert!(tab.state.test_case().is_none());
    assert_says(tab.press("z").rest().heading(), "Failed");
}

#[test]
fn another_step_does_not_inherit_the_length_of_a_case() {
    let mut tab = with_case(Tab::open(EXERCISE));
    assert_eq!(
        tab.send(Intent::Step(0)).rest().session().end(),
        Time::from_secs(5)
    );
}

#[test]
fn a_case_that_cannot_start_is_taken_back_whole() {
    let mut tab = Tab::open(EXERCISE);
    tab.state.playback_mut().change(|session| {
        session.set_code("1 / 0").unwrap();
        session.keep_until(FAILS_AT);
        session.seek_when_recorded(FAILS_AT);
        assert!(session.take_back());
        assert_eq!(
            session.wanted_recording(),
            None,
            "its result would replace the error"
        );
    });
}

#[test]
fn a_run_that_raises_ends_at_the_exception_until_it_is_fixed() {
    let mut tab = Tab::open(EXERCISE);
    let raises = format!("{WRONG}\n    assert node.now_ms < 2000");
    tab.send(Intent::Code(raises));
    let request = tab.session().wanted_recording().unwrap();
    let recorded = engine().record_until_error(&request).unwrap();
    let failure = Time::from_nanos(recorded.until);
    assert!((2.0..3.0).contains(&failure.as_secs_f64()));
    let playback = tab.state.playback_mut();
    playback
        .change(|session| session.play_until_failure(recorded))
        .unwrap();
    tab.send(Message::Changed).rest();
    assert_says(tab.heading(), "ends at an error");
    assert_eq!(tab.button(), "Run tests");
    for key in ["ArrowRight", "x", "End", "n"] {
        assert_eq!(tab.press(key).rest().session().now(), failure, "{key}");
    }
    assert_eq!(tab.press("Home").rest().session().end(), failure);

    tab.send(Intent::Code(WRONG.to_owned())).rest();
    assert_eq!(tab.session().end(), Time::from_secs(5));
}

#[test]
fn the_cursor_goes_to_a_calls_own_event_and_takes_no_step_of_the_lesson() {
    let mut tab = Tab::open("#/28-ball?step=debug");
    let step = tab.step();
    let trace = tab.session().lab(0).trace(1, 100);
    let delivery = trace
        .iter()
        .find(|entry| entry.kind == "delivered")
        .unwrap();
    let node = Selected {
        pane: 0,
        what: Selection::Node("n2".into()),
    };
    tab.send(Intent::ShowCall {
        node: node.clone(),
        at: delivery.at.as_nanos(),
        entry: Some(delivery.id),
    })
    .rest();
    assert_eq!((tab.session().now(), tab.step()), (delivery.at, step));
    assert_eq!(tab.state.selection().selected(), &node);
}

#[test]
fn a_failed_broadcast_test_highlights_the_value_that_was_lost() {
    let mut tab = Tab::open("#/34-cut-cable?step=joined");
    let options = Options {
        only: "loss".into(),
        fail_fast: true,
        ..Options::default()
    };
    let suite = tab.state.lesson().suites[0].clone();
    let mut testing = Testing::new(suite, tab.session().code(), &options).unwrap();
    let failure = testing.decide(&engine()).rows.remove(0).failure.unwrap();
    let (_, rest) = failure.found.split_once("never received ").unwrap();
    let lost = format!("Value {},", rest.split_once('.').unwrap().0);

    let found = failure.evidence.unwrap();
    let evidence = Evidence {
        at: found.at,
        marks: found.marks,
        ..Evidence::default()
    };
    let run = Tab::open(&failure.link.unwrap()).session().run();
    show(&mut tab, run, evidence);
    let playback = tab.state.playback();
    let mut list = DisplayList::new();
    let size = Size::new(1278.0, 390.0);
    mechanism::paint(&playback.view(0), size, playback.focus(), &mut list);
    assert_says(list.texts().concat(), &lost);
}
