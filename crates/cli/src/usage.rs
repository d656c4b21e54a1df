//! Reports invalid arguments in one line that names what is allowed.
//!
//! clap's errors take several lines, and leave much of what is allowed to the usage text. One line
//! suits scripts and logs better.

use clap::Command;
use clap::error::{ContextKind, ErrorKind};

/// Formats clap's error as one line.
pub fn one_line(error: &clap::Error, command: &Command) -> String {
    // clap names the subcommand that failed only in its usage text: "Usage: faultline run ...".
    let usage = error.get(ContextKind::Usage).map(ToString::to_string);
    let mut words = usage.as_deref().unwrap_or_default().split_whitespace();
    let failed_command = words.find_map(|word| command.find_subcommand(word));
    let failed_command = failed_command.unwrap_or(command);

    let names = || {
        command
            .get_subcommands()
            .filter(|subcommand| !subcommand.is_hide_set())
            .map(|subcommand| subcommand.get_name().to_owned())
    };
    let allowed: Vec<String> = match error.kind() {
        // For this error, clap's message is the whole help text, so write a short one instead.
        ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand => {
            let names: Vec<_> = names().collect();
            return format!("missing command; allowed: {}; see --help", names.join(", "));
        }
        ErrorKind::InvalidSubcommand => names().collect(),
        ErrorKind::UnknownArgument => {
            let visible = failed_command
                .get_arguments()
                .filter(|argument| !argument.is_hide_set());
            let options = visible.filter_map(clap::Arg::get_long);
            options.map(|long| format!("--{long}")).collect()
        }
        ErrorKind::MissingRequiredArgument => {
            let arguments = failed_command.get_arguments();
            let missing = error.get(ContextKind::InvalidArg).map(ToString::to_string);
            let missing = missing.unwrap_or_default();
            // clap also raises this error when an option lacks another that it `requires`. The
            // always-required arguments may then all be present, so describe only those that the
            // error names.
            let is_missing = |argument: &&clap::Arg| {
                let names = argument.get_value_names().unwrap_or_default();
                names
                    .iter()
                    .any(|name| missing.contains(&format!("<{name}>")))
            };
            let required = arguments.filter(|argument| argument.is_required_set());
            required.filter(is_missing).map(describe_allowed).collect()
        }
        _ => Vec::new(),
    };
    let text = error.to_string();
    let message = text.split("\n\nUsage:").next().unwrap_or_default();
    let message = message.split("\n\nFor more").next().unwrap_or_default();
    let paragraphs = message.trim_start_matches("error: ").split("\n\n");
    let paragraphs = paragraphs.map(|text| text.split_whitespace().collect::<Vec<_>>().join(" "));
    let message = paragraphs.collect::<Vec<_>>().join("; ");
    match &allowed[..] {
        [] => message,
        allowed => format!("{message}; allowed: {}", allowed.join(", ")),
    }
}

/// An argument's possible values if it has a fixed set, or else its help.
fn describe_allowed(argument: &clap::Arg) -> String {
    let values = argument.get_possible_values();
    if values.is_empty() {
        return argument
            .get_help()
            .map(ToString::to_string)
            .unwrap_or_default();
    }
    let names: Vec<_> = values.iter().map(|value| value.get_name()).collect();
    names.join(", ")
}
