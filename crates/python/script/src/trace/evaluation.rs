//! Turns the probes that a program reaches into events and writes.

use rustpython_vm::builtins::{PyDict, PyInt};
use rustpython_vm::{AsObject as _, PyObject, PyObjectRef, VirtualMachine};

use super::probe::{Piece, Probe, ProbeId, ProbeKind, Scope};
use super::tracer::Tracer;
use super::writes::{self, Contents, Slot, Writes};
use super::{EventKind, Place, Shape, Text, frames, objects, repr};
use crate::meter;

/// The number of lines after which a call is probably an infinite loop. Formatting values would
/// make it several times slower, so repeated lines are then traced without values until the call's
/// last steps.
const SKIP_VALUES_AFTER_LINES: u64 = 100_000;
const FINAL_TRACED_STEPS: u64 = 5_000;

/// A value that a probe leaves for a later probe in the same statement.
pub struct Pending {
    probe: ProbeId,
    /// The number of frames that were running.
    pub depth: usize,
    pub held: Held,
}

/// The data that a pending probe holds. It refers to an object only while the VM's own stack does
/// too, so tracing does not prolong the object's life.
pub enum Held {
    Nothing,
    Text(String),
    /// An object, the part that is being assigned, and the digest of its old value.
    Owner(PyObjectRef, Option<Part>, Option<u64>),
    Container(PyObjectRef, Contents),
}

pub enum Part {
    Attribute(Text),
    Item(PyObjectRef),
}

impl Part {
    fn read(&self, owner: &PyObject, vm: &VirtualMachine) -> Option<(Slot, PyObjectRef)> {
        let key = match self {
            Self::Attribute(name) => {
                return Some((Slot::named(name), objects::attribute(owner, name, vm)?));
            }
            Self::Item(key) => key,
        };
        if let Some(dict) = owner.downcast_ref::<PyDict>() {
            let digest = writes::digest(key, vm);
            let value =
                objects::entry(dict, key, &|known| writes::digest(known, vm) == digest, vm)?;
            return Some((Slot::Key(digest), value));
        }
        let index = isize::try_from(key.downcast_ref::<PyInt>()?.as_bigint()).ok()?;
        let start = if index < 0 {
            objects::length(owner, vm)
        } else {
            0
        };
        let index = start.checked_add_signed(index)?;
        Some((Slot::Index(index), objects::item_at(owner, index, vm)?))
    }
}

/// Whether only the probe refers to an object, so that it is not part of any variable.
fn is_temporary(object: &PyObject) -> bool {
    object.strong_count() == 1
}

impl Tracer {
    pub fn reach(&mut self, id: ProbeId, value: &PyObject, vm: &VirtualMachine) {
        let code = self.code.clone();
        // A program can write a probe itself, so the ID may be out of range.
        if let Some(probe) = code.probes.all.get(id)
            && !self.is_hidden
            && self.ensure_call(vm)
        {
            if probe.is_async && !self.waiting.is_empty() {
                if let (ProbeKind::Enter { .. }, Some(frame)) = (&probe.kind, vm.current_frame()) {
                    self.abandon(frame.get_id());
                }
                self.notice_resumption(vm);
            }
            self.evaluate(id, probe, value, vm);
        }
    }

