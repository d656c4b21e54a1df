//! The capstone: a learner's program stores values on three replicas, while a chaos monkey crashes
//! them in turn.

pub mod checkers;
mod console;
mod judge;
mod mechanism;
mod picture;
mod playground;
mod process;
mod program;

use faultline_consistency::linearizability::{Action, Model};
use faultline_runtime::code::{CodeSpec, FunctionSpec};
use faultline_runtime::commands::{Names, Words};
use faultline_runtime::journal::Journal;
use faultline_runtime::{
    CommandError, CommandSpec, Curve, Interest, Lab, Latest, NodeState, OwnCommand, ReadCommand,
    Scene, States, System, SystemInfo, Values, metrics,
};
use faultline_sim::{
    Fault, FaultKind, Flight, Monitor, Network, NodeId, Purpose, Span, Time, World,
};
use faultline_view::{Label, View};

use judge::{Call, Judge, ReturnState};
use process::{CLIENT, ClientCommand, MACHINES, Message, Node, Return, Settings, Versioned, name};

/// This system's entry in the registry of systems.
pub static INFO: SystemInfo = SystemInfo {
    name: "capstone",
    title: "A quorum store under chaos",
    summary: "Your program stores values on three replicas while a chaos monkey crashes them in turn.",
    params: Settings::PARAMS,
    commands: &[
        CommandSpec {
            usage: "monkey on",
            label: "Start the monkey",
            help: "The chaos monkey resumes crashing replicas.",
        },
        CommandSpec {
            usage: "monkey off",
            label: "Stop the monkey",
            help: "The chaos monkey stops crashing replicas.",
        },
        CommandSpec {
            usage: RESTART_CLIENT,
            label: "Restart the client",
            help: "Before its next write, the client starts your program afresh and from then on \
                   only reads.",
        },
    ],
    charts: &["writes_ok", "writes_failed", "reads_wrong", "kills"],
    duration: Span::from_secs(120),
    code: Some(CodeSpec {
        functions: &[FunctionSpec::MAIN],
        builtins: program::BUILTINS,
        needs: |_| None,
        rank_by: None,
        start: |values, seed, _| Lab::start::<Capstone>(values, seed),
    }),
    store: Some(Model::Register),
    guide: console::GUIDE,
    playground: playground::PLAYGROUND,
    ..SystemInfo::of::<Capstone>()
};

/// The command that restarts the client, so that the program loses its variables. The new client
/// only reads: a program may keep its version counter in a variable, which is correct for a single
/// writer that never restarts, but would give stale versions to any later write.
const RESTART_CLIENT: &str = "restart-client";
/// The minimum and maximum message latency.
const LATENCY: (Span, Span) = (Span::from_millis(5), Span::from_millis(15));
/// The maximum number of visits by the chaos monkey. At each visit it may crash one replica.
const VISITS_MAX: u32 = 200;

/// The capstone system: the checker, the chaos monkey, and the history that the views show.
#[derive(Clone, Debug)]
pub struct Capstone {
    judge: Judge,
    /// The program's current or most recent read or write.
    call: Option<Call>,
    /// The replica that the client sent its latest request to, and when.
    last_request: Option<(NodeId, Time)>,
    /// Whether each node is up, and since when.
    up: States<bool>,
    monkey: Monkey,
    /// How many times the `restart-client` command has been given.
    client_restarts: u32,
    /// The number of copies of the least replicated key, over time.
    copies: Curve,
    /// A log of the client's and the monkey's actions.
    journal: Journal,
}

fn log_event(run: &mut Scene<Capstone>, event: &str) {
    run.system.journal.tell(run.world.now(), event);
}

/// The chaos monkey, which crashes replicas.
#[derive(Clone, Debug, Default)]
struct Monkey {
    is_off: bool,
    /// The replica that it crashed at each visit, if any.
    killed: Vec<Option<NodeId>>,
    /// Its console output.
    lines: Latest<String>,
}

impl Monkey {
    fn kills(&self) -> usize {
        self.killed.iter().flatten().count()
    }
}

/// Picks a random replica from the running ones that have been crashed least often.
fn victim(run: &Scene<Capstone>, visit: u32, is_up: &dyn Fn(NodeId) -> bool) -> Option<NodeId> {
    let mut alive: Vec<_> = MACHINES.into_iter().filter(|id| is_up(*id)).collect();
    let killed = run.system.monkey.killed.iter().flatten();
    let crashes = MACHINES.map(|id| killed.clone().filter(|victim| **victim == id).count());
    let fewest = alive.iter().map(|id| crashes[id.index() - 1]).min();
    alive.retain(|id| Some(crashes[id.index() - 1]) == fewest);
    match alive.len() {
        _ if run.system.monkey.is_off => None,
        0 => None,
        count => {
            let mut random = run.stream(Purpose::Chaos, visit.into());
            Some(alive.swap_remove(random.index(count)))
        }
    }
}

