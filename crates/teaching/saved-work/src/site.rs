//! One site's share of the storage that a browser gives to a whole host.
//!
//! A site's keys begin with its path, so `faultline.progress` is stored as
//! `/cs425/faultline.progress`. Releases up to 0.7.0 stored keys without a path, and every site on
//! the host adopts what they left.

use std::collections::BTreeSet;

use crate::history::is_version;
use crate::{Full, Store};

/// The reader's preferences, which apply to every site on the host.
const SETTINGS: [&str; 5] = [
    "faultline.divider",
    "faultline.door",
    "faultline.letter-keys",
    "faultline.theme",
    "faultline.tools",
];
/// The live room's scripts manage these keys, because a room spans sites.
const ROOM_PREFIX: &str = "faultline-room-";
/// Lists the keys without a path that the site reads in place, one on each line. Its presence means
/// that the site has adopted the earlier work.
const INHERITED: &str = "faultline-inherited";

fn is_shared(key: &str) -> bool {
    SETTINGS.contains(&key) || key.starts_with(ROOM_PREFIX)
}

fn is_earlier_work(key: &str) -> bool {
    key.starts_with("faultline") && !is_shared(key)
}

/// The part of a host's store that belongs to one site.
pub struct SiteStore<'a> {
    /// The store that all sites on the host share.
    pub host: &'a dyn Store,
    /// The site's folder, with a slash at both ends.
    pub path: &'a str,
}

impl SiteStore<'_> {
    /// Copies the work that earlier releases saved, unless the site has done so before.
    ///
    /// Versions of programs take most of the room and are rarely rewritten, so they are read in
    /// place instead, as is anything that does not fit twice.
    pub fn adopt(&self) {
        if self.host.get(&self.own(INHERITED)).is_some() {
            return;
        }
        let mut inherited = self.inherited();
        // Write the list first, because the copies may leave no room for it.
        if self.set_inherited(&inherited).is_err() {
            return;
        }
        inherited.retain(|key| is_version(key) || self.copy(key).is_err());
        let _ = self.set_inherited(&inherited);
    }

    fn copy(&self, key: &str) -> Result<(), Full> {
        match (self.host.get(&self.own(key)), self.host.get(key)) {
            (None, Some(text)) => self.set(key, &text),
            _ => Ok(()),
        }
    }

    fn own(&self, key: &str) -> String {
        let path = if is_shared(key) { "" } else { self.path };
        format!("{path}{key}")
    }

    fn inherited(&self) -> Vec<String> {
        match self.host.get(&self.own(INHERITED)) {
            Some(list) => list.lines().map(str::to_owned).collect(),
            None => (self.host.keys().into_iter())
                .filter(|key| is_earlier_work(key))
                .collect(),
        }
    }

    fn inherits(&self, key: &str) -> bool {
        let list = self.host.get(&self.own(INHERITED));
        list.is_none_or(|list| list.lines().any(|line| line == key))
    }

    fn set_inherited(&self, keys: &[String]) -> Result<(), Full> {
        self.host.set(&self.own(INHERITED), &keys.join("\n"))
    }
}

impl Store for SiteStore<'_> {
    fn keys(&self) -> Vec<String> {
        let mut keys = Vec::new();
        let inherited = self.inherited();
        let inherited: BTreeSet<_> = inherited.iter().collect();
        let all = self.host.keys();
        let stored: BTreeSet<_> = all.iter().collect();
        for key in &all {
            // The keys of a site in a subfolder begin with this site's path too.
            let name = key
                .strip_prefix(self.path)
                .filter(|name| !name.contains('/'));
            match name {
                Some(INHERITED) => {}
                Some(name) => keys.push(name.to_owned()),
                None if is_shared(key) => keys.push(key.clone()),
                None if inherited.contains(key) && !stored.contains(&self.own(key)) => {
                    keys.push(key.clone());
                }
                None => {}
            }
        }
        keys
    }

    fn get(&self, key: &str) -> Option<String> {
        let inherited = || self.host.get(key).filter(|_| self.inherits(key));
        self.host.get(&self.own(key)).or_else(inherited)
    }

    fn set(&self, key: &str, text: &str) -> Result<(), Full> {
        self.host.set(&self.own(key), text)
    }

    fn remove(&self, key: &str) {
        self.host.remove(&self.own(key));
        if self.host.get(key).is_none() || !self.inherits(key) {
            return;
        }
        let mut inherited = self.inherited();
        inherited.retain(|other| other != key);
        // A version is removed only to make room, which leaving it to other sites would not do.
        if is_version(key) || self.set_inherited(&inherited).is_err() {
            self.host.remove(key);
        }
    }
}
