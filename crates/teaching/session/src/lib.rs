//! An open run with its cursor, as both the page and the command line hold it.
//!
//! A [`Session`] is one run in one or more panes. The panes have the same seed and one cursor; they
//! differ in a few parameters or commands, so that two ways of doing something can be seen side
//! by side. Runs are deterministic, so a link reproduces the same trace wherever it is opened:
//!
//! ```
//! use faultline_lesson::Course;
//! use faultline_run::Run;
//! use faultline_session::Session;
//! use faultline_sim::Time;
//!
//! // A bare system needs no lessons, so an empty course will do.
//! let course = Course::default();
//! let mut session = Session::open(&course, Run::of_system("bully", 5))?;
//! session.insert(Time::from_secs(2), "crash 3")?;
//! assert!(session.seek(Time::from_secs(20), u64::MAX).reached);
//!
//! let link = session.run().to_link()?;
//! let replay = Session::open(&course, Run::from_link(&link)?)?;
//! assert_eq!(replay.fingerprint(), session.fingerprint());
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! [`reader`] takes a session through a lesson's steps, [`attempts`] plays its goals, [`sharing`]
//! gives it an address, and [`exports`] writes it into files.

// This crate's tests only run natively, so a wasm32 test build compiles it as empty.
#![cfg(not(all(target_arch = "wasm32", any(test, doctest))))]

mod adjust;
pub mod attempts;
mod change;
mod code;
mod cursor;
mod design;
mod difference;
mod disturbed;
mod duplicate;
pub mod early_end;
pub mod events;
pub mod exports;
mod fork;
mod goals;
pub mod label;
pub mod names;
mod original;
pub mod playground;
mod progress;
mod protocol;
pub mod reader;
pub mod samples;
mod saved;
mod script;
mod search;
pub mod sharing;
mod staging;
mod titles;

use std::rc::Rc;

use faultline_lesson::{Course, Lesson};
use faultline_run::error::listed;
use faultline_run::outcome::SeedResult;
use faultline_run::placing::{self, Placed, Refusal, SessionPane, place_on};
use faultline_run::{Pane, Panes, Run, RunError, SETTLE_EVENTS, TimedCommand, with_overrides};
use faultline_sim::{Span, Time};
use faultline_systems::code::{Program, Tape};
use faultline_systems::{Lab, LogEntry, PlacedCommand, SystemInfo, Values};
use faultline_view::View;

use code::LastRecording;

pub use adjust::{Adjusted, fit_to_cluster, fitted_to_cluster};
pub use difference::Difference;
pub use progress::CheckStatus;
pub use protocol::is_protocol;
pub use script::Script;
pub use search::{Search, SearchGoal, SearchResult};

/// How far a timeline can be extended.
pub const MAX_END: Time = Time::from_secs(3_600);
/// The maximum number of changes that can be undone.
pub const MAX_UNDO: usize = 200;
/// The pane id used when a run has only one pane.
const ONLY_PANE: &str = "run";

/// A run in its panes, with a cursor.
pub struct Session {
    setup: Setup,
    /// The user's run, with redundant parameters removed by `Setup::normal_form`. The cursor is
    /// stored in `panes`, and the commands in `placed`.
    run: Run,
    panes: Vec<SessionPane>,
    placed: Vec<Placed>,
    next_id: u64,
    /// The time to which the user has extended the timeline. Ignored if the lesson's end is later.
    extended: Time,
    /// The period to which the timeline is confined while a goal is being played.
    window: Option<(Time, Time)>,
    /// How far beyond the cursor a changed run is recorded at first, if it is streamed.
    stream_lead: Option<Span>,
    /// The target of the seek in progress, if any.
    seek_target: Option<Time>,
    /// After a change, the caller must call [`Session::settle`] to bring the cursor back.
    defers_seeking: bool,
    /// Like `defers_seeking`, but only for the latest change, until the cursor is back.
    defers_once: bool,
    /// The cursor stands between two events of one instant.
    within_instant: bool,
    undo: Vec<Run>,
    redo: Vec<Run>,
    /// The program that the learner wrote last; empty before that.
    learner_code: String,
    /// Ids of steps that are done; may contain duplicates.
    done: Vec<String>,
    /// The recording that the panes play, if the run has a program.
    last_recording: Option<LastRecording>,
    /// The cursor position to restore once the run's program is recorded: a time, and a number of
    /// steps into that instant.
    opening: Option<(Time, u64)>,
}

