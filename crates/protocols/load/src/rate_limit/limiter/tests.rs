//! Every algorithm admits what its definition says, for requests at random and at boundaries.

use proptest::prelude::*;

use super::*;

const ALL: [Algorithm; 5] = [
    Algorithm::TokenBucket,
    Algorithm::LeakyBucket,
    Algorithm::FixedWindow,
    Algorithm::SlidingLog,
    Algorithm::SlidingCounter,
];

fn passes(gate: &mut Gate, at: Time) -> bool {
    matches!(gate.admit(at), Decision::Pass { .. })
}

#[test]
fn a_fixed_window_passes_twice_its_limit_around_a_boundary_and_no_other() {
    // The workshop's quota: a window of a second.
    let quota = Quota {
        capacity: 5,
        per_s: 5.0,
    };
    let boundary = Time::from_secs(7);
    for algorithm in ALL {
        let mut gate = Gate::new(algorithm, quota);
        let mut burst = |at| (0..12).filter(|_| passes(&mut gate, at)).count();
        let passed = [burst(Time(boundary.0 - 1)), burst(boundary)];
        let after = if algorithm == Algorithm::FixedWindow {
            5
        } else {
            0
        };
        assert_eq!(passed, [5, after], "{algorithm:?}");
    }
}

/// Whether a request may pass after those that did, by the book.
fn may_pass(algorithm: Algorithm, quota: Quota, passed: &[Time], now: Time) -> bool {
    // In units of a request's nanosecond: a window is as long as the capacity is large.
    let moment = |at: Time| u128::from(at.0) * quota.ticks_per_nanosecond();
    let (now, full) = (moment(now), u128::from(quota.capacity) * TOKEN);
    let those = |which: &dyn Fn(u128) -> bool| {
        let count = passed.iter().filter(|at| which(moment(**at))).count();
        count as u128 * TOKEN
    };
    match algorithm {
        // From no moment on have more passed than the capacity and what has come in since.
        Algorithm::TokenBucket | Algorithm::LeakyBucket => passed.iter().all(|&from| {
            let from = moment(from);
            those(&|at| at >= from) + TOKEN <= full + (now - from)
        }),
        Algorithm::FixedWindow => those(&|at| at / full == now / full) < full,
        Algorithm::SlidingLog | Algorithm::Custom => those(&|at| now - at < full) < full,
        Algorithm::SlidingCounter => {
            let before = those(&|at| at / full + 1 == now / full);
            let this = those(&|at| at / full == now / full);
            before * (full - now % full) + (this + TOKEN) * full <= full * full
        }
    }
}

fn quotas() -> impl Strategy<Value = Quota> {
    let rates = prop_oneof![
        (1_u32..20).prop_map(f64::from),
        (1_u32..300).prop_map(|hundredths| f64::from(hundredths) / 100.0),
    ];
    (1_u32..8, rates).prop_map(|(capacity, per_s)| Quota { capacity, per_s })
}

/// Times in order, with gaps from none to a few windows, many of them at round moments.
fn times() -> impl Strategy<Value = Vec<Time>> {
    let gap = prop_oneof![
        3 => Just(0_u64),
        3 => (0_u64..20).prop_map(|tenths| tenths * 100_000_000),
        4 => 0_u64..400_000_000,
        1 => 0_u64..5_000_000_000,
    ];
    prop::collection::vec(gap, 1..60).prop_map(|gaps| {
        let sum = |at: &mut u64, gap| {
            *at += gap;
            Some(Time(*at))
        };
        gaps.into_iter().scan(0, sum).collect()
    })
}

proptest! {
    #[test]
    fn each_admits_exactly_what_its_definition_says(quota in quotas(), times in times()) {
        for algorithm in ALL {
            let (mut gate, mut passed) = (Gate::new(algorithm, quota), Vec::new());
            let mut last_out = None;
            for &at in &times {
                let allowed = may_pass(algorithm, quota, &passed, at);
                match gate.admit(at) {
                    Decision::Pass { wait } => {
                        prop_assert!(allowed, "{algorithm:?} passes one too many at {at}");
                        passed.push(at);
                        // What leaves a leaky bucket is spread out; waits are rounded up.
                        if let Some(last) = last_out.replace(at + wait)
                            && algorithm == Algorithm::LeakyBucket
                        {
                            let apart = (at + wait).since(last).0 + 1;
                            prop_assert!(u128::from(apart) * quota.ticks_per_nanosecond() >= TOKEN);
                        }
                    }
                    Decision::Refuse { retry_after } => {
                        prop_assert!(!allowed, "{algorithm:?} refuses one too many at {at}");
                        let then = at + retry_after;
                        prop_assert!(!passes(&mut gate.clone(), Time(then.0 - 1)));
                        prop_assert!(passes(&mut gate.clone(), then), "{algorithm:?}");
                    }
                }
            }
        }
    }

    #[test]
    fn levels_stay_within_the_capacity_and_bend_where_they_say(
        quota in quotas(), times in times()
    ) {
        for algorithm in ALL {
            let mut gate = Gate::new(algorithm, quota);
            for two in times.windows(2) {
                gate.admit(two[0]);
                let corners = [vec![two[0]], gate.bends(two[0], two[1]), vec![two[1]]].concat();
                for ends in corners.windows(2) {
                    // Between two corners the level is a straight line.
                    let (from, to) = (ends[0], Time(ends[1].0.saturating_sub(1)));
                    if to <= from {
                        continue;
                    }
                    let middle = Time(from.0 + (to.0 - from.0) / 2);
                    let mean = (gate.level(from) + gate.level(to)) / 2.0;
                    let level = gate.level(middle);
                    prop_assert!((level - mean).abs() < 1e-6, "{algorithm:?} {ends:?}");
                    prop_assert!((0.0..=f64::from(quota.capacity)).contains(&level));
                }
            }
        }
    }
}