fn kill(run: &mut Scene<Capstone>, visit: u32) -> Result<(), CommandError> {
    let victim = victim(run, visit, &|id| run.is_up(id));
    let now = run.now();
    let monkey = &mut run.system.monkey;
    monkey.killed.push(victim);
    let line = match victim {
        Some(node) => format!("🔫 Killing process {node} (machine {})", name(node)),
        None if monkey.is_off => return Ok(()),
        None => "No nodes found to kill! (Is your cluster running?)".into(),
    };
    monkey.lines.record(now, line);
    match victim {
        Some(node) => run.apply_outage(&Fault::Crash { node }),
        None => Ok(()),
    }
}

/// Restarts the replica that the monkey crashed at this visit.
fn restart_victim(run: &mut Scene<Capstone>, visit: u32) -> Result<(), CommandError> {
    let empty_disk = run.config().returns == Return::Empty;
    match run.system.monkey.killed.get(visit as usize) {
        Some(Some(node)) if run.is_down(*node) => {
            let node = *node;
            run.apply_outage(&Fault::Restart { node, empty_disk })
        }
        _ => Ok(()),
    }
}

impl System for Capstone {
    type Process = Node;

    metrics! { |run|
        /// 1 if the store has survived: 20 writes and 5 crashes without an incorrect result, else 0.
        "passed" = run.system.judge.passes(run.system.monkey.kills());

        /// The verdict, with the first mistake if there was one.
        "reason" = run.system.judge.reason(run.system.monkey.kills());

        /// Writes that the program reported as successful.
        "writes_ok" = run.system.judge.writes_ok();

        /// Writes that the program reported as failed.
        "writes_failed" = run.system.judge.writes.len() - run.system.judge.writes_ok();

        /// Reads that returned the right value.
        "reads_ok" = run.system.judge.reads_ok;

        /// Reads that found nothing while fewer than two replicas were up.
        "reads_failed" = run.system.judge.reads_failed;

        /// Reads that returned a stale value, or nothing for a key that had been written.
        "reads_wrong" = run.system.judge.wrong_reads.len();

        /// Crashes that the chaos monkey has caused.
        "kills" = run.system.monkey.kills();

        /// Replicas that are up.
        "alive" = MACHINES.iter().filter(|id| run.is_up(**id)).count();

        for (name, id) in (MACHINES.map(|id| (run.name(id), id))) {
            /// Keys on the replica's disk.
            "node.<name>.keys" = run.disk(id).len();
        }

        /// Messages sent by the client and all replicas.
        "messages_sent" = run.counts().sent;
    }

