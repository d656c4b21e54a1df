//! Listing the hand-ins in a folder or a zip file.
//!
//! Archives are read in memory and never unpacked, so their paths are no more than labels.

use std::fs::File;
use std::io::{BufReader, Cursor, Read, Seek};
use std::path::Path;

use faultline_saved_work::backup;
use walkdir::WalkDir;
use zip::ZipArchive;

use super::hand_in::{HandIn, Reader, has_extension};
use super::owner::{Platform, platform_of};

/// The most files, folders and links below one path.
const ENTRIES_MAX: usize = 50_000;
/// The most links in a file within an archive. `LINKS_MAX` applies to any other file.
const ARCHIVED_LINKS_MAX: usize = 100;
const LINKS_MAX: usize = 10_000;
const SYMLINK_ERROR: &str = "it is a symbolic link";

/// A file, or a folder, which has no hand-ins. An archive is listed as a folder.
pub struct Entry {
    /// The entry's path below the root; empty for the root itself.
    pub parts: Vec<String>,
    pub hand_ins: Vec<HandIn>,
}

impl Entry {
    fn root(hand_ins: Vec<HandIn>) -> Vec<Self> {
        let parts = Vec::new();
        vec![Self { parts, hand_ins }]
    }

    pub fn is_folder(&self) -> bool {
        self.hand_ins.is_empty()
    }
}

/// Everything at a path, in alphabetical order. Symbolic links are followed down to
/// `trusted_depth`; deeper ones may be a student's, and lead to somebody else's answer.
pub fn list(root: &Path, trusted_depth: usize, reader: &Reader) -> Result<Vec<Entry>, String> {
    let mut entries = Vec::new();
    let mut count = 0;
    let walk = WalkDir::new(root).follow_links(true).into_iter();
    let mut walk = walk.filter_entry(|dir_entry| {
        dir_entry.depth() == 0 || !is_clutter(&dir_entry.file_name().to_string_lossy())
    });
    while let Some(next) = walk.next() {
        let path = match &next {
            Ok(dir_entry) => dir_entry.path(),
            Err(why) => why.path().unwrap_or(root),
        };
        let found = match &next {
            Ok(dir_entry) if dir_entry.path_is_symlink() && dir_entry.depth() > trusted_depth => {
                if dir_entry.file_type().is_dir() {
                    walk.skip_current_dir();
                }
                Err(SYMLINK_ERROR.to_owned())
            }
            Ok(dir_entry) if dir_entry.file_type().is_dir() => Ok(Entry::root(Vec::new())),
            Ok(_) => list_file(path, reader),
            Err(why) => Err(why.to_string()),
        };
        let parts = path.strip_prefix(root).unwrap_or(path).iter();
        let parts: Vec<_> = parts.map(|part| part.display().to_string()).collect();
        for entry in with_path_prefix(&parts, &path.display().to_string(), found) {
            count += entry.hand_ins.len().max(1);
            entries.push(entry);
        }
        if count > ENTRIES_MAX {
            return Err(format!("it has more than {ENTRIES_MAX} files and links"));
        }
    }
    entries.sort_by(|a, b| a.parts.cmp(&b.parts));
    Ok(entries)
}

fn list_file(path: &Path, reader: &Reader) -> Result<Vec<Entry>, String> {
    if !path.is_file() {
        // Reading a pipe or a device could wait for ever.
        return Err("it is not a regular file".to_owned());
    }
    let name = path.display().to_string();
    let file = File::open(path).map_err(|why| why.to_string())?;
    if has_extension(&name, &["zip"]) {
        return Archive::new(reader, false).list(&name, BufReader::new(file));
    }
    let bytes = read(file, &mut 0)?;
    reader.file(&name, &bytes, LINKS_MAX).map(Entry::root)
}

/// Reads a file, up to the size limit for a hand-in. Adds the number of bytes read to `total`, even
/// if reading fails.
fn read(file: impl Read, total: &mut usize) -> Result<Vec<u8>, String> {
    let mut bytes = Vec::new();
    let limit = backup::MAX_BYTES;
    let length = file.take(limit as u64 + 1).read_to_end(&mut bytes);
    *total += bytes.len();
    match length.map_err(|why| why.to_string())? {
        length if length > limit => Err(format!("a hand-in may have at most {limit} bytes")),
        _ => Ok(bytes),
    }
}

/// Prefixes the entries found in a file with that file's path. An error becomes a single unreadable
/// hand-in.
fn with_path_prefix(parts: &[String], name: &str, found: Result<Vec<Entry>, String>) -> Vec<Entry> {
    let mut entries = found.unwrap_or_else(|why| Entry::root(vec![HandIn::new(name, Err(why))]));
    for entry in &mut entries {
        entry.parts = [parts, &entry.parts].concat();
    }
    entries
}

