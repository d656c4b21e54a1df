//! A data centre whose machines a learner's program buys and connects, to measure the request rate
//! that it can sustain.

mod activity;
mod attempt;
mod charts;
mod checkers;
mod collapse;
mod crashes;
mod failover;
mod mechanism;
mod picture;
mod playground;
mod process;
mod program;
mod progress;
mod rate;
mod users;

use std::rc::Rc;

use faultline_runtime::code::{CodeSpec, FunctionSpec, Program};
use faultline_runtime::commands::{Names, Words};
use faultline_runtime::{
    CommandError, EarlyEnd, Interest, Lab, NodeState, OwnCommand, Programmable, ReadCommand, Scene,
    System, SystemInfo, Values, metrics,
};
use faultline_sim::{
    Fault, FaultKind, Flight, Monitor, Network, NodeId, Span, Status, Time, World,
};
use faultline_view::chart::number;
use faultline_view::{Label, View};
use litemap::LiteMap;

use attempt::{Attempt, Overflow, Shortfall, Tally, increment};
pub use checkers::CHECKERS;
use process::{
    CONNECTIONS, Line, MachineCommand, Message, Node, Role, Route, Settings, Shard, USERS,
};
use program::Kind;
use progress::{Event, Progress};
use users::User;

/// This system's entry in the registry of systems.
pub static INFO: SystemInfo = SystemInfo {
    name: "datacenter",
    title: "A data centre",
    summary: "Your program connects workers, databases and a load balancer, and measures their capacity.",
    params: Settings::PARAMS,
    commands: &[rate::SPEC],
    charts: &["requests_ok", "throughput_per_s", "latency_ms_p95"],
    compares: &["score", "max_rate", "cost_usd", "requests_per_dollar"],
    duration: Span::from_secs(150),
    code: Some(CodeSpec {
        functions: &[FunctionSpec::MAIN],
        builtins: program::BUILTINS,
        needs: |_| None,
        rank_by: None,
        start: Lab::start_with::<DataCenter>,
    }),
    playground: playground::PLAYGROUND,
    ..SystemInfo::of::<DataCenter>()
};

/// The machines of a run without a program.
const DEFAULT_MACHINES: [&str; 2] = ["DB1", "W1"];
/// How many of the first log lines, and of the last, the text output includes.
const LOG_LINES_MAX: usize = 16;
/// The commands by which a program builds its design.
const DESIGN_VERBS: [&str; 6] = [
    "database", "worker", "balancer", "attach", "route", "spread",
];
/// The message latency, which is negligible.
const LATENCY: Span = Span::from_micros(100);

/// The machines that the program has bought, and the simulations (attempts) that have run on them.
#[derive(Clone, Debug, Default)]
pub struct DataCenter {
    machines: Vec<Machine>,
    /// How many commands have changed the design.
    changes: u32,
    attempts: Vec<Attempt>,
    tally: Tally,
    progress: Progress,
    /// Whether a program builds the design.
    has_program: bool,
    /// Whether the user has injected a fault, after which the machines run timeouts and health
    /// checks.
    expects_faults: bool,
    /// The number of acknowledged updates for each user.
    saved: LiteMap<User, u32>,
    /// The user whose profile the program looked up last in the current simulation. The results
    /// view shows that profile instead of the charts.
    looked_up: Option<User>,
    /// The users' response count at the last observation.
    answers_seen: u32,
    /// The first lines that the machines logged.
    first_lines: Vec<(NodeId, Line)>,
}

/// A machine that was bought.
#[derive(Clone, Debug)]
struct Machine {
    kind: Kind,
    name: Label,
    /// The machines that it passes its work to: a balancer's workers, or a worker's databases.
    backends: Vec<NodeId>,
    /// For a balancer, which of those machines serves each user.
    routes: Vec<Route>,
}

impl Machine {
    /// A worker's databases in ascending order, whichever order they were given in.
    fn shard(&self) -> Shard {
        [self.backends.iter().min(), self.backends.iter().max()].map(Option::<&NodeId>::copied)
    }

