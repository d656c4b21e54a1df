//! A run and its tape, as crates/tester/nodes-worker/src/replay.rs writes them. A tape can have a million
//! turns, so it is read and played a slice at a time.

use faultline_run::{Recorded, RecordedPane, Run};
use faultline_session::Session;
use faultline_sim::Time;
use faultline_systems::code::Tape;
use js_sys::Uint8Array;
use wasm_bindgen::JsValue;

use crate::app::dom;

const SLICE_MS: f64 = 25.0;
/// Turns or events to process between checks of the clock.
const BATCH_SIZE: u64 = 64;
const UNREADABLE: &str = "The run could not be read. Reload the page and try again.";

pub struct Replay {
    pub run: Run,
    end: Time,
    tape: Tape,
}

impl Replay {
    pub async fn read(bytes: &JsValue) -> Result<Self, String> {
        let bytes = Uint8Array::new(bytes).to_vec();
        let ((run, end), mut rest) = postcard::take_from_bytes(&bytes).map_err(|_| UNREADABLE)?;
        let mut tape = Tape::default();
        let mut since = dom::clock_ms();
        while !rest.is_empty() {
            let ((turn, answer), after) =
                postcard::take_from_bytes(rest).map_err(|_| UNREADABLE)?;
            tape.turns.insert(turn, answer);
            rest = after;
            if tape.turns.len().is_multiple_of(BATCH_SIZE as usize) {
                yield_if_due(&mut since).await;
            }
        }
        Ok(Self { run, end, tape })
    }

    /// Plays the replay up to the time at which its run opens.
    pub async fn open_in(self, session: &mut Session) -> Result<(), String> {
        let moment = Time::from_nanos(self.run.at);
        let mut since = dom::clock_ms();
        self.play_in(session, moment)?;
        while !session.settle(BATCH_SIZE).reached {
            yield_if_due(&mut since).await;
        }
        Ok(())
    }

    /// Gives a session the tape, and starts seeking to `cursor`.
    pub fn play_in(self, session: &mut Session, cursor: Time) -> Result<(), String> {
        let recorded = Recorded {
            // A test ends by itself, so there is never more to record.
            until: u64::MAX,
            panes: vec![RecordedPane {
                tape: self.tape,
                ..RecordedPane::default()
            }],
        };
        // Rewind first, or `play` would seek back to the cursor in one blocking call.
        session.seek(Time::ZERO, BATCH_SIZE);
        session.confine(Some((Time::ZERO, self.end)));
        session.play(recorded).map_err(|why| why.to_string())?;
        session.seek(cursor.min(self.end), BATCH_SIZE);
        Ok(())
    }
}

async fn yield_if_due(since: &mut f64) {
    if dom::clock_ms() - *since >= SLICE_MS {
        dom::yield_to_browser().await;
        *since = dom::clock_ms();
    }
}
