//! The moves that are on offer: as a menu on the stage, as buttons, and as a list.

use faultline_lesson::goals::{Kind, Offer, Subject};
use faultline_view::Topology;
use yew::prelude::*;

use super::screen::GoalView;
use crate::app::dom;
use crate::app::el::{El, button_of, el};
use crate::workspace::popover::{self, FIRST_ITEM};

fn button(class: &'static str, offer: &Offer, on_move: &Callback<String>) -> El {
    let command = offer.command.clone();
    button_of(class, offer.label.clone())
        .set("data-move", command.clone())
        .set_some(
            "title",
            (!offer.detail.is_empty()).then(|| offer.detail.clone()),
        )
        .flag("data-advances", offer.advances)
        .on_click(on_move.reform(move |_| command.clone()))
}

impl GoalView<'_> {
    pub fn menu(&self, cluster: &Topology) -> Option<El> {
        let (subject, anchor) = self.active.menu()?;
        let on_move = &self.on_move();
        let mut items: Vec<El> = self
            .active
            .offers_for(subject)
            .into_iter()
            .map(|offer| button("move", offer, on_move))
            .collect();
        if items.is_empty() {
            let why = match self.active.board().max_moves {
                _ if self.active.board().verdict.is_some() => "This attempt is over.",
                Some(max_moves) if self.active.board().moves >= max_moves => {
                    "You have no moves left. Undo takes one back."
                }
                _ => "There is nothing to do here at the moment.",
            };
            items.push(button_of("muted", why).state("aria-disabled", true));
        }
        // The style sheet places the menu beneath its subject, where it hides the least of the
        // cluster.
        let style = format!(
            "--x:{:.0}px;--y:{:.0}px;--items:{}",
            anchor.center().x,
            anchor.bottom(),
            items.len()
        );
        let item = |(index, item): (usize, El)| {
            item.set("role", "menuitem")
                .set_some("id", (index == 0).then_some(FIRST_ITEM))
        };
        Some(
            popover::menu(subject.title(cluster))
                .set("style", style)
                .children(items.into_iter().enumerate().map(item)),
        )
    }

    /// The choices of a decision, or the moves that have nothing on the stage to click.
    pub fn buttons(&self, on_move: &Callback<String>) -> Option<El> {
        let is_decision = self.active.goal().kind() == Kind::Decide;
        let offers = self
            .active
            .board()
            .offers
            .iter()
            .filter(|offer| is_decision || offer.subject == Subject::System);
        let offer_button = |(index, offer)| {
            button("offer", offer, on_move).set_some("id", (index == 0).then_some("first-offer"))
        };
        let buttons: Vec<El> = offers.enumerate().map(offer_button).collect();
        (!buttons.is_empty()).then(|| {
            el("div")
                .class("offers")
                .set("role", "group")
                .set(
                    "aria-label",
                    self.active
                        .board()
                        .question
                        .clone()
                        .unwrap_or_else(|| "Your moves".to_owned()),
                )
                .children(buttons)
        })
    }

    /// The moves on nodes and messages as a list of buttons, for a screen reader, a projector or a
    /// crowded stage.
    pub fn list(&self, cluster: &Topology, on_move: &Callback<String>) -> El {
        let mut subjects: Vec<&Subject> = Vec::new();
        for offer in &self.active.board().offers {
            if offer.subject != Subject::System && !subjects.contains(&&offer.subject) {
                subjects.push(&offer.subject);
            }
        }
        subjects.sort_by_key(|subject| match subject {
            Subject::Node(name) => (0, name.clone()),
            _ => (1, String::new()),
        });
        let row = |subject: &&Subject| {
            let title = subject.title(cluster);
            let offer_button = |offer: &Offer| {
                button("btn", offer, on_move).set("aria-label", format!("{}: {title}", offer.label))
            };
            let buttons = el("span").children(
                self.active
                    .offers_for(subject)
                    .into_iter()
                    .map(offer_button),
            );
            el("li").child(el("span").text(title)).child(buttons)
        };
        let reveal = Callback::from(|_| dom::show_soon("#all-moves[open]"));
        // Hide the list rather than omit it, so that it stays expanded from one pause to the next.
        el("details")
            .id("all-moves")
            .flag("hidden", subjects.is_empty())
            .child(
                el("summary")
                    .text("List the possible moves")
                    .on_click(reveal),
            )
            .child(el("ul").children(subjects.iter().map(row)))
    }
}
