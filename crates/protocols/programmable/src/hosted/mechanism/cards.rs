//! The layout for a wide stage: each node's card, which shows its state, stands beside the node,
//! facing away from the cluster.

use faultline_view::display::{Point, Rect};
use faultline_view::mechanism::{Pen, Side};
use faultline_view::{Label, NodeKind, NodeStatus, Tone, Topology};

use super::{Actor, Stage, items, radius, side};
use crate::hosted::item::Item;
use crate::hosted::widgets::Card;

/// Lengths in units of the font size: from one line of a card to the next, around its contents, and
/// between cards.
const PITCH: f32 = 1.42;
const PADDING: (f32, f32) = (0.55, 0.25);
const GAP: f32 = 0.3;
/// A card's preferred and maximum widths, then the cluster's minimum, preferred and maximum widths.
const CARD_PREFERRED: f32 = 12.0;
const CARD_MAX: f32 = 17.0;
const CLUSTER_WIDTHS: (f32, f32, f32) = (17.0, 24.0, 38.0);

/// A card's first line: a name and a role. Only a client's name is included, because its shape has
/// no room for it.
fn title(card: &Card, cluster: &Topology, index: usize) -> [Label; 2] {
    let node = &cluster.nodes[index];
    let has_card = !card.role.is_empty() || !card.rows.is_empty();
    let name = (node.kind == NodeKind::Client && has_card).then(|| node.name.clone());
    [name.unwrap_or_default(), card.role.clone()]
}

fn height(card: &Card, title: &[Label; 2], pen: &Pen) -> f32 {
    match card.rows.len() + usize::from(title.iter().any(|part| !part.is_empty())) {
        0 => 0.0,
        lines => (lines as f32 * PITCH + 2.0 * PADDING.1) * pen.unit,
    }
}

/// The width of the column of labels.
fn gutter(card: &Card, pen: &Pen) -> f32 {
    let labels = card
        .rows
        .iter()
        .map(|row| pen.small(Tone::Muted).width(&row.label));
    labels.fold(0.0, f32::max) + pen.unit * 0.5
}

/// The width that a card needs, where `measure` measures a row's items.
fn needed_width(
    card: &Card,
    [name, role]: &[Label; 2],
    measure: fn(&[Item], &Pen) -> f32,
    pen: &Pen,
) -> f32 {
    let bold = pen.small(Tone::Ink).bold();
    let title = bold.width(name) + pen.unit * 0.5 + bold.width(role);
    let rows = card.rows.iter().map(|row| measure(&row.items, pen));
    let rows = gutter(card, pen) + rows.fold(0.0, f32::max);
    title.max(rows) + 2.0 * PADDING.0 * pen.unit
}

/// The width that all cards share; none if there is too little room. For a given stage it takes one
/// of only two values, so that the nodes rarely move.
fn width(cards: &[Card], titles: &[[Label; 2]], pen: &Pen) -> Option<f32> {
    let widest = |measure| {
        let pairs = cards.iter().zip(titles);
        pairs.fold(0.0, |max, (card, title)| {
            needed_width(card, title, measure, pen).max(max)
        })
    };
    let width_beside =
        |cluster: f32| ((pen.area.width / pen.unit - cluster) / 2.0).min(CARD_MAX) * pen.unit;
    let narrow = width_beside(CLUSTER_WIDTHS.1).min(CARD_PREFERRED * pen.unit);
    let wide = width_beside(CLUSTER_WIDTHS.0);
    if widest(items::width) <= narrow {
        Some(narrow)
    } else {
        Some(wide).filter(|wide| widest(items::least_width) <= *wide)
    }
}

/// Draws the cluster with its cards; false, and nothing is drawn, if they do not fit.
pub fn paint(stage: &Stage, cards: &[Card], cluster: &Topology, pen: &mut Pen) -> bool {
    let titles = cards.iter().enumerate();
    let titles: Vec<_> = titles.map(|(at, card)| title(card, cluster, at)).collect();
    let has_rows = cards.iter().any(|card| !card.rows.is_empty());
    let Some(width) = width(cards, &titles, pen).filter(|_| has_rows) else {
        return false;
    };
    let pairs = cards.iter().zip(&titles);
    let heights: Vec<_> = pairs
        .map(|(card, title)| height(card, title, pen))
        .collect();
    let Some((middle, centres, rects)) = arrange(stage, width, &heights, pen) else {
        return false;
    };
    let mut unlabelled = cluster.clone();
    for (node, [name, _]) in unlabelled.nodes.iter_mut().zip(&titles) {
        node.role = Label::default();
        if !name.is_empty() {
            node.label = Label::default();
        }
    }
    let mut layout = stage.layout(&unlabelled, pen, pen.area, &centres);
    layout.area = middle;
    for spot in &mut layout.spots {
        // The card is on the outer side, so "Crashed" goes elsewhere.
        spot.side = match spot.side {
            Side::Above | Side::Below => Side::Right,
            _ => Side::Below,
        };
    }
    layout.paint(&unlabelled, pen);
    for (index, rect) in rects
        .iter()
        .enumerate()
        .filter(|(_, rect)| rect.height > 0.0)
    {
        let is_up = cluster.nodes[index].status == NodeStatus::Up;
        paint_card(&cards[index], &titles[index], is_up, *rect, pen);
    }
    true
}

