//! A lab's figures as CSV, with a row for each step. It has no desk numbers and no runs.

use std::collections::BTreeMap;

use faultline_input::csv::{self, Cell};
use serde::{Deserialize, Serialize};

use super::Assignment;
use super::view::Row;

const COLUMNS: &str = "saved_at,lesson,step,number,kind,title,here,stuck,reached,solved,\
                       used_hints,saw_solution,failed_attempts,most_often_unmet,unmet_by";

/// The part of a [`View`](super::View) that says nothing about any one student.
#[derive(Deserialize)]
pub struct Totals {
    assignment: Assignment,
    rows: Vec<Row>,
}

/// The places in a lesson at which a student can be.
#[derive(Serialize)]
pub struct Outline {
    /// The lesson's title.
    pub title: String,
    /// Its steps, its ending and its challenges.
    pub rows: Vec<OutlineRow>,
}

/// One place in a lesson.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct OutlineRow {
    /// Its id, as a student reports it.
    pub id: String,
    /// A step's number, from 1; 0 for an ending or a challenge.
    pub number: usize,
    /// "step", "goal", "exercise", "ending" or "challenge".
    pub kind: &'static str,
    /// Its title.
    pub title: String,
    /// Whether it is outside the lesson's main part.
    pub is_optional: bool,
}

impl Totals {
    /// The slugs of the lab's own lesson, and then of any others that students have opened.
    pub fn lessons(&self) -> Vec<&str> {
        let mut lessons = vec![self.assignment.lesson.as_str()];
        for row in &self.rows {
            if !lessons.contains(&row.place.lesson.as_str()) {
                lessons.push(&row.place.lesson);
            }
        }
        lessons
    }

    /// Every step of the lab's own lesson, and those of other lessons that a student has reached.
    /// `outlines` has the [`lessons`](Self::lessons) that the course knows, by slug.
    pub fn csv(&self, outlines: &BTreeMap<&str, Outline>, saved_at: &str) -> String {
        let mut out = String::new();
        csv::row(COLUMNS.split(',').map(Cell::Text), &mut out);
        let unvisited = Row::default();
        for lesson in self.lessons() {
            let is_assigned = lesson == self.assignment.lesson;
            for step in outlines
                .get(lesson)
                .iter()
                .flat_map(|outline| &outline.rows)
            {
                let is_here = |row: &&Row| row.place.lesson == lesson && row.place.step == step.id;
                let visited = self.rows.iter().find(is_here);
                if let Some(row) = visited.or(is_assigned.then_some(&unvisited)) {
                    csv::row(cells(saved_at, lesson, step, row), &mut out);
                }
            }
        }
        out
    }
}

fn cells<'a>(
    saved_at: &'a str,
    lesson: &'a str,
    step: &'a OutlineRow,
    row: &'a Row,
) -> [Cell<'a>; 15] {
    let count = |count: usize| Cell::Int(count as i64);
    let unmet = row.unmet.as_ref();
    [
        Cell::Text(saved_at),
        Cell::Text(lesson),
        Cell::Text(&step.id),
        match step.number {
            0 => Cell::Empty,
            number => count(number),
        },
        Cell::Text(step.kind),
        Cell::Text(&step.title),
        count(row.here),
        count(row.stuck.map_or(0, |(students, _)| students)),
        count(row.reached),
        count(row.solved),
        count(row.hinted),
        count(row.shown),
        Cell::Int(row.failures as i64),
        unmet.map_or(Cell::Empty, |(condition, _)| Cell::Text(condition)),
        unmet.map_or(Cell::Empty, |(_, students)| count(*students)),
    ]
}
