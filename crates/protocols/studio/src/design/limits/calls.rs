//! How many calls one request can turn into.
//!
//! A graph can have exponentially many paths, so each part's total is worked out once, from the
//! totals of the parts behind it.

use faultline_runtime::text::grouped;
use faultline_sim::Span;

use super::{CALL_RATE_MAX, CALLS_MAX, STORED_MAX};
use crate::design::error::Result;
use crate::design::settings::{Clients, Link};
use crate::design::{Connection, Design, DesignError, Item, Kind};

#[derive(Clone, Copy, PartialEq)]
enum Request {
    Read,
    Write,
    Payment,
}

/// The downstream work that one request to a part causes.
#[derive(Clone, Copy, Default)]
struct Work {
    /// The number of calls, including every retry and hedge.
    calls: f64,
    /// The writes that databases and outside services keep, if nothing is retried.
    stored: f64,
    /// The connection that accounts for the most calls, and how many.
    heaviest: Option<(usize, f64)>,
}

impl Design {
    pub(super) fn check_calls(&self) -> Result {
        let links: Vec<_> = (0..self.connections.len())
            .map(|index| self.link(index))
            .collect();
        let is_single = |link: &Link| link.fan_out == 1 && link.hedge_after == Span::ZERO;
        // In a chain without fan-out or hedging, only retries multiply the calls. `check_traffic`
        // has already limited those on each connection, so there is nothing more to check.
        if self.is_chain() && links.iter().all(is_single) {
            return Ok(());
        }
        let mut calls = 0.0;
        let mut stored = 0.0;
        for request in [Request::Read, Request::Write, Request::Payment] {
            let work = self.work(&links, request);
            for group in self.parts_of(Kind::Clients) {
                let rate = self.rate_of(group, request);
                calls += rate * work[group].calls;
                stored += rate * work[group].stored;
                let (subject, limit, what) = if rate > 0.0 && work[group].calls > CALLS_MAX.into() {
                    ("One request", CALLS_MAX, "calls")
                } else if calls > CALL_RATE_MAX.into() {
                    ("The traffic", CALL_RATE_MAX, "calls a second")
                } else if stored > STORED_MAX.into() {
                    ("The traffic", STORED_MAX, "stored writes a second")
                } else {
                    continue;
                };
                let excess = format!(
                    "{subject} could exceed the limit of {} {what}",
                    grouped(limit.into())
                );
                return Err(self.too_many_calls_error(&excess, group, &work, &links));
            }
        }
        Ok(())
    }

    /// How many requests of this type a group of clients sends in a second, at its peak.
    fn rate_of(&self, group: usize, request: Request) -> f64 {
        let peak = self.peak_of(group);
        let clients = Clients::read(&self.parts[group].settings);
        let share = match request {
            Request::Read => return peak.requests - peak.writes,
            Request::Write => clients.writes,
            Request::Payment => clients.payments,
        };
        peak.writes * f64::from(share) / f64::from((clients.writes + clients.payments).max(1))
    }

    fn work(&self, links: &[Link], request: Request) -> Vec<Work> {
        let mut work = vec![Work::default(); self.parts.len()];
        for index in self.downstream().into_iter().rev() {
            let Connection { from, to, .. } = self.connections[index];
            let link = &links[index];
            let (caller, callee) = self.ends(index);
            let is_called = match request {
                Request::Read => link.requests.has_reads() && callee != Kind::Queue,
                Request::Write => link.requests.has_writes(),
                Request::Payment => link.requests.has_payments(),
            };
            if !is_called {
                continue;
            }
            let is_hedged = request == Request::Read && link.hedge_after > Span::ZERO;
            let copies = f64::from(link.fan_out * (1 + u32::from(is_hedged)));
            let calls = copies * self.amplification(index) * (1.0 + work[to].calls);
            let is_stored =
                request != Request::Read && matches!(callee, Kind::Database | Kind::Outside);
            let stored = copies * if is_stored { 1.0 } else { work[to].stored };
            let total = &mut work[from];
            // A service makes all its calls, whereas a balancer or a router chooses one.
            (total.calls, total.stored) = match caller {
                Kind::Service => (total.calls + calls, total.stored + stored),
                _ => (total.calls.max(calls), total.stored.max(stored)),
            };
            if total
                .heaviest
                .is_none_or(|(_, max_calls)| calls > max_calls)
            {
                total.heaviest = Some((index, calls));
            }
        }
        work
    }

    /// Names the route with the most calls, and blames the connection that multiplies them most.
    fn too_many_calls_error(
        &self,
        excess: &str,
        group: usize,
        work: &[Work],
        links: &[Link],
    ) -> DesignError {
        let mut part = group;
        let mut route = self.parts[group].label();
        let mut blamed = Item::Part(group);
        let mut largest = 0.0;
        while let Some((index, _)) = work[part].heaviest {
            part = self.connections[index].to;
            route.extend([" → ", &self.parts[part].label()]);
            let factor = f64::from(links[index].fan_out) * self.amplification(index);
            if factor > largest {
                blamed = Item::Connection(index);
                largest = factor;
            }
        }
        let message = format!(
            "{excess}, because calls multiply along {route}. Use less fan-out, fewer dependencies \
             or fewer retries."
        );
        DesignError::about(blamed, "fan_out", message)
    }
}
