//! A goal's heading and words, and how its parts make up the page.

use faultline_course::Session;
use faultline_course::goal::{Kind, Mark, Verdict};
use faultline_course::html::{self, unbroken};
use faultline_sim::Span;
use yew::prelude::*;

use super::Screen;
use super::card::{for_device, sign, slot};
use super::input::link_of;
use super::turn::{Author, Turn};
use crate::app::el::{El, el};
use crate::app::prose;
use crate::lesson_page::{LessonPage, Msg};
use crate::workspace::clock;
use crate::workspace::intent::Intent;
use crate::workspace::player::Player;

impl Turn {
    pub fn screen(&self, page: &LessonPage, ctx: &Context<LessonPage>, player: &Player) -> Screen {
        let on_move = ctx
            .link()
            .callback(|command| Msg::Intent(Intent::Inject(command)));
        let (view, index) = (player.view(0), player.read(Session::step_index));
        // On a phone, the checklist itself may be out of sight.
        let signs = self.board.checklist.iter().map(|line| sign(line.mark));
        let signs = el("span")
            .class("signs")
            .set("aria-hidden", "true")
            .children(signs);
        let heading = el("div")
            .class("event")
            .child(el("h2").id("event").text(unbroken(&self.goal.title)))
            .child(
                el("p")
                    .id("turn-state")
                    .child(el("span").text(self.caption(player)))
                    .child(signs),
            );
        let card = self
            .card(
                &view.cluster,
                player.playing(),
                ctx.props().site.theme,
                &on_move,
            )
            .set_some("aria-busy", self.is_busy(player).then_some("true"));
        let above = match self.hint() {
            None if !self.goal.is_challenge() => page
                .feedback(player, index)
                .map(|line| line.flag("data-read", !self.is_fresh)),
            hint => hint,
        };
        let (told, go) = (
            self.told(page, ctx, player),
            el("div").child(self.actions(page, ctx.link(), player)),
        );
        let sentence = page.frame(ctx, player, index, above, told, go);
        let ballots = slot(self.ballots(&ctx.link().callback(Msg::Press)));
        Screen {
            class: match self.goal.kind() {
                Kind::Tune => "lesson turn turn-tune",
                Kind::Decide => "lesson turn turn-decide",
                _ => "lesson turn",
            },
            top: None,
            strip: None,
            heading: heading.into(),
            card: card.flag("data-challenge", self.goal.is_challenge()).into(),
            sentence: html! { <>{ sentence }{ ballots }</> },
            menu: slot(self.menu(&view.cluster, &on_move)),
        }
    }

    /// What time is doing.
    pub fn caption(&self, player: &Player) -> String {
        let now = player.read(|session| {
            match session.end().since(session.beginning()) < Span::from_secs(1) {
                true => clock::milliseconds(session.now().as_nanos()),
                false => clock::seconds(session.now().as_nanos()),
            }
        });
        match self.goal.kind() {
            Kind::Tune => self
                .board
                .caption
                .clone()
                .unwrap_or_else(|| "Not tested yet".to_owned()),
            _ if player.playing() => "Time is running".to_owned(),
            _ if self.board.verdict.is_some() => format!("Ended at {now}"),
            _ => format!("Paused at {now}"),
        }
    }

    pub fn hint(&self) -> Option<El> {
        let hint = self
            .goal
            .hints
            .get(self.hints_seen.checked_sub(1)?)
            .filter(|_| self.shows_hint)?;
        let label = el("b").text(format!(
            "Hint {} of {}: ",
            self.hints_seen,
            self.goal.hints.len()
        ));
        Some(
            el("p")
                .class("feedback")
                .id("hint")
                .child(label)
                .child(el("span").text(unbroken(hint))),
        )
    }

    /// A solved goal starts afresh, but its solution may still have to be handed in.
    fn saved_solution_link(&self, page: &LessonPage) -> Option<El> {
        let is_wanted = self.is_fresh && !self.board.is_won() && !page.walk.presenting;
        let address = self.saved_solution.clone().filter(|_| is_wanted)?;
        let link = el("a").id("saved-solution").set("href", address);
        Some(link.text("\u{2713} Open your solution"))
    }

    /// The task, and what has come of the attempt.
    pub fn told(&self, page: &LessonPage, ctx: &Context<LessonPage>, player: &Player) -> El {
        let step = &page.lesson.0.steps[player.read(Session::step_index)];
        let say = el("p").class("say").id("say");
        let task = match &self.goal.task {
            Some(task) => say.text(for_device(unbroken(task))),
            None => say.child(prose::trusted_html(for_device(format!(
                "<bdi>{}</bdi>",
                html::sentence(step)
            )))),
        };
        let outcome = match self.board.verdict.as_ref().or(self.board.feedback.as_ref()) {
            Some(verdict) => Some(self.verdict(verdict)),
            None => self.play.is_following().then(|| {
                el("p")
                    .id("showing")
                    .set("aria-live", "polite")
                    .text(self.demonstration(player))
            }),
        };
        // The longer text may give the solution away.
        let has_why = self.board.is_won() && !self.goal.is_challenge() && !step.why.is_empty();
        let link = (self.board.is_won() && self.copied == Some(false)).then(|| {
            el("input")
                .class("field")
                .flag("readonly", true)
                .set("aria-label", "Link to your solution")
                .value(link_of(player))
        });
        el("div")
            .class("told")
            .child(task.child_some(self.saved_solution_link(page)))
            .child_some(outcome.map(|words| words.child_some(has_why.then(|| page.why(ctx, step)))))
            .child_some(link)
            .child_some(page.refusal())
    }

    fn verdict(&self, verdict: &Verdict) -> El {
        let heading = match self.author {
            Author::Solution if self.board.is_won() => "That is one solution.",
            _ => &verdict.heading,
        };
        el("p")
            .id("verdict")
            .class(if verdict.is_won { "won" } else { "lost" })
            .child(
                sign(if verdict.is_won {
                    Mark::Met
                } else {
                    Mark::Missed
                })
                .set("aria-hidden", "true"),
            )
            .child(el("b").text(format!("{heading} ")))
            .child(el("span").text(unbroken(&verdict.reason) + " "))
    }

    /// What *Show me* is about to do.
    fn demonstration(&self, player: &Player) -> String {
        let Some(command) = self.play.next_move().filter(|_| !player.playing()) else {
            return "Showing a solution. Watch what happens.".to_owned();
        };
        let setting = self.board.dials.iter().find_map(|dial| {
            let stop = dial.stops.iter().find(|stop| stop.command == command)?;
            Some(format!("{}: {}", dial.label, stop.label))
        });
        let offer = player.read(|session| self.play.next_offer(session, &self.board));
        let offer = offer.map(|offer| match offer.subject.title(&player.view(0).cluster) {
            title if title.is_empty() || self.goal.kind() == Kind::Decide => offer.label.clone(),
            title => format!("{title}: {}", offer.label),
        });
        format!(
            "Showing a solution. The next move is \u{201c}{}\u{201d}.",
            setting.or(offer).as_deref().unwrap_or(command)
        )
    }
}
