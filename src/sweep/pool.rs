//! The Web Workers that perform a sweep's runs, one run each at a time.

use faultline_experiments::sweeps::Curves;
use faultline_run::{EngineReply, EngineRequest};
use yew::Callback;

use crate::app::dom;
use crate::workspace::code::wire::{self, Loading, WorkerConnection, WorkerEvent};

/// The most workers to start, since each holds its own copy of the simulator.
const MAX_WORKERS: f64 = 4.0;

pub struct Pool {
    workers: Vec<Worker>,
    last_id: u32,
    notify: Callback<(u32, WorkerEvent)>,
    /// The Python engine's loading progress.
    pub loading: Option<Loading>,
    /// Why the work has ended early.
    pub error: Option<String>,
}

struct Worker {
    id: u32,
    wire: WorkerConnection,
    run: Option<usize>,
}

impl Pool {
    /// The workers' messages go to the callback, which should pass them to [`Pool::handle_event`].
    pub fn new(notify: Callback<(u32, WorkerEvent)>) -> Self {
        Self {
            workers: Vec::new(),
            last_id: 0,
            notify,
            loading: None,
            error: None,
        }
    }

    pub fn is_busy(&self) -> bool {
        self.workers.iter().any(|worker| worker.run.is_some())
    }

    /// Ends the runs in progress. Idle workers stay for the next sweep.
    pub fn stop(&mut self) {
        self.workers.retain(|worker| worker.run.is_none());
        self.loading = None;
    }

    /// Starts the runs that have no result yet.
    pub fn start(&mut self, curves: &Curves) {
        self.stop();
        self.error = None;
        let worker_count = if curves.has_program() {
            // Use one worker, because the Python engine takes too much memory to run several.
            1
        } else {
            (dom::window().navigator().hardware_concurrency() - 1.0).clamp(1.0, MAX_WORKERS)
                as usize
        };
        while self.workers.len() < worker_count.min(curves.pending().count()) {
            match self.connect(curves.has_program()) {
                Some(worker) => self.workers.push(worker),
                None => return self.abort(wire::start_error()),
            }
        }
        self.assign_runs(curves);
    }

    fn connect(&mut self, needs_python: bool) -> Option<Worker> {
        self.last_id += 1;
        let id = self.last_id;
        let notify = self.notify.clone();
        let notify = move |event| notify.emit((id, event));
        let wire = if needs_python {
            WorkerConnection::new(notify)?
        } else {
            WorkerConnection::without_python(notify)?
        };
        Some(Worker {
            id,
            wire,
            run: None,
        })
    }

    fn assign_runs(&mut self, curves: &Curves) {
        let taken: Vec<_> = self
            .workers
            .iter()
            .filter_map(|worker| worker.run)
            .collect();
        let idle = self
            .workers
            .iter_mut()
            .filter(|worker| worker.run.is_none());
        for (worker, run) in idle.zip(curves.pending().filter(|run| !taken.contains(run))) {
            let recording = curves.request(run);
            worker.wire.send(&EngineRequest::Outcomes {
                to: recording.seed,
                recording,
            });
            worker.run = Some(run);
        }
    }

    /// Records a worker's result, and gives it the next run.
    pub fn handle_event(&mut self, id: u32, event: WorkerEvent, curves: &mut Curves) {
        let Some(worker) = self.workers.iter_mut().find(|worker| worker.id == id) else {
            return;
        };
        match event {
            WorkerEvent::Loading(loading) => self.loading = loading,
            WorkerEvent::Progress(_) => {}
            WorkerEvent::EngineReply(_, EngineReply::Outcomes { outcomes, fault }) => {
                let result = match fault {
                    Some(fault) if fault.line <= 1 => Err(fault.message),
                    Some(fault) => Err(format!("line {}: {}", fault.line, fault.message)),
                    None => Ok(outcomes
                        .into_iter()
                        .flat_map(|outcome| outcome.panes)
                        .next()
                        .unwrap_or_default()),
                };
                if let Some(run) = worker.run.take() {
                    curves.record(run, result);
                }
                self.assign_runs(curves);
            }
            WorkerEvent::EngineReply(..) => self.abort(wire::OTHER_VERSION),
            WorkerEvent::Failed(failure) => {
                // Record the failure, so that continuing the sweep skips the run that crashed the
                // worker.
                if let Some(run) = worker.run.filter(|_| failure.by_program) {
                    curves.record(run, Err(failure.message.clone()));
                }
                self.abort(&failure.sentence());
            }
        }
    }

    fn abort(&mut self, why: &str) {
        self.workers.clear();
        self.loading = None;
        self.error = Some(why.to_owned());
    }
}
