//! Commands that give a protocol something to do while it is searched.

use faultline_runtime::Lab;
use faultline_runtime::protocol::{Protocol, Scenario};
use faultline_sim::{Purpose, Stream, Time};

use crate::run::TimedCommand;

/// How many workloads are generated for a protocol that does nothing by itself.
const RANDOM_WORKLOADS: u64 = 8;
const COMMANDS_MAX: u64 = 6;
/// A random workload's commands are spread over only this many distinct times, so that some
/// coincide.
const TIME_SLOTS: u64 = 10;

/// Commands, each after its time in nanoseconds.
pub type Workload = Vec<(u64, String)>;

/// The workloads from which the runs of a search choose. `lab` must have run to its end without
/// faults.
///
/// A scenario's parameters and faults are left out, since they often break the protocol on purpose.
pub fn of(lab: &Lab) -> Vec<Workload> {
    let Some(protocol) = lab.info().protocol.filter(|_| lab.commands().is_empty()) else {
        return vec![Workload::new()];
    };
    let mut all: Vec<_> = protocol.scenarios.iter().map(of_scenario).collect();
    let is_idle = lab.kernel().counts().sent == 0;
    if is_idle {
        let random = &mut Stream::derive(lab.seed(), Purpose::Chaos, u64::MAX);
        let commands = examples(protocol, lab);
        all.extend((0..RANDOM_WORKLOADS).map(|_| random_workload(&commands, lab.now(), random)));
    }
    for workload in &mut all {
        workload.retain(|(at, text)| {
            *at <= lab.now().as_nanos()
                && lab.can_read(text)
                && !TimedCommand::new(*at, text).is_fault()
        });
    }
    all.retain(|workload| !workload.is_empty());
    if !is_idle || all.is_empty() {
        all.insert(0, Workload::new());
    }
    all
}

fn of_scenario(scenario: &Scenario) -> Workload {
    let commands = scenario.commands.iter().cloned();
    commands
        .map(|(millis, text)| (Time::from_millis(millis).as_nanos(), text))
        .collect()
}

/// Each command with its example's arguments, for every node that takes it.
fn examples(protocol: &Protocol, lab: &Lab) -> Vec<String> {
    let lines = protocol.commands.iter().flat_map(|command| {
        let (_, arguments) = command.example.split_once(' ').unwrap_or_default();
        let nodes = protocol.classes[command.class].nodes.iter();
        nodes.map(move |node| format!("{} {node} {arguments}", command.verb()))
    });
    let lines = lines.filter(|line| lab.can_read(line));
    lines.map(|line| line.trim_end().to_owned()).collect()
}

/// Picks a few of `commands` at random, and schedules them in the first half of the run.
fn random_workload(commands: &[String], end: Time, random: &mut Stream) -> Workload {
    let count = random.range(2, COMMANDS_MAX);
    let command = |_| {
        let text = commands.get(random.index(commands.len().max(1)))?;
        Some((
            end.as_nanos() / (2 * TIME_SLOTS) * random.range(1, TIME_SLOTS),
            text.clone(),
        ))
    };
    (0..count).filter_map(command).collect()
}
