//! The playground's toolbar, invariants and events. It is a part of the published program that
//! lessons do not load.

use std::sync::OnceLock;

use faultline_run::Panes;
use faultline_session::Session;
use faultline_sharing::Address;
use faultline_sim::Time;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::node_test;
use super::scenarios::scenario_list;
use crate::app::dom;
use crate::app::el::{El, el};
use crate::app::part::Lazy;
use crate::content::{Unloaded, systems};
use crate::lazy::lazy;
use crate::workspace::clock;
use crate::workspace::faults::has_python_nodes;
use crate::workspace::intent::Workspace;
use crate::workspace::rules::rule;

/// How many of the latest events are listed.
pub(super) const EVENTS: usize = 5;

/// The playground's parts.
pub struct Playground {
    /// The choice of system, for the header.
    pub systems: fn(&'static str) -> Html,
    pub toolbar: fn(&Workspace) -> Html,
    pub readout: fn(&Workspace) -> Html,
}

lazy! { playground:
    fn load() -> Result<&'static Playground, Unloaded> {
        Ok(&Playground { systems: system_list, toolbar, readout })
    }
}

static LOADED: OnceLock<&Playground> = OnceLock::new();

impl Lazy for Playground {
    async fn load() -> Result<&'static Self, Unloaded> {
        load().await.map(|parts| *LOADED.get_or_init(|| parts))
    }

    fn preloaded() -> Option<&'static Self> {
        LOADED.get().copied()
    }
}

fn toolbar(workspace: &Workspace) -> Html {
    let system = workspace.player.read(Session::system);
    let is_lab = system.protocol.is_none() && has_python_nodes(system);
    let test = is_lab.then(|| {
        el("a")
            .class("btn")
            .id("test-node")
            .set("href", node_test::ADDRESS)
            .text(node_test::TITLE)
    });
    el("div")
        .class("toolbar")
        .child(scenario_list(workspace))
        .child_some(test)
        .into()
}

pub(super) fn chosen(event: &Event) -> usize {
    let list = event.target_unchecked_into::<HtmlSelectElement>();
    list.selected_index().max(0) as usize
}

pub(super) fn list(id: &'static str, label: &'static str) -> El {
    el("select")
        .class("select")
        .id(id)
        .set("aria-label", label)
        .set("title", label)
}

fn system_list(current: &'static str) -> Html {
    let option = |(name, title): (&'static str, &'static str)| {
        el("option").flag("selected", name == current).text(title)
    };
    let go = |event: Event| {
        if let Some((name, _)) = super::studio::before(systems()).nth(chosen(&event)) {
            dom::go(&Address::lesson(name).to_string());
        }
    };
    list("system", "System")
        .on_change(Callback::from(go))
        .children(super::studio::before(systems()).map(option))
        .into()
}

#[derive(PartialEq, Properties)]
struct Props {
    workspace: Workspace,
}

fn readout(workspace: &Workspace) -> Html {
    el("div")
        .class("readout")
        // The panel of the workspace's first tab.
        .id("task")
        .child(html! { <Readout workspace={workspace.clone()} /> })
        .into()
}

/// Like the stage, it keeps what it shows while the run waits for its recording.
struct Readout;

impl Component for Readout {
    type Message = ();
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        Self
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &Props) -> bool {
        !ctx.props().workspace.player.read(Session::needs_recording)
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        invariants_and_events(&ctx.props().workspace)
    }
}

fn invariants_and_events(workspace: &Workspace) -> Html {
    let pane = workspace.described_pane(Panes::All);
    let (properties, events) = workspace.player.read(|session| {
        let lab = session.lab(pane);
        (lab.properties(), lab.latest_events(EVENTS))
    });
    let invariants = properties.iter().filter(|one| one.kind != "sometimes");
    let invariants = invariants.map(|report| rule(report, &workspace.on_intent));
    let part = |id: &'static str, title: &'static str, list: El| {
        // Both may scroll, which keys can do only where the focus can be.
        el("section")
            .id(id)
            .set("aria-label", title)
            .set("tabindex", "0")
            .child(el("h2").text(title))
            .child(list)
    };
    let invariants = part(
        "invariants",
        "Invariants",
        el("ul").class("holds").children(invariants),
    );
    let events = match events.is_empty() {
        true => el("p").class("muted").text("Nothing has happened yet."),
        false => el("ol").children(events.into_iter().map(event)),
    };
    html! { <>{ invariants }{ part("events", "Latest events", events) }</> }
}

pub(super) fn event((at, words): (Time, String)) -> El {
    el("li")
        .child(el("time").text(clock::seconds(at.as_nanos())))
        .child(el("span").text(words))
}
