//! The balancer: it hands each request to a node, passes the answer on, and asks every node now
//! and then whether it is well.

use faultline_runtime::code::Turn;
use faultline_runtime::traffic::{Answer, Calls};
use faultline_sim::{NodeId, Outbox, Span, Time};

use super::policy::{self, Picker, Policy, Worker};
use super::process::{BALANCER, Body, CLIENT, Message, Node, Reply, Request, Timer};
use super::settings::Settings;

/// The first server's number in the kernel, where there is a balancer.
const FIRST: u32 = BALANCER.0 + 1;
/// So many health checks in a row without an answer take a node out.
const MISSED_MAX: u32 = 2;

/// A request that was handed on.
#[derive(Clone, Copy, Debug)]
pub struct Forwarded {
    /// The client's number of it.
    number: u32,
    /// Who has it.
    pub node: NodeId,
}

#[derive(Clone, Debug)]
pub struct Balancer {
    pub picker: Picker,
    /// Where a user wants the next request to go, whatever the policy says.
    pub routed: Option<NodeId>,
    /// The nodes that take requests, in the order of ids.
    pub workers: Vec<Worker>,
    /// Of every node: health checks in a row that had no answer.
    missed: Vec<u32>,
    /// Requests that it has handed on and that have no answer so far.
    pub calls: Calls<Forwarded>,
    checks: Calls<NodeId>,
    /// The next question to a learner's program.
    turn: Turn,
}

impl Balancer {
    pub fn new(settings: &Settings) -> Self {
        Self {
            picker: Picker::new(settings.policy),
            routed: None,
            workers: Vec::new(),
            missed: Vec::new(),
            calls: Calls::new(settings.timeout),
            checks: Calls::new(settings.health_check),
            turn: Turn::default(),
        }
    }

    pub fn start(&mut self, out: &mut Outbox<'_, Node>) {
        self.turn = Turn {
            node: out.me().0,
            life: out.now(),
            number: 0,
        };
        let (timeout, health_check) = (out.config().timeout, out.config().health_check);
        self.calls = Calls::new(timeout).numbered_after(out.first_number());
        self.checks = Calls::new(health_check).numbered_after(out.first_number());
        self.join(NodeId(out.node_count() - 1), out.config());
        if health_check > Span::ZERO {
            out.set_timer(Timer::Check, health_check);
        }
    }

    /// A node is there, and so are those before it.
    pub fn join(&mut self, node: NodeId, settings: &Settings) {
        for node in (FIRST + self.missed.len() as u32..=node.0).map(NodeId) {
            self.missed.push(0);
            self.take_in(node, settings);
        }
    }

    /// Where a node is among the workers, or would be.
    fn place(&self, node: NodeId) -> Result<usize, usize> {
        self.workers.binary_search_by_key(&node, |one| one.node)
    }

    /// Whether a node takes requests.
    pub fn is_in(&self, node: NodeId) -> bool {
        self.place(node).is_ok()
    }

    /// How many health checks in a row a node has left unanswered.
    pub fn missed(&self, node: NodeId) -> u32 {
        let missed = self.missed.get((node.0 - FIRST) as usize);
        missed.copied().unwrap_or(0)
    }

    fn take_in(&mut self, node: NodeId, settings: &Settings) {
        if let Err(place) = self.place(node) {
            let under_way = self.calls.iter().filter(|(.., call)| call.node == node);
            let worker = Worker {
                active: under_way.count() as u32,
                ..Worker::new(node, settings.weight_of(node))
            };
            self.workers.insert(place, worker);
        }
    }

    /// A server has a new size.
    pub fn reweigh(&mut self, settings: &Settings) {
        for worker in &mut self.workers {
            worker.weight = settings.weight_of(worker.node);
        }
    }

    /// A request came from the client.
    pub fn on_request(&mut self, request: Request, out: &mut Outbox<'_, Node>) {
        let Some(place) = self.pick(&request, out) else {
            let reply = Reply {
                number: request.number,
                node: out.me(),
                active: 0,
                body: Body::Refused,
            };
            out.send(CLIENT, Message::Reply(reply));
            return;
        };
        let worker = &mut self.workers[place];
        worker.active += 1;
        let (node, number) = (worker.node, request.number);
        let number = self
            .calls
            .send(out.now(), out.clock(), Forwarded { number, node });
        out.send(node, Message::Request(Request { number, ..request }));
        self.calls.watch(Timer::GiveUp, out);
    }

