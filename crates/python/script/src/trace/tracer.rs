//! The tracer, which divides a run into the calls that it makes to the program and records each
//! one.

use std::collections::BTreeMap;
use std::mem;
use std::rc::Rc;

use faultline_runtime::code::ProtocolRun;
use faultline_sim::Time;
use rustpython_vm::frame::FrameRef;
use rustpython_vm::{AsObject as _, PyObject, PyObjectRef, VirtualMachine};

use super::evaluation::Pending;
use super::history::History;
use super::open_call::OpenCall;
use super::probe::Probed;
use super::snapshot::Snapshot;
use super::state::{self, Variables};
use super::waiting::Waiting;
use super::writes::{Write, Writes};
use super::{EventKind, Focus, Frame, Origin, Place, frames};
use crate::realm::Realm;
use crate::stack::TOP_LEVEL;

/// The most values within global variables that may be compared with their previous copies in one
/// run. Beyond this, calls far from the focus (the moment that the debugger asked about) get no
/// copy of their state. A node's own state does not count, because the run reads all of that after
/// each call anyway.
const COMPARED_MAX: u64 = 30_000_000;

/// The program's work on one request from the system. That is usually one call in the trace, but a
/// program that drives the run waits in virtual time, and each wait begins a new call.
pub struct Activity {
    pub origin: Origin,
    pub realm: Rc<Realm>,
    /// The number of the VM's frames that were running when it began.
    pub depth: usize,
    /// The call in which it was suspended, until it resumes.
    pub suspended_in: Option<usize>,
}

impl Activity {
    fn node(&self) -> Option<u32> {
        match self.origin {
            Origin::Turn(turn) | Origin::Load(Some(turn)) => Some(turn.node),
            _ => None,
        }
    }

    pub fn is_observer(&self) -> bool {
        self.node() == Some(ProtocolRun::OBSERVER)
    }
}

pub struct Tracer {
    pub code: Rc<Probed>,
    pub focus: Focus,
    pub history: History,
    /// The memory that the tracer and its trace take.
    pub bytes: isize,
    pub now: Time,
    /// The activities in progress, the innermost last.
    pub activities: Vec<Activity>,
    pub call: OpenCall,
    pub writes: Writes,
    /// Whether the rest of the call is left out of the trace, because it only draws a node or
    /// evaluates a protocol's invariants and metrics.
    pub is_hidden: bool,
    /// Whether the call has become so long that its lines go without their values.
    pub is_hurried: bool,
    /// The depth of a running `__del__`. Its values are not read, because the VM may have locked the
    /// list that dropped the object.
    pub finaliser_depth: Option<usize>,
    pub pending: Vec<Pending>,
    /// Suspended coroutines, by the address of the outermost frame.
    pub waiting: BTreeMap<usize, Waiting>,
    /// References to drop once the tracer has returned, because that may run a finaliser.
    pub released: Vec<PyObjectRef>,
    /// The frames in which the latest activity failed.
    pub failure: Option<Vec<Frame>>,
    variables: BTreeMap<Option<u32>, Variables>,
    compared: u64,
}

impl Tracer {
    pub fn new(code: Probed, focus: Focus) -> Self {
        Self {
            code: Rc::new(code),
            focus,
            history: History::new(focus),
            bytes: 0,
            now: Time::ZERO,
            activities: Vec::new(),
            call: OpenCall::default(),
            writes: Writes::default(),
            is_hidden: false,
            is_hurried: false,
            finaliser_depth: None,
            pending: Vec::new(),
            waiting: BTreeMap::new(),
            released: Vec::new(),
            failure: None,
            variables: BTreeMap::new(),
            compared: 0,
        }
    }

    pub fn begin(&mut self, origin: Origin, realm: Rc<Realm>, vm: &VirtualMachine) {
        self.suspend_driver(vm);
        let activity = Activity {
            origin,
            realm,
            depth: frames::depth(vm),
            suspended_in: None,
        };
        self.is_hidden = activity.is_observer();
        self.failure = None;
        if let Origin::Load(_) = origin {
            self.call.function = Some((TOP_LEVEL.into(), "".into()));
            let variables = self.variables.entry(activity.node()).or_default();
            variables.restart(self.history.next_index());
        }
        self.activities.push(activity);
    }

