//! A terminal for a run: the user types commands, or pastes the lines of a hand-out, and reads
//! their output.
//!
//! Input becomes commands on the timeline, as a click does, so it can be moved, undone and shared.
//! The console reads the output from the run as time advances.
//!
//! The console is independent of any protocol: a system's `SystemInfo::guide` maps a command line
//! to timeline commands, and to a way of reading the output from the run. Before a guide's script
//! runs, the console sets up the cluster that the guide describes.

mod cluster;
mod following;
mod guides;
mod lessons;
mod network;
mod outcomes;
mod panes;
mod reader;
mod running;
mod shell;
mod vocabulary;

use std::collections::VecDeque;

use faultline_input::nearest::did_you_mean;
use faultline_lesson::{Course, Lesson};
use faultline_run::RunError;
use faultline_sim::Span;
use faultline_systems::text::{counted, excerpt};
use faultline_systems::typed::{CommandLine, Prints, Read};
use faultline_systems::{COMMON_COMMANDS, CommandError};

use crate::Session;

use cluster::Cluster;
pub use following::Staged;
use outcomes::OpenOutcomes;
use panes::lab;
use reader::{Reader, Segment};
use running::{Activity, Running};
pub use vocabulary::Completion;
use vocabulary::{OWN, help, verb};

/// The maximum number of entries kept.
const ENTRIES_MAX: usize = 200;

/// A line of input and its output.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Entry {
    /// The input, as it was typed.
    pub line: String,
    /// The output so far.
    pub text: String,
    /// Whether the output is complete.
    pub is_over: bool,
    /// The slug of the lesson, or the name of the system, that is to be opened for it. Pass that
    /// session to the next [`Console::turn`].
    pub lesson: Option<String>,
}

/// A terminal for a run.
#[derive(Default)]
pub struct Console {
    /// Stop following a long-running program after a while, even if no more lines are queued.
    detaches: bool,
    /// Like `detaches`, but only for a script that the guide leaves running in a terminal of its
    /// own.
    detaches_background: bool,
    reader: Reader,
    entries: Vec<Entry>,
    /// Queued lines of input.
    queued_lines: VecDeque<String>,
    /// The remaining tasks of the current line; `a && b` has two.
    tasks: VecDeque<Task>,
    running: Option<Running>,
    open_outcomes: OpenOutcomes,
    /// The commands that stop the scripts that were left running.
    stop_commands: Vec<String>,
    /// Reads the output of the visualiser script that was left running, which is shown again after
    /// later steps.
    visualiser: Option<Read>,
    /// The run on the stage is a script's finished experiment.
    has_experiment: bool,
    staged: Option<Staged>,
}

enum Task {
    Segment(Segment),
    /// Checks that the session is now that of this lesson or system.
    CheckSession(String),
    Stage(Cluster),
    /// Runs a guide's line whose cluster has been prepared.
    Run(CommandLine),
    /// Shows a visualiser's screen again beneath a step's output, so that the step's effect can be
    /// seen.
    Watch(Read),
}

impl Console {
    /// A non-interactive console, which prints each answer once.
    pub fn for_printing() -> Self {
        Self {
            detaches: true,
            ..Self::default()
        }
    }

    /// A console for a host that cannot take input while a script prints, and so must not be
    /// blocked by a script that its guide leaves running.
    pub fn for_blocking_input() -> Self {
        Self {
            detaches_background: true,
            ..Self::default()
        }
    }

    /// Sets whether the host has more lines queued, in which case no script may print for ever.
    pub fn set_has_more_input(&mut self, has_more: bool) {
        self.detaches = has_more;
    }

    /// Whether `exit` would leave a program that runs in the simulation, and not the terminal.
    pub fn has_program_to_exit(session: &Session) -> bool {
        let exit = CommandLine {
            text: "exit".into(),
            program: "exit".into(),
            arguments: Vec::new(),
        };
        lab(session).typed(&exit).is_some()
    }

    /// Queues one or more lines of input. [`Console::turn`] runs them.
    pub fn enter(&mut self, text: &str) {
        self.queued_lines.extend(text.lines().map(str::to_owned));
    }

    /// The lines entered so far, with their output.
    pub fn entries(&self) -> &[Entry] {
        &self.entries
    }

    /// Whether a command line is running or queued, in which case time should advance.
    pub fn is_busy(&self) -> bool {
        self.running.is_some() || !self.tasks.is_empty() || !self.queued_lines.is_empty()
    }

    /// Whether virtual time has to advance for the console to make progress. A script that runs an
    /// experiment needs none, because its run is staged with the cursor already at the end.
    pub fn needs_time(&self) -> bool {
        let prints = self.running.as_ref().map(|running| &running.prints);
        self.is_busy() && !matches!(prints, Some(Activity::Prints(Prints::Experiment(..))))
    }

