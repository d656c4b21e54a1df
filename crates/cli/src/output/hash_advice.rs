//! Advice on a beginner's mistake that raises no error in a hash function, such as `2^32` for
//! `2**32`.

use std::io::Write;

use faultline_script::{HashRunner, Source};
use faultline_systems::sharding;

use crate::failure::Failure;
use crate::program;

/// How many keys are used to compare the program with an automatically repaired copy of it.
const KEY_COUNT: usize = 100;

/// Writes advice on such a mistake, but only if repairing it clearly improves the hash.
pub fn write(code: &str, out: &mut dyn Write) -> Result<(), Failure> {
    let Some(spec) = sharding::INFO.code.as_ref().filter(|_| !code.is_empty()) else {
        return Ok(());
    };
    let name = program::UNNAMED;
    let runner = HashRunner {
        spec,
        read: sharding::returned::words,
        clock: program::timed_engine(name)?.limits.clock,
    };
    let keys: Vec<_> = (0..KEY_COUNT)
        .map(|number| format!("key_{number}"))
        .collect();
    // The run has succeeded, so an error on these other keys is not worth reporting.
    let hashed = runner.run(Source { name, text: code }, &keys);
    if let Some(advice) = hashed.ok().and_then(|hashed| hashed.advice) {
        writeln!(out, "\n{advice}")?;
    }
    Ok(())
}
