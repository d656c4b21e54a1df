//! `lin-kv`: the reads, writes and compare-and-sets of each key are linearizable.

use faultline_consistency::linearizability::{Action, Model, Operation, Value, Verdict};
use faultline_runtime::code::Datum;
use faultline_runtime::lab::judge::judge;
use faultline_sim::{Kernel, Stream};

use crate::host::finding::{Finding, FindingKind, Safety};
use crate::host::history::{History, Outcome, Request, numbered};
use crate::host::message::Body;
use crate::host::schema::Field;
use crate::host::settings::Settings;

pub const VALUE: Field = Field {
    test: |value, _| matches!(value, Datum::Int(_) | Datum::None),
    ..Field::number("value")
};
/// The values that clients write are below this.
pub const VALUES: usize = 5;

/// The names that the lessons give their two keys.
pub fn letter(key: i64) -> &'static str {
    ["x", "y"][key as usize % 2]
}

pub fn read(key: i64) -> Body {
    Body::new("read", [("key", Datum::Int(key))])
}

pub fn write(key: i64, value: i64) -> Body {
    Body::new("write", [("key", Datum::Int(key))]).with("value", Datum::Int(value))
}

pub fn cas(key: i64, from: i64, to: i64) -> Body {
    let request = Body::new("cas", [("key", Datum::Int(key))]);
    request
        .with("from", Datum::Int(from))
        .with("to", Datum::Int(to))
}

/// A random request for x or y.
pub fn generate(random: &mut Stream) -> Body {
    let [key, first, second] = [2, VALUES, VALUES].map(|count| random.index(count) as i64);
    match random.index(4) {
        0 | 1 => read(key),
        2 => write(key, first),
        _ => cas(key, first, second),
    }
}

fn value(body: &Body, field: &str) -> Value {
    body.number(field).map(|number| number.to_string())
}

/// A request's key, and what it does if it succeeds. None for the requests of other workloads.
pub fn invocation(request: &Body) -> Option<(String, Action)> {
    let key = value(request, "key")?;
    let action = match request.kind() {
        "read" => Action::Read { result: None },
        "write" => Action::Write {
            value: value(request, "value"),
        },
        _ => Action::Cas {
            expected: value(request, "from"),
            new: value(request, "to"),
            changed: true,
        },
    };
    Some((key, action))
}

/// The action that a request performed, if that is known.
pub fn completion(request: &Body, outcome: &Outcome) -> Option<Action> {
    if let Outcome::Rejected(_) = outcome {
        // A rejected request has no effect, so record it as a failed compare-and-set of a value
        // that no key ever holds. That linearizes anywhere as a no-op.
        return Some(Action::Cas {
            expected: Some("nothing".into()),
            new: None,
            changed: false,
        });
    }
    let (_, mut action) = invocation(request)?;
    let response = outcome.response()?;
    match (&mut action, response.kind()) {
        (Action::Read { result }, "read_ok") => *result = value(response, "value"),
        (Action::Cas { changed, .. }, "error") => *changed = false,
        _ => {}
    }
    Some(action)
}

/// Whether a request succeeded by Maelstrom's standard, by which errors 20 (no such key) and 22
/// (precondition failed) are failures.
pub fn has_succeeded(request: &Request) -> bool {
    let response = request.outcome.response();
    response.is_some_and(|body| body.kind() != "error")
}

/// Reports a failed request of this type, if no request of the type succeeded. Errors 20 and 22 (no
/// such key, precondition failed) do not count as successes.
pub fn never_succeeded(history: &History, kind: &str) -> Option<Finding> {
    let of_kind = || numbered(history).filter(|(_, request)| request.body.kind() == kind);
    if of_kind().any(|(_, request)| has_succeeded(request)) {
        return None;
    }
    let malformed = of_kind().find(|(_, request)| matches!(request.outcome, Outcome::Invalid(..)));
    let (index, _) = malformed.or_else(|| of_kind().find(|(_, request)| !request.is_ok()))?;
    let text = format!("no {kind} request succeeded");
    Some(Finding::of(
        FindingKind::Unavailable,
        text,
        history,
        &[index],
    ))
}

