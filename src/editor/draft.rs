//! The copy that is open in the editor, and saving it in the browser.

use std::cell::RefCell;

use faultline_page::versions::OtherVersion;
use faultline_run::is_name;
use faultline_saved_work::Store as _;
use faultline_saved_work::copies::{Origin, Saved};
use faultline_saved_work::edits::{Editor, Edits, Place, STORY};
use faultline_session::sharing::{Address, Story};
use wasm_bindgen::JsValue;

use super::source::Source;
use super::{Request, address_of};
use crate::app::dom;
use crate::app::storage::{self, Local};

const NOT_SAVED_HERE: &str =
    "That copy is not saved in this browser. Open its file or its link instead.";
const UNREADABLE: &str =
    "That copy was saved by a newer version of this site. Reload the page to update it.";
const NEW_RUN: &str = "This step has a new run, and has kept your words. Check that they are still \
    true of it, or press Undo.";
const FORKED: &str = "This copy was changed in another tab too, so both versions have been kept. \
    You will find them under Copies.";
const LEGACY_STORIES: &str = "The stories that you wrote here before are under Copies.";
const PUBLISHED_EDITS_WITHHELD: &str = "This site publishes an edited version of the lesson, and \
    the editor starts from the original. To change the published version, open its file under \
    Copies.";

thread_local! {
    /// Edits that the browser refused to save, kept in memory until the page is closed. This is
    /// global, like the storage that it stands in for.
    static UNSAVED: RefCell<Vec<(Option<Saved>, Edits)>> = const { RefCell::new(Vec::new()) };
}

/// A copy with its editor.
pub struct Draft {
    pub editor: Editor,
    /// Its last saved version; none until it is first changed.
    pub saved: Option<Saved>,
    /// The edits as they were when they were last saved or opened.
    baseline: Edits,
    /// Whether the browser has refused to save the latest change.
    pub is_unsaved: bool,
    /// A notice for the author.
    pub notice: Option<String>,
    /// Another saved version of this copy, which the author may have meant to open instead. A
    /// notice offers it.
    pub rival: Option<OtherVersion>,
    /// The file or link that it was opened from.
    opened_by: Option<Origin>,
}

/// When a copy was last changed, in words.
pub fn date_of(saved: &Saved) -> String {
    let date = js_sys::Date::new(&JsValue::from(saved.changed_ms as f64));
    date.to_locale_string("en-GB", &JsValue::UNDEFINED).into()
}

/// The saved copies that can be read, in the order of [`Saved::all`].
pub fn saved_copies() -> Vec<(Saved, Edits)> {
    let read = |saved: Saved| Some((Edits::from_draft(&saved.file).ok()?, saved));
    let all = Saved::all(&Local).into_iter().filter_map(read);
    all.map(|(edits, saved)| (saved, edits)).collect()
}

/// Every story that this page has, whether or not the browser has saved it.
pub fn own_stories() -> impl Iterator<Item = Edits> {
    let unsaved =
        UNSAVED.with_borrow(|all| Vec::from_iter(all.iter().map(|(_, edits)| edits.clone())));
    let saved = saved_copies().into_iter().map(|(_, edits)| edits);
    saved.chain(unsaved).filter(Edits::has_scenes)
}

/// The stories that earlier releases saved on a lesson or a playground, each with that one's name.
/// The editor of stories lists them all.
pub fn earlier_stories(slug: &str) -> Vec<(String, Story)> {
    let of_key = |key: String| {
        let name = key
            .strip_prefix("faultline.stories.")
            .filter(|name| is_name(name))?;
        let stories =
            (name == slug || slug == STORY).then(|| storage::read(&key, Story::list_from_text))?;
        Some(Vec::from_iter(
            stories.into_iter().map(|story| (name.to_owned(), story)),
        ))
    };
    Local
        .keys()
        .into_iter()
        .filter_map(of_key)
        .flatten()
        .collect()
}

impl Draft {
    /// Whether the address named a playground, on which no earlier release has saved a story.
    pub fn is_blank_playground(&self) -> bool {
        let edits = self.editor.edits();
        let is_blank = edits.steps.is_empty() && self.saved.is_none() && self.notice.is_none();
        is_blank && edits.story.is_some() && !edits.has_scenes()
    }