    fn evaluate(&mut self, id: ProbeId, probe: &Probe, value: &PyObject, vm: &VirtualMachine) {
        let place = probe.place;
        let depth = frames::depth(vm);
        self.call.depth = depth;
        let is_entry = matches!(probe.kind, ProbeKind::Enter { .. });
        self.finaliser_depth
            .take_if(|start| depth < *start + usize::from(is_entry));
        match &probe.kind {
            ProbeKind::Line | ProbeKind::LoopHeader if self.finaliser_depth.is_some() => {
                self.line(place, depth)
            }
            _ if self.finaliser_depth.is_some() => {}
            ProbeKind::Enter { last_line } => self.enter(place, *last_line, vm),
            ProbeKind::Line => self.line(place, depth),
            ProbeKind::Clause => self.call.push(place, EventKind::Line),
            ProbeKind::LoopHeader => {
                self.line(place, depth);
                self.hold(id, depth, Held::Nothing);
            }
            ProbeKind::LoopRound(header) => {
                if self.take(*header, depth).is_none() {
                    self.line(place, depth);
                }
            }
            ProbeKind::Await if objects::is_unfinished_call(value, vm) => {
                self.suspend_coroutines(vm)
            }
            ProbeKind::Await | ProbeKind::Awaited => {}
            _ if self.is_hurried => {}
            ProbeKind::Operand => {
                let mut text = String::new();
                repr::write(&mut text, value, repr::SHORT, vm);
                self.hold(id, depth, Held::Text(text));
            }
            ProbeKind::Condition(test) => {
                let mut operands = String::with_capacity(repr::SHORT);
                if test.write(&mut operands, &mut |piece, out| {
                    self.write(piece, depth, out)
                }) && let Some(holds) = objects::truth(value, vm)
                {
                    self.call.push(
                        place,
                        EventKind::Condition {
                            operands: operands.into(),
                            holds,
                        },
                    );
                }
            }
            ProbeKind::Variable {
                name,
                scope,
                is_augmented,
            } => {
                if *is_augmented && objects::shape(value, vm) != Shape::Scalar {
                    self.writes
                        .note(writes::address(value), Slot::Layout, place);
                }
                if let Some(holder) = holder(name, *scope, vm) {
                    self.writes.note_variable(
                        holder,
                        Slot::named(name),
                        writes::digest(value, vm),
                        place,
                    );
                }
                self.record_assignment(place, name.clone(), value, vm);
            }
            ProbeKind::Owner(_) | ProbeKind::Container if is_temporary(value) => {}
            ProbeKind::Owner(name) => {
                self.before_store(id, value.to_owned(), name.clone().map(Part::Attribute), vm)
            }
            ProbeKind::Key {
                owner,
                is_attribute,
            } => {
                if let Some(Held::Owner(object, ..)) = self.take(*owner, depth) {
                    let part = match objects::as_str(value) {
                        Some(name) if *is_attribute => Part::Attribute(name.into()),
                        _ => Part::Item(value.to_owned()),
                    };
                    self.before_store(*owner, object, Some(part), vm);
                }
            }
            ProbeKind::Stored { owner, target } => self.after_store(*owner, target, place, vm),
            ProbeKind::Container => {
                // Watch built-in containers, and objects from the library's `_load` module. An
                // instance of the program's own class needs no watching, because its methods have
                // probes of their own.
                let shape = objects::shape(value, vm);
                if shape != Shape::Scalar
                    && (shape != Shape::Object
                        || objects::is_from_module(value.class(), "_load", vm))
                {
                    let contents = self.writes.contents(value, vm);
                    self.hold(id, depth, Held::Container(value.to_owned(), contents));
                }
            }
            ProbeKind::Mutated {
                container,
                target,
                resizes,
            } => {
                let target = self.target(target, depth);
                if let Some(Held::Container(object, before)) = self.take(*container, depth) {
                    if self
                        .writes
                        .note_mutation(&object, &before, *resizes, place, vm)
                    {
                        self.record_assignment(place, target.into(), &object, vm);
                    } else if matches!(&*object.class().name(), "set" | "list" | "dict") {
                        // Only these classes are reported as unchanged. Others may change in ways
                        // that their contents do not show.
                        let target = target.into();
                        let value = repr::short(&object, vm);
                        self.call
                            .push(place, EventKind::Unchanged { target, value });
                    }
                    self.release_object(object);
                }
            }
            ProbeKind::Return => self
                .call
                .push(place, EventKind::Return(repr::short(value, vm))),
            ProbeKind::Catch => {
                if let Ok(error) = vm.call_method(vm.sys_module.as_object(), "exception", ()) {
                    self.call
                        .push(place, EventKind::Catch(repr::exception(&error, vm).into()));
                }
            }
        }
    }

    fn enter(&mut self, place: Place, last_line: u32, vm: &VirtualMachine) {
        self.is_hidden = frames::is_drawing(vm);
        if let Some(frame) = vm.current_frame().filter(|_| !self.is_hidden) {
            self.finaliser_depth = (frames::name(&frame) == "__del__").then(|| frames::depth(vm));
            let arguments = if self.is_hurried {
                "…".into()
            } else {
                frames::arguments(&frame, vm)
            };
            self.call
                .function
                .get_or_insert_with(|| (frames::name(&frame).into(), arguments.clone()));
            self.call.push(
                place,
                EventKind::Enter {
                    arguments,
                    last_line,
                },
            );
        }
    }

