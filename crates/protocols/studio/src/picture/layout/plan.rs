//! Chooses the direction of flow, and the largest and most detailed cards with which a design fits
//! its canvas.

use faultline_view::display::{Point, Size};

use super::card::{Card, Detail, Form, TextSizes};
use super::place;
use super::tiers::Tiers;

/// A level of detail: the font size of names, the form and detail that a tier's cards have if they
/// fit, and the minimum gap after a tier in units.
type Level = (f32, Form, Detail, f32);

/// The levels for a left-to-right layout, from the roomiest to the most compact.
const LEFT_TO_RIGHT: &[Level] = &[
    (22.0, Form::Full, Detail::Captions, 3.6),
    (19.0, Form::Full, Detail::Captions, 3.6),
    (17.0, Form::Full, Detail::Captions, 3.6),
    (15.0, Form::Full, Detail::Captions, 3.0),
    (14.0, Form::Full, Detail::Captions, 2.4),
    (14.0, Form::Compact, Detail::Captions, 2.6),
    (13.0, Form::Compact, Detail::Captions, 2.2),
    (13.0, Form::Narrow, Detail::Captions, 2.0),
    (13.0, Form::Narrow, Detail::Cylinders, 1.8),
];
const TOP_TO_BOTTOM: &[Level] = &[
    (15.0, Form::Full, Detail::Captions, 2.6),
    (14.0, Form::Full, Detail::Captions, 2.4),
    (14.0, Form::Compact, Detail::Captions, 2.2),
    (13.0, Form::Compact, Detail::Captions, 2.2),
    (13.0, Form::Flat, Detail::Captions, 1.65),
    (13.0, Form::Flat, Detail::Cylinders, 1.5),
    (13.0, Form::Flat, Detail::Bars, 1.65),
];
/// The levels for a canvas that has to scroll anyway: left to right, then top to bottom.
const SCROLLING: [Level; 2] = [LEFT_TO_RIGHT[7], TOP_TO_BOTTOM[4]];

/// The level for a canvas of unlimited size.
const FULL_DETAIL: Level = LEFT_TO_RIGHT[3];
/// The gap, in units, that has room for a connection's label: left to right, then top to bottom.
const LABEL_GAPS: [f32; 2] = [6.4, 5.2];

/// The cards of a design, sized but not yet positioned.
pub(super) struct Plan {
    pub vertical: bool,
    pub sizes: TextSizes,
    /// The card of each part.
    pub cards: Vec<Card>,
    /// For each tier, its length along the flow.
    pub depths: Vec<f32>,
    /// For each tier, the minimum gap before it.
    pub gaps: Vec<f32>,
    /// For each tier, the extra gap that its labels would need.
    pub label_gaps: Vec<f32>,
    /// Whether every tier has the cards that the level asks for.
    is_uniform: bool,
}

/// Whether to prefer a top-to-bottom layout. A phone's stage always does, however short it is, so
/// that the layout never rotates when a panel opens.
fn prefers_vertical(canvas: Size) -> bool {
    canvas.width < (canvas.height * 1.5).max(440.0 * canvas.scale)
}

impl Plan {
    /// The plan for a canvas, at a smaller scale if none is legible.
    pub fn best(tiers: &Tiers, mut canvas: Size) -> Self {
        loop {
            match Self::fitting(tiers, canvas) {
                Ok(plan) => return plan,
                Err(fit) if canvas.scale > 0.05 && fit > 0.0 => {
                    canvas.scale *= fit.clamp(0.5, 0.98)
                }
                Err(_) => return Self::new(tiers, SCROLLING[0], false, canvas),
            }
        }
    }

