//! Tests that the studio's work is proportional to its traffic, and that only writes take up memory
//! permanently.

use faultline_sim::Time;
use faultline_systems::{Lab, find};

use super::{FREED, allocated};

const DESIGN: &str = include_str!("../../../../studio/tests/benchmark.toml");

fn start(set: &[(&str, &str)]) -> Lab {
    let studio = find("studio").unwrap();
    let set = [&[("design", DESIGN)][..], set].concat();
    (studio.start)(&studio.values(&set).unwrap(), 1)
}

#[derive(Debug)]
struct Cost {
    events: u64,
    allocated: u64,
    retained: i64,
}

/// The cost of advancing a run to the given time.
fn cost(lab: &mut Lab, seconds: u64) -> Cost {
    let freed = FREED.get();
    let mut events = 0;
    let allocated = allocated(|| events = lab.skip_to(Time::from_secs(seconds), u64::MAX).events);
    Cost {
        events,
        allocated,
        retained: allocated as i64 - (FREED.get() - freed) as i64,
    }
}

#[test]
fn ten_times_the_traffic_or_the_length_is_at_most_ten_times_the_work() {
    assert_eq!(start(&[]).node_names().len(), 20);
    let base = cost(&mut start(&[]), 6);
    assert!(base.events < 12 * 6_000, "{base:?}");
    for (rate, seconds) in [("10000", 6), ("1000", 60)] {
        let more = cost(&mut start(&[("Users.rate", rate)]), seconds);
        assert!(
            (8..10).contains(&(more.events / base.events)),
            "{base:?}, {more:?}"
        );
        assert!(more.allocated < 10 * base.allocated, "{base:?}, {more:?}");
        assert!(more.retained < 70_000_000, "{more:?}");
    }
}

#[test]
fn memory_levels_off_apart_from_what_is_written() {
    // Checkpoints are thinned whenever the run doubles, so there are as many at both times.
    let growth = |writes| {
        let mut lab = start(&[("Users.writes", writes), ("Users.keys", "100")]);
        cost(&mut lab, 30);
        cost(&mut lab, 60).retained
    };
    let per_read = growth("0") / 30_000;
    assert!(per_read < 16, "{per_read} bytes");
    let per_write = growth("100") / 30_000;
    assert!(per_write < 1_500, "{per_write} bytes");
}

#[test]
fn skipping_allocates_less_and_leaves_the_same_trace_even_if_the_traffic_stops() {
    for fault in ["crash A1", "crash Users"] {
        let mut seeked = start(&[]);
        seeked.insert(Time::from_secs(10), fault).unwrap();
        let mut skipped = seeked.clone();
        let seeking = allocated(|| _ = seeked.seek(Time::from_secs(20), u64::MAX));
        assert!(cost(&mut skipped, 20).allocated < seeking, "{fault}");
        assert!(
            skipped.trace(0, usize::MAX) == seeked.trace(0, usize::MAX),
            "{fault}"
        );
    }
}
