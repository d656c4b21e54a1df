//! Lessons, sessions, links and exports. The tests that need the Python engine are in
//! `faultline-integration`.

#![cfg(not(target_arch = "wasm32"))]

mod adjust;
mod brief_lint;
mod captions;
mod designs;
mod early_ends;
mod export;
mod feedback;
mod forks;
mod format3;
mod fuzz;
mod judge;
mod lead_in;
mod lessons;
mod link;
mod lint;
mod lost_writes;
mod option_order;
mod pacing;
mod practice;
mod questions;
mod recording;
mod run_file;
mod samples;
mod search;
mod session;
mod sliders;
mod solutions;
mod stored;
mod story;
mod sweeps;
mod table;
mod teaching_plans;
mod text;
mod tiny;
mod tracks;
mod turbulence;
mod walkthrough;
