//! Runs side by side on the stage, each with its title and headline, and all drawn to the same
//! scale.

use super::head::{Head, is_short, pane};
use super::paint::paint_alike;
use super::{Block, Picture, row, space};
use crate::display::{DisplayList, Size};
use crate::panel::{Panel, View};

/// Panes that are painted together, so that comparable things have the same size in all of them.
#[derive(Default)]
pub struct Stage<'a> {
    panes: Vec<(&'a View, Size)>,
    marks: Vec<String>,
}

/// What the panes have lost for lack of room, with the worst loss first.
#[derive(Clone, Copy, Default, Eq, Ord, PartialEq, PartialOrd)]
struct Losses {
    graphics: usize,
    texts: usize,
    flat_charts: usize,
}

impl<'a> Stage<'a> {
    /// A stage with a canvas of the given size for each pane. It highlights `marks`, the words that
    /// the narration mentions.
    #[must_use]
    pub fn new(panes: impl IntoIterator<Item = (&'a View, Size)>, marks: &[String]) -> Self {
        Self {
            panes: panes.into_iter().collect(),
            marks: marks.to_vec(),
        }
    }

    /// Empties the lists, one for each pane, and paints them. In short panes, the titles and
    /// headlines shrink as far as that helps the pictures.
    pub fn paint<'l>(&self, lists: impl IntoIterator<Item = &'l mut DisplayList>) {
        let mut lists: Vec<&mut DisplayList> = lists.into_iter().collect();
        let mut best = (self.paint_with(Head::Full, &mut lists), Head::Full);
        let mut painted = Head::Full;
        let may_shrink = self.panes.iter().any(|(_, size)| is_short(*size));
        for head in [Head::Line, Head::Brief] {
            if may_shrink && best.0 != Losses::default() {
                best = best.min((self.paint_with(head, &mut lists), head));
                painted = head;
            }
        }
        if painted != best.1 {
            self.paint_with(best.1, &mut lists);
        }
    }

    fn paint_with(&self, head: Head, lists: &mut [&mut DisplayList]) -> Losses {
        paint_alike(
            &self.pictures(head),
            lists.iter_mut().map(|list| &mut **list),
        );
        let mut losses = Losses::default();
        for ((view, _), list) in self.panes.iter().zip(lists) {
            losses.graphics += usize::from(!list.has_graphic && view.stage.root.needs_graphic());
            losses.texts += list.omitted().len();
            losses.flat_charts += usize::from(list.has_flat_chart());
        }
        losses
    }

    fn pictures(&self, head: Head) -> Vec<(Picture, Size)> {
        let pictures = self.panes.iter().map(|&(view, size)| {
            let mut picture = pane(view, size, head);
            for (other, _) in &self.panes {
                if !std::ptr::eq(*other, view) {
                    picture.share_scales(&other.stage);
                }
            }
            (picture, size)
        });
        let mut pictures: Vec<(Picture, Size)> = pictures.collect();
        for words in &self.marks {
            let fits = pictures.iter().map(|(picture, _)| picture.says(words));
            let best = fits.max().unwrap_or_default();
            for (picture, _) in &mut pictures {
                picture.mark(words, best);
            }
        }
        pictures
    }
}

/// Whether a pane's title, headline or picture contains these words.
#[must_use]
pub fn says(view: &View, words: &str) -> bool {
    pane(view, Size::new(1.0, 1.0), Head::Full).says(words) > 0
}

/// A view's legend as a picture of its own, flush right beneath the results.
#[must_use]
pub fn legend(view: &View) -> Option<Panel> {
    let flush_right = || row([space().wide(1.0), view.legend.clone()]).gap(0.0);
    (view.legend != Block::default()).then(|| Picture::new(flush_right()).into())
}
