//! Evaluates a protocol's invariants, liveness properties and checkers for a test suite.

use faultline_runtime::checker::{Call, StageView, Violation, activity};
use faultline_runtime::code::Datum;
use faultline_runtime::commands::Names;
use faultline_runtime::{Lab, PropertyState};
use faultline_sim::{Span, Time};

use super::cause::Cause;
use super::liveness::Liveness;
use super::observer::Observer;
use super::widgets::Fields;
use super::{Hosted, blame, text};
use crate::sentences::seconds;

/// Judges a protocol's finished run.
///
/// Its checks call the observer (the copy of the program that evaluates invariants), and the tape
/// identifies those calls by sequence number. So a run can have only one judge and must not
/// continue afterwards, or the numbers would be reused.
pub struct Judge<'a> {
    lab: &'a Lab,
    observer: Observer,
    last_fault: Time,
}

impl<'a> Judge<'a> {
    /// A judge for a protocol's run; none for any other system. Deadlines count from `last_fault`
    /// at the earliest.
    pub fn new(lab: &'a Lab, last_fault: Time) -> Option<Self> {
        lab.info().protocol?;
        let run = lab.scene::<Hosted>();
        let mut observer = run.system.observer.clone();
        observer.catch_up(run);
        Some(Self {
            lab,
            observer,
            last_fault,
        })
    }

    /// Evaluates the invariant, liveness property or checker of this name. `limit` is a deadline in
    /// seconds, or a checker's argument.
    ///
    /// # Errors
    ///
    /// A violation, which points at the node and the call that caused it; undecided if there is no
    /// such function.
    pub fn check(&mut self, name: &str, limit: Option<f64>) -> Result<(), Violation> {
        self.evaluate(name, limit).map_err(|violation| {
            let node = violation
                .clue
                .node
                .or_else(|| blame::only_suspect(self.lab));
            violation.on_node(node).in_view(StageView::Cluster)
        })
    }

    fn evaluate(&mut self, name: &str, limit: Option<f64>) -> Result<(), Violation> {
        let mut liveness = self.observer.liveness.iter();
        if let Some(property) = liveness.find(|property| property.declared.name == name) {
            return self.check_deadline(property, limit.map_or(property.within, span));
        }
        let mut properties = self.lab.properties().into_iter();
        match properties
            .find(|property| property.name == name)
            .map(|property| property.state)
        {
            Some(PropertyState::Violated { at }) => Err(self.invariant_violation(name, at)),
            // The run itself saw no violation, but the judge's own final sample may have found one.
            Some(_) => match self.observer.violation(name) {
                Some(reason) => Err(timed_violation(reason, self.lab.now())),
                None => Ok(()),
            },
            None => self.run_checker(name, limit),
        }
    }

    /// Blames the step that violated an invariant.
    fn invariant_violation(&self, invariant: &str, at: Time) -> Violation {
        let reason = self.observer.violation(invariant).unwrap_or_default();
        if let Some(cause) = self.observer.cause_of(invariant) {
            return blame::at_cause(timed_violation(reason, at), self.lab, cause);
        }
        let next = self.observer.entry_after(invariant);
        let trigger = Call::triggers(self.lab, at)
            .take_while(|entry| Some(entry.id) < next)
            .last();
        // If invariants are only sampled at intervals, any step since the previous sample may be at
        // fault, so blame none.
        let Some(trigger) = trigger.filter(|_| self.observer.settings.interval.is_none()) else {
            return timed_violation(reason, at);
        };
        let is_learners = trigger
            .node
            .is_some_and(|node| blame::is_replaceable(self.lab, node));
        let violation =
            match activity(trigger, Names(&self.lab.node_names())).filter(|_| is_learners) {
                Some(activity) => {
                    Violation::new(format!("{reason} {activity} at {}.", seconds(at))).at(at)
                }
                None => timed_violation(reason, at),
            };
        blame::at_trigger(violation, self.lab, trigger)
    }

    fn check_deadline(&self, property: &Liveness, within: Span) -> Result<(), Violation> {
        let Some(overdue) = property.overdue(self.last_fault, self.lab.now(), within) else {
            return Ok(());
        };
        let reason = match overdue.reason {
            "" => format!("Overdue: {}.", property.declared.text),
            reason => reason.to_owned(),
        };
        let deadline = seconds(overdue.deadline);
        let waited = seconds(Time::ZERO + within);
        let start = if overdue.since == Time::ZERO {
            String::new()
        } else if overdue.since == self.last_fault {
            format!(", {waited} after the last fault or repair")
        } else {
            format!(", after a wait of {waited}")
        };
        let message = format!("{reason} The deadline passed at {deadline}{start}.");
        let violation = Violation::new(message).at(overdue.deadline);
        Err(match overdue.cause {
            Some(cause) => blame::at_cause(violation, self.lab, cause),
            None => violation.on_node(overdue.node),
        })
    }

    fn run_checker(&mut self, name: &str, limit: Option<f64>) -> Result<(), Violation> {
        let setup = &self.lab.scene::<Hosted>().system.setup;
        let end = self.lab.now();
        let limit = match limit {
            Some(limit) if limit.fract() == 0.0 => Datum::Int(limit as i64),
            Some(limit) => Datum::Float(limit),
            None => Datum::None,
        };
        let [now, last_fault] = [end, self.last_fault].map(|at| Datum::Float(at.as_secs_f64()));
        let arguments = [text(name), limit, now, last_fault];
        match self.observer.ask(setup, "_check", &|| arguments.to_vec()) {
            Some(Datum::Bool(true)) => Ok(()),
            Some(answer @ Datum::List(_)) => {
                let answer = Fields::of(&answer);
                let [at, sent] =
                    [1, 4].map(|index| Some(end.min(Time::ZERO + span(answer.number(index)?))));
                let [node, sender] = [2, 3].map(|index| setup.find(answer.text(index)));
                let violation = timed_violation(answer.text(0), at.unwrap_or(end));
                if let Some(cause) = Cause::read(answer.list(5), setup) {
                    return Err(blame::at_cause(violation, self.lab, &cause));
                }
                if let (Some(sender), Some(node), Some(sent)) = (sender, node, sent) {
                    return Err(blame::at_receipt(violation, self.lab, [sender, node], sent));
                }
                Err(match at.and_then(|at| blame::trigger(self.lab, at, node)) {
                    Some(trigger) => blame::at_trigger(violation, self.lab, trigger),
                    None => violation.on_node(node),
                })
            }
            _ => Err(Violation::undecided(format!(
                "The run has no checker {name}."
            ))),
        }
    }
}

fn span(seconds: f64) -> Span {
    Span::from_nanos((seconds * 1e9).round() as u64)
}

/// A violation whose text says when it happened.
fn timed_violation(message: &str, at: Time) -> Violation {
    let lower = message.to_lowercase();
    let words: Vec<_> = lower.split_whitespace().collect();
    let states_time = words.windows(3).any(|words| {
        matches!(words[0], "at" | "by" | "from" | "since" | "until")
            && words[1].starts_with(|c: char| c.is_ascii_digit())
            && words[2].trim_end_matches(|c: char| c.is_ascii_punctuation()) == "s"
    });
    let message = if states_time {
        message.to_owned()
    } else {
        format!("{message} That was at {}.", seconds(at))
    };
    Violation::new(message).at(at)
}
