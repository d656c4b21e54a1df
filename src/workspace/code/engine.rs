//! The client of the editor's engine worker, and the callbacks that wait for it.
//!
//! One recording runs at a time. If the run changes meanwhile, only the newest request matters: the
//! running recording is cancelled if it has taken long, and otherwise finishes and is discarded.

use std::cell::RefCell;

use faultline_run::{EngineReply, EngineRequest, ProgramError, Recorded, RecordingRequest};
use faultline_session::Session;
use faultline_sim::Time;
use gloo_timers::callback::Timeout;
use wasm_bindgen_futures::spawn_local;
use yew::Callback;

use super::wire::{self, Failure, Loading, WorkerConnection, WorkerEvent};
use crate::app::{dom, warm_up};

/// A recording that has taken this long is cancelled when a newer one is requested.
const CANCEL_AFTER_MS: f64 = 700.0;
/// When a program fails, its run is recorded again up to the error, so that the stage can show it.
/// This is skipped if the run took longer than this to fail.
const REPEAT_MAX_MS: f64 = 10_000.0;

/// The outcome of a recording.
#[derive(Clone, Debug, PartialEq)]
pub enum Outcome {
    /// The recording, and the milliseconds that it took.
    Recorded(Recorded, f64),
    /// The program's error.
    Fault(ProgramError),
    /// The program's error, with the run recorded up to it.
    Raised(ProgramError, Recorded),
    /// The reader stopped it.
    Stopped,
    /// The engine did not answer; holds the reason.
    EngineFailed(String),
}

/// The engine's current activity.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct EngineStatus {
    /// A program runs, or waits for the engine.
    pub runs: bool,
    /// How much of it is done, from 0 to 1.
    pub done: f64,
    /// The engine's loading progress.
    pub loading: Option<Loading>,
}

struct Job {
    id: u32,
    recording: RecordingRequest,
    since_ms: f64,
    /// When the engine began this job, which may be long after it was requested.
    began_ms: Option<f64>,
    done: f64,
    callback: Callback<Outcome>,
    /// The program's error, kept while the run is recorded again up to that error.
    fault: Option<ProgramError>,
    /// A copy of the run, and a time. As a warm-up, the recording is played on the copy up to that
    /// time before it is delivered.
    rehearsal: Option<(Session, Time)>,
}

#[derive(Default)]
struct Client {
    wire: Option<WorkerConnection>,
    loading: Option<Loading>,
    /// Whether this worker replaces one that was ended. If so, its loading status must not hide the
    /// reason why the old one ended.
    is_replacement: bool,
    job: Option<Job>,
    next: Option<(RecordingRequest, Callback<Outcome>)>,
    /// The last request that failed, which would fail again if repeated.
    failed: Option<RecordingRequest>,
    checking: Option<(u32, Callback<Option<ProgramError>>)>,
    watcher: Option<Callback<EngineStatus>>,
    stage_watcher: Option<Callback<EngineStatus>>,
    is_prepared: bool,
}

thread_local! {
    /// The client of the engine's worker. It is global because all lessons share that worker.
    static CLIENT: RefCell<Client> = RefCell::default();
}

/// Records a run, unless that is under way or has failed.
pub fn record(recording: RecordingRequest, callback: Callback<Outcome>) {
    let has_started = CLIENT.with_borrow_mut(|client| {
        if client.failed.as_ref() == Some(&recording) {
            return false;
        }
        client.failed = None;
        client.next = None;
        let is_busy = client.wire.as_ref().is_some_and(WorkerConnection::is_busy);
        match &client.job {
            Some(job) if job.recording == recording => return false,
            Some(job) if can_switch(&job.recording, &recording) => {}
            Some(job) if is_busy && dom::clock_ms() - job.since_ms < CANCEL_AFTER_MS => {
                client.next = Some((recording, callback));
                return false;
            }
            // The worker is busy with a slow recording or a syntax check. The new run waits for
            // neither, so replace the worker.
            _ if is_busy => client.replace_worker(),
            _ => {}
        }
        client.start(recording, callback);
        true
    });
    if has_started {
        notify();
    }
}

/// Has the recording that is under way played on a copy of its run first, as a [`warm_up`].
pub fn rehearse_on(copy: Session, until: Time) {
    CLIENT.with_borrow_mut(|client| {
        if let Some(job) = &mut client.job {
            job.rehearsal = Some((copy, until));
        }
    });
}

/// Whether the worker can switch from the running recording to the next one by itself. It then need
/// not be replaced, and keeps its checkpoints.
fn can_switch(running: &RecordingRequest, next: &RecordingRequest) -> bool {
    !running.protocol.is_empty() && running.panes.len() == 1 && running.code == next.code
}

