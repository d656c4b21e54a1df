//! Excerpts of the nodes' standard error, which is often too long to include in the page in full.

use std::collections::BTreeSet;

use faultline_runtime::text::counted;
use serde::Serialize;

use crate::report::Report;
use crate::{Fate, LogLine};

/// How many lines are kept from the starts and ends of the logs, over all nodes.
const END_LINES_MAX: usize = 2_000;
/// How many lines are kept on either side of each message that explains the run.
const CONTEXT_LINES: usize = 20;

#[derive(Serialize)]
pub struct Line {
    at: u64,
    text: String,
    kind: &'static str,
}

/// The start and end of each log, and the lines around these messages.
pub fn excerpts(report: &Report, messages: &BTreeSet<usize>) -> Vec<Vec<Line>> {
    let logs = &report.outcome.logs;
    let end = END_LINES_MAX / 2 / logs.len().max(1);
    let ends = |log: &Vec<LogLine>| {
        (0..end)
            .chain(log.len().saturating_sub(end)..log.len())
            .collect()
    };
    let mut kept_indices: Vec<BTreeSet<usize>> = logs.iter().map(ends).collect();
    for index in messages {
        let message = &report.outcome.messages[*index];
        let context_lines = if report.story.messages.contains(index) {
            CONTEXT_LINES
        } else {
            2
        };
        let arrived = match message.fate {
            Fate::Delivered(at) => at,
            _ => message.sent,
        };
        for (node, at) in [(message.from, message.sent), (message.to, arrived)] {
            if let Some(log) = logs.get(node.index()) {
                let middle = log.partition_point(|line| line.at < at);
                kept_indices[node.index()]
                    .extend(middle.saturating_sub(context_lines)..middle + context_lines);
            }
        }
    }
    logs.iter()
        .zip(&kept_indices)
        .map(|(log, kept_indices)| excerpt(log, kept_indices))
        .collect()
}

fn excerpt(log: &[LogLine], kept_indices: &BTreeSet<usize>) -> Vec<Line> {
    let mut lines = Vec::new();
    let mut next = 0;
    let numbered = log.iter().enumerate();
    for (index, line) in
        numbered.filter(|(index, line)| line.is_note || kept_indices.contains(index))
    {
        let at = line.at.as_nanos();
        if index > next {
            let text = format!(
                "{} left out of this report",
                counted((index - next) as u64, "line", "lines")
            );
            lines.push(Line {
                at,
                text,
                kind: "gap",
            });
        }
        let kind = if line.is_note { "note" } else { "output" };
        lines.push(Line {
            at,
            text: line.text.clone(),
            kind,
        });
        next = index + 1;
    }
    lines
}
