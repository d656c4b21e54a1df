//! Histories as text.

use faultline_consistency::isolation::{Action, Operation, Outcome, Transaction};

/// Parses one transaction per line: an optional `start-end`, an optional `aborted` or `unknown`,
/// and operations separated by `;`, such as `w x 1`, `a list 1`, `r x 1` or `r list 1,2`. `-` is
/// the value of an unwritten key, and `?` is an unknown result.
pub fn history(text: &str) -> Vec<Transaction> {
    text.lines().map(transaction).collect()
}

fn transaction(line: &str) -> Transaction {
    let mut rest = line.trim();
    let mut word = |predicate: &dyn Fn(&str) -> bool| {
        let (first, others) = rest.split_once(' ')?;
        predicate(first).then(|| {
            rest = others;
            first
        })
    };
    let times = word(&|word| word.contains('-')).and_then(|times| times.split_once('-'));
    let (start, end) = times.unwrap_or(("0", "9"));
    let outcome = match word(&|word| ["aborted", "unknown"].contains(&word)) {
        Some("aborted") => Outcome::Aborted,
        Some(_) => Outcome::Unknown,
        None => Outcome::Committed,
    };
    Transaction {
        outcome,
        operations: rest.split(';').map(operation).collect(),
        start: start.parse().expect("a number"),
        end: end.parse().ok(),
    }
}

fn operation(text: &str) -> Operation {
    let words: Vec<&str> = text.split_whitespace().collect();
    let [action, key, value] = words[..] else {
        panic!("{text:?} is not an operation");
    };
    let action = match (action, value) {
        ("w", _) => Action::Write(value.to_owned()),
        ("a", _) => Action::Append(value.to_owned()),
        ("r", "?") => Action::Read(None),
        ("r", "-") => Action::Read(Some(Vec::new())),
        _ => Action::Read(Some(value.split(',').map(str::to_owned).collect())),
    };
    Operation {
        key: key.to_owned(),
        action,
    }
}
