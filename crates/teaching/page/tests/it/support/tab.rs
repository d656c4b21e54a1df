//! A browser tab without a DOM: it opens an address, performs the effects and supplies the frames.
//!
//! Downloads, recordings, timers and playback advance only in [`Tab::wait`] and [`Tab::rest`], so a
//! test decides what has happened by the time of its next key.

use std::collections::VecDeque;
use std::rc::Rc;

use faultline_compiler::as_shown;
use faultline_lesson::suite::Feedback;
use faultline_lesson::{Course, Lesson, Readings, plain};
use faultline_page::activity::Activity;
use faultline_page::brief::{ActiveBrief, LessonBriefs};
use faultline_page::copy::LessonCopy;
use faultline_page::goal::{ActiveGoal, GoalMessage, LessonGoals};
use faultline_page::incident::IncidentConsole;
use faultline_page::intent::{Intent, Selected};
use faultline_page::keys::{Key, Keyboard, Press};
use faultline_page::link::{self, LinkContents};
use faultline_page::narration::{MainButton, Narration, Preface, Text};
use faultline_page::opening::{Opening, first_run};
use faultline_page::playback::{HasPlayback as _, Tick};
use faultline_page::vote::Lecture;
use faultline_page::{
    Control, Effect, Environment, LessonState, Message, Notice, Timer, clock, story,
};
use faultline_run::SavedRun;
use faultline_saved_work::bookmarks;
use faultline_saved_work::edits::{Edits, Original, STORY};
use faultline_session::sharing::Address;
use faultline_session::{Session, playground};
use faultline_view::Selection;
use faultline_view::display::Rect;

use super::{COURSE, Device, FILES, InstantRecorder, record, try_record};

const FRAME_MS: u32 = 100;
/// A limit on waiting, longer than anything in a lesson plays for.
const FRAMES_MAX: usize = 20_000;

pub struct Tab {
    pub state: LessonState,
    pub device: Rc<Device>,
    pub environment: Environment,
    /// The text in the address bar.
    pub address: String,
    /// Every effect since the page opened, or since a test cleared them.
    pub effects: Vec<Effect>,
    /// While this is set, goals and incidents fail to load.
    pub is_offline: bool,
    /// The effects that take a while.
    pending: VecDeque<Effect>,
    /// When each running timer is due.
    timers: Vec<(Timer, u32)>,
    now_ms: u32,
    keyboard: Keyboard,
    /// When the last key went down. Keys have a clock of their own, so that no frame need pass.
    key_ms: f64,
}

/// Loads an address as the page's loader does.
pub fn opening(text: &str, device: &Device) -> Opening {
    let address = Address::parse(text).unwrap();
    let Address::Lesson { slug, .. } = &address else {
        panic!("{text} is no lesson");
    };
    let systems = COURSE.systems();
    let system = |name: &str| *systems.iter().find(|system| system.name == name).unwrap();
    let mut lesson = match COURSE.lesson(slug) {
        Some(lesson) => as_shown(&FILES, lesson),
        None if slug == STORY => Lesson::default(),
        None => {
            let run = address.run().unwrap();
            let run = run.unwrap_or_else(|| playground::opening(system(slug)));
            Lesson::standalone(&run, system(&run.system))
        }
    };
    if let Some(edits) = Edits::in_address(&address).unwrap() {
        lesson = story::at_address(&copy_of(&edits).lesson, &address, text);
    }
    let LinkContents {
        story,
        run,
        comparison,
        is_older,
        mut expected,
    } = link::read(&address, &lesson).unwrap();
    let lesson = story.unwrap_or(lesson);
    let fragment = text.trim_start_matches('#').to_owned();
    let SavedRun { run, fingerprint } = run.unwrap_or_else(|| first_run(&lesson, &fragment).into());
    let system = system(&run.system);
    let only = Course::of(lesson.clone());
    let mut session = Session::open_among(&[system], &only, run).unwrap();
    while !session.settle(u64::MAX).reached {}
    expected.extend(link::expectation(&session, fingerprint, is_older));
    let mut following = COURSE.syllabus().skip_while(|lesson| lesson.slug != *slug);
    Opening {
        is_in_course: following.next().is_some(),
        next_lesson: following.next().map(|next| next.slug.as_str()),
        lesson: Rc::new(lesson),
        comparison,
        session,
        expected,
        address,
        fragment,
        has_read_still: false,
        is_presenting: false,
        shows_tools: device.shows_tools.get(),
        has_room_for_column: true,
        pinned_panel: device.pinned_panel.get(),
        requested_panel: None,
        saved_vote: device.vote.borrow().clone(),
        has_lecture: device.lecture.borrow().is_some()
            || faultline_page::vote::has_kept_votes(device),
        was_on_end_page: false,
        guest: None,
    }
}

