//! What lies over the blocks of a picture, or behind them: links from one to the other, and bands
//! around several.

use serde::{Deserialize, Serialize};

use super::{Block, Line};
use crate::panel::{Label, Tone};

/// A line from one block to another: a wire, a message on its way, a flow.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Link {
    /// Where it begins.
    pub from: End,
    /// Where it ends.
    pub to: End,
    /// Its colour.
    pub tone: Tone,
    /// How it is drawn.
    pub line: Line,
    /// Its end has an arrow head.
    pub arrow: bool,
    /// Beside its middle; may be empty.
    pub label: Label,
    /// The id of the message on it, as commands name it; may be empty.
    pub message: Label,
    /// How far the message is on its way, from 0 to 1; none: it is not shown, or has arrived.
    pub progress: Option<f32>,
    /// The message is lost where it is, and the line ends there.
    pub lost: bool,
}

/// An end of a [`Link`].
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct End {
    /// The block's name.
    pub name: Label,
    /// Where on the block's scale, if that is a [`Track`](super::Track): a moment in its time.
    pub at: Option<f64>,
}

/// A block that is laid over others from the first to the last: behind them if it has a ground,
/// in front of them if it has an outline alone.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Band {
    /// The names of those others.
    pub over: Vec<Label>,
    /// From where to where on their scale; none: all of them. What begins where it ends is a
    /// line.
    pub span: Option<(f64, f64)>,
    /// What is laid there.
    pub block: Block,
}

/// A dashed line across heaps at the height of so many of their [dots](super::dots): a limit, a
/// fair share.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Level {
    /// The names of the heaps, or of tracks of narrow ones.
    pub over: Vec<Label>,
    /// How many things are as high.
    pub count: u32,
    /// What it means, above its right end.
    pub label: Label,
}

/// A dashed line across the heaps of these names, as high as so many things.
#[must_use]
pub fn level_line<N: Into<Label>>(
    over: impl IntoIterator<Item = N>,
    count: u32,
    label: impl Into<Label>,
) -> Level {
    Level {
        over: over.into_iter().map(Into::into).collect(),
        count,
        label: label.into(),
    }
}

/// A line between two blocks, which are given by name. An end may be a moment on a track:
/// `link(("A", 0.3), ("B", 0.7))` is a message that A sent at 0.3 and that reached B at 0.7.
#[must_use]
pub fn link(from: impl Into<End>, to: impl Into<End>) -> Link {
    Link {
        from: from.into(),
        to: to.into(),
        ..Link::default()
    }
}

/// A block that is laid over all from the first to the last of these names.
#[must_use]
pub fn band<N: Into<Label>>(over: impl IntoIterator<Item = N>, block: Block) -> Band {
    Band {
        over: over.into_iter().map(Into::into).collect(),
        span: None,
        block,
    }
}

macro_rules! end_of {
    ($($name:ty)+) => {$(
        impl From<$name> for End {
            fn from(name: $name) -> Self {
                let name = name.into();
                Self { name, at: None }
            }
        }

        impl From<($name, f64)> for End {
            fn from((name, at): ($name, f64)) -> Self {
                let (name, at) = (name.into(), Some(at));
                Self { name, at }
            }
        }
    )+};
}

end_of!(&str String Label);

impl Link {
    /// Its colour.
    #[must_use]
    pub fn tone(self, tone: Tone) -> Self {
        Self { tone, ..self }
    }

    /// How it is drawn.
    #[must_use]
    pub fn line(self, line: Line) -> Self {
        Self { line, ..self }
    }

    /// With an arrow head.
    #[must_use]
    pub fn arrow(self) -> Self {
        let arrow = true;
        Self { arrow, ..self }
    }

    /// With words beside its middle.
    #[must_use]
    pub fn label(self, label: impl Into<Label>) -> Self {
        let label = label.into();
        Self { label, ..self }
    }

    /// With a message so far on its way, from 0 to 1; its id is how commands name it.
    #[must_use]
    pub fn message(self, id: impl Into<Label>, progress: f32) -> Self {
        Self {
            message: id.into(),
            progress: Some(progress),
            ..self
        }
    }

    /// What was on it was lost so far on its way.
    #[must_use]
    pub fn lost(self, progress: f32) -> Self {
        Self {
            progress: Some(progress),
            lost: true,
            ..self
        }
    }
}

impl Band {
    /// Only from here to there on the scale of the tracks that it covers.
    #[must_use]
    pub fn span(self, from: f64, to: f64) -> Self {
        let span = Some((from, to));
        Self { span, ..self }
    }
}
