//! The page in the browser, as a test sees it.

use std::fs;
use std::path::PathBuf;

use anyhow::{Context as _, Result, anyhow, ensure};
use fantoccini::actions::{InputSource as _, MOUSE_BUTTON_LEFT, MouseActions, PointerAction};
use fantoccini::elements::Element;
use fantoccini::{Client, Locator};
use serde_json::{Value, json};
use url::Url;

use crate::patience::Deadline;
use crate::{driver, setting};

/// Scrolls to an element, and gives its middle if a click there would reach it.
const CLICK_POINT: &str = "
    // After a change of size or view, the stage's buttons move only when it is next painted.
    if (document.querySelector(arguments[0])?.matches('.target')) {
        await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(resolve))));
    }
    const element = document.querySelector(arguments[0]);
    if (!element) throw new Error(`no element ${arguments[0]}`);
    const middle = () => {
        const box = element.getClientRects()[0];
        const point = box && [Math.floor(box.x + box.width / 2), Math.floor(box.y + box.height / 2)];
        return point && element.contains(document.elementFromPoint(...point)) ? point : null;
    };
    if (!middle()) element.scrollIntoView({ block: 'end', inline: 'nearest', behavior: 'instant' });
    return middle();";

/// An open page. Elements are named by CSS selectors.
pub struct Page {
    /// The WebDriver client, for what the methods here do not cover.
    pub client: Client,
    address: String,
}

impl Page {
    pub(crate) fn new(client: Client, address: String) -> Self {
        Self { client, address }
    }

    /// The same window, for a site that the test serves itself.
    pub fn at(&self, address: String) -> Self {
        Self::new(self.client.clone(), address)
    }

    /// The address of the site's start page, with a slash at its end.
    pub fn site(&self) -> &str {
        &self.address
    }

    /// Goes to a part of the site, such as `""` for the start page or a `#…`
    /// link; always by a fresh load.
    pub async fn open(&self, part: &str) -> Result<()> {
        // Go to a blank page first, because changing only the fragment would not reload the
        // document.
        if self.client.current_url().await?.scheme() != "about" {
            self.client.goto("about:blank").await?;
        }
        self.client.goto(&format!("{}{part}", self.address)).await?;
        Ok(())
    }

    /// The element, as soon as there is one.
    pub async fn wait_for(&self, selector: &str) -> Result<Element> {
        let exists = format!("document.querySelector({})", json!(selector));
        self.wait(&exists, async || self.find(selector).await).await
    }

    /// Waits until the text of an element contains `text`, and gives it whole.
    pub async fn wait_for_text(&self, selector: &str, text: &str) -> Result<String> {
        let element = format!("document.querySelector({})", json!(selector));
        let has_text = format!("{element}?.innerText.includes({})", json!(text));
        self.wait(&has_text, async || {
            let found = self.find(selector).await?.text().await?;
            ensure!(
                found.contains(text),
                "{selector} should say {text:?}, but says {found:?}"
            );
            Ok(found)
        })
        .await
    }

    /// Waits until a JavaScript expression is true.
    pub async fn until(&self, condition: &str) -> Result<()> {
        let script = format!("return Boolean({condition});");
        let deadline = Deadline::start();
        loop {
            let failure = match self.run(&script).await {
                Ok(holds) if holds == true => return Ok(()),
                Ok(_) => anyhow!("still false: {condition}"),
                Err(error) => error.context(format!("waiting until {condition}")),
            };
            deadline.allow_retry(failure)?;
            // A condition that the page has observed counts, even if it no longer holds.
            if self.watch(condition).await {
                return Ok(());
            }
        }
    }

    /// Repeats `check` until it succeeds. Between attempts, the page watches for `wake_condition`, a
    /// JavaScript expression that suggests that the check will now pass.
    async fn wait<T>(&self, wake_condition: &str, check: impl AsyncFn() -> Result<T>) -> Result<T> {
        let deadline = Deadline::start();
        loop {
            match check().await {
                Ok(found) => return Ok(found),
                Err(failure) => deadline.allow_retry(failure)?,
            }
            self.watch(wake_condition).await;
        }
    }

