//! What the reader does to a lesson, by whichever part of the page.

use faultline_course::walkthrough::{Onward, Request, Screens, Walkthrough};
use faultline_course::{Address, Panes, RunError, SearchGoal, SearchResult, Session};
use faultline_sim::Time;
use faultline_view::{Selection, sentences};
use gloo_timers::callback::Timeout;
use yew::prelude::*;

use super::goal::Entry;
use super::live::LeadIn;
use super::paper::{self, Paper};
use super::{LessonPage, Msg, Over, top};
use crate::app::dom;
use crate::workspace::clock::{self, SPEEDS};
use crate::workspace::door::Door;
use crate::workspace::faults;
use crate::workspace::intent::{Intent, Selected};
use crate::workspace::keys::Press;
use crate::workspace::player::Player;
use crate::workspace::share::address;

/// Between two writings of the address; browsers refuse when it is written too often, and while
/// time runs each costs a frame.
const ADDRESS_AFTER_MS: u32 = 700;
const ADDRESS_EVERY_PLAYING_MS: u32 = 9_000;
/// Set while the address lags behind the run, so that tests can wait for it.
const ADDRESS_IS_STALE: &str = "data-address-stale";

impl LessonPage {
    /// Does what is said; whether the page looks different then.
    pub(super) fn handle(&mut self, ctx: &Context<Self>, player: &Player, msg: Msg) -> bool {
        match msg {
            // These are for a page without a player.
            Msg::Opened(_) | Msg::Retry => {}
            // These are for a goal.
            Msg::Goals(_) | Msg::Goal(_) => {}
            Msg::Tools(tools) => {
                self.tools = tools.or(self.tools);
                if tools.is_none() {
                    let words = "The code runner did not load. Check your connection.";
                    ctx.props().site.on_notice.emit(words.to_owned());
                }
            }
            Msg::Changed => {
                self.search_ended(player);
                // The lead-in is the same for everyone, so it leaves the address alone.
                let leads_in = self.lead_in != LeadIn::Over;
                self.lead_in(player);
                self.keep_running(player);
                if !leads_in || self.is_off_script(player) {
                    self.arrive(ctx, player);
                    self.follow(ctx, player);
                }
            }
            // On a busy device the step may have ended before its button was replaced, and the
            // press must not take the next one.
            Msg::Skip => {
                let is_playing = matches!(self.ask(player, Walkthrough::onward), Onward::Skip(_));
                return is_playing && self.handle(ctx, player, Msg::Press(Press::Onward));
            }
            Msg::Resized => {
                let has_room = self.stages.has_room();
                return std::mem::replace(&mut self.stage_view.has_room, has_room) != has_room;
            }
            Msg::Choose(choice) => {
                self.close_popover(player, true);
                self.stage_view.choose(choice);
            }
            Msg::Press(press) => self.press(ctx, player, press),
            Msg::Speed(index) => self.set_speed(player, index),
            Msg::Answer(option) => self.answer(ctx, player, option),
            Msg::Set(name, text) => {
                self.fault = self
                    .set(player, name.to_owned(), text)
                    .map(|why| (name, why));
            }
            Msg::Seed(seed) => {
                self.refused = refusal(player.change(|session| session.set_seed(seed)));
            }
            Msg::Door(door) => self.open(player, door),
            Msg::Always(always) => {
                self.always = always;
                Door::keep(self.door.filter(|_| always));
            }
            Msg::Intent(intent) => self.intend(ctx, player, intent),
            Msg::To(panes) => self.to = panes,
            Msg::Over(over) => self.show_over(player, over),
            Msg::Screen => self.present(ctx, Request::ScreenChanged),
            Msg::Speaker(window, press) => return self.hear_speaker(ctx, window, press),
            Msg::Print(Paper::Sheet) => ctx
                .link()
                .send_message(Msg::Pages(Some(self.worksheet(player)))),
            Msg::Print(Paper::Key) => self.fetch_key(ctx),
            Msg::Pages(None) => {
                self.refused = Some("The answer key did not load. Check your connection.".into())
            }
            Msg::Pages(pages) => {
                self.paper = pages;
                paper::print_soon();
            }
            Msg::Printing(true) => {
                self.paper = self.paper.take().or_else(|| Some(self.worksheet(player)))
            }
            Msg::Printing(false) => self.paper = None,
            Msg::LinkedTest(test) => self.show_linked_test(player, *test),
            Msg::Address => {
                self.address = None;
                // The reader may have followed a link whose `hashchange` has yet to arrive.
                let has_left = dom::fragment() != self.fragment;
                // A run too large for a link keeps the address it had; Share says why.
                if !has_left && let Ok(address) = player.read(address) {
                    dom::replace_fragment(&self.with_linked_test(player, address));
                    self.fragment = dom::fragment();
                }
                dom::flag(ADDRESS_IS_STALE, false);
                return false;
            }
        }
        true
    }

