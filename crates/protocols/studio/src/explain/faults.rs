//! Machines that have crashed, are paused or are cut off, and what still works without them.

use faultline_design::{Kind, settings};
use faultline_runtime::text::{counted, listed};
use faultline_sim::Status as State;

use super::words::{duration, is_numbered, percent, rounded};
use super::{Explanation, Moment, Topic, is_primary};
use crate::status::Role;

/// A shard's keys are called popular if they get so many times an even share of requests.
const POPULAR: f64 = 1.15;
/// Only very long names make a sentence longer than this, and it then leaves out the takeover.
const LONGEST: usize = 260;

/// What has happened to a part's machines, such as "A1 has crashed"; none if all can answer.
pub(super) fn fault(moment: &Moment, part: usize) -> Option<String> {
    let machines = moment.machines(part).iter();
    let out: Vec<_> = machines
        .filter(|machine| !moment.can_answer(machine) && machine.role != Role::Spare)
        .collect();
    let state = out.first()?.state;
    let [one, several] = match state {
        _ if out.iter().any(|machine| machine.state != state) => ["", "are not responding"],
        State::Down => ["has crashed", "have crashed"],
        State::Paused => ["is paused", "are paused"],
        State::Up => ["is cut off", "are cut off"],
    };
    Some(match out.len() {
        1 if is_numbered(moment.kind(part)) => format!("{} {one}", out[0].name),
        1 => format!("{} {one}", moment.subject(part)),
        2 | 3 => format!(
            "{} {several}",
            listed(out.iter().map(|machine| &machine.name), "and")
        ),
        count => format!("{count} machines of {} {several}", moment.called(part)),
    })
}

/// The first part that is out, since nothing reaches those behind it.
pub(super) fn outage(moment: &Moment) -> Option<Explanation> {
    let mut parts = moment.order.iter().copied();
    let part = parts.find(|part| moment.kind(*part) != Kind::Cache && moment.is_out(*part))?;
    let is_consumer = moment
        .callers(part)
        .all(|caller| moment.kind(caller) == Kind::Queue);
    let effect = match moment.kind(part) {
        Kind::Database => return Some(no_primary(moment, part)),
        Kind::Clients => "that group of clients is making no requests".to_owned(),
        _ if is_consumer => "writes are piling up in the queue".to_owned(),
        Kind::Service => format!("requests that need {} go unanswered", moment.called(part)),
        _ => "requests that need it go unanswered".to_owned(),
    };
    let cause = format!("{}, so ", fault(moment, part)?);
    Some(Explanation::new(
        Topic::Outage,
        part,
        [&cause, &effect, "."],
    ))
}

fn no_primary(moment: &Moment, part: usize) -> Explanation {
    let machines = moment.machines(part);
    let has_replica = machines
        .iter()
        .any(|machine| machine.role == Role::Replica && moment.can_answer(machine));
    let running = machines
        .iter()
        .filter(|machine| machine.state == State::Up)
        .count();
    let lacks_majority = machines.len() > 2 && 2 * running <= machines.len();
    let (cause, name) = match fault(moment, part) {
        Some(fault) => (format!("{fault}, so "), moment.called(part)),
        None => (String::new(), moment.subject(part)),
    };
    let (state, remark) = match (
        has_replica,
        settings::Database::read(moment.settings(part)).failover,
    ) {
        _ if machines.iter().any(is_primary) => ("has no primary within reach", ""),
        (true, true) if lacks_majority => ("has no primary", ", and too few machines to elect one"),
        (true, true) => ("has no primary", " for now"),
        (true, false) => ("has no primary", ", and failover is off"),
        (false, _) => ("is down", ""),
    };
    let effect = fate_of_requests(moment, part);
    let others = || {
        moment
            .design
            .parts_of(Kind::Database)
            .filter(|other| *other != part && moment.machines(*other)[0].role != Role::Spare)
    };
    let is_well = |other: usize| {
        let keys = &moment.status.parts[other].keys;
        !moment.is_out(other) && keys.failed_reads + keys.failed_writes == 0.0
    };
    let elsewhere = match (others().count(), others().all(is_well)) {
        (0, _) => "",
        (1, true) => " The other shard is unaffected.",
        (_, true) => " The other shards are unaffected.",
        (_, false) => " Requests for other keys are failing too.",
    };
    let say = |remark: &str| {
        Explanation::new(
            Topic::Outage,
            part,
            [
                &cause,
                &format!("{name} {state}"),
                &format!("{remark}. {effect}.{elsewhere}"),
            ],
        )
    };
    takeover(moment, part)
        .map(|remark| say(&remark))
        .filter(|said| said.text.chars().count() <= LONGEST)
        .unwrap_or_else(|| say(remark))
        .remarking(
            popular_keys(moment, part, others().count() + 1).filter(|_| others().all(is_well)),
        )
}

