//! The worksheet that the page prints for a class.

use faultline_session::reader::handout::worksheet;
use faultline_view::svg::escaped;

use crate::support::{BULLY, COURSE, Tab, assert_says};

#[test]
fn goals_have_their_titles_and_a_question_says_when_the_picture_is_of_another_run() {
    const WARNING: &str = "not the run in the picture";
    let tab = Tab::just_opened(BULLY);
    let lesson = tab.state.lesson();
    let goals = &lesson.goal_ids;
    let sheet = worksheet(lesson, tab.session(), "", goals);
    let section = |id: &str| {
        let index = lesson.steps.iter().position(|step| step.id == id).unwrap();
        let (_, rest) = sheet
            .split_once(&format!("<h2>Step {}.", index + 1))
            .unwrap();
        let (text, _) = rest.split_once("</section>").unwrap();
        assert_says(text, &escaped(&lesson.steps[index].event));
        text
    };
    assert_says(section("two-leaders"), "Solve this goal");
    assert_says(section("mended"), WARNING);
    assert!(!section("silence").contains(WARNING));
}

/// The worksheet of a lesson, printed at one of its addresses.
fn printed_at(address: &str) -> String {
    let tab = Tab::open(address);
    let lesson = tab.state.lesson();
    worksheet(lesson, tab.session(), "", &lesson.goal_ids)
}

#[test]
fn the_picture_is_the_one_that_the_first_step_shows() {
    const CLUSTER: &str = "<title>The cluster</title>";
    for (address, shown, later) in [
        ("#/04-rate-limiting", "Greedy user", "Token bucket</text>"),
        ("#/10-breaker", "Server", "With a circuit breaker</text>"),
    ] {
        let sheet = printed_at(address);
        let (front, _) = sheet.split_once("</header>").unwrap();
        assert_says(front, CLUSTER);
        assert_says(front, &format!("{shown}</text>"));
        assert!(!front.contains(later), "{address}");
    }
    let results = printed_at("#/05-sharding");
    assert!(results.contains("<svg") && !results.contains(CLUSTER));
    assert!(!printed_at("#/10-breaker?step=outage").contains("<svg"));
}

#[test]
fn a_step_whose_heading_is_withheld_is_named_by_its_task() {
    let tab = Tab::just_opened(BULLY);
    let mut all = String::new();
    for lesson in &COURSE.lessons {
        let sheet = worksheet(lesson, tab.session(), "", &lesson.goal_ids);
        for number in 1..=lesson.steps.len() {
            let bare = format!("<h2>Step {number}.</h2>");
            assert!(!sheet.contains(&bare), "{}: {bare}", lesson.slug);
        }
        all += &sheet;
    }
    assert_says(&all, ". Make a prediction.</h2>");
    assert_says(&all, ". Write a program.</h2>");
}
