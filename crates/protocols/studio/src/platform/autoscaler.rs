//! Target tracking: a service gets as many instances as would bring its utilisation to the target.
//!
//! The formula and the tolerance are those of Kubernetes' horizontal pod autoscaler. Utilisation
//! cannot exceed 100%, so a large surge takes several rounds, each with its own start-up delay.

use faultline_runtime::journal::Journal;
use faultline_runtime::text::counted;
use faultline_sim::{NodeId, Span, Time, World};

use crate::Machine;
use crate::design::Kind;
use crate::design::settings::{Service, Signal};
use crate::meters::Meters;
use crate::plan::Plan;
use crate::status::{Scaling, ScalingChange};

/// How many readings are averaged. One is taken at the end of each second.
const READINGS: usize = 3;
/// Utilisation may miss the target by this share of it.
pub(crate) const TOLERANCE: f64 = 0.1;

/// The state of an autoscaled instance. Every instance that a service could have is a node from the
/// start, but gets requests only while it is serving. A removed instance still finishes the
/// requests that it has.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Instance {
    Spare,
    /// The instance is starting, and will be ready at this time.
    Starting(Time),
    Serving,
}

#[derive(Clone)]
pub(crate) struct Autoscaler {
    pub part: usize,
    settings: Service,
    pub instances: Vec<Instance>,
    /// For each recent second, the sum of the instances' utilisations, and how many reported one.
    readings: [(f64, u32); READINGS],
    seconds: u64,
    last_change: Option<ScalingChange>,
    /// The total running time of all instances up to the last change, in seconds.
    billed: f64,
    /// The fewest and the most that have run at once.
    pub extremes: (u32, u32),
}

impl Autoscaler {
    pub fn new(plan: &Plan, part: usize) -> Self {
        let settings = Service::read(&plan.design.parts[part].settings);
        let mut instances = vec![Instance::Serving; settings.instances as usize];
        instances.resize(plan.parts[part].nodes().len(), Instance::Spare);
        Self {
            part,
            settings,
            instances,
            readings: Default::default(),
            seconds: 0,
            last_change: None,
            billed: 0.0,
            extremes: (settings.instances, settings.instances),
        }
    }

    fn count(&self, state: Instance) -> u32 {
        self.instances
            .iter()
            .filter(|instance| **instance == state)
            .count() as u32
    }

    /// The instances that are paid for, which include those that are starting or have crashed.
    pub fn running(&self) -> u32 {
        self.instances.len() as u32 - self.count(Instance::Spare)
    }

    fn instance_seconds(&self, now: Time) -> f64 {
        let since = self.last_change.map_or(Time::ZERO, |change| change.at);
        self.billed + now.since(since).as_secs_f64() * f64::from(self.running())
    }

    pub fn mean_instances(&self, now: Time) -> f64 {
        if now > Time::ZERO {
            self.instance_seconds(now) / now.as_secs_f64()
        } else {
            self.running().into()
        }
    }

    fn target(&self) -> f64 {
        f64::from(self.settings.target) / 100.0
    }

    fn total_load(&self) -> f64 {
        self.readings.iter().map(|(load, _)| load).sum()
    }

    fn utilisation(&self) -> f64 {
        let reports: u32 = self.readings.iter().map(|(_, count)| count).sum();
        self.total_load() / f64::from(reports.max(1))
    }

    fn next_ready(&self) -> Option<Time> {
        let times = self.instances.iter().filter_map(|instance| match instance {
            Instance::Starting(ready) => Some(*ready),
            _ => None,
        });
        times.min()
    }

    fn next_reading(&self) -> Time {
        Time::from_secs(self.seconds + 1)
    }

    pub fn next_time(&self) -> Time {
        self.next_reading()
            .min(self.next_ready().unwrap_or(Time::MAX))
    }

    pub fn status(&self) -> Scaling {
        let serving = self.count(Instance::Serving);
        Scaling {
            serving,
            starting: self.running() - serving,
            min: self.settings.min_instances,
            max: self.settings.max_instances,
            signal: self.utilisation(),
            target: self.target(),
            next_ready: self.next_ready(),
            last_change: self.last_change,
        }
    }

