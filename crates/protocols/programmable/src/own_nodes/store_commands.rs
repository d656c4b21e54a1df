//! Commands with which a schedule can be aimed at one mistake in a replicated store.

use faultline_runtime::code::Datum;
use faultline_runtime::commands::{Names, Words};
use faultline_runtime::{CommandError, CommandSpec, OwnCommand, Scene, number};
use faultline_sim::{Fault, LinkChange, NodeId};

use super::message::Body;
use super::workload::{Ask, Workload};
use super::{OwnNodes, machines};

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

type Read = Result<OwnCommand<OwnNodes>, CommandError>;

fn misused(spec: &CommandSpec) -> CommandError {
    CommandError(format!("use {}. {}", spec.usage, spec.help))
}

pub fn ask(words: &Words, names: Names) -> Read {
    let parts: Vec<_> = words.rest().split_whitespace().collect();
    let (client, server, key, value) = match parts[..] {
        [client, server, "read", key] => (client, server, key, None),
        [client, server, "write", key, value] => (client, server, key, Some(value)),
        _ => return Err(misused(&ASK)),
    };
    let (client, server) = (names.node(client)?, names.node(server)?);
    let key = match key {
        "x" => 0,
        "y" => 1,
        _ => return Err(misused(&ASK)),
    };
    let ask = match value {
        None => Ask::Read(key),
        Some(value) => Ask::Write(key, value.parse().map_err(|_| misused(&ASK))?),
    };
    let order = ask.body().with("server", Datum::Int(server.0.into()));
    let text = format!("ask {}", parts.join(" "));
    Ok(OwnCommand::new(text, move |run: &mut Scene<OwnNodes>| {
        let settings = run.config();
        let nodes = settings.nodes;
        if settings.workload != Workload::LinKv || client.0 < nodes || server.0 >= nodes {
            let why = "ask needs the lin-kv workload, and a client's name before a node's";
            return Err(CommandError(why.into()));
        }
        run.ask(client, order.clone())
    }))
}

/// The server and the request that [`ask`] has passed to a client.
pub fn ordered(order: &Body) -> Option<(NodeId, Ask)> {
    let (server, key) = (order.number("server")?, order.number("key")?);
    let write = order.number("value").map(|value| Ask::Write(key, value));
    Some((NodeId(server as u32), write.unwrap_or(Ask::Read(key))))
}

pub fn peer_duplication(words: &Words) -> Read {
    let percent = number::read(words.rest()).filter(|percent| (0.0..=100.0).contains(percent));
    let change = LinkChange {
        duplicate_percent: Some(percent.ok_or_else(|| misused(&PEER_DUPLICATION))?),
        ..LinkChange::default()
    };
    let text = format!("peer-duplication {}", words.rest());
    Ok(OwnCommand::new(text, move |run: &mut Scene<OwnNodes>| {
        for from in machines(run) {
            for to in machines(run).filter(|to| *to != from) {
                run.apply_outage(&Fault::Link { from, to, change })?;
            }
        }
        Ok(())
    }))
}