/// The context in which a session's panes are built.
#[derive(Clone)]
struct Setup {
    lesson: Option<Rc<Lesson>>,
    info: &'static SystemInfo,
    /// Each pane's tape from the latest recording.
    tapes: Vec<Rc<Tape>>,
    titles: titles::Cache,
}

impl Session {
    /// Opens a run with its commands placed and its cursor at the run's time. If that takes more
    /// than [`SETTLE_EVENTS`], finish the seek with [`Session::settle`]. A lesson that is not in
    /// the course is ignored, since the run is self-contained.
    ///
    /// # Errors
    /// An unknown name, a parameter or command that a pane refuses, or a run that exceeds the
    /// limits of links.
    pub fn open(course: &Course, run: Run) -> Result<Session, RunError> {
        run.check_limits()?;
        let mut systems = course.systems();
        systems.extend(
            faultline_systems::find(&run.system).filter(|system| system.protocol.is_some()),
        );
        let mut session = Session::open_among(&systems, course, run)?;
        session.settle(SETTLE_EVENTS);
        Ok(session)
    }

    /// Like [`Session::open`], with a given list of systems, for a run that is known to be within
    /// the limits of links, such as one from a link or a lesson. The cursor has yet to seek to the
    /// run's time: call [`Session::settle`] with as large a budget as the caller can afford.
    ///
    /// A binary that uses only this function links neither the other systems nor the limit checks,
    /// which keeps the page small.
    ///
    /// # Errors
    ///
    /// As [`Session::open`].
    pub fn open_among(
        systems: &[&'static SystemInfo],
        course: &Course,
        mut run: Run,
    ) -> Result<Session, RunError> {
        let setup = Setup::find(systems, course, &run)?;
        if run.code.is_empty() {
            setup.info.source().clone_into(&mut run.code);
        }
        let (panes, placed) = setup.build(&run, &run.commands, 1)?;
        let opening = setup.lesson.as_ref().map(|lesson| &lesson.opening.code);
        let learner_code = if opening == Some(&run.code) {
            String::new()
        } else {
            run.code.clone()
        };
        let mut session = Session {
            learner_code,
            run: setup.normal_form(&run)?,
            next_id: placed.len() as u64 + 1,
            setup,
            panes,
            placed,
            extended: Time::ZERO,
            window: None,
            stream_lead: None,
            seek_target: None,
            defers_seeking: false,
            defers_once: false,
            within_instant: false,
            undo: Vec::new(),
            redo: Vec::new(),
            done: Vec::new(),
            last_recording: None,
            opening: None,
        };
        if session.is_about_protocol() {
            session.learner_code.clear();
        }
        let at = Time::from_nanos(run.at);
        match (run.code.is_empty(), run.steps) {
            (false, steps) => session.opening = Some((at, steps)),
            (true, 0) => session.seek_target = Some(at),
            (true, steps) => session.open_at(at, steps),
        }
        Ok(session)
    }

    /// The lesson; none for a bare system.
    pub fn lesson(&self) -> Option<&Lesson> {
        self.setup.lesson.as_deref()
    }

    /// Replaces the lesson with one that differs only in its text.
    pub fn reword(&mut self, lesson: Lesson) {
        self.setup.lesson = Some(Rc::new(lesson));
    }

    /// The system's entry in the registry.
    pub fn system(&self) -> &'static SystemInfo {
        self.setup.info
    }

