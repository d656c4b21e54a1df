//! Keeps a trace's calls in bounded memory. Each call has an *outline*, such as its arguments,
//! lines and effects. When memory is short, the details (events and state) are kept only near the
//! end of the run and near the *focus*, the moment that the debugger asked about.

use std::collections::{BTreeSet, VecDeque};
use std::mem;
use std::rc::Rc;

use faultline_sim::{Span, Time};

use super::{Call, Focus, Place};
use crate::memory;

/// The memory limits for the whole trace, and for the outlines that are kept of all calls.
const BYTES_MAX: isize = 100 << 20;
const OUTLINE_BYTES_MAX: usize = 60 << 20;
/// Estimated rather than measured sizes, so that the same calls are kept on every platform and for
/// every focus.
const BYTES_PER_CALL: usize = 220;
const BYTES_PER_EFFECT: usize = 90;
const PRINT_BYTES_MAX: usize = 4 << 20;
const BYTES_PER_PRINT: usize = 60;
/// This many calls count as near the focus, or near the end, where a failure would be.
const NEAR_CALLS: usize = 200;

pub struct History {
    pub calls: Vec<Call>,
    omitted: u64,
    /// Whether the last call did not fit, and stays only if the run fails in it.
    is_last_extra: bool,
    focus: Focus,
    outline_bytes: usize,
    print_bytes: usize,
    /// The distinct sets of lines that calls have run, shared because most calls take one of a few
    /// paths.
    paths: BTreeSet<Rc<[Place]>>,
    detailed: Window,
    printing: Window,
}

impl History {
    pub fn new(focus: Focus) -> Self {
        Self {
            calls: Vec::new(),
            omitted: 0,
            is_last_extra: false,
            focus,
            outline_bytes: 0,
            print_bytes: 0,
            paths: BTreeSet::new(),
            detailed: Window::default(),
            printing: Window::default(),
        }
    }

    /// The index that the running call will get.
    pub fn next_index(&self) -> usize {
        self.calls.len() - usize::from(self.is_last_extra)
    }

    pub fn is_near_focus(&self, now: Time) -> bool {
        match self.focus {
            Focus::Time(time) => now + Span::from_millis(100) >= time,
            Focus::Call(index) => index.abs_diff(self.next_index()) <= NEAR_CALLS,
        }
    }

    pub fn push(&mut self, mut call: Call) {
        self.drop_extra();
        let index = self.calls.len();
        call.resumes = call.resumes.filter(|earlier| *earlier < index);
        if self.outline_bytes > OUTLINE_BYTES_MAX {
            self.is_last_extra = true;
            return self.calls.push(call);
        }
        if matches!(self.focus, Focus::Time(time) if call.at >= time) {
            self.focus = Focus::Call(index);
        }
        if let Some(path) = self.paths.get(&call.lines) {
            call.lines = path.clone();
        } else {
            self.outline_bytes += size_of_val(&*call.lines);
            self.paths.insert(call.lines.clone());
        }
        self.outline_bytes +=
            BYTES_PER_CALL + call.arguments.len() + BYTES_PER_EFFECT * call.effects.len();
        self.detailed.push(index);
        if !call.prints.is_empty() {
            self.printing.push(index);
            self.print_bytes += print_bytes(&call);
        }
        self.calls.push(call);
    }

    /// Drops details until the trace, which now takes `bytes` of memory, fits its limit.
    pub fn trim(&mut self, bytes: isize) {
        let focus = match self.focus {
            Focus::Call(index) => index,
            Focus::Time(_) => self.calls.len(),
        };
        let ceiling = memory::taken() - bytes + BYTES_MAX;
        while self.print_bytes > PRINT_BYTES_MAX
            && let Some(index) = self.printing.pop_furthest(focus)
        {
            self.calls[index].omitted_prints += self.drop_prints(index);
        }
        while memory::taken() > ceiling
            && let Some(index) = self.detailed.pop_furthest(focus)
        {
            let call = &mut self.calls[index];
            call.events = None;
            call.state = None;
        }
    }

    /// Removes a call's printed lines, and returns their number.
    pub fn drop_prints(&mut self, index: usize) -> u64 {
        let call = &mut self.calls[index];
        self.print_bytes = self.print_bytes.saturating_sub(print_bytes(call));
        if let Some(events) = &mut call.events {
            events.retain(|event| !matches!(event.kind, super::EventKind::Print(_)));
        }
        mem::take(&mut call.prints).len() as u64
    }

    fn drop_extra(&mut self) {
        if mem::take(&mut self.is_last_extra) {
            self.calls.pop();
            self.omitted += 1;
        }
    }

    /// The calls, and the number of those that did not fit.
    pub fn finish(mut self, has_failed: bool) -> (Vec<Call>, u64) {
        if !has_failed {
            self.drop_extra();
        }
        (self.calls, self.omitted)
    }
}

fn print_bytes(call: &Call) -> usize {
    call.prints
        .iter()
        .map(|line| BYTES_PER_PRINT + line.text.len())
        .sum()
}

/// The indices of the calls that still have some kind of detail.
#[derive(Default)]
struct Window {
    earlier: VecDeque<usize>,
    latest: VecDeque<usize>,
}

impl Window {
    fn push(&mut self, index: usize) {
        self.latest.push_back(index);
    }

    /// Removes the call that matters least. The last one and the one nearest the focus stay.
    fn pop_furthest(&mut self, focus: usize) -> Option<usize> {
        while self.latest.len() > self.earlier.len().clamp(1, NEAR_CALLS) {
            self.earlier.extend(self.latest.pop_front());
        }
        let (first, last) = (*self.earlier.front()?, *self.earlier.back()?);
        if first == last {
            None
        } else if first.abs_diff(focus) >= last.abs_diff(focus) {
            self.earlier.pop_front()
        } else {
            self.earlier.pop_back()
        }
    }
}
