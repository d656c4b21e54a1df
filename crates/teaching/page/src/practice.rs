//! A practice problem as an [`Activity`]: the learner predicts, watches the run, and reads why.

pub mod choosing;
mod words;

use std::rc::Rc;

use faultline_lesson::goals::Subject as Target;
use faultline_lesson::{Inline, Lesson, Step};
use faultline_saved_work::practice::Record;
use faultline_saved_work::{Full, Store};
use faultline_session::attempts::practice::{Problem, typed};
use faultline_sim::Time;
use faultline_systems::commands::ANSWER;
use faultline_view::Selection;

use crate::activity::Activity;
use crate::intent::Intent;
use crate::keys::Press;
use crate::panel::Panel;
use crate::speaker::ActivityCue;
use crate::state::{LeadIn, ViewChoice};
use crate::vote::{Moment, Source, Subject};
use crate::{Control, Effect, LessonState, Message, Region};
use choosing::Pool;
pub use words::Feedback;

/// The browser's side of a practice problem.
pub trait Host {
    /// The browser's storage.
    fn store(&self) -> &dyn Store;
    /// Tells the learner if something could not be saved.
    fn report(&self, saved: Result<(), Full>);
    /// Puts the problem's address on the clipboard.
    fn copy_link(&self);
    /// Keeps the answer for as long as the tab is open, so that Back leads to the feedback again.
    fn keep_answer(&self, value: &str);
    /// The answer that this tab has kept for the problem.
    fn kept_answer(&self) -> Option<String>;
    /// Replaces the problem.
    fn draw(&self, next: Next);
}

/// Which problem is to follow.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Next {
    /// Another of the same kind.
    Similar,
    /// One of any kind in the topic or the mix.
    Any,
}

/// The activity that poses one practice problem, and checks the learner's answer.
pub struct Practice {
    problem: Rc<Problem>,
    pool: Pool<'static>,
    /// Which of the pool's kinds are solved, as far as the learner has been told.
    solved: Vec<bool>,
    host: Rc<dyn Host>,
    answer: Option<Answer>,
    /// The run has played to its end, so the verdict can be shown.
    has_verdict: bool,
}

/// The learner's answer. Only the first one is accepted.
struct Answer {
    value: String,
    is_right: bool,
    credit: Credit,
}

/// The effect of an answer on the learner's progress.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
enum Credit {
    /// It was given during a class's vote.
    Voted,
    /// The presenter revealed the answer.
    Revealed,
    /// It was given before the page was left or reloaded.
    Restored,
    /// The learner had seen this problem recently, so the answer does not count.
    Repeat,
    /// It counts, but this kind of problem is not solved yet.
    StillUnsolved,
    /// It has solved the kind.
    SolvesKind,
    /// The kind was solved already.
    AlreadySolved,
}

/// The one-step lesson that frames a problem, for the speaker view and the record of votes.
pub fn lesson_of(problem: &Problem, topic: &str) -> Lesson {
    let step = Step {
        id: problem.id.kind.clone(),
        event: problem.title.clone(),
        say: vec![Inline::Text(problem.ask.clone())],
        ..Step::default()
    };
    Lesson {
        slug: "practice".to_owned(),
        title: format!("Practice: {topic}"),
        steps: vec![step],
        code: None,
        ..Lesson::standalone(problem.run(), problem.system())
    }
}

/// The message that gives an answer, as it was typed or as an option's value.
pub fn answer_with(text: &str) -> Message {
    Intent::Inject(format!("{ANSWER} {text}")).into()
}

impl Practice {
    /// The activity of a page that opens with the problem's [session](Problem::session).
    pub fn new(problem: Rc<Problem>, pool: Pool<'static>, host: Rc<dyn Host>) -> Self {
        Self {
            problem,
            solved: pool.solved(host.store()),
            pool,
            host,
            answer: None,
            has_verdict: false,
        }
    }

    /// The problem.
    pub fn problem(&self) -> &Problem {
        &self.problem
    }

