//! Prints a long Jepsen history of transactions, with which to time `faultline history`.
//!
//! `cargo run -p faultline-history --example generate -- clients=50 anomaly=g2 > history.edn`

mod workload;

use std::io::{self, BufWriter, Write};
use std::process::ExitCode;

use faultline_consistency::isolation::{Action, Operation, Outcome};
use workload::{Planted, Workload};

const SETTINGS: &str = "\
The settings, with their defaults:
  transactions=100000
  clients=5
  model=list-append    or rw-register
  keys=10              in use at a time; at least 2
  writes-per-key=32    before a new key takes its place
  reads=0.5            the share of operations that are reads
  faults=0             the share of transactions that fail or end indeterminate
  anomaly=none         or stale-read, g-single, g2
  at=0.5               the share of the history that precedes the anomaly
  seed=1
  format=edn           or json";

fn main() -> io::Result<ExitCode> {
    let mut workload = Workload::default();
    let mut is_json = false;
    for setting in std::env::args().skip(1) {
        if apply_setting(&setting, &mut workload, &mut is_json).is_none() {
            eprintln!("{setting} is not a valid setting.\n{SETTINGS}");
            return Ok(ExitCode::from(2));
        }
    }
    print(&workload, is_json)?;
    Ok(ExitCode::SUCCESS)
}

fn apply_setting(setting: &str, workload: &mut Workload, is_json: &mut bool) -> Option<()> {
    let (name, value) = setting.split_once('=')?;
    let at_least = |min: usize| value.parse().ok().filter(|count| *count >= min);
    let share = || {
        value
            .parse()
            .ok()
            .filter(|share| (0.0..=1.0).contains(share))
    };
    match (name, value) {
        ("transactions", _) => workload.transactions = at_least(1)?,
        ("clients", _) => workload.clients = at_least(1)?,
        ("model", "list-append") => workload.has_registers = false,
        ("model", "rw-register") => workload.has_registers = true,
        ("keys", _) => workload.keys = at_least(2)?,
        ("writes-per-key", _) => workload.writes_per_key = at_least(1)?,
        ("reads", _) => workload.reads = share()?,
        ("faults", _) => workload.faults = share()?,
        ("anomaly", "none") => workload.anomaly = None,
        ("anomaly", "stale-read") => workload.anomaly = Some(Planted::StaleRead),
        ("anomaly", "g-single") => workload.anomaly = Some(Planted::ReadSkew),
        ("anomaly", "g2") => workload.anomaly = Some(Planted::WriteSkew),
        ("at", _) => workload.at = share()?,
        ("seed", _) => workload.seed = value.parse().ok()?,
        ("format", "edn" | "json") => *is_json = value == "json",
        _ => return None,
    }
    Some(())
}

fn print(workload: &Workload, is_json: bool) -> io::Result<()> {
    let history = workload.history();
    let mut events = Vec::new();
    for (client, transaction) in &history {
        let completion = match transaction.outcome {
            Outcome::Committed => "ok",
            Outcome::Aborted => "fail",
            Outcome::Unknown => "info",
        };
        events.push((transaction.start, "invoke", client, transaction));
        events.extend(
            transaction
                .end
                .map(|end| (end, completion, client, transaction)),
        );
    }
    events.sort_by_key(|(time, ..)| *time);
    let (nil, separator) = if is_json { ("null", ",") } else { ("nil", " ") };
    let mut out = BufWriter::new(io::stdout().lock());
    for (_, kind, client, transaction) in events {
        let step = |Operation { key, action }: &Operation| {
            let (function, value) = match action {
                Action::Write(value) => ("w", value.clone()),
                Action::Append(value) => ("append", value.clone()),
                Action::Read(Some(found)) if kind == "ok" && !found.is_empty() => {
                    if workload.has_registers {
                        ("r", found.concat())
                    } else {
                        ("r", format!("[{}]", found.join(separator)))
                    }
                }
                Action::Read(_) => ("r", nil.to_owned()),
            };
            if is_json {
                format!(r#"["{function}",{key},{value}]"#)
            } else {
                format!("[:{function} {key} {value}]")
            }
        };
        let steps: Vec<String> = transaction.operations.iter().map(step).collect();
        let steps = steps.join(separator);
        if is_json {
            writeln!(
                out,
                r#"{{"type":"{kind}","process":{client},"f":"txn","value":[{steps}]}}"#
            )?;
        } else {
            writeln!(
                out,
                "{{:type :{kind}, :process {client}, :f :txn, :value [{steps}]}}"
            )?;
        }
    }
    out.flush()
}