/// The original that a lesson's edits are applied to.
pub fn original(slug: &str) -> Original {
    if slug == STORY {
        return Original::of_stories(COURSE.systems(), Vec::new()).unwrap();
    }
    let lesson = as_shown(&FILES, COURSE.lesson(slug).unwrap());
    let system = faultline_systems::find(&lesson.opening.system).unwrap();
    Original::new(lesson, system, Vec::new())
}

/// The copy that a link with these edits opens.
pub fn copy_of(edits: &Edits) -> LessonCopy {
    LessonCopy::new(&original(&edits.lesson), edits, &edits.to_link().unwrap())
}

/// Opening a page.
impl Tab {
    /// Opens an address on a new device, and waits until the page rests.
    pub fn open(address: &str) -> Self {
        Self::open_on(Rc::default(), address)
    }

    /// Like `open`, and then enters presenter mode.
    pub fn present(address: &str) -> Self {
        let mut tab = Self::open(address);
        tab.press("f");
        tab
    }

    /// Opens another address on the same device.
    pub fn visit(&self, address: &str) -> Self {
        Self::open_on(Rc::clone(&self.device), address)
    }

    /// Waits until the address is written, and opens that.
    pub fn reload(&mut self) -> Self {
        self.rest();
        self.visit(&self.address)
    }

    fn open_on(device: Rc<Device>, address: &str) -> Self {
        let mut tab = Self::start(opening(address, &device), device, false);
        tab.rest();
        tab
    }

    /// Opens an address, and lets no time pass.
    pub fn just_opened(address: &str) -> Self {
        let device = Rc::default();
        Self::start(opening(address, &device), device, false)
    }

    pub fn start(opening: Opening, device: Rc<Device>, reduces_motion: bool) -> Self {
        let environment = Environment {
            has_letter_keys: true,
            summarise: Some(faultline_experiments::summarise),
            find_question: Some(faultline_experiments::find_question),
            enter_scene: Some(story::enter_scene),
            reduces_motion,
            progress: Rc::new(device.progress.borrow().clone()),
            ..Environment::default()
        };
        let address = format!("#{}", opening.fragment);
        let (state, effects) = LessonState::open(opening, environment.clone());
        let mut tab = Self {
            state,
            device,
            environment,
            address,
            effects: Vec::new(),
            is_offline: false,
            pending: VecDeque::new(),
            timers: Vec::new(),
            now_ms: 0,
            keyboard: Keyboard::default(),
            key_ms: 0.0,
        };
        tab.perform(effects);
        tab
    }
}

/// The browser's side: effects, timers and frames.
impl Tab {
    pub fn send(&mut self, message: impl Into<Message>) -> &mut Self {
        self.environment.progress = Rc::new(self.device.progress.borrow().clone());
        let effects = self.state.update(message.into(), self.environment.clone());
        self.perform(effects);
        self
    }