    /// The kinds that are being practised.
    pub fn pool(&self) -> &Pool<'static> {
        &self.pool
    }

    /// For each of its kinds, whether it is solved.
    pub fn solved(&self) -> &[bool] {
        &self.solved
    }

    /// The value of the answer, once there is one.
    pub fn answered(&self) -> Option<&str> {
        self.answer.as_ref().map(|answer| answer.value.as_str())
    }

    /// Whether the answer is picked from the options. A class votes even on a number.
    pub fn shows_options(&self, page: &LessonState) -> bool {
        self.problem.unit.is_none() || page.is_presenting() || page.vote.is_shown
    }

    /// The label of the main (black) button; `None` while the learner's answer is due.
    pub fn main_button(&self, page: &LessonState) -> Option<&'static str> {
        page.vote.forward.or(match &self.answer {
            None => page.is_presenting().then_some("Show the answer"),
            Some(_) if self.has_verdict => Some("Try a new one"),
            Some(_) => Some("Skip ahead"),
        })
    }

    /// Whether a second button offers another problem of this kind, because the main one may lead
    /// to a different kind.
    pub fn offers_same_kind(&self, page: &LessonState) -> bool {
        self.has_verdict && self.next(page) == Next::Any
    }

    /// The problem to which the main button leads after the verdict.
    fn next(&self, page: &LessonState) -> Next {
        match &self.answer {
            Some(answer) if answer.is_right && !page.is_presenting() => Next::Any,
            _ => Next::Similar,
        }
    }

    fn submit(&mut self, page: &mut LessonState, text: &str) {
        let value = match &self.problem.unit {
            Some(unit) => {
                typed::read(text, unit, &self.problem.ask).map(|number| number.to_string())
            }
            None if self.problem.option_of(text).is_some() => Ok(text.to_owned()),
            None => return,
        };
        match value {
            Ok(value) => self.check_answer(page, value),
            Err(why) => {
                page.status.refuse(why.to_string());
                page.emit(Effect::Focus(Control::FirstOffer));
            }
        }
    }

    fn check_answer(&mut self, page: &mut LessonState, value: String) {
        let is_right = match self.problem.is_right(&value) {
            Ok(is_right) => is_right,
            Err(why) => return page.status.refuse(format!("That is not possible: {why}.")),
        };
        let credit = if page.vote.is_shown {
            self.note_seen();
            Credit::Voted
        } else {
            self.host.keep_answer(&value);
            self.record(is_right)
        };
        self.play(
            page,
            Answer {
                value,
                is_right,
                credit,
            },
        );
    }

    /// Saves the outcome at once, so that leaving before the verdict cannot erase a wrong answer.
    fn record(&self, is_right: bool) -> Credit {
        let (store, id) = (self.host.store(), &self.problem.id);
        let mut record = Record::read(store, &id.lesson, &id.kind);
        let is_repeat = record.has_seen(self.problem.fingerprint());
        let was_solved = record.is_solved();
        record.note(self.problem.fingerprint(), is_right);
        self.host.report(record.save(store, &id.lesson, &id.kind));
        if is_repeat {
            Credit::Repeat
        } else if was_solved {
            Credit::AlreadySolved
        } else if record.is_solved() {
            Credit::SolvesKind
        } else {
            Credit::StillUnsolved
        }
    }

    /// The answer given before a reload. It is ignored in presenter mode, which should show the
    /// question unanswered.
    fn earlier_answer(&self, page: &LessonState) -> Option<Answer> {
        let value = self.host.kept_answer().filter(|_| !page.is_presenting())?;
        Some(Answer {
            is_right: self.problem.is_right(&value).ok()?,
            credit: Credit::Restored,
            value,
        })
    }

    /// Marks the problem as seen without changing the streak, for an answer that is not the learner's.
    fn note_seen(&self) {
        let (store, id) = (self.host.store(), &self.problem.id);
        let mut record = Record::read(store, &id.lesson, &id.kind);
        record.see(self.problem.fingerprint());
        self.host.report(record.save(store, &id.lesson, &id.kind));
    }

    fn reveal(&mut self, page: &mut LessonState) {
        self.note_seen();
        let answer = Answer {
            value: self.problem.right_option().value.clone(),
            is_right: true,
            credit: Credit::Revealed,
        };
        self.play(page, answer);
    }

    fn play(&mut self, page: &mut LessonState, answer: Answer) {
        self.answer = Some(answer);
        self.set_stage(page);
        page.status.clear_refusal();
        if page.environment.reduces_motion {
            page.playback.seek(self.problem.ends_at());
        } else {
            page.playback.seek(self.problem.asked_at());
            page.playback.play_until(self.problem.ends_at());
            page.status.announce("Playing the run.");
            page.emit(Effect::Reveal(Region::Stage));
        }
        page.ignore_late_presses();
        page.emit(Effect::Focus(Control::MainButton));
    }

    /// Sets up the stage. Until there is an answer, the timeline ends at the question, and the
    /// parts that would reveal the answer are hidden.
    fn set_stage(&self, page: &mut LessonState) {
        let (problem, is_answered) = (&self.problem, self.answer.is_some());
        let end = if is_answered {
            problem.ends_at()
        } else {
            problem.asked_at()
        };
        page.playback
            .change(|session| session.confine(Some((Time::ZERO, end))));
        page.playback.set_focus(problem.focus(is_answered));
        page.stage_view
            .choose(ViewChoice::Show(problem.view(is_answered)));
        let nodes = problem
            .options
            .iter()
            .flat_map(|option| option.node.clone());
        let targets = nodes.filter(|_| !is_answered).map(Target::Node);
        page.playback.set_clickable(Some(targets.collect()));
    }

    fn go_onward(&mut self, page: &mut LessonState) {
        match &self.answer {
            None if page.is_presenting() => self.reveal(page),
            None => page.emit(Effect::Focus(Control::FirstOffer)),
            Some(_) if !self.has_verdict => page.playback.seek(self.problem.ends_at()),
            Some(_) => self.host.draw(self.next(page)),
        }
    }

    /// Returns whether the press was consumed. Presses that would change the run are consumed and
    /// ignored.
    fn press(&mut self, page: &mut LessonState, press: Press) -> bool {
        match press {
            Press::Onward | Press::Advance => self.go_onward(page),
            Press::Reveal | Press::Solve if self.answer.is_none() && page.is_presenting() => {
                self.reveal(page);
            }
            // An answer that is playing out must be seen before another problem replaces it.
            Press::Next | Press::Reveal if self.answer.is_some() && !self.has_verdict => {
                self.go_onward(page);
            }
            Press::Next if page.is_voting() => {
                page.tell_presenter("A vote is under way. Finish it, or press Esc, before N.");
            }
            Press::Next => self.host.draw(Next::Similar),
            Press::Share => self.host.copy_link(),
            Press::Forward
                if page
                    .session()
                    .next_time()
                    .is_none_or(|at| at > page.session().end()) => {}
            Press::Words if !self.allows_description() => {
                page.status.refuse(
                    "The question has every fact. The stage is described once you have answered.",
                );
            }
            Press::Panel(panel) => return !self.allows_panel(panel),
            _ => return !leaves_run_alone(press),
        }
        true
    }

    fn click(&mut self, page: &mut LessonState, selection: &Selection) {
        let Selection::Node(name) = selection else {
            return;
        };
        let mut options = self.problem.options.iter();
        if let Some(option) = options.find(|option| option.node.as_deref() == Some(&**name)) {
            self.check_answer(page, option.value.clone());
        }
    }

    fn subject(&self) -> Subject {
        let problem = &self.problem;
        let options = problem.options.iter();
        Subject {
            key: format!("practice/{}", problem.id),
            question: problem.ask.clone(),
            options: options.clone().map(|option| option.label.clone()).collect(),
            right: vec![problem.answer],
            source: Source::Decision {
                commands: options.map(|option| option.command()).collect(),
                chosen: self.answered().and_then(|value| problem.option_of(value)),
                is_steered: false,
            },
            moment: match &self.answer {
                None => Moment::Due,
                Some(_) if self.has_verdict => Moment::Answered,
                Some(_) => Moment::Playing,
            },
        }
    }
}

