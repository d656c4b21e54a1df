//! `faultline repl`: a terminal for a run, as on the page.

use std::io::{IsTerminal, Write, stdin};
use std::process::ExitCode;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use faultline_lesson::Course;
use faultline_session::Session;
use faultline_session::reader::console::{Completion, Console};
use faultline_sim::Span;
use faultline_systems::text::readable;
use rustyline::completion::Completer;
use rustyline::error::ReadlineError;
use rustyline::highlight::Highlighter;
use rustyline::hint::Hinter;
use rustyline::history::DefaultHistory;
use rustyline::validate::Validator;
use rustyline::{Context, Editor, Helper};

use crate::course::{LessonsFolder, run_named};
use crate::design::DesignFile;
use crate::execute::{advance_to_cursor, execute};
use crate::failure::Failure;
use crate::program::UNNAMED;

/// Control a run interactively, by typing commands or pasting them from a workshop guide.
///
/// `help` lists the commands. Each line takes one second of virtual time, or as long as its
/// response takes; `sleep 5` advances time by five seconds. To read commands from a file:
///
/// faultline repl service < lines.txt
#[derive(clap::Args)]
pub struct Args {
    /// A system or a lesson; see `faultline list`.
    #[arg(value_name = "SYSTEM_OR_LESSON")]
    of: String,
    #[command(flatten)]
    design: DesignFile,
    #[command(flatten)]
    lessons: LessonsFolder,
}

/// The virtual time that typing a line takes, and the step between two polls for its response.
const LINE_DURATION: Span = Span::from_secs(1);
const POLL_INTERVAL: Span = Span::from_millis(10);
/// The interval between redraws of a command that runs until it is interrupted.
const REFRESH_INTERVAL: Duration = Duration::from_millis(100);
/// Set when Ctrl+C is pressed.
static INTERRUPTED: AtomicBool = AtomicBool::new(false);
/// The seed for a system that is opened without a lesson.
const SEED: u64 = 1;

pub fn command(args: &Args, out: &mut dyn Write) -> Result<ExitCode, Failure> {
    let course = args.lessons.outline_with(&[&args.of])?.0.course;
    let mut run = run_named(&course, &args.of, SEED)?;
    args.design.apply(&mut run, &[])?;
    let is_interactive = stdin().is_terminal();
    let mut terminal = Terminal {
        is_interactive,
        session: execute(&course, run, UNNAMED)?,
        console: if is_interactive {
            Console::for_blocking_input()
        } else {
            Console::for_printing()
        },
        lessons: &args.lessons,
        course,
    };
    if terminal.is_interactive {
        let handler = ctrlc::set_handler(|| INTERRUPTED.store(true, Ordering::Relaxed));
        handler.map_err(|error| Failure::Failed(error.to_string()))?;
        terminal.read_interactively(out)?;
    } else {
        for line in crate::input::lines() {
            writeln!(out, "$ {}", line.as_ref().map_or("", String::as_str))?;
            if !terminal.enter(&line?, out)? {
                break;
            }
        }
    }
    Ok(ExitCode::SUCCESS)
}

struct Terminal<'a> {
    /// Whether standard input is a terminal.
    is_interactive: bool,
    lessons: &'a LessonsFolder,
    /// A lesson that is not open may be only an outline, without its steps.
    course: Course,
    session: Session,
    console: Console,
}