    async fn find(&self, selector: &str) -> Result<Element> {
        let found = self.client.find(Locator::Css(selector)).await;
        found.with_context(|| format!("no element {selector}"))
    }

    /// Whether an expression becomes true within half a second. The page polls it, which costs far
    /// less than repeated WebDriver calls. Errors are left to the caller's next check.
    async fn watch(&self, condition: &str) -> bool {
        let script = format!(
            "const [done] = arguments, end = Date.now() + 500;
            const look = () => {{
                try {{
                    if ({condition}) done(true);
                    else if (Date.now() > end) done(false);
                    else setTimeout(look, 10);
                }} catch {{
                    done(false);
                }}
            }};
            setTimeout(look, 10);"
        );
        let answer = self.client.execute_async(&script, Vec::new()).await;
        answer.is_ok_and(|answer| answer == true)
    }

    /// The visible text of an element.
    pub async fn text(&self, selector: &str) -> Result<String> {
        let exists = format!("document.querySelector({})", json!(selector));
        self.wait(&exists, async || {
            self.updated().await?;
            Ok(self.find(selector).await?.text().await?)
        })
        .await
    }

    /// Clicks an element.
    pub async fn click(&self, selector: &str) -> Result<()> {
        let exists = format!("document.querySelector({})", json!(selector));
        let find_click_point = async || self.run_with(CLICK_POINT, vec![json!(selector)]).await;
        let point = self.wait(&exists, find_click_point).await?;
        let clicked = match serde_json::from_value(point)? {
            // The driver's own click takes five times as long to find the same point.
            Some((x, y)) => {
                let duration = None;
                let button = MOUSE_BUTTON_LEFT;
                let mouse = MouseActions::new("mouse".to_owned())
                    .then(PointerAction::MoveTo { duration, x, y })
                    .then(PointerAction::Down { button })
                    .then(PointerAction::Up { button });
                self.client.perform_actions(mouse).await
            }
            // The driver's click waits for a moment, and then reports the element that is in the
            // way.
            None => self.find(selector).await?.click().await,
        };
        clicked.with_context(|| format!("clicking {selector}"))
    }

    /// Types into the focused element, or into the page if none is.
    pub async fn keys(&self, keys: &str) -> Result<()> {
        self.updated().await?;
        let focused = self.client.active_element().await?;
        Ok(focused.send_keys(keys).await?)
    }

    /// Runs JavaScript in the page once it is [updated](Self::updated); `return` gives a value.
    pub async fn run(&self, script: &str) -> Result<Value> {
        self.run_with(script, Vec::new()).await
    }

