//! A step as the frames of an animation: a copy of the run, replayed up to the cursor.

use faultline_run::Panes;
use faultline_session::Session;
use faultline_sim::Time;
use faultline_view::arrangement::Shown;
use faultline_view::display::{DisplayList, Size};

use super::image::Subject;
use crate::playback::{Playback, Tick};

/// The size of a frame. It has the shape of a slide, and is wide enough for a cluster beside its
/// results.
pub const SIZE: Size = Size {
    width: 1120.0,
    height: 630.0,
    scale: 1.0,
};
const FRAME_MS: u16 = 50;
/// The last frame stays for this long, so that the result can be read before the loop restarts.
const LAST_FRAME_MS: u16 = 2_500;
/// The speed is adjusted so that playing takes between these times, without slow motion.
const MIN_PLAY_SECONDS: f64 = 2.0;
const MAX_PLAY_SECONDS: f64 = 10.0;
/// Slow motion ends after this long, which limits the size of the file.
const MAX_SLOW_MOTION_MS: f64 = 15_000.0;
const REWIND_EVENTS_PER_CALL: u64 = 2_000;

/// One picture of an animation.
pub struct Frame {
    /// The picture, at [`SIZE`].
    pub picture: DisplayList,
    /// How long it is shown.
    pub duration_ms: u16,
}

/// An animation that is being produced, one frame at a time.
pub struct Animation {
    playback: Playback,
    subject: Subject,
    /// The step's highlights. They are about its result, so they are shown only in the last frame.
    marks: Vec<String>,
    from: Time,
    to: Time,
    elapsed_ms: f64,
}

impl Animation {
    /// Animates the part of the run that led up to the cursor. It ends there, so it gives no answer
    /// away.
    ///
    /// # Errors
    /// Why there is nothing to animate yet.
    pub fn new(session: &Session, mut subject: Subject) -> Result<Self, &'static str> {
        if session.needs_recording() || !session.is_settled() {
            return Err("The run is still being computed. Try again in a moment.");
        }
        let to = session.now();
        let (from, speed) = start_of_step(session).unwrap_or((Time::ZERO, None));
        let from = from.max(session.beginning());
        if from >= to {
            return Err("An animation ends at the current moment, so play the run first.");
        }
        let marks = std::mem::take(&mut subject.focus.marks);
        let seconds = seconds_between(from, to);
        let speed = speed
            .or(session.lesson().map(|lesson| lesson.speed))
            .unwrap_or(1.0)
            .clamp(seconds / MAX_PLAY_SECONDS, seconds / MIN_PLAY_SECONDS);
        let mut playback = Playback::new(session.duplicate(), speed);
        playback.seek(from);
        Ok(Self {
            playback,
            subject,
            marks,
            from,
            to,
            elapsed_ms: 0.0,
        })
    }

    /// Does a little work, and returns the next frame unless the run is still being rewound.
    pub fn advance(&mut self) -> Option<Frame> {
        if !self.playback.session().is_settled() {
            self.playback
                .change(|session| session.settle(REWIND_EVENTS_PER_CALL));
            return None;
        }
        if self.elapsed_ms == 0.0 {
            self.playback.play_until(self.to);
        }
        let followed = self.playback.session().followed_pane();
        let watched = self.subject.pane.or(self.subject.cluster);
        let may_slow_down =
            self.subject.shown != Shown::Result && self.elapsed_ms < MAX_SLOW_MOTION_MS;
        let tick = Tick {
            now_ms: self.elapsed_ms,
            watched_pane: may_slow_down.then_some(watched.unwrap_or(followed)),
            is_stepped: false,
        };
        self.playback.advance(tick, || tick.now_ms);
        self.elapsed_ms += f64::from(FRAME_MS);

        if self.is_over() {
            self.subject.focus.marks.append(&mut self.marks);
        }
        Some(Frame {
            picture: self.subject.paint(self.playback.session(), SIZE),
            duration_ms: if self.is_over() {
                LAST_FRAME_MS
            } else {
                FRAME_MS
            },
        })
    }

    /// Whether the last frame has been returned.
    pub fn is_over(&self) -> bool {
        self.elapsed_ms > 0.0 && !self.playback.is_playing()
    }

    /// How much has been played, from 0 to 1.
    pub fn progress(&self) -> f64 {
        seconds_between(self.from, self.playback.session().now())
            / seconds_between(self.from, self.to)
    }
}

fn seconds_between(from: Time, to: Time) -> f64 {
    to.as_nanos().saturating_sub(from.as_nanos()) as f64 / 1e9
}

/// When the latest step that took any time began to play, and its own speed if it has one.
fn start_of_step(session: &Session) -> Option<(Time, Option<f64>)> {
    let lesson = session.lesson()?;
    let now = session.now();
    let index = session.step_index();
    // A goal that is not one of the lesson's steps has a run of its own, so return `None`, which
    // replays it from its beginning.
    session
        .current_step()
        .filter(|step| step.id == session.step_id())?;
    let has_played_on = lesson.moment(index).at < now.as_nanos();
    let played = lesson
        .steps
        .iter()
        .enumerate()
        .take(index + usize::from(has_played_on));
    let starts = played.rev().map(|(index, step)| {
        let run = lesson.moment(index).after(Panes::All, &step.action);
        (Time::from_nanos(run.at), step.action.speed)
    });
    let lead_in = session.lead_in().map(|(from, _)| (from, None));
    starts.chain(lead_in).find(|(from, _)| *from < now)
}
