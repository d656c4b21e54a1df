//! Following a request through parallel calls, pools and hedges, and to several stores.

use std::collections::BTreeMap;

use faultline_sim::{Span, Time};
use faultline_studio::event::Event;
use faultline_studio::explain::explain;
use faultline_studio::follow::{Category, Follower, Phase, Subject, duration};
use faultline_studio::message::RequestId;
use faultline_testing::seeds;

use super::explain::{disrupted, play};
use crate::follow::{expect_report, follow, text};
use crate::watch::watch;

/// One case per line: an example or routes, settings, commands, a category, phrases that the report
/// of one of the category's cases must contain, and the remedy.
const CASES: &str = "
news-feed # # # Slow # the slowest of 20 parallel calls | one of its slow requests | > Feed | in parallel # Hedge reads after
news-feed # Feed.Posts.hedge_after=40ms # # Slow # before it hedges:  40.0 ms | overtaken by its hedge | too late | : hedge #
dependencies # # 1s slow-part Recommendations 35 # Failed # tied up waiting for Recommendations, which was running slowly # Calls at once
dependencies # Shop.Recommendations.max_calls=6 # 1s slow-part Recommendations 35 # Typical # without an optional response from Recommendations | does not call Recommendations: too many #
Users>Shop>A # Shop.A.max_calls=1 Shop.A.excess=wait A.read_time=20ms # # Slow # waiting for a free connection | waits in its pool | Work at A1 #
Users>Shop>A # Shop.A.breaker=on Shop.A.timeout=50ms A.replicas=0 # 1s crash A1 # Failed # the breaker from Shop1 to Database A was open #
checkout # PaymentProvider.slow_share=10 # # Duplicate # stops waiting | retries | applies it again # Pass on the idempotency key
Users>Shop>Provider Shop>Stock>Provider # Users.payments=50 # # Duplicate # a separate call | applies it again # from Shop and Stock
Users>Shop>Provider Shop>A # Users.writes=0 Users.payments=100 A.replicas=0 Shop.A.timeout=100ms # 1s crash A1 # Failed # failed, but was charged | Provider charges | Another of the payment's calls | Nothing cancels # Call Provider last
Users>Shop>A # Shop.A.optional=on Shop.A.timeout=50ms Shop.A.loss=30 # # Lost # The optional call to Database A fails | has succeeded | so it is lost # Optional
Users>Shop>A Shop>B # Users.keys=3 Shop.B.optional=on Shop.B.timeout=50ms Shop.B.loss=30 # # Stale # The optional call to Database B fails | B1 answers | without reaching this store # Optional
Users>Shop>A Shop>B # Users.keys=3 B.replica_reads=on Shop.B.fan_out=2 # # Stale # B1 stores | B2 answers | B2 has not copied # Read from replicas
Users>Shop>A # Site.zones=2 A.zone=b # 1s lose-zone b # Lost # A1 stores | one b | so it is lost # another zone
Users>Shop>A Shop>Queue>Worker>A # Users.writes=100 Queue.instances=2 # # Typical # waits for its mirror | > Work at A1 #";

#[test]
fn each_wait_and_anomaly_of_a_graph_is_reported_with_its_remedy() {
    for case in CASES.trim().lines() {
        let fields: Vec<&str> = case.split('#').map(str::trim).collect();
        let [design, settings, commands, category, phrases, remedy] = fields.try_into().unwrap();
        let category = Category::ALL
            .into_iter()
            .find(|known| format!("{known:?}") == category)
            .unwrap();
        let lab = play(design, settings, commands, "3s");
        expect_report(&lab, category, phrases);
        match follow(&lab, Subject::Case(category, 0)).remedy {
            Some(actual) => assert!(!remedy.is_empty() && actual.contains(remedy), "{actual}"),
            None => assert_eq!(remedy, ""),
        }
    }
}

#[test]
fn the_critical_path_takes_the_slower_of_two_parallel_calls() {
    for (calls, path) in [("parallel", &[10, 80][..]), ("sequence", &[10, 80, 30])] {
        let constant =
            "Shop.distribution=constant Search.distribution=constant Stock.distribution=constant";
        let settings = format!(
            "Users.rate=5 Shop.calls={calls} Search.service_time=80ms Stock.service_time=30ms {constant}"
        );
        let report = follow(
            &play("Users>Shop>Search Shop>Stock", &settings, "", "2s"),
            Subject::TYPICAL,
        );
        let work = report
            .waterfall
            .critical_path()
            .filter(|segment| segment.phase == Phase::Work);
        assert!(
            work.map(|segment| segment.span())
                .eq(path.iter().copied().map(Span::from_millis))
        );
        assert_eq!(
            text(&report).contains("> > Work at Stock1"),
            calls == "parallel"
        );
        let position_of = |phrase: &str| text(&report).find(phrase).unwrap();
        assert!(position_of("Work at Search1") < position_of("Work at Stock1"));
    }
}

#[test]
fn a_wide_fan_out_lists_its_critical_call_first() {
    let report_text = text(&follow(
        &play("news-feed", "", "", "2s"),
        Subject::Case(Category::Slow, 0),
    ));
    assert!(
        report_text.find("\nWork at Posts").unwrap() < report_text.find("\n> ").unwrap(),
        "{report_text}"
    );
    assert_eq!(
        report_text.matches("in parallel").count(),
        19,
        "{report_text}"
    );
}

