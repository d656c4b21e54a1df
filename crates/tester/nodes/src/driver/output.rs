//! From the nodes to the simulator: turning what they write into messages and logs.

use std::sync::Arc;

use faultline_sim::{NodeId, Span, Time};

use super::Driver;
use crate::lines::{Line, Lines};
use crate::log::Log;
use crate::recording::Written;
use crate::{Event, EventKind, Mistake, MistakeKind, envelope};

const MESSAGE_BYTES_MAX: usize = 4 << 20;
const LOG_LINE_BYTES_MAX: usize = 64 << 10;
const BYTE_ORDER_MARK: &[u8] = "\u{feff}".as_bytes();

/// A node's output streams.
pub(super) struct Streams {
    /// When the program started, while it is running.
    pub started: Option<Time>,
    pub stdout: Lines,
    has_output: bool,
    stderr: Lines,
    pub log: Log,
}

impl Streams {
    pub fn new(servers: usize) -> Self {
        Self {
            started: None,
            stdout: Lines::new(MESSAGE_BYTES_MAX),
            has_output: false,
            stderr: Lines::new(LOG_LINE_BYTES_MAX),
            log: Log::new(servers),
        }
    }
}

impl Driver<'_> {
    pub(super) fn on_event(&mut self, Event { at, node, kind }: Event) -> Result<(), Mistake> {
        // The simulator has finished the current instant, so schedule the output just after it. A
        // replay must see the output at the same point.
        let at = at.max(self.lab.now() + Span::from_nanos(1));
        let streams = &mut self.servers[node.index()];
        let handled = match kind {
            EventKind::Stdout(bytes)
                if !streams.has_output && bytes.starts_with(BYTE_ORDER_MARK) =>
            {
                let name = &self.names[node.index()];
                let cause = format!("{name} began its output with a byte order mark.");
                let advice = "Maelstrom cannot read that as JSON. Write UTF-8 without one.";
                Err(Mistake::new(MistakeKind::BadOutput, cause, advice))
            }
            EventKind::Stdout(bytes) => {
                streams.has_output = true;
                let lines = streams.stdout.push(&bytes);
                lines
                    .iter()
                    .try_for_each(|line| self.on_stdout(node, at, line))
            }
            EventKind::Stderr(bytes) => {
                for line in streams.stderr.push(&bytes) {
                    self.on_stderr(node, at, &line.text);
                }
                Ok(())
            }
            EventKind::Exited(exit_description) => {
                Err(self.explain_exit(node, at, &exit_description))
            }
            EventKind::Failed(mistake) => Err(mistake),
        };
        handled.map_err(|mistake| Mistake { at, ..mistake })
    }

    fn on_stdout(&mut self, from: NodeId, at: Time, line: &Line) -> Result<(), Mistake> {
        let name = &self.names[from.index()];
        let text = &line.text;
        if line.is_too_long {
            let size = MESSAGE_BYTES_MAX >> 20;
            let cause =
                format!("{name} wrote more than {size} MiB to stdout without ending the line.");
            let advice = "End each message with a newline, and keep it below that size.";
            return Err(Mistake::new(MistakeKind::EndlessLine, cause, advice).quoting(text));
        }
        if text.is_empty() {
            let cause = format!("{name} wrote an empty line to stdout.");
            let advice = "Maelstrom stops reading a node that does so. End each message with \
                          exactly one newline, and write anything else to stderr.";
            return Err(Mistake::new(MistakeKind::BadOutput, cause, advice));
        }
        let (src, to, full_body) = envelope::read(text, name, &self.names, self.servers.len())?;
        let full_body: Arc<str> = full_body.into();
        let body = if self.is_server(to) {
            envelope::abridged(&full_body)
        } else {
            Arc::clone(&full_body)
        };
        if !self.is_server(to) {
            self.budget.count_values(&body);
        }
        let written = Written { at, from, to, body };
        let output = written.output().map_err(|error| {
            let cause = format!("{name} sent a message that cannot be read: {error}.");
            let advice = "Check how the program encodes its messages.";
            Mistake::new(MistakeKind::BadOutput, cause, advice).quoting(text)
        })?;
        self.live.push(output, src, full_body);
        self.written.push(written);
        Ok(())
    }

    fn on_stderr(&mut self, node: NodeId, at: Time, line: &str) {
        self.observer.stderr(&self.names[node.index()], line);
        self.servers[node.index()].log.write(at, line);
    }

    pub(super) fn flush_stderr(&mut self, node: NodeId, at: Time) {
        let rest = self.servers[node.index()].stderr.take();
        if !rest.is_empty() {
            self.on_stderr(node, at, &rest);
        }
    }

    fn explain_exit(&mut self, node: NodeId, at: Time, exit_description: &str) -> Mistake {
        self.flush_stderr(node, at);
        let name = &self.names[node.index()];
        let seconds = at.as_secs_f64();
        let evidence = self.servers[node.index()].log.crash_excerpt();
        let advice = if evidence.is_empty() {
            "A node must keep reading stdin until it is stopped. This one wrote nothing to stderr."
        } else {
            "A node must keep running until it is stopped. Its stderr may say why it did not."
        };
        let cause = format!("{name} {exit_description} after {seconds:.1} s.");
        Mistake {
            evidence,
            ..Mistake::new(MistakeKind::Crashed, cause, advice)
        }
    }
}
