//! Handling the learner's buttons and keys in a brief. The rest is left to the studio.

use faultline_run::Run;
use faultline_saved_work::results::GoalResult;
use faultline_sim::{Span, Time};
use faultline_studio::design::Design;

use super::active::Version;
use super::{ActiveBrief, Panel};
use crate::activity::Activity as _;
use crate::goal::{Author, GoalMessage, announce_copy, leave};
use crate::intent::Intent;
use crate::keys::Press;
use crate::panel::{self, Tab};
use crate::{Control, Effect, LessonState, Message, Timer};

/// A fault needs this much of the timeline to show its effects.
const MIN_TIME_AFTER_FAULT: Span = Span::from_secs(2);

/// A message from a brief's own controls. The controls that every goal has send a [`GoalMessage`].
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum BriefMessage {
    /// Stops the test.
    StopTest,
    /// Follows the request that caused the test's failure.
    FollowFailure,
    /// Opens a panel, or closes the open one.
    Show(Option<Panel>),
    /// Goes back to the learner's own design from a link's design or the solution.
    ReturnToOwn,
    /// Restores the earlier win with this index.
    Restore(usize),
}

impl From<BriefMessage> for Message {
    fn from(message: BriefMessage) -> Self {
        Self::Brief(message)
    }
}

/// The current action of the main (black) button or a presenter's remote control.
#[derive(Clone, Copy)]
enum Action {
    Test,
    Wait,
    SkipTo(Time),
    ShowSolution,
    Leave,
}

impl ActiveBrief {
    pub(super) fn handle(&mut self, page: &mut LessonState, message: Message) -> Option<Message> {
        match message {
            Message::Brief(inner) => self.update(page, inner),
            Message::Goal(inner) => self.update_goal(page, inner),
            Message::Press(press) => return self.press(page, press),
            Message::Timer(Timer::Goal) if self.test.is_some() && self.pending_report.is_none() => {
                self.continue_test(page)
            }
            Message::Intent(Intent::Inject(_))
                if page.session().now() + MIN_TIME_AFTER_FAULT > self.goal().until =>
            {
                page.playback
                    .seek(Time::from_nanos(self.goal().until.as_nanos() / 2));
                return self.studio.handle(page, message);
            }
            message => {
                self.is_untouched &= !matches!(message, Message::Intent(Intent::Seek(_)));
                return self.studio.handle(page, message);
            }
        }
        None
    }

    fn update(&mut self, page: &mut LessonState, message: BriefMessage) {
        match message {
            BriefMessage::StopTest => {
                self.test = None;
                page.status.announce(self.status());
            }
            BriefMessage::FollowFailure => self.go_to_failure(page),
            BriefMessage::Show(panel) => {
                self.studio.select(page, None);
                self.panel = panel;
            }
            BriefMessage::ReturnToOwn => {
                self.open(page, &self.work.draft_design().clone(), Author::Learner);
                page.status.announce("Your own design is back.");
            }
            BriefMessage::Restore(index) => {
                if let Some((design, _)) = self.work.wins().get(index).cloned() {
                    self.open(page, &design, Author::Learner);
                    self.start_test(page);
                }
            }
        }
    }

    fn update_goal(&mut self, page: &mut LessonState, message: GoalMessage) {
        match message {
            GoalMessage::Hint => self.hints.show_next(page, self.brief.goal()),
            GoalMessage::Restart => {
                self.open(page, &self.brief.starter().clone(), Author::Learner);
                self.is_untouched = true;
                page.status
                    .announce("Started again. Undo brings your design back.");
                page.emit(Effect::CloseMenu);
            }
            GoalMessage::Test => self.start_test(page),
            GoalMessage::Skip => {
                if !self.goal().is_challenge() {
                    self.work.save_result(page, GoalResult::Skipped);
                }
                leave(page, self.goal(), None);
            }
            GoalMessage::CopyLink => page.emit(Effect::CopyLink),
            GoalMessage::LinkCopied(is_copied) => {
                self.was_link_copied = Some(is_copied);
                announce_copy(page, is_copied);
            }
        }
    }

