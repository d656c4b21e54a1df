//! Follows waiting code from the traced call in which it is suspended to the one in which it
//! resumes. That is either a coroutine or a *driver*: a program that drives the run, and waits in
//! virtual time.

use std::rc::Rc;

use rustpython_vm::frame::FrameRef;
use rustpython_vm::{AsObject as _, VirtualMachine};

use super::evaluation::Pending;
use super::tracer::Tracer;
use super::{EventKind, Origin, Place, frames};
use crate::realm::Realm;
use crate::stack::TOP_LEVEL;

/// A chain of coroutines that await each other.
pub struct Waiting {
    realm: *const Realm,
    call: usize,
    /// Each frame's address and statement, outermost first.
    frames: Vec<(usize, Place)>,
    /// The number of frames beneath them, which may differ when they resume.
    depth: usize,
    pending: Vec<Pending>,
}

/// The number of frames beneath the running chain of coroutines.
fn chain_depth(vm: &VirtualMachine) -> usize {
    let chain = frames::running(0, vm)
        .rev()
        .take_while(|frame| frames::is_coroutine(frame));
    frames::depth(vm) - chain.count()
}

impl Tracer {
    /// Adds an event for each traced frame from a depth on, and returns them.
    fn suspend(&mut self, depth: usize, vm: &VirtualMachine) -> Vec<(usize, Place)> {
        let place = |frame: FrameRef| {
            Some((
                frame.get_id(),
                frames::statement(&frame, &self.code.probes)?,
            ))
        };
        let suspended: Vec<_> = frames::running(depth, vm).filter_map(place).collect();
        self.call.depth = frames::depth(vm);
        for (_, place) in suspended.iter().rev() {
            self.call.push(*place, EventKind::Suspend);
        }
        suspended
    }

    /// Adds the event for a resumed frame. `frame` is `None` if an exception has ended it already.
    fn resume(&mut self, frame: Option<&FrameRef>, place: Place, call: usize, vm: &VirtualMachine) {
        if let Some(frame) = frame.filter(|_| self.call.function.is_none()) {
            self.call.function = Some((frames::name(frame).into(), frames::arguments(frame, vm)));
            self.call.resumes = Some(call);
        }
        let (first_line, last_line) = self.code.probes.function_at(place);
        if frame.is_none_or(|frame| frames::name(frame) != TOP_LEVEL) {
            self.call.add_line(Place {
                line: first_line,
                ..place
            });
        }
        let locals = frame
            .map(|frame| frames::listed(frame, usize::MAX, vm))
            .unwrap_or_default();
        // The debugger groups events with the line that ran at the same stack depth. The function
        // may resume at a different depth, so use depth 0, which lets its line collect events from
        // any depth.
        self.call.depth = 0;
        self.call.push(
            place,
            EventKind::Resume {
                first_line,
                last_line,
                locals,
            },
        );
    }

    pub fn suspend_coroutines(&mut self, vm: &VirtualMachine) {
        let depth = chain_depth(vm);
        let (Some(outermost), Some(activity)) =
            (frames::running(depth, vm).next(), self.activities.last())
        else {
            return;
        };
        let outside = self
            .pending
            .iter()
            .take_while(|pending| pending.depth <= depth)
            .count();
        let waiting = Waiting {
            realm: Rc::as_ptr(&activity.realm),
            call: self.history.next_index(),
            frames: self.suspend(depth, vm),
            depth,
            pending: self.pending.split_off(outside),
        };
        self.waiting.insert(outermost.get_id(), waiting);
    }

    /// Resumes the running coroutines, if they were waiting.
    pub fn notice_resumption(&mut self, vm: &VirtualMachine) {
        let depth = chain_depth(vm);
        if let Some(outermost) = frames::running(depth, vm).next()
            && self.waiting.contains_key(&outermost.get_id())
        {
            let chain: Vec<_> = frames::running(depth, vm).collect();
            self.resume_coroutines(outermost.get_id(), &chain, depth, vm);
        }
    }

    pub fn resume_coroutines(
        &mut self,
        outermost: usize,
        alive: &[FrameRef],
        depth: usize,
        vm: &VirtualMachine,
    ) {
        let Some(waiting) = self.waiting.remove(&outermost) else {
            return;
        };
        for (address, place) in waiting.frames {
            let frame = alive.iter().find(|frame| frame.get_id() == address);
            self.resume(frame, place, waiting.call, vm);
        }
        for mut pending in waiting.pending {
            pending.depth = (pending.depth + depth).saturating_sub(waiting.depth);
            self.pending.push(pending);
        }
    }

    /// Forgets a chain of coroutines that will never resume.
    pub fn abandon(&mut self, outermost: usize) {
        for pending in self
            .waiting
            .remove(&outermost)
            .map_or(Vec::new(), |it| it.pending)
        {
            self.release(pending.held);
        }
    }

    pub fn abandon_all(&mut self, realm: &Realm) {
        let abandoned = self
            .waiting
            .iter()
            .filter(|(_, waiting)| std::ptr::eq(waiting.realm, realm));
        for outermost in abandoned.map(|(address, _)| *address).collect::<Vec<_>>() {
            self.abandon(outermost);
        }
    }

    /// Ends the running call, because a built-in lets time pass or calls the program back.
    pub fn suspend_driver(&mut self, vm: &VirtualMachine) {
        let Some(activity) = self
            .activities
            .last()
            .filter(|it| it.suspended_in.is_none())
        else {
            return;
        };
        let call = self.history.next_index();
        self.suspend(activity.depth, vm);
        self.close_call(false, vm);
        if let Some(activity) = self.activities.last_mut() {
            activity.origin = Origin::Driver;
            activity.suspended_in = Some(call);
        }
    }

    /// Begins a call for a suspended driver. False if no program is running, or it has failed.
    pub fn ensure_call(&mut self, vm: &VirtualMachine) -> bool {
        let Some(activity) = self
            .activities
            .last_mut()
            .filter(|_| self.failure.is_none())
        else {
            return false;
        };
        if let Some(call) = activity.suspended_in.take() {
            for frame in frames::running(activity.depth, vm) {
                if let Some(place) = frames::statement(&frame, &self.code.probes) {
                    self.resume(Some(&frame), place, call, vm);
                }
            }
        }
        true
    }
}
