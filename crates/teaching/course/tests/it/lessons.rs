//! The real lessons: they have no fault, and each of them can be played to its end.

use std::path::Path;
use std::sync::LazyLock;

use faultline_assembler::{Cache, Maker};
use faultline_course::author::{Files, Selection, compile, goals_of, lint, screens};
use faultline_course::{
    Course, Engine, ProgramError, Recorded, RecordingRequest, Runner, Script, Session,
};
use faultline_lessons::disk::FileSystem;
use faultline_script::Python;
use faultline_tapes::SharedEngine;
pub use faultline_tapes::engine;

pub fn lessons() -> Files {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../lessons");
    let mut files = Files::new();
    let mut folders = vec![root.clone()];
    while let Some(folder) = folders.pop() {
        for entry in std::fs::read_dir(folder).expect("the lessons folder") {
            let path = entry.expect("an entry").path();
            if path.is_dir() {
                folders.push(path);
                continue;
            }
            let name = path.strip_prefix(&root).expect("within the folder");
            let name = name.to_string_lossy().replace('\\', "/");
            files.insert(name, std::fs::read_to_string(&path).expect("a text file"));
        }
    }
    files
}

/// The real course, which is compiled once because that takes longer than most tests.
pub fn course() -> Course {
    static COURSE: LazyLock<Course> = LazyLock::new(|| compile(&lessons()).expect("no faults"));
    COURSE.clone()
}

/// The engine behind xtask's cache of tapes, so that no run of a lesson is recorded twice.
struct Taped(Cache, Python<'static>);

fn taped() -> Taped {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).with_file_name("assembled");
    Taped(Cache::new(&FileSystem, Some(folder)), engine())
}