    /// If a script has replaced the run since the last call, returns what kind of run it staged.
    pub fn take_staged(&mut self) -> Option<Staged> {
        self.staged.take()
    }

    /// The lines that wait behind the command that is running.
    pub fn queued(&self) -> impl Iterator<Item = &str> {
        let lines = self.queued_lines.iter().map(String::as_str);
        lines.filter(|line| !line.trim().is_empty() && !line.trim_start().starts_with('#'))
    }

    /// Whether an earlier command's outcome is still open, so that [`Console::read`] may have news
    /// even when the console is not busy.
    pub fn awaits_outcome(&self) -> bool {
        !self.open_outcomes.is_empty()
    }

    /// Whether the next line continues the previous one.
    pub fn is_within_line(&self) -> bool {
        self.reader.is_within_line()
    }

    /// Polls the running program's output, and returns whether it has changed.
    pub fn read(&mut self, session: &Session) -> bool {
        if self.entries.is_empty() || session.needs_recording() || !session.is_settled() {
            return false;
        }
        let is_new = self.read_running(session);
        if self.running.is_some() {
            return is_new;
        }
        let decided = self.open_outcomes.take_decided(session);
        decided.iter().for_each(|text| self.print(text));
        is_new || !decided.is_empty()
    }

    fn read_running(&mut self, session: &Session) -> bool {
        let (Some(running), Some(entry)) = (&mut self.running, self.entries.last_mut()) else {
            return false;
        };
        let is_background = self.detaches_background && running.background.is_some();
        let detaches = self.detaches || is_background || !self.queued_lines.is_empty();
        let (output, is_over) = running.read(session, detaches);
        running.is_pending = output.is_pending;
        let text = format!("{}{}", running.before, output.text)
            .trim_end()
            .to_owned();
        let is_new = is_over || entry.text != text;
        entry.text = text;
        if is_over {
            if let Activity::Prints(Prints::Live(_, Some(stop))) = &running.prints
                && !self.stop_commands.contains(stop)
            {
                self.stop_commands.push(stop.clone());
            }
            if let Activity::Prints(Prints::Live(read, _)) = &running.prints
                && running.stays_in_sight
            {
                self.visualiser = Some(read.clone());
            }
            self.leave_running();
        }
        is_new
    }

    /// Stops waiting for the running command, but keeps watching for its outcome if that is
    /// undecided.
    fn leave_running(&mut self) {
        if let Some(running) = self.running.take().filter(|running| running.is_pending)
            && let Activity::Prints(Prints::Answer(read)) = running.prints
        {
            self.open_outcomes.watch(running.commands, read);
        }
    }

    /// Whether [`Console::turn`] has queued work to start.
    pub fn has_next(&self) -> bool {
        let is_open = self.entries.last().is_some_and(|entry| !entry.is_over);
        self.running.is_none() && (is_open || !self.queued_lines.is_empty())
    }

    /// Runs queued input until a command takes time or needs
    /// [another session](Entry::lesson).
    pub fn turn(&mut self, session: &mut Session, course: &Course) {
        self.read(session);
        while self.has_next() {
            if let Some(task) = self.tasks.pop_front() {
                self.perform(task, session, course);
                if matches!(self.tasks.front(), Some(Task::CheckSession(_))) {
                    return;
                }
                self.read(session);
            } else if let Some(entry) = self.entries.last_mut().filter(|entry| !entry.is_over) {
                entry.is_over = true;
            } else if let Some(line) = self.queued_lines.pop_front() {
                self.accept_line(&line);
            }
        }
    }

    /// Removes and returns the last line, which belongs to another lesson, and all queued lines.
    /// This is for a host that gives each session a new console.
    pub fn take_rest(&mut self) -> String {
        self.tasks.clear();
        let last = self.entries.last_mut().map(|entry| {
            entry.lesson = None;
            entry.is_over = true;
            entry.line.clone()
        });
        let lines: Vec<String> = last
            .into_iter()
            .chain(self.queued_lines.drain(..))
            .collect();
        lines.join("\n")
    }

