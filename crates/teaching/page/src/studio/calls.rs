//! Notes on the less obvious behaviour of a service's calls.

use faultline_studio::design::settings::{Calls, Excess, Service, Waiting};
use faultline_studio::design::{Design, Kind};
use faultline_systems::text::pluralise;

/// Explains how a connection's settings affect its caller, where that often surprises people.
pub fn advice(design: &Design, connection: usize) -> Option<String> {
    warning(design, connection).or_else(|| describe_limit(design, connection))
}

fn describe_limit(design: &Design, connection: usize) -> Option<String> {
    let link = design.link(connection);
    let from = design.parts[design.connections[connection].from].label();
    let guard = match link.excess {
        Excess::Refuse => "bulkhead",
        Excess::Wait => "pool",
    };
    let calls = pluralise(link.max_calls, "call");
    (link.max_calls > 0)
        .then(|| format!("This {guard} allows {calls} at once per instance of {from}."))
}

fn warning(design: &Design, connection: usize) -> Option<String> {
    let call = &design.connections[connection];
    let link = design.link(connection);
    let [from, to] = [call.from, call.to].map(|part| design.parts[part].label());
    if design.ends(connection).1 == Kind::Outside && link.requests.has_payments() {
        return (!link.pass_key)
            .then(|| format!("Without the key, {to} cannot tell a retry from a new payment."));
    }
    if !design.can_cascade(connection) {
        return None;
    }
    let service = Service::read(&design.parts[call.from].settings);
    let is_limited = (1..service.workers * link.fan_out).contains(&link.max_calls);
    (service.waiting == Waiting::Hold && link.optional && !is_limited).then(|| {
        format!(
            "A slow call has not failed, so {from} still waits for it. Allow fewer calls at once \
             to keep some workers free."
        )
    })
}

/// Whether the order of a part's calls makes a difference.
pub fn are_ordered(design: &Design, part: usize) -> bool {
    let caller = &design.parts[part];
    caller.kind == Kind::Service
        && design.branches(part)
        && Service::read(&caller.settings).calls == Calls::Sequence
}

/// Describes the caller of a new part that is a further dependency, and any other changes made for
/// it.
pub(super) fn describe_new(old: &Design, new: &Design, part: usize) -> Option<String> {
    let call = new
        .incoming(part)
        .find(|&call| call >= old.connections.len())?;
    let caller = new.connections[call].from;
    let [from, to] = [caller, part].map(|part| new.parts[part].label());
    Some(match new.ends(call) {
        (_, Kind::Outside) => {
            let mut groups = old.parts_of(Kind::Clients);
            let changed = groups.find(|&group| old.parts[group] != new.parts[group]);
            let traffic = changed.map(|group| &new.parts[group]).map(|group| {
                let share = group.settings.int("payments");
                format!(
                    ", which are now {share}% of the requests from {}",
                    group.label()
                )
            });
            format!(
                "{from} calls {to} for payments{}.",
                traffic.unwrap_or_default()
            )
        }
        _ if !new.branches(caller) => return None,
        (Kind::Service, Kind::Database) => format!(
            "{from} now uses {to} too, as a separate store. To split the keys instead, undo this \
             and add a shard router."
        ),
        (Kind::Service, Kind::Service) => match new.parts[caller].settings.read("waiting") {
            Waiting::Hold => format!("{from} now calls {to} too."),
            Waiting::Free => format!(
                "{from} now calls {to} too. Select {from} to choose whether waiting holds a worker."
            ),
        },
        _ => return None,
    })
}
