//! Promises about speed and availability, which are explained by a second in which they suffered.

use faultline_design::{Design, Kind};
use faultline_goals::expr::{Expr, Function};
use faultline_runtime::Lab;
use faultline_sim::{Status as State, Time};
use faultline_studio::Studio;
use faultline_studio::explain::{Topic, explain};
use faultline_studio::follow::{Subject, duration};
use faultline_studio::message::Failure;
use faultline_studio::status::{Second, Status};

use super::{Blame, Concern};
use crate::measure::{metrics_in, within};
use crate::rules::called;
use crate::trial::Trial;

pub(super) fn blame(trial: &Trial, end: &Lab, condition: &Expr, concern: Concern) -> Option<Blame> {
    let struck = trial
        .strikes
        .first()
        .map_or(0, |one| one.at.as_secs_f64() as usize);
    let last = last_second(condition);
    let seconds: Vec<_> = Status::of(end.scene::<Studio>())
        .seconds
        .iter()
        .take(last)
        .copied()
        .collect();
    let first = first_second(condition, last)
        .max(struck)
        .min(seconds.len().checked_sub(1)?);
    let counts_lateness = metrics_in(condition)
        .concat()
        .iter()
        .any(|name| name.starts_with("on_time") || name == "missed");
    let is_slowness = concern == Concern::Latency
        || counts_lateness && seconds[first..].iter().all(|one| one.failed == 0);
    let badness = |one: &Second| match is_slowness {
        true if one.succeeded == 0 => u64::from(one.requests) << 32,
        true => one.p99.0,
        false if seconds[first..].iter().any(|one| one.failed > 0) => one.failed.into(),
        false => one.requests.saturating_sub(one.succeeded).into(),
    };
    // The trouble is easier to follow when it is new than when it is at its very worst.
    let worst = seconds[first..].iter().map(badness).max()?;
    let index = (first..seconds.len()).find(|index| 3 * badness(&seconds[*index]) >= 2 * worst)?;

    let mut lab = end.untraced();
    lab.seek(Time::from_secs(index as u64 + 1), u64::MAX);
    let run = lab.scene::<Studio>();
    let scene = Scene {
        design: run.system.design(),
        status: Status::of(run),
        second: seconds[index],
    };
    let name = |part: usize| called(&scene.design.parts[part]);
    let said = explain(&lab);
    let (story, part) = match (said.topic, said.part) {
        (Topic::RetryStorm, Some(part)) => (
            format!("retries kept {} overloaded", name(part)),
            Some(part),
        ),
        (Topic::Overload, Some(part)) => (scene.overload(part), Some(part)),
        (Topic::Outage, Some(part)) => (scene.outage(part), Some(part)),
        _ => {
            let groups = metrics_in(condition)
                .into_iter()
                .filter(|path| path[0] == "part");
            let group = groups
                .filter_map(|path| scene.design.find(path.get(1)?))
                .next();
            let failures = scene
                .status
                .failed
                .iter()
                .filter(|_| !is_slowness && scene.second.failed > 0);
            let latest = failures.min_by_key(|one| Some(usize::from(one.request.group)) != group);
            match latest.and_then(|one| Some((one.answer.outcome.failure()?, one.answer.by))) {
                Some((failure, by)) => scene.failure(failure, run.system.part_of(by), trial),
                None => scene.slowness(),
            }
        }
    };
    Some(Blame {
        began: Time::from_secs(index as u64),
        follow: Some(if is_slowness || scene.second.failed == 0 {
            Subject::SLOW
        } else {
            Subject::FAILED
        }),
        ..Blame::at(lab.now(), story, part)
    })
}

/// How many seconds a condition can see: all of them, unless it reads metrics only through `at`.
fn last_second(condition: &Expr) -> usize {
    let Expr::Call(function, arguments) = condition else {
        return 0;
    };
    match (function, arguments.first()) {
        (Function::At, Some(Expr::Literal(time))) => time.number().map_or(0, |time| time as usize),
        (Function::Metric, _) => usize::MAX,
        _ => arguments.iter().map(last_second).max().unwrap_or(0),
    }
}

