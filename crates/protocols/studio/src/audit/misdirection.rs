//! Reads that cannot see a write, because it went to a store that they do not consult.
//!
//! Each store is checked only against the writes that it was sent, so such a read is never stale.
//! It is counted separately, or a design whose reads never meet its writes would look perfectly
//! consistent.

use faultline_sim::Time;

use super::Audit;
use crate::design::{Kind, settings};
use crate::message::{Answer, Operation, Outcome, Request};
use crate::plan::{Plan, Stores};
use crate::status::Misdirection;
use crate::table::Table;

/// Where each key's latest confirmed write went.
#[derive(Clone)]
pub(super) struct Destinations {
    by_key: Table<Destination>,
    /// The databases that any client's writes can reach.
    writable_databases: Stores,
    /// False if reads and writes are certain to have a store in common. No read can then be
    /// misdirected, so nothing needs to be recorded.
    can_diverge: bool,
}

#[derive(Clone, Copy)]
struct Destination {
    confirmed: Time,
    group: u16,
    stores: Stores,
}

impl Destinations {
    pub fn new(plan: &Plan) -> Self {
        let mut writable_databases = Stores::default();
        let mut can_diverge = false;
        let groups = || plan.design.parts_of(Kind::Clients);
        for group in groups() {
            let mix = settings::Clients::read(&plan.design.parts[group].settings);
            for (operation, share) in [
                (Operation::Write, mix.writes),
                (Operation::Payment, mix.payments),
            ] {
                let route = plan.route(group, operation);
                if share > 0 && route.stores.overlaps(plan.databases) {
                    writable_databases.include(route.stores.among(plan.databases));
                    can_diverge |= groups().any(|reader| {
                        let read = plan.route(reader, Operation::Read);
                        !read.certain.overlaps(route.certain)
                    });
                }
            }
        }
        Self {
            by_key: Table::default(),
            writable_databases,
            can_diverge,
        }
    }

    /// Records the databases that should have a write which has just been confirmed.
    pub fn add(&mut self, confirmed: Time, write: Request, stores: Stores) {
        if self.can_diverge && !stores.is_empty() {
            let destination = Destination {
                confirmed,
                group: write.group,
                stores,
            };
            self.by_key.insert(write.key, destination);
        }
    }

    pub fn size_bytes(&self) -> usize {
        self.by_key.size_bytes()
    }
}

impl Audit {
    /// Checks a complete response to a read, which was put together from these answers.
    pub(super) fn check_misdirection(
        &mut self,
        plan: &Plan,
        read: Request,
        answers: &[(Request, Answer)],
    ) {
        let Some(&latest) = self.destinations.by_key.get(read.key) else {
            return;
        };
        let mut consulted = Stores::default();
        for (_, answer) in answers {
            consulted.include(match answer.outcome {
                Outcome::Value(value) if plan.kind_of(answer.by) == Kind::Database => {
                    Stores::of(value.store)
                }
                // A value from a cache or a shared fetch counts as consulting every store on the
                // read's route.
                Outcome::Value(_) => plan.route(read.group.into(), Operation::Read).stores,
                _ => Stores::default(),
            });
        }
        // Groups of clients share their keys, but a group that has its own store, or reads from
        // none, does not expect to see another group's writes.
        let is_same_group = latest.group == read.group;
        let is_expected = is_same_group
            || !consulted.is_empty() && !consulted.overlaps(self.destinations.writable_databases);
        if !is_expected || latest.confirmed > read.began || consulted.overlaps(latest.stores) {
            return;
        }
        let first_part = |stores: Stores| {
            let store = stores.iter().next()?;
            Some(plan.stores[usize::from(store)].part)
        };
        self.findings.misdirected_reads += 1;
        self.findings.misdirected_own_reads += u64::from(is_same_group);
        if self.findings.first_misdirection.is_none() {
            self.findings.first_misdirection =
                first_part(latest.stores).map(|written_to| Misdirection {
                    read_from: first_part(consulted),
                    written_to,
                });
        }
    }
}
