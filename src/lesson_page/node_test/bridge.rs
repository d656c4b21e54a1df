//! Calls to the `SteppedRun` of static/test/stepped-run.js.

use faultline_run::Run;
use js_sys::{Promise, Reflect, Uint8Array};
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;

use super::replay::Replay;
use crate::app::dom;

#[wasm_bindgen]
extern "C" {
    #[derive(Clone)]
    pub type Bridge;

    /// The input for [`Replay::read`].
    #[wasm_bindgen(method, getter)]
    pub fn tape(this: &Bridge) -> JsValue;

    #[wasm_bindgen(method, getter)]
    fn module(this: &Bridge) -> JsValue;

    #[wasm_bindgen(method, js_name = rerun)]
    fn start_rerun(this: &Bridge, run: &Uint8Array) -> Promise;

    /// Tells the test page that the latest rerun is now displayed, so it updates its verdict and
    /// log.
    #[wasm_bindgen(method)]
    pub fn accept(this: &Bridge);

    #[wasm_bindgen(method)]
    pub fn stop(this: &Bridge);

    #[wasm_bindgen(method)]
    pub fn share(this: &Bridge);
}

impl Bridge {
    /// None unless the test page has opened a run.
    pub fn find() -> Option<Self> {
        let run = Reflect::get(&dom::window(), &"steppedRun".into()).ok()?;
        (!run.is_undefined()).then(|| run.unchecked_into())
    }

    pub fn has_module(&self) -> bool {
        !self.module().is_undefined()
    }

    /// Runs the module from the start, in place of any rerun that is under way.
    pub async fn rerun(&self, run: &Run) -> Result<Replay, String> {
        let run = postcard::to_vec(run).map_err(|_| "The run could not be sent.")?;
        let tape = JsFuture::from(self.start_rerun(&Uint8Array::from(&run[..]))).await;
        Replay::read(&tape.map_err(|why| why.as_string().unwrap_or_default())?).await
    }
}
