//! `faultline node`: a learner's program as a real process.

use std::collections::BTreeMap;
use std::io::Write;
use std::path::PathBuf;
use std::process::ExitCode;
use std::rc::Rc;
use std::sync::mpsc::{RecvTimeoutError, sync_channel};
use std::thread;
use std::time::{Duration, Instant, SystemTime};

use faultline_run::ProgramError;
use faultline_script::{Kind, Limits, Source, run_live, take_printed};
use faultline_sim::Time;
use faultline_systems::code::{Datum, Entries, Program};
use faultline_systems::own_nodes::message::Body;
use faultline_systems::own_nodes::program::{
    BUILTINS, Effect, FUNCTIONS, Handlers, ON_MESSAGE, ON_START, ON_TIMER, Surroundings, message,
};
use faultline_view::Label;
use serde_json::{Value, json};

use crate::failure::{Failure, say};
use crate::{program, watchdog};

/// Run your program as a single node in a real process, using Maelstrom's protocol.
///
/// Each message is one line of JSON. The node receives messages on standard input, sends them on
/// standard output and logs to standard error. The same program also runs in `faultline run lab
/// --code` and in the web app.
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Args {
    /// The program to run.
    #[arg(long, value_name = "FILE")]
    code: PathBuf,
    /// The seed for the program's random numbers; without it, they differ at every start.
    #[arg(long)]
    seed: Option<u64>,
}

const EXAMPLES: &str = r#"Examples:
  faultline node --code echo.py < messages.jsonl
  maelstrom test -w echo --bin ./node.sh --node-count 1 --time-limit 10
      where node.sh is: exec faultline node --code /full/path/to/echo.py

The first message tells the node its ID:
  {"src":"c0","dest":"n0","body":{"type":"init","msg_id":1,"node_id":"n0","node_ids":["n0","n1"]}}"#;

/// The limits on interpreter steps and memory, set high because the program may run for hours.
const STEPS_MAX: u64 = u64::MAX;
const MEMORY_MAX: usize = 4 << 30;
/// How many input lines may wait to be handled. A faster sender blocks, so memory use stays
/// constant.
const LINE_BUFFER_CAPACITY: usize = 64;
/// How long `on_start` waits for a `topology` message, which only some workloads send.
const TOPOLOGY_WAIT: Duration = Duration::from_secs(1);

pub fn command(args: &Args, out: &mut dyn Write) -> Result<ExitCode, Failure> {
    let text = program::read(&args.code)?;
    let name = program::name(&args.code);
    let source = Source {
        name: &name,
        text: &text,
    };
    let seed = args.seed.unwrap_or_else(|| {
        let now = SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default();
        now.as_nanos() as u64 ^ u64::from(std::process::id())
    });
    let limits = Limits {
        steps: STEPS_MAX,
        memory_bytes: MEMORY_MAX,
        clock: program::panicking_test_clock(&name),
        ..Limits::default()
    };
    let work = |program: Rc<dyn Program>| {
        if !program.defines(ON_MESSAGE) {
            let why =
                format!("{name} does not define on_message(node, message), which every node needs");
            return Err(Failure::Refused(why));
        }
        let result = serve(&*program, text.contains("neighbours"), out);
        log_printed();
        result
    };
    watchdog::start(&name, 1);
    match run_live(source, &limits, seed, FUNCTIONS, BUILTINS, work) {
        Ok(result) => result.map(|()| ExitCode::SUCCESS),
        Err(error) => {
            // `Stopped` usually means that a program reached the time limit. There is none here, so
            // it can only mean that the engine broke down.
            let is_engine_fault = error.kind == Kind::Stopped;
            let why = error.to_string();
            let error = ProgramError::from(error);
            program::explain(&error, &text, &name);
            Err(if is_engine_fault {
                Failure::Undecided(why)
            } else {
                Failure::Failed(why)
            })
        }
    }
}

