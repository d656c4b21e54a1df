// The public API of faultline_nodes in release d0ac6bed, generated from rustdoc's JSON.
// Compiling this file is the test.

use faultline_nodes::{Cluster, Context, Episode, Error, Event, EventKind, Fate, InProcess, LogLine,
    Message, Mistake, MistakeKind, Nemesis, Observer, Outcome, Recording, Role, Shrunk, Summary,
    Test};
use faultline_programmable::stdio::{Progress, Results, Validity};
use faultline_runtime::{Lab, Values};
use faultline_runtime::code::Tape;
use faultline_sim::{DropReason, NodeId, Span, Time};
use std::fmt::{Debug, Display};
use std::ops::ControlFlow;
use std::sync::Arc;

// faultline_nodes

fn cluster_is_deterministic<This: Cluster + ?Sized>(this: &This) -> bool { <This as Cluster>::is_deterministic(this) }
fn cluster_start<This: Cluster + ?Sized>(this: &mut This, node: NodeId, name: &str, now: Time) -> Result<(), Mistake> { <This as Cluster>::start(this, node, name, now) }
fn cluster_kill<This: Cluster + ?Sized>(this: &mut This, node: NodeId) { <This as Cluster>::kill(this, node) }
fn cluster_pause<This: Cluster + ?Sized>(this: &mut This, node: NodeId) { <This as Cluster>::pause(this, node) }
fn cluster_resume<This: Cluster + ?Sized>(this: &mut This, node: NodeId, now: Time) { <This as Cluster>::resume(this, node, now) }
fn cluster_write<This: Cluster + ?Sized>(this: &mut This, node: NodeId, line: String, now: Time) { <This as Cluster>::write(this, node, line, now) }
fn cluster_next<This: Cluster + ?Sized>(this: &mut This, until: Time) -> Option<Event> { <This as Cluster>::next(this, until) }
fn cluster_diagnose<This: Cluster + ?Sized>(this: &mut This, node: NodeId) -> Option<Mistake> { <This as Cluster>::diagnose(this, node) }
fn cluster_object(it: &dyn Cluster) {}
struct ClusterRequired<Own>(Own);
impl<Own> Cluster for ClusterRequired<Own> {
    fn is_deterministic(&self) -> bool { unimplemented!() }
    fn start(&mut self, _: NodeId, _: &str, _: Time) -> Result<(), Mistake> { unimplemented!() }
    fn kill(&mut self, _: NodeId) { unimplemented!() }
    fn pause(&mut self, _: NodeId) { unimplemented!() }
    fn resume(&mut self, _: NodeId, _: Time) { unimplemented!() }
    fn write(&mut self, _: NodeId, _: String, _: Time) { unimplemented!() }
    fn next(&mut self, _: Time) -> Option<Event> { unimplemented!() }
}
struct ClusterComplete<Own>(Own);
impl<Own> Cluster for ClusterComplete<Own> {
    fn is_deterministic(&self) -> bool { unimplemented!() }
    fn start(&mut self, _: NodeId, _: &str, _: Time) -> Result<(), Mistake> { unimplemented!() }
    fn kill(&mut self, _: NodeId) { unimplemented!() }
    fn pause(&mut self, _: NodeId) { unimplemented!() }
    fn resume(&mut self, _: NodeId, _: Time) { unimplemented!() }
    fn write(&mut self, _: NodeId, _: String, _: Time) { unimplemented!() }
    fn next(&mut self, _: Time) -> Option<Event> { unimplemented!() }
    fn diagnose(&mut self, _: NodeId) -> Option<Mistake> { unimplemented!() }
}
fn context_fields(it: &Context) {
    let Context { name, peers, .. } = it;
    has_type::<String>(name);
    has_type::<Vec<String>>(peers);
}
fn context_src(this: &Context) -> &str { Context::src(this) }
fn context_send(this: &mut Context, dest: &str, body: serde_json::Value) { Context::send(this, dest, body) }
fn context_broadcast(this: &mut Context, body: &serde_json::Value) { Context::broadcast(this, body) }
fn context_reply(this: &mut Context, body: serde_json::Value) { Context::reply(this, body) }
fn context_emit(this: &mut Context, event: EventKind) { Context::emit(this, event) }
fn context_traits() where Context: Default + Send + Sync {}
fn episode_fields(it: &Episode) {
    let Episode { kind, command, nodes, words, from, until, .. } = it;
    has_type::<Option<Nemesis>>(kind);
    has_type::<String>(command);
    has_type::<Vec<String>>(nodes);
    has_type::<String>(words);
    has_type::<Time>(from);
    has_type::<Option<Time>>(until);
}
fn episode_traits() where Episode: Clone + Debug + Eq + PartialEq + Send + Sync {}
fn error_variants(it: &Error) {
    match it {
        Error::Setting(field0) => { has_type::<String>(field0); }
        Error::File(field0) => { has_type::<String>(field0); }
        Error::Interrupted => {}
        _ => {}
    }
}
fn error_traits() where Error: Clone + Debug + Display + Eq + PartialEq + Send + Sync + std::error::Error {}
fn event_fields(it: &Event) {
    let Event { at, node, kind, .. } = it;
    has_type::<Time>(at);
    has_type::<NodeId>(node);
    has_type::<EventKind>(kind);
}
const fn event_new(at: Time, node: NodeId, kind: EventKind) -> Event { Event::new(at, node, kind) }
fn event_traits() where Event: Clone + Debug + Send + Sync {}
fn event_kind_variants(it: &EventKind) {
    match it {
        EventKind::Stdout(field0) => { has_type::<Vec<u8>>(field0); }
        EventKind::Stderr(field0) => { has_type::<Vec<u8>>(field0); }
        EventKind::Exited(field0) => { has_type::<String>(field0); }
        EventKind::Failed(field0) => { has_type::<Mistake>(field0); }
        _ => {}
    }
}
fn event_kind_traits() where EventKind: Clone + Debug + Send + Sync {}
fn fate_variants(it: &Fate) {
    match it {
        Fate::InFlight => {}
        Fate::Delivered(field0) => { has_type::<Time>(field0); }
        Fate::Dropped(field0, field1) => { has_type::<Time>(field0); has_type::<DropReason>(field1); }
    }
}
fn fate_traits() where Fate: Clone + Copy + Debug + Eq + PartialEq + Send + Sync {}
fn in_process_type<S, H>(it: &InProcess<S, H>) {}
fn in_process_new<S: Default, H: FnMut(&mut S, &mut Context, &str, &serde_json::Value)>(handler: H) -> InProcess<S, H> { <InProcess<S, H>>::new(handler) }
fn in_process_ticking<S: Default, H: FnMut(&mut S, &mut Context, &str, &serde_json::Value)>(this: InProcess<S, H>, period: Span) -> InProcess<S, H> { <InProcess<S, H>>::ticking(this, period) }
fn in_process_traits<S, H>(it: InProcess<S, H>) -> impl Send where H: Send, S: Send { it }
fn in_process_traits_2<S, H>(it: InProcess<S, H>) -> impl Sync where H: Sync, S: Sync { it }
fn in_process_traits_3<S: Default, H: FnMut(&mut S, &mut Context, &str, &serde_json::Value)>(it: InProcess<S, H>) -> impl Cluster { it }
fn log_line_fields(it: &LogLine) {
    let LogLine { at, text, is_note, .. } = it;
    has_type::<Time>(at);
    has_type::<String>(text);
    has_type::<bool>(is_note);
}
fn log_line_traits() where LogLine: Clone + Debug + Eq + PartialEq + Send + Sync {}
fn message_fields(it: &Message) {
    let Message { from, src, to, sent, body, fate, is_copy, is_abridged, .. } = it;
    has_type::<NodeId>(from);
    has_type::<NodeId>(src);
    has_type::<NodeId>(to);
    has_type::<Time>(sent);
    has_type::<Arc<str>>(body);
    has_type::<Fate>(fate);
    has_type::<bool>(is_copy);
    has_type::<bool>(is_abridged);
}
fn message_kind(this: &Message) -> String { Message::kind(this) }
fn message_traits() where Message: Clone + Debug + Eq + PartialEq + Send + Sync {}
fn mistake_fields(it: &Mistake) {
    let Mistake { kind, cause, advice, evidence, node, at, .. } = it;
    has_type::<MistakeKind>(kind);
    has_type::<String>(cause);
    has_type::<String>(advice);
    has_type::<Vec<String>>(evidence);
    has_type::<Option<NodeId>>(node);
    has_type::<Time>(at);
}
fn mistake_new(kind: MistakeKind, cause: impl Into<String>, advice: impl Into<String>) -> Mistake { Mistake::new(kind, cause, advice) }
fn mistake_quoting(this: Mistake, line: &str) -> Mistake { Mistake::quoting(this, line) }
fn mistake_traits() where Mistake: Clone + Debug + Display + Eq + PartialEq + Send + Sync + std::error::Error {}
fn mistake_kind_variants(it: &MistakeKind) {
    match it {
        MistakeKind::CannotStart => {}
        MistakeKind::NoReply => {}
        MistakeKind::Unflushed => {}
        MistakeKind::BadOutput => {}
        MistakeKind::Crashed => {}
        MistakeKind::Storm => {}
        MistakeKind::EndlessLine => {}
        MistakeKind::NotReading => {}
        MistakeKind::Limit => {}
        MistakeKind::Unsupported => {}
        _ => {}
    }
}
fn mistake_kind_traits() where MistakeKind: Clone + Copy + Debug + Eq + PartialEq + Send + Sync {}
fn nemesis_variants(it: &Nemesis) {
    match it {
        Nemesis::Partition => {}
        Nemesis::Crash => {}
        Nemesis::Pause => {}
        Nemesis::Loss => {}
        Nemesis::Duplication => {}
        _ => {}
    }
}
fn nemesis_all() { has_type::<&'static [Nemesis]>(&Nemesis::ALL); }
const fn nemesis_name(this: Nemesis) -> &'static str { Nemesis::name(this) }
fn nemesis_named(name: &str) -> Option<Nemesis> { Nemesis::named(name) }
fn nemesis_traits() where Nemesis: Clone + Copy + Debug + Eq + PartialEq + Send + Sync {}
fn observer_progress<This: Observer + ?Sized>(this: &mut This, now: Time, progress: &Progress) -> ControlFlow<()> { <This as Observer>::progress(this, now, progress) }
fn observer_stderr<This: Observer + ?Sized>(this: &mut This, node: &str, line: &str) { <This as Observer>::stderr(this, node, line) }
fn observer_message<This: Observer + ?Sized>(this: &mut This, id: usize, message: &Message, names: &[String]) { <This as Observer>::message(this, id, message, names) }
fn observer_object(it: &dyn Observer) {}
struct ObserverRequired<Own>(Own);
impl<Own> Observer for ObserverRequired<Own> {
}
struct ObserverComplete<Own>(Own);
impl<Own> Observer for ObserverComplete<Own> {
    fn progress(&mut self, _: Time, _: &Progress) -> ControlFlow<()> { unimplemented!() }
    fn stderr(&mut self, _: &str, _: &str) { unimplemented!() }
    fn message(&mut self, _: usize, _: &Message, _: &[String]) { unimplemented!() }
}
fn observer_traits() where (): Observer {}
fn outcome_fields(it: &Outcome) {
    let Outcome { test, results, mistake, names, messages, logs, workload, end, is_deterministic, fingerprint, .. } = it;
    has_type::<Test>(test);
    has_type::<Results>(results);
    has_type::<Option<Mistake>>(mistake);
    has_type::<Vec<String>>(names);
    has_type::<Vec<Message>>(messages);
    has_type::<Vec<Vec<LogLine>>>(logs);
    has_type::<Option<(Time, Time)>>(workload);
    has_type::<Time>(end);
    has_type::<bool>(is_deterministic);
    has_type::<u64>(fingerprint);
}
fn outcome_name(this: &Outcome, node: NodeId) -> &str { Outcome::name(this, node) }
fn outcome_servers(this: &Outcome) -> &[String] { Outcome::servers(this) }
fn outcome_role(this: &Outcome, node: NodeId) -> Role { Outcome::role(this, node) }
fn outcome_involves_client(this: &Outcome, message: &Message) -> bool { Outcome::involves_client(this, message) }
fn outcome_validity(this: &Outcome) -> Validity { Outcome::validity(this) }
fn outcome_reason(this: &Outcome) -> &str { Outcome::reason(this) }
fn outcome_episodes(this: &Outcome) -> Vec<Episode> { Outcome::episodes(this) }
fn outcome_latencies(this: &Outcome) -> Vec<Span> { Outcome::latencies(this) }
fn outcome_summary(this: &Outcome) -> Summary { Outcome::summary(this) }
fn outcome_traits() where Outcome: Clone + Debug + Send + Sync {}
fn recording_fields(it: &Recording) {
    let Recording { program, module, test, mistake, end, fingerprint, logs, .. } = it;
    has_type::<String>(program);
    has_type::<Option<String>>(module);
    has_type::<Test>(test);
    has_type::<Option<String>>(mistake);
    has_type::<Time>(end);
    has_type::<u64>(fingerprint);
    has_type::<Vec<Vec<LogLine>>>(logs);
}
fn recording_bytes_max() { has_type::<usize>(&Recording::BYTES_MAX); }
fn recording_is_recording(bytes: &[u8]) -> bool { Recording::is_recording(bytes) }
fn recording_to_bytes(this: &Recording) -> Vec<u8> { Recording::to_bytes(this) }
fn recording_from_bytes(bytes: &[u8]) -> Result<Recording, Error> { Recording::from_bytes(bytes) }
fn recording_new(outcome: &Outcome, program: &str, module: Option<String>) -> Recording { Recording::new(outcome, program, module) }
fn recording_retest(this: &Recording) -> Test { Recording::retest(this) }
fn recording_tape(this: &Recording) -> Result<Tape, Error> { Recording::tape(this) }
fn recording_lab(this: &Recording) -> Result<Lab, Error> { Recording::lab(this) }
fn recording_traits() where Recording: Clone + Debug + PartialEq + Send + Sync {}
fn role_variants(it: &Role) {
    match it {
        Role::Server => {}
        Role::Service => {}
        Role::Client => {}
    }
}
fn role_traits() where Role: Clone + Copy + Debug + Eq + PartialEq + Send + Sync {}
fn shrunk_fields(it: &Shrunk) {
    let Shrunk { outcome, faults_before, is_minimal, .. } = it;
    has_type::<Outcome>(outcome);
    has_type::<usize>(faults_before);
    has_type::<bool>(is_minimal);
}
fn shrunk_traits() where Shrunk: Clone + Debug + Send + Sync {}
fn summary_fields(it: &Summary) {
    let Summary { seed, validity, reason, anomaly, mistake, faults, requests, succeeded, messages_per_op, latency_p50, latency_p95, .. } = it;
    has_type::<u64>(seed);
    has_type::<Validity>(validity);
    has_type::<String>(reason);
    has_type::<Option<String>>(anomaly);
    has_type::<Option<MistakeKind>>(mistake);
    has_type::<usize>(faults);
    has_type::<usize>(requests);
    has_type::<usize>(succeeded);
    has_type::<f64>(messages_per_op);
    has_type::<Option<Span>>(latency_p50);
    has_type::<Option<Span>>(latency_p95);
}
const fn summary_rank(this: &Summary) -> u32 { Summary::rank(this) }
fn summary_traits() where Summary: Clone + Debug + PartialEq + Send + Sync {}
fn test_fields(it: &Test) {
    let Test { params, seed, nemesis, nemesis_interval, commands, .. } = it;
    has_type::<Vec<(String, String)>>(params);
    has_type::<u64>(seed);
    has_type::<Vec<Nemesis>>(nemesis);
    has_type::<Span>(nemesis_interval);
    has_type::<Vec<(u64, String)>>(commands);
}
const fn test_new(params: Vec<(String, String)>, seed: u64) -> Test { Test::new(params, seed) }
fn test_set(this: &mut Test, name: &str, value: &str) { Test::set(this, name, value) }
fn test_values(this: &Test) -> Result<Values, Error> { Test::values(this) }
fn test_episodes(this: &Test) -> Vec<Episode> { Test::episodes(this) }
fn test_traits() where Test: Clone + Debug + PartialEq + Send + Sync {}
fn call_quantile(sorted: &[Span], fraction: f64) -> Option<Span> { faultline_nodes::quantile(sorted, fraction) }
fn call_run(test: &Test, cluster: &mut dyn Cluster, observer: &mut dyn Observer) -> Result<Outcome, Error> { faultline_nodes::run(test, cluster, observer) }
fn call_shrink(failed: Outcome, rerun: &'_ mut dyn FnMut(&Test) -> Result<Outcome, Error>) -> Result<Shrunk, Error> { faultline_nodes::shrink(failed, rerun) }

// Modules and re-exports

reexports!(in_nodes, faultline_nodes = faultline_programmable::stdio: Finding Progress Request
    Results Status Validity system=info);
