//! The workshop's programs: a node with its options, a client, and the bars of the load balancing view.

use std::fmt::Write;

use faultline_runtime::text::excerpt;
use faultline_runtime::typed::{CommandLine, Prints, ReadTyped, Typed};
use faultline_runtime::{CommandError, Lab, Scene, System};
use faultline_sim::{NodeId, Time};

use super::client::To;
use super::commands::{HOST_PORTS, SERVERS_MAX};
use super::process::{Ended, port, url};
use super::settings::Pace;
use super::{Service, client, members, policy_name, rows};

/// The client's screen has so many answers.
const ANSWERS_MAX: usize = 16;
/// The load balancing view makes so many requests at a time where nobody else does.
const VIEWERS: u32 = 5;

pub fn read(run: &Scene<Service>, line: &CommandLine) -> ReadTyped {
    Some(match &*line.program {
        "node.py" => node(run, line),
        "client.py" => requests(run, line),
        "visualize_load_balance.py" => {
            let is_quiet = run.config().arrivals == Pace::None && client(run).told().is_none();
            let show = Typed::live(|lab| {
                let (run, mut out) = (lab.scene::<Service>(), String::new());
                rows(run.config(), members(run), &mut out);
                out
            });
            Ok(Typed {
                commands: is_quiet
                    .then(|| format!("requests {VIEWERS}"))
                    .into_iter()
                    .collect(),
                ..show
            })
        }
        "curl" | "health" | "stats" | "get" | "put" => {
            if line.program == "curl" && !is_here(run, line) {
                return None;
            }
            Ok(Typed::answer([line.text.clone()], |lab| {
                let run = lab.scene::<Service>();
                let ended = run
                    .system
                    .by_hand
                    .as_ref()
                    .filter(|_| !Service::is_awaited(run));
                ended.map_or_else(String::new, Ended::answer)
            }))
        }
        _ => return None,
    })
}

/// Whether one of the servers listens at the port.
fn is_here(run: &Scene<Service>, line: &CommandLine) -> bool {
    let port_of = |id: NodeId| port(run.config().number(id));
    let servers = run.ids().filter(|id| *id >= run.config().first_server());
    let ports = servers.flat_map(|id| [port_of(id), port_of(id) + HOST_PORTS]);
    let asked = line.request().map(|request| request.port);
    ports.map(Some).any(|port| port == asked)
}

/// `node.py --port 5001 --id 1 --load-factor 35 --workers 10`
fn node(run: &Scene<Service>, line: &CommandLine) -> Result<Typed, CommandError> {
    let settings = run.config();
    let by_port = line
        .number("--port", 65_535)?
        .map(|given| given.saturating_sub(port(0)));
    let number = line.number("--id", SERVERS_MAX)?.or(by_port).unwrap_or(1);
    let load_factor = line
        .number("--load-factor", 40)?
        .unwrap_or(settings.load_factor);
    let workers = line.number("--workers", 64)?.unwrap_or(settings.workers);
    let place = settings.first_server().0..settings.first_server().0 + SERVERS_MAX;
    let node = place
        .map(NodeId)
        .find(|node| settings.number(*node) == number);
    let node = node.ok_or_else(|| {
        CommandError(format!(
            "there is no node {number}; use --id with 1 to {SERVERS_MAX}"
        ))
    })?;
    // Nodes that there are not yet join first.
    let new = (run.node_count()..=node.0).map(|_| "add".to_owned());
    Ok(Typed {
        commands: new
            .chain([format!("launch {number} {load_factor} {workers}")])
            .collect(),
        ..Typed::text(format!("Node {number} runs on port {}.", port(number)))
    })
}

/// `client.py --concurrent 5 --target http://localhost:5002`
fn requests(run: &Scene<Service>, line: &CommandLine) -> Result<Typed, CommandError> {
    let settings = run.config();
    let at_once = line.number("--concurrent", 1_000)?;
    let whom = match line.option("--target") {
        Some(target) => {
            let mut servers = run.ids().filter(|id| *id >= settings.first_server());
            let is_it = |id: &NodeId| target.trim_end_matches('/') == url(settings.number(*id));
            let server = servers.find(is_it).ok_or_else(|| {
                let (target, first) = (
                    excerpt(target),
                    url(settings.number(settings.first_server())),
                );
                CommandError(format!(
                    "nobody listens at '{target}'; use --target {first}"
                ))
            })?;
            format!(" {}", run.name(server))
        }
        // Without any options it asks the first node, over and over.
        None if at_once.is_none() => format!(" {}", run.name(settings.first_server())),
        None => String::new(),
    };
    let since = run.now();
    Ok(Typed {
        set: Vec::new(),
        commands: vec![format!("requests {}{whom}", at_once.unwrap_or(1))],
        prints: Prints::Live(
            std::rc::Rc::new(move |lab| screen(lab, since)),
            Some("requests 0".into()),
        ),
    })
}

/// What the guide's client prints.
fn screen(lab: &Lab, since: Time) -> String {
    let run = lab.scene::<Service>();
    let (settings, Some((threads, to))) = (run.config(), client(run).told()) else {
        return String::new();
    };
    let mut out = format!("🚀 Starting Client with {threads} threads.\n");
    let servers = run.node_count() - settings.first_server().0;
    let _ = match to {
        To::Server(server) => writeln!(out, "🎯 Targeting: {}", url(settings.number(server))),
        To::First => writeln!(
            out,
            "🔄 {} across {servers} nodes.",
            policy_name(settings.policy)
        ),
        To::Each => writeln!(out, "🔄 Round-Robin across {servers} nodes."),
    };
    // What was asked before belongs to another program.
    let is_own = |ended: &Ended, at: Time| !ended.by_hand && ended.latency <= at.since(since);
    let answers = run
        .log()
        .filter(|(at, _, ended)| *at >= since && is_own(ended, *at));
    let answers: Vec<_> = answers.collect();
    for (.., ended) in &answers[answers.len().saturating_sub(ANSWERS_MAX)..] {
        let _ = writeln!(out, "{}", ended.line());
    }
    out
}
