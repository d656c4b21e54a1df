//! Reading the pixels of canvases.

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::{Page, eventually};

use super::lesson;

/// Functions of JavaScript over canvases: `painted(canvas)`, `hash(canvas)`.
pub const SCRIPT: &str = include_str!("pixels.js");

/// Whether a selector finds at least one canvas, and every one that it finds has a picture on it.
pub async fn is_painted(page: &Page, selector: &str) -> Result<bool> {
    let script = format!(
        "{SCRIPT} const all = [...document.querySelectorAll('{selector}')];
        return all.length > 0 && all.every(painted);"
    );
    Ok(page.run(&script).await? == true)
}

/// A hash of each canvas that a selector finds, taken once pending frames have been painted.
pub async fn hashes(page: &Page, selector: &str) -> Result<Vec<String>> {
    // A canvas that was resized in one frame is painted late in the next.
    lesson::until_painted(page).await?;
    let script = format!("{SCRIPT} return [...document.querySelectorAll('{selector}')].map(hash);");
    serde_json::from_value(page.run(&script).await?).context("hashes of canvases")
}

/// The [`hashes`] once further frames leave them as they are.
pub async fn steady_hashes(page: &Page, selector: &str) -> Result<Vec<String>> {
    eventually(async || {
        let first = hashes(page, selector).await?;
        let second = hashes(page, selector).await?;
        ensure!(first == second, "{selector} never comes to rest");
        Ok(second)
    })
    .await
}
