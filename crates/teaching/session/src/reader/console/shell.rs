//! Ordinary shell commands that guides use around their own scripts.

use faultline_systems::Lab;
use faultline_systems::text::excerpt;
use faultline_systems::typed::CommandLine;

use super::network;
use super::reader::is_python;

pub const NO_FILE_WRITTEN: &str = "No file was written: the simulation needs no configuration.";
const PYTHON_SKIPPED: &str = "Skipped this line of Python: whole programs run in the Code panel.";
const GO_SKIPPED: &str = "Skipped go: this terminal runs no real programs. To test a node written in Go, \
                  build it, and run this in a real shell:\nfaultline test -w lin-kv --bin ./node";

/// The output of a shell command; none if the line is not one.
pub fn answer(lab: &Lab, line: &CommandLine) -> Option<String> {
    if is_python(line) {
        return Some(PYTHON_SKIPPED.into());
    }
    let arguments: Vec<&str> = line.arguments.iter().map(String::as_str).collect();
    let (program, arguments) = match (&*line.program, &arguments[..]) {
        ("sudo", [program, rest @ ..]) => (*program, rest),
        plain => plain,
    };
    let skipped = |why: &str| Some(format!("Skipped {}: {why}.", excerpt(program)));
    let (text, unused) = match (program, arguments) {
        ("status" | "ps", _) => (network::status(lab), arguments.to_vec()),
        ("docker" | "docker-compose", ["ps", rest @ ..]) => (network::status(lab), rest.to_vec()),
        ("netstat" | "ss", _) => {
            // The simulated listing always shows listening ports numerically, so do not report
            // these options as ignored.
            let is_implied = |option: &str| option.chars().all(|letter| "-tulnpa".contains(letter));
            let unused = arguments
                .iter()
                .copied()
                .filter(|option| !is_implied(option));
            (network::netstat(lab), unused.collect())
        }
        ("ifconfig" | "ipconfig", _) => (network::addresses(lab), arguments.to_vec()),
        ("ping", _) => {
            let takes_value = |option| ["-c", "-i", "-n", "-s", "-t", "-w", "-W"].contains(&option);
            let is_host = |&at: &usize| {
                !arguments[at].starts_with('-') && (at == 0 || !takes_value(arguments[at - 1]))
            };
            let Some(at) = (0..arguments.len()).find(is_host) else {
                return Some("ping needs a node's name or address".into());
            };
            let mut unused = arguments.to_vec();
            (network::ping(lab, unused.remove(at)), unused)
        }
        ("curl", _) => return Some(network::curl(lab, line)),
        ("^C", _) => return skipped("no script is in the foreground; use crash to stop a node"),
        ("go", _) => return Some(GO_SKIPPED.into()),
        ("echo", _) => return Some(arguments.join(" ")),
        ("docker" | "docker-compose", _) => {
            return skipped("there are no containers; use crash and restart to control the nodes");
        }
        ("ufw" | "iptables", _) => {
            return skipped("there is no firewall; use partition, cut and heal");
        }
        ("apt" | "apt-get" | "brew" | "git" | "pip" | "pip3" | "python" | "python3", _) => {
            return skipped("the simulation needs nothing installed");
        }
        ("bash" | "export" | "source" | "ssh" | "sudo", _) => {
            return skipped("this one terminal already controls every node");
        }
        (
            "cat" | "cd" | "chmod" | "cp" | "grep" | "ls" | "mkdir" | "pwd" | "scp" | "unzip"
            | "zip",
            _,
        ) => {
            return skipped("there is no file system; scripts run from anywhere");
        }
        _ => return None,
    };
    Some(
        format!("{}\n{text}", ignored(&unused))
            .trim_start()
            .to_owned(),
    )
}

/// The line that reports arguments without effect; empty if there are none.
pub fn ignored(arguments: &[&str]) -> String {
    if arguments.is_empty() {
        return String::new();
    }
    let arguments: Vec<String> = arguments.iter().copied().map(excerpt).collect();
    format!("Ignored {}: not simulated.", arguments.join(" "))
}
