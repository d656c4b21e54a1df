//! Puzzles: something that must hold is to be broken, with as few faults as can be.

use faultline_sim::{FaultKind, Time};
use faultline_systems::commands::Names;
use faultline_systems::{PropertyState, SystemInfo, Values};
use serde::{Deserialize, Serialize};

use crate::format::storage;
use crate::run::{Run, TimedCommand};
use crate::session::Session;

/// Something that must hold, to be broken.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct Puzzle {
    /// The property's name.
    pub property: String,
    /// What may be done.
    pub faults: Vec<FaultKind>,
    /// A run in which it is broken, with the fewest faults that a search has found.
    pub par: Run,
}

/// How far a run is in a puzzle.
#[derive(Clone, Debug, PartialEq)]
pub struct Attempt {
    /// How many faults there are.
    pub faults: usize,
    /// A command that is not allowed.
    pub refused: Option<String>,
    /// When the property was broken, if it was.
    pub broken: Option<Time>,
}

impl Puzzle {
    /// The run with which it begins.
    pub fn start(&self) -> Run {
        let mut run = Run {
            at: 0,
            ..self.par.clone()
        };
        run.commands.retain(|one| !one.is_fault());
        run
    }

    /// How many faults are known to be enough.
    pub fn par(&self) -> usize {
        self.par.fault_count()
    }

    /// How far a session's run is; none if it is of something else.
    pub fn attempt(&self, session: &Session) -> Option<Attempt> {
        let (run, start) = (session.edits(), self.start());
        let values = Values::parse(session.system().params, &start.params).ok()?;
        let is_same = (&run.system, run.seed, &run.code)
            == (&start.system, start.seed, &start.code)
            && start.commands.iter().all(|one| run.commands.contains(one))
            && !session.needs_recording()
            && session.pane_count() == 1
            && session.values().differences() == values.differences();
        if !is_same {
            return None;
        }
        let mut commands = run.commands;
        commands.retain(|one| !start.commands.contains(one));
        let names = session.lab(0).node_names();
        let is_allowed = |one: &TimedCommand| {
            let fault = one.fault(Names(&names)).and_then(Result::ok);
            let kind = fault.and_then(|fault| fault.kind());
            kind.is_some_and(|kind| self.faults.contains(&kind))
        };
        let refused = commands.iter().find(|one| !is_allowed(one));
        let mut properties = session.lab(0).properties().into_iter();
        Some(Attempt {
            faults: commands.len(),
            refused: refused.map(|one| one.text.clone()),
            broken: properties.find_map(|report| match report.state {
                PropertyState::Violated { at } if report.name == self.property => Some(at),
                _ => None,
            }),
        })
    }
}

/// A puzzle with what a learner has done.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct Tried {
    /// The puzzle.
    pub puzzle: Puzzle,
    /// Whether the learner has begun since the answer was shown.
    pub begun: bool,
    /// The run that broke it with the fewest faults.
    pub best: Option<Run>,
}

/// The puzzles of a lesson, as the device keeps them.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct Puzzles(pub Vec<Tried>);

impl Puzzles {
    /// Reads what [`Puzzles::to_text`] wrote.
    pub fn from_text(text: &str) -> Option<Self> {
        let kind = |name: &String| {
            FaultKind::KNOWN
                .iter()
                .copied()
                .find(|kind| kind.name() == name)
        };
        let tried = |stored: storage::Tried| {
            Some(Tried {
                puzzle: Puzzle {
                    property: stored.puzzle.property,
                    faults: stored
                        .puzzle
                        .faults
                        .iter()
                        .map(kind)
                        .collect::<Option<_>>()?,
                    par: stored.puzzle.par.into(),
                },
                begun: stored.begun,
                best: stored.best.map(Run::from),
            })
        };
        let all: Option<_> = storage::read(text)?.into_iter().map(tried).collect();
        all.map(Self)
    }

    /// As the device keeps it.
    pub fn to_text(&self) -> String {
        storage::write(self.0.iter().cloned().map(|tried| {
            storage::Tried {
                version: storage::Version,
                puzzle: storage::Puzzle {
                    property: tried.puzzle.property,
                    faults: tried
                        .puzzle
                        .faults
                        .iter()
                        .map(|kind| kind.name().to_owned())
                        .collect(),
                    par: tried.puzzle.par.into(),
                },
                begun: tried.begun,
                best: tried.best.map(Into::into),
            }
        }))
    }

    /// Adds a puzzle on a system; of two on the same run and property the one with fewer faults stays.
    pub fn add(&mut self, mut puzzle: Puzzle, info: &SystemInfo) {
        if let Ok(values) = Values::parse(info.params, &puzzle.par.params) {
            puzzle.par.params = values.differences();
        }
        let tried = Tried {
            puzzle,
            ..Tried::default()
        };
        self.merge(Self(vec![tried]));
    }

    /// Takes in others, each with the lower par and the better best.
    pub fn merge(&mut self, others: Self) {
        let task = |puzzle: &Puzzle| {
            (
                puzzle.property.clone(),
                puzzle.faults.clone(),
                puzzle.start(),
            )
        };
        for other in others.0 {
            let wanted = task(&other.puzzle);
            let Some(known) = self.0.iter_mut().find(|one| task(&one.puzzle) == wanted) else {
                self.0.push(other);
                continue;
            };
            if other.puzzle.par() < known.puzzle.par() {
                known.puzzle = other.puzzle;
            }
            let both = known.best.take().into_iter().chain(other.best);
            known.best = both.min_by_key(Run::fault_count);
        }
    }

    /// Keeps a session's run where it is the learner's best; whether it is that anywhere.
    pub fn keep(&mut self, session: &Session) -> bool {
        let mut is_best = false;
        for Tried { puzzle, best, .. } in self.0.iter_mut().filter(|one| one.begun) {
            let Some(attempt) = puzzle.attempt(session) else {
                continue;
            };
            let before = best.as_ref().map(Run::fault_count);
            let is_good = attempt.refused.is_none() && attempt.broken.is_some();
            if is_good && before.is_none_or(|before| attempt.faults < before) {
                (*best, is_best) = (Some(session.run()), true);
            }
        }
        is_best
    }
}
