//! Variants: randomised versions of a *Be the algorithm* goal, for a learner who has seen the
//! original's answers.
//!
//! A variant is named by the seed of its run, so the link of an attempt needs nothing more.

use std::ops::Range;
use std::rc::Rc;

use faultline_run::placing::place_on;
use faultline_run::{Run, with_overrides};
use faultline_sim::{Purpose, Stream};
use faultline_systems::Lab;
use serde::{Deserialize, Serialize};

use crate::goals::deciding::{self, Deciding, DryRun};
use crate::goals::draw::{Draw, DrawError};
use crate::goals::game::GoalSession;
use crate::goals::replay::Replay;
use crate::goals::{Goal, Terms};

/// The seeds that name variants.
pub const SEEDS: Range<u64> = 1_000_000..2_000_000;
/// The most candidate variants that one search tries. It is small because the page waits while they
/// are played.
pub const MAX_CANDIDATES: u64 = 200;

/// How a goal is varied.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Variants {
    /// The random part of a variant. Its timeline, unless empty, replaces the starting run's.
    pub draw: Draw,
    /// Scripts of wrong answers. A variant is offered to the learner only if all of them lose in
    /// it.
    pub near_misses: Vec<Vec<String>>,
}

/// A fair variant: one that cannot be won by always giving the same answer.
#[derive(Clone, Debug, PartialEq)]
pub struct Variant {
    /// The drawn run, with which an attempt begins.
    pub start: Run,
    /// A script that wins it.
    pub solution: Vec<String>,
}

/// The reason that a variant could not be made.
#[derive(Clone, Debug, PartialEq, thiserror::Error)]
pub enum VariantError {
    /// The goal has no `variants` table.
    #[error("this goal has no variants")]
    Fixed,
    /// Drawing its values, parameters or timeline failed.
    #[error(transparent)]
    Draw(#[from] DrawError),
    /// The goal's author has made a mistake.
    #[error("{0}")]
    Flaw(String),
    /// This draw happens to be unsuitable, for example because it has too few decisions.
    #[error("{0}")]
    Unfair(String),
    /// Every candidate was unfair, the last one for this reason.
    #[error("none of {MAX_CANDIDATES} candidates is fair; in the last, {0}")]
    NoneFair(String),
}

impl Goal {
    fn variation(&self) -> Option<(&deciding::Terms, &Variants)> {
        let Terms::Decide(terms) = &self.terms else {
            return None;
        };
        Some((terms, terms.variants.as_ref()?))
    }

    /// Whether it has a `variants` table, which makes each new attempt a new problem.
    pub fn has_variants(&self) -> bool {
        self.variation().is_some()
    }

    /// Whether a run with this seed is one of its variants.
    pub fn is_variant(&self, seed: u64) -> bool {
        self.has_variants() && SEEDS.contains(&seed)
    }

    /// The run with which a session's attempt began: a variant's, or else the goal's own.
    ///
    /// # Errors
    /// The variant cannot be drawn.
    pub fn start_of(&self, session: &dyn GoalSession) -> Result<Run, String> {
        let seed = session.seed();
        if !self.is_variant(seed) {
            return Ok(self.start_with(seed));
        }
        self.draw(session, seed).map_err(|why| why.to_string())
    }

    fn draw(&self, session: &dyn GoalSession, seed: u64) -> Result<Run, VariantError> {
        let (_, Variants { draw, .. }) = self.variation().ok_or(VariantError::Fixed)?;
        let mut base = self.start.clone();
        base.seed = seed;
        if !draw.timeline.is_empty() {
            base.commands.clear();
        }
        // No run draws from this stream, so the numbers are independent of the run's own.
        let rng = Stream::derive(seed, Purpose::Chaos, u64::MAX);
        Ok(draw.sample(&base, session.lab(0), rng)?.run)
    }

    /// The variant that a seed names. The session only supplies the system.
    ///
    /// # Errors
    /// It cannot be played, or is won by always giving the same answer.
    pub fn variant(
        self: &Rc<Self>,
        session: &dyn GoalSession,
        seed: u64,
    ) -> Result<Variant, VariantError> {
        self.try_variant(session, seed, &[])
    }

    /// The first fair variant, searching from the seed that `number` selects. A variant is skipped
    /// if `seen`, the answers that the learner already knows, would win it.
    ///
    /// # Errors
    /// The variants have a flaw, or too few of them are fair.
    pub fn next_variant(
        self: &Rc<Self>,
        session: &dyn GoalSession,
        number: u64,
        seen: &[String],
    ) -> Result<Variant, VariantError> {
        let (_, variants) = self.variation().ok_or(VariantError::Fixed)?;
        let near_misses = variants.near_misses.iter().map(Vec::as_slice);
        let losing_scripts: Vec<_> = [seen].into_iter().chain(near_misses).collect();
        let count = SEEDS.end - SEEDS.start;
        let mut reason = String::new();
        for offset in 0..MAX_CANDIDATES {
            let seed = SEEDS.start + (number % count + offset) % count;
            match self.try_variant(session, seed, &losing_scripts) {
                Err(VariantError::Unfair(why)) => reason = why,
                outcome => return outcome,
            }
        }
        Err(VariantError::NoneFair(reason))
    }

    fn try_variant(
        self: &Rc<Self>,
        session: &dyn GoalSession,
        seed: u64,
        losing_scripts: &[&[String]],
    ) -> Result<Variant, VariantError> {
        let (terms, _) = self.variation().ok_or(VariantError::Fixed)?;
        let start = self.draw(session, seed)?;
        let lab = lab_of(session, &start).map_err(VariantError::Flaw)?;
        let dry_run = |script: &[String]| -> Result<DryRun, VariantError> {
            let mut replay =
                Replay::of(lab.clone(), self.begins()).map_err(VariantError::Unfair)?;
            let played = Deciding::new(Rc::clone(self), terms.clone()).dry_run(&mut replay, script);
            match replay.memory.flaw() {
                Some(flaw) => Err(VariantError::Flaw(flaw)),
                None => played.map_err(VariantError::Unfair),
            }
        };
        let constants: Vec<_> = (terms.choices.iter())
            .map(|choice| vec![choice.command(); terms.rounds])
            .collect();
        let scripts = constants.iter().map(Vec::as_slice);
        for script in scripts.chain(losing_scripts.iter().copied()) {
            if !script.is_empty() && dry_run(script)?.is_won {
                let why = format!("the answers {script:?} win");
                return Err(VariantError::Unfair(why));
            }
        }
        let solution = dry_run(&[])?.script;
        Ok(Variant { start, solution })
    }
}

fn lab_of(session: &dyn GoalSession, run: &Run) -> Result<Lab, String> {
    let system = session.system();
    let pane_params = run.panes.first().map_or(&[][..], |pane| &pane.set);
    let values = system.values(&with_overrides(&run.params, pane_params));
    let lab = (system.start)(&values.map_err(|why| why.to_string())?, run.seed);
    let commands: Vec<_> = (run.commands.iter())
        .map(|command| (command.at, command.text.clone()))
        .collect();
    place_on(lab, &commands).map_err(|why| why.to_string())
}
