//! Writes the text alternative of a composed picture, which is its texts in reading order.

use super::words::{list, sentence};
use crate::chart::Chart;
use crate::picture::{Block, Content, Dots, Link, Picture, Text};

/// Appends a picture's text alternative.
pub fn details(picture: &Picture, out: &mut Vec<String>) {
    let mut parts = Vec::new();
    push_parts(&picture.root, &mut parts);
    let links = picture.links.iter().filter(|link| !link.label.is_empty());
    parts.extend(links.map(link));
    out.extend(parts.into_iter().map(with_full_stop));
}

/// One block in words, e.g. "A, 230 keys".
pub fn block(block: &Block) -> String {
    let mut parts = Vec::new();
    push_parts(block, &mut parts);
    parts.join(", ")
}

/// E.g. "Vote from 4 to 3, lost".
pub fn link(link: &Link) -> String {
    let what = match &*link.label {
        "" => "A message",
        label => label,
    };
    let phrase = sentence().say(what).say(" from ").say(&link.from.name);
    let phrase = phrase.say(" to ").say(&link.to.name);
    phrase.say(if link.lost { ", lost" } else { "" }).0
}

pub(super) fn with_full_stop(words: String) -> String {
    if words.ends_with(['.', '!', '?', '…']) {
        words
    } else {
        words + "."
    }
}

/// A block's children. For an `either` block only the first alternative is returned, because they
/// all have the same meaning.
fn children(block: &Block) -> Box<dyn Iterator<Item = &Block> + '_> {
    match &block.content {
        Content::Grid(grid) => Box::new(grid.blocks.iter()),
        Content::Track(track) => Box::new(track.spans.iter().map(|(.., child)| child)),
        Content::Places(places) => Box::new(places.iter().map(|(.., child)| child)),
        Content::Either(blocks) => Box::new(blocks.iter().take(1)),
        _ => Box::new(std::iter::empty()),
    }
}

fn push_parts(block: &Block, out: &mut Vec<String>) {
    let words = match (&block.says, &block.content) {
        (Some(says), _) => says.to_string(),
        (None, Content::Text(text)) => plain(text),
        (None, Content::Figure(value, words)) => format!("{} {}", plain(value), plain(words)),
        (None, Content::Dots(dots)) => describe_dots(dots),
        (None, Content::Cluster(topology)) => super::panels::cluster(topology),
        _ => {
            out.extend(block.as_chart().map(Chart::describe).unwrap_or_default());
            children(block).for_each(|child| push_parts(child, out));
            return;
        }
    };
    let words = words.trim();
    if !words.is_empty() {
        out.push(words.to_owned());
    }
}

fn plain(text: &Text) -> String {
    let runs = text.runs.iter().map(|run| run.words.replace('\n', " "));
    runs.collect()
}

/// "82 stayed, 76 from B and 72 from C". Groups without a label are left out.
fn describe_dots(dots: &Dots) -> String {
    let groups = dots
        .groups
        .iter()
        .filter(|group| group.count > 0 && !group.label.is_empty());
    let parts = groups.map(|group| {
        sentence()
            .number(group.count as usize)
            .say(" ")
            .say(&group.label)
            .0
    });
    list(&parts.collect::<Vec<_>>())
}
