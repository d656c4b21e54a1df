//! Version 3 of links and story links: version 1 followed by fingerprints. Frozen.

use serde::{Deserialize, Serialize};

use super::bounded::list;
use super::v1;

/// A run.
#[derive(Deserialize, Serialize)]
pub struct Run {
    /// The run, normally with all its parameters.
    pub run: v1::Run,
    /// Its fingerprint at the cursor.
    pub fingerprint: Option<u64>,
}

/// A story.
#[derive(Deserialize, Serialize)]
pub struct Story {
    /// The story, normally with all the parameters of its runs.
    pub story: v1::Story,
    /// The fingerprint of each step's run.
    #[serde(deserialize_with = "list::<_, _, 16>")]
    pub fingerprints: Vec<Option<u64>>,
}

impl From<v1::Story> for Story {
    fn from(story: v1::Story) -> Self {
        Self {
            story,
            fingerprints: Vec::new(),
        }
    }
}
