//! A protocol's own commands: `propose P1 red` calls `propose("red")` on the node P1.

use faultline_runtime::code::Datum;
use faultline_runtime::commands::{Names, Words};
use faultline_runtime::protocol::{Argument, ArgumentKind, Command, Protocol};
use faultline_runtime::text::excerpt;
use faultline_runtime::{CommandError, OwnCommand, ReadCommand, Scene, number};

use super::process::Setup;
use super::{Hosted, live, plain, text};
use crate::own_nodes::message::Body;
use crate::role_faults;

pub fn verb(protocol: &Protocol, command: &Command) -> String {
    live::param(protocol, command).map_or_else(|| command.verb(), live::verb)
}

pub fn usage(protocol: &Protocol, command: &Command) -> String {
    let mut usage = verb(protocol, command);
    if live::param(protocol, command).is_none() {
        usage += " <node>";
    }
    for argument in &command.arguments {
        let [open, close] = if argument.is_optional {
            [" [<", ">]"]
        } else {
            [" <", ">"]
        };
        usage.extend([open, &argument.name, close]);
    }
    usage
}

pub fn read(setup: &Setup, words: &Words, names: Names) -> ReadCommand<Hosted> {
    let mut commands = setup.protocol.commands.iter();
    let matches_verb = |verb: String| verb.eq_ignore_ascii_case(words.verb());
    commands.find_map(|command| {
        if matches_verb(command.verb()) {
            return Some(call(setup, command, words, names));
        }
        let param = live::param(setup.protocol, command)?;
        matches_verb(live::verb(param)).then(|| live::read(setup, command, param, words))
    })
}

/// Parses a fault whose target is named indirectly: `crash Lock.holder` crashes the node whose name
/// is in the attribute or disk entry `holder` of the node Lock.
pub fn role_fault(words: &Words, names: Names) -> ReadCommand<Hosted> {
    let (owner, entry) = role_faults::role(words).split_once('.')?;
    // The entry must begin with a letter, because a name such as `A.2` refers to a message.
    let entry = entry
        .starts_with(char::is_alphabetic)
        .then(|| text(entry))?;
    let owner = names.node(owner).ok()?;
    role_faults::read(words, names, move |run: &Scene<Hosted>| {
        let entries = run.node(owner).handlers.state.iter();
        let found = entries
            .chain(run.disk(owner).iter())
            .find(|(key, _)| *key == entry);
        let node = found.and_then(|(_, value)| run.config().find(&plain(value)));
        node.map(|node| vec![node]).ok_or_else(|| {
            let owner = run.name(owner);
            let entry = plain(&entry);
            CommandError(format!("{owner} has no {} right now", excerpt(&entry)))
        })
    })
}

fn call(
    setup: &Setup,
    command: &Command,
    words: &Words,
    names: Names,
) -> Result<OwnCommand<Hosted>, CommandError> {
    let tokens: Vec<_> = words.rest().split_whitespace().collect();
    let required = command
        .arguments
        .iter()
        .filter(|argument| !argument.is_optional);
    if !(required.count() + 1..=command.arguments.len() + 1).contains(&tokens.len()) {
        return Err(CommandError(format!(
            "use {}",
            usage(setup.protocol, command)
        )));
    }
    let verb = command.verb();
    let node = names.node(tokens[0])?;
    if setup.classes[node.index()] != command.class {
        let allowed = setup.members(command.class).join(", ");
        let name = names.of(node);
        return Err(CommandError(format!(
            "{name} does not take the command {verb}; use {allowed}"
        )));
    }
    let mut line = format!("{verb} {}", names.of(node));
    let mut fields = Vec::new();
    for (argument, word) in command.arguments.iter().zip(&tokens[1..]) {
        let value = value(argument, word)?;
        line.extend([" ", &plain(&value)]);
        fields.push((text(&argument.name), value));
    }
    let body = Body::new(&command.method, [("arguments", Datum::Dict(fields))]);
    Ok(OwnCommand::new(line, move |run| {
        run.ask(node, body.clone())
    }))
}

fn value(argument: &Argument, word: &str) -> Result<Datum, CommandError> {
    let (value, expected) = match argument.kind {
        ArgumentKind::Text => return Ok(text(word)),
        ArgumentKind::Int => (word.parse().ok().map(Datum::Int), "a whole number"),
        ArgumentKind::Float => (number::read(word).map(Datum::Float), "a number"),
    };
    let name = &argument.name;
    let word = excerpt(word);
    value.ok_or_else(|| CommandError(format!("{name} must be {expected}, not '{word}'")))
}
