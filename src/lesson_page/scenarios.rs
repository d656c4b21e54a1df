//! A playground's choice of scenario.

use faultline_session::{Session, playground};
use yew::prelude::*;

use super::playground::{chosen, list};
use crate::app::el::{button_of, el};
use crate::workspace::intent::{Intent, Workspace};

/// The scenarios, and a button that starts the chosen one again.
pub(super) fn scenario_list(workspace: &Workspace) -> Html {
    html! { <Scenarios workspace={workspace.clone()} /> }
}

#[derive(PartialEq, Properties)]
struct Props {
    workspace: Workspace,
}

#[component]
fn Scenarios(props: &Props) -> Html {
    let workspace = &props.workspace;
    let system = workspace.player.read(Session::system);
    let scenarios = system.playground.scenarios;
    // A link opens on a run of its own, which is none of the scenarios.
    let current = use_state(|| workspace.player.read(playground::scenario_of));
    let start = {
        let (current, on_intent) = (current.clone(), workspace.on_intent.clone());
        Callback::from(move |index: usize| {
            current.set(Some(index));
            let scenario = scenarios.get(index);
            let run = scenario.map(|scenario| playground::run_of(system, scenario));
            let run = run.unwrap_or_else(|| playground::opening(system));
            on_intent.emit(Intent::Start(Box::new(run)));
        })
    };
    let options = scenarios.iter().enumerate().map(|(index, scenario)| {
        el("option")
            .flag("selected", *current == Some(index))
            .text(scenario.title)
    });
    let shared = current.is_none().then(|| {
        el("option")
            .flag("selected", true)
            .flag("disabled", true)
            .text("A shared run")
    });
    let list = list("scenario", "Scenario")
        .on_change(start.reform(|event: Event| chosen(&event)))
        .children(options)
        .child_some(shared);
    let again = current.unwrap_or_default();
    let reset = button_of("btn", "Reset")
        .id("reset")
        .on_click(start.reform(move |_| again));
    html! { <>{ list }{ reset }</> }
}
