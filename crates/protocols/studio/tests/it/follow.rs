//! Following requests and anomalies in real runs.

use std::collections::BTreeMap;

use faultline_runtime::Lab;
use faultline_runtime::testing::{number, seek};
use faultline_sim::{Span, Time};
use faultline_studio::event::Event;
use faultline_studio::follow::{Category, Follower, Phase, Report, Subject, duration, moment};
use faultline_studio::message::RequestId;
use faultline_testing::seeds;

use crate::audit::with_random_faults;
use crate::parts::play;
use crate::picture;
use crate::watch::watch;

const PLAIN: &str = "Users>Shop>A";
const CACHED: &str = "Users>Shop>A Shop>Cache";
const QUEUED: &str = "Users>Shop>A Shop>Queue>Worker>A";

fn try_follow(lab: &Lab, subject: Subject) -> Result<Report, String> {
    let mut follower = Follower::new(lab, subject);
    loop {
        match follower.result() {
            Some(result) => return result.cloned().map_err(str::to_owned),
            None => follower.work(),
        }
    }
}

/// Follows a request or an anomaly, and checks that its critical path has no gap or overlap.
pub(crate) fn follow(lab: &Lab, subject: Subject) -> Report {
    let report = try_follow(lab, subject).unwrap();
    let mut at = report.request.began;
    for segment in report.waterfall.critical_path() {
        assert!(
            segment.from == at && segment.to >= at,
            "{segment:?} in {}",
            text(&report)
        );
        at = segment.to;
    }
    let total = at.since(report.request.began);
    assert!(
        report
            .waterfall
            .latency
            .is_none_or(|latency| latency == total),
        "{}",
        text(&report)
    );
    report
}

pub(crate) fn text(report: &Report) -> String {
    let mut text = format!("{}. {}\n", report.title, report.summary);
    for step in &report.causes {
        text += &format!("{} {}\n", moment(step.at), step.text);
    }
    for segment in &report.waterfall.segments {
        let note = segment.note.as_deref().unwrap_or_default();
        text += &format!(
            "{}{}: {note} {}\n",
            "> ".repeat(segment.depth),
            segment.label,
            duration(segment.span())
        );
    }
    text.replace('\u{a0}', " ")
}

/// Asserts that the report of one of the first 16 cases contains `phrases`, which are separated by
/// " | ", in that order.
#[track_caller]
pub(crate) fn expect_report(lab: &Lab, category: Category, phrases: &str) {
    let mut report_text = String::new();
    for index in 0..Follower::new(lab, Subject::TYPICAL).count(category).min(16) {
        let report = follow(lab, Subject::Case(category, index));
        report_text = text(&report);
        if phrases
            .split(" | ")
            .try_fold(&*report_text, |rest, phrase| {
                Some(rest.split_once(phrase)?.1)
            })
            .is_some()
        {
            println!("{report_text}");
            let mut lab = lab.clone();
            for step in &report.causes {
                lab.seek(step.at, u64::MAX);
                assert!(
                    step.message.iter().all(|id| lab.message(id).is_some()),
                    "{step:?}"
                );
            }
            return;
        }
    }
    panic!("no case says {phrases}; the last is\n{report_text}");
}

#[test]
fn under_random_faults_every_waterfall_adds_up_and_every_anomaly_has_a_cause() {
    for seed in seeds(6, 120) {
        let mut lab = with_random_faults(seed);
        let mut latencies = BTreeMap::new();
        watch(&mut lab, Time::from_secs(15), |lab, event| {
            if let Event::Finished { request, .. } = event {
                latencies.insert(request.id, lab.now().since(request.began));
            }
        });
        for (id, latency) in latencies.into_iter().step_by(29) {
            let report = follow(&lab, Subject::Request(id));
            assert_eq!(report.waterfall.latency, Some(latency));
            // The client is never paused or crashed, so each attempt is answered or times out.
            assert!(
                !text(&report).contains("The client waits"),
                "{}",
                text(&report)
            );
        }
        for category in [
            Category::Lost,
            Category::Duplicate,
            Category::Stale,
            Category::Ghost,
        ] {
            let count = Follower::new(&lab, Subject::TYPICAL).count(category);
            for index in (0..count).step_by(count as usize / 4 + 1) {
                let report = follow(&lab, Subject::Case(category, index));
                let report_text = text(&report);
                let faults = report.causes.iter().filter(|step| step.is_fault).count();
                let has_cause = faults >= 2
                    || report_text.contains("from the queue")
                    || report_text.contains("takes over");
                assert!(
                    has_cause && (4..=20).contains(&report.causes.len()),
                    "{report_text}"
                );
            }
        }
    }
}

