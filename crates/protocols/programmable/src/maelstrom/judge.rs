//! Records the history and decides whether the run passes.

use std::rc::Rc;

use faultline_runtime::text::grouped;
use faultline_runtime::traffic::Latencies;
use faultline_sim::property::Goal;
use faultline_sim::{NodeId, Span, Time, World};

use super::history::{Outcome, Request, seconds};
use super::process::{Line, Node};
use super::rules::{self, Finding, Safety};
use super::settings::{Availability, Role, Settings, Workload};
use crate::own_nodes::message::Body;

/// Up to this many requests, the history is checked after each one. From then on it is checked
/// whenever it has doubled, and at the end.
const CHECKED_EACH_TIME: u64 = 64;

pub const OUT_OF_BUDGET: &str = "The checker found no error, but ran out of budget. Try a lower \
                                 rate or a shorter run.";

#[derive(Clone, Debug)]
pub enum Verdict {
    Running,
    Passed,
    Undecided(&'static str),
    /// A response was wrong.
    Incorrect(Rc<Finding>),
    /// Too many requests failed.
    Unavailable(Rc<Finding>),
}

#[derive(Clone, Debug)]
pub struct Judge {
    pub history: Rc<Vec<Rc<Request>>>,
    pub succeeded: u64,
    pub failed: u64,
    pub latencies: Latencies,
    pub verdict: Verdict,
    /// The first node that exceeded the limit on messages.
    pub storm: Option<Rc<Finding>>,
    /// What the final reads lack, or disagree about.
    pub divergence: Option<Rc<Finding>>,
    /// When nodes crashed, restarted or were paused.
    pub stops: Vec<(Time, NodeId)>,
    /// When a node was last down or a link last cut.
    trouble: Time,
    /// Each node's incarnation while it is up.
    lives: Vec<Option<u32>>,
    /// One bit for each client that has not finished.
    working: u64,
    next_check: u64,
}

impl Judge {
    pub fn new(settings: &Settings) -> Self {
        Self {
            history: Rc::default(),
            succeeded: 0,
            failed: 0,
            latencies: Latencies::new(Span::MAX),
            verdict: Verdict::Running,
            storm: None,
            divergence: None,
            stops: Vec::new(),
            trouble: Time::ZERO,
            lives: vec![None; settings.nodes as usize],
            working: (1 << settings.clients()) - 1,
            next_check: 0,
        }
    }

    pub const fn is_over(&self) -> bool {
        self.working == 0
    }

    pub fn observe(&mut self, world: &World<Node>) {
        for (id, known) in world.config().servers().zip(&mut self.lives) {
            let life = world.is_up(id).then(|| world.life(id));
            let has_stopped = known.is_some() && *known != life;
            if has_stopped {
                self.stops.push((world.now(), id));
            }
            if has_stopped || known.is_none() || world.network().has_cuts() {
                self.trouble = world.now();
            }
            *known = life;
        }
    }

    pub fn hear(&mut self, world: &World<Node>, node: NodeId, line: &Line) {
        let (now, settings) = (world.now(), world.config());
        match (line, settings.role(node)) {
            (Line::Invoked(body, is_final), Role::Client(number)) => {
                // A client that restarts after the end repeats its final read, which counts too.
                if matches!(self.verdict, Verdict::Running | Verdict::Passed) {
                    self.verdict = Verdict::Running;
                    self.working |= 1 << number;
                }
                Rc::make_mut(&mut self.history).push(Rc::new(Request {
                    client: node,
                    node: settings.server_of(number),
                    body: body.clone(),
                    is_final: *is_final,
                    start: now,
                    received: None,
                    replied: None,
                    end: None,
                    outcome: Outcome::Pending,
                }));
            }
            (Line::Received(client, id), _) => {
                if let Some((_, request)) = self.request(*client, *id) {
                    request.received.get_or_insert(now);
                }
            }
            (Line::Replied(client, body), _) => self.reply(now, *client, body),
            (Line::Completed(id, outcome), _) => self.complete(world, node, *id, outcome),
            (Line::Done, Role::Client(number)) if !self.is_over() => {
                self.working &= !(1 << number);
                if self.is_over() {
                    self.conclude(world);
                }
            }
            (Line::Flood(line), _) if self.storm.is_none() => {
                let (name, most) = (settings.name(node), grouped(settings.sent_max().into()));
                let text = format!("{name} exceeded the limit of {most} messages in a second");
                let storm = Rc::new(Finding {
                    at: Some(now),
                    line: *line,
                    ..Finding::new("Message storm", text, &[], &[])
                });
                self.storm = Some(Rc::clone(&storm));
                self.blame(storm);
            }
            _ => {}
        }
    }

    fn request(&mut self, client: NodeId, id: Option<i64>) -> Option<(usize, &mut Request)> {
        let is_it = |one: &Rc<Request>| one.client == client && one.body.number("msg_id") == id;
        let place = id.and_then(|_| self.history.iter().rposition(is_it))?;
        let request = &mut Rc::make_mut(&mut self.history)[place];
        Some((place, Rc::make_mut(request)))
    }

    fn reply(&mut self, now: Time, client: NodeId, body: &Body) {
        if let Some((_, request)) = self.request(client, body.number("in_reply_to")) {
            request.replied.get_or_insert((now, body.clone()));
        }
    }

