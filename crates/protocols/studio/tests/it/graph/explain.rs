//! The sentence names the root of a cascade, and the picture highlights the same part.

use faultline_runtime::Lab;
use faultline_runtime::testing::{run, seek};
use faultline_studio::Studio;
use faultline_studio::design::Design;
use faultline_studio::diagnosis::{Diagnosis, Finding, Impact, Symptom, highlighted};
use faultline_studio::explain::explain;
use faultline_testing::seeds;

use super::random::graph;
use crate::parts::{self, status};
use crate::picture::{self, variant};
use crate::random::{everywhere, start, with_random_faults};

/// One case per line: an example or routes, settings, commands, a time, the part to blame, text
/// that the sentence must contain, and text that it must not.
const CASES: &str = "
dependencies | | | 2s | | Every request is being answered | fault
dependencies | | SLOW | 4s | Recommendations | workers are waiting for Recommendations, so it rejects | fault
dependencies | | SLOW | 3s | Recommendations | payments included. Recommendations is running slowly. | bottleneck
dependencies | Shop.Recommendations.max_calls=6 | SLOW | 4s | Recommendations | the bulkhead rejects most | workers
dependencies | Shop.Recommendations.breaker=on Shop.Recommendations.timeout=100ms | SLOW | 4s | Recommendations | the breaker rejects most | A breaker
dependencies | Shop.Recommendations.timeout=100ms | 1s power-cut Recommendations | 3s | Recommendations | Shop carries on without Recommendations | unanswered
dependencies | | 1s slow-part A 30 | 4s | A | The cause is further on: Database A is running slowly | payments included
dependencies | Customers.payments=30 | 1s crash PaymentProvider | 4s | Payment provider | workers are waiting for Payment provider | fault
dependencies | | 1s lose-zone a | 3s | Load balancer | The load balancer was lost along with zone a | fault
dependencies | Shop.instances=1 Shop.workers=2 Recommendations.service_time=80ms | | 4400ms | Shop | Recommendations | Payment provider
dependencies | Shop.Recommendations.optional=off Shop.Recommendations.fan_out=4 Recommendations.service_time=2ms Recommendations.slow_share=0.01 Recommendations.slow_time=200ms | | 5s | | being answered | slowest
url-shortener | Visitors.surge_at=1s | | 3s | Click counter | Click counter is overloaded | bottleneck
news-feed | | | 3s | Posts | waits for the slowest of 20, and the chance that at least one is slow is 18% | balancer
news-feed | Feed.Posts.hedge_after=40ms | | 3s | | being answered | slowest
checkout | | | 6s | Payment provider | no idempotency key to recognise the repeat by, so the customer was charged twice | fault
dependencies | | 2s lose-replies Shop PaymentProvider | 8s | Payment provider | from Payment provider are being lost | cut off
checkout | | 2s lose-replies Checkout PaymentProvider | 8s | Payment provider | Repeated calls without an idempotency key have charged customers twice | At least one
checkout | Checkout.PaymentProvider.retries=0 PaymentProvider.slow_share=0 | 1s lose-replies Checkout PaymentProvider; 1200ms heal | 4s | Payment provider | charged it all the same | twice
three-zones | | 1s lose-zone b | 1500ms | Load balancer | service discovery has not noticed yet | fault
three-zones | | 1s lose-zone b | 9s | Shop | Shop2 was lost along with zone b, which leaves more | fault
three-zones | Customers.rate=60 | 1s lose-zone b | 8s | A | Zone b is lost, but requests are being answered | fault
three-zones | Customers.rate=60 | 1s isolate-zone a | 8s | A | Zone a is cut off, but requests are being answered | fault
three-zones | | 1s power-cut | 2s | Load balancer | have lost power | fault
starter | A.flush_every=10s | 2s power-cut; 3s power-on | 6s | A | lost power before it had flushed | crashed
autoscaling | Customers.surge_at=1s | | 6s | Shop | gets no help until | balancer
autoscaling | Customers.surge_at=1s Shop.max_instances=2 | | 5s | Shop | at its maximum of 2 instances | starting
autoscaling | Shop.instances=4 Shop.min_instances=1 Customers.rate=230 | 2s crash LoadBalancer | 7s | Load balancer | Shop looked idle, so the autoscaler cut it | starting
autoscaling | Customers.surge_at=1s Shop.target=95 | | 6s | Shop | never scales out | starting
autoscaling | Customers.rate=30 | 1s crash Shop1 | 7s | Shop | with 1 of its 2 instances | 8
Users>Shop>Search | HOLD Shop.autoscale=on Search.workers=64 Search.service_time=200ms | | 5s | Shop | The autoscaler sees only | bottleneck
Users>Shop>Search>Stock>Provider Shop>A | HOLD Search.waiting=hold Provider.service_time=300ms | | 3s | Shop | Provider is healthy | bottleneck
Users>Shop>Search>Provider | HOLD Shop.workers=16 Search.waiting=hold Search.queue=50 Shop.Search.timeout=5s Provider.service_time=150ms | | 3s | Search | the limit is at Search | bottleneck
Users>Shop>Search>Provider | HOLD Search.waiting=hold Shop.Search.timeout=5s Search.Provider.timeout=200ms Provider.service_time=300ms | | 3s | Provider | Further on, Provider takes | healthy
Users>Shop>Provider | HOLD Provider.service_time=150ms Shop.Provider.timeout=5s | | 3s | Shop | the limit is at Shop | slowly
Users>Shop>Provider | HOLD Provider.service_time=15ms Shop.Provider.timeout=5s | 1s slow-part Provider 10 | 3s | Provider | running slowly | healthy
Users>Shop>A | Shop.A.max_calls=1 Shop.A.excess=wait A.read_time=20ms | | 4s | Shop | The pool from Shop to Database A is full | bottleneck
Users>Shop>A | HOLD A.read_time=20ms Shop.workers=32 Shop.A.max_calls=1 Shop.A.excess=wait | | 4s | Shop | The limit is the pool from Shop to Database A, which allows 1 call | limit is at
Users>Shop>A | HOLD A.read_time=20ms Shop.A.max_calls=1 Shop.A.excess=wait Shop.A.optional=on | | 4s | Shop | The limit is the pool from Shop to Database A | limit is at
Users>Shop>Search>A | HOLD A.read_time=20ms Shop.workers=32 Search.A.max_calls=1 Search.A.excess=wait | | 4s | Search | The limit is the pool from Search to Database A | takes
Users>Shop>A | HOLD A.read_time=20ms Shop.workers=1 Shop.A.max_calls=2 Shop.A.excess=wait | | 4s | Shop | the limit is at Shop | pool
Users>Shop>A | HOLD Shop.A.max_calls=2 Shop.A.excess=wait | 1s slow-part A 20 | 4s | A | Database A is running slowly | The limit is
Users>Shop>Queue>Worker>A | Users.writes=100 A.write_time=20ms Worker.service_time=1ms Worker.A.max_calls=1 Worker.A.excess=wait | | 6s | Queue | The limit is the pool from Worker to Database A | prefetch
Users>Shop>Limiter>A | HOLD Shop.workers=16 Limiter.algorithm=leaky-bucket Limiter.rate=50 | | 4s | Limiter | lets only 50 requests a second through | limit is at
Users>Shop>Search | HOLD Shop.service_time=1ms Search.instances=2 Search.workers=1 Search.service_time=20ms | | 4s | Search | Search is overloaded | healthy
Users>Shop>Search | HOLD Shop.service_time=1ms Shop.workers=6 Search.service_time=80ms | | 4s | Search | Search is overloaded | healthy
Users>Shop>Search>A | HOLD Shop.workers=16 Search.waiting=hold Search.workers=1 Search.A.latency=40ms | | 6s | Search | the limit is at Search | Further on
Users>Shop>Search>A | Users.writes=0 Shop.Search.optional=on Search.A.max_calls=1 Search.A.latency=10ms | | 3s | A | the bulkhead from Search to Database A is rejecting calls | takes
Users>Shop>Limiter>A | Users.writes=0 Shop.Limiter.optional=on Limiter.rate=50 | | 4s | Limiter | Limiter rejects | takes
Users>Shop>A | Shop.instances=2 Shop.waiting=hold | | 3s | | Shop1 gets every request and is nearest its limit, with | busy
Users>Shop>A | Shop.A.max_calls=1 | | 2s | Shop | The bulkhead from Shop to Database A is rejecting | pool
Users>Shop>A Shop>Search | Shop.Search.optional=on Shop.Search.timeout=5s | 1s crash Search1 | 4s | Search | further on: Search1 has crashed | fault
Users>Shop>A Shop>B Shop>Cache | B.replicas=0 Shop.B.requests=writes | 1s crash B1 | 4s | B | is down. Its writes fail. | shard
Users>Shop>A Shop>B Shop>Cache | B.replicas=0 | 1s crash B1 | 4s | B | Reads of its keys fail | cache
Users>Shop>A Shop>B | Shop.B.requests=writes A.workers=1 A.read_time=20ms | | 3s | A | is the bottleneck | shard
Users>Shop>A Shop>B | B.replicas=0 Shop.B.optional=on Shop.B.timeout=100ms | 1s crash B1 | 3s | B | writes skipped an optional call | writes fail
Users>Shop>Router>A Router>B | B.replicas=0 Router.B.breaker=on | 1s crash B1 | 4s | B | A breaker from Router to Database B is open | every shard
Users>Shop>A | Shop.A.requests=reads | | 2s | | confirmed writes are not sent to any store | lost
Users>Balancer>Shop>A Balancer>Search>A | | 1s crash Search1 | 7s | Search | requests now go to another service | unanswered
Users>Shop>Search | Search.instances=2 Shop.Search.spread=on | 1s crash Search1 | 5s | Search | with 1 of its 2 instances | balancer";

