// The public API of faultline_history in release d0ac6bed, generated from rustdoc's JSON.
// It leaves out what `84052046/api` pins.
// Compiling this file is the test.

use faultline_history::{Initial, OperationsReport, Stats, TransactionsReport};
use serde::Serialize;
use std::fmt::Debug;

// faultline_history

fn initial_traits() where Initial: From<&'static str> {}
fn operations_report_stats(this: &OperationsReport) -> &Stats { OperationsReport::stats(this) }
fn operations_report_is_vacuous(this: &OperationsReport) -> bool { OperationsReport::is_vacuous(this) }
fn stats_type(it: &Stats) {}
fn stats_nothing_succeeded(this: &Stats) -> bool { Stats::nothing_succeeded(this) }
fn stats_never_succeeded(this: &Stats) -> &[&'static str] { Stats::never_succeeded(this) }
fn stats_sentence(this: &Stats) -> String { Stats::sentence(this) }
fn stats_caveat(this: &Stats) -> Option<String> { Stats::caveat(this) }
fn stats_traits() where Stats: Clone + Debug + Send + Serialize + Sync {}
fn transactions_report_stats(this: &TransactionsReport) -> &Stats { TransactionsReport::stats(this) }
fn transactions_report_is_vacuous(this: &TransactionsReport) -> bool { TransactionsReport::is_vacuous(this) }
