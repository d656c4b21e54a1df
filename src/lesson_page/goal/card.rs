//! A goal's card beside the stage: the checklist, the controls and the rules.

use faultline_lesson::goals::{Kind, Line, Mark, moves_text};
use faultline_session::exports::html::unbroken;
use faultline_view::Topology;
use yew::prelude::*;

use super::dials;
use super::screen::GoalView;
use crate::app::dom;
use crate::app::el::{El, el};

/// An optional element, or an empty placeholder so that later siblings keep their state.
pub fn slot(part: Option<El>) -> Html {
    part.map(Html::from).unwrap_or_default()
}

/// The icon for the status of a checklist item.
pub fn sign(mark: Mark) -> El {
    let text = match mark {
        Mark::Met => "Done:",
        Mark::Holding => "True so far:",
        Mark::Missed => "Missed:",
        _ => "To do:",
    };
    el("i")
        .class("sign")
        .set("data-mark", mark.name())
        .set("role", "img")
        .set("aria-label", text)
}

/// Instructions as they apply to the reader's device.
pub fn for_device(text: String) -> String {
    if dom::matches("(pointer: coarse)") {
        text.replace("Click ", "Tap ")
            .replace(" click ", " tap ")
            .replace(" clicking ", " tapping ")
    } else {
        text
    }
}

/// A collapsible section of a phone's card, which leaves more room for the task or the verdict.
fn collapsible(id: &'static str, title: &'static str, content: El) -> El {
    let reveal = Callback::from(|_| dom::show_soon("#goal-card details[open]:focus-within"));
    el("details")
        .id(id)
        .class("folded")
        .child(el("summary").text(title).on_click(reveal))
        .child(content)
}

impl GoalView<'_> {
    pub fn card(&self, cluster: &Topology) -> El {
        let theme = self.page.site.theme;
        let on_move = &self.on_move();
        let board = self.active.board();
        let is_break = self.active.goal().kind() == Kind::Break;
        let has_controls = !self.page.fills_phone();
        let dials = board.dials.iter().filter_map(|dial| match &board.chart {
            Some(chart) if has_controls => Some(dials::charted(dial, chart, theme, on_move)),
            Some(chart) => Some(collapsible(
                "goal-chart",
                "Chart of your tests",
                dials::charted(dial, chart, theme, on_move),
            )),
            None => has_controls.then(|| dials::view(dial, on_move)),
        });
        let rules = self
            .active
            .goal()
            .rules
            .iter()
            .chain(board.caption.iter().filter(|_| is_break));
        let rules: Vec<El> = rules.map(|rule| el("li").text(unbroken(rule))).collect();
        let has_rules = !rules.is_empty() && (has_controls || !board.is_won());
        let rules = has_rules.then(|| {
            el("ul")
                .class("turn-rules")
                .set("aria-label", "The rules")
                .children(rules)
        });
        let coaching = self
            .active
            .coaching(self.page.state)
            .filter(|_| has_controls)
            .map(|text| el("p").id("coach").text(for_device(text)));
        // A goal that asks for decisions shows their outcomes beneath the headline instead.
        let is_decision = self.active.goal().kind() == Kind::Decide;
        let checklist = if !has_controls && board.is_won() && !is_decision {
            collapsible("solved-checklist", "Checklist complete", self.checklist())
        } else {
            let tally = (is_break && has_controls).then(|| self.tally("p"));
            self.checklist().child_some(tally)
        };
        let moves = (is_break && has_controls).then(|| self.list(cluster, on_move));
        el("section")
            .id("goal-card")
            .set("aria-label", "Your goal")
            .set("tabindex", "0")
            .child(checklist)
            .child(slot(has_controls.then(|| self.question_and_choices())))
            .child(el("div").class("dials").children(dials))
            .child(slot(coaching))
            .child(slot(rules))
            .child(slot(moves))
    }

    /// The choices and settings, which a phone keeps in view while the rest of the card scrolls.
    pub fn controls(&self) -> El {
        let board = self.active.board();
        let on_move = self.on_move();
        let dials = board.dials.iter().map(|dial| dials::view(dial, &on_move));
        el("div")
            .id("goal-controls")
            .child(self.question_and_choices())
            .child(el("div").class("dials").children(dials))
    }

    fn question_and_choices(&self) -> El {
        let question = self.active.board().question.as_ref();
        let question = question.map(|text| el("p").id("question").text(unbroken(text)));
        el("div")
            .class("asking")
            .child(slot(question))
            .child(slot(self.buttons(&self.on_move())))
    }

    pub fn checklist(&self) -> El {
        let lines = &self.active.board().checklist;
        let next = lines
            .iter()
            .position(|line| matches!(line.mark, Mark::Open | Mark::Missed));
        let line = |(index, line): (usize, &Line)| {
            el("li")
                .set_some(
                    "class",
                    (Some(index) == next && self.active.goal().kind() == Kind::Break)
                        .then_some("next"),
                )
                .child(sign(line.mark))
                .child(el("span").class("says").text(unbroken(&line.says)))
                .child(el("span").class("shows").text(unbroken(&line.shows)))
        };
        let count = |mark| lines.iter().filter(|line| line.mark == mark).count();
        let summary = match (count(Mark::Met), count(Mark::Holding)) {
            _ if self.active.goal().kind() == Kind::Decide => {
                self.active.board().caption.clone().unwrap_or_default()
            }
            (met, 0) => format!("{met} of {} done", lines.len()),
            (met, holding) => format!("{} of {} so far", met + holding, lines.len()),
        };
        let head = el("div")
            .class("checklist-head")
            .child(el("h3").text("Goal"))
            .child(el("span").text(summary));
        el("div").class("checklist").child(head).child(
            el("ul")
                .id("checklist")
                .children(lines.iter().enumerate().map(line)),
        )
    }

    /// The number of moves made, beside the limit and the par (a number of moves known to be
    /// enough).
    pub fn tally(&self, tag: &'static str) -> El {
        let moves = self.active.board().moves;
        let par = self.active.goal().par();
        let unit = match self.active.board().max_moves {
            Some(max_moves) => format!("of {} used", moves_text(max_moves)),
            None if moves == 1 => "move so far".to_owned(),
            None => "moves so far".to_owned(),
        };
        let par_note = (par > 0 && self.active.board().max_moves != Some(par)).then(|| {
            el("span")
                .class("shows")
                .text(format!("It can be done in {par}."))
        });
        el(tag)
            .id("tally")
            .child(el("b").text(moves.to_string()))
            .child(el("span").text(unit))
            .child_some(par_note)
    }
}
