//! The course's outline and closing questions, which only the home page and a lesson's end fetch.

use std::sync::OnceLock;

use faultline_curriculum::outline::{LessonOutline, Outline};

use super::quiz::Asked;
use crate::content::{Unloaded, fetch};

static OUTLINE: OnceLock<Outline> = OnceLock::new();

/// Loads the outline, unless that has been done.
pub(crate) async fn load() -> Result<&'static Outline, Unloaded> {
    if let Some(outline) = OUTLINE.get() {
        return Ok(outline);
    }
    let outline = fetch("outline.bin").await?;
    Ok(OUTLINE.get_or_init(|| outline))
}

/// The outline, which is empty until it has loaded.
pub(crate) fn outline() -> &'static Outline {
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
    let asked = |question| Asked { slug, question };
    Ok(questions.into_iter().map(asked).collect())
}
