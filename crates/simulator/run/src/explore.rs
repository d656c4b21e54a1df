//! Searches for a fault schedule that violates a property, and then shrinks it.
//!
//! The search begins like a fuzzer, with random faults over many seeds: at any time, just after a
//! node has acted, or on single messages. Later, every fourth batch adds one fault in each newly
//! seen state, as a model checker would. A counterexample is shrunk to fewer and earlier faults.
//!
//! An [`Exploration`] runs nothing itself: it hands out [trials](Exploration::trials) and takes
//! their outcomes. The caller may run a batch in parallel without changing the result.

mod messages;
mod nemesis;
mod outages;
mod plan;
mod random;
mod shrink;
mod states;
mod survey;
mod trial;
mod turbulence;
mod workloads;

use std::collections::{BTreeSet, VecDeque};

use faultline_runtime::commands::Names;
use faultline_runtime::text::listed;
use faultline_runtime::{Lab, PropertyReport};
use faultline_sim::{Fault, FaultKind, Link, Span, Time};
use faultline_view::Label;
use serde::{Deserialize, Serialize};

use crate::SETTLE_EVENTS;
use crate::recording::RecordingRequest;
use plan::{Plan, Strategy};
use random::Nodes;
use shrink::{Effort, Shrinking};
pub use trial::{Outcome, Trial, inject_random_faults, is_driven};
pub use turbulence::Turbulence;
use workloads::Workload;

/// The number of trials in a batch.
const BATCH_SIZE: usize = 32;
/// The first batch is smaller, since a shallow bug shows in a few runs.
const FIRST_BATCH_SIZE: usize = 8;
/// The batch size when searching a design. It is small because a design's runs have a hundred times
/// as many events.
const DESIGN_BATCH_SIZE: usize = 4;
/// How many batches are purely random before the systematic search begins.
const RANDOM_BATCHES: u64 = 128;
/// The maximum number of queued plans.
const MAX_QUEUED_PLANS: usize = 100_000;

/// The input to a fault search.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct ExploreRequest {
    /// The base run, with one pane. Every trial keeps its commands.
    pub run: RecordingRequest,
    /// The name of the property to violate. If it is empty, the search tries every invariant and,
    /// for a protocol written in Python, its liveness properties too.
    pub property: String,
    /// The kinds of fault to inject; `None` uses those that each property claims to tolerate.
    pub faults: Option<Vec<FaultKind>>,
}

/// The progress of a fault search.
#[derive(Clone, Debug, Default, Deserialize, PartialEq, Serialize)]
pub struct Explored {
    /// Runs that were tried.
    pub runs: u64,
    /// The number of the first run that violated a property, from 1. Later runs only shrink it.
    #[serde(default)]
    pub found_in: Option<u64>,
    /// The number of distinct states in which a further fault was tried.
    pub states: u64,
    /// The smallest counterexample so far.
    pub found: Option<Counterexample>,
    /// Whether shrinking has finished, which ends the search.
    pub is_over: bool,
}

/// A search for a fault schedule that violates a property.
pub struct Exploration {
    run: RecordingRequest,
    names: Vec<Label>,
    nodes: Nodes,
    /// Whether faults must be chosen before the run, because a program drives it.
    is_driven: bool,
    is_idle: bool,
    has_design: bool,
    /// The settings of a network link without faults.
    healthy: Link,
    workloads: Vec<Workload>,
    events_max: u64,
    /// How long a run continues after the period in which faults are injected.
    aftermath: Span,
    claims: Vec<Claim>,
    runs: u64,
    batches: u64,
    /// How many random trials each strategy has had, indexed by `Strategy`.
    random: [u64; 3],
    fault_free_seeds: u64,
    states: BTreeSet<u64>,
    /// The queue of plans to try, most of which add one fault to an earlier plan.
    next: VecDeque<Plan>,
    /// The plans of the current batch.
    batch: Vec<Plan>,
    found: Option<Shrinking>,
    found_in: Option<u64>,
}

