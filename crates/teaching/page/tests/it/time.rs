//! Moving in time, and searching through it.

use std::collections::BTreeSet;

use faultline_lesson::{Check, Comparison};
use faultline_page::intent::Intent;
use faultline_page::playback::HasPlayback as _;

use crate::support::{BULLY, SHARDING, Tab, assert_says};

#[test]
fn time_runs_at_the_chosen_speed_until_it_is_paused() {
    let mut tab = Tab::open("#/17-agreement");
    tab.press("Home").rest();
    tab.press("+ k").wait(1_100).press("k");
    let speed = tab.state.playback().speed();
    assert!(speed > tab.state.lesson().speed);
    assert!((tab.session().now().as_nanos() as f64 - speed * 1e9).abs() < 100.0);
    let paused = tab.moment();
    assert_eq!(tab.wait(1_000).moment(), paused);

    tab.press("End").rest().press("k");
    assert!(
        tab.is_playing() && tab.time() == "0 s",
        "it plays once more"
    );
}

#[test]
fn ten_events_forward_and_back_are_the_same_moments() {
    let mut tab = Tab::open(SHARDING);
    // Seek to a time when keys are moving, so that each event changes the picture.
    tab.seek(1_060);
    let mut step = |key| {
        tab.press(key).rest();
        (tab.moment(), tab.state.playback().view(0))
    };
    let forward: Vec<_> = (0..11).map(|_| step("ArrowRight")).collect();
    for passed in forward.iter().rev().skip(1) {
        assert!(step("ArrowLeft") == *passed, "at {:?}", passed.0);
    }
    let fingerprints: BTreeSet<_> = forward.iter().map(|((_, print), _)| print).collect();
    assert_eq!(fingerprints.len(), 11);
    assert_says(tab.announcement(), "Time is paused at 1 second.");
}

#[test]
fn a_search_stops_where_its_condition_holds_or_says_that_it_does_not() {
    let mut tab = Tab::open(SHARDING);
    let until = |value: &str| {
        Intent::Until(Check {
            pane: "modulo".to_owned(),
            metric: "keys_moved".to_owned(),
            is: Comparison::AtLeast,
            value: value.to_owned(),
            ..Check::default()
        })
    };
    tab.press("Home").send(until("40")).rest();
    assert_says(tab.state.search_outcome(), "keys_moved is 40");
    assert_eq!(tab.metric("modulo", "keys_moved"), "40");
    tab.send(until("5000"));
    assert_eq!(tab.state.search_outcome(), "");
    assert_says(tab.rest().state.search_outcome(), "was not met by the end");
}

#[test]
fn notable_events_are_found_forward_and_back() {
    let mut tab = Tab::open(SHARDING);
    let first = tab.press("Home n").rest().moment();
    let second = tab.press("n").rest().moment();
    assert!(first.0 < second.0);
    assert_eq!(tab.press("p").rest().moment(), first);
    assert_eq!(tab.state.search_outcome(), "");
}

#[test]
fn only_a_playground_runs_on_past_the_end_of_its_timeline() {
    for (address, runs_on) in [("#/raft", true), ("#/17-agreement", false)] {
        let mut tab = Tab::just_opened(address);
        let end = tab.session().end();
        tab.seek(end.as_nanos() / 1_000_000 - 100);
        tab.press("+ + + k").wait(5_000);
        assert_eq!(tab.session().now() > end, runs_on, "{address}");
        assert_eq!(tab.is_playing(), runs_on, "{address}");
    }
}

#[test]
fn the_stages_menu_holds_time_only_while_it_is_open() {
    let mut tab = Tab::open(BULLY);
    tab.press("k").click("1");
    assert!(!tab.is_playing());
    tab.click("2").press("Escape");
    assert!(tab.is_playing() && tab.state.selection().popover().is_none());
}
