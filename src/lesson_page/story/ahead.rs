//! Runs a story's programs and hash functions in the background as soon as it opens, so that no
//! step waits for them, and so that paper and the speaker view can show them.

use std::cell::RefCell;
use std::rc::Rc;

use faultline_experiments::story_results::{StoryResults, hashes_address, recordings_of};
use faultline_hashes::Playground;
use faultline_lesson::Lesson;
use faultline_run::{Recorded, RecordingRequest};
use wasm_bindgen_futures::spawn_local;
use yew::Callback;

use crate::app::dom;
use crate::app::part::Lazy as _;
use crate::content::copy;
use crate::hash_page::Hashes;
use crate::workspace::code::errand::Errands;

#[derive(Default)]
struct Ahead {
    /// The story's code in its address.
    code: String,
    results: StoryResults,
    /// The finished playground of each of the hash steps in `results`.
    playgrounds: Vec<Rc<Playground>>,
    /// Counts the passes over a story, each of which takes over from the last.
    pass: u32,
    is_working: bool,
    on_done: Option<Callback<()>>,
}

thread_local! {
    /// A cache for the story that was opened last. It outlasts the page, which a link to another of
    /// the story's steps replaces.
    static AHEAD: RefCell<Ahead> = RefCell::default();
}

/// Begins with the steps after the one at an index, since the page itself is running that one.
pub fn begin(story: Lesson, code: &str, current: usize) {
    let pass = AHEAD.with_borrow_mut(|ahead| {
        if ahead.code != code {
            code.clone_into(&mut ahead.code);
            ahead.results = StoryResults::default();
            ahead.playgrounds.clear();
        }
        ahead.is_working = true;
        ahead.pass += 1;
        ahead.pass
    });
    spawn_local(async move {
        let mut engine = Errands::default();
        let count = story.steps.len();
        for step in (1..=count).map(|distance| (current + distance) % count) {
            dom::yield_to_browser().await;
            if copy::current().is_none() || prepare(&story, step, &mut engine, pass).await.is_none()
            {
                break;
            }
        }
        let on_done = during(pass, |ahead| {
            ahead.is_working = false;
            ahead.on_done.take()
        });
        if let Some(on_done) = on_done.flatten() {
            on_done.emit(());
        }
    });
}

/// Returns `None` if another pass has taken over. Whatever fails here is left to the step itself,
/// which can say why.
async fn prepare(story: &Lesson, step: usize, engine: &mut Errands, pass: u32) -> Option<()> {
    for request in recordings_of(story, step) {
        if during(pass, |ahead| ahead.results.recording(&request).is_none())?
            && let Some(recorded) = engine.record(request.clone()).await
        {
            during(pass, |ahead| {
                ahead.results.recordings.push((request, recorded));
            })?;
        }
    }
    if let Some(address) = hashes_address(story, step)
        && during(pass, |ahead| ahead.results.hashes_at(story, step).is_none())?
        && let Ok(hashes) = Hashes::load().await
        && let Some((result, playground)) = (hashes.finish)(address.to_owned()).await
    {
        during(pass, |ahead| {
            ahead.results.hashes.push(result);
            ahead.playgrounds.push(playground);
        })?;
    }
    Some(())
}

fn during<T>(pass: u32, act: impl FnOnce(&mut Ahead) -> T) -> Option<T> {
    AHEAD.with_borrow_mut(|ahead| (ahead.pass == pass).then(|| act(ahead)))
}

/// Reads the results so far.
pub fn with_results<T>(read: impl FnOnce(&StoryResults) -> T) -> T {
    AHEAD.with_borrow(|ahead| read(&ahead.results))
}

pub fn recording(request: &RecordingRequest) -> Option<Recorded> {
    with_results(|results| results.recording(request).cloned())
}

/// The hash playground at an address, if it has finished.
pub fn playground(address: &str) -> Option<Rc<Playground>> {
    AHEAD.with_borrow(|ahead| {
        let index = (ahead.results.hashes.iter()).position(|step| step.address == address)?;
        ahead.playgrounds.get(index).cloned()
    })
}

/// Returns whether results are still to come, and in that case calls back once they are all there.
pub fn call_when_done(on_done: Callback<()>) -> bool {
    AHEAD.with_borrow_mut(|ahead| {
        ahead.on_done = ahead.is_working.then_some(on_done);
        ahead.is_working
    })
}
