//! The script engine: its results, its messages and its limits.

mod causes;
mod corrections;
mod coverage;
mod differential;
mod fuzz;
mod hashes;
mod isolation;
mod legacy;
mod limits;
mod messages;
mod python;
mod recording;
mod reference;
mod shifts;
mod trace;

use faultline_script::memory::Counting;

// It counts per thread, so tests that measure memory can run beside the others.
#[global_allocator]
static ALLOCATOR: Counting = Counting;
