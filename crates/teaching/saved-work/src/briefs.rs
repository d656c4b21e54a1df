//! A learner's work on each design brief: the design in progress, and the designs that have won.

use serde::{Deserialize, Serialize};

use crate::merge::{Merged, combine};
use crate::{Full, Store, history, studio};

pub(crate) const DRAFT_KEY_PREFIX: &str = "faultline.brief.v1.";
pub(crate) const WIN_KEY_PREFIX: &str = "faultline.wins.v1.";
/// The most wins that are kept for one brief.
pub const MAX_WINS: usize = 8;

/// A design that met all of its brief's requirements. This is a stored format.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Win {
    /// The design's file.
    pub design: String,
    /// Dollars a month.
    pub cost_usd: u32,
    /// Its tail latency.
    pub latency_ms: f64,
    /// The share of requests that it answered.
    pub availability_percent: f64,
}

/// Access to the stored work on one brief.
pub struct BriefWork<'a> {
    store: &'a dyn Store,
    draft_key: String,
    wins_key: String,
}

impl<'a> BriefWork<'a> {
    /// The work on a goal of a lesson.
    pub fn of(store: &'a dyn Store, slug: &str, id: &str) -> Self {
        Self {
            store,
            draft_key: format!("{DRAFT_KEY_PREFIX}{slug}.{id}"),
            wins_key: format!("{WIN_KEY_PREFIX}{slug}.{id}"),
        }
    }

    /// The file of the design in progress.
    pub fn draft(&self) -> Option<String> {
        self.store.get(&self.draft_key)
    }

    /// Saves `text` as the design in progress, in place of the version `replaces`. Any other stored
    /// version comes from another tab or an earlier edition of the brief, so it is moved to the
    /// studio's list. Returns whether a design was moved.
    ///
    /// # Errors
    /// The store is full.
    pub fn save_draft(&self, text: &str, replaces: &str, now_ms: u64) -> Result<bool, Full> {
        let other = self
            .draft()
            .filter(|stored| stored != replaces && stored != text);
        if let Some(other) = &other {
            studio::save(self.store, other, now_ms, None)?;
        }
        history::save(self.store, &self.draft_key, text).map(|()| other.is_some())
    }

    /// The designs that have won, the earliest first.
    pub fn wins(&self) -> Vec<Win> {
        let text = self.store.get(&self.wins_key);
        text.and_then(|text| parse(&text)).unwrap_or_default()
    }

    /// Adds a win, or updates the figures of a design that has won before.
    ///
    /// # Errors
    /// The store is full.
    pub fn add_win(&self, win: Win) -> Result<(), Full> {
        merge_wins(self.store, &self.wins_key, &to_json(&[win])).map(drop)
    }
}

/// Merges a backup's design in progress. If a different one is stored here, it stays, and the
/// backup's goes to the studio's list.
pub(crate) fn merge_draft(store: &dyn Store, key: &str, other: &str) -> Result<Merged, Full> {
    match store.get(key) {
        None => history::save(store, key, other)?,
        Some(local) if local == other => {}
        Some(_) => studio::save(store, other, 0, None)?,
    }
    Ok(Merged::Done)
}

pub(crate) fn merge_wins(store: &dyn Store, key: &str, other: &str) -> Result<Merged, Full> {
    combine(store, key, other, parse, |mut wins, others| {
        for win in others {
            match wins.iter_mut().find(|known| known.design == win.design) {
                Some(known) => *known = win,
                None => wins.push(win),
            }
            if wins.len() > MAX_WINS {
                wins.remove(win_to_drop(&wins));
            }
        }
        Ok(to_json(&wins))
    })
}

/// The index of the win to drop: the earliest that is not the best in cost, latency or
/// availability.
fn win_to_drop(wins: &[Win]) -> usize {
    let measures: [fn(&Win) -> f64; 3] = [
        |win| win.cost_usd.into(),
        |win| win.latency_ms,
        |win| -win.availability_percent,
    ];
    let best = measures.map(|measure| {
        (0..wins.len()).min_by(|a, b| measure(&wins[*a]).total_cmp(&measure(&wins[*b])))
    });
    (0..wins.len())
        .find(|index| !best.contains(&Some(*index)))
        .unwrap_or_default()
}

pub(crate) fn parse(text: &str) -> Option<Vec<Win>> {
    let wins: Vec<Win> = serde_json::from_str(text).ok()?;
    (wins.len() <= MAX_WINS).then_some(wins)
}

fn to_json(wins: &[Win]) -> String {
    serde_json::to_string(wins).expect("wins are plain data")
}
