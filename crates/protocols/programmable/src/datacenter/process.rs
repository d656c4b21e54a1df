//! The data centre's parameters and processes: users, balancers, workers and databases.

use std::collections::VecDeque;
use std::fmt::{self, Display};
use std::rc::Rc;

use faultline_derive::{Params, Payload};
use faultline_runtime::traffic::{Discipline, Plan, Station};
use faultline_sim::{NodeId, Outbox, Process, Purpose, Span, Stream, Time, TimerId};
use litemap::LiteMap;

use super::users::{Profile, Update, User};

/// The node that sends the users' requests. It costs nothing.
pub const USERS: NodeId = NodeId(0);
/// The capacity of a worker's queue. One more request overflows it.
pub const QUEUE_MAX: usize = 10;
/// The times to dequeue a request (if others are still waiting), to handle it and to save it.
const DEQUEUE_TIME: Span = Span::from_millis(2);
pub const HANDLE: Span = Span::from_millis(10);
pub const SAVE: Span = Span::from_millis(30);
/// The number of updates that a database can save at once.
pub const CONNECTIONS: u32 = 2;
/// With failure detection on: the interval between health checks, and a worker's timeout for a
/// save.
const CHECK_EVERY: Span = Span::from_millis(200);
pub const SAVE_MAX: Span = Span::from_millis(400);
/// How much longer a worker waits for the second replica once the first has saved.
const REPLICA_TIMEOUT: Span = Span::from_millis(60);
/// How often a worker retransmits an unacknowledged save.
const RESEND_EVERY: Span = Span::from_millis(50);
/// How many saves a database remembers in order to recognise retransmissions.
const RECENT_SAVES_MAX: usize = 256;
/// The highest value of the parameter `rate`. It makes `sim.run()` search for the design's capacity
/// instead of simulating one rate.
pub const RATE_MAX: f64 = 10_000.0;

/// The data centre's parameters.
#[derive(Clone, Debug, Params)]
pub struct Settings {
    /// How many requests the users send per second. At `max`, sim.run() searches for the capacity
    /// of your design.
    #[param("Traffic", unit = "requests/s", default = 20.0, range = 1.0..=10_000.0, log)]
    pub rate: f64,
    /// How many requests the users send in one simulation without crashes.
    #[param("Requests", unit = "requests", default = 810, range = 10..=10_000, log)]
    pub requests: u32,
    /// The share of all requests that comes from the busiest user, siddiqui: a hot key.
    #[param("From the busiest user", unit = "%", default = 25.0, range = 0.0..=100.0)]
    pub busiest: f64,
    /// The time between crashes, up to a fifth of `lasts`; 0s means none. In each simulation the
    /// busiest worker crashes, then every database once, one replica at a time, then workers again.
    #[param("Time between crashes", default = "0s", range = "0s"..="60s")]
    pub fails_every: Span,
    /// How long a crashed machine stays down before it restarts.
    #[param("Restart after", default = "3s", range = "100ms"..="60s")]
    pub back_after: Span,
    /// How long a user waits for a response before giving up.
    #[param("Request timeout", default = "5s", range = "100ms"..="60s")]
    pub patience: Span,
    /// How long the users send requests in one simulation with crashes, whatever the rate.
    #[param("Duration with crashes", default = "20s", range = "5s"..="600s")]
    pub lasts: Span,
    /// For test suites: each design is simulated once at this rate, whatever the program asks of
    /// sim.run(). 0 leaves the rate to the program.
    #[param("Traffic in a test", unit = "requests/s", default = 0, range = 0..=9_999)]
    pub test_rate: u32,
}

impl Settings {
    pub fn has_crashes(&self) -> bool {
        self.fails_every > Span::ZERO
    }

    pub fn fixed_rate(&self) -> Option<f64> {
        (self.test_rate > 0).then_some(f64::from(self.test_rate))
    }
}

/// A user, and the workers that a balancer chooses from for them, numbered from 1.
pub type Route = (User, Rc<[u32]>);

/// A worker's databases in ascending order. Workers with the same databases can stand in for each
/// other.
pub type Shard = [Option<NodeId>; 2];