/// A property that must always hold, with the faults that it must survive.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Promise {
    /// The property's name.
    pub name: &'static str,
    /// The faults.
    pub faults: Vec<FaultKind>,
}

/// Properties that claim to survive the same faults.
#[derive(Clone, Debug, PartialEq)]
struct Claim {
    faults: Vec<FaultKind>,
    properties: Vec<&'static str>,
    /// For liveness properties, which only claim to recover from the faults: how long recovery may
    /// take once the faults are repaired.
    recovery: Option<Span>,
}

/// A fault schedule that violates a property.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Counterexample {
    /// The property.
    pub property: String,
    /// The time of the violation, in nanoseconds.
    pub at: u64,
    /// The run's seed.
    pub seed: u64,
    /// The commands, (time in nanoseconds, text), in the order they apply.
    pub commands: Vec<(u64, String)>,
}

/// The error when a system has no property of the given name that could be violated.
#[derive(Clone, Debug, PartialEq, thiserror::Error)]
#[error("{system} has {}", describe_missing(.given, .allowed))]
pub struct NoProperty {
    system: &'static str,
    /// Empty if no property was named.
    given: String,
    allowed: Vec<&'static str>,
}

fn describe_missing(given: &str, allowed: &[&str]) -> String {
    let names = listed(allowed, "or");
    match (given, allowed) {
        (_, []) => "no invariant or liveness property, so there is nothing to violate".to_owned(),
        ("", _) => format!("no invariant; name a liveness property to check: {names}"),
        _ => format!("no property {given:?} that can be violated; use {names}"),
    }
}

impl Exploration {
    /// Starts a search; `lab` is the run without faults.
    ///
    /// # Errors
    /// No such property.
    pub fn new(request: ExploreRequest, lab: &mut Lab) -> Result<Self, NoProperty> {
        let ExploreRequest {
            mut run,
            property,
            faults,
        } = request;
        let mut checkable = lab.properties();
        checkable.retain(|report| report.kind != "sometimes");
        let is_protocol = lab.info().protocol.is_some();
        let is_selected = |report: &&PropertyReport| match property.as_str() {
            "" => report.kind == "always" || is_protocol,
            name => report.name == name,
        };
        let mut claims: Vec<Claim> = Vec::new();
        for report in checkable.iter().filter(is_selected) {
            let recovery = report.within.filter(|_| is_protocol);
            if recovery.is_none() {
                // Extend the run by the property's deadline, which may be longer than the system's
                // usual run.
                run.until += report.within.unwrap_or_default().as_nanos();
            }
            let faults = faults.as_deref().unwrap_or(report.survives);
            let is_same_claim =
                |claim: &&mut Claim| claim.faults == faults && claim.recovery == recovery;
            match claims.iter_mut().find(is_same_claim) {
                Some(claim) => claim.properties.push(report.name),
                None => claims.push(Claim {
                    faults: faults.to_vec(),
                    properties: vec![report.name],
                    recovery,
                }),
            }
        }
        if claims.is_empty() {
            return Err(NoProperty {
                system: lab.info().name,
                given: property,
                allowed: checkable.iter().map(|report| report.name).collect(),
            });
        }
        lab.seek(Time::from_nanos(run.until), SETTLE_EVENTS);
        let workloads = workloads::of(lab);
        let has_workload = workloads.iter().any(|workload| !workload.is_empty());
        Ok(Self {
            run,
            names: lab.node_names(),
            nodes: Nodes::of(lab),
            is_driven: is_driven(lab),
            is_idle: !has_workload && lab.kernel().counts().sent == 0,
            has_design: lab.info().takes_design(),
            healthy: *lab.kernel().network().default_link(),
            workloads,
            events_max: lab.events() * 4 + if has_workload { 5_000 } else { 1_000 },
            aftermath: Span::ZERO,
            claims,
            runs: 0,
            batches: 0,
            random: [0; 3],
            fault_free_seeds: 0,
            states: BTreeSet::new(),
            next: VecDeque::new(),
            batch: Vec::new(),
            found: None,
            found_in: None,
        })
    }

