//! Opening a file of edits, or a story's lesson folder, in the editor.

use std::rc::Rc;

use faultline_input::text::decode;
use faultline_lesson::parser::MAX_FILE_BYTES;
use faultline_saved_work::edits::Edits;
use faultline_session::sharing::Address;
use js_sys::Uint8Array;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::File;
use yew::Callback;

use super::{Request, address_of, go_with, story_folder};
use crate::app::dom;
use crate::app::handover::Handover;
use crate::content::{LessonEntry, course, systems};

/// The largest file that the editor opens. It exceeds a course's limit, because the editor must be
/// able to reopen any file that it has saved.
const MAX_BYTES: usize = 16 * MAX_FILE_BYTES;

/// Goes to the editor of the lesson that the files belong to, or says why not.
pub fn open(files: Vec<File>, handover: Rc<Handover>, refuse: Callback<String>) {
    spawn_local(async move {
        let Some(name) = files.first().map(File::name) else {
            return;
        };
        let is_folder = files.len() > 1 || name.to_ascii_lowercase().ends_with(".zip");
        let outcome = if is_folder {
            story(files).await
        } else {
            edits(&files[0]).await
        };
        match outcome {
            Ok((slug, request)) => go_with(&handover, &address_of(&slug), request),
            Err(why) => refuse.emit(format!("Could not open {name}: {why}.")),
        }
    });
}

/// A file's content, unless it has more than this many bytes.
pub async fn bytes_of(file: &File, limit: usize) -> Result<Vec<u8>, String> {
    if file.size() > limit as f64 {
        return Err(format!("{} is larger than {limit} bytes", file.name()));
    }
    let buffer = JsFuture::from(file.array_buffer()).await;
    let buffer = buffer.map_err(|_| format!("the browser could not read {}", file.name()))?;
    Ok(Uint8Array::new(&buffer).to_vec())
}

async fn edits(file: &File) -> Result<(String, Request), String> {
    let text = decode(&bytes_of(file, MAX_BYTES).await?).map_err(|why| why.to_string())?;
    let mut edits = Edits::from_draft(&text).map_err(|why| why.to_string())?;
    if !edits.has_scenes() && LessonEntry::find(&edits.lesson).is_none() {
        // This site lacks the lesson. A story has its own steps, so it can still be opened on its
        // system's playground.
        let system = edits.story.as_ref().map(|story| story.system.clone());
        let missing_lesson = || {
            format!(
                "it belongs to {}, which this site does not have",
                edits.lesson
            )
        };
        edits.lesson = system
            .filter(|name| has_system(name))
            .ok_or_else(missing_lesson)?;
    }
    Ok((edits.lesson.clone(), Request::File(edits.to_text())))
}

async fn story(files: Vec<File>) -> Result<(String, Request), String> {
    let (story, lesson) = story_folder::import(files).await?;
    let system = story.steps[0].moment.system.clone();
    if !has_system(&system) {
        return Err(format!(
            "it shows the system {system}, which this site does not have"
        ));
    }
    // Reuse the open lesson's controls and faults, if it has the same system.
    let open = match Address::parse(&dom::fragment()) {
        Ok(Address::Lesson { slug, .. }) => course().lesson(&slug),
        _ => None,
    };
    let open = open.filter(|lesson| lesson.opening.system == system);
    Ok((
        open.map_or(system, |lesson| lesson.slug.clone()),
        Request::Folder(Box::new((story, lesson))),
    ))
}

fn has_system(name: &str) -> bool {
    systems().iter().any(|(system, _)| system == name)
}
