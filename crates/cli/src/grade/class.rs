//! Sorting a class's hand-ins by student.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use faultline_run::link_in;

use super::hand_in::{HandIn, Reader};
use super::mark::abbreviated_list;
use super::owner::{Owner, Platform, only_resemble_canvas, platform_of};
use super::tree::{self, Entry};
use crate::failure::{Failure, one_line, say};
use crate::program;

/// How many characters of a link are used as its name in the results.
const LINK_NAME_CHARS: usize = 60;

/// The unit that each row of the results describes.
#[derive(Clone, Copy, PartialEq, clap::ValueEnum)]
pub enum Per {
    /// Each student in an export, and each subfolder, zip file or other file in a folder.
    Student,
    /// Each PATH, with everything in it.
    Path,
    /// Each file or link, wherever it is.
    File,
}

/// The hand-ins that make one row of the results.
pub struct Submission {
    pub owner: Owner,
    pub path: String,
    pub hand_ins: Vec<HandIn>,
    /// Whether this is a single file or link that is not known to be all of a student's work.
    pub is_standalone: bool,
}

impl Submission {
    fn standalone(owner: Owner, hand_in: HandIn) -> Self {
        Self {
            owner,
            path: hand_in.name.clone(),
            hand_ins: vec![hand_in],
            is_standalone: true,
        }
    }

    /// Whether this holds a platform's export of several students, which would otherwise be graded
    /// as one student's work.
    fn is_export(&self) -> bool {
        let student = |hand_in: &HandIn| {
            let mut parts = Path::new(&hand_in.name)
                .strip_prefix(&self.path)
                .ok()?
                .iter();
            let owner = parts.find_map(|part| Owner::of_export(part.to_str()?))?;
            Some(owner.id.unwrap_or(owner.name))
        };
        let students: Option<BTreeSet<_>> = self.hand_ins.iter().map(student).collect();
        students.is_some_and(|all| all.len() > 1)
    }
}

/// An argument that names hand-ins.
pub enum Input<'a> {
    Path(PathBuf),
    Link(&'a str),
}

/// Tells paths from links, and expands wildcards, which the shells of Windows do not.
pub fn resolve(arguments: &[String]) -> Result<Vec<Input<'_>>, Failure> {
    let options = glob::MatchOptions {
        case_sensitive: !cfg!(windows),
        require_literal_separator: true,
        require_literal_leading_dot: true,
    };
    let mut inputs = Vec::new();
    for argument in arguments {
        let path = PathBuf::from(argument);
        let count_before = inputs.len();
        if path.exists() {
            inputs.push(Input::Path(path));
        } else if link_in(argument).is_some() || argument.contains("#/") {
            inputs.push(Input::Link(argument));
        } else if let Ok(paths) = glob::glob_with(argument, options) {
            for path in paths {
                inputs.push(Input::Path(path.map_err(Failure::refused)?));
            }
        }
        if inputs.len() == count_before {
            let message = format!("{}: there is no such file or folder", link_name(argument));
            return Err(Failure::Refused(message));
        }
    }
    Ok(inputs)
}

pub fn collect(
    inputs: &[Input],
    per: Option<Per>,
    reader: &Reader,
) -> Result<Vec<Submission>, Failure> {
    let mut parts = Vec::new();
    for input in inputs {
        match input {
            Input::Link(link) => parts.push(Part {
                path: None,
                is_file: true,
                hand_ins: vec![reader.link_hand_in(&link_name(link), link)],
            }),
            Input::Path(path) => parts.extend(
                read_parts(path, per, inputs.len() == 1, reader)
                    .map_err(|why| Failure::Refused(format!("{}: {why}", path.display())))?,
            ),
        }
    }
    let mut class = Class {
        per,
        has_lookalikes: only_resemble_canvas(&parts.iter().map(Part::stem).collect()),
        ..Class::default()
    };
    for part in parts {
        class.add(part);
    }
    for submission in class
        .submissions
        .iter_mut()
        .filter(|submission| submission.is_export())
    {
        let why = "it is an export of several students' work; grade it on its own";
        submission.hand_ins = vec![HandIn::new(&submission.path, Err(why.to_owned()))];
    }
    if per != Some(Per::Path) {
        note_lone_student(&class.submissions);
    }
    Ok(class.submissions)
}

/// Prints a note if several hand-ins all seem to come from one Canvas student. A class's own naming
/// scheme, such as `cs_425_1001_ann.py`, can be mistaken for Canvas's.
fn note_lone_student(class: &[Submission]) {
    let is_canvas = |submission: &&Submission| submission.owner.platform == Some(Platform::Canvas);
    if let [only] = class.iter().filter(is_canvas).collect::<Vec<_>>()[..]
        && only.hand_ins.len() > 1
    {
        say(&one_line(&format!(
            "note: {} hand-ins are named as if one Canvas student, {}, had uploaded them; \
             if they are several students', add --per file",
            only.hand_ins.len(),
            only.owner.name
        )));
    }
}

/// Points out files that get several rows, since each may be one student's work.
pub fn note_split_files(class: &[Submission]) {
    let files = class.chunk_by(|a, b| a.is_standalone && b.is_standalone && a.owner == b.owner);
    let names = files
        .filter(|rows| rows.len() > 1)
        .map(|rows| rows[0].owner.name.clone());
    let names = abbreviated_list(names.filter(|name| !name.is_empty()));
    if !names.is_empty() {
        say(&one_line(&format!(
            "note: {names}: each link has a row; for one row per file, add --per student"
        )));
    }
}

