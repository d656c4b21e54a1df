//! A small, valid lesson that uses each feature of the format once, for tests.

#![allow(dead_code, reason = "no test uses all of it")]

use faultline_compiler::compile;
use faultline_lesson::Course;
use faultline_lesson::parser::Files;
use faultline_run::{Run, TimedCommand};
use faultline_session::Session;

pub fn files() -> Files {
    [
        ("course.toml", include_str!("course.toml")),
        ("01-tiny/lesson.toml", include_str!("lesson.toml")),
        ("01-tiny/lesson.md", include_str!("lesson.md")),
    ]
    .map(|(path, text)| (path.to_owned(), text.to_owned()))
    .into()
}

pub fn course() -> Course {
    compile(&files()).expect("no faults")
}

/// A session of the tiny lesson, which has two panes.
pub fn tiny() -> Session {
    open(course().lessons[0].opening.clone())
}

pub fn open(run: Run) -> Session {
    Session::open(&course(), run).expect("it opens")
}

pub fn pairs(pairs: &[(&str, &str)]) -> Vec<(String, String)> {
    let pair = |(name, value): &(&str, &str)| ((*name).to_owned(), (*value).to_owned());
    pairs.iter().map(pair).collect()
}

/// Commands for all panes, at nanoseconds.
pub fn commands(commands: &[(u64, &str)]) -> Vec<TimedCommand> {
    let command = |(at, text): &(u64, &str)| TimedCommand::new(*at, *text);
    commands.iter().map(command).collect()
}