/// A machine's role.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Role {
    /// Forwards requests to these workers.
    Balancer(Vec<NodeId>),
    /// Handles requests, and saves each to all of these databases.
    Worker(Vec<NodeId>),
    Database,
}

/// A user's request.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Request {
    pub number: u32,
    /// Its number within its simulation, from 1.
    pub place: u32,
    pub user: User,
    pub update: Update,
}

/// The updates that a replica has missed.
#[derive(Clone, Debug)]
pub struct Batch(Vec<Request>);

impl Display for Batch {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.len().fmt(f)
    }
}

#[derive(Clone, Debug, Payload)]
pub enum Message {
    /// A user's update.
    Request { request: Request },
    /// Asks a database to save an update.
    Save { request: Request },
    /// A retransmission of `Save`.
    Resend { request: Request },
    /// Brings a replica up to date in one bulk write.
    CatchUp { updates: Batch },
    /// Acknowledges a save, with the time that it waited for a connection.
    Saved { number: u32, waited: Span },
    /// The response to a user's request.
    Done { number: u32 },
    /// Reports that a worker's queue had no room for this user's request.
    Overflow { user: User },
    /// Stops the simulation after an overflow.
    Halt,
    /// A health check.
    Check,
    /// The response to a health check.
    Alive,
}

impl Display for Request {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} of {}", self.number, self.user)
    }
}

#[derive(Clone, Debug, Payload)]
pub enum Timer {
    /// The next request.
    Next,
    /// A user's request times out.
    Unanswered { number: u32 },
    /// A worker has handled this request.
    Handled { number: u32 },
    /// A save times out.
    SaveDue { number: u32 },
    /// Time to retransmit this save, unless it was acknowledged.
    Resend { number: u32 },
    /// A database has saved something.
    Saved,
    /// The balancer's next round of health checks.
    Check,
    /// A worker asks whether a replica that has missed updates is back.
    Probe,
}

/// A command to a machine, from the program or from the learner.
#[derive(Clone, Debug)]
pub enum MachineCommand {
    /// Assigns the machine's role.
    Become(Role),
    /// Gives a balancer the routes for some users, and the shard of each of its workers.
    Route(Vec<Route>, Vec<Shard>),
    /// Adds workers to a balancer.
    Attach(Vec<NodeId>),
    /// Starts health checks and save timeouts, once the user's first fault that can stall a node
    /// has set [`Disk::expects_faults`].
    Watch,
    /// Discards the machine's work in progress.
    Reset,
    /// Makes the users start sending `rate` requests a second to `entry`.
    Begin { entry: NodeId, rate: f64 },
    /// Changes the users' request rate.
    Rate(f64),
}

impl faultline_sim::Payload for MachineCommand {
    fn label(&self) -> std::borrow::Cow<'static, str> {
        match self {
            Self::Become(Role::Balancer(_)) => "Balancer",
            Self::Become(Role::Worker(_)) => "Worker",
            Self::Become(Role::Database) => "Database",
            Self::Route(..) => "Route",
            Self::Attach(_) => "Attach",
            Self::Watch => "Watch",
            Self::Reset => "Reset",
            Self::Begin { .. } => "Begin",
            Self::Rate(_) => "Rate",
        }
        .into()
    }

    fn details(&self, _: &mut dyn FnMut(&str, &dyn Display)) {}
}

/// A line of a machine's log.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Line {
    Received(User),
    Updated(User),
    Finished(User),
    /// No database saved this user's update in time.
    Abandoned(User),
    /// This user's request arrived at a full queue.
    Overflowed(User),
    /// A simulation began, at this number of requests a second.
    Began(f64),
    /// Every request has been answered or has timed out.
    Complete(Span),
    /// A user was not answered in time.
    GaveUp(User),
}

