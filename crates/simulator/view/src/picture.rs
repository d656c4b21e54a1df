//! Pictures that systems compose as plain data.
//!
//! A [`Picture`] is a root block, usually a [`column`](column()) or a [`row`] of other blocks, plus
//! overlays such as links and bands. It describes content only: sizes and positions follow from the
//! canvas, on a phone as on a projector. A new kind of picture is composed from blocks, and needs
//! no registration.
//!
//! | to show | use |
//! | --- | --- |
//! | text, or a headline number | [`text`], [`figure`] |
//! | a quantity over time, or against another | [`chart`] |
//! | counts of keys, users or requests | [`dots`]; [`queue`] if they are waiting in a queue |
//! | events over time, or the entries of a log | [`track`], one beneath the other |
//! | a node, a log entry, a value | a text in a frame: [`round`](Block::round), [`filled`](Block::filled), [`boxed`](Block::boxed) |
//! | an arrangement of blocks | [`row`], [`column`](column()), [`grid`], [`places`] |
//! | a message, a wire | [`link`], between named blocks or between times on tracks |
//! | something that several blocks share | [`band`], over the blocks that it names |
//! | a limit, a fair share | [`level_line`], across heaps |
//! | the focus of attention | [`points_to`](Block::points_to), and [`marked`](Block::marked) for words that the narration mentions |
//! | a custom shape | [`drawing`] |
//!
//! # An example
//!
//! Two of three nodes have replicated a log entry, and the third is cut off:
//!
//! ```
//! use faultline_view::picture::*;
//! use faultline_view::{Panel, Tone, sentences};
//!
//! // One entry of a log, in the colour of its term.
//! let entry = |words: &str, term: u8| text(words).strong().filled(Tone::Series(term));
//! // A node with its log: entry n extends from n to n + 1.
//! let node = |name: &str, role: &str, log: &[(&str, u8)]| {
//!     let entries = log.iter().zip(1..).map(|((words, term), index)| {
//!         (f64::from(index), f64::from(index + 1), entry(words, *term))
//!     });
//!     [
//!         text(name).strong().round().outlined(Tone::Ink).node(name),
//!         text(role),
//!         track(1.0, 5.0, entries.collect::<Vec<_>>()).named(format!("log {name}")),
//!     ]
//! };
//! let numbers = (1..5).map(|index| {
//!     let at = f64::from(index) + 0.5;
//!     (at, at, text(index.to_string()).quiet())
//! });
//! let picture = Picture::new(column([
//!     figure("2 of 3").and("nodes have\n").and("“sushi!”").marked(),
//!     grid([
//!         [text(""), text("index").quiet(), track(1.0, 5.0, numbers)],
//!         node("1", "★ leader", &[("hi bob", 0), ("lunch?", 1), ("sushi!", 1)]),
//!         node("2", "follower", &[("hi bob", 0), ("lunch?", 1), ("sushi!", 1)]),
//!         node("3", "cut off", &[("hi bob", 0), ("lunch?", 1)]),
//!     ]),
//! ]))
//! .link(link("1", "2").tone(Tone::Series(1)).message("1.17", 0.5))
//! .link(link("1", "3").tone(Tone::Series(1)).lost(0.6))
//! // All three logs agree up to here.
//! .band(band(["log 1", "log 3"], space().line(Line::Thick)).span(3.0, 3.0));
//!
//! let words = sentences::panel(&Panel::from(picture));
//! assert_eq!(words[0], "2 of 3 nodes have “sushi!”.");
//! ```
//!
//! # Rules
//!
//! - **Size.** Along each axis a block has a minimum and a preferred length. Heaps of dots, tracks
//!   and their containers share the remaining space, equally unless [`Block::wide`] or
//!   [`Block::high`] gives them weights. If space is short, [`Block::optional`] blocks are dropped
//!   first, a row that [`wraps`](Block::wraps) becomes a column, and [`either`] uses its next
//!   alternative. A pane's title and headline shrink to a line before its chart is lost, so a chart
//!   needs no text as its last alternative.
//! - **Names** connect blocks. [`Block::named`] lets links, bands and pointers refer to a block,
//!   and [`Block::node`] also makes it a target for the pointer and the keyboard.
//! - **Colours** are roles. [`Tone::Series`](crate::Tone::Series) identifies a node or a series,
//!   always together with a label. Vermillion ([`Tone::Bad`](crate::Tone::Bad)) means failure, and
//!   yellow is reserved for [`marked`](Block::marked) text.
//! - **The text alternative** consists of the texts in reading order. [`Block::says`] overrides a
//!   block's part of it.

mod block;
mod charts;
mod dots;
mod drawing;
mod figure;
mod frame;
mod head;
mod layout;
mod letters;
mod marks;
mod over;
mod paint;
mod sizes;
mod stage;

pub use block::*;
pub use charts::chart;
pub use drawing::{Drawing, strut, with_least_height, word};
pub use frame::{Fill, Frame, FrameShape, Line};
pub use over::*;
pub(crate) use paint::paint;
pub(crate) use sizes::Sizes;
pub use stage::{Stage, legend, says};

use serde::{Deserialize, Serialize};

use crate::{Label, Panel};

/// A picture: see the [module](self).
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Picture {
    /// The title, shown when the picture is beside a stage; may be empty.
    pub title: Label,
    /// The root of the tree of blocks.
    pub root: Block,
    /// Lines from one block to another.
    pub links: Vec<Link>,
    /// Overlays that span several blocks, behind or over them.
    pub bands: Vec<Band>,
    /// Dashed lines across heaps.
    pub levels: Vec<Level>,
}

impl Picture {
    /// A picture of a block.
    #[must_use]
    pub fn new(root: Block) -> Self {
        Self {
            root,
            ..Self::default()
        }
    }

    /// An empty picture, for a system that has no results to show. Its mechanism then gets the
    /// whole stage.
    #[must_use]
    pub fn none() -> Self {
        Self::new(space())
    }

    /// Sets the title, which is shown when the picture is beside a stage.
    #[must_use]
    pub fn titled(self, title: impl Into<Label>) -> Self {
        let title = title.into();
        Self { title, ..self }
    }

    /// Adds a line from one block to another.
    #[must_use]
    pub fn link(mut self, link: Link) -> Self {
        self.links.push(link);
        self
    }

    /// Adds a dashed line across heaps.
    #[must_use]
    pub fn level(mut self, level: Level) -> Self {
        self.levels.push(level);
        self
    }

    /// Lays a block over others.
    #[must_use]
    pub fn band(mut self, band: Band) -> Self {
        self.bands.push(band);
        self
    }
}

impl From<Picture> for Panel {
    fn from(picture: Picture) -> Self {
        Self::Picture(Box::new(picture))
    }
}
