//! The studio as a [`System`].

mod heartbeats;
mod metrics;
mod narration;

use std::rc::Rc;

use faultline_runtime::commands::{Names, Words};
use faultline_runtime::{
    EarlyEnd, MetricSpec, Metrics, NodeState, OwnCommand, ReadCommand, Scene, System, SystemInfo,
    Values,
};
use faultline_sim::{Entry, Fault, FaultKind, Limits, Monitor, NodeId, Time, World};
use faultline_view::{Label, View};

use crate::Machine;
use crate::audit::Audit;
use crate::confirmed::Confirmed;
use crate::design::{Design, Kind};
use crate::disruption::Disruption;
use crate::event::Event;
use crate::memory::{self, Memory};
use crate::message::RequestId;
use crate::meters::Meters;
use crate::plan::Plan;
use crate::platform::{self, Instance, Platform};
use crate::status::{LossCause, Outcomes};
use narration::Narrator;

pub(crate) const CHARTS: &[&str] = &[
    "recent_throughput",
    "wait_ms_p99",
    "served_percent",
    "lost_writes",
    "duplicate_writes",
    "stale_reads",
];

/// The faults under which a sound design must keep its data. Disk loss is left out because no
/// design survives losing all its disks, and message duplication because it would fail a design
/// that rightly never retries.
const TOLERATED_FAULTS: &[FaultKind] = &[
    FaultKind::Crash,
    FaultKind::Partition,
    FaultKind::Loss,
    FaultKind::Pause,
];

/// The system that runs a design, with the meters and the audit that observe the run.
#[derive(Clone)]
pub struct Studio {
    plan: Rc<Plan>,
    pub(crate) meters: Meters,
    pub(crate) audit: Audit,
    /// When the first fault was injected, and the latest fault or repair.
    pub(crate) first_fault: Option<Time>,
    pub(crate) last_fault: Time,
    pub(crate) confirmed: Confirmed,
    pub(crate) platform: Platform,
    pub(crate) memory: Memory,
    pub(crate) narrator: Narrator,
}

impl Studio {
    /// The design that is running, with the parameters applied.
    pub fn design(&self) -> &Design {
        &self.plan.design
    }

    /// A machine's part, as an index into the design's parts.
    pub fn part_of(&self, node: NodeId) -> usize {
        self.plan.part_of(node)
    }

    /// False for an instance that its autoscaler has not added, or that is still starting.
    pub fn is_in_service(&self, node: NodeId) -> bool {
        self.platform.instance(&self.plan, node) == Instance::Serving
    }

    /// The outcomes of the clients' requests up to a run's cursor.
    pub fn outcomes(run: &Scene<Self>) -> Outcomes {
        run.system.meters.outcomes(run.now())
    }

    /// Whether a request has been made yet, judging by the last id that its group of clients has
    /// used.
    pub fn has_begun(&self, id: RequestId) -> bool {
        let groups = &self.meters.groups;
        id.0 > 0 && id <= groups[((id.0 - 1) % groups.len() as u64) as usize].last_request
    }
}

impl System for Studio {
    type Process = Machine;

    const METRICS: &'static [MetricSpec] = metrics::SPECS;
    const HEAVY: Option<Limits> = Some(Limits {
        checkpoint_bytes: 40 << 20,
        checkpoints: 48,
        interval_steps: 8_192,
        entries: 32_000,
        seek_events: 200_000_000,
    });

