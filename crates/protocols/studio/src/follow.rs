//! Following one request, or one anomaly to its causes.
//!
//! A run keeps no record of each request. Because the run is deterministic, a copy is rewound to
//! the request and observed instead. That may take several passes, each depending on the last, and
//! must never block the page, so the work is a future that yields after every slice of events.

mod causes;
mod delays;
mod faults;
mod obstacle;
mod remedy;
mod replay;
mod report;
mod subject;
mod trail;
mod waterfall;
mod words;

use std::pin::Pin;
use std::task::{Context, Poll, Waker};

use faultline_runtime::Lab;

use crate::Studio;
use crate::audit::Cases;
use crate::diagnosis::Finding;
use crate::status::Finished;
use replay::Replay;
pub use report::{Phase, Report, Segment, Step, Waterfall};
pub use subject::{Category, Subject};
pub(crate) use words::command as command_sentence;
pub use words::{duration, moment};

/// Follows the requests and anomalies that a run had up to its cursor.
pub struct Follower {
    lab: Lab,
    subject: Subject,
    state: State,
}

enum State {
    Replaying(Pin<Box<dyn Future<Output = Result<Report, String>>>>),
    Done(Result<Box<Report>, String>),
}

impl State {
    fn start(lab: &Lab, subject: Subject) -> Self {
        Self::Replaying(Box::pin(report(Replay::new(lab), subject)))
    }
}

impl Follower {
    /// Starts to follow a request or an anomaly in a run of the studio. `lab` is not changed.
    pub fn new(lab: &Lab, subject: Subject) -> Self {
        Self {
            lab: lab.untraced(),
            subject,
            state: State::start(lab, subject),
        }
    }

    /// Starts to follow another request or anomaly in the same run.
    pub fn follow(&mut self, subject: Subject) {
        self.subject = subject;
        self.state = State::start(&self.lab, subject);
    }

    /// The request or anomaly that is being followed.
    pub fn subject(&self) -> Subject {
        self.subject
    }

    /// How many cases of a category there are to follow.
    pub fn count(&self, category: Category) -> u64 {
        let studio = &self.lab.scene::<Studio>().system;
        cases(studio, category).map_or_else(
            || samples(studio, category).len() as u64,
            |cases| cases.count,
        )
    }

    /// Which case this is, such as "2 of 16". Anomalies are counted only up to the cursor, so
    /// their count says when that was.
    pub fn position(&self) -> Option<String> {
        let Subject::Case(category, index) = self.subject else {
            return None;
        };
        let count = self.count(category);
        let until = match cases(&self.lab.scene::<Studio>().system, category) {
            Some(_) => format!(" by {}", moment(self.lab.now())),
            None => String::new(),
        };
        (index < count).then(|| format!("{} of {count}{until}", index + 1))
    }

    /// Replays a few thousand more events, unless the result is ready.
    pub fn work(&mut self) {
        if let State::Replaying(future) = &mut self.state
            && let Poll::Ready(result) = future
                .as_mut()
                .poll(&mut Context::from_waker(Waker::noop()))
        {
            self.state = State::Done(result.map(Box::new));
        }
    }

    /// Once the work is done, the report or a sentence that says why there is none.
    pub fn result(&self) -> Option<Result<&Report, &str>> {
        match &self.state {
            State::Replaying(_) => None,
            State::Done(result) => Some(result.as_deref().map_err(String::as_str)),
        }
    }
}

fn cases(studio: &Studio, category: Category) -> Option<&Cases> {
    let findings = &studio.audit.findings;
    match category {
        Category::Typical | Category::Slow | Category::Failed => None,
        Category::Lost => Some(&findings.lost),
        Category::Duplicate => Some(&findings.duplicates),
        Category::Stale => Some(&findings.stale),
        Category::Ghost => Some(&findings.ghosts),
    }
}

fn samples(studio: &Studio, category: Category) -> Vec<Finished> {
    match category {
        Category::Typical => {
            let mut recent: Vec<_> = studio.meters.recent.iter().copied().collect();
            recent.sort_by_key(Finished::latency);
            let median = recent
                .get(recent.len() / 2)
                .map_or(0, |sample| sample.latency().as_nanos());
            recent.sort_by_key(|sample| sample.latency().as_nanos().abs_diff(median));
            recent
        }
        Category::Slow => studio.meters.slowest.clone(),
        Category::Failed => studio.meters.failed.iter().copied().collect(),
        _ => Vec::new(),
    }
}

async fn report(mut replay: Replay, subject: Subject) -> Result<Report, String> {
    let cursor = replay.cursor;
    let first_orphan = replay.run().system.audit.findings.first_orphan;
    let (request, anomaly) = match subject {
        Subject::Request(id) => {
            let request = replay.find_request(id, cursor).await;
            (
                request.ok_or_else(|| {
                    format!("No client had made request {id} by {}.", moment(cursor))
                })?,
                None,
            )
        }
        Subject::Case(category, index) => {
            let sample = samples(&replay.run().system, category)
                .into_iter()
                .zip(0..)
                .find(|(_, position)| *position == index);
            let found = match sample {
                Some((sample, _)) => Some((sample.request, None)),
                None => replay
                    .find_anomaly(category, index)
                    .await
                    .map(|anomaly| (anomaly.request, Some(anomaly))),
            };
            found.ok_or_else(|| {
                format!(
                    "There was no such request by {}. Let the run go on, then try again.",
                    moment(cursor)
                )
            })?
        }
    };
    let repeat = anomaly.filter(|anomaly| Category::of(anomaly) == Category::Duplicate);
    // A provider may be sent a retry after the client has been told of the failure, so follow an
    // orphaned payment until the provider has charged it.
    let orphan = first_orphan.filter(|(payment, _)| payment.id == request.id);
    let trail = replay
        .trail(request, |trail| {
            repeat.is_none_or(|repeat| trail.now > repeat.at)
                && orphan.is_none_or(|(_, provider)| {
                    trail
                        .visits
                        .iter()
                        .any(|visit| visit.node == provider && visit.stored.is_some())
                })
        })
        .await;
    let anomaly = match anomaly.or(trail.anomaly) {
        None => replay.find_loss(request, cursor).await,
        known => known,
    };
    let (waterfall, delays) = waterfall::of(&trail, &replay);
    let charge = trail.orphaned_charge(replay.run().config());
    let causes = match &anomaly {
        Some(anomaly) => causes::of(anomaly, &trail, &mut replay).await,
        None => charge
            .map(|charge| causes::of_orphan(charge, &trail, &mut replay))
            .unwrap_or_default(),
    };
    let delay = delays.sentence(&waterfall, &causes);
    let obstacle = obstacle::of(&trail, &mut replay).await;
    let studio = &replay.run().system;
    let plan = replay.run().config();
    let remedy = match (&anomaly, charge) {
        (Some(anomaly), _) => remedy::of(anomaly, &trail, studio, plan),
        (None, Some(charge)) => remedy::of_orphan(charge, &trail, plan),
        (None, None) => obstacle
            .as_ref()
            // The remedy for stragglers is hedging, which applies only to reads.
            .filter(|found| trail.request.is_read() || !matches!(found, Finding::Stragglers(_)))
            .and_then(|found| remedy::of_obstacle(found, plan)),
    };
    Ok(Report {
        request: trail.request,
        title: words::title(request, anomaly.as_ref(), charge.is_some()),
        summary: words::summary(&trail, delay, obstacle.as_ref(), plan),
        obstacle,
        causes,
        remedy,
        waterfall,
    })
}
