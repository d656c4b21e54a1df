//! The studio's entry in the catalogue of systems.

mod params;

use faultline_runtime::design::DESIGN;
use faultline_runtime::{Lab, Playground, Scenario, SystemInfo, Values};
use faultline_sim::Span;

use crate::Studio;
use crate::system::CHARTS;

pub use params::design_of;

/// The studio.
pub static INFO: SystemInfo = SystemInfo {
    name: "studio",
    title: "Studio",
    summary: "Runs traffic through a system of your own design, and checks what happens to the data.",
    params: &[params::SPEC],
    commands: crate::disruption::COMMANDS,
    charts: CHARTS,
    zero_times: &[
        "stale_age_ms_max",
        "part.<name>.wait_ms_mean",
        "part.<name>.lag_ms",
    ],
    duration: Span::from_secs(60),
    playground: Playground {
        scenarios: SCENARIOS,
        ..Playground::PLAIN
    },
    start,
    ..SystemInfo::of::<Studio>()
};

const SCENARIOS: &[Scenario] = &[
    Scenario::titled("A small shop"),
    Scenario {
        params: &[(DESIGN, "shop")],
        commands: &[(10_000, "crash A1")],
        ..Scenario::titled("A shard dies behind a cache")
    },
    Scenario {
        params: &[(DESIGN, "retry-storm")],
        ..Scenario::titled("A retry storm")
    },
    Scenario {
        params: &[(DESIGN, "duplicate-payments")],
        ..Scenario::titled("Charged twice")
    },
];

fn start(values: &Values, seed: u64) -> Lab {
    Lab::start::<Studio>(&params::with_design(values), seed)
}
