//! Telling an instructor's versions of one lesson apart, so that nobody teaches the wrong one.

use faultline_saved_work::copies::{Origin, Saved};
use faultline_saved_work::edits::Edits;

/// Whether two copies are versions of the same thing. Stories must also share a title, since a
/// lesson may have many.
pub fn are_versions(first: &Edits, second: &Edits) -> bool {
    first.lesson == second.lesson
        && first.story.is_some() == second.story.is_some()
        && (first.story.is_none() || first.title() == second.title())
}

/// Whether the site's links to a lesson's editor lead to `saved`, given `copies` in the order of
/// [`Saved::all`].
pub fn is_default(copies: &[(Saved, Edits)], saved: &Saved, lesson: &str) -> bool {
    let first = copies.iter().find(|(_, edits)| edits.lesson == lesson);
    first.is_some_and(|(first, _)| first.id == saved.id)
}

/// Another version of the copy that has just been opened.
#[derive(Clone, Debug, PartialEq)]
pub struct OtherVersion {
    /// The other version.
    pub saved: Saved,
    /// Whether the site's links lead to the other version.
    pub is_default: bool,
    /// Where the open copy came from, if it has not been edited since.
    arrived_by: Option<Origin>,
}

impl OtherVersion {
    /// Finds another version to warn about, among `copies` in the order of [`Saved::all`].
    /// `opened_by` is the file or link that led to the open copy, whether or not the browser
    /// already had that copy.
    pub fn of(
        copies: &[(Saved, Edits)],
        open: Option<&Saved>,
        edits: &Edits,
        opened_by: Option<Origin>,
    ) -> Option<Self> {
        let versions = copies
            .iter()
            .filter(|(_, other)| are_versions(other, edits));
        let versions: Vec<_> = versions.map(|(saved, _)| saved).collect();
        let is_other = |saved: &&Saved| open.is_none_or(|open| open.id != saved.id);
        let is_behind = is_other(versions.first()?);
        let mut others = versions.iter().copied().filter(is_other);
        let arrived_by = open
            .filter(|open| !open.is_edited)
            .and_then(|open| open.origin);
        let arrived_by = arrived_by.or(opened_by.filter(|_| is_behind));
        let saved = if arrived_by.is_some() {
            others.next()
        } else {
            // Warn of an unedited version that was opened from a file or a link after the last edit
            // here, since it may be the newer work.
            let edited_ms = open?.changed_ms.max(versions[0].changed_ms);
            others.find(|other| !other.is_edited && other.changed_ms > edited_ms)
        }?;
        Some(Self {
            saved: saved.clone(),
            is_default: is_default(copies, saved, &edits.lesson),
            arrived_by,
        })
    }

    /// The notice about the other version, given its date as text.
    pub fn words(&self, date: &str) -> String {
        let opening = self
            .arrived_by
            .map(|origin| format!("This version came from a {}. ", origin.name()));
        let default = if self.is_default {
            " That one stays your default until you change this one."
        } else {
            ""
        };
        format!(
            "{}This browser also has a different version, {}.{default}",
            opening.unwrap_or_default(),
            history(&self.saved, date)
        )
    }
}

/// Where a copy came from and when it last changed, given that time in words.
pub fn history(saved: &Saved, date: &str) -> String {
    match saved.origin {
        None => format!("changed {date}"),
        Some(origin) if saved.is_undated() => format!("opened from a {} on {date}", origin.name()),
        Some(origin) => format!("from a {}, changed {date}", origin.name()),
    }
}
