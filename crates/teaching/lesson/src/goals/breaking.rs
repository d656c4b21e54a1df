//! The *Break it* kind of goal: time stops at set points, and the learner injects faults to meet a
//! checklist.

use std::rc::Rc;

use faultline_run::TimedCommand;
use faultline_sim::{Span, Time};
use faultline_systems::commands::{FaultVerb, Words};
use serde::{Deserialize, Serialize};

use crate::goals::board::{Board, Offer, Verdict};
use crate::goals::checklist::{Checklist, Outcome};
use crate::goals::events::time_in_flight;
use crate::goals::expr::Expr;
use crate::goals::game::{Game, GoalSession, go_to};
use crate::goals::moves::Rule;
use crate::goals::replay::Replay;
use crate::goals::scope::Scope;
use crate::goals::{Goal, MAX_MOVES, moves_text};

/// The fraction of its flight that a message has covered when time stops for it.
const STOP_AT_FLIGHT_FRACTION: f64 = 0.45;
const HOW_TO_SPLIT: &str = "Cutting off a node and moving others across to it is one move.";

/// The terms of a *Break it* goal, in which the learner acts on nodes and messages.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Terms {
    /// The goal's `moves`: the actions that the learner may take.
    pub rules: Vec<Rule>,
    /// The most moves in an attempt; none leaves only the limit that every goal has.
    pub max_moves: Option<usize>,
    /// The conditions that win the goal.
    pub checklist: Checklist,
    /// The text of the button that lets time run, until a stop changes it.
    pub button: String,
    /// Fixed times at which the run pauses for the learner, in order, each with the button's text
    /// from then on.
    pub stops: Vec<(Time, String)>,
    /// The interval between regular stops, if there are any.
    pub stop_every: Option<Span>,
    /// A condition on a trace event. The run pauses after each event that meets it.
    pub stop_on: Option<Expr>,
    /// After a move, skip a regular stop that comes too soon for the move's effect to show.
    pub plays_out: bool,
}

impl Terms {
    /// Terms with no moves or stops yet, and the default button.
    pub fn new(checklist: Checklist) -> Self {
        Self {
            rules: Vec::new(),
            max_moves: None,
            checklist,
            button: "Let time run".to_owned(),
            stops: Vec::new(),
            stop_every: None,
            stop_on: None,
            plays_out: false,
        }
    }

    /// The times after `now` at which the run pauses whatever happens in it: the listed stops, and
    /// the next of those that `stop_every` sets.
    pub(crate) fn timed_stops(
        &self,
        begins: Time,
        now: Time,
        has_moved: bool,
    ) -> impl Iterator<Item = Time> {
        let regular = self.stop_every.map(Span::as_nanos).map(|every| {
            let min_gap = if has_moved && self.plays_out {
                every / 2
            } else {
                0
            };
            let intervals_passed = (now.since(begins).as_nanos() + min_gap) / every;
            begins + Span::from_nanos((intervals_passed + 1) * every)
        });
        let listed = self.stops.iter().map(|(at, _)| *at);
        listed.filter(move |at| *at > now).chain(regular)
    }

    /// The rules that are not used up, with their indices. `used_rules` has the rule of each move made.
    fn rules_left<'a>(
        &'a self,
        used_rules: &'a [usize],
    ) -> impl Iterator<Item = (usize, &'a Rule)> {
        self.rules.iter().enumerate().filter(move |(index, rule)| {
            let uses = used_rules
                .iter()
                .filter(|earlier| *earlier == index)
                .count();
            used_rules.len() < self.max_moves.unwrap_or(MAX_MOVES)
                && rule.limit.is_none_or(|limit| uses < limit)
        })
    }

    /// The index of the rule that allows a move.
    fn check_move(
        &self,
        scope: &Scope,
        used_rules: &[usize],
        command: &str,
    ) -> Result<usize, String> {
        let rule = self
            .rules_left(used_rules)
            .find(|(_, rule)| rule.allows(scope, command));
        match (rule, self.max_moves) {
            (Some((index, _)), _) => Ok(index),
            (None, Some(limit)) if used_rules.len() >= limit => {
                Err(format!("this goal allows only {}", moves_text(limit)))
            }
            _ if self.rules.iter().any(|rule| rule.allows(scope, command)) => {
                Err(format!("this goal allows no more moves like \"{command}\""))
            }
            (None, _) => Err(format!(
                "this goal does not allow \"{command}\" at that moment"
            )),
        }
    }

    fn offers(&self, scope: &Scope, used_rules: &[usize]) -> Vec<Offer> {
        let mut offers = Vec::new();
        for offer in self
            .rules_left(used_rules)
            .flat_map(|(_, rule)| rule.offers(scope))
        {
            if !offers.contains(&offer) {
                offers.push(offer);
            }
        }
        offers
    }
}