    /// Sets a parameter; why not, if it was refused.
    fn set(&mut self, player: &Player, name: String, value: String) -> Option<AttrValue> {
        self.walk.intervene();
        let to = self.to(player);
        match player.change(|session| session.set_in(to, &[(name, value)])) {
            Err(RunError::Command { at, text, .. }) => Some(
                format!("With that value, \u{201c}{text}\u{201d} at {at} could not happen. Remove it from the timeline first.").into(),
            ),
            other => refusal(other),
        }
    }

    /// Opens a door; what is open already closes.
    fn open(&mut self, player: &Player, door: Door) {
        if door == Door::Code && self.lesson.0.has_protocol {
            return match self.shows_protocol() {
                true => self.close_protocol(),
                false => self.open_protocol(player),
            };
        }
        let is_inspected = self.popover.is_some() && door == Door::Break;
        self.close_popover(player, false);
        self.door = (is_inspected || self.door != Some(door)).then_some(door);
        if self.door == Some(Door::Break) {
            self.stage_view.watch();
        }
        if self.door.is_some() {
            // On a low window, the header makes room for the panel.
            dom::scroll_soon(".lesson > .event");
        }
        if self.always {
            Door::keep(self.door.filter(|door| door.lasts()));
        }
    }

    fn set_speed(&mut self, player: &Player, index: usize) {
        if let Some((speed, name)) = SPEEDS.get(index) {
            player.set_speed(*speed);
            self.said = format!("Speed {name}").into();
        }
    }

