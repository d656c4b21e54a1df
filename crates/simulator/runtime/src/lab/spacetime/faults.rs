//! The faults in a diagram: node outages, partitions, and marks for commands.

use faultline_sim::Time;
use faultline_view::{Label, MarkKind, NodeStatus, SpaceTimeMark, StatusSpan};
use litemap::LiteMap;

use super::SpaceTimeModel;
use super::history::History;

/// The maximum number of marks for faults and commands that no user placed.
const MARKS_MAX: usize = 500;

/// Classifies a command or fault by its normal form.
pub fn kind(text: &str) -> MarkKind {
    match text.split(' ').next().unwrap_or_default() {
        "crash" => MarkKind::Crash,
        "restart" => MarkKind::Restart,
        "pause" => MarkKind::Pause,
        "resume" => MarkKind::Resume,
        "partition" => MarkKind::Partition,
        "heal" => MarkKind::Heal,
        "drop" | "duplicate" | "delay" | "hold" | "deliver" => MarkKind::Message,
        "slow" | "clock" | "offset" | "loss" | "latency" => MarkKind::Network,
        _ => MarkKind::Command,
    }
}

/// A command's first argument: a node's name or a message's ID.
pub fn subject(text: &str) -> Option<&str> {
    text.split(' ').nth(1)
}

/// All faults in time order. Faults from before the retained trace begins are taken from the
/// timeline's commands instead, leaving out those that were refused.
fn all_faults(model: &SpaceTimeModel) -> impl Iterator<Item = (Time, &str)> + Clone {
    let history = &model.history;
    let earlier = model.commands.iter();
    let earlier =
        earlier.filter(|command| command.at < history.traced_from() && command.refused.is_none());
    let earlier = earlier.map(|command| (command.at, &*command.text));
    earlier.chain(
        history
            .faults()
            .iter()
            .map(|fault| (fault.at, &*fault.text)),
    )
}

/// The periods in which each lane's node was down or paused.
pub fn stops(model: &SpaceTimeModel) -> LiteMap<u32, Vec<StatusSpan>> {
    let mut all: LiteMap<u32, Vec<StatusSpan>> = LiteMap::new();
    for (at, text) in all_faults(model) {
        let Some(lane) = subject(text).and_then(|name| model.history.lane(name)) else {
            continue;
        };
        let status = match kind(text) {
            MarkKind::Crash => NodeStatus::Down,
            MarkKind::Pause => NodeStatus::Paused,
            MarkKind::Restart | MarkKind::Resume => NodeStatus::Up,
            _ => continue,
        };
        let spans = all.entry(lane).or_default();
        if let Some(open) = spans.last_mut().filter(|span| span.to_ns.is_none()) {
            open.to_ns = Some(at.as_nanos());
        }
        if status != NodeStatus::Up {
            spans.push(StatusSpan {
                from_ns: at.as_nanos(),
                to_ns: None,
                status,
            });
        }
    }
    all
}

/// A period in which the network was partitioned.
#[derive(Clone, Debug)]
pub struct Split {
    pub from: Time,
    pub to: Option<Time>,
    pub label: Label,
    /// The side of each node, in the kernel's order.
    pub sides: Vec<u32>,
}

/// All partitions, in time order.
pub fn splits(model: &SpaceTimeModel) -> Vec<Split> {
    let mut all: Vec<Split> = Vec::new();
    for (at, text) in all_faults(model) {
        let kind = kind(text);
        if !matches!(kind, MarkKind::Partition | MarkKind::Heal) {
            continue;
        }
        if let Some(open) = all.last_mut().filter(|split| split.to.is_none()) {
            open.to = Some(at);
        }
        if kind == MarkKind::Partition {
            let groups = subject(text).unwrap_or_default();
            all.push(Split {
                from: at,
                to: None,
                label: groups.into(),
                sides: sides(groups, &model.history),
            });
        }
    }
    all
}

/// Parses partition groups such as "A,B|C" into the side of each node. Nodes that no group names
/// form one further side.
fn sides(groups: &str, history: &History) -> Vec<u32> {
    let rest = groups.split('|').count() as u32;
    let mut sides = vec![rest; history.names().0.len()];
    for (side, group) in (0..).zip(groups.split('|')) {
        for lane in group.split(',').filter_map(|name| history.lane(name)) {
            if let Some(node_side) = sides.get_mut(lane as usize) {
                *node_side = side;
            }
        }
    }
    sides
}

/// The marks in a window, in time order: the user's commands, and faults and commands from other
/// sources. Lanes are node IDs.
pub fn marks(model: &SpaceTimeModel, from: Time, to: Time) -> Vec<SpaceTimeMark> {
    let history = &model.history;
    let within = |at: Time| from <= at && at <= to;
    let lane = |text: &str, at: Time| {
        let lane = subject(text).and_then(|name| history.lane(name))?;
        (history.since(lane) <= at).then_some(lane)
    };
    let mut marks: Vec<SpaceTimeMark> = model
        .commands
        .iter()
        .filter(|command| within(command.at))
        .map(|command| SpaceTimeMark {
            id: command.id.to_string().into(),
            lane: lane(&command.text, command.at),
            at_ns: command.at.as_nanos(),
            kind: kind(&command.text),
            label: command.text.as_str().into(),
            command: Some(command.id),
            refused: command.refused.as_deref().map(Into::into),
        })
        .collect();
    let is_on_timeline = |at: Time, matches: &dyn Fn(&str) -> bool| {
        let start = model.commands.partition_point(|command| command.at < at);
        let here = model.commands[start..].iter();
        here.take_while(|command| command.at == at)
            .any(|command| matches(&command.text))
    };
    let faults = history.faults().iter().filter(|fault| {
        within(fault.at) && !is_on_timeline(fault.at, &|text| text == &*fault.text)
    });
    let faults = faults.map(|fault| {
        (
            fault.entry,
            fault.at,
            fault.text.clone(),
            lane(&fault.text, fault.at),
        )
    });
    let node_commands = history.node_commands(from, to).filter(|local| {
        let is_command = |text: &str| kind(text) == MarkKind::Command;
        !is_on_timeline(local.at, &is_command)
    });
    let node_commands = node_commands.map(|local| (local.entry, local.at, local.label(), None));
    let others = faults.chain(node_commands).take(MARKS_MAX);
    marks.extend(others.map(|(entry, at, text, lane)| SpaceTimeMark {
        id: format!("e{entry}").into(),
        lane,
        at_ns: at.as_nanos(),
        kind: kind(&text),
        label: text,
        command: None,
        refused: None,
    }));
    // The sort is stable, so at equal times the user's commands stay first and in order.
    marks.sort_by_key(|mark| mark.at_ns);
    marks
}
