//! Asks which column of a table holds the keys.

use std::rc::Rc;

use faultline_hashes::key_file::{Column, KeyFile, KeyFileError, Table};
use yew::prelude::*;

use crate::app::dom;
use crate::app::el::{button_of, el};

const QUESTION_ID: &str = "hash-columns-question";
/// The most columns offered. Keys saved in a single row would otherwise get thousands of buttons.
const MAX_COLUMNS: usize = 100;

#[derive(PartialEq, Properties)]
pub struct Props {
    pub table: Rc<Table>,
    pub on_keys: Callback<Result<KeyFile, KeyFileError>>,
    pub on_back: Callback<()>,
}

#[component]
pub fn ColumnChoice(props: &Props) -> Html {
    let has_headings = use_state(|| props.table.seems_to_have_headings());
    let guess = has_headings.setter();
    use_effect_with(Rc::clone(&props.table), move |table| {
        guess.set(table.seems_to_have_headings());
        dom::focus(QUESTION_ID);
    });
    let is_ticked = *has_headings;
    let choice = |column: Column| {
        let table = Rc::clone(&props.table);
        let examples = el("span").class("muted").text(column.examples.join(", "));
        el("button")
            .class("btn hash-column")
            .set("type", "button")
            .set("translate", "no")
            .on_click((props.on_keys).reform(move |_| table.keys(column.index, is_ticked)))
            .child(el("strong").text(column.name))
            .child(examples)
    };
    let columns = props.table.columns(is_ticked).into_iter();
    let checkbox = el("input")
        .id("hash-columns-headings")
        .set("type", "checkbox")
        .checked(is_ticked)
        .on_change(Callback::from(move |_| has_headings.set(!is_ticked)));
    let table = Rc::clone(&props.table);
    let whole_lines = table.allows_whole_lines().then(|| {
        button_of("btn", "Use whole lines as keys")
            .id("hash-columns-whole")
            .on_click(props.on_keys.reform(move |_| table.whole_lines()))
    });
    let back = button_of("btn quiet", "Back").on_click(props.on_back.reform(|_| ()));
    el("div")
        .class("hash-form")
        .id("hash-columns")
        .set("role", "group")
        .set("aria-labelledby", QUESTION_ID)
        .child((el("p").id(QUESTION_ID).set("tabindex", "-1")).text("Which column holds the keys?"))
        .child(
            el("label")
                .child(checkbox)
                .text(" The columns have headings"),
        )
        .children(columns.take(MAX_COLUMNS).map(choice))
        .child(el("div").class("row").child_some(whole_lines).child(back))
        .into()
}
