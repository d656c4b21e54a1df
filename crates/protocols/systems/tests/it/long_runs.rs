//! Tests that, late in a run, an event or a frame allocates about as much as it did earlier.

// Counting allocations needs a custom global allocator, which requires unsafe code.
#![allow(unsafe_code)]

mod playground;
mod studio;

use std::alloc::{GlobalAlloc, Layout, System};
use std::cell::Cell;

use faultline_consistency::linearizability::Action;
use faultline_sim::{Span, Time};
use faultline_systems::{Lab, Values, find, registry};

thread_local! {
    /// The bytes that this thread has allocated.
    static ALLOCATED: Cell<u64> = const { Cell::new(0) };
    /// The bytes that this thread has freed.
    static FREED: Cell<u64> = const { Cell::new(0) };
}

struct Counting;

// SAFETY: every call is passed on to the system's allocator as it came, and the counter neither
// allocates nor needs dropping.
unsafe impl GlobalAlloc for Counting {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        ALLOCATED.set(ALLOCATED.get() + layout.size() as u64);
        unsafe { System.alloc(layout) }
    }

    unsafe fn dealloc(&self, pointer: *mut u8, layout: Layout) {
        FREED.set(FREED.get() + layout.size() as u64);
        unsafe { System.dealloc(pointer, layout) }
    }
}

#[global_allocator]
static COUNTING: Counting = Counting;

fn allocated(work: impl FnOnce()) -> u64 {
    let before = ALLOCATED.get();
    work();
    ALLOCATED.get() - before
}

/// The median bytes allocated per frame, starting at `from`. Taking the median ignores a frame in
/// which a checkpoint happens to be made.
fn frame_bytes(lab: &mut Lab, from: Time) -> u64 {
    lab.seek(from, u64::MAX);
    let frame = |_| allocated(|| drop(playground::frame(lab, Span::from_millis(700))));
    let mut bytes: Vec<u64> = (0..15).map(frame).collect();
    bytes.sort_unstable();
    bytes[bytes.len() / 2]
}

fn start(system: &str, set: &[(&str, &str)]) -> Lab {
    let system = find(system).unwrap();
    (system.start)(&Values::parse(system.params, set).unwrap(), 1)
}

#[test]
fn a_frame_after_an_hour_allocates_more_only_for_its_charts() {
    // Charts gain points until they reach their limit, which takes the quiet systems an hour.
    const FULL_CHARTS_BYTES: u64 = 700_000;
    for system in faultline_testing::sample(6, registry()) {
        let (title, mut lab) = playground::scenarios(system).swap_remove(0);
        let [early, late] = [60, 3_500].map(|at| frame_bytes(&mut lab, Time::from_secs(at)));
        let name = system.name;
        assert!(
            late < early + FULL_CHARTS_BYTES,
            "{name}, {title}: {early}, {late}"
        );
    }
}

#[test]
fn a_run_ten_times_as_long_allocates_ten_times_as_much() {
    // Raft's history of operations stores the whole chat for each read, until that history is full.
    for (system, seconds) in [("kv", 60), ("raft", 600), ("rpc", 60), ("transactions", 60)] {
        let [short, long] = [seconds, 10 * seconds].map(|until| {
            let mut lab = start(system, &[]);
            allocated(|| {
                for second in 1..=until {
                    lab.seek(Time::from_secs(second), u64::MAX);
                    lab.metrics();
                }
            })
        });
        assert!(long < 13 * short, "{system}: {short}, {long}");
    }
}

/// Each read's reply has the whole chat, and the leader keeps sending its snapshot to the node that
/// is down.
#[test]
fn raft_does_not_copy_its_chat_into_messages_and_checkpoints() {
    let set = [
        ("nodes", "3"),
        ("write_every", "100ms"),
        ("latency", "1ms"),
        ("snapshot_after", "50"),
    ];
    let mut lab = start("raft", &set);
    lab.insert(Time::from_secs(5), "crash 3").unwrap();
    // Discount the history of operations, which does store a full copy of each reply.
    let mut bytes_beyond_history = |from: u64| {
        lab.seek(Time::from_secs(from), u64::MAX);
        let operations_before = lab.shared_operations().len();
        let bytes = allocated(|| _ = lab.seek(Time::from_secs(from + 20), u64::MAX));
        let reply_bytes = lab.shared_operations()[operations_before..]
            .iter()
            .map(|operation| match &operation.action {
                Action::Read { result: Some(text) } => text.len() as u64,
                _ => 0,
            });
        bytes - reply_bytes.sum::<u64>()
    };
    let [early, late] = [20, 380].map(&mut bytes_beyond_history);
    assert!(late < 2 * early, "{early}, {late}");
}