#[test]
fn the_phases_agree_with_the_settings_and_the_meters() {
    let lab = play(
        "Users>Shop",
        "Shop.workers=1 Shop.distribution=constant Shop.service_time=8ms",
        "1s pause Users",
        "2s",
    );
    let count = number(&lab, "requests");
    let mut waited = 0.0;
    for id in 1..=count as u64 {
        let totals = follow(&lab, Subject::Request(RequestId(id)))
            .waterfall
            .segments;
        let spans = |phase| {
            totals
                .iter()
                .filter(move |segment| segment.phase == phase)
                .map(|segment| segment.span())
        };
        assert!(spans(Phase::Work).eq([Span::from_millis(8)]));
        waited += spans(Phase::Queueing).map(Span::as_millis_f64).sum::<f64>();
    }
    assert!(
        waited > count && (waited / count - number(&lab, "part.Shop.wait_ms_mean")).abs() < 0.1
    );
}

#[test]
fn a_waterfall_names_each_kind_of_wait() {
    let impatient = "Users.rate=5 Shop.distribution=constant Shop.service_time=80ms Users.Shop.timeout=50ms Users.Shop.retries=1 Users.Shop.backoff=20ms";
    for (routes, set, faults, category, phrases) in [
        (
            "Users>Shop",
            impatient,
            "",
            Category::Failed,
            "failed after 120 ms | times out on Shop1 | > Work at Shop1: done after the client gave up 80.0 ms | too late | Backoff at the client:  20.0 ms | retry 1",
        ),
        (
            CACHED,
            "Users.writes=100 A.replication=sync",
            "",
            Category::Typical,
            "Work at A1 | A1 waits for a replica | invalidation",
        ),
        (
            PLAIN,
            "",
            "1s pause A1; 1300ms resume A1",
            Category::Slow,
            "A1 is paused",
        ),
        (
            PLAIN,
            "",
            "1s crash A1",
            Category::Failed,
            "lost because A1 is down",
        ),
        (
            QUEUED,
            "Users.writes=100 Queue.prefetch=1",
            "",
            Category::Typical,
            "confirmed by the queue | It stayed there for | before A1 stored it | > Waiting in the queue | > Work at A1",
        ),
        (
            "Users>Limiter>Shop",
            "Limiter.algorithm=leaky-bucket Limiter.rate=90",
            "",
            Category::Slow,
            "Held back by Limiter",
        ),
    ] {
        expect_report(&play(routes, set, faults, "3s"), category, phrases);
    }
}

#[test]
fn a_lost_write_is_followed_to_its_failover_or_its_disk() {
    for (routes, faults, phrases) in [
        (
            PLAIN,
            "1s crash A1",
            "A1 stores | has succeeded | 1.000 s A1 crashes | A2 takes over | A1 had not sent",
        ),
        (
            PLAIN,
            "500ms cut A1>A2; 1s crash A1",
            "is cut | copy from A1 to A2 is lost | A1 crashes | A2 takes over | did not have",
        ),
        (
            QUEUED,
            "0s crash Worker1; 1s restart Queue --empty",
            "The queue accepts | has succeeded | empty disk | so it is lost",
        ),
    ] {
        expect_report(
            &play(routes, "Users.writes=100", faults, "4s"),
            Category::Lost,
            phrases,
        );
    }
    let lab = play(
        CACHED,
        "Users.keys=20 A.replicate_every=2s",
        "2900ms crash A1",
        "7s",
    );
    expect_report(
        &lab,
        Category::Ghost,
        "A1 stores | Cache1 stores | A1 crashes | so it is lost | Cache1 answers | no longer has",
    );
}

