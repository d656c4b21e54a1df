//! The settings of one direction of a link, and latency distributions.

use serde::{Deserialize, Serialize};

use crate::{Span, Stream};

/// A distribution of one-way message latency.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Latency {
    /// Always this long.
    Constant(Span),
    /// Uniformly distributed between two inclusive bounds.
    Uniform {
        /// The minimum.
        min: Span,
        /// The maximum.
        max: Span,
    },
    /// At least `floor`, and an exponentially distributed span on top.
    Exponential {
        /// The minimum.
        floor: Span,
        /// The mean of the exponential part.
        mean: Span,
    },
    /// Normally distributed, cut off below zero.
    Normal {
        /// The mean.
        mean: Span,
        /// The standard deviation.
        deviation: Span,
    },
}

impl Latency {
    fn mean(&self) -> Span {
        match *self {
            Latency::Constant(mean) | Latency::Normal { mean, .. } => mean,
            Latency::Uniform { min, max } => Span(min.0.midpoint(max.0)),
            Latency::Exponential { floor, mean } => floor + mean,
        }
    }

    /// Draws a latency.
    pub fn draw(&self, stream: &mut Stream) -> Span {
        match *self {
            Latency::Constant(span) => span,
            Latency::Uniform { min, max } => stream.span(min, max),
            Latency::Exponential { floor, mean } => floor + stream.exp_span(mean),
            Latency::Normal { mean, deviation } => {
                // The cast saturates at zero.
                Span((mean.0 as f64 + stream.normal() * deviation.0 as f64) as u64)
            }
        }
    }
}

/// One direction of a link.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Link {
    /// How long a message takes.
    pub latency: Latency,
    /// Share of messages lost, 0 to 100.
    pub loss_percent: f64,
    /// Share of messages delivered twice, 0 to 100.
    pub duplicate_percent: f64,
    /// Share of messages held back, 0 to 100.
    pub reorder_percent: f64,
    /// A message held back takes up to this much longer.
    pub reorder_by: Span,
    /// Whether messages arrive in the order they were sent, as on a TCP connection. Messages
    /// delayed by `reorder_percent` are exempt: they neither wait for earlier messages nor block
    /// later ones.
    pub fifo: bool,
    /// Whether the link is cut.
    pub cut: bool,
}

impl Link {
    /// A link with this latency that neither loses nor duplicates messages. It is not FIFO.
    pub const fn new(latency: Latency) -> Self {
        Self {
            latency,
            loss_percent: 0.0,
            duplicate_percent: 0.0,
            reorder_percent: 0.0,
            reorder_by: Span::ZERO,
            fifo: false,
            cut: false,
        }
    }

    /// This link with every setting that it shares with `common` set to zero.
    pub(super) fn without(&self, common: &Link) -> Self {
        let unless_shared = |value: f64, common: f64| if value == common { 0.0 } else { value };
        Self {
            latency: if self.latency == common.latency {
                Latency::Constant(Span::ZERO)
            } else {
                self.latency
            },
            loss_percent: unless_shared(self.loss_percent, common.loss_percent),
            duplicate_percent: unless_shared(self.duplicate_percent, common.duplicate_percent),
            reorder_percent: unless_shared(self.reorder_percent, common.reorder_percent),
            ..*self
        }
    }

    /// Copies each setting in which `other` is worse.
    pub(super) fn worsen_to(&mut self, other: &Link) {
        if other.latency.mean() > self.latency.mean() {
            self.latency = other.latency;
        }
        self.loss_percent = self.loss_percent.max(other.loss_percent);
        self.duplicate_percent = self.duplicate_percent.max(other.duplicate_percent);
        if other.reorder_percent > self.reorder_percent {
            self.reorder_percent = other.reorder_percent;
            self.reorder_by = other.reorder_by;
        }
    }

    /// Whether the link only adds latency.
    pub(super) fn only_adds_latency(&self) -> bool {
        self.is_reliable() && !self.fifo && !self.cut
    }

    /// Whether the link has no random loss, duplication or reordering.
    pub(super) fn is_reliable(&self) -> bool {
        self.loss_percent <= 0.0 && self.duplicate_percent <= 0.0 && self.reorder_percent <= 0.0
    }
}