    fn line(&mut self, place: Place, depth: usize) {
        self.discard_pending(depth);
        self.is_hurried = self.call.omitted_lines > SKIP_VALUES_AFTER_LINES
            && meter::steps_left() > FINAL_TRACED_STEPS
            && self.call.has_run(place);
        if self.is_hurried && !self.writes.is_empty() {
            // While `is_hurried` is set, assignments are not traced. A recorded write could then be
            // overwritten unnoticed and blame the wrong line, so forget them all.
            self.writes = Writes::default();
        }
        self.call.push(place, EventKind::Line);
    }

    fn record_assignment(
        &mut self,
        place: Place,
        target: Text,
        value: &PyObject,
        vm: &VirtualMachine,
    ) {
        let value = repr::short(value, vm);
        self.call.push(place, EventKind::Assign { target, value });
    }

    fn before_store(
        &mut self,
        id: ProbeId,
        owner: PyObjectRef,
        part: Option<Part>,
        vm: &VirtualMachine,
    ) {
        let old = part.as_ref().and_then(|part| part.read(&owner, vm));
        let digest = old.map(|(_, old)| writes::digest(&old, vm));
        self.hold(id, frames::depth(vm), Held::Owner(owner, part, digest));
    }

    fn after_store(&mut self, id: ProbeId, target: &[Piece], place: Place, vm: &VirtualMachine) {
        let mut target = self.target(target, frames::depth(vm));
        let held = self.take(id, frames::depth(vm)).unwrap_or(Held::Nothing);
        if let Held::Owner(owner, Some(part), old) = &held {
            if let Some((slot, new)) = part.read(owner, vm) {
                if *old != Some(writes::digest(&new, vm)) {
                    self.writes.note(writes::address(owner), slot, place);
                }
                match part {
                    Part::Attribute(name) => target.extend([".", name]),
                    Part::Item(key) => target.extend(["[", &repr::short(key, vm), "]"]),
                }
                self.record_assignment(place, target.into(), &new, vm);
            } else if old.is_some() {
                self.writes
                    .note(writes::address(owner), Slot::Layout, place);
            }
        }
        self.release(held);
    }

    fn target(&mut self, pieces: &[Piece], depth: usize) -> String {
        let mut out = String::new();
        for piece in pieces {
            if !self.write(piece, depth, &mut out) {
                out.push('…');
            }
        }
        out
    }

    /// Appends a piece, unless it was not evaluated.
    fn write(&mut self, piece: &Piece, depth: usize, out: &mut String) -> bool {
        match piece {
            Piece::Source(text) => out.push_str(text),
            Piece::Operand(id) => match self.take(*id, depth) {
                Some(Held::Text(text)) => out.push_str(&text),
                _ => return false,
            },
        }
        true
    }

    fn hold(&mut self, probe: ProbeId, depth: usize, held: Held) {
        if let Some(stale) = self.take(probe, depth) {
            self.release(stale);
        }
        self.pending.push(Pending { probe, depth, held });
    }

    fn take(&mut self, probe: ProbeId, depth: usize) -> Option<Held> {
        let index = self
            .pending
            .iter()
            .rposition(|it| it.probe == probe && it.depth == depth)?;
        Some(self.pending.remove(index).held)
    }

    /// Drops what unfinished statements have left at this depth and beyond.
    pub fn discard_pending(&mut self, depth: usize) {
        while let Some(pending) = self.pending.pop_if(|pending| pending.depth >= depth) {
            self.release(pending.held);
        }
    }

    pub fn release(&mut self, held: Held) {
        match held {
            Held::Owner(owner, Some(Part::Item(key)), _) => {
                self.release_object(key);
                self.release_object(owner);
            }
            Held::Owner(object, ..) | Held::Container(object, _) => self.release_object(object),
            Held::Nothing | Held::Text(_) => {}
        }
    }

    fn release_object(&mut self, object: PyObjectRef) {
        if is_temporary(&object) {
            self.released.push(object);
        }
    }
}

/// The address of the globals dictionary or closure cell that holds a variable; none for a local or
/// class variable.
fn holder(name: &str, scope: Scope, vm: &VirtualMachine) -> Option<usize> {
    match scope {
        Scope::Global => Some(vm.current_frame()?.globals.get_id()),
        Scope::Enclosing => {
            let frame = vm.current_frame()?;
            let (_, cell) = frames::slots(&frame).find(|(known, _)| *known == name)?;
            Some(cell.get_id())
        }
        Scope::Local | Scope::Class => None,
    }
}
