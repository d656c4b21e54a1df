//! Queries on a run that let a fault search inject a fault at a critical moment, and then check the
//! damage.

use faultline_runtime::Lab;
use faultline_sim::NodeId;

use crate::Studio;
use crate::design::Kind;
use crate::event::Event;
use crate::message::{Change, Operation, Outcome, RequestId};
use crate::status::unflushed;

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

/// The write that one of a part's machines has just confirmed, and the machine that asked.
fn just_confirmed(lab: &Lab, part: usize) -> Option<(RequestId, NodeId)> {
    let run = lab.scene::<Studio>();
    let &(at, node, Event::Replied { id, to, answer, .. }) = run.log().next_back()? else {
        return None;
    };
    let is_write = matches!(answer.outcome, Outcome::Value(value) if value.write == id);
    (is_write && at == run.now() && run.system.part_of(node) == part).then_some((id, to))
}

/// Whether a database has just confirmed a write that it has not flushed.
pub fn confirms_unflushed(lab: &Lab, part: usize) -> bool {
    just_confirmed(lab, part)
        .is_some_and(|(id, _)| unflushed(lab.scene(), part).any(|other| other == id))
}

/// Whether a client has just been told that a write succeeded, which a database has not flushed.
pub fn client_trusts_unflushed(lab: &Lab, part: usize) -> bool {
    let run = lab.scene::<Studio>();
    let mut latest = run.log().rev().take_while(|(at, ..)| *at == run.now());
    latest.any(|(.., event)| match event {
        Event::Finished { request, answer } if !request.is_read() => {
            answer.outcome.failure().is_none() && unflushed(run, part).any(|id| id == request.id)
        }
        _ => false,
    })
}

/// The write whose survival has just come to depend on `machines`, because one of them has
/// confirmed it, or a queue elsewhere has dropped its copy.
pub fn just_entrusted(lab: &Lab, machines: &[NodeId]) -> Option<RequestId> {
    let run = lab.scene::<Studio>();
    let mut latest = run.log().rev().take_while(|(at, ..)| *at == run.now());
    latest.find_map(|(_, node, event)| {
        let is_selected = machines.contains(node);
        let id = match *event {
            Event::Replied { id, answer, .. }
                if is_selected && answer.outcome.failure().is_none() =>
            {
                id
            }
            Event::Dequeued { id } | Event::Unmirrored { id } if !is_selected => id,
            _ => return None,
        };
        run.system.audit.fewest_copies(id).map(|_| id)
    })
}

/// Whether one of a write's stores has no copy of it, in a database or a queue.
pub fn lacks_copy(lab: &Lab, write: RequestId) -> bool {
    lab.scene::<Studio>().system.audit.fewest_copies(write) == Some(0)
}

/// Whether a write was confirmed, and is gone.
pub fn write_is_lost(lab: &Lab, write: RequestId) -> bool {
    lab.scene::<Studio>().system.audit.is_lost(write)
}

/// Whether the provider at the end of a connection has just sent it the reply to a payment.
pub fn is_charging(lab: &Lab, connection: usize) -> bool {
    let studio = &lab.scene::<Studio>().system;
    let ends = &studio.design().connections[connection];
    just_confirmed(lab, ends.to).is_some_and(|(_, caller)| studio.part_of(caller) == ends.from)
}

/// How many charges a provider has recorded.
pub fn charges(lab: &Lab, part: usize) -> u32 {
    let run = lab.scene::<Studio>();
    run.disk(run.config().parts[part].node(0)).store.length()
}

/// How many confirmed writes the connections' `requests` settings have kept from every store.
pub fn unstored_writes(lab: &Lab) -> u64 {
    lab.scene::<Studio>().system.audit.findings.unstored_writes
}

/// How many reads could not see their own group's write, because it had gone to another store.
pub fn misdirected_own_reads(lab: &Lab) -> u64 {
    let findings = &lab.scene::<Studio>().system.audit.findings;
    findings.misdirected_own_reads
}
