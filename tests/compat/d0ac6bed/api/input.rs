// The public API of faultline_input in release d0ac6bed, generated from rustdoc's JSON.
// Compiling this file is the test.

use faultline_input::records::{HistoryLine, TransactionRecord, TransactionsLine};
use faultline_input::text::TextError;
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::fmt::{Debug, Display};
use std::io::BufRead;

// faultline_input::nearest

fn call_did_you_mean<'a>(given: &str, allowed: impl IntoIterator<Item = &'a str>) -> String { faultline_input::nearest::did_you_mean(given, allowed) }
fn call_nearest<'a>(given: &str, allowed: impl IntoIterator<Item = &'a str>) -> Option<&'a str> { faultline_input::nearest::nearest(given, allowed) }

// faultline_input::records

fn history_line_fields(it: &HistoryLine) {
    let HistoryLine { client, op, key, value, result, start, end } = it;
    has_type::<serde_json::Value>(client);
    has_type::<serde_json::Value>(op);
    has_type::<serde_json::Value>(key);
    has_type::<serde_json::Value>(value);
    has_type::<serde_json::Value>(result);
    has_type::<serde_json::Value>(start);
    has_type::<serde_json::Value>(end);
}
fn history_line_traits() where HistoryLine: DeserializeOwned + Send + Serialize + Sync {}
fn transaction_record_fields(it: &TransactionRecord) {
    let TransactionRecord { txn, state, start, end, ops } = it;
    has_type::<serde_json::Value>(txn);
    has_type::<serde_json::Value>(state);
    has_type::<serde_json::Value>(start);
    has_type::<serde_json::Value>(end);
    has_type::<Vec<serde_json::Value>>(ops);
}
fn transaction_record_traits() where TransactionRecord: DeserializeOwned + Send + Serialize + Sync {}
fn transactions_line_fields(it: &TransactionsLine) {
    let TransactionsLine { id, txns } = it;
    has_type::<serde_json::Value>(id);
    has_type::<Vec<TransactionRecord>>(txns);
}
fn transactions_line_traits() where TransactionsLine: DeserializeOwned + Send + Serialize + Sync {}

// faultline_input::text

fn text_error_fields(it: &TextError) {
    let TextError { line } = it;
    has_type::<usize>(line);
}
fn text_error_traits() where TextError: Clone + Debug + Display + Eq + PartialEq + Send + Sync + std::error::Error {}
fn call_decode(bytes: &[u8]) -> Result<String, TextError> { faultline_input::text::decode(bytes) }
fn call_lines(input: impl BufRead) -> impl Iterator<Item = std::io::Result<String>> { faultline_input::text::lines(input) }
const fn call_max_encoded_length(length: usize) -> usize { faultline_input::text::max_encoded_length(length) }
fn call_normalize(text: &str) -> String { faultline_input::text::normalize(text) }
