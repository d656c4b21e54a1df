//! The checker against a search through all orders of small random histories.

use faultline_consistency::linearizability::{Action, Model, Operation, Value, Verdict, check};
use proptest::prelude::*;
use proptest::test_runner::{Config, TestRunner};

/// A key's value after an operation; `None` if its response is wrong. The response of a pending
/// operation is ignored.
type Apply = fn(&Value, &Action, pending: bool) -> Option<Value>;

fn apply(current: &Value, action: &Action, pending: bool) -> Option<Value> {
    match action {
        Action::Read { result } => (pending || result == current).then(|| current.clone()),
        Action::Write { value } => Some(value.clone()),
        Action::Append { text } => Some(Some(current.clone().unwrap_or_default() + text)),
        Action::Cas {
            expected,
            new,
            changed,
        } => {
            let finds = current == expected;
            (pending || finds == *changed).then(|| if finds { new } else { current }.clone())
        }
    }
}

/// A response's time and its operation's index, which breaks ties.
type Response = (u64, usize);

/// Whether some order of the operations at the indices `remaining` explains all responses up to
/// `last`.
fn is_explained(
    current: &Value,
    history: &[Operation],
    remaining: &[usize],
    last: Response,
    apply: Apply,
) -> bool {
    let end = |index: usize| history[index].end.filter(|end| (*end, index) <= last);
    remaining.iter().all(|index| end(*index).is_none())
        || remaining.iter().any(|&next| {
            let others: Vec<_> = remaining
                .iter()
                .copied()
                .filter(|other| *other != next)
                .collect();
            let start = history[next].start;
            let is_first = others
                .iter()
                .all(|other| end(*other).is_none_or(|end| end >= start));
            is_first
                && apply(current, &history[next].action, end(next).is_none())
                    .is_some_and(|current| is_explained(&current, history, &others, last, apply))
        })
}

/// Whether the history up to this response is linearizable.
fn is_linearizable(model: Model, history: &[Operation], last: Response, apply: Apply) -> bool {
    let started: Vec<_> = (0..history.len())
        .filter(|index| history[*index].start <= last.0)
        .collect();
    let initial = (model == Model::Kv).then(String::new);
    is_explained(&initial, history, &started, last, apply)
}

/// The operation with the first response that no order explains, by the definition.
fn first_unexplained(model: Model, history: &[Operation], apply: Apply) -> Option<usize> {
    let responses = history.iter().enumerate();
    let mut responses: Vec<Response> = responses
        .filter_map(|(index, operation)| Some((operation.end?, index)))
        .collect();
    responses.sort_unstable();
    let first = responses
        .into_iter()
        .find(|last| !is_linearizable(model, history, *last, apply))?;
    Some(first.1)
}

/// The checker's answer to the same question as `first_unexplained`.
fn first_violation_by_checker(model: Model, history: &[Operation]) -> Option<usize> {
    match check(model, history, &mut || true) {
        Verdict::Linearizable => None,
        Verdict::NotLinearizable {
            operation,
            is_first: true,
            ..
        } => Some(operation),
        other => panic!("{other:?}"),
    }
}

const TEXTS: [&str; 4] = ["a", "b", "ab", ""];

/// The random choices for one operation: its kind, two values, its start, the delays until it takes
/// effect and until it ends, and whether its response is lost or corrupted.
type RandomChoices = (u8, (usize, usize), (u64, u64, u64), u8);

