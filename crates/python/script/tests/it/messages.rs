//! The message for every kind of error, in a table that is meant to be read.

use std::fmt::Write as _;

use faultline_script::{Limits, Source, record};
use faultline_systems::code::{Datum, FunctionSpec};
use faultline_systems::sharding::strategies::BUILTINS;

const HASH: FunctionSpec = FunctionSpec {
    usage: "hash(key)",
    help: "A whole number for a key.",
};
const TABLE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/messages.txt");

/// A program's error or return value, as text.
fn outcome(text: &str) -> String {
    let source = Source {
        name: "hash.py",
        text,
    };
    let keys = ["user_1".to_owned()];
    let recorded = record(
        source,
        &Limits::default(),
        1,
        &[HASH],
        BUILTINS,
        |program| program.each("hash", &[], &keys),
    );
    match recorded {
        Ok((answers, ..)) => match answers {
            Some(answers) if matches!(answers.values[0], Datum::List(_)) => {
                format!("fine: {:?}", answers.values[0])
            }
            Some(answers) => format!("fine: {}", answers.values[0].describe()),
            None => "no answer".into(),
        },
        Err(error) => {
            assert!(error.line > 0, "{error}");
            let mut out = format!("{error}\n    {:?}", error.kind);
            let (line, column) = (error.end_line, error.end_column);
            if (line, column) != (error.line, error.column) {
                let _ = write!(out, ", to {line}:{column}");
            }
            for call in error.trace.iter().filter(|call| call.line > 0) {
                let _ = write!(out, ", {} called in line {}", call.function, call.line);
            }
            out
        }
    }
}

#[test]
fn every_error_says_where_it_is_and_what_to_write_instead() {
    let table = std::fs::read_to_string(TABLE).unwrap();
    let mut out = String::new();
    let mut parts = table.split("--- ");
    out.push_str(parts.next().unwrap());
    for part in parts {
        let (name, rest) = part.split_once('\n').unwrap();
        let program = rest.split("=== ").next().unwrap();
        let result = outcome(program);
        let _ = write!(out, "--- {name}\n{program}=== {result}\n");
    }
    if std::env::var_os("UPDATE_MESSAGES").is_some() {
        std::fs::write(TABLE, &out).unwrap();
    }
    // Line by line, so that the first difference is seen.
    for (found, expected) in out.lines().zip(table.lines()) {
        assert_eq!(found, expected);
    }
    assert_eq!(out.lines().count(), table.lines().count());
}