/// Promises a failover only if nothing but the detection delay stands in its way.
fn takeover(moment: &Moment, part: usize) -> Option<String> {
    let (machines, database) = (
        moment.machines(part),
        settings::Database::read(moment.settings(part)),
    );
    let running = || machines.iter().filter(|machine| machine.state == State::Up);
    let voters: Vec<_> = running()
        .filter(|machine| moment.in_sync.contains(&machine.node))
        .collect();
    let has_witness = moment.callers(part).any(|caller| !moment.is_out(caller));
    let successor = match voters[..] {
        [only] if machines.len() == 2 && has_witness => &*only.name,
        _ if 2 * voters.len() > machines.len() => "a replica",
        _ => return None,
    };
    let is_waiting = running().count() < machines.len()
        && running().all(|machine| machine.role == Role::Replica);
    (database.failover && is_waiting && moment.cuts.is_empty()).then(|| {
        format!(
            " until {successor} takes over after the {} detection delay",
            duration(database.failover_after)
        )
    })
}

/// Why the loss of one of so many shards costs more than its even share of requests.
fn popular_keys(moment: &Moment, part: usize, shards: usize) -> Option<String> {
    let (keys, second) = (&moment.status.parts[part].keys, moment.second());
    let own =
        keys.cached_reads + keys.other_reads + keys.failed_reads + keys.writes + keys.failed_writes;
    let all = f64::from(second.succeeded + second.failed);
    // The share means little in light traffic, or while many requests have yet to time out.
    let is_steady = all >= 100.0 && (all - f64::from(second.requests)).abs() < 0.1 * all;
    let is_skewed = moment.design.parts_of(Kind::Clients).any(|clients| {
        settings::Clients::read(moment.settings(clients)).popularity
            != settings::Popularity::Uniform
    });
    (is_steady && is_skewed && own * shards as f64 > POPULAR * all).then(|| {
        format!(
            " Popular keys give this one {} of requests.",
            percent(own / all)
        )
    })
}

/// What becomes of the requests for the keys of a database that has no primary.
fn fate_of_requests(moment: &Moment, part: usize) -> String {
    let (design, keys) = (&moment.design, &moment.status.parts[part].keys);
    let is_working = |kind| design.parts_of(kind).any(|part| !moment.is_out(part));
    // A long timeout or a retry may yet see them through.
    let fail = if keys.failed_reads + keys.failed_writes > 0.0 {
        "fail"
    } else {
        "go unanswered"
    };
    let (writes, also) = match is_working(Kind::Queue) {
        true => ("wait in the queue", "and its writes wait in the queue"),
        false => (fail, "as do its writes"),
    };
    if moment.reads_from_replica(part) {
        return format!("Replicas still answer reads, but writes {writes}");
    }
    if !is_working(Kind::Cache) {
        return format!("Reads of its keys {fail}, {also}");
    }
    if keys.cached_reads == 0.0 {
        return format!("Reads of its keys that miss the cache {fail}, {also}");
    }
    // Hits end at once and misses only when they time out, so an early share would flatter the cache.
    let timeouts = design
        .incoming(part)
        .map(|index| settings::Link::read(&design.connections[index].settings).timeout);
    let began = moment
        .machines(part)
        .iter()
        .map(|machine| machine.since)
        .max()
        .unwrap_or_default();
    let failing_for = moment.status.seconds.len() as f64
        - (began + timeouts.max().unwrap_or_default()).as_secs_f64();
    let reads = keys.cached_reads + keys.failed_reads + keys.other_reads;
    let share = match failing_for > 0.85 && keys.failed_reads > 10.0 * keys.other_reads {
        true => percent(keys.cached_reads / reads) + " of the reads of its keys",
        false => "some of its reads".to_owned(),
    };
    format!("The cache still answers {share}, but the rest {fail}, {also}")
}

fn is_synchronous(moment: &Moment, part: usize) -> bool {
    settings::Database::read(moment.settings(part)).replication != settings::Replication::Async
}

