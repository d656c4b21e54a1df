//! Writing parts of `lesson.toml` and `lesson.md`, for stories and for converted lessons.

use faultline_run::{Panes, Run};
use faultline_sim::Time;
use faultline_view::arrangement::Shown;
use toml::Value;

use crate::staging::Staging;

/// A line of TOML; none for an empty text or list.
pub fn field(name: &str, value: impl Into<Value>) -> String {
    match value.into() {
        Value::String(text) if text.is_empty() => String::new(),
        Value::Array(list) if list.is_empty() => String::new(),
        value => format!("{name} = {value}\n"),
    }
}

/// The keys for a step's view and pane, unless they are the defaults of a lesson without `format`.
pub fn staging_keys(staging: &Staging) -> String {
    let view = match staging.view {
        Shown::Mechanism => field("view", "mechanism"),
        Shown::Result => field("view", "result"),
        Shown::Both if staging.mechanism_first => field("mechanism_first", true),
        Shown::Both => String::new(),
    };
    view + &field("follow", &*staging.follow)
}

/// A run as a table of this name, with its panes and its timeline.
pub fn run_table(name: &str, run: &Run) -> String {
    let at = |nanos| field("at", Time::from_nanos(nanos).to_string());
    let settings = |name, set: &[(String, String)]| {
        let set = set
            .iter()
            .map(|(name, value)| (name.clone(), Value::from(&**value)));
        field(name, set.collect::<toml::Table>())
    };
    let mut lines = vec![
        format!("\n[{name}]\nseed = {}\n", run.seed),
        at(run.at),
        settings("params", &run.params),
    ];
    for pane in &run.panes {
        lines.extend([
            format!("\n[[{name}.panes]]\n"),
            field("id", &*pane.id),
            field("title", &*pane.title),
            field("term", &*pane.term),
            settings("set", &pane.set),
        ]);
    }
    for command in &run.commands {
        let pane = match command.panes {
            Panes::Only(index) => run.panes.get(index),
            Panes::All => None,
        };
        lines.extend([
            format!("\n[[{name}.timeline]]\n"),
            at(command.at),
            field("command", &*command.text),
            field("pane", pane.map_or("", |pane| &pane.id)),
        ]);
    }
    lines.concat()
}

/// Escapes a text so that Markdown renders it literally (CommonMark 0.31, section 2.4).
pub fn literal(text: &str) -> String {
    let mut out = String::new();
    // Before the first letter, any punctuation could begin a list, a heading or a rule.
    let mut has_seen_letter = false;
    for c in text.chars() {
        if c.is_ascii_punctuation() && (!has_seen_letter || "\\`*_{}[]<>&#|".contains(c)) {
            out.push('\\');
        }
        has_seen_letter |= c.is_alphabetic();
        out.push(c);
    }
    out
}
