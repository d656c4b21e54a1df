//! Opening the copy in a link. Students load this, but not the editor.

use std::rc::Rc;
use std::sync::Arc;

use faultline_lesson::Lesson;
use faultline_lesson::scene::Cover;
use faultline_lesson::test_runner::Specification;
use faultline_page::copy::LessonCopy;
use faultline_saved_work::copies::Saved;
use faultline_saved_work::edits::{CopyLinkError, Edits, StoryName, refused_scene};
use faultline_session::sharing::Address;
use futures_util::future::try_join3;

use super::frame;
use super::source::Source;
use crate::app::part::Lazy as _;
use crate::app::storage::{Local, PerTab};
use crate::app::{dom, outline};
use crate::content::copy::{self, OpenCopy};
use crate::content::{LessonRef, LoadFailed, Loaded, OpenError, fetch_published, link, load_style};
use crate::hash_page::Hashes;
use crate::lesson_page::playground::Playground;
use crate::lesson_page::story;
use crate::lesson_page::tools::CodeTools;

/// Storage key for the file of the copy that this tab was last asked to present.
const PRESENTED: &str = "faultline.presented-copy";

/// Loads the original, and applies the edits in an address to it.
pub async fn open(address: Address) -> Result<Loaded, OpenError> {
    frame::listen();
    prepare_qr_code();
    let edits = edits_in(&address).await?;
    let source = match &edits.story {
        Some(_) if edits.has_scenes() => load_story(&edits).await?,
        Some(story) => Source::load(&edits.lesson, &story.system).await?,
        None => Source::load(&edits.lesson, "").await?,
    };
    let source = source.ok_or_else(|| refused(CopyLinkError::NoOriginal(edits.lesson.clone())))?;
    outline::load().await?;
    let code = address.edits().unwrap_or_default();
    let copy = LessonCopy::new(&source.original, &with_own_notes(edits), code);
    if let Some((index, why)) = refused_scene(&copy.lesson) {
        let number = index + 1;
        return Err(OpenError::Copy(format!(
            "step {number} cannot be shown: {why}"
        )));
    }
    prepare_scenes(&copy.lesson).await?;
    install(&copy, code);
    let lesson = faultline_page::story::at_address(&copy.lesson, &address, &dom::fragment());
    // The preview opens again whenever the author changes a stage, and shows one step at a time.
    if lesson.scene(0).is_some() && frame::element().is_none() {
        let step = lesson
            .steps
            .iter()
            .position(|step| step.id == lesson.opening.step);
        story::ahead::begin(lesson.clone(), code, step.unwrap_or_default());
    }
    let system = source.original.system_named(&lesson.opening.system);
    let system = system.unwrap_or(source.original.system());
    let lesson = LessonRef::new(lesson);
    frame::note(Rc::new(source), copy);
    Ok((lesson, system, Some(link::load().await?)))
}

fn refused(why: CopyLinkError) -> OpenError {
    OpenError::Copy(why.to_string())
}

/// The edits that an address holds or names.
pub(super) async fn edits_in(address: &Address) -> Result<Edits, OpenError> {
    let edits = match StoryName::in_address(address) {
        None => Edits::in_address(address).and_then(|edits| edits.ok_or(CopyLinkError::Damaged)),
        Some(StoryName::Saved(digest)) => {
            let story = own_copies().find(|edits| edits.digest() == digest);
            story.ok_or(CopyLinkError::NoStory)
        }
        Some(StoryName::Published(name)) => {
            let stories: Vec<(String, String, String)> = fetch_published("stories.bin").await?;
            if stories.iter().all(|(other, ..)| other != name) {
                return Err(refused(CopyLinkError::NoStory));
            }
            let file: String = fetch_published(&format!("{name}.story.bin")).await?;
            Edits::from_text(&file).map_err(CopyLinkError::File)
        }
    };
    edits.map_err(refused)
}