    /// Opens the copy that was asked for, or else the latest one of the lesson, or else a new one.
    pub fn open(source: &Source, address: &Address, request: Option<Request>) -> Self {
        let original = &source.original;
        let slug = &source.lesson().slug;
        let fragment = dom::fragment();
        let mut copies = saved_copies();
        copies.retain(|(_, edits)| edits.lesson == *slug);
        let id = Address::editor_in(&fragment).unwrap_or_default();
        let named = copies.iter().find(|(saved, _)| saved.id == id).cloned();
        let mut notice = match Saved::load(&Local, id) {
            _ if id.is_empty() || named.is_some() => None,
            Some(_) => Some(UNREADABLE.to_owned()),
            None => Some(NOT_SAVED_HERE.to_owned()),
        };
        let linked = linked(source, address).unwrap_or_else(|why| {
            notice = Some(format!("The link could not be opened: {why}."));
            None
        });
        let blank = || match &source.published {
            _ if slug == STORY => Edits::next_story(&Local),
            _ if !source.is_lesson => original.new_story(),
            Some(file) => Edits::from_text(file).unwrap_or_else(|_| Edits::of(slug)),
            None => Edits::of(slug),
        };
        let find = |edits: Edits, is_same: &dyn Fn(&Edits, &Edits) -> bool| {
            let existing = copies
                .iter()
                .find(|(_, existing)| is_same(existing, &edits))
                .cloned();
            existing.map_or((None, edits), |(saved, edits)| (Some(saved), edits))
        };
        let wants_latest = matches!(request, None | Some(Request::Moment(_)));
        // All stories share one slug, so the address must not name another of them.
        let is_meant = |saved: &Option<Saved>, edits: &Edits| match &linked {
            _ if slug != STORY => true,
            Some(linked) => linked.without_notes() == edits.without_notes(),
            None => id.is_empty() || saved.as_ref().is_some_and(|saved| saved.id == id),
        };
        let unsaved = UNSAVED.with_borrow_mut(|all| {
            all.extract_if(.., |(saved, edits)| {
                wants_latest && edits.lesson == *slug && is_meant(saved, edits)
            })
            .next()
        });
        let is_unsaved = unsaved.is_some();
        let opened_by = match request {
            Some(Request::File(_) | Request::Folder(_)) => Some(Origin::File),
            _ => linked
                .as_ref()
                .filter(|_| wants_latest && !is_unsaved)
                .map(|_| Origin::Link),
        };
        let (saved, edits) = unsaved.unwrap_or_else(|| match (&request, linked) {
            (Some(Request::NewCopy), _) => (None, blank()),
            (Some(Request::NewStory(step)), _) => {
                let mut story = blank();
                if let Some(step) = step {
                    story.append((**step).clone(), dom::now_ms());
                }
                (None, story)
            }
            (Some(Request::Converted(story)), _) => find((**story).clone(), &Edits::eq),
            (Some(Request::File(text)), _) => find(
                Edits::from_draft(text).unwrap_or_else(|_| blank()),
                &Edits::eq,
            ),
            (Some(Request::Story(story)), _) => find(original.edits_of(story), &Edits::eq),
            (Some(Request::Folder(folder)), _) => {
                find(original.edits_of_folder(&folder.0, &folder.1), &Edits::eq)
            }
            (_, Some(linked)) => find(linked, &|existing, linked| {
                existing.without_notes() == linked.without_notes()
            }),
            (_, None) => {
                let latest = named.or_else(|| copies.first().cloned());
                latest.map_or_else(|| (None, blank()), |(saved, edits)| (Some(saved), edits))
            }
        });
        if edits.is_empty() && edits.story.is_none() && source.published.is_some() {
            notice = notice.or(Some(PUBLISHED_EDITS_WITHHELD.to_owned()));
        }
        if copies.is_empty() && request.is_none() && !earlier_stories(slug).is_empty() {
            notice = notice.or(Some(LEGACY_STORIES.to_owned()));
        }
        let mut draft = Self {
            editor: Editor::new(original, edits.clone()),
            saved,
            baseline: edits,
            is_unsaved,
            notice,
            rival: None,
            opened_by,
        };
        if opened_by == Some(Origin::File) {
            draft.import();
            draft.mark_downloaded();
        }
        draft.rival = OtherVersion::of(
            &saved_copies(),
            draft.saved.as_ref(),
            &draft.baseline,
            opened_by,
        );
        draft.begin(&fragment, request);
        draft
    }

