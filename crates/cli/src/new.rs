//! `faultline new`: starts a lesson or a course from a template.

mod repository;

use std::fs::{self, File};
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use faultline_compiler::Selection;
use faultline_lesson::MAX_TITLE;

use crate::course::{self, COURSE_FILE, FOLDER, nearest_folder, resolve_lessons_folder};
use crate::failure::Failure;
use repository::Repository;

const COURSE: &str = include_str!("new/course.toml");
const LESSON: [(&str, &str); 8] = [
    ("lesson.toml", include_str!("new/lesson.toml")),
    ("lesson.md", include_str!("new/lesson.md")),
    ("goals.toml", include_str!("new/goals.toml")),
    ("questions.toml", include_str!("new/questions.toml")),
    ("starter.py", include_str!("new/starter.py")),
    ("solution.py", include_str!("new/solution.py")),
    ("tests.toml", include_str!("new/tests.toml")),
    ("thumbnail.svg", include_str!("new/thumbnail.svg")),
];
const INCIDENT: [(&str, &str); 5] = [
    ("lesson.toml", include_str!("new/incident/lesson.toml")),
    ("lesson.md", include_str!("new/incident/lesson.md")),
    ("goals.toml", include_str!("new/incident/goals.toml")),
    ("incident.toml", include_str!("new/incident/incident.toml")),
    ("protocol.py", include_str!("new/incident/protocol.py")),
];
const BRIEF: [(&str, &str); 5] = [
    ("lesson.toml", include_str!("new/brief/lesson.toml")),
    ("lesson.md", include_str!("new/brief/lesson.md")),
    ("goals.toml", include_str!("new/brief/goals.toml")),
    (
        "starter.design.toml",
        include_str!("new/brief/starter.design.toml"),
    ),
    (
        "solution.design.toml",
        include_str!("new/brief/solution.design.toml"),
    ),
];
/// The built-in tracks reserved for design briefs and incidents. An ordinary lesson is never put in
/// them.
const BRIEFS_TRACK: &str = "briefs";
const INCIDENTS_TRACK: &str = "incidents";
const PROTOCOL_LESSON: [(&str, &str); 8] = [
    ("lesson.toml", include_str!("new/protocol/lesson.toml")),
    ("lesson.md", include_str!("new/protocol/lesson.md")),
    ("goals.toml", include_str!("new/protocol/goals.toml")),
    (
        "questions.toml",
        include_str!("new/protocol/questions.toml"),
    ),
    ("protocol.py", include_str!("new/protocol/protocol.py")),
    ("starter.py", include_str!("new/protocol/starter.py")),
    ("solution.py", include_str!("new/protocol/solution.py")),
    ("tests.toml", include_str!("new/protocol/tests.toml")),
];
/// The first number for an author's own lessons. Numbers used by included built-in lessons are
/// skipped.
const FIRST_NUMBER: u32 = 60;

/// Start a lesson, or a course that publishes itself.
///
/// The lesson has a goal, a small exercise and its tests, and passes `faultline lint` as it is. The
/// lessons folder and its `course.toml` are created if they are missing, and no existing file is
/// changed.
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Args {
    /// The lesson's name, such as `payments`; it gets a free number unless it has one, as in
    /// `70-payments`. With `--course`, the course's folder.
    name: String,
    /// The lessons folder; defaults to the nearest `lessons` in or above the current directory, or
    /// else a new one.
    #[arg(long, value_name = "FOLDER")]
    lessons: Option<PathBuf>,
    /// Give the lesson a system of its own, written in Python: a token ring in `protocol.py`.
    #[arg(long)]
    protocol: bool,
    /// Start an incident, in which the learner is on call: a shop that does not recover.
    #[arg(long, conflicts_with = "protocol")]
    incident: bool,
    /// Start a design brief, which is solved in the studio: a box office that must survive a crash.
    #[arg(long, conflicts_with_all = ["protocol", "incident"])]
    brief: bool,
    /// Start a course instead: a repository that GitHub Pages publishes without compiling anything.
    #[arg(
        long,
        requires = "release_from",
        conflicts_with_all = ["lessons", "protocol", "incident", "brief"]
    )]
    course: bool,
    /// The GitHub repository whose release of Faultline publishes that course.
    #[arg(long, value_name = "OWNER/REPOSITORY", requires = "course")]
    release_from: Option<Repository>,
}

const EXAMPLES: &str = "\
Examples:
  faultline new payments
  faultline new ring --protocol
  faultline new checkout --incident
  faultline new tickets --brief
  faultline new \"Chain replication\" --lessons my-course
  faultline new cs425 --course --release-from my-university/faultline";