impl Display for Line {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Received(user) => write!(f, "received \"{user}\""),
            Self::Updated(user) => write!(f, "updated \"{user}\""),
            Self::Finished(user) => write!(f, "finished \"{user}\""),
            Self::Abandoned(user) => write!(f, "gave up saving \"{user}\""),
            Self::Overflowed(user) => write!(f, "overflowed: there is no place for \"{user}\""),
            Self::Began(rate) => write!(f, "make {rate} requests a second"),
            Self::Complete(span) => {
                let seconds = libm::round(span.as_secs_f64());
                write!(f, "Simulation complete, runtime {seconds} seconds.")
            }
            Self::GaveUp(user) => write!(f, "\"{user}\" was not answered"),
        }
    }
}

/// The state that survives a crash.
#[derive(Clone, Debug, Default)]
pub struct Disk {
    pub role: Option<Role>,
    /// Whether the user has injected a fault; see [`super::failover`].
    pub expects_faults: bool,
    pub profiles: LiteMap<User, Profile>,
}

#[derive(Clone, Debug)]
pub enum Node {
    Users(Users),
    /// A machine that has not been given a role yet.
    New,
    Balancer(Balancer),
    Worker(Worker),
    Database(Database),
}

type Out<'a> = Outbox<'a, Node>;

/// Whether timeouts and health checks are needed.
fn detects_failures(out: &Out) -> bool {
    out.config().has_crashes() || out.disk().expects_faults
}

/// All users together.
#[derive(Clone, Debug, Default)]
pub struct Users {
    traffic: Option<Traffic>,
    next_request: Option<TimerId>,
    /// The user and send time of each outstanding request, by request number.
    pub open: LiteMap<u32, (User, Time)>,
    /// The number of responses received.
    pub answers: u32,
}

#[derive(Clone, Debug)]
struct Traffic {
    entry: NodeId,
    rate: f64,
    began: Time,
    /// How many requests earlier simulations generated (`before`), and how many this one has.
    before: u32,
    generated: u32,
    has_sent_all: bool,
    is_halted: bool,
    random: Stream,
}

impl Users {
    /// The machine that the users send their requests to.
    pub fn entry(&self) -> Option<NodeId> {
        Some(self.traffic.as_ref()?.entry)
    }

    fn begin(&mut self, entry: NodeId, rate: f64, out: &mut Out) {
        let before = self
            .traffic
            .as_ref()
            .map_or(0, |traffic| traffic.before + traffic.generated);
        self.open = LiteMap::new();
        self.traffic = Some(Traffic {
            entry,
            rate,
            began: out.now(),
            before,
            generated: 0,
            has_sent_all: false,
            is_halted: false,
            // Every simulation of a run has the same requests; only the gaps between them differ.
            random: out.stream(Purpose::Workload, 0),
        });
        out.log(Line::Began(rate));
        self.schedule_next(out);
    }

    /// Sets the timer for the next request: 1 to 100 ms at 20 requests/s, and in proportion at
    /// other rates.
    fn schedule_next(&mut self, out: &mut Out) {
        let Some(traffic) = &mut self.traffic else {
            return;
        };
        let millis = traffic.random.range(1, 100) as f64 * MEAN_RATE / traffic.rate;
        let exact = Span::from_nanos((millis * 1e6) as u64);
        let gap = if out.config().has_crashes() {
            exact.min((traffic.began + out.config().lasts).since(out.now()))
        } else if traffic.rate > WHOLE_MILLIS_RATE_MAX {
            exact
        } else {
            Span::from_millis((millis as u64).max(1))
        };
        self.next_request = Some(out.set_timer(Timer::Next, gap));
    }

    fn change_rate(&mut self, rate: f64, out: &mut Out) {
        if let Some(traffic) = &mut self.traffic
            && self
                .next_request
                .is_some_and(|timer| out.cancel_timer(timer))
        {
            traffic.rate = rate;
            self.schedule_next(out);
        }
    }

