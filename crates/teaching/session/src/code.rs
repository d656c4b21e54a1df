//! Runs with a learner's program: requesting recordings and playing them back.
//!
//! A session never has an engine; it plays the tapes of the last recording. Once the run changes or
//! outlasts that recording, it [needs](Session::needs_recording) a new one, and its views are
//! meaningless until that arrives.

use std::rc::Rc;

use faultline_run::{Recorded, RecordingPane, RecordingRequest, Run, RunError};
use faultline_sim::{Span, Time};
use faultline_systems::code::{CodeSpec, FunctionSpec, Program as _, Tape, TapePlayer};
use faultline_systems::{Lab, ParamKind, ParamSpec, Values};

use crate::{Session, SessionPane, Setup, fork, place_on};

/// Each part of a streamed recording is this many times as long as all that came before it.
const GROWTH_FACTOR: f64 = 4.0;

/// The most recent recording.
#[derive(Clone)]
pub(crate) struct LastRecording {
    /// The run, without its cursor and step.
    run: Run,
    /// The cursor's time when the first part of the recording arrived.
    from: Time,
    /// The end of the recorded period.
    until: Time,
    /// Whether the program failed at `until`, so that the run ends there.
    has_failed: bool,
    /// The lines that each pane's program printed.
    printed: Vec<Vec<String>>,
}

impl Session {
    /// The run's program; empty for none.
    pub fn code(&self) -> &str {
        &self.run.code
    }

    /// The program whose recording the panes are replaying; empty until one has been recorded.
    pub fn played_code(&self) -> &str {
        self.last_recording
            .as_ref()
            .map_or("", |last_recording| &last_recording.run.code)
    }

    /// The lines that a pane's program printed when it was recorded.
    pub fn printed(&self, pane: usize) -> &[String] {
        let last_recording = self.last_recording.as_ref();
        last_recording
            .and_then(|last_recording| last_recording.printed.get(pane))
            .map_or(&[], Vec::as_slice)
    }

    /// Gives the run another program, or none. It [needs a recording](Session::needs_recording)
    /// then, and can be [taken back](Session::take_back) if the program fails.
    ///
    /// # Errors
    /// A program that is too long for a link, and a system that takes none.
    pub fn set_code(&mut self, code: &str) -> Result<(), RunError> {
        // A system written in Python needs a program, so fall back to its built-in source.
        let code = if code.is_empty() {
            self.setup.info.source()
        } else {
            code
        };
        let is_new = code != self.code();
        self.change(|run| {
            code.clone_into(&mut run.code);
            if is_new {
                fork::retitle_for_new_program(run);
            }
        })?;
        if !self.is_about_protocol() {
            code.clone_into(&mut self.learner_code);
        }
        Ok(())
    }

    /// Whether the run has a program that is not recorded to the end of the timeline. A
    /// [streamed](Self::stream) run only needs to be recorded up to the cursor.
    pub fn needs_recording(&self) -> bool {
        let until = self
            .stream_lead
            .map_or_else(|| self.end(), |_| self.opens_at());
        !self.run.code.is_empty() && !self.is_recorded(until)
    }

    /// Turns on streaming: a changed run is first recorded only `stream_lead` beyond the cursor, and the
    /// rest is recorded in parts while it plays. Callers must then not read beyond
    /// [`Session::recorded_until`]. Streaming ends when a [confined](Self::confine) timeline is
    /// freed, and applies only to systems written in Python.
    pub fn stream(&mut self, stream_lead: Option<Span>) {
        self.stream_lead = stream_lead
            .filter(|stream_lead| *stream_lead > Span::ZERO && self.setup.info.protocol.is_some());
    }

    /// The time up to which the run can be read, provided that it needs no recording. This is the
    /// end of the timeline unless the run is streamed.
    pub fn recorded_until(&self) -> Time {
        let streamed = self.stream_lead.and(self.last_recording.as_ref());
        streamed
            .map_or(Time::MAX, |last_recording| last_recording.until)
            .min(self.end())
    }

    pub(crate) fn is_recorded(&self, until: Time) -> bool {
        let last_recording = self.last_recording.as_ref();
        last_recording.is_some_and(|last_recording| {
            (last_recording.has_failed || last_recording.until >= until)
                && last_recording.run == self.recorded_run()
        })
    }

    /// The run without its step and cursor, which do not affect a program.
    fn recorded_run(&self) -> Run {
        Run {
            step: String::new(),
            at: 0,
            ..self.edits()
        }
    }

    /// A request to record up to `until`; none if the run has no program or is recorded that far.
    pub fn recording(&self, until: Time) -> Option<RecordingRequest> {
        let is_unneeded = self.run.code.is_empty() || self.is_recorded(until);
        (!is_unneeded).then(|| self.recording_request(until))
    }