pub(crate) struct Breaking {
    goal: Rc<Goal>,
    terms: Terms,
    attempt: Option<Attempt>,
    has_moved: bool,
}

/// The moves so far, played out as far as the run is recorded.
struct Attempt {
    replay: Replay,
    /// For each move, the rule that allowed it.
    used_rules: Vec<usize>,
    outcome: Outcome,
    /// When the attempt ends, as far as the recording shows.
    end: Time,
}

impl Breaking {
    pub fn new(goal: Rc<Goal>, terms: Terms) -> Self {
        Self {
            goal,
            terms,
            attempt: None,
            has_moved: false,
        }
    }

    fn next_stop(&self, attempt: &Attempt, session: &dyn GoalSession, has_moved: bool) -> Time {
        let now = session.now();
        let end = attempt.end;
        let scope = attempt.replay.scope_at(session.lab(0));
        if self
            .terms
            .rules_left(&attempt.used_rules[..scope.moves.len()])
            .next()
            .is_none()
        {
            return end;
        }
        let mut stops: Vec<Time> = self
            .terms
            .timed_stops(self.goal.begins(), now, has_moved)
            .collect();
        if let Some(condition) = &self.terms.stop_on {
            let trace = attempt.replay.lab.trace(0, usize::MAX);
            let events = trace.iter().filter(|event| {
                // Do not stop for a message that is lost as it is sent: the learner cannot act on
                // it.
                let is_lost = event.kind == "sent" && event.arrives.is_none();
                event.at >= now && !is_lost && scope.about(event).holds(condition)
            });
            stops.extend(events.map(|event| time_in_flight(event, STOP_AT_FLIGHT_FRACTION)));
        }
        stops
            .into_iter()
            .filter(|stop| *stop > now)
            .fold(end, Time::min)
    }

    /// Whether the last move was a partition at the current time. A further partition then replaces
    /// it, so that splitting the network node by node counts as one move, just as dragging a line
    /// does.
    fn is_splitting(&self, scope: &Scope) -> bool {
        let now = scope.lab.now().as_nanos();
        self.terms.rules.iter().any(Rule::allows_any_split)
            && scope
                .moves
                .last()
                .is_some_and(|last| last.at == now && is_partition(&last.text))
    }
}

pub(crate) fn is_partition(command: &str) -> bool {
    Words::split(command).is(FaultVerb::Partition)
}

impl Game for Breaking {
    fn judge(&mut self, session: &mut dyn GoalSession) -> Result<Option<Time>, String> {
        let has_moved = std::mem::take(&mut self.has_moved);
        let mut replay = Replay::new(session, &self.goal.start)?;
        let mut used_rules = Vec::new();
        let recorded_until = session.recorded_until();
        let outcome = self.terms.checklist.judge(
            &mut replay,
            self.goal.until.min(recorded_until),
            "",
            &mut |scope, command| {
                used_rules.push(self.terms.check_move(scope, &used_rules, command)?);
                Ok(())
            },
        )?;
        let end = match replay.lab.now() {
            reached if reached < recorded_until => reached,
            _ => self.goal.until,
        };
        // Reject a move made after the attempt has ended. Puzzles are exempt, because they have
        // always allowed faults after the invariant is violated.
        if self.goal.puzzle.is_none()
            && let Some(late) = replay.moves.last()
            && late.at > end.as_nanos()
        {
            return Err(format!("\"{}\" comes after the attempt is over", late.text));
        }
        let advances = has_moved
            && used_rules
                .last()
                .is_some_and(|rule| self.terms.rules[*rule].advance);
        let attempt = Attempt {
            replay,
            used_rules,
            outcome,
            end,
        };
        let stop = advances.then(|| self.next_stop(&attempt, session, true));
        self.attempt = Some(attempt);
        Ok(stop)
    }