    fn next(&mut self, out: &mut Out) {
        let traffic = self.traffic.as_mut();
        let Some(traffic) = traffic.filter(|traffic| !traffic.has_sent_all && !traffic.is_halted)
        else {
            return;
        };
        let settings = out.config();
        if settings.has_crashes() && out.now() >= traffic.began + settings.lasts {
            traffic.has_sent_all = true;
            return self.complete(out);
        }
        traffic.generated += 1;
        traffic.has_sent_all = !settings.has_crashes() && traffic.generated == settings.requests;
        let request = Request {
            number: traffic.before + traffic.generated,
            place: traffic.generated,
            user: User::draw(traffic.generated, settings.busiest, &mut traffic.random),
            update: Update::draw(&mut traffic.random),
        };
        let number = request.number;
        out.count("requests_sent", 1);
        self.open.insert(number, (request.user, out.now()));
        out.send(traffic.entry, Message::Request { request });
        out.set_timer(Timer::Unanswered { number }, out.config().patience);
        if !traffic.has_sent_all {
            self.schedule_next(out);
        }
    }

    /// Completes a request, and the simulation too if it was the last.
    fn end(&mut self, number: u32, is_answered: bool, out: &mut Out) {
        let Some((user, since)) = self.open.remove(&number) else {
            return;
        };
        if is_answered {
            self.answers += 1;
            out.count("requests_ok", 1);
            out.sample("latency_ms", out.now().since(since).as_millis_f64());
        } else {
            out.log(Line::GaveUp(user));
        }
        self.complete(out);
    }

    fn complete(&self, out: &mut Out) {
        if let Some(traffic) = &self.traffic
            && traffic.has_sent_all
            && self.open.is_empty()
        {
            out.log(Line::Complete(out.now().since(traffic.began)));
        }
    }

    /// Stops the whole simulation, because a worker has overflowed.
    fn halt(&mut self, out: &mut Out) {
        if let Some(traffic) = &mut self.traffic {
            traffic.is_halted = true;
        }
        self.open = LiteMap::new();
        for to in out.others() {
            out.send(to, Message::Halt);
        }
    }
}

/// The approximate rate, in requests a second, that gaps of 1 to 100 ms produce.
const MEAN_RATE: f64 = 20.0;
/// Up to this rate, gaps between requests are whole milliseconds, as in the workshop's simulator.
/// Whole milliseconds cannot produce a higher rate.
const WHOLE_MILLIS_RATE_MAX: f64 = 1_000.0;

#[derive(Clone, Debug)]
pub struct Balancer {
    pub to: Vec<NodeId>,
    /// The workers for each user. A user without a route goes to a random worker.
    pub routes: LiteMap<User, Rc<[u32]>>,
    /// Each worker's shard, once there are routes.
    shards: Vec<Shard>,
    /// The workers that missed the previous health check.
    pub silent: Vec<NodeId>,
    /// The workers that have not answered the current health check yet.
    awaiting_reply: Vec<NodeId>,
    is_checking: bool,
}

impl Balancer {
    fn on_request(&self, request: Request, out: &mut Out) {
        let is_healthy = |to: &&NodeId| !self.silent.contains(to);
        // With crashes, derive the random choice from the request's position in its simulation.
        // Every simulation then routes alike, so a program cannot rerun one in the hope of better
        // luck.
        let mut repeatable;
        let random = if out.config().has_crashes() {
            repeatable = out.stream(Purpose::Workload, request.place.into());
            &mut repeatable
        } else {
            out.random()
        };
        let random_index = random.index(self.to.iter().filter(is_healthy).count().max(1));
        let to = match self.routes.get(&request.user).map(|places| &**places) {
            Some([place]) => self.worker_or_fallback(*place),
            Some(places) => self.worker_or_fallback(places[random.index(places.len())]),
            None => self.to.iter().filter(is_healthy).nth(random_index),
        };
        if let Some(to) = to {
            out.send(*to, Message::Request { request });
        }
    }

    /// The worker with this number. If it has failed its health check, the next healthy worker of
    /// the same shard, or else of any shard.
    fn worker_or_fallback(&self, number: u32) -> Option<&NodeId> {
        let first = number as usize - 1;
        let count = self.to.len();
        let places = (first..first + count).map(|place| place % count);
        let mut healthy = places.filter(|place| !self.silent.contains(&self.to[*place]));
        let is_same_shard = |place: &usize| self.shards.get(*place) == self.shards.get(first);
        let place = healthy
            .clone()
            .find(is_same_shard)
            .or_else(|| healthy.next())?;
        self.to.get(place)
    }

