//! Which of a run's latest events are worth interrupting a listener for.
//!
//! A command is always announced. After a command, each kind of event is announced once, so a
//! steady run falls silent.

use faultline_sim::{Span, Time};
use faultline_view::Label;
use faultline_view::paint::node_name;

use super::words;
use crate::playback::Playback;

/// How many of the latest events are considered.
const RECENT_EVENTS: usize = 128;
/// The most events in one announcement, and the most of those that are commands.
const EVENTS_MAX: usize = 4;
const COMMANDS_MAX: usize = 2;
/// A kind of event is news again once it has not happened for this long.
const FORGOTTEN_AFTER: Span = Span::from_secs(12);

/// How far a listener has followed one pane's run.
pub(super) struct News {
    pane: usize,
    until: Time,
    /// The events at exactly `until` that have been considered, since more may occur at that time.
    considered: Vec<String>,
    /// When each kind of event last happened.
    kinds: Vec<(String, Time)>,
    leaders: Vec<Label>,
    has_named_run: bool,
}

struct Item {
    sentence: String,
    kind: String,
    is_command: bool,
}

impl News {
    /// Starts at the cursor.
    pub fn new(playback: &Playback, pane: usize) -> Self {
        Self {
            pane,
            until: playback.session().now(),
            considered: Vec::new(),
            kinds: Vec::new(),
            leaders: leaders(playback, pane),
            has_named_run: false,
        }
    }

    pub fn continues_to(&self, pane: usize, now: Time) -> bool {
        self.pane == pane && self.until <= now
    }

    /// The news since the last call, in the order in which it happened.
    pub fn take(&mut self, playback: &Playback) -> Vec<String> {
        let session = playback.session();
        let lab = session.lab(self.pane);
        let leaders = leaders(playback, self.pane);
        let new_leader = leaders.iter().find(|name| !self.leaders.contains(name));
        let new_leader = new_leader.map(|name| node_name(name) + " ");
        self.leaders = leaders;

        let events = lab.latest_events(RECENT_EVENTS);
        let commands: Vec<Time> = lab.commands().iter().map(|command| command.at).collect();
        let mut items = self.drop_repetitions(&events, &commands, !playback.is_playing());
        limit_length(&mut items, &events);
        self.until = session.now();
        let at_cursor = events.iter().take_while(|(at, _)| *at >= self.until);
        self.considered = at_cursor.map(|(_, sentence)| sentence.clone()).collect();

        let mut sentences: Vec<String> = items.into_iter().map(|item| item.sentence).collect();
        // Announce a new leader even if the event that said so was filtered out.
        if let Some(new_leader) = new_leader {
            let latest = events
                .iter()
                .find(|(_, event)| event.starts_with(&new_leader));
            if latest.is_none_or(|(_, event)| !sentences.contains(event)) {
                sentences.push(words::leaders(&self.leaders));
            }
        }
        if session.pane_count() > 1 && !sentences.is_empty() && !self.has_named_run {
            self.has_named_run = true;
            sentences.insert(0, words::followed_run(session, self.pane));
        }
        sentences
    }

    /// Leaves out repetitions. At a pause, the last event is always announced.
    fn drop_repetitions(
        &mut self,
        events: &[(Time, String)],
        commands: &[Time],
        is_paused: bool,
    ) -> Vec<Item> {
        let mut items = Vec::<Item>::new();
        for (age, (at, sentence)) in events.iter().enumerate().rev() {
            if *at < self.until || *at == self.until && self.considered.contains(sentence) {
                continue;
            }
            let kind = kind_of(sentence);
            let cause = commands.iter().filter(|command| *command <= at).max();
            self.kinds
                .retain(|(_, last)| Some(last) >= cause && at.since(*last) < FORGOTTEN_AFTER);
            let known = self.kinds.iter().position(|(other, _)| *other == kind);
            let is_first = known.map(|index| self.kinds.swap_remove(index)).is_none();
            self.kinds.push((kind.clone(), *at));

            // A later event makes an earlier one of the same kind out of date, so it replaces it.
            let is_same = |item: &Item| item.kind == kind && !item.is_command;
            let outdated = items.iter().position(is_same);
            let replaces = outdated.map(|index| items.remove(index)).is_some();
            // Commands come before the events that they cause at the same instant, so if there are
            // n commands at this time, its first n events are those commands.
            let earlier = events[age + 1..]
                .iter()
                .take_while(|(other, _)| other == at);
            let is_command = earlier.count() < commands.iter().filter(|other| *other == at).count();
            if is_command || is_first || replaces || is_paused && age == 0 {
                items.push(Item {
                    sentence: words::with_full_stop(sentence),
                    kind,
                    is_command,
                });
            }
        }
        items
    }
}

/// Drops surplus commands first, then the commonest kinds of event, and of equals the oldest.
fn limit_length(items: &mut Vec<Item>, events: &[(Time, String)]) {
    if items.len() <= EVENTS_MAX {
        return;
    }
    let kinds: Vec<String> = events.iter().map(|(_, words)| kind_of(words)).collect();
    while items.len() > EVENTS_MAX {
        let has_surplus = items.iter().filter(|item| item.is_command).count() > COMMANDS_MAX;
        let drop_priority = |index: &usize| {
            let item = &items[*index];
            let frequency = kinds.iter().filter(|kind| **kind == item.kind).count();
            (item.is_command == has_surplus, frequency)
        };
        let least_important = (0..items.len()).rev().max_by_key(drop_priority);
        items.remove(least_important.unwrap_or(0));
    }
}

fn leaders(playback: &Playback, pane: usize) -> Vec<Label> {
    let view = playback.view(pane);
    let leaders = view.cluster.nodes.iter().filter(|node| node.lead);
    leaders.map(|node| node.name.clone()).collect()
}

/// An event's kind: its sentence without names, numbers, units, plurals, quotations and asides.
/// Events have no type to compare, because a Python protocol writes its own sentences.
pub(crate) fn kind_of(sentence: &str) -> String {
    let unquoted = sentence.split(['“', '”', '(', ')']).step_by(2);
    unquoted
        .flat_map(|part| part.split([' ', ',', '.']))
        .filter(|word| word.len() > 2 && word.bytes().all(|byte| byte.is_ascii_lowercase()))
        .map(|word| word.trim_end_matches('s'))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::kind_of;

    #[test]
    fn events_of_one_kind_differ_only_in_their_details() {
        for (first, second) in [
            ("Server 1 answers in 20 ms.", "Server 12 answers in 1.5 s."),
            ("A request times out.", "A request times out (9 so far)."),
            ("Node A stores 1 key.", "Node B stores 1,000 keys."),
            ("Alice says “hello”.", "Bob says “good morning”."),
        ] {
            assert_eq!(kind_of(first), kind_of(second));
        }
        assert_ne!(kind_of("Node 1 crashes."), kind_of("Node 1 restarts."));
    }
}