    fn role(&self) -> Role {
        match self.kind {
            Kind::Database => Role::Database,
            Kind::Worker => Role::Worker(self.backends.clone()),
            Kind::Balancer => Role::Balancer(self.backends.clone()),
        }
    }
}

/// A machine's price, in thousands of dollars.
const fn price(kind: Kind) -> u64 {
    match kind {
        Kind::Database => 15,
        Kind::Worker => 2,
        Kind::Balancer => 5,
    }
}

impl DataCenter {
    fn machine(&self, id: NodeId) -> &Machine {
        &self.machines[id.index() - 1]
    }

    /// The machines of a kind, in the order in which they were bought.
    fn all(&self, kind: Kind) -> impl Iterator<Item = NodeId> {
        let machines = self.machines.iter().zip(1..);
        machines.filter_map(move |(machine, id)| (machine.kind == kind).then_some(NodeId(id)))
    }

    /// The command that gives a balancer these routes.
    fn routing(&self, balancer: NodeId, routes: Vec<Route>) -> MachineCommand {
        let workers = self.machine(balancer).backends.iter();
        MachineCommand::Route(
            routes,
            workers.map(|id| self.machine(*id).shard()).collect(),
        )
    }

    /// How many machines a balancer has behind it.
    fn backend_count(&self, name: &str) -> usize {
        let machine = self.machines.iter().find(|machine| *machine.name == *name);
        machine.map_or(0, |machine| machine.backends.len())
    }

    fn cost(&self) -> u64 {
        self.machines
            .iter()
            .map(|machine| price(machine.kind))
            .sum()
    }

    /// The highest request rate that the design has survived, per second.
    fn rate_survived(&self) -> f64 {
        let survived = self.attempts.iter().filter(|attempt| attempt.survived());
        survived
            .map(|attempt| attempt.lowest_rate)
            .fold(0.0, f64::max)
    }

    /// The survived attempt with the most points, and those points.
    fn best(&self) -> Option<(&Attempt, f64)> {
        let attempts = self.attempts.iter();
        let scored = attempts.filter_map(|attempt| Some((attempt, attempt.points()?)));
        scored.max_by(|a, b| a.1.total_cmp(&b.1))
    }

    /// Updates the running attempt's per-user counts from a machine's log line.
    fn count(&mut self, world: &World<Node>, node: NodeId, line: Line) {
        match line {
            Line::Received(user) => increment(&mut self.tally.received, (node, user)),
            Line::Updated(user) => increment(&mut self.tally.stored, (user, node)),
            Line::Finished(user) => increment(&mut self.tally.acknowledged, user),
            Line::Abandoned(user)
                if !self
                    .machine(node)
                    .backends
                    .iter()
                    .any(|id| world.is_up(*id)) =>
            {
                self.tally.stranded.get_or_insert((world.now(), node, user));
            }
            _ => {}
        }
    }
}

/// The latest simulation's duration, and its counts of requests sent and answered.
fn latest(run: &Scene<DataCenter>) -> (Span, [u64; 2]) {
    let Some(attempt) = run.system.attempts.last() else {
        return Default::default();
    };
    (attempt.lasted(run.now()), attempt.requests(run))
}

/// The total number of requests in the workers' queues.
fn waiting(run: &Scene<DataCenter>) -> usize {
    run.nodes().iter().map(progress::queue_length).sum()
}

/// The share of users whose whole profile is in one database, percent.
fn complete_percent(run: &Scene<DataCenter>) -> f64 {
    // With crashes, only the latest simulation counts, because an overflow may have stopped an
    // earlier one before a replica had caught up.
    if run.config().has_crashes() {
        return run.system.tally.complete_percent();
    }
    let disks: Vec<_> = run.ids().map(|id| &run.disk(id).profiles).collect();
    let has_all = |user: &User, saved: u32| {
        let mut copies = disks.iter().filter_map(|profiles| profiles.get(user));
        copies.any(|profile| profile.updates >= saved)
    };
    let saved = run.system.saved.iter();
    let complete = saved.filter(|(user, saved)| has_all(user, **saved)).count();
    complete as f64 * 100.0 / run.system.saved.len().max(1) as f64
}

