//! The playground's state, and the learner's changes to it.

mod drawing;
mod one_key;
mod words;
mod work;

use std::rc::Rc;

use faultline_systems::sharding::known::KnownHash;
use faultline_systems::sharding::quality::{NodeChange, Probes};

use crate::key_file::KEY_CHARS_MAX;
use crate::results::{Input, Inputs, Results};
use crate::{Function, Keys, Setup, Tab};

pub use one_key::{Lookup, PREFIXES_MAX, Prefix};
pub use words::{Figure, SCORE_COLUMNS};

/// The number of rows on the scoreboard. Spare rows are filled with the well-known hashes below, in
/// order.
const SCOREBOARD_ROWS: usize = 4;
const BENCHMARKS: [KnownHash; 3] = [KnownHash::Murmur3, KnownHash::Crc32, KnownHash::Djb2];

/// Something that the learner does.
#[derive(Clone, Debug)]
pub enum Action {
    /// Runs a program, and tries again whatever has failed or was stopped.
    Run(Rc<str>),
    /// Stops the programs. The caller ends the engine's worker.
    Stop,
    /// Chooses the function to compare the learner's hash with.
    CompareWith(Function),
    /// Hashes other keys.
    SetKeys(Keys),
    /// Adds or removes nodes to reach this count.
    SetNodes(u32),
    /// Opens a tab.
    Show(Tab),
    /// Chooses the key shown on the *One key* tab.
    LookUp(String),
}

/// Two hash functions side by side, above a few more for reference.
///
/// After each [action](Self::apply), the caller does the [work](Self::work) in small pieces, and
/// takes [batches](Self::next_batch) to the Python engine one at a time.
#[derive(Clone)]
pub struct Playground {
    setup: Setup,
    inputs: Inputs,
    probes: Rc<Probes>,
    /// The results of the learner's hash, the function it is compared with, and the benchmarks.
    rows: Vec<Results>,
    /// The programs that have hashed keys without an error, oldest first.
    versions: Vec<Rc<str>>,
    pending: Option<work::Pending>,
    is_stopped: bool,
}

impl Playground {
    /// Opens the playground, with the programs of earlier visits, oldest first.
    pub fn new(setup: Setup, versions: Vec<Rc<str>>) -> Self {
        let probes = Rc::new(Probes::like(&setup.keys.list()));
        let mut playground = Self {
            inputs: Input::ALL.map(|input| texts(&setup, &probes, input)),
            probes,
            setup,
            rows: Vec::new(),
            versions,
            pending: None,
            is_stopped: false,
        };
        playground.record_version(&playground.setup.other.clone());
        playground.arrange_rows();
        playground
    }

    /// The learner's choices.
    pub fn setup(&self) -> &Setup {
        &self.setup
    }

    /// The keys that are hashed.
    pub fn keys(&self) -> &[String] {
        &self.inputs[Input::Keys as usize]
    }

    /// The results of the learner's hash, the function it is compared with, and the benchmarks, in
    /// that order.
    pub fn rows(&self) -> &[Results] {
        &self.rows
    }

    /// The learner's programs that have worked, oldest first.
    pub fn versions(&self) -> &[Rc<str>] {
        &self.versions
    }

    /// The first test that the learner's hash fails; `None` if the open tab already shows a
    /// failure.
    pub fn next_failure(&self) -> Option<Tab> {
        let fails = |tab: &Tab| self.rows[0].passes(*tab) == Some(false);
        Tab::TESTS
            .into_iter()
            .find(fails)
            .filter(|_| !fails(&self.setup.tab))
    }

    /// The functions to compare with: the well-known hashes, and the learner's versions, newest
    /// first.
    pub fn rivals(&self) -> Vec<Function> {
        let versions = self.versions.iter().rev().cloned().map(Function::Program);
        KnownHash::ALL
            .into_iter()
            .map(Function::Known)
            .chain(versions)
            .collect()
    }

    /// Applies an action of the learner's.
    pub fn apply(&mut self, action: Action) {
        match action {
            Action::Run(code) => {
                self.setup.code = code;
                self.rows.retain(|row| {
                    Input::ALL
                        .iter()
                        .all(|input| row.error_on(*input).is_none())
                });
                self.arrange_rows();
            }
            Action::Stop => {
                self.is_stopped = true;
                self.pending = None;
            }
            Action::CompareWith(function) => {
                self.setup.other = function;
                self.arrange_rows();
            }
            Action::SetKeys(keys) => {
                self.setup.keys = keys;
                self.is_stopped = false;
                self.refresh(Input::Keys);
                self.probes = Rc::new(Probes::like(self.keys()));
                self.refresh(Input::Probes);
                self.apply(Action::LookUp(self.keys()[self.keys().len() - 1].clone()));
            }
            Action::SetNodes(count) => {
                let before = self.setup.change.after;
                let after = count.clamp(1, NodeChange::NODES_MAX);
                if before != after {
                    self.setup.change = NodeChange { before, after };
                    self.refresh(Input::Labels);
                }
            }
            Action::Show(tab) => self.setup.tab = tab,
            Action::LookUp(key) => {
                self.setup.key = key.chars().take(KEY_CHARS_MAX).collect();
                self.refresh(Input::Key);
                self.refresh(Input::Prefixes);
            }
        }
    }

    fn refresh(&mut self, input: Input) {
        self.inputs[input as usize] = texts(&self.setup, &self.probes, input);
        for row in &mut self.rows {
            row.forget(input);
        }
    }

    /// Rebuilds the rows to match the set-up, keeping the results of the functions that stay.
    fn arrange_rows(&mut self) {
        let Setup { code, other, .. } = &self.setup;
        let benchmarks = BENCHMARKS
            .into_iter()
            .map(Function::Known)
            .filter(|function| function != other);
        let functions = [Function::Program(Rc::clone(code)), other.clone()]
            .into_iter()
            .chain(benchmarks);
        let mut old = std::mem::take(&mut self.rows);
        for function in functions.take(SCOREBOARD_ROWS) {
            let existing = old.iter().position(|row| row.function == function);
            self.rows
                .push(existing.map_or_else(|| Results::new(function), |index| old.remove(index)));
        }
        self.is_stopped = false;
    }

    fn record_version(&mut self, function: &Function) {
        if let Function::Program(code) = function
            && !self.versions.contains(code)
        {
            self.versions.push(Rc::clone(code));
        }
    }
}

fn texts(setup: &Setup, probes: &Probes, input: Input) -> Rc<[String]> {
    let key = &setup.key;
    match input {
        Input::Keys => setup.keys.list(),
        Input::Labels => setup.change.labels().into(),
        Input::Probes => Rc::clone(probes.texts()),
        Input::Key => [key.clone()].into(),
        Input::Prefixes => key
            .char_indices()
            .skip(1)
            .take(PREFIXES_MAX)
            .map(|(end, _)| key[..end].to_owned())
            .collect(),
    }
}
