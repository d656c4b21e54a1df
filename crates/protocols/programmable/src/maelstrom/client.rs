//! A client: it sends its node one request of the workload at a time, and a final read at the end.

use faultline_runtime::code::Datum;
use faultline_sim::{OperationId, Span, Stream, TimerId};

use super::history::{Outcome, entries, int, items, log_name, log_number};
use super::process::{Line, Out, Timer};
use super::schema;
use super::settings::{LogNames, Settings, Workload};
use crate::own_nodes::message::Body;
use crate::own_nodes::{Answer, Ask, STARTS, settled};

const FINAL_ATTEMPTS: u32 = 5;
/// How soon a client looks again whether it can send its final read.
const RETRY: Span = Span::from_millis(100);
const OPERATIONS_MAX: u64 = 4;

#[derive(Clone, Debug)]
pub struct Client {
    number: u32,
    /// Requests sent in this incarnation.
    pub requests: i64,
    /// Values used so far.
    values: i64,
    open: Option<Open>,
    /// The number of the log that comes first in `sent` and `positions`.
    first_log: usize,
    /// For each log, how many messages it has sent in this incarnation.
    sent: Vec<i64>,
    /// For each log, the offset that it polls next.
    positions: Vec<i64>,
    /// How often it has tried its final read.
    final_attempts: u32,
}

#[derive(Clone, Debug)]
struct Open {
    request: Body,
    overdue: TimerId,
    /// A request of `lin-kv`, as the linearizability checker knows it.
    register: Option<(Ask, OperationId)>,
}

impl Client {
    pub fn new(number: u32, settings: &Settings) -> Self {
        Self {
            number,
            requests: 0,
            values: 0,
            open: None,
            first_log: settings.logs().start,
            sent: vec![0; settings.keys as usize],
            positions: vec![0; settings.keys as usize],
            final_attempts: 0,
        }
    }

    pub fn on_start(&mut self, out: &mut Out) {
        // After a crash it uses no value again.
        self.values = out.first_number().into();
        let wait = pause(out).scaled(0.5);
        out.set_timer(Timer::Next, STARTS + wait);
    }

    pub fn next(&mut self, out: &mut Out) {
        let (now, settings) = (out.now(), out.config().clone());
        let wait = if now < settings.ends() {
            if self.open.is_none() {
                self.generate(&settings, out);
            }
            pause(out).min(settings.ends().since(now))
        } else if self.open.is_some() {
            RETRY
        } else if !settings.workload.has_final_reads() || self.number >= settings.nodes {
            return out.report(Line::Done);
        } else if now < settings.final_reads() {
            settings.final_reads().since(now)
        } else {
            if self.final_attempts == 0 {
                self.positions.fill(0);
            }
            self.final_attempts += 1;
            return self.send(self.final_read(&settings), None, out);
        };
        out.set_timer(Timer::Next, wait);
    }

    /// A number that no client has used.
    fn fresh(&mut self, settings: &Settings) -> Datum {
        self.values += 1;
        self.value(self.values, settings)
    }

    /// The `nth` of the numbers that only this client uses, from 1.
    fn value(&self, nth: i64, settings: &Settings) -> Datum {
        let before = (nth - 1) * i64::from(settings.clients());
        Datum::Int(before + i64::from(self.number) + 1)
    }

    fn generate(&mut self, settings: &Settings, out: &mut Out) {
        let first_key = settings.first_key(out.now());
        let random = out.random();
        let roll = random.index(10);
        let request = match settings.workload {
            Workload::Echo => {
                let text = format!("hello {}", self.fresh(settings));
                Body::new("echo", [("echo", Datum::Text(text))])
            }
            Workload::UniqueIds => Body::new("generate", []),
            Workload::LinKv => {
                let ask = Ask::of_store(random);
                return self.send(ask.body(), Some(ask), out);
            }
            Workload::TxnRwRegister | Workload::TxnListAppend => {
                let length = random.range(1, OPERATIONS_MAX);
                txn((0..length).map(|_| self.operation(first_key, settings, random)))
            }
            Workload::Kafka => match roll {
                ..5 => {
                    let place = random.index(self.positions.len());
                    self.sent[place] += 1;
                    let message = match settings.log_names {
                        LogNames::Short => self.fresh(settings),
                        _ => self.value(self.values + self.sent[place], settings),
                    };
                    let key = log_name(self.first_log + place);
                    Body::new("send", [("key", key), ("msg", message)])
                }
                5..9 => self.poll(),
                // It acts as a consumer that has restarted and lost its place.
                _ => list_offsets(settings),
            },
            _ if roll < 5 => Body::new("read", []),
            Workload::Broadcast => Body::new("broadcast", [("message", self.fresh(settings))]),
            Workload::GSet => Body::new("add", [("element", self.fresh(settings))]),
            Workload::GCounter => add(random.range(0, 4) as i64),
            Workload::PnCounter => add(random.range(0, 9) as i64 - 5),
        };
        self.send(request, None, out);
    }

