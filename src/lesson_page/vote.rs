//! A vote on the page: hands are counted one by one or typed, then shown as bars with the answer.

use faultline_page::tally::Tally;
use faultline_view::plural::{noun_for, pluralise};
use web_sys::{HtmlElement, HtmlInputElement};
use yew::prelude::*;

use crate::app::el::{El, button_of, el};
use crate::workspace::keys::Press;

/// The choices: to be counted or, once the vote has closed, as bars.
pub fn view(tally: &Tally, on_press: &Callback<Press>) -> El {
    let choices = &tally.choices;
    let all: u32 = choices.iter().map(|(_, hands)| hands).sum();
    let choice = |(index, (words, hands)): (usize, &(String, u32))| match tally.is_open {
        true => counter(index, words, *hands, on_press),
        false => bar(words, *hands, all, tally.right == Some(index)),
    };
    el("section")
        .class("vote")
        .id("vote")
        .set("aria-label", "Audience vote")
        .children(choices.iter().enumerate().map(choice))
}

/// A button that counts one hand, above a field for the total.
fn counter(index: usize, words: &str, hands: u32, on_press: &Callback<Press>) -> El {
    let hand = move |event: MouseEvent| Press::Hand(index, if event.shift_key() { -1 } else { 1 });
    let typed = move |event: InputEvent| {
        let mut digits = event.target_unchecked_into::<HtmlInputElement>().value();
        digits.retain(|letter| letter.is_ascii_digit());
        Press::Hands(index, digits.parse().unwrap_or_default())
    };
    // Enter and Escape hand the keys back to the lesson, and do nothing else.
    let key = |event: KeyboardEvent| {
        if matches!(event.key().as_str(), "Enter" | "Escape") {
            event.prevent_default();
            let _ = event.target_unchecked_into::<HtmlElement>().blur();
        }
    };
    let field = el("input")
        .set_some("id", (index == 0).then_some("first-total"))
        .set("inputmode", "numeric")
        .set("maxlength", "4")
        .set("autocomplete", "off")
        .set("placeholder", "0")
        .set("aria-label", format!("Votes for {words}"))
        .value(if hands == 0 {
            String::new()
        } else {
            hands.to_string()
        })
        .on_input(on_press.reform(typed))
        .on_key_down(Callback::from(key));
    let unit = el("span").text(noun_for(hands, "vote"));
    let count = el("span").child(field).child(unit);
    let sign = (index < 9).then(|| el("kbd").text(format!("key {}", index + 1)));
    // Tab goes from total to total: on a button, the digits of the next one would count as hands.
    let button = button_of("", words.to_owned()).set("tabindex", "-1");
    el("div")
        .class("ballot")
        .child(button.on_click(on_press.reform(hand)))
        .child(el("span").class("hands").child(count).child_some(sign))
}

fn bar(words: &str, hands: u32, all: u32, is_right: bool) -> El {
    let percent = (hands * 100 + all / 2) / all.max(1);
    let count = el("span")
        .class("hands")
        .text(format!("{}, {percent}%", pluralise(hands, "vote")))
        .child(el("span").text(if is_right { "\u{2713}" } else { "" }));
    el("div")
        .class_if("ballot", is_right, "right")
        .child(el("b").text(words.to_owned()))
        .child(count)
        .child(el("i").set("style", format!("width:{percent}%")))
}
