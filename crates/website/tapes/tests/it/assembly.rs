//! The site assembler on two lessons of the course: what it makes, and when it makes it again.

use std::fs;
use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::atomic::{AtomicUsize, Ordering};

use faultline_assembler::{Assembly, Cache, Files, INVENTORY, Maker, walk};
use faultline_compiler::Selection;
use faultline_compiler::course_files::disk::FileSystem;
use faultline_compiler::course_files::read_folder;
use faultline_lesson::Course;
use faultline_run::{Engine, ProgramError, Recorded, RecordingRequest};
use faultline_session::Session;
use faultline_tapes::engine;

const LESSON: &str = "31-echo";
const NEIGHBOUR: &str = "01-nodes";
const ARTICLE: &str = "read/31-echo/index.html";
const TAPES: &str = "code/tapes/index.json";

fn built_in() -> faultline_lesson::parser::Files {
    read_folder(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../lessons")).unwrap()
}

fn scratch(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    let _ = fs::remove_dir_all(&folder);
    folder
}

/// The two lessons, after replacing a text in one of the files.
fn edited(file: &str, old: &str, new: &str) -> Assembly {
    let mut files = built_in();
    assert!(files[file].contains(old), "{file} has no {old:?}");
    files.insert(file.to_owned(), files[file].replacen(old, new, 1));
    let mut selection = Selection::new(faultline_lesson::parser::Files::new(), files);
    selection
        .keep_only(&[LESSON, NEIGHBOUR].map(String::from))
        .unwrap();
    Assembly::new(&selection, &selection.compile().unwrap(), None)
}

fn unedited() -> Assembly {
    edited("course.toml", "", "")
}

/// The real engine, which counts its recordings.
#[derive(Default)]
struct CountingEngine(AtomicUsize);

impl Engine for CountingEngine {
    fn record(&self, request: &RecordingRequest) -> Result<Recorded, ProgramError> {
        self.0.fetch_add(1, Ordering::Relaxed);
        engine().record(request)
    }
}

/// Does something as a new process would, and counts the recordings that it takes.
fn with_cache<T>(folder: &Path, work: impl FnOnce(Maker) -> T) -> (T, usize) {
    let engine = &CountingEngine::default();
    let cache = &Cache::new(&FileSystem, Some(folder.to_owned()));
    (
        work(Maker { engine, cache }),
        engine.0.load(Ordering::Relaxed),
    )
}

/// All the files, and how many recordings they took.
fn complete(assembly: &Assembly, cache: &Path) -> (Files, usize) {
    let ((files, warnings), recordings) = with_cache(cache, |maker| assembly.complete(maker));
    assert_eq!(warnings, [""; 0]);
    (files, recordings)
}

fn tapes(index: &[u8]) -> Vec<String> {
    let names: Vec<String> = serde_json::from_slice(index).unwrap();
    names
        .iter()
        .map(|name| format!("code/tapes/{name}.bin"))
        .collect()
}

/// The file in which the cache has one of a site's files.
fn cached(cache: &Path, files: &Files, address: &str) -> PathBuf {
    let inventory: serde_json::Value = serde_json::from_slice(&files[INVENTORY]).unwrap();
    let mut versions = fs::read_dir(cache)
        .unwrap()
        .map(|entry| entry.unwrap().path());
    let version = versions.find(|path| path.is_dir()).unwrap();
    version.join(inventory[address].as_str().unwrap())
}

#[test]
fn a_file_is_made_on_first_request_and_matches_a_full_build() {
    let assembly = unedited();
    let cache = scratch("on-demand");
    let make = |address: &str| with_cache(&cache, |maker| assembly.make(address, maker).unwrap());
    let (index, recordings) = make(TAPES);
    let listed = tapes(&index.unwrap());
    assert!(recordings == 0 && listed.len() > 2 && !cache.exists());
    let (tape, recordings) = make(&listed[0]);
    assert!(recordings == 1 && tape.is_some());
    assert_eq!(make(&listed[0]), (tape, 0));
    for missing in [
        "code/tapes/0.bin",
        "read/05-sharding/index.html",
        "read/31-echo/x",
        "app.js",
    ] {
        assert_eq!(make(missing), (None, 0), "{missing}");
    }

    let (all_files, _) = complete(&assembly, &scratch("at-once"));
    let later = all_files
        .iter()
        .filter(|(address, _)| !assembly.files().contains_key(*address));
    for (address, content) in
        later.filter(|(address, _)| ![TAPES, INVENTORY].contains(&address.as_str()))
    {
        assert!(make(address).0.as_ref() == Some(content), "{address}");
    }
    assert!(
        tapes(&all_files[TAPES])
            .iter()
            .all(|tape| listed.contains(tape))
    );
}

#[test]
fn only_what_has_changed_is_made_again() {
    let cache = scratch("edits");
    let (first, recordings) = complete(&unedited(), &cache);
    assert!(recordings > 2);
    assert!(complete(&unedited(), &cache) == (first.clone(), 0));

    let article_after = |file: &str, old: &str, new: &str| {
        let (files, recordings) = complete(&edited(file, old, new), &cache);
        (
            String::from_utf8(files[ARTICLE].clone()).unwrap(),
            recordings,
        )
    };
    let (unrelated, new_recordings) = article_after("01-nodes/lesson.md", " the ", " our ");
    assert!(unrelated.as_bytes() == first[ARTICLE] && new_recordings == 0);
    let (linked, new_recordings) =
        article_after("01-nodes/lesson.toml", "title = \"", "title = \"Edited ");
    assert!(linked.contains("<b>Edited ") && new_recordings == 0);
    let (solved, new_recordings) =
        article_after("31-echo/solution.py", "class ", "# Edited.\nclass ");
    assert!(solved.contains("# Edited.") && 0 < new_recordings && new_recordings < recordings);

    let tape = &tapes(&first[TAPES])[0];
    fs::write(cached(&cache, &first, tape), "damaged").unwrap();
    let (repaired, new_recordings) = complete(&unedited(), &cache);
    assert!(repaired[tape] == first[tape] && new_recordings == 1);
}

#[test]
fn solutions_are_put_into_words_with_the_engine_unless_they_are_withheld() {
    const FILE: &str = "course/45-leases.solutions.bin";
    let mut selection = Selection::new(faultline_lesson::parser::Files::new(), built_in());
    selection.keep_only(&["45-leases".to_owned()]).unwrap();
    let compiled = selection.compile().unwrap();
    let cache = &Cache::new(&FileSystem, None);
    let maker = Maker {
        engine: &CountingEngine::default(),
        cache,
    };
    let make = |assembly: Assembly| assembly.make(FILE, maker).unwrap();

    let file = make(Assembly::new(&selection, &compiled, None)).unwrap();
    let solutions: Vec<(String, Vec<String>)> = postcard::from_bytes(&file).unwrap();
    assert_eq!(solutions.len(), compiled.course.lessons[0].goals.len());
    let first_move = &solutions[0].1[0];
    assert!(first_move.starts_with("Node A: Pause (at "), "{first_move}");
    let withheld = Assembly::without_solutions(&selection, &compiled, None, &engine(), cache);
    assert_eq!(make(withheld), None);
}

/// The number of things that a cache holds.
fn entries(cache: &Path) -> usize {
    let versions = fs::read_dir(cache).into_iter().flatten().flatten();
    let versions = versions.flat_map(|version| fs::read_dir(version.path()));
    versions.flatten().count()
}

#[test]
fn a_prepared_cache_serves_another_title_and_wording_with_or_without_solutions() {
    let assembled =
        |cache: &Cache, files: faultline_lesson::parser::Files, title: Option<String>| {
            let mut selection = Selection::new(faultline_lesson::parser::Files::new(), files);
            selection.keep_only(&[LESSON.to_owned()]).unwrap();
            let compiled = selection.compile().unwrap();
            let withheld =
                Assembly::without_solutions(&selection, &compiled, title.clone(), &engine(), cache);
            let engine = &CountingEngine::default();
            [withheld, Assembly::new(&selection, &compiled, title)]
                .map(|assembly| assembly.complete(Maker { engine, cache }).0)
        };
    let in_folder = |folder: &Path| Cache::new(&FileSystem, Some(folder.to_owned()));
    let prepared = scratch("prepared");
    let writable = scratch("beside-prepared");
    let first = assembled(&in_folder(&prepared), built_in(), None);
    let cache = in_folder(&writable).with_prepared(prepared);
    assert!(assembled(&cache, built_in(), None) == first);
    let retitled = assembled(&cache, built_in(), Some("CS 425".to_owned()));
    assert!(retitled[0][ARTICLE] != first[0][ARTICLE] && entries(&writable) == 0);

    let mut files = built_in();
    let text = files.get_mut("31-echo/lesson.md").unwrap();
    *text = text.replacen("## Recap\n", "## Recap\n\nOur own sentence.\n", 1);
    let reworded = assembled(&cache, files, None);
    assert!(String::from_utf8_lossy(&reworded[1][ARTICLE]).contains("Our own sentence."));
    // Each of the two sites has made only a card and four stills.
    assert_eq!(entries(&writable), 10);
}

/// Lesson 22 starts from a program that passes lesson 21, although it is no copy of its solution.
#[test]
fn a_starter_that_passes_an_authors_own_exercise_is_withheld() {
    const PASSING_LINE: &[u8] = b"workers = [Worker(db) for _ in range(5)]";
    let slugs = ["21-five-workers", "22-bottleneck"].map(String::from);
    let cache = Cache::new(&FileSystem, Some(scratch("passing-starter")));
    let published = |files: faultline_lesson::parser::Files| {
        let mut selection = Selection::new(files, built_in());
        selection.keep_only(&slugs).unwrap();
        let compiled = selection.compile().unwrap();
        let assembly = Assembly::without_solutions(&selection, &compiled, None, &engine(), &cache);
        let mut files = assembly.files().values();
        let has_line = files.any(|file| {
            let mut windows = file.windows(PASSING_LINE.len());
            windows.any(|window| window == PASSING_LINE)
        });
        let mut warnings = assembly.warnings().iter();
        let is_warned = warnings.any(|warning| warning.contains("passes the tests"));
        (has_line, is_warned)
    };
    // The built-in solutions are public anyway.
    assert_eq!(published(built_in()), (true, true));

    let mut own = built_in();
    own.get_mut("21-five-workers/tests.toml")
        .unwrap()
        .push_str("# Our own.\n");
    assert_eq!(published(own), (false, false));
}

#[test]
fn the_cache_forgets_the_oldest_versions_of_the_code() {
    let cache = scratch("versions");
    for version in ["a", "b", "c", "d"] {
        fs::create_dir_all(cache.join(version)).unwrap();
    }
    fs::write(cache.join("recent.txt"), "d\nc\nb\na").unwrap();
    with_cache(&cache, |maker| {
        unedited().make("read/01-nodes/index.html", maker).unwrap()
    });
    let remaining = ["a", "b", "c", "d"].map(|version| cache.join(version).exists());
    assert_eq!(remaining, [false, true, true, true]);
}

/// `walk::runs_of` lists a lesson's runs without playing any recordings, whereas a reader plays
/// them, so the two could differ. Each test seed selects the lesson with that number.
#[test]
fn a_reader_who_takes_every_step_asks_for_no_other_runs_than_the_walk() {
    let course = faultline_compiler::compile(&built_in()).unwrap();
    let numbers: Vec<_> = faultline_testing::seeds(1, 99).chain([31, 45]).collect();
    for lesson in course
        .lessons
        .iter()
        .filter(|lesson| numbers.contains(&lesson.number.into()))
    {
        let runs = walk::runs_of(lesson).unwrap();
        let mut session =
            Session::open(&Course::of(lesson.clone()), lesson.opening.clone()).unwrap();
        for index in 0..lesson.steps.len() {
            for is_taken in [false, true] {
                if is_taken {
                    session.take_step().unwrap();
                } else {
                    session.go_to_step(index).unwrap();
                }
                let Some(request) = session.wanted_recording() else {
                    continue;
                };
                let is_known = runs.iter().any(|run| run.request == request);
                assert!(is_known, "{}, step {index}", lesson.slug);
                if let Ok(recorded) = engine().record(&request) {
                    session.play(recorded).unwrap();
                }
            }
        }
    }
}

#[test]
fn the_program_writes_the_lessons_and_answers_for_the_rest() {
    let site = scratch("program-site");
    let cache = scratch("program-cache");
    let run = |mode: &str, folder: &Path, input: &str| {
        let mut program = Command::new(env!("CARGO_BIN_EXE_assemble-site"));
        program.args([mode, "../../../lessons"]).arg(folder);
        let mut child = program
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .unwrap();
        child
            .stdin
            .take()
            .unwrap()
            .write_all(input.as_bytes())
            .unwrap();
        let output = child.wait_with_output().unwrap();
        assert!(output.status.success());
        String::from_utf8(output.stdout).unwrap()
    };
    let before = [
        ARTICLE,
        "code/tapes/old.bin",
        "course/old.bin",
        "code/worker.js",
    ]
    .map(|name| site.join(name));
    for file in &before {
        fs::create_dir_all(file.parent().unwrap()).unwrap();
        fs::write(file, "old").unwrap();
    }
    run("lessons", &site, "");
    assert_eq!(
        before.map(|file| file.exists()),
        [false, false, false, true]
    );
    assert!(site.join("course/31-echo.bin").is_file() && site.join("read/index.html").is_file());

    let answers = run("answer", &cache, "read/nothing\nread/01-nodes/index.html\n");
    let (length, article) = answers
        .strip_prefix('\n')
        .unwrap()
        .split_once('\n')
        .unwrap();
    assert!(length == article.len().to_string() && article.contains("<svg class=narrow"));
}
