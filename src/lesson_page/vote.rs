//! A vote on the page: buttons that count hands, then bars with the answer.

use faultline_course::walkthrough::Vote;
use yew::prelude::*;

use crate::app::el::{El, el};
use crate::workspace::keys::Press;

/// The choices: buttons that count a hand or, with the index of the right one, bars.
pub fn view(vote: &Vote, right: Option<usize>, on_press: &Callback<Press>) -> El {
    let all: u32 = vote.choices.iter().map(|(_, hands)| hands).sum();
    let choice = |(index, (words, hands)): (usize, &(String, u32))| {
        let is_right = right == Some(index);
        let percent = (hands * 100 + all / 2) / all.max(1);
        let count = format!("{hands} vote{}", if *hands == 1 { "" } else { "s" });
        let (choice, count, percent) = match right {
            Some(_) => (el("div"), format!("{count}, {percent}%"), percent),
            None => {
                let hand = move |event: MouseEvent| {
                    Press::Hand(index, if event.shift_key() { -1 } else { 1 })
                };
                (
                    el("button")
                        .set("type", "button")
                        .on_click(on_press.reform(hand)),
                    count,
                    0,
                )
            }
        };
        let sign = match is_right {
            true => "\u{2713}".to_owned(),
            false if right.is_some() => String::new(),
            false => format!("key {}", index + 1),
        };
        choice
            .class_if("ballot", is_right, "right")
            .child(el("b").text(words.clone()))
            .child(
                el("span")
                    .class("hands")
                    .text(count)
                    .child(el("span").text(sign)),
            )
            .child(el("i").set("style", format!("width:{percent}%")))
    };
    el("section")
        .class("vote")
        .id("vote")
        .set("aria-label", "Audience vote")
        .children(vote.choices.iter().enumerate().map(choice))
}
