//! One goal on the page: it drives a [`Play`] with the player, and keeps what came of it.

use std::rc::Rc;

use faultline_course::goal::{Board, Goal, Input, Kind, Mark, Play, Subject};
use faultline_course::{Run, Session};
use faultline_sim::Time;
use faultline_storage::results::GoalResult;
use faultline_storage::shown::Shown;
use faultline_view::display::Rect;
use gloo_timers::callback::Timeout;
use yew::prelude::*;

use super::{Entry, GoalMsg, rings};
use crate::app::storage::Local;
use crate::app::{dom, results, storage};
use crate::lesson_page::stage_view::Choice;
use crate::lesson_page::{LessonPage, Msg};
use crate::workspace::door::Door;
use crate::workspace::intent::Selected;
use crate::workspace::player::Player;
use crate::workspace::{clock, puzzles, share};

/// How long *Show me* points at a move before making it, and rests before time runs on.
const SHOW_MOVE_MS: u32 = 1_800;
const SHOW_REST_MS: u32 = 800;
/// It leaves the feedback on a decision up for long enough to be read.
const SHOW_FEEDBACK_MS: u32 = 4_000;

/// The black button rests as a verdict appears, or a late *Skip ahead* would dismiss it unread.
const VERDICT_MS: u32 = 600;

/// The page that a turn acts on.
pub struct Desk<'a> {
    pub page: &'a mut LessonPage,
    pub ctx: &'a Context<LessonPage>,
    pub player: &'a Player,
}

impl Desk<'_> {
    /// Gives the stage back to the lesson.
    pub fn release(&mut self) {
        self.page.goals.is_active = false;
        self.page.selected = Selected::default();
        self.page.stage_view.begin_step();
        self.page.door = Door::kept().filter(|_| self.page.always);
        self.player.set_guide(None);
        self.player.set_speed(self.page.lesson.0.speed);
        self.player.change(|session| session.confine(None));
    }
}

/// Whose attempt is on the stage.
#[derive(Clone, Copy, PartialEq)]
pub enum Author {
    Learner,
    /// It came in a link, and has not been touched.
    Link,
    /// *Show me* has had a hand in it, or may have had before the page was reloaded.
    Solution,
}

pub struct Turn {
    pub goal: Rc<Goal>,
    pub play: Play,
    pub board: Board,
    pub author: Author,
    /// The run to go back to after a puzzle.
    pub before: Option<Run>,
    /// The run that it began with, until the judge has accepted that.
    unjudged: Option<Run>,
    /// The address of the learner's solution from an earlier attempt.
    pub saved_solution: Option<String>,
    pub hints_seen: usize,
    pub shows_hint: bool,
    /// The learner has done nothing yet.
    pub is_fresh: bool,
    /// No goal of this kind has been solved on this device, so the controls are explained.
    pub is_coached: bool,
    pub menu: Option<(Subject, Rect)>,
    /// During a vote, the hands for each of the board's offers.
    pub hands: Vec<u32>,
    /// An input that came while the run was being recorded.
    pub queued: Option<Input>,
    /// Whether the link was copied, once that has been tried.
    pub copied: Option<bool>,
    pub timer: Option<Timeout>,
    announced: String,
}

fn coaching_key(kind: Kind) -> String {
    format!(
        "faultline.coached.{}",
        kind.label().to_ascii_lowercase().replace(' ', "-")
    )
}