    /// The next batch of trials. It is empty once a counterexample has been fully shrunk.
    pub fn trials(&mut self) -> Vec<Trial> {
        self.batches += 1;
        self.batch = match &mut self.found {
            Some(found) => found.smaller(self.run.seed),
            None if self.has_design => {
                let plan = |_| self.next.pop_front().unwrap_or_else(|| self.random_plan());
                (0..DESIGN_BATCH_SIZE).map(plan).collect()
            }
            None if self.batches == 1 && self.workloads.len() > 1 => self.fault_free_plans(),
            None if self.batches <= RANDOM_BATCHES || !self.batches.is_multiple_of(4) => {
                let count = match self.batches {
                    1 => FIRST_BATCH_SIZE,
                    2 => BATCH_SIZE - self.runs as usize % BATCH_SIZE,
                    _ => BATCH_SIZE,
                };
                (0..count).map(|_| self.random_plan()).collect()
            }
            None => {
                if self.next.is_empty() {
                    self.queue_fault_free_runs();
                }
                let count = self.next.len().min(BATCH_SIZE);
                self.next.drain(..count).collect()
            }
        };
        self.runs += self.batch.len() as u64;
        self.batch.iter().map(|plan| self.trial(plan)).collect()
    }

    /// Records the outcomes of the last batch, in the order of its trials.
    pub fn take(&mut self, outcomes: Vec<Outcome>) {
        let mut plans = std::mem::take(&mut self.batch);
        for (plan, outcome) in plans.iter_mut().zip(&outcomes) {
            plan.faults.extend(outcome.injected.iter().cloned());
            if let Some((_, violation)) = outcome.violation {
                plan.faults.retain(|(at, _)| *at <= violation);
            }
        }
        if let Some(found) = &mut self.found {
            return found.take(plans, &outcomes);
        }
        let numbers = self.runs - plans.len() as u64 + 1..;
        for ((plan, outcome), number) in plans.into_iter().zip(outcomes).zip(numbers) {
            if let Some(violation) = outcome.violation {
                self.found_in = Some(number);
                let effort = if !self.run.protocol.is_empty() {
                    Effort::SPARING
                } else if self.has_design {
                    Effort::DESIGN
                } else {
                    Effort::FULL
                };
                self.found = Some(Shrinking::new(plan, violation, effort));
                return;
            }
            for branch in outcome.branches {
                let is_in_time = branch.at.as_nanos() <= self.run.until;
                if is_in_time
                    && self.states.insert(branch.state)
                    && self.next.len() < MAX_QUEUED_PLANS
                {
                    let more = branch.faults.into_iter().map(|fault| Plan {
                        faults: [&plan.faults[..], &[(branch.at, fault)]].concat(),
                        ..plan.clone()
                    });
                    self.next.extend(more);
                }
            }
        }
    }

    /// The progress so far.
    pub fn explored(&self) -> Explored {
        let found = self.found.as_ref();
        Explored {
            runs: self.runs,
            found_in: self.found_in,
            states: self.states.len() as u64,
            is_over: found.is_some_and(Shrinking::is_over),
            found: found.map(|found| Counterexample {
                property: found.violation.0.to_owned(),
                // Round up to a whole millisecond, at which the property is already violated.
                at: found.violation.1.as_nanos().next_multiple_of(1_000_000),
                seed: found.plan.seed,
                commands: self.commands(&found.plan),
            }),
        }
    }

    /// Whether the nodes send nothing without faults, so that finding nothing proves little.
    pub fn is_idle(&self) -> bool {
        self.is_idle
    }