/// Preloads the engine for the learner's first move in a protocol. The stage's waiting notice
/// normally does this, but never appears if a tape supplied the run while an incident's console was
/// loading.
pub fn prepare() {
    CLIENT.with_borrow_mut(|client| {
        if !std::mem::replace(&mut client.is_prepared, true) {
            client.preload();
        }
    });
}

/// Tells the worker where the cursor is. The worker keeps its own copy of the run at that time, so
/// that it can quickly record a change that the learner makes there.
pub fn follow(cursor_nanos: u64) {
    CLIENT.with_borrow(|client| {
        if let Some(wire) = &client.wire {
            wire.set_cursor(cursor_nanos);
        }
    });
}

/// Allows the last failed request to be recorded again; `record` otherwise ignores a repeat of it.
/// Call this once the change that caused the failure has been undone.
pub fn forget_failure() {
    CLIENT.with_borrow_mut(|client| client.failed = None);
}

/// Ends what runs, at once.
pub fn stop() {
    CLIENT.with_borrow_mut(Client::replace_worker);
    finish(Outcome::Stopped);
}

/// Checks a program for errors without running it. Only the latest text gets a reply, and none does
/// while a program is running.
pub fn check(system: &str, code: String, callback: Callback<Option<ProgramError>>) {
    CLIENT.with_borrow_mut(|client| {
        if client.job.is_none() {
            let system = system.to_owned();
            let id = client.send(&EngineRequest::Check { system, code });
            client.checking = id.map(|id| (id, callback));
        }
    });
}

/// Subscribes to the engine's activity, and returns the current state. Only an editor subscribes,
/// so this also starts loading the engine in the background.
pub fn watch(callback: Callback<EngineStatus>) -> EngineStatus {
    CLIENT.with_borrow_mut(|client| {
        client.watcher = Some(callback);
        client.preload();
        client.engine_status()
    })
}

/// Like [`watch`], for a protocol's stage, where any change to the run needs the engine.
pub fn preload_and_watch_stage(callback: Callback<EngineStatus>) -> EngineStatus {
    CLIENT.with_borrow_mut(Client::preload);
    watch_stage(callback)
}

/// Subscribes the stage to the engine's activity without loading the engine, which a tape may make
/// unnecessary.
pub fn watch_stage(callback: Callback<EngineStatus>) -> EngineStatus {
    CLIENT.with_borrow_mut(|client| {
        client.stage_watcher = Some(callback);
        client.engine_status()
    })
}

fn notify() {
    let (watchers, engine_status) = CLIENT.with_borrow(|client| {
        let watchers = [client.watcher.clone(), client.stage_watcher.clone()];
        (watchers, client.engine_status())
    });
    for watcher in watchers.into_iter().flatten() {
        watcher.emit(engine_status);
    }
}

/// Ends the job with this outcome. If a newer job is waiting, discards the outcome and starts it.
fn finish(outcome: Outcome) {
    let callback = CLIENT.with_borrow_mut(|client| {
        let job = client.job.take()?;
        if let Some((recording, callback)) = client.next.take()
            && !matches!(outcome, Outcome::Stopped)
        {
            client.start(recording, callback);
            return None;
        }
        if !matches!(outcome, Outcome::Recorded(..) | Outcome::Raised(..)) {
            client.failed = Some(job.recording);
        }
        Some(job.callback)
    });
    notify();
    if let Some(callback) = callback {
        callback.emit(outcome);
    }
}

fn handle_event(event: WorkerEvent) {
    match event {
        WorkerEvent::Loading(loading) => CLIENT.with_borrow_mut(|client| {
            // The wait for the build is not part of a run's time.
            if let (Some(Loading::AwaitsBuild), Some(job)) = (client.loading, &mut client.job) {
                job.since_ms = dom::clock_ms();
            }
            client.loading = loading;
        }),
        WorkerEvent::Progress(done) => CLIENT.with_borrow_mut(|client| {
            if let Some(job) = &mut client.job {
                job.done = done;
                job.began_ms.get_or_insert_with(dom::clock_ms);
            }
        }),
        WorkerEvent::EngineReply(id, EngineReply::Recorded(result)) => on_recorded(id, result),
        WorkerEvent::EngineReply(id, EngineReply::Checked(fault)) => checked(id, fault),
        WorkerEvent::EngineReply(..) => {
            finish(Outcome::EngineFailed(wire::OTHER_VERSION.to_owned()))
        }
        WorkerEvent::Failed(failure) => failed(failure),
    }
    notify();
}

