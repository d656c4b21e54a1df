//! A story's steps as they are captured and stored. [`StoredScene`] is part of format 12, which must
//! never change.

use faultline_lesson::parser::prose::MAX_EVENT;
use faultline_lesson::{Inline, Step};
use faultline_run::{Run, SavedComparison};
use faultline_sim::Fingerprint;
use faultline_systems::SystemInfo;
use faultline_systems::text::shortened;
use faultline_view::arrangement::Shown;
use serde::{Deserialize, Serialize};

use crate::edits::field::{MAX_ADDED, Place};
use crate::edits::file::{Edits, Entry, STORY_FORMAT, StoryOf};
use crate::edits::markdown;
use crate::edits::moment::Moment;

/// The name under which stories are saved and addressed, since they belong to no lesson.
pub const STORY: &str = "story";
/// The system that idles behind a step without a run. It is small, and every site has it.
pub(crate) const IDLE_SYSTEM: &str = "bully";

/// The part of a step's stage that its `run`, `view` and `follow` leave open.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct StoredScene {
    /// Empty for the hash playground.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub system: String,
    /// The hash playground's address.
    pub hashes: Option<String>,
    /// The end of the period, if the stage shows the result of the whole run.
    pub until: Option<String>,
    /// Whether the page's sentence on the result is shown.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub sentence: bool,
    /// Whether the two runs answer one of the playground's questions.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub question: bool,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub stacked: bool,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub hidden: Vec<String>,
    /// The parameter that the step offers as a slider.
    pub slider: Option<String>,
    /// A hash of the heading that the page gave it, which shows whether the author has changed that.
    pub original_heading: Option<String>,
    /// The earlier run.
    pub before: Option<Moment>,
}

impl StoredScene {
    /// Whether the page has a sentence of its own for this stage.
    pub fn can_say_result(&self) -> bool {
        self.until.is_some() || self.hashes.is_some()
    }

    /// Keeps the period and the earlier run that the same run had at its `old` moment, if they are
    /// missing at the `new` one. The studio shows neither, and nor does a question.
    fn keep_comparison(&mut self, former: &Self, [old, new]: [&Moment; 2]) {
        if self.until.is_none() {
            let ends_at_cursor = former.until.as_ref() == Some(&old.at);
            self.until = (ends_at_cursor.then(|| new.at.clone())).or(former.until.clone());
        }
        if self.before.is_none() && former.before.is_some() {
            self.before.clone_from(&former.before);
            self.question = former.question;
        }
    }
}

fn hash_of(text: &str) -> String {
    let mut hash = Fingerprint::new();
    hash.text(text);
    format!("{:08x}", hash.value() as u32)
}

/// A run as the page shows it, with the words around it.
pub struct CapturedRun {
    /// The line above the stage.
    pub heading: String,
    /// The text beneath the stage, unless the page can make it again from the result.
    pub narration: Vec<Inline>,
    /// Whether the page made that text from this run, so that it is true of no other.
    pub quotes_run: bool,
    /// The run, with its cursor.
    pub run: Run,
    /// The period and the earlier run, if the stage shows the result of the whole run.
    pub result: Option<SavedComparison>,
    /// Whether the page's sentence on that result is shown.
    pub says_result: bool,
    /// The view.
    pub view: Shown,
    /// The id of the pane whose mechanism is shown; empty if there is only one.
    pub follow: String,
    /// Parts of the mechanism that a lesson has yet to reveal.
    pub hidden: Vec<String>,
    /// Whether the panes are stacked vertically.
    pub is_stacked: bool,
}

impl Entry {
    /// A story's step that shows a run of a system.
    pub fn of_run(captured: CapturedRun, system: &SystemInfo) -> Self {
        let moment = |run: &Run| Moment::of(&run.with_fewest_params(system), system.source());
        let result = captured.result.as_ref();
        let before = result.and_then(|result| result.before.clone());
        let scene = StoredScene {
            system: system.name.to_owned(),
            until: result.map(|result| result.end.to_string()),
            sentence: captured.says_result,
            question: result.is_some_and(|result| result.is_question),
            stacked: captured.is_stacked,
            hidden: captured.hidden,
            before: before.map(|run| moment(&Run { at: 0, ..run })),
            ..StoredScene::default()
        };
        let narration = markdown::paragraph(&markdown::inlines(&captured.narration));
        Self {
            original: captured.quotes_run.then(|| hash_of(&narration)),
            narration: Some(narration).filter(|text| !text.is_empty()),
            view: Some(captured.view),
            follow: Some(captured.follow).filter(|id| !id.is_empty()),
            run: Some(moment(&captured.run)),
            ..Self::with_scene(&captured.heading, scene)
        }
    }

    /// A story's step that shows the hash playground at an address.
    pub fn of_hashes(heading: &str, address: String) -> Self {
        let scene = StoredScene {
            hashes: Some(address),
            sentence: true,
            ..StoredScene::default()
        };
        Self::with_scene(heading, scene)
    }