    /// Starts the health checks, if they are needed and not running yet.
    fn watch(&mut self, out: &mut Out) {
        if detects_failures(out) && !self.is_checking {
            self.is_checking = true;
            self.check(out);
        }
    }

    /// Marks the workers that missed the last health check as silent, and sends the next.
    fn check(&mut self, out: &mut Out) {
        self.silent.clone_from(&self.awaiting_reply);
        self.awaiting_reply.clone_from(&self.to);
        for to in &self.to {
            out.send(*to, Message::Check);
        }
        out.set_timer(Timer::Check, CHECK_EVERY);
    }
}

/// A worker handles one request at a time, and queues the others.
#[derive(Clone, Debug)]
pub struct Worker {
    pub saves_in: Vec<NodeId>,
    pub waiting: VecDeque<Request>,
    pub current: Option<CurrentRequest>,
    /// The user whose request overflowed the queue.
    pub overflowed: Option<User>,
    /// The time spent working, saving, and waiting for a connection.
    pub spent: [Span; 3],
    /// The databases that have not acknowledged the latest save. `missed` holds the updates that
    /// each still lacks.
    silent: Vec<NodeId>,
    missed: Vec<(NodeId, Request)>,
    is_probing: bool,
    is_halted: bool,
}

/// The request that a worker is handling.
#[derive(Clone, Copy, Debug)]
pub struct CurrentRequest {
    pub request: Request,
    /// How many databases have yet to save it; `None` until the worker has handled it.
    pub unsaved: Option<usize>,
    since: Time,
}

impl Worker {
    fn new(saves_in: Vec<NodeId>) -> Self {
        Self {
            saves_in,
            waiting: VecDeque::new(),
            current: None,
            overflowed: None,
            spent: [Span::ZERO; 3],
            silent: Vec::new(),
            missed: Vec::new(),
            is_probing: false,
            is_halted: false,
        }
    }

    fn on_request(&mut self, request: Request, out: &mut Out) {
        if self.is_halted {
            return;
        }
        if self.waiting.len() == QUEUE_MAX {
            let user = request.user;
            self.overflowed = Some(user);
            self.is_halted = true;
            out.log(Line::Overflowed(user));
            out.send(USERS, Message::Overflow { user });
            return;
        }
        out.log(Line::Received(request.user));
        self.waiting.push_back(request);
        if self.current.is_none() {
            self.start_next(out);
        }
    }

    /// Starts on the next request in the queue.
    fn start_next(&mut self, out: &mut Out) {
        let Some(request) = self.waiting.pop_front() else {
            return;
        };
        let dequeue = if self.waiting.is_empty() {
            Span::ZERO
        } else {
            DEQUEUE_TIME
        };
        self.current = Some(CurrentRequest {
            request,
            unsaved: None,
            since: out.now(),
        });
        self.spent[0] += dequeue + HANDLE;
        let number = request.number;
        out.set_timer(Timer::Handled { number }, dequeue + HANDLE);
    }

    fn on_handled(&mut self, number: u32, out: &mut Out) {
        let current = self
            .current
            .as_mut()
            .filter(|current| current.request.number == number);
        let Some(current) = current.filter(|_| !self.is_halted) else {
            return;
        };
        // Do not wait for a silent database, unless all of them are silent.
        let awaited = self.saves_in.len() - self.silent.len();
        current.unsaved = Some(if awaited == 0 {
            self.saves_in.len()
        } else {
            awaited
        });
        current.since = out.now();
        for database in &self.saves_in {
            let request = current.request;
            out.send(*database, Message::Save { request });
        }
        self.watch(out);
    }

    /// The request that is waiting for the databases.
    fn saving(&self) -> Option<Request> {
        let current = self.current.filter(|_| !self.is_halted)?;
        current.unsaved.map(|_| current.request)
    }

    /// Starts the timeout and the retransmissions of the save in progress.
    fn watch(&mut self, out: &mut Out) {
        let Some(Request { number, .. }) = self.saving() else {
            return;
        };
        if detects_failures(out) {
            self.silent.clone_from(&self.saves_in);
            out.set_timer(Timer::SaveDue { number }, SAVE_MAX);
        }
        if out.disk().expects_faults {
            out.set_timer(Timer::Resend { number }, RESEND_EVERY);
        }
    }

