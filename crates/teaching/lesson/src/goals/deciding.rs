//! *Be the algorithm*: the learner makes the algorithm's next decisions, which are compared with
//! what the algorithm itself does in the run.

use std::rc::Rc;

use faultline_run::TimedCommand;
use faultline_sim::{Span, Time};
use faultline_systems::LogEntry;
use faultline_systems::commands::ANSWER;
use serde::{Deserialize, Serialize};

use crate::goals::Goal;
use crate::goals::board::{Board, Decision, Line, Mark, Offer, Subject, Verdict};
use crate::goals::events::time_in_flight;
use crate::goals::expr::{Expr, Template, Value};
use crate::goals::game::{Game, GoalSession, go_to};
use crate::goals::replay::{Replay, seek};
use crate::goals::variants::Variants;

/// After a decision that sends a message, the run pauses to show it. This is the fraction of its
/// flight that the message has covered by then.
const SHOW_AT_FLIGHT_FRACTION: f64 = 0.75;

/// The terms of a *Be the algorithm* goal, or of a prediction.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Terms {
    /// The condition that selects the trace events at which the learner decides. It is none for a
    /// prediction, a goal with one question that is asked at the start and whose answer is read at
    /// the end.
    pub decision: Option<Expr>,
    /// The number of decisions in an attempt.
    pub rounds: usize,
    /// The most wrong choices with which the goal is still solved.
    pub mistakes: usize,
    /// Seeds that earlier versions of the goal used. Attempts made with them still count.
    pub earlier_seeds: Vec<u64>,
    /// The recipe that makes each attempt a new problem; none if the run is always the same.
    pub variants: Option<Variants>,
    /// The question put at each decision.
    pub ask: Template,
    /// The answers on offer, which are the same in every round.
    pub choices: Vec<Choice>,
    /// The value of the right choice.
    pub answer: Expr,
    /// A condition under which another `choice` is right too, which allows for ties.
    pub accept: Option<Expr>,
    /// The explanation shown after each choice.
    pub because: Template,
    /// A command, such as `route {choice}`, that makes the run follow the learner's choice.
    pub command: Option<String>,
    /// The time that runs on after a choice; by default, most of a sent message's flight.
    pub show: Option<Span>,
}

/// An answer that the learner can give.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Choice {
    /// Its name in scripts and expressions, which is compared with `answer`.
    pub value: String,
    /// The text of its button.
    pub label: String,
    /// A node that the learner can click to make this choice.
    pub node: Option<String>,
}

impl Terms {
    /// The terms of a prediction: a single question about what the run will do, with no text of its
    /// own.
    pub fn prediction(choices: Vec<Choice>, answer: Expr) -> Self {
        Self {
            decision: None,
            rounds: 1,
            mistakes: 0,
            earlier_seeds: Vec::new(),
            variants: None,
            ask: Template::new(),
            choices,
            answer,
            accept: None,
            because: Template::new(),
            command: None,
            show: None,
        }
    }
}

impl Choice {
    /// The command that gives this answer.
    pub fn command(&self) -> String {
        format!("{ANSWER} {}", self.value)
    }
}

pub(crate) struct Deciding {
    goal: Rc<Goal>,
    terms: Terms,
    /// The rounds that are decided, then the one that is due.
    rounds: Vec<Round>,
    verdict: Option<Verdict>,
    /// The learner is reading the feedback on the last decision.
    is_reviewing: bool,
    flaw: Option<String>,
}

/// An attempt that was played without a session.
pub(crate) struct DryRun {
    pub script: Vec<String>,
    pub is_won: bool,
}

struct Round {
    /// The last moment before the decision.
    at: Time,
    /// When its effect can be seen.
    shown_at: Time,
    question: String,
    decision: Decision,
    /// The label of what was chosen, and the feedback on it.
    decided: Option<(String, Verdict)>,
}

impl Deciding {
    pub fn new(goal: Rc<Goal>, terms: Terms) -> Self {
        Self {
            goal,
            terms,
            rounds: Vec::new(),
            verdict: None,
            is_reviewing: false,
            flaw: None,
        }
    }

    /// Plays to the last moment before the algorithm's next decision, and returns the decision's
    /// event and the event that caused it.
    fn next_decision(
        &self,
        replay: &mut Replay,
        decision: &Expr,
    ) -> Result<(LogEntry, Option<LogEntry>), String> {
        let mut ahead = replay.lab.clone();
        while let Some(next) = ahead.next_time().filter(|next| *next <= self.goal.until) {
            let seen = ahead.last_entry();
            seek(&mut ahead, next)?;
            seek(&mut replay.lab, Time::from_nanos(next.as_nanos() - 1))?;
            let scope = replay.scope();
            for event in ahead.trace(seen + 1, usize::MAX) {
                let cause = event.cause.and_then(|id| ahead.trace(id, 1).pop());
                if scope
                    .about(&event)
                    .caused_by(cause.as_ref())
                    .holds(decision)
                {
                    return Ok((event, cause));
                }
            }
        }
        Err(format!(
            "the run has fewer than {} decisions",
            self.terms.rounds
        ))
    }

