//! The real lessons pass the lint, and each can be played to its end.

use std::path::Path;

use faultline_assembler::{Cache, Maker};
use faultline_compiler::course_files::disk::FileSystem;
use faultline_compiler::{Selection, StepPicture, lint, screens};
use faultline_lesson::Course;
use faultline_lesson::parser::Files;
use faultline_run::{Engine, ProgramError, Recorded, RecordingRequest, Runner};
use faultline_script::Python;
use faultline_session::{Script, Session};
use faultline_tapes::SharedEngine;
pub use faultline_tapes::engine;

pub use crate::shipped::{course, lessons};

/// The engine behind xtask's cache of tapes, so that no run of a lesson is recorded twice.
struct CachedEngine(Cache, Python<'static>);

fn cached_engine() -> CachedEngine {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).with_file_name("assembled");
    CachedEngine(Cache::new(&FileSystem, Some(folder)), engine())
}

impl Engine for CachedEngine {
    fn record(&self, request: &RecordingRequest) -> Result<Recorded, ProgramError> {
        let engine = &SharedEngine;
        let cache = &self.0;
        Maker { engine, cache }.record(request)
    }

    fn runner(&self) -> Option<&dyn Runner> {
        self.1.runner()
    }
}

/// The lint plays every lesson: what each step checks, and that the stage shows what it speaks of.
/// At each step, the stage must also be legible on every screen, and the run must count as scripted.
/// xtask runs this once for each core, with a share of the lessons in `FAULTLINE_LESSONS`.
#[test]
fn the_lessons_have_no_fault() {
    let share = std::env::var("FAULTLINE_LESSONS").ok();
    let is_selected = |slug: &str| {
        share
            .as_ref()
            .is_none_or(|share| share.split(',').any(|listed| listed == slug))
    };
    let mut problems = Vec::new();
    let mut steps = 0;
    let mut watch = |picture: &StepPicture| {
        let session = picture.session;
        let mut found = screens::faults(session);
        if session.is_off_script(&mut Script::default()) {
            found.push("its own run counts as changed".to_owned());
        }
        if session.step_index() == 0 && session.lead_in().is_none() {
            found.push("it opens on a still".to_owned());
        }
        let step = format!(
            "{}, step {}",
            session.run().lesson,
            session.step_index() + 1
        );
        problems.extend(found.iter().map(|problem| format!("{step}: {problem}")));
        steps += 1;
    };
    let linted = Selection::new(lessons(), Files::new())
        .parse()
        .lint_watching(&is_selected, Some(&cached_engine()), &mut watch);
    problems.extend(linted.iter().map(ToString::to_string));
    // The lint has just recorded the goals' solutions, so playing them again costs little.
    problems.extend(illegible_goals(is_selected));
    assert!(problems.is_empty(), "{}", problems.join("\n"));
    let expected_steps = course()
        .lessons
        .iter()
        .filter(|lesson| is_selected(&lesson.slug))
        .map(|lesson| lesson.steps.len())
        .sum::<usize>();
    assert_eq!(steps, expected_steps);
}

/// The text that is illegible on some screen while the solutions to these lessons' goals are
/// played.
fn illegible_goals(is_selected: impl Fn(&str) -> bool) -> Vec<String> {
    let course = course();
    let engine = cached_engine();
    let mut problems = Vec::new();
    for lesson in course
        .lessons
        .iter()
        .filter(|lesson| is_selected(&lesson.slug))
    {
        for goal in lesson.goals.iter() {
            for problem in screens::goal_faults(&course, goal, Some(&engine)) {
                problems.push(format!("{}, {}: {problem}", lesson.slug, goal.id));
            }
        }
    }
    problems
}

/// Tests the lint itself: it must report a "wrong" program that in fact solves the step.
#[test]
fn lint_reports_a_wrong_program_that_solves_the_step() {
    let mut files = lessons();
    // Empty the other lessons, so that they are not played but links to them still resolve.
    files.retain(|path, _| path.starts_with("15-limiter") || !path.ends_with(".py"));
    for (path, text) in &mut files {
        if path.contains('/') && !path.starts_with("15-limiter") {
            text.clear();
        }
    }
    let solution = files["15-limiter/solution.py"].clone();
    files.insert("15-limiter/wrong-canary.py".into(), solution);
    let mut problems = lint(&files, Some(&engine()));
    problems.retain(|problem| problem.file.starts_with("15-limiter"));
    let [problem] = &problems[..] else {
        panic!("{problems:?}")
    };
    assert_eq!(problem.file, "15-limiter/tests.toml");
    assert!(problem.to_string().contains("wrong-canary"), "{problem}");
}

/// Records and plays a run's program, if it has one, as the command line does.
pub fn settle(session: &mut Session) {
    if let Some(recording) = session.recording(session.end().max(session.opens_at())) {
        let recorded = cached_engine().record(&recording);
        let recorded = recorded.unwrap_or_else(|error| panic!("{}: {error}", recording.code));
        session.play(recorded).expect("its own recording");
    }
}

/// A link holds everything that its run needs, so editing a lesson does not change what old links
/// replay.
#[test]
fn a_lesson_runs_the_same_without_its_lesson() {
    let course = course();
    for lesson in faultline_testing::sample(12, &course.lessons) {
        let mut with_lesson = Session::open(&course, lesson.opening.clone()).expect("it opens");
        let link = with_lesson.run().to_link().expect("it fits");
        let run = faultline_run::Run::from_link(&link).expect("our own link");
        let mut standalone = Session::open(&Course::default(), run).expect("it opens alone");
        settle(&mut with_lesson);
        settle(&mut standalone);
        assert_eq!(
            with_lesson.fingerprints(),
            standalone.fingerprints(),
            "{}",
            lesson.slug
        );
    }
}
