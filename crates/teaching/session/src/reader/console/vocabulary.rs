//! The words that the terminal knows, for completion and for `help`.

use faultline_systems::{COMMON_COMMANDS, CommandSpec};

use super::panes::lab;
use crate::Session;

/// The terminal's own commands.
pub const OWN: &[&str] = &[
    "help", "status", "ping", "netstat", "open", "clear", "sleep", "exit",
];

/// The words for tab completion.
#[derive(Clone, Debug, Default)]
pub struct Completion {
    /// The command names, which may begin a line.
    commands: Vec<String>,
    /// The node names, which may follow.
    names: Vec<String>,
}

impl Completion {
    /// The commands and node names of a run.
    pub fn of(session: &Session) -> Self {
        let commands = session.system().commands.iter().chain(COMMON_COMMANDS);
        let commands = commands.map(verb).chain(OWN.iter().copied());
        let mut commands: Vec<_> = commands.map(str::to_owned).collect();
        commands.sort_unstable();
        commands.dedup();
        let names = lab(session).node_names();
        Self {
            commands,
            names: names.iter().map(ToString::to_string).collect(),
        }
    }

    /// The offset of a text's last word, and its possible completions.
    pub fn words(&self, text: &str) -> (usize, Vec<String>) {
        let begin = text.rfind(' ').map_or(0, |at| at + 1);
        let last = &text[begin..];
        let words = match begin {
            0 => &self.commands,
            _ => &self.names,
        };
        let fits = |word: &&String| word.starts_with(last) && *word != last;
        (begin, words.iter().filter(fits).cloned().collect())
    }
}

pub fn verb(spec: &CommandSpec) -> &'static str {
    spec.usage.split(' ').next().unwrap_or_default()
}

/// The output of `help`.
pub fn help(session: &Session) -> String {
    let line = |spec: &CommandSpec| format!("{:<34} {}", spec.usage, spec.help);
    let system_commands = session.system().commands.iter();
    let common = COMMON_COMMANDS.iter();
    let mut lines: Vec<String> = system_commands.map(line).collect();
    lines.push("\nOn every system:".into());
    lines.extend(common.map(line));
    for (usage, description) in [
        ("status", "Lists the nodes and shows which are running."),
        (
            "ping <node>",
            "Shows whether a node is up, and who can reach it.",
        ),
        ("netstat", "Lists the ports that nodes listen on."),
        (
            "sleep <seconds>",
            "Advances virtual time by this many seconds.",
        ),
        ("open <number>", "Opens another lesson."),
    ] {
        lines.push(format!("{usage:<34} {description}"));
    }
    let scripts = session.system().guide.scripts.iter();
    let mut scripts = scripts
        .filter(|script| script.program.ends_with(".py"))
        .peekable();
    if scripts.peek().is_some() {
        lines.push("\nScripts from the guide:".into());
        lines.extend(scripts.map(|script| [&[script.program], script.options].concat().join(" ")));
    }
    lines.join("\n")
}
