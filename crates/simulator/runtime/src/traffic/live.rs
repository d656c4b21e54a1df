//! Shared parts of the commands that change the traffic in mid-run.

use faultline_sim::Span;
use faultline_view::chart;

use crate::commands::{Words, number};
use crate::text::excerpt;
use crate::{CommandError, CommandSpec, OwnCommand, ParamSpec, ReadCommand, Scene, System, Values};

/// The usage of every command that sets a rate.
pub const RATE_USAGE: &str = "rate <per-second>";
/// The mark that a new rate leaves on charts.
pub const RATE_MARK: &str = "Rate changed";
/// The interval of a client whose rate is zero.
pub const NEVER: Span = Span::MAX;
/// The lowest rate apart from zero, in requests per second.
const RATE_MIN: f64 = 0.01;

/// Sets the rate of a system whose clients share one interval.
pub const RATE: CommandSpec = CommandSpec {
    usage: RATE_USAGE,
    label: "Set the request rate",
    help: "Each client makes this many requests per second from now on, or fewer if it waits for \
           each response; 0 stops.",
};
/// Sets that interval itself.
pub const EVERY: CommandSpec = CommandSpec {
    usage: "every <time>",
    label: "Set the request interval",
    help: "Sets the time between each client's requests from now on.",
};

/// Parses a [`RATE`] or [`EVERY`] command. Either one calls `apply` with the new interval between
/// requests, or with [`NEVER`] to stop them. `name` is the parameter whose range limits the
/// argument of `every`.
pub fn read_pace<S: System>(
    words: &Words,
    name: &str,
    rate_max: f64,
    apply: fn(&mut Scene<S>, Span) -> Result<(), CommandError>,
) -> ReadCommand<S> {
    let read = match words.verb() {
        "rate" => read_rate(words, rate_max).map(|rate| (format!("rate {rate}"), interval(rate))),
        "every" => read_interval(words, S::info().params, name).map(|gap| {
            (
                format!("every {gap}"),
                if gap == Span::ZERO { NEVER } else { gap },
            )
        }),
        _ => return None,
    };
    Some(read.map(|(text, gap)| OwnCommand::new(text, move |run| apply(run, gap))))
}

/// Reads the argument of `rate`.
pub fn read_rate(words: &Words, max: f64) -> Result<f64, CommandError> {
    let [text] = words.arguments(RATE_USAGE)?;
    match number(text, "rate", (0.0, max), "") {
        Ok(rate) if rate == 0.0 || rate >= RATE_MIN => Ok(rate),
        _ => Err(CommandError(format!(
            "rate '{}' is not allowed; use {RATE_MIN} to {max} requests per second, or 0 to stop",
            excerpt(text)
        ))),
    }
}

/// Reads a command's only argument as a value of the parameter `name`.
pub fn read_interval(
    words: &Words,
    params: &'static [ParamSpec],
    name: &str,
) -> Result<Span, CommandError> {
    Ok(read_param(words, "time", params, name)?.span(name))
}

/// Like `read_interval`, for a parameter of any type. `noun` names the argument in an error.
pub fn read_param(
    words: &Words,
    noun: &str,
    params: &'static [ParamSpec],
    name: &str,
) -> Result<Values, CommandError> {
    let [text] = words.arguments(&format!("{} <{noun}>", words.verb()))?;
    Values::parse(params, &[(name, text)]).map_err(|error| CommandError(error.to_string()))
}

/// The time between requests at a rate.
pub fn interval(rate: f64) -> Span {
    if rate == 0.0 {
        NEVER
    } else {
        Span::from_secs(1).scaled(1.0 / rate)
    }
}

/// A clause that describes a client's new interval, such as "now sends 5 requests a second".
pub fn sends(interval: Span) -> String {
    let seconds = interval.as_secs_f64();
    if interval == NEVER {
        "stops sending requests".into()
    } else if seconds < 1.0 {
        format!(
            "now sends {} requests a second",
            chart::number(1.0 / seconds)
        )
    } else {
        format!("now sends a request every {} s", chart::number(seconds))
    }
}

/// A whole sentence that describes the new interval of all clients. If they wait for each response
/// (`waits`), it gives the rate as an upper bound.
pub fn clients_send(clients: u32, interval: Span, waits: bool) -> String {
    let who = if clients == 1 { "The" } else { "Each" };
    let bound = if waits && interval != NEVER {
        " at most"
    } else {
        ""
    };
    format!("{who} client {}{bound}.", sends(interval))
}
