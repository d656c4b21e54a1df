//! Every claim of a sentence, the headline and the chart agree with the run's trace, for random
//! settings and faults in each playground. The oracles read only the trace and the settings, and
//! share no code with the systems' metrics or the topics. `oracles/replayed.rs` lists the
//! exceptions.
//!
//! That finds false claims, but not clumsy ones. To read a sample with its settings:
//!
//! ```sh
//! cargo test -p faultline-experiments --test claims -- --nocapture gossip
//! ```
//!
//! Playgrounds that need a program are tested in `faultline-integration`, and the steps' sliders in
//! `faultline-page`.

#![cfg(not(target_arch = "wasm32"))]

mod check;
mod draw;
mod false_claims;
mod idle;
mod oracles;
mod shared_limit;
mod trace;

macro_rules! test_if_self_contained {
    (capstone) => {};
    (datacenter) => {};
    (own_nodes) => {};
    (maelstrom) => {};
    (studio) => {};
    ($system:ident) => {
        #[test]
        fn $system() {
            let seeds = faultline_testing::seeds(16, 400);
            draw::assert_true_claims(&faultline_systems::$system::INFO, seeds, |_| {});
        }
    };
}

macro_rules! test_each {
    ($($system:ident)*) => { $(test_if_self_contained!($system);)* };
}

faultline_systems::each_system!(test_each);
