//! Lays out the parts and connections of a design on a canvas.
//!
//! This is a layered drawing after Sugiyama. Parts are arranged in tiers, a connection that skips a
//! tier has a lane of its own there, and connections bend only where there is no part. The layout
//! depends on nothing but the design and the canvas, so nothing moves during a run, and the page
//! can place real buttons over it.
//!
//! "Along" is the direction in which requests flow, and "across" the one within a tier.

mod card;
mod contents;
mod foot;
mod order;
mod place;
mod plan;
mod route;
mod tiers;

use faultline_view::display::{Point, Rect, Size};

use crate::design::Design;

pub(super) use card::{Card, Detail, Form, TextSizes};
use plan::Plan;
pub(super) use route::Route;
use tiers::Tiers;

/// The positions of a design's parts and connections, which its methods take by index.
#[derive(Clone, Debug)]
pub struct Layout {
    pub(super) cards: Vec<Card>,
    pub(super) routes: Vec<Route>,
    pub(super) sizes: TextSizes,
    vertical: bool,
}

/// The canvas that a design needs in order to be legible: `available` itself if that is large
/// enough.
pub fn needed(design: &Design, available: Size) -> Size {
    Plan::needed(&Tiers::of(design), available)
}

/// The smallest canvas on which every card has all its detail, and every label has room.
pub(super) fn full_detail_size(design: &Design) -> Size {
    Plan::full_detail_size(&Tiers::of(design))
}

impl Layout {
    /// Lays a design out. On less than it [needs](needed), everything shrinks, including the text.
    pub fn new(design: &Design, canvas: Size) -> Self {
        let tiers = Tiers::of(design);
        let plan = Plan::best(&tiers, canvas);
        let places = place::place(&tiers, &plan, canvas);
        Self {
            routes: route::all(&tiers, &plan, &places),
            cards: places.cards,
            sizes: plan.sizes,
            vertical: plan.vertical,
        }
    }

    /// A part's card.
    pub fn part(&self, part: usize) -> Rect {
        self.cards[part].rect
    }

    /// Where each of a part's machines can be pointed at.
    pub fn machines(&self, part: usize) -> Vec<Rect> {
        let card = &self.cards[part];
        (0..card.machines)
            .map(|index| card.machine(index))
            .collect()
    }

    /// The corners of a connection, from the caller to its arrowhead.
    pub fn connection(&self, connection: usize) -> &[Point] {
        &self.routes[connection].points
    }

    /// The middle of the button that inserts a part into a connection.
    pub fn plus(&self, connection: usize) -> Point {
        self.routes[connection].plus
    }

    /// The radius of the insert buttons, for which the layout leaves space.
    pub fn plus_radius(&self) -> f32 {
        self.sizes.plus_radius()
    }

    /// The connection that is nearest to a point, and its distance.
    pub fn nearest_connection(&self, at: Point) -> Option<(usize, f32)> {
        let distances = self.routes.iter().map(|route| route.distance(at));
        distances.enumerate().min_by(|a, b| a.1.total_cmp(&b.1))
    }

    /// Whether requests flow from top to bottom, rather than from left to right.
    pub fn is_vertical(&self) -> bool {
        self.vertical
    }
}
