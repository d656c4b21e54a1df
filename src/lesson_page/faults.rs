//! *Break it*: what can go wrong with machines, messages and the network, and what was done so far.

use std::rc::Rc;

use faultline_page::panes::only;
use faultline_run::Action;
use faultline_session::Session;
use faultline_systems::{COMMON_COMMANDS, CommandSpec, LogEntry, PlacedCommand};
use faultline_view::Selection;
use yew::prelude::*;

use super::commands::form;
use super::figures::holds;
use crate::app::dom;
use crate::app::el::{El, button_of, el};
use crate::app::icon::{Icon, icon};
use crate::content::LessonRef;
use crate::workspace::clock;
use crate::workspace::explore;
use crate::workspace::inspector::inspector;
use crate::workspace::intent::{Intent, Workspace};
use crate::workspace::network::network;

/// The panel's content. While that is closed, only the search is left, in the same place.
pub fn content(workspace: &Workspace, lesson: LessonRef, is_open: bool) -> Html {
    let hint = (workspace.selected.what == Selection::None && !workspace.cutting).then(|| {
        el("p").class("muted").text(
            "Click a node or a message on the stage to break or inspect it. Drag across the \
             links to partition the network.",
        )
    });
    let [before, after] = match is_open {
        true => {
            let [hint, done] =
                [hint, done(workspace)].map(|part| part.map(Html::from).unwrap_or_default());
            let (tries, holds) = (tries(workspace, lesson), holds(workspace));
            let before = html! { <>{ tries }{ hint }{ inspector(workspace) }{ done }{ holds }</> };
            [before, more(workspace).into()]
        }
        false => Default::default(),
    };
    el("div")
        .class("break-it")
        .children([before, explore::content(workspace), after])
        .into()
}

/// The lesson's own failures, and the way into and out of a partition.
fn tries(workspace: &Workspace, lesson: LessonRef) -> El {
    let one = |action: &'static Action| {
        let act = workspace
            .on_intent
            .reform(|_| Intent::Act(Box::new(action.clone())));
        button_of("btn", action.label.as_str()).on_click(act)
    };
    // The search and its puzzles are further down than one sees.
    let has_rules = workspace.player.read(|session| {
        session
            .lab(0)
            .properties()
            .iter()
            .any(|rule| rule.kind == "always")
    });
    let search = has_rules.then(|| {
        let show = Callback::from(|_| {
            dom::focus("explore");
            dom::reveal(".explore");
        });
        button_of("btn", "Find what breaks it \u{2193}")
            .id("to-explore")
            .on_click(show)
    });
    let is_split = workspace
        .player
        .read(|session| !session.lab(0).network().parts.is_empty());
    let network = match is_split {
        true => ("Heal the partition", Intent::Inject("heal".to_owned())),
        false => ("Partition the network\u{2026}", Intent::Cut(true)),
    };
    let network = button_of("btn", network.0)
        .id("try-partition")
        .on_click(workspace.on_intent.reform(move |_| network.1.clone()));
    el("section")
        .class("tries")
        .set("aria-labelledby", "tries-title")
        .child(el("h2").id("tries-title").text("Try one of these"))
        .child_some(search)
        .children(lesson.0.failures.iter().map(one))
        .child_some((is_split || lesson.0.failures.is_empty()).then_some(network))
}

/// Every command, and what all links do.
fn more(workspace: &Workspace) -> El {
    let (system, nodes) = workspace
        .player
        .read(|session| (session.system(), session.lab(0).node_names()));
    let nodes = Rc::new(nodes);
    let own = system.commands.iter().enumerate().map(|(index, spec)| {
        let Some(protocol) = system.protocol else {
            return form(&nodes, &workspace.on_intent, spec);
        };
        // A protocol's command is a method of one class.
        let class = &protocol.classes[protocol.commands[index].class];
        let mut members = Vec::clone(&nodes);
        members.retain(|node| class.nodes.iter().any(|name| **name == **node));
        form(&Rc::new(members), &workspace.on_intent, spec)
    });
    let form = |spec: &'static CommandSpec| form(&nodes, &workspace.on_intent, spec);
    // Messages are chosen on the stage, and the network has forms of its own.
    let to_nodes = COMMON_COMMANDS
        .iter()
        .filter(|spec| spec.usage.contains(" <node>"));
    el("details")
        .class("more-faults")
        .id("more-faults")
        .child(el("summary").text("All commands and network settings"))
        .child(
            el("div")
                .class("commands")
                .children(own.chain(to_nodes.map(form))),
        )
        .child(network(workspace))
}

/// What was done, with a way to take each off the timeline.
fn done(workspace: &Workspace) -> Option<El> {
    let lines = workspace.player.read(|session| {
        let commands = session.commands();
        let applied = commands.iter().rfind(|one| one.at <= session.now());
        let latest = applied.map(|one| one.id);
        let line = |one: &PlacedCommand| {
            let whose = only(session, one.id).map_or_else(String::new, |pane| format!("{pane}: "));
            let answer = (latest == Some(one.id)).then(|| answer(session, one.id));
            command(workspace, one, whose, answer.unwrap_or_default())
        };
        commands.iter().map(line).collect::<Vec<_>>()
    });
    (!lines.is_empty()).then(|| {
        el("section")
            .class("done")
            .set("aria-labelledby", "done-title")
            .child(el("h2").id("done-title").text("Faults and commands"))
            .child(el("ol").children(lines))
    })
}

fn command(workspace: &Workspace, one: &PlacedCommand, whose: String, answer: Vec<String>) -> El {
    let (id, at) = (one.id, clock::long(one.at.as_nanos()));
    let words = format!("{whose}{}", one.text);
    let label = AttrValue::from(format!("Remove: {words} at {at}"));
    let undo = el("button")
        .class("undo")
        .set("type", "button")
        .set("aria-label", label.clone())
        .set("title", label)
        .on_click(workspace.on_intent.reform(move |_| Intent::Remove(id)))
        .child(icon(Icon::Cross));
    let refused = one.refused.as_ref();
    let refused = refused.map(|why| el("p").class("fault").text(format!("had no effect: {why}")));
    let answer = (!answer.is_empty()).then(|| {
        let lines = answer.into_iter().map(|line| el("li").text(line));
        el("ul").set("aria-label", "Result").children(lines)
    });
    el("li")
        .children([
            el("time").class("figures").text(at),
            el("span").text(words),
            undo,
        ])
        .child_some(refused)
        .child_some(answer)
}

/// What came of a command in the first pane that has it.
fn answer(session: &Session, id: u64) -> Vec<String> {
    let mut panes = 0..session.pane_count();
    let pane = panes.find(|&pane| session.id_in_pane(id, pane).is_some());
    let lines = pane.map_or_else(Vec::new, |pane| session.answer(id, pane));
    let line = |line: LogEntry| match line.node {
        Some(node) => format!("{node}: {}", line.label),
        None => line.label.to_string(),
    };
    lines.into_iter().map(line).collect()
}
