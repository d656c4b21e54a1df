//! Positions the cards of a plan, keeping the main line straight where there is space.

use faultline_view::display::Size;

use super::card::Card;
use super::plan::Plan;
use super::tiers::Tiers;

pub(super) struct Places {
    /// The card of each part.
    pub cards: Vec<Card>,
    /// For each node, the line across the flow on which connections meet it.
    pub across: Vec<f32>,
    /// For each tier, where it begins and ends along the flow.
    pub along: Vec<(f32, f32)>,
}

pub(super) fn place(tiers: &Tiers, plan: &Plan, canvas: Size) -> Places {
    let canvas_size = plan.oriented(canvas.width, canvas.height);
    let along = along(plan, canvas_size.x);
    let across = across(tiers, plan, canvas_size.y);
    let mut cards = plan.cards.clone();
    for (part, card) in cards.iter_mut().enumerate() {
        let (start, end) = along[tiers.tier[part]];
        let middle = card.body().center();
        if plan.vertical {
            (card.rect.x, card.rect.y) = (across[part] - middle.x, start + card.overhang());
        } else {
            (card.rect.x, card.rect.y) = (start, across[part] - middle.y);
            // Cards of almost the same width look better with exactly the same.
            let width = end - start - card.overhang();
            if width < card.rect.width * 1.4 || card.is_centred() {
                card.rect.width = card.rect.width.max(width);
            }
        }
    }
    Places {
        cards,
        across,
        along,
    }
}

/// Where each tier begins and ends along the flow. Spare length goes to the gaps that need it for
/// labels, then to all gaps up to a maximum, and the result is centred.
fn along(plan: &Plan, available: f32) -> Vec<(f32, f32)> {
    let gaps = plan.gaps.len().saturating_sub(1) as f32;
    let spare = (available - 2.0 * plan.margin().x - plan.length()).max(0.0);
    let requested: f32 = plan.label_gaps.iter().sum();
    let granted = requested.min(spare);
    let extra = ((spare - granted) / (gaps + 1.0)).min(plan.sizes.unit * 6.0);
    let mut end = (available - plan.length() - granted - extra * gaps) / 2.0 - extra;
    let next = |(tier, depth): (usize, &f32)| {
        end +=
            plan.gaps[tier] + plan.label_gaps[tier] * granted / requested.max(1.0) + extra + depth;
        (end - depth, end)
    };
    plan.depths.iter().enumerate().map(next).collect()
}

/// Moves a tier's nodes as near to their parents, or else their children, as their order allows.
fn align_with_neighbours(
    tiers: &Tiers,
    plan: &Plan,
    members: &[usize],
    forwards: bool,
    available: f32,
    across: &mut [f32],
) {
    const NEGLIGIBLE_WEIGHT: f32 = 1e-4;
    let offsets = offsets(plan, members, available);
    let weight = |node: usize| {
        if tiers.side(node) == 0 {
            1.0
        } else {
            NEGLIGIBLE_WEIGHT
        }
    };
    let preferred = |(&node, offset): (&usize, &f32)| {
        let neighbours = if forwards {
            &tiers.parents
        } else {
            &tiers.children
        };
        let mut sum = 0.0;
        let mut total = 0.0;
        for &other in &neighbours[node] {
            let pull = if forwards { 1.0 } else { weight(other) };
            sum += pull * across[other];
            total += pull;
        }
        match neighbours[node][..] {
            [] => (across[node] - offset, NEGLIGIBLE_WEIGHT),
            // Place the node far enough to the side of a tall parent card for the connection to
            // leave by that side.
            [parent]
                if forwards
                    && !plan.vertical
                    && members.len() > 1
                    && tiers.may_exit_sideways(parent, node) =>
            {
                let aside = plan.reach(parent).0 + 3.0 * plan.sizes.unit;
                (
                    sum + f32::from(tiers.side(node)) * aside - offset,
                    NEGLIGIBLE_WEIGHT,
                )
            }
            _ => {
                // If a caller is almost in line with one of its dependencies, line it up exactly.
                let mean = sum / total;
                let mut lines = neighbours[node].iter().map(|other| across[*other]);
                let aligned =
                    lines.find(|line| !forwards && (line - mean).abs() < 1.5 * plan.sizes.unit);
                (aligned.unwrap_or(mean) - offset, weight(node))
            }
        }
    };
    let shifts = isotonic_regression(members.iter().zip(&offsets).map(preferred));
    for ((node, offset), shift) in members.iter().zip(offsets).zip(shifts) {
        across[*node] = offset + shift;
    }
}

