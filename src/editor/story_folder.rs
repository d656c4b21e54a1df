//! Exporting and importing a story's lesson folder as a zip file. The code for lesson folders and
//! zip files loads on demand.

use std::error::Error;
use std::io::{Cursor, Write};

use faultline_lesson::Lesson;
use faultline_session::sharing::{MAX_ARCHIVE_BYTES, Story, Wording};
use js_sys::{Array, Uint8Array};
use web_sys::{Blob, File};
use zip::ZipWriter;
use zip::write::SimpleFileOptions;

use super::files::bytes_of;
use crate::content::{LoadFailed, course};
use crate::lazy::lazy;
use crate::workspace::download;

const LOAD_FAILED: &str = "the import and export tools did not load; check your connection";

type Outcome<T> = Result<T, Box<dyn Error>>;
/// A file's name and its bytes.
type NamedFile = (String, Vec<u8>);
/// An imported story, and the lesson that holds the rest of its text.
type ImportResult = Result<(Story, Lesson), String>;

struct Part {
    write: fn(&Story, &Wording, &Lesson) -> Outcome<Vec<u8>>,
    read: fn(&[NamedFile]) -> ImportResult,
}

lazy! { story_folder:
    fn load() -> Result<Part, LoadFailed> {
        Ok(Part { write, read: |picked| Story::with_lesson_from_archive(picked, course()) })
    }
}

/// Downloads the lesson folder of a story, and returns the file's name.
pub async fn export(story: Story, wording: Wording, base: &Lesson) -> Result<String, String> {
    let part = load().await.map_err(|_| LOAD_FAILED)?;
    let bytes = (part.write)(&story, &wording, base).map_err(|why| why.to_string())?;
    let blob = Blob::new_with_u8_array_sequence(&Array::of1(&Uint8Array::from(&bytes[..])));
    let name = format!("{}.zip", story.slug());
    if blob.is_ok_and(|blob| download::save(&name, &blob)) {
        Ok(name)
    } else {
        Err("your browser blocked the download".to_owned())
    }
}

/// Reads a story from a zip file, or from the files of a lesson's folder.
pub async fn import(files: Vec<File>) -> ImportResult {
    let mut picked = Vec::new();
    for file in files {
        picked.push((file.name(), bytes_of(&file, MAX_ARCHIVE_BYTES).await?));
    }
    let part = load().await.map_err(|_| LOAD_FAILED)?;
    (part.read)(&picked)
}

fn write(story: &Story, wording: &Wording, base: &Lesson) -> Outcome<Vec<u8>> {
    let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
    for (path, text) in story.to_folder(base, wording)? {
        zip.start_file(format!("lessons/{path}"), SimpleFileOptions::default())?;
        zip.write_all(text.as_bytes())?;
    }
    Ok(zip.finish()?.into_inner())
}
