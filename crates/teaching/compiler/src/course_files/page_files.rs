//! The files that the page fetches, so that it reads neither TOML nor Markdown.
//!
//! | file | contents |
//! | --- | --- |
//! | `index.bin` | the tracks, the paths and the lessons without their prose, then each system's name and title |
//! | `titles.json` | by lesson or system: its title, to be read while the page loads, and the WebAssembly modules and the protocol to prefetch |
//! | `SLUG.txt` | a line with the subtitle, then a lesson's first narration or a system's summary, for the same purpose |
//! | `SLUG.bin` | a lesson, with its options in the order shown and the sliders that are offered |
//! | `SLUG.goals.bin` | its goals |
//! | `SLUG.incident.bin` | its monitoring and post-mortem, if it is an incident |
//! | `SLUG.sweeps.bin` | the sweeps that its steps show, each with its step's id |
//! | `SLUG.tests.json` | the test suites of its exercises, each in its [`Specification`] |
//! | `SLUG.thumbnail.svg` | its picture in the gallery of articles |
//! | `SYSTEM.programs.bin` | the programs of a playground's scenarios |
//! | `SYSTEM.protocol.bin` | the declarations of a system written in Python |
//! | `NAME.story.bin` | the file of a published story |
//! | `stories.bin` | each such story's name, title and first paragraph |
//! | `outline.bin` | the featured and optional lessons, and each lesson's goals and questions in brief |
//! | `practice.bin` | every lesson's kinds of practice problem |
//! | `glossary.bin` | the terms |
//! | `search.bin` | the search corpus |
//! | `systems.bin` | each system's name, title and summary, for the gallery of playgrounds |
//! | `thumbnails.bin` | by lesson: its picture for the home page |
//!
//! The `.bin` files are in Postcard's format.

use std::collections::BTreeMap;

use faultline_lesson::hash_use::{self, FirstUse};
use faultline_lesson::practice::Topic;
use faultline_lesson::test_runner::Specification;
use faultline_lesson::{Block, Course, Lesson, plain};
use faultline_session::reader::search::Corpus;

use crate::course_files::{Playgrounds, thumbnail};
use crate::{Selection, as_shown};

/// The contents of a site's `course` folder by name, for a course and the selection that it was
/// compiled from.
pub fn page_files(
    selection: &Selection,
    course: &Course,
    playgrounds: &Playgrounds,
) -> BTreeMap<String, Vec<u8>> {
    let sources = selection.files();
    let corpus = Corpus::with_keywords(&without_spoilers(course), selection.keywords());
    let index = Course {
        tracks: course.tracks.clone(),
        lessons: course.lessons.iter().map(entry).collect(),
        glossary: Vec::new(),
        paths: course.paths.clone(),
        plans: course.plans.clone(),
    };
    let previews = previews(course);
    let titles: BTreeMap<_, _> = (previews.iter())
        .map(|(slug, titles, _)| (slug, titles))
        .collect();
    let systems = course.systems();
    let protocols: Vec<_> = systems
        .iter()
        .filter_map(|system| system.protocol)
        .collect();
    let summaries: Vec<_> = (systems.iter())
        .map(|system| (system.name, system.title, system.summary))
        .collect();
    let systems: Vec<_> = systems
        .iter()
        .map(|system| (system.name, system.title))
        .collect();
    let topics: Vec<_> = course.syllabus().filter_map(Topic::of).collect();
    let mut files = vec![
        ("index.bin".to_owned(), encoded(&(index, systems))),
        (
            "outline.bin".to_owned(),
            encoded(&selection.outline(course)),
        ),
        ("practice.bin".to_owned(), encoded(&topics)),
        ("glossary.bin".to_owned(), encoded(&course.glossary)),
        ("search.bin".to_owned(), encoded(&corpus)),
        ("systems.bin".to_owned(), encoded(&summaries)),
        (
            "titles.json".to_owned(),
            serde_json::to_vec(&titles).expect("titles are texts"),
        ),
    ];
    for (slug, _, text) in &previews {
        files.push((format!("{slug}.txt"), text.clone().into_bytes()));
    }
    let mut stories = Vec::new();
    for (name, edits) in selection.stories(course) {
        let story = selection.story(course, &edits).lesson;
        let about = story.intro.first().map(Block::plain).unwrap_or_default();
        stories.push((name, story.title, about));
        files.push((format!("{name}.story.bin"), encoded(&edits.to_text())));
    }
    files.push(("stories.bin".to_owned(), encoded(&stories)));
    for (system, programs) in playgrounds {
        files.push((format!("{system}.programs.bin"), encoded(programs)));
    }
    for protocol in protocols {
        files.push((format!("{}.protocol.bin", protocol.name), encoded(protocol)));
    }
    for lesson in &course.lessons {
        let mut shown = as_shown(sources, lesson);
        // Notes on steps are part of the lesson's notes, so omit them if the site withholds those.
        if let Some(annotations) = &mut shown.annotations
            && lesson.notes.is_empty()
        {
            annotations.notes.clear();
        }
        files.push((format!("{}.bin", lesson.slug), encoded(&shown)));
        let sweeps: Vec<_> = lesson.sweeps().collect();
        if !lesson.goals.is_empty() {
            files.push((
                format!("{}.goals.bin", lesson.slug),
                encoded(&*lesson.goals),
            ));
        }
        if let Some(incident) = lesson.incident.as_deref() {
            files.push((format!("{}.incident.bin", lesson.slug), encoded(incident)));
        }
        if !sweeps.is_empty() {
            files.push((format!("{}.sweeps.bin", lesson.slug), encoded(&sweeps)));
        }
        let steps = lesson.steps.iter();
        let suites: Vec<_> = steps.filter_map(|step| lesson.suite(&step.id)).collect();
        if !suites.is_empty() {
            let specifications: Vec<_> = suites.iter().map(Specification::new).collect();
            let json = serde_json::to_vec(&specifications).expect("suites are plain data");
            files.push((format!("{}.tests.json", lesson.slug), json));
        }
    }
    let thumbnail = |lesson: &Lesson| (lesson.slug.clone(), thumbnail::of(sources, course, lesson));
    let thumbnails: Vec<_> = course.lessons.iter().map(thumbnail).collect();
    for (slug, picture) in &thumbnails {
        let svg = thumbnail::as_svg(picture);
        files.push((format!("{slug}.thumbnail.svg"), svg.into_bytes()));
    }
    files.push(("thumbnails.bin".to_owned(), encoded(&thumbnails)));
    files.into_iter().collect()
}

