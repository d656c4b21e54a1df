//! Exercises: whose program the stage runs, its tests, and a grader's link.

use faultline_course::Run;
use faultline_course::suite::{Options, Testing};
use faultline_page::intent::{Intent, Tested};
use faultline_page::panel::Panel;
use faultline_page::playback::HasPlayback as _;
use faultline_page::{Control, Effect};
use faultline_storage::progress::Standing;
use faultline_view::display::{DisplayList, Size};
use faultline_view::mechanism;

use crate::support::{EXERCISE, Tab, assert_says, pinned};

const WRONG: &str = "def on_message(node, message):\n    node.reply(message, {'echo': 'wrong'})";

fn run(code: &str) -> Intent {
    Intent::Code(code.to_owned())
}

fn tested(tab: &Tab, passed: Option<&str>, summary: &str) -> Intent {
    Intent::Tested(Box::new(Tested {
        step: tab.session().step_index(),
        passed: passed.map(str::to_owned),
        summary: summary.to_owned(),
    }))
}

fn standing(tab: &Tab) -> Standing {
    tab.device.progress.borrow().of("31-echo").standing("empty")
}

#[test]
fn skipping_an_exercise_explains_why_the_stage_differs() {
    // The step before this lesson's exercise loads a program other than the starter.
    assert_says(
        Tab::open("#/31-echo?step=back").preface(),
        "follows an exercise",
    );
}

#[test]
fn an_examples_outcome_is_not_claimed_for_the_learners_program() {
    let mut tab = Tab::open("#/15-limiter");
    assert_says(tab.heading(), "lets every request pass");
    tab.send(run("def allow(client, now): return False")).rest();
    assert_says(tab.preface(), "runs your program");
    assert_says(tab.heading(), "Your program in the lesson");

    // The last step praises a solution, and this program has passed no test.
    let last = tab.state.lesson().steps.len() - 1;
    tab.send(Intent::Step(last)).rest();
    assert_says(tab.preface(), "follows an exercise");
    assert_says(tab.heading(), "Your program in the lesson");
}

#[test]
fn only_passing_the_tests_solves_it_and_the_learner_decides_when_to_go_on() {
    let mut tab = Tab::open(EXERCISE);
    assert!(tab.state.shows_workspace());
    assert!(tab.press("Enter").effects.contains(&Effect::RunEditor));
    let (step, own) = (tab.step(), format!("{}# mine", tab.session().solution()));
    tab.send(run(&own)).rest();
    tab.send(tested(&tab, None, "1 of 3 runs passed."));
    assert_eq!((tab.step(), standing(&tab)), (step, Standing::Open));
    assert_eq!(tab.narration().test_summary, Some("1 of 3 runs passed."));

    tab.send(tested(&tab, Some(&own), "All runs passed."))
        .rest();
    assert_eq!((tab.step(), standing(&tab)), (step, Standing::Solved));
    assert_eq!(tab.button(), "Continue");
    tab.press("Enter").rest();
    assert_eq!((tab.step(), tab.session().code()), (step + 1, &*own));
    assert_eq!(tab.preface(), "");
}

#[test]
fn a_viewed_solution_is_not_solving() {
    let mut tab = Tab::open(EXERCISE);
    let solution = tab.session().solution().to_owned();
    tab.send(Intent::Saw(solution.clone()));
    tab.send(tested(&tab, Some(&solution), "All runs passed."));
    assert_eq!(standing(&tab), Standing::Viewed);
}

#[test]
fn a_failed_test_names_the_stage_until_the_program_changes() {
    let mut tab = Tab::present(EXERCISE);
    tab.send(run(WRONG)).rest();
    let failure = Run {
        seed: 99,
        ..tab.session().run()
    };
    tab.effects.clear();
    let heading = "Three servers, seed 99";
    tab.send(Intent::Counterexample(
        Box::new(failure),
        heading.to_owned(),
        String::new(),
    ));
    assert_eq!(tab.rest().heading(), heading);
    assert_eq!(tab.focus(), Some(Control::Page));
    assert_eq!(tab.press("Home").rest().heading(), heading);
    assert_ne!(
        tab.send(run(&format!("{WRONG}\n# an idea")))
            .rest()
            .heading(),
        heading
    );
}