    fn resend(&self, number: u32, out: &mut Out) {
        if let Some(request) = self.saving().filter(|request| request.number == number) {
            for database in &self.silent {
                out.send(*database, Message::Resend { request });
            }
            out.set_timer(Timer::Resend { number }, RESEND_EVERY);
        }
    }

    /// Handles a save's timeout. If no database has saved the update, the user gets no response.
    fn on_save_due(&mut self, number: u32, out: &mut Out) {
        let current = self
            .current
            .filter(|current| current.request.number == number);
        if let Some(current) = current.filter(|_| !self.is_halted) {
            if self.silent.len() < self.saves_in.len() {
                return self.finish(out);
            }
            out.log(Line::Abandoned(current.request.user));
            self.current = None;
            self.start_next(out);
        }
    }

    /// Keeps probing replicas that have missed updates, so that even an idle worker delivers them.
    fn probe(&mut self, out: &mut Out) {
        self.is_probing = !self.missed.is_empty() && !self.is_halted;
        if !self.is_probing {
            return;
        }
        for database in &self.saves_in {
            if self.missed.iter().any(|(by, _)| by == database) {
                out.send(*database, Message::Check);
            }
        }
        out.set_timer(Timer::Probe, CHECK_EVERY);
    }

    /// Sends a database all the updates that it has missed, now that it answers again.
    fn catch_up(&mut self, database: NodeId, out: &mut Out) {
        let missed = self.missed.extract_if(.., |(by, _)| *by == database);
        let updates = Batch(missed.map(|(_, request)| request).collect());
        if !updates.0.is_empty() {
            out.send(database, Message::CatchUp { updates });
        }
    }

    fn finish(&mut self, out: &mut Out) {
        if let Some(current) = self.current.take() {
            let number = current.request.number;
            let missed = self
                .silent
                .iter()
                .map(|database| (*database, current.request));
            self.missed.extend(missed);
            if !self.is_probing {
                self.probe(out);
            }
            out.log(Line::Finished(current.request.user));
            out.send(USERS, Message::Done { number });
            self.start_next(out);
        }
    }

    fn on_saved(&mut self, database: NodeId, number: u32, waited: Span, out: &mut Out) {
        self.silent.retain(|silent| *silent != database);
        self.catch_up(database, out);
        let current = self
            .current
            .as_mut()
            .filter(|current| current.request.number == number);
        let Some(current) = current.filter(|_| !self.is_halted) else {
            return;
        };
        let left = current
            .unsaved
            .map_or(0, |unsaved| unsaved.saturating_sub(1));
        current.unsaved = Some(left);
        if left > 0 {
            if detects_failures(out) {
                out.set_timer(Timer::SaveDue { number }, REPLICA_TIMEOUT);
            }
            return;
        }
        self.spent[1] += SAVE;
        self.spent[2] += waited;
        self.finish(out);
    }
}

/// A database saves two updates at once; others wait for a connection.
#[derive(Clone, Debug)]
pub struct Database {
    /// The saves that are queued or in progress, each with the worker that sent it.
    pub station: Station<(NodeId, Request)>,
    /// The total busy time of its connections.
    pub busy: Span,
    /// The numbers of the latest requests, and whether each has been saved yet.
    recent: VecDeque<(u32, bool)>,
    /// When its latest timer is due.
    due: Option<Time>,
    is_halted: bool,
}

impl Database {
    fn new() -> Self {
        let plan = Plan {
            discipline: Discipline::Fifo,
            workers: CONNECTIONS,
            cores: CONNECTIONS,
            limit: None,
        };
        Self {
            station: Station::new(plan),
            busy: Span::ZERO,
            recent: VecDeque::new(),
            due: None,
            is_halted: false,
        }
    }

    fn on_save(&mut self, worker: NodeId, request: Request, out: &mut Out) {
        if self.is_halted {
            return;
        }
        self.recent.truncate(RECENT_SAVES_MAX - 1);
        self.recent.push_front((request.number, false));
        // The queue is unbounded, so an arrival is never rejected.
        let _ = self.station.arrive(out.now(), SAVE, (worker, request));
        self.on_time(out);
    }