/// Some of a student's hand-ins.
struct Part {
    /// The file or folder that is named after the student; none for a link given as an argument.
    path: Option<PathBuf>,
    is_file: bool,
    hand_ins: Vec<HandIn>,
}

impl Part {
    fn name(&self) -> String {
        self.path.as_deref().map(program::name).unwrap_or_default()
    }

    fn stem(&self) -> String {
        let name = self.name();
        match name.rsplit_once('.') {
            Some((stem, end)) if self.is_file || end.eq_ignore_ascii_case("zip") => stem.to_owned(),
            _ => name,
        }
    }
}

fn read_parts(
    root: &Path,
    per: Option<Per>,
    is_only_input: bool,
    reader: &Reader,
) -> Result<Vec<Part>, String> {
    let platform = platform_of(&program::name(root));
    let (is_one_student, trusted_depth) = match per {
        Some(Per::File) => (false, usize::MAX),
        _ if platform.is_some() || per == Some(Per::Path) => (true, 0),
        _ => (false, 1),
    };
    let entries = tree::list(root, trusted_depth, reader)?;
    // A class's own folder or archive may have a name, such as `cs_425_2027_spring`, that looks
    // like one student's upload to Canvas. If it is the only input, treat it as the whole class
    // when it is a folder or holds exported hand-ins.
    let mut names = entries.iter().flat_map(|entry| &entry.parts);
    let is_class = is_only_input
        && platform == Some(Platform::Canvas)
        && per != Some(Per::Path)
        && (root.is_dir() || names.any(|name| is_exported(name)));
    let depth = if is_one_student && !is_class {
        0
    } else {
        1 + wrapper_depth(&entries, root.is_file())
    };
    let mut parts = Vec::new();
    for entry in entries {
        if entry.is_folder() && (entry.parts.len() < depth || per == Some(Per::File)) {
            continue;
        }
        let mut path = root.to_owned();
        path.extend(entry.parts.iter().take(depth));
        parts.push(Part {
            path: Some(path),
            is_file: !entry.is_folder() && entry.parts.len() <= depth,
            hand_ins: entry.hand_ins,
        });
    }
    if parts.is_empty() {
        Err("the folder has no files".to_owned())
    } else {
        Ok(parts)
    }
}

/// Whether this could be the name of an entry in a platform's export. A Canvas export has only
/// files, so a Canvas name must have an extension.
fn is_exported(name: &str) -> bool {
    platform_of(name).is_some_and(|platform| platform == Platform::Moodle || name.contains('.'))
}

#[derive(Default)]
struct Class {
    per: Option<Per>,
    /// Whether the file names only resemble Canvas's, and so must not be parsed as Canvas names.
    has_lookalikes: bool,
    submissions: Vec<Submission>,
    /// The index of each student's submission. The key includes the path if there is no platform,
    /// since nothing else tells students with the same name apart.
    index_by_student: BTreeMap<(Owner, Option<PathBuf>), usize>,
}

impl Class {
    fn add(&mut self, part: Part) {
        let owner = Owner::of_export(&part.name())
            .filter(|owner| !self.has_lookalikes || owner.platform != Some(Platform::Canvas))
            .unwrap_or_else(|| Owner::named(&part.stem()));
        let has_no_platform = owner.platform.is_none();
        // By default, each link in a file that no platform has named gets its own row, because the
        // file may list the links of a whole class.
        let is_standalone = self
            .per
            .map_or(part.is_file && has_no_platform, |per| per == Per::File);
        let Some(path) = part.path.filter(|_| !is_standalone) else {
            let standalone = |hand_in| Submission::standalone(owner.clone(), hand_in);
            self.submissions
                .extend(part.hand_ins.into_iter().map(standalone));
            return;
        };
        let is_keyed_by_path = has_no_platform || self.per == Some(Per::Path);
        let is_late = owner.is_late;
        let student = Owner {
            is_late: false,
            other_id: None,
            ..owner.clone()
        };
        let key = (student, is_keyed_by_path.then(|| path.clone()));
        let index = *self.index_by_student.entry(key).or_insert_with(|| {
            self.submissions.push(Submission {
                owner,
                path: path.display().to_string(),
                hand_ins: Vec::new(),
                is_standalone: false,
            });
            self.submissions.len() - 1
        });
        let submission = &mut self.submissions[index];
        submission.owner.is_late |= is_late;
        submission.hand_ins.extend(part.hand_ins);
    }
}

/// How many levels of folders merely wrap the class's hand-ins, as zipping or unpacking leaves
/// them.
fn wrapper_depth(entries: &[Entry], is_archive: bool) -> usize {
    let names = |depth: usize| -> BTreeSet<&String> {
        entries
            .iter()
            .filter_map(|entry| entry.parts.get(depth))
            .collect()
    };
    let is_export = |depth| names(depth).iter().any(|name| is_exported(name));
    let single_entry_levels =
        (0..).take_while(|depth| names(*depth).len() == 1 && !is_export(*depth));
    let depth = single_entry_levels.count();
    let has_only_folders = !names(depth).is_empty()
        && entries
            .iter()
            .all(|entry| entry.is_folder() || entry.parts.len() > depth + 1);
    if is_export(depth) || has_only_folders {
        depth
    } else {
        // Outside an archive, a lone subfolder is a class of one student rather than a wrapper.
        usize::from(is_archive && depth > 0 && !names(1).is_empty())
    }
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
