// This crate's tests only run natively, so a wasm32 test build compiles it as empty. The attribute
// precedes the crate's documentation so that the doctest below is excluded too.
#![cfg(not(all(target_arch = "wasm32", any(test, doctest))))]

//! Reads a recorded history of a real system, checks it and explains the verdict.
//!
//! [`read`] detects the format: Faultline's own JSON, or Jepsen's events as EDN, JSON or log lines
//! (see `docs/histories.md`). It returns [`Operations`] to check for linearizability, or
//! [`Transactions`] to check for isolation anomalies. This is the library behind
//! `faultline history`.
//!
//! # Example
//!
//! This Jepsen history has a stale read, which begins after the write of 2 was acknowledged.
//!
//! ```
//! use faultline_history::{Options, Recording, read};
//!
//! let file = b"
//!     {:process 0, :type :invoke, :f :write, :value 1}
//!     {:process 0, :type :ok,     :f :write, :value 1}
//!     {:process 0, :type :invoke, :f :write, :value 2}
//!     {:process 0, :type :ok,     :f :write, :value 2}
//!     {:process 1, :type :invoke, :f :read,  :value nil}
//!     {:process 1, :type :ok,     :f :read,  :value 1}";
//! let Recording::Operations(history) = read(file, &Options::default())? else {
//!     panic!("expected a register's history");
//! };
//!
//! // The closure can end a long search by returning false.
//! let report = history.check(&mut || true);
//! assert_eq!(report.linearizable, Some(false));
//! assert!(report.violation().unwrap().contains("client 1"));
//! # Ok::<(), faultline_history::ReadError>(())
//! ```

mod jepsen;
mod operations;
mod stats;
mod syntax;
pub mod timeline;
mod transactions;
mod value;

use std::fmt;

use faultline_consistency::linearizability::Model;
use faultline_input::text::decode;
use serde_json::Value;

pub use operations::{Operations, OperationsReport};
pub use stats::Stats;
use syntax::Syntax;
pub use transactions::{Transactions, TransactionsReport};

/// The maximum file size, which is about two million operations.
pub const MAX_BYTES: usize = 256 << 20;

/// The error message for a binary file. It mentions the likely causes: histories are often shared
/// as archives, and Jepsen also stores each test in binary files.
const BINARY: &str = "this is a binary file, or UTF-16 without a byte order mark; unpack it if it is \
                      an archive, and use a run's history.edn, history.txt or jepsen.log in UTF-8";

/// The workload of a history, which determines its checker.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// Independent keys, one per operation.
    Keys(Model),
    /// Registers and lists, several per transaction.
    Transactions,
}

/// Settings for [`read`], for facts that a file does not record.
#[derive(Clone, Debug, Default)]
pub struct Options {
    /// The workload; `None` detects it from the operations.
    pub kind: Option<Kind>,
    /// The initial value of every register.
    pub initial: Option<Initial>,
}

/// A register's initial value.
#[derive(Clone, Debug)]
pub struct Initial(Value);

impl From<&str> for Initial {
    /// Reads `0`, `"a"` or `nil` as a file would spell them. Anything else is a string.
    fn from(text: &str) -> Self {
        Self(match text.trim() {
            "nil" => Value::Null,
            text => serde_json::from_str(text)
                .ok()
                .filter(|value: &Value| value.is_null() || value::scalar(value).is_some())
                .unwrap_or_else(|| text.into()),
        })
    }
}

/// The contents of a file.
pub enum Recording {
    /// A history to check for linearizability.
    Operations(Operations),
    /// One or more histories to check for isolation anomalies.
    Transactions(Vec<Transactions>),
}

/// Why a file was refused.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReadError {
    /// The line of the error, from 1; `None` if it concerns the whole file.
    pub line: Option<usize>,
    /// The invalid input, and the allowed alternatives.
    pub cause: String,
}

impl ReadError {
    fn at(line: usize, cause: impl Into<String>) -> Self {
        Self {
            line: Some(line),
            cause: cause.into(),
        }
    }

    fn of_file(cause: impl Into<String>) -> Self {
        Self {
            line: None,
            cause: cause.into(),
        }
    }
}

impl fmt::Display for ReadError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.line {
            Some(line) => write!(f, "line {line}: {}", self.cause),
            None => f.write_str(&self.cause),
        }
    }
}

impl std::error::Error for ReadError {}

/// Reads a file in any of the formats.
///
/// # Errors
/// The file is too large, malformed or empty, or its workload has no checker.
pub fn read(bytes: &[u8], options: &Options) -> Result<Recording, ReadError> {
    if bytes.len() > MAX_BYTES {
        let cause = format!("a history may have at most {MAX_BYTES} bytes");
        return Err(ReadError::of_file(cause));
    }
    let text = decode(bytes).map_err(|why| {
        if bytes.contains(&0) {
            ReadError::of_file(BINARY)
        } else {
            ReadError::of_file(why.to_string())
        }
    })?;
    let text = syntax::without_colours(text);
    let example = match options.kind {
        Some(Kind::Transactions) => transactions::EXAMPLE,
        _ => operations::EXAMPLE,
    };
    if text.trim().is_empty() {
        let cause = format!("the file is empty; expected lines such as {example}");
        return Err(ReadError::of_file(cause));
    }
    let syntax = Syntax::of(&text, example)?;
    // Faultline's own formats are JSON too, and the fields of the first entry tell them apart.
    let has = |field| syntax::json::first_field(&text, &[field, "txns"]) == Some(field);
    if syntax != Syntax::Json || (has("type") || has("process")) && !has("op") {
        return jepsen::read(&text, syntax, options);
    }
    let model = match options.kind {
        Some(Kind::Keys(model)) => Some(model),
        None if !has("txns") => None,
        _ => return transactions::read(&text, options).map(Recording::Transactions),
    };
    operations::read(&text, model, options).map(Recording::Operations)
}

/// The client and the position in the file of an operation or a transaction.
#[derive(Clone, Debug)]
struct Source {
    /// The client's name; null if the file names none.
    client: Value,
    line: usize,
    /// The line and the time of the completion, if the file records it as a separate entry.
    completion: Option<(usize, u64)>,
}

impl Source {
    /// The location in words: "line 3", or "lines 3 and 8".
    fn lines(&self) -> String {
        match self.completion {
            Some((last, _)) if last != self.line => format!("lines {} and {last}", self.line),
            _ => format!("line {}", self.line),
        }
    }
}