/// Whether this is a file or folder that editors, Python or file managers leave behind.
fn is_clutter(name: &str) -> bool {
    let is_known = ["__pycache__", "__MACOSX", "Thumbs.db", "desktop.ini"].contains(&name);
    // A leading dot does not always mean a hidden file: a student with only one name is often
    // enrolled with a full stop as the other.
    let is_student = !name.starts_with("._") && platform_of(name) == Some(Platform::Moodle);
    is_known || name.starts_with('.') && !is_student || name.ends_with('~')
}

/// A zip file being read.
struct Archive<'a> {
    reader: &'a Reader<'a>,
    /// Whether this is a student's archive within an export. It then has lower limits, so that it
    /// cannot use up the export's.
    is_nested: bool,
    /// The bytes unpacked so far. They are counted while reading, because the sizes that an archive
    /// declares may be false.
    unpacked: usize,
}

impl<'a> Archive<'a> {
    const NAME_BYTES_MAX: usize = 1024;

    fn new(reader: &'a Reader<'a>, is_nested: bool) -> Self {
        Self {
            reader,
            is_nested,
            unpacked: 0,
        }
    }

    fn list(&mut self, name: &str, file: impl Read + Seek) -> Result<Vec<Entry>, String> {
        let (files_max, megabytes_max) = if self.is_nested {
            (1_000, 64)
        } else {
            (ENTRIES_MAX, 1024)
        };
        let damaged = |why| format!("it is damaged or is not a zip file ({why})");
        let mut zip = ZipArchive::new(file).map_err(damaged)?;
        let mut entries = Entry::root(Vec::new());
        let mut count = zip.len();
        for index in 0..zip.len() {
            let raw = zip.by_index_raw(index).map_err(damaged)?;
            // Many tools write names in UTF-8 without setting the zip flag that says so. Try UTF-8
            // first.
            let path = match str::from_utf8(raw.name_raw()) {
                Ok(path) => path.replace('\\', "/"),
                Err(_) => raw.name().map_err(damaged)?.replace('\\', "/"),
            };
            drop(raw);
            if path.len() > Self::NAME_BYTES_MAX {
                return Err(format!(
                    "a path in it exceeds {} bytes",
                    Self::NAME_BYTES_MAX
                ));
            }
            let all = path
                .split('/')
                .filter(|part| !["", ".", ".."].contains(part));
            let parts = all.clone().take_while(|part| !is_clutter(part));
            let parts: Vec<_> = parts.map(str::to_owned).collect();
            let name = format!("{name}/{}", parts.join("/"));
            // Clutter is skipped but its folder is still listed, since it may be the only sign of a
            // student.
            let found = if path.ends_with('/') || parts.is_empty() || parts.len() < all.count() {
                Ok(Entry::root(Vec::new()))
            } else {
                match zip.by_index(index) {
                    Ok(file) if file.is_symlink() => Err(SYMLINK_ERROR.to_owned()),
                    Ok(mut file) => self.list_member(&name, &mut file),
                    Err(why) => Err(why.to_string()),
                }
            };
            let found = with_path_prefix(&parts, &name, found);
            count += found
                .iter()
                .map(|entry| entry.hand_ins.len().max(1))
                .sum::<usize>()
                - 1;
            entries.extend(found);
            if count > files_max {
                return Err(format!("it has more than {files_max} files and links"));
            } else if self.unpacked > megabytes_max << 20 {
                return Err(format!("it unpacks to more than {megabytes_max} MB"));
            }
        }
        Ok(entries)
    }

    fn list_member(&mut self, name: &str, file: &mut dyn Read) -> Result<Vec<Entry>, String> {
        let bytes = read(file, &mut self.unpacked)?;
        if !has_extension(name, &["zip"]) {
            let hand_ins = self.reader.file(name, &bytes, ARCHIVED_LINKS_MAX)?;
            // Links are compressed too, so their contents count towards the unpacked size.
            self.unpacked += hand_ins.iter().map(HandIn::linked_bytes).sum::<usize>();
            return Ok(Entry::root(hand_ins));
        } else if self.is_nested {
            return Err("zip files are nested more than two deep".to_owned());
        }
        let mut nested = Archive::new(self.reader, true);
        let entries = nested.list(name, Cursor::new(bytes));
        self.unpacked += nested.unpacked;
        entries
    }
}

#[cfg(test)]
mod tests {
    use std::io::{self, Write as _};

    use faultline_lesson::Course;
    use zip::ZipWriter;
    use zip::write::SimpleFileOptions;

    use super::*;

    #[test]
    fn reading_stops_at_the_limits() {
        assert!(read(io::repeat(0), &mut 0).is_err());

        let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
        zip.start_file("a.py", SimpleFileOptions::default())
            .unwrap();
        zip.write_all(&[b'#'; 5_000]).unwrap();
        let reader = Reader {
            course: &Course::default(),
            slug: "",
            goals: &[],
        };
        let mut archive = Archive::new(&reader, true);
        archive.unpacked = (64 << 20) - 4_999;
        let why = archive.list("a.zip", zip.finish().unwrap()).err();
        assert_eq!(why.as_deref(), Some("it unpacks to more than 64 MB"));
    }
}
