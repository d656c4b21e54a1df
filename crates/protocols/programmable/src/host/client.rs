//! A client: it sends one request of the workload at a time, and a final read at the end.

use faultline_runtime::code::Datum;
use faultline_sim::{NodeId, OperationId, Time, TimerId};

use super::history::Outcome;
use super::message::Body;
use super::process::{Line, Out, Timer, send};
use super::settings::{STARTS, Settings};
use super::workload::{Workload, register};
use super::{Profile, schema};

#[derive(Clone, Debug)]
pub struct Client<P: Profile> {
    /// The client's index, from 0.
    pub number: u32,
    /// The server that gets its next request.
    pub server: NodeId,
    /// Requests sent in this incarnation.
    pub requests: i64,
    /// How many of its own [values](Self::value) it has used.
    pub values: i64,
    /// How often it has tried its final read.
    pub final_attempts: u32,
    pub session: P::Session,
    open: Option<OpenRequest>,
    next_turn: Option<TimerId>,
}

#[derive(Clone, Debug)]
struct OpenRequest {
    request: Body,
    timeout: TimerId,
    /// For a `lin-kv` request, its ID in the history that the linearizability checker reads.
    operation: Option<OperationId>,
}

impl<P: Profile> Client<P> {
    pub fn new(number: u32, settings: &Settings) -> Self {
        Self {
            number,
            server: settings.server_of(number),
            requests: 0,
            values: 0,
            final_attempts: 0,
            session: Default::default(),
            open: None,
            next_turn: None,
        }
    }

    pub const fn is_waiting(&self) -> bool {
        self.open.is_some()
    }

    /// The `nth` of the numbers that only this client uses, from 0.
    pub fn value(&self, nth: i64, settings: &Settings) -> i64 {
        nth * i64::from(settings.clients) + i64::from(self.number) + 1
    }

    /// A number that no client has used.
    pub fn fresh(&mut self, settings: &Settings) -> i64 {
        self.values += 1;
        self.value(self.values - 1, settings)
    }

    pub fn on_start(&mut self, out: &mut Out<P>) {
        // Skip ahead after a restart, so that no value is used twice.
        self.values = out.first_number().into();
        if let Some(wait) = P::first_turn(self.number, &out.config().clone(), out.random()) {
            self.next_turn = Some(out.set_timer(Timer::Next, STARTS + wait));
        }
    }

    /// Reschedules the client's next request to suit the current rate.
    pub fn follow_rate(&self, out: &mut Out<P>) {
        let now = out.now();
        let settings = out.config().clone();
        if let Some(timer) = self.next_turn
            && let Some(wait) = P::first_turn(self.number, &settings, out.random())
        {
            let due = now.max(Time::ZERO + STARTS) + wait;
            out.reset_timer(timer, due.min(settings.ends()).since(now));
        }
    }

    pub fn on_turn(&mut self, out: &mut Out<P>) {
        let now = out.now();
        let settings = out.config().clone();
        if now < settings.ends() {
            let schedule = |out: &mut Out<P>| {
                let pause = P::pause(&settings, now, out.random());
                out.set_timer(Timer::Next, pause)
            };
            if P::SETS_TIMERS_FIRST {
                self.next_turn = Some(schedule(out));
            }
            if !self.is_waiting()
                && let Some(request) = P::generate(self, &settings, now, out.random())
            {
                self.invoke(request, out);
            }
            if !P::SETS_TIMERS_FIRST {
                self.next_turn = Some(schedule(out));
            }
        } else if self.is_waiting() {
            out.set_timer(Timer::Next, P::retry_after(&settings));
        } else if !settings.workload.has_final_reads() || self.number >= settings.nodes {
            out.report(Line::Done);
        } else if now < settings.final_reads() {
            out.set_timer(Timer::Next, settings.final_reads().since(now));
        } else {
            self.begin_final_read(out);
        }
    }

    pub fn begin_final_read(&mut self, out: &mut Out<P>) {
        let request = P::final_read(self, out.config());
        self.server = out.config().server_of(self.number);
        self.final_attempts += 1;
        self.invoke(request, out);
    }

    pub fn invoke(&mut self, request: Body, out: &mut Out<P>) {
        self.requests += 1;
        let id = i64::from(out.first_number()) + self.requests;
        let request = request.with("msg_id", Datum::Int(id));
        let operation = register::invocation(&request);
        let operation = operation.map(|(key, action)| out.begin_operation(&key, action));
        out.report(Line::Invoked {
            server: self.server,
            request: request.clone(),
            is_final: self.final_attempts > 0,
        });
        let wait = out.config().timeout;
        let early_timer =
            P::SETS_TIMERS_FIRST.then(|| out.set_timer(Timer::Overdue { question: id }, wait));
        send(self.server, request.clone(), out);
        self.open = Some(OpenRequest {
            request,
            timeout: early_timer.unwrap_or_else(|| out.set_timer(Timer::Timeout, wait)),
            operation,
        });
    }

    pub fn on_response(&mut self, from: NodeId, response: Body, out: &mut Out<P>) {
        let id = response.number("in_reply_to");
        let Some(open) = self
            .open
            .as_ref()
            .filter(|open| open.request.number("msg_id") == id)
        else {
            return;
        };
        let outcome = schema::read::<P>(out.config(), &open.request, response);
        match &outcome {
            Outcome::Invalid(_, flaw) if !P::IS_STRICT => {
                out.log(Line::Invalid(flaw.to_string().into()))
            }
            // Another node may be the leader, so try the nodes in turn until the request times out.
            Outcome::Rejected(_) if P::FAILS_OVER && open.operation.is_some() => {
                self.server = out.config().server_of(from.0 + 1);
                return send(self.server, open.request.clone(), out);
            }
            _ => {}
        }
        self.complete(outcome, from, out);
    }

    /// Abandons the request in progress, whose outcome stays unknown.
    pub fn give_up(&mut self, out: &mut Out<P>) {
        self.complete(Outcome::TimedOut, self.server, out);
    }

    fn complete(&mut self, outcome: Outcome, responder: NodeId, out: &mut Out<P>) {
        let Some(open) = self.open.take() else {
            return;
        };
        out.cancel_timer(open.timeout);
        if let Some(id) = open.operation
            && let Some(action) = register::completion(&open.request, &outcome)
        {
            out.end_operation(id, action);
        }
        out.report(Line::Completed {
            server: self.server,
            responder,
            outcome: outcome.clone(),
        });
        let settings = out.config();
        let response = outcome.response();
        if let Some(next) = response.and_then(|body| P::follow_up(self, body, settings)) {
            self.invoke(next, out);
        } else if self.final_attempts > 0 {
            if response.is_none() && self.final_attempts < P::FINAL_ATTEMPTS {
                _ = out.set_timer(Timer::Next, P::retry_after(settings));
            } else {
                out.report(Line::Done)
            }
        } else if P::FAILS_OVER && response.is_none() {
            self.server = settings.server_of(self.server.0 + 1);
        } else if settings.workload != Workload::LinKv {
            // Return to the client's own node, to expose any state that it lost. `lin-kv` clients
            // do not, because only the leader may answer.
            self.server = settings.server_of(self.number);
        }
    }
}
