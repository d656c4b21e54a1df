//! Grades for a spreadsheet: a row for each student.

use std::io::{self, Write};

use faultline_input::csv::{self, Cell};
use faultline_lesson::suite::Kind;

use super::{Grade, Grades, found};

const HEADER: [&str; 18] = [
    "hand_in",
    "verdict",
    "safety",
    "liveness",
    "efficiency",
    "runs_passed",
    "runs",
    "scenario",
    "seed",
    "expected",
    "found",
    "link",
    "student",
    "student_id",
    "late",
    "points",
    "max_points",
    "feedback",
];

pub fn write(grades: &Grades, out: &mut dyn Write) -> io::Result<()> {
    let mut text = String::new();
    csv::row(HEADER.map(Cell::Text), &mut text);
    for grade in &grades.hand_ins {
        csv::row(cells(grade).iter().map(|cell| Cell::Text(cell)), &mut text);
    }
    out.write_all(text.as_bytes())
}

fn cells(grade: &Grade) -> [String; HEADER.len()] {
    let kind = |kind| {
        grade
            .kinds
            .get(&kind)
            .map_or("", |verdict| verdict.name())
            .to_owned()
    };
    let (row, failure) = grade.worst().unzip();
    // A passing attempt at a goal also shows its scenario, to say which goal was solved.
    let only_scenario = grade.scenarios.first().filter(|_| grade.runs == 1);
    let row = row.or(grade.solved.as_ref().and(only_scenario));
    let mark = &grade.mark;
    [
        grade.name.clone(),
        grade.verdict.name().to_owned(),
        kind(Kind::Safety),
        kind(Kind::Liveness),
        kind(Kind::Efficiency),
        grade.runs_passed.to_string(),
        grade.runs.to_string(),
        row.map(|row| row.name.clone()).unwrap_or_default(),
        failure
            .map(|failure| failure.seed.to_string())
            .unwrap_or_default(),
        failure
            .map(|failure| failure.expected.clone())
            .unwrap_or_default(),
        failure
            .map(found)
            .or(grade.error.clone())
            .or(grade.solved.clone())
            .unwrap_or_default(),
        failure
            .and_then(|failure| failure.link.clone())
            .unwrap_or_default(),
        mark.owner.name.clone(),
        mark.owner.id.clone().unwrap_or_default(),
        if mark.owner.is_late { "late" } else { "" }.to_owned(),
        mark.points
            .map(|points| points.to_string())
            .unwrap_or_default(),
        mark.max_points.to_string(),
        mark.feedback.clone(),
    ]
}
