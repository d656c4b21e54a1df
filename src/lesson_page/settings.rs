//! The *Settings* tab: the main settings and actions, those of each run in a comparison, and the rest.

mod actions;
mod row;

use std::cell::Cell;
use std::rc::Rc;

use faultline_page::intent::Intent;
use faultline_page::settings::{
    Group, Key, Setting, Settings, failed_commands, later_commands, sized_servers,
};
use faultline_run::Panes;
use faultline_session::Session;
use web_sys::Element;
use yew::prelude::*;

use super::control::{select, typed};
use super::tools::PanelProps;
use crate::app::el::{El, button_of, el};
use crate::workspace::intent::Workspace;
use actions::Actions;
use row::Row;

const LATER_EVENTS_MAX: usize = 4;

/// The tab's content.
pub fn content(props: &PanelProps) -> Html {
    html! {
        <SettingsTab
            workspace={props.workspace.clone()}
            target={props.to}
            fault={props.fault.clone()}
            notice={props.notice.clone()}
            revisable={props.revisable}
            shows_more={Rc::clone(&props.shows_more_settings)}
            questions={props.questions.clone()}
            is_lesson={props.is_lesson}
        />
    }
}

#[derive(PartialEq, Properties)]
struct Props {
    workspace: Workspace,
    target: Panes,
    fault: Option<(&'static str, AttrValue)>,
    notice: Option<AttrValue>,
    revisable: Option<(Key, Panes)>,
    shows_more: Rc<Cell<bool>>,
    questions: Html,
    is_lesson: bool,
}

#[component]
fn SettingsTab(props: &Props) -> Html {
    let workspace = &props.workspace;
    let chosen_server = use_state(|| 1);
    // Remember which run was edited, so that an error appears beside that run's control.
    let edited = use_mut_ref(Panes::default);
    let servers = workspace.player.read(sized_servers);
    let server = servers.min(*chosen_server);
    let settings = workspace
        .player
        .read(|session| Settings::of(session, props.target, server));

    let row = |setting: &Setting| {
        let spec = setting.key.spec();
        let panes = setting.panes;
        let fault = props.fault.as_ref();
        let fault = fault.filter(|(name, _)| *name == spec.name && *edited.borrow() == panes);
        let edited = edited.clone();
        Row {
            setting: *setting,
            caveat: workspace.player.read(|session| setting.caveat(session)),
            fault: fault.map(|(_, why)| why.clone()),
            chooser: matches!(setting.key, Key::Size(_))
                .then(|| server_list(servers, server, chosen_server.setter())),
            is_revisable: props.revisable == Some((setting.key, panes)),
            workspace: Workspace {
                on_intent: workspace.on_intent.reform(move |intent| {
                    edited.replace(panes);
                    intent
                }),
                ..workspace.clone()
            },
        }
        .view()
    };
    let group = |group: &Group| {
        let title = Some(group.title.clone()).filter(|title| !title.is_empty());
        el("div")
            .class("setting-group")
            .set("role", "group")
            .set_some("aria-label", title.clone())
            .child_some(title.map(|title| el("h2").text(title)))
            .child(el("div").children(group.settings.iter().map(row)))
    };
    let failed = workspace.player.read(failed_commands);
    let notice = el("p")
        .id("settings-notice")
        .set("role", "status")
        .text(props.notice.clone().unwrap_or_default());
    let shows_more = Rc::clone(&props.shows_more);
    let more = el("details")
        .id("more-settings")
        .flag("open", shows_more.get())
        .on_toggle(Callback::from(move |event: Event| {
            shows_more.set(
                event
                    .target_unchecked_into::<Element>()
                    .has_attribute("open"),
            );
        }))
        .child(el("summary").text("More settings"))
        .child(el("div").children(settings.more.iter().map(row)))
        .child(seed(workspace));
    el("div")
        .class("settings")
        .id("settings")
        .child(
            group(&settings.shared)
                .child(html! { <Actions workspace={workspace.clone()} target={props.target} /> }),
        )
        .children(settings.runs.iter().map(group))
        .children(
            failed
                .into_iter()
                .map(|text| el("p").class("fault").text(text)),
        )
        .child_some(later_events(workspace).filter(|_| props.is_lesson))
        .child(more)
        .child(props.questions.clone())
        .child(notice)
        .into()
}

fn server_list(count: u32, chosen: u32, choose: UseStateSetter<u32>) -> El {
    let options = (1..=count).map(|server| el("option").text(server.to_string()));
    let on_pick = Callback::from(move |index: usize| choose.set(index as u32 + 1));
    let field = el("select").set("aria-label", "Server whose size is shown");
    select(field, options, chosen as usize - 1, on_pick)
}

/// The commands after the cursor, each of which can be taken out of the experiment.
fn later_events(workspace: &Workspace) -> Option<El> {
    let commands = workspace.player.read(later_commands);
    let item = |(id, text): &(u64, String)| {
        let id = *id;
        let remove = button_of("", "remove")
            .set("aria-label", format!("Remove {text}"))
            .on_click(workspace.on_intent.reform(move |_| Intent::Remove(id)));
        el("li").child(el("span").text(text.clone())).child(remove)
    };
    let rest = commands.len().saturating_sub(LATER_EVENTS_MAX);
    let rest = (rest > 0).then(|| el("li").text(format!("and {rest} more on the timeline")));
    let list = el("ul")
        .children(commands.iter().take(LATER_EVENTS_MAX).map(item))
        .child_some(rest);
    let section = el("div")
        .class("setting-group")
        .id("later-events")
        .child(el("h2").text("Later in this run"))
        .child(list);
    (!commands.is_empty()).then_some(section)
}

fn seed(workspace: &Workspace) -> El {
    let seed = workspace.player.read(Session::seed);
    let on_type = workspace.on_intent.reform(|text: String| {
        let why = || format!("A seed is a whole number from 0 to {}.", u64::MAX);
        text.trim()
            .parse()
            .map_or_else(|_| Intent::Refuse(why()), Intent::Seed)
    });
    let field = el("input")
        .class("number figures")
        .id("seed")
        .set("inputmode", "numeric");
    let next = workspace
        .on_intent
        .reform(move |_| Intent::Seed(seed.wrapping_add(1)));
    let another = button_of("btn", "New seed")
        .id("another-seed")
        .set("title", "Repeat the run with different random choices")
        .on_click(next);
    el("div")
        .class("control")
        .child(
            el("label")
                .class("control-name")
                .set("for", "seed")
                .text("Random seed"),
        )
        .child(typed(field, "seed", seed.to_string(), &on_type))
        .child(another)
}
