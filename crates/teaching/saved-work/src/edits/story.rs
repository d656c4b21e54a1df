//! Converts between edits and `Story`, the earlier form of a story, which links, browser storage
//! and zip files still hold.

use faultline_lesson::parser::prose::FEEDBACK;
use faultline_lesson::parser::snippet::for_file;
use faultline_lesson::sentences::PART_BREAK;
use faultline_lesson::{Block, Lesson, Step, plain};
use faultline_run::Action;
use faultline_session::sharing::{StepWording, Story, StoryStep, Wording};
use faultline_view::arrangement::Shown;

use crate::edits::apply::{CLOSING, Edited, notes_heading};
use crate::edits::file::{Edits, Entry, StoryOf};
use crate::edits::markdown::{blocks, escaped, inlines, paragraph};
use crate::edits::moment::Moment;
use crate::edits::original::Original;
use crate::edits::scene::StoredScene;

impl Original {
    /// A story on this lesson as one whose steps have scenes, so that it can take other systems.
    pub fn with_scenes(&self, story: &Edits) -> Edits {
        let lesson = self.apply(story).lesson;
        let with_scene = |entry: &Entry| {
            let index = lesson.steps.iter().position(|step| step.id == entry.id)?;
            Some(Entry {
                run: Some(Moment::of(&lesson.moment(index), self.system.source())),
                scene: Some(StoredScene {
                    system: self.system.name.to_owned(),
                    stacked: lesson.stacked,
                    ..StoredScene::default()
                }),
                ..entry.clone()
            })
        };
        Edits {
            about: story.about.clone(),
            steps: story.steps.iter().filter_map(with_scene).collect(),
            questions: story.questions.clone(),
            ..Edits::story("")
        }
    }

    /// A story of format 9 on this lesson or playground that has no steps yet.
    pub fn new_story(&self) -> Edits {
        let mut edits = Edits::of(&self.lesson.slug);
        edits.story = Some(StoryOf {
            system: self.system.name.to_owned(),
        });
        edits
    }

    /// An earlier story as edits, whether or not it is finished.
    pub fn edits_of(&self, story: &Story) -> Edits {
        let entry = |(step, number): (&StoryStep, usize)| {
            let run = step.moment.with_fewest_params(self.system);
            let mut entry = Entry {
                id: format!("step-{number}"),
                added: true,
                heading: non_empty(story.title.clone()),
                narration: non_empty(escaped(&step.say)),
                why: non_empty(paragraph(&escaped(step.note.trim()))),
                run: Some(Moment::of(&run, &self.lesson.opening.code)),
                ..Entry::default()
            };
            if !step.options.is_empty() {
                entry.set_options(step.options.clone(), Some(step.answer));
            }
            entry
        };
        let mut edits = self.new_story();
        edits.about = non_empty(story.title.clone()).map(|title| Entry {
            title: Some(title),
            ..Entry::default()
        });
        edits.steps = story.steps.iter().zip(1..).map(entry).collect();
        edits
    }

    /// Like [`Self::edits_of`], for a story from a folder, whose lesson has the remaining texts.
    pub fn edits_of_folder(&self, story: &Story, lesson: &Lesson) -> Edits {
        let mut edits = self.edits_of(story);
        let (general_notes, step_notes) = split_notes(&lesson.notes, lesson.steps.len());
        let about = edits.about.get_or_insert_default();
        about.subtitle = non_empty(lesson.subtitle.clone());
        // A lesson folder needs an introduction, so a story without one is exported with the
        // lesson's one-sentence `promise` in its place. Do not import that as the author's own.
        about.introduction =
            non_empty(blocks(&lesson.intro)).filter(|text| *text != lesson.promise);
        about.notes = non_empty(blocks(&general_notes));
        for ((entry, step), notes) in edits.steps.iter_mut().zip(&lesson.steps).zip(step_notes) {
            let wording = wording_of(step);
            let staging = wording.staging;
            entry.heading = non_empty(wording.heading);
            entry.narration = non_empty(wording.narration);
            entry.button = non_empty(wording.button).filter(|wording| wording != Action::CONTINUE);
            entry.feedback = non_empty(wording.feedback);
            entry.why = non_empty(wording.why);
            entry.notes = non_empty(blocks(&notes));
            entry.view =
                Some(staging.view).filter(|view| *view != Shown::Both || staging.mechanism_first);
            entry.follow = non_empty(staging.follow);
        }
        edits
    }
}

