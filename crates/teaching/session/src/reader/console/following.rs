//! Follows a guide from module to module: changing sessions, staging clusters, and keeping track of
//! the scripts that were left running.

use faultline_lesson::Course;
use faultline_sim::Span;
use faultline_systems::text::counted;
use faultline_systems::typed::{CommandLine, Prints, Read};

use super::cluster::{Cluster, Preparation};
use super::outcomes::OpenOutcomes;
use super::running::Activity;
use super::{Console, Task, lessons};
use crate::Session;

/// How long a visualiser shows the effect of a step before the next one runs. It must be long
/// enough for the circuit breaker to see the three failures that open it.
const WATCH_DURATION: Span = Span::from_secs(4);

/// A run with which a guide's script has replaced the one on the stage.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Staged {
    /// A cluster for the next steps to work on.
    Cluster {
        /// The stage was showing an experiment's result.
        replaces_experiment: bool,
    },
    /// A finished experiment.
    Experiment,
}

impl Console {
    /// Opens a module of a guide, and then runs the line there.
    pub(super) fn prepare(
        &mut self,
        preparation: Preparation,
        line: &CommandLine,
        course: &Course,
    ) {
        let Preparation {
            module,
            needs_playground,
            cluster,
        } = preparation;
        let note = cluster.as_ref().map_or("", |cluster| cluster.note);
        self.print(format!("Opening {}. {note}", module.title).trim_end());
        if let Some(lesson) = lessons::explaining(course, module, line) {
            let title = &lesson.title;
            let number = lesson.number;
            self.print(&format!("For its lesson, \"{title}\", type open {number}."));
        }
        self.tasks.push_front(Task::Run(line.clone()));
        if let Some(cluster) = cluster {
            self.tasks.push_front(Task::Stage(cluster));
        }
        if needs_playground {
            self.request_session(module.system);
        }
    }

    /// Asks the host for the session of a lesson or a system.
    pub(super) fn request_session(&mut self, name: &str) {
        if let Some(entry) = self.entries.last_mut() {
            entry.lesson = Some(name.to_owned());
        }
        self.tasks.push_front(Task::CheckSession(name.to_owned()));
        self.forget_run();
    }

    pub(super) fn check_session_opened(&mut self, name: &str, session: &Session) {
        if let Some(entry) = self.entries.last_mut() {
            entry.lesson = None;
        }
        if session.edits().name() != name {
            self.tasks.clear();
            self.queued_lines.clear();
            self.print(&format!("{name} did not open, so nothing more was run."));
        }
    }

    pub(super) fn stage(&mut self, cluster: &Cluster, session: &mut Session) {
        match cluster.stage(session) {
            Ok(()) => {
                self.staged = Some(Staged::Cluster {
                    replaces_experiment: self.has_experiment,
                });
                self.forget_run();
                // Sleep for no time, which makes the script wait until the cursor has reached its
                // place in the new run before it reads anything.
                self.run(session, Vec::new(), Activity::Sleeps(Span::ZERO));
            }
            Err(why) => {
                self.tasks.clear();
                self.print(&why.to_string());
            }
        }
    }

    pub(super) fn watch(&mut self, read: Read, session: &Session) {
        self.run(
            session,
            Vec::new(),
            Activity::Prints(Prints::Live(read, None)),
        );
        if let Some(running) = &mut self.running {
            running.background = Some(WATCH_DURATION);
            running.stays_in_sight = true;
        }
    }

    pub(super) fn forget_run(&mut self) {
        self.open_outcomes = OpenOutcomes::default();
        self.stop_commands.clear();
        self.visualiser = None;
        self.tasks.retain(|task| !matches!(task, Task::Watch(_)));
        self.has_experiment = false;
    }

    /// Handles `^C` as a guide means it: stops the scripts in all of the guide's terminals at once.
    pub(super) fn stop_scripts(&mut self, session: &mut Session) {
        let stop_commands = std::mem::take(&mut self.stop_commands);
        let count = stop_commands.len() + usize::from(self.visualiser.take().is_some());
        let scripts = counted(count as u64, "script", "scripts");
        let placed = stop_commands
            .iter()
            .filter_map(|stop| session.insert(session.now(), stop).ok());
        let placed: Vec<u64> = placed.collect();
        let text = format!("Stopped {scripts}.");
        self.run(session, placed, Activity::Prints(Prints::Text(text)));
    }
}
