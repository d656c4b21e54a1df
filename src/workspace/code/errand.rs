//! Background requests to the Python engine, in a worker of their own, so that the reader's next
//! change need not wait for them.

use std::cell::Cell;
use std::future::poll_fn;
use std::rc::Rc;
use std::task::{Poll, Waker};

use faultline_run::{EngineReply, EngineRequest, Recorded, RecordingRequest};
use serde::Serialize;

use super::wire::{Reply, WorkerConnection, WorkerEvent};

/// A worker that starts with its first request, and ends when this is dropped.
pub struct Errands<R = EngineReply> {
    wire: Option<WorkerConnection>,
    /// The reply to the latest request, which is `None` if the worker has failed.
    reply: Rc<Cell<Poll<Option<R>>>>,
    waker: Rc<Cell<Option<Waker>>>,
}

impl<R> Default for Errands<R> {
    fn default() -> Self {
        Self {
            wire: None,
            reply: Rc::new(Cell::new(Poll::Pending)),
            waker: Rc::default(),
        }
    }
}

impl<R: Reply> Errands<R> {
    /// Sends a request in the message field named `field`, and waits for the reply.
    pub async fn ask(&mut self, field: &str, request: &impl Serialize) -> Option<R> {
        let mut wire = self.wire.take().or_else(|| self.connect())?;
        wire.send_as(field, request);
        let reply = poll_fn(|context| {
            self.waker.set(Some(context.waker().clone()));
            self.reply.replace(Poll::Pending)
        });
        let reply = reply.await?;
        self.wire = Some(wire);
        Some(reply)
    }

    fn connect(&self) -> Option<WorkerConnection> {
        let (reply, waker) = (Rc::clone(&self.reply), Rc::clone(&self.waker));
        WorkerConnection::with_python(move |event| {
            reply.set(Poll::Ready(match event {
                WorkerEvent::Loading(_) | WorkerEvent::Progress(_) => return,
                WorkerEvent::EngineReply(_, reply) => Some(reply),
                WorkerEvent::Failed(_) => None,
            }));
            if let Some(waker) = waker.take() {
                waker.wake();
            }
        })
    }
}

impl Errands {
    /// Records a run; `None` if its program or the engine fails.
    pub async fn record(&mut self, request: RecordingRequest) -> Option<Recorded> {
        match self.ask("bytes", &EngineRequest::Record(request)).await? {
            EngineReply::Recorded(recorded) => recorded.ok(),
            _ => None,
        }
    }
}
