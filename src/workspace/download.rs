//! Files that the page hands to the reader. Nothing leaves the device: a browser saves them.

use js_sys::Array;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Blob, BlobPropertyBag, HtmlAnchorElement, Url};

use faultline_session::Session;

use crate::app::dom;

/// Text is handed to the browser, which has more memory than the program, in parts of about this
/// many bytes.
const PART_BYTES: usize = 1 << 20;

/// A file being written.
pub struct File {
    parts: Array,
    text: String,
}

impl File {
    /// Creates an empty file.
    pub fn new() -> Self {
        Self {
            parts: Array::new(),
            text: String::new(),
        }
    }

    /// The buffer to append to. It is flushed first if it has grown large.
    pub fn text(&mut self) -> &mut String {
        if self.text.len() > PART_BYTES {
            self.flush();
        }
        &mut self.text
    }

    fn flush(&mut self) {
        let part = Array::of1(&JsValue::from_str(&self.text));
        if let Ok(blob) = Blob::new_with_str_sequence(&part) {
            self.parts.push(&blob);
        }
        self.text.clear();
    }

    /// Downloads the file; false if the browser cannot.
    pub fn save(mut self, name: &str, media_type: &str) -> bool {
        self.flush();
        let options = BlobPropertyBag::new();
        options.set_type(media_type);
        let blob = Blob::new_with_blob_sequence_and_options(&self.parts, &options);
        blob.is_ok_and(|blob| save(name, &blob))
    }
}

/// Downloads a blob under this name; false if the browser cannot.
pub fn save(name: &str, blob: &Blob) -> bool {
    let Ok(address) = Url::create_object_url_with_blob(blob) else {
        return false;
    };
    let link = dom::document().create_element("a").ok();
    let link = link.and_then(|link| link.dyn_into::<HtmlAnchorElement>().ok());
    if let Some(link) = &link {
        link.set_href(&address);
        link.set_download(name);
        link.click();
    }
    // Revoke the URL after ten seconds, by when the browser has read the file.
    gloo_timers::callback::Timeout::new(10_000, move || {
        let _ = Url::revoke_object_url(&address);
    })
    .forget();
    link.is_some()
}

/// A run's file name, such as `faultline-gossip-seed7-ring.svg`. `qualifier` distinguishes files of
/// one kind, and may be empty.
pub fn name(session: &Session, qualifier: &str, extension: &str) -> String {
    let system = session.system().name;
    let seed = session.seed();
    let dash = if qualifier.is_empty() { "" } else { "-" };
    let qualifier: String = qualifier
        .chars()
        .map(|c| {
            if c.is_ascii_alphanumeric() {
                c.to_ascii_lowercase()
            } else {
                '-'
            }
        })
        .collect();
    format!("faultline-{system}-seed{seed}{dash}{qualifier}.{extension}")
}
