//! The built-ins for a program that drives a run: the client's read and write.

use faultline_runtime::Lab;
use faultline_runtime::code::{Builtin, Caller, Datum, Given, Refusal};
use faultline_sim::Span;

use super::Quorum;
use super::process::{CLIENT, Client, Node};

/// The replicas hold only one value, so a key and its value are stored together as `key=value`.
pub const BUILTINS: &[Builtin] = &[
    Builtin {
        usage: "write(key, value)",
        help: "Writes a string or an integer, and returns whether W replicas acknowledged it in \
               time. The store holds only one key, so this replaces any other.",
        call: write,
    },
    Builtin {
        usage: "read(key)",
        help: "Returns the newest value among the first R replies. Returns None if fewer replicas \
               replied in time, or if another key has been written since.",
        call: read,
    },
];

fn write(program: &mut dyn Caller, arguments: &[Datum]) -> Given {
    let key = key(&arguments[0])?;
    let value = match &arguments[1] {
        Datum::Text(text) => text.clone(),
        Datum::Int(number) => number.to_string(),
        other => {
            let description = other.describe();
            return Err(format!("write() takes a string or an integer, not {description}").into());
        }
    };
    let stored = run_operation(program, &format!("write {key}={value}"))?;
    Ok(Datum::Bool(stored.is_some()))
}

fn read(program: &mut dyn Caller, arguments: &[Datum]) -> Given {
    let key = key(&arguments[0])?;
    let stored = run_operation(program, "read")?;
    let value = stored
        .as_deref()
        .and_then(|stored| stored.strip_prefix(key)?.strip_prefix('='));
    Ok(match value.map(|value| (value, value.parse())) {
        None => Datum::None,
        Some((_, Ok(number))) => Datum::Int(number),
        Some((text, Err(_))) => Datum::Text(text.into()),
    })
}

fn key(given: &Datum) -> Result<&str, Refusal> {
    match given {
        Datum::Text(key) if !key.is_empty() && !key.contains('=') => Ok(key),
        other => Err(format!("a key must be a string without =, not {}", other.describe()).into()),
    }
}

/// Runs a command on the client, and returns the value read or written. Returns none if too few
/// replicas replied in time, or if the client is down.
fn run_operation(program: &mut dyn Caller, command: &str) -> Result<Option<String>, Refusal> {
    let mut last = 0;
    let mut timeout = Span::ZERO;
    program.wait(Span::ZERO, &mut |lab| {
        last = client(lab, command)
            .and_then(Client::latest)
            .map_or(0, |request| request.number);
        timeout = lab.values().span("timeout");
        Some(Datum::None)
    })?;
    program.command(command)?;
    let decided = program.wait(timeout, &mut |lab| {
        let request = client(lab, command)?
            .decided
            .as_ref()
            .filter(|request| request.number > last)?;
        let answer = request.answer.as_ref();
        Some(answer.map_or(Datum::None, |stored| Datum::Text(stored.value.to_string())))
    })?;
    Ok(match decided {
        Some(Datum::Text(value)) => Some(value),
        _ => None,
    })
}

/// The client that carries a command out.
fn client<'a>(lab: &'a Lab, command: &str) -> Option<&'a Client> {
    let world = &lab.scene::<Quorum>().world;
    let id = match command {
        "read" => world.config().reader(),
        _ => CLIENT,
    };
    match world.node(id) {
        Node::Client(client) => Some(client),
        _ => None,
    }
}
