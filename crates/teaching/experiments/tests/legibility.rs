//! Every playground's pictures are legible at both ends and the middle of each main setting: no
//! chart is missing, no label is lost or overlapped, and no data is too small to see.
//!
//! To test one system, and get its illegible pictures as SVG files:
//!
//! ```sh
//! FAILING_PICTURES=/tmp/pictures cargo test -p faultline-experiments --test legibility gossip
//! ```
//!
//! `ALL_PICTURES` writes the legible ones too. The folder's path should be absolute.
//! Playgrounds that need a program are tested in `faultline-integration`.

#![cfg(not(target_arch = "wasm32"))]

mod settings;

macro_rules! test_each {
    ($($system:ident)*) => {
        const TESTED: &[&str] = &[$(faultline_systems::$system::INFO.name),*];
        $(
            #[test]
            fn $system() {
                settings::assert_legible(&faultline_systems::$system::INFO, |_| {});
            }
        )*
    };
}

test_each! {
    service rate_limit sharding gossip bully quorum registry breaker stampede raft canary rpc
    transactions kv studio
}

#[test]
fn every_system_that_needs_no_program_is_tested() {
    let systems = faultline_systems::registry().iter();
    let expected = systems.filter(|system| !settings::needs_program(system));
    let expected: Vec<&str> = expected.map(|system| system.name).collect();
    assert_eq!(TESTED, expected);
}
