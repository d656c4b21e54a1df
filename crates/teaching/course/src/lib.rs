//! Loading, playing and sharing Faultline's lessons and runs.
//!
//! A [`Run`] is plain data: a system, its parameters, a seed and a timeline of commands. A
//! [`Session`] simulates a run, and lets you seek through it and inject faults. Runs are
//! deterministic, so a link reproduces the same trace wherever it is opened:
//!
//! ```
//! use faultline_course::{Course, Run, Session};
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
//! To play lessons, read their folder with `faultline_lessons::read_folder`, and pass the files to
//! `compile` (feature `author`) to get a [`Course`].
//!
//! # Modules
//!
//! This crate only re-exports. The code is in the crates beside it, which are internal: their paths
//! may change in any release, and so may anything that their documentation hides.
//!
//! - [`lesson`] and [`run`] are plain data: a page's content, and a user's actions.
//! - [`console`] is a terminal for a run.
//! - [`designs`] compares what a learner has built.
//! - [`link`] and [`address`] write a run into an address and read it back from untrusted text.
//! - [`explore`] searches for faults that violate an invariant, and [`puzzle`] keeps best attempts.
//! - [`export`] writes a run into files: figures, trace, metrics, the run itself.
//! - [`figure`] is a run as an article draws it.
//! - [`glossary`] defines the terms, and [`words`] finds them in any form.
//! - [`goal`] is something for the learner to bring about, and its checker.
//! - [`handout`] is a lesson on paper, made of prose and stages as [`html`].
//! - [`incident`] is a lesson in which the learner is on call.
//! - [`story`] is a sequence of steps that a user wrote, shown instead of a lesson's.
//! - [`option_order`] is the order in which a question's options are shown.
//! - [`outline`] lists each lesson's goals and its closing [`question`]s.
//! - [`pacing`] slows playback down for quick messages.
//! - [`playground`] is a system without a lesson.
//! - [`ranking`] runs a learner's program beside what is built in.
//! - [`recording`] asks the Python engine to run a learner's program, and holds the result.
//! - [`samples`] are a run's numbers over time, [`sweep`] and [`statistics`] those of many runs.
//! - [`search`] finds lessons.
//! - [`session`] is an open run with its cursor, as both the page and the command line hold it.
//! - [`staging`] has the views that a step shows.
//! - [`suite`] tests a learner's program against an exercise's specification.
//! - [`thumbnail`] is a lesson's picture on the home page.
//! - [`walkthrough`] is a reader's progress through a lesson's steps, with votes and presenting.
//! - [`author`] (feature `author`) reads lesson folders, says what is wrong with them, and plays
//!   them through.

// This crate's tests and doctests only run natively, so a wasm32 test build compiles it as empty.
#![cfg(not(all(target_arch = "wasm32", any(test, doctest))))]

/// Parsing and writing the page's URLs.
pub mod address {
    pub use faultline_sharing::{Address, AddressError};
}

/// Lesson folders: reading them, saying what is wrong with them, playing them through.
#[cfg(feature = "stories")]
pub mod author {
    pub use faultline_compiler::{
        Selection, compile, lint, migrate, screens, still, sweeps_of, title_problem,
    };
    #[cfg(feature = "author")]
    #[doc(hidden)]
    pub use faultline_compiler::{as_shown, offered_slider, practice_of, sentences_at_stops};
    #[cfg(feature = "author")]
    pub use faultline_compiler::{goals_of, incident_of, incidents_about};
    pub use faultline_parser::{Diagnostic, Files, MAX_FILE_BYTES, MAX_STEPS_PER_LESSON};
    pub use faultline_sharing::MAX_ARCHIVE_BYTES;
}

/// Whether a condition holds over a pane at its cursor.
pub mod check {
    pub use faultline_curriculum::{Found, Readings};
}

/// Warnings for a chart, table or export of a run that ended early.
pub mod early_end {
    pub use faultline_session::early_end::warning;
    pub use faultline_sweeps::{EarlyEnds, Unfinished};
}

/// Exporting a run as a file, to analyse, share or reopen.
///
/// ```
/// use faultline_course::export::{Export, Format};
/// use faultline_course::{Course, Run, Session};
/// let run = Run { at: 2_000_000_000, ..Run::of_system("sharding", 1) };
/// let session = Session::open(&Course::default(), run)?;
/// let mut export = Export::new(&session, 0, Format::JsonLines)?;
/// let mut file = String::new();
/// while !export.step(1_000, &mut file)?.done {
///     // Here a page lets the browser draw, and shows the progress.
/// }
/// assert!(file.starts_with("{\"id\":1,"));
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
pub mod export {
    pub use faultline_exports::{
        Export, ExportError, Format, HistoryLine, MAX_CELLS, MAX_CLOCK_CELLS, MAX_FILE_BYTES,
        MAX_LOG_ENTRIES, MAX_ROWS, Progress, RunFileError, TransactionRecord, TransactionsLine,
        millis, table,
    };
    pub use faultline_run::format::progress_file::{
        LessonSteps, MAX_PROGRESS_BYTES, ProgressFileError, progress_file, read_progress_file,
    };
}

