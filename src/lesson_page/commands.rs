//! Commands as forms: each place in a command's usage becomes a field or a list of nodes.

use std::rc::Rc;

use faultline_page::controls::usage::{Piece, compose, pieces};
use faultline_systems::CommandSpec;
use faultline_view::Label;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use crate::app::el::{El, el};
use crate::workspace::intent::Intent;

/// One command: a button alone, or fields and a button.
pub fn form(
    nodes: &Rc<Vec<Label>>,
    on_intent: &Callback<Intent>,
    spec: &'static CommandSpec,
) -> El {
    let fields: Vec<El> = pieces(spec.usage)
        .enumerate()
        .filter_map(|(place, piece)| {
            let field = match piece {
                Piece::Word(_) => return None,
                Piece::Node => node_list(spec, nodes),
                Piece::Text(hint) | Piece::Option(hint) => text_field(spec, hint),
                Piece::Flag(flag) => return Some(flag_box(flag, place)),
            };
            Some(field.set("data-place", place.to_string()))
        })
        .collect();
    let on_intent = on_intent.clone();
    let on_submit = Callback::from(move |event: SubmitEvent| {
        event.prevent_default();
        let form = event.target_unchecked_into::<Element>();
        let text = compose(spec.usage, |place| given(&form, place));
        on_intent.emit(Intent::Place { at: None, text });
    });
    let submit = el("button")
        .class("btn")
        .set("type", "submit")
        .set("title", spec.help)
        .text(spec.label);
    el("form")
        .class_if("command", !fields.is_empty(), "with-input")
        .set("data-command", spec.usage)
        .on_submit(on_submit)
        .children(fields)
        .child(submit)
}

fn node_list(spec: &CommandSpec, nodes: &Rc<Vec<Label>>) -> El {
    el("select")
        .class("select")
        .set("aria-label", format!("{}: node", spec.label))
        .child(html! { <Options nodes={Rc::clone(nodes)} /> })
}

#[derive(PartialEq, Properties)]
struct OptionsProps {
    nodes: Rc<Vec<Label>>,
}

/// The nodes of a list. A component, so that a list of thousands is made anew only when it is
/// another one.
#[component]
fn Options(props: &OptionsProps) -> Html {
    // Yew inserts the last option first, which the browser would otherwise keep selected.
    // A system's own commands seldom apply to a client.
    let first = props
        .nodes
        .iter()
        .position(|name| !name.starts_with("client"));
    let option = |(index, name): (usize, &Label)| {
        Html::from(
            el("option")
                .flag("selected", Some(index) == first)
                .text(name.to_string()),
        )
    };
    props.nodes.iter().enumerate().map(option).collect()
}

fn text_field(spec: &CommandSpec, hint: &str) -> El {
    let hint = hint.replace(['<', '>', '[', ']'], "");
    el("input")
        .set("type", "text")
        .set("aria-label", format!("{}: {hint}", spec.label))
        .set("placeholder", hint)
        .set("autocomplete", "off")
        .set("spellcheck", "false")
}

fn flag_box(flag: &'static str, place: usize) -> El {
    let input = el("input")
        .set("type", "checkbox")
        .set("data-place", place.to_string());
    el("label")
        .class("flag")
        .child(input)
        .text(flag.trim_start_matches('-'))
}

/// What stands in a form at a place of the usage; none for a box that is not checked.
fn given(form: &Element, place: usize) -> Option<String> {
    let field = form
        .query_selector(&format!("[data-place=\"{place}\"]"))
        .ok()??;
    if let Some(list) = field.dyn_ref::<HtmlSelectElement>() {
        return Some(list.value());
    }
    let input = field.dyn_ref::<HtmlInputElement>()?;
    (input.type_() != "checkbox" || input.checked()).then(|| input.value())
}
