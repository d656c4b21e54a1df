use faultline_runtime::testing::{number, play};
use faultline_view::picture::says;

use super::DataCenter;

#[test]
fn one_worker_answers_all_users_at_twenty_requests_a_second() {
    let lab = play::<DataCenter>("", "", "60s", 1);
    let figures = ["requests_sent", "requests_ok", "cost_usd", "overflowed"];
    assert_eq!(
        figures.map(|name| number(&lab, name)),
        [810.0, 810.0, 17_000.0, 0.0]
    );
    assert!((number(&lab, "throughput_per_s") - 20.0).abs() < 1.0);
}

#[test]
fn a_queue_overflows_at_forty_requests_a_second_and_its_worker_is_named() {
    let lab = play::<DataCenter>("rate=40", "", "60s", 1);
    assert_eq!(number(&lab, "overflowed"), 1.0);
    assert!(
        lab.text().contains("*** Uh-oh, W1's queue overflowed"),
        "{}",
        lab.text()
    );
}

#[test]
fn a_machine_that_crashes_leaves_its_users_without_an_answer() {
    let lab = play::<DataCenter>("", "5s crash DB1; 6s restart DB1", "60s", 1);
    assert!(number(&lab, "requests_ok") < 810.0);
}

#[test]
fn a_worker_whose_database_is_down_is_charted_as_stuck() {
    let is_stuck = |commands| {
        let lab = play::<DataCenter>("rate=2", commands, "5s", 1);
        says(&lab.view(), "stuck")
    };
    assert!(is_stuck("1s crash DB1"));
    assert!(!is_stuck(""));
}

#[test]
fn the_stage_shows_the_lowest_rate_that_failed() {
    let commands = "45s simulate W1 40; 50s simulate W1 30; 60s simulate W1 10";
    let lab = play::<DataCenter>("", commands, "58s", 1);
    let is_shown = |lab: &faultline_runtime::Lab, phrase: &str| says(&lab.view(), phrase);
    assert!(is_shown(&lab, "At 30"), "{}", lab.text());
    // While the next simulation runs, the results show it instead of the failed one.
    let lab = play::<DataCenter>("", commands, "61s", 1);
    assert!(is_shown(&lab, "Latest trial: 10"));
    let lab = play::<DataCenter>("", commands, "150s", 1);
    assert!(is_shown(&lab, "At 30"));
}

#[test]
fn a_lookup_shows_that_a_profile_is_split_across_databases() {
    let purchases = "42s database; 42s worker DB2; 42s balancer W1,W2; 43s simulate LB1 30";
    let commands = format!("{purchases}; 90s lookup siddiqui; 91s simulate W1 10");
    let lab = play::<DataCenter>("", &commands, "90s", 1);
    assert!(says(&lab.view(), "part of siddiqui's profile"));
    let lab = play::<DataCenter>("", &commands, "92s", 1);
    assert!(!says(&lab.view(), "part of siddiqui's profile"));
}

#[test]
fn a_worker_recovers_from_lost_messages_and_saves_each_update_once() {
    for (fault, repair) in [
        ("loss 100", "loss 0"),
        ("cut W1>DB1", "heal"),
        ("cut DB1>W1", "heal"),
    ] {
        for seed in 1..=4 {
            let commands = format!("1s {fault}; 1100ms {repair}");
            let lab = play::<DataCenter>("", &commands, "60s", seed);
            let answered = number(&lab, "requests_ok");
            assert!(answered >= 800.0, "{commands}, seed {seed}: {answered}");
            let run = lab.scene::<DataCenter>();
            let profiles = run.ids().flat_map(|id| run.disk(id).profiles.values());
            let applied: u32 = profiles.map(|profile| profile.updates).sum();
            assert_eq!(
                applied,
                run.system.saved.values().sum::<u32>(),
                "{commands}"
            );
        }
    }
}

#[test]
fn the_mechanism_keeps_showing_the_queue_that_overflowed() {
    let view = play::<DataCenter>("rate=40", "10s crash W1; 11s restart W1", "12s", 1).view();
    assert_eq!(view.cluster.nodes[2].queue, Some(10));
    assert!(view.mechanism.describe()[0].starts_with("W1's queue overflowed"));
}

#[test]
fn the_mechanism_shows_a_worker_waiting_for_a_crashed_database() {
    let view = play::<DataCenter>("", "1s crash DB1", "1200ms", 1).view();
    let links: Vec<_> = view
        .cluster
        .links
        .iter()
        .map(|link| (link.a, link.b))
        .collect();
    assert_eq!(links, [(0, 2), (1, 2)]);
    assert_eq!(
        view.mechanism.describe()[1..],
        [
            "W1 is waiting for a database.",
            "DB1 has 0 of its 2 connections in use, and 0 saves in its queue.",
        ]
    );
}

