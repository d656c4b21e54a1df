//! A playground's list of scenarios, and the button that starts the chosen one again.

use faultline_run::Run;
use faultline_session::{Session, playground};
use yew::prelude::*;

use super::control::select;
use crate::app::el::{button_of, el};
use crate::workspace::intent::{Intent, Workspace};

/// The list and the button.
pub(super) fn scenario_list(workspace: &Workspace) -> Html {
    html! { <Scenarios workspace={workspace.clone()} /> }
}

#[derive(PartialEq, Properties)]
struct Props {
    workspace: Workspace,
}

#[component]
fn Scenarios(props: &Props) -> Html {
    let Workspace {
        player, on_intent, ..
    } = &props.workspace;
    let system = player.read(Session::system);
    let scenarios = system.playground.scenarios;
    let run = Run {
        at: 0,
        ..player.read(Session::edits)
    };
    let current = *use_memo(run, |_| player.read(playground::scenario_of));
    // Reset goes back to the scenario that the reader's changes began from.
    let latest = use_mut_ref(|| 0);
    let again = current.unwrap_or(*latest.borrow());
    latest.replace(again);

    let start = on_intent.reform(move |index: usize| {
        let run = match scenarios.get(index) {
            Some(scenario) => playground::run_of(system, scenario),
            None => playground::opening(system),
        };
        Intent::Start(Box::new(run))
    });
    let custom = current
        .is_none()
        .then(|| el("option").flag("disabled", true).text("Custom"));
    let options = scenarios
        .iter()
        .map(|scenario| el("option").text(scenario.title))
        .chain(custom);
    let field = el("select")
        .id("scenario")
        .set("aria-label", "Scenario")
        .set("title", "Scenario");
    let reset = button_of("btn", "Reset")
        .id("reset")
        .on_click(start.reform(move |_| again));
    let list = select(field, options, current.unwrap_or(scenarios.len()), start);
    html! { <>{ list }{ reset }</> }
}
