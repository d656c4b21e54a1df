//! Describes machines that cannot answer, and the faults that a finding does not account for.

use faultline_runtime::text::{capitalised, counted, listed};

use super::health::{busiest, failures_so_far};
use super::words::{is_numbered, rounded};
use super::{Draft, Names, Topic};
use crate::design::zone_letter;
use crate::diagnosis::{
    ActiveFault, CacheDown, Condition, DeadInstance, Health, Impact, Outage, Routing, Survival,
    Traffic, Workaround,
};
use crate::status::ZoneState;

/// More faults than this are only counted.
const NAMED_FAULTS_MAX: usize = 3;

pub(super) fn outage(names: Names, outage: &Outage) -> Draft {
    let part = outage.machines.part;
    let effect = match outage.impact {
        Impact::NoRequests => "that group of clients is making no requests".to_owned(),
        Impact::PilingUp(queue) => format!("writes are piling up in {}", names.part(queue)),
        Impact::NoDeliveries(queue) => format!("{} cannot deliver writes", names.part(queue)),
        Impact::Optional => format!(
            "optional calls that need {} go unanswered",
            names.part(part)
        ),
        Impact::Unanswered if is_numbered(&names.0.parts[part]) => {
            format!("requests that need {} go unanswered", names.part(part))
        }
        Impact::Unanswered => "requests that need it go unanswered".to_owned(),
    };
    let cause = format!("{}, so ", names.fault(&outage.machines));
    Draft::new(Topic::Outage, [&cause, &effect, "."])
}

pub(super) fn dead_instance(names: Names, dead: &DeadInstance) -> Draft {
    let sends = |balancer| format!("{} still sends requests there", names.part(balancer));
    let (effect, reason) = match dead.routing {
        Routing::Unnoticed(balancer) => (sends(balancer), "its health checks have not noticed yet"),
        Routing::Unchecked(balancer) => (sends(balancer), "it has no health checks"),
        Routing::Undiscovered => (
            "requests still go there".to_owned(),
            "service discovery has not noticed yet",
        ),
        Routing::Unbalanced => (
            "requests still go there".to_owned(),
            "no load balancer sends them to the other instances",
        ),
    };
    let cause = format!("{}, but ", names.fault(&dead.machines));
    Draft::new(
        Topic::Outage,
        [&cause, &effect, &format!(", because {reason}.")],
    )
}

pub(super) fn cache_down(names: Names, cache: &CacheDown, health: &Health) -> Draft {
    let cause = format!(
        "{}, so look-ups there time out and ",
        names.fault(&cache.machines)
    );
    let effect = if cache.is_whole_cache {
        "every one is a miss"
    } else {
        "reads of those keys are misses"
    };
    let draft = Draft::new(Topic::Survived, [&cause, effect, "."]);
    match health.second.failed {
        0 if health.has_overdue || health.second.overdue > 0 => {
            draft.then(Some("Requests are running late".to_owned()))
        }
        0 => draft.detail(busiest(names, health)),
        failed => draft.then(Some(format!(
            "Requests are failing at {} a second",
            rounded(failed.into())
        ))),
    }
}

fn zone_fault(zone: u32, state: ZoneState) -> String {
    let predicate = match state {
        ZoneState::Up => "is up",
        ZoneState::Lost => "is lost",
        ZoneState::CutOff => "is cut off",
        ZoneState::Unpowered => "has no power",
    };
    format!("zone {} {predicate}", zone_letter(zone))
}

