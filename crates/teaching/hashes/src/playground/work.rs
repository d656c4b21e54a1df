//! Computes the hashes and runs the tests in small pieces, so that the page never freezes.

use std::rc::Rc;

use faultline_lesson::hash_batch::{HashBatch, HashedBatch};
use faultline_run::ProgramError;
use faultline_systems::sharding::hashing::Hash;

use super::Playground;
use crate::Function;
use crate::results::Input;

/// The most keys in one piece of work, and the most bytes unless one key has more.
const BATCH_KEYS: usize = 2_000;
const BATCH_BYTES: usize = 24_000;

/// The batch that the Python engine is hashing.
#[derive(Clone)]
pub(super) struct Pending {
    function: Function,
    input: Input,
    /// The list that the batch was taken from, which the learner may have replaced since.
    texts: Rc<[String]>,
    start: usize,
}

impl Playground {
    /// Does one piece of the work that needs no Python engine. Returns false if there was none.
    pub fn work(&mut self) -> bool {
        if self
            .rows
            .iter_mut()
            .any(|row| row.run_next_test(&self.inputs, &self.probes, self.setup.change))
        {
            if self.rows[0].collisions.is_some() {
                self.record_version(&self.rows[0].function.clone());
            }
            return true;
        }
        for row in &mut self.rows {
            let Some(hash) = row.built_in else { continue };
            for input in Input::ALL {
                let texts = batch(row.remaining(input, &self.inputs));
                if !texts.is_empty() {
                    row.hashed[input as usize]
                        .hashes
                        .extend(texts.iter().map(|text| hash.hash(text)));
                    return true;
                }
            }
        }
        false
    }

    /// The next batch for the engine, unless it has one already. The open tab is served first.
    pub fn next_batch(&mut self) -> Option<HashBatch> {
        if self.pending.is_some() || self.is_stopped {
            return None;
        }
        let programs = || self.rows.iter().filter(|row| row.built_in.is_none());
        // Run a program on the learner's keys first, so that any error names one of their keys.
        let untried = programs().filter(|row| row.hashed[Input::Keys as usize].hashes.is_empty());
        let inputs = Input::of(self.setup.tab).iter().copied().chain(Input::ALL);
        let (row, input) = untried
            .map(|row| (row, Input::Keys))
            .chain(inputs.flat_map(|input| programs().map(move |row| (row, input))))
            .find(|(row, input)| !row.remaining(*input, &self.inputs).is_empty())?;
        self.pending = Some(Pending {
            function: row.function.clone(),
            input,
            texts: Rc::clone(&self.inputs[input as usize]),
            start: row.hashed[input as usize].hashes.len(),
        });
        Some(HashBatch {
            code: row.function.code().to_owned(),
            keys: batch(row.remaining(input, &self.inputs)).to_vec(),
        })
    }

    /// Takes in the engine's response, unless the learner has moved on from its program or keys.
    pub fn receive(&mut self, response: &HashedBatch) {
        let Some(Pending {
            function,
            input,
            start,
            ..
        }) = self.take_pending()
        else {
            return;
        };
        for row in self.rows.iter_mut().filter(|row| row.function == function) {
            let hashed = &mut row.hashed[input as usize];
            if hashed.hashes.len() != start {
                continue;
            }
            if start == 0 {
                hashed.printed.clone_from(&response.printed);
            }
            if start == 0 && input == Input::Keys {
                row.advice.clone_from(&response.advice);
            }
            match &response.error {
                Some(error) => hashed.error = Some(error.clone()),
                None => hashed
                    .hashes
                    .extend(response.hashes.iter().copied().map(Hash)),
            }
        }
    }

    /// Records that the engine failed on its batch, at `line` (0 if unknown). The program gets no
    /// further batches.
    pub fn engine_failed(&mut self, line: u32, message: String) {
        let Some(pending) = self.take_pending() else {
            return;
        };
        let error = ProgramError {
            line,
            column: 1,
            end_line: line,
            end_column: 1,
            message,
            ..ProgramError::default()
        };
        for row in self
            .rows
            .iter_mut()
            .filter(|row| row.function == pending.function)
        {
            row.hashed[Input::Keys as usize].error = Some(error.clone());
        }
    }

    /// The batch that the engine had, unless its texts have been replaced.
    fn take_pending(&mut self) -> Option<Pending> {
        let pending = self.pending.take()?;
        Rc::ptr_eq(&pending.texts, &self.inputs[pending.input as usize]).then_some(pending)
    }

    /// How much of the programs' work is done, from 0 to 1; none if they are not running.
    pub fn progress(&self) -> Option<f64> {
        let programs = self.rows.iter().filter(|row| row.built_in.is_none());
        let total =
            self.inputs.iter().map(|texts| texts.len()).sum::<usize>() * programs.clone().count();
        let remaining = programs
            .flat_map(|row| Input::ALL.map(|input| row.remaining(input, &self.inputs).len()));
        let remaining: usize = remaining.sum();
        (remaining > 0 && !self.is_stopped).then(|| 1.0 - remaining as f64 / total as f64)
    }

    /// Whether the learner has stopped the programs.
    pub fn is_stopped(&self) -> bool {
        self.is_stopped
    }
}

fn batch(texts: &[String]) -> &[String] {
    let mut bytes = 0;
    let fitting = texts.iter().take(BATCH_KEYS).take_while(|text| {
        let fits = bytes < BATCH_BYTES;
        bytes += text.len();
        fits
    });
    &texts[..fitting.count()]
}
