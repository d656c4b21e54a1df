//! A recording of a Python protocol's run that stays open, so that it can be extended to a later
//! time without running again from the start.

use std::rc::Rc;

use faultline_run::{ProgramError, Recorded, RecordedPane, RecordingRequest, designs};
use faultline_runtime::Lab;
use faultline_runtime::code::Program as _;
use faultline_sim::Time;

use crate::drive::{EVENTS_MAX, too_many_events};
use crate::protocol::Audience;
use crate::record::{Options, Recorder};
use crate::{CodeError, Python, Source, meter, vm};

/// An open recording of a protocol in one pane. Its result is identical to that of
/// [`record`](faultline_run::Engine::record), but it can only run forwards.
///
/// Any other recording on the same thread ends it.
pub struct Live {
    recorder: Rc<Recorder>,
    lab: Lab,
    /// The run up to now, with only the commands that have been applied.
    position: RecordingRequest,
}

/// Whether a recording at a [position](Live::position) can be extended to satisfy a request.
pub fn leads_to(position: &RecordingRequest, request: &RecordingRequest) -> bool {
    let ([recorded], [requested]) = (&position.panes[..], &request.panes[..]) else {
        return false;
    };
    let rest = requested.commands.strip_prefix(&recorded.commands[..]);
    position.until <= request.until
        && rest.is_some_and(|rest| rest.iter().all(|(at, _)| *at >= position.until))
        && (position.seed, &recorded.params) == (request.seed, &requested.params)
        && (&position.system, &position.code) == (&request.system, &request.code)
        && position.protocol == request.protocol
}

impl Live {
    /// Whether a request can be recorded in this way.
    pub fn suits(request: &RecordingRequest) -> bool {
        !request.protocol.is_empty()
            && matches!(&request.panes[..], [pane] if pane.commands.is_sorted_by_key(|(at, _)| *at))
    }

    /// Starts a request's nodes.
    ///
    /// # Errors
    /// The program's error, or a request that does not [suit](Self::suits).
    pub fn start(python: &Python, request: &RecordingRequest) -> Result<Self, ProgramError> {
        let info = request
            .system(python.systems)
            .filter(|_| Self::suits(request));
        let Some((spec, protocol)) = info.and_then(|info| info.code.as_ref().zip(info.protocol))
        else {
            let why = "only a protocol in one pane can be recorded live";
            return Err(python.program_wide_error(why.to_owned()).into());
        };
        let options = Options {
            limits: &python.limits,
            seed: request.seed,
            functions: spec.functions,
            builtins: spec.builtins,
            keeps_tape: true,
            protocol: Some((&protocol.source, Audience::Stage)),
        };
        let mut position = request.clone();
        position.until = 0;
        position.panes[0].commands.clear();
        let live = vm::exclusively(|| {
            let recorder = options.begin(Source {
                name: python.name,
                text: &request.code,
            })?;
            match position.start(python.systems, 0, Some(recorder.clone())) {
                Ok(lab) => Ok(Self {
                    recorder,
                    lab,
                    position,
                }),
                Err(why) => {
                    recorder.end();
                    Err(ProgramError::from(
                        python.program_wide_error(why.to_string()),
                    ))
                }
            }
        })?;
        // The program may raise an exception as it loads, such as to refuse its settings.
        match live.recorder.fault.take() {
            Some(failure) => Err(live.end_with(python, request, failure)),
            None => Ok(live),
        }
    }

    /// Ends the recording because of a failure, and returns that with its advice.
    fn end_with(
        &self,
        python: &Python,
        request: &RecordingRequest,
        mut failure: CodeError,
    ) -> ProgramError {
        (failure.printed, _) = self.recorder.end();
        let mut error = failure.into();
        let advised = self.recorder.take_advice();
        python.try_advice(request, 0, Audience::Stage, advised, &mut error);
        error
    }

    /// The run so far; none once the recording has ended.
    pub fn position(&self) -> Option<&RecordingRequest> {
        (!self.recorder.ended()).then_some(&self.position)
    }

    fn is_before_command(&self, request: &RecordingRequest) -> bool {
        self.next_command(request)
            .is_some_and(|(at, _)| *at == self.position.until)
            && self
                .lab
                .next_time()
                .is_none_or(|next| next > self.lab.now())
    }

    fn next_command<'a>(&self, request: &'a RecordingRequest) -> Option<&'a (u64, String)> {
        let applied = self.position.panes[0].commands.len();
        let next = request.panes.first()?.commands.get(applied);
        next.filter(|(at, _)| *at <= request.until)
    }

    /// Applies the request's next command if that is due, and otherwise runs up to `max_events`
    /// events. Returns whether the request is complete.
    ///
    /// # Errors
    /// The program's error, or a request to which the run so far does not [lead](leads_to). Either
    /// ends the recording.
    pub fn advance(
        &mut self,
        python: &Python,
        request: &RecordingRequest,
        max_events: u64,
    ) -> Result<bool, ProgramError> {
        let reached = vm::exclusively(|| self.run(request, max_events));
        let reached = reached.map_err(|why| python.program_wide_error(why));
        let reached = self.recorder.fault.take().map_or(reached, Err);
        reached.map_err(|failure| self.end_with(python, request, failure))
    }

    fn run(&mut self, request: &RecordingRequest, max_events: u64) -> Result<bool, String> {
        if !self.position().is_some_and(|here| leads_to(here, request)) {
            return Err("the recording cannot go on to this run".to_owned());
        }
        let next = self.next_command(request);
        if let Some(command) = next.filter(|_| self.is_before_command(request)) {
            let now = self.lab.now();
            self.lab.insert(now, &command.1).map_err(|why| why.0)?;
            self.position.panes[0].commands.push(command.clone());
            return Ok(false);
        }
        let stop = next.map_or(request.until, |(at, _)| *at);
        let progress = self.lab.seek(Time::from_nanos(stop), max_events);
        self.position.until = self.lab.now().as_nanos();
        if self.lab.events() > EVENTS_MAX {
            Err(too_many_events())
        } else {
            Ok(progress.reached && next.is_none())
        }
    }

    /// The recording so far.
    pub fn recorded(&self) -> Recorded {
        Recorded {
            until: self.position.until,
            panes: vec![RecordedPane {
                tape: self.recorder.tape(),
                fingerprint: self.lab.fingerprint(),
                steps: meter::steps(),
                printed: meter::printed(),
                figures: designs::figures(&self.lab),
            }],
        }
    }
}

impl Drop for Live {
    fn drop(&mut self) {
        self.recorder.end();
    }
}
