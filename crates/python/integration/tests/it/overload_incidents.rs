//! Incidents 91 and 92: the causes of their outages and the remedies, whatever the seed.

use faultline_testing::seeds;

use crate::response::Response;

const TABLES: &str = "91-table-errors";
const PAGES: &str = "92-blank-pages";

#[test]
fn nothing_fails_without_the_trigger() {
    for slug in [TABLES, PAGES] {
        let mut response = Response::of(slug);
        response.goal.start.commands.clear();
        for seed in seeds(1, 4) {
            response.expect(seed, "", true, "failed == 0");
        }
    }
}

#[test]
fn capacity_cannot_be_added_until_the_retries_are_stopped() {
    let response = Response::of(TABLES);
    for seed in seeds(1, 4) {
        response.expect(
            seed,
            "",
            false,
            "rate(answers, 5) > 50 and rate(confirmed, 5) == 0",
        );
        response.expect(seed, "45 grow Ops, 55 grow Ops", false, "capacity == 60");
        let remedy = "45 suspend Ops, 55 grow Ops, 65 allow Ops";
        response.expect(seed, remedy, true, "in_service == 900");
    }
}

#[test]
fn the_link_fault_is_harmless_while_memberships_are_small() {
    let mut response = Response::of(TABLES);
    response.goal.start.params.push(("size".into(), "1".into()));
    for seed in seeds(1, 4) {
        response.expect(seed, "", true, "failed < 15000");
    }
}

#[test]
fn the_table_stores_actions_combine() {
    Response::of(TABLES).expect_in_turn(&[
        ("45 patience Ops 4, 55 patience Ops 8", true, "capacity == 60"),
        ("45 reboot Ops, 46 reboot Ops, 52 suspend Ops, 53 bounce Meta, 57 grow Ops, 61 allow Ops", true, "capacity == 300"),
        ("45 suspend Ops, 55 grow Ops", false, "queue_wait == 0"),
        ("45 suspend Ops, 55 allow Ops, 65 grow Ops", false, "capacity == 60"),
        ("45 reboot Ops", false, "in_service < 20"),
        ("45 bounce Meta, 55 bounce Meta", false, "queue_wait > 2"),
        ("45 admit Ops 50, 85 admit Ops 100", false, "queue_wait > 2"),
    ]);
}

#[test]
fn the_cache_loop_outlives_the_bad_value_until_visitors_are_readmitted_gradually() {
    let response = Response::of(PAGES);
    let is_looping = "rate(invalid_reads, 5) == 0 and rate(query_errors, 5) > capacity";
    for seed in seeds(1, 4) {
        response.expect(seed, "", false, is_looping);
        response.expect(seed, "45 revert DB, 55 flush Cache", false, is_looping);
        let remedy = "45 admit Web 0, 55 widen Web, 65 widen Web, 75 widen Web, 85 widen Web";
        response.expect(seed, remedy, true, "cached == 100");
    }
}

#[test]
fn the_rollback_is_enough_if_errors_delete_nothing() {
    let mut response = Response::of(PAGES);
    response
        .goal
        .start
        .params
        .push(("on_error".into(), "keep".into()));
    for seed in seeds(1, 4) {
        response.expect(seed, "", true, "failed == at(35, failed)");
    }
}

#[test]
fn the_social_sites_actions_combine() {
    Response::of(PAGES).expect_in_turn(&[
        (
            "45 admit Web 0, 55 revert DB, 56 admit Web 4",
            true,
            "cached == 100",
        ),
        (
            "45 bounce DB, 46 grow DB, 47 narrow Web, 47 narrow Web, 70 admit Web 4",
            true,
            "capacity == 4000",
        ),
        ("45 admit Web 0", false, "rate(queries, 5) == 0"),
        ("45 admit Web 0, 55 admit Web 4", false, "cached < 50"),
        ("45 grow DB", false, "capacity == 4000"),
        ("45 bounce DB, 55 bounce DB", false, "cached < 50"),
        (
            "45 admit Web 0, 55 revert DB, 56 admit Web 4, 70 flush Cache",
            false,
            "cached < 50",
        ),
    ]);
}

#[test]
fn a_recovery_that_is_spoilt_at_the_last_moment_loses_for_that_reason() {
    let actions = "45 suspend Ops, 55 grow Ops, 65 allow Ops, 104 reboot Ops";
    let reason = Response::of(TABLES).expect(1, actions, false, "in_service == 0");
    assert!(reason.contains("your restart"), "{reason}");

    let actions = "45 admit Web 0, 55 revert DB, 65 admit Web 4, 124 flush Cache";
    let reason = Response::of(PAGES).expect(1, actions, false, "cached < 50");
    assert!(reason.contains("A flush"), "{reason}");
}
