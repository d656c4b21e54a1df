//! Stores the scenery: the headlines, regions, tables and message styles that a protocol draws
//! around its nodes. `_stage.py` is the Python side of this interface.

use std::rc::Rc;

use faultline_runtime::code::Datum;
use faultline_sim::{NodeId, World};

use super::process::{Line, Machine};
use super::widgets::{Card, Fields};

/// The styles of messages that have arrived are pruned only once about this many have built up, so
/// that pruning is rare.
const SPARE_STYLES: usize = 32;

#[derive(Clone, Default)]
pub struct Scenery {
    /// The latest results of the `@stage` functions.
    blocks: Vec<Rc<Datum>>,
    /// The results of `@message_style`, by the message's sender and serial number.
    styles: Vec<((NodeId, u32), Rc<Datum>)>,
    /// Each sender and receiver between which a visible message has been sent so far. The diagram
    /// draws a link for each pair.
    routes: Vec<(NodeId, NodeId)>,
    /// Each node's latest card, and the longest that each of its parts has been.
    cards: Vec<(Rc<Card>, Rc<Card>)>,
}

impl Scenery {
    pub fn blocks(&self) -> impl Iterator<Item = Fields<'_>> {
        self.blocks.iter().map(|block| Fields::of(block))
    }

    pub fn style(&self, from: NodeId, serial: u32) -> Option<Fields<'_>> {
        let found = self.styles.iter().rfind(|(key, _)| *key == (from, serial));
        found.map(|(_, style)| Fields::of(style))
    }

    /// The card for which room is reserved at a node. It only ever grows, so that nodes do not move
    /// as their text changes.
    pub fn largest_card(&self, node: NodeId) -> Option<&Card> {
        self.cards.get(node.index()).map(|(_, largest)| &**largest)
    }

    pub fn is_route(&self, from: NodeId, to: NodeId) -> bool {
        self.routes.contains(&(from, to))
    }

    pub fn note_sends(&mut self, lines: &[(NodeId, Line)]) {
        for (from, line) in lines {
            if let Line::Sent(to, packet) = line
                && !self.is_route(*from, *to)
                && !self
                    .style(*from, packet.serial)
                    .is_some_and(|style| style.flag(4))
            {
                self.routes.push((*from, *to));
            }
        }
    }

    pub fn note_cards(&mut self, world: &World<Machine>) {
        self.cards
            .resize_with(world.nodes().len(), Default::default);
        for (node, (latest, largest)) in world.nodes().iter().zip(&mut self.cards) {
            if !Rc::ptr_eq(latest, &node.card) {
                *latest = Rc::clone(&node.card);
                Rc::make_mut(largest).grow(latest);
            }
        }
    }

    /// Applies the observer's changes: the stage's blocks, with None for those that are unchanged,
    /// and the styles of new messages.
    pub fn take(&mut self, changes: &Datum, world: &World<Machine>) {
        let changes = Fields::of(changes);
        if let Some(Datum::List(blocks)) = changes.get(0) {
            self.blocks.resize(blocks.len(), Rc::new(Datum::None));
            for (stored, block) in self.blocks.iter_mut().zip(blocks) {
                if *block != Datum::None {
                    *stored = Rc::new(block.clone());
                }
            }
        }
        if self.styles.len() > 2 * world.counts().in_flight as usize + SPARE_STYLES {
            let in_flight: Vec<_> = world
                .in_flight()
                .map(|flight| (flight.from, flight.message.serial))
                .collect();
            self.styles.retain(|(key, _)| in_flight.contains(key));
        }
        for entry in changes.list(1).each() {
            if let (Some(from), Some(style)) = (world.config().find(entry.text(0)), entry.get(2)) {
                let serial = entry.number(1).unwrap_or_default() as u32;
                self.styles.push(((from, serial), Rc::new(style.clone())));
            }
        }
    }
}