    fn perform(&mut self, effects: Vec<Effect>) {
        let loads_voting = effects.contains(&Effect::LoadVoting);
        for effect in effects {
            self.effects.push(effect.clone());
            match effect {
                Effect::StartTimer(timer, after_ms) => {
                    self.timers.retain(|(other, _)| *other != timer);
                    self.timers.push((timer, self.now_ms + after_ms));
                }
                Effect::StopTimer(timer) => self.timers.retain(|(other, _)| *other != timer),
                Effect::WriteAddress(Some(address)) => self.address = address,
                Effect::SaveProgress(progress) => {
                    self.device
                        .add_progress(&self.state.lesson().slug, progress);
                }
                Effect::SaveBookmark(step) => {
                    let slug = &self.state.lesson().slug;
                    self.device
                        .bookmarks
                        .replace_with(|text| bookmarks::with_visit(text, slug, &step));
                }
                Effect::SaveShowsTools(shows) => self.device.shows_tools.set(shows),
                Effect::SavePinnedPanel(panel) => self.device.pinned_panel.set(panel),
                Effect::SaveVote(vote) => *self.device.vote.borrow_mut() = vote,
                Effect::Record
                | Effect::RecordEarlierRun
                | Effect::LoadGoals
                | Effect::LoadIncident
                | Effect::LoadBriefs
                | Effect::DecodeFeedback(_) => self.pending.push_back(effect),
                _ => {}
            }
        }
        // The voting code loads at once, as it would long before a presenter's first key, unless
        // the network is down.
        if loads_voting && self.is_offline {
            self.pending.push_back(Effect::LoadVoting);
        } else if loads_voting {
            self.complete(Effect::LoadVoting);
        }
    }

    fn complete(&mut self, effect: Effect) {
        match effect {
            Effect::Record => {
                if let Some(mut request) = self.session().wanted_recording() {
                    // Record the whole run at once: unlike the worker, this engine cannot resume a
                    // partial recording.
                    request.until = request.until.max(self.session().end().as_nanos());
                    let playback = self.state.playback_mut();
                    let recorded = record(&request);
                    playback.change(|session| session.play(recorded)).unwrap();
                    playback.take_changes();
                    self.send(Message::Changed);
                }
            }
            Effect::RecordEarlierRun => {
                if let Some(request) = self.state.earlier_recording() {
                    let recorded = try_record(&request).ok();
                    self.send(Message::EarlierRunRecorded(Box::new((request, recorded))));
                }
            }
            Effect::DecodeFeedback(code) => {
                let feedback = Feedback::from_link(&code).unwrap();
                self.send(Message::Graded(Box::new(feedback)));
            }
            Effect::LoadVoting if self.is_offline => _ = self.send(Message::VotingLoaded(None)),
            Effect::LoadVoting => {
                let saved = self.device.lecture.borrow().clone();
                let lecture = Lecture::new(self.device.clone(), saved.as_deref());
                self.send(Message::VotingLoaded(Some(Box::new(lecture))));
            }
            download => {
                let activity = (!self.is_offline).then(|| self.download(&download));
                self.send(Message::ActivityLoaded(activity));
            }
        }
    }

    fn download(&self, effect: &Effect) -> Box<dyn Activity> {
        let lesson = COURSE.lesson(&self.state.lesson().slug).unwrap();
        let goals = LessonGoals::new(lesson.goals.to_vec(), self.device.clone());
        if *effect == Effect::LoadGoals {
            return Box::new(goals);
        }
        if *effect == Effect::LoadBriefs {
            return Box::new(LessonBriefs::new(goals, self.device.clone()));
        }
        let incident = lesson.incident.as_deref().unwrap().clone();
        let recorder = Box::new(InstantRecorder::default());
        Box::new(IncidentConsole::new(
            &lesson.slug,
            incident,
            goals,
            recorder,
        ))
    }

    fn frame(&mut self) {
        self.now_ms += FRAME_MS;
        for effect in std::mem::take(&mut self.pending) {
            self.complete(effect);
        }
        if let Some(due) = self.timers.iter().position(|(_, at)| *at <= self.now_ms) {
            let (timer, _) = self.timers.remove(due);
            self.send(Message::Timer(timer));
        }
        if self.state.playback_mut().compute(|| 0.0) {
            self.send(Message::Changed);
        }
        if self.state.playback().is_busy() && !self.session().needs_recording() {
            let tick = Tick {
                now_ms: self.now_ms.into(),
                watched_pane: None,
                is_stepped: false,
            };
            self.state.playback_mut().advance(tick, || 0.0);
            self.send(Message::Changed);
        }
    }

    /// Lets `ms` milliseconds of real time pass.
    pub fn wait(&mut self, ms: u32) -> &mut Self {
        for _ in 0..ms.div_ceil(FRAME_MS) {
            self.frame();
        }
        self
    }

