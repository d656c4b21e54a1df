//! The calls from which an answer was assembled.
//!
//! A service that makes several calls returns one answer, but the client has seen every value in
//! it, and relies on every store that confirmed. Such an answer carries a *receipt*: a number under
//! which the service reported the answers that it had gathered. Abandoned attempts and failed calls
//! contribute nothing, so the audit follows the receipts back from the answer that actually
//! arrived.

use std::num::NonZeroU32;

use crate::event::Event;
use crate::message::{Answer, Outcome, Request, RequestId};
use crate::plan::{Plan, Stores};
use crate::table::Table;

/// The answers that services have gathered for the requests that are still open.
#[derive(Clone, Default)]
pub(super) struct Receipts(Table<OpenRequest>);

#[derive(Clone)]
struct OpenRequest {
    request: Request,
    /// How many parties still wait for the request: its client, and each copy in a queue.
    waiters: u32,
    /// The gathered answers, in the order of their receipts.
    gathered: Vec<GatheredAnswer>,
}

#[derive(Clone, Copy)]
struct GatheredAnswer {
    receipt: NonZeroU32,
    connection: u16,
    request: Request,
    answer: Answer,
}

/// The calls behind a successful answer.
#[derive(Default)]
pub(super) struct Sources {
    /// For a read that was put together, each value with the request that it answers.
    pub reads: Vec<(Request, Answer)>,
    /// The stores that confirmed a write, and those to which a queue is to deliver it.
    pub stored: Stores,
    pub queued: Stores,
    /// Whether an optional call failed, and the stores behind those that did.
    pub is_degraded: bool,
    pub skipped: Stores,
}

impl Sources {
    pub fn promised(&self) -> Stores {
        let mut stores = self.stored;
        stores.include(self.queued);
        stores
    }

    fn add(&mut self, plan: &Plan, gathered: &[GatheredAnswer], request: Request, answer: Answer) {
        let start = gathered.partition_point(|entry| Some(entry.receipt) < answer.receipt);
        let end = gathered.partition_point(|entry| Some(entry.receipt) <= answer.receipt);
        let stores_behind = |part| plan.route(part, request.operation).stores;
        for entry in &gathered[start..end] {
            if entry.answer.outcome.failure().is_some() {
                self.is_degraded = true;
                self.skipped
                    .include(stores_behind(plan.links[usize::from(entry.connection)].to));
            } else {
                self.add(plan, gathered, entry.request, entry.answer);
            }
        }
        match answer.outcome {
            _ if start < end => {}
            Outcome::Value(_) if request.is_read() => self.reads.push((request, answer)),
            Outcome::Value(value) => self.stored.include(Stores::of(value.store)),
            Outcome::Queued => self.queued.include(stores_behind(plan.part_of(answer.by))),
            _ => {}
        }
    }
}

impl Receipts {
    pub fn observe(&mut self, event: &Event) {
        match *event {
            Event::Began { request } => self.retain(request),
            Event::Finished { request, .. } => self.release(request.id, 1),
            Event::Gathered {
                request,
                receipt,
                connection,
                answer,
            } => {
                if let Some(OpenRequest { gathered, .. }) = self.0.get_mut(request.id.0) {
                    let index = gathered.partition_point(|entry| entry.receipt <= receipt);
                    gathered.insert(
                        index,
                        GatheredAnswer {
                            receipt,
                            connection,
                            request,
                            answer,
                        },
                    );
                }
            }
            _ => {}
        }
    }

    pub fn retain(&mut self, request: Request) {
        let new = || OpenRequest {
            request,
            waiters: 0,
            gathered: Vec::new(),
        };
        self.0.get_or_insert_with(request.id.0, new).waiters += 1;
    }

    pub fn release(&mut self, id: RequestId, waiters: u32) {
        match self.0.get_mut(id.0) {
            Some(open) if open.waiters > waiters => open.waiters -= waiters,
            _ => _ = self.0.remove(id.0),
        }
    }

    pub fn request(&self, id: RequestId) -> Option<Request> {
        Some(self.0.get(id.0)?.request)
    }

    pub fn sources(&self, plan: &Plan, request: Request, answer: Answer) -> Sources {
        let gathered = self.0.get(request.id.0).map(|open| &open.gathered[..]);
        let mut sources = Sources::default();
        sources.add(plan, gathered.unwrap_or_default(), request, answer);
        sources
    }

    pub fn answer_count(&self) -> usize {
        self.0
            .iter_from(0)
            .map(|(_, open)| open.gathered.len())
            .sum()
    }

    pub fn size_bytes(&self) -> usize {
        self.0.log_size_bytes() + self.answer_count() * size_of::<GatheredAnswer>()
    }
}
