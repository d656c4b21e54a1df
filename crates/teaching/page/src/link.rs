//! Reading the run or story in an address. The published site loads [`read`] on demand.

use faultline_lesson::Lesson;
use faultline_run::{LinkError, SavedComparison, SavedRun};
use faultline_session::Session;
use faultline_session::sharing::Address;

/// The first version of links and run files that has fingerprints.
pub const FINGERPRINTS_SINCE: u8 = 3;

/// Whether the code of a run or story is from a release that saved no fingerprints.
pub fn predates_fingerprints(code: &str) -> bool {
    let version = code.split_once('.').map(|(digits, _)| digits.parse::<u8>());
    matches!(version, Some(Ok(version)) if version < FINGERPRINTS_SINCE)
}

/// The decoded contents of an address.
#[derive(Default)]
pub struct LinkContents {
    /// A story, to be shown instead of the lesson.
    pub story: Option<Lesson>,
    /// The run to open.
    pub run: Option<SavedRun>,
    /// What that run is compared with.
    pub comparison: Option<SavedComparison>,
    /// Whether the run is from a release that saved no fingerprints.
    pub is_older: bool,
    /// The story's runs to check on replay: those with a fingerprint, or all of them if the story
    /// predates fingerprints.
    pub expected: Vec<SavedRun>,
}

/// Decodes an address of a lesson.
///
/// # Errors
/// The link is damaged, or too large.
pub fn read(address: &Address, lesson: &Lesson) -> Result<LinkContents, LinkError> {
    let mut run = address.saved(&|slug| (slug == lesson.slug).then(|| lesson.opening.clone()))?;
    if let Some(saved) = &mut run {
        // The session looks up its lesson by the run's slug, which a playground's saved run leaves
        // empty, so fill it in.
        saved.run.lesson.clone_from(&lesson.slug);
    }
    let steps = address.saved_story()?.unwrap_or_default().steps.into_iter();
    let [is_older_run, is_older_story] = match address {
        Address::Lesson { code, story, .. } => {
            [code, story].map(|code| code.as_deref().is_some_and(predates_fingerprints))
        }
        _ => [false; 2],
    };
    let mut story = address.story(lesson)?;
    story.iter_mut().for_each(Lesson::arrange_options);
    Ok(LinkContents {
        story,
        run,
        comparison: address.comparison(),
        is_older: is_older_run,
        expected: steps
            .filter(|step| step.fingerprint.is_some() || is_older_story)
            .map(SavedRun::from)
            .collect(),
    })
}

/// The run that a session has just opened from a link, paired with the link's fingerprint so that
/// its replay can be checked. `None` if the link has no fingerprint and does not predate them.
pub fn expectation(
    session: &Session,
    fingerprint: Option<u64>,
    is_older: bool,
) -> Option<SavedRun> {
    (fingerprint.is_some() || is_older).then(|| SavedRun {
        // Use the session's normalised form of the run, so that it recognises the run later.
        run: session.run(),
        fingerprint,
    })
}