    pub fn needed(tiers: &Tiers, available: Size) -> Size {
        if Self::fitting(tiers, available).is_ok() {
            return available;
        }
        let vertical = prefers_vertical(available);
        // Plan twice: more room across the flow can give a tier different cards, which may need
        // more room along it.
        (0..2).fold(available, |canvas, _| {
            let plan = Self::new(tiers, SCROLLING[usize::from(vertical)], vertical, canvas);
            let min_size = plan.minimum_size(tiers, true);
            Size {
                width: canvas.width.max(min_size.x.ceil()),
                height: canvas.height.max(min_size.y.ceil()),
                ..canvas
            }
        })
    }

    pub fn full_detail_size(tiers: &Tiers) -> Size {
        let plan = Self::new(tiers, FULL_DETAIL, false, Size::new(1e4, 1e4));
        let min_size = plan.minimum_size(tiers, true);
        Size::new(min_size.x.ceil(), (min_size.y * 1.2).ceil())
    }

    /// The first plan that fits, or else the factor by which the nearest would have to shrink.
    fn fitting(tiers: &Tiers, canvas: Size) -> Result<Self, f32> {
        let largest = (canvas.width / 54.0).min(canvas.height / 21.0) / canvas.scale;
        let mut nearest = 0.0_f32;
        for vertical in [prefers_vertical(canvas), !prefers_vertical(canvas)] {
            let levels = if vertical {
                TOP_TO_BOTTOM
            } else {
                LEFT_TO_RIGHT
            };
            for &level in levels.iter().filter(|level| level.0 <= largest.max(15.0)) {
                let plan = Self::new(tiers, level, vertical, canvas);
                let min_size = plan.minimum_size(tiers, level.0 >= 14.0);
                let fit = (canvas.width / min_size.x).min(canvas.height / min_size.y);
                // If a crowded tier needed smaller cards than this level's, accept the plan only if
                // its text is already small. Otherwise try the next level, since large text is not
                // worth the loss of detail.
                if fit >= 1.0 && (plan.is_uniform || level.0 <= if vertical { 13.0 } else { 14.0 })
                {
                    return Ok(plan);
                }
                nearest = nearest.max(fit);
            }
        }
        Err(nearest)
    }

    fn new(tiers: &Tiers, (unit, form, detail, gap): Level, vertical: bool, canvas: Size) -> Self {
        let sizes = TextSizes::new(unit, canvas.scale);
        let card = |part: usize, style| Card::new(&tiers.contents[part], style, sizes, vertical);
        let count = tiers.contents.len();
        let mut plan = Self {
            vertical,
            sizes,
            cards: (0..count).map(|part| card(part, (form, detail))).collect(),
            depths: Vec::new(),
            gaps: Vec::new(),
            label_gaps: Vec::new(),
            is_uniform: true,
        };
        let available = plan.oriented(canvas.width, canvas.height).y - 2.0 * plan.margin().y;
        let tight = if form == Form::Narrow {
            form
        } else {
            Form::Compact
        };
        let plain = detail.min(Detail::Cylinders);
        let smaller: &[(Form, Detail)] = if vertical {
            &[(tight, detail), (tight, plain), (Form::Narrow, plain)]
        } else {
            &[
                (tight, detail),
                (tight, plain),
                (tight, Detail::Bars),
                (Form::Flat, Detail::Bars),
            ]
        };
        for (tier, members) in tiers.members.iter().enumerate() {
            let parts = || members.iter().copied().filter(|node| *node < count);
            for style in smaller {
                if plan.breadth(members) > available {
                    plan.is_uniform = false;
                    parts().for_each(|part| plan.cards[part] = card(part, *style));
                }
            }
            let depth = |part: usize| {
                let card = &plan.cards[part];
                plan.oriented(card.rect.width, card.rect.height).x + card.overhang()
            };
            let depth = parts().map(depth).fold(0.0, f32::max);
            plan.depths.push(depth);
            // The more connections fan out or cross, the more room their buttons need.
            let crowd =
                tiers.arrivals(tier).saturating_sub(2).min(6) + tiers.crossings[tier].min(12);
            let gap = if tier == 0 {
                0.0
            } else {
                gap + 0.4 * crowd as f32
            };
            let has_labels = tiers.labelled.iter().any(|&(from, to)| {
                let has_own_room =
                    !vertical && members.len() > 1 && tiers.may_exit_sideways(from, to);
                tiers.tier[to] == tier && !has_own_room
            });
            let label_gap = if has_labels {
                (LABEL_GAPS[usize::from(vertical)] - gap).max(0.0)
            } else {
                0.0
            };
            plan.gaps.push(gap * sizes.unit);
            plan.label_gaps.push(label_gap * sizes.unit);
        }
        if !tiers.is_chain && !vertical && plan.is_uniform {
            plan.shorten_tiers(tiers, canvas.height);
        }
        plan
    }