/// Goals: a starting run, the moves allowed and a condition; see `docs/goals.md`.
pub mod goal {
    pub use faultline_attempts::{Headless, Input, Play, PlayError};
    pub use faultline_goals::{
        Board, Chart, Dial, Goal, Kind, Line, MAX_MOVES, Mark, Offer, Subject, Verdict, moves_text,
    };
}

/// Prose and stages as HTML, with every text escaped.
pub mod html {
    pub use faultline_exports::html::{
        blocks, definitions, document, inlines, mechanism, sentence, stage, unbroken,
    };
}

/// Incidents: lessons in which the learner is on call; see `docs/goals.md`.
pub mod incident {
    pub use faultline_curriculum::Link;
    pub use faultline_incidents::{
        Clock, Entry, EntryKind, Health, Incident, Level, LogLine, PostMortem, Reading, Report,
        Score, Shift, benchmarks,
    };
}

/// A lesson as plain data, for the page to show and check.
pub mod lesson {
    pub use faultline_curriculum::{
        Block, Check, Code, Comparison, Course, Example, Inline, Lesson, MAX_OPTION, MAX_OPTIONS,
        MAX_SENTENCE, MAX_TITLE, Step, Track, plain,
    };
    pub use faultline_run::Action;
}

/// Puzzles: violate an invariant with as few faults as possible.
pub mod puzzle {
    pub use faultline_attempts::{Puzzles, Tried};
    pub use faultline_curriculum::puzzle::{Attempt, Puzzle};
}

/// The numbers of a run over time, for charts and tables.
pub mod samples {
    pub use faultline_session::samples::{Column, Number, Row, Samples, Table};
}

/// An open run with its cursor, as both the page and the command line hold it.
pub mod session {
    pub use faultline_run::{RunError, SETTLE_EVENTS};
    #[doc(hidden)]
    pub use faultline_session::{Adjusted, fit_to_cluster};
    pub use faultline_session::{
        CheckStatus, Difference, MAX_END, MAX_UNDO, Script, Search, SearchGoal, SearchResult,
        Session, is_protocol,
    };
}

/// A story: a sequence of steps that a user wrote, each showing a run of a lesson's system.
pub mod story {
    pub use faultline_sharing::{MAX_NOTE, MAX_STORY_STEPS, Story, StoryStep};
}

/// Test suites: an exercise's specification and the runs that test it; see `docs/tests.md`.
pub mod suite {
    pub use faultline_curriculum::specimen::{Role, Specimen};
    pub use faultline_curriculum::suite::{
        Commands, Event, Failure, Feedback, Harmless, Kind, Options, Report, Requirement, Row,
        SEARCH, Scenario, Search, Suite, Value, Variant, Verdict,
    };
    pub use faultline_suites::{Case, Testing};
}

/// Many runs at once: one run over many seeds, or a metric against a parameter.
///
/// ```
/// use faultline_course::Run;
/// use faultline_course::sweep::{Curves, Plan};
///
/// let system = faultline_systems::find("sharding").unwrap();
/// let run = Run { at: 2_000_000_000, ..Run::of_system("sharding", 1) };
/// let plan = Plan::new(system, run, ("virtual_nodes", "1,200"), "load_max_over_mean")?;
/// let curves = Curves::compute(plan, None)?;
/// assert!(curves.point(0, 1).unwrap().mean < curves.point(0, 0).unwrap().mean);
/// # Ok::<(), faultline_course::sweep::SweepError>(())
/// ```
pub mod sweep {
    pub use faultline_sweeps::{
        Curves, Field, Form, Metric, Numbers, Plan, SeedResult, StepSweep, Stop, Sweep, SweepError,
        metrics, perform,
    };
}

pub use address::*;
#[cfg(feature = "stories")]
pub use author::{Diagnostic, compile, lint, still};
pub use check::{Found, Readings};
pub use faultline_curriculum::{
    glossary, option_order, outline, question, staging, thumbnail, words,
};
pub use faultline_input::nearest;
pub use faultline_reader::{console, figure, handout, pacing, search, walkthrough};
pub use faultline_run::{SavedRun, designs, explore, format, link, recording, run};
pub use faultline_session::playground;
pub use faultline_sweeps::{ranking, statistics};
pub use lesson::*;
pub use link::*;
pub use recording::*;
pub use run::*;
pub use session::*;
