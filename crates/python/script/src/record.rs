//! Runs a closure that calls a program's functions, and records their return values on a tape.

use std::cell::{Cell, OnceCell, RefCell};
use std::collections::BTreeMap;
use std::rc::{Rc, Weak};

use faultline_runtime::Lab;
use faultline_runtime::code::{
    Answers, Builtin, Complaint, Datum, FunctionSpec, Misuse, Program, ProtocolRun, Tape, Turn,
    name_of, question,
};
use faultline_sim::{Purpose, Stream, Time};
use litemap::LiteMap;

use crate::compile::{self, Code};
use crate::drive::DrivenRun;
use crate::error::{CodeError, Kind};
use crate::hashing::HASH;
use crate::limits::Limits;
use crate::loaded::{Loaded, Names, Shared, TimedAdvice};
use crate::messages::{Clues, Symptom};
use crate::protocol::{Audience, Hosting};
use crate::text::Source;
use crate::trace::{Origin, hooks};
use crate::vm::import;
use crate::{messages, meter, vm};

/// The resources that a recording used.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Stats {
    /// Steps: calls, loop iterations and the work of built-ins.
    pub steps: u64,
    /// The number of calls from the system into the program.
    pub questions: u64,
    /// The peak memory of the program's values, in bytes.
    pub memory_bytes: usize,
    /// The lines that the program printed, as far as the limits allow.
    pub printed: Vec<String>,
}

/// Checks a program without running it, and returns the names that it defines, in order. `builtins`
/// are those of the system that it is for.
///
/// # Errors
///
/// A syntax error, an import that is not available, or a name that is bound nowhere. The last two
/// come without a suggested fix, because verifying one would mean running the program.
pub fn check(source: Source<'_>, builtins: &[Builtin]) -> Result<Vec<String>, CodeError> {
    vm::with(|_| {
        let code = Code::read(source)?;
        let names = &code.names;
        let is_missing = |name: &str| !import::is_available(name) && name != "simulator";
        let mut imports = names.imports.iter().filter(|_| !names.is_dynamic);
        if let Some((name, place)) = imports.find(|(name, _)| is_missing(name)) {
            let message = format!("ModuleNotFoundError: {}", import::unavailable(name));
            return Err(code.text.fault(Kind::Syntax, *place, message));
        }
        let mut known = vm::builtins::names();
        known.extend(
            builtins
                .iter()
                .map(|builtin| name_of(builtin.usage).to_owned()),
        );
        let is_known =
            |name: &str| name.starts_with("__") || known.iter().any(|builtin| builtin == name);
        let is_in_demo = |place| names.demo.iter().any(|block| block.contains_range(place));
        match (names.free()).find(|(name, place)| !is_known(name) && !is_in_demo(*place)) {
            Some((name, place)) if !names.is_dynamic => {
                Err(messages::undefined(name, place, &code))
            }
            _ => Ok(names.global.iter().map(|(name, _)| name.clone()).collect()),
        }
    })
}

/// Loads a program and passes it to `work`. Returns the result of `work`, the tape of the program's
/// return values, and statistics.
///
/// `functions` are those that the system may call; the tape lists those that the program defines.
/// `builtins` are the names that the system provides.
///
/// # Errors
///
/// The program's first error. After it, every call returns `None`.
pub fn record<R>(
    source: Source<'_>,
    limits: &Limits,
    seed: u64,
    functions: &[FunctionSpec],
    builtins: &'static [Builtin],
    work: impl FnOnce(Rc<dyn Program>) -> R,
) -> Result<(R, Tape, Stats), CodeError> {
    let options = Options {
        limits,
        seed,
        functions,
        builtins,
        keeps_tape: true,
        protocol: None,
    };
    options.run(source, |recorder| work(recorder))
}

/// Like [`record`], but keeps no tape, so a program can run for ever in constant memory. Each call
/// must be made only once, since none can be replayed.
///
/// # Errors
///
/// The first fault of the program.
pub fn run_live<R>(
    source: Source<'_>,
    limits: &Limits,
    seed: u64,
    functions: &[FunctionSpec],
    builtins: &'static [Builtin],
    work: impl FnOnce(Rc<dyn Program>) -> R,
) -> Result<R, CodeError> {
    let options = Options {
        limits,
        seed,
        functions,
        builtins,
        keeps_tape: false,
        protocol: None,
    };
    let recorded = options.run(source, |recorder| work(recorder));
    recorded.map(|(result, ..)| result)
}

