//! Finds the main reason why a client waited, which may lie several calls below the timeout that
//! the client saw.

use faultline_sim::{Span, Time};

use super::{Phase, Step, Waterfall, words};

/// The delays that a request met while all of its callers were still waiting.
#[derive(Default)]
pub(super) struct Delays {
    /// The total time spent in each place, over all attempts. The string completes a sentence that
    /// begins "It spent 5 ms".
    time_by_place: Vec<(Phase, String, Span)>,
    /// The places where the request stayed after a caller had given up. Their bars in the waterfall
    /// are longer than the times in `time_by_place`.
    pub abandoned_in: Vec<String>,
    /// When each message was lost or machine crashed, which message it was, and a sentence about it.
    pub losses: Vec<(Time, Option<String>, String)>,
    /// The longest wait for the last of several parallel calls, and a sentence about it.
    pub slowest: (Span, Option<String>),
}

impl Delays {
    pub fn add(&mut self, phase: Phase, place: String, span: Span) {
        match self
            .time_by_place
            .iter_mut()
            .find(|(_, other, _)| *other == place)
        {
            Some((.., total)) => *total += span,
            None => self.time_by_place.push((phase, place, span)),
        }
    }

    /// A sentence about the main delay. Without a timeout, there is one only if a wait took most of
    /// the time. Of several losses, it names the last that is among the `causes`, or else the last
    /// of all.
    pub fn sentence(self, waterfall: &Waterfall, causes: &[Step]) -> Option<String> {
        let latency = waterfall.latency?;
        let has_timeout = waterfall
            .critical_path()
            .any(|segment| segment.phase == Phase::Timeout);
        let is_wait = |phase| !matches!(phase, Phase::Work | Phase::Network);
        let loss = self
            .losses
            .into_iter()
            .max_by_key(|(at, message, _)| {
                causes
                    .iter()
                    .any(|step| step.is_fault && step.at == *at && step.message == *message)
            })
            .map(|(.., sentence)| sentence)
            .filter(|_| has_timeout);
        let is_unexplained = has_timeout && loss.is_none();
        let longest = self
            .time_by_place
            .into_iter()
            .max_by_key(|(.., span)| *span);
        longest
            .filter(|(phase, _, span)| is_unexplained || is_wait(*phase) && *span * 2 > latency)
            // Cap the time at the latency, because a duplicated message waits alongside its
            // original and is counted twice.
            .map(|(_, place, span)| {
                let time = words::duration(span.min(latency));
                if self.abandoned_in.contains(&place) {
                    format!("Before its caller gave up, it spent {time} {place}.")
                } else {
                    format!("It spent {time} {place}.")
                }
            })
            .or(loss)
            .or(self.slowest.1)
    }
}