    /// The run as a value, as a link stores it.
    pub fn run(&self) -> Run {
        // Until its program is recorded, the cursor is at zero rather than where the run opens.
        let cursor = || (self.now(), self.steps_within_instant());
        let (at, steps) = self.opening.unwrap_or_else(cursor);
        Run {
            at: at.as_nanos(),
            steps,
            ..self.edits()
        }
    }

    /// The seed of all panes.
    pub fn seed(&self) -> u64 {
        self.run.seed
    }

    /// The run's parameters before any pane sets its own.
    pub fn values(&self) -> Values {
        self.setup
            .values(&self.run.params)
            .unwrap_or_else(|_| self.setup.info.default_values())
    }

    /// The commands on the timelines, in the order in which they apply, with session-wide ids. If a
    /// command had no effect in any of its panes, it carries the first such pane's reason.
    pub fn commands(&self) -> Vec<PlacedCommand> {
        let plain = |placed: &Placed| PlacedCommand {
            id: placed.id,
            at: placed.at,
            text: placed.text.clone(),
            refused: self.refusal(placed),
        };
        self.placed.iter().map(plain).collect()
    }

    /// The first pane's reason, if a command had no effect in any of its panes.
    fn refusal(&self, placed: &Placed) -> Option<String> {
        let both = self.panes.iter().zip(&placed.in_panes);
        let mut refusals = both.filter_map(|(pane, id)| Some(pane.lab.refusal((*id)?)));
        let first = refusals.next()??;
        refusals.all(|other| other.is_some()).then_some(first)
    }

    /// The log entries that a command has caused in a pane, up to the cursor.
    pub fn answer(&self, id: u64, pane: usize) -> Vec<LogEntry> {
        let in_pane = self.id_in_pane(id, pane);
        in_pane.map_or_else(Vec::new, |id| self.panes[pane].lab.answer(id))
    }

    /// Whether there are commands on the timelines.
    pub fn has_commands(&self) -> bool {
        !self.placed.is_empty()
    }

    /// How many commands there are on the timelines.
    pub fn command_count(&self) -> usize {
        self.placed.len()
    }

    /// The panes that have a command; none when there is none of that id.
    pub fn panes_of(&self, id: u64) -> Option<Panes> {
        let placed = self.placed.iter().find(|placed| placed.id == id);
        placed.map(|placed| placed.panes)
    }

    /// The id that a pane's own `Lab` uses for a command; none if that pane lacks the command.
    pub fn id_in_pane(&self, id: u64, pane: usize) -> Option<u64> {
        let placed = self.placed.iter().find(|placed| placed.id == id)?;
        placed.in_panes.get(pane).copied().flatten()
    }

    /// How many panes there are: at least one.
    pub fn pane_count(&self) -> usize {
        self.panes.len()
    }

    /// A pane: its name, its title, and what it sets for itself.
    ///
    /// # Panics
    /// If `pane` is not less than [`Session::pane_count`]. So do the other pane accessors.
    pub fn pane(&self, pane: usize) -> &Pane {
        &self.panes[pane].pane
    }

    /// A pane's id, by which checks name it.
    pub fn pane_id(&self, pane: usize) -> &str {
        &self.panes[pane].pane.id
    }

    /// Whether the panes are a run and its twin, as [`Session::fork`] makes them.
    pub fn is_compared(&self) -> bool {
        fork::TWINS
            .iter()
            .map(|(id, _)| *id)
            .eq(self.panes.iter().map(|pane| &*pane.pane.id))
    }

    /// A pane's run, for reading.
    pub fn lab(&self, pane: usize) -> &Lab {
        &self.panes[pane].lab
    }

    /// A pane's view at the cursor. Its title says how it differs from the other panes; a single
    /// pane has no title.
    pub fn view(&self, pane: usize) -> View {
        let view = self.lab(pane).view();
        let [title, term] = match self.pane_title(pane) {
            _ if self.panes.len() == 1 => Default::default(),
            [title, _] if title.is_empty() => [view.title, view.term],
            given => given,
        };
        View {
            title,
            term,
            ..view
        }
    }

