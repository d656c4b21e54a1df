// The public API of faultline_script in release d0ac6bed, generated from rustdoc's JSON.
// It leaves out what `84052046/api` pins.
// Compiling this file is the test.

use faultline_run::{ProgramError, Recorded, RecordingRequest};
use faultline_script::{Exceeded, Live, Python};
use faultline_script::backstop::Handler;
use faultline_script::memory::Counting;
use std::fmt::{Debug, Display};

// faultline_script

fn exceeded_variants(it: &Exceeded) {
    match it {
        Exceeded::Time => {}
        Exceeded::Steps => {}
        Exceeded::Memory => {}
        Exceeded::Events => {}
        _ => {}
    }
}
fn exceeded_by(error: &ProgramError) -> Option<Exceeded> { Exceeded::by(error) }
fn exceeded_traits() where Exceeded: Clone + Copy + Debug + Display + Eq + PartialEq + Send + Sync {}
fn live_type(it: &Live) {}
fn live_suits(request: &RecordingRequest) -> bool { Live::suits(request) }
fn live_start(python: &Python<'_>, request: &RecordingRequest) -> Result<Live, ProgramError> { Live::start(python, request) }
fn live_position(this: &Live) -> Option<&RecordingRequest> { Live::position(this) }
fn live_advance(this: &mut Live, python: &Python<'_>, request: &RecordingRequest, max_events: u64) -> Result<bool, ProgramError> { Live::advance(this, python, request, max_events) }
fn live_recorded(this: &Live) -> Recorded { Live::recorded(this) }
fn call_leads_to(position: &RecordingRequest, request: &RecordingRequest) -> bool { faultline_script::leads_to(position, request) }

// faultline_script::backstop

fn call_on_panic(handler: Handler) { faultline_script::backstop::on_panic(handler) }

// faultline_script::memory

fn counting_fields(it: &Counting) {
    let Counting = it;
}
