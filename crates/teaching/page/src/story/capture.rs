//! Captures the stage as a story's step.

use faultline_lesson::Inline;
use faultline_lesson::scene::Cover;
use faultline_run::{Run, SavedComparison, TimedCommand};
use faultline_saved_work::edits::{CapturedRun, Entry};
use faultline_session::playground;
use faultline_view::arrangement::Shown;
use faultline_view::mechanism::FAULT_BUTTONS;

use crate::LessonState;
use crate::studio::Studio;

impl LessonState {
    /// The stage as a story's step, given its run, its view and the pane that it follows.
    pub(crate) fn capture_step(&self, run: Run, view: Shown, follow: String) -> Option<Entry> {
        match self.scene().and_then(|scene| scene.cover.as_ref()) {
            Some(Cover::Hashes(address)) => {
                return Some(Entry::of_hashes(&self.heading(), address.clone()));
            }
            Some(Cover::Blank(_)) => return None,
            None => {}
        }
        let mut hidden = self.playback.focus().hidden.clone();
        hidden.retain(|part| part != FAULT_BUTTONS);
        let mut captured = CapturedRun {
            heading: self.captured_heading(),
            narration: Vec::new(),
            quotes_run: false,
            result: self.captured_result(),
            says_result: false,
            run,
            view,
            follow,
            hidden,
            is_stacked: self.lesson().stacked,
        };
        let sentence = self.report_on_run().and_then(|report| report.sentence);
        let mut narrated = None;
        if let Some(studio) = self.activity.get::<Studio>() {
            captured.result = self.studio_result(studio, &captured.run);
            captured.narration = vec![Inline::Text(studio.explanation().text.clone())];
            captured.quotes_run = true;
            captured.view = Shown::Both;
        } else if let Some(sentence) = sentence.filter(|_| self.playback.outlook.is_of_step()) {
            // A slider's sentence is its lesson's own, so a story cannot make it again.
            captured.narration = vec![Inline::Text(sentence.to_string())];
            captured.quotes_run = true;
        } else if captured.result.is_some() {
            captured.says_result = true;
        } else if let Some(step) = self.session().current_step()
            && self.is_at_narrated_moment()
        {
            captured.narration.clone_from(&step.say);
            narrated = Some(step);
        }
        let mut entry = Entry::of_run(captured, self.session().system());
        if let Some(step) = narrated {
            entry.ask_as(step);
        }
        Some(entry)
    }

    fn is_at_narrated_moment(&self) -> bool {
        let session = self.session();
        !self.content.is_playground()
            && !self.activity.has_stage()
            && self.is_narrated()
            && session.opens_at().as_nanos() == self.lesson().moment(session.step_index()).at
    }

    fn captured_heading(&self) -> String {
        let session = self.session();
        let system = session.system();
        let design = self.activity.get::<Studio>().map(Studio::design);
        if let Some(design) = design.filter(|design| !design.title.is_empty()) {
            design.title.clone()
        } else if let Some(question) = self.question() {
            question.title()
        } else if self.content.is_playground() || self.scene().is_some() && self.is_off_script() {
            let scenario = playground::scenario_of(session);
            let title = scenario.map(|index| system.playground.scenarios[index].title);
            title.unwrap_or(system.title).to_owned()
        } else {
            let step = session
                .current_step()
                .filter(|_| self.is_at_narrated_moment());
            step.map_or(&self.lesson().title, |step| &step.event)
                .clone()
        }
    }

    fn captured_result(&self) -> Option<SavedComparison> {
        self.report_on_run()?;
        let session = self.session();
        let outlook = &self.playback.outlook;
        let is_question = self
            .saved_comparison()
            .is_some_and(|saved| saved.is_question);
        // Any other program that the reader has replaced may be an exercise's answer.
        let may_travel = |earlier: &Run| {
            !self.content.is_course_lesson()
                || earlier.code == session.code()
                || self.is_replaced_example(earlier)
        };
        Some(SavedComparison {
            end: outlook
                .outcome()
                .map_or(session.end(), |outcome| outcome.end()),
            is_question: is_question || outlook.question().is_some(),
            is_from_slider: false,
            before: self.earlier_run().filter(may_travel),
        })
    }

    /// The studio compares with the design before the last edit, up to the cursor.
    fn studio_result(&self, studio: &Studio, run: &Run) -> Option<SavedComparison> {
        let session = self.session();
        let earlier = studio
            .reference(session)
            .filter(|_| session.pane_count() == 1)?;
        let commands = earlier.commands().into_iter();
        let commands =
            commands.map(|command| TimedCommand::new(command.at.as_nanos(), command.text));
        Some(SavedComparison {
            end: session.now(),
            before: Some(Run {
                params: earlier.values().differences(),
                commands: commands.collect(),
                ..run.clone()
            }),
            ..SavedComparison::default()
        })
    }
}
