//! Reading the objects that the editor's scripts send.

use js_sys::Reflect;
use wasm_bindgen::JsValue;

/// Undefined if there is no such field.
pub fn field(object: &JsValue, name: &str) -> JsValue {
    Reflect::get(object, &name.into()).unwrap_or_default()
}

/// Empty unless the field is a string.
pub fn text(object: &JsValue, name: &str) -> String {
    field(object, name).as_string().unwrap_or_default()
}

pub fn number(object: &JsValue, name: &str) -> Option<u64> {
    field(object, name).as_f64().map(|number| number as u64)
}
