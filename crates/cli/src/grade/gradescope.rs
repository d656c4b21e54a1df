//! One student's grade as Gradescope's `results.json`.

use faultline_course::suite::{Row, Verdict};
use serde_json::{Value, json};

use super::Grade;
use super::junit::details;

pub fn results(grade: &Grade, has_private_runs: bool) -> Value {
    // A failure's seed and link would give away the private runs while students can resubmit.
    let is_withheld = has_private_runs && !grade.scenarios.is_empty();
    let (output, visibility) = match (is_withheld, grade.mark.points) {
        (false, _) => (&*grade.mark.feedback, "visible"),
        (true, Some(_)) => (
            "Your program was tested. The results appear when the grades are published.",
            "after_published",
        ),
        (true, None) => (
            "Not marked automatically, because a test reached no verdict. Tell your instructor.",
            "after_published",
        ),
    };
    let tests = grade.scenarios.iter().map(|row| test(row, visibility));
    // The top-level output has no visibility of its own, so a test carries the feedback.
    let summary = is_withheld.then(
        || json!({"name": "Summary", "output": grade.mark.feedback, "visibility": visibility}),
    );
    json!({
        // Gradescope rejects results without a score.
        "score": grade.mark.points.unwrap_or(0.0),
        "output": output,
        "output_format": "text",
        "test_output_format": "text",
        "test_name_format": "text",
        "extra_data": {"verdict": grade.verdict, "needs_review": grade.mark.points.is_none()},
        "tests": tests.chain(summary).collect::<Vec<_>>(),
    })
}

fn test(row: &Row, visibility: &str) -> Value {
    let (status, output) = match (row.verdict(), &row.failure) {
        (Verdict::Passed, _) => ("passed", row.detail.clone()),
        (_, Some(failure)) => ("failed", details(failure).join("\n")),
        (_, None) => ("failed", "Not run, because another test failed.".to_owned()),
    };
    json!({"name": row.name, "status": status, "output": output, "visibility": visibility})
}
