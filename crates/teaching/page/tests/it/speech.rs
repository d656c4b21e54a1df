//! A screen reader's commentary on a run.

use faultline_page::Effect;
use faultline_page::intent::Intent;
use faultline_page::keys::Press;
use faultline_session::playground;

use crate::support::{COURSE, QUESTION, ROUTING, SHARDING, Tab, assert_says};

/// Performs an action, waits for `seconds`, and returns every announcement since.
fn announcements_after(
    tab: &mut Tab,
    seconds: u32,
    act: impl FnOnce(&mut Tab) -> &mut Tab,
) -> Vec<String> {
    let mut count = tab.state.status().announcement_count();
    let mut heard = Vec::new();
    act(tab);
    for _ in 0..=seconds * 10 {
        let latest = tab.state.status().announcement_count();
        if std::mem::replace(&mut count, latest) != latest {
            heard.push(tab.announcement().to_owned());
        }
        tab.wait(100);
    }
    heard
}

/// A playground that has just begun to play one of its scenarios.
fn scenario(system: &str, title: &str) -> Tab {
    let mut tab = Tab::just_opened(&format!("#/{system}"));
    let system = tab.session().system();
    let mut scenarios = system.playground.scenarios.iter();
    let scenario = scenarios.find(|scenario| scenario.title == title).unwrap();
    tab.send(Intent::Start(playground::run_of(system, scenario).into()));
    tab
}

#[test]
fn a_crash_is_followed_by_the_winner_and_then_by_silence() {
    let mut tab = scenario("bully", "A healthy cluster");
    let heard = announcements_after(tab.wait(500), 20, |tab| tab.choose("crash 5"));
    assert_says(&heard[0], "Node 5 crashes.");
    assert_says(heard.join(" "), "Node 4 becomes the leader");
    assert_eq!(announcements_after(&mut tab, 30, |tab| tab), [""; 0]);

    let heard = announcements_after(&mut tab, 20, |tab| tab.choose("crash 4"));
    assert_says(heard.join(" "), "Node 3 becomes the leader");
}

#[test]
fn faults_at_one_paused_moment_are_each_announced_once() {
    let mut tab = scenario("bully", "A healthy cluster");
    tab.wait(2_000).send(Press::Play);
    for node in [5, 4] {
        let text = format!("crash {node}");
        let heard = announcements_after(&mut tab, 1, |tab| {
            tab.send(Intent::Place { at: None, text })
        });
        assert_eq!(heard, [format!("Node {node} crashes."), tab.sentence()]);
    }
    let heard = announcements_after(&mut tab, 1, |tab| tab.press("z"));
    assert_eq!(heard, ["Undone.".to_owned(), tab.sentence()]);
    assert_says(tab.press("End").announcement(), "Node 4 becomes the leader");
}

#[test]
fn a_goal_names_the_winner_by_its_next_pause() {
    let mut tab = Tab::open("#/09-bully?step=pings");
    let mut heard = announcements_after(&mut tab, 1, |tab| tab.choose("crash 3"));
    assert_says(&heard[0], "Node 3 crashes. Time is paused");
    while tab.metric(tab.session().pane_id(0), "leader") != "2" {
        heard.extend(announcements_after(&mut tab, 20, |tab| {
            tab.send(Press::Onward)
        }));
        assert_eq!(tab.verdict(), "");
    }
    assert_says(heard.join(" "), "Node 2 becomes the leader");
}

#[test]
fn a_pending_question_is_not_given_away() {
    let mut tab = Tab::open(QUESTION);
    for key in ["ArrowRight", "Home", "End"] {
        let heard = announcements_after(&mut tab, 1, |tab| tab.press(key));
        let now = faultline_page::clock::spoken(tab.session().now().as_nanos());
        assert_eq!(heard, [format!("Time is paused at {now}.")]);
    }
    let heard = announcements_after(&mut tab, 1, |tab| tab.choose("crash 1"));
    assert_says(&heard[0], "Node 1 crashes.");
}

#[test]
fn a_goal_that_asks_for_decisions_has_no_commentary() {
    let mut tab = Tab::open(ROUTING);
    let heard = announcements_after(&mut tab, 30, |tab| tab.press("d")).join(" ");
    assert_says(&heard, "Which server gets request 2");
    let events = playground::latest_events(tab.session(), 100);
    assert!(!events.is_empty());
    for (_, event) in events {
        assert!(!heard.contains(&event), "{event}");
    }
}