    pub fn act(&mut self, world: &World<Machine>, meters: &Meters, journal: &mut Journal) {
        let now = world.now();
        let plan = world.config();
        let name = plan.design.parts[self.part].label();
        if now >= self.next_reading() {
            let nodes = plan.parts[self.part].nodes().enumerate();
            let alive: Vec<_> = nodes.filter(|(_, node)| is_alive(world, *node)).collect();
            self.read(&alive, meters);
            if let Some(change) = self.resize(&alive, now) {
                journal.tell(now, announcement(&name, change));
            }
        }
        let ready = self.count(Instance::Starting(now));
        if ready > 0 {
            for instance in &mut self.instances {
                if *instance == Instance::Starting(now) {
                    *instance = Instance::Serving;
                }
            }
            let instances = counted(ready.into(), "new instance", "new instances");
            journal.tell(now, format!("{name} puts {instances} into service."));
        }
    }

    fn read(&mut self, alive: &[(usize, NodeId)], meters: &Meters) {
        let mut load = 0.0;
        let mut reports = 0;
        for &(index, node) in alive {
            if self.instances[index] == Instance::Serving {
                let counts = &meters.machines[node.index()].last;
                load += match self.settings.scale_on {
                    Signal::Busy => counts.utilisation(),
                    Signal::Occupied => counts.occupied(),
                };
                reports += 1;
            }
        }
        self.readings.rotate_right(1);
        self.readings[0] = (load, reports);
        self.seconds += 1;
    }

    /// How many working instances the service should have, given how many it has or is starting.
    fn desired_instances(&self, current: u32) -> u32 {
        let needed = self.total_load() / READINGS as f64 / self.target();
        let lacks_readings = self.readings.iter().any(|(_, reports)| *reports == 0);
        let is_close = (needed - f64::from(current)).abs() <= TOLERANCE * f64::from(current);
        let desired = if lacks_readings || is_close {
            current
        } else {
            needed.ceil() as u32
        };
        desired.max(self.settings.min_instances)
    }

    /// Adds the lowest spare instances or removes the highest, which keeps the zones even.
    fn resize(&mut self, alive: &[(usize, NodeId)], now: Time) -> Option<ScalingChange> {
        let since_change = self
            .last_change
            .map_or(Span::MAX, |last| now.since(last.at));
        if since_change < self.settings.cooldown {
            return None;
        }
        let (spare, mut running): (Vec<_>, Vec<_>) = alive
            .iter()
            .map(|(index, _)| *index)
            .partition(|index| self.instances[*index] == Instance::Spare);
        // Remove instances that are still starting before those that are serving.
        running.sort_by_key(|index| self.instances[*index] != Instance::Serving);
        let desired = self.desired_instances(running.len() as u32) as usize;
        let from = self.running();
        let billed = self.instance_seconds(now);
        for &index in spare.iter().take(desired.saturating_sub(running.len())) {
            self.instances[index] = Instance::Starting(now + self.settings.startup);
        }
        for &index in running.iter().skip(desired) {
            self.instances[index] = Instance::Spare;
        }
        let to = self.running();
        if to == from {
            return None;
        }
        self.billed = billed;
        self.extremes = (self.extremes.0.min(to), self.extremes.1.max(to));
        self.last_change = Some(ScalingChange {
            at: now,
            from,
            to,
            signal: self.utilisation(),
        });
        self.last_change
    }

    /// Keeps the instances that are not serving out of the part's utilisation.
    pub fn update_meters(&self, world: &World<Machine>, meters: &mut Meters) {
        let nodes = world.config().parts[self.part].nodes();
        for (node, instance) in nodes.zip(&self.instances) {
            meters.machines[node.index()].instance = Some(*instance);
            meters.machines[node.index()].sample(world, node);
        }
    }
}

/// Whether a machine is up and the platform can reach it. The platform is on the clients' side of
/// any partition.
fn is_alive(world: &World<Machine>, node: NodeId) -> bool {
    let parts = &world.config().parts;
    let network = world.network();
    let mut clients = parts.iter().filter(|part| part.kind == Kind::Clients);
    world.is_up(node) && clients.any(|part| network.group(part.node(0)) == network.group(node))
}

fn announcement(service: &str, change: ScalingChange) -> String {
    let verb = if change.to > change.from {
        "starts"
    } else {
        "removes"
    };
    let count = change.to.abs_diff(change.from);
    format!(
        "The autoscaler {verb} {} of {service}, whose utilisation is {:.0}%.",
        counted(count.into(), "instance", "instances"),
        100.0 * change.signal
    )
}
