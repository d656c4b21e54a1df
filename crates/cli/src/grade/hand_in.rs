//! Finding the programs in what students hand in.

use std::path::Path;

use faultline_course::{Course, MAX_CODE_BYTES, SavedRun, link_in};
use faultline_storage::backup::{self, Backup};
use walkdir::{DirEntry, WalkDir};

use crate::failure::Failure;
use crate::{input, program};

/// The most hand-ins of one call.
const HAND_INS_MAX: usize = 10_000;
/// Characters by which a link is named in the results.
const LINK_NAME_CHARS: usize = 60;

pub struct HandIn {
    /// Its path, or the start of its link.
    pub name: String,
    /// Its program, or why it has none.
    pub program: Result<Program, String>,
}

pub struct Program {
    /// What messages call it.
    pub file: String,
    pub code: String,
}

/// The hand-ins for a lesson in these arguments. Folders are read in alphabetical order.
pub fn collect(arguments: &[String], course: &Course, slug: &str) -> Result<Vec<HandIn>, Failure> {
    let reader = Reader { course, slug };
    let mut hand_ins = Vec::new();
    for given in arguments {
        let path = program::renamed(Path::new(given));
        let before = hand_ins.len();
        if path.is_dir() {
            let walk = WalkDir::new(&path).follow_links(true).sort_by_file_name();
            for entry in walk.into_iter().filter_entry(|entry| !is_clutter(entry)) {
                match entry {
                    Ok(entry) if entry.file_type().is_dir() => {}
                    Ok(entry) => hand_ins.extend(reader.file(entry.path())),
                    Err(why) => hand_ins.push(HandIn {
                        name: why.path().unwrap_or(&path).display().to_string(),
                        program: Err(why.to_string()),
                    }),
                }
                if hand_ins.len() > HAND_INS_MAX {
                    let message = format!("{given}: at most {HAND_INS_MAX} hand-ins can be graded");
                    return Err(Failure::Refused(message));
                }
            }
        } else if path.exists() {
            hand_ins.extend(reader.file(&path));
        } else if link_in(given).is_some() || given.contains("#/") {
            hand_ins.push(HandIn {
                name: link_name(given),
                program: reader.link(given),
            });
        } else {
            let message = format!("{}: there is no such file or folder", link_name(given));
            return Err(Failure::Refused(message));
        }
        if hand_ins.len() == before {
            return Err(Failure::Refused(format!(
                "{given}: the folder has no files"
            )));
        }
    }
    Ok(hand_ins)
}

/// What editors, Python and file managers leave in a folder.
fn is_clutter(entry: &DirEntry) -> bool {
    let name = entry.file_name().to_string_lossy();
    let is_known = ["__pycache__", "__MACOSX", "Thumbs.db", "desktop.ini"].contains(&&*name);
    entry.depth() > 0 && (is_known || name.starts_with('.') || name.ends_with('~'))
}

fn link_name(link: &str) -> String {
    match link
        .char_indices()
        .nth(LINK_NAME_CHARS)
        .filter(|_| link.contains('#'))
    {
        Some((end, _)) => format!("{}...", &link[..end]),
        None => link.to_owned(),
    }
}

struct Reader<'a> {
    course: &'a Course,
    slug: &'a str,
}

impl Reader<'_> {
    /// A file is one hand-in, unless it lists several links on lines of their own.
    fn file(&self, path: &Path) -> Vec<HandIn> {
        let name = path.display().to_string();
        let one = |program| {
            let name = name.clone();
            vec![HandIn { name, program }]
        };
        let extension = path.extension().unwrap_or_default().to_ascii_lowercase();
        if !path.is_file() {
            // Reading a pipe or a device could wait for ever.
            return one(Err("it is not a regular file".to_owned()));
        } else if extension == "zip" {
            return one(Err("it is a zip archive; unpack it first".to_owned()));
        } else if extension == "py" || extension == "star" {
            let code = input::text(path, "a program", MAX_CODE_BYTES);
            return one(
                code.and_then(|code| program(&program::name(path), code, "the file is empty"))
            );
        }
        let text = match input::text(path, "a hand-in", backup::MAX_BYTES) {
            Ok(text) => text,
            Err(why) => return one(Err(why)),
        };
        if text.trim_start().starts_with('{') {
            return one(self.json(&text));
        }
        let lines = text.lines().zip(1..);
        let links = lines.filter_map(|(line, number)| Some((link_in(line)?, number)));
        match links.take(HAND_INS_MAX).collect::<Vec<_>>()[..] {
            [] => one(Err(
                "it is not a .py program, a link, a run file or a backup".to_owned(),
            )),
            [(link, _)] => one(self.link(link)),
            ref links => (links.iter())
                .map(|(link, number)| HandIn {
                    name: format!("{name}:{number}"),
                    program: self.link(link),
                })
                .collect(),
        }
    }

    fn json(&self, text: &str) -> Result<Program, String> {
        if text.contains("\"Faultline progress\"") {
            let backup = Backup::from_text(text).map_err(|why| why.to_string())?;
            let code = backup.program(self.slug).unwrap_or_default().to_owned();
            let missing = format!("the backup has no program for {}", self.slug);
            return program(program::UNNAMED, code, &missing);
        }
        let saved = SavedRun::from_file(text, &|slug| self.opening(slug));
        let code = saved.map_err(|why| why.to_string())?.run.code;
        program(program::UNNAMED, code, "the run file has no program")
    }

    fn link(&self, link: &str) -> Result<Program, String> {
        let saved = SavedRun::from_link(link, &|slug| self.opening(slug));
        let code = saved.map_err(|why| why.to_string())?.run.code;
        program(program::UNNAMED, code, "the link has no program")
    }

    fn opening(&self, slug: &str) -> Option<faultline_course::Run> {
        Some(self.course.lesson(slug)?.opening.clone())
    }
}

fn program(file: &str, code: String, if_empty: &str) -> Result<Program, String> {
    if code.trim().is_empty() {
        return Err(if_empty.to_owned());
    }
    let file = file.to_owned();
    Ok(Program { file, code })
}
