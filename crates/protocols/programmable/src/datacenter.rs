//! A data centre that a learner's program buys, connects and tries out: how many requests a second
//! does it survive?

mod failover;
mod mechanism;
mod picture;
mod playground;
mod process;
mod program;
mod users;

use std::convert::Infallible;
use std::rc::Rc;

use faultline_runtime::code::{CodeSpec, FunctionSpec, Program};
use faultline_runtime::commands::{Names, Words};
use faultline_runtime::{
    CommandError, Interest, Lab, NodeState, OwnCommand, Programmable, ReadCommand, Scene, System,
    SystemInfo, Values, metrics,
};
use faultline_sim::{Fault, Flight, Monitor, Network, NodeId, Purpose, Span, Status, Time, World};
use faultline_view::sorting::SmallSort;
use faultline_view::{Label, View};
use litemap::LiteMap;

use process::{CONNECTIONS, Line, Message, Node, Order, Role, Settings, USERS};
use program::Kind;
use users::User;

/// The registry's entry.
pub static INFO: SystemInfo = SystemInfo {
    name: "datacenter",
    title: "A data centre",
    summary: "Your program connects workers, databases and a load balancer, and measures their capacity.",
    params: Settings::PARAMS,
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

/// What there is without a program.
const FIRST: [&str; 2] = ["DB1", "W1"];
/// The text has so many of the first and of the last lines.
const LINES: usize = 16;
/// So many machines fail at most.
const FAILURES_MAX: usize = 500;
/// The share of requests that must be answered for a simulation to count as survived, percent.
const ANSWERED_MIN: u64 = 50;
/// A message takes no time to speak of.
const LATENCY: Span = Span::from_micros(100);

/// What there is, and what was tried.
#[derive(Clone, Debug, Default)]
pub struct DataCenter {
    machines: Vec<Machine>,
    attempts: Vec<Attempt>,
    /// A program says what there is.
    has_program: bool,
    /// The user has injected a fault, so the machines watch for failures.
    expects_faults: bool,
    /// How many updates of each user were said to be saved.
    saved: LiteMap<User, u32>,
    /// The machines that have failed, one after the other.
    failed: Vec<Option<NodeId>>,
    /// Whose profile was looked up last, since the last simulation began.
    looked_up: Option<User>,
    /// What the machines said first.
    first_lines: Vec<(NodeId, Line)>,
}

/// A machine that was bought.
#[derive(Clone, Debug)]
struct Machine {
    kind: Kind,
    name: Label,
    /// The machines that it hands its work to.
    behind: Vec<NodeId>,
    /// For a balancer, which of them serves each user.
    routes: Vec<(User, u32)>,
}

impl Machine {
    fn role(&self) -> Role {
        match self.kind {
            Kind::Database => Role::Database,
            Kind::Worker => Role::Worker(self.behind.clone()),
            Kind::Balancer => Role::Balancer(self.behind.clone()),
        }
    }
}

/// A simulation with a certain traffic.
#[derive(Clone, Debug)]
struct Attempt {
    /// Requests a second.
    rate: f64,
    began: Time,
    ended: Option<Time>,
    overflow: Option<Overflow>,
    /// It ended without an overflow and with most requests answered. A dead machine never
    /// overflows, so the first alone is not enough.
    survived: bool,
    /// The counters of requests and answers, when it began.
    before: [u64; 2],
    /// What machines have spent their time with, in each of their lives: a crash loses their own
    /// count. A worker has worked, saved and waited; a database only saves.
    spent: LiteMap<(NodeId, u32), [Span; 3]>,
}

/// A line that was full.
#[derive(Clone, Debug)]
struct Overflow {
    worker: NodeId,
    /// Who found no place.
    user: User,
    /// What all machines did at that moment.
    nodes: Rc<[Node]>,
    /// Which were down then.
    down: Vec<NodeId>,
}

impl Attempt {
    /// For how much of it a machine has worked, saved and waited, percent.
    fn spent_percent(&self, id: NodeId, now: Time) -> [f64; 3] {
        let lasted = self.lasted(now).as_secs_f64().max(0.001);
        [0, 1, 2].map(|place| {
            let lives = self.spent.iter().filter(|((node, _), _)| *node == id);
            lives.fold(0.0, |sum, (_, spent)| sum + spent[place].as_secs_f64()) * 100.0 / lasted
        })
    }

    fn busy_percent(&self, id: NodeId, now: Time) -> f64 {
        self.spent_percent(id, now).iter().sum::<f64>().min(100.0)
    }

    /// Requests sent and answered since it began.
    fn requests(&self, world: &World<Node>) -> [u64; 2] {
        let counters = ["requests_sent", "requests_ok"].map(|name| world.counter(name));
        [0, 1].map(|place| counters[place] - self.before[place])
    }

    fn lasted(&self, now: Time) -> Span {
        self.ended.unwrap_or(now).since(self.began)
    }
}

/// What a machine costs, thousands of dollars.
const fn price(kind: Kind) -> u64 {
    match kind {
        Kind::Database => 15,
        Kind::Worker => 2,
        Kind::Balancer => 5,
    }
}

impl DataCenter {
    /// How many machines a balancer has behind it.
    fn behind(&self, name: &str) -> usize {
        let machine = self.machines.iter().find(|one| *one.name == *name);
        machine.map_or(0, |machine| machine.behind.len())
    }

    fn cost(&self) -> u64 {
        self.machines.iter().map(|one| price(one.kind)).sum()
    }

    /// The most traffic that was survived, requests a second.
    fn rate_survived(&self) -> f64 {
        let survived = self.attempts.iter().filter(|one| one.survived);
        survived.map(|one| one.rate).fold(0.0, f64::max)
    }
}

/// How long the last simulation has taken, and how many requests it had and answered.
fn latest(run: &Scene<DataCenter>) -> (Span, [u64; 2]) {
    let Some(attempt) = run.system.attempts.last() else {
        return Default::default();
    };
    (attempt.lasted(run.now()), attempt.requests(run))
}

/// How many requests wait in the workers' lines.
fn waiting(run: &Scene<DataCenter>) -> usize {
    let lines = run.nodes().iter().map(|node| match node {
        Node::Worker(worker) => worker.waiting.len(),
        _ => 0,
    });
    lines.sum()
}

/// The share of users whose whole profile is in one database, percent.
fn complete_percent(run: &Scene<DataCenter>) -> f64 {
    let disks: Vec<_> = run.ids().map(|id| &run.disk(id).profiles).collect();
    let has_all = |user: &User, saved: u32| {
        let mut known = disks.iter().filter_map(|profiles| profiles.get(user));
        known.any(|profile| profile.updates >= saved)
    };
    let saved = run.system.saved.iter();
    let complete = saved.filter(|(user, saved)| has_all(user, **saved)).count();
    complete as f64 * 100.0 / run.system.saved.len().max(1) as f64
}

/// Requests a second survived, times the share that was answered and the share of whole profiles, less
/// a tenth of the cost in thousands of dollars.
fn score(run: &Scene<DataCenter>) -> f64 {
    let (_, [sent, ok]) = latest(run);
    let answered = ok as f64 / sent.max(1) as f64;
    let rate = run.system.rate_survived() * answered * complete_percent(run) / 100.0;
    (rate - run.system.cost() as f64 / 10.0).max(0.0)
}

/// What a day at the highest traffic brings for a dollar.
fn requests_per_dollar(system: &DataCenter) -> f64 {
    const DAY_S: f64 = 86_400.0;
    system.rate_survived() * DAY_S / (system.cost().max(1) * 1_000) as f64
}

/// What a machine has spent its time with since it started.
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
    type Command = Infallible;

    metrics! { |run|
        /// Capacity: the highest request rate that the design has sustained without an overflow.
        "max_rate" ["requests/s"] = run.system.rate_survived();

        /// The total price of all machines.
        "cost_usd" ["$"] = run.system.cost() * 1_000;

        /// Requests served in a day at full capacity, per dollar of cost.
        "requests_per_dollar" = requests_per_dollar(&run.system);

        /// 1 if a queue overflowed in the latest simulation, otherwise 0.
        "overflowed" = run.system.attempts.last().is_some_and(|one| one.overflow.is_some());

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

        /// The share of users whose complete profile is in a single database.
        "complete_percent" ["%"] = complete_percent(run);

        /// max_rate times the share of requests answered times the share of complete profiles,
        /// minus one point per $10,000 of cost.
        "score" = score(run);

        for (name, id) in (run.ids().skip(1).map(|id| (run.name(id), id))) {
            /// Utilisation: the share of the latest simulation for which this machine was busy.
            "node.<name>.busy_percent" ["%"] = run.system.attempts.last().map_or(0.0, |one| one.busy_percent(id, run.now()));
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

    /// Without a program, there is one worker with a database. Machines fail if that is wanted.
    fn script(&self, values: &Values) -> Vec<(Time, OwnCommand<Self>)> {
        let failures = failures(&Settings::read(values));
        if self.has_program {
            return failures;
        }
        let rate = values.float("rate");
        let steps = [
            "database".into(),
            "worker DB1".into(),
            format!("simulate W1 {rate}"),
        ];
        let steps = steps.map(|text| (Time::ZERO, build_command(text)));
        steps.into_iter().chain(failures).collect()
    }

    fn node_name(&self, node: NodeId) -> Label {
        match node {
            USERS => "users".into(),
            _ => match self.machines.get(node.index() - 1) {
                Some(machine) => machine.name.clone(),
                None => FIRST.get(node.index() - 1).copied().unwrap_or("new").into(),
            },
        }
    }

    fn node_count(&self, _: u32, _: &[&str]) -> u32 {
        1 + self.machines.len().max(FIRST.len()) as u32
    }

    fn buys_machines(&self) -> bool {
        self.has_program
    }

    fn command(&self, words: &Words, _: Names) -> ReadCommand<Self> {
        let is_own = [
            "database", "worker", "balancer", "attach", "route", "simulate", "lookup",
        ]
        .contains(&words.verb());
        is_own.then(|| Ok(build_command(format!("{} {}", words.verb(), words.rest()))))
    }

    fn on_fault(run: &mut Scene<Self>, fault: &Fault) {
        failover::on_fault(run, fault);
    }

    fn on_line(&mut self, world: &World<Node>, node: NodeId, line: &Line) {
        let now = world.now();
        if self.first_lines.len() < LINES {
            self.first_lines.push((node, *line));
        }
        if let Some(attempt) = self.attempts.last_mut().filter(|one| one.ended.is_none()) {
            attempt
                .spent
                .insert((node, world.life(node)), spent(world.node(node)));
        }
        match (*line, self.attempts.last_mut()) {
            (Line::Began(rate), _) => self.attempts.push(Attempt {
                rate,
                began: now,
                ended: None,
                overflow: None,
                survived: false,
                spent: LiteMap::new(),
                before: ["requests_sent", "requests_ok"].map(|name| world.counter(name)),
            }),
            (Line::Finished(user), _) => {
                let saved = self.saved.get(&user).copied().unwrap_or(0);
                self.saved.insert(user, saved + 1);
            }
            (Line::Complete(_), Some(attempt)) => {
                attempt.ended = Some(now);
                let [sent, ok] = attempt.requests(world);
                attempt.survived = attempt.overflow.is_none() && ok * 100 >= sent * ANSWERED_MIN;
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

    fn properties(monitor: &mut Monitor<Scene<Self>>) {
        monitor.always("no_overflow", "No worker's queue overflows", &[], |run| {
            run.system.attempts.iter().all(|one| one.overflow.is_none())
        });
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
                let current = worker.current.map(|one| one.request.user.to_string());
                into.state("current user", &current.unwrap_or("none".into()));
            }
            Node::Database(database) => into.state("queue length", &database.station.waiting()),
        }
        into.disk("profiles", &run.disk(id).profiles.len());
    }

    /// What the machines said, and what came of the last simulation.
    fn text(run: &Scene<Self>) -> String {
        let first = &run.system.first_lines;
        let lines = first.iter().map(|(node, line)| said(run, *node, line));
        let mut out: String = lines.collect();
        let rest = run.line_count() as usize - first.len();
        let last: Vec<_> = run.log().rev().take(rest.min(LINES)).collect();
        if rest > last.len() {
            out += "...\n";
        }
        let lines = last
            .iter()
            .rev()
            .map(|(_, node, line)| said(run, *node, line));
        out.extend(lines);
        let (lasted, [sent, ok]) = latest(run);
        out + &format!(
            "\n{ok} of {sent} requests answered in {:.1} s. The machines cost {} K$.\n",
            lasted.as_secs_f64(),
            run.system.cost()
        )
    }
}

/// A machine fails now and then, and comes back.
fn failures(settings: &Settings) -> Vec<(Time, OwnCommand<DataCenter>)> {
    let (every, lasts) = (settings.fails_every, settings.back_after);
    let mut script = Vec::new();
    let mut at = Time::ZERO;
    for failure in 0..if every > Span::ZERO { FAILURES_MAX } else { 0 } {
        at += every;
        script.push((
            at,
            OwnCommand::new("a machine fails", move |run| fail(run, failure)),
        ));
        let back = OwnCommand::new("it is back", move |run| bring_back(run, failure));
        script.push((at + lasts, back));
    }
    script.small_sort_by_key(|(at, _)| *at);
    script
}

/// One of the workers and databases that run, by chance.
fn fail(run: &mut Scene<DataCenter>, failure: usize) -> Result<(), CommandError> {
    let may_fail = |id: &NodeId| matches!(run.node(*id), Node::Worker(_) | Node::Database(_));
    let running: Vec<NodeId> = run.running().filter(may_fail).collect();
    let mut random = run.stream(Purpose::Chaos, failure as u64);
    let place = random.index(running.len().max(1));
    let victim = running.get(place).copied();
    run.system.failed.push(victim);
    victim.map_or(Ok(()), |node| run.apply_outage(&Fault::Crash { node }))
}

fn bring_back(run: &mut Scene<DataCenter>, failure: usize) -> Result<(), CommandError> {
    let Some(&Some(node)) = run.system.failed.get(failure) else {
        return Ok(());
    };
    let empty_disk = false;
    run.apply_outage(&Fault::Restart { node, empty_disk })
}

/// A line as the workshop's simulator prints it.
fn said(run: &Scene<DataCenter>, node: NodeId, line: &Line) -> String {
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

/// What a program does: it buys a machine, connects it, or has users come.
fn build_command(text: String) -> OwnCommand<DataCenter> {
    OwnCommand::new(text.clone(), move |run: &mut Scene<DataCenter>| {
        let words = Words::new(&text)?;
        match words.verb() {
            "database" => add(run, Kind::Database, Vec::new()),
            "worker" => add(run, Kind::Worker, nodes(run, words.rest())?),
            "balancer" => add(run, Kind::Balancer, nodes(run, words.rest())?),
            "attach" => attach(run, &words),
            "route" => route(run, &words),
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
    let number = machines.iter().filter(|one| one.kind == kind).count() + 1;
    machines.push(Machine {
        kind,
        name: format!("{}{number}", kind.sign()).into(),
        behind: to,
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
    let (balancer, workers) = (balancer(run, name)?, nodes(run, workers)?);
    run.ask(balancer, Order::Attach(workers.clone()))?;
    run.system.machines[balancer.index() - 1]
        .behind
        .extend(workers);
    Ok(())
}

/// `route LB1 40 1,2,1`: the 41st user goes to the balancer's first machine, the next to its second.
fn route(run: &mut Scene<DataCenter>, words: &Words) -> Result<(), CommandError> {
    let [name, from, places] = words.arguments("route <balancer> <from> <places>")?;
    let balancer = balancer(run, name)?;
    let bad = |_| CommandError("a worker's number must be a whole number".into());
    let from: u16 = from.parse().map_err(bad)?;
    let places: Result<Vec<u32>, _> = places.split(',').map(str::parse).collect();
    let routes: Vec<_> = (from..=u16::MAX)
        .map(User)
        .zip(places.map_err(bad)?)
        .collect();
    let machine = &mut run.system.machines[balancer.index() - 1];
    let workers = machine.behind.len() as u32;
    if routes
        .iter()
        .any(|(_, place)| !(1..=workers).contains(place))
    {
        return Err(CommandError(format!(
            "{name} only has workers 1 to {workers}"
        )));
    }
    machine.routes.extend(&routes);
    run.ask(balancer, Order::Route(routes))
}

/// `lookup peter`: the stage shows what the databases know of somebody.
fn look_up(run: &mut Scene<DataCenter>, name: &str) -> Result<(), CommandError> {
    let user = User::named(name);
    run.system.looked_up = Some(user.ok_or_else(|| CommandError("there is no such user".into()))?);
    Ok(())
}

/// `simulate W1 20`: all machines begin anew, and users make 20 requests a second there.
fn simulate(run: &mut Scene<DataCenter>, words: &Words) -> Result<(), CommandError> {
    let [name, rate] = words.arguments("simulate <machine> <rate>")?;
    let entry = Names(&run.names).node(name)?;
    let rate = faultline_runtime::number::read(rate).filter(|rate| *rate >= 1.0);
    let rate = rate.ok_or_else(|| CommandError("the rate must be a number, at least 1".into()))?;
    run.system.looked_up = None;
    for id in run.ids().skip(1) {
        run.world.command(id, Order::Reset);
    }
    run.ask(USERS, Order::Begin { entry, rate })
}

#[cfg(test)]
mod tests;
