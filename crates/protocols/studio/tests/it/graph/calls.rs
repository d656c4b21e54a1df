//! Tests how a service makes its calls, and what a connection's limits, breakers and hedges do.

use faultline_runtime::testing::{number, numbers, seek};
use faultline_sim::Time;
use faultline_studio::event::Event;
use faultline_studio::message::{Failure, Outcome};

use crate::parts::{expect, expect_healthy, expect_none, play, status};
use crate::theory::growth;
use crate::watch::watch;

const TWO: &str = "Users>Shop>Search Shop>Stock";

#[test]
fn a_dependency_gets_only_the_requests_that_need_it() {
    for (requests, share) in [
        ("all", 1.0),
        ("reads", 0.5),
        ("writes", 0.5),
        ("payments", 0.2),
    ] {
        let lab = play(
            TWO,
            &format!("Users.writes=30 Users.payments=20 Shop.Search.requests={requests}"),
            "",
            "10s",
        );
        let [some, all] = numbers(&lab, ["part.Search.requests", "part.Stock.requests"]);
        assert!(
            (some / all - share).abs() < 0.05,
            "{requests}: {some} of {all}"
        );
    }
}

#[test]
fn a_failed_call_ends_a_sequence_unless_it_is_optional() {
    let broken = |set| {
        play(
            TWO,
            &format!("Shop.Search.timeout=100ms {set}"),
            "0s crash Search1",
            "3s",
        )
    };
    expect_none(
        &broken(""),
        "succeeded part.Stock.requests degraded_responses",
    );
    let parallel = broken("Shop.calls=parallel");
    expect_none(&parallel, "succeeded");
    expect(&parallel, "part.Stock.requests", 250..);
    let optional = broken("Shop.Search.optional=on");
    expect_none(&optional, "failed complete_percent skipped_writes");
    assert!(status(&optional).connections[1].skipped > 50.0);
}

#[test]
fn held_workers_are_counted_against_the_call_that_they_wait_for() {
    for set in [
        "",
        "Shop.calls=parallel",
        "Shop.Stock.max_calls=1 Shop.Stock.excess=wait",
        "Shop.Stock.timeout=100ms Shop.Stock.retries=1 Shop.Stock.backoff=5s",
    ] {
        let status = status(&play(
            TWO,
            &format!("Shop.waiting=hold {set}"),
            "1s crash Stock1",
            "1800ms",
        ));
        let shop = status.parts[1].load;
        let calls = &status.connections;
        assert_eq!(
            [shop.working, shop.held, calls[1].held, calls[2].held],
            [0, 4, 0, 4],
            "{set}"
        );
        assert!(shop.queue > 40, "{set}");
    }
}

#[test]
fn a_pool_makes_calls_wait_where_a_bulkhead_refuses_them() {
    let limited = |set| {
        play(
            "Users>Shop>Search",
            &format!("Users.Shop.timeout=5s Shop.Search.max_calls=2 {set}"),
            "",
            "5s",
        )
    };
    let last_failure = |set| status(&limited(set)).failed[0].answer.outcome;
    expect_none(&limited("Shop.Search.excess=wait"), "failed");
    assert_eq!(last_failure(""), Outcome::Failed(Failure::CallLimit(2)));
    assert_eq!(
        last_failure("Shop.Search.excess=wait Search.service_time=50ms"),
        Outcome::Failed(Failure::PoolTimeout(2))
    );
    expect_none(&limited("Shop.Search.retries=3"), "retries");
}

#[test]
fn a_pooled_call_avoids_an_instance_that_died_while_it_waited() {
    let set = "Search.instances=2 Shop.Search.spread=on Shop.Search.timeout=2s Shop.Search.max_calls=4 Shop.Search.excess=wait Users.Shop.timeout=10s";
    let lab = play("Users>Shop>Search", set, "1s crash Search1", "8s");
    // Only the four calls that were sent to Search1 before service discovery dropped it time out.
    expect(&lab, "timeouts", 4..=4);
}

#[test]
fn a_breaker_for_each_shard_spares_the_healthy_one_and_closes_again() {
    let set = "Users.popularity=uniform B.replicas=0 Router.A.breaker=on Router.B.breaker=on Router.B.timeout=200ms";
    let mut lab = play(
        "Users>Shop>Router>A Router>B",
        set,
        "1s crash B1; 6s restart B1",
        "3s",
    );
    let [timeouts, refused] = growth(&mut lab, ["timeouts", "refused_calls"], "5s");
    assert!(timeouts <= 1.0 && refused > 60.0, "{timeouts}, {refused}");
    let now = status(&lab);
    assert_eq!(
        [2, 3].map(|index| now.connections[index].open_breakers),
        [0, 1]
    );
    assert!(now.parts[3].keys.failed_reads == 0.0 && now.parts[3].keys.other_reads > 20.0);
    seek(&mut lab, "10s");
    expect_healthy(&lab);
}

#[test]
fn a_hedge_goes_to_another_machine_and_never_repeats_a_write() {
    for (routes, link, set, stuck) in [
        (
            "Users>Balancer>Shop",
            "Balancer.Shop",
            "Shop.instances=2 Balancer.health_checks=off",
            "Shop1",
        ),
        (
            "Users>Shop>Search",
            "Shop.Search",
            "Search.instances=2 Shop.Search.spread=on",
            "Search1",
        ),
        ("Users>Shop>A", "Shop.A", "A.replica_reads=on", "A2"),
    ] {
        let run = |more: &str| {
            play(
                routes,
                &format!("{set} {more}"),
                &format!("1s pause {stuck}"),
                "3s",
            )
        };
        expect(&run("Users.writes=0"), "failed", 20..);
        expect_none(
            &run(&format!("Users.writes=0 {link}.hedge_after=50ms")),
            "failed retries",
        );
        expect_none(
            &run(&format!("Users.writes=100 {link}.hedge_after=1ms")),
            "hedges",
        );
    }
}

#[test]
fn a_read_that_fans_out_asks_for_different_keys() {
    let mut lab = play(
        "Users>Shop>A",
        "Users.rate=5 Users.writes=0 Users.keys=8 Shop.A.fan_out=8",
        "",
        "0s",
    );
    let mut keys = Vec::new();
    watch(&mut lab, Time::from_secs(3), |_, event| match event {
        Event::Gathered { request, .. } if request.id.0 == 1 => keys.push(request.key),
        _ => {}
    });
    keys.sort_unstable();
    assert_eq!(keys, [0, 1, 2, 3, 4, 5, 6, 7]);
}

#[test]
fn events_grow_in_proportion_to_the_calls() {
    for calls in [1, 10, 100] {
        let set = format!(
            "Users.rate=20 Shop.waiting=hold Search.workers=256 Shop.Search.fan_out={calls}"
        );
        let lab = play("Users>Shop>Search", &set, "", "3s");
        // Expect about three events for each call: its arrival, the end of its work and its reply.
        let each = lab.events() as f64 / number(&lab, "calls");
        assert!(
            (2.5..3.7).contains(&each),
            "{each} events for each of {calls} calls"
        );
    }
}