/// A run of an example, or of routes.
pub(super) fn play(design: &str, settings: &str, commands: &str, until: &str) -> Lab {
    if design.contains('>') {
        parts::play(design, settings, commands, until)
    } else {
        picture::play(&variant(design, settings), commands, until)
    }
}

/// A random graph under random faults. With an even seed it has three zones, one of which fails for
/// a time.
pub(super) fn disrupted(seed: u64) -> (Design, Lab) {
    let has_zones = seed.is_multiple_of(2);
    let zones = if has_zones { "3" } else { "1" };
    let design = graph(seed, true)
        .with_parameters(&[("zones", zones)])
        .unwrap();
    let mut lab = with_random_faults(&design, seed);
    if has_zones {
        let fault = ["lose-zone b", "isolate-zone b", "power-cut zone b"][seed as usize % 3];
        for (at, command) in [("1500ms", fault), ("7s", "restore-zone b")] {
            lab.insert(at.parse().unwrap(), command).unwrap();
        }
    }
    (design, lab)
}

#[track_caller]
pub(crate) fn expect_same_culprit(lab: &Lab) {
    let culprit = Diagnosis::of(lab.scene()).culprit();
    assert_eq!(highlighted(lab.scene()), culprit, "{}", explain(lab).text);
}

#[test]
fn the_sentence_blames_the_root_and_claims_no_more() {
    let cases = CASES
        .replace("SLOW", "1s slow-part Recommendations 35")
        .replace("HOLD", "Shop.waiting=hold Shop.queue=5");
    let mut failures = Vec::new();
    for case in cases.trim().lines() {
        let fields: Vec<&str> = case.split('|').map(str::trim).collect();
        let [design, settings, commands, at, part, expected, forbidden] =
            fields.try_into().unwrap();
        let lab = play(design, settings, commands, at);
        let explanation = explain(&lab);
        let part = lab.scene::<Studio>().system.design().find(part);
        println!("{}", explanation.text);
        expect_same_culprit(&lab);
        if explanation.part != part
            || !explanation.text.contains(expected)
            || explanation.text.contains(forbidden)
        {
            failures.push(format!(
                "{case}\n    {:?}: {}",
                explanation.part, explanation.text
            ));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn a_cascade_keeps_its_topic_and_its_root_while_it_lasts() {
    for (design, settings, commands) in [
        ("dependencies", "", "0s slow-part Recommendations 20"),
        ("dependencies", "", "0s slow-part A 20"),
        (
            "dependencies",
            "Shop.Recommendations.max_calls=6",
            "0s slow-part Recommendations 20",
        ),
        ("news-feed", "", ""),
        (
            "Users>Shop>Search>A",
            "Shop.Search.max_calls=1 A.read_time=30ms Search.service_time=2ms",
            "",
        ),
        ("url-shortener", "Visitors.surge_at=1s", ""),
    ] {
        let mut lab = play(design, settings, commands, "3s");
        let first = explain(&lab);
        for tenth in 31..60 {
            seek(&mut lab, &format!("{tenth}00ms"));
            let explanation = explain(&lab);
            assert_eq!(
                (explanation.topic, explanation.part),
                (first.topic, first.part),
                "{}",
                explanation.text
            );
        }
    }
}

#[test]
fn the_picture_and_the_sentence_agree_on_every_example() {
    for seed in seeds(1, 20) {
        for (example, offset) in faultline_studio::design::EXAMPLES.iter().zip(0..) {
            let mut lab = with_random_faults(
                &everywhere(&example.design(), "rate=30"),
                100 * seed + offset,
            );
            for second in 1..12 {
                seek(&mut lab, &format!("{second}s"));
                expect_same_culprit(&lab);
            }
        }
    }
}

#[test]
fn in_a_random_graph_only_the_slow_part_is_blamed_for_waiting_workers() {
    let mut blamed = 0;
    for seed in seeds(8, 200) {
        let design = everywhere(
            &graph(seed, false),
            "waiting=hold max_calls=0 breaker=off fan_out=1 timeout=5s",
        );
        let slow = ["Search", "Stock", "Worker", "A"][seed as usize % 4];
        let mut lab = start(&design, seed);
        lab.insert("1s".parse().unwrap(), &format!("slow-part {slow} 300"))
            .unwrap();
        seek(&mut lab, "5s");
        if let Some(Finding::Cascade(found)) = Diagnosis::of(lab.scene()).findings.first() {
            assert_eq!(
                Some(found.root.part),
                design.find(slow),
                "{}",
                explain(&lab).text
            );
            blamed += 1;
        }
    }
    assert!(blamed >= 4);
}

#[test]
fn under_random_faults_a_graph_has_evidence_for_every_finding() {
    for seed in seeds(6, 150) {
        let (design, mut lab) = disrupted(seed);
        for second in 1..14 {
            seek(&mut lab, &format!("{second}s"));
            let text = explain(&lab).text;
            let now = status(&lab);

            assert!(text.ends_with('.') && text.chars().count() <= 260, "{text}");
            expect_same_culprit(&lab);
            let link = |from, to| design.link(design.connection(from, to).unwrap());
            for finding in Diagnosis::of(lab.scene()).findings {
                let holds = match &finding {
                    Finding::Cascade(found) => {
                        design.reached_from(found.from)[found.root.part]
                            && match found.symptom {
                                Symptom::Starved(workers) => {
                                    workers.waiting > workers.busy
                                        && workers.held <= now.parts[found.from].load.held
                                }
                                Symptom::Guarded(..) => !link(found.from, found.to).optional,
                                _ => found.root.part != found.to,
                            }
                    }
                    Finding::Degraded(found) => link(found.from, found.to).optional,
                    Finding::Outage(found) if found.impact == Impact::Unanswered => design
                        .incoming(found.machines.part)
                        .any(|index| !design.link(index).optional),
                    Finding::Unavailable(found) => {
                        found.shards == usize::from(design.find("A") != Some(found.part))
                    }
                    _ => true,
                };
                assert!(holds, "{finding:?}");
            }
        }
    }
}

#[test]
fn a_design_with_a_billion_routes_is_explained() {
    let mut routes = "Users>Shop>Queue>Worker Worker>L1x Worker>R1x".to_owned();
    for tier in 1..30 {
        for (from, to) in [("L", "L"), ("L", "R"), ("R", "L"), ("R", "R")] {
            routes += &format!(" {from}{tier}x>{to}{}x", tier + 1);
        }
    }
    let file = parts::file(&routes)
        .replace("database", "service")
        .replace("\"clients\"", "\"clients\"\nwrites = 0");
    let lab = run::<Studio>(&[("design", &file)], &[("1s", "power-cut R30x")], "3s", 1);
    expect_same_culprit(&lab);
    assert!(explain(&lab).text.contains("R30x"));
}
