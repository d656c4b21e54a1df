//! The script engine: its results, its messages and its limits.

mod fuzz;
mod limits;
mod messages;
mod recording;
mod shifts;

use faultline_script::memory::Counting;

// It counts per thread, so tests that measure memory can run beside the others.
#[global_allocator]
static ALLOCATOR: Counting = Counting;
