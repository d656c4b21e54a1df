//! The space-time diagram on a system's stage.
//!
//! A system chooses the [lanes](Lane), [events](Event) and [messages](Arrow) that explain its
//! protocol, and then one of three layouts. The layout decides how an event can be marked.
//!
//! | layout | time runs | an event is marked by |
//! | --- | --- | --- |
//! | [`chart`](LaneDiagram::chart) | to the right, over an axis | a [`Caption`] |
//! | [`blocks`](LaneDiagram::blocks) | to the right, among a result's other blocks | any block |
//! | [`paint_steps`](LaneDiagram::paint_steps) | downwards, one row for each event | a [`Step`] |
//!
//! The page's own diagram, which shows the trace of any system, is [`SpaceTime`](crate::SpaceTime).

mod annotations;
mod blocks;
mod chart;
mod steps;

pub use annotations::{Annotations, Path};
pub use chart::Caption;
pub use steps::{Step, Symbol, steps_width};

use crate::display::Dash;
use crate::panel::Tone;

/// A lane's index and a time, which is in seconds unless the layout says otherwise.
pub type Moment = (usize, f64);

/// The events on some lanes and the messages between them. `M` marks an event.
#[derive(Debug)]
pub struct LaneDiagram<M> {
    /// The lanes, from top to bottom or from left to right.
    pub lanes: Vec<Lane>,
    /// The events. Later ones are drawn over earlier ones.
    pub events: Vec<Event<M>>,
    /// The messages. Later ones are drawn over earlier ones.
    pub arrows: Vec<Arrow>,
}

/// A node, or anything else that has a history of its own.
#[derive(Debug)]
pub struct Lane {
    /// Its heading.
    pub name: String,
    /// The colour of its heading. Only the step layout uses it.
    pub tone: Tone,
    /// Whether it has crashed. Only the step layout shows this.
    pub is_down: bool,
}

impl Lane {
    /// A lane with only a name.
    pub fn new(name: impl Into<String>) -> Self {
        Self {
            name: name.into(),
            tone: Tone::Ink,
            is_down: false,
        }
    }
}

/// Something that happened in a lane.
#[derive(Clone, Debug)]
pub struct Event<M> {
    /// The lane's index.
    pub lane: usize,
    /// When it happened or began.
    pub at: f64,
    /// When it ended; `None` if it took no time.
    pub until: Option<f64>,
    /// The mark that represents it.
    pub mark: M,
}

impl<M> Event<M> {
    /// An event that takes no time.
    pub fn instant((lane, at): Moment, mark: M) -> Self {
        Self {
            lane,
            at,
            until: None,
            mark,
        }
    }

    /// An event that lasts.
    pub fn span(from: Moment, until: f64, mark: M) -> Self {
        Self {
            until: Some(until),
            ..Self::instant(from, mark)
        }
    }
}

/// A message.
#[derive(Debug)]
pub struct Arrow {
    /// Where and when it was sent.
    pub from: Moment,
    /// Where and when it arrives, or would have.
    pub to: Moment,
    /// Its colour.
    pub tone: Tone,
    /// The pattern of its line, on a chart.
    pub dash: Dash,
    /// Whether it ends in a cross.
    pub is_lost: bool,
    /// The message's name in commands, so that it can be selected in the block layout; may be
    /// empty.
    pub id: String,
}

impl Arrow {
    /// A solid arrow for a message that arrives.
    #[must_use]
    pub fn new(from: Moment, to: Moment, tone: Tone) -> Self {
        Self {
            from,
            to,
            tone,
            dash: Dash::default(),
            is_lost: false,
            id: String::new(),
        }
    }
}
