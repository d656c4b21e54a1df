//! One running copy of the program, and its health.

use std::io;
use std::process::{Command, ExitStatus};

use faultline_nodes::{EventKind, Mistake, MistakeKind};
use faultline_sim::{NodeId, Span, Time};

use super::input::Input;
use super::os::{self, Group};
use super::output::{Chunk, Output, Source, Stream};

/// How long a node may neither read nor write: just under a client's timeout, so that the cause is
/// reported before its effects.
const STALL_MAX: Span = Span::from_millis(4_750);
/// The longer limit for a node that has stopped reading but still writes, since it may be working
/// through buffered input.
const BUSY_STALL_MAX: Span = Span::from_secs(15);
/// A silence or stall that is worth looking into once a request has timed out.
const SUSPICIOUS_DELAY: Span = Span::from_secs(1);
/// The longest wait between a node's exit and the end of its output, in either order.
const EXIT_GRACE: Span = Span::from_secs(2);
const BACKLOG_BYTES_MAX: u64 = 32 << 20;

pub struct Node {
    name: String,
    source: Source,
    group: Group,
    input: Input,
    is_paused: bool,
    last_output: Time,
    has_written: bool,
    is_stdout_open: bool,
    is_stderr_open: bool,
    /// When the node was first seen to have exited or closed stdout.
    ending_since: Option<Time>,
    failure: Option<Mistake>,
}

impl Node {
    pub fn start(
        mut command: Command,
        node: NodeId,
        name: &str,
        output: &Output,
        now: Time,
    ) -> io::Result<Self> {
        let (input, stdin) = Input::open(now)?;
        let ((stdout, child_stdout), (stderr, child_stderr)) = (io::pipe()?, io::pipe()?);
        let group = Group::spawn(
            command
                .stdin(stdin)
                .stdout(child_stdout)
                .stderr(child_stderr),
        )?;
        let source = Source {
            node,
            process: group.child.id(),
        };
        output.follow(source, Stream::Stdout, stdout)?;
        output.follow(source, Stream::Stderr, stderr)?;
        Ok(Self {
            name: name.into(),
            source,
            group,
            input,
            is_paused: false,
            last_output: now,
            has_written: false,
            is_stdout_open: true,
            is_stderr_open: true,
            ending_since: None,
            failure: None,
        })
    }

    pub fn pause(&mut self) {
        self.is_paused = self.group.set_paused(true);
        if !self.is_paused {
            let cause = "Processes cannot be paused on this operating system.";
            let advice = "Leave out the pause nemesis, or test a WASI module.";
            self.failure = Some(Mistake::new(MistakeKind::Unsupported, cause, advice));
        }
    }

    pub fn resume(&mut self, now: Time) {
        self.group.set_paused(false);
        self.is_paused = false;
        self.input.reset_stall(now);
    }

    pub fn write(&mut self, line: String) {
        if self.input.backlog() <= BACKLOG_BYTES_MAX {
            return self.input.write(line);
        }
        let name = &self.name;
        let size = BACKLOG_BYTES_MAX >> 20;
        let cause = format!("{name} is not reading stdin fast enough: {size} MiB are waiting.");
        let advice = "Keep reading while handlers wait, and send fewer or smaller messages.";
        self.failure = Some(Mistake::new(MistakeKind::Limit, cause, advice));
    }

    pub fn unread_lines(&mut self) -> usize {
        self.input.unread_lines()
    }

    /// The event for a chunk; none if it ends a stream or comes from an earlier incarnation.
    pub fn accept(&mut self, chunk: Chunk) -> Option<EventKind> {
        match (chunk.stream, chunk.bytes.is_empty()) {
            _ if chunk.source != self.source => {}
            (Stream::Stdout, true) => self.is_stdout_open = false,
            (Stream::Stderr, true) => self.is_stderr_open = false,
            (Stream::Stdout, false) => {
                self.last_output = chunk.at;
                self.has_written = true;
                return Some(EventKind::Stdout(chunk.bytes));
            }
            (Stream::Stderr, false) => return Some(EventKind::Stderr(chunk.bytes)),
        }
        None
    }