#[test]
fn a_split_brain_is_followed_to_its_partition() {
    let routes = "Users>Shop>A Bots>Worker>A";
    let partition = "0s partition Users,Shop1,A1";
    let lab = play(
        routes,
        "Users.writes=0 Users.keys=3 Bots.keys=3",
        partition,
        "4s",
    );
    expect_report(
        &lab,
        Category::Stale,
        "A partition | A2 takes over | A2 stores | A1 answers | does not know",
    );
    let lab = play(routes, "Users.writes=3", partition, "6s");
    expect_report(
        &lab,
        Category::Lost,
        "A partition | A2 takes over | believing | has succeeded | so it is lost",
    );
}

#[test]
fn a_duplicate_is_followed_to_both_of_its_attempts() {
    for (routes, set, faults, phrases) in [
        (
            PLAIN,
            "Users.Shop.retries=1 Users.Shop.loss=10",
            "",
            "A1 applies | reply from Shop1 to the client is lost | stops waiting | retries | applies it again",
        ),
        (
            PLAIN,
            "Shop.A.retries=1 Shop.A.timeout=30ms",
            "",
            "still handling | Shop1 cannot tell | applies it again",
        ),
        (
            PLAIN,
            "",
            "1s duplication 10",
            "The network duplicates | applies it again",
        ),
        (
            QUEUED,
            "Queue.redeliver_after=200ms",
            "1s cut Worker1>Queue",
            "is cut | reply from Worker1 to the queue is lost | no acknowledgement | applies it again",
        ),
    ] {
        expect_report(
            &play(routes, &format!("Users.payments=50 {set}"), faults, "3s"),
            Category::Duplicate,
            phrases,
        );
    }
}

#[test]
fn a_stale_read_is_followed_to_where_its_value_came_from() {
    for (routes, set, faults, phrases) in [
        (
            CACHED,
            "Cache.invalidate=false",
            "",
            "A1 answers | Cache1 stores | a new value | Nothing tells Cache1 | Cache1 answers | s after the write was confirmed",
        ),
        (
            PLAIN,
            "A.replica_reads=true Users.read_back=100",
            "",
            "has succeeded | A client sends read | A2 answers | straight after the write was confirmed",
        ),
        (
            CACHED,
            "Shop.A.latency=50ms",
            "",
            "A1 answers | a new value | before the old value gets there | Cache1 stores | Cache1 answers",
        ),
        (
            CACHED,
            "Shop.Cache.loss=20 Shop.Cache.timeout=10ms",
            "",
            "invalidation from Shop1 to Cache1 is lost | Cache1 answers",
        ),
        (
            CACHED,
            "Cache.single_flight=true Cache.ttl=10ms Shop.A.latency=100ms Users.rate=300 Users.read_back=100 Shop.service_time=1ms",
            "",
            "A1 answers | a new value | single flight",
        ),
        (
            PLAIN,
            "A.workers=64 A.write_time=80ms Shop.A.timeout=20ms Shop.A.retries=10",
            "",
            "a new value | late attempt at the older | A1 answers",
        ),
        (
            PLAIN,
            "A.replica_reads=true",
            "",
            "A1 stores | has succeeded | A2 answers | has not copied | Only now does A2",
        ),
        (
            QUEUED,
            "Worker.service_time=100ms",
            "",
            "The queue accepts | A1 answers | from the queue | A1 stores",
        ),
    ] {
        expect_report(
            &play(
                routes,
                &format!("Users.keys=3 Users.writes=30 {set}"),
                faults,
                "5s",
            ),
            Category::Stale,
            phrases,
        );
    }
}