pub(crate) struct Options<'a> {
    pub limits: &'a Limits,
    pub seed: u64,
    pub functions: &'a [FunctionSpec],
    pub builtins: &'static [Builtin],
    pub keeps_tape: bool,
    /// The lesson's `protocol.py`, for a system that is written in Python.
    pub protocol: Option<(&'a str, Audience)>,
}

thread_local! {
    /// The recording that owns the thread's meter.
    static CURRENT_RECORDER: RefCell<Weak<Recorder>> = const { RefCell::new(Weak::new()) };
}

impl Options<'_> {
    /// Begins a recording, and ends any that is still open on this thread.
    pub fn begin(&self, source: Source<'_>) -> Result<Rc<Recorder>, CodeError> {
        if let Some(open) = CURRENT_RECORDER.take().upgrade() {
            open.end();
        }
        let recorder = Rc::new(self.recorder(Code::read(source)?)?);
        CURRENT_RECORDER.set(Rc::downgrade(&recorder));
        meter::begin(self.limits);
        Ok(recorder)
    }

    pub fn run<R>(
        &self,
        source: Source<'_>,
        work: impl FnOnce(Rc<Recorder>) -> R,
    ) -> Result<(R, Tape, Stats), CodeError> {
        let (result, tape, stats, _) = self.attempt(source, work);
        Ok((result?, tape, stats))
    }

    /// Like [`run`](Self::run), but keeps the tape and the advice of a program that fails.
    pub fn attempt<R>(
        &self,
        source: Source<'_>,
        work: impl FnOnce(Rc<Recorder>) -> R,
    ) -> (Result<R, CodeError>, Tape, Stats, Option<TimedAdvice>) {
        vm::with(|_| {
            let recorder = match self.begin(source) {
                Ok(recorder) => recorder,
                Err(error) => return (Err(error), Tape::default(), Stats::default(), None),
            };
            let result = recorder.try_loading().map(|()| work(recorder.clone()));
            let steps = meter::steps();
            let (printed, memory_bytes) = recorder.end();
            let result = recorder.fault.take().map_or(result, Err);
            let result = result.map_err(|mut fault| {
                fault.printed.clone_from(&printed);
                fault
            });
            let stats = Stats {
                steps,
                questions: recorder.shared.questions.get(),
                memory_bytes,
                printed,
            };
            (result, recorder.take_tape(), stats, recorder.take_advice())
        })
    }

    fn recorder(&self, code: Rc<Code>) -> Result<Recorder, CodeError> {
        let hosting = |(text, audience)| {
            compile::protocol(text).map(|bytecode| Hosting {
                bytecode,
                audience,
                run: RefCell::default(),
            })
        };
        let names = self.functions.iter().map(FunctionSpec::name);
        let tape = Tape {
            functions: names
                .filter(|name| code.defines(name))
                .map(String::from)
                .collect(),
            ..Tape::default()
        };
        Ok(Recorder {
            shared: Rc::new(Shared {
                code,
                functions: self.functions.to_vec(),
                builtins: self.builtins,
                questions: Cell::new(0),
                answer_bytes: self.keeps_tape.then(Cell::default),
                clock: Cell::new(Time::ZERO),
                clock_offset: Cell::new(0),
                protocol: self.protocol.map(hosting).transpose()?,
                run: RefCell::default(),
                demo_fault: OnceCell::new(),
                bad_return: OnceCell::new(),
                advised: RefCell::default(),
            }),
            seed: self.seed,
            drives: self.functions.contains(&FunctionSpec::MAIN),
            keeps_tape: self.keeps_tape,
            nodes: RefCell::default(),
            tape: RefCell::new(tape),
            turns: RefCell::default(),
            fault: RefCell::default(),
            missing_parameter: Cell::new(None),
            refused_key: Cell::new(None),
            origin: Cell::new(Origin::Load(None)),
            printed_by_loads: RefCell::default(),
            ended: Cell::new(false),
        })
    }
}

/// The [`Program`] that a recording gives to the system. It calls the learner's code for any result
/// that is not on the tape yet.
pub(crate) struct Recorder {
    shared: Rc<Shared>,
    seed: u64,
    /// Whether the system lets programs drive its runs.
    drives: bool,
    keeps_tape: bool,
    /// Each node's loaded program, with the start time of its incarnation.
    nodes: RefCell<LiteMap<u32, (Time, Rc<Loaded>)>>,
    tape: RefCell<Tape>,
    /// The tape's turns so far. Nodes' turns interleave, so each would shift half of the tape's
    /// sorted vector.
    turns: RefCell<BTreeMap<Turn, Datum>>,
    pub fault: RefCell<Option<CodeError>>,
    /// The run parameter that would have prevented `fault`, if there is one.
    pub missing_parameter: Cell<Option<&'static str>>,
    /// The key of a batch whose answer the system refused.
    pub refused_key: Cell<Option<String>>,
    /// Why the program was last called.
    pub origin: Cell<Origin>,
    printed_by_loads: RefCell<Vec<Vec<String>>>,
    ended: Cell<bool>,
}