    /// The properties under test, each with the kinds of fault to inject.
    pub fn promises(&self) -> Vec<Promise> {
        let promises = self.claims.iter().flat_map(|claim| {
            let promise = |name: &&'static str| Promise {
                name,
                faults: claim.faults.clone(),
            };
            claim.properties.iter().map(promise)
        });
        promises.collect()
    }

    /// One fault-free plan for each combination of workload and claim.
    fn fault_free_plans(&self) -> Vec<Plan> {
        let plans = (0..self.workloads.len()).flat_map(|workload| {
            (0..self.claims.len()).map(move |claim| Plan {
                claim,
                workload,
                seed: self.run.seed,
                ..Plan::default()
            })
        });
        plans.take(BATCH_SIZE).collect()
    }

    /// Queues a fault-free run for each claim, with the next seed.
    fn queue_fault_free_runs(&mut self) {
        let seed = self.run.seed.wrapping_add(self.fault_free_seeds);
        let workload = self.fault_free_seeds as usize % self.workloads.len();
        self.fault_free_seeds += 1;
        let plan = |claim| Plan {
            claim,
            seed,
            workload,
            branches: true,
            ..Plan::default()
        };
        self.next.extend((0..self.claims.len()).map(plan));
    }

    fn trial(&self, plan: &Plan) -> Trial {
        let mut run = self.run.clone();
        run.seed = plan.seed;
        for pane in &mut run.panes {
            pane.commands.extend(self.commands(plan));
            pane.commands.sort_by_key(|(at, _)| *at);
        }
        let last = plan.faults.last().map_or(Time::ZERO, |(at, _)| *at);
        // While shrinking, stop soon after the time of the known violation, because a run that
        // takes much longer to violate the property is no improvement.
        let found = self
            .found
            .as_ref()
            .map(|found| found.violation.1.as_nanos());
        let end = run.until + self.aftermath.as_nanos();
        let until = match self.claims[plan.claim].recovery {
            // Run for longer than the deadline, because the system may make a little progress after
            // the repair and only then get stuck.
            Some(within) => run.until + within.scaled(1.5).as_nanos(),
            None => found.map_or(end, |at| end.min(at + end / 4)),
        };
        let events_max = self.events_max * until.div_ceil(end.max(1)).max(1);
        Trial {
            until: Time::from_nanos(until),
            nemesis: plan.nemesis,
            strategy: plan.strategy,
            run,
            claim: self.claims[plan.claim].clone(),
            branches_from: plan.branches.then_some(last),
            events_max,
        }
    }

    fn commands(&self, plan: &Plan) -> Vec<(u64, String)> {
        let text = |(at, fault): &(Time, Fault)| {
            (
                at.as_nanos(),
                random::command_text(fault, Names(&self.names)),
            )
        };
        let mut commands = self.workloads[plan.workload].clone();
        commands.extend(plan.faults.iter().chain(&self.repairs(plan)).map(text));
        commands.sort_by_key(|(at, _)| *at);
        commands
    }

    /// For a test of recovery, the repairs of the faults still in force when the fault period ends.
    /// They are kept out of the plan, because shrinking would otherwise remove them and blame the
    /// system for a fault that never ends.
    fn repairs(&self, plan: &Plan) -> Vec<(Time, Fault)> {
        let is_fault_free = plan.faults.is_empty() && plan.nemesis.is_none();
        if self.claims[plan.claim].recovery.is_none() || is_fault_free {
            return Vec::new();
        }
        let mut outstanding = Vec::new();
        for (_, fault) in &plan.faults {
            let repair = outages::repair(fault, &self.healthy);
            outstanding.retain(|other| other != fault && Some(other) != repair.as_ref());
            outstanding.extend(repair.filter(|other| *other != Fault::Heal));
        }
        // Always end with `Heal`, because it also restarts the liveness deadline, at a time when no
        // message is held back any more.
        outstanding.push(Fault::Heal);
        // Shrinking may have rounded the last fault's time up.
        let last = plan.faults.last().map_or(Time::ZERO, |(at, _)| *at);
        let end = Time::from_nanos(self.run.until).max(last);
        outstanding
            .into_iter()
            .map(|repair| (end, repair))
            .collect()
    }
}