/// Builds the history of a correct store, except that a few responses are lost and a few are wrong.
fn history(model: Model, draws: &[RandomChoices]) -> Vec<Operation> {
    let mut order: Vec<&RandomChoices> = draws.iter().collect();
    order.sort_by_key(|(_, _, (start, wait, _), _)| start + wait);
    let mut current = (model == Model::Kv).then(String::new);
    let operations = order.into_iter().map(
        |(kind, (a, b), (start, wait, response_delay), fault_roll)| {
            let text = |at: usize| TEXTS[at].to_owned();
            let value = |at: usize| (model == Model::Kv || at < 3).then(|| text(at));
            let is_lost = *fault_roll < 3;
            let happens = *fault_roll != 0;
            let is_wrong = *fault_roll == 3;
            let action = match (kind, model) {
                (0, _) if is_wrong => Action::Read { result: value(*a) },
                (0, _) => Action::Read {
                    result: current.clone(),
                },
                (1, _) => Action::Write { value: value(*a) },
                (_, Model::Kv) => Action::Append { text: text(*a) },
                (_, Model::Register) => Action::Cas {
                    expected: value(*a),
                    new: value(*b),
                    changed: (current == value(*a)) != is_wrong,
                },
            };
            if happens {
                current =
                    apply(&current, &action, true).expect("a pending operation is always valid");
            }
            Operation {
                client: 0,
                key: String::new(),
                action,
                start: *start,
                end: (!is_lost).then_some(start + wait + response_delay),
            }
        },
    );
    operations.collect()
}

pub fn histories() -> impl Strategy<Value = (Model, Vec<Operation>)> {
    let model = prop_oneof![Just(Model::Register), Just(Model::Kv)];
    let times = (0..16u64, 0..5u64, 0..5u64);
    let draw = (0..3u8, (0..4usize, 0..4usize), times, 0..12u8);
    (model, prop::collection::vec(draw, 1..8))
        .prop_map(|(model, draws)| (model, history(model, &draws)))
}

fn config(cases: u32) -> Config {
    Config {
        cases,
        failure_persistence: None,
        ..Config::default()
    }
}

proptest! {
    #![proptest_config(config(20_000))]

    #[test]
    fn the_verdict_is_that_of_all_orders((model, history) in histories()) {
        prop_assert_eq!(
            first_violation_by_checker(model, &history),
            first_unexplained(model, &history, apply)
        );
    }

    #[test]
    fn possible_results_are_those_that_an_order_explains((model, mut history) in histories()) {
        let verdict = check(model, &history, &mut || true);
        if let Verdict::NotLinearizable { operation, possible, .. } = verdict
            && let Action::Read { .. } = history[operation].action
        {
            let last = (history[operation].end.expect("a response"), operation);
            let mut candidates: Vec<Value> = TEXTS.map(|text| Some(text.to_owned())).to_vec();
            candidates.push(None);
            candidates.extend(possible.iter().cloned());
            for result in candidates {
                history[operation].action = Action::Read { result: result.clone() };
                let is_possible = is_linearizable(model, &history, last, apply);
                // The list may omit strings that appends could produce.
                if model == Model::Register || !is_possible {
                    prop_assert_eq!(possible.contains(&result), is_possible, "{:?}", result);
                }
            }
        }
    }
}

/// Changing a single rule of the reference model must make it disagree with the checker, which
/// shows that the comparison above can detect a bug.
#[test]
fn canary_a_wrong_model_is_caught() {
    let wrong: [(&str, Apply); 4] = [
        (
            "a cas that ignores what it expects",
            |current, action, pending| match action {
                Action::Cas { new, .. } => Some(new.clone()),
                _ => apply(current, action, pending),
            },
        ),
        (
            "an append that replaces",
            |current, action, pending| match action {
                Action::Append { text } => Some(Some(text.clone())),
                _ => apply(current, action, pending),
            },
        ),
        (
            "a write that is lost on a key that was written",
            |current, action, pending| match action {
                Action::Write { .. } if current.is_some() => Some(current.clone()),
                _ => apply(current, action, pending),
            },
        ),
        ("a read that may return anything", |current, action, _| {
            apply(current, action, true)
        }),
    ];
    for (rule, wrong) in wrong {
        let found = TestRunner::new(config(20_000)).run(&histories(), |(model, history)| {
            prop_assert_eq!(
                first_violation_by_checker(model, &history),
                first_unexplained(model, &history, wrong)
            );
            Ok(())
        });
        assert!(found.is_err(), "{rule} was not noticed");
    }
}
