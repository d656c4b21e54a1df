//! What the learner's clicks and keys mean during a goal.

use faultline_course::Session;
use faultline_course::goal::{Input, Kind, Offer, Subject};
use faultline_storage::results::GoalResult;
use faultline_view::Selection;
use faultline_view::display::Rect;
use wasm_bindgen_futures::spawn_local;

use super::incident::Look;
use super::turn::{Author, Desk, Turn, not_possible};
use crate::app::{dom, storage};
use crate::lesson_page::{LessonPage, Msg};
use crate::workspace::door::Door;
use crate::workspace::intent::{Intent, Selected};
use crate::workspace::keys::Press;
use crate::workspace::player::Player;
use crate::workspace::popover::FIRST_ITEM;
use crate::workspace::share;

/// What only a goal's own controls send.
#[derive(Clone, Copy)]
pub enum GoalMsg {
    /// The next hint is wanted.
    Hint,
    /// A new attempt is wanted.
    Restart,
    /// The learner goes on without having solved it.
    Skip,
    /// The attempt's link is wanted.
    Copy,
    /// It is on the clipboard, or could not be put there.
    Copied(bool),
    /// The turn's timer has run out.
    Wake,
    /// Another part of an incident's console is wanted.
    Look(Look),
}

/// What the black button does now.
enum Onward {
    StopShowing,
    Leave,
    SkipAhead,
    Run(String),
    Retry,
    Choose,
    /// Makes the move that has won a vote.
    Elect(String),
}

impl Turn {
    pub fn handle(&mut self, desk: &mut Desk, msg: Msg) -> Option<Msg> {
        match msg {
            Msg::Goal(own) => self.handle_own(desk, own),
            Msg::Press(press) => return (!self.press(desk, press)).then_some(msg),
            Msg::Intent(Intent::Inject(command)) => self.act(desk, Input::Move(command)),
            Msg::Intent(Intent::Offer(selected, anchor)) => self.touch(desk, selected, anchor),
            Msg::Intent(Intent::Select(_) | Intent::Seek(_)) => {
                self.stop_showing();
                self.close_menu(desk);
                return Some(msg);
            }
            Msg::Door(door) if !is_for_reading(door) => {}
            _ => return Some(msg),
        }
        None
    }

    fn handle_own(&mut self, desk: &mut Desk, msg: GoalMsg) {
        match msg {
            GoalMsg::Look(_) => {}
            GoalMsg::Hint if self.goal.hints.is_empty() => {}
            GoalMsg::Hint => {
                self.hints_seen = self.hints_seen % self.goal.hints.len() + 1;
                self.shows_hint = true;
                desk.page.said = format!("Hint: {}", self.goal.hints[self.hints_seen - 1]).into();
                dom::show_soon("#hint");
            }
            GoalMsg::Restart => {
                self.act(desk, Input::Restart);
                desk.page.focus_soon("go");
            }
            GoalMsg::Skip => {
                if !self.goal.is_challenge() {
                    self.note(desk.page, GoalResult::Skipped);
                }
                self.leave(desk);
            }
            GoalMsg::Copy => {
                let (link, address) = (desk.ctx.link().clone(), link_of(desk.player));
                spawn_local(async move {
                    link.send_message(Msg::Goal(GoalMsg::Copied(
                        share::to_clipboard(&address).await,
                    )));
                });
            }
            GoalMsg::Copied(is_copied) => {
                self.copied = Some(is_copied);
                desk.page.said = if is_copied {
                    "Link copied."
                } else {
                    "Copy the link from its field."
                }
                .into();
            }
            GoalMsg::Wake => {
                self.timer = None;
                if self.play.is_following() && !self.is_busy(desk.player) && !desk.player.playing()
                {
                    let done = desk
                        .player
                        .change(|session| self.play.advance_script(session));
                    desk.page.refused = done.err().map(|why| not_possible(&why));
                }
            }
        }
    }

