//! Static pictures of a lesson's opening step: stills, which `static/page/still.js` shows until the
//! page is live, and a card for link previews in chats.
//!
//! There are two kinds of still. The *calm* one shows the step's result, for a reader who is
//! waiting for the page's WebAssembly to load or who prefers reduced motion. The other shows the
//! first frame of the lead-in (the playback before the first step), so that the picture simply
//! begins to move when the page is live. Neither is drawn with the page's state machine: cache keys
//! include a hash of this crate's dependencies, so every edit to the page would then invalidate the
//! cached tapes. Instead, a browser test compares a still with the live page.

mod card;
mod drawing;
mod outline;
mod palette;
mod png;
mod raster;
pub(crate) mod snapshot;
mod still;

use faultline_compiler::{Selection, offered_slider};
use faultline_lesson::{Course, Lesson};
use faultline_run::Engine;
use faultline_session::Session;
use serde::Serialize;

/// The events that a run may take to reach its opening, as for any step.
const MAX_EVENTS: u64 = 20_000_000;

/// The suffixes that follow the slug in the names of an opening's files.
pub(crate) const SUFFIXES: [&str; 5] = [
    ".card.png",
    ".wide-calm.still.json",
    ".narrow-calm.still.json",
    ".wide.still.json",
    ".narrow.still.json",
];

/// All the inputs of an opening's files.
#[derive(Serialize)]
pub(crate) struct Opening {
    /// The lesson, with its options in the order in which they are shown.
    lesson: Lesson,
    /// The label of the first step's slider.
    slider: Option<String>,
}

impl Opening {
    pub fn new(selection: &Selection, lesson: &Lesson) -> Self {
        let mut shown = lesson.clone();
        shown.arrange_options();
        Self {
            lesson: shown,
            slider: offered_slider(selection.files(), lesson, 0).map(|slider| slider.label),
        }
    }

    /// In the order of [`SUFFIXES`]. If the run fails, the stills are `null`, and lint says why.
    pub fn files(&self, engine: &dyn Engine) -> [Vec<u8>; 5] {
        let mut session = self.session(engine);
        let card = card::png(self, session.as_ref());
        let stills = |session: Option<&Session>, is_leading_in| {
            [drawing::WIDE, drawing::NARROW].map(|sizes| {
                let still = session.and_then(|run| still::of(self, run, is_leading_in, sizes));
                still.unwrap_or_default().to_string().into_bytes()
            })
        };
        let [wide_calm, narrow_calm] = stills(session.as_ref(), false);
        let lead_in = session.as_ref().and_then(Session::lead_in);
        if let (Some(session), Some((from, _))) = (&mut session, lead_in) {
            session.seek(from, MAX_EVENTS);
        }
        let [wide, narrow] = stills(session.as_ref(), lead_in.is_some());
        [card, wide_calm, narrow_calm, wide, narrow]
    }

    fn session(&self, engine: &dyn Engine) -> Option<Session> {
        let course = Course::of(self.lesson.clone());
        let mut session = Session::open(&course, self.lesson.opening.clone()).ok()?;
        if let Some(request) = session.wanted_recording() {
            session.play(engine.record(&request).ok()?).ok()?;
        }
        session.settle(MAX_EVENTS).reached.then_some(session)
    }
}

/// Each lesson's slug, title and description, from which `faultline_site` makes its own page.
pub(crate) fn pages(course: &Course) -> (String, Vec<u8>) {
    let page = |lesson: &Lesson| {
        let description = format!("{} {}", lesson.subtitle, lesson.promise);
        serde_json::json!([lesson.slug, lesson.title, description.trim()])
    };
    let pages: serde_json::Value = course.lessons.iter().map(page).collect();
    ("pages.json".to_owned(), pages.to_string().into_bytes())
}
