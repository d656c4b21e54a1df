//! The service's commands.

use std::ops::RangeInclusive;
use std::rc::Rc;

use faultline_runtime::commands::{self, Names, Words};
use faultline_runtime::text::excerpt;
use faultline_runtime::traffic::live;
use faultline_runtime::{CommandError, CommandSpec, OwnCommand, Scene};
use faultline_sim::{Fault, NodeId, Status};
use faultline_view::Label;

use super::process::{BALANCER, CLIENT, Command, Rpc};
use super::settings::{Pace, Settings};
use super::{Service, console, events};

/// The limit on the number of servers, including those added during the run.
pub const SERVERS_MAX: u32 = 1_000;
/// The maximum length of a key or a value, in characters.
pub const TEXT_CHARS_MAX: usize = 40;
const SIZE_USAGE: &str = "size <node> <factor>";
/// The sizes that a server can have.
pub const SIZES: RangeInclusive<f64> = 0.1..=8.0;
const RATE_MAX: f64 = 10_000.0;

pub const COMMANDS: &[CommandSpec] = &[
    CommandSpec {
        usage: "health <node>",
        label: "Health",
        help: "Sends a health check to a server, like curl http://localhost:5001/health.",
    },
    CommandSpec {
        usage: "stats <node>",
        label: "Stats",
        help: "Asks a server for its statistics, like curl http://localhost:5001/stats.",
    },
    CommandSpec {
        usage: "put <key> <value>",
        label: "Put",
        help: "Stores a value under a key. To choose the server, use curl -X POST \
               http://localhost:5001/data -d '{\"key\": \"user_123\", \"value\": \"Alice\"}'.",
    },
    CommandSpec {
        usage: "get <key>",
        label: "Get",
        help: "Reads a key's value. To choose the server, use curl \
               http://localhost:5001/data/user_123.",
    },
    CommandSpec {
        usage: "requests <number> [node]",
        label: "Send requests",
        help: "Keeps sending this many requests at a time, to one server or to all; 0 stops.",
    },
    CommandSpec {
        usage: "launch <node> <load-factor> <workers>",
        label: "Start with options",
        help: "Restarts a server with a load factor (0 to 40) and a number of workers (1 to 64).",
    },
    CommandSpec {
        usage: "add",
        label: "Add a server",
        help: "Starts another server and registers it with the load balancer.",
    },
    CommandSpec {
        usage: "route <node>",
        label: "Route the next request",
        help: "Makes the load balancer send its next request to this server, if it is in service.",
    },
    CommandSpec {
        usage: "reject <node>",
        label: "Reject every request",
        help: "Makes a server answer every put and get at once with a 503, until it crashes. It \
               still passes health checks.",
    },
    CommandSpec {
        usage: SIZE_USAGE,
        label: "Resize a server",
        help: "Makes a server work this many times as fast as a standard one, from 0.1 to 8, and \
               scales its weight at the load balancer to match. The size survives a restart.",
    },
    CommandSpec {
        usage: live::RATE_USAGE,
        label: "Set the request rate",
        help: "Makes the client send this many requests per second from now on; 0 stops. It needs \
               random or even arrivals.",
    },
];

/// Reads a command; none if it is not one of the service's own.
pub fn read(
    settings: &Settings,
    words: &Words,
    names: Names,
) -> Result<Option<OwnCommand<Service>>, CommandError> {
    let server = |usage| {
        let [name] = words.arguments(usage)?;
        server(settings, names, name).map(Some)
    };
    let (to, rpc) = match words.verb() {
        "health" => (server("health <node>")?, Rpc::Health),
        "stats" => (server("stats <node>")?, Rpc::Stats),
        "get" => {
            let [key] = words.arguments("get <key>")?.map(short);
            (None, Rpc::Get { key: key? })
        }
        "put" => {
            let [key, value] = words.arguments("put <key> <value>")?.map(short);
            let (key, value) = (key?, value?);
            (None, Rpc::Put { key, value })
        }
        "curl" => console::read_curl(settings, words, names)?,
        "requests" => return repeat(settings, words, names).map(Some),
        "poll" => return poll(settings, words, names).map(Some),
        "launch" => return launch(settings, words, names).map(Some),
        "route" => return route(settings, words, names).map(Some),
        "reject" => return reject(settings, words, names).map(Some),
        "size" => return resize(settings, words, names).map(Some),
        "rate" => return rate(words).map(Some),
        "add" => {
            words.arguments::<0>("add")?;
            return Ok(Some(OwnCommand::new("add", add)));
        }
        _ => return Ok(None),
    };
    let text = normal_form(settings, to, &rpc);
    // Check that the normal form can be parsed again, since escaping can make it too long.
    Words::new(&text)?;
    Ok(Some(OwnCommand::new(text, move |run| {
        if let Some(node) = to {
            require_added(run, node)?;
        }
        let rpc = rpc.clone();
        send_command(run, CLIENT, Command::Call { to, rpc })
    })))
}

