//! Finds the part to blame for the main problem, which the picture highlights.
//!
//! This makes the same checks as the diagnosis in the same order, but gathers no evidence, so that
//! the code first downloaded for a lesson can leave out the rest of the diagnosis.

use faultline_runtime::Scene;

use super::traffic::{self, Origin};
use super::{
    HIGH_FAILURE_SHARE, Hindrance, MIN_FAILURE_SHARE, data, load, machines, queues, shards, trace,
};
use crate::Studio;
use crate::design::Kind;
use crate::moment::Moment;

/// The same as [`Diagnosis::culprit`](super::Diagnosis::culprit).
pub(crate) fn culprit(run: &Scene<Studio>, moment: &Moment) -> Option<usize> {
    if run.system.memory.exhaustion().is_some() {
        return None;
    }
    let first_part =
        |predicate: &dyn Fn(usize) -> bool| moment.parts().find(|part| predicate(*part));
    let is_required = |part: usize| !moment.is_optional(part);
    let root = |connection| trace::root(moment, connection);
    let bottleneck =
        |connection| trace::undersized(run, moment, connection).unwrap_or_else(|| root(connection));
    let loss = data::loss(run, moment);
    let urgent = machines::unavailable_parts(moment)
        .into_iter()
        .find(|part| is_required(*part))
        .or(loss.filter(|loss| loss.is_fresh).map(|loss| loss.part))
        .or_else(|| {
            first_part(&|part| {
                is_required(part) && shards::primary_lacking_replicas(moment, part).is_some()
            })
        })
        .or_else(|| {
            first_part(&|part| {
                is_required(part) && machines::misrouting(run, moment, part).is_some()
            })
        })
        .or_else(|| trace::connection_holding_workers(moment).map(bottleneck))
        .or_else(|| {
            moment
                .order
                .iter()
                .copied()
                .rfind(|part| is_required(*part) && load::is_overloaded(moment, *part))
        })
        .or_else(|| trace::connection_holding_calls(moment).map(bottleneck));
    if urgent.is_some() {
        return urgent;
    }
    if let Some(queue) = first_part(&|part| queues::is_behind(moment, part)) {
        let delivery = moment
            .rejected(queue)
            .and(moment.design.outgoing(queue).next())?;
        return Some(moment.ends(delivery).1);
    }
    let failing = traffic::origin(run, moment).map(|origin| match origin {
        Origin::Rejection(part) => Some(part),
        Origin::Further(connection) => Some(root(connection)),
        Origin::Timeouts(_, Some(Hindrance::Returned(_))) => None,
        Origin::Timeouts(connection, _) => Some(moment.ends(connection).1),
    });
    if let Some(part) = failing.filter(|_| moment.failing() >= HIGH_FAILURE_SHARE) {
        return part;
    }
    let has_unresponsive_machine = |part| {
        moment
            .machines(part)
            .iter()
            .any(|machine| moment.is_unresponsive(machine))
    };
    let first_with_unresponsive =
        |kind| first_part(&|part| moment.kind(part) == kind && has_unresponsive_machine(part));
    if first_with_unresponsive(Kind::Cache).is_some() {
        return None;
    }
    if traffic::are_many_late(moment) {
        return traffic::late_dependency_connection(run, moment)
            .map(root)
            .or_else(|| Some(traffic::late_cause(run, moment)?.1));
    }
    let is_coping =
        first_part(&|part| is_required(part) && has_unresponsive_machine(part)).is_some();
    loss.map(|loss| loss.part)
        .or_else(|| Some(data::duplicates(moment)?.part))
        .or_else(|| first_with_unresponsive(Kind::Clients))
        .or(failing
            .flatten()
            .filter(|_| !is_coping && moment.failing() >= MIN_FAILURE_SHARE))
}

/// The part that the picture highlights at a run's cursor.
pub fn highlighted(run: &Scene<Studio>) -> Option<usize> {
    culprit(run, &Moment::of(run))
}