    fn info() -> &'static SystemInfo {
        &INFO
    }

    fn build(values: &Values, seed: u64) -> (Self, World<Node>) {
        let system = Self {
            judge: Judge::default(),
            call: None,
            last_request: None,
            up: States::default(),
            monkey: Monkey::default(),
            client_restarts: 0,
            copies: Curve::default(),
            journal: Journal::default(),
        };
        let network = Network::uniform(LATENCY.0, LATENCY.1);
        let machines = MACHINES.len() as u32 + 1;
        (
            system,
            World::new(Settings::read(values), machines, network, seed),
        )
    }

    fn titles(&self, _: &World<Node>) -> [String; 2] {
        ["Your store".into(), String::new()]
    }

    /// Schedules the chaos monkey's crashes, and the restarts that follow them.
    fn script(&self, values: &Values) -> Vec<(Time, OwnCommand<Self>)> {
        let settings = Settings::read(values);
        let mut script = Vec::new();
        let mut at = Time::ZERO;
        for visit in 0..VISITS_MAX {
            at += settings.period;
            script.push((at, OwnCommand::new("kill", move |run| kill(run, visit))));
            if settings.returns != Return::Never {
                let back = OwnCommand::new("bring back", move |run| restart_victim(run, visit));
                script.push((at + settings.after, back));
            }
        }
        script.sort_by_key(|(at, _)| *at);
        script
    }

    fn node_name(&self, node: NodeId) -> Label {
        name(node).into()
    }

    fn is_test_client(_: &Scene<Self>, node: NodeId) -> bool {
        node == CLIENT
    }

    fn command(&self, words: &Words, names: Names) -> ReadCommand<Self> {
        Some(match words.verb() {
            "monkey" => match words.rest() {
                "on" => Ok(monkey_command(true)),
                "off" => Ok(monkey_command(false)),
                _ => Err(CommandError("use monkey on or monkey off".into())),
            },
            RESTART_CLIENT => words.arguments::<0>(RESTART_CLIENT).map(|_| {
                OwnCommand::new(RESTART_CLIENT, |run: &mut Scene<Self>| {
                    run.system.client_restarts += 1;
                    log_event(run, "The client is told to restart its program.");
                    Ok(())
                })
            }),
            "put" | "get" => parse_request(words, names),
            "write" | "written" | "unwritten" | "read" | "found" => Ok(parse_call(words)),
            _ => return None,
        })
    }

    fn observe(&mut self, world: &World<Node>) {
        let up = world.ids().map(|id| world.is_up(id));
        self.up.record(world.now(), up);
        if let Some(copies) = self.judge.fewest_copies(MACHINES.map(|id| world.disk(id))) {
            self.copies.record(world.now(), copies as f64);
        }
    }

    fn properties(monitor: &mut Monitor<Scene<Self>>) {
        monitor.always(
            "no_wrong_read",
            "Every read returns the latest value written",
            &[FaultKind::Crash, FaultKind::Partition],
            |run| run.system.judge.wrong_reads.is_empty(),
        );
    }

    fn node_title(_: &Scene<Self>, node: NodeId) -> String {
        match node {
            CLIENT => "The client".into(),
            _ => format!("Replica {}", name(node)),
        }
    }

    fn latest_events(run: &Scene<Self>, count: usize) -> Vec<(Time, String)> {
        run.system.journal.latest(count)
    }

    fn view(run: &Scene<Self>) -> View {
        picture::view(run)
    }

    fn interest(_: &Scene<Self>, flight: &Flight<'_, Message>) -> Interest {
        mechanism::interest(flight.message)
    }

    fn inspect(run: &Scene<Self>, id: NodeId, into: &mut NodeState) {
        if let Node::Client(client) = run.node(id) {
            let alive = MACHINES.len() - client.down.len();
            into.state("reachable replicas", &alive);
        } else {
            into.state("keys", &run.disk(id).len());
        }
        for (key, record) in run.disk(id).iter() {
            into.disk(key, record);
        }
    }

    /// The output of the workshop's client, followed by the verdict.
    fn text(run: &Scene<Self>) -> String {
        let lines = run.log().map(|(.., line)| format!("{line}\n"));
        let reason = run.system.judge.reason(run.system.monkey.kills());
        lines.collect::<String>() + &format!("\n{reason}\n")
    }
}

fn monkey_command(is_on: bool) -> OwnCommand<Capstone> {
    let text = if is_on { "monkey on" } else { "monkey off" };
    OwnCommand::new(text, move |run: &mut Scene<Capstone>| {
        run.system.monkey.is_off = !is_on;
        let verb = if is_on { "resumes" } else { "stops" };
        log_event(run, &format!("The chaos monkey {verb} crashing replicas."));
        Ok(())
    })
}

/// Parses `put A 3 test_key_1 value_1` or `get A test_key_1`: a request to one replica.
fn parse_request(words: &Words, names: Names) -> Result<OwnCommand<Capstone>, CommandError> {
    let text = format!("{} {}", words.verb(), words.rest());
    let usage =
        || CommandError("use put <node> <version> <key> <value>, or get <node> <key>".into());
    let mut rest = words.rest().splitn(4, ' ');
    let mut next = || rest.next().ok_or_else(usage);
    let node = names.node(next()?)?;
    let ask = if words.verb() == "get" {
        let key = next()?.into();
        ClientCommand::Get { from: node, key }
    } else {
        let version = next()?.parse().map_err(|_| usage())?;
        let key = next()?.into();
        let value = next()?.into();
        let new = Versioned { version, value };
        ClientCommand::Put { to: node, key, new }
    };
    Ok(OwnCommand::new(text, move |run: &mut Scene<Capstone>| {
        record_unresponsive_replica(run);
        run.ask(CLIENT, ask.clone())?;
        run.system.last_request = Some((node, run.now()));
        if let (ClientCommand::Put { key, .. }, Some(call)) = (&ask, &run.system.call)
            && call.written.is_none()
            && !call.is_over
        {
            log_event(
                run,
                &format!("A read writes {key} back to replica {}.", name(node)),
            );
        }
        Ok(())
    }))
}

/// If the latest request of the current read or write is unanswered, marks its replica as
/// unavailable for that operation. The client's pings alone are not enough: they may not have
/// detected the failure yet, and they miss a short partition altogether.
fn record_unresponsive_replica(run: &mut Scene<Capstone>) {
    let is_answered = matches!(run.node(CLIENT), Node::Client(client) if client.reply.is_some());
    if let (Some(call), Some((replica, at))) = (&mut run.system.call, run.system.last_request)
        && !is_answered
        && at >= call.began
    {
        call.silent.push(replica);
    }
}