    /// Handles a retransmitted save. Either the save or its acknowledgement may have been lost, and
    /// an update must apply only once.
    fn on_resend(&mut self, worker: NodeId, request: Request, out: &mut Out) {
        let number = request.number;
        let waited = Span::ZERO;
        if self.recent.contains(&(number, true)) {
            out.send(worker, Message::Saved { number, waited });
        } else if !self.recent.contains(&(number, false)) {
            self.on_save(worker, request, out);
        }
    }

    /// Stores the updates that this replica missed, skipping any that it received after all because
    /// it was only slow.
    fn on_catch_up(&self, updates: Batch, out: &mut Out) {
        for request in updates.0 {
            if !self
                .recent
                .iter()
                .any(|(recent, _)| *recent == request.number)
            {
                store(request, out);
            }
        }
    }

    fn on_time(&mut self, out: &mut Out) {
        if self.is_halted {
            return;
        }
        while let Some(done) = self.station.finish(out.now()) {
            let (worker, request) = done.job.about;
            self.busy += SAVE;
            store(request, out);
            let waited = out.now().since(done.job.arrived + SAVE);
            let number = request.number;
            if let Some((_, is_saved)) =
                self.recent.iter_mut().find(|(recent, _)| *recent == number)
            {
                *is_saved = true;
            }
            out.send(worker, Message::Saved { number, waited });
        }
        // Every arrival and every timer sets a timer for the next save to finish, so duplicates
        // pile up while a database stays busy. Skip them in runs with crashes, whose simulations
        // are long. Other runs keep the duplicates, because their fingerprints include them.
        let next = self.station.next();
        let is_duplicate = next == self.due && out.config().has_crashes();
        self.due = next;
        if let Some(next) = next.filter(|_| !is_duplicate) {
            out.set_timer(Timer::Saved, next.since(out.now()));
        }
    }
}

fn store(request: Request, out: &mut Out) {
    out.write_disk(|disk| {
        let profiles = &mut disk.profiles;
        if !profiles.contains_key(&request.user) {
            profiles.insert(request.user, Profile::default());
        }
        if let Some(profile) = profiles.get_mut(&request.user) {
            profile.update(request.update);
        }
    });
    out.log(Line::Updated(request.user));
}

impl Node {
    fn of(role: &Role) -> Self {
        match role {
            Role::Balancer(to) => Self::Balancer(Balancer {
                to: to.clone(),
                routes: LiteMap::new(),
                shards: Vec::new(),
                silent: Vec::new(),
                awaiting_reply: Vec::new(),
                is_checking: false,
            }),
            Role::Worker(saves_in) => Self::Worker(Worker::new(saves_in.clone())),
            Role::Database => Self::Database(Database::new()),
        }
    }
}

impl Process for Node {
    type Config = Settings;
    type Message = Message;
    type Timer = Timer;
    type Disk = Disk;
    type Command = MachineCommand;
    type Line = Line;

    fn boot(_: &Settings, id: NodeId) -> Self {
        match id {
            USERS => Self::Users(Users::default()),
            _ => Self::New,
        }
    }