pub(super) fn survival(names: Names, survival: &Survival, health: &Health) -> Draft {
    let machines = &survival.machines.machines;
    if let (_, shared @ Condition::Zone(zone, state)) = machines[0]
        && machines.iter().all(|(_, condition)| *condition == shared)
        && health.traffic == Traffic::Answered
        && !matches!(
            survival.workaround,
            Workaround::Failover { is_alone: true, .. }
        )
    {
        let cause = format!("{}, but ", capitalised(&zone_fault(zone, state)));
        return Draft::new(
            Topic::Survived,
            [&cause, "requests are being answered without it", "."],
        )
        .then(Some(failures_so_far(health)))
        .detail(busiest(names, health));
    }
    let cause = format!("{}, but ", names.fault(&survival.machines));
    let draft_with =
        |effect: String, rest: &str| Draft::new(Topic::Survived, [&cause, &effect, rest]);
    let draft = match survival.workaround {
        Workaround::Failover {
            primary,
            is_synchronous,
            is_alone,
        } => {
            let name = names.machine(primary);
            let rest = if is_synchronous && is_alone {
                format!(
                    ", and no confirmed write was lost. {name} now confirms writes alone, with no second copy."
                )
            } else if is_synchronous {
                ", and with synchronous replication no confirmed write was lost.".to_owned()
            } else {
                ". No confirmed write was lost this time, although asynchronous replication cannot promise that.".to_owned()
            };
            draft_with(format!("{name} has taken over"), &rest)
        }
        Workaround::SamePrimary(primary) => draft_with(
            format!("{} is still the primary", names.machine(primary)),
            ".",
        ),
        Workaround::OtherServices => {
            draft_with("requests now go to another service".to_owned(), ".")
        }
        Workaround::OtherInstances { left, all } => draft_with(
            format!("{} carries on", names.part(survival.machines.part)),
            &format!(" with {left} of its {all} instances."),
        ),
    };
    draft.detail(Some(failures_so_far(health)))
}

/// Adds the faults that are in effect, apart from those that have been `mentioned`.
pub(super) fn add_unmentioned(
    names: Names,
    draft: Draft,
    all: &[ActiveFault],
    mentioned: &[ActiveFault],
) -> Draft {
    let others: Vec<_> = all
        .iter()
        .filter(|fault| !mentioned.contains(fault))
        .collect();
    let describe = |fault: &&ActiveFault| match **fault {
        ActiveFault::Crash(node) => format!("{} is down", names.machine(node)),
        ActiveFault::Pause(node) => format!("{} is paused", names.machine(node)),
        ActiveFault::Slow(node) => format!("{} is slow", names.machine(node)),
        ActiveFault::AllSlow(part) => format!("{} is slow", names.part(part)),
        ActiveFault::Zone(zone, state) => zone_fault(zone, state),
        ActiveFault::PowerCut => "the power is cut".to_owned(),
        ActiveFault::Partition => "the network is partitioned".to_owned(),
        ActiveFault::Loss => "messages are being lost".to_owned(),
        ActiveFault::Delay => "messages are being delayed".to_owned(),
        ActiveFault::Duplication => "messages are being duplicated".to_owned(),
    };
    let other = if others.len() < all.len() {
        "other "
    } else {
        ""
    };
    let count = match others.len() {
        0 => return draft,
        1 => format!(" There is one {other}fault"),
        count => format!(" There are {count} {other}faults"),
    };
    let full = match others.len() {
        ..=NAMED_FAULTS_MAX => format!("{count}: {}.", listed(others.iter().map(describe), "and")),
        _ => format!("{count}."),
    };
    draft.with_clause(&full, &format!("{count}."))
}

/// Names the open breakers, if there are any.
pub(super) fn open_breakers(names: Names, breakers: &[usize]) -> Option<String> {
    Some(match breakers {
        [] => return None,
        [only] => format!("{} is open", names.subject(*only)),
        [first, rest @ ..] => {
            let others = counted(rest.len() as u64, "other breaker", "other breakers");
            format!("{} and {others} are open", names.subject(*first))
        }
    })
}

/// Names the open breakers on connections, if there are any.
pub(super) fn open_circuits(names: Names, circuits: &[(usize, usize)]) -> Option<String> {
    match *circuits {
        [] => None,
        [(from, to)] => Some(format!(
            "A breaker from {} to {} is open",
            names.part(from),
            names.part(to)
        )),
        _ => Some(format!(
            "Breakers are open on {} connections",
            circuits.len()
        )),
    }
}