    /// Plays up to the next decision, and past it if the learner has made it.
    fn round(&self, replay: &mut Replay) -> Result<Round, String> {
        let decision = self.terms.decision.as_ref();
        let next = decision.map(|decision| self.next_decision(replay, decision));
        let next = next.transpose()?;
        let at = replay.lab.now();
        let (scope, answer, shown_at) = match &next {
            Some((event, cause)) => {
                let scope = replay.scope().about(event).caused_by(cause.as_ref());
                let answer = scope.value(&self.terms.answer);
                let show = self.terms.show;
                let shown_at = show
                    .map_or(time_in_flight(event, SHOW_AT_FLIGHT_FRACTION), |show| {
                        event.at + show
                    });
                (scope, answer, shown_at)
            }
            None => (
                replay.scope(),
                self.prediction_answer(replay)?,
                self.goal.until,
            ),
        };
        let is_answer = |choice: &Choice| answer.equals(&Value::from(&*choice.value));
        if !self.terms.choices.iter().any(is_answer) {
            scope.note_flaw(format!("the answer \"{answer}\" is not among the choices"));
        }
        let choices = &self.terms.choices;
        let scope_for = |choice: &Choice| {
            let scope = scope.clone().with("choice", &*choice.value);
            scope.with("answer", answer.clone())
        };
        let is_as_good = |index: &usize| {
            let choice = &choices[*index];
            let accept = self.terms.accept.as_ref();
            is_answer(choice) || accept.is_some_and(|tie| scope_for(choice).holds(tie))
        };
        let rule_choice = choices.iter().position(is_answer);
        let others = (0..choices.len()).filter(|index| Some(*index) != rule_choice);
        let is_chosen = |choice: &Choice| replay.due_move() == Some(&choice.command());
        let mut round = Round {
            at,
            shown_at,
            question: scope.fill(&self.terms.ask),
            decision: Decision {
                index: self.rounds.len(),
                options: choices.iter().map(|choice| choice.label.clone()).collect(),
                right: rule_choice
                    .into_iter()
                    .chain(others.filter(is_as_good))
                    .collect(),
                chosen: choices.iter().position(is_chosen),
            },
            decided: None,
        };
        let Some(chosen) = round.decision.chosen else {
            return Ok(round);
        };
        let choice = &choices[chosen];
        let is_won = round.decision.right.contains(&chosen);
        let feedback = Verdict {
            is_won,
            heading: if is_won { "Right." } else { "Not quite." }.to_owned(),
            reason: scope_for(choice).fill(&self.terms.because),
        };
        round.decided = Some((choice.label.clone(), feedback));
        for command in self.commands(choice) {
            if replay.due_move() != Some(&replay.lab.normal_form(&command).map_err(|why| why.0)?) {
                return Err(format!("its timeline lacks \"{command}\""));
            }
            replay.make()?;
        }
        if let Some((event, _)) = next {
            seek(&mut replay.lab, event.at)?;
        }
        Ok(round)
    }

    /// Plays an attempt with the answers in `script`, and with the algorithm's own answers once the
    /// script has run out.
    pub fn dry_run(mut self, replay: &mut Replay, script: &[String]) -> Result<DryRun, String> {
        let mut played_script = Vec::new();
        for index in 0..self.terms.rounds {
            let pending_round = self.round(replay)?;
            let choice = match script.get(index) {
                Some(command) => self.choice(command),
                None => {
                    (pending_round.decision.right.first()).map(|right| &self.terms.choices[*right])
                }
            };
            let choice = choice.ok_or("an answer is not among the choices")?;
            for command in self.commands(choice) {
                let text = replay.lab.normal_form(&command).map_err(|why| why.0)?;
                (replay.moves).push(TimedCommand::new(pending_round.at.as_nanos(), text));
            }
            played_script.push(choice.command());
            self.rounds.push(self.round(replay)?);
        }
        Ok(DryRun {
            script: played_script,
            is_won: self.final_verdict(replay)?.is_won,
        })
    }

    /// The answer to a prediction.
    fn prediction_answer(&self, replay: &Replay) -> Result<Value, String> {
        let mut ahead = replay.lab.clone();
        seek(&mut ahead, self.goal.until)?;
        Ok(replay.scope_at(&ahead).value(&self.terms.answer))
    }

    fn choice(&self, command: &str) -> Option<&Choice> {
        self.terms
            .choices
            .iter()
            .find(|choice| choice.command() == command)
    }

    /// The commands that a choice puts on the timeline.
    fn commands(&self, choice: &Choice) -> impl Iterator<Item = String> + use<> {
        let effect = self
            .terms
            .command
            .as_ref()
            .map(|command| command.replace("{choice}", &choice.value));
        [choice.command()].into_iter().chain(effect)
    }

    fn pending_round(&self) -> Option<&Round> {
        self.rounds.last().filter(|round| round.decided.is_none())
    }

