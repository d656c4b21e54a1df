//! Edits. Each takes a valid design, and gives either another valid design or a reason why not.
//!
//! The edits on offer are found by trying each, so an offer and its edit cannot disagree.

use crate::design::error::Result;
use crate::design::file::title_or_default;
use crate::design::value::BareTime;
use crate::design::{Design, DesignError, Item};

mod calls;
mod insert;
mod place;
mod remove;

impl Design {
    /// Changes one setting, given as text.
    pub fn set(&self, item: Item, name: &str, text: &str) -> Result<Self> {
        let mut design = self.clone_if_contains(item)?;
        design.assign(item, name, text, BareTime::Seconds)?;
        design.validated()
    }

    /// Renames a part, and with it its machines and parameters.
    pub fn rename(&self, part: usize, name: &str) -> Result<Self> {
        let mut design = self.clone_if_contains(Item::Part(part))?;
        design.parts[part].name = name.trim().to_owned();
        design.validated()
    }

    /// Changes the title.
    pub fn retitle(&self, title: &str) -> Result<Self> {
        Self {
            title: title_or_default(title),
            ..self.clone()
        }
        .validated()
    }

    /// Returns a copy of the design to edit, or an error if `item` does not exist, as when a
    /// selected part has since been removed.
    fn clone_if_contains(&self, item: Item) -> Result<Self> {
        if self.items_and_site().any(|other| other == item) {
            Ok(self.clone())
        } else {
            Err(DesignError::new("That is no longer in the design."))
        }
    }

    pub(crate) fn validated(self) -> Result<Self> {
        self.validate().map(|()| self)
    }
}