impl Terminal<'_> {
    /// Reads lines interactively, with editing, completion and history.
    fn read_interactively(&mut self, out: &mut dyn Write) -> Result<(), Failure> {
        let failed = |error: ReadlineError| Failure::Failed(error.to_string());
        let mut editor: Editor<WordCompleter, DefaultHistory> = Editor::new().map_err(failed)?;
        writeln!(out, "Type help to list the commands, or exit to quit.")?;
        loop {
            out.flush()?;
            editor.set_helper(Some(WordCompleter(Completion::of(&self.session))));
            let now = readable(self.session.now());
            let prompt = if self.console.is_within_line() {
                "> ".to_owned()
            } else {
                format!("{} {now}> ", self.session.system().name)
            };
            match editor.readline(&prompt) {
                Ok(line) => {
                    // An error is ignored, because the terminal also works without a history.
                    let _ = editor.add_history_entry(&line);
                    if !self.paste(&line, out)? {
                        return Ok(());
                    }
                }
                Err(ReadlineError::Interrupted) => self.console.interrupt(&mut self.session),
                Err(ReadlineError::Eof) => return Ok(()),
                Err(error) => return Err(failed(error)),
            }
        }
    }

    /// Enters text, which has several lines if it was pasted; false if the user asked to exit.
    fn paste(&mut self, text: &str, out: &mut dyn Write) -> Result<bool, Failure> {
        let lines: Vec<&str> = text.trim_end().split('\n').collect();
        for (index, line) in lines.iter().enumerate() {
            if lines.len() > 1 && !line.trim().is_empty() {
                writeln!(out, "$ {line}")?;
            }
            self.console.set_has_more_input(index + 1 < lines.len());
            if !self.enter(line, out)? {
                return Ok(false);
            }
        }
        Ok(true)
    }

    /// Executes a line and prints its response; false if the user asked to exit.
    fn enter(&mut self, line: &str, out: &mut dyn Write) -> Result<bool, Failure> {
        match line.trim() {
            "exit" if !Console::has_program_to_exit(&self.session) => return Ok(false),
            "" if !self.console.is_within_line() => return Ok(true),
            _ => {}
        }
        let mut started_at = self.session.now();
        self.console.enter(&format!("{line}\n"));
        let mut displayed = String::new();
        loop {
            self.console.turn(&mut self.session, &self.course);
            let entry = self.console.entries().last();
            if let Some(name) = entry.and_then(|entry| entry.lesson.as_deref()) {
                if (self.course.lesson(name)).is_some_and(|lesson| lesson.steps.is_empty()) {
                    self.course = self.lessons.outline_with(&[name])?.0.course;
                }
                let run = run_named(&self.course, name, SEED)?;
                self.session = execute(&self.course, run, UNNAMED)?;
                started_at = self.session.now();
                continue;
            }
            // A guide's command that creates a cluster replaces the run, which may move the cursor
            // back.
            started_at = started_at.min(self.session.now());
            let elapsed = self.session.now().since(started_at);
            if !self.console.is_busy() && elapsed >= LINE_DURATION {
                break;
            }
            if elapsed > LINE_DURATION && self.is_interactive {
                // A command that keeps running proceeds in real time, until Ctrl+C.
                self.show(&mut displayed, out)?;
                std::thread::sleep(REFRESH_INTERVAL);
                if INTERRUPTED.swap(false, Ordering::Relaxed) {
                    self.console.interrupt(&mut self.session);
                }
                self.advance(Span::from_millis(REFRESH_INTERVAL.as_millis() as u64))?;
            } else {
                self.advance(POLL_INTERVAL)?;
            }
        }
        if !self.console.is_within_line() {
            self.show(&mut displayed, out)?;
        }
        Ok(true)
    }

    fn advance(&mut self, by: Span) -> Result<(), Failure> {
        let next = self.session.now() + by;
        if next > self.session.end() {
            self.session.extend();
        }
        self.session.seek(next, u64::MAX);
        // The console shows no responses while a learner's program still needs recording, so record
        // it to the end of the timeline.
        let end = self.session.end();
        advance_to_cursor(&mut self.session, end, UNNAMED)
    }

    /// Prints the latest response, replacing the part of it that is already shown.
    fn show(&self, displayed: &mut String, out: &mut dyn Write) -> Result<(), Failure> {
        let entry = self.console.entries().last();
        let text = entry.map_or("", |entry| &entry.text);
        if !text.is_empty() && text != displayed {
            if !displayed.is_empty() {
                // Moves the cursor up over the lines shown, and clears everything below.
                write!(out, "\r\x1b[{}A\x1b[J", displayed.lines().count())?;
            }
            writeln!(out, "{text}")?;
            out.flush()?;
            *displayed = text.to_owned();
        }
        Ok(())
    }
}

/// Completes the last word of a line.
struct WordCompleter(Completion);

impl Completer for WordCompleter {
    type Candidate = String;

    fn complete(
        &self,
        line: &str,
        at: usize,
        _: &Context<'_>,
    ) -> rustyline::Result<(usize, Vec<String>)> {
        let (begin, words) = self.0.words(&line[..at]);
        Ok((begin, words.into_iter().map(|word| word + " ").collect()))
    }
}

impl Helper for WordCompleter {}
impl Highlighter for WordCompleter {}
impl Hinter for WordCompleter {
    type Hint = String;
}
impl Validator for WordCompleter {}
