//! Pictures that systems compose as plain data.
//!
//! A [`Picture`] is a block, mostly a [`column`](column()) or a [`row`] of others, and what is laid over
//! them. It says what there is to see; how large things are and where they stand follows from the
//! canvas, on a phone as on a projector. There is nothing to register: who wants to show something
//! new puts blocks together.
//!
//! | to show | take |
//! | --- | --- |
//! | words, and the one large number | [`text`], [`figure`] |
//! | a quantity over time, or against another | [`chart`] |
//! | how many of what: keys, people, requests | [`dots`]; [`queue`] where they wait for their turn |
//! | what happened when, or what stands where in a log | [`track`], one beneath the other |
//! | a machine, a log entry, a value | a text in a frame: [`round`](Block::round), [`filled`](Block::filled), [`boxed`](Block::boxed) |
//! | who stands where | [`row`], [`column`](column()), [`grid`], [`places`] |
//! | a message, a wire | [`link`], from name to name or from moment to moment |
//! | what several have in common | [`band`], over all that it names |
//! | a limit, a fair share | [`level_line`], across heaps |
//! | the one thing to look at | [`points_to`](Block::points_to), and [`marked`](Block::marked) for what the lesson's sentence names |
//! | a shape that nobody has drawn yet | [`drawing`] |
//!
//! # An example
//!
//! Two of three machines have agreed on the entries of a log, and one is cut off:
//!
//! ```
//! use faultline_view::picture::*;
//! use faultline_view::{Panel, Tone, sentences};
//!
//! // One entry of a log, in the colour of its term.
//! let entry = |words: &str, term: u8| text(words).strong().filled(Tone::Series(term));
//! // A machine with its log: entry n reaches from n to n + 1.
//! let machine = |name: &str, role: &str, log: &[(&str, u8)]| {
//!     let entries = log.iter().zip(1..).map(|((words, term), place)| {
//!         (f64::from(place), f64::from(place + 1), entry(words, *term))
//!     });
//!     [
//!         text(name).strong().round().outlined(Tone::Ink).node(name),
//!         text(role),
//!         track(1.0, 5.0, entries.collect::<Vec<_>>()).named(format!("log {name}")),
//!     ]
//! };
//! let numbers = (1..5).map(|place| {
//!     let at = f64::from(place) + 0.5;
//!     (at, at, text(place.to_string()).quiet())
//! });
//! let picture = Picture::new(column([
//!     figure("2 of 3").and("machines have\n").and("“sushi!”").marked(),
//!     grid([
//!         [text(""), text("place").quiet(), track(1.0, 5.0, numbers)],
//!         machine("1", "★ leader", &[("hi bob", 0), ("lunch?", 1), ("sushi!", 1)]),
//!         machine("2", "follower", &[("hi bob", 0), ("lunch?", 1), ("sushi!", 1)]),
//!         machine("3", "cut off", &[("hi bob", 0), ("lunch?", 1)]),
//!     ]),
//! ]))
//! .link(link("1", "2").tone(Tone::Series(1)).message("1.17", 0.5))
//! .link(link("1", "3").tone(Tone::Series(1)).lost(0.6))
//! // All have agreed up to here.
//! .band(band(["log 1", "log 3"], space().line(Line::Thick)).span(3.0, 3.0));
//!
//! let words = sentences::panel(&Panel::from(picture));
//! assert_eq!(words[0], "2 of 3 machines have “sushi!”.");
//! ```
//!
//! # Rules
//!
//! - **Room.** Along each axis a block has a least length, and one that it likes. Heaps, tracks and
//!   what holds them take what is left over, in equal parts unless [`Block::wide`] or
//!   [`Block::high`] say otherwise. Where there is too little, [`Block::optional`] blocks go first,
//!   a row that [`wraps`](Block::wraps) becomes a column, and [`either`] takes its next block.
//! - **Names** connect. [`Block::named`] gives one to links, bands and pointers;
//!   [`Block::node`] makes the block a target for pointer and keyboard besides.
//! - **Colours** are roles. [`Tone::Series`](crate::Tone::Series) says who or which, and a printed
//!   word says it as well; vermillion ([`Tone::Bad`](crate::Tone::Bad)) is broken, yellow is only what is
//!   [`marked`](Block::marked).
//! - **Sentences** for who does not see it are the texts in reading order; [`Block::says`] puts
//!   others in their place.

mod block;
mod charts;
mod dots;
mod drawing;
mod figure;
mod frame;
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
    /// Above it where it stands beside a stage; may be empty.
    pub title: Label,
    /// What stands where.
    pub root: Block,
    /// Lines from one block to another.
    pub links: Vec<Link>,
    /// What lies behind or over several blocks.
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

    /// The results of a system that has nothing to add to its mechanism, which then gets the room.
    #[must_use]
    pub fn none() -> Self {
        Self::new(space())
    }

    /// With a title, which it has where it stands beside a stage.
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
