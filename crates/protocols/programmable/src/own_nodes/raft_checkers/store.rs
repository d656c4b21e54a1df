//! Checks on a replicated store as its clients see it, apart from linearizability.

use faultline_consistency::linearizability::{Action, Operation};
use faultline_runtime::Lab;
use faultline_runtime::checker::Violation;
use faultline_sim::{NodeId, Time};

use super::super::OwnNodes;
use super::period::{periods, working_periods};
use super::{names, seconds};
use crate::host::calls::at_request;
use crate::host::history::Request;
use crate::host::workload::register::letter;

pub fn needs_majority(lab: &Lab, _: f64) -> Result<(), Violation> {
    for period in periods(lab)
        .iter()
        .filter(|period| period.majority.is_empty())
    {
        for operation in lab.shared_operations() {
            let is_write = matches!(
                operation.action,
                Action::Write { .. } | Action::Cas { changed: true, .. }
            );
            let is_inside = |end: &Time| start(operation) >= period.from && *end <= period.to;
            if let Some(end) = end(operation).filter(|end| is_write && is_inside(end)) {
                let text = format!(
                    "{} was acknowledged at {}, although no majority had been connected since {}. \
                     At most half of the nodes can have stored it.",
                    describe_write(lab, operation),
                    seconds(end),
                    seconds(period.from)
                );
                return Err(at_first(Violation::new(text).at(end), lab, |request| {
                    request.client == NodeId(operation.client as u32) && request.end == Some(end)
                }));
            }
        }
    }
    Ok(())
}

pub fn is_available(lab: &Lab, limit: f64) -> Result<(), Violation> {
    // The history records a rejected request as a compare-and-set that failed.
    let operations = lab.shared_operations().iter();
    let served = operations
        .filter(|operation| !matches!(operation.action, Action::Cas { changed: false, .. }));
    let answers: Vec<_> = served.filter_map(|operation| end(operation)).collect();
    let (periods, limit) = working_periods(lab, limit);
    for period in periods {
        let starts = answers.iter().copied().filter(|at| *at > period.from);
        for from in [period.from].into_iter().chain(starts) {
            let to = from + limit;
            if to <= period.to && !answers.iter().any(|at| from < *at && *at <= to) {
                let text = format!(
                    "{} were running and connected, but no read or write succeeded from {} to {}.",
                    names(&period.majority),
                    seconds(from),
                    seconds(to)
                );
                let violation = Violation::new(text).at(to).on_node(period.majority[0]);
                return Err(at_first(violation, lab, |request| {
                    period.majority.contains(&request.node)
                        && request.received.is_some_and(|at| (from..to).contains(&at))
                        && !request.is_ok()
                }));
            }
        }
    }
    Ok(())
}

/// Points a violation at the first request that matches `predicate`.
fn at_first(violation: Violation, lab: &Lab, predicate: impl Fn(&Request) -> bool) -> Violation {
    let mut requests = lab.scene::<OwnNodes>().system.judge.history.iter();
    match requests.find(|request| predicate(request)) {
        Some(request) => at_request(violation, lab, request),
        None => violation,
    }
}

fn start(operation: &Operation) -> Time {
    Time::from_nanos(operation.start)
}

fn end(operation: &Operation) -> Option<Time> {
    operation.end.map(Time::from_nanos)
}

/// Describes a write or a compare-and-set, as in "c2's write of x = 3".
fn describe_write(lab: &Lab, operation: &Operation) -> String {
    let client = lab
        .scene::<OwnNodes>()
        .name(NodeId(operation.client as u32));
    let key = letter(operation.key.parse().unwrap_or(0));
    match &operation.action {
        Action::Write { value: Some(value) } => format!("{client}'s write of {key} = {value}"),
        Action::Cas {
            expected: Some(from),
            new: Some(to),
            ..
        } => {
            format!("{client}'s compare-and-set of {key} from {from} to {to}")
        }
        _ => format!("{client}'s compare-and-set of {key}"),
    }
}
