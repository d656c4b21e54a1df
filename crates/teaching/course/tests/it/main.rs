//! Lessons, sessions, links and exports, with the script engine where a run has a program.

mod algorithms;
mod brief_lint;
mod designs;
mod driving;
mod early_ends;
mod export;
mod failover_incidents;
mod feedback;
mod forks;
mod format3;
mod format5;
mod fuzz;
mod goals;
mod incident;
mod incident_console;
mod judge;
mod lab;
mod lessons;
mod link;
mod link_fuzz;
mod lint;
mod lost_writes;
mod node_class;
mod option_order;
mod overload_incidents;
mod pacing;
mod playground;
mod program_results;
mod protocol_long_runs;
mod protocol_pictures;
mod protocol_queries;
mod questions;
mod recording;
mod response;
mod run_file;
mod samples;
mod saved;
mod search;
mod seeds;
mod session;
mod stored;
mod story;
mod sweeps;
mod teaching_plans;
mod text;
mod tiny;
mod tracks;
mod turbulence;
mod walkthrough;

use faultline_script::memory::Counting;

// It counts per thread, so tests that measure memory can run beside the others.
#[global_allocator]
static ALLOCATOR: Counting = Counting;
