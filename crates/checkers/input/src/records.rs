//! The lines of a history file, as runs export them and `faultline history` reads them.

use serde::{Deserialize, Serialize};
use serde_json::Value;

/// An operation on its line. All names must be there, so that a misspelt one is not taken for
/// null.
#[derive(Deserialize, Serialize)]
pub struct HistoryLine {
    /// Who asked: a whole number.
    pub client: Value,
    /// What: `read`, `write` or `cas` (compare and set) of a register; `get`, `put` or `append` of
    /// a text.
    pub op: Value,
    /// Of which key.
    pub key: Value,
    /// What was written; of a cas a list of what was expected and what is new.
    pub value: Value,
    /// What was read; of a cas whether it was changed.
    pub result: Value,
    /// When it was asked: a whole number in any unit.
    pub start: Value,
    /// When it was answered; null if it never was.
    pub end: Value,
}

/// A history on its line.
#[derive(Deserialize, Serialize)]
pub struct TransactionsLine {
    /// What it is called.
    #[serde(default)]
    pub id: Value,
    /// Its transactions, in any order.
    pub txns: Vec<TransactionRecord>,
}

/// A transaction. All names must be there, so that a misspelt one is not taken for null.
#[derive(Deserialize, Serialize)]
pub struct TransactionRecord {
    /// What it is called.
    pub txn: Value,
    /// `ok`, `aborted` or `unknown`.
    pub state: Value,
    /// When it was asked for: a whole number in any unit.
    pub start: Value,
    /// When it was answered; null if it never was.
    pub end: Value,
    /// What it did: `["r",key,value]`, `["w",key,value]`, `["a",key,value]`.
    pub ops: Vec<Value>,
}
