//! The real lessons: they have no fault, and each of them can be played to its end.

use std::path::Path;

use faultline_course::author::{Files, compile, lint};
use faultline_course::{Course, Engine as _, Session};
use faultline_script::{Limits, Starlark};
use faultline_systems::MetricValue;

fn lessons() -> Files {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../lessons");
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

fn course() -> Course {
    compile(&lessons()).expect("no faults")
}

fn engine() -> Starlark<'static> {
    Starlark {
        systems: faultline_systems::registry(),
        name: "program",
        limits: Limits::default(),
        progress: &|_| {},
    }
}

/// The lint plays every lesson: what each step checks, and that the stage shows what it speaks of.
#[test]
fn the_lessons_have_no_fault() {
    let faults = lint(&lessons(), Some(&engine()));
    let faults: Vec<String> = faults.iter().map(ToString::to_string).collect();
    assert_eq!(faults, Vec::<String>::new());
}

/// The canary: what does a step is no wrong program.
#[test]
fn a_wrong_program_that_does_the_step_is_a_fault() {
    let mut files = lessons();
    files.retain(|path, _| path.starts_with("15-limiter") || path == "course.toml");
    let solution = files["15-limiter/solution.star"].clone();
    files.insert("15-limiter/wrong-canary.star".into(), solution);
    let faults = lint(&files, Some(&engine()));
    let [fault] = &faults[..] else {
        panic!("{faults:?}")
    };
    assert_eq!(fault.file, "15-limiter/wrong-canary.star");
}

/// Has a run's program asked, if it has one, as the command line does.
fn settle(session: &mut Session) {
    if let Some(recording) = session.recording(session.end().max(session.opens_at())) {
        let recorded = engine().record(&recording);
        let recorded = recorded.unwrap_or_else(|fault| panic!("{}: {fault}", recording.code));
        session.play(recorded).expect("its own recording");
    }
}

/// What the prose of a lesson says at a step: the pane, the metric, the figure, and how far off the
/// run may be, by rounding.
type Figure = (&'static str, &'static str, usize, &'static str, f64, f64);

const FIGURES: &[Figure] = &[
    ("02-scaling", "journey", 0, "latency_ms_p50", 4_430.0, 5.0),
    ("02-scaling", "journey", 1, "latency_ms_p50", 890.0, 5.0),
    ("02-scaling", "journey", 2, "latency_ms_p50", 2_220.0, 5.0),
    ("02-scaling", "three", 0, "node.1.latency_ms_p50", 9.0, 0.5),
    (
        "02-scaling",
        "three",
        0,
        "node.2.latency_ms_p50",
        892.0,
        0.5,
    ),
    ("02-scaling", "two", 0, "timeouts", 7.0, 0.0),
    ("03-balancing", "chance", 0, "latency_ms_mean", 206.0, 0.5),
    ("03-balancing", "chance", 1, "latency_ms_mean", 145.0, 0.5),
    ("03-balancing", "two", 0, "active_max", 15.0, 0.0),
    ("03-balancing", "two", 1, "active_max", 4.0, 0.0),
    ("05-sharding", "joined", 0, "keys_moved", 746.0, 0.0),
    ("05-sharding", "joined", 1, "keys_moved", 246.0, 0.0),
    ("06-quorums", "in-both", 0, "stale_reads", 4.0, 0.0),
    ("06-quorums", "in-both", 0, "reads_ok", 20.0, 0.0),
];

#[test]
fn the_prose_says_what_comes_out_of_the_run() {
    let course = course();
    let mut wrong = Vec::new();
    for (slug, step, pane, name, figure, within) in FIGURES {
        let lesson = course.lesson(slug).expect("a lesson");
        let place = lesson.steps.iter().position(|one| one.id == *step);
        let run = lesson.moment(place.expect("a step"));
        let mut session = Session::open(&course, run).expect("it opens");
        settle(&mut session);
        let metrics = session.lab(*pane).metrics();
        let found = metrics.iter().find(|(metric, _)| &**metric == *name);
        let found = match found {
            Some((_, MetricValue::Int(value))) => *value as f64,
            Some((_, MetricValue::Float(value))) => *value,
            _ => f64::NAN,
        };
        let off = (found - figure).abs();
        if off.is_nan() || off > *within {
            wrong.push(format!(
                "{slug} {step} {pane} {name}: {found}, not {figure}"
            ));
        }
    }
    assert_eq!(wrong, Vec::<String>::new());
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
