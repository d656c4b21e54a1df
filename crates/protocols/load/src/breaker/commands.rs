//! Commands for the flaky server and its clients.

use faultline_runtime::commands::{Words, number};
use faultline_runtime::traffic::live;
use faultline_runtime::{CommandError, CommandSpec, OwnCommand, ReadCommand, Scene};
use faultline_sim::{NodeId, Span};

use super::process::{CallPattern, Command, SERVER, ServerCommand};
use super::{Breaker, console, events, server};

const ERRORS_USAGE: &str = "errors <percent>";
/// The most requests per second of one client.
const RATE_MAX: f64 = 100.0;

pub const COMMANDS: &[CommandSpec] = &[
    CommandSpec {
        usage: "fail",
        label: "Fail the server",
        help: "The server fails from now on. Also: curl -X POST http://localhost:9001/fail.",
    },
    CommandSpec {
        usage: "recover",
        label: "Recover",
        help: "The server works again. Also: curl -X POST http://localhost:9001/recover.",
    },
    CommandSpec {
        usage: ERRORS_USAGE,
        label: "Set the error rate",
        help: "The server answers this percentage of requests with an error from now on.",
    },
    live::RATE,
    live::EVERY,
];

pub fn read(words: &Words) -> ReadCommand<Breaker> {
    Some(match words.verb() {
        // `fail` with a node's name is left to the common command, which crashes that node.
        "fail" if words.rest().is_empty() => Ok(user_command(ServerCommand::Fail)),
        "recover" => words
            .arguments::<0>("recover")
            .map(|_| user_command(ServerCommand::Recover)),
        "errors" => read_errors(words),
        "rate" | "every" => live::read_pace(words, "pause", RATE_MAX, set_interval)?,
        _ => console::read_command(words)?.map(user_command),
    })
}

fn read_errors(words: &Words) -> Result<OwnCommand<Breaker>, CommandError> {
    let [text] = words.arguments(ERRORS_USAGE)?;
    let percent = number(
        text.trim_end_matches('%'),
        "errors",
        (0.0, 100.0),
        " percent",
    )?;
    let text = format!("errors {percent}");
    Ok(OwnCommand::new(text, move |run: &mut Scene<Breaker>| {
        run.reconfigure(&format!("{percent}% errors"))
            .error_rate_percent = percent;
        run.retitle();
        let sentence = format!("The server's error rate is now {percent}%.");
        run.system.journal.tell(run.world.now(), sentence);
        Ok(())
    }))
}

fn set_interval(run: &mut Scene<Breaker>, interval: Span) -> Result<(), CommandError> {
    let settings = run.reconfigure(live::RATE_MARK);
    settings.pause = interval;
    let waits = settings.arrivals == CallPattern::InTurn;
    let sentence = live::clients_send(settings.clients, interval, waits);
    run.system.journal.tell(run.world.now(), sentence);
    for client in (1..run.node_count()).map(NodeId) {
        run.world.command(client, Command::Rate);
    }
    Ok(())
}

/// The user's command to make the server fail or recover.
fn user_command(ask: ServerCommand) -> OwnCommand<Breaker> {
    let text = match ask {
        ServerCommand::Fail => "fail",
        ServerCommand::Recover => "recover",
    };
    OwnCommand::new(text, move |run| fail_or_recover(run, ask, Origin::User))
}

pub fn scripted(ask: ServerCommand) -> OwnCommand<Breaker> {
    OwnCommand::new("outage", move |run| {
        fail_or_recover(run, ask, Origin::Script)
    })
}

/// The source of a command to fail or recover.
#[derive(Clone, Copy, PartialEq)]
enum Origin {
    User,
    Script,
}

fn fail_or_recover(
    run: &mut Scene<Breaker>,
    ask: ServerCommand,
    origin: Origin,
) -> Result<(), CommandError> {
    let by_user = origin == Origin::User;
    let command = match ask {
        ServerCommand::Fail => Command::Fail,
        ServerCommand::Recover => Command::Recover,
    };
    let refusal = match (ask, server(run).failing) {
        (ServerCommand::Fail, true) => "the server is already failing",
        (ServerCommand::Recover, false) => "the server is not failing",
        (ServerCommand::Recover, true) if run.system.failed_by_user && !by_user => return Ok(()),
        _ if run.world.command(SERVER, command) => {
            run.system.failed_by_user = by_user && matches!(ask, ServerCommand::Fail);
            let sentence = events::command(ask, run.config().failing);
            run.system.journal.tell(run.world.now(), sentence);
            return Ok(());
        }
        _ => "the server is down",
    };
    Err(CommandError(refusal.into()))
}
