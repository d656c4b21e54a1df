//! Sends the playground's batches of keys to the Python engine's worker, and passes the hashes
//! back.

use faultline_hashes::Playground;
use faultline_lesson::hash_batch::HashedBatch;
use yew::Callback;

use crate::app::dom;
use crate::workspace::code::wire::{self, Loading, WorkerConnection, WorkerEvent};

/// How long to wait for a running batch before restarting is worthwhile. A fresh worker takes about
/// this long to start.
const RESTART_AFTER_MS: f64 = 700.0;

pub type Report = WorkerEvent<Result<HashedBatch, String>>;

pub struct Runner {
    wire: Option<WorkerConnection>,
    on_report: Callback<Report>,
    /// When the last batch was sent.
    sent_ms: f64,
    /// The engine's loading progress.
    pub loading: Option<Loading>,
}

impl Runner {
    /// Creates a runner, which has no worker until its first batch or restart.
    pub fn new(on_report: Callback<Report>) -> Self {
        Self {
            wire: None,
            on_report,
            sent_ms: 0.0,
            loading: None,
        }
    }

    /// Ends whatever runs, and prepares a fresh worker.
    pub fn restart(&mut self) {
        self.wire = None;
        self.loading = None;
        if let Some(wire) = self.connect() {
            wire.preload();
        }
    }

    /// Sends the next batch, if there is one and the engine is free.
    pub fn feed(&mut self, playground: &mut Playground) {
        while let Some(batch) = playground.next_batch() {
            self.sent_ms = dom::clock_ms();
            match self.connect() {
                Some(wire) => _ = wire.send_as("batch", &batch),
                None => playground.engine_failed(0, wire::start_error().to_owned()),
            }
        }
    }

    /// Whether a restart is likely to be quicker than waiting for the running batch.
    pub fn is_stuck(&self) -> bool {
        self.wire.as_ref().is_some_and(WorkerConnection::is_busy)
            && dom::clock_ms() - self.sent_ms > RESTART_AFTER_MS
    }

    pub fn handle_report(&mut self, report: Report, playground: &mut Playground) {
        match report {
            WorkerEvent::Loading(loading) => self.loading = loading,
            WorkerEvent::Progress(_) => {}
            WorkerEvent::EngineReply(_, Ok(response)) => playground.receive(&response),
            WorkerEvent::EngineReply(_, Err(message)) => playground.engine_failed(0, message),
            WorkerEvent::Failed(failure) => {
                self.wire = None;
                self.loading = None;
                playground.engine_failed(failure.line, failure.message);
            }
        }
    }

    fn connect(&mut self) -> Option<&mut WorkerConnection> {
        if self.wire.is_none() {
            let on_report = self.on_report.clone();
            self.wire = WorkerConnection::with_python(move |report| on_report.emit(report));
        }
        self.wire.as_mut()
    }
}