/// Handles messages from standard input until it ends, or the program has failed.
///
/// Each round fires the timers that are due and then takes one message, so neither a flood of
/// messages nor a timer that is always due can starve the other.
fn serve(program: &dyn Program, uses_topology: bool, out: &mut dyn Write) -> Result<(), Failure> {
    let (sender, lines) = sync_channel(LINE_BUFFER_CAPACITY);
    thread::spawn(move || {
        for line in crate::input::lines() {
            if sender.send(line).is_err() {
                break;
            }
        }
    });
    let mut node: Option<Node> = None;
    loop {
        if let Some(node) = &mut node {
            node.fire_due_timers(program, out)?;
        }
        if program.ended() {
            return Ok(());
        }
        log_printed();
        let due = node.as_ref().and_then(Node::next_timer);
        let wait = due.map(|due| due.saturating_duration_since(Instant::now()));
        // With no timer pending, wait for an hour and then loop again.
        let line = match lines.recv_timeout(wait.unwrap_or(Duration::from_secs(3_600))) {
            Ok(line) => line?,
            Err(RecvTimeoutError::Timeout) => {
                // The wait has timed out, so stop expecting a `topology` message and start the node
                // if it has not started.
                if let Some(node) = &mut node {
                    node.start(program, out)?;
                }
                continue;
            }
            Err(RecvTimeoutError::Disconnected) => {
                return node.map_or(Ok(()), |mut node| node.start(program, out));
            }
        };
        if line.trim().is_empty() {
            continue;
        }
        let (from, body) = match parse_message(&line) {
            Ok(message) => message,
            Err(why) => {
                say(&format!("invalid message: {why}"));
                continue;
            }
        };
        match (&mut node, body.kind()) {
            (_, "init") => {
                let mut new = Node::new(&body);
                new.send(&from, &reply_body(&body, "init_ok"), out)?;
                if !uses_topology {
                    new.start(program, out)?;
                }
                node = Some(new);
            }
            (None, kind) => say(&format!("the first message must be init, not {kind:?}")),
            (Some(node), "topology") => {
                node.set_topology(&body);
                node.send(&from, &reply_body(&body, "topology_ok"), out)?;
                node.start(program, out)?;
            }
            (Some(node), _) => node.receive(program, from, body, out)?,
        }
    }
}

/// Standard output carries messages, so what the program prints goes to standard error.
fn log_printed() {
    take_printed().iter().for_each(|line| say(line));
}

/// Parses a line into its sender and its body.
fn parse_message(line: &str) -> Result<(String, Body), String> {
    let message: Value = serde_json::from_str(line).map_err(|error| error.to_string())?;
    let (Some(from), Some(Datum::Dict(body))) = (message["src"].as_str(), datum(&message["body"]))
    else {
        return Err("a message must have a src, a dest and a body".into());
    };
    Ok((from.into(), Body(Rc::new(body), None)))
}

fn reply_body(request: &Body, kind: &str) -> Body {
    let id = request.get("msg_id").cloned().unwrap_or(Datum::None);
    Body::new(kind, [("in_reply_to", id)])
}

/// The node that this process runs.
struct Node {
    name: Label,
    all: Vec<Label>,
    neighbours: Vec<Label>,
    started: Instant,
    handlers: Handlers,
    disk: Rc<Entries>,
    timers: BTreeMap<Label, Instant>,
    /// Messages from other nodes that arrived before `on_start`; none once it has run.
    early_messages: Option<Vec<(String, Body)>>,
}

fn names(names: Option<&Datum>) -> Vec<Label> {
    let Some(Datum::List(names)) = names else {
        return Vec::new();
    };
    let name = |name: &Datum| match name {
        Datum::Text(name) => Some(name.as_str().into()),
        _ => None,
    };
    names.iter().filter_map(name).collect()
}

impl Node {
    fn new(init: &Body) -> Self {
        let name: Label = match init.get("node_id") {
            Some(Datum::Text(name)) => name.as_str().into(),
            _ => "n1".into(),
        };
        let all = names(init.get("node_ids"));
        let index = all.iter().position(|other| *other == name);
        Self {
            neighbours: all
                .iter()
                .filter(|other| **other != name)
                .cloned()
                .collect(),
            // Each node has its own stream of random numbers.
            handlers: Handlers::new(index.unwrap_or(0) as u32, Time::ZERO),
            name,
            all,
            started: Instant::now(),
            disk: Rc::default(),
            timers: BTreeMap::new(),
            early_messages: Some(Vec::new()),
        }
    }

    /// Runs `on_start`, unless it has run, and delivers the messages that waited for it.
    fn start(&mut self, program: &dyn Program, out: &mut dyn Write) -> Result<(), Failure> {
        if let Some(early_messages) = self.early_messages.take() {
            self.call(program, ON_START, None, out)?;
            for (from, body) in early_messages {
                self.receive(program, from, body, out)?;
            }
        }
        Ok(())
    }

    fn receive(
        &mut self,
        program: &dyn Program,
        from: String,
        body: Body,
        out: &mut dyn Write,
    ) -> Result<(), Failure> {
        // Hold back messages from other nodes, which may get their topology before this one.
        // Clients need no such care, since they begin only after every node has its topology.
        if let Some(early_messages) = &mut self.early_messages
            && self.all.iter().any(|node| **node == *from)
            && self.started.elapsed() < TOPOLOGY_WAIT
        {
            early_messages.push((from, body));
            return Ok(());
        }
        self.start(program, out)?;
        let to = self.name.clone();
        self.call(
            program,
            ON_MESSAGE,
            Some(&|| message(&from, &to, &body)),
            out,
        )
    }