impl Engine for Taped {
    fn record(&self, request: &RecordingRequest) -> Result<Recorded, ProgramError> {
        let (engine, cache) = (&SharedEngine, &self.0);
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
    let is_wanted = |slug: &str| {
        share
            .as_ref()
            .is_none_or(|share| share.split(',').any(|one| one == slug))
    };
    let (mut faults, mut steps) = (Vec::new(), 0);
    let mut watch = |session: &Session| {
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
        faults.extend(found.iter().map(|fault| format!("{step}: {fault}")));
        steps += 1;
    };
    let linted = Selection::new(lessons(), Files::new()).lint_watching(
        &is_wanted,
        Some(&taped()),
        &mut watch,
    );
    faults.extend(linted.iter().map(ToString::to_string));
    // The lint has just recorded the goals' solutions, so playing them again costs little.
    faults.extend(illegible_goals(is_wanted));
    assert!(faults.is_empty(), "{}", faults.join("\n"));
    let all = course()
        .lessons
        .iter()
        .filter(|lesson| is_wanted(&lesson.slug))
        .map(|lesson| lesson.steps.len())
        .sum::<usize>();
    assert_eq!(steps, all);
}

/// What cannot be read on some screen while the solutions to these lessons' goals are played.
fn illegible_goals(is_wanted: impl Fn(&str) -> bool) -> Vec<String> {
    let (files, course, engine) = (lessons(), course(), taped());
    let mut faults = Vec::new();
    for lesson in course.lessons.iter().filter(|one| is_wanted(&one.slug)) {
        for goal in goals_of(&files, lesson) {
            for fault in screens::goal_faults(&course, &goal, Some(&engine)) {
                faults.push(format!("{}, {}: {fault}", lesson.slug, goal.id));
            }
        }
    }
    faults
}

/// The canary: what does a step is no wrong program.
#[test]
fn a_wrong_program_that_does_the_step_is_a_fault() {
    let mut files = lessons();
    // Emptied, the other lessons are not played, and links to them still lead somewhere.
    files.retain(|path, _| path.starts_with("15-limiter") || !path.ends_with(".py"));
    for (path, text) in &mut files {
        if path.contains('/') && !path.starts_with("15-limiter") {
            text.clear();
        }
    }
    let solution = files["15-limiter/solution.py"].clone();
    files.insert("15-limiter/wrong-canary.py".into(), solution);
    let mut faults = lint(&files, Some(&engine()));
    faults.retain(|fault| fault.file.starts_with("15-limiter"));
    let [fault] = &faults[..] else {
        panic!("{faults:?}")
    };
    assert_eq!(fault.file, "15-limiter/tests.toml");
    assert!(fault.to_string().contains("wrong-canary"), "{fault}");
}

/// Has a run's program asked, if it has one, as the command line does.
pub fn settle(session: &mut Session) {
    if let Some(recording) = session.recording(session.end().max(session.opens_at())) {
        let recorded = taped().record(&recording);
        let recorded = recorded.unwrap_or_else(|fault| panic!("{}: {fault}", recording.code));
        session.play(recorded).expect("its own recording");
    }
}

/// Links hold all that their run needs, so that no change of a lesson changes them.
#[test]
fn a_lesson_runs_the_same_without_its_lesson() {
    let course = course();
    for lesson in &course.lessons {
        let mut whole = Session::open(&course, lesson.opening.clone()).expect("it opens");
        let link = whole.run().to_link().expect("it fits");
        let run = faultline_course::Run::from_link(&link).expect("our own link");
        let mut alone = Session::open(&Course::default(), run).expect("it opens alone");
        settle(&mut whole);
        settle(&mut alone);
        assert_eq!(
            whole.fingerprints(),
            alone.fingerprints(),
            "{}",
            lesson.slug
        );
    }
}

/// Format 5 is what makes lint check a lesson's terms, feedback, figures and pictures.
#[test]
fn every_lesson_is_held_to_the_strict_rules() {
    let files = lessons();
    for lesson in course().lessons {
        let manifest = &files[&format!("{}/lesson.toml", lesson.slug)];
        assert!(
            manifest.lines().any(|line| line == "format = 5"),
            "{}",
            lesson.slug
        );
        assert!(lesson.subtitle.ends_with('?'), "{}", lesson.slug);
    }
}

/// Links name steps, and saved progress names steps and the places of options.
#[test]
fn released_steps_keep_their_ids_and_answers() {
    let course = course();
    let releases = [
        include_str!("../../../../../tests/compat/1386b63/steps.txt"),
        include_str!("../../../../../tests/compat/84052046/steps.txt"),
        include_str!("../../../../../tests/compat/d0ac6bed/steps.txt"),
        include_str!("../../../../../tests/compat/01aeb788/steps.txt"),
    ];
    for line in releases.into_iter().flat_map(str::lines) {
        let (slug, released) = line.split_once(' ').unwrap();
        let steps = &course.lesson(slug).expect(slug).steps;
        for word in released.split(' ') {
            let (id, answer) = word.split_once('=').unwrap_or((word, ""));
            let step = steps.iter().find(|step| step.id == id);
            let step = step.unwrap_or_else(|| panic!("{slug} has lost {id}"));
            if !answer.is_empty() && !step.options.is_empty() {
                assert_eq!(step.answer.to_string(), answer, "{slug}: {id}");
            }
        }
        // A lesson counts as finished once its last step is done.
        assert_eq!(
            released.rsplit(' ').next(),
            Some(&*steps.last().unwrap().id)
        );
    }
}

#[test]
fn going_back_to_an_example_shows_the_example_and_keeps_the_learners_program() {
    let course = course();
    let lesson = course.lesson("33-broadcast").unwrap();
    let task = lesson.steps.iter().position(|step| step.by_code).unwrap();
    let loads = |index: &usize| {
        !lesson.steps[index - 1].action.code.is_empty() && !lesson.steps[*index].by_code
    };
    let example = (task + 1..lesson.steps.len()).find(loads).unwrap();
    let mut session = Session::open(&course, lesson.opening.clone()).unwrap();
    session.go_to_step(task).unwrap();
    session.run_step("# mine").unwrap();
    session.go_to_step(example).unwrap();
    assert_eq!(session.code(), lesson.steps[example - 1].action.code);
    session.go_to_step(task).unwrap();
    assert_eq!(session.code(), "# mine");
}

#[test]
fn an_early_exercise_has_a_solution_of_its_own() {
    let course = course();
    let lesson = course.lesson("35-few-messages").unwrap();
    let mut session = Session::open(&course, lesson.opening.clone()).unwrap();
    for (id, has_hub) in [("one", false), ("late", true)] {
        let step = lesson.steps.iter().position(|step| step.id == id).unwrap();
        session.go_to_step(step).unwrap();
        assert!(session.solution().contains("class Broadcast"), "{id}");
        assert_eq!(session.solution().contains("collect"), has_hub, "{id}");
    }
}

#[test]
fn the_quorum_rule_is_not_claimed_of_quorums_that_miss_each_other() {
    let course = course();
    let lesson = course.lesson("06-quorums").unwrap();
    for (id, words) in [("overlap", "always overlap"), ("empty", "no overlap here")] {
        let step = lesson.steps.iter().position(|step| step.id == id).unwrap();
        let session = Session::open(&course, lesson.moment(step)).unwrap();
        let view = session.view(session.followed_pane());
        let said = view.mechanism.describe().join(" ");
        assert!(said.contains(words), "{id}: {said}");
    }
}

#[test]
fn the_learners_raft_carries_over_and_no_solution_is_shown_early() {
    let course = course();
    let lesson = course.lesson("40-own-store").unwrap();
    let mut session = Session::open(&course, lesson.opening.clone()).unwrap();
    let mut written = Vec::new();
    for (index, step) in lesson.steps.iter().enumerate() {
        let stages = lesson.steps[index..].iter().filter(|one| one.by_code);
        for stage in stages {
            assert_ne!(session.code(), lesson.solution(Some(stage)), "{}", step.id);
        }
        if step.by_code {
            if let Some(previous) = written.last() {
                assert_eq!(session.code(), previous, "{}", step.id);
            }
            written.push(format!("# {}", step.id));
            session.run_step(written.last().unwrap()).unwrap();
        } else {
            session.take_step().unwrap();
        }
        session.finish_step();
    }
    assert_eq!(written.len(), 4);
}

#[test]
fn every_lesson_that_is_not_an_exercise_has_a_goal() {
    const FIRST_TOPICS: [u32; 7] = [3, 4, 5, 6, 8, 9, 10];
    let (files, course, mut faults) = (lessons(), course(), Vec::new());
    for lesson in &course.lessons {
        let goals = goals_of(&files, lesson);
        let first = lesson
            .steps
            .iter()
            .position(|step| goals.iter().any(|goal| goal.id == step.id));
        let is_exercise = lesson.shows_program() || lesson.opening.system == "lab";
        if first.is_none() && !is_exercise {
            faults.push(format!("{} has no goal", lesson.slug));
        }
        if FIRST_TOPICS.contains(&lesson.number) && (first > Some(2) || goals.len() < 3) {
            faults.push(format!("{} needs an early goal and two more", lesson.slug));
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}
