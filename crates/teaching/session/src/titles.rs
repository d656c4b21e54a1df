//! The titles of the runs in a comparison.
//!
//! An author's title holds while the commands, and the settings that it can describe, are the
//! author's. Otherwise it is derived from whatever tells the runs apart. The run keeps the author's
//! words, so they come back with the author's settings.

mod authored;
mod derived;

use std::cell::RefCell;
use std::rc::Rc;

use faultline_run::placing::Placed;
use faultline_run::{Pane, Panes, Run, TimedCommand, with_overrides};
use faultline_systems::{ParamSpec, Values};
use faultline_view::Label;

use crate::Session;

/// The most recently computed titles, cached because they are needed in every frame.
pub(crate) type Cache = RefCell<Option<Rc<Titles>>>;

/// The inputs to the titles, apart from the run.
#[derive(PartialEq)]
struct Inputs {
    /// How many commands have been applied by the cursor. It matters because a command such as
    /// `add` changes the title that the system gives a run.
    applied_commands: usize,
    is_recorded: bool,
    is_in_goal: bool,
}

pub(crate) struct Titles {
    /// The session's run, without its cursor and commands.
    run: Run,
    commands: Vec<TimedCommand>,
    inputs: Inputs,
    /// Each pane's title and term; none while the run is just as its author made it.
    derived: Option<Vec<[Label; 2]>>,
    compared: Vec<&'static ParamSpec>,
}

impl Titles {
    fn describe_run_of(&self, session: &Session) -> bool {
        let known = self
            .commands
            .iter()
            .map(|command| (command.at, &command.text, command.panes));
        let current = session
            .placed
            .iter()
            .map(|placed| (placed.at.as_nanos(), &placed.text, placed.panes));
        self.run == session.run && known.eq(current)
    }
}

impl Session {
    /// A pane's title and term, updated to describe its current run. They are empty if the system
    /// should supply the pane's name.
    pub fn pane_title(&self, pane: usize) -> [Label; 2] {
        let titles = self.titles();
        if let Some(derived) = titles.as_ref().and_then(|titles| titles.derived.as_ref()) {
            return derived[pane].clone();
        }
        let Pane { title, term, .. } = self.pane(pane);
        [title.as_str().into(), term.as_str().into()]
    }

    /// The run under the titles that the stage shows, for a story or a chart that is made of it.
    pub fn titled_run(&self) -> Run {
        let mut run = self.run();
        // Leave a fork's stored titles as they are. A fork is recognised by its panes' ids, so its
        // titles will be derived from its settings again wherever the run is opened.
        if !self.is_compared() {
            for (index, pane) in run.panes.iter_mut().enumerate() {
                [pane.title, pane.term] = self.pane_title(index).map(|words| words.to_string());
            }
        }
        run
    }

    /// The parameters in which the panes differ, or in which their author meant them to.
    pub fn compared_params(&self) -> Vec<&'static ParamSpec> {
        let titles = self.titles();
        titles.map_or_else(Vec::new, |titles| titles.compared.clone())
    }

    fn titles(&self) -> Option<Rc<Titles>> {
        // Derive no titles in the studio: two designs need not have the same parameters, and the
        // studio lists their differences itself.
        if self.pane_count() == 1 || self.system().takes_design() {
            return None;
        }
        let reached = self.panes.iter().map(|pane| pane.lab.now()).min()?;
        let inputs = Inputs {
            applied_commands: self.placed.partition_point(|placed| placed.at <= reached),
            is_recorded: self.played_code() == self.code(),
            is_in_goal: self.window.is_some(),
        };
        let mut cache = self.setup.titles.borrow_mut();
        cache.take_if(|known| known.inputs != inputs || !known.describe_run_of(self));
        let titles = cache.get_or_insert_with(|| {
            let authored = self.authored_comparisons();
            let values = authored.first().map(|run| self.values_of_panes(run));
            let values = values.unwrap_or_default();
            let compared = self.differing_params(&values);
            let are_titles_accurate = if self.is_compared() {
                let mut commands = self.placed.iter();
                compared.is_empty() && commands.all(|command| command.panes != Panes::Only(0))
            } else {
                authored.is_empty() || authored.iter().any(|other| self.is_as_authored(other))
            };
            let derive = || {
                let mut titles = derived::titles(self, &compared, &values);
                if !self.is_compared() && self.has_program_and_commands_of(&authored[0]) {
                    for (pane, title) in titles.iter_mut().enumerate() {
                        if let Some(kept) = authored::title(self, pane, &values) {
                            *title = kept;
                        }
                    }
                }
                titles
            };
            Rc::new(Titles {
                derived: (!are_titles_accurate).then(derive),
                run: self.run.clone(),
                commands: self.placed.iter().map(Placed::command).collect(),
                inputs,
                compared,
            })
        });
        Some(Rc::clone(titles))
    }

    /// The lesson's runs whose panes have these titles, starting with the current step's.
    fn authored_comparisons(&self) -> Vec<Run> {
        let Some(lesson) = self.lesson() else {
            return Vec::new();
        };
        let current = self.step_index();
        let steps = (current..=lesson.steps.len()).chain(0..current);
        let mut runs: Vec<_> = steps.map(|step| lesson.moment(step)).collect();
        runs.extend(lesson.reference.clone());
        for failure in lesson.failures.iter().filter(|action| action.run.is_some()) {
            runs.push(lesson.opening.after(Panes::All, failure));
        }
        fn names(run: &Run) -> impl Iterator<Item = [&String; 3]> {
            let panes = run.panes.iter();
            panes.map(|pane| [&pane.id, &pane.title, &pane.term])
        }
        runs.retain(|run| names(run).eq(names(&self.run)));
        runs
    }

    fn is_as_authored(&self, authored: &Run) -> bool {
        let values = self.panes.iter().map(|pane| pane.lab.values());
        values.eq(&self.values_of_panes(authored)) && self.has_program_and_commands_of(authored)
    }

    fn has_program_and_commands_of(&self, authored: &Run) -> bool {
        // A program that the learner has added may replace the algorithm that a title names.
        if authored.code.is_empty() && self.code() != self.system().source() {
            return false;
        }
        // During a goal, keep the author's titles even though the learner's moves change the
        // commands, because the goal's text refers to the panes by those titles.
        if self.window.is_some() {
            return true;
        }
        let commands = self.edits().commands;
        let matches_once_normalised = || {
            let normalised = self.normalised_experiment(authored);
            normalised.is_some_and(|normalised| normalised.commands == commands)
        };
        authored.commands == commands
            || authored.commands.len() == commands.len() && matches_once_normalised()
    }

    fn values_of_panes(&self, run: &Run) -> Vec<Values> {
        let values = |pane: &Pane| {
            self.setup
                .values(&with_overrides(&run.params, &pane.set))
                .ok()
        };
        run.panes.iter().filter_map(values).collect()
    }

    fn differing_params(&self, authored: &[Values]) -> Vec<&'static ParamSpec> {
        let current = self.values_of_panes(&self.run);
        let differs = |spec: &&ParamSpec| {
            let mut pairs = current.windows(2).chain(authored.windows(2));
            pairs.any(|pair| pair[0].get(spec.name) != pair[1].get(spec.name))
        };
        self.system().params.iter().filter(differs).collect()
    }
}
