//! The text field for code: CodeMirror, which takes the place of a plain one.

use gloo_events::EventListener;
use js_sys::{Object, Reflect};
use wasm_bindgen::closure::Closure;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::spawn_local;
use web_sys::{Element, HtmlScriptElement, HtmlTextAreaElement};
use yew::{Callback, InputEvent, KeyboardEvent, TargetCast};

use faultline_run::{MAX_CODE_BYTES, ProgramError};

use super::address;
use crate::app::dom;
use crate::app::el::{El, el};
use crate::content::{self, LoadFailed};

/// An event from the editor.
pub enum Event {
    Changed(String),
    Run,
    /// The program of a file, or why it could not be opened.
    Opened(Result<String, String>),
    /// The tests' outcome for the text as it stands: whether they passed, and a summary.
    Tested(bool, String),
    /// A failed test is to be shown: its `scenario`, `title` and `failure`.
    Show(JsValue),
    /// The case on the stage has been judged: the `code`, and its `failure` if any.
    Judged(JsValue),
    /// A request from the debugger; see `Request` in `editor/debugging.js`.
    Debugger(JsValue),
    Continue,
    Download,
}

#[wasm_bindgen]
extern "C" {
    /// The handle that editor.js returns for a mounted editor.
    type Mounted;

    #[wasm_bindgen(js_namespace = codeEditor, js_name = mount, catch)]
    fn mount(
        host: &Element,
        text: &str,
        system: &str,
        max_bytes: usize,
        notify: &js_sys::Function,
    ) -> Result<Mounted, JsValue>;

    #[wasm_bindgen(method, js_name = setText)]
    fn set_text(this: &Mounted, text: &str);
    #[wasm_bindgen(method, js_name = setFault)]
    fn set_fault(this: &Mounted, fault: &JsValue);
    #[wasm_bindgen(method, js_name = setLit)]
    fn set_lit(this: &Mounted, line: u32, note: &str);
    #[wasm_bindgen(method, js_name = setQuoted)]
    fn set_quoted(this: &Mounted, phrases: &str);
    #[wasm_bindgen(method, js_name = setExercise)]
    fn set_exercise(this: &Mounted, suites: &str, step: &str, edited: Option<String>);
    #[wasm_bindgen(method, js_name = runTests)]
    fn run_tests(this: &Mounted);
    #[wasm_bindgen(method, js_name = stopTests)]
    fn stop_tests(this: &Mounted);
    #[wasm_bindgen(method, js_name = chooseFile)]
    fn choose_file(this: &Mounted);
    #[wasm_bindgen(method)]
    fn download(this: &Mounted, name: &str);
    #[wasm_bindgen(method, js_name = goTo)]
    fn go_to(this: &Mounted, line: u32, column: u32);
    #[wasm_bindgen(method)]
    fn focus(this: &Mounted);
    #[wasm_bindgen(method)]
    fn destroy(this: &Mounted);
    #[wasm_bindgen(method, getter)]
    fn debugging(this: &Mounted) -> Debugging;

    /// The editor's link to the debugger, whose methods `editor/debugging.js` describes.
    pub type Debugging;

    #[wasm_bindgen(method, js_name = setRun)]
    pub fn set_run(this: &Debugging, request: &[u8], pane: usize, code: &str, is_staged: bool);
    #[wasm_bindgen(method, js_name = setKey)]
    pub fn set_key(this: &Debugging, code: &str, key: &str);
    #[wasm_bindgen(method, js_name = clearRun)]
    pub fn clear_run(this: &Debugging, is_coming: bool);
    #[wasm_bindgen(method, js_name = setCursor)]
    pub fn set_cursor(this: &Debugging, at: f64, entry: f64, is_playing: bool);
    #[wasm_bindgen(method, js_name = setSelection)]
    pub fn set_selection(this: &Debugging, node: &str, message: &str);
    #[wasm_bindgen(method, js_name = setUnjudged)]
    pub fn set_unjudged(this: &Debugging, scenario: &str);
    #[wasm_bindgen(method)]
    pub fn open(this: &Debugging, evidence: &str);
}

/// An editor in the page.
pub struct Editor {
    mounted: Mounted,
    host: Element,
    _notify: Closure<dyn FnMut(String, JsValue)>,
}

impl Editor {
    /// Puts an editor into an element; none where its script has not loaded.
    pub fn new(host: &Element, text: &str, system: &str, notify: Callback<Event>) -> Option<Self> {
        let notify = Closure::new(move |kind: String, value: JsValue| {
            let text = value.as_string().unwrap_or_default();
            notify.emit(match kind.as_str() {
                "changed" => Event::Changed(text),
                "run" => Event::Run,
                "opened" => Event::Opened(Ok(text)),
                "passed" | "tested" => Event::Tested(kind == "passed", text),
                "show" => Event::Show(value),
                "judged" => Event::Judged(value),
                "debugger" => Event::Debugger(value),
                "continue" => Event::Continue,
                "download" => Event::Download,
                _ => Event::Opened(Err(text)),
            });
        });
        let function = Closure::as_ref(&notify).unchecked_ref();
        Some(Self {
            mounted: mount(host, text, system, MAX_CODE_BYTES, function).ok()?,
            host: host.clone(),
            _notify: notify,
        })
    }