    /// The page's next recording request. It covers the whole timeline, and at least reaches the
    /// time at which the run opens. For a [streamed](Self::stream) run it covers the next part, and
    /// stays the same while the current part plays.
    pub fn wanted_recording(&self) -> Option<RecordingRequest> {
        let part = match (self.stream_lead, &self.last_recording) {
            (Some(stream_lead), Some(last_recording)) if !self.needs_recording() => {
                last_recording.until
                    + last_recording
                        .until
                        .since(last_recording.from)
                        .max(stream_lead)
                        .scaled(GROWTH_FACTOR)
            }
            (Some(stream_lead), _) => self.opens_at() + stream_lead,
            (None, _) => Time::MAX,
        };
        self.recording(part.min(self.end()).max(self.opens_at()))
    }

    /// A request for the engine to run other seeds up to `until`; none if the run has no program.
    pub fn recording_of_seeds(&self, until: Time) -> Option<RecordingRequest> {
        (!self.run.code.is_empty()).then(|| self.recording_request(until))
    }

    pub(crate) fn recording_request(&self, until: Time) -> RecordingRequest {
        let pane = |pane: &SessionPane| {
            let commands = pane.lab.commands().into_iter();
            RecordingPane {
                params: pane.lab.values().differences(),
                commands: commands
                    .map(|command| (command.at.as_nanos(), command.text))
                    .collect(),
            }
        };
        RecordingRequest {
            system: self.setup.info.name.to_owned(),
            code: self.run.code.clone(),
            seed: self.run.seed,
            until: until.as_nanos(),
            panes: self.panes.iter().map(pane).collect(),
            protocol: self.setup.info.source().to_owned(),
        }
    }

    /// Whether the run has a program that it never called.
    pub fn asked_nothing(&self) -> bool {
        let drives = |tape: &Tape| {
            let has_main = |name: &String| name == FunctionSpec::MAIN.name();
            tape.functions.iter().any(has_main) || !tape.commands.is_empty()
        };
        let is_unused =
            |tape: &Rc<Tape>| tape.each.is_empty() && tape.turns.is_empty() && !drives(tape);
        !self.run.code.is_empty()
            && !self.needs_recording()
            && self.setup.tapes.iter().all(is_unused)
    }

    /// A parameter value that would make the run call the learner's program: the parameter, and the
    /// value's name and label. None if there is no such value.
    pub fn asking_choice(&self) -> Option<(&'static ParamSpec, (&'static str, &'static str))> {
        let info = self.setup.info;
        let values = self.values();
        let needs = info.code.as_ref()?.needs;
        info.params.iter().find_map(|param| {
            let ParamKind::Choice { options, .. } = param.kind else {
                return None;
            };
            let asks = |(value, _): &&(&str, &str)| {
                let mut params = values.differences();
                params.retain(|(name, _)| name != param.name);
                params.push((param.name.to_owned(), (*value).to_owned()));
                Values::parse(info.params, &params).is_ok_and(|values| needs(&values).is_some())
            };
            Some((param, *options.iter().find(asks)?))
        })
    }

    /// The time to which the cursor will move once the run is recorded.
    pub fn opens_at(&self) -> Time {
        match self.opening {
            Some((at, _)) => at,
            None => self.target(),
        }
    }

    /// If the run needs a recording, moves the cursor to `moment` once that recording arrives.
    pub fn seek_when_recorded(&mut self, moment: Time) {
        if self.window.is_none() && self.needs_recording() {
            self.opening = Some((moment.min(self.end()), 0));
        }
    }

    /// Drops the pending seek after the run has been replaced, unless it is a link's opening time.
    pub(crate) fn forget_pending_seek(&mut self) {
        if self.last_recording.is_some() || self.run.code.is_empty() {
            self.opening = None;
        }
    }

    /// Replays a recording of this run. The cursor stays where it was or, if the run has just been
    /// opened, moves to the run's saved time.
    ///
    /// # Errors
    /// Never, if the recording is of this run.
    pub fn play(&mut self, recorded: Recorded) -> Result<(), RunError> {
        let cursor = self.target();
        let from = self.opens_at();
        let panes = recorded.panes.into_iter();
        let (tapes, printed) = panes.map(|pane| (Rc::new(pane.tape), pane.printed)).unzip();
        self.setup.tapes = tapes;
        let until = Time::from_nanos(recorded.until);
        let mut tapes = self.panes.iter().zip(&self.setup.tapes);
        if self.stream_lead.is_some()
            && self.is_recorded(cursor)
            && tapes.all(|(pane, tape)| pane.lab.extend_tape(tape))
            && let Some(last_recording) = &mut self.last_recording
        {
            last_recording.until = until;
            last_recording.printed = printed;
            return Ok(());
        }
        self.restart(&self.edits())?;
        self.last_recording = Some(LastRecording {
            from,
            run: self.recorded_run(),
            until,
            has_failed: false,
            printed,
        });
        match self.opening.take() {
            Some((at, steps)) => self.open_at(at, steps),
            None => self.return_to(cursor),
        }
        Ok(())
    }

