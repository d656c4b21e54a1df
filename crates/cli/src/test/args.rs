//! The command line: Maelstrom's options, Jepsen's, and ours.

use std::ffi::OsString;
use std::path::PathBuf;
use std::str::FromStr;

use clap::{Args as _, value_parser};
use faultline_nodes::Nemesis;
use faultline_sim::Span;
use faultline_systems::text::listed;

use crate::failure::{one_line, say};
use crate::seeds::{SEEDS_MAX, Seeds};

/// The name of the subcommand.
pub const NAME: &str = "test";

/// Test a node written in any language, with Maelstrom's workloads and options.
///
/// A copy of the program runs for each node, and exchanges JSON messages on standard input and
/// output over a simulated network. An executable runs in real time, with your own rights. A WASI
/// module runs in a sandbox in virtual time, so its failures repeat exactly and can be shrunk.
/// Each test leaves a report, its history and the nodes' logs in store/latest.
///
/// The exit codes are Maelstrom's: 0 for valid, 1 for invalid, 2 for unknown, 254 for a bad
/// argument, and 255 if a node cannot be set up or crashes, or Faultline itself fails.
#[derive(clap::Args)]
#[command(after_help = EXAMPLES, args_override_self = true, allow_negative_numbers = true)]
pub struct Args {
    /// The program: an executable, a script with a #! line, or a WASI module.
    #[arg(long, value_name = "FILE")]
    pub bin: PathBuf,
    /// Arguments for the program; put -- before any that start with a hyphen.
    #[arg(value_name = "ARGUMENT")]
    pub args: Vec<String>,
    /// The workload: echo, unique-ids, broadcast, g-set, g-counter, pn-counter, kafka, lin-kv,
    /// txn-rw-register or txn-list-append.
    #[arg(short, long, value_name = "NAME", default_value = "lin-kv")]
    pub workload: String,
    /// How many nodes to run, named from n0; without it, they are n1 to n5.
    #[arg(long, value_name = "NUMBER")]
    pub node_count: Option<u32>,
    /// The nodes' names, counting up from n0 or n1, separated by commas.
    #[arg(long, value_name = "NAMES", value_delimiter = ',')]
    pub nodes: Vec<String>,
    /// One node's name; may be repeated.
    #[arg(short, long, value_name = "NAME")]
    pub node: Vec<String>,
    /// A file with a node's name on each line.
    #[arg(long, value_name = "FILE")]
    pub nodes_file: Option<PathBuf>,
    /// How long the clients keep sending requests.
    #[arg(long, value_name = "SECONDS", default_value = "60", value_parser = seconds)]
    pub time_limit: Span,
    /// Requests per second, from all clients together.
    #[arg(long, value_name = "NUMBER", default_value = "5")]
    pub rate: String,
    /// The number of clients; 2n means two for each node.
    #[arg(long, value_name = "NUMBER", default_value = "1n")]
    pub concurrency: Concurrency,
    /// The mean latency of messages between nodes.
    #[arg(long, value_name = "MILLIS", default_value = "0", value_parser = millis)]
    pub latency: Span,
    /// The distribution of that latency: constant, uniform or exponential.
    #[arg(long, value_name = "NAME", default_value = "constant")]
    pub latency_dist: String,
    /// Faults to inject, separated by commas: partition, crash, pause, loss, duplication.
    #[arg(long, value_name = "FAULTS", value_delimiter = ',', value_parser = nemesis)]
    pub nemesis: Vec<Nemesis>,
    /// The mean length of a fault, and of the gap before the next.
    #[arg(long, value_name = "SECONDS", default_value = "10", value_parser = seconds)]
    pub nemesis_interval: Span,
    /// The neighbours suggested to broadcast nodes: grid, line, total, tree or tree2 to tree4.
    #[arg(long, value_name = "NAME", default_value = "grid")]
    pub topology: String,
    /// The share of requests that must succeed: total, or a number from 0 to 1.
    #[arg(long, value_name = "SHARE", value_parser = availability)]
    pub availability: Option<f64>,
    /// The isolation levels to check, separated by commas: read-uncommitted, read-committed,
    /// read-atomic, snapshot-isolation, repeatable-read, serializable, strict-serializable.
    #[arg(long, value_name = "MODELS", default_value = "strict-serializable")]
    pub consistency_models: String,
    /// How many keys transactions and kafka use at a time.
    #[arg(long, value_name = "NUMBER", value_parser = value_parser!(u32).range(1..))]
    pub key_count: Option<u32>,
    /// The most operations in a transaction.
    #[arg(long, value_name = "NUMBER", default_value = "4")]
    pub max_txn_length: String,
    /// How often a key is written before a new one replaces it.
    #[arg(long, value_name = "NUMBER", default_value = "16")]
    pub max_writes_per_key: String,
    /// The seed of the requests, latencies and faults.
    #[arg(long, value_name = "NUMBER", default_value_t = 1)]
    pub seed: u64,
    /// Test a range of seeds, such as 1..20: in parallel for a WASI module, or else one by one
    /// until the first failure.
    #[arg(long, value_name = "FROM..TO", conflicts_with_all = ["seed", "test_count"])]
    pub seeds: Option<Seeds>,
    /// Test this many seeds, counting up from --seed.
    #[arg(long, value_name = "NUMBER", default_value_t = 1)]
    #[arg(value_parser = value_parser!(u64).range(1..=SEEDS_MAX))]
    pub test_count: u64,
    /// Report a WASI module's failure as it was found, without looking for a simpler one.
    #[arg(long)]
    pub no_shrink: bool,
    #[command(flatten)]
    pub logging: Logging,
    #[command(flatten)]
    pub destination: Destination,
    #[command(flatten)]
    _ignored: Ignored,
}

