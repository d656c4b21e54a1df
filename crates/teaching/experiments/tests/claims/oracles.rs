//! Works out a run's figures again from its trace, with one module for each topic.

mod breaker;
mod bully;
mod cluster;
mod gossip;
mod others;
mod quorum;
mod rate_limit;
mod requests;
mod service;
mod sharding;

use std::collections::BTreeMap;

use faultline_systems::{Lab, MetricValue};

use crate::trace::Trace;

/// What a trace says.
#[derive(Default)]
pub struct Facts {
    /// Each figure, with the fraction by which a measurement may miss it.
    pub figures: BTreeMap<String, (MetricValue, f64)>,
    /// The figure that the headline's large number must be.
    pub headline: Option<String>,
    /// Where lines of the first chart must end, by their labels.
    pub last_points: Vec<(String, f64)>,
}

impl Facts {
    pub fn add(&mut self, name: &str, value: impl Into<MetricValue>) {
        self.add_within(name, value, 1e-6);
    }

    /// Adds a figure that the system only estimates, as a histogram does a percentile.
    pub fn add_within(&mut self, name: &str, value: impl Into<MetricValue>, tolerance: f64) {
        self.figures
            .insert(name.to_owned(), (value.into(), tolerance));
    }
}

/// The facts of a trace, which `lab` has just played.
pub fn facts(trace: &Trace, lab: &Lab) -> Facts {
    let mut facts = Facts::default();
    facts.add("messages_sent", trace.of_kind("sent").count());
    match lab.info().name {
        "sharding" => sharding::add(trace, &mut facts),
        "quorum" => quorum::add(trace, &mut facts),
        "gossip" => gossip::add(trace, &mut facts),
        "bully" => bully::add(trace, &mut facts),
        "service" => service::add(trace, &mut facts),
        "rate-limit" => rate_limit::add(trace, &mut facts),
        "breaker" => breaker::add(trace, &mut facts),
        _ => others::add(trace, lab, &mut facts),
    }
    facts
}
