//! Exports the clients' operations, one per line, in the format that `faultline history` reads.

use faultline_consistency::linearizability::{Action, Model, Operation};
use faultline_input::records::HistoryLine;
use faultline_sim::Time;
use faultline_systems::Lab;
use faultline_systems::judge::TRANSACTIONS_MAX;
use faultline_systems::text::grouped;
use serde_json::{Value, json};

use crate::exports::{ExportError, transactions, write_json_line};

fn record(operation: &Operation, model: Model) -> HistoryLine {
    let [read, write] = match model {
        Model::Register => ["read", "write"],
        Model::Kv => ["get", "put"],
    };
    let (op, value, result) = match &operation.action {
        Action::Read { result } => (read, Value::Null, json!(result)),
        Action::Write { value } => (write, json!(value), Value::Null),
        Action::Append { text } => ("append", json!(text), Value::Null),
        Action::Cas {
            expected,
            new,
            changed,
        } => ("cas", json!([expected, new]), json!(changed)),
    };
    HistoryLine {
        client: operation.client.into(),
        op: op.into(),
        key: operation.key.as_str().into(),
        value,
        result: operation.end.map_or(Value::Null, |_| result),
        start: operation.start.into(),
        end: operation.end.into(),
    }
}

pub(crate) fn text(lab: &Lab) -> Result<String, ExportError> {
    let transactions = lab.transactions();
    let full = |count: usize, noun, start| ExportError::HistoryFull {
        most: grouped(count as u64),
        noun,
        at: Time::from_nanos(start),
    };
    if let Some(last) = transactions.get(TRANSACTIONS_MAX - 1) {
        return Err(full(TRANSACTIONS_MAX, "transactions", last.start));
    }
    if !transactions.is_empty() {
        let mut out = String::new();
        let id = format!("{} seed {}", lab.info().name, lab.seed());
        write_json_line(&transactions::history(id, &transactions), &mut out);
        return Ok(out);
    }
    let operations = lab.operations();
    if let Some(last) = operations.last().filter(|_| lab.kernel().is_history_full()) {
        return Err(full(operations.len(), "operations", last.start));
    }
    let Some(model) = lab.info().store.filter(|_| !operations.is_empty()) else {
        return Err(ExportError::NoOperations);
    };
    let mut out = String::new();
    for operation in &operations {
        write_json_line(&record(operation, model), &mut out);
    }
    Ok(out)
}