/// Whether a press only moves the cursor, or concerns the screen or a vote.
fn leaves_run_alone(press: Press) -> bool {
    use Press::{
        Back, Blank, Close, DiscardVotes, End, Faster, Forward, Hand, Hands, Help, JoinCode,
        LiveRoom, OwnQuestion, Play, Present, Resume, SaveVotes, SecondVote, SlowMotion, Slower,
        Speaker, Start, Theme, Vote, Words,
    };
    matches!(
        press,
        Back | End | Faster | Forward | Play | SlowMotion | Slower | Start
    ) || matches!(
        press,
        Blank | Close | Help | Present | Resume | Speaker | Theme | Words
    ) || matches!(
        press,
        Hand(..) | Hands(..) | JoinCode | LiveRoom | OwnQuestion | SecondVote | Vote
    ) || matches!(press, DiscardVotes | SaveVotes)
}

impl Activity for Practice {
    fn take_over(&mut self, page: &mut LessonState) {
        page.lead_in = LeadIn::Over;
        page.playback.set_speed(self.problem.speed());
        self.answer = self.earlier_answer(page);
        self.has_verdict = self.answer.is_some();
        self.set_stage(page);
        page.playback.seek(page.session().end());
        (page.status).announce(format!("{} {}", self.problem.title, self.problem.ask));
        page.emit(Effect::Reveal(Region::Top));
        // Queue the choice of view, because the page resets it just after a guest takes over.
        page.inbox.push_back(Message::ChooseView(ViewChoice::Show(
            self.problem.view(self.has_verdict),
        )));
    }

