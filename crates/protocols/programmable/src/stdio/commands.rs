//! The commands `isolate` and `ring`, which partition the network in two of the ways that Jepsen
//! does.

use faultline_runtime::commands::{Names, Words};
use faultline_runtime::{CommandError, CommandSpec, OwnCommand, Scene};
use faultline_sim::{Fault, NodeId};

use super::system::Stdio;
use crate::host::faults::cuts;
use crate::host::settings::Settings;

pub const ISOLATE: CommandSpec = CommandSpec {
    usage: "isolate <node>",
    label: "Isolate a node",
    help: "Cuts a node off from the other nodes until heal. Clients and services can still reach it.",
};

pub const RING: CommandSpec = CommandSpec {
    usage: "ring [<nodes>]",
    label: "Partition into a ring",
    help: "Cuts links until each node reaches only the majority nearest to it in a ring, as in \
           ring n3,n1,n4. Nodes that are not named follow in order.",
};

type ParsedCommand = Result<OwnCommand<Stdio>, CommandError>;

pub fn isolate(words: &Words, settings: &Settings) -> ParsedCommand {
    let [name] = words.arguments(ISOLATE.usage)?;
    let node = Names(settings.server_names()).node(name)?;
    let text = format!("isolate {}", settings.name(node));
    let groups = vec![vec![node]];
    let fault = Fault::Partition { groups };
    Ok(OwnCommand::new(text, move |run| apply(run, &fault)))
}

pub fn ring(words: &Words, settings: &Settings) -> ParsedCommand {
    let mut order: Vec<NodeId> = Vec::new();
    for name in words
        .rest()
        .split([',', ' '])
        .filter(|name| !name.is_empty())
    {
        let node = Names(settings.server_names()).node(name)?;
        if order.contains(&node) {
            return Err(CommandError(format!("node {name} is in the ring twice")));
        }
        order.push(node);
    }
    let named: Vec<_> = order.iter().map(|node| settings.name(*node)).collect();
    let text = format!("ring {}", named.join(","));
    order.extend(
        settings
            .servers()
            .filter(|node| !named.contains(&settings.name(*node))),
    );
    let count = order.len();
    let reach = (order.len() / 2).div_ceil(2);
    Ok(OwnCommand::new(
        text.trim(),
        move |run: &mut Scene<Stdio>| {
            let now = run.now();
            run.system.rings.push(now);
            for index in 0..count {
                for other in index + reach + 1..count.min(index + count - reach) {
                    for fault in cuts(order[index], order[other]) {
                        apply(run, &fault)?;
                    }
                }
            }
            Ok(())
        },
    ))
}

fn apply(run: &mut Scene<Stdio>, fault: &Fault) -> Result<(), CommandError> {
    let applied = run.apply_user_fault(fault);
    applied.map_err(|error| CommandError(error.to_string()))
}