    /// Whether the goal has taken a key or a button.
    fn press(&mut self, desk: &mut Desk, press: Press) -> bool {
        let (player, kind) = (desk.player, self.goal.kind());
        match press {
            Press::Advance if desk.page.walk.presenting => self.advance(desk),
            Press::Onward | Press::Advance => self.go_on(desk),
            Press::Vote => self.begin_vote(desk),
            Press::Hand(choice, change) => {
                self.count(desk, choice, |hands| hands.saturating_add_signed(change));
                if desk.page.keys.get().letters {
                    desk.page.focus_soon("main");
                }
            }
            Press::Hands(choice, hands) => self.count(desk, choice, |_| hands.into()),
            Press::Close if !self.hands.is_empty() => self.hands.clear(),
            Press::Undo if player.read(|session| self.play.can_undo(session)) => {
                self.act(desk, Input::Undo)
            }
            Press::Solve => self.show_solution(desk),
            Press::Close if self.menu.is_some() => self.close_menu(desk),
            Press::Backward if self.goal.is_challenge() => self.leave(desk),
            Press::Play if player.playing() => {
                self.stop_showing();
                player.pause();
            }
            Press::Play
                if matches!(kind, Kind::Break | Kind::Decide) && self.board.verdict.is_none() =>
            {
                self.go_on(desk)
            }
            Press::Hold if desk.page.selected.what == Selection::None => {
                self.handle_own(desk, GoalMsg::Hint)
            }
            Press::Hold => self.shortcut(desk, &["hold", "deliver", "pause", "resume"]),
            Press::Break => self.shortcut(desk, &["crash", "drop"]),
            Press::Restart => self.shortcut(desk, &["restart"]),
            Press::Copy => self.shortcut(desk, &["duplicate"]),
            Press::Join => self.act(desk, Input::Move("heal".to_owned())),
            Press::Toggle(node) => {
                let name = player.read(|session| session.lab(0).node_names().get(node).cloned());
                desk.page.selected.what = name.map_or(Selection::None, Selection::Node);
                self.shortcut(desk, &["crash", "restart"]);
            }
            // Looking ahead would give the next decision away.
            Press::Play | Press::Forward | Press::Back | Press::Start | Press::End => {
                self.stop_showing();
                self.close_menu(desk);
                return kind == Kind::Decide;
            }
            Press::Door(door) => return !is_for_reading(door),
            Press::Undo
            | Press::Redo
            | Press::Compare
            | Press::Extend
            | Press::Next
            | Press::Previous
            | Press::View => {}
            _ => return false,
        }
        true
    }

    fn onward(&self, player: &Player) -> Onward {
        let is_test = self.goal.kind() == Kind::Tune;
        match &self.board.button {
            _ if self.play.is_following() => Onward::StopShowing,
            _ if self.board.is_won() => Onward::Leave,
            _ if player.playing() && !is_test && self.board.feedback.is_none() => Onward::SkipAhead,
            _ if is_test && self.queued == Some(Input::Onward) => {
                Onward::Run("Testing\u{2026}".to_owned())
            }
            Some(label) => Onward::Run(label.clone()),
            None if is_test && self.board.verdict.is_none() => {
                Onward::Run("Testing\u{2026}".to_owned())
            }
            None if is_test => Onward::Run("Replay the failure".to_owned()),
            None if self.board.verdict.is_some() => Onward::Retry,
            None => self.elected().map_or(Onward::Choose, Onward::Elect),
        }
    }

    pub fn onward_label(&self, page: &LessonPage, player: &Player) -> String {
        let label = match self.onward(player) {
            Onward::StopShowing => "Stop showing",
            Onward::Leave if page.is_playground() => "Back to the playground",
            Onward::Leave if self.goal.is_challenge() => "Back to the lesson",
            Onward::Leave => {
                &page.lesson.0.steps[player.read(Session::step_index)]
                    .action
                    .label
            }
            Onward::SkipAhead => "Skip ahead",
            Onward::Run(label) => return label,
            Onward::Retry => "Try again",
            Onward::Elect(_) => "Play the top answer",
            Onward::Choose if self.goal.kind() == Kind::Diagnose => "Choose a cause",
            Onward::Choose => "Next decision",
        };
        label.to_owned()
    }

    /// Whether the black button has nothing to do for the moment.
    pub fn is_onward_idle(&self, player: &Player) -> bool {
        self.is_verdict_new() || matches!(self.onward(player), Onward::Choose)
    }

    fn is_verdict_new(&self) -> bool {
        self.board.verdict.is_some() && self.timer.is_some()
    }

    fn go_on(&mut self, desk: &mut Desk) {
        let player = desk.player;
        match self.onward(player) {
            Onward::StopShowing => {
                self.stop_showing();
                player.pause();
            }
            Onward::Leave | Onward::Retry if self.is_verdict_new() => {}
            Onward::Leave => self.leave(desk),
            Onward::SkipAhead => player.seek(player.playing_until().unwrap_or_default()),
            Onward::Run(_) => self.act(desk, Input::Onward),
            Onward::Retry => self.act(desk, Input::Restart),
            Onward::Elect(command) => self.act(desk, Input::Move(command)),
            Onward::Choose => {
                desk.page.said = "Choose an answer first.".into();
                desk.page.focus_soon("first-offer");
            }
        }
    }

    /// A remote control cannot make moves. Where the black button would wait for one or go round in
    /// a circle, it shows the solution, and then hurries that along.
    fn advance(&mut self, desk: &mut Desk) {
        let player = desk.player;
        let is_lost = self.board.verdict.is_some() && !self.board.is_won();
        let is_stuck = is_lost || matches!(self.onward(player), Onward::Choose);
        if self.is_busy(player) || self.is_verdict_new() {
            return;
        }
        match self.play.is_following() {
            true if player.playing() => player.seek(player.playing_until().unwrap_or_default()),
            true => self.handle_own(desk, GoalMsg::Wake),
            false if !is_stuck => self.go_on(desk),
            false if self.goal.solution.is_empty() || self.author == Author::Solution => {
                self.leave(desk)
            }
            false => self.show_solution(desk),
        }
    }

