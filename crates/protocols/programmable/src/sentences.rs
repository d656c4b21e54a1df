//! Sentences that describe the events of any program, whatever its protocol.

use faultline_runtime::text::{listed, shortened};
use faultline_runtime::{Latest, Scene, System};
use faultline_sim::{NodeId, Time};

/// A longer list of receivers is counted instead.
const RECEIVERS_LISTED_MAX: usize = 3;

/// Quotes a program's text, shortened to fit into a sentence.
pub fn quoted(words: &str) -> String {
    format!("“{}”", shortened(words.trim_end_matches('.'), 50))
}

/// A time for a sentence: "4.5 s".
pub fn seconds(time: Time) -> String {
    format!("{} s", (time.as_secs_f64() * 100.0).round() / 100.0)
}

/// The latest lines that programs have logged, the newest first.
pub fn logged<S: System>(
    run: &Scene<S>,
    lines: &Latest<(NodeId, String)>,
    count: usize,
) -> Vec<(Time, String)> {
    let latest = lines.iter().rev().take(count);
    latest
        .map(|(at, (node, text))| (*at, format!("{} logs {}.", run.title(*node), quoted(text))))
        .collect()
}

/// The latest messages, each given by its time, sender, type and receiver, the newest first. A
/// broadcast is one event. Only the last of a repeated message is listed, so that heartbeats do not
/// crowd out the rest.
pub fn sent<'a, S: System>(
    run: &Scene<S>,
    messages: impl Iterator<Item = ((Time, NodeId, &'a str), NodeId)>,
    count: usize,
) -> Vec<(Time, String)> {
    let mut events: Vec<(Time, String)> = Vec::new();
    let mut messages = messages.peekable();
    while let Some((sending, to)) = messages.next().filter(|_| events.len() < count) {
        let mut receivers = vec![run.name(to)];
        while let Some((_, other)) = messages.next_if(|next| next.0 == sending) {
            if !receivers.contains(&run.name(other)) {
                receivers.insert(0, run.name(other));
            }
        }
        let receivers = match receivers.len() {
            ..=RECEIVERS_LISTED_MAX => listed(receivers, "and"),
            many => format!("{many} nodes"),
        };
        let (at, from, kind) = sending;
        let sentence = format!("{} sends {} to {receivers}.", run.title(from), quoted(kind));
        if events.iter().all(|(_, earlier)| *earlier != sentence) {
            events.push((at, sentence));
        }
    }
    events
}
