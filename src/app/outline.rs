//! The course's outline and closing questions, which only the home page and a lesson's end fetch.

use std::sync::OnceLock;

use faultline_curriculum::outline::{LessonOutline, Outline};

use super::quiz::Asked;
use crate::content::{Unloaded, copy, fetch};

static OUTLINE: OnceLock<Outline> = OnceLock::new();

/// Loads the outline, unless that has been done.
pub(crate) async fn load() -> Result<&'static Outline, Unloaded> {
    if OUTLINE.get().is_none() {
        let loaded = fetch("outline.bin").await?;
        OUTLINE.get_or_init(|| loaded);
    }
    Ok(outline())
}

/// The outline, with the open copy in place of its lesson. It is empty until it has loaded.
pub(crate) fn outline() -> &'static Outline {
    copy::current().map_or_else(of_course, |copy| copy.outline)
}

/// The same as the course has it.
pub(crate) fn of_course() -> &'static Outline {
    static EMPTY: OnceLock<Outline> = OnceLock::new();
    (OUTLINE.get()).unwrap_or_else(|| EMPTY.get_or_init(Outline::default))
}

/// Loads a lesson's closing questions.
pub(crate) async fn questions(lesson: &'static LessonOutline) -> Result<Vec<Asked>, Unloaded> {
    if lesson.questions.is_empty() {
        return Ok(Vec::new());
    }
    let slug = lesson.slug.as_str();
    let questions: Vec<_> = fetch(&format!("{slug}.questions.bin")).await?;
    let asked = |question| Asked {
        slug,
        question,
        keeps_order: false,
    };
    Ok(questions.into_iter().map(asked).collect())
}