    fn complete(&mut self, world: &World<Node>, client: NodeId, id: Option<i64>, came: &Outcome) {
        let now = world.now();
        let Some((place, request)) = self.request(client, id) else {
            return;
        };
        (request.end, request.outcome) = (Some(now), came.clone());
        let start = request.start;
        if let Outcome::Ok(_) = came {
            self.succeeded += 1;
            self.latencies.record(now, now.since(start));
        } else {
            self.failed += 1;
        }
        if let Some(invalid) = rules::invalid(&self.history, place, world.config()) {
            self.blame(Rc::new(invalid));
        }
        let completed = self.succeeded + self.failed;
        if completed >= self.next_check {
            self.next_check = match completed {
                ..CHECKED_EACH_TIME => 0,
                _ => 2 * completed,
            };
            self.check(world);
        }
    }

    fn blame(&mut self, finding: Rc<Finding>) {
        if self.is_right() {
            self.verdict = Verdict::Incorrect(finding);
        }
    }

    /// Looks for a wrong response, unless one is known. Returns whether the checker gave up.
    fn check(&mut self, world: &World<Node>) -> bool {
        if !self.is_right() {
            return false;
        }
        match rules::safety(&self.history, world) {
            Safety::Violated(finding) => self.blame(Rc::new(finding)),
            Safety::Undecided => return true,
            Safety::Kept => {}
        }
        false
    }

    fn conclude(&mut self, world: &World<Node>) {
        let settings = world.config();
        let gave_up = self.check(world);
        self.divergence = rules::divergence(&self.history, settings).map(Rc::new);
        if !self.is_right() {
            return;
        }
        let silence = rules::silence(&self.history, settings);
        let (divergence, silence) = match settings.workload.is_transactional() {
            // Maelstrom asks nothing of a transactional store's final state.
            true => {
                self.divergence = self.divergence.take().or(silence.map(Rc::new));
                (None, None)
            }
            false => (self.divergence.clone(), silence),
        };
        let had_time = settings.final_reads() >= self.trouble + settings.settle.scaled(0.5);
        self.verdict = match (divergence, self.unavailability(settings), silence) {
            (Some(finding), ..) if had_time => Verdict::Incorrect(finding),
            (_, Some(finding), _) => Verdict::Unavailable(Rc::new(finding)),
            (.., Some(finding)) if had_time => Verdict::Unavailable(Rc::new(finding)),
            (None, _, None) if gave_up => Verdict::Undecided(OUT_OF_BUDGET),
            (None, _, None) => Verdict::Passed,
            _ => Verdict::Undecided("The nodes had no time to converge after the last fault."),
        };
    }

    fn unavailability(&self, settings: &Settings) -> Option<Finding> {
        let history = &self.history[..];
        let is_total = settings.availability == Availability::Total;
        let mut working = Vec::new();
        for request in history.iter().filter(|one| one.is_ok() && !is_total) {
            if !working.contains(&request.body.kind()) {
                working.push(request.body.kind());
            }
        }
        let is_excused = |one: &Request| one.is_final && settings.workload.is_transactional();
        let counts = |one: &Rc<Request>| {
            !one.is_ok() && !is_excused(one) && !working.contains(&one.body.kind())
        };
        let place = history.iter().position(counts)?;
        let text = match is_total {
            true => format!(
                "{} of {} requests failed, the first at {}",
                grouped(history.len() as u64 - self.succeeded),
                grouped(history.len() as u64),
                seconds(history[place].start)
            ),
            false => format!("no {} request succeeded", history[place].body.kind()),
        };
        Some(Finding::new("Unavailable", text, history, &[place]))
    }

    pub const fn is_right(&self) -> bool {
        !matches!(self.verdict, Verdict::Incorrect(_))
    }

    pub const fn goal(&self) -> Goal {
        match self.verdict {
            Verdict::Running | Verdict::Undecided(_) => Goal::Idle,
            Verdict::Passed => Goal::Met,
            Verdict::Incorrect(_) | Verdict::Unavailable(_) => Goal::Missed,
        }
    }

    /// The finding that the stage explains.
    pub fn shown(&self) -> Option<&Finding> {
        match &self.verdict {
            Verdict::Incorrect(finding) | Verdict::Unavailable(finding) => Some(finding),
            Verdict::Passed => self.divergence.as_deref(),
            _ => None,
        }
    }

    pub fn anomaly(&self) -> &str {
        self.shown().map_or("", |finding| &finding.name)
    }

    /// The verdict in a sentence or two.
    pub fn reason(&self, settings: &Settings, now: Time) -> String {
        match &self.verdict {
            Verdict::Incorrect(finding) | Verdict::Unavailable(finding) => finding.sentence(),
            Verdict::Undecided(why) => (*why).into(),
            Verdict::Running => {
                let end = settings.final_reads().max(now) + settings.timeout;
                let until = end.as_secs_f64().ceil() as u64;
                format!("The workload is still running; try --until {until}s.")
            }
            Verdict::Passed => {
                let checked = match settings.workload {
                    Workload::Echo => "Every response matches its request",
                    Workload::UniqueIds => "Every ID is unique",
                    Workload::Broadcast | Workload::GSet => {
                        "Every node has every acknowledged value"
                    }
                    Workload::GCounter | Workload::PnCounter => "Every node reads the right total",
                    Workload::LinKv => "The history is linearizable",
                    Workload::Kafka => "No message was lost, duplicated or reordered",
                    _ => &format!("The history is {}", settings.consistency.adjective()),
                };
                match &self.divergence {
                    Some(finding) => format!("{checked}, but {}.", finding.text),
                    None => format!("{checked}."),
                }
            }
        }
    }
}
