//! Histories as text.

use faultline_isolation::{Action, Operation, Outcome, Transaction};

/// One transaction a line: `start-end`, if it matters; `aborted` or `unknown`, if it was; and what
/// it did, with `;` between: `w x 1`, `a list 1`, `r x 1`, `r list 1,2`. `-` is what a key holds
/// that nobody wrote, `?` an answer that is not known.
pub fn history(text: &str) -> Vec<Transaction> {
    text.lines().map(transaction).collect()
}

fn transaction(line: &str) -> Transaction {
    let mut rest = line.trim();
    let mut word = |is_it: &dyn Fn(&str) -> bool| {
        let (first, others) = rest.split_once(' ')?;
        is_it(first).then(|| {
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