/// The room between the cards, the nodes' centres and the cards' places; none if any would overlap.
fn arrange(
    stage: &Stage,
    width: f32,
    heights: &[f32],
    pen: &Pen,
) -> Option<(Rect, Vec<Point>, Vec<Rect>)> {
    let unit = pen.unit;
    let reach = radius(pen.area, pen) * 1.3 + pen.unit * GAP;
    let half = (pen.area.width / 2.0).min(width + CLUSTER_WIDTHS.2 / 2.0 * unit);
    let bounds = Rect::around(pen.area.center(), half, pen.area.height / 2.0);
    let middle = bounds.inset(width, 0.0);
    let inner = middle.inset(reach, reach);
    let mut centres = Vec::new();
    let mut rects = Vec::new();
    for (Actor { place, .. }, &height) in stage.nodes.iter().zip(heights) {
        let mut centre = inner.at(place.x, place.y);
        let across = reach + width / 2.0;
        let down = reach + height / 2.0;
        let (dx, dy) = match side(*place) {
            Side::Left => (-across, 0.0),
            Side::Right => (across, 0.0),
            Side::Above => {
                centre.y = centre.y.max(inner.y + height);
                (0.0, -down)
            }
            Side::Below => {
                centre.y = centre.y.min(inner.bottom() - height);
                (0.0, down)
            }
        };
        centres.push(centre);
        rects.push(
            Rect::around(centre.moved(dx, dy), width / 2.0, height / 2.0).kept_within(bounds),
        );
    }
    for column_side in [Side::Left, Side::Right] {
        let mut column: Vec<_> = (0..rects.len())
            .filter(|index| side(stage.nodes[*index].place) == column_side && heights[*index] > 0.0)
            .collect();
        column.sort_by_key(|index| (centres[*index].y * 16.0) as i32);
        spread(&mut rects, &column, bounds, unit * GAP);
    }
    let is_clear = |(index, rect): (usize, &Rect)| {
        let rect = rect.inset(0.5, 0.5);
        let node = |centre: &Point| Rect::around(*centre, reach * 0.7, reach * 0.7);
        let mut others = rects[..index].iter().filter(|other| other.height > 0.0);
        heights[index] == 0.0
            || bounds.contains(&rect)
                && !others.any(|other| other.overlaps(&rect))
                && !centres.iter().any(|centre| node(centre).overlaps(&rect))
    };
    let is_clear = rects.iter().enumerate().all(is_clear);
    is_clear.then_some((middle, centres, rects))
}

/// Pushes a column of cards apart, downwards and then back up from the bottom.
fn spread(rects: &mut [Rect], column: &[usize], within: Rect, gap: f32) {
    let mut top = within.y;
    for index in column {
        let rect = &mut rects[*index];
        rect.y = rect.y.max(top);
        top = rect.bottom() + gap;
    }
    let mut bottom = within.bottom();
    for index in column.iter().rev() {
        let rect = &mut rects[*index];
        rect.y = rect.y.min(bottom - rect.height);
        bottom = rect.y - gap;
    }
}

fn paint_card(card: &Card, [name, role]: &[Label; 2], is_up: bool, rect: Rect, pen: &mut Pen) {
    let unit = pen.unit;
    // Opaque, because a link or a partition may pass beneath it.
    (pen.list).rect(rect, unit * 0.8, Some(Tone::Paper.into()), None);
    pen.panel(rect);
    pen.reserve(rect);
    let inner = rect.inset(PADDING.0 * unit, PADDING.1 * unit);
    let mut at = Point::new(inner.x, inner.y + PITCH * unit / 2.0);
    if !name.is_empty() || !role.is_empty() {
        let tone = if is_up {
            card.tone.unwrap_or(Tone::Ink)
        } else {
            Tone::Muted
        };
        let name_rect = pen.text(name, at, pen.small(Tone::Ink).bold());
        let indent = if name.is_empty() {
            0.0
        } else {
            name_rect.width + unit * 0.5
        };
        pen.text(role, at.moved(indent, 0.0), pen.small(tone).bold());
        at.y += PITCH * unit;
    }
    let gutter = gutter(card, pen);
    for row in &card.rows {
        pen.text(&row.label, at, pen.small(Tone::Muted));
        items::paint(&row.items, at.moved(gutter, 0.0), inner.width - gutter, pen);
        at.y += PITCH * unit;
    }
}
