//! Prose and stages as HTML, for the page, for paper and for the command line. Every text is
//! escaped: there is no way to write an element.

use faultline_lesson::glossary::{LINK_PREFIX, Term};
use faultline_lesson::{Block, Inline, Step, fragment};
use faultline_view::display::{DisplayList, Size};
use faultline_view::picture::Stage;
use faultline_view::svg::{self, Description, escaped};
use faultline_view::theme::Theme;
use faultline_view::{View, sentences};

use crate::Session;

/// Pixels between panes.
const GAP: f32 = 48.0;
/// The width in pixels below which a stage stacks its panes vertically.
const STACK_BELOW_WIDTH: f32 = 700.0;
/// The longest formula, in characters, that is kept on one line. Longer ones may wrap to fit a
/// phone.
const FORMULA_MAX: usize = 20;
const OPERATORS: [&str; 14] = [
    "=", "≠", "≈", "<", ">", "≤", "≥", "+", "−", "-", "±", "×", "÷", "/",
];
const UNITS: &str = "ns µs ms s min h millisecond second minute hour day bit byte KB MB GB %";

/// Wraps the HTML `inner` in an element. `start` is the element's name, perhaps with attributes.
pub fn element(start: &str, inner: &str) -> String {
    let (name, _) = start.split_once(' ').unwrap_or((start, ""));
    format!("<{start}>{inner}</{name}>")
}

/// A self-contained HTML document, with its CSS inline.
pub fn document(title: &str, css: &str, body: &str) -> String {
    let title = escaped(title);
    format!(
        "<!doctype html>\n<html lang=\"en\">\n<meta charset=\"utf-8\">\n<title>{title}</title>\n\
         <style>{css}</style>\n{body}\n</html>\n"
    )
}

/// Blocks, one after the other.
pub fn blocks(blocks: &[Block]) -> String {
    blocks.iter().map(block).collect()
}

fn block(block: &Block) -> String {
    match block {
        Block::Paragraph(text) => element("p", &inlines(text)),
        Block::Heading(text) => element("h3", &inlines(text)),
        Block::List { ordered, items } => {
            let items = items.iter().map(|item| match &item[..] {
                [Block::Paragraph(text)] => element("li", &inlines(text)),
                item => element("li", &blocks(item)),
            });
            element(
                if *ordered { "ol" } else { "ul" },
                &items.collect::<String>(),
            )
        }
        Block::Code(text) => {
            let lines: Vec<_> = text.lines().map(escaped).collect();
            // `tabindex` lets keyboard users focus and scroll the code.
            element("pre tabindex=0", &element("code", &lines.join("\n")))
        }
        Block::Quote(inner) => element("blockquote", &blocks(inner)),
        Block::Table { head, rows } => {
            let row = |start, cells: &[Vec<Inline>]| {
                let cells = cells.iter().map(|cell| element(start, &inlines(cell)));
                element("tr", &cells.collect::<String>())
            };
            let head = element("thead", &row("th scope=col", head));
            let rows: String = rows.iter().map(|cells| row("td", cells)).collect();
            element("table", &(head + &element("tbody", &rows)))
        }
    }
}

/// Text within a block.
pub fn inlines(text: &[Inline]) -> String {
    joined(text.iter().map(inline))
}

/// Joins rendered parts, moving any punctuation that follows a term's button into the term's span.
/// Otherwise a line could break between the two.
fn joined(parts: impl Iterator<Item = String>) -> String {
    let mut html = String::new();
    for part in parts {
        let words = part.trim_start_matches(|mark| ".,:;?!)。，、：；？！）،؛؟".contains(mark));
        let end = html.strip_suffix("</span>").map_or(html.len(), str::len);
        html.insert_str(end, &part[..part.len() - words.len()]);
        html += words;
    }
    html
}

/// A step's narration, with its bold words highlighted as they are on the stage.
pub fn sentence(step: &Step) -> String {
    marked(&step.say)
}

/// Like [`sentence`], for part of a narration.
pub fn marked(text: &[Inline]) -> String {
    let rendered = text.iter().map(|part| match part {
        Inline::Strong(words) => element("mark", &inlines(words)),
        other => inline(other),
    });
    joined(rendered)
}

fn inline(inline: &Inline) -> String {
    match inline {
        Inline::Text(words) => escaped(&unbroken(words)),
        Inline::Emphasis(inner) => element("em", &inlines(inner)),
        Inline::Strong(inner) => element("strong", &inlines(inner)),
        Inline::Code(text) => element("code", &escaped(text)),
        Inline::Link { to, text } => {
            if let Some(id) = to.strip_prefix(LINK_PREFIX) {
                let id = escaped(id);
                let start = format!("button type=button class=term popovertarget=\"term-{id}\"");
                return element("span class=unbroken", &element(&start, &inlines(text)));
            }
            let to = if to.starts_with("https://") {
                to.clone()
            } else {
                fragment::of_lesson(to)
            };
            element(&format!("a href=\"{}\"", escaped(&to)), &inlines(text))
        }
    }
}