    /// Whom the policy gives a request, as a position among the workers.
    fn pick(&mut self, request: &Request, out: &mut Outbox<'_, Node>) -> Option<usize> {
        if let Some(place) = self.routed.take().and_then(|node| self.place(node).ok()) {
            return Some(place);
        }
        let settings = out.config();
        if matches!(settings.policy, Policy::Adaptive | Policy::Custom) {
            self.fade_averages(out.clock());
        }
        let program = settings.program.as_ref();
        let Some(program) = program.filter(|_| settings.policy == Policy::Custom) else {
            return self.picker.pick(&self.workers, out.random());
        };
        let turn = self.turn;
        self.turn.number += 1;
        let number = |node| settings.number(node);
        program.set_clock(out.clock());
        policy::ask(&**program, turn, request, &self.workers, number)
    }

    fn fade_averages(&mut self, clock: Time) {
        for worker in &mut self.workers {
            worker.fade(clock);
        }
    }

    /// A node has answered.
    pub fn on_reply(&mut self, reply: Reply, out: &mut Outbox<'_, Node>) {
        // If it has given up, so has the client.
        if let Answer::InTime { call, latency } = self.calls.answer(out.now(), reply.number) {
            let Forwarded { number, node } = call.about;
            self.end_call(node, latency, out.clock());
            out.send(CLIENT, Message::Reply(Reply { number, ..reply }));
        }
    }

    /// The oldest request may have waited too long.
    pub fn on_timeout(&mut self, out: &mut Outbox<'_, Node>) {
        let (now, clock) = (out.now(), out.clock());
        for call in self.calls.give_up(clock) {
            self.end_call(call.about.node, now.since(call.sent), clock);
        }
        self.calls.watch(Timer::GiveUp, out);
    }

    /// A node has one request less, after so long.
    fn end_call(&mut self, node: NodeId, latency: Span, clock: Time) {
        if let Ok(place) = self.place(node) {
            self.workers[place].end_call(latency, clock);
        }
    }

    /// Another round of health checks; those of the last one that have no answer by now have
    /// failed.
    pub fn check(&mut self, out: &mut Outbox<'_, Node>) {
        let (now, clock) = (out.now(), out.clock());
        for check in self.checks.give_up(clock) {
            self.on_missed(check.about, out);
        }
        for node in (FIRST..FIRST + self.missed.len() as u32).map(NodeId) {
            let number = self.checks.send(now, clock, node);
            out.send(node, Message::Check { number });
        }
        let period = out.config().health_check;
        out.set_timer(Timer::Check, period);
    }

    /// A health check had no answer.
    fn on_missed(&mut self, node: NodeId, out: &mut Outbox<'_, Node>) {
        let missed = &mut self.missed[(node.0 - FIRST) as usize];
        *missed += 1;
        if *missed >= MISSED_MAX && self.is_in(node) {
            self.workers.retain(|one| one.node != node);
            let number = out.config().number(node);
            out.note(|| {
                format!("Node {number} is out: {MISSED_MAX} health checks without an answer")
            });
        }
    }

    /// A health check has its answer.
    pub fn on_alive(&mut self, number: u32, out: &mut Outbox<'_, Node>) {
        if let Answer::InTime { call, .. } = self.checks.answer(out.now(), number) {
            let node = call.about;
            self.missed[(node.0 - FIRST) as usize] = 0;
            if !self.is_in(node) {
                self.take_in(node, out.config());
                let number = out.config().number(node);
                out.note(|| format!("Node {number} is in again"));
            }
        }
    }

    pub fn size_bytes(&self) -> usize {
        self.workers.capacity() * size_of::<Worker>()
            + self.missed.capacity() * size_of::<u32>()
            + self.calls.size_bytes()
            + self.checks.size_bytes()
    }
}
