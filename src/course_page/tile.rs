//! A lesson on the map: its picture, title, duration, prerequisites and progress.

use faultline_curriculum::roadmap::Path;
use faultline_sharing::Address;
use faultline_storage::review::Review;

use super::review::goals_solved;
use super::thumbnail::thumbnail;
use crate::app::el::{El, el};
use crate::app::outline::outline;
use crate::app::progress::Standing;
use crate::app::{Site, journey};
use crate::content::LessonRef;

/// The whole tile leads to the lesson, by the link in its title. On a path, whose order says what
/// to take when, it leaves out the course's own advice.
pub fn tile(
    site: &Site,
    review: &Review,
    lesson: LessonRef,
    is_next: bool,
    path: Option<&Path>,
) -> El {
    let progress = site.progress.of(&lesson.0.slug);
    let LessonRef(data) = lesson;
    let journey = journey::of(&site.progress);
    let (done, steps) = journey.steps_done(data);
    let minutes = journey.roadmap.main_minutes(data);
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
    let (subtitle, goals) = outline()
        .lesson(&data.slug)
        .map_or(("", 0), |one| (one.subtitle.as_str(), one.goals.len()));
    let goals = match review.solved_in(&data.slug) {
        0 if done == 0 || goals == 0 => None,
        solved => Some(el("small").text(goals_solved(solved, goals))),
    };
    let optional = (path.is_none() && outline().is_optional(&data.slug))
        .then(|| el("span").class("optional").text("Optional"));
    // A circle that fills.
    let circle = el("i")
        .set("aria-hidden", "true")
        .set("style", format!("--done:{}%", 100 * done / steps.max(1)));
    let time = el("small")
        .child(circle)
        .text(format!("{minutes} min{state}{standing}"))
        .child_some(optional);
    let required = data
        .requires
        .iter()
        .filter(|slug| path.is_none_or(|path| !path.lessons.contains(slug)))
        .filter_map(|slug| LessonRef::find(slug));
    let required: Vec<&str> = required.map(|lesson| lesson.0.title.as_str()).collect();
    let required =
        (!required.is_empty()).then(|| el("small").text(format!("After: {}", required.join("; "))));
    picture_link(site, lesson)
        .class_if("tile", is_next, "next")
        .set("data-lesson", data.slug.as_str())
        .child(el("p").text(subtitle))
        .child(time)
        .child_some(goals)
        .child_some(required)
}

/// The start of a tile: the picture and the title.
pub fn picture_link(site: &Site, LessonRef(lesson): LessonRef) -> El {
    let title = el("a")
        .set("href", Address::lesson(&lesson.slug).to_string())
        .text(lesson.title.as_str());
    el("li")
        .child(thumbnail(&lesson.slug, site.theme))
        .child(el("h3").child(title))
}
