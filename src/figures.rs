//! The simulator behind an article's figures. `static/article/simulator.js` asks for one frame at a
//! time, and owns everything that the reader sees.

use std::cell::Cell;
use std::future::poll_fn;
use std::pin::Pin;
use std::rc::Rc;
use std::task::Poll;

use faultline_run::{EngineReply, EngineRequest, Recorded, RecordingRequest};
use faultline_session::Session;
use faultline_session::reader::figure::{Figure, Width, shapes};
use faultline_session::reader::pacing::{Frame, Pacer};
use faultline_sim::{Span, Time};
use futures_util::task::AtomicWaker;
use js_sys::{Promise, Reflect};
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;

use crate::app::dom;
use crate::content::{LoadFailed, fetch, load_system};
use crate::lazy::lazy;
use crate::workspace::code::wire::{WorkerConnection, WorkerEvent};

/// The number of events to process before yielding to the browser.
const EVENTS_PER_BATCH: u64 = 4_000;
const LOAD_FAILED: &str = "The simulation did not load. Check your connection and try again.";

#[wasm_bindgen]
extern "C" {
    /// The article that has started the program.
    pub type Host;
    /// Hands over the answer to the last request, and resolves to the next.
    #[wasm_bindgen(method)]
    fn exchange(this: &Host, answer: &js_sys::Array) -> Promise;
    #[wasm_bindgen(method)]
    fn abandon(this: &Host);
}

type Serving = Pin<Box<dyn Future<Output = ()>>>;

lazy! { figures:
    fn load() -> Result<fn(Host) -> Serving, LoadFailed> {
        Ok(|host| Box::pin(serve(host)))
    }
}

impl Host {
    /// The article that has started this program to run its figures; `None` if the program is
    /// running as the site's own page.
    pub fn find() -> Option<Self> {
        let host = Reflect::get(&dom::window(), &"figureHost".into()).ok()?;
        (!host.is_undefined()).then(|| host.unchecked_into())
    }

    /// Answers the article's requests for as long as it is open.
    pub async fn serve(self) {
        match load().await {
            Ok(serve) => serve(self).await,
            Err(LoadFailed) => self.abandon(),
        }
    }
}

/// An article's request for a frame. `simulator.js` describes the fields.
struct Request {
    lesson: String,
    figure: usize,
    value: Option<String>,
    to: Time,
    elapsed: f64,
    speed: f64,
    width: Width,
}

impl Request {
    fn read(request: &JsValue) -> Self {
        let field = |name: &str| Reflect::get(request, &name.into()).unwrap_or_default();
        let number = |name: &str| field(name).as_f64().unwrap_or_default();
        Self {
            lesson: field("lesson").as_string().unwrap_or_default(),
            figure: number("figure") as usize,
            value: field("value").as_string(),
            to: Time::from_nanos((number("to") * 1e9).round() as u64),
            elapsed: number("elapsed"),
            speed: number("speed"),
            width: Width::ALL[usize::from(number("width") > 0.0)],
        }
    }
}

async fn serve(host: Host) {
    let mut simulator = Simulator::default();
    let mut answer = Vec::new();
    loop {
        let texts = answer.iter().map(|text: &String| JsValue::from_str(text));
        let Ok(request) = JsFuture::from(host.exchange(&texts.collect())).await else {
            return;
        };
        let frame = simulator.frame(&Request::read(&request)).await;
        answer = frame.map_or_else(|why| vec![why], Vec::from);
    }
}

#[derive(Default)]
struct Simulator {
    figures: Vec<(Figure, Option<Running>)>,
    recorder: Recorder,
}

/// A figure's run with its slider at one value.
struct Running {
    value: Option<String>,
    session: Session,
    pacer: Pacer,
    link: String,
}

