//! What a fault search needs to see in order to strike at a telling moment, and to show the harm.

use faultline_design::Kind;
use faultline_runtime::Lab;
use faultline_sim::NodeId;

use crate::Studio;
use crate::message::{Change, Operation, RequestId};

/// The write or payment that a primary has stored at this very instant, if this machine has yet to
/// finish its share of the work: copying it, passing on the reply or forgetting the old value.
pub fn write_in_progress(lab: &Lab, node: NodeId) -> Option<Operation> {
    let run = lab.scene::<Studio>();
    let plan = run.config();
    plan.design.parts_of(Kind::Database).find_map(|part| {
        let store = &run.disk(run.system.audit.primary(part)).store;
        let record = match store.entry(store.length())?.change {
            Change::Write(record) if record.value.stored == run.now() => record,
            _ => return None,
        };
        let is_involved = match plan.kind_of(node) {
            Kind::Database => plan.part_of(node) == part,
            Kind::Cache => true,
            _ => run.node(node).is_calling_for(record.request.id),
        };
        is_involved.then_some(record.request.operation)
    })
}

/// The write that has waited longest in this machine of a queue.
pub fn oldest_queued(lab: &Lab, node: NodeId) -> Option<RequestId> {
    Some(lab.scene::<Studio>().disk(node).backlog.oldest()?.id)
}
