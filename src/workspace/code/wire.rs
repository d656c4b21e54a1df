//! The connection to a Web Worker that has the engine. `static/code/worker.js` lists its messages.

use std::cell::Cell;
use std::rc::Rc;

use faultline_run::{EngineReply, EngineRequest};
use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use js_sys::{Object, Reflect, Uint8Array};
use serde::Serialize;
use serde::de::DeserializeOwned;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{MessageEvent, Worker, WorkerOptions, WorkerType};

use super::address;
use crate::app::dom;
use crate::content::LoadFailed;

/// The watchdog timeout between progress reports; it does not apply while the engine loads. The
/// engine normally stops a slow program sooner and reports the line, but it cannot interrupt a
/// single long operation.
const WATCHDOG_MS: u32 = 20_000;

/// The message for an engine that cannot be started.
pub fn start_error() -> &'static str {
    // A frame that its host page has sandboxed has the origin "null".
    if dom::window().origin() == "null" {
        FORBIDDEN
    } else {
        DID_NOT_LOAD
    }
}

const DID_NOT_LOAD: &str =
    "The simulation engine did not load. Check your connection and try again.";
const FORBIDDEN: &str = "The page that embeds this lesson does not allow programs to run. Open \
     the lesson in its own window.";
/// The message for an engine that does not understand the page.
pub const OTHER_VERSION: &str =
    "The simulation engine and this page are different versions. Reload the page.";
const TIMED_OUT: &str = "The program took too long and was stopped.";

/// The message shown while a development server builds the engine.
pub const AWAITS_BUILD: &str = "Waiting for the build. Python starts by itself.";

/// How far the engine is from being ready.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Loading {
    /// A development server is still building the engine.
    AwaitsBuild,
    /// The fraction of the engine that has been downloaded, from 0 to 1.
    Downloading(f64),
}

/// A worker's reply to a request.
pub trait Reply: DeserializeOwned + 'static {
    /// Stands in for an answer that cannot be read.
    fn unknown() -> Self;
}

impl Reply for EngineReply {
    fn unknown() -> Self {
        Self::Unknown
    }
}

impl<T: DeserializeOwned + 'static> Reply for Result<T, String> {
    fn unknown() -> Self {
        Err(OTHER_VERSION.to_owned())
    }
}

/// A message from a worker.
pub enum WorkerEvent<R = EngineReply> {
    /// The engine's loading progress; `None` once loading is over.
    Loading(Option<Loading>),
    /// How much of a request is done, from 0 to 1.
    Progress(f64),
    /// The reply to the request with this id.
    EngineReply(u32, R),
    /// The worker must be replaced.
    Failed(Failure),
}

/// Why a worker cannot go on.
pub struct Failure {
    /// The request that it was working on; 0 if the worker itself did not start.
    pub id: u32,
    /// The program's line, from 1; 0 if it is not known.
    pub line: u32,
    /// Whether the program caused it, rather than an engine that did not load.
    pub by_program: bool,
    /// Complete sentences if `line` is 0; otherwise a clause that follows "Line N: ".
    pub message: String,
}

impl Failure {
    /// An engine that did not load.
    pub fn load_failed(id: u32) -> Self {
        Self {
            by_program: false,
            ..Self::of_program(id, 0, start_error().to_owned())
        }
    }

    fn of_program(id: u32, line: u32, message: String) -> Self {
        Self {
            id,
            line,
            by_program: true,
            message,
        }
    }

    /// The message with its line, if that is known.
    pub fn sentence(self) -> String {
        match self.line {
            0 => self.message,
            line => format!("Line {line}: {}.", self.message),
        }
    }
}

/// A worker, which is terminated when this is dropped.
pub struct WorkerConnection {
    worker: Worker,
    last_id: u32,
    /// Set while the engine runs a request.
    watchdog: Rc<Cell<Option<Timeout>>>,
    _listeners: [EventListener; 2],
}

impl WorkerConnection {
    /// Starts a worker; none where the browser refuses.
    pub fn new(notify: impl Fn(WorkerEvent) + 'static) -> Option<Self> {
        Self::with_python(notify)
    }

    /// Starts a Python worker whose replies have the type `R`.
    pub fn with_python<R: Reply>(notify: impl Fn(WorkerEvent<R>) + 'static) -> Option<Self> {
        Self::start::<R>(&address("worker.js"), Rc::new(notify))
    }