pub fn command(args: &Args, out: &mut dyn Write) -> Result<ExitCode, Failure> {
    if args.course
        && let Some(releases) = &args.release_from
    {
        return repository::start(Path::new(&args.name), releases, out);
    }
    let folder = args
        .lessons
        .clone()
        .map(resolve_lessons_folder)
        .or_else(nearest_folder);
    let folder = folder.unwrap_or_else(|| FOLDER.into());
    let mut files = if folder.exists() {
        course::read_files(&folder)?
    } else {
        Default::default()
    };
    let is_new_course = !files.contains_key(COURSE_FILE);
    (files.entry(COURSE_FILE.to_owned())).or_insert_with(|| COURSE.to_owned());
    let selection = Selection::new(files, course::built_in()?);
    let (slug, title) = slug_and_title(&args.name, &selection)?;
    let mut tracks = selection.tracks().into_iter().map(|track| track.id);
    let track = tracks.rfind(|id| match id.as_str() {
        INCIDENTS_TRACK => args.incident,
        BRIEFS_TRACK => args.brief,
        _ => true,
    });

    let system = split_number(&slug).map_or("", |(_, name)| name);
    if (args.protocol || args.incident) && faultline_systems::find(system).is_some() {
        return Err(Failure::Refused(format!(
            "there is already a system named {system}; choose another name"
        )));
    }
    let templates: &[_] = match (args.incident, args.protocol) {
        (true, _) => &INCIDENT,
        (_, true) => &PROTOCOL_LESSON,
        _ if args.brief => &BRIEF,
        _ => &LESSON,
    };

    let lesson = folder.join(&slug);
    fs::create_dir_all(&lesson).map_err(|why| cannot_write(&lesson, &why))?;
    if is_new_course {
        create(&folder.join(COURSE_FILE), COURSE)?;
        writeln!(out, "Created {}", folder.join(COURSE_FILE).display())?;
    }
    // A JSON string is also a TOML string.
    let quoted = |text: &str| serde_json::json!(text).to_string();
    for (file, template) in templates {
        let text = template
            .replace("\"TRACK\"", &quoted(track.as_deref().unwrap_or_default()))
            .replace("\"SYSTEM\"", &quoted(system))
            .replace("\"TITLE\"", &quoted(&title));
        create(&lesson.join(file), &text)?;
    }
    let names: Vec<_> = templates.iter().map(|(file, _)| *file).collect();
    let names = names.join(", ");
    writeln!(out, "Created {} with {names}", lesson.display())?;
    let option = args.lessons.as_ref();
    let option = option.map(|folder| format!(" --lessons {}", folder.display()));
    let option = option.unwrap_or_default();
    writeln!(out, "Preview it while you edit: faultline serve{option}")?;
    Ok(ExitCode::SUCCESS)
}

/// The lesson's folder name and title, derived from the name that the user typed.
fn slug_and_title(given: &str, selection: &Selection) -> Result<(String, String), Failure> {
    let (number, words) = match split_number(given) {
        Some((number, words)) => (Some(number), words),
        None => (None, given),
    };
    let is_allowed = |c: char| c.is_ascii_alphanumeric() || "-_ ".contains(c);
    let is_valid = words.starts_with(|c: char| c.is_ascii_alphabetic())
        && words.chars().all(is_allowed)
        && words.len() <= MAX_TITLE;
    if !is_valid {
        return Err(Failure::Refused(format!(
            "{given:?} cannot be a lesson's name; use up to {MAX_TITLE} letters (a-z), digits, \
             hyphens and spaces, beginning with a letter, as in vector-clocks"
        )));
    }
    let words: Vec<_> = words
        .split(['-', '_', ' '])
        .filter(|word| !word.is_empty())
        .collect();
    let name = words.join("-").to_ascii_lowercase();
    let mut title = words.join(" ");
    title[..1].make_ascii_uppercase();

    let built_in = course::built_in()?;
    let mut taken = Vec::new();
    let mut first_candidate = FIRST_NUMBER;
    for slug in selection.slugs() {
        let Some((other_number, other_name)) = split_number(slug) else {
            continue;
        };
        let clashes = match number {
            Some(number) if selection.is_included(slug) => {
                (number, &*name) == (other_number, other_name)
            }
            Some(number) => number == other_number,
            None => other_name == name && !selection.is_included(slug),
        };
        if clashes {
            return Err(Failure::Refused(format!(
                "the course already has the lesson {slug}; choose another name or number"
            )));
        }
        taken.push(other_number);
        if !built_in.contains_key(&format!("{slug}/lesson.toml")) {
            first_candidate = first_candidate.max(other_number + 1);
        }
    }
    let free = (first_candidate..100)
        .chain(0..100)
        .find(|number| !taken.contains(number));
    let number = (number.or(free)).ok_or_else(|| Failure::refused("the course has 100 lessons"))?;
    Ok((format!("{number:02}-{name}"), title))
}

/// Splits a name such as `05-sharding` into its number and the rest.
fn split_number(name: &str) -> Option<(u32, &str)> {
    let (digits, rest) = name.split_once('-')?;
    Some((digits.parse().ok().filter(|number| *number < 100)?, rest))
}

fn create(path: &Path, text: &str) -> Result<(), Failure> {
    let written = File::create_new(path).and_then(|mut file| file.write_all(text.as_bytes()));
    written.map_err(|why| cannot_write(path, &why))
}

fn cannot_write(path: &Path, why: &std::io::Error) -> Failure {
    Failure::Failed(format!("cannot write {}: {why}", path.display()))
}
