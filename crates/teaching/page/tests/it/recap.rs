//! The page at the end of a lesson, its takeaways, and a recap that gives no optional step away.

use std::rc::Rc;

use faultline_lesson::{Block, Inline, plain};
use faultline_page::keys::Press;
use faultline_page::opening::Opening;
use faultline_page::recap::{adds_to, points, takeaways, terms};
use faultline_page::state::Modal;
use faultline_page::{Control, Effect, Message};

use crate::support::{COURSE, Tab, assert_says, opening};

#[test]
fn the_main_parts_recap_omits_exactly_the_text_after_each_marker() {
    let text = |blocks: &[Block]| Vec::from_iter(blocks.iter().map(Block::plain)).join("\n");
    for lesson in COURSE
        .lessons
        .iter()
        .filter(|lesson| lesson.main_part.is_some())
    {
        let slug = &lesson.slug;
        assert_eq!(points(lesson, None), lesson.remember, "{slug}");
        let full_recap = text(&lesson.remember);
        let expected: Vec<_> = full_recap
            .lines()
            .filter_map(|line| line.split("Going deeper:").next())
            .filter(|line| !line.is_empty())
            .collect();
        let first = text(&points(lesson, lesson.main_part));
        assert_eq!(first, expected.join("\n"), "{slug}");
    }
}

#[test]
fn the_main_parts_recap_omits_terms_of_the_optional_steps() {
    let lesson = COURSE.lesson("10-breaker").unwrap();
    let has = |part, name: &str| terms(lesson, part).iter().any(|term| term.name == name);
    let main_part = lesson.main_part;
    assert!(has(main_part, "circuit breaker"));
    assert!(!has(main_part, "load shedding"));
    assert!(has(None, "load shedding"));
}

#[test]
fn the_speaker_reads_the_same_recap_as_the_room() {
    for (step, is_last) in [("availability-curve", false), ("forward", true)] {
        let mut tab = Tab::present(&format!("#/06-quorums?step={step}"));
        let notes = tab
            .press("PageDown")
            .rest()
            .press("End")
            .state
            .cue(true)
            .now;
        assert_says(&notes.say, "Larger quorums cost");
        assert_eq!(notes.say.contains("lost its disk"), is_last, "{step}");
    }
}

#[test]
fn every_lesson_has_three_takeaways_in_whole_sentences_from_its_main_part() {
    for lesson in &COURSE.lessons {
        let recap = points(lesson, lesson.main_part);
        let recap = Vec::from_iter(recap.iter().map(Block::plain)).join("\n");
        let takeaways = takeaways(lesson);
        assert_eq!(takeaways.len(), 3, "{}", lesson.slug);
        // Anything longer pushes Next off a phone's first screen.
        let length: usize = takeaways
            .iter()
            .map(|text| plain(text).chars().count())
            .sum();
        assert!(length <= 520, "{}: {length}", lesson.slug);
        for text in takeaways.iter().map(|text| plain(text)) {
            assert_says(&recap, &text);
            assert!(
                text.trim_end().ends_with(['.', '?', '\u{201d}']),
                "{}: {text}",
                lesson.slug
            );
        }
    }
}

#[test]
fn a_recap_without_bullet_points_has_takeaways_too() {
    let paragraph = |words: &str| Block::Paragraph(vec![Inline::Text(words.to_owned())]);
    let opening = "Time out, e.g. after 0.5 s. Then send the request again.";
    let long = format!("{opening} {}", "And wait a little longer, ".repeat(5));
    let mut lesson = COURSE.lesson("01-nodes").unwrap().clone();
    for (recap, expected, has_more) in [
        (vec![], vec![], false),
        (vec![paragraph(opening)], vec![opening], false),
        (vec![paragraph(&long)], vec![opening], true),
        (vec![paragraph("Go."); 4], vec!["Go."; 3], true),
    ] {
        lesson.remember = recap;
        let found = takeaways(&lesson);
        assert_eq!(
            Vec::from_iter(found.iter().map(|text| plain(text))),
            expected
        );
        assert_eq!(adds_to(&found, &lesson.remember), has_more);
    }
}

#[test]
fn the_end_page_stays_beneath_the_help_and_a_backup() {
    let mut tab = Tab::open("#/09-bully?step=same-silence");
    tab.press("Enter");
    for open in [
        Message::Press(Press::Help),
        Message::ShowModal(Some(Modal::Backup)),
    ] {
        assert!(tab.send(open).state.shows_end_page());
        assert_ne!(tab.state.panels().modal(), Some(Modal::Recap));
        assert!(tab.send(Message::ShowModal(None)).state.shows_end_page());
        assert_eq!(tab.state.panels().modal(), Some(Modal::Recap));
    }
}

#[test]
fn the_end_page_leads_back_to_the_last_step() {
    let mut tab = Tab::open("#/09-bully?step=same-silence");
    let step = tab.step();
    let moment = tab.moment();
    for press in [Press::Backward, Press::Close] {
        assert!(tab.press("Enter").state.shows_end_page());
        assert!(
            tab.send(Message::Press(Press::Theme))
                .state
                .shows_end_page()
        );
        assert!(!tab.send(Message::Press(press)).state.shows_end_page());
        assert_eq!(tab.focus(), Some(Control::MainButton));
        assert_eq!((tab.step(), tab.moment()), (step, moment));
    }
    tab.press("Enter").send(Message::Press(Press::Again));
    assert!(!tab.state.shows_end_page() && tab.step() == 1);
}

fn reloaded_on_end_page(tab: &Tab) -> Tab {
    let opening = Opening {
        was_on_end_page: true,
        ..opening(&tab.address, &tab.device)
    };
    Tab::start(opening, Rc::clone(&tab.device), false)
}

#[test]
fn a_reload_stays_on_the_end_page_which_still_leads_back() {
    let last = &COURSE.lesson("09-bully").unwrap().steps.last().unwrap().id;
    for step in ["same-silence", last] {
        let mut tab = Tab::open(&format!("#/09-bully?step={step}"));
        let mut reloaded = reloaded_on_end_page(tab.press("Enter").rest());
        assert!(reloaded.rest().state.shows_end_page(), "{step}");
        // The history's entry is recognised by its address.
        assert_eq!(reloaded.address, tab.address);
        reloaded.send(Message::Press(Press::Backward));
        assert!(!reloaded.state.shows_end_page());
        assert_eq!(reloaded.session().step_id(), step);
        assert!(reloaded.effects.contains(&Effect::LeaveEndPage));

        tab.send(Message::Press(Press::Play));
        assert!(tab.effects.contains(&Effect::ForgetEndPage));
    }
    let earlier = reloaded_on_end_page(&Tab::open("#/09-bully"));
    assert!(!earlier.state.shows_end_page());
}
