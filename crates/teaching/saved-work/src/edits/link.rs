//! Encodes edits as a link, and decodes them. The link holds the text of their file, compressed in
//! the same way as a run.

use faultline_lesson::parser::MAX_FILE_BYTES;
use faultline_run::{LINK_VERSION, decode, encode, from_bytes};
use faultline_session::sharing::Address;
use faultline_sim::Fingerprint;

use crate::edits::file::{Edits, FileError, is_id};
use crate::edits::scene::STORY;

/// Why a link cannot be made or opened.
#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
pub enum CopyLinkError {
    /// The texts and programs exceed a link's size.
    #[error("the changes are too long for a link; shorten them, or remove an added step")]
    TooLong,
    /// It cannot be unpacked.
    #[error("the link is cut off or damaged; copy the whole link again")]
    Damaged,
    /// It unpacks, but not to a file of edits.
    #[error("the link's changes cannot be read ({0})")]
    File(#[from] FileError),
    /// The address names one lesson, and the changes another.
    #[error("the link's changes are to {0}, which is not the lesson in its address")]
    OtherLesson(String),
    /// The site does not have the original.
    #[error("this is an edited copy of the lesson {0}, which this site does not have")]
    NoOriginal(String),
    /// The address has only a [`StoryName`], and the story is not to be found.
    #[error("this address names a story that is not here; ask its author for the story's file")]
    NoStory,
}

/// A story that an address names instead of holding it.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum StoryName<'a> {
    /// One that is too long for a link, by its [digest](Edits::digest). Only a browser that has its
    /// file can open it.
    Saved(&'a str),
    /// One that the site publishes.
    Published(&'a str),
}

impl<'a> StoryName<'a> {
    /// The name in an address, if it has one.
    pub fn in_address(address: &'a Address) -> Option<Self> {
        match address.edits()?.split_once('.')? {
            ("saved", digest) => Some(Self::Saved(digest)),
            ("course", name) if is_id(name) => Some(Self::Published(name)),
            _ => None,
        }
    }

    /// The address at which the story begins.
    pub fn to_address(self) -> Address {
        let code = match self {
            Self::Saved(digest) => format!("saved.{digest}"),
            Self::Published(name) => format!("course.{name}"),
        };
        Address::lesson(STORY).with_edits(Some(&code))
    }
}

impl Edits {
    /// The code that goes after `story=` in an address. It never has the speaker notes.
    ///
    /// # Errors
    /// It does not fit in a link.
    pub fn to_link(&self) -> Result<String, CopyLinkError> {
        let text = self.without_notes().to_toml();
        let fits = self.has_scenes() || text.len() <= MAX_FILE_BYTES;
        let code = encode(&text).ok().filter(|_| fits);
        let code = code.ok_or(CopyLinkError::TooLong)?;
        let (_, body) = code.split_once('.').unwrap_or_default();
        Ok(format!("{}.{body}", self.format))
    }

    /// The address at which the copy begins.
    ///
    /// # Errors
    /// As [`Self::to_link`].
    pub fn to_address(&self) -> Result<Address, CopyLinkError> {
        Ok(Address::lesson(&self.lesson).with_edits(Some(&self.to_link()?)))
    }

    /// Like [`Self::to_address`], for the author's own browser, where a story need not fit in a link.
    pub fn to_own_address(&self) -> Option<Address> {
        let named = || StoryName::Saved(&self.digest()).to_address();
        self.to_address()
            .ok()
            .or_else(|| self.has_scenes().then(named))
    }

    /// A hash of everything that students see.
    pub fn digest(&self) -> String {
        let mut hash = Fingerprint::new();
        hash.text(&self.without_notes().to_toml());
        format!("{:016x}", hash.value())
    }

    /// The edits in an address, which are untrusted; none if it has no such code.
    ///
    /// # Errors
    /// The code is damaged, or belongs to another lesson.
    pub fn in_address(address: &Address) -> Result<Option<Self>, CopyLinkError> {
        let (Address::Lesson { slug, .. }, Some(code)) = (address, address.edits()) else {
            return Ok(None);
        };
        if StoryName::in_address(address).is_some() {
            return Err(CopyLinkError::NoStory);
        }
        let (_, body) = code.split_once('.').unwrap_or_default();
        let text = decode(&format!("{LINK_VERSION}.{body}"))
            .and_then(|(_, bytes)| from_bytes::<String>(&bytes))
            .map_err(|_| CopyLinkError::Damaged)?;
        let edits = Self::from_text(&text)?;
        if edits.lesson != *slug {
            return Err(CopyLinkError::OtherLesson(edits.lesson));
        }
        Ok(Some(edits))
    }
}
