//! The design as text. What has been typed stays until it is applied or discarded, even across a
//! reload.

use std::ops::Range;
use std::rc::Rc;

use faultline_design::limits::FILE_BYTES_MAX;
use faultline_design::{Design, DesignError};
use faultline_run::format::text::decode;
use faultline_storage::studio::DRAFT;

use super::library::Storage;

/// See the module.
pub struct TextEditor {
    storage: Rc<dyn Storage>,
    text: String,
    /// The design that the text began as; none for a file, or a draft from an earlier visit.
    origin: Option<Design>,
    is_edited: bool,
    error: Option<DesignError>,
}

impl TextEditor {
    pub(super) fn new(storage: Rc<dyn Storage>) -> Self {
        Self {
            storage,
            text: String::new(),
            origin: None,
            is_edited: false,
            error: None,
        }
    }

    /// The text.
    pub fn text(&self) -> &str {
        &self.text
    }

    /// Whether it has changes that have not been applied.
    pub fn is_edited(&self) -> bool {
        self.is_edited
    }

    /// Whether it began as this design. Any other text opens as a design of its own.
    pub fn is_of(&self, design: &Design) -> bool {
        self.origin.as_ref() == Some(design)
    }

    /// Why it could not be applied.
    pub fn error(&self) -> Option<&DesignError> {
        self.error.as_ref()
    }

    /// The line of that error in UTF-16 units, as a browser counts a selection.
    pub fn error_range(&self) -> Option<Range<u32>> {
        let before = self.error.as_ref()?.line?.checked_sub(1)?;
        let mut lengths = self
            .text
            .lines()
            .map(|line| line.encode_utf16().count() as u32);
        let start: u32 = lengths.by_ref().take(before).map(|length| length + 1).sum();
        Some(start..start + lengths.next()?)
    }

    /// A design's text exactly as the reader laid it out, if it was last edited here.
    pub fn applied_text(&self, design: &Design) -> Option<&str> {
        (self.is_of(design) && !self.is_edited).then_some(&self.text)
    }

    pub(super) fn show(&mut self, design: &Design) {
        if self.is_edited {
            return;
        }
        self.error = None;
        match self.storage.store().get(DRAFT) {
            Some(draft) => (self.text, self.origin, self.is_edited) = (draft, None, true),
            None if self.is_of(design) => {}
            None => self.reset(design),
        }
    }

    pub(super) fn show_invalid_file(&mut self, file: &[u8], why: DesignError) {
        let text = Some(file)
            .filter(|file| file.len() <= FILE_BYTES_MAX)
            .and_then(|file| decode(file).ok());
        self.text = text
            .map(|text| text.replace("\r\n", "\n"))
            .unwrap_or_default();
        (self.origin, self.is_edited, self.error) = (None, false, Some(why));
    }

    pub(super) fn set_text(&mut self, text: String) {
        if text.len() <= FILE_BYTES_MAX {
            // Without storage, the text still lasts for as long as the page.
            let _ = self.storage.store().set(DRAFT, &text);
        }
        (self.text, self.is_edited) = (text, true);
    }

    pub(super) fn read(&mut self) -> Option<Design> {
        self.error = None;
        Design::parse(&self.text)
            .map_err(|why| self.error = Some(why))
            .ok()
    }

    pub(super) fn note_applied(&mut self, design: &Design) {
        self.storage.store().remove(DRAFT);
        (self.origin, self.is_edited, self.error) = (Some(design.clone()), false, None);
    }

    pub(super) fn reset(&mut self, design: &Design) {
        self.text = design.to_toml();
        self.note_applied(design);
    }
}