/// The design's score: the points of its best attempt, less one point for each $10,000 of cost.
fn score(run: &Scene<DataCenter>) -> f64 {
    let points = run.system.best().map_or(0.0, |(_, points)| points);
    (points - run.system.cost() as f64 / 10.0).max(0.0)
}

/// Why an attempt was not survived, in a few words; none if it was, or is still running.
fn failure(run: &Scene<DataCenter>, attempt: &Attempt) -> Option<String> {
    if let Some(overflow) = &attempt.overflow {
        return Some(format!("{}'s queue overflowed", run.name(overflow.worker)));
    }
    let outcome = attempt.outcome?;
    Some(match outcome.shortfall? {
        Shortfall::Overloaded(id) => format!("{} could not keep up", run.name(id)),
        Shortfall::Unanswered => {
            let percent = (outcome.answered * 100.0) as u32;
            format!("only {percent}% were answered")
        }
        Shortfall::Untested => "not every database crashed".to_owned(),
    })
}

/// The requests served in a day at the highest survived rate, per dollar of cost.
fn requests_per_dollar(system: &DataCenter) -> f64 {
    const DAY_S: f64 = 86_400.0;
    system.rate_survived() * DAY_S / (system.cost().max(1) * 1_000) as f64
}

/// The time that a machine has spent working, saving and waiting since it started.
fn spent(node: &Node) -> [Span; 3] {
    match node {
        Node::Worker(worker) => worker.spent,
        Node::Database(database) => [
            Span::ZERO,
            database.busy.scaled(1.0 / f64::from(CONNECTIONS)),
            Span::ZERO,
        ],
        _ => [Span::ZERO; 3],
    }
}

fn start(values: &Values, seed: u64, has_program: bool) -> (DataCenter, World<Node>) {
    let system = DataCenter {
        has_program,
        ..DataCenter::default()
    };
    let network = Network::uniform(LATENCY, LATENCY);
    (system, World::new(Settings::read(values), 1, network, seed))
}

impl Programmable for DataCenter {
    fn build_with(values: &Values, seed: u64, _: Rc<dyn Program>) -> (Self, World<Node>) {
        start(values, seed, true)
    }
}

impl System for DataCenter {
    type Process = Node;

    metrics! { |run|
        /// Capacity: the highest request rate that the design has survived. No queue may
        /// overflow, no machine may get more work than it can do, and 95% of the requests must be
        /// answered.
        "max_rate" ["requests/s"] = run.system.rate_survived();

        /// The total price of all machines.
        "cost_usd" ["$"] = run.system.cost() * 1_000;

        /// Requests served in a day at full capacity, per dollar of cost.
        "requests_per_dollar" = requests_per_dollar(&run.system);

        /// 1 if a queue overflowed in the latest simulation, otherwise 0.
        "overflowed" = run.system.attempts.last().is_some_and(|attempt| attempt.overflow.is_some());

        /// Requests sent in the latest simulation.
        "requests_sent" = latest(run).1[0];

        /// Requests answered in the latest simulation.
        "requests_ok" = latest(run).1[1];

        /// Throughput: requests answered per second in the latest simulation.
        "throughput_per_s" ["1/s"] = {
            let (lasted, [_, ok]) = latest(run);
            ok as f64 / lasted.as_secs_f64().max(0.001)
        };

        /// Requests now waiting in the workers' queues.
        "waiting" = waiting(run);

        /// The duration of the latest simulation.
        "runtime_s" ["s"] = latest(run).0.as_secs_f64();

        /// Median latency: half of the answered requests were slower than this.
        "latency_ms_p50" ["ms"] = latency(run, 0.5);

        /// p95 latency: 1 answered request in 20 was slower than this.
        "latency_ms_p95" ["ms"] = latency(run, 0.95);

        /// The share of users whose complete profile is in a single database. With crashes, only
        /// the latest simulation counts.
        "complete_percent" ["%"] = complete_percent(run);

        /// Rate times share answered times share of complete profiles, all from the best survived
        /// simulation, minus one point per $10,000 of cost. A simulation that scatters
        /// siddiqui's profile earns nothing.
        "score" = score(run);

        for (name, id) in (run.ids().skip(1).map(|id| (run.name(id), id))) {
            /// Utilisation: the share of the latest simulation for which this machine was busy.
            "node.<name>.busy_percent" ["%"] = run.system.attempts.last().map_or(0.0, |attempt| attempt.busy_percent(id, run.now()));
        }

        /// Messages sent by all nodes.
        "messages_sent" = run.counts().sent;
    }