/// The first second that a condition cares about, as one on recovery ignores the outage itself.
fn first_second(condition: &Expr, last: usize) -> usize {
    let start = |expr: &Expr| match expr {
        Expr::Call(Function::Rate, _) => Some(usize::MAX),
        Expr::Call(function, arguments) => match (function, arguments.first()?) {
            (Function::At, Expr::Literal(time)) => {
                Some(time.number()? as usize).filter(|second| *second < last)
            }
            (Function::Metric, Expr::Literal(name)) => {
                name.name().starts_with("recent_").then_some(usize::MAX)
            }
            _ => None,
        },
        _ => None,
    };
    within(condition)
        .into_iter()
        .filter_map(start)
        .min()
        .unwrap_or(0)
}

/// A run at the end of a bad second.
struct Scene<'a> {
    design: &'a Design,
    status: Status,
    second: Second,
}

impl Scene<'_> {
    fn name(&self, part: usize) -> String {
        called(&self.design.parts[part])
    }

    fn overload(&self, part: usize) -> String {
        let machines = &self.status.parts[part].machines;
        let running = || machines.iter().filter(|one| one.state == State::Up);
        match running()
            .filter(|one| one.load.rate > 0.0)
            .collect::<Vec<_>>()[..]
        {
            [only] if running().count() > 1 && self.design.parts[part].kind == Kind::Service => {
                format!(
                    "{} was overloaded while the rest of {} stood idle",
                    only.name,
                    self.name(part)
                )
            }
            _ => format!(
                "{} received more requests than it could handle",
                self.name(part)
            ),
        }
    }

    fn outage(&self, part: usize) -> String {
        let (status, name) = (&self.status.parts[part], self.name(part));
        let down = status.machines.iter().find(|one| one.state != State::Up);
        let is_partial = status.machines.iter().any(|one| one.state == State::Up);
        match (self.design.parts[part].kind, down) {
            (Kind::Database, _) if status.awaiting_replica > 0 => {
                format!("{name} could not confirm writes while it waited for a replica")
            }
            (Kind::Database, _) if is_partial => {
                format!("{name} went too long without a working primary")
            }
            (Kind::Service, Some(down)) if is_partial => {
                format!("requests were still sent to {}", down.name)
            }
            _ => format!("requests that needed {name} went unanswered"),
        }
    }

    fn failure(&self, failure: Failure, part: usize, trial: &Trial) -> (String, Option<usize>) {
        let name = self.name(part);
        if failure == Failure::TimedOut
            && trial.strikes.is_empty()
            && let Some(loss) = self.message_loss()
        {
            return (format!("requests timed out while {loss}"), None);
        }
        let story = match (failure, trial.strikes.last()) {
            (Failure::Shed, _) => format!("{name} had no room for more requests and rejected them"),
            (Failure::Limited, _) => format!("{name} rejected too many requests"),
            (Failure::BreakerOpen, _) => format!("{name} opened and rejected requests"),
            // A client's timeout names only the first part on its way.
            (_, Some(strike)) => {
                return (
                    format!(
                        "too many requests that needed {} failed",
                        self.name(strike.part)
                    ),
                    Some(strike.part),
                );
            }
            (Failure::TimedOut, None) => {
                format!("requests timed out waiting for a response from {name}")
            }
            (_, None) => format!("{name} could not serve requests"),
        };
        (story, Some(part))
    }

    /// Names a connection that both loses messages and has had timeouts.
    fn message_loss(&self) -> Option<String> {
        let mut links = self.design.connections.iter().zip(&self.status.connections);
        let (link, _) =
            links.find(|(link, flow)| link.settings.float("loss") > 0.0 && flow.timeouts > 0.0)?;
        let [from, to] = [link.from, link.to].map(|part| self.name(part));
        Some(format!("the network lost messages between {from} and {to}"))
    }

    fn slowness(&self) -> (String, Option<usize>) {
        let (second, parts) = (self.second, self.status.parts.iter().enumerate());
        let took = format!("the slowest requests took {}", duration(second.p99));
        let has_timeouts = self.status.connections.iter().any(|one| one.timeouts > 0.0);
        match parts.map(|(index, part)| (part.load.wait, index)).max() {
            _ if second.succeeded == 0 => ("requests went unanswered".to_owned(), None),
            // The longest waits are several times the mean.
            Some((wait, part)) if wait * 8 > second.p99 => (
                format!("a queue built up at {} and {took}", self.name(part)),
                Some(part),
            ),
            _ if has_timeouts => match self.message_loss() {
                Some(loss) => (format!("{took} while {loss}"), None),
                None => (format!("calls timed out and {took}"), None),
            },
            _ => (took, None),
        }
    }
}
