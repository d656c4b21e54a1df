//! `faultline history`: judges a recorded history.

use std::io::Write;
use std::path::PathBuf;
use std::process::ExitCode;
use std::time::{Duration, Instant};

use clap::ValueEnum;
use faultline_course::export::HistoryLine;
use faultline_linearizability::{Model, Verdict, check};
use faultline_sim::Span;
use serde::Serialize;
use serde_json::Value;

use crate::failure::Failure;
use crate::history_file::{HistoryFile, brief, to_json};
use crate::output::{Plain, json};
use crate::transactions;

/// Check a recorded history for linearizability, or transactions for isolation anomalies.
///
/// A history is linearizable if every operation appears to take effect at a single instant between
/// its start and its end. If it is not, the first response that violates this is reported. For
/// transactions, the report shows which isolation levels the history satisfies.
///
/// The exit code is 0 if the history is linearizable, 1 if it is not, and 3 if the budget was too
/// small to decide. For transactions it is 0 whatever the verdicts, or 3 if any is undecided.
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Args {
    /// A file with one operation per line, as described below; - for standard input.
    file: PathBuf,
    /// The data model of the history.
    #[arg(long, value_enum)]
    model: Recorded,
    /// How long to search, in real time: 10s, 5m.
    #[arg(long, value_name = "TIME", default_value = "10s")]
    budget: Span,
    /// The output format.
    #[arg(long, value_enum, default_value_t = Plain::Text)]
    format: Plain,
}

#[derive(Clone, Copy, Debug, ValueEnum)]
enum Recorded {
    /// Operations on registers: read, write, cas (compare-and-set).
    Register,
    /// Operations on the strings in a key-value store: get, put, append.
    Kv,
    /// Transactions on registers and lists, one history per line.
    Transactions,
}

const EXAMPLES: &str = r#"File format:
  {"client":3,"op":"cas","key":"r","value":[1,2],"result":true,"start":17,"end":20}

  op      value            result
  read    null             the value read, or null if it was never written
  write   the new value    null
  cas     [expected, new]  true if it was swapped, false if the value did not match
  get     null             the string, or "" if there is none
  put     the new string   null
  append  the suffix       null

  start and end are whole numbers in any unit. If one operation ends exactly when another starts,
  they count as concurrent. An operation with no response has null for end and result: it may have
  taken effect at any time after its start, or never. Lines may be in any order.

JSON:
  {"linearizable":false,"breaks_at":20,"operation":{...},"possible":[...]}

  linearizable is null if the budget was too small. breaks_at is the end time of the first
  response that no valid order explains: the history is linearizable until just before that time.
  It is null if the budget was too small to rule out an earlier violation. For a read, possible
  lists results that would have been valid.

Transactions:
  {"id":"H1","txns":[{"txn":"T1","state":"ok","start":0,"end":5,"ops":[["r","x",1],["w","x",2]]},
                     {"txn":"T2","state":"unknown","start":3,"end":null,"ops":[["a","y",1]]}]}

  state is ok, aborted or unknown (it either committed in full or had no effect). ["w",key,value]
  writes a register, and ["a",key,value] appends to a list. ["r",key,value] is a read that returned
  a value, a list, or null for nothing. In an unknown transaction, null means no response arrived.

  {"id":"H1","read_committed":true,"snapshot_isolation":false,"serialisable":false,"strict":false,
   "anomaly":"G-single","because":"T2 read x from T1, T1 wrote y after T2 read it"}

  strict means strictly serialisable: the serial order also respects real time. A level is null if
  the budget was too small. anomaly is the standard name of the anomaly that violates the weakest
  failing level.

Examples:
  faultline history log.jsonl --model register
  faultline history log.jsonl --model kv --budget 1m --format json
  zcat log.jsonl.gz | faultline history - --model kv
  faultline history transactions.jsonl --model transactions --format json
  faultline run quorum --format history | faultline history - --model register"#;

/// The verdict as JSON shows it.
#[derive(Serialize)]
struct Report {
    linearizable: Option<bool>,
    breaks_at: Option<Value>,
    #[serde(skip_serializing_if = "Option::is_none")]
    operation: Option<HistoryLine>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    possible: Vec<Value>,
}

pub fn command(args: &Args, out: &mut dyn Write) -> Result<ExitCode, Failure> {
    let budget = Duration::from_nanos(args.budget.as_nanos());
    let model = match args.model {
        Recorded::Register => Model::Register,
        Recorded::Kv => Model::Kv,
        Recorded::Transactions => {
            return transactions::command(&args.file, budget, args.format, out);
        }
    };
    let file = HistoryFile::read(&args.file, model)?;
    let start = Instant::now();
    let verdict = check(model, &file.operations, &mut || start.elapsed() < budget);
    let report = match verdict {
        Verdict::NotLinearizable {
            operation,
            is_first,
            possible,
        } => {
            let line = file.line(operation);
            Report {
                linearizable: Some(false),
                breaks_at: is_first.then(|| line.end.clone()),
                operation: Some(line),
                possible: possible
                    .into_iter()
                    .map(|held| to_json(model, held))
                    .collect(),
            }
        }
        Verdict::Linearizable | Verdict::Undecided => Report {
            linearizable: (verdict == Verdict::Linearizable).then_some(true),
            breaks_at: None,
            operation: None,
            possible: Vec::new(),
        },
    };
    match args.format {
        Plain::Json => json::line(&report, out)?,
        Plain::Text => writeln!(out, "{}", sentence(&report, args.budget))?,
    }
    Ok(ExitCode::from(match report.linearizable {
        Some(true) => 0,
        Some(false) => 1,
        None => 3,
    }))
}

/// The verdict for people.
fn sentence(report: &Report, budget: Span) -> String {
    let Some(line) = &report.operation else {
        return match report.linearizable {
            Some(_) => {
                "Linearizable: a valid order of the operations explains every response.".to_owned()
            }
            None => format!(
                "Undecided: the checker could neither find a valid order nor rule one out in \
                 {budget}. Try a longer --budget."
            ),
        };
    };
    let HistoryLine {
        client,
        op,
        key,
        value,
        result,
        start,
        end,
    } = line;
    let op = op.as_str().unwrap_or_default();
    let value = match value {
        Value::Null => String::new(),
        value => format!(" {}", brief(value)),
    };
    let some: Vec<_> = report.possible.iter().take(5).map(brief).collect();
    let possible = match some.len() {
        0 => String::new(),
        1 => format!("; {} would have been valid", some[0]),
        _ => format!("; valid results would have been {}", some.join(", ")),
    };
    let sure = match report.breaks_at {
        Some(_) => "",
        None => " There may be an earlier violation: --budget was too small to tell.",
    };
    format!(
        "Not linearizable: client {client}'s {op}{value} of {} (start {start}, end {end}) \
         returned {}, which no valid order of the operations explains{possible}.{sure}",
        brief(key),
        brief(result)
    )
}
