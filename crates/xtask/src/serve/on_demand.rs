//! Has the site assembler make a tape, a still or an article when a page asks for it.

use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::process::{Child, ChildStdin, ChildStdout, Command, Stdio};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use anyhow::{Context as _, Result, ensure};

/// The prefixes of the tapes and articles.
pub const FOLDERS: [&str; 2] = ["code/tapes/", "read/"];
/// An article's figures, and a lesson's stills and worded solutions, lie among the lessons' files.
const SUFFIXES: [&str; 3] = [".figures.bin", ".still.json", ".solutions.bin"];

/// The assembler, which is started by the first request and then kept.
#[derive(Default)]
pub struct OnDemand(Mutex<Option<Arc<Mutex<Assembler>>>>);

struct Assembler {
    command: Command,
    running: Option<Running>,
}

/// A running assembler process, which is stopped when this is dropped.
struct Running {
    child: Child,
    input: ChildStdin,
    output: BufReader<ChildStdout>,
}

impl OnDemand {
    /// Sets the command that answers requests, or none. A request that is under way still finishes.
    pub fn set(&self, command: Option<Command>) {
        let running = None;
        *lock(&self.0) =
            command.map(|command| Arc::new(Mutex::new(Assembler { command, running })));
    }

    /// Restarts the assembler, if there is one, so that it reads the lessons again.
    pub fn restart(&self, command: Command) {
        if lock(&self.0).is_some() {
            self.set(Some(command));
        }
    }

    /// Whether a file may be one that the assembler makes on demand.
    pub fn makes(name: &str) -> bool {
        FOLDERS.iter().any(|folder| name.starts_with(folder))
            || SUFFIXES.iter().any(|suffix| name.ends_with(suffix))
    }

    /// The file of this name, if there is one.
    pub fn make(&self, name: &str) -> Option<Vec<u8>> {
        let assembler = lock(&self.0).clone()?;
        let result = lock(&assembler).make(name);
        result
            .inspect_err(|why| eprintln!("warning: {name} was not made: {why:#}"))
            .ok()?
    }
}

impl Assembler {
    fn make(&mut self, name: &str) -> Result<Option<Vec<u8>>> {
        // Take the process out, and put it back only if it answers, so that the next request
        // replaces one that has crashed.
        let mut running = match self.running.take() {
            Some(running) => running,
            None => Running::start(&mut self.command)?,
        };
        writeln!(running.input, "{name}")?;
        let mut line = String::new();
        running.output.read_line(&mut line)?;
        let line = line
            .strip_suffix('\n')
            .context("the assembler has stopped")?;
        let mut content = line.parse().ok().map(|length| vec![0; length]);
        (running.output).read_exact(content.as_deref_mut().unwrap_or_default())?;
        self.running = Some(running);
        ensure!(content.is_some() || line.is_empty(), "{line}");
        Ok(content)
    }
}

impl Running {
    fn start(command: &mut Command) -> Result<Self> {
        let piped = command.stdin(Stdio::piped()).stdout(Stdio::piped());
        let mut child = piped.spawn().context("starting the assembler")?;
        Ok(Self {
            input: child.stdin.take().context("stdin is not piped")?,
            output: BufReader::new(child.stdout.take().context("stdout is not piped")?),
            child,
        })
    }
}

impl Drop for Running {
    fn drop(&mut self) {
        // It may have ended already.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;

    /// Answers with the number of requests that it has had.
    fn counter() -> Command {
        let script = r#"while read -r name; do
            count=$((count + 1))
            case $name in
                crash) exit 1 ;;
                missing) echo ;;
                failing) echo "a step fails" ;;
                *) printf '1\n%s' $count ;;
            esac
        done"#;
        let mut shell = Command::new("sh");
        shell.args(["-c", script]);
        shell
    }

    #[test]
    fn one_assembler_answers_until_it_crashes_or_is_replaced() {
        let files = OnDemand::default();
        let make = |name| {
            files
                .make(name)
                .map(|result| String::from_utf8(result).unwrap())
        };
        files.restart(counter());
        assert_eq!(make("a"), None);
        files.set(Some(counter()));
        let result = ["a", "missing", "failing", "b", "crash", "c", "d"].map(make);
        assert_eq!(
            result.map(Option::unwrap_or_default),
            ["1", "", "", "4", "", "1", "2"]
        );
        files.restart(counter());
        assert_eq!(make("e").as_deref(), Some("1"));
        files.set(None);
        assert_eq!(make("f"), None);
    }
}
