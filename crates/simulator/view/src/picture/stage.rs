//! Runs side by side on the stage, each with its title and headline, and all drawn to the same
//! scale.

use super::paint::paint_alike;
use super::sizes::Sizes;
use super::{Align, Block, Picture, TextSize, column, row, space, text};
use crate::display::{DisplayList, Size};
use crate::panel::{Panel, View};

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

/// Panes that are painted together, so that comparable things have the same size in all of them.
#[derive(Default)]
pub struct Stage {
    panes: Vec<(Picture, Size)>,
}

impl Stage {
    /// Lays out each pane for its canvas, and highlights `marks`, the words that the narration
    /// mentions.
    #[must_use]
    pub fn new<'a>(panes: impl IntoIterator<Item = (&'a View, Size)>, marks: &[String]) -> Self {
        let views: Vec<(&View, Size)> = panes.into_iter().collect();
        let panes = views.iter().map(|&(view, size)| {
            let mut picture = pane(view, size);
            for (other, _) in views
                .iter()
                .filter(|(other, _)| !std::ptr::eq(*other, view))
            {
                picture.share_scales(&other.stage);
            }
            (picture, size)
        });
        let mut panes: Vec<(Picture, Size)> = panes.collect();
        for words in marks {
            let fits = panes.iter().map(|(picture, _)| picture.says(words));
            let best = fits.max().unwrap_or_default();
            for (picture, _) in &mut panes {
                picture.mark(words, best);
            }
        }
        Self { panes }
    }

    /// Empties the lists, one for each pane, and paints them.
    pub fn paint<'l>(&self, lists: impl IntoIterator<Item = &'l mut DisplayList>) {
        paint_alike(&self.panes, lists);
    }
}

/// Whether a pane's title, headline or picture contains these words.
#[must_use]
pub fn says(view: &View, words: &str) -> bool {
    pane(view, Size::new(1.0, 1.0)).says(words) > 0
}

/// A view's legend as a picture of its own, flush right beneath the results.
#[must_use]
pub fn legend(view: &View) -> Option<Panel> {
    let flush_right = || row([space().wide(1.0), view.legend.clone()]).gap(0.0);
    (view.legend != Block::default()).then(|| Picture::new(flush_right()).into())
}

/// A view as one picture, with its title and headline above the results or to their left.
fn pane(view: &View, size: Size) -> Picture {
    let mut picture = view.stage.clone();
    let unit = Sizes::at(size).unit;
    let beside = if size.width > WIDE_PANE_WIDTH * unit {
        (size.height < SHORT_PANE_HEIGHT * unit).then_some(HEADLINE_RATIO)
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
    let head: Vec<Block> = title.into_iter().chain(headline).collect();
    if head.is_empty() {
        return picture;
    }
    let body = std::mem::take(&mut picture.root).high(1.0);
    let head = column(head).gap(0.25);
    picture.root = match beside {
        Some(part) => row([head.wide(part).down(Align::Start), body.wide(1.0)]).gap(1.6),
        None => column([head, body]).gap(0.8),
    };
    picture
}