    fn info() -> &'static SystemInfo {
        &INFO
    }

    fn build(values: &Values, seed: u64) -> (Self, World<Node>) {
        start(values, seed, false)
    }

    fn titles(&self, _: &World<Node>) -> [String; 2] {
        ["Your data centre".into(), String::new()]
    }

    /// Without a program, one worker with a database is simulated once.
    fn script(&self, values: &Values) -> Vec<(Time, OwnCommand<Self>)> {
        if self.has_program {
            return Vec::new();
        }
        let settings = Settings::read(values);
        let rate = settings.fixed_rate().unwrap_or(settings.rate);
        let steps = [
            "database".into(),
            "worker DB1".into(),
            format!("simulate W1 {rate}"),
        ];
        let steps = steps.map(|text| (Span::ZERO, text)).into_iter();
        let steps = steps.chain(crashes::schedule(&settings));
        steps
            .map(|(after, text)| (Time::ZERO + after, build_command(text)))
            .collect()
    }

    fn node_name(&self, node: NodeId) -> Label {
        match node {
            USERS => "users".into(),
            _ => match self.machines.get(node.index() - 1) {
                Some(machine) => machine.name.clone(),
                None => DEFAULT_MACHINES
                    .get(node.index() - 1)
                    .copied()
                    .unwrap_or("new")
                    .into(),
            },
        }
    }

    fn node_count(&self, _: u32, _: &[&str]) -> u32 {
        // A program buys machines in any order, so a machine has no node ID until it has been
        // bought.
        let defaults = if self.has_program {
            0
        } else {
            DEFAULT_MACHINES.len()
        };
        1 + self.machines.len().max(defaults) as u32
    }

    fn buys_machines(&self) -> bool {
        self.has_program
    }

    fn command(&self, words: &Words, _: Names) -> ReadCommand<Self> {
        if words.verb() == "rate" {
            return Some(rate::read(words));
        }
        let is_datacenter_verb = DESIGN_VERBS.contains(&words.verb())
            || ["simulate", "lookup", "outage", "recover"].contains(&words.verb());
        is_datacenter_verb.then(|| Ok(build_command(format!("{} {}", words.verb(), words.rest()))))
    }

    fn on_fault(run: &mut Scene<Self>, fault: &Fault) {
        failover::on_fault(run, fault);
    }

    fn on_line(&mut self, world: &World<Node>, node: NodeId, line: &Line) {
        let now = world.now();
        if self.first_lines.len() < LOG_LINES_MAX {
            self.first_lines.push((node, *line));
        }
        if let Some(attempt) = self
            .attempts
            .last_mut()
            .filter(|attempt| attempt.ended.is_none())
        {
            attempt
                .spent
                .insert((node, world.incarnation(node)), spent(world.node(node)));
            self.count(world, node, *line);
            self.progress
                .on_line(world, node, *line, self.attempts.len() - 1);
        }
        let outcome = match (line, self.attempts.last()) {
            (Line::Complete(_), Some(attempt)) => Some(self.outcome(attempt, world)),
            _ => None,
        };
        match (*line, self.attempts.last_mut()) {
            (Line::Began(rate), _) => {
                self.tally = Tally::default();
                self.progress.begin(now, rate);
                self.attempts.push(Attempt {
                    rate,
                    lowest_rate: rate,
                    highest_rate: rate,
                    design: self.changes,
                    entry: match world.node(USERS) {
                        Node::Users(users) => users.entry(),
                        _ => None,
                    },
                    began: now,
                    ended: None,
                    last_answer: (now, 0),
                    overflow: None,
                    outcome: None,
                    crashed: Vec::new(),
                    spent: LiteMap::new(),
                    abandoned: LiteMap::new(),
                    before: ["requests_sent", "requests_ok"].map(|name| world.counter(name)),
                });
            }
            (Line::Finished(user), _) => increment(&mut self.saved, user),
            (Line::Abandoned(_), Some(attempt)) if attempt.ended.is_none() => {
                increment(&mut attempt.abandoned, node);
            }
            (Line::Complete(_), Some(attempt)) if attempt.ended.is_none() => {
                attempt.ended = Some(now);
                attempt.outcome = outcome;
            }
            (Line::Overflowed(user), Some(attempt)) if attempt.ended.is_none() => {
                attempt.ended = Some(now);
                attempt.overflow = Some(Overflow {
                    worker: node,
                    user,
                    nodes: world.nodes().into(),
                    down: world
                        .ids()
                        .filter(|id| world.status(*id) == Some(Status::Down))
                        .collect(),
                });
            }
            _ => {}
        }
    }

    fn observe(&mut self, world: &World<Node>) {
        collapse::observe(self, world);
    }

    fn early_end(run: &Scene<Self>) -> Option<EarlyEnd> {
        collapse::early_end(run)
    }

    fn properties(monitor: &mut Monitor<Scene<Self>>) {
        // The only fault that this property must survive is an instant restart with an empty disk.
        // A lasting fault leaves fewer machines with the same load, so a queue may then overflow.
        let faults = &[FaultKind::Empty];
        monitor.always(
            "no_overflow",
            "No worker's queue overflows",
            faults,
            |run| {
                run.system
                    .attempts
                    .iter()
                    .all(|attempt| attempt.overflow.is_none())
            },
        );
    }

    fn node_title(run: &Scene<Self>, node: NodeId) -> String {
        match node {
            USERS => "The users' laptop".into(),
            _ => run.name(node).to_string(),
        }
    }

    fn latest_events(run: &Scene<Self>, count: usize) -> Vec<(Time, String)> {
        let events = run.system.progress.events.iter().rev().take(count);
        events
            .map(|(at, event)| (*at, event.sentence(run)))
            .collect()
    }

    fn view(run: &Scene<Self>) -> View {
        picture::view(run)
    }

    fn interest(run: &Scene<Self>, flight: &Flight<'_, Message>) -> Interest {
        mechanism::interest(run, flight.message)
    }

    fn inspect(run: &Scene<Self>, id: NodeId, into: &mut NodeState) {
        match run.node(id) {
            Node::Users(users) => into.state("requests in progress", &users.open.len()),
            Node::New => {}
            Node::Balancer(balancer) => {
                into.state("workers", &balancer.to.len());
                into.state("users routed by hash", &balancer.routes.len());
            }
            Node::Worker(worker) => {
                into.state("queue length", &worker.waiting.len());
                let current = worker
                    .current
                    .map(|current| current.request.user.to_string());
                into.state("current user", &current.unwrap_or("none".into()));
            }
            Node::Database(database) => into.state("queue length", &database.station.waiting()),
        }
        into.disk("profiles", &run.disk(id).profiles.len());
    }

    /// The start and end of the log, followed by the result of the last simulation.
    fn text(run: &Scene<Self>) -> String {
        let first = &run.system.first_lines;
        let lines = first
            .iter()
            .map(|(node, line)| format_line(run, *node, line));
        let mut out: String = lines.collect();
        let rest = run.line_count() as usize - first.len();
        let last: Vec<_> = run.log().rev().take(rest.min(LOG_LINES_MAX)).collect();
        if rest > last.len() {
            out += "...\n";
        }
        let lines = last
            .iter()
            .rev()
            .map(|(_, node, line)| format_line(run, *node, line));
        out.extend(lines);
        let last = run.system.attempts.last();
        let ran_to_end = last.filter(|attempt| attempt.overflow.is_none());
        if let Some(reason) = ran_to_end.and_then(|attempt| failure(run, attempt)) {
            out += &format!("*** The design did not survive: {reason}.\n");
        }
        if let Some(end) = ran_to_end.and_then(|_| collapse::early_end(run)) {
            out += &format!("*** The run {end}.\n");
        }
        let (lasted, [sent, ok]) = latest(run);
        out + &format!(
            "\n{ok} of {sent} requests answered in {:.1} s. The machines cost {} K$.\n",
            lasted.as_secs_f64(),
            run.system.cost()
        ) + &capacity_report(run)
    }
}