    async fn run_with(&self, script: &str, arguments: Vec<Value>) -> Result<Value> {
        let script = format!(
            "const run = async () => {{ {script}
            }};
            return window.timers ? timers.afterUpdates(run) : run();"
        );
        Ok(self.client.execute(&script, arguments).await?)
    }

    /// Waits until the page has finished reacting to earlier input, which on a slow machine it does
    /// in several turns. Its canvases follow in a later frame.
    pub async fn updated(&self) -> Result<()> {
        self.run("").await.map(drop)
    }

    /// Warnings and errors of the console since the last call.
    pub async fn console(&self) -> Result<Vec<String>> {
        driver::console(&self.client).await
    }

    /// Fails if the page has logged a warning or an error, or sent a request to another host, since
    /// the last call.
    pub async fn assert_clean(&self) -> Result<()> {
        self.assert_clean_apart_from(None).await
    }

    /// Like `assert_clean`, but allows connections to `broker`, whether or not they succeed.
    pub async fn assert_clean_apart_from(&self, broker: Option<&crate::Broker>) -> Result<()> {
        let names_broker =
            |text: &str| broker.is_some_and(|broker| text.contains(&broker.address()));
        let mut console_errors = self.console().await?;
        console_errors.retain(|message| !names_broker(message));
        ensure!(
            console_errors.is_empty(),
            "the console says: {}",
            console_errors.join("\n")
        );
        let site_url = Url::parse(&self.address)?;
        for request in driver::requests(&self.client).await? {
            ensure!(
                request.host() == site_url.host() && request.port() == site_url.port()
                    || names_broker(request.as_str()),
                "a request to another host: {request}"
            );
        }
        Ok(())
    }

    /// Fails on any violation that axe finds in the page as it is now.
    pub async fn assert_accessible(&self) -> Result<()> {
        // Load axe only once for each document, since it is half a megabyte.
        if self.run("return typeof axe === 'undefined';").await? == true {
            self.load_axe().await?;
        }
        let script = "const done = arguments[0];
            // Preloading would add inline style sheets, which the page's policy forbids.
            axe.run(document, { resultTypes: ['violations'], preload: false }).then(
                (results) => done({ violations: results.violations }),
                (error) => done({ error: String(error) }));";
        let results = self.client.execute_async(script, Vec::new()).await?;
        let violations = results["violations"]
            .as_array()
            .ok_or_else(|| anyhow!("axe failed: {}", results["error"]))?;
        let list: Vec<String> = violations.iter().map(violation).collect();
        ensure!(
            list.is_empty(),
            "axe finds {} violations:\n{}",
            list.len(),
            list.join("\n")
        );
        Ok(())
    }

    /// Loads axe through DevTools, which takes half as long as WebDriver's script command.
    async fn load_axe(&self) -> Result<()> {
        let path = setting("FAULTLINE_AXE_JS")?;
        let axe = fs::read_to_string(&path).with_context(|| format!("reading {path}"))?;
        // Without `noHtml`, axe copies the markup of every element that it checks into its report.
        let expression = format!("{axe}\n;void axe.configure({{ noHtml: true }});");
        let outcome = self
            .devtools("Runtime.evaluate", json!({ "expression": expression }))
            .await?;
        let failure = &outcome["exceptionDetails"];
        ensure!(failure.is_null(), "axe did not load: {failure}");
        Ok(())
    }

    /// Runs JavaScript in every page that is loaded from now on, before anything of its own.
    pub async fn before_load(&self, script: &str) -> Result<()> {
        let source = json!({ "source": script });
        self.devtools("Page.addScriptToEvaluateOnNewDocument", source)
            .await?;
        Ok(())
    }

    /// A command of the DevTools protocol, for what has no method here.
    pub async fn devtools(&self, command: &'static str, parameters: Value) -> Result<Value> {
        driver::devtools(&self.client, command, parameters).await
    }

    /// Makes the visible part of the page exactly this large, in CSS pixels,
    /// also below the smallest size a window can have.
    pub async fn resize(&self, width: u32, height: u32) -> Result<()> {
        let metrics = json!({
            "width": width, "height": height, "deviceScaleFactor": 1, "mobile": false,
        });
        driver::devtools(&self.client, "Emulation.setDeviceMetricsOverride", metrics).await?;
        Ok(())
    }

    /// Sets what the user prefers, such as `("prefers-color-scheme", "dark")`.
    pub async fn prefer(&self, features: &[(&str, &str)]) -> Result<()> {
        let features: Vec<Value> = features
            .iter()
            .map(|(name, value)| json!({ "name": name, "value": value }))
            .collect();
        let media = json!({ "features": features });
        driver::devtools(&self.client, "Emulation.setEmulatedMedia", media).await?;
        Ok(())
    }

    /// Saves a picture of the visible part as `target/e2e/<name>.png`.
    pub async fn picture(&self, name: &str) -> Result<PathBuf> {
        let folder = PathBuf::from(setting("FAULTLINE_PICTURES")?);
        fs::create_dir_all(&folder).with_context(|| format!("creating {folder:?}"))?;
        let path = folder.join(format!("{name}.png"));
        fs::write(&path, self.client.screenshot().await?)
            .with_context(|| format!("writing {path:?}"))?;
        Ok(path)
    }
}

fn violation(violation: &Value) -> String {
    let nodes = violation["nodes"].as_array().map_or(&[][..], Vec::as_slice);
    let node_lines: Vec<String> = nodes
        .iter()
        .map(|node| format!("    {} {}", node["target"], node["failureSummary"]))
        .collect();
    format!(
        "  {}: {}\n{}",
        violation["id"],
        violation["help"],
        node_lines.join("\n")
    )
}
