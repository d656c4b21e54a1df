//! Exports transactions, one history per line, in the format that `faultline history --model
//! transactions` reads.

use faultline_consistency::isolation::{Action, Operation, Outcome, Transaction};
use faultline_input::records::{TransactionRecord, TransactionsLine};
use serde_json::{Value, json};

pub(crate) fn history(id: String, transactions: &[Transaction]) -> TransactionsLine {
    let txns = transactions.iter().zip(1..);
    TransactionsLine {
        id: id.into(),
        txns: txns
            .map(|(transaction, number)| record(transaction, number))
            .collect(),
    }
}

fn record(transaction: &Transaction, number: u32) -> TransactionRecord {
    let operations = transaction.operations.iter();
    TransactionRecord {
        txn: format!("T{number}").into(),
        state: match transaction.outcome {
            Outcome::Committed => "ok",
            Outcome::Aborted => "aborted",
            Outcome::Unknown => "unknown",
        }
        .into(),
        start: transaction.start.into(),
        end: transaction.end.into(),
        ops: operations.map(operation).collect(),
    }
}

fn operation(Operation { key, action }: &Operation) -> Value {
    match action {
        Action::Read(None) => json!(["r", key, null]),
        Action::Read(Some(found)) => match &**found {
            [value] => json!(["r", key, value]),
            list => json!(["r", key, list]),
        },
        Action::Write(value) => json!(["w", key, value]),
        Action::Append(value) => json!(["a", key, value]),
    }
}
