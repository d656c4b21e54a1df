//! A static site's files, shared by `cargo xtask` and by `faultline site` and `serve`.
//!
//! It knows nothing about lessons, so that xtask stays quick to compile.

mod address;
mod engine;
pub mod http;
mod lesson_page;
mod link_preview;
pub mod live;
mod offline;
pub mod output;
mod room;
mod site;
mod title;

use std::collections::BTreeMap;
use std::fmt::Display;
use std::path::Path;

use sha2::{Digest as _, Sha256};

pub use address::SiteAddress;
pub use offline::SERVICE_WORKER;
pub use room::BrokerAddress;
pub use site::{INDEX, NOTICES, SOURCE, Site};

/// Files by their addresses within a site, with `/` between folders.
pub type Files = BTreeMap<String, Vec<u8>>;

/// Enough of a hash to tell versions apart, in hexadecimal.
pub fn short_hash(hash: Sha256) -> String {
    let hash = hash.finalize();
    hash[..6].iter().map(|byte| format!("{byte:02x}")).collect()
}

/// The address by which a browser asks for a file: a page's is that of its folder.
fn address_of(file: &str) -> &str {
    let folder = file.strip_suffix(INDEX);
    let folder = folder.filter(|folder| folder.is_empty() || folder.ends_with('/'));
    folder.unwrap_or(file)
}

/// The error message for a failed operation on a file.
fn cannot(verb: &str, path: &Path, why: impl Display) -> String {
    format!("cannot {verb} {}: {why}", path.display())
}

/// The part of a text between the first `start` and the next `end`.
fn between(text: &str, start: &str, end: &str) -> Option<std::ops::Range<usize>> {
    let from = text.find(start)? + start.len();
    Some(from..from + text[from..].find(end)?)
}
