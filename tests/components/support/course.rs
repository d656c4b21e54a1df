//! The lessons that the tests open, compiled from their sources and served as a site serves them.

use std::collections::BTreeMap;
use std::sync::OnceLock;

use faultline_compiler::Selection;
use faultline_compiler::course_files::{Playgrounds, page_files};
use faultline_lesson::Course;
use wasm_bindgen_futures::JsFuture;

use super::browser::{link_style, serve};

/// Files of `lessons/`, each with its path.
macro_rules! files {
    ($($path:expr),* $(,)?) => {
        &[$(($path, include_str!(concat!("../../../lessons/", $path)))),*]
    };
}

/// The files that every lesson has, and any others that are named.
macro_rules! lesson {
    ($slug:literal $(, $other:literal)*) => {
        files![
            concat!($slug, "/lesson.toml"),
            concat!($slug, "/lesson.md"),
            concat!($slug, "/goals.toml"),
            concat!($slug, "/questions.toml"),
            concat!($slug, "/thumbnail.svg"),
            $(concat!($slug, "/", $other)),*
        ]
    };
}

type Sources = &'static [&'static [(&'static str, &'static str)]];

const LESSONS: Sources = &[
    lesson!("03-balancing", "sweeps.toml"),
    lesson!("04-rate-limiting"),
    lesson!(
        "05-sharding",
        "sweeps.toml",
        "fnv.py",
        "length.py",
        "ring.py",
        "router.py",
        "sha.py"
    ),
    lesson!("06-quorums", "sweeps.toml"),
    lesson!("08-gossip", "sweeps.toml"),
    lesson!("09-bully"),
    lesson!("10-breaker", "sweeps.toml"),
];

/// The tracks and the terms.
const BASE: Sources = &[files!["course.toml", "glossary.toml"]];

/// Each style sheet's id in the page, and its path in the repository.
const STYLES: [(&str, &str); 4] = [
    ("page/style.css", "/static/page/style.css"),
    ("goal/style.css", "/static/goal/style.css"),
    ("tools/style.css", "/static/tools/style.css"),
    ("stage.css", "/tests/components/support/stage.css"),
];

fn read(sources: Sources) -> BTreeMap<String, String> {
    let files = sources.iter().copied().flatten();
    files
        .map(|&(path, text)| (path.to_owned(), text.to_owned()))
        .collect()
}

/// The test lessons link to other lessons, which the compiler needs to know only by name.
fn selection() -> Selection {
    let mut base = read(BASE);
    let base_selection = Selection::new(base.clone(), BTreeMap::new());
    for slug in base_selection
        .tracks()
        .iter()
        .flat_map(|track| &track.order)
    {
        base.insert(format!("{slug}/lesson.toml"), String::new());
    }
    Selection::new(read(LESSONS), base)
}

/// Serves the course and the style sheets to the page as a site would, once only.
pub async fn install() -> &'static Course {
    static COURSE: OnceLock<Course> = OnceLock::new();
    if let Some(course) = COURSE.get() {
        return course;
    }
    let selection = selection();
    let course = selection
        .compile()
        .expect("the lessons should compile")
        .course;
    for (name, bytes) in page_files(&selection, &course, &Playgrounds::new()) {
        serve(&format!("/course/{name}"), &bytes);
    }
    for (id, href) in STYLES {
        JsFuture::from(link_style(id, href)).await.unwrap();
    }
    faultline::load_course().await.unwrap();
    COURSE.get_or_init(|| course)
}