impl Turn {
    /// Takes over the stage, unless a link has brought a run that is no attempt at the goal.
    pub fn begin(desk: &mut Desk, goal: Rc<Goal>, entry: &Entry) -> Option<Self> {
        let (player, is_link) = (desk.player, matches!(entry, Entry::Link));
        let run = player.read(Session::run);
        let play = player.change(|session| {
            if !is_link {
                session.go_to(&goal.start).ok()?;
            } else if !goal.period().contains(&Time::from_nanos(run.at)) {
                return None;
            }
            Play::new(Rc::clone(&goal), session).ok()
        })?;
        player.pause();
        player.set_speed(goal.speed);
        let page = &mut *desk.page;
        page.leave_the_stage(player);
        page.walk.stop();
        page.walk.close_vote();
        (page.goals.is_active, page.door, page.cutting) = (true, None, false);
        page.stage_view.choose(Choice::Show(goal.view));
        if let Some(task) = &goal.task {
            page.said = format!("{} {task}", goal.title).into();
            page.focus_soon("main");
        }
        dom::window().scroll_to_with_x_and_y(0.0, 0.0);
        let saved_solution = results::solution(&page.lesson.0.slug, &goal.id);
        let may_be_shown = |session: &Session| {
            Shown::read(&Local, &page.lesson.0.slug, &goal.id).covers(session)
                && (saved_solution.is_none() || saved_solution != share::address(session).ok())
        };
        let author = match is_link {
            true if player.read(may_be_shown) => Author::Solution,
            true => Author::Link,
            false => Author::Learner,
        };
        Some(Self {
            play,
            board: Board::default(),
            author,
            before: matches!(entry, Entry::Puzzle(_)).then(|| run.clone()),
            unjudged: Some(run),
            saved_solution,
            hints_seen: 0,
            shows_hint: false,
            is_fresh: true,
            is_coached: !storage::read(&coaching_key(goal.kind()), |_| Some(true)),
            menu: None,
            hands: Vec::new(),
            queued: None,
            copied: None,
            timer: None,
            announced: String::new(),
            goal,
        })
    }

    pub fn is_busy(&self, player: &Player) -> bool {
        player.read(|session| self.play.is_busy(session))
    }

    /// Brings the judge, the player and the board up to date with each other.
    pub fn sync(&mut self, desk: &mut Desk) {
        let player = desk.player;
        let has_caught_up = !self.is_busy(player) || self.judge(desk);
        if self.author == Author::Learner {
            let mut shown = self.shown(desk.page);
            storage::report(player.read(|session| shown.note_own(session)));
        }
        if !has_caught_up {
            return;
        }
        if let Some(input) = self.queued.take() {
            return self.act(desk, input);
        }
        if let Some(destination) = self.play.take_destination() {
            player.play_until(destination);
        }
        let (now, beginning) = player.read(|session| (session.now(), session.beginning()));
        if now < beginning {
            player.seek(beginning);
        }
        let board = player.read(|session| self.play.board(session));
        let has_ended = board.verdict.is_some() && board.verdict != self.board.verdict;
        if board.feedback != self.board.feedback
            || board.question != self.board.question && !self.is_fresh
        {
            dom::show_soon("#verdict, .offers");
        }
        self.board = board;
        if has_ended {
            self.conclude(desk);
        }
        if self.play.is_following() && !player.playing() && self.timer.is_none() {
            let pause = match self.play.next_move() {
                _ if self.board.feedback.is_some() => SHOW_FEEDBACK_MS,
                Some(_) => SHOW_MOVE_MS,
                None => SHOW_REST_MS,
            };
            self.wake_after(desk, pause);
        }
        self.dress_stage(player);
        self.announce(desk);
    }

    /// Lets the judge work for a while; whether it has caught up.
    fn judge(&mut self, desk: &mut Desk) -> bool {
        let player = desk.player;
        if self.timer.is_none() && !player.read(Session::needs_recording) {
            match (
                player.change(|session| self.play.update(session)),
                self.unjudged.take(),
            ) {
                (Ok(()), _) => {}
                // A link from before the step was a goal may have any faults. It opens as it is.
                (Err(why), Some(run)) => {
                    desk.release();
                    let _ = player.change(|session| session.go_to(&run));
                    desk.page.refused =
                        Some(format!("This run does not count for the goal: {why}.").into());
                    return false;
                }
                (Err(why), None) => desk.page.refused = Some(not_possible(&why)),
            }
            if !self.is_busy(player) {
                return true;
            }
            // The browser gets a turn between the runs of a test.
            self.wake_after(desk, 0);
        }
        if self.goal.kind() == Kind::Tune {
            self.board = player.read(|session| self.play.board(session));
            self.board.verdict = None;
        }
        false
    }