/// Sends a node a command, and adds it to the latest events.
fn send_command(
    run: &mut Scene<Service>,
    node: NodeId,
    command: Command,
) -> Result<(), CommandError> {
    let sentence = events::command(run.config(), node, &command);
    run.ask(node, command)?;
    run.system.journal.tell(run.world.now(), sentence);
    run.retitle();
    Ok(())
}

/// Like [`send_command`], for a change of settings. It cannot fail, because a node that is down
/// reads the settings when it restarts.
fn notify(run: &mut Scene<Service>, node: NodeId, command: Command) {
    let sentence = events::command(run.config(), node, &command);
    run.world.command(node, command);
    run.system.journal.tell(run.world.now(), sentence);
    run.retitle();
}

fn server(settings: &Settings, names: Names, name: &str) -> Result<NodeId, CommandError> {
    match names.node(name)? {
        node if node >= settings.first_server() => Ok(node),
        _ => Err(CommandError(format!(
            "'{name}' is not a server; use a server's number"
        ))),
    }
}

/// Fails if the server does not exist yet. A command can name a server that is only added later on
/// the timeline.
fn require_added(run: &Scene<Service>, node: NodeId) -> Result<(), CommandError> {
    if node.0 >= run.node_count() {
        let name = run.name(node);
        return Err(CommandError(format!("there is no node {name} yet")));
    }
    Ok(())
}

fn number(text: &str, range: RangeInclusive<u32>) -> Result<u32, CommandError> {
    let number = text.parse().ok().filter(|number| range.contains(number));
    number.ok_or_else(|| {
        let text = excerpt(text);
        let min = range.start();
        let max = range.end();
        CommandError(format!(
            "'{text}' is not allowed; use a whole number from {min} to {max}"
        ))
    })
}

/// Parses the command that makes the client send requests repeatedly, as the workshop's client
/// does.
fn repeat(
    settings: &Settings,
    words: &Words,
    names: Names,
) -> Result<OwnCommand<Service>, CommandError> {
    let mut arguments = words.rest().split_whitespace();
    let at_once = arguments.next().ok_or_else(|| {
        CommandError("'requests' is not complete; use requests <number> [node]".into())
    })?;
    let at_once = number(at_once, 0..=1_000)?;
    let to = arguments.next().map(|name| server(settings, names, name));
    let to = to.transpose()?;
    let target = to.map_or_else(String::new, |node| format!(" {}", names.of(node)));
    let text = format!("requests {at_once}{target}");
    Ok(OwnCommand::new(text, move |run: &mut Scene<Service>| {
        send_command(run, CLIENT, Command::Repeat { at_once, to })
    }))
}

/// Parses `poll`, which checks one server's health repeatedly, as the workshop's client does when
/// run without options.
fn poll(
    settings: &Settings,
    words: &Words,
    names: Names,
) -> Result<OwnCommand<Service>, CommandError> {
    let [name] = words.arguments("poll <node>")?;
    let node = server(settings, names, name)?;
    let text = format!("poll {}", names.of(node));
    Ok(OwnCommand::new(text, move |run: &mut Scene<Service>| {
        require_added(run, node)?;
        send_command(run, CLIENT, Command::Poll { node })
    }))
}

/// Restarts a server with the options of the workshop's `node.py`.
fn launch(
    settings: &Settings,
    words: &Words,
    names: Names,
) -> Result<OwnCommand<Service>, CommandError> {
    let [name, load_factor, workers] = words.arguments("launch <node> <load-factor> <workers>")?;
    let node = server(settings, names, name)?;
    let load_factor = number(load_factor, 0..=40)?;
    let workers = number(workers, 1..=64)?;
    let text = format!("launch {} {load_factor} {workers}", names.of(node));
    Ok(OwnCommand::new(text, move |run: &mut Scene<Service>| {
        require_added(run, node)?;
        // The crash fails harmlessly if the server is already down.
        let _ = run.world.apply(&Fault::Crash { node });
        let empty_disk = false;
        let started = run.world.apply(&Fault::Restart { node, empty_disk });
        started.map_err(|error| CommandError(error.to_string()))?;
        send_command(
            run,
            node,
            Command::Launch {
                load_factor,
                workers,
            },
        )
    }))
}

