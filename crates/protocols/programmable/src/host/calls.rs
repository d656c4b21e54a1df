//! Links a failed check (a `Violation`) to the handler call in which a node received or answered a
//! client's request.

use faultline_runtime::Lab;
use faultline_runtime::checker::{Call, Violation, field};
use faultline_sim::{Entry, Kind};

use super::history::{Request, seconds};

/// Whether a field of an entry's message holds the request's ID.
fn refers_to(entry: &Entry, name: &str, request: &Request) -> bool {
    field(entry, name).and_then(|id| id.parse().ok()) == request.body.number("msg_id")
}

/// Whether an entry delivers a request, or a copy of it, to the last node that the client tried.
pub fn delivers(entry: &Entry, request: &Request) -> bool {
    matches!(entry.kind, Kind::Delivered { from, .. } if from == request.client)
        && entry.node == Some(request.node)
        && refers_to(entry, "msg_id", request)
}

/// The call that received a request.
fn receipt(lab: &Lab, request: &Request) -> Option<Call> {
    Call::of(
        lab.entries(0, usize::MAX)
            .find(|entry| delivers(entry, request))?,
    )
}

/// The call that answered a request. A node may have rejected the request earlier, so the response
/// that completed it is preferred.
fn response(lab: &Lab, request: &Request) -> Option<Call> {
    let responses = lab.entries(0, usize::MAX).filter(|entry| {
        matches!(entry.kind, Kind::Sent { to, .. } if to == request.client)
            && entry.node == Some(request.responder)
            && refers_to(entry, "in_reply_to", request)
    });
    Call::of(responses.min_by_key(
        |entry| !matches!(entry.kind, Kind::Sent { arrives, .. } if arrives == request.end),
    )?)
}

/// Points at the call that answered a request, or else at the one that received it, and says so.
pub fn at_request(violation: Violation, lab: &Lab, request: &Request) -> Violation {
    let answered = response(lab, request).map(|call| (call, "answered"));
    let Some((call, verb)) = answered.or_else(|| Some((receipt(lab, request)?, "received"))) else {
        return violation.on_node(request.node);
    };
    let names = lab.node_names();
    let node = &names[call.node.index()];
    let client = &names[request.client.index()];
    let kind = request.body.kind();
    let at = seconds(call.at);
    violation
        .in_call(call)
        .and(&format!("{node} {verb} {client}'s {kind} request at {at}."))
}
