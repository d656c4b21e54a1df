//! Compiles the lesson folders to the files that the page fetches, so that the page reads neither
//! TOML nor Markdown: `compile-lessons <lessons> [<output>]`.
//!
//! | file | what is in it |
//! | --- | --- |
//! | `index.bin` | the tracks and the lessons without their prose, then each system's name and title |
//! | `titles.json` | by lesson: title and promise, to be read while the page loads |
//! | `SLUG.bin` | a lesson |
//! | `thumbnails.bin` | by lesson: its stage, small, from a run of the lesson |
//!
//! The `.bin` files are in Postcard's format.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::{env, fs};

use faultline_course::{Course, Lesson, compile, still};
use faultline_lessons::read_folder;
use faultline_view::View;
use faultline_view::display::{DisplayList, Point, Size};
use faultline_view::picture::Stage;

fn main() -> ExitCode {
    let mut arguments = env::args_os().skip(1).map(PathBuf::from);
    let Some(lessons) = arguments.next() else {
        eprintln!("usage: compile-lessons <lessons> [<output>]");
        return ExitCode::from(2);
    };
    // A hook of trunk's is told in the environment where the site is put together.
    let staging =
        || env::var_os("TRUNK_STAGING_DIR").map(|site| PathBuf::from(site).join("course"));
    let Some(output) = arguments.next().or_else(staging) else {
        eprintln!("no output folder given");
        return ExitCode::from(2);
    };
    match write(&lessons, &output) {
        Ok(()) => ExitCode::SUCCESS,
        Err(why) => {
            eprintln!("{why}");
            ExitCode::FAILURE
        }
    }
}

fn write(lessons: &Path, output: &Path) -> Result<(), String> {
    let course = compile(&read_folder(lessons)?).map_err(|faults| {
        let lines = faults
            .iter()
            .map(|fault| format!("{}/{fault}", lessons.display()));
        lines.collect::<Vec<_>>().join("\n")
    })?;
    let index = Course {
        tracks: course.tracks.clone(),
        lessons: course.lessons.iter().map(Lesson::entry).collect(),
        glossary: Vec::new(),
    };
    let titles: BTreeMap<_, _> = (course.lessons.iter())
        .map(|lesson| (&lesson.slug, [&lesson.title, &lesson.promise]))
        .collect();
    let systems = faultline_systems::registry().iter();
    let systems: Vec<_> = systems.map(|system| (system.name, system.title)).collect();
    let mut files = vec![
        ("index.bin".to_owned(), encoded(&(index, systems))),
        (
            "titles.json".to_owned(),
            serde_json::to_vec(&titles).expect("titles are texts"),
        ),
    ];
    for lesson in &course.lessons {
        files.push((format!("{}.bin", lesson.slug), encoded(lesson)));
    }
    let thumbnail = |lesson: &Lesson| (lesson.slug.clone(), thumbnail(&still(&course, lesson)));
    let thumbnails: Vec<_> = course.lessons.iter().map(thumbnail).collect();
    files.push(("thumbnails.bin".to_owned(), encoded(&thumbnails)));
    fs::create_dir_all(output)
        .and_then(|()| {
            files
                .iter()
                .try_for_each(|(name, bytes)| fs::write(output.join(name), bytes))
        })
        .map_err(|error| format!("cannot write to {}: {error}", output.display()))
}

/// The stage that has most to show, without its words, which would be too small to read.
fn thumbnail(views: &[View]) -> DisplayList {
    let stage = |view: &View| {
        let alone = View {
            stage: view.stage.clone(),
            ..View::default()
        };
        let (mut large, mut small) = (DisplayList::new(), DisplayList::new());
        Stage::new([(&alone, LARGE)], &[]).paint([&mut large]);
        small.add_list(&large, Point::new(0.0, 0.0), SMALL, f32::INFINITY);
        small
    };
    let stages = views.iter().map(stage);
    stages
        .max_by_key(|list| encoded(list).len())
        .unwrap_or_default()
}

/// The size at which a stage is painted, pixels, and how much smaller it is then.
const LARGE: Size = Size {
    width: 724.0,
    height: 264.0,
    scale: 1.0,
};
const SMALL: f32 = 0.25;

fn encoded(value: &impl serde::Serialize) -> Vec<u8> {
    postcard::to_allocvec(value).expect("lessons and pictures are plain data")
}
