//! Line coverage: finds the lines of a program that have not run.
//!
//! While a [`Coverage`] exists, programs are compiled with a probe before each statement; see
//! `compile/probes.rs`. A probe costs no step, so a run is the same with them and without.

use std::cell::RefCell;
use std::marker::PhantomData;

use rustpython_compiler::ast::Mod;

use crate::compile::{Code, Names, probes};
use crate::text::Text;

struct State {
    protocol: String,
    /// The lines that have a probe, in order.
    probed: Vec<u32>,
    /// Whether each line has run, indexed by line number. It is sized in advance, because memory
    /// allocated during a run would count as the program's.
    has_run: Vec<bool>,
}

thread_local! {
    static STATE: RefCell<Option<State>> = const { RefCell::new(None) };
}

/// Watches all the runs of one program on this thread, until it is dropped.
pub struct Coverage(PhantomData<*const ()>);

impl Coverage {
    /// Starts recording coverage. `protocol` is the text of the lesson's `protocol.py`. The program
    /// may be an edited copy of it, and functions that are unchanged from it are not reported as
    /// untested.
    pub fn start(protocol: &str) -> Self {
        Code::forget_last();
        STATE.set(Some(State {
            protocol: protocol.to_owned(),
            probed: Vec::new(),
            has_run: Vec::new(),
        }));
        Self(PhantomData)
    }

    /// The lines, counted from 1, that begin a statement but have not run so far.
    pub fn untested_lines(&self) -> Vec<u32> {
        STATE.with_borrow(|state| {
            let Some(state) = state else {
                return Vec::new();
            };
            let lines = state.probed.iter().copied();
            lines
                .filter(|line| !state.has_run[*line as usize])
                .collect()
        })
    }
}

impl Drop for Coverage {
    fn drop(&mut self) {
        Code::forget_last();
        STATE.set(None);
    }
}

/// Adds probes to a program, if it is being watched.
pub(crate) fn prepare(tree: &mut Mod, text: &Text, names: &Names) {
    STATE.with_borrow_mut(|state| {
        if let Some(state) = state {
            state.probed = probes::insert(tree, text, &names.demo, &state.protocol);
            let length = state.probed.last().map_or(0, |line| *line as usize + 1);
            state.has_run.resize(length, false);
        }
    });
}

/// Notes that a probe has run. A program can write one itself, so the line may be any number.
pub(crate) fn reach(line: u64) {
    STATE.with_borrow_mut(|state| {
        if let (Some(state), Ok(line)) = (state, usize::try_from(line))
            && let Some(has_run) = state.has_run.get_mut(line)
        {
            *has_run = true;
        }
    });
}