    /// Starts the page's own program in a worker, where it speaks the same protocol.
    pub fn without_python<R: Reply>(notify: impl Fn(WorkerEvent<R>) + 'static) -> Option<Self> {
        let is_compressed = cfg!(feature = "split").into();
        Self::start::<R>(&crate::content::address("sweep/worker.js"), Rc::new(notify))
            .filter(|wire| wire.worker.post_message(&is_compressed).is_ok())
    }

    fn start<R: Reply>(script: &str, notify: Rc<dyn Fn(WorkerEvent<R>)>) -> Option<Self> {
        let options = WorkerOptions::new();
        options.set_type(WorkerType::Module);
        let worker = Worker::new_with_options(script, &options).ok()?;
        let watchdog = Rc::<Cell<Option<Timeout>>>::default();
        let timer = watchdog.clone();
        let on_error = notify.clone();
        let message = EventListener::new(&worker, "message", move |event| {
            let Some(event) = event.dyn_ref() else { return };
            let (id, worker_event) = decode::<R>(event);
            timer.set(matches!(worker_event, WorkerEvent::Progress(_)).then(|| {
                let notify = notify.clone();
                let timeout = Failure::of_program(id, 0, TIMED_OUT.to_owned());
                Timeout::new(WATCHDOG_MS, move || notify(WorkerEvent::Failed(timeout)))
            }));
            notify(worker_event);
        });
        let error = EventListener::new(&worker, "error", move |_| on_error(load_failed(0)));
        Some(Self {
            worker,
            last_id: 0,
            watchdog,
            _listeners: [message, error],
        })
    }

    /// Has the worker load the engine in the background.
    pub fn preload(&self) {
        let _ = self.worker.post_message(&Object::new());
    }

    /// Gives the worker the time in its latest run at which the next change is likely.
    pub fn set_cursor(&self, nanos: u64) {
        let _ = self.worker.post_message(&(nanos as f64).into());
    }

    /// Sends a request, which replaces any that the engine has not begun. Returns its id.
    pub fn send(&mut self, request: &EngineRequest) -> u32 {
        self.send_as("bytes", request)
    }

    /// Sends any kind of request, in the message field named `field`. Returns its id.
    pub fn send_as(&mut self, field: &str, request: &impl Serialize) -> u32 {
        self.last_id += 1;
        let message = Object::new();
        let bytes = postcard::to_vec(request).unwrap_or_default();
        let bytes = Uint8Array::from(&bytes[..]);
        let _ = Reflect::set(&message, &"id".into(), &self.last_id.into());
        let _ = Reflect::set(&message, &field.into(), &bytes);
        let _ = self.worker.post_message(&message);
        self.last_id
    }

    /// Whether the engine is running a request, so that the worker cannot take another.
    pub fn is_busy(&self) -> bool {
        let timer = self.watchdog.take();
        let is_busy = timer.is_some();
        self.watchdog.set(timer);
        is_busy
    }
}

impl Drop for WorkerConnection {
    fn drop(&mut self) {
        self.worker.terminate();
    }
}

fn load_failed<R>(id: u32) -> WorkerEvent<R> {
    LoadFailed::announced();
    WorkerEvent::Failed(Failure::load_failed(id))
}

/// A worker's message, and the id of the request that it is about.
fn decode<R: Reply>(event: &MessageEvent) -> (u32, WorkerEvent<R>) {
    let data = event.data();
    let field = |name: &str| Reflect::get(&data, &JsValue::from_str(name)).unwrap_or_default();
    let number = |name: &str| field(name).as_f64().unwrap_or_default() as u32;
    let id = number("id");
    let worker_event = if field("awaitsBuild").is_truthy() {
        WorkerEvent::Loading(Some(Loading::AwaitsBuild))
    } else if id == 0 {
        WorkerEvent::Loading(field("loading").as_f64().map(Loading::Downloading))
    } else if let Some(done) = field("done").as_f64() {
        WorkerEvent::Progress(done)
    } else if let Some(message) = field("crash").as_string() {
        WorkerEvent::Failed(Failure::of_program(id, number("line"), message))
    } else if let Ok(bytes) = field("bytes").dyn_into::<Uint8Array>() {
        let reply = postcard::from_bytes(&bytes.to_vec());
        WorkerEvent::EngineReply(id, reply.unwrap_or_else(|_| R::unknown()))
    } else if let Some(message) = field("why").as_string() {
        WorkerEvent::Failed(Failure {
            message,
            ..Failure::load_failed(id)
        })
    } else {
        load_failed(id)
    };
    (id, worker_event)
}
