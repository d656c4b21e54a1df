//! The application: it answers from its cache, and queries the database on a miss.

use faultline_sim::{Outbox, Span, Time};

use super::cache::{Entry, Lookup, look_up};
use super::process::{CLIENTS, DATABASE, Key, Line, Message, Node, Protection, Request, Settings};
use super::process::{Source, Traffic};

/// A query in flight.
#[derive(Clone, Debug)]
pub struct Query {
    number: u32,
    sent: Time,
    /// It is presumed lost, because it is overdue and a later query has been answered.
    pub lost: bool,
    /// The numbers of the requests that wait for it, each with the source that its response
    /// reports.
    pub waiters: Vec<(u32, Source)>,
}

impl Query {
    /// Whether other requests may still wait for it.
    pub fn holds_lock(&self, now: Time, lease: Span) -> bool {
        now.since(self.sent) < lease
    }
}

#[derive(Clone, Debug)]
pub struct App {
    /// The cache, indexed by key.
    pub cache: Vec<Option<Entry>>,
    /// The queries in flight, indexed by key, oldest first.
    queries: Vec<Vec<Query>>,
    last_query: u32,
    /// The waiters of all queries together.
    pub waiting: u32,
}

impl App {
    pub fn new(settings: &Settings) -> Self {
        let keys = settings.key_count as usize;
        Self {
            cache: vec![None; keys],
            queries: vec![Vec::new(); keys],
            last_query: 0,
            waiting: 0,
        }
    }

    /// All queries in flight.
    pub fn queries(&self) -> impl Iterator<Item = &Query> {
        self.queries.iter().flatten()
    }

    /// Fills the cache at the first start, as if every key was cached at the same moment, as after
    /// a deployment. For a single burst, the key has just expired. After a crash the cache stays
    /// empty.
    pub fn start(&mut self, out: &mut Outbox<'_, Node>) {
        self.last_query = out.first_number();
        if out.incarnation() > 0 {
            return;
        }
        for entry in &mut self.cache {
            let ttl = draw_ttl(out);
            let fresh_until = match out.config().asks {
                Traffic::Once => Time::ZERO,
                Traffic::Again => Time::ZERO + ttl,
            };
            let cost = out.config().query_time;
            *entry = Some(Entry { fresh_until, cost });
        }
    }

    pub fn on_request(&mut self, request: Request, out: &mut Outbox<'_, Node>) {
        // Draw for every request, whatever the protection, so that later draws do not shift. The
        // value must be above 0, because its logarithm is taken.
        let draw = 1.0 - out.random().unit();
        let entry = self.cache[request.key.0 as usize];
        match look_up(entry, out.clock(), out.config(), draw) {
            Lookup::Fresh => answer(request.number, Source::Cache, out),
            Lookup::Early => {
                out.count("early", 1);
                self.query(request, Lookup::Early, out);
            }
            Lookup::Stale => {
                out.log(Line::Stale(request));
                answer(request.number, Source::Stale, out);
                if self.shared_query(request.key, out).is_none() {
                    self.query(request, Lookup::Stale, out);
                }
            }
            Lookup::Nothing => match self.shared_query(request.key, out) {
                Some(query) => {
                    query.waiters.push((request.number, Source::Flight));
                    self.waiting += 1;
                    out.count("waited", 1);
                    out.log(Line::Waits(request));
                }
                None => self.query(request, Lookup::Nothing, out),
            },
        }
    }

    /// The query for this key that other requests may wait for, if any. A query that has outlasted
    /// its lease is presumed lost.
    fn shared_query(&mut self, key: Key, out: &Outbox<'_, Node>) -> Option<&mut Query> {
        let Settings {
            protection, lease, ..
        } = *out.config();
        let last = self.queries[key.0 as usize].last_mut();
        let last = last.filter(|query| query.holds_lock(out.clock(), lease));
        last.filter(|_| matches!(protection, Protection::SingleFlight | Protection::StaleLock))
    }

    /// Queries the database. A request that was served a stale value does not wait for the result.
    fn query(&mut self, request: Request, found: Lookup, out: &mut Outbox<'_, Node>) {
        let Request { key, number, .. } = request;
        let queries = &mut self.queries[key.0 as usize];
        out.count("db_queries", 1);
        if queries.iter().any(|query| !query.lost) {
            out.count("duplicates", 1);
        }
        self.last_query = self.last_query.wrapping_add(1);
        let query = self.last_query;
        let waiter = (found != Lookup::Stale).then_some((number, Source::Query));
        self.waiting += u32::from(waiter.is_some());
        queries.push(Query {
            number: query,
            sent: out.clock(),
            lost: false,
            waiters: waiter.into_iter().collect(),
        });
        out.send(DATABASE, Message::Query { key, query });
        let early = found == Lookup::Early;
        out.log(Line::Queries {
            request,
            query,
            early,
        });
    }

    pub fn on_row(&mut self, key: Key, number: u32, out: &mut Outbox<'_, Node>) {
        let queries = &mut self.queries[key.0 as usize];
        let Some(index) = queries.iter().position(|query| query.number == number) else {
            // A duplicate, or the result of a query from before a restart.
            return;
        };
        let Query { sent, waiters, .. } = queries.remove(index);
        self.waiting -= waiters.len() as u32;
        let now = out.clock();
        let lease = out.config().lease;
        // The database answers in order, so an earlier query that is overdue has been lost.
        for earlier in &mut queries[..index] {
            earlier.lost |= earlier.sent < sent && now.since(earlier.sent) >= lease;
        }
        let took = now.since(sent);
        self.cache[key.0 as usize] = Some(Entry {
            fresh_until: now + draw_ttl(out),
            cost: took,
        });
        for (number, source) in &waiters {
            answer(*number, *source, out);
        }
        out.log(Line::Cached {
            key,
            query: number,
            took,
            answers: waiters.len(),
        });
    }

    pub fn expire(&mut self, out: &mut Outbox<'_, Node>) {
        for entry in self.cache.iter_mut().flatten() {
            entry.fresh_until = entry.fresh_until.min(out.clock());
        }
        out.note(|| "Every cached value expires");
    }

    pub fn flush(&mut self, out: &mut Outbox<'_, Node>) {
        self.cache.fill(None);
        out.note(|| "Every cached value is forgotten");
    }

    /// How many values are fresh.
    pub fn fresh(&self, now: Time) -> usize {
        let cached = self.cache.iter().flatten();
        cached.filter(|entry| now < entry.fresh_until).count()
    }

    pub fn size_bytes(&self) -> usize {
        let waiters = self.queries().map(|query| query.waiters.capacity());
        self.cache.capacity() * size_of::<(Option<Entry>, Vec<Query>)>()
            + self.queries().count() * size_of::<Query>() * 2
            + waiters.sum::<usize>() * size_of::<(u32, Source)>()
    }
}

fn answer(number: u32, from: Source, out: &mut Outbox<'_, Node>) {
    out.send(CLIENTS, Message::Value { from, number });
}

/// The time to live of a newly cached value.
fn draw_ttl(out: &mut Outbox<'_, Node>) -> Span {
    let ttl = out.config().ttl;
    // Drawn under every protection, so that changing the protection does not shift later draws.
    let jitter = out.random().span(Span::ZERO, ttl);
    match out.config().protection {
        Protection::Jitter => ttl + jitter,
        _ => ttl,
    }
}
