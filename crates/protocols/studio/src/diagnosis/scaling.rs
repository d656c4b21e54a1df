//! Diagnoses how an autoscaler is responding to a run's main problem.

use faultline_sim::Time;

use super::{Cascade, Finding, HIGH_FAILURE_SHARE, Symptom, load};
use crate::moment::Moment;
use crate::platform::TOLERANCE;
use crate::status::ScalingChange;

/// Why an autoscaler has not fixed the problem.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum AutoscalerState {
    /// This many instances are starting, and the first will be ready at this time.
    Starting(u32, Time),
    /// It has this many instances, and may have no more.
    AtMaximum(u32),
    /// It removed instances while requests were failing.
    ScaledIn(ScalingChange),
    /// It measures this utilisation, which is within its target although no worker is free.
    Unaware(f64),
    /// Even full utilisation is within its tolerance of the target.
    TargetTooHigh,
    /// It has yet to act.
    Pending,
}

/// The first autoscaled service that is short of workers, or that shrank during an outage.
pub(super) fn of(moment: &Moment, finding: Option<&Finding>) -> Option<(usize, AutoscalerState)> {
    let finding = finding.filter(|finding| finding.is_obstacle())?;
    moment.order.iter().find_map(|&part| {
        let scaling = moment.status.parts[part].scaling?;
        let is_starved = matches!(finding, Finding::Cascade(Cascade { from, symptom: Symptom::Starved(_), .. }) if *from == part);
        let is_short = is_starved || finding.part() == Some(part) && load::is_overloaded(moment, part);
        let scaler = match (scaling.last_change, scaling.next_ready) {
            (Some(change), _) if change.to < change.from && was_failing(moment, change.at) => AutoscalerState::ScaledIn(change),
            _ if !is_short => return None,
            (_, Some(ready)) => AutoscalerState::Starting(scaling.starting, ready),
            _ if scaling.serving == scaling.max => AutoscalerState::AtMaximum(scaling.max),
            _ if is_starved && scaling.signal <= scaling.target => AutoscalerState::Unaware(scaling.signal),
            _ if scaling.target * (1.0 + TOLERANCE) >= 1.0 => AutoscalerState::TargetTooHigh,
            _ => AutoscalerState::Pending,
        };
        Some((part, scaler))
    })
}

fn was_failing(moment: &Moment, at: Time) -> bool {
    let mut seconds = moment.status.seconds.iter().take(at.as_secs_f64() as usize);
    seconds.next_back().is_some_and(|second| {
        f64::from(second.failed + second.overdue) > HIGH_FAILURE_SHARE * f64::from(second.requests)
    })
}