    fn allows_panel(&self, panel: Panel) -> bool {
        panel == Panel::Words && self.allows_description()
    }

    fn allows_description(&self) -> bool {
        self.answer.is_some()
    }

    fn handle(&mut self, page: &mut LessonState, message: Message) -> Option<Message> {
        let is_due = self.answer.is_none();
        match message {
            Message::Press(press) => return (!self.press(page, press)).then_some(message),
            Message::Intent(Intent::Inject(command)) if is_due => {
                let text = command.strip_prefix(ANSWER)?;
                self.submit(page, text.trim());
            }
            Message::Intent(Intent::OpenFaultMenu(selected, _)) if is_due => {
                self.click(page, &selected.what)
            }
            Message::Intent(Intent::Seek(_) | Intent::Say(_) | Intent::Refuse(_)) => {
                return Some(message);
            }
            Message::TogglePanel(panel) if self.allows_panel(panel) => return Some(message),
            Message::Intent(_) | Message::TogglePanel(_) | Message::ToggleTools => {}
            _ => return Some(message),
        }
        None
    }

    fn sync(&mut self, page: &mut LessonState) {
        let has_ended = page.session().now() >= self.problem.ends_at();
        if self.answer.is_some() && has_ended && !self.has_verdict {
            self.has_verdict = true;
            self.solved = self.pool.solved(self.host.store());
            if let Some(feedback) = self.feedback() {
                page.status.announce(feedback.to_string());
            }
            page.ignore_late_presses();
            page.emit(Effect::Reveal(Region::MainButton));
        }
        (page.activity).set_questions(self.answer.is_none(), vec![self.subject()]);
    }

    fn cue(&self, page: &LessonState) -> Option<ActivityCue> {
        let problem = &self.problem;
        Some(ActivityCue {
            button: self.main_button(page)?.to_owned(),
            answer: Some(problem.right_option().label.clone()),
            can_vote: self.answer.is_none(),
            status: format!("{} N draws a similar problem.", problem.working),
        })
    }
}
