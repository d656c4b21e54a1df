//! Finds a lesson by the lines that its `hand_outs` lists.

use faultline_lesson::{Course, Lesson};
use faultline_systems::typed::CommandLine;

use super::guides::Module;

/// The lesson that lists a line's program or address, unless it is the one that is open.
pub fn claiming<'a>(
    course: &'a Course,
    line: &CommandLine,
    here: Option<&Lesson>,
) -> Option<&'a Lesson> {
    let address = line
        .request()
        .filter(|_| line.program == "curl")
        .map(|request| format!("localhost:{}", request.port));
    let found = best_match(course.lessons.iter(), |listed| match &address {
        Some(address) => address.starts_with(listed),
        None => listed == line.program,
    })?;
    (here.map(|here| &here.slug) != Some(&found.slug)).then_some(found)
}

/// The lesson for a module: one that lists an option of the line, or its script, or else the
/// earliest script of the module.
pub fn explaining<'a>(
    course: &'a Course,
    module: &Module,
    line: &CommandLine,
) -> Option<&'a Lesson> {
    let lessons = course.lessons.iter();
    let lessons = lessons.filter(|lesson| lesson.opening.system == module.system);
    let is_given = |listed: &str| line.arguments.iter().any(|argument| argument == listed);
    let scripts = module.steps.iter().map(|step| step.program);
    let mut scripts = [line.program.as_str()].into_iter().chain(scripts);
    best_match(lessons.clone(), is_given).or_else(|| {
        scripts.find_map(|script| best_match(lessons.clone(), |listed| listed == script))
    })
}

/// The first of the lessons with the longest matching entry.
fn best_match<'a>(
    lessons: impl DoubleEndedIterator<Item = &'a Lesson>,
    matches: impl Fn(&str) -> bool,
) -> Option<&'a Lesson> {
    let with_length = |lesson: &'a Lesson| {
        let matching = lesson.hand_outs.iter().filter(|listed| matches(listed));
        Some((lesson, matching.map(String::len).max()?))
    };
    let matching = lessons.rev().filter_map(with_length);
    let best = matching.max_by_key(|(_, length)| *length);
    best.map(|(lesson, _)| lesson)
}
