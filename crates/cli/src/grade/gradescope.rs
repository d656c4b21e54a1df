//! One student's grade as Gradescope's `results.json`.

use faultline_lesson::suite::{Failure, Kind, Row, Verdict};
use serde_json::{Value, json};

use super::junit::details;
use super::{Grade, found};

const WITHHELD_NOTICE: &str = "The results appear when the grades are published.";

pub fn results(grade: &Grade, has_private_runs: bool) -> Value {
    // Private runs are the extra ones that `--seed` adds. A failure's seed and link would reveal
    // them while students can still resubmit, so withhold the results until grades are published.
    let is_withheld = has_private_runs && !grade.scenarios.is_empty();
    let error = error_in_first_run(grade);
    let output = match (grade.mark.points, error) {
        _ if !is_withheld => grade.mark.feedback.clone(),
        (None, _) => "Not marked automatically, because a test reached no verdict. Tell your \
                      instructor."
            .to_owned(),
        (_, Some(error)) => format!(
            "Your program has an error: {}\n{WITHHELD_NOTICE}",
            found(error)
        ),
        (_, None) => format!("Your program was tested. {WITHHELD_NOTICE}"),
    };
    let visibility = if is_withheld {
        "after_published"
    } else {
        "visible"
    };
    let tests = grade.scenarios.iter().map(|row| test(row, visibility));
    let tests = tests.chain(load_check(grade).filter(|_| is_withheld));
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

/// The error that ended the very first run, such as a syntax error or a failed import.
///
/// This error is safe to show to the student. The first run is one that the page also makes, and it
/// precedes every private run, so a program cannot leak a private run by putting what it has seen
/// into an exception.
fn error_in_first_run(grade: &Grade) -> Option<&Failure> {
    let first = grade.scenarios.first()?;
    let failure = first.failure.as_ref()?;
    (failure.kind == Kind::Error && first.runs == [Verdict::Failed]).then_some(failure)
}

/// The only test that a student sees while the results are withheld: whether the program's first
/// run raised an error. Returns none if that run reached no verdict.
fn load_check(grade: &Grade) -> Option<Value> {
    let (status, output) = match error_in_first_run(grade) {
        Some(error) => ("failed", found(error)),
        None if grade.scenarios.first()?.runs == [Verdict::Undecided] => return None,
        None => (
            "passed",
            "It raised no error in its first run. This does not show that it is correct."
                .to_owned(),
        ),
    };
    let name = "The program loads and runs";
    Some(json!({"name": name, "status": status, "output": output, "visibility": "visible"}))
}

fn test(row: &Row, visibility: &str) -> Value {
    let (status, output) = match (row.verdict(), &row.failure) {
        (Verdict::Passed, _) => ("passed", row.detail.clone()),
        (_, Some(failure)) => ("failed", details(failure).join("\n")),
        (_, None) => ("failed", "Not run, because another test failed.".to_owned()),
    };
    json!({"name": row.name, "status": status, "output": output, "visibility": visibility})
}
