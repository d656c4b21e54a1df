//! Calls to the `SteppedRun` of static/test/stepped-run.js. They go by reflection, because imports
//! would add to the script that every visitor downloads.

use faultline_course::Run;
use js_sys::{Function, Promise, Reflect, Uint8Array};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;

use super::replay::Replay;
use crate::app::dom;

#[derive(Clone)]
pub struct Bridge(JsValue);

impl Bridge {
    /// None unless the test page has opened a run.
    pub fn find() -> Option<Self> {
        let run = Reflect::get(&dom::window(), &"steppedRun".into()).ok()?;
        (!run.is_undefined()).then_some(Self(run))
    }

    /// What [`Replay::read`] takes.
    pub fn tape(&self) -> JsValue {
        self.get("tape")
    }

    pub fn has_module(&self) -> bool {
        !self.get("module").is_undefined()
    }

    /// Runs the module from the start, in place of any rerun that is under way.
    pub async fn rerun(&self, run: &Run) -> Result<Replay, String> {
        let run = postcard::to_allocvec(run).map_err(|_| "The run could not be sent.")?;
        let promise = self.call("rerun", &Uint8Array::from(&run[..]));
        let tape = JsFuture::from(promise.unchecked_into::<Promise>()).await;
        Replay::read(&tape.map_err(|why| why.as_string().unwrap_or_default())?).await
    }

    /// Says that the latest rerun is on the stage.
    pub fn accept(&self) {
        self.call("accept", &JsValue::UNDEFINED);
    }

    pub fn stop(&self) {
        self.call("stop", &JsValue::UNDEFINED);
    }

    pub fn share(&self) {
        self.call("share", &JsValue::UNDEFINED);
    }

    fn get(&self, name: &str) -> JsValue {
        Reflect::get(&self.0, &name.into()).unwrap_or_default()
    }

    fn call(&self, name: &str, argument: &JsValue) -> JsValue {
        let method: Function = self.get(name).unchecked_into();
        method.call1(&self.0, argument).unwrap_or_default()
    }
}