    pub(super) fn press(&mut self, ctx: &Context<Self>, player: &Player, press: Press) {
        let end = player.read(Session::end);
        let speed = clock::nearest_speed(player.speed());
        match press {
            Press::Play => {
                self.close_popover(player, false);
                play(player);
                self.stage_view.is_live |= player.playing();
            }
            Press::SlowMotion => player.toggle_slow_motion(),
            Press::View => {
                self.close_popover(player, true);
                player.read(|session| self.stage_view.cycle(session));
            }
            Press::Toggle(node) => {
                if let Some(command) = player.read(|session| toggle(session, node)) {
                    self.inject(player, &command);
                }
            }
            Press::Forward => player.step(true),
            Press::Back => player.step(false),
            Press::Next => {
                self.sought = None;
                player.search(SearchGoal::Notable);
            }
            Press::Previous => {
                player.pause();
                let what = player.change(Session::back_to_notable);
                self.said = what.unwrap_or_else(|| "Start of the run".to_owned()).into();
            }
            Press::Extend => {
                if player.change(Session::extend) {
                    player.play_until(player.read(Session::end));
                }
            }
            Press::Start => player.seek(Time::ZERO),
            Press::End => player.seek(end),
            Press::Faster => self.set_speed(player, speed + 1),
            Press::Slower => self.set_speed(player, speed.saturating_sub(1)),
            Press::Onward => self.forward(ctx, player),
            Press::Advance => self.advance(ctx, player),
            Press::Backward => {
                let step = player.read(Session::step_index);
                let back = usize::from(!self.walk.is_playing());
                self.go_to_step(player, step.saturating_sub(back));
            }
            Press::Again => {
                self.walk.begin_again();
                self.goals.enter(Entry::Step);
                self.leave_the_stage(player);
                self.stage_view.begin_step();
                player.pause();
                self.refused = refusal(player.change(Session::begin_again));
                self.keep_progress(ctx, player);
            }
            // It might lead to the answer, and lose the hands.
            Press::Undo | Press::Redo if self.ask(player, Walkthrough::is_voting) => {}
            Press::Undo | Press::Redo => {
                let change = if press == Press::Undo {
                    Session::undo
                } else {
                    Session::redo
                };
                let step = player.read(Session::step_index);
                let words = match (player.change(change), press) {
                    (false, Press::Undo) => "Nothing to undo.",
                    (false, _) => "Nothing to redo.",
                    (true, Press::Undo) => "Undone.",
                    (true, _) => "Redone.",
                };
                self.walk.stop();
                if player.read(Session::step_index) != step {
                    self.goals.enter(Entry::Link);
                }
                self.said = words.into();
            }
            Press::Compare => {
                player.pause();
                let pane = self.selected.pane.min(player.read(Session::pane_count) - 1);
                self.refused = refusal(player.change(|session| session.fork(pane)));
                // The next thing that a reader wants is to change something in one of them.
                self.to = Panes::Only(1);
                self.said =
                    "Comparing two runs. Your changes apply to the copy, and the original stays \
                     as it is."
                        .into();
            }
            Press::Keep(pane) => {
                player.pause();
                self.refused = refusal(player.change(|session| session.keep(pane)));
                // The button that was pressed is gone.
                self.focus_soon("compare");
            }
            Press::Door(Door::Code) if self.lesson.0.code.is_none() => {}
            Press::Door(Door::Code) if self.is_written() => self.toggle_workspace(player),
            Press::Door(door) => self.open(player, door),
            Press::Words => self.open(player, Door::Words),
            Press::Share => self.show_over(player, Some(Over::Share)),
            Press::Help => self.show_over(player, Some(Over::Help)),
            Press::Theme => ctx.props().site.on_theme.emit(()),
            Press::Present => self.present(ctx, Request::Toggle),
            Press::Speaker => self.open_speaker(ctx),
            Press::NextLesson => {
                if let Some(next) = self.lesson.following() {
                    dom::go(&Address::lesson(&next.0.slug).to_string());
                }
            }
            Press::Vote => self.begin_vote(player),
            Press::Hand(choice, change) => self.count_hand(player, choice, change),
            Press::Hands(choice, hands) => self.set_hands(player, choice, hands),
            Press::Solve => {
                let is_offered =
                    self.walk.presenting && matches!(self.offer(player), Some((_, Press::Solve)));
                if is_offered {
                    let solution = player.read(|session| session.solution().to_owned());
                    self.saw_program(ctx, &solution);
                    self.intend(ctx, player, Intent::Code(solution));
                    player.read(|session| self.walk.demonstrate(session));
                    self.arrive(ctx, player);
                }
            }
            Press::Close if top::close_menu() => {}
            Press::Close
                if self.cutting
                    || self.popover.is_some()
                    || self.selected.what != Selection::None =>
            {
                self.close_popover(player, true);
                self.cutting = false;
                self.selected = Selected::default();
            }
            Press::Close if self.lead_in == LeadIn::Playing => {
                player.seek(Time::from_nanos(self.lesson.0.opening.at));
            }
            Press::Close if self.door.is_some() => self.door = None,
            Press::Close if self.ask(player, Walkthrough::is_voting) => self.walk.close_vote(),
            Press::Close => self.present(ctx, Request::Escape),
            Press::Break | Press::Restart | Press::Hold | Press::Copy | Press::Join => {
                faults::press(&self.workspace(ctx, player), press);
                self.close_popover(player, true);
            }
        }
        if matches!(
            press,
            Press::Forward | Press::Back | Press::Start | Press::End
        ) {
            self.say(player);
        }
    }

    fn present(&mut self, ctx: &Context<Self>, request: Request) {
        let screens = Screens {
            is_full_screen: dom::is_full_screen(),
            has_speaker: self.has_speaker(),
        };
        let is_presenting = screens.is_presenting_after(request, self.walk.presenting);
        if is_presenting && matches!(request, Request::Toggle) {
            dom::enter_full_screen();
        }
        self.show_to_room(ctx, is_presenting);
    }