    pub fn end(&mut self, has_failed: bool, vm: &VirtualMachine) {
        self.close_call(has_failed, vm);
        if let Some(activity) = self.activities.pop() {
            self.discard_pending(activity.depth + 1);
        }
    }

    pub fn close_call(&mut self, has_failed: bool, vm: &VirtualMachine) {
        let Some(activity) = self
            .activities
            .last()
            .filter(|it| it.suspended_in.is_none())
        else {
            return;
        };
        let call = mem::take(&mut self.call);
        let writes = mem::take(&mut self.writes);
        self.is_hurried = false;
        self.finaliser_depth = None;
        if activity.is_observer() && !has_failed && !call.has_printed() {
            return;
        }
        let mut call = call.close(activity.origin, self.now);
        let variables = self.variables.entry(activity.node()).or_default();
        if activity.is_observer() || activity.origin == Origin::Batch && writes.is_empty() {
            call.state = Some(variables.state.clone());
        } else if self.compared < COMPARED_MAX || has_failed || self.history.is_near_focus(self.now)
        {
            let parts = variables.update(
                &activity.realm,
                self.history.next_index(),
                &writes,
                has_failed,
                vm,
            );
            if activity.realm.kept.borrow().is_empty() {
                self.compared += parts as u64;
            }
            call.state = Some(variables.state.clone());
        } else {
            call.events = None;
        }
        self.history.push(call);
    }

    /// Returns the innermost traced statement that is running, and gives the next events its depth.
    pub fn go_to_statement(&mut self, vm: &VirtualMachine) -> Option<Place> {
        let mut running = frames::running(0, vm).rev().enumerate();
        let (inner, place) = running.find_map(|(inner, frame)| {
            Some((inner, frames::statement(&frame, &self.code.probes)?))
        })?;
        self.call.depth = frames::depth(vm) - inner;
        Some(place)
    }

    /// Keeps the variables of the frames that fail at these instructions, outermost first.
    pub fn fail(&mut self, stack: &[(FrameRef, u32)], can_read_locals: bool, vm: &VirtualMachine) {
        let Some(activity) = self.activities.last().filter(|_| self.failure.is_none()) else {
            return;
        };
        let realm = activity.realm.clone();
        let all: Vec<_> = stack.iter().map(|(frame, _)| frame.clone()).collect();
        // A coroutine is normally marked as resumed at its next probe. One that is resumed by an
        // uncaught `Timeout` reaches no probe, so mark it here.
        for frame in all.iter().filter(|frame| frames::is_coroutine(frame)) {
            self.resume_coroutines(frame.get_id(), &all, 0, vm);
        }
        let is_closed = self
            .activities
            .last()
            .is_some_and(|it| it.suspended_in.is_some());
        let call = self.history.next_index().saturating_sub(is_closed.into());
        let mut snapshot = Snapshot::new(call, &self.writes, vm);
        let mut failed = Vec::new();
        // The innermost frames matter most, so they get the size budget first.
        for (frame, instruction) in stack.iter().rev() {
            let Some(place) = frames::line(frame, *instruction) else {
                continue;
            };
            let function = frames::name(frame);
            let mut locals = Vec::new();
            let mut add = |name: &str, value: &PyObject| {
                locals.push((name.into(), snapshot.copy(value, None, Write::default()).0));
            };
            if can_read_locals && function == TOP_LEVEL && frame.globals.is(&realm.globals) {
                state::globals(&realm, vm, &mut |path, value, _| {
                    add(&path.join("."), value)
                });
            }
            if can_read_locals {
                frames::locals(frame, vm).for_each(|(name, value)| add(name, &value));
            }
            failed.insert(
                0,
                Frame {
                    function: function.into(),
                    place,
                    locals,
                },
            );
        }
        for frame in failed.iter().filter(|_| self.is_hidden) {
            self.call
                .function
                .get_or_insert_with(|| (frame.function.clone(), "".into()));
            self.call
                .push(self.code.probes.statement_at(frame.place), EventKind::Line);
        }
        self.failure = Some(failed);
    }
}
