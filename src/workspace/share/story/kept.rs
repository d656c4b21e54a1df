//! The stories that the device keeps of each lesson, the one that was worked on last first.

use std::cell::RefCell;

use faultline_curriculum::Lesson;
use faultline_sharing::Story;
use faultline_systems::SystemInfo;

use crate::app::storage;

thread_local! {
    /// The story that this page works on, and its lesson's slug; also where the device keeps nothing.
    static OPEN: RefCell<(String, Story)> = RefCell::default();
}

fn key(lesson: &Lesson) -> String {
    format!("faultline.stories.{}", lesson.slug)
}

/// All of a lesson.
pub fn all(lesson: &Lesson) -> Vec<Story> {
    storage::read(&key(lesson), Story::list_from_text)
}

/// The one that this page has changed last.
pub fn open(lesson: &Lesson) -> Option<Story> {
    OPEN.with_borrow(|(slug, story)| (*slug == lesson.slug).then(|| story.clone()))
}

/// The one to work on, and whether this page has worked on it or shows it.
pub fn current(lesson: &Lesson, system: &SystemInfo) -> (Story, bool) {
    if let Some(open) = open(lesson) {
        return (open, true);
    }
    let all = all(lesson);
    let shown = shown(lesson).and_then(|shown| all.iter().find(|one| one.is_same(&shown, system)));
    (
        shown.or(all.first()).cloned().unwrap_or_default(),
        shown.is_some(),
    )
}

/// The story that a lesson was made of, if any.
pub fn shown(lesson: &Lesson) -> Option<Story> {
    Story::from_link(lesson.story.as_ref()?).ok()
}

/// Keeps a story in the place of what it was. If another tab has changed that, both stay.
pub fn keep(lesson: &Lesson, was: Option<&Story>, story: &Story) {
    let mut all = all(lesson);
    all.retain(|other| Some(other) != was && other != story);
    if *story != Story::default() {
        all.insert(0, story.clone());
    }
    storage::write(&key(lesson), &Story::list_to_text(&all));
    OPEN.set((lesson.slug.clone(), story.clone()));
}
