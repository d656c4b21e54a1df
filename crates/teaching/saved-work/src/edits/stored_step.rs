//! Adding a step to a saved story from outside the editor.
//!
//! Every change reads the story from storage again, so it never undoes another tab's work.

use crate::copies::Saved;
use crate::edits::field::MAX_ADDED;
use crate::edits::file::{Edits, Entry};
use crate::{Full, Store};

const NEW_TITLE: &str = "My story";

/// Why a story could not be changed.
#[derive(Clone, Copy, Debug, Eq, PartialEq, thiserror::Error)]
pub enum StepError {
    /// The browser has refused to save it.
    #[error("this browser's storage is full or disabled")]
    Full,
    /// It has no room for another step.
    #[error("that story already has {MAX_ADDED} steps, which is the limit")]
    TooLong,
    /// Another tab has deleted it.
    #[error("that story, or its step, has been deleted")]
    Deleted,
}

impl From<Full> for StepError {
    fn from(_: Full) -> Self {
        Self::Full
    }
}

/// A step of a saved story.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct StoredStep {
    /// The id of the [`Saved`] story.
    pub story: String,
    /// The step's id.
    pub step: String,
}

/// The saved stories that can take a step of any system, the latest first.
pub fn saved_stories(store: &dyn Store) -> Vec<(Saved, Edits)> {
    Saved::all(store).into_iter().filter_map(parsed).collect()
}

fn parsed(saved: Saved) -> Option<(Saved, Edits)> {
    let edits = Edits::from_draft(&saved.file).ok();
    Some((saved, edits.filter(Edits::has_scenes)?))
}

fn load(store: &dyn Store, id: &str) -> Result<(Saved, Edits), StepError> {
    let saved = Saved::load(store, id).and_then(parsed);
    saved.ok_or(StepError::Deleted)
}

impl Edits {
    /// An empty story with a title that no saved one has.
    pub fn next_story(store: &dyn Store) -> Self {
        let stories = saved_stories(store);
        let is_taken = |title: &str| {
            stories
                .iter()
                .any(|(_, story)| story.title() == Some(title))
        };
        let mut title = NEW_TITLE.to_owned();
        for number in 2..stories.len() + 2 {
            if is_taken(&title) {
                title = format!("{NEW_TITLE} {number}");
            }
        }
        Self::story(&title)
    }
}

impl StoredStep {
    /// Adds a step to the end of the story with this id, or to a new story.
    ///
    /// # Errors
    /// Nothing has been changed.
    pub fn add(
        store: &dyn Store,
        story: Option<&str>,
        step: Entry,
        now_ms: u64,
    ) -> Result<Self, StepError> {
        let (former, edits) = story.map(|id| load(store, id)).transpose()?.unzip();
        let mut edits = edits.unwrap_or_else(|| Edits::next_story(store));
        let step = edits.append(step, now_ms).ok_or(StepError::TooLong)?;
        let story = Saved::save(store, former.as_ref(), edits.to_text(), now_ms)?.id;
        Ok(Self { story, step })
    }

    /// Its story, and its index there.
    ///
    /// # Errors
    /// Either has been deleted.
    pub fn find(&self, store: &dyn Store) -> Result<(Edits, usize), StepError> {
        let (_, edits) = load(store, &self.story)?;
        let index = edits.steps.iter().position(|entry| entry.id == self.step);
        Ok((edits, index.ok_or(StepError::Deleted)?))
    }

    /// Moves it to the end of another story, or to a new one.
    ///
    /// # Errors
    /// Nothing has been changed.
    pub fn move_to(
        &self,
        store: &dyn Store,
        story: Option<&str>,
        now_ms: u64,
    ) -> Result<Self, StepError> {
        if story == Some(&self.story) {
            return Ok(self.clone());
        }
        let (mut edits, index) = self.find(store)?;
        let moved = Self::add(store, story, edits.steps.remove(index), now_ms)?;
        self.remove(store)?;
        Ok(moved)
    }

    /// Takes it out of its story. A story that has nothing else but its title is deleted.
    ///
    /// # Errors
    /// It has been deleted already.
    pub fn remove(&self, store: &dyn Store) -> Result<(), StepError> {
        let (former, _) = load(store, &self.story)?;
        let (mut edits, index) = self.find(store)?;
        edits.steps.remove(index);
        if edits == Edits::story(edits.title().unwrap_or_default()) {
            former.delete(store);
        } else {
            // The former time keeps any other chosen story the latest. A shorter file always fits.
            let _ = Saved::save(store, Some(&former), edits.to_text(), former.changed_ms);
        }
        Ok(())
    }

    /// Changes its heading.
    ///
    /// # Errors
    /// Nothing has been changed.
    pub fn set_heading(&self, store: &dyn Store, text: &str, now_ms: u64) -> Result<(), StepError> {
        self.change(store, now_ms, |edits, index| {
            edits.steps[index].heading = Some(text.to_owned());
        })
    }

    /// Changes its story's title.
    ///
    /// # Errors
    /// Nothing has been changed.
    pub fn set_title(&self, store: &dyn Store, text: &str, now_ms: u64) -> Result<(), StepError> {
        self.change(store, now_ms, |edits, _| edits.set_title(text))
    }

    fn change(
        &self,
        store: &dyn Store,
        now_ms: u64,
        change: impl FnOnce(&mut Edits, usize),
    ) -> Result<(), StepError> {
        let (former, _) = load(store, &self.story)?;
        let (mut edits, index) = self.find(store)?;
        change(&mut edits, index);
        Saved::save(store, Some(&former), edits.to_text(), now_ms)?;
        Ok(())
    }
}
