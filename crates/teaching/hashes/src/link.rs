//! A [`Setup`] as a link.

use std::collections::BTreeSet;

use faultline_run::{
    LINK_VERSION, LinkError, MAX_CODE_BYTES, MAX_RUN_BYTES, decode, encode, from_bytes,
    without_sentence,
};
use faultline_systems::sharding::known::KnownHash;
use faultline_systems::sharding::quality::NodeChange;
use serde::{Deserialize, Serialize};

use crate::key_file::{KEY_CHARS_MAX, KEYS_MAX};
use crate::{ADDRESS, Function, Keys, PRESET_COUNTS, Preset, Setup, Tab};

const VERSION: u64 = 8;
const QUERY: &str = "hashes=";

/// The layout of version 8, which must never change.
#[derive(Deserialize, Serialize)]
struct V8 {
    code: String,
    other: OtherV8,
    keys: KeysV8,
    nodes: [u32; 2],
    tab: String,
    key: String,
}

#[derive(Deserialize, Serialize)]
enum OtherV8 {
    Known(String),
    Program(String),
}

#[derive(Deserialize, Serialize)]
enum KeysV8 {
    Preset(String, u32),
    Own(Vec<String>),
    /// The number of the sender's own keys, which the link does not contain.
    LeftOut(u32),
}

/// Why a link cannot be made or opened.
#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
pub enum HashLinkError {
    /// The programs, with any keys, exceed a link's size.
    #[error("that is more than a link can hold")]
    TooLong,
    /// Its version is above ours.
    #[error("it was made by a newer Faultline, so reload the page")]
    Newer,
    /// It cannot be unpacked.
    #[error("it is cut off or damaged, so copy the whole link again")]
    Damaged,
    /// It unpacks, but this part is unknown or beyond its limits.
    #[error("its {0} is not one that the playground offers")]
    Invalid(&'static str),
}

/// The contents of a link.
#[derive(Debug, PartialEq)]
pub struct Linked {
    /// It has the default keys if the sender's were left out.
    pub setup: Setup,
    /// How many keys were left out.
    pub keys_left_out: Option<u32>,
}

impl Setup {
    /// The URL fragment that restores this set-up, with or without the learner's own keys.
    ///
    /// Leaving out their keys also leaves out the key on the *One key* tab, which starts as one of
    /// them and is likely to resemble one even after editing.
    ///
    /// # Errors
    /// It does not fit in a link.
    pub fn to_address(&self, has_own_keys: bool) -> Result<String, HashLinkError> {
        // Destructure every field, so that adding one fails to compile until someone has decided
        // whether it is private.
        let Self {
            code,
            other,
            keys,
            change,
            tab,
            key,
        } = self;
        let keys = match keys {
            Keys::Preset(preset, count) => KeysV8::Preset(preset.name().to_owned(), *count),
            Keys::Own(keys) if !has_own_keys => KeysV8::LeftOut(keys.len() as u32),
            Keys::Own(keys) if keys.iter().map(String::len).sum::<usize>() > MAX_RUN_BYTES => {
                return Err(HashLinkError::TooLong);
            }
            Keys::Own(keys) => KeysV8::Own(keys.to_vec()),
        };
        if self.has_long_program() {
            return Err(HashLinkError::TooLong);
        }
        let stored = V8 {
            code: code.to_string(),
            other: match other {
                Function::Known(hash) => OtherV8::Known(hash.name().to_owned()),
                Function::Program(code) => OtherV8::Program(code.to_string()),
            },
            key: match keys {
                KeysV8::LeftOut(_) => Self::default().key,
                KeysV8::Preset(..) | KeysV8::Own(_) => key.clone(),
            },
            keys,
            nodes: [change.before, change.after],
            tab: tab.name().to_owned(),
        };
        // Use the same encoding as a run's link, but with the playground's own version number.
        let code = encode(&stored).map_err(|_| HashLinkError::TooLong)?;
        let body = code.split_once('.').unwrap_or_default().1;
        Ok(format!("{ADDRESS}?{QUERY}{VERSION}.{body}"))
    }

    /// The address for the browser's address bar. It leaves out the learner's own keys, because the
    /// browser keeps every address in its history.
    pub fn to_page_address(&self) -> String {
        self.to_address(false)
            .unwrap_or_else(|_| ADDRESS.to_owned())
    }

    fn has_long_program(&self) -> bool {
        self.code.len().max(self.other.code().len()) > MAX_CODE_BYTES
    }
}

impl Linked {
    /// Reads an address of the playground; none if it has no code.
    pub fn from_address(address: &str) -> Option<Result<Self, HashLinkError>> {
        let mut parts = without_sentence(address).split(['?', '&']);
        parts
            .find_map(|part| part.strip_prefix(QUERY))
            .map(Self::from_code)
    }

    fn from_code(code: &str) -> Result<Self, HashLinkError> {
        let (version, body) = code.split_once('.').ok_or(HashLinkError::Damaged)?;
        match version.parse() {
            Ok(VERSION) => {}
            Ok(version) if version > VERSION => return Err(HashLinkError::Newer),
            _ => return Err(HashLinkError::Damaged),
        }
        let stored = decode(&format!("{LINK_VERSION}.{body}"))
            .and_then(|(_, bytes)| from_bytes::<V8>(&bytes));
        stored
            .map_err(|error| match error {
                LinkError::TooLong { .. } | LinkError::TooLarge => HashLinkError::TooLong,
                _ => HashLinkError::Damaged,
            })?
            .checked()
    }
}

impl V8 {
    fn checked(self) -> Result<Linked, HashLinkError> {
        use HashLinkError::Invalid;

        let [before, after] = self.nodes;
        if before == after
            || !self
                .nodes
                .iter()
                .all(|count| (1..=NodeChange::NODES_MAX).contains(count))
        {
            return Err(Invalid("number of nodes"));
        }
        if self.key.chars().count() > KEY_CHARS_MAX {
            return Err(Invalid("key"));
        }
        let keys_left_out = match self.keys {
            KeysV8::LeftOut(count) => Some(count),
            KeysV8::Preset(..) | KeysV8::Own(_) => None,
        };
        let setup = Setup {
            code: self.code.into(),
            other: match self.other {
                OtherV8::Known(name) => {
                    Function::Known(KnownHash::from_name(&name).ok_or(Invalid("second hash"))?)
                }
                OtherV8::Program(code) => Function::Program(code.into()),
            },
            keys: self.keys.checked().ok_or(Invalid("set of keys"))?,
            change: NodeChange { before, after },
            tab: Tab::ALL
                .into_iter()
                .find(|tab| tab.name() == self.tab)
                .ok_or(Invalid("view"))?,
            key: self.key,
        };
        if setup.has_long_program() {
            return Err(HashLinkError::TooLong);
        }
        Ok(Linked {
            setup,
            keys_left_out,
        })
    }
}

impl KeysV8 {
    fn checked(self) -> Option<Keys> {
        match self {
            Self::Preset(name, count) => {
                let preset = Preset::ALL
                    .into_iter()
                    .find(|preset| preset.name() == name)?;
                PRESET_COUNTS
                    .contains(&count)
                    .then_some(Keys::Preset(preset, count))
            }
            Self::Own(keys) => {
                let distinct = keys.iter().collect::<BTreeSet<_>>().len();
                let fit = keys.iter().all(|key| key.chars().count() <= KEY_CHARS_MAX);
                (fit && distinct == keys.len() && (1..=KEYS_MAX).contains(&distinct))
                    .then(|| Keys::Own(keys.into()))
            }
            Self::LeftOut(_) => Some(Keys::default()),
        }
    }
}
