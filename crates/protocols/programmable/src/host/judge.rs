//! Records the history of requests, and checks it for mistakes. Each profile (a system built on the
//! host) turns the mistakes into its own verdict.

use std::rc::Rc;

use faultline_runtime::Latest;
use faultline_runtime::text::grouped;
use faultline_runtime::traffic::Latencies;
use faultline_sim::{Kernel, NodeId, Span, Time};

use super::finding::{Category, Finding, Safety};
use super::history::{Outcome, Request};
use super::process::Line;
use super::services::SERVICES;
use super::settings::{Role, Settings};
use super::workload::Ledger;
use super::{Checks, Profile, schema};

/// With `Checks::Doubling`, the whole history is checked after every request until there are this
/// many. After that it is checked only when it has doubled.
const CHECK_EVERY_REQUEST_UP_TO: u64 = 64;

#[derive(Clone, Debug)]
pub struct Judge {
    pub settings: Rc<Settings>,
    pub history: Rc<Vec<Rc<Request>>>,
    /// The indices of the most recently completed requests.
    pub completed: Latest<usize>,
    /// The programs' latest log lines.
    pub lines: Latest<(NodeId, String)>,
    pub invoked: u64,
    pub succeeded: u64,
    pub failed: u64,
    pub latencies: Latencies,
    /// Messages among servers and services.
    pub server_messages: u64,
    /// Which services have been called.
    pub used: [bool; SERVICES.len()],
    /// The first mistake of each category, in the order in which they were found.
    pub mistakes: Vec<Rc<Finding>>,
    /// Whether the latest check ran out of budget.
    pub gave_up: bool,
    /// The state of the incremental checkers. It is updated only if each response is checked as it
    /// arrives.
    pub ledger: Rc<Ledger>,
    /// When servers crashed, restarted or were paused.
    pub stops: Vec<(Time, NodeId)>,
    /// When a server was last down or a link last cut.
    pub last_fault: Time,
    /// When a server last came back.
    pub last_return: Time,
    /// Each server's incarnation, and whether it is up.
    incarnations: Vec<(u32, bool)>,
    /// For each node, the index of its latest request.
    latest: Vec<Option<usize>>,
    /// The clients that have nothing more to send.
    done: Vec<NodeId>,
    next_check: u64,
}

impl Judge {
    pub fn new(settings: Settings) -> Self {
        Self {
            history: Rc::default(),
            completed: Latest::default(),
            lines: Latest::default(),
            invoked: 0,
            succeeded: 0,
            failed: 0,
            latencies: Latencies::new(Span::MAX),
            server_messages: 0,
            used: Default::default(),
            mistakes: Vec::new(),
            gave_up: false,
            ledger: Rc::default(),
            stops: Vec::new(),
            last_fault: Time::ZERO,
            last_return: Time::ZERO,
            incarnations: vec![(0, true); settings.nodes as usize],
            latest: vec![None; settings.node_count() as usize],
            done: Vec::new(),
            next_check: 0,
            settings: Rc::new(settings),
        }
    }

    pub fn is_over(&self) -> bool {
        self.done.len() == self.settings.clients as usize
    }

    /// Marks a client that had finished as active again, so that the judge waits for it.
    pub fn reopen(&mut self, client: NodeId) {
        self.done.retain(|other| *other != client);
    }

    pub fn messages_per_op(&self) -> f64 {
        self.server_messages as f64 / self.invoked.max(1) as f64
    }

    pub fn mistake(&self, category: Category) -> Option<&Finding> {
        self.mistakes
            .iter()
            .map(|mistake| &**mistake)
            .find(|mistake| mistake.category == category)
    }

    pub fn latest_of(&self, client: NodeId) -> Option<&Request> {
        Some(&self.history[self.latest[client.index()]?])
    }

    /// The most recently completed requests with their end times, the oldest first.
    pub fn recent(&self) -> impl DoubleEndedIterator<Item = (Time, &Request)> {
        self.completed
            .iter()
            .map(|(end, index)| (*end, &*self.history[*index]))
    }

    pub fn observe(&mut self, kernel: &Kernel) {
        let now = kernel.now();
        for (id, last_seen) in self.settings.servers().zip(&mut self.incarnations) {
            let incarnation = kernel.incarnation(id);
            let is_up = kernel.is_up(id);
            let (previous_incarnation, was_up) = std::mem::replace(last_seen, (incarnation, is_up));
            if !is_up || incarnation != previous_incarnation {
                self.last_fault = now;
                self.stops.extend(was_up.then_some((now, id)));
            } else if !was_up {
                self.last_return = now;
            }
        }
        if kernel.network().has_cuts() {
            self.last_fault = now;
        }
    }