    /// Lets time pass until something holds.
    pub fn wait_until(&mut self, holds: impl Fn(&Self) -> bool) -> &mut Self {
        for _ in 0..FRAMES_MAX {
            if holds(self) {
                return self;
            }
            self.frame();
        }
        panic!(
            "gave up waiting at {}, under {:?}",
            self.time(),
            self.heading()
        );
    }

    /// Waits until nothing loads, plays or waits for a timer.
    pub fn rest(&mut self) -> &mut Self {
        self.wait_until(|tab| {
            let playback = tab.state.playback();
            let is_working = playback.is_busy() || playback.is_computing();
            tab.pending.is_empty() && tab.timers.is_empty() && !is_working
        })
    }
}

/// The reader's side: keys and clicks.
impl Tab {
    /// Presses keys, by the names that browsers give them, with spaces between.
    pub fn press(&mut self, names: &str) -> &mut Self {
        for name in names.split(' ') {
            self.key_down(name, 1_000.0, false);
        }
        self
    }

    /// A key such as `a`, `Space` or `Shift+F5` goes down, or repeats, `after_ms` after the last
    /// one.
    pub fn key_down(&mut self, name: &str, after_ms: f64, is_held: bool) -> &mut Self {
        self.key_ms += after_ms;
        let bare = name.trim_start_matches("Shift+");
        let key = Key {
            name: bare.replace("Space", " "),
            code: format!("Digit{bare}"),
            has_shift: bare != name,
            is_held,
            at_ms: self.key_ms,
        };
        let mode = self.state.key_mode(self.environment.has_letter_keys);
        match mode.meaning(&key) {
            Some(press) if self.keyboard.accepts(&key, press, mode) => self.send(press),
            _ => self,
        }
    }

    /// Clicks a node or a message on the stage. Only a message's name has a full stop.
    pub fn click(&mut self, name: &str) -> &mut Self {
        let what = if name.contains('.') {
            Selection::Message(name.to_owned().into())
        } else {
            Selection::Node(name.to_owned().into())
        };
        self.send(Intent::OpenFaultMenu(
            Selected { pane: 0, what },
            Rect::default(),
        ))
    }

    /// Chooses a command on the stage, or a goal's move.
    pub fn choose(&mut self, command: &str) -> &mut Self {
        self.send(Intent::Inject(command.to_owned()))
    }

    pub fn seek(&mut self, ms: u64) -> &mut Self {
        self.send(Intent::Seek(ms * 1_000_000))
            .wait_until(|tab| !tab.state.playback().is_busy())
    }

    /// Gets to the next step the quickest way: it skips a goal, gives the first answer, has a
    /// presenter run an exercise's solution, goes deeper, and skips whatever plays.
    pub fn go_on(&mut self) -> &mut Self {
        let step = self.step();
        let is_exercise = self.session().current_step().unwrap().by_code;
        if self.state.activity().has_stage() {
            self.send(GoalMessage::Skip);
        } else if self.state.offers_deeper() {
            self.press("Enter").send(Press::Deeper);
        } else if is_exercise {
            self.press("f d f");
        } else if matches!(self.narration().button, MainButton::Answers(_)) {
            self.send(Message::Answer(0));
        } else {
            self.press("Enter");
        }
        self.wait_until(|tab| !tab.session().needs_recording());
        self.send(Message::SkipAhead).rest();
        assert!(self.step() > step, "step {step} leads nowhere");
        self
    }

    /// Presses the black button until the goal has a verdict, and returns that.
    pub fn finish_goal(&mut self) -> String {
        for _ in 0..40 {
            if self.rest().goal().board().verdict.is_some() {
                return self.verdict();
            }
            self.send(Press::Onward);
        }
        panic!("the attempt does not end");
    }
}

/// Reading the page.
impl Tab {
    pub fn session(&self) -> &Session {
        self.state.session()
    }

    /// The current step's number, counted from 1 as the page shows it.
    pub fn step(&self) -> usize {
        self.session().step_index() + 1
    }

    pub fn time(&self) -> String {
        clock::seconds(self.session().now().as_nanos())
    }

    pub fn is_playing(&self) -> bool {
        self.state.playback().is_playing()
    }