/// Parses the start of a call to the program (`write 7 test_key_7 value_7`, `read test_key_7`) or
/// its result (`written`, `unwritten`, `found value_7`).
fn parse_call(words: &Words) -> OwnCommand<Capstone> {
    let text = format!("{} {}", words.verb(), words.rest());
    OwnCommand::new(text.trim().to_owned(), move |run: &mut Scene<Capstone>| {
        let words = Words::new(&text)?;
        match words.verb() {
            "write" => {
                let [iteration, key, value] = words.arguments("write <number> <key> <value>")?;
                let number = iteration.parse().unwrap_or(0);
                begin_call(run, key, Some((value.into(), number)))
            }
            "read" => begin_call(run, words.rest(), None),
            _ => end_call(run, &words),
        }
    })
}

fn begin_call(
    run: &mut Scene<Capstone>,
    key: &str,
    written: Option<(Label, u64)>,
) -> Result<(), CommandError> {
    let action = match &written {
        Some((value, _)) => Action::Write {
            value: Some(value.to_string()),
        },
        None => Action::Read { result: None },
    };
    run.system.call = None;
    run.ask(CLIENT, ClientCommand::Begin(key.into(), action))?;
    let call = Call {
        key: key.into(),
        written,
        began: run.now(),
        is_over: false,
        silent: Vec::new(),
    };
    run.system.judge.begin(&call);
    run.system.call = Some(call);
    Ok(())
}

/// Ends the current read or write, and checks its result.
fn end_call(run: &mut Scene<Capstone>, words: &Words) -> Result<(), CommandError> {
    record_unresponsive_replica(run);
    let current = run.system.call.as_mut().filter(|call| !call.is_over);
    let current = current.ok_or_else(|| CommandError("no read or write is in progress".into()))?;
    current.is_over = true;
    let call = current.clone();
    let key = &call.key;
    let Node::Client(client) = run.node(CLIENT) else {
        return Ok(());
    };
    // A replica counts only if it was up and reachable throughout the call.
    let was_available = |id: &NodeId| {
        let (is_up, since) = run.system.up.current()[id.index()];
        is_up && since <= call.began && !client.down.contains(id) && !call.silent.contains(id)
    };
    let over = ReturnState {
        at: run.now(),
        up: MACHINES.into_iter().filter(was_available).collect(),
    };
    let judge = &mut run.system.judge;
    let (answer, line, event) = if let Some((value, number)) = &call.written {
        let has_value = |id: &&NodeId| {
            let record = run.world.disk(**id).get(key);
            record.is_some_and(|record| record.value == *value)
        };
        let copies = MACHINES.iter().filter(has_value).count();
        let stored = words.verb() == "written";
        judge.wrote(&call, &over, stored, copies);
        let line = if stored {
            format!("✅ Write Success (Iteration {number}): {key} = {value}")
        } else {
            format!("❌ Error: {key} = {value} was not stored")
        };
        let value = Some(value.to_string());
        let outcome = if stored { "succeeds" } else { "fails" };
        let event = format!("The write of {key} {outcome}, with {copies} of 3 copies.");
        (stored.then_some(Action::Write { value }), line, Some(event))
    } else {
        let found = Some(words.rest()).filter(|found| !found.is_empty());
        let found = found.map(Label::from);
        let wrong_before = judge.wrong_reads.len();
        let loses_disk = run.world.config().returns == Return::Empty;
        let is_recorded = judge.read(&call, &over, found.as_ref(), loses_disk);
        let line = match (judge.wrong_reads.len() > wrong_before, &found) {
            (false, _) => String::new(),
            (true, Some(found)) => format!("❌ Error: {key} is not {found} any more"),
            (true, None) => format!("❌ Error: nothing was found for {key}"),
        };
        let problem = match (judge.wrong_reads.len() > wrong_before, &found) {
            (true, Some(_)) => Some("returns a stale value"),
            (true, None) => Some("finds nothing, though it was written"),
            (false, _) => (!is_recorded).then_some("fails without a quorum"),
        };
        let event = problem.map(|problem| format!("A read of {key} {problem}."));
        let result = found.map(|found| found.to_string());
        (is_recorded.then_some(Action::Read { result }), line, event)
    };
    if let Some(event) = event {
        log_event(run, &event);
    }
    run.ask(CLIENT, ClientCommand::End(answer, line))
}

#[cfg(test)]
mod tests;
