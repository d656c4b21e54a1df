//! The playground's initial state, and the state that a browser tab saves to survive a reload.

use std::rc::Rc;

use faultline_hashes::{Keys, Linked, Setup};
use faultline_saved_work::history::{self, Kind};
use faultline_systems::text::counted;

use crate::app::dom;
use crate::app::storage::{Local, PerTab};

/// The name of the program's version history. A lesson's history is named by its slug, which never
/// has a colon, so the names cannot clash.
pub const HISTORY: &str = "playground:hash";
/// Maximum number of programs from earlier visits that are offered for comparison.
const VERSIONS_MAX: usize = 20;

const ADDRESS: &str = "faultline.hash.address";
const TEXT: &str = "faultline.hash.text";
const VERSIONS: &str = "faultline.hash.versions";
const KEYS: &str = "faultline.hash.keys";
const CHOSEN_KEY: &str = "faultline.hash.key";

pub struct Opening {
    pub setup: Setup,
    /// The editor's text, which may have been edited since it ran.
    pub text: String,
    /// The keys that the learner last pasted or loaded.
    pub own_keys: Option<Rc<[String]>>,
    /// Whether the playground resumes this tab's last visit.
    pub is_resumed: bool,
    /// A notice about a problem with the address.
    pub notice: Option<String>,
}

/// The programs that the learner has run here, oldest first. The page numbers them by position, so
/// the list is cached in the tab's storage to keep those numbers stable.
pub fn versions() -> Vec<Rc<str>> {
    if let Some(versions) = PerTab.get(VERSIONS) {
        return versions.split('\0').map(Rc::from).collect();
    }
    let ran = history::versions(&Local, HISTORY)
        .into_iter()
        .filter(|version| version.kind == Kind::Ran);
    let mut versions: Vec<Rc<str>> = ran
        .take(VERSIONS_MAX)
        .map(|version| version.code.into())
        .collect();
    versions.reverse();
    versions
}

pub fn opening() -> Opening {
    // An address without parameters restores this tab's last state.
    let fragment = dom::fragment();
    let fragment = PerTab
        .get(ADDRESS)
        .filter(|_| !fragment.contains('?'))
        .unwrap_or(fragment);
    let own_keys: Option<Rc<[String]>> = PerTab
        .get(KEYS)
        .map(|keys| keys.split('\n').map(str::to_owned).collect());
    let Linked {
        mut setup,
        keys_left_out,
    } = match Linked::from_address(&fragment) {
        Some(Ok(linked)) => linked,
        Some(Err(error)) => {
            return latest(
                own_keys,
                Some(format!("The link could not be opened: {error}.")),
            );
        }
        None => return latest(own_keys, None),
    };
    let is_resumed = PerTab.get(ADDRESS) == Some(fragment);
    let mut notice = None;
    match (keys_left_out, &own_keys) {
        (Some(count), Some(keys)) if is_resumed && keys.len() == count as usize => {
            setup.keys = Keys::Own(Rc::clone(keys));
            // Release 0.6.0 kept the chosen key in the address, so fall back to that.
            setup.key = PerTab.get(CHOSEN_KEY).unwrap_or(setup.key);
        }
        (Some(count), _) => {
            notice = Some(format!(
                "This link was made with {} that it does not contain, so it shows numbered keys \
                 instead.",
                counted(count.into(), "key", "keys")
            ));
        }
        (None, _) => {}
    }
    Opening {
        text: PerTab
            .get(TEXT)
            .filter(|_| is_resumed)
            .unwrap_or_else(|| setup.code.to_string()),
        own_keys: match &setup.keys {
            Keys::Own(keys) => Some(Rc::clone(keys)),
            Keys::Preset(..) => own_keys,
        },
        setup,
        is_resumed,
        notice,
    }
}

/// Opens a story's step, which owes nothing to this tab.
pub fn staged(address: &str) -> Opening {
    let (setup, notice) = match Linked::from_address(address) {
        Some(Ok(linked)) => (linked.setup, None),
        _ => {
            let notice = "This step is damaged, so it shows the hash playground as that opens.";
            (Setup::default(), Some(notice.to_owned()))
        }
    };
    Opening {
        text: setup.code.to_string(),
        setup,
        own_keys: None,
        is_resumed: false,
        notice,
    }
}

/// Opens with the program that the learner wrote last, if there is one.
fn latest(own_keys: Option<Rc<[String]>>, notice: Option<String>) -> Opening {
    let mut setup = Setup::default();
    let code = history::latest(&Local, HISTORY);
    if !code.is_empty() {
        setup.code = code.into();
    }
    Opening {
        text: setup.code.to_string(),
        setup,
        own_keys,
        is_resumed: false,
        notice,
    }
}

/// Saves the current address and the editor's text in this tab's storage.
pub fn remember_text(text: &str) {
    PerTab.keep(ADDRESS, Some(&dom::fragment()));
    PerTab.keep(TEXT, Some(text));
}

/// Saves the key chosen under *One key* in this tab's storage, because an address that omits the
/// learner's own keys omits this one too.
pub fn remember_chosen_key(key: &str) {
    PerTab.keep(CHOSEN_KEY, Some(key));
}

pub fn remember_versions(versions: &[Rc<str>]) {
    PerTab.keep(VERSIONS, Some(&versions.join("\0")));
}

pub fn remember_keys(keys: &[String]) {
    PerTab.keep(KEYS, Some(&keys.join("\n")));
}
