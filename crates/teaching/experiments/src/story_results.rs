//! The results in a story that need the Python engine or the hash playground.
//!
//! Whoever has those computes the results in advance, so that no step waits for them and paper can
//! show them.

use faultline_lesson::scene::Cover;
use faultline_lesson::{Course, Lesson};
use faultline_run::{Recorded, RecordingRequest, Run};
use faultline_session::Session;

/// The results that are known so far.
#[derive(Default)]
pub struct StoryResults {
    /// The answers to [`recordings_of`].
    pub recordings: Vec<(RecordingRequest, Recorded)>,
    /// The steps that show the hash playground.
    pub hashes: Vec<HashStep>,
}

/// The hash playground at one address, once it has finished.
pub struct HashStep {
    /// The address.
    pub address: String,
    /// Its picture, in HTML.
    pub drawing: String,
    /// Its verdict.
    pub sentence: String,
}

impl StoryResults {
    /// The recording that answers a request.
    pub fn recording(&self, request: &RecordingRequest) -> Option<&Recorded> {
        let mut known = self.recordings.iter();
        known.find_map(|(other, recorded)| (other == request).then_some(recorded))
    }

    /// Gives a session the recording that it needs, and returns whether it now needs none.
    pub fn play_on(&self, session: &mut Session) -> bool {
        let request = session.wanted_recording();
        if let Some(recorded) = request.and_then(|request| self.recording(&request)) {
            // A session that refuses the recording goes on needing one.
            let _ = session.play(recorded.clone());
        }
        !session.needs_recording()
    }

    /// The hash playground as a step shows it.
    pub fn hashes_at(&self, story: &Lesson, step: usize) -> Option<&HashStep> {
        let address = hashes_address(story, step)?;
        self.hashes.iter().find(|known| known.address == address)
    }
}

/// The hash playground's address, if a step shows that.
pub fn hashes_address(story: &Lesson, step: usize) -> Option<&str> {
    match story.scene(step)?.cover.as_ref()? {
        Cover::Hashes(address) => Some(address),
        Cover::Blank(_) => None,
    }
}

/// The page's requests at a step: for its run, its earlier run, and the run that its button plays.
pub fn recordings_of(story: &Lesson, step: usize) -> Vec<RecordingRequest> {
    let Some(scene) = story.scene(step) else {
        return Vec::new();
    };
    let before = scene.result.iter().flat_map(|result| &result.before);
    if before.chain([&scene.run]).all(|run| run.code.is_empty()) {
        return Vec::new();
    }
    let Some(mut session) = open_scene(story, step) else {
        return Vec::new();
    };
    let mut requests = Vec::from_iter(session.wanted_recording());
    requests.extend(open_earlier(&session).and_then(|earlier| earlier.wanted_recording()));
    if !story.steps[step].action.play.is_empty() && session.take_step().is_ok() {
        requests.extend(session.wanted_recording());
    }
    requests
}

/// A step's run, before any recording.
pub(crate) fn open_scene(story: &Lesson, step: usize) -> Option<Session> {
    let system = story.scene(step)?.system.0;
    let course = Course::of(story.at_scene(step));
    Session::open_among(&[system], &course, story.moment(step)).ok()
}

/// The earlier run of the scene that a session has opened, over the same timeline.
pub(crate) fn open_earlier(session: &Session) -> Option<Session> {
    let scene = session.current_step()?.scene.as_ref()?;
    let run = Run {
        at: 0,
        steps: 0,
        ..scene.result.as_ref()?.before.clone()?
    };
    let mut earlier = Session::open_among(&[session.system()], &Course::default(), run).ok()?;
    earlier.keep_until(session.end());
    Some(earlier)
}
