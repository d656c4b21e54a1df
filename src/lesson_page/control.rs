//! The fields that the *Settings* tab and the studio share. Every change runs the simulation again,
//! so numbers have steppers rather than sliders.

use faultline_systems::Value;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use crate::app::el::{El, button_of, el};

/// The names and labels of a setting's choices.
pub type Options = &'static [(&'static str, &'static str)];

/// A text field, which is set when the reader leaves it or presses Enter.
pub fn typed(field: El, name: impl Into<AttrValue>, text: String, set: &Callback<String>) -> El {
    field
        .set("type", "text")
        .set("autocomplete", "off")
        .value_until_edited(name, text)
        .on_change(
            set.reform(|event: Event| event.target_unchecked_into::<HtmlInputElement>().value()),
        )
}

/// A text field between − and +, which lead to the `neighbours`, as the down and up arrows do.
pub fn stepper(
    field: El,
    label: &str,
    value: Value,
    neighbours: [Option<Value>; 2],
    set: &Callback<String>,
) -> El {
    let [lower, higher] = neighbours;
    let button = |sign: &'static str, verb: &str, next: Option<Value>| {
        button_of("", sign)
            .set("aria-label", format!("{verb}: {label}"))
            .state("aria-disabled", next.is_none())
            .on_click(ignoring_result(
                set.filter_reform(move |_| next.map(|next| next.to_string())),
            ))
    };
    let on_arrow = set.filter_reform(move |event: KeyboardEvent| {
        let next = match event.key().as_str() {
            "ArrowDown" => lower,
            "ArrowUp" => higher,
            _ => None,
        }?;
        event.prevent_default();
        Some(next.to_string())
    });
    // A time needs letters for its unit.
    let mode = match value {
        Value::Span(_) => "text",
        _ => "decimal",
    };
    let field = field
        .set("inputmode", mode)
        .on_key_down(ignoring_result(on_arrow));
    el("div")
        .class("stepper")
        .child(button("\u{2212}", "Decrease", lower))
        .child(field)
        .child(button("+", "Increase", higher))
}

fn ignoring_result<T: 'static>(callback: Callback<T, Option<()>>) -> Callback<T> {
    Callback::from(move |input| _ = callback.emit(input))
}

/// A list of choices.
pub fn list(field: El, value: Value, options: Options, set: &Callback<String>) -> El {
    let chosen = options
        .iter()
        .position(|(name, _)| value == Value::Choice(name));
    let on_pick = set.reform(move |index: usize| options[index].0.to_owned());
    let options = options
        .iter()
        .map(|&(name, label)| el("option").set("value", name).text(label));
    select(field, options, chosen.unwrap_or_default(), on_pick)
}

/// A `select` element that always shows the `chosen` option, also after Undo or a refusal.
pub fn select(
    field: El,
    options: impl IntoIterator<Item = El>,
    chosen: usize,
    on_pick: Callback<usize>,
) -> El {
    let option = |(index, option): (usize, El)| {
        // An option that has been picked ignores its attribute, so a new choice needs a new element.
        option
            .number_key(2 * index as u64 + u64::from(index == chosen))
            .flag("selected", index == chosen)
    };
    let on_change = on_pick.reform(move |event: Event| {
        let list = event.target_unchecked_into::<HtmlSelectElement>();
        let picked = list.selected_index().max(0) as usize;
        // If the choice is accepted, the next render selects it.
        list.set_selected_index(chosen as i32);
        picked
    });
    field
        .class("select")
        .on_change(on_change)
        .children(options.into_iter().enumerate().map(option))
}