/// Parses `route`, with which the user overrides the policy for one request.
fn route(
    settings: &Settings,
    words: &Words,
    names: Names,
) -> Result<OwnCommand<Service>, CommandError> {
    let [name] = words.arguments("route <node>")?;
    let node = server(settings, names, name)?;
    let text = format!("route {}", names.of(node));
    Ok(OwnCommand::new(text, move |run: &mut Scene<Service>| {
        if !run.config().is_balanced() {
            let reason = "there is no load balancer; choose a policy first";
            return Err(CommandError(reason.into()));
        }
        require_added(run, node)?;
        send_command(run, BALANCER, Command::Route { node })
    }))
}

/// Parses `reject`, which makes a server fail fast, as one that has lost its database does.
fn reject(
    settings: &Settings,
    words: &Words,
    names: Names,
) -> Result<OwnCommand<Service>, CommandError> {
    let [name] = words.arguments("reject <node>")?;
    let node = server(settings, names, name)?;
    let text = format!("reject {}", names.of(node));
    Ok(OwnCommand::new(text, move |run: &mut Scene<Service>| {
        require_added(run, node)?;
        send_command(run, node, Command::Reject)
    }))
}

fn resize(
    settings: &Settings,
    words: &Words,
    names: Names,
) -> Result<OwnCommand<Service>, CommandError> {
    let [name, size] = words.arguments(SIZE_USAGE)?;
    let node = server(settings, names, name)?;
    let size = commands::number(size, "size", SIZES.into_inner(), "")?;
    let text = format!("size {} {size}", names.of(node));
    Ok(OwnCommand::new(text, move |run: &mut Scene<Service>| {
        require_added(run, node)?;
        let mark = format!("{} resized", run.title(node));
        let sizes = &mut Rc::make_mut(run.reconfigure(&mark)).sizes;
        if size == 1.0 {
            sizes.remove(&node);
        } else {
            sizes.insert(node, size);
        }
        notify(run, node, Command::Resize { size });
        if run.config().is_balanced() {
            run.world.command(BALANCER, Command::Resize { size });
        }
        Ok(())
    }))
}

fn rate(words: &Words) -> Result<OwnCommand<Service>, CommandError> {
    let per_second = live::read_rate(words, RATE_MAX)?;
    let text = format!("rate {per_second}");
    Ok(OwnCommand::new(text, move |run: &mut Scene<Service>| {
        if matches!(run.config().arrivals, Pace::Closed | Pace::None) {
            let reason =
                "this client does not send at a fixed rate; choose random or even arrivals first";
            return Err(CommandError(reason.into()));
        }
        Rc::make_mut(run.reconfigure(live::RATE_MARK)).rate = per_second;
        notify(run, CLIENT, Command::Rate { per_second });
        Ok(())
    }))
}

/// The normal form of a manual request: the one spelling in which its command is stored.
fn normal_form(settings: &Settings, to: Option<NodeId>, rpc: &Rpc) -> String {
    let number = settings.number(to.unwrap_or(BALANCER));
    match rpc {
        Rpc::Health => format!("health {number}"),
        Rpc::Stats => format!("stats {number}"),
        Rpc::Get { key } if to.is_none() => format!("get {key}"),
        Rpc::Put { key, value } if to.is_none() => format!("put {key} {value}"),
        Rpc::Get { key } => console::get_command(number, key),
        Rpc::Put { key, value } => console::put_command(number, key, value),
    }
}

/// Validates a key or a value.
pub fn short(text: &str) -> Result<Label, CommandError> {
    let is_forbidden = |c: char| matches!(c, '"' | '\'' | '\\' | '/');
    if text.chars().count() > TEXT_CHARS_MAX || text.chars().any(is_forbidden) {
        return Err(CommandError(format!(
            "'{}' is not allowed; use at most {TEXT_CHARS_MAX} characters without quotes or \
             slashes",
            excerpt(text)
        )));
    }
    Ok(text.into())
}

/// Starts another server and registers it with the balancer.
fn add(run: &mut Scene<Service>) -> Result<(), CommandError> {
    if run.node_count() >= run.config().first_server().0 + SERVERS_MAX {
        return Err(CommandError(format!(
            "the limit of {SERVERS_MAX} servers has been reached"
        )));
    }
    let node = run.world.spawn();
    run.retitle();
    let sentence = format!("{} starts.", run.title(node));
    run.system.journal.tell(run.world.now(), sentence);
    if run.config().is_balanced() && run.status(BALANCER) != Some(Status::Down) {
        send_command(run, BALANCER, Command::Join { node })?;
    }
    Ok(())
}