    /// Whether it is in this element.
    pub fn is_in(&self, host: &Element) -> bool {
        self.host == *host
    }

    /// Replaces the editor's text. The editor's own undo can revert this.
    pub fn set_text(&self, text: &str) {
        self.mounted.set_text(text);
    }

    /// Marks an error in the text, or clears the mark.
    pub fn set_fault(&self, fault: Option<&ProgramError>) {
        let Some(fault) = fault else {
            return self.mounted.set_fault(&JsValue::NULL);
        };
        let object = Object::new();
        let set = |name: &str, value: JsValue| {
            let _ = Reflect::set(&object, &name.into(), &value);
        };
        set("line", fault.line.into());
        set("column", fault.column.into());
        set("endLine", fault.end_line.into());
        set("endColumn", fault.end_column.into());
        set("message", fault.message.as_str().into());
        self.mounted.set_fault(&object);
    }

    /// Highlights a line, with a note, or none.
    pub fn set_lit(&self, line: Option<u32>, note: &str) {
        self.mounted.set_lit(line.unwrap_or_default(), note);
    }

    /// Highlights those of a narration's bold phrases that are code. Single names are skipped,
    /// because they are marked on the stage instead.
    pub fn set_quoted(&self, mut marks: Vec<String>) {
        marks.retain(|phrase| phrase.contains(['(', '=', ' ']));
        self.mounted.set_quoted(&marks.join("\n"));
    }

    /// Chooses the exercise whose tests are shown and run; `step` is empty for none.
    pub fn set_exercise(&self, lesson: &str, step: &str) {
        let suites = content::address(&format!("course/{lesson}.tests.json"));
        let edited = content::copy::file(&format!("{lesson}.tests.json"));
        let edited = edited.and_then(|json| String::from_utf8(json).ok());
        self.mounted.set_exercise(&suites, step, edited);
    }

    /// Runs the exercise's tests on its text.
    pub fn run_tests(&self) {
        self.mounted.run_tests();
    }

    /// Stops the exercise's tests.
    pub fn stop_tests(&self) {
        self.mounted.stop_tests();
    }

    /// Asks for a file to open.
    pub fn choose_file(&self) {
        self.mounted.choose_file();
    }

    /// Saves its text as a file.
    pub fn download(&self, name: &str) {
        self.mounted.download(name);
    }

    /// Moves the editor's cursor to a line and a column.
    pub fn go_to(&self, line: u32, column: u32) {
        self.mounted.go_to(line, column);
    }

    /// The editor's link to the debugger.
    pub fn debugging(&self) -> Debugging {
        self.mounted.debugging()
    }

    /// Gives it the focus.
    pub fn focus(&self) {
        self.mounted.focus();
    }
}

impl Drop for Editor {
    fn drop(&mut self) {
        self.mounted.destroy();
    }
}

/// A placeholder for a part of the debugger. The debugger loads when the first placeholder is on
/// the page.
pub fn debugger_part(name: &'static str) -> El {
    el("debug-part").set("name", name)
}

/// The plain field that the editor takes over. It reports only changes, and the shortcut to run.
pub fn plain(text: &str, notify: &Callback<Event>) -> El {
    let on_input = notify.reform(|event: InputEvent| {
        Event::Changed(event.target_unchecked_into::<HtmlTextAreaElement>().value())
    });
    let notify = notify.clone();
    let on_key = Callback::from(move |event: KeyboardEvent| {
        event.stop_propagation();
        if event.key() == "Enter" && (event.ctrl_key() || event.meta_key()) {
            notify.emit(Event::Run);
        }
    });
    el("textarea")
        .id("code-text")
        .set("aria-label", "Your Python program")
        .set("wrap", "off")
        .set("spellcheck", "false")
        .set("autocapitalize", "off")
        .value(text.to_owned())
        .on_input(on_input)
        .on_key_down(on_key)
}

/// Loads the editor's script once, and reports whether that succeeded. After a load the report is
/// deferred, because running the script and mounting an editor each take a while.
pub fn load(notify: Callback<bool>) {
    const ID: &str = "code-editor-script";
    let document = dom::document();
    if document.get_element_by_id(ID).is_some() && is_loaded() {
        return notify.emit(true);
    }
    let script = document.create_element("script");
    let Some(script) = script
        .ok()
        .and_then(|element| element.dyn_into::<HtmlScriptElement>().ok())
    else {
        return notify.emit(false);
    };
    script.set_id(ID);
    script.set_src(&address("editor.js"));
    let loaded = notify.clone();
    let on_load = move |_: &web_sys::Event| {
        spawn_local(async move {
            dom::yield_to_browser().await;
            loaded.emit(is_loaded());
        });
    };
    EventListener::once(&script, "load", on_load).forget();
    let failed = move |_: &web_sys::Event| {
        LoadFailed::announced();
        notify.emit(false);
    };
    EventListener::once(&script, "error", failed).forget();
    if let Some(head) = document.head() {
        let _ = head.append_child(&script);
    }
}

fn is_loaded() -> bool {
    Reflect::has(&js_sys::global(), &"codeEditor".into()).unwrap_or(false)
}
