//! A terminal for a run: one types commands, or pastes the lines of a hand-out, and reads what comes
//! of them.
//!
//! What is typed becomes commands on the timeline, as a click does, so it can be moved, undone and
//! shared. The console reads the answers off the run while time goes on.
//!
//! It knows no protocol: a system's `SystemInfo::guide` maps a command line to those commands and
//! to a reading of the run.

mod network;
mod outcomes;
mod panes;
mod reader;
mod shell;

use std::collections::VecDeque;

use faultline_curriculum::{Course, Lesson};
use faultline_input::nearest::did_you_mean;
use faultline_run::RunError;
use faultline_session::Session;
use faultline_sim::{Span, Time};
use faultline_systems::text::{counted, excerpt};
use faultline_systems::typed::{CommandLine, Prints, WAITING};
use faultline_systems::{COMMON_COMMANDS, CommandError, CommandSpec, Lab, LogEntry};

use outcomes::{OpenOutcomes, is_undecided};
use panes::{lab, shown};
use reader::{Reader, Segment};

/// The most that is kept of what was typed.
const ENTRIES_MAX: usize = 200;
/// A command that is not answered for so long will not be.
const PATIENCE: Span = Span::from_secs(20);
/// A program that goes on for ever, or an open outcome, is left after this time if more lines wait.
const LIVE: Span = Span::from_secs(3);
/// What the console knows by itself.
const OWN: &[&str] = &[
    "help", "status", "ping", "netstat", "open", "clear", "sleep", "exit",
];

/// Something that was typed, and what came of it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Entry {
    /// As typed.
    pub line: String,
    /// What was printed so far.
    pub text: String,
    /// Nothing more comes.
    pub is_over: bool,
    /// The slug of the lesson that it belongs to, which is to be opened.
    pub lesson: Option<String>,
}

/// A terminal for a run.
#[derive(Default)]
pub struct Console {
    /// A program that goes on for ever is left after a while, even if no more lines wait.
    leaves: bool,
    reader: Reader,
    entries: Vec<Entry>,
    /// Lines that wait for those before them.
    waiting: VecDeque<String>,
    /// What is left of the line that runs: `a && b` are two.
    segments: VecDeque<Segment>,
    running: Option<Running>,
    open_outcomes: OpenOutcomes,
}

/// A command line that runs.
struct Running {
    /// A system's own command is answered for every pane, and a guide's script for one.
    reads_every_pane: bool,
    since: Time,
    /// Its commands on the timeline.
    commands: Vec<u64>,
    prints: Does,
    /// What the line has printed before.
    before: String,
}

enum Does {
    Prints(Prints),
    Sleeps(Span),
}

impl Console {
    /// One that prints each answer once, as a terminal does to whom nobody watches.
    pub fn for_printing() -> Self {
        Self {
            leaves: true,
            ..Self::default()
        }
    }

    /// Takes in what was typed or pasted: one or more lines. [`Console::turn`] does what they say.
    pub fn enter(&mut self, text: &str) {
        self.waiting.extend(text.lines().map(str::to_owned));
    }

    /// What was typed, with what came of it.
    pub fn entries(&self) -> &[Entry] {
        &self.entries
    }

    /// Whether a command line runs, or waits to run: then time is to go on.
    pub fn is_busy(&self) -> bool {
        self.running.is_some() || !self.waiting.is_empty()
    }

    /// The lines that wait behind the command that is running.
    pub fn queued(&self) -> impl Iterator<Item = &str> {
        let lines = self.waiting.iter().map(String::as_str);
        lines.filter(|line| !line.trim().is_empty())
    }

    /// Whether an earlier command's outcome is still open, so that [`Console::read`] may have news
    /// even when the console is not busy.
    pub fn awaits_outcome(&self) -> bool {
        !self.open_outcomes.is_empty()
    }

    /// Whether the next line is the rest of the last one.
    pub fn is_within_line(&self) -> bool {
        self.reader.is_within_line()
    }

    /// Reads what the program that runs has printed. Whether that is new.
    pub fn read(&mut self, session: &Session) -> bool {
        if self.entries.is_empty() || session.needs_recording() || !session.is_settled() {
            return false;
        }
        let is_new = self.read_running(session);
        if self.running.is_some() {
            return is_new;
        }
        let decided = self.open_outcomes.take_decided(session);
        decided.iter().for_each(|text| self.say(text));
        is_new || !decided.is_empty()
    }

    fn read_running(&mut self, session: &Session) -> bool {
        let (Some(running), Some(entry)) = (&self.running, self.entries.last_mut()) else {
            return false;
        };
        let leaves = self.leaves || !self.waiting.is_empty();
        let (text, is_over) = running.read(session, leaves);
        let text = format!("{}{text}", running.before);
        let is_new = is_over || entry.text != text;
        entry.text = text;
        if is_over {
            self.leave_running();
        }
        is_new
    }

