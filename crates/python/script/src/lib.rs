//! Learner code: Python on RustPython, bounded and deterministic.
//!
//! [`check`] finds errors in a program without running it. [`record()`] loads a program, passes it
//! to a closure as a [`Program`](faultline_runtime::code::Program) whose functions can be called,
//! and returns the [`Tape`](faultline_runtime::code::Tape) of their return values.
//! [`Python`], in `engine`, does that for whole runs.
//!
//! This example calls a learner's hash function on two keys:
//!
//! ```
//! use faultline_runtime::code::{Datum, FunctionSpec};
//! use faultline_script::{Limits, Source, record};
//!
//! const HASH: FunctionSpec = FunctionSpec {
//!     usage: "hash(key)",
//!     help: "A whole number for a key.",
//! };
//! let source = Source {
//!     name: "hash.py",
//!     text: "def hash(key):\n    return len(key)\n",
//! };
//! let keys = ["ant".to_owned(), "beetle".to_owned()];
//! let seed = 1;
//! let (answers, tape, _stats) = record(source, &Limits::default(), seed, &[HASH], &[], |program| {
//!     program.each("hash", &[], &keys)
//! })?;
//!
//! let answers = answers.expect("the program ran without an error");
//! assert_eq!(answers.values, [Datum::Int(3), Datum::Int(6)]);
//! assert_eq!(tape.functions, ["hash"]);
//! # Ok::<(), faultline_script::CodeError>(())
//! ```
//!
//! To limit a program's total memory, a binary must also install [`memory::Counting`].
//!
//! A program passes through these modules:
//!
//! 1. `compile` parses the text, adapts programs written for Starlark, and inserts step counting.
//! 2. `vm` holds the thread's interpreter, with its guards, built-ins and library.
//! 3. `loaded` loads the program into a `realm`: one node's own modules and built-ins.
//! 4. `meter` counts steps and memory, and [`backstop`] catches what it cannot interrupt.
//! 5. `messages` turns an error of any stage into a [`CodeError`] with a place and a hint.
//! 6. `slips` looks for that error's cause in the program's structure.
//!
//! `corrections` holds all that we change because RustPython differs from CPython.
//! `trace` records what a program does, for the debugger.

pub mod backstop;
mod compile;
mod corrections;
mod coverage;
mod data;
pub mod debugger;
mod drive;
mod engine;
mod error;
mod hashing;
mod limits;
mod live;
mod loaded;
pub mod memory;
mod messages;
mod meter;
mod mutants;
mod panic;
mod protocol;
mod realm;
mod record;
mod runaway;
mod slips;
mod stack;
mod string_table;
mod system;
mod text;
pub mod trace;
mod vm;

pub use coverage::Coverage;
pub use engine::Diagnosis;
pub use engine::Python;
pub use error::{Call, CodeError, Kind};
pub use hashing::{HashRunner, Hashed};
pub use limits::{Clock, Limits};
pub use live::{Live, leads_to};
pub use messages::Exceeded;
pub use meter::take_printed;
pub use mutants::{Mutant, mutants};
pub use record::{Stats, check, record, run_live};
pub use text::Source;
pub use vm::exclusively;
pub use vm::import::MODULES;