#[test]
fn every_case_can_be_followed_however_many_there_are() {
    let lab = play(
        PLAIN,
        "Users.writes=100 A.replicate_every=10s",
        "2s crash A1",
        "6s",
    );
    let count = number(&lab, "lost_writes") as u64;
    assert!(count > 150);
    let middle = follow(&lab, Subject::Case(Category::Lost, count / 2));
    assert_eq!(follow(&lab, Subject::Request(middle.request.id)), middle);
    assert!(try_follow(&lab, Subject::Case(Category::Lost, count)).is_err());

    let mut lab = play(CACHED, "Users.keys=3 Cache.invalidate=false", "", "2s");
    let last = Subject::Case(Category::Stale, number(&lab, "stale_reads") as u64 - 1);
    let while_fresh = follow(&lab, last);
    seek(&mut lab, "60s");
    assert_eq!(follow(&lab, last), while_fresh);
}

#[test]
fn a_long_search_is_spread_over_many_slices() {
    // The last stale value was cached at the very start, so the follower has to search back through
    // the whole run.
    let lab = play(CACHED, "Users.keys=3 Cache.invalidate=false", "", "50s");
    let mut follower = Follower::new(
        &lab,
        Subject::Case(Category::Stale, number(&lab, "stale_reads") as u64 - 1),
    );
    for _ in 0..lab.events() / 10_000 {
        follower.work();
    }
    assert!(lab.events() > 30_000 && follower.result().is_none());
}

#[test]
fn a_number_that_no_request_has_is_refused() {
    let lab = play(
        "Users>Shop Bots>Shop",
        "Bots.rate=1",
        "1s restart Users --empty",
        "2s",
    );
    for id in [0, 100, 100_001, u64::MAX] {
        let refusal = try_follow(&lab, Subject::Request(RequestId(id))).unwrap_err();
        assert_eq!(
            refusal,
            format!("No client had made request {id} by 2.000\u{a0}s.")
        );
    }
}

#[test]
fn long_work_is_put_down_to_chance_or_to_a_slow_machine() {
    for (faults, why) in [
        ("", "service times vary"),
        ("0s slow Shop1 3", "running slowly"),
    ] {
        let phrases = format!("Work at Shop1: far above the mean of 10.0 ms | {why}");
        expect_report(
            &play("Users>Shop", "", faults, "3s"),
            Category::Slow,
            &phrases,
        );
    }
}

#[test]
fn a_remedy_is_named_only_where_it_works() {
    let remedy = |lab: &Lab, category| follow(lab, Subject::Case(category, 0)).remedy;
    let count = |lab: &Lab, category| Follower::new(lab, Subject::TYPICAL).count(category);
    for (routes, faults, category, [before, after], expected) in [
        (
            PLAIN,
            "1s crash A1",
            Category::Lost,
            ["A.replicate_every=10s", "A.replication=sync"],
            "one replica has it too",
        ),
        (
            PLAIN,
            "1s duplication 10",
            Category::Duplicate,
            ["Shop.idempotency=false", "Shop.idempotency=true"],
            "Idempotency keys",
        ),
        (
            PLAIN,
            "",
            Category::Stale,
            ["A.replica_reads=true", "A.replica_reads=false"],
            "Read from replicas",
        ),
        (
            CACHED,
            "",
            Category::Stale,
            ["Cache.invalidate=false", "Cache.invalidate=true"],
            "Invalidate on write",
        ),
    ] {
        let [before, after] = [before, after].map(|set| {
            play(
                routes,
                &format!("Users.keys=10 Users.writes=30 Users.payments=30 {set}"),
                faults,
                "5s",
            )
        });
        assert!(remedy(&before, category).unwrap().contains(expected));
        // With invalidation on, a read that races with a write can still cache an old value, as the
        // remedy says. So allow a few stale reads.
        let allowed = if routes == CACHED {
            count(&before, category) / 10
        } else {
            0
        };
        assert!(count(&after, category) <= allowed, "{expected}");
    }
    let lab = play(
        QUEUED,
        "",
        "0s crash Worker1; 1s restart Queue --empty",
        "3s",
    );
    assert_eq!(remedy(&lab, Category::Lost), None);
    let lab = play(
        CACHED,
        "Users.keys=3 Users.writes=30 Shop.A.latency=50ms",
        "",
        "3s",
    );
    assert_eq!(remedy(&lab, Category::Stale), None);
}

