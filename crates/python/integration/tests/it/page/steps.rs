//! Getting through every kind of lesson and step.

use std::collections::BTreeSet;
use std::env;

use faultline_page::state::Modal;
use faultline_session::sharing::Address;

use crate::support::{COURSE, DIALS, EXERCISE, ROUTING, STALE_READ, Tab};

/// The first lesson of each system, counting all the Python protocols as one system; or every
/// lesson in a full sweep.
fn sample() -> Vec<&'static str> {
    let mut systems = BTreeSet::new();
    let is_full = env::var_os("FAULTLINE_SWEEP").is_some();
    let lessons = COURSE.lessons.iter().filter(|lesson| {
        systems.insert((!lesson.has_protocol).then_some(&lesson.opening.system)) || is_full
    });
    lessons.map(|lesson| lesson.slug.as_str()).collect()
}

#[test]
fn every_lesson_leads_to_its_end_under_a_new_heading_at_each_step() {
    for slug in sample() {
        let mut tab = Tab::open(&format!("#/{slug}"));
        let last = tab.state.lesson().steps.len();
        let mut headings = Vec::new();
        while tab.step() < last {
            headings.push(match tab.active_brief() {
                Some(brief) => brief.goal().title.clone(),
                None if tab.state.activity().has_stage() => tab.goal().goal().title.clone(),
                None => tab.heading(),
            });
            tab.go_on();
        }
        let repeats = headings.windows(2).any(|pair| pair[0] == pair[1]);
        let blames_learners_program =
            |heading: &String| heading.starts_with("Your program in the lesson");
        assert!(
            !repeats && !headings.iter().any(blames_learners_program),
            "{slug}: {headings:?}"
        );
        assert_eq!(headings.len() + 1, last, "{slug}: {headings:?}");
        tab.press("Enter");
        assert_eq!(tab.state.panels().modal(), Some(Modal::Recap), "{slug}");
    }
}

#[test]
fn a_lesson_that_opens_at_its_last_step_offers_its_ending() {
    for slug in sample() {
        let last = COURSE.lesson(slug).unwrap().steps.last().unwrap();
        let mut tab = Tab::open(&Address::of_step(slug, &last.id));
        assert_eq!(tab.button(), tab.state.content().ending(), "{slug}");
        tab.press("Enter");
        assert_eq!(tab.state.panels().modal(), Some(Modal::Recap), "{slug}");
    }
}

#[test]
fn a_remote_gets_past_goals_and_exercises_and_earns_nothing() {
    for address in [STALE_READ, DIALS, ROUTING, EXERCISE] {
        let mut tab = Tab::present(address);
        let step = tab.step();
        let id = tab.session().step_id().to_owned();
        for _ in 0..200 {
            if tab.step() == step {
                tab.press("PageDown").wait(300);
            }
        }
        assert_eq!(tab.step(), step + 1, "{address}");
        assert_eq!(tab.device.result(&tab.state.lesson().slug, &id), None);
    }
}