    fn press(&mut self, page: &mut LessonState, press: Press) -> Option<Message> {
        let is_menu_open = page.environment.is_menu_open;
        match press {
            Press::Advance if page.is_presenting() => self.act(page, self.remote_action()),
            Press::Onward | Press::Advance => self.act(page, self.main_action()),
            Press::Solve => self.act(page, Action::ShowSolution),
            Press::Hold => self.update_goal(page, GoalMessage::Hint),
            Press::Undo | Press::Redo => self.undo_or_redo(page, press == Press::Undo),
            Press::Close if !is_menu_open && self.test.is_some() => {
                self.update(page, BriefMessage::StopTest)
            }
            Press::Close if !is_menu_open && self.panel.is_some() => self.panel = None,
            Press::Backward if self.goal().is_challenge() => leave(page, self.goal(), None),
            Press::Backward | Press::Again => return Some(press.into()),
            Press::Panel(panel)
                if !panel.is_text() && panel != panel::Panel::Inspect(Tab::Charts) => {}
            Press::Compare | Press::Extend => {}
            _ => return self.studio.handle(page, press.into()),
        }
        None
    }

    fn main_action(&self) -> Action {
        match self.test {
            Some(_) => self.verdict_at().map_or(Action::Wait, Action::SkipTo),
            None if self.is_won() => Action::Leave,
            None => Action::Test,
        }
    }

    /// The action of a presenter's remote control. It cannot edit the design, so after a failed
    /// test it shows the solution or leaves the brief.
    fn remote_action(&self) -> Action {
        let can_show_solution =
            !self.goal().solution.is_empty() && self.author() != Author::Solution;
        match self.main_action() {
            Action::Test if self.report().is_some() && can_show_solution => Action::ShowSolution,
            Action::Test if self.report().is_some() => Action::Leave,
            action => action,
        }
    }

    /// The label of the main (black) button.
    pub fn main_button(&self, page: &LessonState) -> String {
        self.label(page, self.main_action())
    }

    pub(super) fn remote_button(&self, page: &LessonState) -> String {
        self.label(page, self.remote_action())
    }

    fn label(&self, page: &LessonState, action: Action) -> String {
        let label = match action {
            Action::Test => "Test my design",
            Action::Wait => "Testing\u{2026}",
            Action::SkipTo(_) => "Skip ahead",
            Action::ShowSolution => "Show the solution",
            Action::Leave if self.goal().is_challenge() => "Back to the lesson",
            Action::Leave => {
                &page.lesson().steps[page.session().step_index()]
                    .action
                    .label
            }
        };
        label.to_owned()
    }

    fn act(&mut self, page: &mut LessonState, action: Action) {
        match action {
            Action::Test => self.start_test(page),
            Action::Wait => {}
            Action::SkipTo(moment) => page.playback.seek(moment),
            Action::Leave => leave(page, self.goal(), None),
            Action::ShowSolution => {
                if let Some(solution) = self.brief.solution() {
                    self.work.note_solution_shown(page);
                    self.open(page, &solution, Author::Solution);
                    self.start_test(page);
                }
            }
        }
    }

    /// Replaces the whole design, in a way that can be undone.
    fn open(&mut self, page: &mut LessonState, design: &Design, author: Author) {
        self.push_undo();
        if author == Author::Learner
            && self.author() != author
            && design != self.work.draft_design()
        {
            // The learner's saved design is not on the stage, but is about to be overwritten, so
            // put it on the undo stack too.
            self.undo.push(Version {
                run: self.brief.run(self.work.draft_design()),
                author,
            });
        }
        self.studio.select(page, None);
        let at = page.session().now().as_nanos();
        self.show(
            page,
            &Run {
                at,
                ..self.brief.run(design)
            },
        );
        self.on_version_changed(page, author);
        self.tested = None;
        page.emit(Effect::Focus(Control::MainButton));
    }

    fn undo_or_redo(&mut self, page: &mut LessonState, is_undo: bool) {
        let (from, to, done_message, empty_message) = if is_undo {
            (
                &mut self.undo,
                &mut self.redo,
                "Undone.",
                "Nothing to undo.",
            )
        } else {
            (
                &mut self.redo,
                &mut self.undo,
                "Redone.",
                "Nothing to redo.",
            )
        };
        let Some(version) = from.pop() else {
            return page.status.announce(empty_message);
        };
        to.push(self.current.clone());
        if version.author != self.author() {
            self.tested = None;
        }
        let at = page.session().now().as_nanos();
        self.show(page, &Run { at, ..version.run });
        self.on_version_changed(page, version.author);
        page.status.announce(done_message);
    }
}