    fn wake_after(&mut self, desk: &Desk, ms: u32) {
        let link = desk.ctx.link().clone();
        self.timer = Some(Timeout::new(ms, move || {
            link.send_message(Msg::Goal(GoalMsg::Wake))
        }));
    }

    fn conclude(&mut self, desk: &mut Desk) {
        self.play.stop_following();
        (self.shows_hint, self.copied) = (false, None);
        dom::show_soon("#verdict");
        if self.goal.kind() == Kind::Break {
            self.wake_after(desk, VERDICT_MS);
        }
        if !self.board.is_won() || self.author != Author::Learner {
            return;
        }
        self.is_coached = false;
        storage::write(&coaching_key(self.goal.kind()), "yes");
        if self.goal.puzzle.is_some() && !desk.page.walk.presenting {
            puzzles::keep_best(&desk.page.workspace(desk.ctx, desk.player));
        }
        if let Ok(link) = desk.player.read(share::address) {
            self.note(
                desk.page,
                GoalResult::Solved {
                    moves: self.board.moves,
                    link,
                },
            );
        }
    }

    /// What the device knows of this goal's solution having been shown.
    pub fn shown(&self, page: &LessonPage) -> Shown<'static> {
        Shown::read(&Local, &page.lesson.0.slug, &self.goal.id)
    }

    /// Saves a result. What a room achieves is not the presenter's own progress.
    pub fn note(&self, page: &LessonPage, result: GoalResult) {
        if page.goals.has(&self.goal.id) && !page.walk.presenting {
            results::note_goal(&page.lesson.0.slug, &self.goal.id, result);
        }
    }

    /// Hides what the goal does not need, and rings what can be clicked.
    fn dress_stage(&self, player: &Player) {
        let mut focus = player.read(|session| session.focus_during(&self.goal));
        focus.marks.retain(|_| self.is_fresh);
        player.set_focus(focus);
        let subjects =
            match self.play.is_following() {
                true => Vec::from_iter(player.read(|session| {
                    Some(self.play.next_offer(session, &self.board)?.subject.clone())
                })),
                false => self
                    .board
                    .offers
                    .iter()
                    .map(|offer| offer.subject.clone())
                    .collect(),
            };
        player.set_guide(Some(rings::around(subjects)));
    }

    /// How the goal stands, in words.
    pub fn status(&self) -> String {
        let board = &self.board;
        if let Some(verdict) = board.verdict.as_ref().or(board.feedback.as_ref()) {
            return format!("{} {}", verdict.heading, verdict.reason);
        }
        board.question.clone().unwrap_or_else(|| {
            let open = board
                .checklist
                .iter()
                .filter(|line| line.mark == Mark::Open);
            match open.map(|line| line.says.as_str()).collect::<Vec<_>>() {
                open if open.is_empty() => "Everything on the checklist holds so far.".to_owned(),
                open => format!("Still to do: {}.", open.join("; ")),
            }
        })
    }

    /// Tells a screen reader what has changed, once time rests.
    fn announce(&mut self, desk: &mut Desk) {
        let words = match self.goal.kind() {
            Kind::Break | Kind::Decide if desk.player.playing() => return,
            Kind::Break if self.board.verdict.is_none() => {
                let at = desk
                    .player
                    .read(|session| clock::milliseconds(session.now().as_nanos()));
                let Board { moves, offers, .. } = &self.board;
                format!(
                    "Time is paused at {at}. Moves made: {moves}. Moves possible: {}. {}",
                    offers.len(),
                    self.status()
                )
            }
            _ => self.status(),
        };
        if words != self.announced {
            desk.page.said = match self.announced.is_empty() {
                true => format!("{} {words}", desk.page.said).into(),
                false => words.clone().into(),
            };
            self.announced = words;
        }
    }
}

pub fn not_possible(why: &str) -> AttrValue {
    format!("That is not possible: {why}.").into()
}
