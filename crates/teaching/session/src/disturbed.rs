//! Derives single-pane runs for an [`Exploration`](faultline_run::explore::Exploration): one
//! without the timeline's faults, and one with the faults of a counterexample.

use faultline_run::explore::Counterexample;
use faultline_run::{RecordingRequest, Run, TimedCommand};
use faultline_sim::Time;
use faultline_systems::designs::trial_end;

use crate::Session;

impl Session {
    /// A pane's run to the end of the timeline, without faults and with the default workload.
    /// Designs are costly to simulate, so they run only long enough for faults to be injected.
    pub fn undisturbed(&self, pane: usize) -> RecordingRequest {
        let mut run = self.recording_request(self.end());
        run.panes = vec![run.panes.swap_remove(pane)];
        let commands = &mut run.panes[0].commands;
        // Drop the faults. In the studio that means every command, since its own commands are all
        // faults too.
        let has_design = self.lab(pane).info().takes_design();
        commands.retain(|(at, text)| !has_design && !TimedCommand::new(*at, text).is_fault());
        let last = Time::from_nanos(commands.last().map_or(0, |(at, _)| *at));
        run.until = trial_end(self.lab(pane).values(), last).map_or(run.until, Time::as_nanos);
        if let Some(lesson) = self.lesson() {
            let params = &mut run.panes[0].params;
            params.retain(|(name, _)| !lesson.workload.contains(name));
        }
        run
    }

    /// The undisturbed run with a counterexample's faults, at the moment of the violation.
    pub fn disturbed(&self, pane: usize, found: &Counterexample) -> Run {
        let fault_free = self.undisturbed(pane).panes.swap_remove(0);
        let mut run = Run {
            seed: found.seed,
            params: fault_free.params,
            panes: Vec::new(),
            commands: Vec::new(),
            at: found.at,
            steps: 0,
            step: String::new(),
            ..self.edits()
        };
        for (at, text) in fault_free.commands.iter().chain(&found.commands) {
            run.place(TimedCommand::new(*at, text));
        }
        run
    }
}
