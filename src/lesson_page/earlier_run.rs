//! Records the earlier run of a link's comparison, if it has a program.

use std::cell::RefCell;
use std::rc::Rc;

use faultline_run::{EngineReply, EngineRequest, Recorded, RecordingRequest};
use wasm_bindgen_futures::spawn_local;
use yew::Callback;

use crate::workspace::code::wire::{WorkerConnection, WorkerEvent};

/// Records in a worker of its own, so that the reader's next change need not wait for it.
pub fn record(request: RecordingRequest, on_done: Callback<Option<Recorded>>) {
    // The listener keeps the connection alive until the reply has come.
    let connection = Rc::new(RefCell::new(None::<WorkerConnection>));
    let held = Rc::clone(&connection);
    let on_reply = on_done.clone();
    let listener = move |event: WorkerEvent| {
        let recorded = match event {
            WorkerEvent::Loading(_) | WorkerEvent::Progress(_) => return,
            WorkerEvent::EngineReply(_, EngineReply::Recorded(recorded)) => recorded.ok(),
            WorkerEvent::EngineReply(..) | WorkerEvent::Failed(_) => None,
        };
        on_reply.emit(recorded);
        // A listener must not be dropped while it runs.
        let finished = held.take();
        spawn_local(async move { drop(finished) });
    };
    match WorkerConnection::new(listener) {
        Some(mut wire) => {
            wire.send(&EngineRequest::Record(request));
            connection.replace(Some(wire));
        }
        None => on_done.emit(None),
    }
}
