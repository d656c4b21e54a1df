//! Tests of the course and of the page's logic that need the Python engine, because the run has a
//! learner's program or a protocol written in Python.

mod algorithms;
mod debugger;
mod driving;
mod engine;
mod evidence;
mod failover_incidents;
mod format5;
mod goals;
mod incident;
mod incident_console;
mod lab;
mod lessons;
mod link_fuzz;
mod node_class;
mod overload_incidents;
mod page;
mod playground;
mod program_results;
mod protocol_long_runs;
mod protocol_pictures;
mod protocol_queries;
mod response;
mod saved;
mod seeds;
mod slips;
mod sweeps;

// Shared with the tests that do without the engine, which use other parts of them.
#[allow(dead_code)]
#[path = "../../../../teaching/experiments/tests/claims"]
mod claims {
    pub mod check;
    pub mod draw;
    pub mod oracles;
    pub mod trace;
}
#[allow(dead_code)]
#[path = "../../../../teaching/compiler/tests/it/fuzz/mod.rs"]
mod fuzz;
#[path = "../../../../teaching/experiments/tests/settings/mod.rs"]
mod settings;
#[path = "../../../../teaching/compiler/tests/it/lessons/shipped.rs"]
mod shipped;
#[allow(dead_code, unused_imports)]
#[path = "../../../../teaching/page/tests/it/support/mod.rs"]
mod support;
#[path = "../../../../teaching/compiler/tests/it/table.rs"]
mod table;
#[path = "../../../../teaching/compiler/tests/it/tiny/mod.rs"]
mod tiny;

use claims::{oracles, trace};
use faultline_script::memory::Counting;

// It counts per thread, so tests that measure memory can run beside the others.
#[global_allocator]
static ALLOCATOR: Counting = Counting;