    /// Ctrl+C: stops the program that runs, and forgets the lines that wait.
    pub fn interrupt(&mut self, session: &mut Session) {
        self.reader = Reader::default();
        let discarded = self.queued().count() as u64;
        self.queued_lines.clear();
        self.tasks.clear();
        if let Some(running) = &self.running {
            let mut note = String::new();
            if let Activity::Prints(Prints::Live(_, Some(stop))) = &running.prints {
                // Ignore a refusal: the script may already have been stopped in another way.
                let _ = session.insert(session.now(), stop);
                if running.background.is_some() {
                    note =
                        format!("\nThe script has stopped ({stop}). Enter it again to restart it.");
                }
            }
            if running.stays_in_sight {
                self.visualiser = None;
            }
            self.leave_running();
            if let Some(entry) = self.entries.last_mut() {
                entry.text += &format!("\n^C{note}");
                if discarded > 0 {
                    let lines = counted(discarded, "queued line", "queued lines");
                    entry.text += &format!("\nDiscarded {lines}.");
                }
                entry.is_over = true;
            }
        }
    }

    /// Parses a line into tasks. None of its commands runs before the line is complete.
    fn accept_line(&mut self, line: &str) {
        let is_continuation = self.reader.is_within_line();
        let is_fence = line.trim_start().starts_with("```");
        if (line.trim().is_empty() || is_fence) && !is_continuation {
            return;
        }
        if self.entries.len() == ENTRIES_MAX {
            self.entries.remove(0);
        }
        self.tasks = self
            .reader
            .read(line)
            .into_iter()
            .map(Task::Segment)
            .collect();
        match self.entries.last_mut().filter(|_| is_continuation) {
            Some(entry) => {
                entry.line.push('\n');
                entry.line.push_str(line);
                entry.is_over = false;
            }
            None => self.entries.push(Entry {
                line: line.trim_start().to_owned(),
                ..Entry::default()
            }),
        }
    }

    fn perform(&mut self, task: Task, session: &mut Session, course: &Course) {
        match task {
            Task::Segment(segment) => self.begin(&segment, session, course),
            Task::CheckSession(name) => self.check_session_opened(&name, session),
            Task::Stage(cluster) => self.stage(&cluster, session),
            Task::Run(line) => self.run_line(&line, session, course),
            Task::Watch(read) => self.watch(read, session),
        }
    }

    /// Starts one segment of a command line.
    fn begin(&mut self, segment: &Segment, session: &mut Session, course: &Course) {
        let line = match segment {
            Segment::Line(line) => line,
            Segment::File => return self.print(shell::NO_FILE_WRITTEN),
            Segment::Pipe(rest) => {
                return self.print(&format!(
                    "Ignored {}: pipes are not simulated.",
                    excerpt(rest)
                ));
            }
        };
        match &*line.program {
            "help" => return self.print(&help(session)),
            "clear" => {
                // The rest of `clear && status` needs an entry for its output.
                let current = self.entries.pop().filter(|_| !self.tasks.is_empty());
                self.entries = current.into_iter().collect();
                return;
            }
            "exit" if !Self::has_program_to_exit(session) => {
                return self.print("The run is unchanged. Close this panel, or keep typing.");
            }
            "^C" if !self.stop_commands.is_empty() || self.visualiser.is_some() => {
                return self.stop_scripts(session);
            }
            "sleep" => {
                let span = line
                    .arguments
                    .first()
                    .map(|given| match given.parse::<f64>() {
                        Ok(_) => format!("{given}s").parse::<Span>(),
                        Err(_) => given.parse(),
                    });
                return match span {
                    Some(Ok(span)) if span <= Span::from_secs(600) => {
                        self.run(session, Vec::new(), Activity::Sleeps(span));
                    }
                    _ => self.print("sleep needs a time such as 5 or 500ms, at most 600s"),
                };
            }
            _ => {}
        }
        match cluster::prepare(session, line) {
            Some(preparation) => self.prepare(preparation, line, course),
            None => self.run_line(line, session, course),
        }
    }

    fn run_line(&mut self, line: &CommandLine, session: &mut Session, course: &Course) {
        if let Err(why) = self.dispatch(line, session, course) {
            self.print(&why.to_string());
        }
    }

    /// Passes a line to the first handler that knows it: the system's guide, its commands, another
    /// lesson or the shell.
    fn dispatch(
        &mut self,
        line: &CommandLine,
        session: &mut Session,
        course: &Course,
    ) -> Result<(), CommandError> {
        if self.run_script(line, session)? {
            return Ok(());
        }
        let verbs = session
            .system()
            .commands
            .iter()
            .chain(COMMON_COMMANDS)
            .map(verb);
        let mut commands = verbs.clone().chain(["kill", "fail", "start"]);
        if commands.any(|verb| verb == line.program) || lab(session).can_read(&line.text) {
            self.place(session, std::slice::from_ref(&line.text), Prints::Notes);
        } else if line.program == "open" {
            self.open(line, session, course);
        } else if let Some(lesson) = lessons::claiming(course, line, session.lesson())
            && !network::is_unresponsive(lab(session), line)
        {
            self.tasks.push_front(Task::Run(line.clone()));
            self.go_to(lesson);
        } else if let Some(answer) = panes::each(session, |lab| shell::answer(lab, line)) {
            self.print(&answer);
        } else {
            let steps = guides::MODULES.iter().flat_map(|module| module.steps);
            let scripts = steps.map(|step| step.program);
            let hint = did_you_mean(
                &line.program,
                verbs.chain(OWN.iter().copied()).chain(scripts),
            );
            let program = excerpt(&line.program);
            self.print(&format!(
                "{program}: command not found{hint}; type help to list the commands"
            ));
        }
        Ok(())
    }

