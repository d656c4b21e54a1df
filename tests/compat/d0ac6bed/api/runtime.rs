// The public API of faultline_runtime in release d0ac6bed, generated from rustdoc's JSON.
// It leaves out what `84052046/api` pins.
// Compiling this file is the test.

use faultline_isolation::Transaction;
use faultline_runtime::{Buckets, ClusterView, CommandError, FromValue, Interest, Lab, Latest,
    MetricSpec, MetricValue, Metrics, NodeState, OwnCommand, ReadCommand, Sampled, Scene, States,
    System, SystemInfo, Values};
use faultline_runtime::code::{Answers, Caller, Datum, Function, Given, Program, ProtocolRun,
    Refusal, Tape, Turn};
use faultline_runtime::commands::{Command, Names, Words};
use faultline_runtime::traffic::{Answer, Call, Calls, Done, Job, Slices, Station};
use faultline_runtime::typed::{CommandLine, ReadTyped};
use faultline_sim::{Entry, Fault, Flight, Monitor, NodeId, Process, Span, Time, World};
use faultline_view::{Label, Tone, View};
use faultline_view::chart::{Axis, Chart, Stretch};
use std::ops::{Deref, RangeInclusive};
use std::rc::Rc;

// faultline_runtime

fn buckets_traits<const N: usize>(it: Buckets<N>) -> impl Send + Sync { it }
fn cluster_view_of<'a, P: Process, S: System<Process = P>>(run: &'a Scene<S>) -> ClusterView<'a, P> { <ClusterView<'a, P>>::of::<S>(run) }
fn from_value_supertraits<This: FromValue>(it: This) -> impl Sized + Sized { it }
fn lab_latest_events(this: &Lab, count: usize) -> Vec<(Time, String)> { Lab::latest_events(this, count) }
fn lab_has_program_ended(this: &Lab) -> bool { Lab::has_program_ended(this) }
fn lab_extend_tape(this: &Lab, tape: &Rc<Tape>) -> bool { Lab::extend_tape(this, tape) }
fn lab_normal_form(this: &Lab, text: &str) -> Result<String, CommandError> { Lab::normal_form(this, text) }
fn latest_traits<T>(it: Latest<T>) -> impl Send where T: Send { it }
fn latest_traits_2<T>(it: Latest<T>) -> impl Sync where T: Sync { it }
fn metric_value_traits() where MetricValue: From<&'static str> {}
fn own_command_to_node<S: System>(argument0: (&Words<'_>, Names<'_>), verb: &'static str, ports: u32, ask: <S::Process as Process>::Command) -> ReadCommand<S> { <OwnCommand<S>>::to_node(argument0, verb, ports, ask) }
fn sampled_traits<T>(it: Sampled<T>) -> impl Send where T: Send { it }
fn sampled_traits_2<T>(it: Sampled<T>) -> impl Sync where T: Sync { it }
fn scene_time_chart<S: System>(this: &Scene<S>, y: Axis, seconds: RangeInclusive<f64>) -> Chart { <Scene<S>>::time_chart(this, y, seconds) }
fn scene_mark_faults<S: System>(this: &Scene<S>, chart: Chart) -> Chart { <Scene<S>>::mark_faults(this, chart) }
fn scene_title<S: System>(this: &Scene<S>, node: NodeId) -> String { <Scene<S>>::title(this, node) }
fn scene_mention<S: System>(this: &Scene<S>, node: NodeId) -> String { <Scene<S>>::mention(this, node) }
fn scene_narrate_log<S: System>(this: &Scene<S>, count: usize, sentence: impl Fn(NodeId, &<S::Process as Process>::Line) -> Option<String>) -> Vec<(Time, String)> { <Scene<S>>::narrate_log(this, count, sentence) }
fn scene_traits<S: System>(it: Scene<S>) -> impl Deref<Target = World<<S as System>::Process>> { it }
fn states_traits<T>(it: States<T>) -> impl Send where T: Send { it }
fn states_traits_2<T>(it: States<T>) -> impl Sync where T: Sync { it }
fn system_process<This: System>(it: <This as System>::Process) -> impl Sized + Process + 'static { it }
fn system_build<This: System>(values: &Values, seed: u64) -> (This, World<<This as System>::Process>) { <This as System>::build(values, seed) }
fn system_titles<This: System>(this: &This, world: &World<<This as System>::Process>) -> [String; 2] { <This as System>::titles(this, world) }
fn system_input_time<This: System>(run: &Scene<This>, index: u64) -> Option<Time> { <This as System>::input_time(run, index) }
fn system_on_input<This: System>(run: &mut Scene<This>, index: u64) { <This as System>::on_input(run, index) }
fn system_on_line<This: System>(this: &mut This, world: &World<<This as System>::Process>, node: NodeId, line: &<<This as System>::Process as Process>::Line) { <This as System>::on_line(this, world, node, line) }
fn system_observe<This: System>(this: &mut This, world: &World<<This as System>::Process>) { <This as System>::observe(this, world) }
fn system_node_title<This: System>(run: &Scene<This>, node: NodeId) -> String { <This as System>::node_title(run, node) }
fn system_latest_events<This: System>(run: &Scene<This>, count: usize) -> Vec<(Time, String)> { <This as System>::latest_events(run, count) }
fn system_narrate<This: System>(run: &Scene<This>, entry: &Entry) -> Option<String> { <This as System>::narrate(run, entry) }
fn system_interest<This: System>(run: &Scene<This>, flight: &Flight<'_, <<This as System>::Process as Process>::Message>) -> Interest { <This as System>::interest(run, flight) }
struct SystemRequired<Own, ItsProcess, ItsCommand>(Own, ItsProcess, ItsCommand);
impl<Own, ItsProcess, ItsCommand> System for SystemRequired<Own, ItsProcess, ItsCommand> where Self: Clone + 'static, ItsProcess: Process + 'static, ItsCommand: Clone + 'static {
    type Process = ItsProcess;
    type Command = ItsCommand;
    fn info() -> &'static SystemInfo { unimplemented!() }
    fn build(_: &Values, _: u64) -> (Self, World<Self::Process>) { unimplemented!() }
    fn metrics(_: &Scene<Self>) -> Metrics { unimplemented!() }
}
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

// faultline_runtime::code

struct CallerRequired<Own>(Own);
impl<Own> Caller for CallerRequired<Own> {
    fn call(&mut self, _: &Function, _: &[Datum]) -> Given { unimplemented!() }
    fn spend(&mut self, _: u64) -> Result<(), Refusal> { unimplemented!() }
    fn tell(&mut self, _: Datum) { unimplemented!() }
    fn command(&mut self, _: &str) -> Result<(), Refusal> { unimplemented!() }
    fn wait(&mut self, _: Span, _: &mut dyn FnMut(&Lab) -> Option<Datum>) -> Result<Option<Datum>, Refusal> { unimplemented!() }
}
fn program_extend<This: Program + ?Sized>(this: &This, tape: &Rc<Tape>) -> bool { <This as Program>::extend(this, tape) }
struct ProgramComplete<Own>(Own);
impl<Own> Program for ProgramComplete<Own> {
    fn defines(&self, _: &str) -> bool { unimplemented!() }
    fn each(&self, _: &'static str, _: &[(&'static str, Vec<String>)], _: &[String]) -> Option<Rc<Answers>> { unimplemented!() }
    fn ask(&self, _: &'static str, _: Turn, _: &dyn Fn() -> Vec<Datum>) -> Option<Datum> { unimplemented!() }
    fn set_clock(&self, _: Time) { unimplemented!() }
    fn set_clock_offset(&self, _: i64) { unimplemented!() }
    fn prepare(&self, _: &dyn Fn() -> ProtocolRun) { unimplemented!() }
    fn refuse(&self, _: &'static str, _: &str) { unimplemented!() }
    fn ended(&self) -> bool { unimplemented!() }
    fn extend(&self, _: &Rc<Tape>) -> bool { unimplemented!() }
    fn drive(&self, _: &mut Lab, _: Time) { unimplemented!() }
}
fn refusal_traits() where Refusal: From<&'static str> {}

// faultline_runtime::commands

fn constant_answer() { has_type::<&'static str>(&faultline_runtime::commands::ANSWER); }
fn command_traits<C>(it: Command<C>) -> impl Send where C: Send { it }
fn command_traits_2<C>(it: Command<C>) -> impl Sync where C: Sync { it }

// faultline_runtime::panels

fn call_newest(events: Vec<(Time, String)>, count: usize) -> Vec<(Time, String)> { faultline_runtime::panels::newest(events, count) }
fn call_stretch(from: Time, to: Time, label: &str, tone: Tone) -> Stretch { faultline_runtime::panels::stretch(from, to, label, tone) }

// faultline_runtime::text

fn call_capitalised(words: &str) -> String { faultline_runtime::text::capitalised(words) }
fn call_counted(count: u64, one: &str, many: &str) -> String { faultline_runtime::text::counted(count, one, many) }

// faultline_runtime::traffic

fn answer_traits<T>(it: Answer<T>) -> impl Send where T: Send { it }
fn answer_traits_2<T>(it: Answer<T>) -> impl Sync where T: Sync { it }
fn call_traits<T>(it: Call<T>) -> impl Send where T: Send { it }
fn call_traits_2<T>(it: Call<T>) -> impl Sync where T: Sync { it }
fn calls_traits<T>(it: Calls<T>) -> impl Send where T: Send { it }
fn calls_traits_2<T>(it: Calls<T>) -> impl Sync where T: Sync { it }
fn done_traits<T>(it: Done<T>) -> impl Send where T: Send { it }
fn done_traits_2<T>(it: Done<T>) -> impl Sync where T: Sync { it }
fn job_traits<T>(it: Job<T>) -> impl Send where T: Send { it }
fn job_traits_2<T>(it: Job<T>) -> impl Sync where T: Sync { it }
fn slices_traits<T>(it: Slices<T>) -> impl Send where T: Send { it }
fn slices_traits_2<T>(it: Slices<T>) -> impl Sync where T: Sync { it }
fn station_traits<T>(it: Station<T>) -> impl Send where T: Send { it }
fn station_traits_2<T>(it: Station<T>) -> impl Sync where T: Sync { it }