/// The report on a run that tried several rates, as a search for the capacity does; empty if it
/// tried only one.
fn capacity_report(run: &Scene<DataCenter>) -> String {
    let attempts = &run.system.attempts;
    if attempts
        .iter()
        .all(|attempt| attempt.rate == attempts[0].rate)
    {
        return String::new();
    }
    let capacity = run.system.rate_survived();
    let mut report = if capacity > 0.0 {
        format!("Maximum throughput: {} requests/s.", number(capacity))
    } else {
        "The design survived none of the rates that were tried.".to_owned()
    };
    let failures = attempts
        .iter()
        .filter(|attempt| attempt.rate > capacity)
        .filter_map(|attempt| Some((attempt.rate, failure(run, attempt)?)));
    if let Some((rate, reason)) = failures.min_by(|a, b| a.0.total_cmp(&b.0)) {
        report += &format!(" At {} requests/s, {reason}.", number(rate));
    }
    report + "\n"
}

/// Formats a log line as the workshop's simulator prints it.
fn format_line(run: &Scene<DataCenter>, node: NodeId, line: &Line) -> String {
    let name = run.name(node);
    match line {
        Line::Complete(_) => format!("{line}\n"),
        Line::Overflowed(user) => {
            format!("*** Uh-oh, {name}'s queue overflowed: no place for \"{user}\".\n")
        }
        _ => format!("{name} {line}\n"),
    }
}

