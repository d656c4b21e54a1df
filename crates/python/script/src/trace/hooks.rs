//! The engine's notifications to the thread's tracer. Without a tracer, each only reads a flag.

use std::cell::{Cell, RefCell};
use std::iter;
use std::rc::Rc;

use faultline_runtime::code::Datum;
use faultline_sim::Time;
use rustpython_compiler::CodeObject;
use rustpython_vm::builtins::{PyBaseExceptionRef, PyCode};
use rustpython_vm::{PyObject, PyRef, PyResult, VirtualMachine};

use super::history::History;
use super::tracer::Tracer;
use super::{EffectKind, File, Origin, Text, frames};
use crate::realm::Realm;
use crate::{memory, meter, vm};

/// Bytes that are kept of a name or a command.
const NAME_BYTES: usize = 500;

thread_local! {
    static IS_TRACING: Cell<bool> = const { Cell::new(false) };
    static TRACER: RefCell<Option<Tracer>> = const { RefCell::new(None) };
}

#[inline]
pub fn is_tracing() -> bool {
    IS_TRACING.get()
}

/// Installs a tracer while `run` runs.
pub(super) fn install<R>(tracer: Tracer, run: impl FnOnce() -> R) -> (R, Tracer) {
    struct Installed;
    impl Drop for Installed {
        fn drop(&mut self) {
            IS_TRACING.set(false);
        }
    }
    TRACER.set(Some(tracer));
    IS_TRACING.set(true);
    let _installed = Installed;
    let result = run();
    let tracer = TRACER.take().expect("traces do not nest");
    // The trace's memory was left out of the allocator's count, so that the program was not charged
    // for it. Add it now, since freeing the trace will subtract it.
    memory::adjust(tracer.bytes);
    (result, tracer)
}

#[inline]
fn with(mut work: impl FnMut(&mut Tracer)) {
    if is_tracing() {
        enter(&mut work);
    }
}

fn enter(work: &mut dyn FnMut(&mut Tracer)) {
    TRACER.with(|cell| {
        let mut released = None;
        if let Ok(Some(tracer)) = cell.try_borrow_mut().as_deref_mut() {
            tracer.bytes += memory::uncounted(|| work(tracer));
            released = tracer.released.pop();
        }
        while let Some(object) = released {
            drop(object);
            released = cell
                .borrow_mut()
                .as_mut()
                .and_then(|tracer| tracer.released.pop());
        }
    });
}

/// A file's code object for a realm, with probes if it is traced.
pub fn code(file: File, plain: &CodeObject, realm: &Realm, vm: &VirtualMachine) -> PyRef<PyCode> {
    let mut probed = None;
    with(|tracer| probed = (!tracer.is_hidden).then(|| tracer.code.clone()));
    let probed = probed
        .as_ref()
        .and_then(|code| match (file, realm.shared.demo_fault.get()) {
            (File::Protocol, _) => code.protocol.as_ref(),
            (File::Program, Some(_)) => code.without_demo.as_ref(),
            (File::Program, None) => Some(&code.program),
        });
    let code = vm.ctx.new_code(plain.clone());
    let Some(probed) = probed else {
        return code;
    };
    // Charge the program only for the code without probes.
    let without_probes = memory::taken();
    drop(code);
    let code = vm.ctx.new_code(probed.clone());
    let excess = memory::taken() - without_probes;
    memory::adjust(-excess);
    realm.probe_bytes.update(|bytes| bytes + excess);
    code
}

/// A realm is being freed.
pub fn clear(realm: &Realm) {
    memory::adjust(realm.probe_bytes.take());
    with(|tracer| tracer.abandon_all(realm));
}

/// Traces the loading of a program, or its answer to the system.
pub fn call<T, E>(
    origin: Origin,
    realm: &Rc<Realm>,
    run: impl FnOnce() -> Result<T, E>,
) -> Result<T, E> {
    with(|tracer| vm::with(|vm| tracer.begin(origin, realm.clone(), vm)));
    let result = run();
    if is_tracing() {
        end(result.is_err());
    }
    result
}

fn end(has_failed: bool) {
    vm::with(|vm| meter::muted(|| with(|tracer| tracer.end(has_failed, vm))));
    with(|tracer| tracer.history.trim(tracer.bytes));
}

/// Traces a function that a built-in calls back. If the program drives the run, the callback
/// becomes a separate call in the trace.
pub fn callback(realm: &Realm, vm: &VirtualMachine, run: impl FnOnce() -> PyResult) -> PyResult {
    if is_tracing() && realm.shared.run.borrow().is_some() {
        call(Origin::Driver, &crate::realm::current(vm)?, run)
    } else {
        run()
    }
}