    fn make_move(&mut self, session: &mut dyn GoalSession, command: &str) -> Result<(), String> {
        let is_open = |attempt: &&Attempt| session.now() < attempt.end;
        let attempt = self
            .attempt
            .as_ref()
            .filter(is_open)
            .ok_or("this attempt is over")?;
        // Discard the moves after the cursor, since the new move replaces that future.
        let scope = attempt.replay.scope_at(session.lab(0));
        let kept_moves =
            scope.moves.len() - usize::from(is_partition(command) && self.is_splitting(&scope));
        // Reject a forbidden move now. The judge would also refuse it, but only after the lesson's
        // program had been run with it.
        if kept_moves == scope.moves.len() && session.now() >= self.goal.begins() {
            let command = scope.lab.normal_form(command).map_err(|why| why.0)?;
            self.terms
                .check_move(&scope, &attempt.used_rules[..kept_moves], &command)?;
        }
        let mut run = self.goal.start.clone();
        run.at = run.at.max(session.now().as_nanos());
        for earlier_move in &scope.moves[..kept_moves] {
            run.place(earlier_move.clone());
        }
        run.place(TimedCommand::new(run.at, command));
        go_to(session, &run)?;
        self.has_moved = true;
        Ok(())
    }

    fn continue_attempt(&mut self, session: &mut dyn GoalSession) -> Result<Option<Time>, String> {
        Ok(self
            .attempt
            .as_ref()
            .map(|attempt| self.next_stop(attempt, session, false)))
    }

    fn is_last_chance(&self, session: &dyn GoalSession) -> bool {
        let attempt = self.attempt.as_ref();
        attempt.is_some_and(|attempt| self.next_stop(attempt, session, false) >= attempt.end)
    }

    fn board(&self, session: &dyn GoalSession) -> Board {
        let Some(Attempt {
            replay,
            used_rules,
            outcome,
            end,
        }) = &self.attempt
        else {
            return Board::default();
        };
        let scope = replay.scope_at(session.lab(0));
        let used_rules = &used_rules[..scope.moves.len()];
        let mut board = Board {
            moves: used_rules.len(),
            max_moves: self.terms.max_moves,
            ..Board::default()
        };
        if session.now() >= *end {
            let is_won = outcome.is_won();
            board.checklist.clone_from(&outcome.lines);
            board.verdict = Some(Verdict {
                is_won,
                heading: if is_won {
                    format!("Solved in {}.", moves_text(used_rules.len()))
                } else {
                    "Not yet.".to_owned()
                },
                reason: self.goal.explain(is_won, &replay.scope()),
            });
        } else {
            board.checklist = self.terms.checklist.so_far(&scope, outcome);
            board.offers = self.terms.offers(&scope, used_rules);
            if self.is_splitting(&scope) {
                let replacements = self
                    .terms
                    .offers(&scope, &used_rules[..used_rules.len() - 1]);
                board.offers.retain(|offer| !is_partition(&offer.command));
                board.offers.extend(
                    replacements
                        .into_iter()
                        .filter(|offer| is_partition(&offer.command)),
                );
            }
            if self.terms.rules.iter().any(Rule::allows_any_split) {
                board.caption = Some(HOW_TO_SPLIT.to_owned());
            }
            let stop = self
                .terms
                .stops
                .iter()
                .rfind(|(at, _)| *at <= session.now());
            board.button = Some(
                stop.map_or(&self.terms.button, |(_, button)| button)
                    .clone(),
            );
        }
        board.flaw = replay.memory.flaw();
        board
    }
}
