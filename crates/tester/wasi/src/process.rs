//! One instance of the program, which runs until a call has to wait and resumes from there.

use std::{fmt, mem};

use faultline_nodes::{EventKind, Mistake};
use faultline_sim::Time;
use wasmi::errors::HostError;
use wasmi::{
    Caller, Error, Extern, Func, Instance, Store, TrapCode, TypedFunc, TypedResumableCall,
    TypedResumableCallHostTrap, Val,
};

use crate::system::{self, Args, Files, Function, Memory, Stop, System, Wait};
use crate::{fuel, limits, mistakes};

const EVENT_BYTES_MAX: usize = 64 << 10;

pub struct Process {
    store: Store<System>,
    memory: wasmi::Memory,
    state: State,
    next_renewal: Time,
    /// How many messages have arrived since the process last ran.
    arrivals: u64,
}

enum State {
    New(TypedFunc<(), ()>),
    Waiting(Wait, Call, Box<TypedResumableCallHostTrap<()>>),
    Ended,
}

/// A WASI call. One that has to wait is made again when the wait is over.
#[derive(Clone, Copy, Debug)]
struct Call {
    function: Function,
    args: Args,
}

/// The error that suspends the interpreter when a WASI call cannot return.
#[derive(Clone, Debug)]
struct Interruption(Call, Stop);

impl fmt::Display for Interruption {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a WASI call could not return")
    }
}

impl HostError for Interruption {}

impl Process {
    pub fn new(
        code: &wasmi::Module,
        mut system: System,
        free_bytes: usize,
    ) -> Result<Self, Mistake> {
        system.limiter.available = free_bytes;
        let mut store = Store::new(code.engine(), system);
        store.limiter(|system| &mut system.limiter);
        let (start, memory) = instantiate(code, &mut store).map_err(|why| {
            let System { name, limiter, .. } = store.data();
            match limiter.refused {
                Some(requested_bytes) => mistakes::out_of_memory(name, requested_bytes),
                None => mistakes::cannot_start(format!("{name} could not start: {why}.")),
            }
        })?;
        Ok(Self {
            store,
            memory,
            state: State::New(start),
            next_renewal: Time::ZERO,
            arrivals: 0,
        })
    }

    pub fn system(&self) -> &System {
        self.store.data()
    }

    /// The files that the node keeps when it restarts.
    pub fn into_files(self) -> Files {
        self.store.into_data().files.after_restart()
    }

    pub fn memory(&self) -> usize {
        self.system().limiter.used
    }

    pub const fn has_ended(&self) -> bool {
        matches!(self.state, State::Ended)
    }

    /// When the process can run next, which may be in the past.
    pub fn due(&self) -> Option<Time> {
        match &self.state {
            State::New(_) => Some(Time::ZERO),
            State::Waiting(wait, ..) if wait.for_input && self.system().is_readable() => {
                Some(Time::ZERO)
            }
            State::Waiting(wait, ..) => wait.until,
            State::Ended => None,
        }
    }

    pub fn write(&mut self, line: &str, now: Time) -> Result<(), Mistake> {
        if self.has_ended() {
            return Ok(());
        }
        let system = self.store.data_mut();
        // A large backlog counts as unread only once time has passed, because after a pause it all
        // arrives before the node has had a chance to read.
        if system.stdin.is_empty() {
            system.unread_since = now;
        } else if system.stdin.len() > limits::UNREAD_BYTES_MAX && system.unread_since < now {
            self.state = State::Ended;
            return Err(mistakes::not_reading(&system.name));
        }
        system.stdin.extend(line.as_bytes());
        self.arrivals += 1;
        Ok(())
    }

    pub fn close_stdin(&mut self) {
        self.store.data_mut().is_stdin_closed = true;
    }

    /// Runs the program until it waits or ends, and returns the events that it produced. Its memory
    /// may grow by up to `free_bytes`.
    pub fn run(&mut self, now: Time, free_bytes: usize) -> Vec<EventKind> {
        self.renew_allowances(now);
        let system = self.store.data_mut();
        system.limiter.available = system.limiter.used + free_bytes;
        system.clock.advance_to(now);
        let end = self.execute();

        let system = self.store.data_mut();
        let stderr = mem::take(&mut system.stderr);
        let stdout = mem::take(&mut system.stdout);
        let stderr = stderr
            .chunks(EVENT_BYTES_MAX)
            .map(Vec::from)
            .map(EventKind::Stderr);
        let stdout = stdout
            .chunks(EVENT_BYTES_MAX)
            .map(Vec::from)
            .map(EventKind::Stdout);
        stderr.chain(stdout).chain(end).collect()
    }

