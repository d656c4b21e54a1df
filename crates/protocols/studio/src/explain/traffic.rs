//! Requests that fail although no part is down or overloaded.

use faultline_design::{Kind, settings};

use super::words::{duration, percent, rounded};
use super::{Explanation, Moment, Topic};

/// This share of failures is bigger news than an old anomaly.
const MANY: f64 = 0.1;
/// A smaller share is only a footnote.
const FEW: f64 = 0.01;

pub(super) fn many_failures(moment: &Moment) -> Option<Explanation> {
    (moment.failing() >= MANY).then(|| cause(moment))?
}

pub(super) fn failures(moment: &Moment) -> Option<Explanation> {
    let unexplained = || {
        let effect = format!("{} of requests failed", percent(moment.failing()));
        Explanation::new(
            Topic::Failures,
            None,
            ["In the last second, ", &effect, "."],
        )
    };
    (moment.failing() >= FEW).then(|| cause(moment).unwrap_or_else(unexplained))
}

/// The place where the most failures begin. An outer timeout often only repeats an inner one, so
/// it must have clearly more to be blamed instead.
fn cause(moment: &Moment) -> Option<Explanation> {
    let mut found: Option<(f64, Option<usize>, usize)> = None;
    for &part in moment
        .order
        .iter()
        .rev()
        .filter(|part| moment.kind(**part) != Kind::Cache)
    {
        let timeouts = moment
            .design
            .incoming(part)
            .map(|index| (moment.status.connections[index].timeouts, Some(index)));
        for (count, connection) in [(moment.load(part).shed, None)].into_iter().chain(timeouts) {
            if count > found.map_or(0.0, |(most, ..)| 2.0 * most) {
                found = Some((count, connection, part));
            }
        }
    }
    match found? {
        (_, Some(connection), _) => timeouts(moment, connection),
        (_, None, part) => rejection(moment, part),
    }
}

fn rejection(moment: &Moment, part: usize) -> Option<Explanation> {
    let (design, load) = (&moment.design, moment.load(part));
    let effect = format!(
        "{} is rejecting {} of its requests",
        moment.subject(part),
        percent(load.shed / load.rate.max(1.0))
    );
    let reason = match moment.kind(part) {
        Kind::Breaker => format!(
            ", because it opened when calls to {} kept failing.",
            moment.called(design.connections[design.next(part)?].to)
        ),
        Kind::Limiter => {
            let limiter = settings::Limiter::read(moment.settings(part));
            let limit = faultline_runtime::text::grouped(limiter.rate.into());
            let callers = moment
                .upstream(part)
                .into_iter()
                .map(|index| design.connections[index].from);
            let groups: Vec<usize> = callers
                .filter(|caller| moment.kind(*caller) == Kind::Clients)
                .collect();
            let rate = |group: &usize| moment.load(*group).rate;
            let noisy = groups.iter().max_by(|a, b| rate(a).total_cmp(&rate(b)))?;
            let spares_others = groups
                .iter()
                .all(|group| group == noisy || moment.load(*group).errors == 0.0);
            let source = format!(
                ": {} a second come from {}",
                rounded(rate(noisy)),
                moment.called(*noisy)
            );
            match (groups.len(), limiter.per_group, spares_others) {
                (1, ..) => format!(
                    ": {} arrive each second, and its limit is {limit}.",
                    rounded(load.rate)
                ),
                (_, _, true) => {
                    format!("{source}, and the limit is {limit}. The other clients are unaffected.")
                }
                (_, true, _) => format!("{source}, and each group's limit is {limit}."),
                (_, false, _) => format!(
                    "{source}, and all groups share a limit of {limit}, so the others suffer too."
                ),
            }
        }
        _ => return None,
    };
    Some(Explanation::new(
        Topic::Rejection,
        part,
        ["", &effect, &reason],
    ))
}

fn timeouts(moment: &Moment, connection: usize) -> Option<Explanation> {
    let (ends, flow) = (
        &moment.design.connections[connection],
        &moment.status.connections[connection],
    );
    let is_faulty = super::faults::fault(moment, ends.to).is_some();
    if let Some(back) = moment
        .machines(ends.to)
        .iter()
        .find(|machine| moment.is_back(machine, 2))
    {
        let name = super::words::capitalised(moment.machine_called(back.node));
        let rest = ", although requests that were sent while it was away have timed out.";
        return Some(Explanation::new(
            Topic::Survived,
            ends.to,
            ["", &format!("{name} is running again"), rest],
        ));
    }
    let (link, name) = (settings::Link::read(&ends.settings), |node| {
        moment.machine_called(node)
    });
    let slow = moment
        .slow
        .iter()
        .find(|node| moment.part_of(**node) == ends.to);
    let reason = if let Some((one, other)) = moment
        .cut_on(connection)
        .filter(|(one, other)| !moment.is_cut_off(*one) && !moment.is_cut_off(*other))
    {
        format!(", because {} cannot reach {}.", name(one), name(other))
    } else if link.timeout <= link.latency.scaled(2.0) {
        ", which is no longer than a round trip takes.".to_owned()
    } else if moment.loss[connection] > 0.0 {
        format!(
            ", and the network there drops {}% of messages.",
            faultline_view::chart::number(moment.loss[connection] * 100.0)
        )
    } else if let Some(slow) = slow {
        format!(", and {} is running slowly.", name(*slow))
    } else if is_faulty {
        // These are the last of a fault that the design has since worked around.
        return None;
    } else {
        ".".to_owned()
    };
    let share = percent(flow.timing_out().max(FEW));
    let calls = format!(
        "In the last second, {share} of the calls from {} to {} ",
        moment.called(ends.from),
        moment.called(ends.to)
    );
    Some(Explanation::new(
        Topic::Failures,
        ends.to,
        [
            &calls,
            &format!("timed out after {}", duration(link.timeout)),
            &reason,
        ],
    ))
}
