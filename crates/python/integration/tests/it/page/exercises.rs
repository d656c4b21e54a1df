//! Exercises: whose program the stage runs, its tests, and a grader's link.

use faultline_page::Effect;
use faultline_page::intent::{Intent, Tested};
use faultline_page::panel::Panel;
use faultline_saved_work::progress::Standing;

use crate::support::{EXERCISE, Tab, assert_says, pinned};

const WRONG: &str = "def on_message(node, message):\n    node.reply(message, {'echo': 'wrong'})";

fn run(code: &str) -> Intent {
    Intent::Code(code.to_owned())
}

fn test_result(tab: &Tab, passed: Option<&str>, summary: &str) -> Intent {
    Intent::Tested(Box::new(Tested {
        step: tab.session().step_index(),
        passed: passed.map(str::to_owned),
        summary: summary.to_owned(),
    }))
}

fn exercise_status(tab: &Tab) -> Standing {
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
fn only_passing_the_tests_solves_an_exercise_and_the_learner_decides_when_to_go_on() {
    let mut tab = Tab::open(EXERCISE);
    assert!(tab.state.shows_workspace());
    assert!(tab.press("Enter").effects.contains(&Effect::RunEditor));
    let step = tab.step();
    let learners_code = format!("{}# mine", tab.session().solution());
    tab.send(run(&learners_code)).rest();
    tab.send(test_result(&tab, None, "1 of 3 runs passed."));
    assert_eq!((tab.step(), exercise_status(&tab)), (step, Standing::Open));
    assert_eq!(tab.narration().test_summary, Some("1 of 3 runs passed."));

    tab.send(test_result(&tab, Some(&learners_code), "All runs passed."))
        .rest();
    assert_eq!(
        (tab.step(), exercise_status(&tab)),
        (step, Standing::Solved)
    );
    assert_eq!(tab.button(), "Continue");
    tab.press("Enter").rest();
    assert_eq!(
        (tab.step(), tab.session().code()),
        (step + 1, &*learners_code)
    );
    assert_eq!(tab.preface(), "");
}

#[test]
fn a_viewed_solution_is_not_solving() {
    let mut tab = Tab::open(EXERCISE);
    let solution = tab.session().solution().to_owned();
    tab.send(Intent::Saw(solution.clone()));
    tab.send(test_result(&tab, Some(&solution), "All runs passed."));
    assert_eq!(exercise_status(&tab), Standing::Viewed);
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
    assert!(!tab.preface().contains("no field echo"));
    assert!(!tab.reload().preface().contains("no field echo"));
}

#[test]
fn a_graders_link_whose_program_fails_keeps_its_address() {
    let link = pinned("d0ac6bed/test-link.txt");
    let mut tab = Tab::just_opened(link.trim());
    tab.wait(100).send(Intent::LinkedProgramReplaced).rest();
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