    /// Shows the page to a room: in larger letters, without header and strip.
    pub(super) fn show_to_room(&mut self, ctx: &Context<Self>, begins: bool) {
        if self.walk.presenting == begins {
            return;
        }
        self.walk.presenting = begins;
        // That is for the speaker alone.
        self.door.take_if(|door| *door == Door::Why);
        ctx.props().site.on_project.emit(begins);
        self.focus_soon("main");
    }

    /// Does what the reader wants, whichever part of the workspace it was said to.
    fn intend(&mut self, ctx: &Context<Self>, player: &Player, intent: Intent) {
        match intent {
            Intent::Select(selected) => {
                self.close_popover(player, selected.what == Selection::None);
                // What is looked at closely stands still.
                if selected.what != Selection::None {
                    player.pause();
                }
                let is_inspected = matches!(self.door, Some(Door::Break | Door::Inside(_)));
                if matches!(selected.what, Selection::Mark(_)) && !is_inspected {
                    self.door = Some(Door::Break);
                }
                self.refused = None;
                self.selected = selected;
            }
            Intent::Offer(selected, anchor) => self.open_popover(player, selected, None, anchor),
            Intent::Prompt(command, anchor) => {
                self.open_popover(player, Selected::default(), Some(command), anchor);
            }
            Intent::Inject(text) => self.inject(player, &text),
            Intent::Set(name, value) => self.refused = self.set(player, name, value),
            Intent::Puzzle(puzzle) => {
                self.leave_the_stage(player);
                self.goals.enter(Entry::Puzzle(puzzle));
            }
            Intent::Step(step) => {
                self.over = None;
                self.go_to_step(player, step);
            }
            Intent::Start(run) => self.start(player, &run),
            Intent::Cut(cutting) => {
                player.pause();
                self.cutting = cutting;
                self.stage_view.watch();
                dom::reveal_soon("#drawer section:has(#divide)");
            }
            Intent::Seek(at) => {
                self.close_popover(player, false);
                player.seek(Time::from_nanos(at));
            }
            Intent::Place { at, text } => _ = self.place(player, at, &text),
            Intent::Edit { id, at, text } => {
                let (to, at) = (self.to_command(player, id), Time::from_nanos(at));
                let edited = player.change(|session| session.edit_in(to, id, at, &text));
                self.refused = refusal(edited);
            }
            Intent::Remove(id) => {
                let to = self.to_command(player, id);
                self.refused = refusal(player.change(|session| session.remove_in(to, id)));
            }
            Intent::Act(action) => {
                player.pause();
                let to = self.to(player);
                match player.change(|session| session.act_in(to, &action)) {
                    Ok(span) => {
                        self.refused = None;
                        self.stage_view.watch();
                        player.play_until(player.read(Session::now) + span);
                    }
                    Err(error) => self.refused = Some(error.to_string().into()),
                }
            }
            Intent::Code(code) => {
                player.pause();
                let waits_for_it =
                    |session: &Session| session.current_step().is_some_and(|step| step.by_code);
                match player.read(waits_for_it) {
                    true => {
                        self.close_text();
                        self.take(ctx, player, |session| session.run_step(&code));
                    }
                    false => {
                        let set = player.change(|session| session.set_code(&code));
                        self.refused = refusal(set);
                    }
                }
            }
            Intent::Tested(tested) => self.take_tests(ctx, player, *tested),
            Intent::StandIn => self.keep_linked_test(player),
            Intent::Counterexample(run, heading) => self.show_counterexample(player, &run, heading),
            Intent::Saw(code) => self.saw_program(ctx, &code),
            Intent::Onward => self.forward(ctx, player),
            Intent::CloseCode => self.close_protocol(),
            Intent::Show(Door::Break) if self.popover.is_some() => {
                self.open(player, Door::Break);
            }
            Intent::Show(Door::Code) => self.show_code(player),
            Intent::Show(door) => self.door = Some(door),
            Intent::Until(check) => {
                self.found = AttrValue::from("");
                let goal = SearchGoal::Check(check);
                self.sought = Some(goal.clone());
                player.search(goal);
            }
            Intent::Exploring(is_exploring) => {
                self.is_exploring = is_exploring;
                if !is_exploring {
                    // The panel comes back with what the search has found.
                    self.door = Some(Door::Break);
                }
            }
            Intent::Hold => player.pause(),
            Intent::Refuse(why) => self.refused = Some(why.into()),
            Intent::Say(words) => self.said = words.into(),
        }
    }

