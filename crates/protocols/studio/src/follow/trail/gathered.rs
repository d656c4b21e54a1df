//! Finds the answers from which services assembled the answer to a followed request.

use faultline_sim::{NodeId, Time};

use super::Trail;
use crate::event::Event;
use crate::message::{Answer, Failure, Outcome, Value};
use crate::status::Anomaly;

/// An optional call that failed.
pub(crate) struct Skip {
    pub at: Time,
    pub caller: NodeId,
    pub connection: usize,
    pub failure: Failure,
}

impl Trail {
    /// Collects, recursively, the final answers of the calls from which `assembled` was assembled.
    fn collect_gathered(&self, assembled: Answer, found: &mut Vec<(Time, NodeId, Event)>) {
        for &piece in &self.events {
            if let (
                ..,
                Event::Gathered {
                    receipt, answer, ..
                },
            ) = piece
                && Some(receipt) == assembled.receipt
            {
                found.push(piece);
                if answer.receipt.is_some() {
                    self.collect_gathered(answer, found);
                }
            }
        }
    }

    /// The failed optional calls behind the client's answer. If `include_queued`, also those behind
    /// a consumer's answer to its queue.
    pub fn skips(&self, include_queued: bool) -> Vec<Skip> {
        let mut pieces = Vec::new();
        for attempt in &self.attempts {
            let parent = &self.visits[attempt.parent];
            if let Some(answer) = attempt.answer()
                && (attempt.parent == 0 || include_queued && parent.is_queue)
            {
                self.collect_gathered(answer, &mut pieces);
            }
        }
        let skip = |(at, caller, event)| match event {
            Event::Gathered {
                connection, answer, ..
            } => Some(Skip {
                at,
                caller,
                connection: connection.into(),
                failure: answer.outcome.failure()?,
            }),
            _ => None,
        };
        pieces.into_iter().filter_map(skip).collect()
    }

    /// The value in the client's answer that an anomaly is about.
    pub fn value_of(&self, anomaly: &Anomaly) -> Option<Value> {
        let (_, final_answer) = self.finished?;
        let mut pieces = Vec::new();
        self.collect_gathered(final_answer, &mut pieces);
        let answers = pieces.into_iter().filter_map(|(.., event)| match event {
            Event::Gathered {
                request, answer, ..
            } if request == anomaly.request
                && answer.by == anomaly.machine
                && answer.receipt.is_none() =>
            {
                Some(answer)
            }
            _ => None,
        });
        answers
            .chain([final_answer])
            .find_map(|answer| match answer.outcome {
                Outcome::Value(value) => Some(value),
                _ => None,
            })
    }
}
