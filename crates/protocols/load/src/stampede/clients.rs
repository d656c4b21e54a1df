//! All clients as one node. They send either a single burst or steady traffic.

use faultline_runtime::traffic::live::NEVER;
use faultline_runtime::traffic::{Answer, Calls, Latencies};
use faultline_sim::{Outbox, Purpose, Span, Stream, Time, TimerId};

use super::process::{APP, Key, Message, Node, Request, Source, Timer, Traffic};

/// The time of the single burst.
const BURST_TIME: Span = Span::from_millis(1_500);
/// The moving window for recent latencies.
pub const WINDOW: Span = Span::from_secs(5);

/// How long requests take at one moment. Percentiles alone would hide those stuck in a queue.
#[derive(Clone, Copy, Debug, Default)]
pub struct Waits {
    /// The p95 latency of recent responses.
    pub p95: Option<Span>,
    /// The age of the oldest request without an answer.
    pub oldest: Span,
}

#[derive(Clone, Debug)]
pub struct Clients {
    /// Draws only the time, client and key of each request, so that every protection gets the same
    /// requests.
    workload: Stream,
    /// With steady traffic, the timer of the next request.
    next: Option<TimerId>,
    /// Requests that await a response. They never time out.
    pub calls: Calls<()>,
    pub latencies: Latencies,
    /// How long the slowest answer took.
    longest: Span,
}

impl Clients {
    pub fn new() -> Self {
        Self {
            workload: Stream::derive(0, Purpose::Workload, 0),
            next: None,
            calls: Calls::new(Span::MAX),
            latencies: Latencies::new(WINDOW),
            longest: Span::ZERO,
        }
    }

    pub fn start(&mut self, out: &mut Outbox<'_, Node>) {
        self.workload = out.stream(Purpose::Workload, out.incarnation().into());
        self.calls = Calls::new(Span::MAX).numbered_after(out.first_number());
        if out.config().asks == Traffic::Again {
            self.set_next(out);
        } else if out.incarnation() == 0 {
            out.set_timer(Timer::Next, BURST_TIME);
        }
    }

    /// Makes requests at the interval that the settings now have.
    pub fn follow_rate(&mut self, out: &mut Outbox<'_, Node>) {
        if let Some(timer) = self.next.take() {
            out.cancel_timer(timer);
        }
        self.set_next(out);
    }

    /// Schedules the next request of any client. The clients' Poisson processes merge into one,
    /// whose rate is the sum of theirs.
    fn set_next(&mut self, out: &mut Outbox<'_, Node>) {
        if out.config().gap == NEVER {
            return;
        }
        let clients = f64::from(out.config().clients);
        let mean = out.config().gap.scaled(1.0 / clients);
        self.next = Some(out.set_timer(Timer::Next, mean.scaled(self.workload.exp(1.0))));
    }

    pub fn on_next(&mut self, out: &mut Outbox<'_, Node>) {
        if out.config().asks == Traffic::Once {
            return self.ask_all(out);
        }
        let client = self.workload.index(out.config().clients as usize) as u32 + 1;
        let key = self.workload.index(out.config().key_count as usize) as u32;
        self.ask(client, Key(key), out);
        self.set_next(out);
    }

    pub fn ask_all(&mut self, out: &mut Outbox<'_, Node>) {
        for client in 1..=out.config().clients {
            self.ask(client, Key(0), out);
        }
    }

    fn ask(&mut self, client: u32, key: Key, out: &mut Outbox<'_, Node>) {
        out.count("requests", 1);
        let number = self.calls.send(out.now(), out.clock(), ());
        let request = Request {
            key,
            client,
            number,
        };
        out.send(APP, Message::Get(request));
    }

    pub fn on_value(&mut self, from: Source, number: u32, out: &mut Outbox<'_, Node>) {
        let Answer::InTime { latency, .. } = self.calls.answer(out.now(), number) else {
            return;
        };
        out.count("answered", 1);
        match from {
            Source::Cache => out.count("hits", 1),
            Source::Stale => out.count("stale", 1),
            Source::Query | Source::Flight => {}
        }
        out.sample("latency_ms", latency.as_millis_f64());
        self.latencies.record(out.now(), latency);
        self.longest = self.longest.max(latency);
    }

    /// The longest wait so far, including requests that are still waiting.
    pub fn longest_wait(&self, now: Time) -> Span {
        self.longest.max(self.oldest_wait(now))
    }

    pub fn waits(&self, now: Time) -> Waits {
        Waits {
            p95: self.latencies.recent(now).map(|recent| recent.p95),
            oldest: self.oldest_wait(now),
        }
    }

    fn oldest_wait(&self, now: Time) -> Span {
        let oldest = self.calls.iter().next();
        oldest.map_or(Span::ZERO, |(_, sent, _)| now.since(sent))
    }

    pub fn size_bytes(&self) -> usize {
        size_of::<Self>() + self.calls.size_bytes() + self.latencies.size_bytes()
    }
}
