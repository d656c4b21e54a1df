//! Tests an incident created with `faultline new --incident`, from the template through to a graded
//! link.

use crate::scratch::Scratch;

#[test]
fn a_new_incident_lints_and_its_response_is_scored_and_graded() {
    let scratch = Scratch::new("incident");
    for command in ["new checkout --incident", "lint"] {
        let reply = scratch.call(command);
        assert_eq!(reply.code, 0, "{reply:?}");
    }
    let evidence = scratch.call("goal 60-checkout diagnose").out;
    for line in [
        "14:00:16  You take over.",
        "WARN queue full",
        "Queue limit: 400",
    ] {
        assert!(evidence.contains(line), "{evidence}");
    }
    let played = scratch.call("goal 60-checkout respond --solution").out;
    let score = |name| {
        played
            .lines()
            .find_map(|line| line.trim().strip_prefix(name))
            .expect(name)
            .trim()
    };
    assert_eq!(score("This attempt"), score("Reference remedy"));
    assert!(score("Doing nothing").ends_with("Not recovered."));
    let graded = scratch.call(&format!(
        "grade 60-checkout {}",
        played.lines().last().unwrap()
    ));
    assert!(
        graded.code == 0 && graded.out.contains(score("This attempt")),
        "{graded:?}"
    );
}
