//! *Find the cause*: the learner looks back over a run, and names causes until they reach the real
//! one.

use std::rc::Rc;

use faultline_run::{Run, TimedCommand};
use faultline_sim::Time;
use faultline_systems::commands::ANSWER;
use serde::{Deserialize, Serialize};

use crate::goals::Goal;
use crate::goals::board::{Board, Line, Mark, Offer, Subject, Verdict};
use crate::goals::expr::Template;
use crate::goals::game::{Game, GoalSession, go_to};
use crate::goals::replay::Replay;

/// A possible cause that a *Find the cause* goal offers.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Cause {
    /// Its name in commands and scripts.
    pub value: String,
    /// The text of its button.
    pub label: String,
    /// A longer description; may be empty.
    pub detail: String,
    /// The evidence against it; none for the real cause.
    pub refuted: Option<Template>,
}

impl Cause {
    /// The command that names this as the cause.
    pub fn command(&self) -> String {
        format!("{ANSWER} {}", self.value)
    }

    fn offer(&self) -> Offer {
        Offer {
            subject: Subject::System,
            label: self.label.clone(),
            detail: self.detail.clone(),
            command: self.command(),
            advances: false,
        }
    }
}

pub(crate) struct Diagnosing {
    goal: Rc<Goal>,
    causes: Vec<Cause>,
    /// The indices of the causes named so far.
    named: Vec<usize>,
    /// The evidence for or against the most recently named cause.
    reason: String,
    /// The first mistake by the goal's author that evaluating its expressions has revealed.
    flaw: Option<String>,
}

impl Diagnosing {
    pub fn new(goal: Rc<Goal>, causes: Vec<Cause>) -> Self {
        Self {
            goal,
            causes,
            named: Vec::new(),
            reason: String::new(),
            flaw: None,
        }
    }

    /// The real cause, once it has been named.
    fn found(&self) -> Option<&Cause> {
        let mut named = self.named.iter().map(|index| &self.causes[*index]);
        named.find(|cause| cause.refuted.is_none())
    }

    /// The index of the cause that a command names, if that is still open.
    fn check_guess(&self, command: &str) -> Result<usize, String> {
        match self
            .causes
            .iter()
            .position(|cause| cause.command() == command)
        {
            None => Err(format!("this goal does not allow \"{command}\"")),
            Some(_) if self.found().is_some() => Err("the cause has been found".to_owned()),
            Some(index) if self.named.contains(&index) => {
                Err("that cause has been ruled out".to_owned())
            }
            Some(index) => Ok(index),
        }
    }
}

impl Game for Diagnosing {
    fn judge(&mut self, session: &mut dyn GoalSession) -> Result<Option<Time>, String> {
        let replay = Replay::new(session, &self.goal.start)?;
        self.named.clear();
        for answer in &replay.moves {
            if answer.at != self.goal.start.at {
                return Err(format!(
                    "\"{}\" comes after the attempt is over",
                    answer.text
                ));
            }
            self.named.push(self.check_guess(&answer.text)?);
        }
        if let Some(last) = self.named.last() {
            let refuted = self.causes[*last].refuted.as_ref();
            self.reason = replay.scope().fill(refuted.unwrap_or(&self.goal.won));
        }
        self.flaw = replay.memory.flaw();
        Ok(None)
    }

    fn make_move(&mut self, session: &mut dyn GoalSession, command: &str) -> Result<(), String> {
        self.check_guess(command)?;
        let mut run = Run {
            at: self.goal.start.at,
            ..session.edits()
        };
        run.place(TimedCommand::new(run.at, command));
        go_to(session, &run)
    }

    fn continue_attempt(&mut self, _: &mut dyn GoalSession) -> Result<Option<Time>, String> {
        Ok(None)
    }

    fn board(&self, _: &dyn GoalSession) -> Board {
        let is_won = self.found().is_some();
        let moves = self.named.len();
        let mut board = Board {
            checklist: vec![Line {
                says: "Name the cause".to_owned(),
                shows: String::new(),
                mark: if is_won { Mark::Met } else { Mark::Open },
            }],
            moves,
            flaw: self.flaw.clone(),
            ..Board::default()
        };
        let verdict = |heading: String| Verdict {
            is_won,
            heading,
            reason: self.reason.clone(),
        };
        if let Some(Cause { label, .. }) = self.found() {
            // Name the cause in the verdict: its card is no longer shown, and someone who opens a
            // link never saw the cards.
            board.verdict = Some(verdict(match moves {
                1 => format!("\u{201c}{label}\u{201d} is the cause."),
                _ => format!("\u{201c}{label}\u{201d} is the cause, found in {moves} tries."),
            }));
            return board;
        }
        board.feedback = (moves > 0).then(|| verdict("The evidence rules that out.".to_owned()));
        for (index, cause) in self.causes.iter().enumerate() {
            if self.named.contains(&index) {
                board.ruled_out.push((index, cause.offer()));
            } else {
                board.offers.push(cause.offer());
            }
        }
        board
    }
}