    fn operation(&mut self, first_key: i64, settings: &Settings, random: &mut Stream) -> Datum {
        let key = first_key + random.index(settings.keys as usize) as i64;
        match (random.chance(0.5), settings.workload) {
            (true, _) => operation("r", key, Datum::None),
            (_, Workload::TxnListAppend) => operation("append", key, self.fresh(settings)),
            _ => operation("w", key, self.fresh(settings)),
        }
    }

    fn poll(&self) -> Body {
        let positions = (self.first_log..).zip(&self.positions);
        let offsets = positions.map(|(log, next)| (log_name(log), Datum::Int(*next)));
        Body::new("poll", [("offsets", Datum::Dict(offsets.collect()))])
    }

    fn final_read(&self, settings: &Settings) -> Body {
        if settings.workload.is_transactional() {
            let end = settings.first_key(settings.ends()) + i64::from(settings.keys);
            return txn((1..end).map(|key| operation("r", key, Datum::None)));
        }
        match settings.workload {
            Workload::Kafka => self.poll(),
            _ => Body::new("read", []),
        }
    }

    fn send(&mut self, request: Body, ask: Option<Ask>, out: &mut Out) {
        self.requests += 1;
        let id = i64::from(out.first_number()) + self.requests;
        let request = request.with("msg_id", Datum::Int(id));
        let register = ask.and_then(|ask| {
            let (key, action) = ask.action(&Answer::Done)?;
            Some((ask, out.begin_operation(&key, action)))
        });
        out.report(Line::Invoked(request.clone(), self.final_attempts > 0));
        out.send(out.config().server_of(self.number), request.clone());
        self.open = Some(Open {
            request,
            overdue: out.set_timer(Timer::Overdue, out.config().timeout),
            register,
        });
    }

    pub fn on_response(&mut self, response: Body, out: &mut Out) {
        if let Some(open) = &self.open
            && response.number("in_reply_to") == open.request.number("msg_id")
        {
            let outcome = schema::read(out.config().workload, &open.request, response);
            self.complete(outcome, out);
        }
    }

    pub fn complete(&mut self, outcome: Outcome, out: &mut Out) {
        let Some(open) = self.open.take() else {
            return;
        };
        out.cancel_timer(open.overdue);
        if let (Some((ask, id)), Outcome::Ok(body) | Outcome::Rejected(body)) =
            (open.register, &outcome)
            && let Some(action) = (ask.read(body, false).ok()).and_then(|said| settled(ask, &said))
        {
            out.end_operation(id, action);
        }
        let id = open.request.number("msg_id");
        out.report(Line::Completed(id, outcome.clone()));
        let polled = outcome.response().map(|body| self.advance(body));
        match (polled, self.final_attempts) {
            (Some(offsets), 0) if !offsets.is_empty() => {
                let commit = Body::new("commit_offsets", [("offsets", Datum::Dict(offsets))]);
                self.send(commit, None, out);
            }
            (_, 0) => {}
            // A node may return a log in pages.
            (Some(offsets), _) if !offsets.is_empty() => self.send(self.poll(), None, out),
            (Some(_), _) if out.config().final_offsets && open.request.kind() == "poll" => {
                let list = list_offsets(out.config());
                self.send(list, None, out);
            }
            (None, ..FINAL_ATTEMPTS) => _ = out.set_timer(Timer::Next, RETRY),
            _ => out.report(Line::Done),
        }
    }

    fn position(&mut self, key: &Datum) -> Option<&mut i64> {
        let place = log_number(key).checked_sub(self.first_log)?;
        self.positions.get_mut(place)
    }

    /// Moves a consumer's positions, and returns the last offset of each log that it has just read.
    fn advance(&mut self, response: &Body) -> Vec<(Datum, Datum)> {
        if response.kind() == "list_committed_offsets_ok" {
            self.positions.fill(0);
            for (key, offset) in entries(response.get("offsets")) {
                if let Some(next) = self.position(key) {
                    *next = int(offset).unwrap_or(0);
                }
            }
        }
        let mut polled = Vec::new();
        for (key, pairs) in entries(response.get("msgs")) {
            let last = items(items(Some(pairs)).last()).first().and_then(int);
            if let (Some(next), Some(last)) = (self.position(key), last)
                && last >= *next
            {
                *next = last.saturating_add(1);
                polled.push((key.clone(), Datum::Int(last)));
            }
        }
        polled
    }
}

/// The time from one of a client's requests to the next.
fn pause(out: &mut Out) -> Span {
    let mean = f64::from(out.config().clients()) / f64::from(out.config().rate);
    Span::from_secs(1).scaled(mean * (0.5 + out.random().unit()))
}

fn list_offsets(settings: &Settings) -> Body {
    let keys = settings.logs().map(log_name).collect();
    Body::new("list_committed_offsets", [("keys", Datum::List(keys))])
}

fn add(delta: i64) -> Body {
    Body::new("add", [("delta", Datum::Int(delta))])
}

fn operation(function: &str, key: i64, value: Datum) -> Datum {
    Datum::List(vec![Datum::Text(function.into()), Datum::Int(key), value])
}

fn txn(operations: impl Iterator<Item = Datum>) -> Body {
    Body::new("txn", [("txn", Datum::List(operations.collect()))])
}