    /// Stops waiting for the command that runs, but not for its outcome.
    fn leave_running(&mut self) {
        let is_open = self
            .entries
            .last()
            .is_some_and(|entry| is_undecided(&entry.text));
        if let Some(running) = self.running.take().filter(|_| is_open)
            && let Does::Prints(Prints::Answer(read)) = running.prints
        {
            self.open_outcomes.watch(running.commands, read);
        }
    }

    /// Whether something waits that [`Console::turn`] would begin.
    pub fn has_next(&self) -> bool {
        let is_open = self.entries.last().is_some_and(|entry| !entry.is_over);
        self.running.is_none() && (is_open || !self.waiting.is_empty())
    }

    /// Does the next things that were typed, until one of them takes time.
    pub fn turn(&mut self, session: &mut Session, course: &Course) {
        self.read(session);
        while self.has_next() {
            if let Some(segment) = self.segments.pop_front() {
                self.begin(&segment, session, course);
                self.read(session);
            } else if let Some(entry) = self.entries.last_mut().filter(|entry| !entry.is_over) {
                entry.is_over = true;
            } else if let Some(line) = self.waiting.pop_front() {
                self.take(&line);
            }
        }
    }

    /// The last line, which belongs to another lesson, and those that wait; none of them waits any
    /// more.
    pub fn take_rest(&mut self) -> String {
        let last = self.entries.last_mut().map(|entry| {
            entry.lesson = None;
            entry.line.clone()
        });
        let lines: Vec<String> = last.into_iter().chain(self.waiting.drain(..)).collect();
        lines.join("\n")
    }

    /// Ctrl+C: stops the program that runs, and forgets the lines that wait.
    pub fn interrupt(&mut self, session: &mut Session) {
        self.reader = Reader::default();
        let discarded = self.queued().count() as u64;
        self.waiting.clear();
        self.segments.clear();
        if let Some(running) = &self.running {
            if let Does::Prints(Prints::Live(_, Some(stop))) = &running.prints {
                // It may have been stopped in another way.
                let _ = session.insert(session.now(), stop);
            }
            self.leave_running();
            if let Some(entry) = self.entries.last_mut() {
                entry.text.push_str("\n^C");
                if discarded > 0 {
                    let lines = counted(discarded, "queued line", "queued lines");
                    entry.text += &format!("\nDiscarded {lines}.");
                }
                entry.is_over = true;
            }
        }
    }

    /// Takes in a line; none of its commands runs before the line is complete.
    fn take(&mut self, line: &str) {
        let is_rest = self.reader.is_within_line();
        let is_empty = line.trim().is_empty() && !is_rest;
        if is_empty {
            return;
        }
        if self.entries.len() == ENTRIES_MAX {
            self.entries.remove(0);
        }
        self.segments = self.reader.read(line).into();
        match self.entries.last_mut().filter(|_| is_rest) {
            Some(entry) => {
                entry.line.push('\n');
                entry.line.push_str(line);
                entry.is_over = false;
            }
            None => self.entries.push(Entry {
                line: line.to_owned(),
                ..Entry::default()
            }),
        }
    }