    /// Reads this node's neighbours from a `topology` message.
    fn set_topology(&mut self, topology: &Body) {
        if let Some(Datum::Dict(topology)) = topology.get("topology") {
            let own_name = Datum::Text(self.name.to_string());
            let found = topology.iter().find(|(name, _)| *name == own_name);
            self.neighbours = names(found.map(|(_, neighbours)| neighbours));
        }
    }

    fn next_timer(&self) -> Option<Instant> {
        match self.early_messages {
            Some(_) => Some(self.started + TOPOLOGY_WAIT),
            None => self.timers.values().min().copied(),
        }
    }

    /// Fires the timers that are due, the earliest first. Those that they set wait for the next round.
    fn fire_due_timers(
        &mut self,
        program: &dyn Program,
        out: &mut dyn Write,
    ) -> Result<(), Failure> {
        let now = Instant::now();
        let due = self.timers.iter().filter(|(_, at)| **at <= now);
        let mut due: Vec<_> = due.map(|(name, at)| (*at, name.clone())).collect();
        due.sort();
        for (at, name) in due {
            // An earlier timer's handler may have cancelled or restarted this timer.
            if self.timers.get(&name) == Some(&at) {
                self.timers.remove(&name);
                let argument = || Datum::Text(name.to_string());
                self.call(program, ON_TIMER, Some(&argument), out)?;
            }
        }
        Ok(())
    }

    fn call(
        &mut self,
        program: &dyn Program,
        function: &'static str,
        argument: Option<&dyn Fn() -> Datum>,
        out: &mut dyn Write,
    ) -> Result<(), Failure> {
        let clock = self.started.elapsed().as_nanos() as u64;
        let surroundings = Surroundings {
            name: self.name.clone(),
            all: &self.all,
            neighbours: &self.neighbours,
            clock: Time::from_nanos(clock),
        };
        let effects =
            self.handlers
                .call(program, function, &surroundings, argument, &mut self.disk);
        for effect in effects {
            match effect {
                Effect::Send(to, body) => self.send(&to, &body, out)?,
                Effect::Broadcast(body) => {
                    for to in self.all.iter().filter(|to| **to != self.name) {
                        self.send(to, &body, out)?;
                    }
                }
                Effect::SetTimer(name, after) => {
                    let after = Duration::from_nanos(after.as_nanos());
                    self.timers.insert(name, Instant::now() + after);
                }
                Effect::CancelTimer(name) => {
                    self.timers.remove(&name);
                }
                Effect::Log(text) => say(&text),
            }
        }
        Ok(())
    }

    fn send(&self, to: &str, body: &Body, out: &mut dyn Write) -> Result<(), Failure> {
        let body = value(&Datum::Dict(Entries::clone(&body.0)));
        writeln!(
            out,
            "{}",
            json!({ "src": &*self.name, "dest": to, "body": body })
        )?;
        out.flush()?;
        Ok(())
    }
}

/// Converts JSON to a program's value; none if it cannot be represented.
fn datum(value: &Value) -> Option<Datum> {
    Some(match value {
        Value::Null => Datum::None,
        Value::Bool(value) => Datum::Bool(*value),
        Value::Number(number) => match number.as_i64() {
            Some(number) => Datum::Int(number),
            None => Datum::Float(number.as_f64()?),
        },
        Value::String(text) => Datum::Text(text.clone()),
        Value::Array(items) => Datum::List(items.iter().map(datum).collect::<Option<_>>()?),
        Value::Object(fields) => {
            let entry = |(name, value)| Some((Datum::Text(String::clone(name)), datum(value)?));
            Datum::Dict(fields.iter().map(entry).collect::<Option<_>>()?)
        }
    })
}

/// A program's value as JSON.
fn value(datum: &Datum) -> Value {
    match datum {
        Datum::Bool(value) => json!(value),
        Datum::Int(number) => json!(number),
        // Sent as a string, because most JSON parsers would round such a large integer.
        Datum::Large(_) => json!(datum.to_string()),
        Datum::Float(number) => json!(number),
        Datum::Text(text) => json!(text),
        Datum::List(items) => items.iter().map(value).collect(),
        Datum::Dict(entries) => {
            let entry = |(name, item): &(Datum, Datum)| match name {
                Datum::Text(name) => Some((name.clone(), value(item))),
                _ => None,
            };
            Value::Object(entries.iter().filter_map(entry).collect())
        }
        // A message cannot contain any other kind of value.
        _ => Value::Null,
    }
}
