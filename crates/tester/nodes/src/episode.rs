//! Faults paired with their repairs, and put into words.

use faultline_runtime::text::listed;
use faultline_sim::Time;

use crate::Nemesis;

/// A fault from its start to its repair.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Episode {
    /// Its kind; none for a command that no nemesis issues, such as dropping one message.
    pub kind: Option<Nemesis>,
    /// The command that starts it.
    pub command: String,
    /// The node that is stopped, or the first group of a partition. A ring has none.
    pub nodes: Vec<String>,
    /// A description, such as "n1 is cut off from n2 and n3".
    pub words: String,
    /// When it starts.
    pub from: Time,
    /// When it is repaired, if ever.
    pub until: Option<Time>,
    /// The command that repairs it.
    pub(crate) repair: String,
}

impl Episode {
    fn new(from: Time, command: &str) -> Self {
        let (verb, rest) = command.split_once(' ').unwrap_or((command, ""));
        let (first_group, second_group) = rest.split_once('|').unwrap_or((rest, ""));
        let mut nodes: Vec<String> = first_group.split(',').map(String::from).collect();
        let percent = rest.trim_end_matches('%');
        let (description, repair) = match verb {
            "partition" | "isolate" => {
                let is = if nodes.len() == 1 { "is" } else { "are" };
                let others = match second_group.matches(',').count() {
                    ..3 if !second_group.is_empty() => {
                        listed(second_group.split([',', '|']), "and")
                    }
                    _ => "the other nodes".into(),
                };
                let description = format!("{} {is} cut off from {others}", listed(&nodes, "and"));
                (description, "heal".into())
            }
            "ring" => (
                "Each node reaches a different majority".into(),
                "heal".into(),
            ),
            "cut" => (rest.replace('>', " cannot reach "), "heal".into()),
            "crash" => (format!("{rest} crashes"), format!("restart {rest}")),
            "pause" => (format!("{rest} is paused"), format!("resume {rest}")),
            "loss" => (format!("{percent}% of messages are lost"), "loss 0".into()),
            "duplication" => (
                format!("{percent}% of messages arrive twice"),
                "duplication 0".into(),
            ),
            _ => (command.into(), String::new()),
        };
        if !matches!(verb, "partition" | "isolate" | "crash" | "pause") {
            nodes.clear();
        }
        let kind = match repair.as_str() {
            "" => None,
            "heal" => Some(Nemesis::Partition),
            _ => Nemesis::named(verb),
        };
        Self {
            kind,
            command: command.into(),
            nodes,
            words: description,
            from,
            until: None,
            repair,
        }
    }

    /// Whether `command` supersedes this fault. The network has only one partition, one loss rate
    /// and one duplication rate at a time.
    fn is_replaced_by(&self, command: &str) -> bool {
        let setting = |command: &str| match command.split(' ').next()? {
            "partition" | "isolate" => Some(Nemesis::Partition),
            verb @ ("loss" | "duplication") => Nemesis::named(verb),
            _ => None,
        };
        self.until.is_none()
            && setting(command).is_some()
            && setting(command) == setting(&self.command)
    }

    fn is_repaired_by(&self, command: &str) -> bool {
        let command = command.trim_end_matches(" --empty").trim_end_matches('%');
        self.until.is_none() && self.repair == command
    }
}

pub fn pair(commands: &[(u64, String)]) -> Vec<Episode> {
    let mut episodes: Vec<Episode> = Vec::new();
    for (at, command) in commands {
        let at = Time::from_nanos(*at);
        let mut is_repair = command == "heal";
        for episode in episodes
            .iter_mut()
            .filter(|episode| episode.is_repaired_by(command))
        {
            episode.until = Some(at);
            if episode.kind == Some(Nemesis::Crash) {
                episode.words += ", then restarts";
            }
            is_repair = true;
        }
        if !is_repair {
            for replaced in episodes
                .iter_mut()
                .filter(|episode| episode.is_replaced_by(command))
            {
                replaced.until = Some(at);
            }
            episodes.push(Episode::new(at, command));
        }
    }
    episodes
}

/// The inverse of [`pair`].
pub fn commands(episodes: &[Episode]) -> Vec<(u64, String)> {
    let mut commands = Vec::new();
    for episode in episodes {
        commands.push((episode.from.as_nanos(), episode.command.clone()));
        commands.extend(
            episode
                .until
                .map(|at| (at.as_nanos(), episode.repair.clone())),
        );
    }
    commands.sort_by_key(|(at, _)| *at);
    commands.dedup();
    commands
}
