//! Retesting the shrunk run of a failed test, as the page does after the program is edited.

use faultline_lesson::suite::Failure;
use faultline_lesson::test_runner::{RetestError, retest};
use faultline_run::recording::RecordingRequest;
use faultline_sim::{Kind, Time};
use faultline_systems::commands::Names;
use faultline_tapes::engine;

use super::{Failed, exercise};

/// An edit that makes a counter lose its counts in a crash.
const FORGETS: [&str; 2] = [
    "self.disk.setdefault(\"counts\", {})",
    "self.disk['counts'] = {}",
];

impl Failed {
    pub fn retest(&self, request: &RecordingRequest) -> Result<Option<Failure>, RetestError> {
        retest(self.suite.clone(), &self.scenario, request, &engine())
    }
}

#[test]
fn a_case_fails_in_the_same_way_until_the_program_is_fixed() {
    for (slug, scenario, edit) in [
        ("36-counter", "crash", FORGETS),
        ("36-counter", "recovery", FORGETS),
        ("36-counter", "search", FORGETS),
        ("36-counter", "crash", ["msg.delta", "msg.amount"]),
        ("07-capstone", "search", ["acks >= w", "True"]),
    ] {
        let failed = Failed::after_edit(slug, scenario, edit);
        let mut request = RecordingRequest {
            until: 1,
            ..failed.request()
        };
        let again = failed.retest(&request).unwrap().expect(scenario);
        assert_eq!(
            (&again.found, &again.evidence),
            (&failed.failure.found, &failed.failure.evidence)
        );
        let json = serde_json::to_value(&again).unwrap();
        assert_eq!(
            [&json["verdict"], &json["evidence"]["view"]],
            ["failed", "cluster"]
        );

        request.code = exercise(slug, scenario).1;
        assert_eq!(failed.retest(&request).unwrap(), None, "{slug} {scenario}");
    }
}

#[test]
fn commands_that_no_longer_apply_are_not_held_against_a_program() {
    let failed = Failed::after_edit("36-counter", "recovery", FORGETS);
    let with = |code: &str, command: (u64, String)| {
        let mut request = failed.request();
        request.code = code.into();
        request.panes[0].commands.push(command);
        failed.retest(&request)
    };
    let (_, solution) = exercise("36-counter", "recovery");
    assert_eq!(with(&solution, (1, "drop n1.9999".into())).unwrap(), None);
    assert!(matches!(
        with(&solution, (1, "crash n99".into())),
        Err(RetestError::Invalid(_))
    ));

    let request = failed.request();
    let copy = engine().start(&request, |lab| {
        lab.seek(Time::from_nanos(request.until), u64::MAX);
        let responses = lab
            .entries(0, usize::MAX)
            .filter_map(|entry| match entry.kind {
                Kind::Sent { id, to, .. } if !lab.fault_targets().contains(&to) => {
                    Some((entry.time, id))
                }
                _ => None,
            });
        let (at, id) = responses.last().unwrap();
        (
            at.as_nanos(),
            format!("duplicate {}", Names(&lab.node_names()).message(id)),
        )
    });
    let outdated = with(&request.code, copy.unwrap());
    assert!(
        matches!(outdated, Err(RetestError::Outdated(_))),
        "{outdated:?}"
    );

    let renamed = retest(failed.suite.clone(), "Gone", &request, &engine());
    assert!(matches!(renamed, Err(RetestError::UnknownScenario(_))));
    let empty = RecordingRequest {
        panes: Vec::new(),
        ..request
    };
    assert!(matches!(failed.retest(&empty), Err(RetestError::OtherRun)));
}