#[test]
fn a_worker_whose_save_was_lost_is_not_shown_as_saving() {
    let view = play::<DataCenter>("", "1s cut W1>DB1", "1200ms", 1).view();
    assert_eq!(
        view.mechanism.describe()[1],
        "W1 is waiting for a database."
    );
}

#[test]
fn only_the_design_challenge_shows_a_score() {
    let has_score = |set| says(&play::<DataCenter>(set, "", "60s", 1).view(), "Score");
    assert!(has_score("rate=10000 fails_every=10s"));
    assert!(!has_score("rate=10000"));
}

/// The commands that buy one database, this many workers and a balancer, once the built-in
/// simulation is over.
fn behind_one_database(workers: usize) -> String {
    let names: Vec<_> = (1..=workers).map(|number| format!("W{number}")).collect();
    let purchases = "50s worker DB1; ".repeat(workers - 1);
    format!("{purchases}50s balancer {}", names.join(","))
}

#[test]
fn a_backlog_that_fits_into_the_queues_is_not_survived() {
    let commands = format!("{}; 51s simulate LB1 100", behind_one_database(30));
    let lab = play::<DataCenter>("requests=100", &commands, "60s", 1);
    let figures = ["requests_ok", "overflowed", "max_rate"].map(|name| number(&lab, name));
    assert_eq!(figures, [100.0, 0.0, 20.0]);
    assert!(says(&lab.view(), "DB1 could not keep up"), "{}", lab.text());
}

#[test]
fn a_simulation_with_crashes_has_a_fixed_duration_and_crashes_the_database() {
    for rate in [1, 3] {
        let set = format!("rate={rate} requests=10 fails_every=60s");
        let during = play::<DataCenter>(&set, "", "9s", 1);
        assert!(
            during
                .scene::<DataCenter>()
                .is_down(faultline_sim::NodeId(1))
        );
        let lab = play::<DataCenter>(&set, "", "60s", 1);
        assert!((20.0..25.0).contains(&number(&lab, "runtime_s")));
        assert_eq!(number(&lab, "max_rate"), 0.0);
    }
}

#[test]
fn a_simulation_that_skips_the_crashes_is_not_survived() {
    let lab = play::<DataCenter>("rate=5 fails_every=4s", "30s simulate W1 5", "60s", 1);
    assert_eq!(number(&lab, "requests_ok"), number(&lab, "requests_sent"));
    assert_eq!(number(&lab, "max_rate"), 0.0);
}

#[test]
fn a_later_simulation_does_not_change_the_score_of_an_earlier_one() {
    let score = |commands| number(&play::<DataCenter>("", commands, "60s", 1), "score");
    assert_eq!(score("45s simulate W1 100"), score(""));
}

#[test]
fn the_charts_and_the_events_show_a_queue_filling_up() {
    let lab = play::<DataCenter>("rate=40", "", "60s", 1);
    let view = lab.view();
    let charts = view.stage.charts();
    let busy = number(&lab, "node.W1.busy_percent");
    assert!(charts[0].describe()[0].contains(&format!("highest: W1, {busy:.0}%")));
    let queues = charts.iter().find(|chart| chart.title() == "Longest queue");
    assert_eq!(
        queues.unwrap().lines()[0].points().last(),
        Some(&(number(&lab, "runtime_s"), 10.0))
    );
    let events = lab.latest_events(3).into_iter().rev().map(|event| event.1);
    assert_eq!(
        events.collect::<Vec<_>>(),
        [
            "W1's queue grows to 9, the longest so far.",
            "W1's queue is full.",
            "The site fails at 40 requests/s: W1's queue overflowed.",
        ]
    );
}

#[test]
fn a_search_is_charted_by_trial_and_a_large_site_keeps_its_database_in_view() {
    let commands = format!("{}; 51s simulate LB1 100", behind_one_database(30));
    let view = play::<DataCenter>("requests=100", &commands, "60s", 1).view();
    let charts = view.stage.charts();
    let bars = charts[0].describe();
    assert!(bars[0].contains("12 of 31 machines"), "{bars:?}");
    assert!(bars[12].starts_with("DB1: saving"), "{bars:?}");
    let search = charts.iter().find(|chart| chart.title() == "Traffic tried");
    let lines = search.unwrap().lines();
    assert_eq!(lines[1].points(), [(1.0, 20.0)]);
    assert_eq!(lines[2].points(), [(2.0, 100.0)]);
}
