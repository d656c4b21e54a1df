//! Where a new part goes when nothing is selected.

use super::insert::placement_hint;
use crate::design::error::Result;
use crate::design::{Design, DesignError, Item, Kind};

impl Design {
    /// Adds a part at its [best place](Self::best_place), and returns its index too.
    pub fn add(&self, kind: Kind) -> Result<(Self, usize)> {
        self.insert(kind, self.best_place(kind)?)
    }

    /// Where a part of this kind usually goes.
    ///
    /// # Errors
    /// There is no place for one. The message says what to do instead.
    pub fn best_place(&self, kind: Kind) -> Result<Item> {
        let tiers = self.tiers();
        let rank = |&part: &usize| {
            let part_kind = self.parts[part].kind;
            // Rank a queue's consumer after other services, because it gets no reads and the queue
            // already paces its work.
            let is_consumer = self.caller(part, Kind::Queue).is_some();
            let depth = tiers[part];
            let height = self.parts.len() - tiers[part];
            match kind {
                Kind::Limiter | Kind::Balancer | Kind::Queue | Kind::Outside => {
                    (part_kind == Kind::Clients, is_consumer, depth)
                }
                Kind::Service => (part_kind != Kind::Service, is_consumer, height),
                // Prefer to add a shard, and otherwise a store for a service that has none.
                Kind::Database if part_kind == Kind::Service => (
                    true,
                    !self.stores_behind(part).is_empty(),
                    if is_consumer { usize::MAX } else { height },
                ),
                _ => (false, is_consumer, height),
            }
        };
        let best = |fits: &dyn Fn(Item) -> bool| {
            (0..self.parts.len())
                .filter(|&part| fits(Item::Part(part)))
                .min_by_key(rank)
                .map(Item::Part)
                // A part that cannot go in front of all of another part's callers may still fit on
                // a single connection.
                .or_else(|| self.items().find(|&place| fits(place)))
        };
        let usual = best(&|place| self.clone().with_part(kind, place).is_some())
            .ok_or_else(|| DesignError::new(self.why_no_place(kind)))?;
        let is_valid = |place| self.insert(kind, place).is_ok();
        if is_valid(usual) {
            return Ok(usual);
        }
        // If every place breaks a rule, return the usual place, so that `insert` reports the broken
        // rule.
        Ok(best(&is_valid).unwrap_or(usual))
    }

    fn why_no_place(&self, kind: Kind) -> &'static str {
        let has = |kind| self.parts_of(kind).next().is_some();
        match kind {
            Kind::Router if has(kind) => {
                "The data is already sharded. Add a database to make another shard."
            }
            Kind::Router => "Add a database first, so that there is something to shard.",
            Kind::Balancer | Kind::Cache | Kind::Queue | Kind::Database | Kind::Outside
                if !has(Kind::Service) =>
            {
                "Add a service first, because this part works with one."
            }
            Kind::Balancer => {
                "Every service is already balanced. To spread the load further, add instances."
            }
            Kind::Cache if has(Kind::Database) => {
                "Every service already has a cache. To hold more, raise its capacity or add nodes."
            }
            Kind::Cache => "Add a database first, so that there is something to cache.",
            _ => placement_hint(kind),
        }
    }
}
