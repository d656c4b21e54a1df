//! The plans and syllabus tables of `docs/course-plans.md`, against the lessons' titles,
//! prerequisites and times.

use faultline_lesson::Course;
use faultline_session::sharing::Address;

use crate::lessons::course;

const GUIDE: &str = include_str!("../../../../../docs/course-plans.md");
const LESSON_COLUMNS: [&str; 4] = ["take first", "briefs", "lessons", "homework"];
/// A "Go deeper" part, and the lesson that it needs beyond its own lesson's prerequisites.
const DEEPER_NEEDS: (&str, &str) = ("38+", "47-paxos");

fn cells(row: &str) -> impl Iterator<Item = &str> {
    row.trim_matches('|').split('|').map(str::trim)
}

/// The lessons in a cell, such as "06+".
fn numbers<'a>(column: &str, cell: &'a str) -> Vec<&'a str> {
    let is_list = LESSON_COLUMNS.contains(&column);
    cell.split([' ', ',', '(', ')'])
        .filter(|word| is_list && word.starts_with(|c: char| c.is_ascii_digit()))
        .collect()
}

fn tables() -> impl Iterator<Item = &'static str> {
    GUIDE
        .split("\n\n")
        .filter(|block| block.contains("| lessons |"))
}

/// The errors in a table, read from left to right and from top to bottom.
fn table_errors(course: &Course, table: &str) -> Vec<String> {
    let mut errors = Vec::new();
    let mut taken = Vec::new();
    let header = table.lines().next().unwrap();
    for row in table.lines().skip(2) {
        let mut needed = 0;
        for (column, cell) in cells(header).zip(cells(row)) {
            for word in numbers(column, cell) {
                let number = word.trim_end_matches('+').parse().ok();
                let Some(lesson) = course
                    .lessons
                    .iter()
                    .find(|lesson| Some(lesson.number) == number)
                else {
                    errors.push(format!("{word} is not a lesson"));
                    continue;
                };
                if !row.contains(&format!("{word} {}", lesson.title)) {
                    errors.push(format!("{word} is called {}", lesson.title));
                }
                let extra = (word == DEEPER_NEEDS.0).then_some(DEEPER_NEEDS.1);
                let required = lesson.requires.iter().map(String::as_str).chain(extra);
                let missing = required.filter(|slug| !taken.contains(slug));
                errors.extend(missing.map(|slug| format!("{word} needs {slug}")));
                taken.push(lesson.slug.as_str());
                needed += if word.ends_with('+') {
                    lesson.minutes as usize
                } else {
                    lesson.main_minutes()
                };
                if word.ends_with('+') && lesson.main_part.is_none() {
                    errors.push(format!("{word} has no deeper part"));
                }
            }
            // A time covers the lessons between it and the time before it.
            let needed = match column {
                "minutes alone" => std::mem::take(&mut needed),
                "minutes in a room" => 2 * std::mem::take(&mut needed),
                _ => continue,
            };
            if !(needed..=needed * 3 / 2).contains(&cell.parse::<usize>().unwrap()) {
                errors.push(format!("{row} takes {needed} minutes"));
            }
        }
    }
    errors
}

#[test]
fn every_plan_respects_prerequisites_and_allows_the_right_time() {
    let course = course();
    let tables: Vec<_> = tables().collect();
    assert_eq!(tables.len(), 6);
    let found: Vec<_> = tables
        .iter()
        .flat_map(|table| table_errors(&course, table))
        .collect();
    assert!(found.is_empty(), "{found:#?}");
}

#[test]
fn a_bad_plan_is_noticed() {
    let table = "| lessons | minutes alone |\n| --- | --- |\n\
        | 02 Vertical and horizontal scaling, (01 RPC and timeouts), 00, 30 Retries, \
        38+ Two generals and FLP, 91+ Table requests are failing | 5 |";
    let found = table_errors(&course(), table).join("; ");
    let expected = "02 needs 01-nodes; 00 is not a lesson; 30 is called Retries and idempotency; \
        38+ needs 47-paxos; 91+ has no deeper part; ";
    assert!(
        found.starts_with(expected) && found.ends_with("minutes"),
        "{found}"
    );
}

#[test]
fn each_plan_opens_as_a_path_with_the_lessons_of_its_table() {
    let plans = course().plans;
    assert_eq!(plans.len(), 3);
    for (plan, table) in plans.iter().zip(tables()) {
        let header = table.lines().next().unwrap();
        let columns = table.lines().flat_map(|row| cells(header).zip(cells(row)));
        let mut listed = Vec::new();
        for word in columns.flat_map(|(column, cell)| numbers(column, cell)) {
            if !listed.contains(&&word[..2]) {
                listed.push(&word[..2]);
            }
        }
        let on_path: Vec<_> = plan.lessons.iter().map(|slug| &slug[..2]).collect();
        assert_eq!(on_path, listed, "{}", plan.id);

        let address = format!("#/?path={}", plan.id);
        assert!(GUIDE.contains(&address) && GUIDE.contains(&plan.title));
        assert_eq!(Address::parse(&address), Ok(Address::Course));
        assert_eq!(Address::path_in(&address), Some(&*plan.id));
    }
}