#[test]
fn a_summary_names_the_cause_beneath_a_timeout() {
    for (set, faults, cause) in [
        (
            "A.replicas=1 A.replication=sync",
            "1s crash A2",
            "at A1, waiting for a replica. A1 applied it",
        ),
        (
            "A.workers=1 A.write_time=200ms A.read_time=200ms Customers.rate=20",
            "",
            "in the queue at A1.",
        ),
        (
            "A.replicas=0",
            "1s crash A1",
            "was lost because A1 was down.",
        ),
        (
            "A.replicas=0",
            "1s pause A1; 5s resume A1",
            "at A1, which was paused.",
        ),
    ] {
        let lab = picture::play(&picture::variant("starter", set), faults, "3s");
        let report = follow(&lab, Subject::FAILED);
        let report_text = text(&report);
        assert!(report.summary.contains(cause), "{report_text}");
        assert!(
            report_text.contains("→ Load balancer") && !report_text.contains("LoadBalancer"),
            "{report_text}"
        );
    }
}

#[test]
fn a_summary_says_when_it_counts_only_the_part_of_a_wait_before_a_timeout() {
    let design = picture::variant("starter", "A.replicas=0");
    let lab = picture::play(&design, "1s pause A1; 5s resume A1", "3s");
    let summary = follow(&lab, Subject::FAILED).summary;
    assert!(
        summary.contains("Before its caller gave up, it spent"),
        "{summary}"
    );
}

#[test]
fn a_summary_says_that_a_confirmed_write_is_still_queued() {
    let lab = play(QUEUED, "Users.writes=100", "0s crash Worker1", "1s");
    let summary = follow(&lab, Subject::TYPICAL).summary;
    assert!(summary.contains("It was still there at"), "{summary}");
}

#[test]
fn a_stale_read_from_a_synchronous_replica_shows_the_acknowledgement_and_the_heal() {
    let set = "Users.keys=3 Users.writes=30 Users.rate=200 A.replicas=2 A.replication=sync A.replica_reads=true A.replica_latency=40ms";
    expect_report(
        &play(PLAIN, set, "1s partition A2; 1500ms heal", "2s"),
        Category::Stale,
        "cuts off A2 | A3 copies | has succeeded | The network heals | A2 answers",
    );
}

#[test]
fn a_step_knows_its_part_whatever_the_parts_are_called() {
    // Call the database Work. If a step's part were found from its text, "Work at Shop1" would be
    // attributed to that database.
    let lab = play(
        "Users>Shop>Work",
        "Work.replicate_every=2s",
        "2s crash Work1",
        "5s",
    );
    let report = follow(&lab, Subject::Case(Category::Lost, 0));
    let work = report
        .waterfall
        .critical_path()
        .filter(|segment| segment.phase == Phase::Work);
    assert!(work.map(|segment| segment.part).eq([1, 2]));
    assert_eq!(report.part_at(report.request.began), Some(0));
    assert_eq!(report.part_at(Time::from_secs(2)), Some(2));
}

#[test]
fn a_report_names_the_finding_that_stood_in_the_requests_way() {
    let crash = "1s crash B1; 1s crash B2";
    let routes = "Users>Shop>Router>A Router>B Shop>Queue>Worker>Router";
    let report = follow(
        &play(routes, "Users.writes=100", crash, "4s"),
        Subject::TYPICAL,
    );
    assert!(
        report.summary.ends_with("its writes blocked Worker."),
        "{}",
        report.summary
    );
    assert_eq!(report.obstacle.unwrap().part(), Some(4));

    let lab = play("Users>Shop>Router>A Router>B", "", crash, "4s");
    assert_eq!(
        follow(&lab, Subject::FAILED).obstacle.unwrap().part(),
        Some(4)
    );
    assert_eq!(follow(&lab, Subject::SLOW).obstacle, None);
}
