//! The figures in the lessons' prose are what their runs produce. `prose.txt` says where to look.

use faultline_course::author::{Files, compile};
use faultline_course::{Found, Readings, Session};

use crate::lessons::{lessons, settle};

const NUMBER_WORDS: &str = "zero one two three four five six seven eight nine ten eleven twelve \
    thirteen fourteen fifteen sixteen seventeen eighteen nineteen twenty";

/// The figures between two pieces of text, each with the error that its rounding allows.
fn quoted(prose: &str, before: &str, after: &str) -> Vec<(f64, f64)> {
    let figure = |rest: &str| {
        let (text, _) = rest.split_once(after)?;
        let word = NUMBER_WORDS.split(' ').position(|word| word == text);
        let value = word.map(|number| number as f64).or(text.parse().ok())?;
        let decimals = text.split_once('.').map_or(0, |(_, digits)| digits.len());
        Some((value, 0.5 / 10_f64.powi(decimals as i32)))
    };
    prose.split(before).skip(1).filter_map(figure).collect()
}

fn wrong_figures(files: &Files) -> Vec<String> {
    let course = compile(files).expect("no faults");
    let mut wrong = Vec::new();
    for line in include_str!("prose.txt")
        .lines()
        .filter(|line| !line.starts_with('#'))
    {
        let (place, wording) = line.split_once(": ").expect(line);
        let [slug, step, pane, metric] = place.split(' ').collect::<Vec<_>>()[..] else {
            panic!("{line}")
        };
        let lesson = course.lesson(slug).expect(line);
        let step = lesson
            .steps
            .iter()
            .position(|one| one.id == step)
            .expect(line);
        let mut session = Session::open(&course, lesson.moment(step)).expect(line);
        settle(&mut session);
        let Some(Found::Number(found)) =
            Readings::of(session.lab(pane.parse().expect(line))).find(metric)
        else {
            panic!("no such number: {line}")
        };
        let ((before, after), found) = match wording.split_once("{s}") {
            Some(around) => (around, found / 1000.0),
            None => (wording.split_once("{}").expect(line), found),
        };
        let said = quoted(&files[&format!("{slug}/lesson.md")], before, after);
        if said.is_empty()
            || !said
                .iter()
                .all(|(value, error)| (value - found).abs() <= *error)
        {
            wrong.push(format!(
                "{line} | the run gives {found}, the prose {said:?}"
            ));
        }
    }
    wrong
}

#[test]
fn the_prose_says_what_comes_out_of_the_run() {
    assert_eq!(wrong_figures(&lessons()), [""; 0]);
}

#[test]
fn a_changed_figure_or_a_missing_sentence_is_caught() {
    let mut files = lessons();
    for text in files.values_mut() {
        *text = text
            .replace("moved 246", "moved 247")
            .replace("seven requests", "six requests")
            .replace("2 needs 892 ms", "2 is slow");
    }
    assert_eq!(wrong_figures(&files).len(), 3);
}
