//! The design before the last edit. It keeps running unseen, with the same faults and to the same
//! cursor, so that any difference in the results is due to the edit.

use faultline_design::Item;
use faultline_sim::{Span, Time};
use faultline_systems::{Lab, PlacedCommand};

/// A few milliseconds of work.
const SLICE_EVENTS: u64 = 8_000;
const NEAR: Span = Span::from_secs(1);

/// A setting of a part or a connection, by its name.
pub(super) type SettingId = (Item, &'static str);

pub(super) struct Baseline {
    lab: Lab,
    /// The setting in which it differs, if that is all that has been changed since.
    setting: Option<SettingId>,
    lacks_faults: bool,
}

impl Baseline {
    pub fn of(lab: &Lab, setting: Option<SettingId>) -> Self {
        Self {
            lab: lab.untraced(),
            setting,
            lacks_faults: false,
        }
    }

    /// Whether a change to this setting carries on the last edit, as a second press of + does.
    pub fn is_before(&self, setting: Option<SettingId>) -> bool {
        setting.is_some() && setting == self.setting
    }

    pub fn description(&self) -> &'static str {
        match self.lacks_faults {
            true => {
                "Before is this run without your last change or the faults on its new machines."
            }
            false => "Before is this run without your last change.",
        }
    }

    pub fn lab(&self) -> &Lab {
        &self.lab
    }

    /// Takes over another run's commands, apart from those for machines that it lacks.
    pub fn copy_faults(&mut self, other: &Lab) {
        let mut wanted = other.commands();
        let count = wanted.len();
        wanted.retain(|command| self.lab.normal_form(&command.text).is_ok());
        self.lacks_faults = wanted.len() < count;
        let own = self.lab.commands();
        let is_same = |(a, b): &(&PlacedCommand, &PlacedCommand)| a.at == b.at && a.text == b.text;
        let shared = own.iter().zip(&wanted).take_while(is_same).count();
        // The lab would otherwise recompute everything after a changed command at once.
        let changed = own[shared..]
            .iter()
            .chain(&wanted[shared..])
            .map(|command| command.at)
            .min();
        if let Some(at) = changed.filter(|at| *at < self.lab.now()) {
            self.lab.seek(at, 0);
        }
        for command in &own[shared..] {
            self.lab.remove(command.id);
        }
        for command in &wanted[shared..] {
            let _ = self.lab.insert(command.at, &command.text);
        }
    }

    /// Does one slice of the way to a time; returns whether it is there.
    pub fn approach(&mut self, to: Time) -> bool {
        self.lab.seek(to, SLICE_EVENTS).reached
    }

    pub fn is_near(&self, time: Time) -> bool {
        self.lab.now() + NEAR >= time
    }
}
