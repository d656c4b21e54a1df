//! The latest events of a run, in sentences.
//!
//! A busy system logs hundreds of lines a second, so a rare event soon leaves the log. A journal
//! keeps rare events, and rate-limits frequent ones.

use std::collections::VecDeque;
use std::sync::Arc;

use faultline_sim::{Span, Time};
use litemap::LiteMap;

use crate::text::grouped;

/// How many sentences are kept.
const MAX_ENTRIES: usize = 128;
/// The least time between two sentences on one topic.
const TOPIC_GAP: Span = Span::from_secs(4);
/// A routine event is recorded only if nothing else has been for this long.
const ROUTINE_GAP: Span = Span::from_secs(3);

/// A recorder for [`System::latest_events`](crate::System::latest_events).
#[derive(Clone, Debug, Default)]
pub struct Journal {
    /// The newest first.
    entries: VecDeque<Entry>,
    /// When each topic of [`sometimes`](Self::sometimes) was last recorded.
    last_recorded: LiteMap<&'static str, Time>,
}

#[derive(Clone, Debug)]
struct Entry {
    at: Time,
    /// The topic of an entry added by `update`. The next update on the same topic replaces the
    /// entry.
    topic: Option<&'static str>,
    /// Shared, because every checkpoint has a copy of the journal.
    sentence: Arc<str>,
}

impl Journal {
    /// Records an event unconditionally, without any rate limit.
    pub fn tell(&mut self, now: Time, sentence: impl Into<Arc<str>>) {
        self.add(now, None, sentence.into());
    }

    /// Records an event in place of the last update on its topic.
    pub fn update(&mut self, now: Time, topic: &'static str, sentence: impl Into<Arc<str>>) {
        self.forget(topic);
        self.add(now, Some(topic), sentence.into());
    }

    /// Removes the last update on a topic.
    pub fn forget(&mut self, topic: &'static str) {
        self.entries.retain(|entry| entry.topic != Some(topic));
    }

    /// Records an event, unless another on its topic was recorded within the last few seconds.
    pub fn sometimes(&mut self, now: Time, topic: &'static str, sentence: impl FnOnce() -> String) {
        let last = self.last_recorded.get(topic);
        if last.is_none_or(|at| now.since(*at) >= TOPIC_GAP) {
            self.last_recorded.insert(topic, now);
            self.tell(now, sentence());
        }
    }

    /// Records an event only if nothing else has been recorded for a few seconds.
    pub fn routine(&mut self, now: Time, sentence: impl FnOnce() -> String) {
        if self.silence(now) >= ROUTINE_GAP {
            self.tell(now, sentence());
        }
    }

    /// The time since the last sentence.
    pub fn silence(&self, now: Time) -> Span {
        let last = self.entries.front();
        last.map_or(Span::MAX, |entry| now.since(entry.at))
    }

    /// Up to `count` sentences, the newest first.
    pub fn latest(&self, count: usize) -> Vec<(Time, String)> {
        let latest = self.entries.iter().take(count);
        latest
            .map(|entry| (entry.at, entry.sentence.to_string()))
            .collect()
    }

    fn add(&mut self, at: Time, topic: Option<&'static str>, sentence: Arc<str>) {
        self.entries.truncate(MAX_ENTRIES - 1);
        self.entries.push_front(Entry {
            at,
            topic,
            sentence,
        });
    }
}

/// Ends a sentence about a frequent event with the total so far, since not all are recorded.
pub fn with_total(clause: &str, total: u64) -> String {
    match total {
        0 | 1 => format!("{clause}."),
        _ => format!("{clause} ({} so far).", grouped(total)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn frequent_events_do_not_crowd_out_a_rare_one() {
        let mut journal = Journal::default();
        journal.tell(Time::ZERO, "rare");
        for now in (0..5_000).map(Time::from_millis) {
            journal.sometimes(now, "topic", || "frequent".into());
            journal.routine(now, || "routine".into());
        }
        let expected = [
            (4, "frequent"),
            (3, "routine"),
            (0, "frequent"),
            (0, "rare"),
        ];
        assert_eq!(
            journal.latest(9),
            expected.map(|(at, words)| (Time::from_secs(at), words.to_owned()))
        );
    }

    #[test]
    fn an_update_replaces_only_the_last_one_on_its_topic() {
        let sentences = |journal: &Journal| -> Vec<String> {
            journal
                .latest(9)
                .into_iter()
                .map(|(_, text)| text)
                .collect()
        };
        let mut journal = Journal::default();
        journal.update(Time::ZERO, "reads", "1 read");
        journal.update(Time::ZERO, "writes", "1 write");
        journal.tell(Time::from_secs(1), "crash");
        journal.update(Time::from_secs(2), "reads", "2 reads");
        assert_eq!(sentences(&journal), ["2 reads", "crash", "1 write"]);
        journal.forget("writes");
        assert_eq!(sentences(&journal), ["2 reads", "crash"]);
    }
}
