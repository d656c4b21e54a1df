//! How far the last update has spread.

use faultline_sim::{Flight, Span, Status, World};

use super::process::{Message, Node};
use super::{Census, Gossip, live};

/// The state of the last update.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Progress {
    /// No node has been updated.
    NoUpdate,
    /// Some live nodes are still without it.
    Spreading,
    /// Every live node has it.
    Complete,
    /// Every node that has it has stopped passing it on.
    DiedOut,
    /// No live node has it.
    Lost,
}

impl Gossip {
    pub(super) fn progress(&self, world: &World<Node>, census: Census) -> Progress {
        let settings = world.config();
        let can_die_out = settings.is_rumour() && settings.anti_entropy == Span::ZERO;
        let is_silent = |id| world.node(id).hot == 0 || !self.is_informed(world.node(id));
        let ending = match census.informed {
            _ if self.last_update.is_none() => return Progress::NoUpdate,
            0 => Progress::Lost,
            all if all == census.live => return Progress::Complete,
            _ if can_die_out && live(world).all(is_silent) => Progress::DiedOut,
            _ => return Progress::Spreading,
        };
        if world
            .in_flight()
            .any(|flight| self.brings_update(world, &flight))
        {
            Progress::Spreading
        } else {
            ending
        }
    }

    /// Whether a message carries the last update to a live node that lacks it.
    pub(super) fn brings_update(&self, world: &World<Node>, flight: &Flight<'_, Message>) -> bool {
        let carried = flight.message.versions().zip(self.last_update);
        carried.is_some_and(|(versions, last_update)| {
            versions.of(last_update.node.0) >= last_update.version
        }) && world.status(flight.to) != Some(Status::Down)
            && !self.is_informed(world.node(flight.to))
    }
}