/// Virtual time has advanced to `now`. If a program that drives the run is waiting for that, its
/// current call in the trace ends here.
pub fn advance(now: Time) {
    with(|tracer| {
        if now > tracer.now && !tracer.activities.is_empty() {
            tracer.history.trim(tracer.bytes);
            vm::with(|vm| tracer.suspend_driver(vm));
        }
        tracer.now = now;
    });
}

/// A built-in returns to the program, which may have been waiting for it.
pub fn returned(vm: &VirtualMachine) {
    with(|tracer| {
        tracer.ensure_call(vm);
    });
}

pub fn reach(probe: u64, value: &PyObject, vm: &VirtualMachine) {
    with(|tracer| tracer.reach(probe as usize, value, vm));
}

pub fn print(text: &str) {
    with(|tracer| {
        vm::with(|vm| {
            if tracer.ensure_call(vm) {
                let place = tracer.go_to_statement(vm);
                tracer.call.print(place, text, !tracer.is_hidden);
            }
        });
    });
}

/// Discards the calls so far, because the program was loaded only to check that it loads.
pub fn forget_calls() {
    with(|tracer| tracer.history = History::new(tracer.focus));
}

/// Discards the latest call's output, because it only repeated that of an earlier one.
pub fn forget_prints() {
    with(|tracer| {
        if let Some(last) = tracer.history.calls.len().checked_sub(1) {
            tracer.history.drop_prints(last);
            tracer.history.calls[last].omitted_prints = 0;
        }
    });
}

/// A built-in has reported one of the node's effects to the system.
pub fn report_effect(reported: &Datum, vm: &VirtualMachine) {
    with(|tracer| add_effect(tracer, effect(reported), vm));
}

pub fn command(text: &str, vm: &VirtualMachine) {
    with(|tracer| add_effect(tracer, Some(EffectKind::Command(name(text))), vm));
}

fn add_effect(tracer: &mut Tracer, kind: Option<EffectKind>, vm: &VirtualMachine) {
    if let Some(kind) = kind
        && tracer.ensure_call(vm)
    {
        let place = tracer.go_to_statement(vm);
        tracer.call.effect(place, kind);
    }
}

fn name(text: &str) -> Text {
    match text.split_at(text.floor_char_boundary(NAME_BYTES)) {
        (short, "") => short.into(),
        (start, _) => format!("{start}…").into(),
    }
}

fn effect(datum: &Datum) -> Option<EffectKind> {
    use Datum::{Dict, Float, List, Text};
    let send = |to, body: &[(Datum, Datum)]| {
        let kind = body.iter().find_map(|entry| match entry {
            (Text(key), Text(kind)) if key == "type" => Some(name(kind)),
            _ => None,
        })?;
        Some(EffectKind::Send { to, kind })
    };
    let List(parts) = datum else { return None };
    let [Text(verb), rest @ ..] = &parts[..] else {
        return None;
    };
    match (verb.as_str(), rest) {
        ("send", [Text(to), Dict(body), ..]) => send(Some(name(to)), body),
        ("broadcast", [Dict(body), ..]) => send(None, body),
        ("set_timer", [Text(timer), Float(ms)]) => Some(EffectKind::SetTimer {
            name: name(timer),
            seconds: ms / 1_000.0,
        }),
        ("cancel_timer", [Text(timer)]) => Some(EffectKind::CancelTimer(name(timer))),
        _ => None,
    }
}

/// An exception has ended the call.
pub fn raised(error: &PyBaseExceptionRef, vm: &VirtualMachine) {
    with(|tracer| {
        let entries = iter::successors(error.__traceback__(), |entry| entry.next.lock().clone());
        // A traceback counts bytes, two for each instruction.
        let stack: Vec<_> = entries
            .map(|entry| (entry.frame.clone(), entry.lasti / 2))
            .collect();
        tracer.fail(&stack, true, vm);
    });
}

/// The program has exceeded a limit, or its run is over.
pub fn tripped(can_read_locals: bool, vm: &VirtualMachine) {
    with(|tracer| {
        let running = frames::running(0, vm);
        let stack: Vec<_> = running
            .map(|frame| (frame.clone(), frame.lasti().saturating_sub(1)))
            .collect();
        tracer.fail(&stack, can_read_locals, vm);
    });
}