impl Recorder {
    /// Ends the recording. The first call returns the program's printed lines and its peak memory.
    pub fn end(&self) -> (Vec<String>, usize) {
        if self.ended.replace(true) {
            return Default::default();
        }
        vm::with(|vm| {
            // Free the programs now, even if the recorder is still held. It makes no more calls.
            self.nodes.take();
            meter::end(vm)
        })
    }

    /// A copy of the tape so far.
    pub fn tape(&self) -> Tape {
        with_turns(self.tape.borrow().clone(), self.turns.borrow().clone())
    }

    fn take_tape(&self) -> Tape {
        with_turns(self.tape.take(), self.turns.take())
    }

    pub fn load(&self, random: Stream, names: Names) -> Result<Loaded, CodeError> {
        Loaded::new(&self.shared, None, random, names)
    }

    /// Loads the program afresh for a batch of calls. A run may have many batches, and each load
    /// runs the top level again, so its output is dropped if it only repeats that of an earlier
    /// load.
    fn load_for_batch(&self, names: Names) -> Result<Loaded, CodeError> {
        let start = meter::printed().len();
        let loaded = self.load(Stream::derive(self.seed, Purpose::Code, 0), names)?;
        let lines: Vec<_> = meter::printed().into_iter().skip(start).collect();
        let mut earlier = self.printed_by_loads.borrow_mut();
        if earlier.iter().any(|known| known.starts_with(&lines)) {
            meter::truncate_printed(start);
            hooks::forget_prints();
        } else {
            earlier.push(lines);
        }
        Ok(loaded)
    }

    /// The error for a return value that the system cannot use.
    pub fn refusal(&self, function: &str, mut why: Complaint) -> CodeError {
        let code = &self.shared.code;
        let place = self.shared.bad_return.get().copied().flatten();
        // The advice for `None` is to add a `return`, which is wrong if one has run.
        if place.is_some() && why.misuse == Some(Misuse::Returned(Datum::None)) {
            why.advice = "";
        }
        let fault = match place {
            Some(place) => code.text.fault(Kind::Answer, place, why.to_string()),
            None => code.fault_at(function, Kind::Answer, why.to_string()),
        };
        let symptom = why.misuse.map(|misuse| match misuse {
            Misuse::Returned(value) if function == HASH => Symptom::NotAHash(value),
            misuse => Symptom::Refused(misuse),
        });
        self.shared.advise(fault, Clues::new(symptom, why.advice))
    }

    /// The advice for the program's latest fault.
    pub fn take_advice(&self) -> Option<TimedAdvice> {
        self.shared.advised.take()
    }

    /// Loads the program, so that an error at its top level is reported even if it is never called.
    fn try_loading(&self) -> Result<(), CodeError> {
        // A protocol needs no trial load, because every run loads it for its nodes.
        if !self.drives && self.shared.protocol.is_none() {
            self.load(Stream::derive(self.seed, Purpose::Code, 0), Names::new())?;
            meter::take_printed();
            hooks::forget_calls();
        }
        Ok(())
    }

    /// The program of the node's current incarnation.
    fn node(&self, turn: Turn) -> Result<Rc<Loaded>, CodeError> {
        if let Some((incarnation, loaded)) = self.nodes.borrow().get(&turn.node)
            && *incarnation == turn.incarnation
        {
            return Ok(loaded.clone());
        }
        // Free the old incarnation's memory before the new one is loaded.
        self.nodes.borrow_mut().remove(&turn.node);
        let node_seed =
            Stream::derive(self.seed, Purpose::Code, 1 + u64::from(turn.node)).range(0, u64::MAX);
        let random = Stream::derive(node_seed, Purpose::Code, turn.incarnation.0);
        let loaded = Loaded::new(&self.shared, Some(turn), random, Names::new());
        let loaded = Rc::new(loaded?);
        let entry = (turn.incarnation, loaded.clone());
        self.nodes.borrow_mut().insert(turn.node, entry);
        Ok(loaded)
    }

    fn has_stopped(&self) -> bool {
        self.ended.get() || self.fault.borrow().is_some()
    }

