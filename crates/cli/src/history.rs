//! `faultline history`: checks a recorded history for linearizability or isolation anomalies.

use std::io::Write;
use std::path::PathBuf;
use std::process::ExitCode;
use std::time::{Duration, Instant};

use clap::{ArgAction, ValueEnum};
use faultline_consistency::linearizability::Model;
use faultline_history::{Kind, MAX_BYTES, Operations, Options, Recording, Stats, read};
use faultline_sim::Span;

use crate::failure::Failure;
use crate::output::{Plain, json};
use crate::{input, transactions};

/// Check a recorded history for linearizability, or transactions for isolation anomalies.
///
/// A history is linearizable if every operation appears to take effect at a single instant between
/// its start and its end. If it is not, the first response that violates this is reported. For
/// transactions, the report shows which isolation levels the history satisfies.
///
/// The exit code is 0 if the history is linearizable or its transactions satisfy --level, and 1 if
/// not. It is 3 if the budget was too small to decide, or if a kind of operation never succeeded.
#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Args {
    /// A history in one of the formats below; - for standard input.
    file: PathBuf,
    /// The data model of the history; detected if left out.
    #[arg(long, value_enum)]
    model: Option<DataModel>,
    /// The initial value of every register, such as 0; nothing if left out.
    #[arg(long, value_name = "VALUE", allow_negative_numbers = true)]
    initial: Option<String>,
    /// How long to search, in real time: 10s, 5m.
    #[arg(long, value_name = "TIME", default_value = "10s")]
    budget: Span,
    /// The isolation level that transactions must satisfy.
    #[arg(long, value_enum, default_value_t = Level::Strict)]
    pub level: Level,
    /// Whether every kind of operation in the history, such as cas, must succeed at least once.
    #[arg(long, value_name = "BOOL", num_args = 0..=1, require_equals = true)]
    #[arg(action = ArgAction::Set, default_value_t = true, default_missing_value = "true")]
    require_success: bool,
    /// The output format.
    #[arg(long, value_enum, default_value_t = Plain::Text)]
    pub format: Plain,
}

impl Args {
    /// The outcome of a history, given whether it satisfies the consistency model.
    pub fn outcome(&self, is_satisfied: Option<bool>, stats: &Stats) -> Outcome {
        let is_exercised = !stats.nothing_succeeded() && stats.never_succeeded().is_empty();
        match is_satisfied {
            Some(false) => Outcome::Failed,
            Some(true) if is_exercised || !self.require_success => Outcome::Passed,
            _ => Outcome::Inconclusive,
        }
    }
}

/// A history's outcome, from best to worst.
#[derive(Clone, Copy, Eq, Ord, PartialEq, PartialOrd)]
pub enum Outcome {
    Passed,
    Inconclusive,
    Failed,
}

impl From<Outcome> for ExitCode {
    fn from(outcome: Outcome) -> Self {
        Self::from(match outcome {
            Outcome::Passed => 0,
            Outcome::Failed => 1,
            Outcome::Inconclusive => 3,
        })
    }
}

/// The isolation levels, in the order of a report's `levels`.
#[derive(Clone, Copy, Debug, ValueEnum)]
pub enum Level {
    ReadCommitted,
    SnapshotIsolation,
    #[value(alias = "serializable")]
    Serialisable,
    Strict,
}

#[derive(Clone, Copy, Debug, ValueEnum)]
enum DataModel {
    /// Operations on registers: read, write, cas (compare-and-set).
    Register,
    /// Operations on the strings in a key-value store: get, put, append.
    Kv,
    /// Transactions on registers and lists.
    Transactions,
}

const EXAMPLES: &str = r#"Jepsen's and Maelstrom's formats, recognised by their content:
  {:process 3, :type :invoke, :f :cas, :value [1 2]}         EDN, a map per line or one vector
  {"process":3,"type":"ok","f":"cas","value":[1,2]}          JSON, an object per line or one array
  INFO jepsen.util - 3 :ok :cas [1 2]                        jepsen.log or history.txt

  Registers (also with [key value] pairs), key-value stores, and list-append and rw-register
  transactions are supported. A file may have up to 256 MiB.

Plain text, with a client, a type, a function, an optional key and a value on each line:
  alice invoke write x 1
  alice ok write x 1

  A line that resembles an event but cannot be read is refused. Other lines are skipped, and the
  verdict counts them.

