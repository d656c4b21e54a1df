//! Which stores must keep a write.
//!
//! A store must keep a write if it confirmed it on the way to the client's answer, or is behind a
//! queue that did. A store behind a failed optional call is not blamed for losing the write, unless
//! the write is then in no database at all. A read from that store can still miss the write, and
//! counts as stale.

use faultline_sim::{NodeId, World};

use super::Audit;
use super::sources::Sources;
use crate::Machine;
use crate::message::{Answer, Request, RequestId};
use crate::plan::{Plan, Stores};
use crate::status::LossCause;

/// A store's obligation to keep a write.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Obligation {
    /// Nothing is known yet about whether the store has to keep the write.
    Open,
    /// The store has confirmed the write itself.
    Accepted,
    /// The optional call that should have brought the write here failed.
    Skipped,
    /// A queue's consumer has finished with the write, along a route that does not lead here.
    Waived,
}

impl Audit {
    /// Checks the answer that a client has received.
    pub(super) fn on_finished(&mut self, world: &World<Machine>, request: Request, answer: Answer) {
        if answer.outcome.failure().is_some() {
            return self.on_failed(world, request);
        }
        if request.is_read() && answer.receipt.is_none() {
            self.check_misdirection(world.config(), request, &[(request, answer)]);
            self.check_read(world, request, answer, true);
            return;
        }
        let sources = self.receipts.sources(world.config(), request, answer);
        self.findings.degraded += u64::from(sources.is_degraded);
        if !request.is_read() {
            return self.confirm(world, request, &sources);
        }
        if !sources.is_degraded {
            self.check_misdirection(world.config(), request, &sources.reads);
        }
        // A response counts as at most one anomaly, however many of its values are wrong. Check the
        // values in the user's session first, so that another anomaly cannot hide a broken session
        // guarantee.
        let is_in_session = |(read, answer): &(Request, Answer)| {
            let plan = world.config();
            (read.key, read.at_least) == (request.key, request.at_least)
                && (!plan.has_sessions || plan.session_token(answer.outcome).is_some())
        };
        for in_session in [true, false] {
            for &(read, answer) in sources
                .reads
                .iter()
                .filter(|source| is_in_session(source) == in_session)
            {
                if self.check_read(world, read, answer, in_session) {
                    return;
                }
            }
        }
    }

    fn on_failed(&mut self, world: &World<Machine>, request: Request) {
        let plan = world.config();
        let stores = plan.route(request.group.into(), request.operation).stores;
        for store in stores.among(plan.providers).iter() {
            let is_counted = self.failed_charges(request.id) > 0;
            let write = self.write(request, store, self.primary_for(world, request, store));
            write.has_failed = true;
            if write.stored_copies > 0 && !is_counted {
                let provider = write.machine;
                self.findings.add_orphan(request, provider);
            }
        }
    }

    /// How many charges outside services hold for a payment that was reported as failed.
    pub(super) fn failed_charges(&self, id: RequestId) -> u32 {
        self.writes_of(id)
            .filter(|write| write.has_failed)
            .map(|write| write.stored_copies)
            .sum()
    }

    fn confirm(&mut self, world: &World<Machine>, request: Request, sources: &Sources) {
        self.findings.confirmed_writes += 1;
        let plan = world.config();
        let stores = self.assign_obligations(world, request, sources);
        for store in stores.iter() {
            let slot = self.slot(request.id, store);
            if let Some(write) = self
                .writes
                .get_mut(slot)
                .filter(|write| write.obligation != Obligation::Waived)
            {
                write.confirmed = Some(world.now());
                self.confirmations.add(world.now(), write);
                self.update_loss_status(world, slot);
            }
        }
        self.findings.unstored_writes += u64::from(self.is_unstored(plan, request.id));
        self.count_skip(plan, request.id);
        let databases = stores.among(plan.databases);
        self.destinations.add(world.now(), request, databases);
    }

