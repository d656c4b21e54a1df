//! A node's standard error, kept within a memory budget.

use std::collections::VecDeque;

use faultline_runtime::text::{grouped, shortened};
use faultline_sim::Time;

/// The most bytes kept of all the nodes' logs together.
const BYTES_MAX: usize = 32 << 20;
const CHARACTERS_MAX: usize = 400;

/// A line of a node's log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogLine {
    /// When it was written.
    pub at: Time,
    /// The start of the line, without control characters.
    pub text: String,
    /// Whether Faultline wrote it, as when it kills the node.
    pub is_note: bool,
}

impl LogLine {
    fn size(&self) -> usize {
        size_of::<Self>() + self.text.len()
    }
}

/// The start and the end of a log.
#[derive(Default)]
pub struct Log {
    head: Vec<LogLine>,
    tail: VecDeque<LogLine>,
    bytes: usize,
    budget: usize,
    omitted: u64,
}

impl Log {
    /// An empty log with an equal share of the budget for a cluster of `nodes` nodes.
    pub fn new(nodes: usize) -> Self {
        Self {
            budget: BYTES_MAX / nodes,
            ..Self::default()
        }
    }

    pub fn write(&mut self, at: Time, text: &str) {
        let text = shortened(&without_colours(text), CHARACTERS_MAX);
        self.push(LogLine {
            at,
            text,
            is_note: false,
        });
    }

    pub fn note(&mut self, at: Time, text: &str) {
        self.push(LogLine {
            at,
            text: text.into(),
            is_note: true,
        });
    }

    fn push(&mut self, line: LogLine) {
        self.bytes += line.size();
        if self.bytes < self.budget / 4 * 3 {
            return self.head.push(line);
        }
        self.tail.push_back(line);
        while self.bytes > self.budget
            && let Some(oldest) = self.tail.pop_front()
        {
            self.bytes -= oldest.size();
            self.omitted += 1;
        }
    }

    /// The lines most likely to explain a crash. Go and Rust put the cause before a long stack
    /// trace, and Python puts it last.
    pub fn crash_excerpt(&self) -> Vec<String> {
        const MAX_LINES_SEARCHED: usize = 2_000;
        const MAX_LINES_SHOWN: usize = 12;
        let recent = self
            .head
            .iter()
            .chain(&self.tail)
            .rev()
            .take(MAX_LINES_SEARCHED);
        let mut lines: Vec<&str> = recent
            .filter(|line| !line.is_note)
            .map(|line| &*line.text)
            .collect();
        lines.reverse();
        let is_cause = |line: &&str| {
            line.starts_with("panic: ")
                || line.starts_with("fatal error: ")
                || line.contains(" panicked at ")
        };
        let start = lines
            .iter()
            .position(is_cause)
            .unwrap_or(lines.len().saturating_sub(MAX_LINES_SHOWN));
        lines[start..]
            .iter()
            .take(MAX_LINES_SHOWN)
            .map(|&line| line.into())
            .collect()
    }

    pub fn into_lines(mut self) -> Vec<LogLine> {
        if let Some(next) = self.tail.front().filter(|_| self.omitted > 0) {
            let text = format!("{} lines are left out here.", grouped(self.omitted));
            self.head.push(LogLine {
                at: next.at,
                text,
                is_note: true,
            });
        }
        self.head.extend(self.tail);
        self.head
    }
}

/// Strips ANSI colour codes, which many loggers write even to a pipe.
fn without_colours(text: &str) -> String {
    let mut pieces = text.split("\x1b[");
    let mut plain = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let rest = piece.trim_start_matches(|c: char| c.is_ascii_digit() || c == ';');
        plain += rest.strip_prefix('m').unwrap_or(piece);
    }
    plain
}