    /// Begins to do what a command line says.
    fn begin(&mut self, segment: &Segment, session: &mut Session, course: &Course) {
        let line = match segment {
            Segment::Line(line) => line,
            Segment::File => return self.say(shell::NO_FILE_WRITTEN),
            Segment::Pipe(rest) => {
                return self.say(&format!(
                    "Ignored {}: pipes are not simulated.",
                    excerpt(rest)
                ));
            }
        };
        match &*line.program {
            "help" => return self.say(&help(session)),
            "clear" => {
                // What follows in `clear && status` needs an entry to answer in.
                let current = self.entries.pop().filter(|_| !self.segments.is_empty());
                self.entries = current.into_iter().collect();
                return;
            }
            "exit" => return self.say("The run is unchanged. Close this panel, or keep typing."),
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
                        self.run(session, Vec::new(), Does::Sleeps(span));
                    }
                    _ => self.say("sleep needs a time such as 5 or 500ms, at most 600s"),
                };
            }
            _ => {}
        }
        if let Err(why) = self.dispatch(line, session, course) {
            self.say(&why.to_string());
        }
    }

    /// Hands a line to whoever knows it: the system's guide, its commands, the shell or another
    /// lesson.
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
        } else if let Some(lesson) = lesson_of(course, line, session.lesson())
            && !network::is_unresponsive(lab(session), line)
        {
            self.go_to(lesson);
        } else if let Some(answer) = panes::each(session, |lab| shell::answer(lab, line)) {
            self.say(&answer);
        } else {
            let hint = did_you_mean(&line.program, verbs.chain(OWN.iter().copied()));
            let program = excerpt(&line.program);
            self.say(&format!(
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
            self.say(&shell::ignored(&script.ignored(line)?));
            self.say(&network::check_request(lab(session), line)?);
        }
        let Some(typed) = lab(session).typed(line).transpose()? else {
            return Ok(false);
        };
        let refused = |why: RunError| CommandError(why.to_string());
        for (name, value) in &typed.set {
            session.set(name, value).map_err(refused)?;
        }
        let is_own_command = script.is_none() && typed.commands == [line.text.as_str()];
        let note = match typed.prints {
            Prints::Answer(_) if is_own_command => Ok(String::new()),
            Prints::Experiment(param, values) => panes::stage(session, param, values),
            _ => panes::focus(session, script.map_or(&[], |script| script.overrides)),
        };
        self.say(&note.map_err(refused)?);
        self.place(session, &typed.commands, typed.prints);
        if let Some(running) = &mut self.running {
            running.reads_every_pane = is_own_command;
        }
        Ok(true)
    }

    /// `open 18`
    fn open(&mut self, line: &CommandLine, session: &Session, course: &Course) {
        let number = line.arguments.first().and_then(|given| given.parse().ok());
        let lesson = course.lessons.iter().find(|one| Some(one.number) == number);
        match lesson {
            None => self.say("open needs the number of a lesson, such as open 1"),
            Some(lesson) if session.lesson().map(|here| &here.slug) == Some(&lesson.slug) => {
                self.say(&format!("\"{}\" is open.", lesson.title));
            }
            Some(lesson) => self.go_to(lesson),
        }
    }

    fn go_to(&mut self, lesson: &Lesson) {
        self.say(&format!("Opening the lesson \"{}\".", lesson.title));
        if let Some(entry) = self.entries.last_mut() {
            entry.lesson = Some(lesson.slug.clone());
        }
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
            Ok(()) => self.run(session, ids, Does::Prints(prints)),
            Err(RunError::Command { why, .. }) => self.say(&why.to_string()),
            Err(why) => self.say(&why.to_string()),
        }
    }

    fn run(&mut self, session: &Session, commands: Vec<u64>, prints: Does) {
        let before = self.entries.last().map_or("", |entry| &entry.text);
        self.running = Some(Running {
            reads_every_pane: false,
            since: session.now(),
            commands,
            prints,
            before: match before {
                "" => String::new(),
                before => format!("{before}\n"),
            },
        });
    }

    fn say(&mut self, text: &str) {
        if text.is_empty() {
            return;
        }
        let entry = self.entries.last_mut().expect("what is answered was typed");
        if !entry.text.is_empty() {
            entry.text.push('\n');
        }
        entry.text.push_str(text);
    }
}

impl Running {
    /// What it has printed, and whether that is all.
    fn read(&self, session: &Session, leaves: bool) -> (String, bool) {
        let (lab, went) = (lab(session), session.now().since(self.since));
        // A command applies when time has passed it.
        let has_applied = went > Span::ZERO || self.commands.is_empty();
        let prints = match &self.prints {
            Does::Sleeps(span) => return (String::new(), went >= *span),
            Does::Prints(prints) => prints,
        };
        let refused: Vec<String> = session
            .commands()
            .into_iter()
            .filter(|command| self.commands.contains(&command.id))
            .filter_map(|command| command.refused)
            .collect();
        if !refused.is_empty() {
            return (refused.join("\n"), true);
        }
        let is_answered = has_applied && !lab.is_awaited() || went > PATIENCE;
        match prints {
            Prints::Text(text) => (text.trim_end().to_owned(), has_applied),
            Prints::Live(read, _) => {
                let text = read(lab).trim_end().to_owned();
                let stays = if text.ends_with(WAITING) {
                    PATIENCE
                } else {
                    LIVE
                };
                (text, leaves && went > stays)
            }
            Prints::Experiment(..) => (panes::texts(session), true),
            Prints::Answer(_) | Prints::Notes if !has_applied => (String::new(), false),
            Prints::Answer(read) if self.reads_every_pane => {
                let answers = panes::each(session, |lab| Some(read(lab)));
                (answers.unwrap_or_default(), is_answered)
            }
            Prints::Answer(read) => match read(lab) {
                text if is_undecided(&text) => (text, went > if leaves { LIVE } else { PATIENCE }),
                text if !is_answered => (text, false),
                text if text.is_empty() && self.is_request(session) => (silence(lab), true),
                text => (text, true),
            },
            Prints::Notes => {
                // A fault is complete at once, whatever an earlier command is waiting for.
                let is_request = self.is_request(session);
                match self.notes(session) {
                    notes if !notes.is_empty() => (notes, is_answered || !is_request),
                    _ if !is_request => ("Done.".into(), true),
                    _ if is_answered => (silence(lab), true),
                    nothing => (nothing, false),
                }
            }
        }
    }