    /// Checks whether the node has failed, exited or stopped reading, any of which ends the test.
    pub fn inspect(&mut self, now: Time) -> Option<EventKind> {
        if let Some(mistake) = self.failure.take() {
            return Some(EventKind::Failed(mistake));
        }
        let status = self.group.child.try_wait().ok().flatten();
        if status.is_some() || !self.is_stdout_open {
            // Wait for both the exit and the end of the output, but only for `EXIT_GRACE`, because
            // a descendant may hold the pipes open for ever.
            let is_overdue = now.since(*self.ending_since.get_or_insert(now)) > EXIT_GRACE;
            let is_complete = status.is_some() && !self.is_stdout_open && !self.is_stderr_open;
            return (is_complete || is_overdue).then(|| EventKind::Exited(describe_exit(status)));
        }
        let stall = self.input.measure_stall(now);
        let is_stuck = stall > BUSY_STALL_MAX || stall.min(now.since(self.last_output)) > STALL_MAX;
        // A program that is still starting is not reported as stuck; the timeout on `init` covers
        // that.
        (is_stuck && !self.is_paused && self.has_written && self.input.has_been_read())
            .then(|| EventKind::Failed(self.not_reading_mistake(stall)))
    }

    fn not_reading_mistake(&self, stall: Span) -> Mistake {
        let (problem, advice) = if self.input.has_been_read() {
            (
                "stopped reading stdin",
                "Look for a deadlock, an endless loop, or a handler that waits on the thread that \
                 reads messages.",
            )
        } else {
            (
                "did not reply to init because it never read stdin",
                "A node has 10 s to start, and must then read one JSON message per line from stdin.",
            )
        };
        let name = &self.name;
        let seconds = stall.as_secs_f64();
        let cause = format!("{name} {problem}: a message has been waiting for {seconds:.0} s.");
        Mistake::new(MistakeKind::NotReading, cause, advice)
    }

    /// Looks for the reason why the node has not answered a request.
    pub fn diagnose(mut self, output: &mut Output, now: Time) -> Option<Mistake> {
        let stall = self.input.measure_stall(now);
        if self.is_paused || now.since(self.last_output).max(stall) < SUSPICIOUS_DELAY {
            return None;
        }
        if stall >= SUSPICIOUS_DELAY {
            return Some(self.not_reading_mistake(stall));
        }
        let buffered = self.output_after_closing_stdin(output, now)?;
        let line = buffered.lines().next()?;
        let cause = format!(
            "{} did not flush stdout: its reply appeared only when its stdin was closed.",
            self.name
        );
        let advice = "Handle each line as it arrives, and flush after each message, as with \
                      print(…, flush=True) in Python.";
        buffered
            .contains("in_reply_to")
            .then(|| Mistake::new(MistakeKind::Unflushed, cause, advice).quoting(line))
    }

    /// Closes stdin, which makes most programs flush their buffers and exit. Returns the start of
    /// what the program then wrote, if it did exit.
    fn output_after_closing_stdin(&mut self, output: &mut Output, now: Time) -> Option<String> {
        self.input.close();
        let mut first = None;
        while self.is_stdout_open {
            if let Some(EventKind::Stdout(bytes)) = self.accept(output.next(now + EXIT_GRACE)?) {
                first.get_or_insert(bytes);
            }
        }
        Some(String::from_utf8_lossy(&first?).into_owned())
    }
}

/// How a node ended, in words that follow its name.
fn describe_exit(status: Option<ExitStatus>) -> String {
    let Some(status) = status else {
        return "closed its stdout".into();
    };
    match status.code() {
        Some(code) => format!("exited with status {code}"),
        None => format!(
            "was killed by {}",
            os::signal_name(status).unwrap_or("a signal")
        ),
    }
}