    /// Plays a run up to the failure of its program, and leaves the cursor there. The timeline ends
    /// at that moment until the run is changed.
    ///
    /// # Errors
    /// As [`Session::play`].
    pub fn play_until_failure(&mut self, recorded: Recorded) -> Result<(), RunError> {
        self.opening = Some((Time::from_nanos(recorded.until), 0));
        self.play(recorded)?;
        if let Some(last_recording) = &mut self.last_recording {
            last_recording.has_failed = true;
        }
        Ok(())
    }

    /// When the run's program failed, if it did.
    pub fn failed_at(&self) -> Option<Time> {
        let last_recording = self.last_recording.as_ref()?;
        (last_recording.has_failed && last_recording.run == self.recorded_run())
            .then_some(last_recording.until)
    }

    /// Whether a run may end where its program fails. It may not while a goal confines the
    /// timeline, because a goal needs the whole of its period.
    pub fn can_end_early(&self) -> bool {
        self.window.is_none()
    }

    /// A pane's run with other parameters, at time zero with its commands placed. Any program plays
    /// the pane's own tape, which is valid only for the pane's original run.
    ///
    /// # Errors
    /// A command that is refused under the parameters.
    pub fn like(&self, pane: usize, values: &Values) -> Result<Lab, RunError> {
        let lab = self.setup.start(&self.run, pane, values)?;
        let commands = self.lab(pane).commands().into_iter();
        let commands: Vec<_> = commands
            .map(|command| (command.at.as_nanos(), command.text))
            .collect();
        let mut lab = place_on(lab, &commands)?;
        self.setup
            .player(&self.run, pane)
            .drive(&mut lab, Time::MAX);
        Ok(lab)
    }

    /// Reverts the last change after it made the program fail, so that the previous recording is
    /// valid again. False if there was no change.
    pub fn take_back(&mut self) -> bool {
        // Extending the timeline is a change too, but the undo history does not record it.
        if let Some(until) = self
            .last_recording
            .as_ref()
            .map(|last_recording| last_recording.until)
            && self.extended > until
            && self.is_recorded(until)
        {
            self.extended = until;
            self.opening = None;
            return true;
        }
        let before = self.undo.pop();
        let is_reverted = before.is_some_and(|before| self.swap(&before));
        // The change may have extended the timeline as well.
        if let Some(last_recording) = self
            .last_recording
            .as_ref()
            .filter(|last_recording| is_reverted && !last_recording.has_failed)
        {
            self.extended = self.extended.min(last_recording.until);
            self.opening = None;
        }
        is_reverted
    }
}

impl Setup {
    /// Starts a pane's run. With a program, it plays the pane's tape.
    pub(crate) fn start(&self, run: &Run, pane: usize, values: &Values) -> Result<Lab, RunError> {
        let code = self.info.code.as_ref();
        if run.code.is_empty() {
            return match code.and_then(|code| Some((code, (code.needs)(values)?))) {
                Some((code, function)) => Err(self.missing_program_error(code, function, values)),
                None => Ok((self.info.start)(values, run.seed)),
            };
        }
        let code = code.ok_or(RunError::NoProgram {
            system: self.info.name,
        })?;
        Ok((code.start)(
            values,
            run.seed,
            Rc::new(self.player(run, pane)),
        ))
    }

    /// Plays a pane's tape; an empty one if the run has no program.
    pub(crate) fn player(&self, run: &Run, pane: usize) -> TapePlayer {
        let tape = self.tapes.get(pane).filter(|_| !run.code.is_empty());
        TapePlayer::new(tape.cloned().unwrap_or_default())
    }

    /// The error for a missing program. It names the first parameter whose removal would make the
    /// program unnecessary.
    fn missing_program_error(
        &self,
        code: &CodeSpec,
        function: &'static str,
        values: &Values,
    ) -> RunError {
        let mut usages = code.functions.iter().map(|spec| (spec.name(), spec.usage));
        let usage = usages.find(|(name, _)| *name == function);
        let params = values.differences();
        let without = |index: usize| {
            let mut others = params.clone();
            others.remove(index);
            let values = Values::parse(self.info.params, &others).ok()?;
            (code.needs)(&values)
                .is_none()
                .then(|| params[index].clone())
        };
        let (name, value) = (0..params.len()).find_map(without).unwrap_or_default();
        RunError::NeedsProgram {
            usage: usage.map_or(function, |(_, usage)| usage),
            name,
            value,
        }
    }
}