impl Simulator {
    /// A frame's shapes, time in nanoseconds, text alternative and link to the playground.
    async fn frame(&mut self, request: &Request) -> Result<[String; 4], String> {
        if self.figures.is_empty() {
            let file = format!("{}.figures.bin", request.lesson);
            let figures: Vec<Figure> = fetch(&file).await.map_err(|_| LOAD_FAILED)?;
            self.figures = figures.into_iter().map(|figure| (figure, None)).collect();
        }
        let (figure, slot) = self.figures.get_mut(request.figure).ok_or(LOAD_FAILED)?;
        let running = match slot.take().filter(|running| running.value == request.value) {
            Some(running) => running,
            None => Running::new(figure, request.value.as_deref(), &mut self.recorder).await?,
        };
        let Running {
            session,
            pacer,
            link,
            ..
        } = slot.insert(running);
        if request.elapsed == 0.0 {
            *pacer = Pacer::default();
            session.seek(request.to, EVENTS_PER_BATCH);
        } else if let Some(&pane) = figure.mechanisms.first() {
            let frame = Frame {
                pane,
                seconds: request.elapsed,
                speed: request.speed,
                until: request.to,
                max_events: EVENTS_PER_BATCH,
            };
            pacer.advance(session, frame);
        } else {
            // The pacer slows time down for messages in flight. This figure shows no cluster, and
            // so no messages, so advance at a constant speed.
            let step = Span::from_secs(1).scaled(request.elapsed * request.speed);
            session.seek((session.now() + step).min(request.to), EVENTS_PER_BATCH);
        }
        while !session.settle(EVENTS_PER_BATCH).reached {
            dom::yield_to_browser().await;
        }
        let panes = 0..session.pane_count();
        let views: Vec<_> = panes.map(|pane| session.view(pane)).collect();
        let matches_article = request.value.is_none() && session.now() == figure.moment();
        let (list, _) = figure.paint(&views, request.width, matches_article);
        let now = session.now().as_nanos().to_string();
        Ok([shapes(&list), now, figure.describe(&views), link.clone()])
    }
}

impl Running {
    async fn new(
        figure: &Figure,
        value: Option<&str>,
        recorder: &mut Recorder,
    ) -> Result<Self, String> {
        let system = load_system(&figure.run.system)
            .await
            .map_err(|_| LOAD_FAILED)?;
        let mut session = figure.open(system, value).map_err(|why| why.to_string())?;
        if let Some(request) = session.wanted_recording() {
            let recorded = recorder.record(request).await?;
            session.play(recorded).map_err(|why| why.to_string())?;
        }
        Ok(Self {
            value: value.map(str::to_owned),
            session,
            pacer: Pacer::default(),
            link: figure.playground_in(system, value).unwrap_or_default(),
        })
    }
}

/// The worker that has the tapes and the Python engine.
#[derive(Default)]
struct Recorder {
    wire: Option<WorkerConnection>,
    reply: Rc<Cell<Option<WorkerEvent>>>,
    waker: Rc<AtomicWaker>,
}

impl Recorder {
    async fn record(&mut self, request: RecordingRequest) -> Result<Recorded, String> {
        if self.wire.is_none() {
            let reply = Rc::clone(&self.reply);
            let waker = Rc::clone(&self.waker);
            self.wire = WorkerConnection::new(move |event| {
                if matches!(event, WorkerEvent::EngineReply(..) | WorkerEvent::Failed(_)) {
                    reply.set(Some(event));
                    waker.wake();
                }
            });
        }
        let wire = self.wire.as_mut().ok_or(LOAD_FAILED)?;
        wire.send(&EngineRequest::Record(request));
        let event = poll_fn(|context| {
            self.waker.register(context.waker());
            self.reply.take().map_or(Poll::Pending, Poll::Ready)
        });
        match event.await {
            WorkerEvent::EngineReply(_, EngineReply::Recorded(recorded)) => recorded
                .map_err(|why| format!("The program fails with this setting: {}", why.message)),
            WorkerEvent::Failed(failure) => {
                self.wire = None;
                Err(failure.sentence())
            }
            _ => Err(LOAD_FAILED.to_owned()),
        }
    }
}