#[test]
fn a_retry_follows_its_own_failure_rather_than_a_siblings() {
    // Rejections come back at different times, and without jitter each backoff is known exactly.
    let settings = "Users.rate=5 Search.workers=1 Search.queue=1 Shop.Search.fan_out=8 \
                    Shop.Search.retries=2 Shop.Search.backoff=50ms Shop.Search.jitter=off";
    let lab = play("Users>Shop>Search", settings, "", "5s");
    for id in 1..=10 {
        let report = follow(&lab, Subject::Request(RequestId(id)));
        let backoffs = report
            .waterfall
            .critical_path()
            .filter(|segment| segment.phase == Phase::Backoff);
        assert!(
            backoffs
                .map(|segment| segment.span())
                .eq([50, 100].map(Span::from_millis)),
            "{}",
            text(&report)
        );
    }
}

#[test]
fn the_sentence_leads_to_its_orphaned_charge() {
    let commands = "1s lose-replies Shop Provider; 1200ms heal";
    let lab = play(
        "Users>Shop>Provider",
        "Users.payments=50 Users.Shop.timeout=2s",
        commands,
        "4s",
    );
    let rows = faultline_studio::results::rows(&lab, None);
    let row = rows
        .iter()
        .find(|row| row.metric == "orphaned_charges")
        .unwrap();
    assert_eq!((row.is_bad, row.case), (true, explain(&lab).follow));
    let note = format!("Provider has {} orphaned charges.", row.value);
    assert!(lab.view().mechanism.describe().concat().contains(&note));
    let report_text = text(&follow(&lab, explain(&lab).follow.unwrap()));
    assert!(
        report_text.contains("was charged")
            && report_text.contains("reply from Provider to Shop1 is lost"),
        "{report_text}"
    );
}

#[test]
fn in_a_random_graph_every_critical_path_adds_up_and_every_anomaly_has_a_cause() {
    for seed in seeds(5, 120) {
        let mut lab = disrupted(seed).1;
        let mut latencies = BTreeMap::new();
        watch(&mut lab, Time::from_secs(10), |lab, event| {
            if let Event::Finished { request, .. } = event {
                latencies.insert(request.id, lab.now().since(request.began));
            }
        });
        for (id, latency) in latencies.into_iter().step_by(29) {
            assert_eq!(
                follow(&lab, Subject::Request(id)).waterfall.latency,
                Some(latency)
            );
        }
        for category in [
            Category::Lost,
            Category::Duplicate,
            Category::Stale,
            Category::Ghost,
        ] {
            let count = Follower::new(&lab, Subject::TYPICAL).count(category);
            for index in (0..count).step_by(count as usize / 2 + 1) {
                let report = follow(&lab, Subject::Case(category, index));
                let report_text = text(&report);
                let faults = report.causes.iter().filter(|step| step.is_fault);
                assert!(
                    faults.count() >= 2
                        || report_text.contains("from the queue")
                        || report_text.contains("takes over"),
                    "{report_text}"
                );
            }
        }
    }
}

#[test]
fn a_hedged_or_retried_call_counts_once_and_from_its_first_attempt() {
    for (settings, ending) in [
        (
            "Search.workers=64 Shop.Search.hedge_after=10ms",
            "its hedge.",
        ),
        (
            "Search.workers=9 Search.queue=8 Shop.Search.retries=5 Shop.Search.backoff=10ms",
            "a retry.",
        ),
    ] {
        let settings = format!("Users.rate=5 Users.writes=0 Shop.Search.fan_out=20 {settings}");
        let lab = play("Users>Shop>Search", &settings, "", "9s");
        let mut repeats = 0;
        for id in 1..=25 {
            let report = follow(&lab, Subject::Request(RequestId(id)));
            if report.summary.ends_with(ending) {
                let step = |label: &str| {
                    report
                        .waterfall
                        .critical_path()
                        .find(|segment| segment.label == label)
                        .unwrap()
                };
                let waited = step("Shop1 → Users").from.since(step("Work at Shop1").to);
                let expected = format!("waited {} for the slowest of 20 ", duration(waited));
                assert!(report.summary.contains(&expected), "{}", text(&report));
                repeats += 1;
            }
        }
        assert!(repeats > 0, "{settings}");
    }
}

#[test]
fn a_repeated_payments_summary_agrees_with_its_causes() {
    let settings = "Users.rate=10 Users.writes=0 Users.payments=100 Users.Balancer.timeout=9s \
                    Shop.instances=2 Balancer.Shop.retries=2 Balancer.Shop.timeout=3s \
                    Provider.service_time=20ms Shop.Provider.retries=1 Shop.Provider.timeout=300ms";
    let commands = "1s lose-replies Shop Provider; 3s heal";
    let lab = play("Users>Balancer>Shop>Provider", settings, commands, "2s");
    let follower = Follower::new(&lab, Subject::Case(Category::Duplicate, 0));
    let count = follower.count(Category::Duplicate);
    assert_eq!(
        follower.position(),
        Some(format!("1 of {count} by 2.000\u{a0}s"))
    );
    for index in 0..count {
        let report = follow(&lab, Subject::Case(Category::Duplicate, index));
        let report_text = text(&report);
        let agrees = |shop: &str| {
            report.summary.contains(&format!("to {shop} was lost"))
                && report_text.contains(&format!("to {shop} is lost"))
        };
        assert!(agrees("Shop1") || agrees("Shop2"), "{report_text}");
        assert!(!report.summary.contains("key"), "{report_text}");
    }
}
