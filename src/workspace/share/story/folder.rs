//! A story's lesson folder as a zip file, and back. What reads TOML, Markdown and zip files is a
//! part of the program of its own.

use std::error::Error;
use std::io::{Cursor, Write};

use faultline_curriculum::Lesson;
use faultline_sharing::{MAX_ARCHIVE_BYTES as MAX_BYTES, Story};
use js_sys::{Array, Uint8Array};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, File};
use zip::ZipWriter;
use zip::write::SimpleFileOptions;

use crate::content::{Unloaded, course};
use crate::lazy::lazy;
use crate::workspace::download;
use crate::workspace::share::saved;

const UNLOADED: &str = "The import and export tools did not load. Check your connection.";

type Outcome<T> = Result<T, Box<dyn Error>>;
/// A file's name and its bytes.
type Picked = (String, Vec<u8>);

struct Part {
    write: fn(&Story, &Lesson) -> Outcome<Vec<u8>>,
    read: fn(&[Picked]) -> Result<Story, String>,
}

lazy! { story_folder:
    fn load() -> Result<Part, Unloaded> {
        Ok(Part { write, read: |picked| Story::from_archive(picked, course()) })
    }
}

/// Hands the folder of a story on a lesson to the reader; says how that went.
pub async fn export(story: Story, base: &Lesson) -> Result<String, String> {
    let part = load().await.map_err(|_| UNLOADED)?;
    let bytes = (part.write)(&story, base).map_err(|why| format!("Not saved: {why}."))?;
    let blob = Blob::new_with_u8_array_sequence(&Array::of1(&Uint8Array::from(&bytes[..])));
    let name = format!("{}.zip", story.slug());
    saved(blob.is_ok_and(|blob| download::save(&name, &blob)), name)
}

/// Reads a story on a lesson's system from a zip file, or from the files of a lesson's folder.
pub async fn import(files: Vec<File>, base: &Lesson) -> Result<Story, String> {
    let refused = |why: String| format!("Not imported: {why}.");
    let mut picked = Vec::new();
    for file in files {
        let name = file.name();
        if file.size() > MAX_BYTES as f64 {
            return Err(refused(format!("{name} is larger than {MAX_BYTES} bytes")));
        }
        let bytes = JsFuture::from(file.array_buffer()).await;
        let bytes = bytes.map_err(|_| refused(format!("the browser could not read {name}")))?;
        picked.push((name, Uint8Array::new(&bytes).to_vec()));
    }
    let part = load().await.map_err(|_| UNLOADED)?;
    let story = (part.read)(&picked).map_err(refused)?;
    story.lesson(base).map_err(|why| {
        let mut lessons = course().lessons.iter();
        match lessons.find(|one| one.opening.system == story.steps[0].moment.system) {
            Some(fits) => refused(format!(
                "{why}. Import it into a lesson that uses the same system, such as lesson {}",
                fits.number
            )),
            None => refused(why.to_string()),
        }
    })?;
    Ok(story)
}

fn write(story: &Story, base: &Lesson) -> Outcome<Vec<u8>> {
    let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
    for (path, text) in story.to_folder(base)? {
        zip.start_file(format!("lessons/{path}"), SimpleFileOptions::default())?;
        zip.write_all(text.as_bytes())?;
    }
    Ok(zip.finish()?.into_inner())
}
