//! Making small programs, and driving a cluster without the simulator.

use std::iter;

use faultline_nodes::{Cluster, EventKind, Mistake};
use faultline_sim::{NodeId, Time};
use faultline_wasi::Module;

pub const N0: NodeId = NodeId(0);

pub fn load(source: &str) -> Result<Module, Mistake> {
    Module::new(&wat::parse_str(source).unwrap())
}

/// A program with the prelude's helpers, a text for them to use, and the body of `_start`.
pub fn program(text: &str, body: &str) -> Module {
    let prelude = include_str!("prelude.wat");
    let length = text.len();
    let source = format!(
        "{prelude} (data (i32.const 256) {text:?}) (global $length i32 (i32.const {length}))
         (func $start (export \"_start\") (local $count i32) {body})"
    );
    load(&source).unwrap()
}

pub fn started(module: &Module) -> impl Cluster + use<> {
    let mut cluster = module.cluster(1, &["--fast".into()]);
    cluster.start(N0, "n0", Time::ZERO).unwrap();
    cluster
}

/// The events up to a time, each prefixed with the whole millisecond in which it happens.
pub fn events(cluster: &mut impl Cluster, until_ms: u64) -> Vec<String> {
    let events = iter::from_fn(|| cluster.next(Time::from_millis(until_ms)));
    events
        .map(|event| {
            format!(
                "{} {}",
                event.at.as_nanos() / 1_000_000,
                describe(event.kind)
            )
        })
        .collect()
}

fn describe(kind: EventKind) -> String {
    match kind {
        EventKind::Stdout(bytes) => format!("out {}", String::from_utf8_lossy(&bytes)),
        EventKind::Stderr(bytes) => format!("err {}", String::from_utf8_lossy(&bytes)),
        EventKind::Exited(how) => how,
        EventKind::Failed(mistake) => format!("{:?}: {mistake}", mistake.kind),
    }
}

#[track_caller]
pub fn assert_ends(cluster: &mut impl Cluster, expected: &str) {
    let last = events(cluster, 1_000).pop().unwrap_or_default();
    assert!(last.contains(expected), "no {expected:?} in {last:?}");
}