    fn with_scene(heading: &str, scene: StoredScene) -> Self {
        let heading = shortened(heading, MAX_EVENT - 1);
        Self {
            added: true,
            scene: Some(StoredScene {
                original_heading: Some(hash_of(&heading)),
                ..scene
            }),
            heading: Some(heading),
            ..Self::default()
        }
    }

    /// Takes the answers and the feedback of a lesson's step, if that asks a question.
    pub fn ask_as(&mut self, step: &Step) {
        if !step.options.is_empty() {
            self.set_options(step.options.clone(), Some(step.answer));
            let feedback = markdown::paragraph(&markdown::inlines(&step.feedback));
            self.feedback = Some(feedback).filter(|text| !text.is_empty());
        }
    }

    /// Whether two steps have the same run, whatever the cursor, or the same hash functions.
    pub(crate) fn has_run_of(&self, other: &Self) -> bool {
        let hashes = |entry: &Self| entry.scene.as_ref()?.hashes.clone();
        match (&self.run, &other.run) {
            (Some(own), Some(run)) => self.system() == other.system() && own.is_same_run(run),
            _ => hashes(self) == hashes(other),
        }
    }

    /// The line above its stage.
    pub fn heading(&self) -> &str {
        self.heading.as_deref().unwrap_or_default()
    }

    /// The name of its scene's system; empty for the hash playground.
    pub fn system(&self) -> &str {
        self.scene.as_ref().map_or("", |scene| &scene.system)
    }

    /// Whether it holds a program, which anyone with its link can read.
    pub fn has_program(&self) -> bool {
        let before = self.scene.iter().flat_map(|scene| &scene.before);
        (self.run.iter().chain(before)).any(|run| run.program.is_some())
    }

    /// Takes another step's stage, and keeps the author's words and choices. The page's own words
    /// change with the run.
    pub(crate) fn restage(&mut self, other: &Self) {
        let mut scene = other.scene.clone().unwrap_or_default();
        let is_page_text = self.narration.as_deref().map(hash_of) == self.original;
        if self.original.is_some() && is_page_text && self.run != other.run {
            self.narration.clone_from(&other.narration);
            self.original.clone_from(&other.original);
        }
        let original_heading = (self.scene.as_ref()).and_then(|own| own.original_heading.clone());
        if original_heading == Some(hash_of(self.heading())) && !self.has_run_of(other) {
            self.heading.clone_from(&other.heading);
        } else {
            scene.original_heading = original_heading;
        }
        let same_system = |former: &StoredScene| former.system == scene.system;
        if let Some(former) = self.scene.take().filter(same_system) {
            if let Some((old, new)) = self.run.as_ref().zip(other.run.as_ref())
                && old.is_same_run(new)
            {
                scene.keep_comparison(&former, [old, new]);
            }
            scene.slider = former.slider;
            // Only a step without words of its own gains the sentence.
            let wants_sentence = former.sentence || self.narration.is_none();
            scene.sentence = wants_sentence && scene.can_say_result();
        }
        self.scene = Some(scene);
        self.run.clone_from(&other.run);
        self.view = other.view;
        self.follow.clone_from(&other.follow);
    }
}

impl Edits {
    /// A story without any steps.
    pub fn story(title: &str) -> Self {
        let mut edits = Self {
            format: STORY_FORMAT,
            story: Some(StoryOf::default()),
            ..Self::of(STORY)
        };
        edits.set_title(title);
        edits
    }

    /// Whether it is a story whose steps bring their own systems. Release 0.7.0 and earlier ones
    /// wrote stories on one lesson instead.
    pub fn has_scenes(&self) -> bool {
        self.format == STORY_FORMAT
    }

    /// The title as its author has typed it so far.
    pub fn typed_title(&self) -> &str {
        let title = self.about.as_ref().and_then(|about| about.title.as_deref());
        title.unwrap_or_default()
    }

    /// Gives the lesson or the story a title.
    pub fn set_title(&mut self, title: &str) {
        self.entry_mut(&Place::About).title = Some(title.to_owned());
    }

    /// The names of the systems that must be loaded to show a story, each once.
    pub fn systems(&self) -> Vec<&str> {
        let mut names = vec![IDLE_SYSTEM];
        for name in self.steps.iter().map(Entry::system) {
            if !name.is_empty() && !names.contains(&name) {
                names.push(name);
            }
        }
        names
    }

    /// Adds a step at the end, and returns its id; none if there is no room for another.
    pub fn append(&mut self, step: Entry, entropy: u64) -> Option<String> {
        let id = self.can_add().then(|| self.new_id(entropy))?;
        self.steps.push(Entry {
            id: id.clone(),
            ..step
        });
        Some(id)
    }

    pub(crate) fn can_add(&self) -> bool {
        self.entries().filter(|(_, entry)| entry.added).count() < MAX_ADDED
    }

    /// An id for an added step or question. It is randomised because students' answers are saved by
    /// id, so two copies of a lesson should not share one.
    pub(crate) fn new_id(&self, entropy: u64) -> String {
        let mut hash = Fingerprint::new();
        loop {
            hash.word(entropy);
            let id = format!("added-{:04x}", hash.value() as u16);
            if self.entries().all(|(_, entry)| entry.id != id) {
                return id;
            }
        }
    }
}