/// For each node, the line across the flow on which connections meet it.
pub(super) fn across(tiers: &Tiers, plan: &Plan, available: f32) -> Vec<f32> {
    let margin = plan.margin().y;
    let mut across = vec![0.0; tiers.tier.len()];
    let inside = available - 2.0 * margin;
    for members in &tiers.members {
        align_with_neighbours(tiers, plan, members, true, inside, &mut across);
    }
    let (mut low, mut high) = (0.0_f32, 0.0_f32);
    for (node, line) in across.iter().enumerate() {
        let (before, after) = plan.reach(node);
        (low, high) = (low.min(line - before), high.max(line + after));
    }
    let is_symmetrical = plan.vertical && 2.0 * high.max(-low) <= available - 2.0 * margin;
    let keeps_middle = is_symmetrical || high - low > available - 2.0 * margin;
    let shift = if keeps_middle {
        available / 2.0
    } else {
        (available - low - high) / 2.0
    };
    across.iter_mut().for_each(|line| *line += shift);
    if !tiers.is_chain {
        // In a backward pass, move callers apart to line up with their own dependencies.
        for members in tiers.members.iter().rev() {
            align_with_neighbours(tiers, plan, members, false, inside, &mut across);
            clamp_to_canvas(plan, members, available, &mut across);
        }
    }
    for members in &tiers.members {
        clamp_to_canvas(plan, members, available, &mut across);
        straighten(tiers, plan, members, available, &mut across);
    }
    across
}

/// Moves any of a tier's nodes that stick out of the canvas back inside, first from one edge and
/// then from the other.
fn clamp_to_canvas(plan: &Plan, members: &[usize], available: f32, across: &mut [f32]) {
    let mut edge = plan.margin().y;
    for &node in members {
        let (before, after) = plan.reach(node);
        across[node] = across[node].max(edge + before);
        edge = across[node] + after + plan.spacing();
    }
    edge = available - plan.margin().y;
    for &node in members.iter().rev() {
        let (before, after) = plan.reach(node);
        across[node] = across[node].min(edge - after);
        edge = across[node] - before - plan.spacing();
    }
}

/// Lines a node up with its parent where it almost is, because a slight bend looks like a mistake.
fn straighten(tiers: &Tiers, plan: &Plan, members: &[usize], available: f32, across: &mut [f32]) {
    for (index, &node) in members.iter().enumerate() {
        let Some(line) = tiers.parents[node].first().map(|parent| across[*parent]) else {
            continue;
        };
        let margin = plan.margin().y;
        let (before, after) = plan.reach(node);
        let low = members[..index].last().map_or(margin, |other| {
            across[*other] + plan.reach(*other).1 + plan.spacing()
        });
        let high = members.get(index + 1).map_or(available - margin, |other| {
            across[*other] - plan.reach(*other).0 - plan.spacing()
        });
        if (line - across[node]).abs() < 2.5 * plan.sizes.unit
            && low <= line - before
            && line + after <= high
        {
            across[node] = line;
        }
    }
}

/// The offsets of a tier's nodes across the flow, when packed at a comfortable spacing.
fn offsets(plan: &Plan, members: &[usize], available: f32) -> Vec<f32> {
    let spare = (available - plan.breadth(members)) / (members.len() + 2) as f32;
    let max_extra = plan.sizes.unit * if plan.vertical { 1.0 } else { 2.8 };
    let spacing = plan.spacing() + spare.clamp(0.0, max_extra);
    let mut edge = 0.0;
    let next = |node: &usize| {
        let (before, after) = plan.reach(*node);
        edge += spacing + before + after;
        edge - after
    };
    members.iter().map(next).collect()
}

/// Weighted isotonic regression: the ascending sequence nearest to the values, found by pooling
/// adjacent violators.
fn isotonic_regression(values: impl Iterator<Item = (f32, f32)>) -> Vec<f32> {
    let mut pools: Vec<(f32, f32, usize)> = Vec::new();
    for (mut mean, mut weight) in values {
        let mut count = 1;
        while let Some(pool) = pools.pop_if(|pool| pool.0 > mean) {
            mean = (mean * weight + pool.0 * pool.1) / (weight + pool.1);
            weight += pool.1;
            count += pool.2;
        }
        pools.push((mean, weight, count));
    }
    pools
        .into_iter()
        .flat_map(|(mean, _, count)| std::iter::repeat_n(mean, count))
        .collect()
}