/// A synchronous primary that has lost touch with the replicas that it waits for.
pub(super) fn unconfirmed_writes(moment: &Moment) -> Option<Explanation> {
    moment.design.parts_of(Kind::Database).find_map(|part| {
        let primary = moment
            .machines(part)
            .iter()
            .find(|machine| is_primary(machine));
        let primary = primary.filter(|_| moment.status.parts[part].awaiting_replica > 0)?;
        let machines = moment.machines(part);
        let in_touch = machines
            .iter()
            .filter(|other| other.state == State::Up && !moment.is_cut(primary.node, other.node));
        // The primary counts too. It waits for one replica, or for two of four or five.
        if in_touch.count() >= machines.len().div_ceil(2).max(2) {
            return None;
        }
        let cause = format!(
            "{} cannot reach enough replicas, and replication is synchronous, so ",
            primary.name
        );
        let effect = format!("{} cannot confirm writes", moment.called(part));
        Some(Explanation::new(
            Topic::Outage,
            part,
            [&cause, &effect, ". It still answers reads."],
        ))
    })
}

/// An instance that cannot answer, and is still being sent requests.
pub(super) fn dead_instance(moment: &Moment) -> Option<Explanation> {
    moment.design.parts_of(Kind::Service).find_map(|part| {
        let machines = moment.machines(part);
        let dead = machines
            .iter()
            .position(|machine| !moment.can_answer(machine) && !machine.unhealthy)?;
        let balancer = moment
            .callers(part)
            .find(|caller| moment.kind(*caller) == Kind::Balancer);
        let (effect, reason) = match balancer {
            Some(balancer) => (
                format!("{} still sends requests there", moment.called(balancer)),
                match settings::Balancer::read(moment.settings(balancer)).health_checks {
                    true => ", because its health checks have not noticed yet.",
                    false => ", because it has no health checks.",
                },
            ),
            None if dead == 0 && !moment.is_balanced(part) => (
                "every request still goes there".to_owned(),
                ", because there is no load balancer to use the other instances.",
            ),
            None => return None,
        };
        Some(Explanation::new(
            Topic::Outage,
            part,
            [&format!("{}, but ", fault(moment, part)?), &effect, reason],
        ))
    })
}

pub(super) fn cache_down(moment: &Moment) -> Option<Explanation> {
    moment.design.parts_of(Kind::Cache).find_map(|part| {
        let cause = format!("{}, so look-ups there time out and ", fault(moment, part)?);
        let effect = if moment.is_out(part) {
            "every read is a miss"
        } else {
            "reads of those keys are misses"
        };
        let rest = match moment.second().failed {
            0 => format!(". {}.", super::load::nearest_limit(moment)?),
            failed => format!(
                ". Requests are failing at {} a second.",
                rounded(failed.into())
            ),
        };
        Some(Explanation::new(
            Topic::Survived,
            part,
            [&cause, effect, &rest],
        ))
    })
}

/// A fault that the design has worked around.
pub(super) fn survived(moment: &Moment) -> Option<Explanation> {
    moment.order.iter().rev().find_map(|&part| {
        let machines = moment.machines(part);
        let primary = machines.iter().find(|machine| is_primary(machine));
        let apart = || {
            let primary = primary?;
            let other = machines
                .iter()
                .find(|other| moment.is_cut(primary.node, other.node))?;
            Some(format!("{} cannot reach {}", other.name, primary.name))
        };
        let cause = format!("{}, but ", fault(moment, part).or_else(apart)?);
        let failed = match moment.status.totals.failed {
            0 => "no request has failed".to_owned(),
            count => format!("{} failed", counted(count, "request has", "requests have")),
        };
        // Once the old primary of a pair has rejoined as a replica, writes wait for it again.
        let is_alone = machines.len() == 2 && machines.iter().any(|machine| machine.role == Role::OldPrimary);
        let (effect, rest) = match primary {
            Some(new) if is_alone && is_synchronous(moment, part) => (
                format!("{} has taken over", new.name),
                format!(", and no confirmed write was lost. {} now confirms writes alone, with no second copy. So far {failed}.", new.name),
            ),
            Some(new) if new.role == Role::NewPrimary => (
                format!("{} has taken over", new.name),
                match is_synchronous(moment, part) {
true => format!(". So far {failed}, and with synchronous replication no confirmed write was lost."),
false => format!(". So far {failed}. No confirmed write was lost this time, although asynchronous replication cannot promise that."),
},
            ),
            Some(old) => (
                format!("{} is still the primary", old.name),
                format!(". So far {failed}."),
            ),
            None => {
                let left = machines
                    .iter()
                    .filter(|machine| moment.can_answer(machine))
                    .count();
                let rest = format!(
                    " with {left} of its {} instances. So far {failed}.",
                    machines.len()
                );
                (format!("{} carries on", moment.called(part)), rest)
            }
        };
        Some(Explanation::new(
            Topic::Survived,
            part,
            [&cause, &effect, &rest],
        ))
    })
}
