//! Orders the nodes within each tier, so that few connections cross.

use super::tiers::Tiers;

/// How many times the tiers are sorted backwards and forwards. More seldom help.
const SWEEPS: usize = 4;
/// The most connections into a tier for which crossings are minimised. That takes quadratic time,
/// and with more connections no order is readable anyway.
const ARRIVALS_MAX: usize = 80;

/// How many of the edges that end at `first` cross those of a later node, which end at `second`.
fn crossings_between(first: &[usize], second: &[usize], position: &[usize]) -> usize {
    let crossings_of = |end: &usize| {
        let others = second.iter();
        others
            .filter(|other| position[**other] < position[*end])
            .count()
    };
    first.iter().map(crossings_of).sum()
}

impl Tiers {
    /// Orders the nodes of each tier. Ties follow the design's order, to which edits only append,
    /// and another order is taken only if it has fewer crossings. An edit therefore seldom shuffles
    /// a tier.
    pub(super) fn order(&mut self) {
        let tiers = 0..self.members.len();
        let position = &mut vec![0; self.tier.len()];
        for tier in tiers.clone() {
            self.sort(tier, tier.saturating_sub(1), position);
        }
        if self.is_chain || tiers.clone().any(|tier| self.arrivals(tier) > ARRIVALS_MAX) {
            return;
        }
        let total = |crossings: &[usize]| crossings.iter().sum::<usize>();
        let mut best = self.members.clone();
        self.crossings = self.count_crossings(position);
        for _ in 0..SWEEPS {
            if total(&self.crossings) == 0 {
                break;
            }
            for tier in tiers.clone().rev().skip(1) {
                self.sort(tier, tier + 1, position);
            }
            for tier in tiers.clone().skip(1) {
                self.sort(tier, tier - 1, position);
            }
            for tier in tiers.clone().rev().chain(tiers.clone()) {
                self.sift(tier, position);
            }
            let crossings = self.count_crossings(position);
            if total(&crossings) < total(&self.crossings) {
                best = self.members.clone();
                self.crossings = crossings;
            }
        }
        self.members = best;
    }

    /// Sorts a tier by the mean position of its nodes' neighbours in an adjacent one. A node that
    /// has none there stays where it is.
    fn sort(&mut self, tier: usize, reference_tier: usize, position: &mut [usize]) {
        let edges = if reference_tier < tier {
            &self.parents
        } else {
            &self.children
        };
        let moves = |node: &usize| reference_tier != tier && !edges[*node].is_empty();
        let mut moving = self.members[tier].clone();
        moving.retain(moves);
        moving.sort_by_cached_key(|&node| {
            let sum: usize = edges[node].iter().map(|other| position[*other]).sum();
            let mean = sum * 1_000 / edges[node].len();
            (mean, position[node], self.side(node), self.part[node])
        });
        let slots = self.members[tier].iter_mut().filter(|node| moves(node));
        slots.zip(moving).for_each(|(slot, node)| *slot = node);
        self.record_positions(tier, position);
    }

    /// Moves each node of a tier in turn to the place where its edges cross the fewest others.
    fn sift(&mut self, tier: usize, position: &mut [usize]) {
        let cost = |first: usize, second: usize| {
            (crossings_between(&self.parents[first], &self.parents[second], position)
                + crossings_between(&self.children[first], &self.children[second], position))
                as isize
        };
        let members = &mut self.members[tier];
        for node in members.clone() {
            members.retain(|other| *other != node);
            let mut change = 0;
            let mut best = (0, position[node], 0);
            for (slot, &neighbour) in (1_usize..).zip(members.iter()) {
                change += cost(neighbour, node) - cost(node, neighbour);
                best = best.min((change, slot.abs_diff(position[node]), slot));
            }
            members.insert(best.2, node);
        }
        self.record_positions(tier, position);
    }

    fn record_positions(&self, tier: usize, position: &mut [usize]) {
        for (index, node) in self.members[tier].iter().enumerate() {
            position[*node] = index;
        }
    }

    fn count_crossings(&self, position: &[usize]) -> Vec<usize> {
        let count = |members: &Vec<usize>| {
            let mut count = 0;
            for (index, second) in members.iter().enumerate() {
                for first in &members[..index] {
                    count +=
                        crossings_between(&self.parents[*first], &self.parents[*second], position);
                }
            }
            count
        };
        self.members.iter().map(count).collect()
    }
}
