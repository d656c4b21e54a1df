//! A lesson on the map: its picture, title, duration, prerequisites and progress.

use faultline_course::Address;

use super::thumbnail::thumbnail;
use crate::app::Site;
use crate::app::el::{El, el};
use crate::app::progress::Standing;
use crate::content::LessonRef;

/// The whole tile leads to the lesson, by the link in its title.
pub fn tile(site: &Site, lesson: LessonRef, is_next: bool) -> El {
    let progress = site.progress.of(&lesson.0.slug);
    let LessonRef(data) = lesson;
    let steps = data.steps.len();
    let done = progress.steps_done(data);
    let state = match done {
        0 => String::new(),
        _ if done == steps => ", done".to_owned(),
        _ => format!(", {done} of {steps} steps done"),
    };
    let solved = progress.count(data, Standing::Solved);
    let exercises = data.steps.iter().filter(|step| step.by_code).count();
    let standing = match (solved, progress.count(data, Standing::Viewed)) {
        (0, 0) => String::new(),
        (0, _) => ", solution viewed".to_owned(),
        _ if solved == exercises => ", solved".to_owned(),
        (_, 0) => format!(", {solved} of {exercises} exercises solved"),
        (_, viewed) => format!(", {solved} solved, {viewed} with the solution viewed"),
    };
    // A circle that fills.
    let circle = el("i")
        .set("aria-hidden", "true")
        .set("style", format!("--done:{}%", 100 * done / steps.max(1)));
    let time = el("small")
        .child(circle)
        .text(format!("{} min{state}{standing}", data.minutes));
    let title = el("a")
        .set("href", Address::lesson(&data.slug).to_string())
        .text(data.title.as_str());
    let required = data
        .requires
        .iter()
        .filter_map(|slug| LessonRef::find(slug));
    let required: Vec<&str> = required.map(|lesson| lesson.0.title.as_str()).collect();
    let required =
        (!required.is_empty()).then(|| el("small").text(format!("After: {}", required.join("; "))));
    el("li")
        .class_if("tile", is_next, "next")
        .set("data-lesson", data.slug.as_str())
        .child(thumbnail(&data.slug, site.theme))
        .child(el("h3").child(title))
        .child(el("p").text(data.subtitle.as_str()))
        .child(time)
        .child_some(required)
}
