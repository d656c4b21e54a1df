//! Grades for a person to read.

use std::io::{self, Write};

use faultline_lesson::suite::{Failure, Row, Verdict};
use faultline_lesson::test_runner::{Explored, untested_note};
use faultline_systems::text::pluralise;

use super::{Grade, Grades, found};
use crate::failure::one_line;

/// Writes the grades as text. A single hand-in is shown scenario by scenario. If there are several,
/// only each one's worst failure is shown.
pub fn write(grades: &Grades, out: &mut dyn Write) -> io::Result<()> {
    for grade in &grades.hand_ins {
        match &grade.scenarios[..] {
            [goal] if grades.is_for_goals => write_attempt(grade, goal, grades.total == 1, out)?,
            [_, ..] if grades.is_for_goals => write_attempts(grade, out)?,
            _ => write_program(grade, grades.total == 1, out)?,
        }
        if grade.verdict == Verdict::Passed
            && let Some(covered) = Explored::sentence(&grade.exploration)
        {
            writeln!(out, "  {covered}")?;
        }
        if let Some(lines @ [_, ..]) = grade.untested_lines.as_deref() {
            let phrases = untested_note(lines).into_iter();
            let note: String = phrases.map(|phrase| phrase.text).collect();
            writeln!(out, "  {note}")?;
        }
        if grade.mark.is_shown {
            writeln!(out, "  {}", one_line(&points_line(grade)))?;
        }
    }
    let total = pluralise(grades.total, "hand-in");
    let task = match grades.step {
        "" => String::new(),
        id if grades.is_for_goals => format!(", goal {id}"),
        id => format!(", step {id}"),
    };
    writeln!(
        out,
        "{} of {total} passed {}{task}.",
        grades.passed, grades.lesson
    )
}

fn points_line(grade: &Grade) -> String {
    let mark = &grade.mark;
    let student = if mark.owner.name.is_empty() {
        "Result"
    } else {
        &mark.owner.name
    };
    let late = if mark.owner.is_late { " (late)" } else { "" };
    let line = match mark.points {
        Some(points) => format!("{student}{late}: {points} of {} points.", mark.max_points),
        None => format!("{student}{late}: to be marked by hand."),
    };
    grade
        .notes
        .iter()
        .fold(line, |line, note| line + " " + note)
}

fn write_program(grade: &Grade, in_full: bool, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "{}", one_line(&headline(grade)))?;
    match (&grade.error, grade.worst()) {
        (Some(error), _) => writeln!(out, "  {}", one_line(error)),
        _ if in_full => write_scenarios(grade, out),
        (_, Some((row, failure))) => write_failure(row, failure, out),
        _ => Ok(()),
    }
}

fn write_attempts(grade: &Grade, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "{}: {}", one_line(&grade.name), grade.verdict.name())?;
    grade.scenarios.iter().try_for_each(|goal| {
        let found = goal
            .failure
            .as_ref()
            .map_or("Solved.", |failure| &failure.found);
        writeln!(out, "  {}: {}", goal.id, one_line(found))
    })
}

fn write_attempt(
    grade: &Grade,
    goal: &Row,
    with_link: bool,
    out: &mut dyn Write,
) -> io::Result<()> {
    let name = one_line(&grade.name);
    let failure = goal.failure.as_ref();
    writeln!(out, "{name}: {} (goal {})", grade.verdict.name(), goal.id)?;
    if let Some(found) = failure
        .map(|failure| &failure.found)
        .or(grade.solved.as_ref())
    {
        writeln!(out, "  {}", one_line(found))?;
    }
    match failure.and_then(|failure| failure.link.as_ref()) {
        Some(link) if with_link => writeln!(out, "  Replay: {}", one_line(link)),
        _ => Ok(()),
    }
}

fn headline(grade: &Grade) -> String {
    let mut line = format!("{}: {}", grade.name, grade.verdict.name());
    if grade.error.is_none() {
        let kinds = grade.kinds.iter();
        let kinds = kinds.map(|(kind, verdict)| format!("{} {}", kind.name(), verdict.name()));
        let kinds = kinds.collect::<Vec<_>>().join(", ");
        line += &format!(
            " ({} of {} runs passed; {kinds})",
            grade.runs_passed, grade.runs
        );
    }
    line
}

/// Definitions for a learner who sees test results before the lesson that introduces these terms.
const TERMS_NOTE: &str =
    "  Safety: nothing bad ever happens. Liveness: something good happens in time.";
const SEED_NOTE: &str = "  A seed fixes a run's random choices, so that the run can be repeated.";

fn write_scenarios(grade: &Grade, out: &mut dyn Write) -> io::Result<()> {
    for row in &grade.scenarios {
        let verdict = if row.runs.is_empty() {
            "not run"
        } else {
            row.verdict().name()
        };
        let detail = if row.detail.is_empty() {
            String::new()
        } else {
            format!(": {}", row.detail)
        };
        writeln!(out, "  {verdict:<9}  {}{detail}", row.name)?;
    }
    let mut explained: Vec<&str> = Vec::new();
    for row in &grade.scenarios {
        if let Some(failure) = row
            .failure
            .as_ref()
            .filter(|failure| !explained.contains(&&*failure.found))
        {
            explained.push(&failure.found);
            writeln!(out)?;
            write_failure(row, failure, out)?;
            for (at, command) in &failure.schedule {
                writeln!(out, "    {at:>8}  {}", one_line(command))?;
            }
        }
    }
    for row in &grade.exploration {
        writeln!(out, "\n  Limits of \"{}\": {}", row.name, row.limits)?;
    }
    writeln!(out, "\n{TERMS_NOTE}")?;
    if !explained.is_empty() {
        writeln!(out, "{SEED_NOTE}")?;
    }
    if let Some(link) = grade.worst().and_then(|(_, failure)| failure.link.as_ref()) {
        writeln!(out, "\n  Replay: {}", one_line(link))?;
    }
    Ok(())
}

fn write_failure(row: &Row, failure: &Failure, out: &mut dyn Write) -> io::Result<()> {
    writeln!(
        out,
        "  {}, seed {} ({})",
        row.name,
        failure.seed,
        failure.kind.name()
    )?;
    writeln!(out, "    Expected: {}", failure.expected)?;
    writeln!(out, "    Found: {}", one_line(&found(failure)))
}
