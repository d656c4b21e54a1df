//! The platform that a design runs on: zones, power, service discovery and autoscalers.
//!
//! Like a cloud's control plane, the platform is not one of the design's machines, and never fails.
//! It acts by scheduling inputs to the run, and schedules none for a design that uses none of its
//! features.

mod autoscaler;
mod discovery;
mod disrupt;
mod zones;

use faultline_runtime::Scene;
use faultline_sim::{Fault, NodeId, Time, World};

use crate::plan::Plan;
use crate::status::ZoneState;
use crate::{Machine, Studio};
pub(crate) use autoscaler::{Autoscaler, Instance, TOLERANCE};
use discovery::Discovery;
pub(crate) use disrupt::apply;
use zones::Zones;

#[derive(Clone)]
pub(crate) struct Platform {
    pub autoscalers: Vec<Autoscaler>,
    discovery: Discovery,
    pub zones: Zones,
    /// When the platform next has something to do. This is cached, because every event reads it.
    pub next_time: Option<Time>,
}

impl Platform {
    pub fn new(plan: &Plan) -> Self {
        let scaled = (0..plan.parts.len()).filter(|part| plan.design.parts[*part].autoscales());
        let mut platform = Self {
            autoscalers: scaled.map(|part| Autoscaler::new(plan, part)).collect(),
            discovery: Discovery::new(plan),
            zones: Zones::new(plan),
            next_time: None,
        };
        platform.schedule();
        platform
    }

    pub fn autoscaler(&self, part: usize) -> Option<&Autoscaler> {
        self.autoscalers.iter().find(|scaler| scaler.part == part)
    }

    /// An instance's state under its autoscaler. A machine without an autoscaler is always serving.
    pub fn instance(&self, plan: &Plan, node: NodeId) -> Instance {
        let part = plan.part_of(node);
        self.autoscaler(part).map_or(Instance::Serving, |scaler| {
            scaler.instances[plan.parts[part].index_of(node)]
        })
    }

    /// The monthly price of the machines that have run so far, on average.
    pub fn cost_usd(&self, world: &World<Machine>) -> u32 {
        let parts = world.config().design.parts.iter().enumerate();
        let costs = parts.map(|(index, part)| match self.autoscaler(index) {
            Some(scaler) => scaler.mean_instances(world.now()) * f64::from(part.machine_usd()),
            None => part.cost_usd().into(),
        });
        costs.sum::<f64>().round() as u32
    }

    pub fn on_fault(&mut self, world: &mut World<Machine>, fault: &Fault) {
        if let Fault::Restart { node, .. } = *fault {
            self.zones.machines[node.index()] = ZoneState::Up;
        }
        self.zones.update(world);
        self.discovery.check_health(world);
        self.discovery.publish(world, &self.autoscalers);
        self.schedule();
    }

    fn schedule(&mut self) {
        let times = self.autoscalers.iter().map(Autoscaler::next_time);
        self.next_time = times.chain(self.discovery.next_time()).min();
    }

    pub fn size_bytes(&self) -> usize {
        size_of_val(&self.autoscalers[..])
            + self.zones.machines.len() * size_of::<Instance>()
            + self.discovery.size_bytes()
    }
}

/// Runs the autoscalers and service discovery, when one of them is due to act.
pub(crate) fn act(run: &mut Scene<Studio>) {
    let world = &mut run.world;
    let studio = &mut run.system;
    studio.meters.advance(world.now(), &studio.audit.findings);
    let platform = &mut studio.platform;
    for scaler in &mut platform.autoscalers {
        scaler.act(world, &studio.meters, &mut studio.narrator.journal);
        scaler.update_meters(world, &mut studio.meters);
    }
    platform.discovery.publish(world, &platform.autoscalers);
    platform.schedule();
}
