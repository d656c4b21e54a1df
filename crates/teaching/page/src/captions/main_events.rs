//! Picks the two or three events that summarise part of a run: its cause, a turning point and its
//! outcome.

use faultline_lesson::caption::Caption;
use faultline_session::events::events_between;
use faultline_sim::Time;
use faultline_systems::Lab;
use faultline_systems::commands::{FaultVerb, Words};

use crate::speech::{kind_of, with_full_stop};

/// The most events to simulate ahead of the cursor, in an ordinary run and in a heavy one. The
/// page waits for them.
const LOOK_AHEAD_EVENTS: u64 = 40_000;
const HEAVY_LOOK_AHEAD_EVENTS: u64 = 4_000;
/// How many earlier events are examined to find out which kinds of event are routine in a run.
const EARLIER_EVENTS: usize = 64;
/// The longest caption. Playback waits while a caption is read, so a longer one would delay it too
/// much.
const MAX_CHARS: usize = 120;

/// A possible caption: the first event of one kind in the interval.
struct Candidate {
    caption: Caption,
    kind: String,
    /// How often the kind occurs in the interval.
    count: usize,
    is_command: bool,
}

/// The main events between two moments, in time order. Events that contain `answer`, the answer to
/// the next question, are left out.
pub(super) fn main_events(
    lab: &Lab,
    from: Time,
    until: Time,
    answer: Option<&str>,
) -> Vec<Caption> {
    let budget = if lab.is_heavy() {
        HEAVY_LOOK_AHEAD_EVENTS
    } else {
        LOOK_AHEAD_EVENTS
    };
    let mut commands = lab.commands();
    let answer = answer.map(str::to_lowercase);
    let mut candidates = Vec::<Candidate>::new();
    for (at, sentence) in events_between(lab, from, until, budget) {
        // A command's event comes before the events that it causes at the same instant, so match
        // each command to the first unmatched event at its time.
        let command = commands.iter().position(|command| command.at == at);
        let command = command.map(|index| commands.remove(index).text);
        // Skip latency commands, which lessons use only to arrange the timing of messages.
        if command
            .as_ref()
            .is_some_and(|text| Words::split(text).is(FaultVerb::Latency))
        {
            continue;
        }
        let kind = kind_of(&sentence);
        let is_answer = |answer: &String| sentence.to_lowercase().contains(answer);
        if let Some(known) = candidates.iter_mut().find(|known| known.kind == kind) {
            known.count += 1;
        } else if sentence.chars().count() <= MAX_CHARS && !answer.as_ref().is_some_and(is_answer) {
            let words = with_full_stop(&sentence);
            candidates.push(Candidate {
                caption: Caption { at, words },
                kind,
                count: 1,
                is_command: command.is_some(),
            });
        }
    }
    let earlier = lab.latest_events(EARLIER_EVENTS).into_iter();
    let routine: Vec<String> = earlier
        .filter(|(at, _)| *at < from)
        .map(|(_, sentence)| kind_of(&sentence))
        .collect();
    choose(candidates, &routine)
}

/// Drops the least important candidates until three remain. Of equals, those in the middle go
/// first, so that the beginning and the outcome stay.
fn choose(mut candidates: Vec<Candidate>, routine: &[String]) -> Vec<Caption> {
    while candidates.len() > 3 {
        let last = candidates.len() - 1;
        let drop_priority = |index: &usize| {
            let candidate = &candidates[*index];
            let is_routine = routine.contains(&candidate.kind);
            let is_inner = (1..last).contains(index);
            let at = |index: usize| candidates[index.min(last)].caption.at;
            // Prefer to drop an event that comes just after another, because the picture would
            // freeze while both captions are read.
            let gap = at(*index).since(at(index.saturating_sub(1)));
            let crowding = std::cmp::Reverse(gap);
            (
                !candidate.is_command,
                is_routine,
                is_inner,
                candidate.count,
                crowding,
            )
        };
        let least_important = (0..=last).max_by_key(drop_priority).unwrap_or(last);
        candidates.remove(least_important);
    }
    let candidates = candidates.into_iter();
    candidates.map(|candidate| candidate.caption).collect()
}