    /// Whether a node was asked to do something, which it may fail to do.
    fn is_request(&self, session: &Session) -> bool {
        let ids = self.commands.iter();
        ids.filter_map(|id| session.id_in_pane(*id, shown(session)))
            .any(|id| lab(session).is_request(id))
    }

    /// What the run has noted because of the commands.
    fn notes(&self, session: &Session) -> String {
        let answers = self
            .commands
            .iter()
            .flat_map(|id| session.answer(*id, shown(session)));
        let line = |line: LogEntry| match line.node {
            Some(node) if &*node != "client" => format!("{node}: {}", line.label),
            _ => line.label.to_string(),
        };
        answers.map(line).collect::<Vec<_>>().join("\n")
    }
}

/// What is printed for a request of which nothing was heard. It is never "Done.": it may be lost.
fn silence(lab: &Lab) -> String {
    match lab.is_awaited() {
        true => "No response. The request may still take effect.".into(),
        false => "Requested, but not confirmed.".into(),
    }
}

/// What completes a line.
#[derive(Clone, Debug, Default)]
pub struct Completion {
    /// The first words there are.
    commands: Vec<String>,
    /// The names of machines, which may follow.
    names: Vec<String>,
}

impl Completion {
    /// What a run knows.
    pub fn of(session: &Session) -> Self {
        let commands = session.system().commands.iter().chain(COMMON_COMMANDS);
        let commands = commands.map(verb).chain(OWN.iter().copied());
        let mut commands: Vec<_> = commands.map(str::to_owned).collect();
        commands.sort_unstable();
        commands.dedup();
        let names = lab(session).node_names();
        Self {
            commands,
            names: names.iter().map(ToString::to_string).collect(),
        }
    }

    /// Where the last word of a text begins, and what it may become.
    pub fn words(&self, text: &str) -> (usize, Vec<String>) {
        let begin = text.rfind(' ').map_or(0, |at| at + 1);
        let last = &text[begin..];
        let words = match begin {
            0 => &self.commands,
            _ => &self.names,
        };
        let fits = |word: &&String| word.starts_with(last) && *word != last;
        (begin, words.iter().filter(fits).cloned().collect())
    }
}

fn verb(spec: &CommandSpec) -> &'static str {
    spec.usage.split(' ').next().unwrap_or_default()
}

/// The lesson that a line of a hand-out belongs to, if it is another one.
fn lesson_of<'a>(
    course: &'a Course,
    line: &CommandLine,
    here: Option<&Lesson>,
) -> Option<&'a Lesson> {
    let address = line
        .request()
        .filter(|_| line.program == "curl")
        .map(|request| format!("localhost:{}", request.port));
    let knows = |known: &String| match &address {
        Some(address) => address.starts_with(known),
        None => *known == line.program,
    };
    // Of two that know how an address begins, the one that knows more of it.
    let length = |lesson: &&Lesson| {
        let known = lesson.hand_outs.iter().filter(|known| knows(known));
        known.map(String::len).max().unwrap_or(0)
    };
    let found = course.lessons.iter().rev().max_by_key(length)?;
    if length(&found) == 0 {
        return None;
    }
    (here.map(|here| &here.slug) != Some(&found.slug)).then_some(found)
}

/// What can be typed.
fn help(session: &Session) -> String {
    let line = |spec: &CommandSpec| format!("{:<34} {}", spec.usage, spec.help);
    let (own, common) = (session.system().commands.iter(), COMMON_COMMANDS.iter());
    let mut lines: Vec<String> = own.map(line).collect();
    lines.push("\nOn every system:".into());
    lines.extend(common.map(line));
    for (usage, does) in [
        ("status", "Lists the nodes and shows which are running."),
        (
            "ping <node>",
            "Shows whether a node is up, and who can reach it.",
        ),
        ("netstat", "Lists the ports that nodes listen on."),
        (
            "sleep <seconds>",
            "Advances virtual time by this many seconds.",
        ),
        ("open <number>", "Opens another lesson."),
    ] {
        lines.push(format!("{usage:<34} {does}"));
    }
    let scripts = session.system().guide.scripts.iter();
    let mut scripts = scripts
        .filter(|script| script.program.ends_with(".py"))
        .peekable();
    if scripts.peek().is_some() {
        lines.push("\nScripts from the guide:".into());
        lines.extend(scripts.map(|script| [&[script.program], script.options].concat().join(" ")));
    }
    lines.join("\n")
}

#[cfg(test)]
mod tests;
