//! Limits on a design's size and traffic. They are checked before the design runs, so a refusal is
//! immediate.

use faultline_runtime::text::grouped;

use crate::design::error::Result;
use crate::design::settings::{Arrivals, Clients, Excess, Link, Traffic};
use crate::design::{Connection, Design, DesignError, Item, Kind};

mod calls;

/// The most parts in a design.
pub const PARTS_MAX: usize = 64;
/// The most connections in a design.
pub const CONNECTIONS_MAX: usize = 200;
/// The most machines in a design. A group of clients counts as one.
pub const MACHINES_MAX: u32 = 200;
/// The most requests a second from all clients together, at their peaks.
pub const RATE_MAX: u32 = 50_000;
/// The most writes and payments a second, each of which stays in memory for the whole run.
pub const WRITES_MAX: u32 = 5_000;
/// The most attempts a second on a connection, if every caller before it used all its retries.
pub const ATTEMPTS_MAX: u32 = 1_000_000;
/// The most calls that one request may fan out into, with every retry and hedge.
pub const CALLS_MAX: u32 = 10_000;
/// The most calls a second, with every retry and hedge, on all connections together.
pub const CALL_RATE_MAX: u32 = 2_000_000;
/// The most writes a second that all stores and outside services together must keep.
pub const STORED_MAX: u32 = 20_000;
/// The longest file, as UTF-8.
pub const FILE_BYTES_MAX: usize = 64 * 1024;
/// The longest name of a part.
pub const NAME_CHARS_MAX: usize = 40;
/// The longest title.
pub const TITLE_CHARS_MAX: usize = 80;
/// The longest note.
pub const NOTE_CHARS_MAX: usize = 300;

pub(crate) fn file_too_long() -> DesignError {
    let max_kib = FILE_BYTES_MAX / 1024;
    DesignError::new(format!(
        "A design's file may have at most {max_kib} KiB, and this one has more."
    ))
}

/// The peak rates of a group of clients, per second.
struct Peak {
    requests: f64,
    writes: f64,
    /// The setting to blame if this peak exceeds a limit.
    key: &'static str,
}

impl Design {
    /// The most requests a second that the clients can send, before retries.
    pub fn peak_rate(&self) -> f64 {
        self.parts_of(Kind::Clients)
            .map(|part| self.peak_of(part).requests)
            .sum()
    }

    fn peak_of(&self, part: usize) -> Peak {
        let clients = Clients::read(&self.parts[part].settings);
        let (rate, key): (f64, _) = match (clients.arrivals, clients.traffic) {
            (Arrivals::Open, Traffic::Steady) => (clients.rate.into(), "rate"),
            (Arrivals::Open, _) => (f64::from(clients.rate) * clients.surge, "surge"),
            (Arrivals::Closed, _) => {
                // In a closed loop, users send fastest when every request is rejected, either by
                // the first part that it reaches or at once by their own connection.
                let can_refuse = |link: &Link| {
                    link.breaker || link.max_calls > 0 && link.excess == Excess::Refuse
                };
                let link = self
                    .next(part)
                    .map(|next| Link::read(&self.connections[next].settings))
                    .filter(|link| !can_refuse(link));
                let wait = link.map_or(0, |link| link.timeout.min(link.latency * 2).as_nanos());
                let cycle = clients.think_time.as_nanos() + wait;
                (f64::from(clients.users) * 1e9 / cycle as f64, "users")
            }
        };
        let writes = rate * f64::from(clients.writes + clients.payments) / 100.0;
        Peak {
            requests: rate + writes * f64::from(clients.read_back) / 100.0,
            writes,
            key,
        }
    }

    pub(crate) fn check_size(&self) -> Result {
        if let Some(extra) = self.parts.get(PARTS_MAX) {
            let message = format!(
                "There is no room for {}, because a design may have at most {PARTS_MAX} parts.",
                extra.label()
            );
            return Err(DesignError::about(Item::Part(PARTS_MAX), "", message));
        }
        if self.connections.len() > CONNECTIONS_MAX {
            let extra = Item::Connection(CONNECTIONS_MAX);
            let message = format!(
                "There is no room for {}, because a design may have at most {CONNECTIONS_MAX} \
                 connections.",
                self.label(extra)
            );
            return Err(DesignError::about(extra, "", message));
        }
        let machines = self.machines();
        let largest = self
            .parts
            .iter()
            .enumerate()
            .max_by_key(|(_, part)| part.machines());
        if let Some((index, part)) = largest.filter(|_| machines > MACHINES_MAX) {
            let message = format!(
                "A design may have at most {MACHINES_MAX} machines. This one needs {machines}, \
                 including {} for {}.",
                part.machines(),
                part.label()
            );
            return Err(DesignError::about(Item::Part(index), "instances", message));
        }
        Ok(())
    }

    pub(crate) fn check_traffic(&self) -> Result {
        let mut rate = 0.0;
        let mut writes = 0.0;
        for part in self.parts_of(Kind::Clients) {
            let peak = self.peak_of(part);
            rate += peak.requests;
            writes += peak.writes;
            for (total, what, limit) in [
                (rate, "requests", RATE_MAX),
                (writes, "writes and payments", WRITES_MAX),
            ] {
                if total > limit.into() {
                    let message = format!(
                        "With {}, traffic could peak at {} {what} a second, and the limit is {}.",
                        self.parts[part].label(),
                        grouped(total.ceil() as u64),
                        grouped(limit.into())
                    );
                    return Err(DesignError::about(Item::Part(part), peak.key, message));
                }
            }
        }
        let mut arriving = vec![rate; self.parts.len()];
        for index in self.downstream() {
            let Connection { from, to, .. } = self.connections[index];
            let attempts = arriving[from] * self.amplification(index);
            if attempts > ATTEMPTS_MAX.into() {
                let item = Item::Connection(index);
                let message = format!(
                    "Retries multiply at each hop, so {} could carry {} attempts a second, and \
                     the limit is {}. Use fewer retries, or a retry budget.",
                    self.label(item),
                    grouped(attempts.ceil() as u64),
                    grouped(ATTEMPTS_MAX.into())
                );
                return Err(DesignError::about(item, "retries", message));
            }
            arriving[to] = attempts.max(arriving[to]);
        }
        self.check_calls()
    }

    /// The most attempts that a connection makes for each request, in the long run.
    fn amplification(&self, connection: usize) -> f64 {
        let link = Link::read(&self.connections[connection].settings);
        if link.retries == 0 || !self.is_relevant(Item::Connection(connection), "retries") {
            1.0
        } else if link.retry_budget {
            1.0 + f64::from(link.budget) / 100.0
        } else {
            1.0 + f64::from(link.retries)
        }
    }
}
