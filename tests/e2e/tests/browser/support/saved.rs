//! Downloads from the page, intercepted before the browser saves them.

use anyhow::{Context as _, Result};
use faultline_e2e::Page;

/// A script that records each download, with its name, in `window.saved` instead of saving it.
const INTERCEPT_SCRIPT: &str = "
    window.saved = [];
    const blobs = new Map();
    const make = URL.createObjectURL;
    URL.createObjectURL = (blob) => {
        const address = make.call(URL, blob);
        blobs.set(address, blob);
        return address;
    };
    HTMLAnchorElement.prototype.click = function () {
        window.saved.push([this.download, blobs.get(this.href)]);
    };";

/// Catches files from the next load of the page on.
pub async fn intercept_downloads(page: &Page) -> Result<()> {
    page.before_load(INTERCEPT_SCRIPT).await
}

/// Presses a button, and gives the name and the text of the file that comes.
pub async fn download_by_clicking(page: &Page, button: &str) -> Result<(String, String)> {
    let before = page.run("return window.saved.length;").await?;
    page.click(button).await?;
    let has_downloaded = format!("window.saved.length > {before}");
    (page.until(&has_downloaded).await).with_context(|| format!("{button} saves nothing"))?;
    let script = "const done = arguments[0]; const [name, blob] = window.saved.at(-1);
        blob.text().then((text) => done([name, text]), done);";
    let found = page.client.execute_async(script, Vec::new()).await?;
    serde_json::from_value(found).context("a name and a text")
}