fn latency(run: &Scene<DataCenter>, share: f64) -> f64 {
    let all = run.samples().get("latency_ms");
    all.and_then(|all| all.quantile(share)).unwrap_or(0.0)
}

/// A command from the program, such as buying a machine, connecting it or starting a simulation.
fn build_command(text: String) -> OwnCommand<DataCenter> {
    OwnCommand::new(text.clone(), move |run: &mut Scene<DataCenter>| {
        let words = Words::new(&text)?;
        run.system.changes += u32::from(DESIGN_VERBS.contains(&words.verb()));
        match words.verb() {
            "database" => add(run, Kind::Database, Vec::new()),
            "worker" => add(run, Kind::Worker, nodes(run, words.rest())?),
            "balancer" => add(run, Kind::Balancer, nodes(run, words.rest())?),
            "attach" => attach(run, &words),
            "route" | "spread" => route(run, &words),
            "outage" => crashes::begin(run),
            "recover" => crashes::end(run, words.rest().parse().ok()),
            "lookup" => look_up(run, words.rest()),
            _ => simulate(run, &words),
        }
    })
}

fn nodes(run: &Scene<DataCenter>, names: &str) -> Result<Vec<NodeId>, CommandError> {
    let names = names.split(',').map(|name| Names(&run.names).node(name));
    names.collect()
}

