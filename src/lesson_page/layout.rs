//! The markup of a lesson or a playground: what stands above, on and beneath the stage.

use std::rc::Rc;

use faultline_course::html::unbroken;
use faultline_course::{Session, Step};
use faultline_sim::Time;
use faultline_view::arrangement::Shown;
use faultline_view::picture::legend;
use faultline_view::sentences;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::ink::Ink;
use super::live::LeadIn;
use super::playground::{self, Playground};
use super::tools::{self, Tools};
use super::{LessonPage, Msg, Over, top};
use crate::app::el::{El, el};
use crate::app::part::Part;
use crate::app::prose::Definitions;
use crate::workspace::door::{Door, Tab};
use crate::workspace::intent::Intent;
use crate::workspace::picture::Still;
use crate::workspace::player::Player;
use crate::workspace::{clock, marks, popover, strip};

impl LessonPage {
    pub(super) fn page(&self, ctx: &Context<Self>, player: &Player) -> Html {
        let link = ctx.link();
        self.stage_view.look_at(&player.view(0));
        // Tests skip the lead-in by going to this time, in milliseconds.
        let lead_in = (self.lead_in != LeadIn::Over)
            .then(|| (self.lesson.0.opening.at / 1_000_000).to_string());
        let main = el("main")
            .id("main")
            .set("tabindex", "-1")
            .set_some("data-lead-in", lead_in);
        let stage = self
            .stages
            .view(player, &self.stage_view, self.lesson.0.stacked)
            .child(self.waiting(player).unwrap_or_default());
        let shows_sweep = self.shows_sweep(player);
        let sweep = shows_sweep.then(|| self.sweep(ctx, player));
        let stage = stage
            .set_some("data-shown", shows_sweep.then_some("sweep"))
            .child(sweep.unwrap_or_default());
        let popover = self.popover.as_ref().and_then(|open| {
            let workspace = self.workspace(ctx, player);
            match &open.prompt {
                Some(command) => Some(popover::prompt(&workspace, command, open.anchor)),
                None => popover::view(&workspace, open.anchor),
            }
        });
        if ctx.props().address.embeds() {
            // In somebody else's page only the stage is seen; a screen reader hears what it is of.
            let title = el("h1").class("said").text(self.lesson.0.title.as_str());
            let strip = el("div")
                .class("strip")
                .child(self.player_strip(ctx, player, None));
            let main = main
                .class("embed")
                .child(title)
                .child(match self.is_story() {
                    true => self.event(ctx, player),
                    false => self.view_switch(ctx, player).into(),
                })
                .child(stage)
                .child_some(self.is_story().then(|| self.legend(ctx, player)))
                .child_some(self.is_story().then(|| self.sentence(ctx, player)));
            let steps = self.over.filter(|over| *over == Over::Steps);
            return main
                .child(strip)
                .child_some(popover)
                .child_some(steps.map(|over| self.over(ctx, player, over)))
                .into();
        }
        let lesson = self.lesson;
        let program = self.has_editor(player).then(|| self.program(ctx, player));
        let about = match lesson.0.has_protocol {
            true => player.read(|session| self.protocol_door(session)),
            false => {
                (lesson.0.code.is_some() && !self.is_written()).then_some("your own algorithm")
            }
        };
        let open = self.door.or(self.shows_protocol().then_some(Door::Code));
        let goal = self
            .goals
            .host()
            .and_then(|host| host.screen(self, ctx, player));
        let goal = goal.unwrap_or_default();
        let bare = self.goals.is_briefing.then(Default::default);
        let (marks, doors) = goal.strip.or(bare).unzip();
        let on_door = link.callback(Msg::Door);
        let strip = el("div")
            .class("strip")
            .child(self.player_strip(ctx, player, marks))
            .child(doors.unwrap_or_else(|| strip::doors(open, about, &on_door).into()));
        let ink = (self.walk.presenting && !self.cutting && !shows_sweep).then(|| {
            // What is drawn goes when what it was drawn on moves.
            let layout = [
                self.walk.is_playing(),
                self.door.is_some(),
                player.read(|session| self.walk.shown_vote(session).is_some()),
            ];
            let sheet = player.read(|session| {
                let (commands, shown) = (session.command_count(), self.stage_view.shown(session));
                (session.step_index(), commands, shown, layout)
            });
            html! { <Ink stage={self.stages.whole.clone()} {sheet} /> }
        });
        // The style sheet shows it while the editor shows an error.
        let stale = el("p")
            .class("stale")
            .text("The stage still shows your previous program.");
        let (class, above, beneath) = match self.is_playground() {
            _ if !goal.class.is_empty() => (goal.class, goal.heading, goal.sentence),
            true => (
                match self.shows_workspace(player) {
                    true => "lesson playground workspace",
                    false => "lesson playground",
                },
                self.toolbar(ctx, player),
                self.readout(ctx, player),
            ),
            false => (
                match self.shows_workspace(player) {
                    true => "lesson workspace",
                    false if self.goals.is_briefing => "lesson briefing",
                    false => "lesson",
                },
                self.event(ctx, player),
                self.sentence(ctx, player),
            ),
        };
        let main = main
            .class_if(class, self.walk.presenting, "room")
            .child_some(self.walk.presenting.then(|| {
                let title = self.lesson.0.title.as_str();
                el("h1").class("said").text(title)
            }))
            .child(above)
            .child(
                el("div")
                    .class("scene")
                    // The stage keeps its place, and so its canvases, when the editor comes.
                    .child(program.map(Html::from).unwrap_or_default())
                    .child(stage)
                    .child(stale)
                    .child(goal.card),
            )
            .child(self.legend(ctx, player))
            .child_some(self.compare_bar(ctx, player))
            .child_some(ink)
            .child(beneath)
            .child_some(player.read(|session| {
                let (vote, right) = self.walk.shown_vote(session)?;
                let (vote, on_press) = (vote.clone(), link.callback(Msg::Press));
                let content = Callback::from(move |tools: &'static Tools| {
                    (tools.vote)(&vote, right, &on_press).into()
                });
                Some(html! { <Part<Tools> {content} /> })
            }))
            .child(strip)
            .child(self.drawers(ctx, player))
            // Beneath a modal dialog they would be inert, so then they are in the dialog.
            .child(
                self.over
                    .map_or_else(|| self.definitions(), |_| Html::default()),
            )
            .child(popover.map_or(goal.menu, Html::from));
        let said = el("p")
            .class("said")
            .set("role", "status")
            .id("said")
            .text(self.said.clone());
        let top = match self.walk.presenting {
            true => self.room_keys(ctx, player),
            false => goal.top.unwrap_or_else(|| self.top(ctx, player)),
        };
        let over = self.over.map(|over| self.over(ctx, player, over));
        // Each has its own place, there or not, so that none is taken for another.
        let over = over.unwrap_or_default();
        let paper = self.paper.clone().unwrap_or_default();
        html! { <>{ self.way_back.clone() }{ top }{ main }{ said }{ over }{ paper }</> }
    }

    fn room_keys(&self, ctx: &Context<Self>, player: &Player) -> Html {
        let (is_voting, on_press) = (self.is_voting(player), ctx.link().callback(Msg::Press));
        let content = Callback::from(move |tools: &'static Tools| {
            (tools.room_keys)(is_voting, on_press.clone())
        });
        el("aside")
            .class("room-keys")
            .set("aria-label", "Presenter mode")
            .child(html! { <Part<Tools> {content} /> })
            .into()
    }

    fn definitions(&self) -> Html {
        html! { <Definitions lesson={self.lesson} /> }
    }

    /// What has happened on the stage.
    fn event(&self, ctx: &Context<Self>, player: &Player) -> Html {
        let lesson = self.lesson.0;
        let step = lesson.steps.get(player.read(Session::step_index));
        let event = step.map_or("", |step| &step.event);
        let has_bars = player.read(|session| self.walk.shows_bars(session));
        let is_task = self.goals.is_awaited(player) || step.is_some_and(|step| step.by_code);
        let is_tested = player.read(|session| self.test_summary(session).is_some());
        let event = match !self.is_narrated(player) && !self.goals.is_awaited(player) {
            true => "Your own experiment",
            // The step's heading sets a task, which begins after the vote.
            false if has_bars && is_task => "The result of the vote",
            false
                if is_tested
                    || self.has_replaced_example(player)
                    || self.lacks_solution(player) =>
            {
                "Your program in the lesson\u{2019}s run"
            }
            // The heading states an outcome, which is not on the stage yet.
            false if self.lead_in == LeadIn::Playing => match &*lesson.subtitle {
                "" => &lesson.title,
                question => question,
            },
            // The heading describes the moment that the stage has just left.
            false if self.walk.is_playing() => step.map_or(event, playing_heading),
            false => event,
        };
        let event = self
            .counterexample(player)
            .unwrap_or_else(|| unbroken(event).into());
        el("div")
            .class("event")
            .child(el("h2").id("event").text(event))
            .child_some((!self.goals.is_briefing).then(|| self.view_switch(ctx, player)))
            .into()
    }

    /// What the signs of the results mean. Its row stays while they are hidden, so that the stage
    /// keeps its size.
    fn legend(&self, ctx: &Context<Self>, player: &Player) -> Html {
        let Some(panel) = legend(&player.view(0)) else {
            return Html::default();
        };
        if player.read(|session| self.stage_view.shown(session)) == Shown::Mechanism {
            return el("div").class("legend").into();
        }
        let (label, panel) = (sentences::panel(&panel).join(" "), Rc::new(panel));
        html! { <Still {panel} theme={ctx.props().site.theme} class="legend" {label} /> }
    }

    pub(super) fn view_switch(&self, ctx: &Context<Self>, player: &Player) -> El {
        let on_choice = ctx.link().callback(Msg::Choose);
        player.read(|session| self.stage_view.switch(session, &on_choice))
    }

    /// Above the playground's stage.
    fn toolbar(&self, ctx: &Context<Self>, player: &Player) -> Html {
        let workspace = self.workspace(ctx, player);
        let content = Callback::from(move |parts: &'static Playground| (parts.toolbar)(&workspace));
        el("div")
            .class("event")
            .child(html! { <Part<Playground> {content} /> })
            .child(top::what_if(ctx, "btn narrow-only").id("narrow-what-if"))
            .child(self.view_switch(ctx, player))
            .into()
    }

    /// Beneath the playground's stage.
    fn readout(&self, ctx: &Context<Self>, player: &Player) -> Html {
        let workspace = self.workspace(ctx, player);
        // *Change it* has the same controls, with the same ids.
        let settings = (self.door != Some(Door::Change)).then(|| playground::Settings {
            fault: self.fault.clone(),
            on_set: ctx.link().callback(|(name, text)| Msg::Set(name, text)),
        });
        let content = Callback::from(move |parts: &'static Playground| {
            (parts.readout)(&workspace, settings.as_ref())
        });
        let refused = self.refusal().map(Html::from).unwrap_or_default();
        html! { <>{ refused }<Part<Playground> {content} /></> }
    }

    fn player_strip(&self, ctx: &Context<Self>, player: &Player, own_marks: Option<Html>) -> Html {
        let link = ctx.link();
        let (now, end) = player.read(|session| (session.now(), session.end()));
        let has_marks = !self.goals.is_active || ctx.props().guest.is_some();
        strip::player(&strip::Time {
            playing: player.playing() || player.hunting(),
            at_start: now == Time::ZERO,
            at_end: now >= end,
            beginning: player.read(Session::beginning).as_nanos(),
            end: end.as_nanos(),
            speed: clock::nearest_speed(player.speed()),
            slow_motion: player.slow_motion(),
            marks: own_marks.or_else(|| {
                (has_marks && player.read(marks::any))
                    .then(|| marks::content(&self.workspace(ctx, player)))
            }),
            time: &self.time,
            scrub: &self.scrub,
            on_press: link.callback(Msg::Press),
            on_seek: link.callback(|at| Msg::Intent(Intent::Seek(at))),
            on_typed: link.callback(|text: String| {
                Msg::Intent(match clock::read(&text) {
                    Ok(at) => Intent::Seek(at),
                    Err(why) => Intent::Refuse(why),
                })
            }),
            on_left: {
                let player = player.clone();
                Callback::from(move |()| player.repaint())
            },
            on_speed: link.callback(Msg::Speed),
        })
        .into()
    }

    /// What is open beneath the stage. *Break it* has a place of its own, in which a search outlives
    /// the closing of the panel.
    fn drawers(&self, ctx: &Context<Self>, player: &Player) -> Html {
        let drawer = |door: Option<Door>| {
            door.map(|door| self.drawer(ctx, player, door))
                .unwrap_or_default()
        };
        let has_break = self.is_exploring || self.door == Some(Door::Break);
        let other = self.door.filter(|door| *door != Door::Break);
        html! { <>{ drawer(has_break.then_some(Door::Break)) }{ drawer(other) }</> }
    }

    fn drawer(&self, ctx: &Context<Self>, player: &Player, door: Door) -> Html {
        let link = ctx.link();
        let is_open = self.door == Some(door);
        let tabs = matches!(door, Door::Inside(_)).then(|| {
            let tab = |(tab, name, id): (Tab, &'static str, &'static str)| {
                el("button")
                    .class("tab")
                    .id(id)
                    .set("type", "button")
                    .state("aria-pressed", door == Door::Inside(tab))
                    .on_click(link.callback(move |_| Msg::Door(Door::Inside(tab))))
                    .text(name)
            };
            el("div").class("tabs").children(Tab::ALL.map(tab))
        });
        let always = door.lasts().then(|| {
            let on_change = link.callback(|event: Event| {
                Msg::Always(event.target_unchecked_into::<HtmlInputElement>().checked())
            });
            let input = el("input")
                .set("type", "checkbox")
                .id("always")
                .checked(self.always)
                .on_change(on_change);
            let words = el("span").text("Always keep this panel open");
            el("label").class("always").child(input).child(words)
        });
        let close = el("button")
            .class("btn quiet close")
            .id("close-door")
            .set("type", "button")
            .on_click(link.callback(move |_| Msg::Door(door)))
            .text("Close");
        let props = tools::DoorProps {
            workspace: self.workspace(ctx, player),
            lesson: self.lesson,
            step: player.read(Session::step_index),
            door,
            is_open,
            to: self.to,
            fault: self.fault.clone(),
            found: self.found.clone(),
            on_set: link.callback(|(name, text)| Msg::Set(name, text)),
            on_seed: link.callback(Msg::Seed),
        };
        let content = Callback::from(move |tools: &'static Tools| (tools.door)(&props));
        let head = el("div")
            .class("drawer-head")
            .child_some(tabs)
            .child_some(always)
            .child(close);
        el("section")
            .set_some("class", is_open.then_some("drawer"))
            .set_some("id", is_open.then_some("drawer"))
            .flag("hidden", !is_open)
            .set("tabindex", "-1")
            .set("aria-label", "Open panel")
            .child(if is_open {
                head.into()
            } else {
                Html::default()
            })
            .child(html! { <Part<Tools> {content} /> })
            .into()
    }

    fn over(&self, ctx: &Context<Self>, player: &Player, over: Over) -> Html {
        let (id, title) = match over {
            Over::Recap => ("recap-dialog", self.ending()),
            Over::Steps => ("steps-dialog", "Go to a step"),
            Over::Share => ("share-dialog", "Share this run"),
            Over::Backup => ("progress-dialog", "Back up or restore"),
            Over::Help => ("help-dialog", "Help"),
            Over::WhatIf => ("what-if-dialog", "What if?"),
        };
        let (workspace, lesson) = (self.workspace(ctx, player), self.lesson);
        let (site, goals) = (ctx.props().site.clone(), self.goals.ids.clone());
        let diagnosis = self.goals.diagnosis.clone();
        let content = Callback::from(move |tools: &'static Tools| {
            (tools.over)(
                &site,
                &workspace,
                lesson,
                &goals,
                diagnosis.as_deref(),
                over,
            )
        });
        let on_close = ctx.link().callback(|()| Msg::Over(None));
        let content = match over {
            Over::WhatIf => self.what_if(ctx, player),
            _ => html! { <><Part<Tools> {content} />{ self.definitions() }</> },
        };
        html! { <crate::app::dialog::Dialog {id} {title} {content} {on_close} /> }
    }
}

/// What stands above the stage while a step's button or answer plays.
pub(super) fn playing_heading(step: &Step) -> &str {
    let action = &step.action;
    match step.options.is_empty() {
        _ if step.by_code => &step.event,
        true => &action.label,
        false if action.run.is_some() => "Playing a new run to find the answer\u{2026}",
        false if action.from.is_empty() => "Playing on to find the answer\u{2026}",
        false => "Replaying the run to find the answer\u{2026}",
    }
}