#[test]
fn a_graders_link_explains_its_failure_until_the_program_changes() {
    let link = pinned("d0ac6bed/test-link.txt");
    let mut tab = Tab::open(link.trim());
    assert_says(tab.heading(), ", seed ");
    assert_says(tab.preface(), "it has no field echo");
    tab.press("ArrowLeft");
    assert_says(tab.reload().preface(), "it has no field echo");

    tab.send(run(WRONG)).rest();
    assert!(!tab.preface().contains("no field echo") && !tab.address.contains("&test="));
}

#[test]
fn a_graders_link_whose_program_fails_keeps_its_address() {
    let link = pinned("d0ac6bed/test-link.txt");
    let mut tab = Tab::just_opened(link.trim());
    tab.wait(100).send(Intent::StandIn).rest();
    assert_says(tab.heading(), "the program has an error");
    assert!(tab.effects.contains(&Effect::WriteAddress(None)));
    assert_eq!(tab.address, link.trim());
}

#[test]
fn a_program_that_meets_a_steps_checks_does_not_take_the_step() {
    let mut tab = Tab::open("#/13-hash?step=letter");
    let step = tab.step();
    let next_example = tab.session().current_step().unwrap().action.code.clone();
    tab.send(run(&next_example)).rest();
    assert!(tab.session().step_holds());
    assert_eq!((tab.step(), tab.reload().step()), (step, step));
    assert_eq!(tab.go_on().step(), step + 1);
}

#[test]
fn a_program_in_place_of_the_built_in_hash_is_not_passed_off_as_the_lessons() {
    let mut tab = Tab::open("#/05-sharding");
    tab.rest();
    assert!(tab.state.narration().unwrap().preface.is_none());
    tab.send(run("def hash(key): return len(key)")).rest();
    assert_says(tab.heading(), "Your program");
    let preface = format!("{:?}", tab.state.narration().unwrap().preface);
    assert_says(preface, "The stage runs your program");
}

#[test]
fn an_error_leaves_the_layout_alone_until_the_reader_asks_to_see_it() {
    let mut tab = Tab::open("#/13-hash?step=letter");
    tab.send(run("def hash(key: retrun"))
        .send(Intent::ProgramFailed);
    assert!(!tab.state.shows_workspace() && tab.state.is_about_program_text());
    assert_eq!(tab.refusal(), "");

    for address in ["#/13-hash?step=letter", "#/47-paxos"] {
        let mut tab = Tab::open(address);
        tab.send(Intent::ProgramFailed).rest();
        assert!(!tab.state.shows_workspace() && tab.state.offers_program_error());
        tab.send(Intent::Show(Panel::Code));
        assert!(tab.state.shows_workspace() && tab.refusal().is_empty());
    }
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
    let testing = Testing::new(suite, tab.session().code(), &options).unwrap();
    let rows = testing.finish(&faultline_tapes::engine()).rows;
    let failure = rows.into_iter().find_map(|row| row.failure).unwrap();
    let (_, rest) = failure.found.split_once("never received ").unwrap();
    let lost = format!("Value {},", rest.split_once('.').unwrap().0);

    let address = failure.link.unwrap();
    let run = Box::new(Tab::open(&address).session().run());
    tab.send(Intent::Counterexample(
        run,
        "Loss".to_owned(),
        failure.found,
    ))
    .rest();
    let (playback, mut list) = (tab.state.playback(), DisplayList::new());
    mechanism::paint(
        &playback.view(0),
        Size::new(1278.0, 390.0),
        playback.focus(),
        &mut list,
    );
    assert_says(list.texts().concat(), &lost);
}
