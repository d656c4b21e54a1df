// The public API of faultline_runtime in release 01aeb788, generated from rustdoc's JSON.
// It leaves out what `84052046/api` and `d0ac6bed/api` pin.
// Compiling this file is the test.

use faultline_isolation::Transaction;
use faultline_linearizability::Verdict;
use faultline_runtime::{CommandError, EarlyEnd, Interest, Lab, MetricSpec, Metrics, NodeState,
    OwnCommand, ReadCommand, Scene, SharedVec, System, SystemInfo, Values};
use faultline_runtime::commands::{Names, Words};
use faultline_runtime::typed::{CommandLine, ReadTyped};
use faultline_sim::{Entry, Fault, Flight, Monitor, NodeId, Process, Time, World};
use faultline_view::{Label, View};
use std::fmt::{Debug, Display};
use std::ops::{Index, IndexMut};

// faultline_runtime

fn early_end_fields(it: &EarlyEnd) {
    let EarlyEnd { at, cause, .. } = it;
    has_type::<Time>(at);
    has_type::<String>(cause);
}
fn early_end_new(at: Time, cause: impl Into<String>) -> EarlyEnd { EarlyEnd::new(at, cause) }
fn early_end_sparing(this: EarlyEnd, spared: &'static [&'static str]) -> EarlyEnd { EarlyEnd::sparing(this, spared) }
fn early_end_cuts_short(this: &EarlyEnd, metric: &str) -> bool { EarlyEnd::cuts_short(this, metric) }
fn early_end_traits() where EarlyEnd: Clone + Debug + Display + PartialEq + Send + Sync {}
fn lab_is_request(this: &Lab, id: u64) -> bool { Lab::is_request(this, id) }
fn lab_early_end(this: &Lab) -> Option<EarlyEnd> { Lab::early_end(this) }
fn lab_judge_all(this: &Lab) -> Option<Verdict> { Lab::judge_all(this) }
fn shared_vec_type<T>(it: &SharedVec<T>) {}
fn shared_vec_len<T>(this: &SharedVec<T>) -> usize { <SharedVec<T>>::len(this) }
fn shared_vec_is_empty<T>(this: &SharedVec<T>) -> bool { <SharedVec<T>>::is_empty(this) }
fn shared_vec_get<T>(this: &SharedVec<T>, index: usize) -> Option<&T> { <SharedVec<T>>::get(this, index) }
fn shared_vec_iter<T>(this: &SharedVec<T>) -> impl DoubleEndedIterator<Item = &T> + ExactSizeIterator + Clone { <SharedVec<T>>::iter(this) }
fn shared_vec_iter_from<T>(this: &SharedVec<T>, first: usize) -> impl DoubleEndedIterator<Item = &T> + ExactSizeIterator + Clone { <SharedVec<T>>::iter_from(this, first) }
fn shared_vec_push<T: Clone>(this: &mut SharedVec<T>, item: T) { <SharedVec<T>>::push(this, item) }
fn shared_vec_traits<T>(it: SharedVec<T>) -> impl Send + Sync where T: Sync + Send { it }
fn shared_vec_traits_2<T: Clone>(it: SharedVec<T>) -> impl Clone + IndexMut<usize> { it }
fn shared_vec_traits_3<T>(it: SharedVec<T>) -> impl Default + Index<usize, Output = T> { it }
fn shared_vec_traits_4<T: PartialEq>(it: SharedVec<T>) -> impl PartialEq { it }
fn shared_vec_traits_5<T: Eq>(it: SharedVec<T>) -> impl Eq { it }
fn shared_vec_traits_6<T: Debug>(it: SharedVec<T>) -> impl Debug { it }
fn system_early_end<This: System>(run: &Scene<This>) -> Option<EarlyEnd> { <This as System>::early_end(run) }
struct SystemComplete<Own, ItsProcess, ItsCommand>(Own, ItsProcess, ItsCommand);
impl<Own, ItsProcess, ItsCommand> System for SystemComplete<Own, ItsProcess, ItsCommand> where Self: Clone + 'static, ItsProcess: Process + 'static, ItsCommand: Clone + 'static {
    type Process = ItsProcess;
    type Command = ItsCommand;
    const METRICS: &'static [MetricSpec] = unimplemented!();
    fn info() -> &'static SystemInfo { unimplemented!() }
    fn entry(&self) -> &'static SystemInfo { unimplemented!() }
    fn build(_: &Values, _: u64) -> (Self, World<Self::Process>) { unimplemented!() }
    fn titles(&self, _: &World<Self::Process>) -> [String; 2] { unimplemented!() }
    fn script(&self, _: &Values) -> Vec<(Time, OwnCommand<Self>)> { unimplemented!() }
    fn node_name(&self, _: NodeId) -> Label { unimplemented!() }
    fn node_count(&self, _: u32, _: &[&str]) -> u32 { unimplemented!() }
    fn is_test_client(_: &Scene<Self>, _: NodeId) -> bool { unimplemented!() }
    fn buys_machines(&self) -> bool { unimplemented!() }
    fn command(&self, _: &Words<'_>, _: Names<'_>) -> ReadCommand<Self> { unimplemented!() }
    fn own(&self, _: Self::Command) -> OwnCommand<Self> { unimplemented!() }
    fn read(&self, _: &Words<'_>, _: Names<'_>) -> Option<Result<Self::Command, CommandError>> { unimplemented!() }
    fn write(&self, _: &Self::Command) -> String { unimplemented!() }
    fn apply(_: &mut Scene<Self>, _: &Self::Command) -> Result<(), CommandError> { unimplemented!() }
    fn typed(_: &Scene<Self>, _: &CommandLine) -> ReadTyped { unimplemented!() }
    fn is_awaited(_: &Scene<Self>) -> bool { unimplemented!() }
    fn early_end(_: &Scene<Self>) -> Option<EarlyEnd> { unimplemented!() }
    fn transactions(_: &Scene<Self>) -> Vec<Transaction> { unimplemented!() }
    fn input_time(_: &Scene<Self>, _: u64) -> Option<Time> { unimplemented!() }
    fn on_input(_: &mut Scene<Self>, _: u64) { unimplemented!() }
    fn on_fault(_: &mut Scene<Self>, _: &Fault) { unimplemented!() }
    fn on_line(&mut self, _: &World<Self::Process>, _: NodeId, _: &<Self::Process as Process>::Line) { unimplemented!() }
    fn observe(&mut self, _: &World<Self::Process>) { unimplemented!() }
    fn properties(_: &mut Monitor<Scene<Self>>) { unimplemented!() }
    fn watch(&self, _: &mut Monitor<Scene<Self>>) { unimplemented!() }
    fn view(_: &Scene<Self>) -> View { unimplemented!() }
    fn node_title(_: &Scene<Self>, _: NodeId) -> String { unimplemented!() }
    fn latest_events(_: &Scene<Self>, _: usize) -> Vec<(Time, String)> { unimplemented!() }
    fn narrate(_: &Scene<Self>, _: &Entry) -> Option<String> { unimplemented!() }
    fn interest(_: &Scene<Self>, _: &Flight<'_, <Self::Process as Process>::Message>) -> Interest { unimplemented!() }
    fn inspect(_: &Scene<Self>, _: NodeId, _: &mut NodeState) { unimplemented!() }
    fn metrics(_: &Scene<Self>) -> Metrics { unimplemented!() }
    fn text(_: &Scene<Self>) -> String { unimplemented!() }
    fn size_bytes(&self) -> usize { unimplemented!() }
}

// faultline_runtime::text

fn call_readable(time: Time) -> String { faultline_runtime::text::readable(time) }

// faultline_runtime::typed

fn constant_undecided() { has_type::<&'static str>(&faultline_runtime::typed::UNDECIDED); }

// Modules and re-exports

reexports!(in_runtime_code, faultline_runtime::code = faultline_runtime::code: TapePlayer=Player);
reexports!(in_runtime_lab, faultline_runtime::lab = faultline_runtime: EarlyEnd);