    /// To which panes the reader's doings go.
    pub(super) fn to(&self, player: &Player) -> Panes {
        match self.to {
            Panes::Only(pane) if pane < player.read(Session::pane_count) => self.to,
            _ => Panes::All,
        }
    }

    /// In which panes a command is to be changed: in its own one, where it has only one.
    fn to_command(&self, player: &Player, id: u64) -> Panes {
        match player.read(|session| session.panes_of(id)) {
            Some(Panes::Only(_)) => Panes::All,
            _ => self.to(player),
        }
    }

    /// When time has come to rest, says what there is to see; while it runs that would be noise.
    pub(super) fn say(&mut self, player: &Player) {
        let at = player.read(|session| clock::spoken(session.now().as_nanos()));
        let panes = 0..player.read(Session::pane_count);
        let seen = panes.filter_map(|pane| {
            let view = player.view(pane);
            Some(format!(" {}: {}", view.title, sentences::headline(&view)?))
        });
        self.said = format!("At {at}.{}", seen.collect::<String>()).into();
    }

    /// Says how a search has ended.
    fn search_ended(&mut self, player: &Player) {
        let Some(end) = player.hunted() else {
            return;
        };
        let at = player.read(|session| clock::spoken(session.now().as_nanos()));
        let words = match end {
            SearchResult::Going => return,
            SearchResult::Found(what) => match &self.sought {
                Some(SearchGoal::Check(check)) => format!("At {at}: {} is {what}", check.metric),
                _ => format!("At {at}: {what}"),
            },
            SearchResult::Ended(None) => {
                format!("Reached the end, at {at}, without finding anything more.")
            }
            SearchResult::Ended(Some(last)) => {
                format!(
                    "The condition was not met by the end, at {at}. The final value was {last}."
                )
            }
        };
        if self.sought.is_some() {
            self.found = words.clone().into();
        }
        self.said = words.into();
    }

    /// Sees to it that the address follows the run: now and then while time runs, and once it
    /// has stood for a while.
    fn follow(&mut self, ctx: &Context<Self>, player: &Player) {
        let playing = player.playing();
        let keeps_address = ctx.props().address.embeds() || ctx.props().guest.is_some();
        if keeps_address || playing && self.address.is_some() {
            return;
        }
        let after_ms = if playing {
            ADDRESS_EVERY_PLAYING_MS
        } else {
            ADDRESS_AFTER_MS
        };
        let link = ctx.link().clone();
        let write = move || link.send_message(Msg::Address);
        self.address = Some(Timeout::new(after_ms, write));
        dom::flag(ADDRESS_IS_STALE, true);
    }

    /// Moves the focus once the page shows what has the id.
    pub(super) fn focus_soon(&mut self, id: &'static str) {
        self.focus = Some(id);
    }
}

/// Has time run or stand; from its end it runs once more.
fn play(player: &Player) {
    if player.playing() || player.hunting() {
        return player.pause();
    }
    let (now, end) = player.read(|session| (session.now(), session.end()));
    if now >= end {
        player.seek(player.read(Session::beginning));
    }
    player.play_until(end);
}

/// The command that crashes a node, or restarts it if it is down.
fn toggle(session: &Session, node: usize) -> Option<String> {
    let lab = session.lab(session.followed_pane());
    let node = lab.inspect(lab.node_names().get(node)?)?;
    let [crash, restart, ..] = faults::to_node(&node);
    crash.command.or(restart.command).ok()
}

/// Why something was refused, if it was.
pub(super) fn refusal<T>(outcome: Result<T, RunError>) -> Option<AttrValue> {
    outcome.err().map(|error| error.to_string().into())
}
