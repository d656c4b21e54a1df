//! Voting on a tuning goal. The class chooses one setting at a time, knowing the earlier ones, and
//! the goal then tests them together.

use super::poll::Phase;
use super::{Lecture, Moment, Source, Subject};
use crate::LessonState;
use crate::intent::Intent;
use crate::keys::Press;

/// One of a tuning goal's settings.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Setting {
    pub label: String,
    /// The move for each value.
    pub commands: Vec<String>,
    /// The index of the value that the run has.
    pub current: usize,
    /// Its index among the goal's settings.
    pub position: usize,
    pub is_last: bool,
    pub attempt: Attempt,
}

/// The state of the attempt at the goal.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(crate) enum Attempt {
    Fresh,
    Begun,
    Solved,
}

impl Lecture {
    /// The setting with a vote under way, or the one that the class has just chosen, or the first.
    pub(super) fn setting_subject(&self, settings: &[Subject]) -> Option<Subject> {
        let latest = settings
            .iter()
            .filter_map(|subject| Some((self.record.find(subject)?, subject)))
            .max_by_key(|(index, _)| *index);
        let mut due = settings.first()?;
        if let Some((index, subject)) = latest {
            let poll = &self.record.polls[index];
            let setting = subject.setting()?;
            let is_in_force = poll.played == Some(setting.current)
                && setting.attempt
                    != if setting.is_last {
                        Attempt::Fresh
                    } else {
                        Attempt::Solved
                    };
            if poll.phase != Phase::Revealed {
                due = subject;
            } else if is_in_force {
                return Some(Subject {
                    moment: Moment::Answered,
                    ..subject.clone()
                });
            }
        }
        (due.setting()?.attempt != Attempt::Solved).then(|| due.clone())
    }

    /// Gives the settings before this one the class's values again, in a goal that has restarted.
    pub(super) fn restore_earlier_settings(&self, page: &mut LessonState, subject: &Subject) {
        let position = subject.setting().map_or(0, |setting| setting.position);
        let choice = |earlier: &Subject| {
            let played = self.record.polls[self.record.find(earlier)?].played?;
            let setting = earlier
                .setting()
                .filter(|setting| setting.current != played)?;
            Some(Intent::Inject(setting.commands.get(played)?.clone()).into())
        };
        let earlier = page.activity.questions().iter().take(position);
        let choices: Vec<_> = earlier.filter_map(choice).collect();
        page.inbox.extend(choices);
    }

    /// Goes on to the next setting, or starts again with the first. Returns whether it has.
    pub(super) fn press_at_chosen_setting(
        &mut self,
        page: &mut LessonState,
        setting: &Setting,
        press: Press,
    ) -> bool {
        let position = match press {
            Press::Onward | Press::Advance | Press::Vote if !setting.is_last => {
                setting.position + 1
            }
            Press::Vote if setting.attempt != Attempt::Solved => 0,
            _ => return false,
        };
        let Some(next) = page.activity.questions().get(position).cloned() else {
            return false;
        };
        self.begin(page, &next);
        true
    }
}

impl Subject {
    pub(super) fn setting(&self) -> Option<&Setting> {
        match &self.source {
            Source::Setting(setting) => Some(setting),
            _ => None,
        }
    }
}
