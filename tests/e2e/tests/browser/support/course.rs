//! Which lessons a test walks through.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;
use std::{env, fs, io};

use faultline_compiler::compile;
use faultline_compiler::course_files::read_folder;
use faultline_lesson::{Course, Lesson};

/// The course, read from the lesson folders rather than from the page under test.
pub static COURSE: LazyLock<Course> =
    LazyLock::new(|| compile(&read_folder(&checkout().join("lessons")).unwrap()).unwrap());

/// The root of the repository.
pub fn checkout() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR"))
        .ancestors()
        .nth(2)
        .unwrap()
        .to_owned()
}

/// A link to a story that an earlier release made.
pub fn story_link() -> io::Result<String> {
    let link = fs::read_to_string(checkout().join("tests/compat/1386b63/story-link.txt"))?;
    Ok(link.trim().to_owned())
}

fn address(lesson: &Lesson) -> String {
    format!("#/{}", lesson.slug)
}

/// The addresses of all lessons.
pub fn all() -> Vec<String> {
    COURSE.lessons.iter().map(address).collect()
}

/// The first lesson of each system and every changed one; all of them in a full sweep. The protocols
/// written in Python count as one system, because the page hosts them all alike.
pub fn sample() -> Vec<String> {
    let mut systems = BTreeSet::new();
    changed_or(|lesson| systems.insert((!lesson.has_protocol).then_some(&lesson.opening.system)))
}

/// These lessons and every changed one; all of them in a full sweep.
pub fn changed_and(slugs: &[&str]) -> Vec<String> {
    changed_or(|lesson| slugs.contains(&&*lesson.slug))
}

fn changed_or(mut is_selected: impl FnMut(&'static Lesson) -> bool) -> Vec<String> {
    if env::var_os("FAULTLINE_SWEEP").is_some() {
        return all();
    }
    let changed = env::var("FAULTLINE_CHANGED_FILES").unwrap_or_default();
    let lessons = COURSE.lessons.iter().filter(|lesson| {
        is_selected(lesson) || changed.contains(&format!("lessons/{}/", lesson.slug))
    });
    lessons.map(address).collect()
}
