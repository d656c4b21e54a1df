//! The panel beneath the on-call console: the task for the current act (phase) of an incident, and
//! the causes, actions or settings to choose from.

use faultline_lesson::goals::{Board, Kind, Offer};
use faultline_page::goal::ActiveGoal;
use faultline_session::exports::html::unbroken;
use yew::prelude::*;

use super::screen::ConsoleView;
use crate::app::el::{El, el};
use crate::lesson_page::goal::card::slot;
use crate::lesson_page::goal::dials;
use crate::lesson_page::goal::screen::GoalView;

/// The most cards in a row.
const MAX_CARDS_PER_ROW: usize = 5;

/// The cards in order, each with whether it has been ruled out.
fn cards_on(board: &Board) -> Vec<(&Offer, bool)> {
    let mut cards: Vec<_> = board.offers.iter().map(|offer| (offer, false)).collect();
    for (index, offer) in &board.ruled_out {
        cards.insert(*index, (offer, true));
    }
    cards
}

impl ConsoleView<'_> {
    pub fn task(&self, view: GoalView) -> El {
        let page = self.page;
        let act = view.active;
        let on_move = view.on_move();
        let choices = match act.goal().kind() {
            Kind::Tune => el("div").class("designs-row").children(
                act.board()
                    .dials
                    .iter()
                    .map(|dial| dials::view(dial, &on_move)),
            ),
            Kind::Break if act.board().verdict.is_some() => {
                let name = act.author().name();
                self.scores(self.shift.map(|shift| (name, shift.score())))
            }
            _ => self.cards(act, &on_move),
        };
        let feedback = page
            .answer_feedback(self.console.step())
            .filter(|_| act.is_untouched());
        let scrolls = page.fills_phone().then_some("0");
        let brief = el("div")
            .class("brief")
            .set_some("tabindex", scrolls)
            .child(slot(feedback))
            .child(view.step_text())
            .child(slot(self.outcome()))
            .child(slot(view.hint()));
        let choices = el("div")
            .id("goal-card")
            .set_some("tabindex", scrolls)
            .set_some("aria-busy", act.is_busy(page.state).then_some("true"))
            .child(choices);
        el("section")
            .class("duty")
            .id("task")
            .set("aria-label", "Your task")
            .child(brief)
            .child(choices)
            .child(view.actions())
    }

    fn outcome(&self) -> Option<El> {
        let outcome = self.console.action_outcome(self.page.state)?;
        // Screen readers announce only the events (`news`), because the metric changes constantly.
        let news = el("span")
            .set("role", "status")
            .flag("data-bad", outcome.is_bad)
            .text(unbroken(&outcome.news) + " ");
        Some(
            el("p")
                .id("outcome")
                .child(el("b").text(unbroken(&outcome.action) + ". "))
                .child(news)
                .child(el("span").text(outcome.change)),
        )
    }

    fn cards(&self, act: &ActiveGoal, on_move: &Callback<String>) -> El {
        let cards = cards_on(act.board());
        let board = act.board();
        let demonstrated = act.demonstrated_offer(self.page.state);
        let card = |&(offer, is_ruled_out): &(&Offer, bool)| {
            let command = offer.command.clone();
            let on_move = on_move.clone();
            // Ignore the second click of a double click, because the first may have put another
            // card under the pointer.
            let on_click = Callback::from(move |event: MouseEvent| {
                if event.detail() < 2 {
                    on_move.emit(command.clone());
                }
            });
            el("button")
                .class_if("option-card", demonstrated == Some(offer), "shown")
                .set("type", "button")
                .set_some(
                    "id",
                    (board.offers.first() == Some(offer)).then_some("first-offer"),
                )
                .set("data-move", offer.command.clone())
                .flag("disabled", is_ruled_out)
                .on_click(on_click)
                .child(el("b").text(unbroken(&offer.label)))
                .child(el("span").text(unbroken(&offer.detail)))
        };
        let rows = cards.len().div_ceil(MAX_CARDS_PER_ROW).max(1);
        el("div")
            .class("option-cards")
            .set("data-count", cards.len().to_string())
            .set("role", "group")
            .set(
                "aria-label",
                if act.goal().kind() == Kind::Break {
                    "Actions"
                } else {
                    "Possible causes"
                },
            )
            .set(
                "style",
                format!("--columns:{}", cards.len().div_ceil(rows).max(3)),
            )
            .children(cards.iter().map(card))
    }
}