/// The course as the search indexes it. Search results quote a lesson's text, which could give an
/// answer away. An incident is therefore cut off before its diagnosis step and a design brief after
/// its own step, and both lose their recap.
fn without_spoilers(course: &Course) -> Course {
    let mut course = course.clone();
    for lesson in &mut course.lessons {
        if let Some(diagnosis) = &lesson.diagnosis {
            let steps_before_diagnosis = lesson
                .steps
                .iter()
                .take_while(|step| step.id != *diagnosis)
                .count();
            lesson.steps.truncate(steps_before_diagnosis);
            lesson.remember.clear();
        } else if let Some(brief) = lesson.brief_step() {
            lesson.steps.truncate(brief + 1);
            lesson.remember.clear();
        }
    }
    course
}

/// An entry of `titles.json`: the title, the WebAssembly modules to prefetch for the first stage,
/// and the name of the protocol if that is written in Python.
type Preview<'a> = (&'a str, Vec<String>, Option<&'a str>);

fn preview<'a>(title: &'a str, system: &'a str, is_protocol: bool, has_code: bool) -> Preview<'a> {
    let mut parts = vec![if is_protocol {
        "hosted".to_owned()
    } else {
        faultline_systems::module_name(system)
    }];
    if is_protocol || has_code {
        parts.push("code_tools".to_owned());
    }
    (title, parts, is_protocol.then_some(system))
}

/// The placeholder that each lesson and playground shows while it loads: its address, its
/// [`Preview`], and its subtitle with a paragraph.
fn previews(course: &Course) -> Vec<(&str, Preview<'_>, String)> {
    let lessons = course.lessons.iter().map(|lesson| {
        let narration = lesson.steps.first().map(|step| plain(&step.say));
        let system = &lesson.opening.system;
        let has_code = !lesson.opening.code.is_empty();
        let mut preview = preview(&lesson.title, system, lesson.has_protocol, has_code);
        if hash_use::first_use(lesson) == Some(FirstUse::Opening) {
            preview.1.push("hash_quality".to_owned());
        }
        let text = format!("{}\n{}", lesson.subtitle, narration.unwrap_or_default());
        (&*lesson.slug, preview, text)
    });
    let systems = course.systems().into_iter().map(|system| {
        let preview = preview(system.title, system.name, system.protocol.is_some(), false);
        (
            system.name,
            preview,
            format!("Playground\n{}", system.summary),
        )
    });
    lessons.chain(systems).collect()
}

/// A lesson's entry in the index. Every page loads the index, so the entry omits whatever only an
/// open lesson needs.
fn entry(lesson: &Lesson) -> Lesson {
    Lesson {
        subtitle: String::new(),
        promise: String::new(),
        teaches: Vec::new(),
        controls: Vec::new(),
        workload: Vec::new(),
        duration: String::new(),
        lead_in: String::new(),
        lead_in_until: String::new(),
        ..lesson.entry()
    }
}

fn encoded(value: &(impl serde::Serialize + ?Sized)) -> Vec<u8> {
    postcard::to_vec(value).expect("lessons and pictures are plain data")
}