    /// Whether no database or provider is expected to keep a write, although the design has a database.
    fn is_unstored(&self, plan: &Plan, id: RequestId) -> bool {
        !plan.databases.is_empty()
            && !self.writes_of(id).any(|write| {
                write.confirmed.is_some() && plan.permanent_stores().contains(write.store)
            })
    }

    /// Handles a consumer's acknowledgement to its queue, which shows which stores the write really
    /// reached.
    pub(super) fn on_consumed(
        &mut self,
        world: &World<Machine>,
        queue: NodeId,
        id: RequestId,
        answer: Answer,
    ) {
        let (plan, Some(request)) = (world.config(), self.receipts.request(id)) else {
            return;
        };
        let sources = self.receipts.sources(plan, request, answer);
        let behind = plan.route(plan.part_of(queue), request.operation).stores;
        let was_unstored = self.is_unstored(plan, id);
        for store in behind
            .without(self.assign_obligations(world, request, &sources))
            .iter()
        {
            if let Some(write) = self.writes.get_mut(self.slot(id, store))
                && write.obligation == Obligation::Open
                && write.lost_by.is_none()
            {
                write.obligation = Obligation::Waived;
                if let Some(confirmed) = write.confirmed.take() {
                    self.confirmations.remove(confirmed, write);
                }
            }
        }
        self.findings.unstored_writes += u64::from(!was_unstored && self.is_unstored(plan, id));
        self.count_skip(plan, id);
    }

    /// Notes what an answer means for each store, and returns those that should have the write.
    fn assign_obligations(
        &mut self,
        world: &World<Machine>,
        request: Request,
        sources: &Sources,
    ) -> Stores {
        let mut responsible = sources.promised();
        for store in sources.stored.iter() {
            if let Some(write) = self.writes.get_mut(self.slot(request.id, store)) {
                write.obligation = Obligation::Accepted;
            }
        }
        if !sources.skipped.is_empty() {
            self.add_skip(request.id, sources.skipped);
            responsible.include(Stores::of(self.fallback_store(world, request, sources)));
        }
        for store in sources.skipped.without(responsible).iter() {
            let write = self.write(request, store, self.primary_for(world, request, store));
            if write.obligation == Obligation::Open {
                write.obligation = Obligation::Skipped;
            }
        }
        responsible.include(sources.skipped);
        responsible
    }

    /// Handles a write whose optional calls failed. If no other store has it or has promised to
    /// keep it, this returns one of the skipped stores to hold responsible, so that the loss is
    /// reported. The write is only marked as unsaved for now, because a call that has timed out may
    /// still be on its way there.
    fn fallback_store(
        &mut self,
        world: &World<Machine>,
        request: Request,
        sources: &Sources,
    ) -> Option<u8> {
        let plan = world.config();
        let candidates = if sources.skipped.overlaps(plan.databases) {
            plan.databases
        } else {
            plan.permanent_stores()
        };
        let has_write = |store: &u8| {
            let write = self.writes.get(self.slot(request.id, *store));
            write.is_some_and(|write| write.copies > 0)
        };
        let skipped = candidates.among(sources.skipped);
        let others = candidates.without(sources.skipped);
        if sources.promised().overlaps(candidates) || others.iter().any(|store| has_write(&store)) {
            return None;
        }
        let store = skipped.iter().find(has_write).or(skipped.iter().next())?;
        let slot = self.slot(request.id, store);
        let machine = self.primary_for(world, request, store);
        let write = self.write(request, store, machine);
        if write.stored_copies == 0 && write.lost_by.is_none() {
            write.machine = machine;
            write.cause = LossCause::Skipped;
            self.unsaved.insert(slot);
        }
        Some(store)
    }

    /// The machine of a store that should take a write.
    fn primary_for(&self, world: &World<Machine>, request: Request, store: u8) -> NodeId {
        self.primary(world.config().part_for_key(store, request.key, world.now()))
    }
}
