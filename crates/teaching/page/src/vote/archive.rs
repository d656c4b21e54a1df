//! The polls that the device keeps until the presenter discards them, whichever tab took them.
//!
//! Each poll has a key of its own and a revision, so tabs cannot overwrite each other's votes.

use faultline_saved_work::{Full, Store, history};

use super::poll::Poll;

/// A poll's key is this and its stamp. It lacks the prefix that would put it into backups, which
/// people hand on, because a room's code may end with a broker's password.
const KEY_PREFIX: &str = "faultline-votes.v2.";

fn key(stamp: u64) -> String {
    format!("{KEY_PREFIX}{stamp}")
}

fn keys(store: &dyn Store) -> impl Iterator<Item = String> {
    let keys = store.keys().into_iter();
    keys.filter(|key| key.starts_with(KEY_PREFIX))
}

/// Whether the device has any votes to download.
pub fn has_kept_votes(store: &dyn Store) -> bool {
    keys(store).next().is_some()
}

/// The kept polls, in the order in which they got their first votes.
pub(super) fn polls(store: &dyn Store) -> Vec<Poll> {
    let mut polls: Vec<_> = keys(store).filter_map(|key| read(store, &key)).collect();
    polls.sort_by_key(|poll| poll.stamp);
    polls
}

/// Replaces a poll with another tab's newer copy, and returns whether there was one.
pub(super) fn refresh(store: &dyn Store, poll: &mut Poll) -> bool {
    let kept = poll.stamp.and_then(|stamp| read(store, &key(stamp)));
    let newer = kept.filter(|kept| kept.revision > poll.revision);
    newer.map(|newer| *poll = newer).is_some()
}

fn read(store: &dyn Store, key: &str) -> Option<Poll> {
    let poll = serde_json::from_str(&store.get(key)?).ok();
    poll.filter(Poll::is_well_formed)
}

/// Saves a poll's latest totals, or forgets it if its votes have all been taken back.
pub(super) fn keep(store: &dyn Store, poll: &mut Poll, now_ms: u64) -> Result<(), Full> {
    if refresh(store, poll) {
        return Ok(());
    }
    if !poll.has_votes() {
        if let Some(stamp) = poll.stamp.take() {
            store.remove(&key(stamp));
        }
        return Ok(());
    }
    let unused = || (now_ms..).find(|stamp| store.get(&key(*stamp)).is_none());
    let stamp = poll.stamp.or_else(unused).ok_or(Full)?;
    poll.stamp = Some(stamp);
    poll.revision += 1;
    let json = serde_json::to_string(poll).map_err(|_| Full)?;
    history::save(store, &key(stamp), &json)
}

pub(super) fn discard(store: &dyn Store) {
    keys(store).for_each(|key| store.remove(&key));
}
