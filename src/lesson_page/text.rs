//! The text panels: a step's longer explanation, the stage described in words, and the help on
//! keys.

use faultline_page::keys::{Group, HOT_KEYS, HotKey, REMOTE_KEYS};
use faultline_session::Session;
use faultline_view::sentences;
use yew::prelude::*;

use crate::app::el::{El, el, text};
use crate::app::prose::blocks;
use crate::content::LessonRef;
use crate::workspace::intent::Workspace;

/// The longer text of a step.
pub fn why(lesson: &LessonRef, step: usize) -> Html {
    let why = lesson.0.steps.get(step).map_or(&[][..], |step| &step.why);
    // The text may scroll, so it must be focusable for the keyboard to scroll it.
    el("div")
        .class("prose")
        .set("tabindex", "0")
        .child(blocks(why))
        .into()
}

/// A text description of the stage, run by run.
pub fn in_words(workspace: &Workspace) -> Html {
    let panes = 0..workspace.player.read(Session::pane_count);
    let pane = |pane: usize| {
        let view = workspace.player.view(pane);
        let lines = sentences::view(&view)
            .into_iter()
            .chain(sentences::mechanism(&view))
            // A number that only labels a row of the picture says nothing by itself.
            .filter(|line| line.trim_end_matches('.').parse::<u32>().is_err());
        el("ul").children(lines.map(|line| el("li").text(line)))
    };
    el("div")
        .class("prose in-words")
        .set("tabindex", "0")
        .children(panes.map(pane))
        .into()
}

/// How the page works, and every key, made from the table that handles them.
pub fn help() -> Html {
    let basics = "Read the text below the stage, then press the black button to continue. You can \
         experiment at any time, and Undo reverses any change. Click a node or a message on the \
         stage to break it, or drag across links to partition the network.";
    let presenting = "In presenter mode, drag to draw on the stage. A long, straight stroke across links \
         partitions the network. During a vote, press 1 to add a vote for A, 2 for B, and so on, \
         or hold Shift to remove one.";
    el("div")
        .child(el("p").text(basics))
        .child(el("p").text(presenting))
        .child(keys())
        .into()
}

/// Every key with what it does.
pub fn keys() -> El {
    el("div")
        .class("key-groups")
        .children(Group::ALL.map(group))
}

fn group((group, title): (Group, &'static str)) -> El {
    let lines = HOT_KEYS
        .iter()
        .chain(REMOTE_KEYS)
        .filter(|line| line.group == group);
    el("table")
        .class("keys")
        .child(el("caption").class("label").text(title))
        .child(el("tbody").children(lines.map(line)))
}

fn line(line: &HotKey) -> El {
    let keys = line
        .shown
        .iter()
        .flat_map(|key| [el("kbd").text(*key).into(), text(" ")]);
    let keys = el("th").set("scope", "row").children::<Html>(keys);
    el("tr").child(keys).child(el("td").text(line.help))
}
