//! Following a run to find out which items of a checklist it meets, and when it is over.

use faultline_sim::Time;
use serde::{Deserialize, Serialize};

use crate::goals::board::{Line, Mark};
use crate::goals::expr::{Expr, Function, Template};
use crate::goals::replay::{Replay, seek};
use crate::goals::scope::Scope;

/// The conditions that a run must meet to win a goal.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct Checklist {
    /// The requirements, all of which must be met. Their order matters to `then`.
    pub items: Vec<Item>,
    /// Ends an attempt early.
    pub ends: Option<Expr>,
}

/// One requirement of a checklist.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Item {
    /// The requirement, in words.
    pub says: String,
    /// A measurement to show beside it; may be empty.
    pub shows: Template,
    /// The moments at which the condition must hold.
    pub when: When,
    /// The expression given as its `end`, `once`, `then` or `always`.
    pub condition: Expr,
}

/// When an item's condition must hold.
#[derive(Clone, Copy, Debug, Deserialize, PartialEq, Serialize)]
pub enum When {
    /// At the end of the attempt.
    End,
    /// At some moment.
    Once,
    /// At some moment, once the `once` or `then` item before it is met.
    Then,
    /// Throughout. The attempt ends as soon as it does not hold.
    Always,
}

/// The result of judging a run.
pub(crate) struct Outcome {
    /// When each `once` and `then` item was met.
    met_at: Vec<Option<Time>>,
    /// The checklist as the run ended.
    pub lines: Vec<Line>,
}

impl Outcome {
    pub fn is_won(&self) -> bool {
        self.lines.iter().all(|line| line.mark == Mark::Met)
    }
}

impl Item {
    fn is_milestone(&self) -> bool {
        matches!(self.when, When::Once | When::Then)
    }
}

impl Checklist {
    /// Whether the checklist must be evaluated at every instant of a run, and not only at its end.
    pub fn needs_every_instant(&self) -> bool {
        self.ends.is_some() || self.items.iter().any(|item| item.when != When::End)
    }

    /// Plays an attempt to its end, and leaves `replay` there. `admit` may refuse a move.
    pub(crate) fn judge(
        &self,
        replay: &mut Replay,
        until: Time,
        scenario: &str,
        admit: &mut dyn FnMut(&Scope, &str) -> Result<(), String>,
    ) -> Result<Outcome, String> {
        let mut met_at = vec![None; self.items.len()];
        loop {
            let scope = replay.scope().with("scenario", scenario);
            if self.observe(&scope, &mut met_at) || scope.lab.now() >= until {
                let mut lines = self.lines(&scope, &met_at);
                for line in &mut lines {
                    line.mark = Mark::of(line.mark != Mark::Open);
                }
                return Ok(Outcome { met_at, lines });
            }
            if let Some(command) = replay.due_move() {
                admit(&scope, command)?;
                replay.make()?;
                continue;
            }
            let next_event = replay
                .lab
                .next_time()
                .filter(|_| self.needs_every_instant());
            let next_move = replay
                .next_move()
                .map(|command| Time::from_nanos(command.at));
            let next = next_event
                .into_iter()
                .chain(next_move)
                .fold(until, Time::min);
            seek(&mut replay.lab, next)?;
        }
    }

    /// Marks the `once` and `then` items that are met now, and returns whether the attempt is over.
    fn observe(&self, scope: &Scope, met_at: &mut [Option<Time>]) -> bool {
        let mut is_previous_met = true;
        let mut is_broken = false;
        let mut is_complete = true;
        for (item, met_at) in self.items.iter().zip(met_at) {
            match item.when {
                When::End => is_complete = false,
                When::Always => is_broken |= !scope.holds(&item.condition),
                When::Once | When::Then => {
                    let is_due = met_at.is_none() && (item.when == When::Once || is_previous_met);
                    if is_due && scope.holds(&item.condition) {
                        *met_at = Some(scope.lab.now());
                    }
                    is_previous_met = met_at.is_some();
                    is_complete &= is_previous_met;
                }
            }
        }
        is_broken
            || is_complete && self.items.iter().any(Item::is_milestone)
            || self.ends.as_ref().is_some_and(|ends| scope.holds(ends))
    }

    /// The margin by which a finished run meets each limit that applies at its end, narrowest
    /// first. Each margin is a fraction of the larger side of its comparison.
    pub fn margins(&self, scope: &Scope) -> Vec<f64> {
        let items = self.items.iter().filter(|item| item.when == When::End);
        let mut conditions: Vec<_> = items.map(|item| &item.condition).collect();
        let mut margins = Vec::new();
        while let Some(condition) = conditions.pop() {
            match condition {
                Expr::Call(Function::And, parts) => conditions.extend(parts),
                Expr::Call(Function::Less | Function::AtMost, sides) => {
                    let mut numbers = sides.iter().filter_map(|side| scope.value(side).number());
                    if let (Some(low), Some(high)) = (numbers.next(), numbers.next()) {
                        let margin = (high - low) / high.abs().max(low.abs()).max(f64::EPSILON);
                        margins.insert(margins.partition_point(|other| *other < margin), margin);
                    }
                }
                _ => {}
            }
        }
        margins
    }

    /// The checklist at a moment before the run's end.
    pub(crate) fn so_far(&self, scope: &Scope, outcome: &Outcome) -> Vec<Line> {
        self.lines(scope, &outcome.met_at)
    }

    /// The checklist before anything has been tested.
    pub(crate) fn blank(&self) -> Vec<Line> {
        let line = |item: &Item| Line {
            says: item.says.clone(),
            shows: String::new(),
            mark: Mark::Open,
        };
        self.items.iter().map(line).collect()
    }

    fn lines(&self, scope: &Scope, met_at: &[Option<Time>]) -> Vec<Line> {
        let line = |(item, met_at): (&Item, &Option<Time>)| Line {
            says: item.says.clone(),
            shows: scope.try_fill(&item.shows).unwrap_or_default(),
            mark: if item.is_milestone() && met_at.is_some_and(|at| at <= scope.lab.now()) {
                Mark::Met
            } else if !item.is_milestone() && scope.holds(&item.condition) {
                Mark::Holding
            } else {
                Mark::Open
            },
        };
        self.items.iter().zip(met_at).map(line).collect()
    }
}