    /// Runs one of the guide's scripts; false if the line is none of them.
    fn run_script(
        &mut self,
        line: &CommandLine,
        session: &mut Session,
    ) -> Result<bool, CommandError> {
        let script = lab(session).script_for(line);
        if let Some(script) = script {
            self.print(&shell::ignored(&script.ignored(line)?));
            self.print(&network::check_request(lab(session), line)?);
        }
        cluster::grow(session, line)?;
        let Some(typed) = lab(session).typed(line).transpose()? else {
            return Ok(false);
        };
        let to_command_error = |why: RunError| CommandError(why.to_string());
        for (name, value) in &typed.set {
            session.set(name, value).map_err(to_command_error)?;
        }
        let is_own_command = script.is_none() && typed.commands == [line.text.as_str()];
        let note = match typed.prints {
            Prints::Answer(_) if is_own_command => Ok(String::new()),
            Prints::Experiment(param, values) => {
                self.forget_run();
                self.has_experiment = true;
                self.staged = Some(Staged::Experiment);
                panes::stage(session, param, values)
            }
            _ => panes::focus(session, script.map_or(&[], |script| script.overrides)),
        };
        self.print(&note.map_err(to_command_error)?);
        self.place(session, &typed.commands, typed.prints);
        if let Some(running) = &mut self.running {
            running.reads_every_pane = is_own_command;
            let step = cluster::step_of(line);
            running.background = step.and_then(|step| step.background);
            running.stays_in_sight = step.is_some_and(|step| step.stays_in_sight);
            self.tasks.retain(|task| !matches!(task, Task::Watch(_)));
            if script.is_some() && !running.stays_in_sight {
                self.tasks.extend(self.visualiser.clone().map(Task::Watch));
            }
        }
        Ok(true)
    }

    /// Handles a line such as `open 18`, which opens the lesson with that number.
    fn open(&mut self, line: &CommandLine, session: &Session, course: &Course) {
        let number = line.arguments.first().and_then(|given| given.parse().ok());
        let lesson = course
            .lessons
            .iter()
            .find(|lesson| Some(lesson.number) == number);
        match lesson {
            None => self.print("open needs the number of a lesson, such as open 1"),
            Some(lesson) if session.lesson().map(|here| &here.slug) == Some(&lesson.slug) => {
                self.print(&format!("\"{}\" is open.", lesson.title));
            }
            Some(lesson) => self.go_to(lesson),
        }
    }

    fn go_to(&mut self, lesson: &Lesson) {
        self.print(&format!("Opening the lesson \"{}\".", lesson.title));
        self.request_session(&lesson.slug);
    }

    /// Places commands at the present moment.
    fn place(&mut self, session: &mut Session, commands: &[String], prints: Prints) {
        let now = session.now();
        let mut ids = Vec::new();
        let placed = commands
            .iter()
            .try_for_each(|command| session.insert(now, command).map(|id| ids.push(id)));
        if placed.is_err() {
            // A line that fails must not leave half of its commands behind.
            for _ in &ids {
                session.undo();
            }
        }
        match placed {
            Ok(()) => self.run(session, ids, Activity::Prints(prints)),
            Err(RunError::Command { why, .. }) => self.print(&why.to_string()),
            Err(why) => self.print(&why.to_string()),
        }
    }

    fn run(&mut self, session: &Session, commands: Vec<u64>, prints: Activity) {
        let before = self.entries.last().map_or("", |entry| &entry.text);
        self.running = Some(Running {
            reads_every_pane: false,
            background: None,
            stays_in_sight: false,
            is_pending: false,
            since: session.now(),
            commands,
            prints,
            before: match before {
                "" => String::new(),
                before => format!("{before}\n"),
            },
        });
    }

    fn print(&mut self, text: &str) {
        if text.is_empty() {
            return;
        }
        let entry = self
            .entries
            .last_mut()
            .expect("output always follows a line of input");
        if !entry.text.is_empty() {
            entry.text.push('\n');
        }
        entry.text.push_str(text);
    }
}

#[cfg(test)]
mod tests;
