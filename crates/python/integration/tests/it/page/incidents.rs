//! The page during an incident, in which the learner is on call.

use faultline_page::goal::Author;
use faultline_page::incident::{Benchmark, EvidenceTab, Responder};
use faultline_page::{Effect, address_of};

use crate::support::{Tab, assert_says};

const INCIDENT: &str = "#/91-table-errors";

fn at(step: &str) -> String {
    format!("{INCIDENT}?step={step}")
}

#[test]
fn the_first_step_needs_no_console_and_withholds_the_panels() {
    let mut tab = Tab::open(INCIDENT);
    assert!(tab.state.activity().is_briefing());
    assert!(!tab.effects.contains(&Effect::LoadIncident));
    tab.press("1");
    assert!(tab.effects.contains(&Effect::LoadIncident));
    assert_eq!(tab.rest().press("l").state.panels().open(), None);
    assert!(!tab.state.activity().is_briefing());
}

#[test]
fn a_console_that_does_not_load_gives_nothing_away() {
    let mut tab = Tab::just_opened(&at("diagnose"));
    assert!(tab.state.awaits_console());
    tab.is_offline = true;
    assert!(tab.wait(100).state.lacks_console());
    assert_eq!(tab.notices(), []);
}

#[test]
fn the_steps_hide_the_cause_until_it_is_found() {
    let mut tab = Tab::open(&at("diagnose"));
    let last = tab.state.step_list().entries.pop().unwrap();
    assert_eq!(last.title, "After the diagnosis");

    let node = tab.session().lab(0).node_names()[1].to_string();
    tab.click(&node);
    let console = tab.console();
    let tabs = tab.console().tabs(&tab.state, false);
    assert_eq!(console.evidence().tab_among(&tabs), EvidenceTab::Nodes);
    assert_eq!(console.evidence().node(), Some(1));

    let wrong = tab.goal().board().offers[0].command.clone();
    assert_says(
        tab.choose(&wrong).rest().verdict(),
        "The evidence rules that out.",
    );
    assert_says(
        tab.choose("answer retries").rest().verdict(),
        "found in 2 tries",
    );
}

#[test]
fn a_linked_response_becomes_the_learners_only_when_they_play_it() {
    let mut other_tab = Tab::open(&at("respond"));
    other_tab.press("End").rest();
    let mut tab = Tab::open(&address_of(other_tab.session()).unwrap());
    assert_eq!(tab.goal().author(), Author::Link);
    assert_eq!(tab.goal().author().name(), "From the link");
    assert!(tab.goal().board().verdict.is_some());
    assert!(tab.console().best(&tab.state).is_none());

    tab.press("Enter").rest().press("End").rest();
    assert_eq!(tab.goal().author().name(), "You");
    let score = tab.console().shift().unwrap().score();
    let Some((_, Benchmark::Known(doing_nothing))) = tab.console().benchmarks().first() else {
        panic!("the first benchmark is not known");
    };
    assert_eq!(doing_nothing.score(), score);

    let mut later = tab.visit(&at("post-mortem"));
    let (responder, report) = later.console().reviewed(&later.state).unwrap();
    assert_eq!((responder, report.score), (Responder::Learner, score));
    assert_eq!(responder.timeline_title(), "Your timeline");
    later.press("f");
    let before_a_room = later.console().reviewed(&later.state);
    assert!(before_a_room.is_none());
}

#[test]
fn an_action_that_fails_says_so_each_time() {
    let mut tab = Tab::open(&at("respond"));
    assert!(tab.console().action_outcome(&tab.state).is_none());
    for expected in ["times out", "nothing changed"] {
        tab.choose("grow Ops").rest();
        let outcome = tab.console().action_outcome(&tab.state).unwrap();
        assert_eq!(outcome.action, "Add metadata servers");
        assert!(outcome.is_bad);
        assert_says(outcome.news, expected);
        let (_, banner) = tab.console().shift().unwrap().health(tab.session().now());
        assert_says(outcome.change, banner.split_once(' ').unwrap().0);
    }
}

#[test]
fn charts_and_nodes_agree_when_time_stops_between_two_samples() {
    let mut tab = Tab::open(&at("diagnose"));
    for at_ms in [20_900, 27_500, 33_700] {
        tab.seek(at_ms).rest();
        let console = tab.console();
        let lab = tab.session().lab(0);
        for (line, zone) in console
            .shift()
            .unwrap()
            .readings(2, lab.now())
            .iter()
            .zip(["A", "B", "C"])
        {
            let (_, facts) = console.incident().inspect(lab, zone).unwrap();
            assert_says(&facts[0], &format!(": {} of 300", line.figure));
        }
    }
}

#[test]
fn the_events_behind_the_alert_are_not_announced_to_a_screen_reader() {
    let mut tab = Tab::open(INCIDENT);
    tab.press("Enter");
    let announced: String = (0..100)
        .map(|_| tab.wait(100).announcement().to_owned())
        .collect();
    let events = tab.session().lab(0).latest_events(100);
    assert!(!events.is_empty());
    for (_, event) in events {
        assert!(!announced.contains(&event), "{event}");
    }
}
