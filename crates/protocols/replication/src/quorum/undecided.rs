//! The requests that have neither succeeded nor failed. A client that crashes forgets its own, so
//! they are kept here.

use faultline_sim::{NodeId, Span, Time};

use super::process::{CLIENT, Client};
use super::request::{Kind, Request};

/// No request takes this long on a healthy network, so a younger one is merely in flight.
const OVERDUE_AFTER: Span = Span::from_millis(500);

#[derive(Clone, Default)]
pub(super) struct Undecided {
    waiting: Vec<Waiting>,
    /// The number of the latest request of the writer, and of Bob.
    latest: [u32; 2],
}

#[derive(Clone)]
struct Waiting {
    client: NodeId,
    number: u32,
    is_read: bool,
    since: Time,
}

impl Undecided {
    /// Adds the request that a client has just begun, if any. An event begins at most one.
    pub fn observe(&mut self, now: Time, id: NodeId, client: &Client) {
        let latest = &mut self.latest[usize::from(id != CLIENT)];
        if let Some(request) = client.open.last().filter(|last| last.number > *latest) {
            *latest = request.number;
            self.waiting.push(Waiting {
                client: id,
                number: request.number,
                is_read: request.kind == Kind::Read,
                since: now,
            });
        }
    }

    pub fn remove(&mut self, id: NodeId, decided: &Request) {
        (self.waiting).retain(|request| (request.client, request.number) != (id, decided.number));
    }

    /// How many reads and how many writes are overdue.
    pub fn overdue(&self, now: Time) -> [u64; 2] {
        [true, false].map(|is_read| {
            let is_overdue = |request: &&Waiting| {
                request.is_read == is_read && now.since(request.since) > OVERDUE_AFTER
            };
            self.waiting.iter().filter(is_overdue).count() as u64
        })
    }
}