    /// The run's intended length, as set by the lesson or else by the system.
    pub fn duration(&self) -> Span {
        let lesson_duration = self
            .lesson()
            .and_then(|lesson| lesson.duration.parse().ok());
        lesson_duration.unwrap_or(self.setup.info.duration)
    }

    /// How many checkpoints the panes have together, and how many bytes those hold.
    pub fn checkpoint_size(&self) -> (usize, usize) {
        let sizes = self.panes.iter().map(|pane| pane.lab.checkpoint_size());
        sizes.fold((0, 0), |all, size| (all.0 + size.0, all.1 + size.1))
    }

    /// The end of the timeline: the lesson's duration, or later if the reader has extended it or
    /// the cursor or a command lies beyond it.
    pub fn end(&self) -> Time {
        if let Some((_, end)) = self.window {
            return end;
        }
        if let Some(failure) = self.failed_at() {
            return failure;
        }
        let reached = self.panes.iter().map(|pane| pane.lab.furthest());
        let placed = self.placed.last().map(|placed| placed.at);
        let end = (Time::ZERO + self.duration()).max(self.extended);
        reached.chain(placed).fold(end, Time::max)
    }

    /// Where the timeline begins: at zero, unless it is [confined](Self::confine).
    pub fn beginning(&self) -> Time {
        self.window.map_or(Time::ZERO, |(beginning, _)| beginning)
    }

    /// Confines the timeline to a period, or frees it. A program is recorded no further than that.
    pub fn confine(&mut self, window: Option<(Time, Time)>) {
        self.window = window;
        self.stream_lead = window.and(self.stream_lead);
    }

    /// Makes the timeline longer by the lesson's duration, up to [`MAX_END`]; false where it is
    /// that long already.
    pub fn extend(&mut self) -> bool {
        if self.failed_at().is_some() {
            return false;
        }
        let end = self.end();
        self.extended = (end + self.duration()).min(MAX_END);
        self.extended > end
    }

    /// Makes the timeline reach a moment, up to [`MAX_END`], unless it is confined.
    pub fn extend_to(&mut self, moment: Time) {
        if self.window.is_none() && moment > self.end() {
            self.keep_until(moment);
        }
    }

    /// Keeps the timeline extended to at least `moment`, even after a change that restarts the run.
    pub fn keep_until(&mut self, moment: Time) {
        self.extended = self.extended.max(moment.min(MAX_END));
    }

    /// Takes back every extension of the timeline, and puts the cursor at its start.
    pub fn shorten(&mut self) {
        // The current run is valid, so restarting it cannot fail.
        let _ = self.restart(&self.edits());
        self.extended = Time::ZERO;
        self.return_to(Time::ZERO);
    }

    /// Undoes every extension of the timeline, unless a command lies in the extended part. A cursor
    /// beyond the new end wraps around, modulo the run's length.
    pub fn retract(&mut self) {
        let length = self.duration().as_nanos();
        let is_needed = |placed: &Placed| placed.at.as_nanos() >= length;
        if self.end().as_nanos() <= length || self.placed.iter().any(is_needed) {
            return;
        }
        let cursor = self.target().as_nanos().checked_rem(length);
        // The current run is valid, so restarting it cannot fail.
        let _ = self.restart(&self.edits());
        self.extended = Time::ZERO;
        self.return_to(Time::from_nanos(cursor.unwrap_or_default()));
    }

    /// Hashes of each pane's trace up to the cursor, equal on every platform.
    pub fn fingerprints(&self) -> Vec<u64> {
        self.panes
            .iter()
            .map(|pane| pane.lab.fingerprint())
            .collect()
    }

