//! The settings that the reader started from, which the controls offer to restore.

use faultline_run::{Run, with_overrides};
use faultline_systems::Values;

use crate::{Session, playground};

impl Session {
    /// Each pane's values in the step or scenario from which the reader's changes began; none for a
    /// pane that has no counterpart there.
    pub fn original_values(&self) -> Vec<Option<Values>> {
        let original = self.original_settings();
        let values = |pane: usize| {
            let run = original.as_ref()?;
            let mut panes = run.panes.iter();
            let params = match panes.find(|other| other.id == self.pane_id(pane)) {
                Some(counterpart) => with_overrides(&run.params, &counterpart.set),
                None if run.panes.is_empty() => run.params.clone(),
                None => return None,
            };
            self.setup.values(&params).ok()
        };
        (0..self.pane_count()).map(values).collect()
    }

    /// Whether any pane's values differ from its `original_values`.
    pub fn has_changed_settings(&self) -> bool {
        let mut panes = self.panes.iter().zip(self.original_values());
        panes.any(|(pane, original)| original.is_some_and(|values| values != *pane.lab.values()))
    }

    fn original_settings(&self) -> Option<Run> {
        let lesson = self.lesson()?;
        let step = self.step_index();
        let system = self.system();
        let mut authored = vec![lesson.moment(step), lesson.moment(step + 1)];
        if lesson.slug == system.name {
            let scenarios = system.playground.scenarios.iter();
            authored.extend(scenarios.map(|scenario| playground::run_of(system, scenario)));
        }
        let normal = |run: &Run| self.setup.normal_form(run).ok();
        let authored: Vec<_> = authored.iter().filter_map(normal).collect();
        let counterpart = |run: &Run| {
            let mut candidates = authored.iter();
            candidates.find(|other| other.params == run.params && other.panes == run.panes)
        };
        let mut history = std::iter::once(&self.run).chain(self.undo.iter().rev());
        history.find_map(counterpart).or(authored.first()).cloned()
    }
}