    fn info() -> &'static SystemInfo {
        &crate::INFO
    }

    fn build(values: &Values, seed: u64) -> (Self, World<Machine>) {
        let plan = Rc::new(Plan::new(crate::design_of(values)));
        let world = World::new(Rc::clone(&plan), plan.node_count(), plan.network(), seed);
        let mut meters = Meters::new(&plan);
        for node in world.ids() {
            meters.machines[node.index()].sample(&world, node);
        }
        let platform = Platform::new(&plan);
        for scaler in &platform.autoscalers {
            scaler.update_meters(&world, &mut meters);
        }
        (
            Self {
                meters,
                platform,
                audit: Audit::new(&plan),
                first_fault: None,
                last_fault: Time::ZERO,
                confirmed: Confirmed::default(),
                memory: Memory::AT_START,
                narrator: Narrator::default(),
                plan,
            },
            world,
        )
    }

    fn titles(&self, _: &World<Machine>) -> [String; 2] {
        let title = Some(self.design().title.as_str()).filter(|title| !title.is_empty());
        [title.unwrap_or(Self::info().title).into(), String::new()]
    }

    fn node_name(&self, node: NodeId) -> Label {
        self.plan.name(node).into()
    }

    fn node_title(run: &Scene<Self>, node: NodeId) -> String {
        run.name(node).to_string()
    }

    fn is_test_client(run: &Scene<Self>, node: NodeId) -> bool {
        run.config().kind_of(node) == Kind::Clients
    }

    fn command(&self, words: &Words, _: Names) -> ReadCommand<Self> {
        Some(Disruption::read(words, self.design())?.map(|disruption| {
            OwnCommand::new(disruption.command(self.design()), move |run| {
                platform::apply(run, disruption)
            })
        }))
    }

    fn input_time(run: &Scene<Self>, _: u64) -> Option<Time> {
        run.system.memory.input_time(run.system.platform.next_time)
    }

    fn on_input(run: &mut Scene<Self>, _: u64) {
        match run.system.memory.exhaustion() {
            Some(exhaustion) => memory::stop(run, exhaustion),
            None => platform::act(run),
        }
    }

    fn early_end(run: &Scene<Self>) -> Option<EarlyEnd> {
        let exhaustion = run.system.memory.exhaustion()?;
        let cause = crate::explain::memory::cause(run.system.design(), exhaustion);
        Some(EarlyEnd::new(exhaustion.at, cause))
    }

    fn on_line(&mut self, world: &World<Machine>, node: NodeId, event: &Event) {
        self.meters.advance(world.now(), &self.audit.findings);
        self.meters.observe(world, node, event);
        self.audit.observe(world, node, event);
        if let Event::Finished { .. } | Event::Notice(_) = event {
            self.confirmed.observe(world.config(), event);
            self.narrator
                .observe(world, node, event, &self.audit.findings);
        }
    }

    fn observe(&mut self, world: &World<Machine>) {
        self.memory.observe(world, &self.audit);
        // Once a run has ended, an unsaved write can be neither saved nor lost.
        if self.audit.is_search_due(world) && self.memory.exhaustion().is_none() {
            self.meters.advance(world.now(), &self.audit.findings);
            self.audit.search_for_unsaved(world);
        }
    }

    fn on_fault(run: &mut Scene<Self>, fault: &Fault) {
        run.system.last_fault = run.world.now();
        run.system.first_fault.get_or_insert(run.world.now());
        let Self { meters, audit, .. } = &mut run.system;
        meters.advance(run.world.now(), &audit.findings);
        if let Fault::Crash { node }
        | Fault::Restart { node, .. }
        | Fault::Pause { node }
        | Fault::Resume { node } = *fault
        {
            meters.machines[node.index()].since = run.world.now();
            meters.machines[node.index()].sample(&run.world, node);
        }
        if let Fault::Crash { node } | Fault::Restart { node, .. } = *fault {
            meters.on_crash(&run.world, node);
        }
        if let Fault::Restart {
            node,
            empty_disk: true,
        } = *fault
        {
            audit.on_disk_lost(&run.world, node, LossCause::DiskLost);
        }
        audit.search_for_unsaved(&run.world);
        heartbeats::update(&mut run.world, fault);
        run.system.platform.on_fault(&mut run.world, fault);
        // Pause the machines again, so that a later command cannot restart a run that has reached
        // its memory limit.
        if let Some(exhaustion) = run.system.memory.exhaustion() {
            memory::stop(run, exhaustion);
        }
    }

    fn watch(&self, monitor: &mut Monitor<Scene<Self>>) {
        monitor.always(
            "no_lost_writes",
            "No confirmed write is lost",
            TOLERATED_FAULTS,
            |run| run.system.audit.findings.lost.count == 0,
        );
        monitor.always(
            "no_duplicate_payments",
            "No payment is taken twice",
            TOLERATED_FAULTS,
            |run| run.system.audit.findings.duplicates.count == 0,
        );
        // Any cache causes stale reads, so check this property only if the design turns on
        // read-your-writes.
        if self.plan.has_sessions {
            monitor.always(
                "read_your_writes",
                "Users read their own writes",
                TOLERATED_FAULTS,
                |run| run.system.audit.findings.own_writes_missed == 0,
            );
        }
    }

    fn view(run: &Scene<Self>) -> View {
        crate::picture::view(run)
    }

    fn inspect(run: &Scene<Self>, node: NodeId, into: &mut NodeState) {
        let machine = run.node(node);
        let disk = run.disk(node);
        if let Some(zone) = run.config().zone_of(node) {
            into.state("zone", &crate::design::zone_letter(zone));
        }
        machine.part.behaviour().inspect(run.config(), into);
        if let Some(workers) = machine.part.workers() {
            into.state("busy workers", &workers.station.busy());
            if workers.holds {
                into.state("workers waiting for a call", &workers.held());
            }
            into.state("queued requests", &workers.waiting());
        }
        if run
            .system
            .design()
            .outgoing(run.system.part_of(node))
            .next()
            .is_some()
        {
            into.state("calls awaiting a reply", &machine.open_calls());
        }
        match run.config().kind_of(node) {
            Kind::Database => {
                into.disk("epoch", &disk.store.epoch);
                into.disk("log entries", &disk.store.length());
                let unflushed = disk.store.length() - disk.store.flushed_length(run.now());
                if unflushed > 0 {
                    into.disk("entries not flushed yet", &unflushed);
                }
                into.disk("keys written", &disk.store.keys());
            }
            Kind::Outside => into.disk("charges", &disk.store.length()),
            Kind::Queue => into.disk("messages", &disk.backlog.len()),
            _ => {}
        }
    }

    fn latest_events(run: &Scene<Self>, count: usize) -> Vec<(Time, String)> {
        run.system.narrator.journal.latest(count)
    }

    fn narrate(run: &Scene<Self>, entry: &Entry) -> Option<String> {
        let mut summarised = run.system.narrator.summarised.iter();
        summarised
            .any(|entries| entries.contains(&entry.id))
            .then(String::new)
    }

    fn metrics(run: &Scene<Self>) -> Metrics {
        metrics::read(run)
    }

    fn is_unfinished(run: &Scene<Self>, metric: &str) -> bool {
        metrics::is_wait_of_no_request(run, metric)
    }

    fn text(run: &Scene<Self>) -> String {
        narration::summary(run)
    }

    fn size_bytes(&self) -> usize {
        size_of::<Self>()
            + self.meters.size_bytes()
            + self.audit.size_bytes()
            + self.platform.size_bytes()
    }
}
