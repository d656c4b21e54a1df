//! A pool of browsers. Starting one takes longer than most tests, so each is reused for later
//! visits.
//!
//! Visits are still isolated. A page's storage belongs to its host and port, and each visit has a
//! server on its own port. DevTools settings belong to a tab, and each visit has a new one.
//!
//! Only compiled code is shared. On the development site all tabs are in one process, where the first
//! holds on to the large modules, so V8 need not validate and compile them for each visit. That halves
//! the cost of loading a page.

use std::sync::{Mutex, PoisonError};

use anyhow::{Context as _, Result};
use fantoccini::wd::WindowHandle;
use fantoccini::{Client, ClientBuilder};
use hyper_util::client::legacy::connect::HttpConnector;
use serde_json::{Map, Value, json};

use crate::{Site, TIMEOUT, dist, driver, is_development, setting};

const IN_ONE_PROCESS: [&str; 3] = [
    "--disable-site-isolation-trials",
    "--process-per-site",
    "--renderer-process-limit=1",
];

const HOLD_MODULES: &str = "const files = ['app_bg.wasm', 'code/engine_bg.wasm'];
    const compiled = files.map((file) => WebAssembly.compileStreaming(fetch(file)));
    return Promise.all(compiled).then((modules) => void (window.modules = modules));";

/// A browser of the kind that `FAULTLINE_BROWSER` names, with an empty window.
pub async fn any() -> Result<Client> {
    let (options, value) = match setting("FAULTLINE_BROWSER")?.as_str() {
        "firefox" => ("moz:firefoxOptions", json!({ "args": ["-headless"] })),
        "webkit" => (
            "webkitgtk:browserOptions",
            json!({ "args": ["--automation"] }),
        ),
        _ => return start().await,
    };
    connect([(options.to_owned(), value)].into_iter().collect()).await
}

/// The sessions of idle browsers. The clients themselves cannot be kept, because each belongs to
/// its test's runtime.
static IDLE: Mutex<Vec<Idle>> = Mutex::new(Vec::new());

struct Idle {
    session: String,
    first_tab: WindowHandle,
}

/// A browser that is in use.
pub struct Browser {
    pub client: Client,
    /// A tab that no visit uses, which keeps the browser open between visits.
    first_tab: WindowHandle,
}

/// An idle or new headless Chromium, with an empty tab and empty logs.
pub async fn take() -> Result<Browser> {
    let idle = IDLE.lock().unwrap_or_else(PoisonError::into_inner).pop();
    if let Some(idle) = idle
        && let Ok(browser) = reconnect(idle).await
    {
        return Ok(browser);
    }
    let client = start().await?;
    let first_tab = client.window().await?;
    if is_development()? {
        let site = Site::new(&dist()?, "/")?;
        client.goto(&format!("{}icon.svg", site.address())).await?;
        client.execute(HOLD_MODULES, Vec::new()).await?;
    }
    with_new_tab(Browser { client, first_tab }).await
}

/// Returns a browser to the pool. The driver closes pooled browsers when it exits.
pub async fn give_back(Browser { client, first_tab }: Browser) -> Result<()> {
    if let Some(session) = client.session_id().await? {
        client.persist().await?;
        let mut idle = IDLE.lock().unwrap_or_else(PoisonError::into_inner);
        idle.push(Idle { session, first_tab });
    }
    Ok(())
}

async fn reconnect(Idle { session, first_tab }: Idle) -> Result<Browser> {
    let url = setting("FAULTLINE_WEBDRIVER_URL")?;
    let client = Client::with_existing_session(&url, &session, HttpConnector::new()).await?;
    with_new_tab(Browser { client, first_tab }).await
}

/// Opens a tab, closes those of earlier visits and forgets their logs.
async fn with_new_tab(browser: Browser) -> Result<Browser> {
    let client = &browser.client;
    let old = client.windows().await?;
    let new = client.new_window(true).await?.handle;
    for window in old
        .into_iter()
        .filter(|window| *window != browser.first_tab)
    {
        client.switch_to_window(window).await?;
        client.close_window().await?;
    }
    client.switch_to_window(new).await?;
    // In a new tab the focus is in the address bar, and not in the page.
    driver::devtools(client, "Page.bringToFront", json!({})).await?;
    // For its log of requests, the browser would keep a copy of every response.
    let no_bodies = json!({ "maxTotalBufferSize": 1, "maxResourceBufferSize": 1 });
    driver::devtools(client, "Network.enable", no_bodies).await?;
    driver::console(client).await?;
    driver::requests(client).await?;
    Ok(browser)
}

async fn start() -> Result<Client> {
    let mut arguments = vec![
        "--headless=new",
        // Without a sandbox, Chromium can also run as root, as in a container.
        "--no-sandbox",
        "--disable-gpu",
        "--disable-dev-shm-usage",
        "--disable-background-networking",
        // A test that presses the wrong button must not reach a public broker.
        "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost",
        "--disable-component-update",
        "--disable-sync",
        "--no-first-run",
        "--hide-scrollbars",
        "--window-size=1280,800",
    ];
    if is_development()? {
        arguments.extend(IN_ONE_PROCESS);
    }
    // Of the performance log, only the requests are read.
    let mut options = json!({ "args": arguments, "perfLoggingPrefs": { "enablePage": false } });
    if let Ok(program) = std::env::var("FAULTLINE_CHROMIUM") {
        options["binary"] = program.into();
    }
    let mut capabilities = Map::new();
    capabilities.insert("goog:chromeOptions".to_owned(), options);
    capabilities.insert(
        "goog:loggingPrefs".to_owned(),
        json!({ "browser": "ALL", "performance": "ALL" }),
    );
    connect(capabilities).await
}

async fn connect(mut capabilities: Map<String, Value>) -> Result<Client> {
    // A page that hangs should fail its own test, not stall the whole run.
    let limit_ms = TIMEOUT.as_secs() * 1_000;
    capabilities.insert(
        "timeouts".to_owned(),
        json!({ "pageLoad": limit_ms, "script": limit_ms }),
    );
    let url = setting("FAULTLINE_WEBDRIVER_URL")?;
    ClientBuilder::new(HttpConnector::new())
        .capabilities(capabilities)
        .connect(&url)
        .await
        .with_context(|| format!("no new browser from the driver at {url}"))
}
