//! Handing the page over to a goal, an incident, a test or the studio.
//!
//! The page reaches these only through [`Activity`], so the published site loads them on demand.

use std::any::Any;

use faultline_lesson::puzzle::Puzzle;

use crate::incident::briefing;
use crate::panel::Panel;
use crate::speaker::ActivityCue;
use crate::state::Placement;
use crate::vote::Subject;
use crate::{Control, Effect, LessonState, Message, Notice};

/// A mode of the page that sees every message first, and syncs with the page afterwards.
pub trait Activity: Any {
    /// Consumes a message that it handles, and returns any other.
    fn handle(&mut self, page: &mut LessonState, message: Message) -> Option<Message>;

    /// Starts, continues or ends the activity after a message has been handled.
    fn sync(&mut self, page: &mut LessonState);

    /// Prepares a page that opens with this activity as its
    /// [guest](crate::opening::Opening::guest), which controls the stage for the whole visit.
    fn take_over(&mut self, _page: &mut LessonState) {}

    /// How a page with this activity as its guest relates to the address bar. The default,
    /// `Placement::Guest`, means that no URL can hold the run, and that the guest records it
    /// itself.
    fn placement(&self) -> Placement {
        Placement::Guest
    }

    /// Whether a guest lets this panel stay open as the page opens.
    fn allows_panel(&self, _panel: Panel) -> bool {
        true
    }

    /// Whether a screen reader hears the run's events while the activity controls the stage.
    fn allows_commentary(&self) -> bool {
        false
    }

    /// Whether the stage's text description may be offered. It also describes parts that the
    /// activity hides.
    fn allows_description(&self) -> bool {
        true
    }

    /// The activity's part of the speaker view.
    fn cue(&self, _page: &LessonState) -> Option<ActivityCue> {
        None
    }
}

/// How the page arrived at a step, which decides how a goal on that step begins.
pub(crate) enum Entry {
    /// By ordinary navigation, so the goal begins from its start.
    Step,
    /// With the attempt in a link.
    Link,
    /// As a puzzle under *Faults*.
    Puzzle(Box<Puzzle>),
}

/// The state of the activity's code, which is downloaded on demand.
#[derive(Default)]
enum Download {
    #[default]
    NotRequested,
    Pending,
    Failed,
    Ready(Box<dyn Activity>),
}

/// Holds the page's activity, with its loading state and the facts that the page needs about it.
#[derive(Default)]
pub struct ActivitySlot {
    download: Download,
    /// How the page arrived at the current step; kept until the activity has handled that arrival.
    entry: Option<Entry>,
    has_stage: bool,
    awaits_choice: bool,
    questions: Vec<Subject>,
    is_briefing: bool,
}

impl ActivitySlot {
    /// The activity, if it has loaded and is of this type.
    pub fn get<A: Activity>(&self) -> Option<&A> {
        (self.loaded()? as &dyn Any).downcast_ref()
    }

    /// Whether the activity controls the stage.
    pub fn has_stage(&self) -> bool {
        self.has_stage
    }

    /// Whether an incident's first step is being shown without its console.
    pub fn is_briefing(&self) -> bool {
        self.is_briefing
    }

    /// Whether the stage's description would give an answer away.
    pub fn withholds_description(&self) -> bool {
        self.loaded()
            .is_some_and(|activity| !activity.allows_description())
    }

    pub(crate) fn loaded(&self) -> Option<&dyn Activity> {
        match &self.download {
            Download::Ready(activity) => Some(&**activity),
            _ => None,
        }
    }

    /// Whether a goal waits for an answer or a diagnosis.
    pub(crate) fn awaits_choice(&self) -> bool {
        self.awaits_choice
    }

    /// The questions that a class can vote on: the current decision, diagnosis or practice problem,
    /// or one for each setting of a tuning goal.
    pub(crate) fn questions(&self) -> &[Subject] {
        &self.questions
    }

    /// Records that the page has arrived at a new step. A download that has failed may then be
    /// retried.
    pub(crate) fn enter(&mut self, entry: Entry) {
        self.entry = Some(entry);
        if matches!(self.download, Download::Failed) {
            self.download = Download::NotRequested;
        }
    }

    pub(crate) fn has_entry(&self) -> bool {
        self.entry.is_some()
    }

    pub(crate) fn take_entry_if(&mut self, is_due: impl FnOnce(&Entry) -> bool) -> Option<Entry> {
        self.entry.take_if(|entry| is_due(entry))
    }

