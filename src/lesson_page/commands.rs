//! Commands as forms: each place in a command's usage becomes a field or a list of nodes.

use std::rc::Rc;

use faultline_systems::CommandSpec;
use faultline_view::Label;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use crate::app::el::{El, el};
use crate::workspace::intent::Intent;

/// A piece of a command's usage.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Piece {
    /// As it stands.
    Word(&'static str),
    /// The name of a node.
    Node,
    /// Free text, with a hint.
    Text(&'static str),
    /// Free text that may be left out, with a hint.
    Option(&'static str),
    /// A word that may be left out.
    Flag(&'static str),
}

fn pieces(usage: &'static str) -> impl Iterator<Item = Piece> {
    usage.split_whitespace().map(|piece| match piece {
        "<node>" => Piece::Node,
        _ if piece.contains('<') => Piece::Text(piece),
        _ => match piece
            .strip_prefix('[')
            .and_then(|flag| flag.strip_suffix(']'))
        {
            Some(flag) if flag.starts_with('-') => Piece::Flag(flag),
            Some(hint) => Piece::Option(hint),
            None => Piece::Word(piece),
        },
    })
}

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

/// The command's text, with what was given at the places of its usage.
fn compose(usage: &'static str, given: impl Fn(usize) -> Option<String>) -> String {
    let words = pieces(usage)
        .enumerate()
        .filter_map(|(place, piece)| match piece {
            Piece::Word(word) => Some(word.to_owned()),
            Piece::Node | Piece::Text(_) | Piece::Option(_) => given(place),
            Piece::Flag(flag) => given(place).map(|_| flag.to_owned()),
        });
    let words = words.map(|word| word.trim().to_owned()).collect::<Vec<_>>();
    words.join(" ").trim().to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_usage_becomes_a_command() {
        let text = |usage, places: &[Option<&str>]| {
            compose(usage, |place| {
                places.get(place).copied().flatten().map(str::to_owned)
            })
        };
        assert_eq!(text("add", &[]), "add");
        assert_eq!(text("add [node]", &[None, Some("")]), "add");
        assert_eq!(text("add [node]", &[None, Some("E")]), "add E");
        assert_eq!(text("crash <node>", &[None, Some("B")]), "crash B");
        assert_eq!(
            text("restart <node> [--empty]", &[None, Some("A")]),
            "restart A"
        );
        assert_eq!(
            text("restart <node> [--empty]", &[None, Some("A"), Some("on")]),
            "restart A --empty"
        );
        assert_eq!(
            text("lookup <key>", &[None, Some(" user_123 ")]),
            "lookup user_123"
        );
        assert_eq!(
            text("partition <nodes>|<nodes>", &[None, Some("A|B")]),
            "partition A|B"
        );
        assert_eq!(text("lookup <key>", &[]), "lookup");
    }
}