    /// A combined hash of all panes. For a single pane it is that pane's hash; otherwise it is
    /// FNV-1a (64 bits) over the panes' hashes in order, low byte first.
    pub fn fingerprint(&self) -> u64 {
        if let [only] = &self.panes[..] {
            return only.lab.fingerprint();
        }
        let bytes = self.fingerprints().into_iter().flat_map(u64::to_le_bytes);
        bytes.fold(0xcbf2_9ce4_8422_2325, |hash, byte| {
            (hash ^ u64::from(byte)).wrapping_mul(0x0000_0100_0000_01b3)
        })
    }

    /// The numbers of all panes at the cursor.
    pub fn measure(&self) -> SeedResult {
        let panes = 0..self.pane_count();
        SeedResult::at(self.seed(), panes.map(|pane| self.lab(pane)))
    }
}

impl Setup {
    fn find(
        systems: &[&'static SystemInfo],
        course: &Course,
        run: &Run,
    ) -> Result<Setup, RunError> {
        let info = systems.iter().copied().find(|info| info.name == run.system);
        let info = info.ok_or_else(|| RunError::UnknownSystem {
            given: run.system.clone(),
            allowed: listed(systems.iter().map(|info| info.name)),
        })?;
        let lesson = course.lesson(&run.lesson).cloned();
        Ok(Setup {
            lesson: lesson.map(Rc::new),
            info,
            tapes: Vec::new(),
            titles: titles::Cache::default(),
        })
    }

    fn values(&self, params: &[(String, String)]) -> Result<Values, RunError> {
        Ok(self.info.values(params)?)
    }

    /// The run with its parameters in normal form. The run keeps only those that differ from the
    /// system's defaults, and each pane only those that differ from the run's. The commands are
    /// left out, because the session stores them separately.
    fn normal_form(&self, run: &Run) -> Result<Run, RunError> {
        let params = self.values(&run.params)?.differences();
        // Parse the reduced parameters again: once a default is no longer explicit, a pane's preset
        // can override it.
        let run_values = self.values(&params)?;
        let pane = |pane: &Pane| -> Result<Pane, RunError> {
            let pane_values = self.values(&with_overrides(&run.params, &pane.set))?;
            let set = pane_values.differences_from(&run_values);
            Ok(Pane {
                set,
                ..pane.clone()
            })
        };
        Ok(Run {
            params,
            panes: run.panes.iter().map(pane).collect::<Result<_, _>>()?,
            commands: Vec::new(),
            at: 0,
            steps: 0,
            ..run.clone()
        })
    }

    /// Starts every pane and places the commands, with the cursors at the start.
    fn build(
        &self,
        run: &Run,
        commands: &[TimedCommand],
        first_id: u64,
    ) -> Result<Built, BuildError> {
        let mut panes = Vec::new();
        let only = || Pane {
            id: ONLY_PANE.to_owned(),
            ..Pane::default()
        };
        let all = if run.panes.is_empty() {
            vec![only()]
        } else {
            run.panes.clone()
        };
        for (index, pane) in all.into_iter().enumerate() {
            let values = self.values(&with_overrides(&run.params, &pane.set))?;
            let lab = self.start(run, index, &values)?;
            panes.push(SessionPane { pane, lab });
        }
        let placed =
            placing::place_all(&mut panes, first_id, commands).map_err(BuildError::Command)?;
        for (index, pane) in panes.iter_mut().enumerate() {
            self.player(run, index).drive(&mut pane.lab, Time::MAX);
        }
        Ok((panes, placed))
    }
}

/// Panes with the commands on them.
type Built = (Vec<SessionPane>, Vec<Placed>);

/// Why panes could not be built.
enum BuildError {
    /// A pane refused a command.
    Command(Refusal),
    /// Any other error.
    Other(RunError),
}

impl From<RunError> for BuildError {
    fn from(error: RunError) -> Self {
        BuildError::Other(error)
    }
}

impl From<BuildError> for RunError {
    fn from(build_error: BuildError) -> Self {
        match build_error {
            BuildError::Command(refusal) => refusal.error,
            BuildError::Other(error) => error,
        }
    }
}
