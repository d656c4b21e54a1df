//! A lesson's recap. At the end of the main part it leaves out the optional steps' points, which
//! are often the answers to their goals.

use faultline_lesson::glossary::Term;
use faultline_lesson::{Block, Inline, Lesson, MainPart, Step, direction, plain, sentences};

/// An author puts this, in bold, before what only the optional steps teach.
const OPTIONAL_PART_MARKER: &str = "Going deeper";

const MAX_TAKEAWAYS: usize = 3;
/// Three takeaways of this many characters fit on a phone's first screen.
const MAX_TAKEAWAY_CHARS: usize = 140;
/// A takeaway shorter than this only introduces its point, so the next sentence is included too.
const MIN_TAKEAWAY_CHARS: usize = 50;

/// The recap of a lesson, or only of `main_part` if that is given.
pub fn points(lesson: &Lesson, main_part: Option<MainPart>) -> Vec<Block> {
    let mut blocks = lesson.remember.clone();
    if main_part.is_some() {
        blocks.retain_mut(strip_optional);
    }
    blocks
}

/// The opening sentences of the recap's first three bullet points or, if it has none, of whatever
/// it has instead.
pub fn takeaways(lesson: &Lesson) -> Vec<Vec<Inline>> {
    let mut blocks = lesson.remember.clone();
    blocks.retain_mut(strip_optional);
    let is_bulleted = |block: &Block| matches!(block, Block::List { ordered: false, .. });
    if blocks.iter().any(is_bulleted) {
        blocks.retain(is_bulleted);
    }
    let points = blocks.iter().flat_map(|block| match block {
        Block::List { items, .. } => items.iter().filter_map(|item| item.first()).collect(),
        _ => vec![block],
    });
    let paragraphs = points.filter_map(|point| match point {
        Block::Paragraph(text) => Some(opening_sentences(text)),
        _ => None,
    });
    paragraphs.take(MAX_TAKEAWAYS).collect()
}

/// Whether the recap has anything that its takeaways lack.
pub fn adds_to(takeaways: &[Vec<Inline>], recap: &[Block]) -> bool {
    let recap: Vec<_> = recap.iter().map(Block::plain).collect();
    let takeaways: Vec<_> = takeaways.iter().map(|text| plain(text)).collect();
    recap.join("\n") != takeaways.join("\n")
}

/// As many whole sentences as a takeaway has room for, and at least one.
fn opening_sentences(text: &[Inline]) -> Vec<Inline> {
    let sentences = sentences::split(text);
    let first = |count: usize| {
        let mut text = sentences[..count].concat();
        if let Some(Inline::Text(last)) = text.last_mut() {
            last.truncate(last.trim_end().len());
        }
        direction::mark_inlines(&mut text);
        text
    };
    let mut openings: Vec<_> = (1..=sentences.len()).map(first).collect();
    let length = |text: &Vec<Inline>| plain(text).trim_end().chars().count();
    let lead_ins = openings
        .iter()
        .filter(|text| length(text) < MIN_TAKEAWAY_CHARS);
    let shortest = lead_ins.count().min(openings.len() - 1);
    let longest = openings
        .iter()
        .rposition(|text| length(text) <= MAX_TAKEAWAY_CHARS);
    openings.swap_remove(longest.unwrap_or(0).max(shortest))
}

/// The terms that a lesson teaches. If `main_part` is given, terms that only the optional steps
/// mention are left out.
pub fn terms(lesson: &Lesson, main_part: Option<MainPart>) -> Vec<&Term> {
    let text = |steps: &[Step], recap: &[Block]| {
        let narration = steps.iter().map(|step| plain(&step.say));
        let lines: Vec<_> = narration.chain(recap.iter().map(Block::plain)).collect();
        lines.join("\n").to_ascii_lowercase()
    };
    let steps = main_part.map_or(lesson.steps.len(), |part| part.steps);
    let text_so_far = text(&lesson.steps[..steps], &points(lesson, main_part));
    let all_text = text(&lesson.steps, &lesson.remember);
    let is_only_ahead = |name: &str| all_text.contains(name) && !text_so_far.contains(name);
    lesson
        .teaches
        .iter()
        .filter(|name| !is_only_ahead(&name.to_ascii_lowercase()))
        .filter_map(|name| lesson.terms.iter().find(|term| term.name == *name))
        .collect()
}

/// Cuts each paragraph or list item off at its marker, and returns whether anything is left.
fn strip_optional(block: &mut Block) -> bool {
    match block {
        Block::Paragraph(text) => {
            text.truncate(text.iter().position(is_marker).unwrap_or(text.len()));
            !text.is_empty()
        }
        Block::List { items, .. } => {
            items.retain_mut(strip_optional_from_item);
            !items.is_empty()
        }
        Block::Quote(inner) => strip_optional_from_item(inner),
        Block::Heading(_) | Block::Code(_) | Block::Table { .. } => true,
    }
}

fn strip_optional_from_item(item: &mut Vec<Block>) -> bool {
    let is_marked =
        |block: &Block| matches!(block, Block::Paragraph(text) if text.iter().any(is_marker));
    if let Some(index) = item.iter().position(is_marked) {
        item.truncate(index + 1);
    }
    item.retain_mut(strip_optional);
    !item.is_empty()
}

fn is_marker(inline: &Inline) -> bool {
    matches!(inline, Inline::Strong(text) if plain(text).trim_end_matches(':') == OPTIONAL_PART_MARKER)
}
