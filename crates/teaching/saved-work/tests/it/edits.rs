//! Edited copies of the real lessons.

mod editor;
mod labels;
mod publishing;
mod scenes;
mod steps;
mod stored;
mod story_folder;
mod texts;
mod typed;

use std::path::{Path, PathBuf};
use std::sync::LazyLock;

use faultline_compiler::Selection;
use faultline_lesson::{Course, Lesson};
use faultline_saved_work::edits::{Edited, Editor, Edits, Original, Place};

static SELECTION: LazyLock<Selection> = LazyLock::new(|| {
    let files = faultline_compiler::course_files::read_folder(&path("lessons")).unwrap();
    Selection::new(files, Default::default())
});
static COURSE: LazyLock<Course> = LazyLock::new(|| SELECTION.compile().unwrap().course);
static ORIGINALS: LazyLock<Vec<Original>> = LazyLock::new(|| {
    let lessons = COURSE.lessons.iter();
    lessons
        .map(|lesson| SELECTION.original(lesson).unwrap())
        .collect()
});

fn path(relative: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("../../..")
        .join(relative)
}

fn compat_file(file: &str) -> String {
    std::fs::read_to_string(path("tests/compat").join(file)).unwrap()
}

fn original(slug: &str) -> &'static Original {
    let mut all = ORIGINALS.iter();
    all.find(|original| original.lesson().slug == slug).unwrap()
}

/// An editor on an unchanged copy, with a step's form open.
fn editor_at(slug: &str, step: &str) -> Editor {
    let mut editor = Editor::new(original(slug), Edits::of(slug));
    editor.select(Place::Step(step.to_owned()));
    assert_eq!(editor.selected().id(), Some(step));
    editor
}

/// A lesson with the entries of a file.
fn edited(slug: &str, entries: &str) -> Edited {
    let text = format!("format = 9\nlesson = \"{slug}\"\n{entries}");
    original(slug).apply(&Edits::from_text(&text).unwrap())
}

fn ids(lesson: &Lesson) -> Vec<&str> {
    lesson.steps.iter().map(|step| &*step.id).collect()
}

fn messages(edited: &Edited) -> String {
    let messages: Vec<_> = edited
        .problems
        .iter()
        .map(|problem| &*problem.message)
        .collect();
    messages.join("\n")
}
