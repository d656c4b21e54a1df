// The public API of faultline_programmable in release d0ac6bed, generated from rustdoc's JSON.
// It leaves out what `84052046/api` pins.
// Compiling this file is the test.

use faultline_programmable::hosted::Judge;
use faultline_programmable::stdio::{Finding, Progress, Request, Results, Status, Validity};
use faultline_programmable::stdio::transcript::Output;
use faultline_runtime::{Lab, SystemInfo};
use faultline_runtime::checker::Violation;
use faultline_runtime::code::{Datum, Entries, Tape, Turn};
use faultline_sim::{MessageId, NodeId, Span, Time};
use std::fmt::{Debug, Display};

// faultline_programmable::hosted

fn judge_type<'a>(it: &Judge<'a>) {}
fn judge_new<'a>(lab: &'a Lab, last_fault: Time) -> Option<Judge<'a>> { <Judge<'a>>::new(lab, last_fault) }
fn judge_check<'a>(this: &mut Judge<'a>, name: &str, limit: Option<f64>) -> Result<(), Violation> { <Judge<'a>>::check(this, name, limit) }

// faultline_programmable::maelstrom

fn call_is_needed(params: &[(String, String)], argument1: &str) -> bool { faultline_programmable::maelstrom::is_needed(params, argument1) }

// faultline_programmable::own_nodes

fn constant_needs_services() { has_type::<&'static str>(&faultline_programmable::own_nodes::NEEDS_SERVICES); }

// faultline_programmable::stdio

fn finding_fields(it: &Finding) {
    let Finding { name, requests, subject, .. } = it;
    has_type::<String>(name);
    has_type::<Vec<usize>>(requests);
    has_type::<Option<String>>(subject);
}
fn finding_traits() where Finding: Clone + Debug + Default + Send + Sync {}
fn progress_fields(it: &Progress) {
    let Progress { workload, final_reads, requests, failed, silent, is_over, .. } = it;
    has_type::<Option<(Time, Time)>>(workload);
    has_type::<Option<Time>>(final_reads);
    has_type::<u64>(requests);
    has_type::<u64>(failed);
    has_type::<Option<(NodeId, &'static str)>>(silent);
    has_type::<bool>(is_over);
}
fn progress_traits() where Progress: Clone + Copy + Debug + Default + Send + Sync {}
fn request_fields(it: &Request) {
    let Request { client, node, kind, label, body, response, start, end, status, is_final, .. } = it;
    has_type::<NodeId>(client);
    has_type::<NodeId>(node);
    has_type::<String>(kind);
    has_type::<String>(label);
    has_type::<String>(body);
    has_type::<Option<String>>(response);
    has_type::<Time>(start);
    has_type::<Option<Time>>(end);
    has_type::<Status>(status);
    has_type::<bool>(is_final);
}
fn request_traits() where Request: Clone + Debug + Send + Sync {}
fn results_fields(it: &Results) {
    let Results { validity, reason, rule, finding, requests, stable_latencies, lost, .. } = it;
    has_type::<Validity>(validity);
    has_type::<String>(reason);
    has_type::<String>(rule);
    has_type::<Option<Finding>>(finding);
    has_type::<Vec<Request>>(requests);
    has_type::<Vec<Span>>(stable_latencies);
    has_type::<Vec<i64>>(lost);
}
fn results_traits() where Results: Clone + Debug + Default + Send + Sync {}
fn status_variants(it: &Status) {
    match it {
        Status::Ok => {}
        Status::Fail => {}
        Status::Info => {}
    }
}
fn status_traits() where Status: Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync {}
fn validity_variants(it: &Validity) {
    match it {
        Validity::Valid => {}
        Validity::Invalid => {}
        Validity::Unknown => {}
    }
}
fn validity_traits() where Validity: Clone + Copy + Debug + Default + Eq + PartialEq + Send + Sync {}
fn call_body(lab: &Lab, id: MessageId) -> Option<String> { faultline_programmable::stdio::body(lab, id) }
fn call_info() -> &'static SystemInfo { faultline_programmable::stdio::info() }
fn call_progress(lab: &Lab) -> Progress { faultline_programmable::stdio::progress(lab) }
fn call_results(lab: &Lab) -> Results { faultline_programmable::stdio::results(lab) }

// faultline_programmable::stdio::json

fn call_object(entries: &Entries) -> impl Display { faultline_programmable::stdio::json::object(entries) }
fn call_read(text: &str) -> Result<Entries, String> { faultline_programmable::stdio::json::read(text) }
fn call_value(datum: &Datum) -> impl Display { faultline_programmable::stdio::json::value(datum) }

// faultline_programmable::stdio::transcript

fn output_type(it: &Output) {}
const fn output_new(at: Time, from: NodeId, to: NodeId, body: Entries) -> Output { Output::new(at, from, to, body) }
fn output_answer(this: &Output, turn: Turn) -> Datum { Output::answer(this, turn) }
fn output_traits() where Output: Clone + Debug {}
fn call_tape(outputs: &[Output]) -> Tape { faultline_programmable::stdio::transcript::tape(outputs) }
