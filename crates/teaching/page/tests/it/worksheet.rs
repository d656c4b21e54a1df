//! The worksheet that the page prints for a class.

use faultline_session::reader::handout::worksheet;
use faultline_view::svg::escaped;

use crate::support::{BULLY, Tab, assert_says};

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
