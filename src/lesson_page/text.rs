//! The lesson as text, the stage in words, and the keys.

use faultline_course::{Address, Block, Session};
use faultline_view::sentences;
use yew::prelude::*;

use super::recap;
use crate::app::el::{El, el, text};
use crate::app::prose::{blocks, inlines, sentence};
use crate::content::LessonRef;
use crate::workspace::intent::Workspace;
use crate::workspace::keys::{Group, HOT_KEYS, HotKey};

/// The longer text of a step.
pub fn why(lesson: LessonRef, step: usize) -> Html {
    let why = lesson.0.steps.get(step).map_or(&[][..], |step| &step.why);
    // It may scroll, which keys can do only where the focus can be.
    el("div")
        .class("prose")
        .set("tabindex", "0")
        .child(blocks(why))
        .into()
}

/// All of it, for reading, printing and screen readers.
pub fn whole(lesson: LessonRef) -> Html {
    let lesson = lesson.0;
    let part = |title: &'static str, text: &'static [Block]| {
        let heading = el("h3").text(title);
        (!text.is_empty()).then(|| el("section").child(heading).child(blocks(text)))
    };
    let steps = lesson.steps.iter().map(|step| {
        let options = step
            .options
            .iter()
            .map(|option| el("li").text(option.as_str()));
        let asks = !step.options.is_empty();
        el("section")
            .child(el("h3").text(step.event.as_str()))
            .child(el("p").class("say").child(sentence(step)))
            .child_some(asks.then(|| el("ul").children(options)))
            .child_some(step.right().map(|right| {
                el("details")
                    .child(el("summary").text("Show the answer"))
                    .child(el("b").text(format!("{right}. ")))
                    .child(inlines(&step.feedback))
            }))
            .child(blocks(&step.why))
    });
    el("article")
        .class("prose whole")
        .child(el("h2").text(lesson.title.as_str()))
        .child(el("p").class("lede").text(lesson.promise.as_str()))
        .child_some(prerequisites(&lesson.requires))
        .child(blocks(&lesson.intro))
        .children(steps)
        .child_some(part("Recap", &lesson.remember))
        .child_some(recap::terms(LessonRef(lesson)))
        .child_some(part("Further reading", &lesson.reading))
        .child_some(part("For the presenter", &lesson.notes))
        .into()
}

fn prerequisites(slugs: &[String]) -> Option<El> {
    let mut sentence = el("p").child(text("This lesson builds on "));
    for (index, LessonRef(lesson)) in slugs
        .iter()
        .filter_map(|slug| LessonRef::find(slug))
        .enumerate()
    {
        let to = Address::lesson(&lesson.slug).to_string();
        sentence = sentence
            .child_some((index > 0).then(|| text(" and ")))
            .child(el("a").set("href", to).text(lesson.title.as_str()));
    }
    (!slugs.is_empty()).then(|| sentence.child(text(".")))
}

/// What the stage shows, run by run.
pub fn in_words(workspace: &Workspace) -> Html {
    let panes = 0..workspace.player.read(Session::pane_count);
    let pane = |pane: usize| {
        let view = workspace.player.view(pane);
        let lines = sentences::view(&view)
            .into_iter()
            .chain(sentences::mechanism(&view));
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
    let words = "Read the text below the stage, then press the black button to continue. You can \
         experiment at any time, and Undo reverses any change. Click a node or a message on the \
         stage to break it, or drag across links to partition the network.";
    let room = "In presenter mode, drag to draw on the stage. A long, straight stroke across links \
         partitions the network. During a vote, press 1 to 4 to add a vote, or hold Shift to \
         remove one.";
    el("div")
        .child(el("p").text(words))
        .child(el("p").text(room))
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
    let lines = HOT_KEYS.iter().filter(|line| line.group == group);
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
