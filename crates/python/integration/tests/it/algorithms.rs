//! The exercises on quorums, hashing, balancing and rate limiting, beyond what the lint runs.

use faultline_lesson::specimen::Role;
use faultline_lesson::suite::{Options, Verdict};
use faultline_lesson::test_runner::Testing;
use faultline_run::recording::{RecordingPane, RecordingRequest};
use faultline_sim::Time;
use faultline_systems::Lab;
use faultline_systems::testing::{is_violated, number, seek};

use crate::lessons::{course, engine};

const QUORUMS: &str = include_str!("../../../../../lessons/07-capstone/solution.py");
const BUCKET: &str = include_str!("../../../../../lessons/15-limiter/solution.py");

/// Runs a program for 20 s with one command.
fn run<R>(
    system: &str,
    params: &[(&str, &str)],
    code: String,
    (at_s, command): (u64, &str),
    read: impl FnOnce(&Lab) -> R,
) -> R {
    let pair = |(name, value): &(&str, &str)| ((*name).to_owned(), (*value).to_owned());
    let request = RecordingRequest {
        protocol: String::new(),
        system: system.into(),
        code,
        seed: 1,
        until: Time::from_secs(20).as_nanos(),
        panes: vec![RecordingPane {
            params: params.iter().map(pair).collect(),
            commands: vec![(Time::from_secs(at_s).as_nanos(), command.into())],
        }],
    };
    let finish = |lab: &mut Lab| {
        seek(lab, "20s");
        read(lab)
    };
    engine().start(&request, finish).unwrap()
}

#[test]
fn every_wrong_program_fails_with_other_seeds_too() {
    let course = course();
    for slug in ["07-capstone", "13-hash", "14-policy", "15-limiter"] {
        let lesson = course.lesson(slug).unwrap();
        for suite in lesson.suites.iter() {
            let specimens = suite.specimens(lesson);
            let wrong = specimens
                .iter()
                .filter(|specimen| specimen.role == Role::Wrong);
            assert!(wrong.clone().count() >= 3, "{slug}");
            for specimen in wrong {
                for round in faultline_testing::seeds(1, 8) {
                    let options = Options {
                        round: round as u32 + 1,
                        ..specimen.options()
                    };
                    let testing = Testing::new(suite.clone(), &specimen.code, &options).unwrap();
                    assert_eq!(specimen.problem(&testing.finish(&engine())), None, "{slug}");
                }
            }
        }
    }
}

/// The program must be run again with the search's faults. Replaying what it did without them would
/// blame it for puts that were lost.
#[test]
fn the_search_restarts_a_program_that_drives_its_run() {
    let course = course();
    let suite = &course.lesson("07-capstone").unwrap().suites[0];
    let options = Options {
        only: "search".into(),
        fail_fast: true,
        ..Options::default()
    };
    let verdict = |code: &str| {
        let testing = Testing::new(suite.clone(), code, &options).unwrap();
        testing.finish(&engine()).verdict
    };
    assert_eq!(verdict(QUORUMS), Verdict::Passed);
    let ignores_quorum = QUORUMS.replace("acks >= w", "True");
    assert_eq!(verdict(&ignores_quorum), Verdict::Failed);
}

#[test]
fn a_restarted_client_has_lost_its_variables_and_only_reads() {
    let forgetful = QUORUMS.replace(
        "return newest.value",
        "return newest.value if version else None",
    );
    let figures = |lab: &Lab| ["writes_ok", "reads_wrong"].map(|name| number(lab, name));
    let restart = (5, "restart-client");
    let run = |code| run("capstone", &[("keys", "3")], code, restart, figures);
    assert_eq!(run(QUORUMS.into()), [3.0, 0.0]);
    let [writes, wrong_reads] = run(forgetful);
    assert!(
        writes == 3.0 && wrong_reads >= 3.0,
        "{writes} {wrong_reads}"
    );
}

#[test]
fn a_bucket_without_a_cap_lets_a_double_burst_pass_after_a_rest() {
    let uncapped = BUCKET.replace(
        "min(CAPACITY, self.tokens + earned)",
        "self.tokens + earned",
    );
    for (code, expected) in [(BUCKET.to_owned(), false), (uncapped, true)] {
        let is_doubled = |lab: &Lab| is_violated(lab, "no_double_burst");
        let params = [("algorithm", "custom")];
        let burst = (19, "burst good");
        assert_eq!(
            run("rate-limit", &params, code, burst, is_doubled),
            expected
        );
    }
}