    pub fn act(&mut self, desk: &mut Desk, input: Input) {
        let player = desk.player;
        self.hands.clear();
        self.stop_showing();
        self.close_menu(desk);
        // A setting replaces the run, so it need not wait for the judge.
        let is_setting = self.goal.kind() == Kind::Tune && matches!(input, Input::Move(_));
        if self.is_busy(player) && input != Input::Restart && !is_setting {
            // A move that waits is never displaced by the press that is meant to play it out.
            if self.queued.is_none() || input != Input::Onward {
                self.queued = Some(input);
            }
            return;
        }
        player.pause();
        let done = player.change(|session| self.play.act(session, &input));
        desk.page.refused = done.err().map(|why| not_possible(&why));
        (self.is_fresh, self.queued) = (false, None);
        if input == Input::Restart || self.author == Author::Link {
            self.author = Author::Learner;
        }
        if self.goal.kind() != Kind::Tune {
            // The button that had the focus may be gone.
            dom::focus_from("#goal-card", "#go");
        }
        if self.goal.kind() == Kind::Break || input == Input::Restart {
            dom::show_soon("#stages");
        }
    }

    fn show_solution(&mut self, desk: &mut Desk) {
        if self.goal.solution.is_empty() {
            return;
        }
        self.act(desk, Input::Restart);
        self.play.follow(&self.goal.solution);
        (self.author, self.shows_hint) = (Author::Solution, false);
        self.note(desk.page, GoalResult::Shown);
        storage::report(self.shown(desk.page).note_solution());
        desk.page.focus_soon("go");
    }

    fn stop_showing(&mut self) {
        self.play.stop_following();
        self.timer = None;
    }

    /// Goes on with the lesson, or back to where a challenge was taken up.
    fn leave(&mut self, desk: &mut Desk) {
        desk.player.pause();
        desk.release();
        let Desk { page, ctx, player } = desk;
        match self.before.take() {
            Some(run) => _ = player.change(|session| session.go_to(&run)),
            None if self.goal.is_challenge() => page.go_to_step(player, usize::MAX),
            None => page.take(ctx, player, Session::take_step),
        }
        page.focus_soon("main");
    }

    /// What can be done to something on the stage.
    pub fn offers_for(&self, subject: &Subject) -> Vec<&Offer> {
        self.board
            .offers
            .iter()
            .filter(|offer| offer.subject == *subject)
            .collect()
    }

    /// A node or a message was clicked.
    fn touch(&mut self, desk: &mut Desk, selected: Selected, anchor: Rect) {
        let subject = subject_of(&selected.what);
        match (self.goal.kind(), &self.offers_for(&subject)[..]) {
            (Kind::Decide, [choice]) => self.act(desk, Input::Move(choice.command.clone())),
            (Kind::Break, _) => {
                self.stop_showing();
                desk.player.pause();
                self.menu = Some((subject, anchor));
                (desk.page.selected, desk.page.refused) = (selected, None);
                desk.page.focus_soon(FIRST_ITEM);
            }
            _ => {}
        }
    }

    /// Makes the first move on what is selected that begins with one of these words.
    fn shortcut(&mut self, desk: &mut Desk, verbs: &[&str]) {
        let offers = self.offers_for(&subject_of(&desk.page.selected.what));
        let offer = verbs
            .iter()
            .find_map(|verb| offers.iter().find(|offer| offer.command.starts_with(verb)));
        match offer.map(|offer| offer.command.clone()) {
            Some(command) => self.act(desk, Input::Move(command)),
            None => {
                desk.page.refused = Some(not_possible("this goal does not offer that move now"))
            }
        }
    }

    fn close_menu(&mut self, desk: &mut Desk) {
        if self.menu.take().is_some() {
            dom::focus_from(
                "#popover",
                "#stages .pane:not([hidden]) .target[aria-pressed=true]",
            );
        }
        desk.page.selected = Selected::default();
    }
}

/// The other panels would change the run behind the goal's back.
fn is_for_reading(door: Door) -> bool {
    matches!(door, Door::Why | Door::Words)
}

fn subject_of(selection: &Selection) -> Subject {
    match selection {
        Selection::Node(name) => Subject::Node(name.to_string()),
        Selection::Message(id) => Subject::Message(id.to_string()),
        Selection::Mark(_) | Selection::None => Subject::System,
    }
}

/// The whole address of the attempt on the stage.
pub fn link_of(player: &Player) -> String {
    dom::base_address() + &player.read(share::address).unwrap_or_default()
}