    /// Returns the value, or else stores the error unless an earlier one is stored already.
    fn ok_or_store_fault<T>(&self, answer: Result<T, CodeError>) -> Option<T> {
        match answer {
            Ok(answer) => Some(answer),
            Err(fault) => {
                self.fault.borrow_mut().get_or_insert(fault);
                None
            }
        }
    }
}

fn with_turns(tape: Tape, turns: BTreeMap<Turn, Datum>) -> Tape {
    Tape {
        turns: LiteMap::from_sorted_store_unchecked(Vec::from_iter(turns)),
        ..tape
    }
}

impl Program for Recorder {
    fn defines(&self, function: &str) -> bool {
        self.shared.code.defines(function)
    }

    fn each(
        &self,
        function: &'static str,
        context: &[(&'static str, Vec<String>)],
        arguments: &[String],
    ) -> Option<Rc<Answers>> {
        if self.has_stopped() {
            return None;
        }
        self.origin.set(Origin::Batch);
        let question = question(function, context, arguments);
        if let Some(answers) = self.tape.borrow().each.get(&question) {
            return Some(answers.clone());
        }
        let answers = self
            .load_for_batch(context.to_vec())
            .and_then(|loaded| loaded.each(function, arguments));
        let answers = Rc::new(self.ok_or_store_fault(answers)?);
        self.tape
            .borrow_mut()
            .each
            .insert(question, answers.clone());
        Some(answers)
    }

    fn ask(
        &self,
        function: &'static str,
        turn: Turn,
        arguments: &dyn Fn() -> Vec<Datum>,
    ) -> Option<Datum> {
        if self.has_stopped() {
            return None;
        }
        if let Some(answer) = self.turns.borrow().get(&turn) {
            return Some(answer.clone());
        }
        self.origin.set(Origin::Turn(turn));
        let arguments = arguments();
        let answer = self.node(turn).and_then(|loaded| {
            let answer = loaded.ask(Origin::Turn(turn), function, &arguments)?;
            // Only watch timers in a simulation. Without a tape, the program is a real process that
            // may run for ever.
            if self.keeps_tape {
                loaded.watch_timers(function, &arguments, &answer)?;
            }
            Ok(answer)
        });
        let answer = self.ok_or_store_fault(answer)?;
        if self.keeps_tape {
            self.turns.borrow_mut().insert(turn, answer.clone());
        }
        Some(answer)
    }

    fn set_clock(&self, now: Time) {
        self.shared.clock.set(now);
    }

    fn set_clock_offset(&self, nanos: i64) {
        self.shared.clock_offset.set(nanos);
    }

    fn prepare(&self, run: &dyn Fn() -> ProtocolRun) {
        if let Some(protocol) = &self.shared.protocol {
            protocol.run.replace(run());
        }
    }

    fn refuse(&self, function: &'static str, why: Complaint) {
        if self.fault.borrow().is_some() {
            return;
        }
        self.refused_key.set(why.key.clone());
        self.ok_or_store_fault::<()>(Err(self.refusal(function, why)));
    }

    fn refuse_without(&self, parameter: &'static str, function: &'static str, why: Complaint) {
        if self.fault.borrow().is_none() {
            self.missing_parameter.set(Some(parameter));
        }
        self.refuse(function, why);
    }

    fn ended(&self) -> bool {
        self.has_stopped()
    }

    fn drive(&self, lab: &mut Lab, until: Time) {
        if !self.drives || self.has_stopped() {
            return;
        }
        self.shared.run.replace(Some(DrivenRun {
            lab: lab.clone(),
            until,
            commands: Vec::new(),
            is_over: false,
            is_restarting: false,
        }));
        self.origin.set(Origin::Driver);
        let main = FunctionSpec::MAIN.name();
        let mut restarts = 0;
        let result = loop {
            let random = Stream::derive(self.seed, Purpose::Code, u64::MAX - restarts);
            let result = self.load(random, Names::new()).and_then(|loaded| {
                if self.defines(main) {
                    loaded.ask(Origin::Driver, main, &[])?;
                }
                Ok(())
            });
            match self.shared.run.borrow_mut().as_mut() {
                Some(run) if run.is_restarting => run.is_restarting = false,
                _ => break result,
            }
            restarts += 1;
        };
        if let Some(run) = self.shared.run.take() {
            if !run.is_over {
                self.ok_or_store_fault(result);
            }
            self.tape.borrow_mut().commands = run.commands;
            *lab = run.lab;
        } else {
            // A panic has dropped the driven run, so there is only the fault to record.
            self.ok_or_store_fault(result);
        }
    }
}