fn non_empty(text: String) -> Option<String> {
    Some(text).filter(|text| !text.is_empty())
}

/// Separates a lesson's own notes from those that are listed under each step's heading.
fn split_notes(notes: &[Block], steps: usize) -> (Vec<Block>, Vec<Vec<Block>>) {
    let mut general = Vec::new();
    let mut by_step = vec![Vec::new(); steps];
    let mut current = None;
    for block in notes {
        match (
            (0..steps).find(|index| *block == notes_heading(index + 1)),
            current,
        ) {
            (Some(index), _) => current = Some(index),
            (None, Some(index)) => by_step[index].push(block.clone()),
            (None, None) => general.push(block.clone()),
        }
    }
    (general, by_step)
}

fn wording_of(step: &Step) -> StepWording {
    // In a lesson folder, a "Feedback" heading marks the next paragraph as the question's feedback,
    // so turn any such heading in the author's text into a plain paragraph.
    let why = step.why.iter().map(|block| match block {
        Block::Heading(text) if plain(text) == FEEDBACK => Block::Paragraph(text.clone()),
        block => block.clone(),
    });
    StepWording {
        heading: step.event.clone(),
        button: step.action.label.clone(),
        narration: paragraph(&inlines(&step.say)),
        feedback: paragraph(&inlines(&step.feedback)),
        why: blocks(&why.collect::<Vec<_>>()),
        staging: step.staging.clone(),
    }
}

fn escaped_for_file(wording: StepWording) -> StepWording {
    StepWording {
        narration: for_file(&wording.narration),
        feedback: for_file(&wording.feedback),
        why: for_file(&wording.why),
        ..wording
    }
}

impl Edited {
    /// The texts that [`Self::to_story`] leaves out or flattens.
    pub fn wording(&self) -> Wording {
        let lesson = &self.lesson;
        let steps = lesson
            .steps
            .iter()
            .filter(|step| !step.id.starts_with(CLOSING));
        Wording {
            subtitle: lesson.subtitle.clone(),
            introduction: for_file(&blocks(&lesson.intro)),
            notes: for_file(&blocks(&lesson.notes)),
            steps: steps.map(wording_of).map(escaped_for_file).collect(),
        }
    }

    /// Names, for the user, the parts of this story that are lost when it is exported as a lesson
    /// folder.
    pub fn left_out_of_folder(&self) -> Vec<&'static str> {
        let has_parts = |step: &Step| plain(&step.say).contains(PART_BREAK);
        let mut scenes = self.lesson.steps.iter().flat_map(|step| &step.scene);
        let has_slider = |step: &Step| step.slider.is_some();
        let parts = [
            (
                scenes.any(|scene| scene.result.is_some()),
                "the comparisons",
            ),
            (self.lesson.steps.iter().any(has_slider), "the sliders"),
            (!self.lang.is_empty(), "the story's language"),
            (!self.lesson.questions.is_empty(), "the closing questions"),
            (
                self.lesson.steps.iter().any(has_parts),
                "the blank lines that choose the phones' question",
            ),
        ];
        let present = parts.into_iter().filter(|(is_present, _)| *is_present);
        present.map(|(_, words)| words).collect()
    }

    /// Whether all its steps are runs of one system, as a lesson folder needs.
    pub fn fits_folder(&self) -> bool {
        let mut scenes = self.lesson.steps.iter().flat_map(|step| &step.scene);
        scenes.all(|scene| scene.cover.is_none() && scene.run.system == self.lesson.opening.system)
    }

    /// The narration, questions and runs as a `Story` in the earlier form, which can become a
    /// lesson folder.
    pub fn to_story(&self) -> Story {
        let lesson = &self.lesson;
        let steps = lesson.steps.iter().enumerate();
        let steps = steps.filter(|(_, step)| !step.id.starts_with(CLOSING));
        let steps = steps.map(|(index, step)| {
            let why: Vec<_> = step.why.iter().map(Block::plain).collect();
            StoryStep {
                say: plain(&step.say).replace(PART_BREAK, " ").trim().to_owned(),
                note: why.join(" ").replace('\n', " "),
                moment: lesson.moment(index),
                options: step.options.clone(),
                answer: step.answer,
                fingerprint: None,
            }
        });
        Story {
            title: lesson.title.clone(),
            steps: steps.collect(),
        }
    }
}