    fn renew_allowances(&mut self, now: Time) {
        let mut fuel_left = self.store.get_fuel().expect("fuel is enabled");
        if now >= self.next_renewal {
            self.next_renewal = now + limits::RENEWAL_INTERVAL;
            self.store.data_mut().output_left = limits::OUTPUT_BYTES_MAX;
            fuel_left = fuel::ALLOWANCE;
        }
        fuel_left += fuel::PER_MESSAGE * mem::take(&mut self.arrivals);
        self.store.set_fuel(fuel_left).expect("fuel is enabled");
    }

    /// Starts or resumes the program. Returns how it ended, or `None` if it is waiting or had
    /// already ended.
    fn execute(&mut self) -> Option<EventKind> {
        let result = match mem::replace(&mut self.state, State::Ended) {
            State::New(start) => start.call_resumable(&mut self.store, ()),
            State::Waiting(_, call, stack) => {
                let (bytes, system) = self.memory.data_and_store_mut(&mut self.store);
                match system.call(call.function, &mut Memory::new(bytes), call.args) {
                    Ok(errno) => stack.resume(&mut self.store, &[Val::I32(errno)]),
                    Err(stop) => return self.suspend(Interruption(call, stop), stack),
                }
            }
            State::Ended => return None,
        };
        Some(match result {
            Ok(TypedResumableCall::Finished(())) => exited(0),
            Ok(TypedResumableCall::OutOfFuel(_)) => self.explain(&TrapCode::OutOfFuel.into()),
            Ok(TypedResumableCall::HostTrap(stack)) => {
                match stack.host_error().downcast_ref::<Interruption>().cloned() {
                    Some(interruption) => return self.suspend(interruption, stack.into()),
                    None => self.explain(stack.host_error()),
                }
            }
            Err(trap) => self.explain(&trap),
        })
    }

    fn suspend(
        &mut self,
        Interruption(call, stop): Interruption,
        stack: Box<TypedResumableCallHostTrap<()>>,
    ) -> Option<EventKind> {
        match stop {
            Stop::Wait(wait) => {
                self.state = State::Waiting(wait, call, stack);
                None
            }
            Stop::Exit(status) => Some(exited(status)),
            Stop::Mistake(describe) => Some(EventKind::Failed(describe(&self.system().name))),
        }
    }

    fn explain(&self, trap: &Error) -> EventKind {
        let System {
            name,
            limiter,
            stderr,
            ..
        } = self.system();
        if let Some(requested_bytes) = limiter.refused {
            return EventKind::Failed(mistakes::out_of_memory(name, requested_bytes));
        }
        // Rust compiles `thread::spawn` for WASI, and panics with these words when it is called.
        if String::from_utf8_lossy(stderr).contains("failed to spawn thread") {
            return EventKind::Failed(mistakes::threads(name));
        }
        EventKind::Exited(match trap.as_trap_code() {
            Some(TrapCode::OutOfFuel) => return EventKind::Failed(mistakes::busy_loop(name)),
            Some(TrapCode::UnreachableCodeReached) => "panicked or aborted".into(),
            Some(TrapCode::StackOverflow) => "overflowed its stack".into(),
            _ => format!("crashed ({trap})"),
        })
    }
}

fn exited(status: u32) -> EventKind {
    EventKind::Exited(format!("exited with status {status}"))
}

fn instantiate(
    code: &wasmi::Module,
    store: &mut Store<System>,
) -> Result<(TypedFunc<(), ()>, wasmi::Memory), Error> {
    let mut imports = Vec::new();
    for import in code.imports() {
        let ty = import
            .ty()
            .func()
            .expect("other imports were refused")
            .clone();
        let function = system::function(import.name());
        let func = Func::new(&mut *store, ty, move |caller, params, results| {
            let args = Args::new(params);
            results.fill(Val::I32(serve(caller, Call { function, args })?));
            Ok(())
        });
        imports.push(Extern::Func(func));
    }
    store.set_fuel(fuel::ALLOWANCE)?;
    let instance = Instance::new(&mut *store, code, &imports)?;
    let memory = instance
        .get_memory(&*store, "memory")
        .expect("the exports were checked");
    Ok((instance.get_typed_func(&*store, "_start")?, memory))
}

/// Makes a call for the running program, and returns its error number.
fn serve(mut caller: Caller<'_, System>, call: Call) -> Result<i32, Error> {
    let memory = caller.get_export("memory").and_then(Extern::into_memory);
    let memory = memory.ok_or(TrapCode::MemoryOutOfBounds)?;
    let (bytes, system) = memory.data_and_store_mut(&mut caller);
    let mut memory = Memory::new(bytes);
    let result = system.call(call.function, &mut memory, call.args);
    let cost = fuel::of_call(memory.bytes_touched());
    let fuel = caller.get_fuel()?.checked_sub(cost);
    caller.set_fuel(fuel.ok_or(TrapCode::OutOfFuel)?)?;
    result.map_err(|stop| Error::host(Interruption(call, stop)))
}
