//! *Change it*: the parameters that the lesson shows, and the seed.

use faultline_run::Panes;
use faultline_session::Session;
use yew::prelude::*;

use super::control::{Shown, control};
use super::tools::PanelProps;
use crate::app::el::el;

/// The panel's content.
pub fn content(props: &PanelProps) -> Html {
    let shown = props.workspace.player.read(|session| shown(session, props));
    let controls = shown.iter().map(|one| control(one, &props.on_set));
    el("div")
        .class("change-it")
        .children(controls)
        .child(seed(props))
        .into()
}

/// The parameters that the lesson shows, as they are where the reader's doings go.
fn shown(session: &Session, props: &PanelProps) -> Vec<Shown> {
    let values = match props.to {
        Panes::Only(pane) if pane < session.pane_count() => session.lab(pane).values().clone(),
        _ => session.values(),
    };
    let own = props.lesson.values(session.system());
    let params = session.system().params.iter();
    let shown = |name: &String| {
        let spec = params.clone().find(|spec| spec.name == name)?;
        let value = values.get(spec.name)?;
        let fault = props.fault.as_ref().filter(|(name, _)| *name == spec.name);
        Some(Shown {
            spec,
            value,
            own: own.get(spec.name).unwrap_or(value),
            fault: fault.map(|(_, why)| why.clone()),
        })
    };
    props.lesson.0.controls.iter().filter_map(shown).collect()
}

/// The only source of chance.
fn seed(props: &PanelProps) -> Html {
    let seed = props.workspace.player.read(Session::seed);
    let on_seed = props.on_seed.clone();
    let on_type = Callback::from(move |event: Event| {
        let input = event.target_unchecked_into::<web_sys::HtmlInputElement>();
        match input.value().trim().parse() {
            Ok(seed) => on_seed.emit(seed),
            Err(_) => input.set_value(&seed.to_string()),
        }
    });
    let another = props
        .on_seed
        .reform(move |_: MouseEvent| seed.wrapping_add(1));
    let field = el("input")
        .class("number figures")
        .id("seed")
        .set("inputmode", "numeric")
        .set("size", "9")
        .value_until_edited("seed", seed.to_string())
        .on_change(on_type);
    let dice = el("button")
        .class("btn")
        .id("another-seed")
        .set("type", "button")
        .set("title", "Repeat the run with different random choices")
        .on_click(another)
        .text("New seed");
    el("div")
        .class("control")
        .child(
            el("div")
                .class("control-head")
                .child(el("label").set("for", "seed").text("Random seed"))
                .child(field),
        )
        .child(dice)
        .into()
}