    /// The cursor's time in nanoseconds and the run's fingerprint, which together identify its
    /// state.
    pub fn moment(&self) -> (u64, u64) {
        (
            self.session().now().as_nanos(),
            self.session().fingerprint(),
        )
    }

    pub fn metric(&self, pane: &str, name: &str) -> String {
        let session = self.session();
        let mut panes = 0..session.pane_count();
        let pane = panes.find(|index| session.pane_id(*index) == pane).unwrap();
        let found = Readings::of(session.lab(pane)).find(name);
        found.unwrap().to_string()
    }

    /// The commands on the timeline, without their times.
    pub fn commands(&self) -> String {
        let texts = self
            .session()
            .commands()
            .into_iter()
            .map(|command| command.text);
        texts.collect::<Vec<_>>().join("; ")
    }

    pub fn heading(&self) -> String {
        self.state.heading()
    }

    pub fn narration(&self) -> Narration<'_> {
        self.state.narration().unwrap()
    }

    pub fn text(&self) -> String {
        if let Some(words) = self.state.interim_text() {
            return plain(&words);
        }
        match self.narration().text {
            Text::Step(step) => plain(&step.say),
            Text::Question(question) => plain(&question),
            Text::OffScript(words) => words.to_owned(),
            Text::Experiment(_) => self.sentence(),
        }
    }

    /// The sentence on the whole run; empty if the stage shows none.
    pub fn sentence(&self) -> String {
        let sentence = self
            .state
            .report_on_run()
            .and_then(|report| report.sentence);
        sentence.map_or_else(String::new, |sentence| sentence.to_string())
    }

    /// The line above the text; empty if there is none.
    pub fn preface(&self) -> String {
        match self.narration().preface {
            Some(Preface::Answer(feedback)) => feedback.verdict + &plain(feedback.explanation),
            Some(Preface::Mismatch(words)) => words.to_owned(),
            Some(Preface::GradedTest(test)) => format!("{} {}", test.expected, test.found),
            None => String::new(),
        }
    }

    pub fn button(&self) -> String {
        if self.state.activity().has_stage() {
            self.goal().main_button(&self.state)
        } else {
            self.narration().button.label().to_owned()
        }
    }

    /// The votes for each option, as the speaker sees them; empty without a vote.
    pub fn votes(&self) -> Vec<u32> {
        let split = self.state.cue(true).vote.split;
        split.map(|split| split.votes).unwrap_or_default()
    }

    pub fn refusal(&self) -> &str {
        self.state.status().refusal().unwrap_or_default()
    }

    pub fn announcement(&self) -> &str {
        self.state.status().announcement()
    }

    /// The control that was given the focus last.
    pub fn focus(&self) -> Option<Control> {
        self.effects.iter().rev().find_map(|effect| match effect {
            Effect::Focus(control) => Some(*control),
            _ => None,
        })
    }

    pub fn notices(&self) -> Vec<Notice> {
        let notice = |effect: &Effect| match effect {
            Effect::Notify(notice) => Some(*notice),
            _ => None,
        };
        self.effects.iter().filter_map(notice).collect()
    }

    pub fn console(&self) -> &IncidentConsole {
        self.state.activity().get().expect("there is no console")
    }

    pub fn active_brief(&self) -> Option<&ActiveBrief> {
        self.state.activity().get::<LessonBriefs>()?.active()
    }

    pub fn goal(&self) -> &ActiveGoal {
        let goals = self.state.activity().get::<LessonGoals>();
        let active = goals.map_or_else(|| self.console().active(), LessonGoals::active);
        active.expect("no goal has the stage")
    }

    /// The goal's verdict, or its feedback on a decision; empty if it has neither.
    pub fn verdict(&self) -> String {
        let outcome = self.goal().outcome();
        let words = outcome.map(|(heading, verdict)| format!("{heading} {}", verdict.reason));
        words.unwrap_or_default()
    }
}

/// Fails unless a text has these words in it.
#[track_caller]
pub fn assert_says(text: impl AsRef<str>, words: &str) {
    let text = text.as_ref().replace('\u{a0}', " ");
    assert!(text.contains(words), "{text:?} does not say {words:?}");
}
