//! The clients' responses, in sentences.

use faultline_consistency::linearizability::{Action, Operation};
use faultline_runtime::Scene;
use faultline_runtime::panels::newest;
use faultline_sim::{NodeId, Time};

use super::Kv;
use super::checker::value;
use super::freshness::number;
use crate::past::Events;

pub(super) fn latest_events(run: &Scene<Kv>, count: usize) -> Events {
    let mut events = run.system.leadership.events(run.now(), count);
    // Find the latest responses for each client separately. Operations are sorted by start time,
    // which is also the order of their responses only within one client.
    for client in run.config().clients() {
        let all = run.operations().iter().rev();
        let client_operations = all.filter(|operation| operation.client == u64::from(client.0));
        events.extend(
            client_operations
                .filter_map(|operation| response(run, client, operation))
                .take(count),
        );
    }
    events.extend(run.system.journal.latest(count));
    newest(events, count)
}

fn response(run: &Scene<Kv>, client: NodeId, operation: &Operation) -> Option<(Time, String)> {
    let [began, ended] = [operation.start, operation.end?].map(Time::from_nanos);
    let name = run.name(client);
    let key = &operation.key;
    let value = value(operation).map_or(0, number);
    let sentence = match operation.action {
        Action::Read { .. } if run.system.commits.is_stale(key, value, began) => {
            format!("{name} reads {key} = {value}, which is stale.")
        }
        Action::Read { .. } => format!("{name} reads {key} = {value}."),
        _ => format!("{name}'s write of {key} = {value} is acknowledged."),
    };
    // The history separates simultaneous events by a nanosecond, so an end time can be just after
    // the present. Clamp it.
    Some((ended.min(run.now()), sentence))
}
