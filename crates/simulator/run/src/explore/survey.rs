//! The first runs of a search in the studio, which are planned by a caller that knows the design.

use faultline_sim::{Fault, Span, Time};

use super::{Exploration, Plan};

impl Exploration {
    /// Tries these schedules before any random ones. Every run goes on for `aftermath` once the
    /// time for faults is over, unless it has taken `events_max` events.
    #[must_use]
    pub fn with_survey(
        self,
        schedules: Vec<Vec<(Time, Fault)>>,
        aftermath: Span,
        events_max: u64,
    ) -> Self {
        assert_eq!(self.claims.len(), 1, "a design's properties share a claim");
        let plan = |faults| Plan {
            faults,
            seed: self.run.seed,
            ..Plan::default()
        };
        let next = schedules.into_iter().map(plan).collect();
        Self {
            next,
            aftermath,
            events_max,
            ..self
        }
    }
}