    pub fn record<P: Profile>(&mut self, kernel: &Kernel, node: NodeId, line: &Line) {
        let now = kernel.now();
        match line {
            Line::Text(text) => self.lines.record(now, (node, text.clone())),
            Line::Invoked {
                server,
                request,
                is_final,
            } => {
                let previous = self.latest[node.index()].replace(self.history.len());
                Rc::make_mut(&mut self.history).push(Rc::new(Request {
                    client: node,
                    node: *server,
                    responder: *server,
                    body: request.clone(),
                    is_final: *is_final,
                    start: now,
                    received: None,
                    replied: None,
                    end: None,
                    outcome: Outcome::Pending,
                    previous,
                }));
                self.invoked += u64::from(!is_final || P::CHECKS != Checks::EachResponse);
            }
            Line::Received(from, body) => {
                if let Some(request) = self.find_request(*from, body.number("msg_id")) {
                    request.received.get_or_insert(now);
                }
            }
            Line::Sent(to, body) if self.settings.is_client(*to) => {
                if let Some(request) = self.find_request(*to, body.number("in_reply_to")) {
                    request.replied.get_or_insert((now, body.clone()));
                }
            }
            Line::Sent(to, _) if !self.settings.is_client(node) => {
                self.server_messages += 1;
                if let Role::Service(service) = self.settings.role(*to) {
                    self.used[service as usize] = true;
                }
            }
            Line::Sent(_, body) | Line::Injected(body) if P::CHECKS == Checks::EachResponse => {
                Rc::make_mut(&mut self.ledger).offer(self.settings.workload, body, now);
            }
            Line::Completed {
                server,
                responder,
                outcome,
            } => {
                if let Some(index) = self.latest[node.index()] {
                    let request = self.request_mut(index);
                    request.node = *server;
                    request.responder = *responder;
                    request.end = Some(now);
                    request.outcome = outcome.clone();
                    self.complete::<P>(kernel, index);
                }
            }
            Line::Done if !self.done.contains(&node) => {
                self.done.push(node);
                if self.is_over() {
                    self.check::<P>(kernel);
                }
            }
            Line::Storm(line) => {
                let name = self.settings.name(node);
                let limit = grouped(self.settings.sent_max.into());
                let text = format!("{name} exceeded the limit of {limit} messages in a second");
                self.record_mistake(Some(Finding {
                    category: Category::Storm,
                    node,
                    at: Some(now),
                    line: *line,
                    ..Finding::new("Message storm", text, &[], &[])
                }));
            }
            _ => {}
        }
    }

    /// A client's request with this `msg_id`. It is nearly always the latest.
    fn find_request(&mut self, client: NodeId, id: Option<i64>) -> Option<&mut Request> {
        let mut index = self.latest[client.index()]?;
        let id = Some(id?);
        while self.history[index].body.number("msg_id") > id {
            index = self.history[index].previous?;
        }
        (self.history[index].body.number("msg_id") == id).then(|| self.request_mut(index))
    }

    /// A request, for modification. The history is copy-on-write, so it is copied once after each
    /// checkpoint, and checkpoints become rarer as a run grows.
    fn request_mut(&mut self, index: usize) -> &mut Request {
        Rc::make_mut(&mut Rc::make_mut(&mut self.history)[index])
    }

    fn complete<P: Profile>(&mut self, kernel: &Kernel, index: usize) {
        let now = kernel.now();
        let request = Rc::clone(&self.history[index]);
        self.completed.record(now, index);
        let is_counted = !request.is_final || P::CHECKS != Checks::EachResponse;
        if is_counted && request.is_ok() {
            self.succeeded += 1;
            self.latencies.record(now, now.since(request.start));
        } else if is_counted {
            self.failed += 1;
        }
        self.record_mistake(schema::invalid(&self.history, index, &self.settings));
        let count = self.succeeded + self.failed;
        match P::CHECKS {
            Checks::EachResponse => {
                let ledger = Rc::make_mut(&mut self.ledger);
                if request.is_rejected() {
                    ledger.withdraw(&request.body, now);
                }
                let found = ledger.check(&self.history, index, &self.settings);
                self.record_mistake(found);
                if request.is_ok() && self.is_over() {
                    self.check::<P>(kernel);
                }
            }
            Checks::Doubling(limit) if (self.next_check..=limit).contains(&count) => {
                self.next_check = if count < CHECK_EVERY_REQUEST_UP_TO {
                    0
                } else {
                    2 * count
                };
                self.check::<P>(kernel);
            }
            Checks::Doubling(_) => {}
        }
    }

    fn record_mistake(&mut self, finding: Option<Finding>) {
        if let Some(finding) = finding.filter(|finding| self.mistake(finding.category).is_none()) {
            self.mistakes.push(Rc::new(finding));
        }
    }

    /// Looks for a wrong response in the whole history, unless one is known.
    pub fn check<P: Profile>(&mut self, kernel: &Kernel) {
        if self.mistake(Category::Incorrect).is_none() {
            let safety = P::safety(self, kernel);
            self.gave_up = matches!(safety, Safety::Undecided);
            if let Safety::Violated(finding) = safety {
                self.record_mistake(Some(finding));
            }
        }
    }
}