fn on_recorded(id: u32, result: Result<Recorded, ProgramError>) {
    let job = CLIENT.with_borrow_mut(|client| {
        let job = client.job.as_mut().filter(|job| job.id == id)?;
        let rehearsal = job.rehearsal.take();
        Some((
            job.since_ms,
            job.fault.take(),
            rehearsal.map(|rehearsal| (rehearsal, job.recording.clone())),
        ))
    });
    let Some((since_ms, fault, rehearsal)) = job else {
        return;
    };
    if let Some(fault) = fault {
        return finish(match result {
            Ok(recorded) => Outcome::Raised(fault, recorded),
            Err(_) => Outcome::Fault(fault),
        });
    }
    let took_ms = dom::clock_ms() - since_ms;
    match (result, rehearsal) {
        (Err(fault), _) => {
            if !CLIENT.with_borrow_mut(|client| client.record_until(&fault)) {
                finish(Outcome::Fault(fault));
            }
        }
        (Ok(recorded), None) => finish(Outcome::Recorded(recorded, took_ms)),
        (Ok(recorded), Some(((mut copy, until), recording_request))) => spawn_local(async move {
            dom::yield_to_browser().await;
            if copy.play(recorded.clone()).is_ok() {
                copy.seek(until, 0);
                warm_up::settle(&mut copy).await;
                warm_up::stage(&copy).await;
            }
            // Another job may have taken over, even with the same id in a new worker.
            let is_same = |job: &Job| job.id == id && job.recording == recording_request;
            if CLIENT.with_borrow(|client| client.job.as_ref().is_some_and(is_same)) {
                finish(Outcome::Recorded(recorded, took_ms));
            }
        }),
    }
}

fn checked(id: u32, fault: Option<ProgramError>) {
    let pending =
        CLIENT.with_borrow_mut(|client| client.checking.take_if(|(request, _)| *request == id));
    if let Some((_, callback)) = pending {
        callback.emit(fault);
    }
}

fn failed(failure: Failure) {
    let line = failure.line.max(1);
    let fault = ProgramError {
        line,
        column: 1,
        end_line: line,
        end_column: 1,
        message: failure.message,
        ..ProgramError::default()
    };
    if failure.by_program {
        checked(failure.id, Some(fault.clone()));
    }
    CLIENT.with_borrow_mut(|client| {
        if failure.by_program {
            client.replace_worker();
        } else {
            // Do not replace the worker, because loading the engine again right away would fail
            // too.
            client.end_worker();
        }
        // If the failure belongs to an earlier request, the current job was only queued behind it,
        // so start that job again instead of failing it.
        if let Some(job) = &client.job
            && ![0, job.id].contains(&failure.id)
        {
            let queued = (job.recording.clone(), job.callback.clone());
            client.next.get_or_insert(queued);
        }
    });
    finish(match failure.line {
        0 => Outcome::EngineFailed(fault.message),
        _ => Outcome::Fault(fault),
    });
}

impl Client {
    fn engine_status(&self) -> EngineStatus {
        let runs = self.job.is_some();
        EngineStatus {
            runs,
            done: self.job.as_ref().map_or(0.0, |job| job.done),
            loading: self.loading.filter(|_| runs || !self.is_replacement),
        }
    }

    fn start(&mut self, recording: RecordingRequest, callback: Callback<Outcome>) {
        let id = self.send(&EngineRequest::Record(recording.clone()));
        if id.is_none() {
            // Later, because the client is borrowed now.
            Timeout::new(0, || failed(Failure::load_failed(0))).forget();
        }
        self.job = Some(Job {
            id: id.unwrap_or_default(),
            recording,
            since_ms: dom::clock_ms(),
            began_ms: None,
            done: 0.0,
            callback,
            fault: None,
            rehearsal: None,
        });
    }

    /// Asks the engine to record the failed job's run again, up to its error. Returns false if that
    /// is not worth the wait, such as when the run was slow or a newer request is waiting.
    fn record_until(&mut self, fault: &ProgramError) -> bool {
        let (Some(job), Some(wire), None) = (&mut self.job, &mut self.wire, &self.next) else {
            return false;
        };
        let is_quick = |began_ms| dom::clock_ms() - began_ms < REPEAT_MAX_MS;
        if job.began_ms.is_some_and(is_quick) {
            job.id = wire.send_as("failed", &job.recording);
            job.fault = Some(fault.clone());
        }
        job.fault.is_some()
    }

    fn end_worker(&mut self) {
        self.wire = None;
        self.loading = None;
        self.checking = None;
    }

    /// Ends the worker, and prepares a fresh one for the next run.
    fn replace_worker(&mut self) {
        self.end_worker();
        self.is_replacement = true;
        if self.watcher.is_some() || self.stage_watcher.is_some() {
            self.preload();
        }
    }

    fn preload(&mut self) {
        if let Some(wire) = self.connect() {
            wire.preload();
        }
    }

    /// Sends a request and returns its id; none where the browser refuses a worker.
    fn send(&mut self, request: &EngineRequest) -> Option<u32> {
        self.connect().map(|wire| wire.send(request))
    }

    fn connect(&mut self) -> Option<&mut WorkerConnection> {
        if self.wire.is_none() {
            self.wire = WorkerConnection::new(handle_event);
        }
        self.wire.as_mut()
    }
}
