//! Distinguishes the learner's own attempts at a goal from the solution that they were shown.
//!
//! After a reload, or in another tab, an attempt comes from the address, which does not say who made
//! its moves. So once a goal's solution has been shown, a key lists the attempts that the learner
//! has made since starting again. Any other attempt may have come from the solution.

use std::hash::{DefaultHasher, Hash, Hasher as _};

use faultline_session::Session;

use crate::results::{self, GoalResult, Results};
use crate::{Full, Store, history};

pub(crate) const KEY_PREFIX: &str = "faultline.shown.v1.";
/// How many of the learner's attempts are remembered. One is not enough, because the URL may lag a
/// few changes behind the stage.
const MAX_ATTEMPTS: usize = 16;

/// Whether a goal's solution has been shown, and which attempts have been the learner's own since.
pub struct Shown<'a> {
    store: &'a dyn Store,
    key: String,
    /// The hashes of the learner's own attempts, the latest first; `None` if the solution was never
    /// shown.
    own_attempts: Option<String>,
}

impl<'a> Shown<'a> {
    /// Reads what is known about a goal of a lesson.
    pub fn read(store: &'a dyn Store, slug: &str, id: &str) -> Self {
        let key = format!("{KEY_PREFIX}{slug}.{id}");
        // Earlier releases recorded a shown solution only in the goal's result, so fall back on
        // that.
        let by_result = || {
            let results = Results::parse(&store.get(&results::key(slug))?)?;
            (results.goal(id) == Some(&GoalResult::Shown)).then(String::new)
        };
        Self {
            own_attempts: store.get(&key).or_else(by_result),
            store,
            key,
        }
    }

    /// Notes that the solution is being shown.
    ///
    /// # Errors
    /// The store is full.
    pub fn note_solution(&mut self) -> Result<(), Full> {
        self.save(String::new())
    }

    /// Notes that the learner has made all the moves of the attempt in a session.
    ///
    /// # Errors
    /// The store is full.
    pub fn note_own(&mut self, session: &Session) -> Result<(), Full> {
        let Some(own_attempts) = &self.own_attempts else {
            return Ok(());
        };
        let attempt_hash = attempt_hash(session);
        if own_attempts.starts_with(&attempt_hash) {
            return Ok(());
        }
        let earlier = own_attempts.split_whitespace().take(MAX_ATTEMPTS - 1);
        let all: Vec<_> = [attempt_hash.as_str()].into_iter().chain(earlier).collect();
        self.save(all.join(" "))
    }

    /// Whether the attempt in a session may have come from the solution, and so earns no credit.
    pub fn covers(&self, session: &Session) -> bool {
        let own_attempts = self.own_attempts.as_ref();
        own_attempts.is_some_and(|own_attempts| !own_attempts.contains(&attempt_hash(session)))
    }

    fn save(&mut self, own_attempts: String) -> Result<(), Full> {
        history::save(
            self.store,
            &self.key,
            self.own_attempts.insert(own_attempts),
        )
    }
}

/// A hash that identifies an attempt, also when it is opened from its link, wherever the cursor is.
/// If another build hashes differently, the learner only has to start that attempt again.
pub(crate) fn attempt_hash(session: &Session) -> String {
    let lab = session.lab(0);
    let mut hasher = DefaultHasher::new();
    lab.values().differences().hash(&mut hasher);
    for command in lab.commands() {
        (command.at.as_nanos(), command.text).hash(&mut hasher);
    }
    format!("{:016x}", hasher.finish())
}