    fn last_decided(&self) -> Option<&Round> {
        self.rounds.iter().rfind(|round| round.decided.is_some())
    }

    /// The time to which the run should play next.
    fn destination(&self) -> Time {
        let next = self
            .pending_round()
            .map_or(self.goal.until, |round| round.at);
        match self.last_decided() {
            Some(round) if self.is_reviewing || self.pending_round().is_none() => {
                round.shown_at.min(next)
            }
            _ => next,
        }
    }

    fn final_verdict(&self, replay: &mut Replay) -> Result<Verdict, String> {
        seek(&mut replay.lab, self.destination())?;
        let decided = self.rounds.iter().flat_map(|round| &round.decided);
        let right = decided.filter(|(_, feedback)| feedback.is_won).count();
        let total = self.terms.rounds;
        let wrong = self.terms.rounds - right;
        let is_won = wrong <= self.terms.mistakes;
        let scope = replay.scope().with("right", right).with("wrong", wrong);
        Ok(Verdict {
            is_won,
            heading: format!(
                "{}: {right} of {total} right.",
                if is_won { "Solved" } else { "Not yet" }
            ),
            reason: self.goal.explain(is_won, &scope),
        })
    }
}

impl Game for Deciding {
    fn judge(&mut self, session: &mut dyn GoalSession) -> Result<Option<Time>, String> {
        let mut replay = Replay::new(session, &self.goal.start_of(session)?)?;
        self.rounds = Vec::new();
        self.verdict = None;
        while self.pending_round().is_none() && self.rounds.len() < self.terms.rounds {
            self.rounds.push(self.round(&mut replay)?);
        }
        if let Some(stray) = replay.next_move() {
            return Err(format!(
                "this goal does not allow \"{}\" at that moment",
                stray.text
            ));
        }
        if self.pending_round().is_none() {
            self.verdict = Some(self.final_verdict(&mut replay)?);
        }
        self.flaw = replay.memory.flaw();
        Ok(Some(self.destination()))
    }

    fn make_move(&mut self, session: &mut dyn GoalSession, command: &str) -> Result<(), String> {
        let round = self
            .pending_round()
            .filter(|_| !self.is_reviewing)
            .ok_or("there is nothing to decide now")?;
        let choice = self
            .choice(command)
            .ok_or_else(|| format!("\"{command}\" is not one of the choices"))?;
        let mut run = session.edits();
        run.at = round.at.as_nanos();
        for command in self.commands(choice) {
            run.place(TimedCommand::new(run.at, command));
        }
        go_to(session, &run)?;
        self.is_reviewing = true;
        Ok(())
    }

    fn continue_attempt(&mut self, _: &mut dyn GoalSession) -> Result<Option<Time>, String> {
        self.is_reviewing = false;
        Ok(Some(self.destination()))
    }

    fn before_rewind(&mut self) {
        self.is_reviewing = false;
    }

    fn board(&self, session: &dyn GoalSession) -> Board {
        let line = |index: usize| {
            let decided = self
                .rounds
                .get(index)
                .and_then(|round| round.decided.as_ref());
            Line {
                says: format!("Decision {}", index + 1),
                shows: decided.map(|(label, _)| label.clone()).unwrap_or_default(),
                mark: decided.map_or(Mark::Open, |(_, feedback)| Mark::of(feedback.is_won)),
            }
        };
        let offer = |choice: &Choice| Offer {
            subject: choice.node.clone().map_or(Subject::System, Subject::Node),
            label: choice.label.clone(),
            command: choice.command(),
            detail: String::new(),
            advances: false,
        };
        let mut board = Board {
            checklist: (0..self.terms.rounds).map(line).collect(),
            moves: self.rounds.len() - usize::from(self.pending_round().is_some()),
            caption: Some(match self.terms.mistakes {
                0 => format!("Get all {} right", self.terms.rounds),
                allowed_mistakes => format!(
                    "Get {} of {} right",
                    self.terms.rounds.saturating_sub(allowed_mistakes),
                    self.terms.rounds
                ),
            }),
            flaw: self.flaw.clone(),
            ..Board::default()
        };
        match (
            self.last_decided().filter(|_| self.is_reviewing),
            self.pending_round(),
        ) {
            (Some(round), pending_round) => {
                board.question = Some(round.question.clone());
                board.decision = Some(round.decision.clone());
                board.feedback = round.decided.clone().map(|(_, feedback)| feedback);
                board.button = Some(
                    pending_round
                        .map_or("See how you did", |_| "Next decision")
                        .to_owned(),
                );
            }
            (None, Some(round)) if session.now() < round.at => {
                board.button = Some("Next decision".to_owned())
            }
            (None, Some(round)) => {
                board.question = Some(round.question.clone());
                board.decision = Some(round.decision.clone());
                board.offers = self.terms.choices.iter().map(offer).collect();
            }
            (None, None) => board.verdict.clone_from(&self.verdict),
        }
        board
    }
}