/// Loads every system of a story, with the code that compares their runs, so that no step waits.
async fn load_story(edits: &Edits) -> Result<Option<Source>, LoadFailed> {
    let systems = edits.systems();
    let style = load_style("story/style.css");
    let (source, ..) = try_join3(Source::of_stories(&systems), Playground::load(), style).await?;
    Ok(source)
}

/// Loads whatever else a story's scenes need. The Python engine goes on loading in the background.
async fn prepare_scenes(story: &Lesson) -> Result<(), LoadFailed> {
    let scenes = || story.steps.iter().flat_map(|step| &step.scene);
    let has_hashes = scenes().any(|scene| matches!(scene.cover, Some(Cover::Hashes(_))));
    if has_hashes {
        Hashes::load().await?;
    }
    let is_preview = frame::element().is_some();
    if !is_preview && scenes().any(|scene| !scene.run.code.is_empty()) {
        (CodeTools::load().await?.prepare)();
    }
    Ok(())
}

/// Loads the script that prints a copy's link on its worksheet as a QR code. The editor's preview
/// skips it, because that is never printed. So does an offline page, whose copy of the site lacks
/// the room's scripts.
fn prepare_qr_code() -> Option<()> {
    const ID: &str = "print-code";
    let document = dom::document();
    let is_offline = !dom::window().navigator().on_line();
    if is_offline || frame::element().is_some() || document.get_element_by_id(ID).is_some() {
        return None;
    }
    let script = document.create_element("script").ok()?;
    let source = crate::content::address("live/print-code.js");
    for (name, value) in [("id", ID), ("type", "module"), ("src", &source)] {
        script.set_attribute(name, value).ok()?;
    }
    dom::root()?.append_child(&script).ok().map(drop)
}

/// Has the page use a copy's goals, tests and incident.
pub(super) fn install(copy: &LessonCopy, code: &str) -> LessonRef {
    let slug = &copy.lesson.slug;
    let mut outline = outline::of_course().clone();
    if let Some(entry) = outline
        .lessons
        .iter_mut()
        .find(|lesson| lesson.slug == *slug)
    {
        *entry = copy.outline(entry);
    }
    let specifications: Vec<_> = copy.lesson.suites.iter().map(Specification::new).collect();
    let mut files = vec![
        ("goals.bin", postcard::to_vec(&*copy.lesson.goals).ok()),
        ("tests.json", serde_json::to_vec(&specifications).ok()),
    ];
    if let Some(incident) = copy.lesson.incident.as_deref() {
        files.push(("incident.bin", postcard::to_vec(incident).ok()));
    }
    let named = |(kind, bytes): (&str, Option<Vec<u8>>)| Some((format!("{slug}.{kind}"), bytes?));
    copy::note(OpenCopy {
        code: code.to_owned(),
        files: files.into_iter().filter_map(named).collect(),
        outline: Arc::new(outline),
        story: copy.lesson.scene(0).map(|_| &story::PARTS),
    });
    LessonRef::new(copy.lesson.clone())
}

/// Saves a copy in this tab's storage, so that its speaker notes survive even if another tab edits
/// the copy during the presentation.
pub(super) fn remember(edits: &Edits) {
    PerTab.keep(PRESENTED, Some(&edits.to_text()));
}

/// Adds the speaker notes, which a link leaves out, if this is the author's browser.
fn with_own_notes(linked: Edits) -> Edits {
    own_copies()
        .find(|own| own.without_notes() == linked)
        .unwrap_or(linked)
}

/// The copy that is being previewed or presented, and then the saved ones.
fn own_copies() -> impl Iterator<Item = Edits> {
    let previewed = frame::request().and_then(|request| request.file);
    let saved = Saved::all(&Local).into_iter().map(|saved| saved.file);
    let files = previewed
        .into_iter()
        .chain(PerTab.get(PRESENTED))
        .chain(saved);
    files.filter_map(|file| Edits::from_draft(&file).ok())
}
