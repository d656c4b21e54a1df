//! A learner's progress as a file: for another device, or another browser.
//!
//! ```json
//! {
//!   "product": "Faultline progress",
//!   "version": 1,
//!   "lessons": {
//!     "05-sharding": { "done": ["look-up", "add-node"], "guesses": { "add-node": 2 } }
//!   }
//! }
//! ```
//!
//! It is untrusted, as a run file is: it has a size limit and a strict schema, and every error is
//! one line.

use faultline_runtime::text::shortened;
use serde::Deserialize;

use super::layout::{Members, lines, member, quoted};
use crate::link::{MAX_NAME_BYTES, is_name};

/// The version of the format.
const VERSION: u32 = 1;
/// The value of the `product` field.
const PRODUCT: &str = "Faultline progress";
/// The maximum size of a progress file, which is far more than any course needs.
pub const MAX_PROGRESS_BYTES: usize = 64 * 1024;

/// Progress in one lesson.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct LessonSteps {
    /// The lesson's slug.
    pub slug: String,
    /// Ids of the steps that are done.
    pub done: Vec<String>,
    /// Predictions made: step id and the option's index.
    pub guesses: Vec<(String, usize)>,
}

/// Why a text is not a valid progress file.
#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
#[error("this is not a progress file, {{\"product\": \"Faultline progress\", ...}}: {0}")]
pub struct ProgressFileError(String);

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct File {
    product: String,
    version: u32,
    lessons: Members<Lesson>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Lesson {
    done: Vec<String>,
    guesses: Members<usize>,
}

/// Writes progress as a file.
pub fn progress_file(lessons: &[LessonSteps]) -> String {
    let lesson = |lesson: &LessonSteps| {
        let done: Vec<_> = lesson.done.iter().map(|step| quoted(step)).collect();
        let guesses = lesson.guesses.iter();
        let guesses: Vec<_> = guesses
            .map(|(step, option)| member(step, &option.to_string()))
            .collect();
        let guesses = match &guesses[..] {
            [] => "{}".to_owned(),
            some => format!("{{ {} }}", some.join(", ")),
        };
        let done = done.join(", ");
        let steps = format!("{{ \"done\": [{done}], \"guesses\": {guesses} }}");
        member(&lesson.slug, &steps)
    };
    let lessons: Vec<_> = lessons.iter().map(lesson).collect();
    let members = [
        member("product", &quoted(PRODUCT)),
        member("version", &VERSION.to_string()),
        member("lessons", &lines(['{', '}'], 2, &lessons)),
    ];
    lines(['{', '}'], 0, &members) + "\n"
}

/// Reads a file of progress.
///
/// # Errors
/// The text is not a valid progress file. No input makes this panic.
pub fn read_progress_file(text: &str) -> Result<Vec<LessonSteps>, ProgressFileError> {
    let bad = |why: &str| ProgressFileError(shortened(why, 300));
    if text.len() > MAX_PROGRESS_BYTES {
        let bytes = text.len();
        return Err(bad(&format!(
            "it has {bytes} bytes; at most {MAX_PROGRESS_BYTES} are allowed"
        )));
    }
    let text = text.trim_start_matches('\u{feff}');
    let file: File = serde_json::from_str(text).map_err(|why| bad(&why.to_string()))?;
    if file.product != PRODUCT {
        return Err(bad("its \"product\" field does not match"));
    }
    if file.version != VERSION {
        return Err(bad(&format!(
            "its version is {}; this page reads {VERSION}",
            file.version
        )));
    }
    let mut lessons = Vec::new();
    for (slug, Lesson { done, guesses }) in file.lessons.0 {
        let guesses = guesses.0;
        let steps = done.iter().chain(guesses.iter().map(|(step, _)| step));
        if let Some(name) = [&slug]
            .into_iter()
            .chain(steps)
            .find(|name| !is_valid_name(name))
        {
            return Err(bad(&format!("{name:?} is not a valid lesson or step name")));
        }
        lessons.push(LessonSteps {
            slug,
            done,
            guesses,
        });
    }
    Ok(lessons)
}

fn is_valid_name(text: &str) -> bool {
    !text.is_empty() && text.len() <= MAX_NAME_BYTES && is_name(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn sample_progress() -> Vec<LessonSteps> {
        vec![
            LessonSteps {
                slug: "05-sharding".into(),
                done: vec!["look-up".into(), "add-node".into()],
                guesses: vec![("add-node".into(), 2)],
            },
            LessonSteps {
                slug: "08-gossip".into(),
                ..LessonSteps::default()
            },
        ]
    }

    #[test]
    fn a_file_reads_back_as_it_was_and_is_json() {
        for lessons in [sample_progress(), Vec::new()] {
            let file = progress_file(&lessons);
            assert_eq!(read_progress_file(&file), Ok(lessons));
            let json: serde_json::Value = serde_json::from_str(&file).unwrap();
            assert_eq!(json["product"], PRODUCT);
        }
    }

    #[test]
    fn a_malformed_file_is_rejected() {
        let file = progress_file(&sample_progress());
        for (part, other) in [
            ("Faultline progress", "Faultline"),
            ("\"version\": 1", "\"version\": 2"),
            ("[\"look-up\"", "[3"),
            ("\"add-node\": 2", "\"add-node\": -2"),
            ("\"add-node\": 2", "\"add-node\": \"2\""),
            ("\"look-up\"", "\"<b>\""),
            ("\"done\"", "\"undone\""),
            ("05-sharding", ""),
            ("{", "["),
        ] {
            assert!(file.contains(part));
            let wrong = file.replacen(part, other, 1);
            assert!(read_progress_file(&wrong).is_err(), "{wrong}");
        }
        assert!(read_progress_file("").is_err());
        assert!(read_progress_file(&" ".repeat(MAX_PROGRESS_BYTES + 1)).is_err());
    }
}
