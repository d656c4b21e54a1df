//! A lesson's design briefs as an [`Activity`]. Each plays in the [studio](crate::studio)'s editor,
//! and any other goal of the lesson plays as usual.

mod active;
mod coach;
mod input;
mod replay;
mod scores;
mod testing;
mod work;

use std::rc::Rc;

use faultline_lesson::goals::Kind;

use crate::activity::Activity;
use crate::goal::{LessonGoals, release_stage, take_due_entry};
use crate::speaker::ActivityCue;
use crate::studio::library::Storage;
use crate::{LessonState, Message};
pub use active::{ActiveBrief, Panel};
pub use coach::Pointer;
pub use input::BriefMessage;
pub use scores::ScoreRow;

/// The activity that plays a lesson's design briefs, and passes its other goals to [`LessonGoals`].
pub struct LessonBriefs {
    goals: LessonGoals,
    storage: Rc<dyn Storage>,
    active: Option<ActiveBrief>,
}

impl LessonBriefs {
    /// Takes over the briefs among a lesson's goals.
    pub fn new(goals: LessonGoals, storage: Rc<dyn Storage>) -> Self {
        Self {
            goals,
            storage,
            active: None,
        }
    }

    /// The brief that has the stage.
    pub fn active(&self) -> Option<&ActiveBrief> {
        self.active.as_ref()
    }

    /// The activity that plays the lesson's other goals.
    pub fn goals(&self) -> &LessonGoals {
        &self.goals
    }
}

impl Activity for LessonBriefs {
    fn handle(&mut self, page: &mut LessonState, message: Message) -> Option<Message> {
        match &mut self.active {
            Some(active) => active.handle(page, message),
            None => self.goals.handle(page, message),
        }
    }

    fn sync(&mut self, page: &mut LessonState) {
        if page.activity.has_stage() && page.activity.has_entry() {
            release_stage(page);
        }
        let ended = self.active.take_if(|_| !page.activity.has_stage());
        let goal = self.goals.find(page.session().step_id());
        let goal = goal.filter(|goal| goal.kind() == Kind::Design).cloned();
        let due_goal = goal.and_then(|goal| Some((goal, take_due_entry(page)?)));
        if self.active.is_none() {
            self.goals.sync(page);
        }
        if let Some((goal, entry)) = due_goal {
            let records = Rc::clone(self.goals.records());
            let storage = Rc::clone(&self.storage);
            let started = ActiveBrief::begin(page, &goal, &entry, records, storage);
            self.active = page.status.report(started);
        }
        if let Some(active) = &mut self.active {
            if let Some(ended) = ended {
                active.studio.take_board_of(ended.studio);
            }
            active.sync(page);
        }
    }

    fn allows_commentary(&self) -> bool {
        self.goals.allows_commentary()
    }

    fn cue(&self, page: &LessonState) -> Option<ActivityCue> {
        let Some(active) = self.active() else {
            return self.goals.cue(page);
        };
        Some(ActivityCue {
            button: active.remote_button(page),
            status: format!(
                "{} Hints: {}",
                active.status(),
                active.goal().hints.join(" ")
            ),
            answer: None,
            can_vote: false,
        })
    }
}
