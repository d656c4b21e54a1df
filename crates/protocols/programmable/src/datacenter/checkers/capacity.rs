//! Whether a design keeps up with its traffic, and why not.
//!
//! Near its capacity, any design meets a burst that overflows a queue now and then. A failed
//! simulation is therefore repeated with other traffic, and counts only if most repeats fail too.
//! The repeats always have the same seeds, so a design that passes them passes every run.

use std::rc::Rc;

use faultline_runtime::Lab;
use faultline_runtime::checker::{StageView, Violation};
use faultline_runtime::code::{ProgramCommand, TapePlayer};
use faultline_sim::{NodeId, Span, Time};

use super::{Run, idle_workers};
use crate::datacenter::attempt::{Attempt, Shortfall, limit};
use crate::datacenter::program::Kind;
use crate::datacenter::users::HOT_USER;
use crate::datacenter::{DESIGN_VERBS, DataCenter, crashes};

/// The repeats end when this many have had the same result: a majority of 11.
const MAJORITY: u64 = 6;

pub fn keeps_up(lab: &Lab, min_rate: f64) -> Result<(), Violation> {
    let run = lab.scene::<DataCenter>();
    let Some(last) = run.system.attempts.last() else {
        return Err(Violation::new(
            "No simulation ran. End your program with sim.run().",
        ));
    };
    let attempts = run.system.attempts.iter().filter(|other| {
        (other.design, other.entry) == (last.design, last.entry) && other.rate >= min_rate
    });
    let attempt = attempts.min_by(|a, b| a.rate.total_cmp(&b.rate));
    let attempt = attempt.unwrap_or(last);
    let Some(ended) = attempt.ended else {
        return Err(Violation::new(if run.system.attempts.len() == 1 {
            "The simulation was still sending its requests when the test ended. Try a higher rate."
        } else {
            "The last simulation was still running when the test ended. Remove the earlier ones."
        }));
    };
    if attempt.survived() {
        return Ok(());
    }
    let mut survived = 0;
    let mut failed = 0;
    while survived.max(failed) < MAJORITY {
        if survives_repeat(lab, attempt, survived + failed + 1) {
            survived += 1;
        } else {
            failed += 1;
        }
    }
    if survived == MAJORITY {
        return Ok(());
    }
    // The explanation needs per-machine request counts, which are kept only for the latest
    // simulation. So rewind a copy of the run to the end of the failed one.
    let mut at_failure = lab.clone();
    at_failure.seek(ended, u64::MAX);
    let (failure, machine) = explain(at_failure.scene(), attempt);
    let message = format!(
        "At {} requests/s, {failure} The design also failed {failed} of {} repeats.",
        attempt.rate,
        survived + failed
    );
    let view = machine.map_or(StageView::Results, |_| StageView::Cluster);
    let line = machine.and_then(|id| lab.line_of(&run.name(id)));
    Err(Violation::new(message)
        .at(ended)
        .on_node(machine)
        .in_view(view)
        .on_line(line))
}

/// Builds the same design in a new run, and simulates it with the same rate and faults.
fn survives_repeat(lab: &Lab, attempt: &Attempt, seed: u64) -> bool {
    let run = lab.scene::<DataCenter>();
    let Some(entry) = attempt.entry else {
        return false;
    };
    let design = lab.program_commands().into_iter().filter(|command| {
        let verb = command.words().verb();
        command.at <= attempt.began && DESIGN_VERBS.contains(&verb)
    });
    let simulate = format!("simulate {} {}", run.name(entry), attempt.rate);
    let at_once = design.map(|command| command.text).chain([simulate]);
    let commands = at_once.map(|text| (Span::ZERO, text));

    let program = Rc::new(TapePlayer::new(Rc::default()));
    let mut repeat = Lab::start_with::<DataCenter>(lab.values(), seed, program);
    for (after, text) in commands.chain(crashes::schedule(run.config())) {
        let at = Time::ZERO + after;
        let line = 0;
        let placed = repeat.insert_for_program(&ProgramCommand { at, text, line });
        if placed.is_err() {
            return false;
        }
    }
    for fault in lab.commands() {
        if repeat.insert(fault.at, &fault.text).is_err() {
            return false;
        }
    }
    while repeat.now() < lab.now() {
        repeat.seek(repeat.now() + Span::from_secs(1), u64::MAX);
        let first = repeat.scene::<DataCenter>().system.attempts.first();
        if let Some(finished) = first.filter(|first| first.ended.is_some()) {
            return finished.survived();
        }
    }
    false
}

/// Explains why the attempt that has just ended failed, and names the machine to blame.
fn explain(run: &Run, attempt: &Attempt) -> (String, Option<NodeId>) {
    let Some(overflow) = &attempt.overflow else {
        if let Some(Shortfall::Overloaded(id)) =
            attempt.outcome.and_then(|outcome| outcome.shortfall)
        {
            let work = describe_load(run, attempt, id);
            return (format!("the queues kept growing. {work}"), Some(id));
        }
        let [sent, ok] = attempt.requests(run);
        return (format!("only {ok} of {sent} requests were answered."), None);
    };
    let system = &run.system;
    let worker = overflow.worker;
    let failure = format!(
        "{}'s queue overflowed after {:.1} s.",
        run.name(worker),
        attempt.lasted(run.now()).as_secs_f64()
    );
    let databases = &system.machine(worker).backends;
    if databases.iter().all(|id| overflow.down.contains(id)) {
        return (
            format!("{failure} It had no database to save to."),
            Some(worker),
        );
    }
    let load = |id: &NodeId| system.share(*id) / limit(system.machine(*id).kind);
    let suspects = databases.iter().copied().chain([worker]);
    let blamed = suspects.max_by(|a, b| load(a).total_cmp(&load(b)));
    let mut workers = system.all(Kind::Worker);
    let down = workers.find(|id| overflow.down.contains(id));
    let down = down.map_or(String::new(), |id| format!(" {} was down.", run.name(id)));
    let work = describe_load(run, attempt, blamed.unwrap_or(worker));
    (format!("{failure}{down} {work}"), blamed)
}

/// Describes a machine's load in comparison with its capacity.
fn describe_load(run: &Run, attempt: &Attempt, id: NodeId) -> String {
    let system = &run.system;
    let name = run.name(id);
    let kind = system.machine(id).kind;
    let rate = attempt.rate * system.share(id);
    let capacity = limit(kind).floor();
    if kind == Kind::Database {
        let comparison = if rate > capacity {
            "and a database can save at most"
        } else {
            "so its workers often had to wait; it can save at most"
        };
        return format!("{name} got about {rate:.0} updates per second, {comparison} {capacity}.");
    }
    let hot = system.tally.received.get(&(id, HOT_USER)).copied();
    let is_hot = hot.unwrap_or(0) * 2 > system.tally.received_by(id);
    let from = if is_hot {
        format!(", mostly from {HOT_USER}")
    } else {
        String::new()
    };
    format!(
        "{name} got about {rate:.0} requests per second{from}. A worker can finish at most {capacity}, \
         and needs spare time for bursts.{}",
        idle_workers(run)
    )
}
