//! Stories in links and in browser storage.

use faultline_lesson::Course;
use faultline_run::format::{storage, v1, v3};
use faultline_run::{LinkError, Run, decode, encode, from_bytes};
use faultline_systems::SystemInfo;

use super::{Story, StoryStep};
use crate::Session;

/// The most events to simulate for one fingerprint, since the author is waiting.
const MAX_EVENTS: u64 = 500_000;

impl Story {
    /// Encodes the story as the code that follows `story=` in an address.
    ///
    /// # Errors
    /// A part of the story is missing or exceeds a limit.
    pub fn to_link(&self) -> Result<String, LinkError> {
        encode(&self.checked()?.into_stored())
    }

    /// Reads a code, which is untrusted.
    ///
    /// # Errors
    /// Everything that is not a story within the limits.
    pub fn from_link(code: &str) -> Result<Story, LinkError> {
        let stored = match decode(code)? {
            (1, bytes) => from_bytes::<v1::Story>(&bytes)?.into(),
            (3, bytes) => from_bytes(&bytes)?,
            _ => return Err(LinkError::NotARun),
        };
        Story::from_stored(stored).checked()
    }

    /// Reads what [`Story::list_to_text`] wrote.
    pub fn list_from_text(text: &str) -> Option<Vec<Story>> {
        let number = |digits: Option<String>| u64::from_str_radix(&digits?, 16).ok();
        let story = |entry: storage::Story| {
            Story::from_stored(v3::Story {
                story: v1::Story {
                    title: entry.title,
                    steps: entry.steps,
                },
                fingerprints: entry.fingerprints.into_iter().map(number).collect(),
            })
        };
        Some(storage::read(text)?.into_iter().map(story).collect())
    }

    /// Serialises stories, including drafts, for browser storage.
    pub fn list_to_text(stories: &[Story]) -> String {
        let digits = |number: Option<u64>| Some(format!("{:016x}", number?));
        let stories = stories.iter().cloned().map(Story::into_stored);
        storage::write(stories.map(|stored| storage::Story {
            version: storage::Version,
            title: stored.story.title,
            steps: stored.story.steps,
            fingerprints: stored.fingerprints.into_iter().map(digits).collect(),
        }))
    }

    /// Computes the fingerprints that are missing. A step with a program gets one only if `session`
    /// has recorded its run.
    pub fn take_fingerprints(&mut self, session: &Session) {
        let replay = |run: Run| {
            let mut other =
                Session::open_among(&[session.system()], &Course::default(), run).ok()?;
            let is_known = !other.needs_recording() && other.settle(MAX_EVENTS).reached;
            is_known.then(|| other.fingerprint())
        };
        for step in self
            .steps
            .iter_mut()
            .filter(|step| step.fingerprint.is_none())
        {
            // A story's cursor never stops between events of the same instant, so fingerprint the
            // run after all of them (`steps: 0`).
            let run = Run {
                steps: 0,
                ..step.moment.clone()
            };
            step.fingerprint = session.fingerprint_of(&run).or_else(|| replay(run));
        }
    }

    /// The story with every parameter spelled out, for its link.
    #[must_use]
    pub fn with_all_params(mut self, system: &SystemInfo) -> Story {
        for step in &mut self.steps {
            step.moment = step.moment.with_all_params(system);
        }
        self
    }

    /// The story without default parameters, for editing.
    #[must_use]
    pub fn with_fewest_params(mut self, system: &SystemInfo) -> Story {
        for step in &mut self.steps {
            step.moment = step.moment.with_fewest_params(system);
        }
        self
    }

    /// Whether both show the same text and runs, whichever release saved them.
    pub fn is_same(&self, other: &Story, system: &SystemInfo) -> bool {
        let plain = |story: &Story| {
            let mut story = story.checked().ok()?.with_fewest_params(system);
            story
                .steps
                .iter_mut()
                .for_each(|step| step.fingerprint = None);
            Some(story)
        };
        plain(self).is_some_and(|story| plain(other) == Some(story))
    }

    fn into_stored(self) -> v3::Story {
        let step = |step: StoryStep| v1::StoryStep {
            say: step.say,
            note: step.note,
            moment: step.moment.into(),
            options: step.options,
            answer: step.answer,
        };
        v3::Story {
            fingerprints: self.steps.iter().map(|step| step.fingerprint).collect(),
            story: v1::Story {
                title: self.title,
                steps: self.steps.into_iter().map(step).collect(),
            },
        }
    }

    fn from_stored(stored: v3::Story) -> Story {
        let mut fingerprints = stored.fingerprints.into_iter();
        let step = |step: v1::StoryStep| StoryStep {
            fingerprint: fingerprints.next().flatten(),
            say: step.say,
            note: step.note,
            moment: step.moment.into(),
            options: step.options,
            answer: step.answer,
        };
        Story {
            title: stored.story.title,
            steps: stored.story.steps.into_iter().map(step).collect(),
        }
    }
}

impl From<StoryStep> for faultline_run::SavedRun {
    fn from(step: StoryStep) -> Self {
        Self {
            run: step.moment,
            fingerprint: step.fingerprint,
        }
    }
}