    fn on_start(&mut self, _: &mut Outbox<'_, Self>) {}

    fn on_restart(&mut self, out: &mut Outbox<'_, Self>) {
        if let Some(role) = &out.disk().role {
            *self = Self::of(role);
        }
    }

    fn size_bytes(&self) -> usize {
        let held = match self {
            Self::Worker(worker) => worker.waiting.len() * size_of::<Request>(),
            Self::Users(users) => users.open.len() * size_of::<(u32, User, Time)>(),
            Self::Database(database) => database.recent.len() * size_of::<(u32, bool)>(),
            _ => 0,
        };
        size_of::<Self>() + held
    }

    fn disk_size_bytes(disk: &Disk) -> usize {
        size_of::<Disk>() + disk.profiles.len() * size_of::<(User, Profile)>() * 2
    }

    fn on_message(&mut self, from: NodeId, message: Message, out: &mut Outbox<'_, Self>) {
        match (self, message) {
            (Self::Users(users), Message::Done { number }) => users.end(number, true, out),
            (Self::Users(users), Message::Overflow { .. }) => users.halt(out),
            (Self::Balancer(balancer), Message::Request { request }) => {
                balancer.on_request(request, out);
            }
            (Self::Worker(worker), Message::Request { request }) => worker.on_request(request, out),
            (Self::Worker(worker), Message::Saved { number, waited }) => {
                worker.on_saved(from, number, waited, out);
            }
            (Self::Worker(worker), Message::Check) if !worker.is_halted => {
                out.send(from, Message::Alive);
            }
            (Self::Balancer(balancer), Message::Alive) => {
                balancer.awaiting_reply.retain(|worker| *worker != from);
            }
            (Self::Database(_), Message::Check) => {
                out.send(from, Message::Alive);
            }
            (Self::Worker(worker), Message::Alive) => worker.catch_up(from, out),
            (Self::Database(database), Message::CatchUp { updates }) => {
                database.on_catch_up(updates, out);
            }
            (Self::Worker(worker), Message::Halt) => worker.is_halted = true,
            (Self::Database(database), Message::Save { request }) => {
                database.on_save(from, request, out);
            }
            (Self::Database(database), Message::Resend { request }) => {
                database.on_resend(from, request, out);
            }
            (Self::Database(database), Message::Halt) => database.is_halted = true,
            // No other combination occurs.
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, out: &mut Outbox<'_, Self>) {
        match (self, timer) {
            (Self::Users(users), Timer::Next) => users.next(out),
            (Self::Users(users), Timer::Unanswered { number }) => users.end(number, false, out),
            (Self::Worker(worker), Timer::Handled { number }) => worker.on_handled(number, out),
            (Self::Worker(worker), Timer::SaveDue { number }) => worker.on_save_due(number, out),
            (Self::Worker(worker), Timer::Resend { number }) => worker.resend(number, out),
            (Self::Worker(worker), Timer::Probe) => worker.probe(out),
            (Self::Balancer(balancer), Timer::Check) => balancer.check(out),
            (Self::Database(database), Timer::Saved) => {
                // A fast clock can fire the timer before its save is done. Clear `due` then, so
                // that the timer is set again instead of being skipped as a duplicate.
                database.due = database.due.filter(|due| *due <= out.now());
                database.on_time(out);
            }
            // Each role sets only its own timers.
            _ => {}
        }
    }

    fn on_command(&mut self, command: MachineCommand, out: &mut Outbox<'_, Self>) {
        match (self, command) {
            (node, MachineCommand::Become(role)) => {
                *node = Self::of(&role);
                if let Self::Balancer(balancer) = node {
                    balancer.watch(out);
                }
                out.write_disk(|disk| disk.role = Some(role));
            }
            (Self::Users(users), MachineCommand::Begin { entry, rate }) => {
                users.begin(entry, rate, out)
            }
            (Self::Users(users), MachineCommand::Rate(rate)) => users.change_rate(rate, out),
            (Self::Balancer(balancer), MachineCommand::Route(routes, shards)) => {
                balancer.shards = shards;
                for (user, place) in routes {
                    balancer.routes.insert(user, place);
                }
            }
            (Self::Balancer(balancer), MachineCommand::Attach(workers)) => {
                balancer.to.extend(workers)
            }
            (Self::Balancer(balancer), MachineCommand::Watch) => balancer.watch(out),
            (Self::Worker(worker), MachineCommand::Watch) => worker.watch(out),
            (Self::Worker(worker), MachineCommand::Reset) => {
                *worker = Worker::new(worker.saves_in.clone())
            }
            // Workers halted by an overflow miss their health checks, so forget those results on a
            // reset.
            (Self::Balancer(balancer), MachineCommand::Reset) if out.config().has_crashes() => {
                balancer.silent.clear();
                balancer.awaiting_reply.clear();
            }
            (Self::Database(database), MachineCommand::Reset) => *database = Database::new(),
            // The other combinations have no effect.
            _ => {}
        }
    }
}
