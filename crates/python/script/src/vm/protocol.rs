//! The native functions that protocols use: the lesson's module, and the history checkers.

use faultline_consistency::{isolation, linearizability};
use faultline_runtime::lab::judge::judge;
use rustpython_vm::builtins::{PyBaseExceptionRef, PyTupleRef};
use rustpython_vm::{PyObjectRef, PyResult, TryFromObject, VirtualMachine};

use super::import;
use crate::{meter, realm};

const MODULES: [&str; 10] = [
    "_checkers",
    "_items",
    "_load",
    "_observer",
    "_protocol",
    "_random",
    "_settings",
    "_stage",
    "_whole_random",
    "_widgets",
];
/// The cost of checking one operation, in steps.
const STEPS_PER_OPERATION: u64 = 20;
/// How often the isolation checker may poll whether to continue. This bounds work rather than time,
/// so that every computer reaches the same verdict.
const POLLS_MAX: u32 = 8;

pub fn load_protocol(vm: &VirtualMachine) -> PyResult {
    import::load(import::PROTOCOL, &*realm::current(vm)?, vm)
}

/// Loads one of the library's modules for protocols, which `__import__` would refuse as it does for
/// a program.
pub fn load_library(name: String, vm: &VirtualMachine) -> PyResult {
    if !MODULES.contains(&&*name) {
        return Err(vm.new_value_error(import::unavailable(&name)));
    }
    import::load(&name, &*realm::current(vm)?, vm)
}

fn part<T: TryFromObject>(tuple: &PyTupleRef, index: usize, vm: &VirtualMachine) -> PyResult<T> {
    let part: Option<PyObjectRef> = tuple.get(index).cloned();
    vm.unwrap_or_none(part).try_into_value(vm)
}

fn undecided(vm: &VirtualMachine) -> PyBaseExceptionRef {
    vm.new_runtime_error("the checker could not decide this history: too much of it is concurrent")
}

/// Checks a register history for linearizability. Returns the index of the first operation that no
/// valid order explains, or `None` if the history is linearizable.
pub fn unexplained_operation(
    given: Vec<PyTupleRef>,
    vm: &VirtualMachine,
) -> PyResult<Option<usize>> {
    use linearizability::{Action, Model, Operation, Verdict};
    meter::spend(given.len() as u64 * STEPS_PER_OPERATION, vm)?;
    let operation = |fields: &PyTupleRef| {
        let value = part(fields, 2, vm)?;
        Ok(Operation {
            client: 0,
            key: part(fields, 1, vm)?,
            action: if part::<bool>(fields, 0, vm)? {
                Action::Write { value }
            } else {
                Action::Read { result: value }
            },
            start: part(fields, 3, vm)?,
            end: part(fields, 4, vm)?,
        })
    };
    let operations: Vec<_> = given.iter().map(operation).collect::<PyResult<_>>()?;
    match meter::aside(|| judge(Model::Register, &operations)) {
        Verdict::Linearizable => Ok(None),
        Verdict::NotLinearizable { operation, .. } => Ok(Some(operation)),
        Verdict::Undecided => Err(undecided(vm)),
    }
}

/// The name and the explanation of the anomaly by which a history violates a level, if it does.
pub fn isolation_anomaly(
    given: Vec<PyTupleRef>,
    level: usize,
    vm: &VirtualMachine,
) -> PyResult<Option<(String, String)>> {
    use isolation::{Action, Level, Operation, Outcome, Transaction};
    let operation = |fields: &PyTupleRef| {
        meter::spend(STEPS_PER_OPERATION, vm)?;
        let value: Option<String> = part(fields, 2, vm)?;
        Ok(Operation {
            key: part(fields, 1, vm)?,
            action: if part::<bool>(fields, 0, vm)? {
                Action::Write(value.unwrap_or_default())
            } else {
                Action::Read(Some(value.into_iter().collect()))
            },
        })
    };
    let transaction = |fields: &PyTupleRef| {
        let operations: Vec<PyTupleRef> = part(fields, 1, vm)?;
        Ok(Transaction {
            outcome: match part(fields, 0, vm)? {
                0_u8 => Outcome::Committed,
                1 => Outcome::Aborted,
                _ => Outcome::Unknown,
            },
            operations: operations.iter().map(operation).collect::<PyResult<_>>()?,
            start: part(fields, 2, vm)?,
            end: part(fields, 3, vm)?,
        })
    };
    let transactions: Vec<_> = given.iter().map(transaction).collect::<PyResult<_>>()?;
    let mut polls = 0;
    let mut should_continue = || {
        polls += 1;
        polls < POLLS_MAX
    };
    let verdict = meter::aside(|| isolation::check(&transactions, &mut should_continue));
    let level = Level::ALL.get(level).copied().unwrap_or(Level::Strict);
    let name = |index: usize| part(&given[index], 4, vm).unwrap_or_default();
    match verdict.allows(level) {
        Some(true) => Ok(None),
        Some(false) => {
            let anomaly = verdict.anomaly.ok_or_else(|| undecided(vm))?;
            let title = anomaly.common_name().unwrap_or(anomaly.name());
            Ok(Some((title.to_owned(), anomaly.text(name))))
        }
        None => Err(undecided(vm)),
    }
}
