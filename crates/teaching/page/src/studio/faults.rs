//! Faults on a design's machines, which an edit may rename or remove.

use faultline_run::{Panes, Run, TimedCommand};
use faultline_sim::NodeId;
use faultline_studio::Studio;
use faultline_studio::design::Part;
use faultline_systems::Lab;
use faultline_view::NodeStatus;

/// A button that causes a fault, or repairs it.
#[derive(Clone, Debug, PartialEq)]
pub struct MachineFault {
    /// Such as "Crash A1".
    pub label: String,
    /// The command.
    pub command: String,
    /// Whether the fault is in effect now.
    pub is_down: bool,
}

/// A button for each machine of a part, apart from those that an autoscaler is not running.
pub fn machine_faults(part: &Part, lab: &Lab) -> Vec<MachineFault> {
    let fault = |name: String| {
        let is_down = lab.inspect(&name)?.status == NodeStatus::Down;
        let (label, verb) = if is_down {
            ("Restart", "restart")
        } else {
            ("Crash", "crash")
        };
        let display_name = if name == part.id() { &part.name } else { &name };
        Some(MachineFault {
            label: format!("{label} {display_name}"),
            command: format!("{verb} {name}"),
            is_down,
        })
    };
    let system = &lab.scene::<Studio>().system;
    let earlier = system
        .design()
        .parts
        .iter()
        .take_while(|other| other.name != part.name);
    let first: u32 = earlier.map(Part::machines).sum();
    (0..part.machines())
        .filter(|index| !part.autoscales() || system.is_in_service(NodeId(first + index)))
        .map(|index| part.machine_name(index))
        .filter_map(fault)
        .collect()
}

/// Rewrites the commands of one pane for a part's new name.
pub(super) fn rename(run: &mut Run, pane: usize, old: &Part, new: &Part) {
    let machines: Vec<_> = (0..old.machines().min(new.machines()))
        .map(|index| (old.machine_name(index), new.machine_name(index)))
        .collect();
    // A part can share its name with its only machine, and the studio's commands mean the part.
    let mut part_first = machines.clone();
    part_first.insert(0, (old.id(), new.id()));
    for command in std::mem::take(&mut run.commands) {
        let names = match command.words().verb() {
            "slow-part" | "lose-replies" | "power-cut" | "power-on" => &part_first,
            _ => &machines,
        };
        let text = replace_names(&command.text, names);
        if run.panes.len() < 2 || text == command.text {
            run.commands.push(TimedCommand { text, ..command });
            continue;
        }
        for index in (0..run.panes.len()).filter(|index| command.panes.contain(*index)) {
            let text = if index == pane { &text } else { &command.text };
            run.commands.push(TimedCommand {
                at: command.at,
                text: text.clone(),
                panes: Panes::Only(index),
            });
        }
    }
}

fn replace_names(command: &str, names: &[(String, String)]) -> String {
    const SEPARATORS: [char; 5] = [' ', ',', '|', '>', '.'];
    // Leave zone commands alone: a zone's letter must not be renamed, even if a part has that name.
    if command.contains("-zone ") || command.contains(" zone ") {
        return command.to_owned();
    }
    let mut pieces = command.split_inclusive(SEPARATORS);
    let mut renamed = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let word = piece.trim_end_matches(SEPARATORS);
        renamed += names
            .iter()
            .find(|(old, _)| old == word)
            .map_or(word, |(_, new)| new);
        renamed += &piece[word.len()..];
    }
    renamed
}

/// Tells the reader which commands an edit has taken off the timeline.
pub(super) fn describe_dropped(dropped: &[TimedCommand]) -> Option<String> {
    match dropped {
        [] => None,
        [only] => Some(format!(
            "\u{201c}{}\u{201d} was taken off the timeline, because what it names has gone. Undo brings it back.",
            only.text
        )),
        many => Some(format!(
            "{} faults were taken off the timeline, because what they name has gone. Undo brings them back.",
            many.len()
        )),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_whole_names_are_replaced() {
        let names = [("A1", "Orders1"), ("crash", "Gate")]
            .map(|(old, new)| (old.to_owned(), new.to_owned()));
        for (before, after) in [
            ("partition A1,A10|BA1", "partition Orders1,A10|BA1"),
            ("cut A2>A1", "cut A2>Orders1"),
            ("drop A1.17", "drop Orders1.17"),
            ("crash crash", "crash Gate"),
        ] {
            assert_eq!(replace_names(before, &names), after);
        }
    }
}
