//! Questions that a learner answered wrongly in an instructor's edited copy of a lesson. They are
//! not in the course, and the copy's link may be lost, so each is stored in full for the review.

use faultline_lesson::question::Question;
use faultline_lesson::sentences::PART_BREAK;
use faultline_lesson::{MAX_OPTIONS, Step, plain};
use faultline_run::is_name;
use serde::{Deserialize, Serialize};

use crate::{Full, Store, history};

/// The prefix of their keys; the lesson's slug and the question's id follow.
pub(crate) const KEY_PREFIX: &str = "faultline.missed.v1.";

/// The stored layout, which must never change.
#[derive(Deserialize, Serialize)]
struct Stored {
    ask: String,
    options: Vec<String>,
    answer: usize,
    why: String,
}

/// Turns a step's prediction into a standalone question. The review shows no stage, so the question
/// includes the step's whole narration.
pub fn question_of(step: &Step) -> Question {
    Question {
        id: format!("step-{}", step.id),
        ask: plain(&step.say).trim().replace(PART_BREAK, " "),
        options: step.options.clone(),
        answer: step.answer,
        why: plain(&step.feedback),
    }
}

/// Keeps a question, in place of an earlier wording of it.
///
/// # Errors
/// There is no room.
pub fn keep(store: &dyn Store, slug: &str, question: &Question) -> Result<(), Full> {
    let stored = Stored {
        ask: question.ask.clone(),
        options: question.options.clone(),
        answer: question.answer,
        why: question.why.clone(),
    };
    let text = serde_json::to_string(&stored).unwrap_or_default();
    history::save(store, &key(slug, &question.id), &text)
}

/// Drops a copy's wording of a question, once the learner has answered the course's own.
pub fn forget(store: &dyn Store, slug: &str, id: &str) {
    store.remove(&key(slug, id));
}

fn key(slug: &str, id: &str) -> String {
    format!("{KEY_PREFIX}{slug}.{id}")
}

/// Every readable stored question, with its lesson's slug. Each is validated, because a restored
/// backup may contain anything.
pub(crate) fn all(store: &dyn Store) -> Vec<(String, Question)> {
    let read = |key: &String| {
        let (slug, id) = key.strip_prefix(KEY_PREFIX)?.split_once('.')?;
        let Stored {
            ask,
            options,
            answer,
            why,
        } = serde_json::from_str(&store.get(key)?).ok()?;
        let is_valid = is_name(id) && answer < options.len() && options.len() <= MAX_OPTIONS;
        is_valid.then(|| {
            (
                slug.to_owned(),
                Question {
                    id: id.to_owned(),
                    ask,
                    options,
                    answer,
                    why,
                },
            )
        })
    };
    let mut keys = store.keys();
    keys.sort();
    keys.iter().filter_map(read).collect()
}