/// Checks the operations that the kernel has recorded, which are in the history's order.
pub fn check_recorded(history: &History, settings: &Settings, kernel: &Kernel) -> Safety {
    let operations = kernel.operations().iter();
    let operations: Vec<Operation> = operations.map(|operation| (**operation).clone()).collect();
    match check(&operations, &|index| index, history, settings) {
        Safety::Kept if kernel.is_history_full() => Safety::Undecided,
        safety => safety,
    }
}

/// Checks linearizability. `index_of` maps an operation's index to its request's index in the
/// history.
pub fn check(
    operations: &[Operation],
    index_of: &dyn Fn(usize) -> usize,
    history: &History,
    settings: &Settings,
) -> Safety {
    match judge(Model::Register, operations) {
        Verdict::Linearizable => Safety::Kept,
        Verdict::Undecided => Safety::Undecided,
        Verdict::NotLinearizable { operation, .. } => {
            let index = index_of(operation);
            let client = settings.name(history[index].client);
            let key = settings.key_name(history[index].body.number("key").unwrap_or(0));
            let text = explain(&client, &key, &operations[operation], operations);
            Safety::Violated(Finding::of(
                FindingKind::NotLinearizable,
                text,
                history,
                &[index],
            ))
        }
    }
}

/// Describes, as a clause, the first operation of `history` that no order explains.
fn explain(client: &str, key: &str, operation: &Operation, history: &[Operation]) -> String {
    let describe_value = |value: &Value| match value {
        Some(value) => format!("{key} = {value}"),
        None => format!("{key} empty"),
    };
    // The client observed either that the key held a value, or that it did not.
    let (verb, value, was_observed) = match &operation.action {
        Action::Read {
            result: value @ Some(_),
        } => (" read", value, true),
        Action::Read { result } => (" found", result, true),
        Action::Cas {
            expected,
            changed: true,
            ..
        } => ("'s compare-and-set found", expected, true),
        Action::Cas { expected, .. } => ("'s compare-and-set did not find", expected, false),
        Action::Write { .. } | Action::Append { .. } => {
            return format!("no order explains {client}'s write to {key}");
        }
    };
    let contradicts = |other: &&Value| (*other == value) != was_observed;
    let latest =
        |value_of: ValueOf| latest_before(operation, history, value_of).filter(contradicts);
    let evidence = match (latest(value_written), latest(value_read)) {
        (Some(value), _) => format!(
            " after the write of {} had been acknowledged",
            describe_value(value)
        ),
        (_, Some(value)) => format!(" after an earlier read had found {}", describe_value(value)),
        _ => ", which no order of the requests explains".into(),
    };
    let seen = describe_value(value);
    format!("{client}{verb} {seen}{evidence}")
}

/// Picks a value out of one kind of action.
type ValueOf = fn(&Action) -> Option<&Value>;

fn value_written(action: &Action) -> Option<&Value> {
    match action {
        Action::Write { value }
        | Action::Cas {
            new: value,
            changed: true,
            ..
        } => Some(value),
        _ => None,
    }
}

fn value_read(action: &Action) -> Option<&Value> {
    match action {
        Action::Read { result } => Some(result),
        _ => None,
    }
}

/// The value of the last such action on the same key that completed before `operation` began.
fn latest_before<'a>(
    operation: &Operation,
    history: &'a [Operation],
    value_of: ValueOf,
) -> Option<&'a Value> {
    let same_key = history.iter().filter(|other| other.key == operation.key);
    let earlier = same_key.filter_map(|other| {
        let end = other.end.filter(|end| *end < operation.start)?;
        Some((end, value_of(&other.action)?))
    });
    earlier.max_by_key(|(end, _)| *end).map(|(_, value)| value)
}
