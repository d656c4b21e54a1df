//! The design before the last edit. It keeps running unseen, with the same faults and to the same
//! cursor, so that any difference in the results is due to the edit.

use faultline_sim::{Span, Time};
use faultline_studio::design::{Design, Item};
use faultline_systems::text::listed;
use faultline_systems::{Lab, PlacedCommand};

use super::words::{only_in, setting_text};

/// The number of events in one slice, which is a few milliseconds of work.
const EVENTS_PER_SLICE: u64 = 8_000;
const NEAR_SPAN: Span = Span::from_secs(1);

/// A setting of a part or a connection, by its name.
pub(super) type SettingId = (Item, &'static str);

pub(super) struct Baseline {
    lab: Lab,
    /// The setting in which the baseline differs from the current design, if that is the only
    /// change.
    setting: Option<SettingId>,
    /// How it differs, such as "without Cache".
    difference: String,
    lacks_faults: bool,
}

impl Baseline {
    pub fn of(lab: &Lab, [old, new]: [&Design; 2], setting: Option<SettingId>) -> Self {
        Self {
            lab: lab.untraced(),
            setting,
            difference: setting
                .and_then(|setting| describe_setting(old, setting))
                .unwrap_or_else(|| describe_structure(old, new)),
            lacks_faults: false,
        }
    }

    /// Whether a change to this setting carries on the last edit, as a second press of + does.
    pub fn is_before(&self, setting: Option<SettingId>) -> bool {
        setting.is_some() && setting == self.setting
    }

    pub fn description(&self) -> String {
        if self.lacks_faults {
            format!(
                "Before: {}. That run skips your faults on the new machines.",
                self.difference
            )
        } else {
            format!("Before: {}", self.difference)
        }
    }

    pub fn lab(&self) -> &Lab {
        &self.lab
    }

    /// Copies another run's commands, apart from those for machines that the baseline lacks.
    pub fn copy_faults(&mut self, other: &Lab) {
        let mut target = other.commands();
        let count = target.len();
        target.retain(|command| self.lab.normal_form(&command.text).is_ok());
        self.lacks_faults = target.len() < count;
        let current = self.lab.commands();
        let is_same = |(a, b): &(&PlacedCommand, &PlacedCommand)| a.at == b.at && a.text == b.text;
        let shared = current.iter().zip(&target).take_while(is_same).count();
        // Rewind to the first changed command, or the lab would recompute everything after it in
        // one go.
        let changed = current[shared..]
            .iter()
            .chain(&target[shared..])
            .map(|command| command.at)
            .min();
        if let Some(at) = changed.filter(|at| *at < self.lab.now()) {
            self.lab.seek(at, 0);
        }
        for command in &current[shared..] {
            self.lab.remove(command.id);
        }
        for command in &target[shared..] {
            let _ = self.lab.insert(command.at, &command.text);
        }
    }

    /// Simulates one slice towards a time, and returns whether it has been reached.
    pub fn approach(&mut self, to: Time) -> bool {
        self.lab.seek(to, EVENTS_PER_SLICE).reached
    }

    pub fn is_near(&self, time: Time) -> bool {
        self.lab.now() + NEAR_SPAN >= time
    }
}

fn describe_setting(old: &Design, (item, name): SettingId) -> Option<String> {
    let (spec, value) = old
        .values(item)
        .iter()
        .find(|(spec, _)| spec.name == name)?;
    Some(setting_text(spec, value))
}

fn describe_structure(old: &Design, new: &Design) -> String {
    let added = only_in(new, old);
    let removed = only_in(old, new);
    match (added.len(), removed.len()) {
        (1..=3, 0) => format!("without {}", listed(added, "and")),
        (0, 1..=3) => format!("with {}", listed(removed, "and")),
        (0, 0) if new.connections.len() == old.connections.len() + 1 => {
            "without the new connection".to_owned()
        }
        (0, 0) if new.connections.len() + 1 == old.connections.len() => {
            "with the removed connection".to_owned()
        }
        _ => "without your last edit to the design".to_owned(),
    }
}
