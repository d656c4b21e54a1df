//! The load balancer node. It forwards each request to the server that its policy picks, relays the
//! reply, and sends periodic health checks. The policies are in [`super::policy`].

use faultline_runtime::code::Turn;
use faultline_runtime::traffic::{Answer, Calls};
use faultline_sim::{NodeId, Outbox, Span, Time};

use super::policy::{Picker, Policy, Worker};
use super::process::{BALANCER, Body, CLIENT, Message, Node, Reply, Request, Timer};
use super::program;
use super::settings::Settings;

/// The node id of the first server in a run with a balancer.
const FIRST_SERVER: u32 = BALANCER.0 + 1;
/// A server is taken out of service after missing this many health checks in a row.
const MISSED_CHECKS_MAX: u32 = 2;

/// A request that was forwarded to a server.
#[derive(Clone, Copy, Debug)]
pub struct Forwarded {
    /// The number that the client gave the request.
    number: u32,
    /// The server that is handling it.
    pub node: NodeId,
}

#[derive(Clone, Debug)]
pub struct Balancer {
    pub picker: Picker,
    /// The server that the user chose for the next request, overriding the policy.
    pub routed: Option<NodeId>,
    /// The servers in service, in order of id.
    pub workers: Vec<Worker>,
    /// The number of consecutive health checks that each server has missed.
    missed: Vec<u32>,
    /// Forwarded requests that await a reply.
    pub calls: Calls<Forwarded>,
    checks: Calls<NodeId>,
    /// Identifies the next call to a learner's program.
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
            incarnation: out.now(),
            number: 0,
        };
        let timeout = out.config().timeout;
        let health_check = out.config().health_check;
        self.calls = Calls::new(timeout).numbered_after(out.first_number());
        self.checks = Calls::new(health_check).numbered_after(out.first_number());
        self.join(NodeId(out.node_count() - 1), out.config());
        if health_check > Span::ZERO {
            out.set_timer(Timer::Check, health_check);
        }
    }

    /// Registers every new server up to and including `node`.
    pub fn join(&mut self, node: NodeId, settings: &Settings) {
        for node in (FIRST_SERVER + self.missed.len() as u32..=node.0).map(NodeId) {
            self.missed.push(0);
            self.put_in_service(node, settings);
        }
    }

    /// A server's index in `workers`, or the index at which to insert it.
    fn position(&self, node: NodeId) -> Result<usize, usize> {
        self.workers
            .binary_search_by_key(&node, |worker| worker.node)
    }

    pub fn is_in_service(&self, node: NodeId) -> bool {
        self.position(node).is_ok()
    }

    /// How many health checks in a row a node has left unanswered.
    pub fn missed(&self, node: NodeId) -> u32 {
        let missed = self.missed.get((node.0 - FIRST_SERVER) as usize);
        missed.copied().unwrap_or(0)
    }

    fn put_in_service(&mut self, node: NodeId, settings: &Settings) {
        if let Err(position) = self.position(node) {
            let in_flight = self.calls.iter().filter(|(.., call)| call.node == node);
            let worker = Worker {
                active: in_flight.count() as u32,
                ..Worker::new(node, settings.weight_of(node))
            };
            self.workers.insert(position, worker);
        }
    }

    /// Updates the weights after a server was resized.
    pub fn reweigh(&mut self, settings: &Settings) {
        for worker in &mut self.workers {
            worker.weight = settings.weight_of(worker.node);
        }
    }

    /// Forwards the client's request, or rejects it if no server is picked.
    pub fn on_request(&mut self, request: Request, out: &mut Outbox<'_, Node>) {
        let Some(position) = self.pick(&request, out) else {
            let reply = Reply {
                number: request.number,
                node: out.me(),
                active: 0,
                body: Body::Refused,
            };
            out.send(CLIENT, Message::Reply(reply));
            return;
        };
        let worker = &mut self.workers[position];
        worker.start_call();
        let node = worker.node;
        let number = request.number;
        let number = self
            .calls
            .send(out.now(), out.clock(), Forwarded { number, node });
        out.send(node, Message::Request(Request { number, ..request }));
        self.calls.watch(Timer::GiveUp, out);
    }

    /// The index in `workers` of the server that gets a request.
    fn pick(&mut self, request: &Request, out: &mut Outbox<'_, Node>) -> Option<usize> {
        if let Some(position) = self.routed.take().and_then(|node| self.position(node).ok()) {
            return Some(position);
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
        program::pick(&**program, turn, request, &self.workers, number)
    }

    fn fade_averages(&mut self, clock: Time) {
        for worker in &mut self.workers {
            worker.fade(clock);
        }
    }

    /// Relays a server's reply to the client.
    pub fn on_reply(&mut self, reply: Reply, out: &mut Outbox<'_, Node>) {
        // A late reply is dropped: if the balancer has timed out, so has the client.
        if let Answer::InTime { call, latency } = self.calls.answer(out.now(), reply.number) {
            let Forwarded { number, node } = call.about;
            self.end_call(node, latency, out.clock());
            out.send(CLIENT, Message::Reply(Reply { number, ..reply }));
        }
    }

    /// Gives up on the requests that have timed out.
    pub fn on_timeout(&mut self, out: &mut Outbox<'_, Node>) {
        let (now, clock) = (out.now(), out.clock());
        for call in self.calls.give_up(clock) {
            self.end_call(call.about.node, now.since(call.sent), clock);
        }
        self.calls.watch(Timer::GiveUp, out);
    }

    /// Records that a request to `node` has ended, if the server is still in service.
    fn end_call(&mut self, node: NodeId, latency: Span, clock: Time) {
        if let Ok(position) = self.position(node) {
            self.workers[position].end_call(latency, clock);
        }
    }

    /// Starts a round of health checks. Those of the previous round that are still unanswered count
    /// as missed.
    pub fn check(&mut self, out: &mut Outbox<'_, Node>) {
        let (now, clock) = (out.now(), out.clock());
        for check in self.checks.give_up(clock) {
            self.on_missed(check.about, out);
        }
        for node in (FIRST_SERVER..FIRST_SERVER + self.missed.len() as u32).map(NodeId) {
            let number = self.checks.send(now, clock, node);
            out.send(node, Message::Check { number });
        }
        let period = out.config().health_check;
        out.set_timer(Timer::Check, period);
    }

    fn on_missed(&mut self, node: NodeId, out: &mut Outbox<'_, Node>) {
        let missed = &mut self.missed[(node.0 - FIRST_SERVER) as usize];
        *missed += 1;
        if *missed >= MISSED_CHECKS_MAX && self.is_in_service(node) {
            self.workers.retain(|worker| worker.node != node);
            let number = out.config().number(node);
            out.note(|| {
                format!("Node {number} is out: {MISSED_CHECKS_MAX} health checks without an answer")
            });
        }
    }

    /// Handles the reply to a health check, which puts the server back in service.
    pub fn on_alive(&mut self, number: u32, out: &mut Outbox<'_, Node>) {
        if let Answer::InTime { call, .. } = self.checks.answer(out.now(), number) {
            let node = call.about;
            self.missed[(node.0 - FIRST_SERVER) as usize] = 0;
            if !self.is_in_service(node) {
                self.put_in_service(node, out.config());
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