Faultline's format:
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
  lists results that would have been valid. In Jepsen's formats a time is an event's position,
  counted from 0, and line is the line of the response.

  Every report, also of transactions, has these fields too:
  {"counts":{"ok":6,"failed":1,"indeterminate":0},"nothing_succeeded":false,"never_succeeded":["cas"]}

  If nothing succeeded there was nothing to violate, so a verdict of true says nothing. A report
  on plain text may also have "skipped_lines":{"count":2,"first":1}.

Transactions:
  {"id":"H1","txns":[{"txn":"T1","state":"ok","start":0,"end":5,"ops":[["r","x",1],["w","x",2]]},
                     {"txn":"T2","state":"unknown","start":3,"end":null,"ops":[["a","y",1]]}]}

  state is ok, aborted or unknown (it either committed in full or had no effect). ["w",key,value]
  writes a register, and ["a",key,value] appends to a list. ["r",key,value] is a read that returned
  a value, a list, or null for nothing. In an unknown transaction, null means no response arrived.

  {"id":"H1","read_committed":true,"snapshot_isolation":false,"serialisable":false,"strict":false,
   "anomaly":"G-single","common_name":"read skew",
   "because":"T2 read x from T1, T2 missed T1's write to y"}

  strict means strictly serialisable: the serial order also respects real time. A level is null if
  the budget was too small. anomaly is the standard name of the anomaly that violates the weakest
  failing level, and common_name its name in textbooks, if it has one.

Examples:
  faultline history store/latest/history.edn
  faultline history log.jsonl --model register
  faultline history log.jsonl --model kv --budget 1m --format json
  zcat log.jsonl.gz | faultline history - --model kv
  faultline history transactions.jsonl --level snapshot-isolation --format json
  faultline run quorum --format history | faultline history - --model register"#;

pub fn command(args: &Args, out: &mut dyn Write) -> Result<ExitCode, Failure> {
    let budget = Duration::from_nanos(args.budget.as_nanos());
    match read_recording(args)? {
        Recording::Operations(history) => check_operations(&history, args, budget, out),
        Recording::Transactions(histories) => transactions::check(&histories, budget, args, out),
    }
}

fn read_recording(args: &Args) -> Result<Recording, Failure> {
    let refused = |line: Option<usize>, why: String| {
        let line = line.map_or(String::new(), |line| format!(":{line}"));
        Failure::Refused(format!("{}{line}: {why}", args.file.display()))
    };
    let options = Options {
        kind: args.model.map(|model| match model {
            DataModel::Register => Kind::Keys(Model::Register),
            DataModel::Kv => Kind::Keys(Model::Kv),
            DataModel::Transactions => Kind::Transactions,
        }),
        initial: args.initial.as_deref().map(Into::into),
    };
    let bytes =
        input::bytes(&args.file, "a history", MAX_BYTES).map_err(|why| refused(None, why))?;
    read(&bytes, &options).map_err(|why| refused(why.line, why.cause))
}

fn check_operations(
    history: &Operations,
    args: &Args,
    budget: Duration,
    out: &mut dyn Write,
) -> Result<ExitCode, Failure> {
    let start = Instant::now();
    let report = history.check(&mut || start.elapsed() < budget);
    let verdict = match (report.violation(), report.linearizable) {
        (Some(violation), _) if report.is_first() => format!("Not linearizable: {violation}"),
        (Some(violation), _) => format!(
            "Not linearizable: {violation} There may be an earlier violation: --budget was too \
             small to tell."
        ),
        _ if report.is_vacuous() => "Inconclusive: nothing succeeded.".to_owned(),
        (None, Some(_)) => {
            "Linearizable: a valid order of the operations explains every response.".to_owned()
        }
        (None, None) => format!(
            "Undecided: the checker could neither find a valid order nor rule one out in {}. Try \
             a longer --budget.",
            args.budget
        ),
    };
    match args.format {
        Plain::Json => json::line(&report, out)?,
        Plain::Text => {
            writeln!(out, "{verdict}")?;
            if let Some(caveat) = report.stats().caveat() {
                writeln!(out, "{caveat}")?;
            }
            let summary = history.summary();
            writeln!(
                out,
                "{}",
                summary.unwrap_or_else(|| report.stats().sentence())
            )?;
        }
    }
    Ok(args.outcome(report.linearizable, report.stats()).into())
}
