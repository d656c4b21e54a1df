//! `unique-ids`: no two responses have the same ID, which may be any value.

use faultline_runtime::code::Datum;

use super::{Index, hash};
use crate::host::finding::{Finding, FindingKind};
use crate::host::history::History;
use crate::host::message::Body;
use crate::host::schema::Field;
use crate::host::settings::Settings;

pub const ID: Field = Field::any("id");

pub fn request() -> Body {
    Body::new("generate", [])
}

/// For each ID's hash, how often it was returned, and where first.
#[derive(Clone, Debug, Default)]
pub struct Ids(Index);

impl Ids {
    pub fn check(
        &mut self,
        history: &History,
        index: usize,
        settings: &Settings,
    ) -> Option<Finding> {
        let id = history[index].result("id")?;
        let key = (hash(id), 0);
        let (count, first) = self.0.get(&key).copied().unwrap_or((0, index));
        self.0.insert(key, (count + 1, first));
        (count > 0).then(|| {
            let node = settings.name(history[index].node);
            let text = format!("{node} returned {} again", settings.excerpt(id));
            Finding::of(FindingKind::DuplicateId, text, history, &[first, index])
        })
    }

    pub fn is_repeated(&self, id: &Datum) -> bool {
        self.0
            .get(&(hash(id), 0))
            .is_some_and(|(count, _)| *count > 1)
    }
}