    /// Shortens each tier whose longest cards have no outgoing connections, and so can extend
    /// alongside the next tier's cards.
    fn shorten_tiers(&mut self, tiers: &Tiers, available: f32) {
        let across = place::across(tiers, self, available);
        for (tier, pair) in tiers.members.windows(2).enumerate() {
            let (mut low, mut high) = (f32::MAX, f32::MIN);
            let callers = pair[1].iter().flat_map(|node| &tiers.parents[*node]);
            for &node in callers.chain(&pair[1]) {
                let (before, after) = self.reach(node);
                low = low.min(across[node] - before - self.spacing());
                high = high.max(across[node] + after + self.spacing());
            }
            let mut depth = 0.0_f32;
            for &part in pair[0].iter().filter(|node| !tiers.is_lane(**node)) {
                let (before, after) = self.reach(part);
                let card = &self.cards[part];
                let is_clear = across[part] + after < low || across[part] - before > high;
                let beyond = if is_clear {
                    self.gaps[tier + 1] + self.sizes.unit
                } else {
                    0.0
                };
                depth = depth.max(card.rect.width + card.overhang() - beyond);
            }
            self.depths[tier] = depth;
        }
    }

    /// Converts lengths along and across into x and y, or back.
    pub fn oriented(&self, first: f32, second: f32) -> Point {
        if self.vertical {
            Point::new(second, first)
        } else {
            Point::new(first, second)
        }
    }

    /// The minimum margin at the canvas's edges, along and across.
    pub fn margin(&self) -> Point {
        let (along, across) = if self.vertical {
            (0.35, 0.35)
        } else {
            (0.8, 0.5)
        };
        Point::new(along * self.sizes.unit, across * self.sizes.unit)
    }

    /// The minimum space between neighbours in a tier.
    pub fn spacing(&self) -> f32 {
        self.sizes.unit * 0.6
    }

    /// How far a node reaches to either side of the line on which connections meet it.
    pub fn reach(&self, node: usize) -> (f32, f32) {
        let Some(card) = self.cards.get(node) else {
            return (self.sizes.unit * 0.6, self.sizes.unit * 0.6);
        };
        let middle = card.body().center();
        if self.vertical {
            (middle.x, card.rect.width - middle.x + card.overhang())
        } else {
            (middle.y + card.overhang(), card.rect.height - middle.y)
        }
    }

    /// The minimum length of a tier across the flow.
    pub fn breadth(&self, members: &[usize]) -> f32 {
        let reaches = members.iter().map(|node| self.reach(*node));
        reaches
            .map(|(before, after)| before + after + self.spacing())
            .sum::<f32>()
            - self.spacing()
    }

    /// The minimum length of all tiers along the flow.
    pub fn length(&self) -> f32 {
        self.depths.iter().chain(&self.gaps).sum()
    }

    /// The minimum width and height of the canvas.
    fn minimum_size(&self, tiers: &Tiers, with_labels: bool) -> Point {
        let labels = if with_labels {
            self.label_gaps.iter().sum()
        } else {
            0.0
        };
        let breadths = tiers.members.iter().map(|members| self.breadth(members));
        let margin = self.margin();
        self.oriented(
            self.length() + labels + 2.0 * margin.x,
            breadths.fold(0.0, f32::max) + 2.0 * margin.y,
        )
    }
}
