//! Incidents 93 and 94: the outages and their remedies come from the models, whatever the seed.

use faultline_testing::seeds;

use crate::response::Response;

const SITE: &str = "93-slow-site";
const API: &str = "94-api-errors";

#[test]
fn without_the_trigger_no_request_fails() {
    for slug in [SITE, API] {
        let mut response = Response::of(slug);
        response.goal.start.commands.clear();
        for seed in seeds(1, 4) {
            let board = response.play_and_assert(seed, "", "failed == 0 and served > 20000");
            assert!(board.is_won());
        }
    }
}

#[test]
fn the_site_needs_one_history_before_it_fails_back() {
    let response = Response::of(SITE);
    let remedy = "40 pause-jobs App, 45 archive Ctl, 50 restore Ctl, 55 reenter Ctl, \
                  70 promote Ctl E1, 75 resume-jobs App";
    for seed in seeds(1, 4) {
        let board = response.play_and_assert(seed, "", "missing > 0 and failed > 10000");
        assert!(!board.is_won());
        let board = response.play_and_assert(
            seed,
            "40 promote Ctl E1",
            "missing > 1000 and query_time < 5",
        );
        assert!(!board.is_won());
        let board = response.play_and_assert(seed, remedy, "failed < 7000");
        assert!(board.is_won());
    }
}

#[test]
fn a_hasty_repair_works_if_the_archive_precedes_the_restore() {
    let response = Response::of(SITE);
    let rest = "42 promote Ctl E1, 43 reenter Ctl";
    let safe = format!("40 archive Ctl, 41 restore Ctl, {rest}");
    let fatal = format!("40 restore Ctl, 41 archive Ctl, {rest}");
    for seed in seeds(1, 4) {
        let board = response.play_and_assert(seed, &safe, "destroyed == 0");
        assert!(board.is_won());
        let board = response.play_and_assert(seed, &fatal, "destroyed > 0");
        assert!(!board.is_won());
    }
}

#[test]
fn the_api_needs_a_steady_primary_with_capacity_to_spare() {
    let response = Response::of(API);
    let remedy = "35 crash K1, 40 read-far API, 60 read-locally API";
    for seed in seeds(1, 4) {
        let board = response.play_and_assert(seed, "", "elections > 20 and failovers > 3");
        assert!(!board.is_won());
        let board = response.play_and_assert(seed, "35 fail-over API", "rebuilt < 50");
        assert!(!board.is_won());
        let board = response.play_and_assert(seed, remedy, "rate(elections, 50) == 0");
        assert!(board.is_won());
    }
}

#[test]
fn pausing_jobs_is_a_remedy_only_if_they_are_resumed() {
    let response = Response::of(API);
    let paused = "35 pin-primary API, 36 pause-jobs API";
    let resumed = format!("{paused}, 65 resume-jobs API");
    for seed in seeds(1, 4) {
        let board = response.play_and_assert(seed, paused, "rebuilt == 100 and backlog > 10000");
        assert!(!board.is_won());
        let board = response.play_and_assert(seed, &resumed, "elections > 20");
        assert!(board.is_won());
    }
}

#[test]
fn a_repair_that_is_undone_at_the_last_moment_does_not_count() {
    let response = Response::of(API);
    let remedy = "35 crash K1, 40 read-far API, 60 read-locally API";
    for last in ["99 restart K1", "99 crash K2"] {
        let actions = format!("{remedy}, {last}");
        let board =
            response.play_and_assert(1, &actions, "rebuilt == 100 and rate(failed, 5) == 0");
        assert!(!board.is_won());
    }
}

#[test]
fn members_that_elect_themselves_share_a_term() {
    let mut response = Response::of(API);
    let code = &mut response.goal.start.code;
    *code = code
        .replace("msg.granted and ", "")
        .replace(" + 1, vote=", ", vote=");
    let board = response.play_and_assert(1, "35 pause-jobs API", "violated('one_leader_per_term')");
    assert!(!board.is_won());
}