    pub(crate) fn set_has_stage(&mut self, has_stage: bool) {
        self.has_stage = has_stage;
    }

    pub(crate) fn set_questions(&mut self, awaits_choice: bool, questions: Vec<Subject>) {
        self.awaits_choice = awaits_choice;
        self.questions = questions;
    }
}

impl LessonState {
    /// Whether an incident's console is still loading. The ordinary page must not be shown
    /// meanwhile, since it would reveal the incident's cause.
    pub fn awaits_console(&self) -> bool {
        self.content.is_incident()
            && !self.activity.is_briefing
            && matches!(self.activity.download, Download::Pending)
    }

    /// Whether an incident's console did not load.
    pub fn lacks_console(&self) -> bool {
        self.content.is_incident() && matches!(self.activity.download, Download::Failed)
    }

    /// Drops the activity, and with it any work that it has begun, as the reader leaves the page.
    pub fn close(&mut self) {
        self.activity = ActivitySlot::default();
        self.vote = Default::default();
    }

    /// Whether the step is a goal that is about to begin.
    pub(crate) fn awaits_goal(&self) -> bool {
        self.activity.has_entry()
            && !matches!(self.activity.download, Download::Failed)
            && self.content.has_goal(self.session().step_id())
    }

    /// Handles a message: the activity may consume it first, and syncs with the page afterwards.
    /// Returns whether the page looks different.
    pub(crate) fn dispatch(&mut self, message: Message) -> bool {
        let message = match message {
            Message::ActivityLoaded(activity) => {
                self.install(activity);
                Message::Changed
            }
            // During an incident's briefing, the learner may ask for a panel or a node's details.
            // Load the console to answer that, since it has the runbook and the logs that the
            // briefing lacks.
            _ if self.activity.is_briefing && briefing::is_withheld(&message, false) => {
                self.load_activity();
                Message::Changed
            }
            message => message,
        };
        match std::mem::replace(&mut self.activity.download, Download::Pending) {
            Download::Ready(mut activity) => {
                let unhandled = activity.handle(self, message);
                let looks_different = unhandled.is_none_or(|message| self.handle(message));
                activity.sync(self);
                self.activity.download = Download::Ready(activity);
                looks_different || self.activity.has_stage
            }
            download => {
                self.activity.download = download;
                let looks_different = self.handle(message);
                self.load_activity_if_wanted();
                looks_different
            }
        }
    }

    fn install(&mut self, activity: Option<Box<dyn Activity>>) {
        if activity.is_none() && !self.content.is_incident() {
            self.emit(Effect::Notify(Notice::GoalsUnloaded));
        }
        self.activity.is_briefing = false;
        self.activity.download = activity.map_or(Download::Failed, Download::Ready);
    }

    /// Gives a guest the stage permanently.
    pub(crate) fn hand_over_to(&mut self, mut guest: Box<dyn Activity>) {
        guest.take_over(self);
        self.panels.close_if(|panel| !guest.allows_panel(panel));
        self.activity = ActivitySlot {
            download: Download::Ready(guest),
            has_stage: true,
            ..ActivitySlot::default()
        };
        self.stage_view.watch();
        self.emit(Effect::Focus(Control::Page));
    }

    /// Loads the code for goals once the reader starts the lesson, so that it is ready for the
    /// first goal.
    pub(crate) fn load_activity_if_wanted(&mut self) {
        let has_goals = !self.content.goal_ids().is_empty();
        let mut is_needed = has_goals && self.walkthrough.is_playing()
            || self.awaits_goal()
            || matches!(self.activity.entry, Some(Entry::Puzzle(_)));
        if self.content.is_incident() && matches!(self.activity.download, Download::NotRequested) {
            let session = self.session();
            is_needed |= session.step_index() > 0
                || session.now().as_nanos() > self.lesson().opening.at
                || !self.content.has_diagnosis_step();
            self.activity.is_briefing |= !is_needed;
        }
        if self.activity.is_briefing {
            briefing::show_cluster(self);
            briefing::hide_parts(self, &["cuts".to_owned()]);
        }
        if is_needed {
            self.load_activity();
        }
    }

    fn load_activity(&mut self) {
        if matches!(self.activity.download, Download::NotRequested) {
            self.activity.download = Download::Pending;
            self.emit(if self.content.is_incident() {
                Effect::LoadIncident
            } else if self.content.may_have_brief() {
                Effect::LoadBriefs
            } else {
                Effect::LoadGoals
            });
        }
    }
}
