//! Checks that each caption's event has happened by the time the caption appears.

use std::ops::Range;

use faultline_lesson::Readings;
use faultline_lesson::parser::folder;
use faultline_lesson::parser::manifest::{CaptionEntry, CheckEntry, StepEntry, Text, text};
use faultline_session::Session;
use faultline_session::events::events_between;
use faultline_sim::{Span, Time};
use faultline_systems::text::readable;

/// The most captions in a step: one that describes the starting situation, and three for events.
const MAX_CAPTIONS: usize = 4;
/// The maximum length of a caption, which is three lines on a phone.
const MAX_CHARS: usize = 100;
/// The most events of a step that an error message lists.
const LISTED_EVENTS: usize = 6;

/// A byte range of `lesson.toml`, and an error message.
type Problem = (Range<usize>, String);

/// The mistakes in the captions of a step, whose button the session has just played.
pub(crate) fn problems(step: &StepEntry, session: &Session) -> Vec<Problem> {
    let length = text(&step.action.play).parse().unwrap_or(Span::ZERO);
    let until = session.now();
    let playback = StepPlayback {
        session,
        from: Time::from_nanos(until.as_nanos().saturating_sub(length.as_nanos())),
        until,
    };
    let mut previous = None;
    let mut problem = |(index, caption): (usize, &CaptionEntry)| {
        let span = caption.says.span();
        let message = if length == Span::ZERO {
            "this step has no `play`, so its captions would never appear".to_owned()
        } else if step.by_code {
            "an exercise keeps its task in view, so it cannot have captions".to_owned()
        } else if index == MAX_CAPTIONS {
            format!("a step may have up to {MAX_CAPTIONS} captions")
        } else if !(1..=MAX_CHARS).contains(&caption.says.get_ref().trim().chars().count()) {
            format!("a caption needs 1 to {MAX_CHARS} characters")
        } else {
            return playback.prove(caption, &mut previous).err();
        };
        Some((span, message))
    };
    let captions = step.captions.iter().enumerate();
    captions.filter_map(&mut problem).collect()
}

/// The part of a run that a step plays.
struct StepPlayback<'a> {
    session: &'a Session,
    from: Time,
    until: Time,
}

impl StepPlayback<'_> {
    /// Checks one caption against the run. `previous` holds the previous caption's time, and is
    /// updated to this one's.
    fn prove(&self, caption: &CaptionEntry, previous: &mut Option<Time>) -> Result<(), Problem> {
        let from = self.from;
        let until = self.until;
        let at = match &caption.at {
            Some(at) => at
                .get_ref()
                .parse()
                .ok()
                .filter(|at| (from..=until).contains(at)),
            None => Some(from),
        };
        let span = caption.at.as_ref().unwrap_or(&caption.says).span();
        let Some(at) = at else {
            let why = format!("`at` must be a time that this step plays, from {from} to {until}");
            return Err((span, why));
        };
        if previous.replace(at).is_some_and(|previous| at <= previous) {
            let why = "this caption needs an `at` that is later than the one before";
            return Err((span, why.to_owned()));
        }
        if caption.at.is_some() && caption.check.is_none() && caption.event.is_none() {
            let why = "a caption with `at` needs a `check` or an `event` to show that it is due";
            return Err((span, why.to_owned()));
        }
        let check = caption.check.as_ref();
        let event = caption.event.as_ref();
        check.map_or(Ok(()), |check| self.prove_check(check, at))?;
        event.map_or(Ok(()), |phrase| self.prove_event(phrase, at))
    }

    fn prove_check(&self, entry: &CheckEntry, at: Time) -> Result<(), Problem> {
        let check = folder::check(entry);
        let session = self.session;
        let problem = |why: String| Err((entry.metric.span(), why));
        let is_named = |pane: &usize| check.pane.is_empty() || session.pane_id(*pane) == check.pane;
        let Some(pane) = (0..session.pane_count()).find(is_named) else {
            return problem(format!("this step's run has no pane {:?}", check.pane));
        };
        let mut lab = session.lab(pane).clone();
        let mut holds_at = |moment: Time| {
            lab.seek(moment, u64::MAX);
            Readings::of(&lab).holds(&check)
        };
        if !entry.already && holds_at(self.from) {
            return problem(
                "this check passes before the step plays: check something that happens in it, or \
                 set already = true"
                    .to_owned(),
            );
        }
        if holds_at(at) {
            return Ok(());
        }
        const SAMPLES: u64 = 200;
        let length = self.until.since(self.from).as_nanos();
        let moment = |index| self.from + Span::from_nanos(length / SAMPLES * index);
        let first = (1..=SAMPLES).map(moment).find(|moment| holds_at(*moment));
        problem(match first {
            Some(first) => format!("this check fails at {at}, but holds at {}", readable(first)),
            None => "this check fails throughout the step".to_owned(),
        })
    }

    fn prove_event(&self, phrase: &Text, at: Time) -> Result<(), Problem> {
        let lab = self.session.lab(self.session.playing_pane());
        let events_until = |until| events_between(lab, self.from, until, u64::MAX);
        let is_match = |(_, sentence): &&(Time, String)| sentence.contains(phrase.get_ref());
        if events_until(at).iter().any(|event| is_match(&event)) {
            return Ok(());
        }
        let events = events_until(self.until);
        let why = match events.iter().find(is_match) {
            Some((event_time, _)) => format!(
                "this event happens at {}, after {at}",
                readable(*event_time)
            ),
            None => {
                let stride = events.len().div_ceil(LISTED_EVENTS).max(1);
                let sample = events.iter().step_by(stride);
                let lines = sample.map(|(at, sentence)| format!(" [{}] {sentence}", readable(*at)));
                let lines: String = lines.collect();
                format!("no event of this step has these words; it has:{lines}")
            }
        };
        Err((phrase.span(), why))
    }
}
