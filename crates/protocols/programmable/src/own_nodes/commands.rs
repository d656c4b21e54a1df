//! The lab's own commands, with which a test's schedule can provoke one particular mistake.

use faultline_runtime::code::Datum;
use faultline_runtime::commands::{Names, Words};
use faultline_runtime::{CommandError, CommandSpec, OwnCommand, Scene, number};
use faultline_sim::{Fault, LinkChange, NodeId};

use super::OwnNodes;
use crate::host::message::{Body, plain};
use crate::host::settings::Settings;
use crate::host::workload::{Workload, register};

pub const TELL: CommandSpec = CommandSpec {
    usage: "tell <node> <type> [<field>=<value>]",
    label: "Send a message",
    help: "Sends a node a message of the given type, for example tell n1 start.",
};

pub const ASK: CommandSpec = CommandSpec {
    usage: "ask <client> <server> <request>",
    label: "Send a request",
    help: "Makes a lin-kv client abandon its request and send another, as in ask c1 n2 write x 7 \
           or ask c1 n2 read y.",
};

pub const PEER_DUPLICATION: CommandSpec = CommandSpec {
    usage: "peer-duplication <percent>",
    label: "Duplicate between nodes",
    help: "Like duplication, but spares the messages to and from clients.",
};

type ParsedCommand = Result<OwnCommand<OwnNodes>, CommandError>;

fn usage_error(spec: &CommandSpec) -> CommandError {
    CommandError(format!("use {}. {}", spec.usage, spec.help))
}

/// `tell n1 add delta=3`: the user gives a node a message.
pub fn tell(words: &Words, names: Names) -> ParsedCommand {
    let usage = || CommandError("use tell <node> <type>, with fields such as value=3".into());
    let mut parts = words.rest().split_whitespace();
    let node = names.node(parts.next().ok_or_else(usage)?)?;
    let kind = parts.next().ok_or_else(usage)?;
    let mut body = Body::new(kind, []);
    for part in parts {
        let (name, value) = part.split_once('=').ok_or_else(usage)?;
        let value = match value.parse() {
            Ok(number) => Datum::Int(number),
            Err(_) => Datum::Text(value.into()),
        };
        body = body.with(name, value);
    }
    let fields = body
        .fields()
        .map(|(name, value)| format!(" {name}={}", plain(value)));
    let text = format!(
        "tell {} {kind}{}",
        names.of(node),
        fields.collect::<String>()
    );
    Ok(OwnCommand::new(text, move |run| {
        run.ask(node, body.clone())
    }))
}

pub fn ask(words: &Words, names: Names) -> ParsedCommand {
    let parts: Vec<_> = words.rest().split_whitespace().collect();
    let (client, server, key, value) = match parts[..] {
        [client, server, "read", key] => (client, server, key, None),
        [client, server, "write", key, value] => (client, server, key, Some(value)),
        _ => return Err(usage_error(&ASK)),
    };
    let client = names.node(client)?;
    let server = names.node(server)?;
    let key = match key {
        "x" => 0,
        "y" => 1,
        _ => return Err(usage_error(&ASK)),
    };
    let request = match value {
        None => register::read(key),
        Some(value) => register::write(key, value.parse().map_err(|_| usage_error(&ASK))?),
    };
    let command = request.with("server", Datum::Int(server.0.into()));
    let text = format!("ask {}", parts.join(" "));
    Ok(OwnCommand::new(text, move |run: &mut Scene<OwnNodes>| {
        let settings = run.config();
        let nodes = settings.nodes;
        if settings.workload != Workload::LinKv || !settings.is_client(client) || server.0 >= nodes
        {
            let reason = "ask needs the lin-kv workload, and a client's name before a node's";
            return Err(CommandError(reason.into()));
        }
        run.ask(client, command.clone())
    }))
}

/// Decodes the command that [`ask`] gave a client into the server to call and the request to send.
pub fn ordered(command: &Body, settings: &Settings) -> Option<(NodeId, Body)> {
    let server = command.number("server")?;
    let key = command.number("key")?;
    let request = match command.number("value") {
        Some(value) => register::write(key, value),
        None => register::read(key),
    };
    (settings.workload == Workload::LinKv).then(|| (settings.server_of(server as u32), request))
}

pub fn peer_duplication(words: &Words) -> ParsedCommand {
    let percent = number::read(words.rest()).filter(|percent| (0.0..=100.0).contains(percent));
    let change = LinkChange {
        duplicate_percent: Some(percent.ok_or_else(|| usage_error(&PEER_DUPLICATION))?),
        ..LinkChange::default()
    };
    let text = format!("peer-duplication {}", words.rest());
    Ok(OwnCommand::new(text, move |run: &mut Scene<OwnNodes>| {
        for from in run.config().servers() {
            for to in run.config().servers().filter(|to| *to != from) {
                run.apply_outage(&Fault::Link { from, to, change })?;
            }
        }
        Ok(())
    }))
}