const EXAMPLES: &str = "\
Examples:
  faultline test -w echo --bin ./echo.py --node-count 1 --time-limit 10
  faultline test -w broadcast --bin ./node --time-limit 20 --rate 10 --nemesis partition
  faultline test -w broadcast --bin node.wasm --time-limit 20 --nemesis loss,pause --seeds 1..20
  faultline test -w g-counter --bin java -- -jar node.jar";

#[derive(Clone, Copy, Default, clap::Args)]
pub struct Logging {
    /// Print what the nodes write to standard error.
    #[arg(long = "log-stderr")]
    pub stderr: bool,
    /// Print each message when it is sent.
    #[arg(long = "log-net-send")]
    pub sent: bool,
    /// Print each message when it arrives.
    #[arg(long = "log-net-recv")]
    pub received: bool,
}

#[derive(Clone, clap::Args)]
#[group(requires = "bin")]
pub struct Destination {
    /// The folder for the test's results.
    #[arg(long, value_name = "FOLDER", default_value = "store")]
    pub store: PathBuf,
    /// The Faultline site that the test's report links to.
    #[arg(long, value_name = "URL", default_value = "http://127.0.0.1:8080/", value_parser = site)]
    pub site: String,
}

// Jepsen's options for real machines and its logger, accepted so that existing scripts work.
#[derive(clap::Args)]
struct Ignored {
    #[arg(long, hide = true, aliases = ["password", "ssh-private-key"])]
    username: Option<String>,
    #[arg(long, hide = true)]
    #[arg(aliases = ["strict-host-key-checking", "leave-db-running", "logging-json"])]
    no_ssh: bool,
}

/// A number of clients, in all or for each node.
#[derive(Clone, Copy)]
pub struct Concurrency {
    count: u32,
    is_per_node: bool,
}

impl Concurrency {
    pub const fn clients(self, nodes: u32) -> u32 {
        self.count
            .saturating_mul(if self.is_per_node { nodes } else { 1 })
    }
}

impl FromStr for Concurrency {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let per_node = text.strip_suffix('n');
        match per_node.unwrap_or(text).parse() {
            Ok(count @ 1..) => Ok(Self {
                count,
                is_per_node: per_node.is_some(),
            }),
            _ => Err("use a positive whole number, optionally followed by n, such as 10 or 2n"),
        }
    }
}

/// A duration whose unit may be left out.
fn span(text: &str, unit: &str) -> Option<Span> {
    let is_bare = text.ends_with(|c: char| c.is_ascii_digit());
    format!("{text}{}", if is_bare { unit } else { "" })
        .parse()
        .ok()
}

fn seconds(text: &str) -> Result<Span, &'static str> {
    let positive = span(text, "s").filter(|span| *span > Span::ZERO);
    positive.ok_or("use a positive number of seconds")
}

fn millis(text: &str) -> Result<Span, &'static str> {
    span(text, "ms").ok_or("use a number of milliseconds, 0 or more")
}

fn nemesis(name: &str) -> Result<Nemesis, String> {
    let names = Nemesis::ALL.iter().map(|kind| kind.name());
    Nemesis::named(name.trim()).ok_or_else(|| format!("use {}", listed(names, "or")))
}

fn availability(text: &str) -> Result<f64, &'static str> {
    match text.parse() {
        Ok(share @ 0.0..=1.0) => Ok(share),
        _ if text == "total" => Ok(1.0),
        _ => Err("use total, or a number from 0 to 1"),
    }
}

fn site(text: &str) -> Result<String, &'static str> {
    match text.split_once("://") {
        Some(("http" | "https", _)) => Ok(text.into()),
        _ => Err("use an address that starts with http:// or https://"),
    }
}

/// Corrects options that were pasted with a typographic dash. Some published Gossip Glomers
/// commands have one in `--nemesis`, and would otherwise pass without meeting a partition.
pub fn repair_dashes(arguments: &mut [OsString]) {
    const DASHES: [char; 3] = ['–', '—', '−'];
    let command = Args::augment_args(clap::Command::new(NAME));
    for argument in arguments
        .iter_mut()
        .take_while(|argument| **argument != "--")
    {
        let Some(given) = argument.to_str() else {
            continue;
        };
        let rest = given.trim_start_matches(|c| c == '-' || DASHES.contains(&c));
        let name = rest.split('=').next();
        if given.trim_start_matches('-') != rest
            && command
                .get_arguments()
                .any(|option| option.get_long() == name)
        {
            say(&one_line(&format!(
                "warning: {given} has a typographic dash instead of a hyphen; reading it as \
                 --{rest}, although Maelstrom would ignore it"
            )));
            *argument = format!("--{rest}").into();
        }
    }
}