/// Plain text with no-break spaces inside short formulas, such as "N = 3", and between a number and
/// its unit. It is not escaped.
pub fn unbroken(text: &str) -> String {
    let words: Vec<_> = text.split(' ').collect();
    let belong_together = |left: &&str, right: &&str| {
        let is_number = left.ends_with(|last: char| last.is_ascii_digit());
        (is_number && is_unit(right)) || OPERATORS.contains(left) || OPERATORS.contains(right)
    };
    let phrases = words.chunk_by(belong_together).map(|words| {
        let phrase = words.join("\u{a0}");
        if phrase.chars().count() <= FORMULA_MAX {
            phrase
        } else {
            words.join(" ")
        }
    });
    phrases.collect::<Vec<_>>().join(" ")
}

/// Whether a word is a unit, including plurals and rates such as "requests/s".
fn is_unit(word: &str) -> bool {
    let word = word.trim_end_matches(['.', ',', ':', ';', '?', '!', ')', '"', '”']);
    let is_named = |unit: &str| matches!(word.strip_prefix(unit), Some("" | "s"));
    word.ends_with("/s") || UNITS.split(' ').any(is_named)
}

/// The popovers that terms in a text open. A page needs them once.
pub fn definitions(terms: &[Term]) -> String {
    let definition = |term: &Term| {
        let link = format!("a href=\"{}\"", fragment::of_term(&term.id()));
        let parts = [
            element("b", &escaped(&term.heading())),
            element("p", &escaped(&unbroken(&term.definition))),
            element(&link, "Open the glossary"),
        ];
        let start = format!("div popover class=definition id=\"term-{}\"", term.id());
        element(&start, &parts.concat())
    };
    terms.iter().map(definition).collect()
}

/// The stage at the cursor in light colours, laid out for a size; it shrinks to the available
/// width.
pub fn stage(session: &Session, stage_size: Size) -> String {
    let panes = 0..session.pane_count();
    let views: Vec<_> = panes.map(|pane| session.view(pane)).collect();
    let marks = session.current_step().map(Step::marks).unwrap_or_default();
    results(session, &views, &marks, stage_size)
}

/// Like [`stage`], for given views of the session's panes and with given highlights.
pub fn results(session: &Session, views: &[View], marks: &[String], stage_size: Size) -> String {
    let Size { width, height, .. } = stage_size;
    let count = views.len() as f32;
    let stacked =
        width < STACK_BELOW_WIDTH || session.lesson().is_some_and(|lesson| lesson.stacked);
    let size = if stacked {
        Size::new(width, height / count)
    } else {
        Size::new((width - GAP * (count - 1.0)) / count, height)
    };
    let mut lists: Vec<_> = views.iter().map(|_| DisplayList::new()).collect();
    Stage::new(views.iter().map(|view| (view, size)), marks).paint(&mut lists);
    let pictures = views.iter().zip(&lists).map(|(view, list)| {
        let title = sentences::headline(view).unwrap_or_else(|| "The stage".to_owned());
        let description = Description {
            title: &title,
            description: "",
        };
        svg::write(list, size, &Theme::LIGHT, description)
    });
    let start = if stacked {
        "figure class='drawing stacked'"
    } else {
        "figure class=drawing"
    };
    element(start, &pictures.collect::<String>())
}

/// A pane's mechanism at the cursor in light colours; it shrinks to the available width.
pub fn mechanism(session: &Session, pane: usize, size: Size) -> String {
    let picture = svg::mechanism(&session.view(pane), size, &session.focus(), &Theme::LIGHT);
    element("figure class=drawing", &picture)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn short_formulas_and_amounts_stay_on_one_line() {
        for expected in [
            "",
            "all N~=~3 replicas, since R~+~W~>~N.",
            "It costs N~×~(N~−~1) messages, or 2f~+~1.",
            "After 1.5~s (or 20~ms), 39~requests/s for 2~minutes?",
            " node 2 sends 3 and  node 1 has none ",
            "offset = ((t2 − t1) + (t3 − t4)) / 2 at 5~s",
        ] {
            let found = unbroken(&expected.replace('~', " "));
            assert_eq!(found.replace('\u{a0}', "~"), expected);
        }
    }

    #[test]
    fn prose_is_unbroken_but_code_can_still_be_copied() {
        let text = [Inline::Text("R < 2".into()), Inline::Code("r = 2".into())];
        assert_eq!(inlines(&text), "R\u{a0}&lt;\u{a0}2<code>r = 2</code>");
    }
}
