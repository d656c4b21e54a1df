//! A pane's title and headline, which give up their room before its picture does.

use super::sizes::Sizes;
use super::{Align, Block, Content, Picture, Run, Text, TextSize, column, either, row, text};
use crate::comparison::{first_figure, subject};
use crate::display::Size;
use crate::panel::View;

/// A pane that is shorter than `SHORT_PANE_HEIGHT` and wider than `WIDE_PANE_WIDTH`, as multiples
/// of the font size, has its headline to the left of its picture. `HEADLINE_RATIO` is the
/// headline's width relative to the picture's.
const SHORT_PANE_HEIGHT: f32 = 23.0;
const WIDE_PANE_WIDTH: f32 = 33.0;
const HEADLINE_RATIO: f32 = 0.34;
/// A pane no wider than `WIDE_PANE_WIDTH` has its headline on the left only if it is shorter than
/// `VERY_SHORT_PANE_HEIGHT`. The headline's relative width is then `NARROW_HEADLINE_RATIO`.
const VERY_SHORT_PANE_HEIGHT: f32 = 9.5;
const NARROW_HEADLINE_RATIO: f32 = 0.6;

/// The forms of a pane's title and headline, from the tallest down.
#[derive(Clone, Copy, Eq, Ord, PartialEq, PartialOrd)]
pub(super) enum Head {
    /// The title and its term, above a large figure.
    Full,
    /// The title, the figure and its caption as running text.
    Line,
    /// The same, with only the first words of the caption.
    Brief,
}

/// Whether a pane is so short that its head competes with its picture.
pub(super) fn is_short(size: Size) -> bool {
    size.height < SHORT_PANE_HEIGHT * Sizes::at(size).unit
}

/// A view as one picture, with its title and headline above the results or to their left.
pub(super) fn pane(view: &View, size: Size, head: Head) -> Picture {
    let mut picture = view.stage.clone();
    if view.title.is_empty() && view.headline == Block::default() {
        return picture;
    }
    let body = std::mem::take(&mut picture.root).high(1.0);
    picture.root = match running_head(view, head) {
        Some(line) => column([line, body]).gap(0.3),
        None => with_full_head(view, size, body),
    };
    picture
}

fn with_full_head(view: &View, size: Size, body: Block) -> Block {
    let unit = Sizes::at(size).unit;
    let beside = if size.width > WIDE_PANE_WIDTH * unit {
        is_short(size).then_some(HEADLINE_RATIO)
    } else {
        (size.height < VERY_SHORT_PANE_HEIGHT * unit).then_some(NARROW_HEADLINE_RATIO)
    };
    let title = (!view.title.is_empty()).then(|| {
        let title = text(view.title.clone()).strong().size(TextSize::Large);
        let term = if view.term.is_empty() {
            String::new()
        } else if beside == Some(HEADLINE_RATIO) {
            format!("\n{}", view.term)
        } else {
            format!("  {}", view.term)
        };
        title.and(term).quiet()
    });
    let headline = (view.headline != Block::default()).then(|| view.headline.clone());
    let head = column(title.into_iter().chain(headline)).gap(0.25);
    match beside {
        Some(part) => row([head.wide(part).down(Align::Start), body.wide(1.0)]).gap(1.6),
        None => column([head, body]).gap(0.8),
    }
}

/// The head as running text; `None` for the full form, or for a headline of several blocks.
fn running_head(view: &View, head: Head) -> Option<Block> {
    match head {
        Head::Full => None,
        Head::Line => running_headline(&view.title, &view.headline),
        Head::Brief => {
            let (figure, caption) = first_figure(&view.headline)?;
            Some(line(&view.title, figure, subject(caption).as_slice()))
        }
    }
}

fn running_headline(title: &str, headline: &Block) -> Option<Block> {
    match &headline.content {
        Content::Figure(figure, caption) => Some(line(title, figure, &caption.runs)),
        Content::Text(words) => Some(line(title, &Text::default(), &words.runs)),
        Content::Either(forms) => {
            let forms = forms.iter().map(|form| running_headline(title, form));
            Some(either(forms.collect::<Option<Vec<_>>>()?).wide(1.0))
        }
        _ => None,
    }
}

fn line(title: &str, figure: &Text, caption: &[Run]) -> Block {
    let figure = figure.runs.iter().map(|run| Run {
        words: format!("{} ", run.words).into(),
        size: TextSize::Large,
        strong: true,
        ..run.clone()
    });
    let caption = caption.iter().map(|run| Run {
        words: run.words.replace('\n', " ").into(),
        ..run.clone()
    });
    let mut line = text(format!("{title}  ")).strong();
    if let Content::Text(text) = &mut line.content {
        text.runs.extend(figure.chain(caption));
    }
    line
}
