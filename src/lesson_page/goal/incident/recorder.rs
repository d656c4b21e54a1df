//! The worker that records an incident's benchmarks: the runs that the learner's response is
//! compared with, such as doing nothing.

use std::cell::Cell;
use std::rc::Rc;
use std::task::Poll;

use faultline_page::incident::Recorder;
use faultline_run::{EngineReply, EngineRequest, Recorded, RecordingRequest};
use yew::Callback;

use crate::workspace::code::wire::{WorkerConnection, WorkerEvent};

pub struct WorkerRecorder {
    wire: Option<WorkerConnection>,
    reply: Rc<Cell<Option<WorkerEvent>>>,
    wake: Callback<()>,
}

impl WorkerRecorder {
    /// `wake` is called when a recording has ended.
    pub fn new(wake: Callback<()>) -> Self {
        Self {
            wire: None,
            reply: Rc::default(),
            wake,
        }
    }

    fn connect(&self) -> Option<WorkerConnection> {
        let reply = Rc::clone(&self.reply);
        let wake = self.wake.clone();
        WorkerConnection::new(move |event| {
            if matches!(event, WorkerEvent::EngineReply(..) | WorkerEvent::Failed(_)) {
                reply.set(Some(event));
                wake.emit(());
            }
        })
    }
}

impl Recorder for WorkerRecorder {
    fn start(&mut self, request: RecordingRequest) -> bool {
        self.wire = self.wire.take().or_else(|| self.connect());
        if let Some(wire) = &mut self.wire {
            wire.send(&EngineRequest::Record(request));
        }
        self.wire.is_some()
    }

    fn poll(&mut self) -> Poll<Option<Recorded>> {
        match self.reply.take() {
            None => Poll::Pending,
            Some(WorkerEvent::EngineReply(_, EngineReply::Recorded(Ok(recorded)))) => {
                Poll::Ready(Some(recorded))
            }
            Some(_) => {
                self.wire = None;
                Poll::Ready(None)
            }
        }
    }

    fn finish(&mut self) {
        self.wire = None;
    }
}
