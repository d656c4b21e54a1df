//! Where each part sends a read, a write and a payment.

use super::{Plan, Stores};
use crate::design::Kind;
use crate::message::Operation;

/// The onward route of one kind of request from one part.
#[derive(Default)]
pub(crate) struct Route {
    /// The calls that a service makes, in order. Any other part chooses one of them.
    pub steps: Vec<Step>,
    /// The stores that the request can reach from this part.
    pub stores: Stores,
    /// The stores that the request reaches whichever service a balancer chooses.
    pub certain: Stores,
    /// Whether a service puts its answer together, rather than passing on that of a single call.
    pub gathers: bool,
}

#[derive(Clone, Copy)]
pub(crate) struct Step {
    pub connection: usize,
    /// Whether this call reads or changes the value that the service returns, and keeps in its
    /// cache.
    pub is_main: bool,
    /// Whether an earlier step leads to one of the same stores.
    pub rejoins: bool,
}

impl Plan {
    pub(crate) fn route(&self, part: usize, operation: Operation) -> &Route {
        &self.parts[part].routes[operation as usize]
    }

    /// For each connection, whether writes or payments are sent along it.
    pub(crate) fn write_calls(&self) -> Vec<bool> {
        let mut calls = vec![false; self.links.len()];
        for part in 0..self.parts.len() {
            for operation in [Operation::Write, Operation::Payment] {
                for step in &self.route(part, operation).steps {
                    calls[step.connection] = true;
                }
            }
        }
        calls
    }

    /// Plans each part after all those that it calls.
    pub(super) fn plan_routes(&mut self) {
        let tiers = self.design.tiers();
        for tier in (0..tiers.len()).rev() {
            for part in (0..tiers.len()).filter(|&part| tiers[part] == tier) {
                let part_plan = &self.parts[part];
                self.parts[part].source = match part_plan.kind {
                    Kind::Database => part_plan.store,
                    _ => part_plan.next.and_then(|next| self.target(next).source),
                };
                for operation in [Operation::Read, Operation::Write, Operation::Payment] {
                    let route = self.plan_route(part, operation);
                    self.branches |= route.gathers
                        || self.parts[part].kind == Kind::Balancer && route.steps.len() > 1;
                    self.parts[part].routes[operation as usize] = route;
                }
            }
        }
    }

    fn carries(&self, connection: usize, operation: Operation) -> bool {
        let requests = self.links[connection].settings.requests;
        match (self.target(connection).kind, operation) {
            (Kind::Cache, _) | (Kind::Queue, Operation::Read) => false,
            (_, Operation::Read) => requests.has_reads(),
            (_, Operation::Write) => requests.has_writes(),
            (_, Operation::Payment) => requests.has_payments(),
        }
    }

    /// Whether a service sends this kind of request to its queue instead of making another call. It
    /// does not if a `requests` setting or a balancer behind the queue could keep the request from
    /// any of that call's stores.
    fn replaces(&self, queue: usize, call: usize, operation: Operation) -> bool {
        let [queued, direct] =
            [queue, call].map(|connection| self.route(self.links[connection].to, operation));
        let mut missed = direct.stores.without(queued.stores);
        missed.include(direct.certain.without(queued.certain));
        self.design.is_queued(call) && !missed.overlaps(self.permanent_stores())
    }

    fn plan_route(&self, part: usize, operation: Operation) -> Route {
        let part_plan = &self.parts[part];
        let mut route = Route::default();
        let queue = self
            .design
            .queue(part)
            .filter(|&queue| self.carries(queue, operation));
        let is_queued =
            |connection| queue.is_some_and(|queue| self.replaces(queue, connection, operation));
        let main = if part_plan.next.is_some_and(is_queued) {
            queue
        } else {
            part_plan.next
        };
        for connection in self.design.outgoing(part) {
            if !self.carries(connection, operation) || is_queued(connection) {
                continue;
            }
            let link = &self.links[connection];
            let &Route {
                stores, certain, ..
            } = self.route(link.to, operation);
            if part_plan.kind == Kind::Balancer && !route.steps.is_empty() {
                route.certain = route.certain.among(certain);
            } else {
                route.certain.include(certain);
            }
            route.steps.push(Step {
                connection,
                is_main: main == Some(connection)
                    || operation != Operation::Read
                        && stores.overlaps(Stores::of(part_plan.source)),
                rejoins: stores.overlaps(route.stores),
            });
            route.stores.include(stores);
            route.gathers |= link.settings.optional || link.settings.fan_out > 1;
        }
        route.gathers |= part_plan.kind == Kind::Service && route.steps.len() > 1;
        if route.stores.is_empty()
            && (part_plan.kind != Kind::Outside || operation == Operation::Payment)
        {
            route.stores = Stores::of(part_plan.store);
            route.certain = route.stores;
        }
        route
    }
}
