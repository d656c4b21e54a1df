//! Laws that hold for every design, checked on random ones.
//!
//! A law is a property that every run must have. Each is checked against the machines' events and a
//! small model of the manual's rules, never against the plan or the audit. Each has a test that
//! shows it catching a broken case.

mod findings;
mod forwarding;
mod generator;
mod limits;
mod manual;
mod record;
mod writes;

use faultline_studio::design::Design;
use faultline_testing::seeds;

use crate::parts::file;

/// Checks a law on every seed before it fails, so that one sweep shows how widespread a fault is.
fn sweep(few: u64, all: u64, mut violations: impl FnMut(u64) -> Vec<String>) {
    let found: Vec<_> = seeds(few, all)
        .filter_map(|seed| Some(format!("seed {seed}: {}", violations(seed).first()?)))
        .collect();
    assert!(
        found.is_empty(),
        "{} designs break the law; FAULTLINE_SEED shows one by itself.\n{}",
        found.len(),
        found.join("\n")
    );
}

/// A design from routes such as "Users>Shop>A", and settings such as "A.replicas=0".
fn design_from_routes(routes: &str, settings: &str) -> Design {
    let settings: Vec<_> = settings
        .split_whitespace()
        .filter_map(|setting| setting.split_once('='))
        .collect();
    let design = Design::parse(&file(routes)).unwrap();
    design.with_parameters(&settings).unwrap()
}