    fn begin(&mut self, fragment: &str, request: Option<Request>) {
        if self.editor.edits().story.is_some() && matches!(request, Some(Request::Moment(_))) {
            // Deselect any step, so that a moment captured outside the story is added at its end.
            self.editor.select(Place::About);
        }
        self.editor
            .follow(Address::step_in(fragment).unwrap_or_default());
        match request {
            Some(Request::Moment(capture)) => self.editor.add_step(Some(&capture), dom::now_ms()),
            Some(Request::PutBack(step)) => {
                let keeps_words = self.editor.restage(&step);
                self.notice = keeps_words.then(|| NEW_RUN.to_owned());
            }
            Some(Request::Story(_) | Request::Converted(_) | Request::NewStory(Some(_)))
                if self.saved.is_none() =>
            {
                self.write()
            }
            _ => {}
        }
        self.save();
    }

    /// Saves any change, and puts the copy and its open step in the address so that a reload
    /// restores them.
    pub fn save(&mut self) {
        if *self.editor.edits() != self.baseline || self.is_unsaved {
            self.write();
        }
        let Some(saved) = &self.saved else {
            return;
        };
        let mut address = format!("{}={}", address_of(&self.baseline.lesson), saved.id);
        if let Place::Step(id) | Place::Challenge(id) = self.editor.selected() {
            address += &format!("&step={id}");
        }
        if super::serves() && dom::fragment() != address[1..] {
            dom::replace_fragment(&address);
        }
    }

    /// Saves the changes that are still queued, as the page closes.
    pub fn save_queued(&self, source: &Source) {
        let changes = super::queue::take();
        if changes.is_empty() {
            return;
        }
        let mut editor = Editor::new(&source.original, self.editor.edits().clone());
        editor.select(self.editor.selected().clone());
        changes.into_iter().for_each(|change| change(&mut editor));
        let file = editor.edits().to_text();
        // It is too late to report a failure.
        let _ = Saved::save(&Local, self.saved.as_ref(), file, dom::now_ms());
    }

    /// Saves a copy from a file or a link as it arrived, unless the browser has it already.
    fn import(&mut self) {
        if let Some(origin) = self.opened_by.filter(|_| self.saved.is_none()) {
            self.saved = Saved::import(&Local, origin, self.baseline.to_text(), dom::now_ms()).ok();
            self.is_unsaved = self.saved.is_none();
        }
    }

    /// Saves this copy again, which makes it the version that the site's links to the lesson's
    /// editor open.
    pub fn prefer(&mut self) {
        let was_downloaded = self.saved.as_ref().is_some_and(|saved| saved.is_downloaded);
        self.write();
        if was_downloaded {
            self.mark_downloaded();
        }
        self.rival.take_if(|_| !self.is_unsaved);
    }

    fn write(&mut self) {
        self.import();
        self.baseline = self.editor.edits().clone();
        let outcome = Saved::save(
            &Local,
            self.saved.as_ref(),
            self.baseline.to_text(),
            dom::now_ms(),
        );
        self.is_unsaved = outcome.is_err();
        if let Some(rival) = &mut self.rival {
            rival.is_default &= self.is_unsaved;
        }
        if let Ok(saved) = outcome
            && let Some(former) = self.saved.replace(saved.clone())
            && former.id != saved.id
        {
            self.notice = Some(FORKED.to_owned());
        }
    }

    pub fn mark_downloaded(&mut self) {
        if let Some(saved) = &mut self.saved {
            // If storage is full, the only effect is that the editor keeps suggesting a download.
            let _ = saved.mark_downloaded(&Local);
        }
    }

    /// Adopts the version that another tab has saved, unless this tab would lose a change.
    pub fn follow_storage(&mut self) {
        let stored = self
            .saved
            .as_ref()
            .and_then(|saved| Saved::load(&Local, &saved.id));
        let Some(stored) = stored.filter(|_| !self.is_unsaved) else {
            return;
        };
        if let Ok(edits) = Edits::from_draft(&stored.file) {
            if edits != self.baseline {
                self.editor.replace(edits.clone());
            }
            self.saved = Some(stored);
            self.baseline = edits;
        }
    }
}

impl Drop for Draft {
    fn drop(&mut self) {
        if self.is_unsaved {
            UNSAVED.with_borrow_mut(|all| all.push((self.saved.take(), self.baseline.clone())));
        }
    }
}

/// The copy or the earlier story in an address.
fn linked(source: &Source, address: &Address) -> Result<Option<Edits>, String> {
    if let Some(story) = address.saved_story().map_err(|why| why.to_string())? {
        return Ok(Some(source.original.edits_of(&story)));
    }
    if let Some(file) = source.published.as_ref().filter(|_| !source.is_lesson) {
        return Edits::from_draft(file)
            .map(Some)
            .map_err(|why| why.to_string());
    }
    Edits::in_address(address).map_err(|why| why.to_string())
}
