//! The design before the last edit. It keeps running unseen, with the same faults and to the same
//! cursor, so that any difference in the results is due to the edit.

use faultline_sim::{Span, Time};
use faultline_systems::{Lab, PlacedCommand};

/// A few milliseconds of work.
const SLICE_EVENTS: u64 = 8_000;
const NEAR: Span = Span::from_secs(1);

pub(super) struct Baseline(Lab);

impl Baseline {
    pub fn of(lab: &Lab) -> Self {
        Self(lab.untraced())
    }

    pub fn lab(&self) -> &Lab {
        &self.0
    }

    /// Takes over another run's commands, apart from those for machines that it lacks.
    pub fn copy_faults(&mut self, other: &Lab) {
        let mut wanted = other.commands();
        wanted.retain(|command| self.0.normal_form(&command.text).is_ok());
        let own = self.0.commands();
        let is_same = |(a, b): &(&PlacedCommand, &PlacedCommand)| a.at == b.at && a.text == b.text;
        let shared = own.iter().zip(&wanted).take_while(is_same).count();
        // The lab would otherwise recompute everything after a changed command at once.
        let changed = own[shared..]
            .iter()
            .chain(&wanted[shared..])
            .map(|command| command.at)
            .min();
        if let Some(at) = changed.filter(|at| *at < self.0.now()) {
            self.0.seek(at, 0);
        }
        for command in &own[shared..] {
            self.0.remove(command.id);
        }
        for command in &wanted[shared..] {
            let _ = self.0.insert(command.at, &command.text);
        }
    }

    /// Does one slice of the way to a time; returns whether it is there.
    pub fn approach(&mut self, to: Time) -> bool {
        self.0.seek(to, SLICE_EVENTS).reached
    }

    pub fn is_near(&self, time: Time) -> bool {
        self.0.now() + NEAR >= time
    }
}