#[test]
fn a_new_setting_is_followed_by_each_runs_result_unless_it_is_refused() {
    let mut tab = Tab::open(SHARDING);
    let mut set = |keys: &str| {
        let message = Intent::Set("keys".to_owned(), keys.to_owned());
        announcements_after(&mut tab, 3, |tab| tab.send(message)).join(" ")
    };
    let heard = set("500");
    assert_eq!(heard.matches("of the keys move").count(), 2, "{heard}");
    assert_eq!(set("many"), "");
    // A jump of the cursor still gives each headline figure.
    let heard = announcements_after(&mut tab, 3, |tab| tab.press("End")).join(" ");
    assert_eq!(heard.matches("of 500 keys moved").count(), 2, "{heard}");
    assert_says(heard, "%, or ");
}

#[test]
fn in_words_is_spoken_whenever_it_opens() {
    let mut tab = scenario("bully", "A healthy cluster");
    tab.wait(2_000).send(Press::Play);
    for _ in 0..2 {
        let heard = announcements_after(&mut tab, 1, |tab| tab.press("w"));
        assert_says(heard.join(" "), "Node 5 is the leader.");
        assert_eq!(
            announcements_after(&mut tab, 1, |tab| tab.press("w")),
            [""; 0]
        );
    }
}

#[test]
fn each_key_idea_announces_the_consequence_of_its_fault() {
    for (system, title, consequence) in [
        (
            "service",
            "A server crashes and returns",
            "is taken out of service.",
        ),
        (
            "rate-limit",
            "A greedy client drains its bucket",
            "no token is left.",
        ),
        (
            "sharding",
            "100 virtual nodes each",
            "ends after moving 246 keys.",
        ),
        ("quorum", "Replicas crash one by one", "fails with 1 of 2"),
        (
            "gossip",
            "A partition heals",
            "Every live node now has the update.",
        ),
        (
            "bully",
            "The leader crashes and returns",
            "Node 5 restarts.",
        ),
        ("bully", "Split brain", "so 2 nodes now lead."),
        ("breaker", "The server hangs", "so the breaker closes."),
        ("raft", "The leader crashes", "Node 3 wins a majority"),
    ] {
        let heard = announcements_after(&mut scenario(system, title), 40, |tab| tab).join(" ");
        assert_says(&heard, consequence);
        assert!(
            !heard.contains("is now the leader"),
            "announced twice: {heard}"
        );
    }
}

#[test]
fn a_pause_gives_the_time_and_the_headline_figure() {
    let mut tab = scenario("raft", "A healthy cluster");
    tab.wait(20_000).send(Press::Play);
    assert_says(
        tab.announcement(),
        "seconds. The run shows 1.4 s in total without a leader. Node 2 now leads term 1.",
    );
}

#[test]
fn every_playground_speaks_sparingly_and_in_sentences() {
    let sample = faultline_testing::seeds(1, 100).count();
    let systems = COURSE.systems();
    // The studio has a commentary of its own, and these tests have no Python.
    let systems = systems
        .iter()
        .filter(|system| system.name != "studio" && system.protocol.is_none());
    for system in systems {
        for title in system
            .playground
            .scenarios
            .iter()
            .take(sample)
            .map(|scenario| scenario.title)
        {
            let mut tab = scenario(system.name, title);
            if tab.effects.contains(&Effect::Record) {
                continue;
            }
            let mut heard = announcements_after(&mut tab, 30, |tab| tab);
            let words = heard.join(" ").split(' ').count();
            assert!(heard.len() <= 8 && words <= 140, "{title}: {heard:#?}");
            heard.extend(announcements_after(&mut tab, 0, |tab| {
                tab.send(Press::Play)
            }));
            let heard = heard.join(" ");
            assert_says(&heard, "Time is paused at");
            let mut sentences = heard.split(". ");
            let are_whole = sentences
                .all(|words| words.starts_with(char::is_alphanumeric) && words.contains(' '));
            assert!(are_whole && heard.ends_with('.'), "{title}: {heard}");
        }
    }
}