fn add(run: &mut Scene<DataCenter>, kind: Kind, to: Vec<NodeId>) -> Result<(), CommandError> {
    let machines = &mut run.system.machines;
    let number = machines
        .iter()
        .filter(|machine| machine.kind == kind)
        .count()
        + 1;
    machines.push(Machine {
        kind,
        name: format!("{}{number}", kind.sign()).into(),
        backends: to,
        routes: Vec::new(),
    });
    let node = run.world.spawn();
    failover::configure(run, node);
    Ok(())
}

fn balancer(run: &Scene<DataCenter>, name: &str) -> Result<NodeId, CommandError> {
    let node = Names(&run.names).node(name)?;
    match run.node(node) {
        Node::Balancer(_) => Ok(node),
        _ => Err(CommandError(format!("{name} is not a load balancer"))),
    }
}

/// `attach LB1 W65`: adds workers that did not fit into the `balancer` command.
fn attach(run: &mut Scene<DataCenter>, words: &Words) -> Result<(), CommandError> {
    let [name, workers] = words.arguments("attach <balancer> <workers>")?;
    let balancer = balancer(run, name)?;
    let workers = nodes(run, workers)?;
    run.ask(balancer, MachineCommand::Attach(workers.clone()))?;
    run.system.machines[balancer.index() - 1]
        .backends
        .extend(workers);
    Ok(())
}

/// `route LB1 40 1,2,1`: the 41st user goes to the balancer's first machine, the next to its second.
///
/// `spread LB1 40 1,2,1`: each request of the 41st user goes to one of these, chosen at random.
fn route(run: &mut Scene<DataCenter>, words: &Words) -> Result<(), CommandError> {
    let [name, from, positions] = words.arguments("route <balancer> <from> <places>")?;
    let balancer = balancer(run, name)?;
    let not_a_number = |_| CommandError("a worker's number must be a whole number".into());
    let from: u16 = from.parse().map_err(not_a_number)?;
    let positions: Result<Vec<u32>, _> = positions.split(',').map(str::parse).collect();
    let positions = positions.map_err(not_a_number)?;
    let machine = &mut run.system.machines[balancer.index() - 1];
    let workers = machine.backends.len() as u32;
    if positions
        .iter()
        .any(|position| !(1..=workers).contains(position))
    {
        return Err(CommandError(format!(
            "{name} only has workers 1 to {workers}"
        )));
    }
    let per_user = match words.verb() {
        "spread" => positions.len(),
        _ => 1,
    };
    let users = (from..=u16::MAX).map(User);
    let routes: Vec<Route> = users
        .zip(positions.chunks(per_user).map(Rc::from))
        .collect();
    machine.routes.extend_from_slice(&routes);
    run.ask(balancer, run.system.routing(balancer, routes))
}

/// `lookup peter`: shows each database's part of a user's profile on the stage.
fn look_up(run: &mut Scene<DataCenter>, name: &str) -> Result<(), CommandError> {
    let user = User::named(name).ok_or_else(|| CommandError("there is no such user".into()))?;
    run.system.looked_up = Some(user);
    let events = &mut run.system.progress.events;
    events.record(run.world.now(), Event::LookedUp(user));
    Ok(())
}

/// `simulate W1 20`: resets all machines, and sends 20 requests a second to W1.
fn simulate(run: &mut Scene<DataCenter>, words: &Words) -> Result<(), CommandError> {
    let [name, rate] = words.arguments("simulate <machine> <rate>")?;
    let entry = Names(&run.names).node(name)?;
    let rate = faultline_runtime::number::read(rate).filter(|rate| *rate >= 1.0);
    let rate = rate.ok_or_else(|| CommandError("the rate must be a number, at least 1".into()))?;
    run.system.looked_up = None;
    crashes::end(run, None)?;
    for id in run.ids().skip(1) {
        run.world.command(id, MachineCommand::Reset);
    }
    run.ask(USERS, MachineCommand::Begin { entry, rate })
}

#[cfg(test)]
mod tests;
