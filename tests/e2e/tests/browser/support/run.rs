//! Helpers that make a run with some changes, and copy its share link.

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::Page;
use serde_json::json;

use super::keyboard::press;
use super::lesson::{self, SHARDING};

/// Makes a run with a parameter, commands and a cursor between two events. The figures are open.
pub async fn make_a_run(page: &Page) -> Result<()> {
    lesson::open_with_figures(page, &format!("{SHARDING}?step=modulo-cost")).await?;
    lesson::complete_step(page).await?;
    lesson::open_panel(page, "#panel-settings").await?;
    lesson::set(page, "virtual_nodes", "200").await?;
    // The stage switches to the changed run. Switch back, because a link opens on the step's own
    // run.
    page.wait_for("#follow-1[aria-pressed=true]").await?;
    page.click("#follow-0").await?;
    lesson::open_panel(page, "#tab-figures").await?;
    for _ in 0..3 {
        page.click("#press-back").await?;
    }
    page.wait_for("[data-fingerprint='run']").await?;
    Ok(())
}

/// The link as the share dialog copies it.
pub async fn copy_share_link(page: &Page) -> Result<String> {
    let allowed = json!({ "permissions": ["clipboardReadWrite", "clipboardSanitizedWrite"] });
    page.devtools("Browser.grantPermissions", allowed).await?;
    page.run("document.activeElement.blur()").await?;
    press(page, ['s']).await?;
    page.click("#copy").await?;
    page.wait_for_text("#copied", "Copied.").await?;
    let script = "const done = arguments[0]; navigator.clipboard.readText().then(done, done);";
    let copied = page.client.execute_async(script, Vec::new()).await?;
    let copied = copied.as_str().context("nothing was copied")?.to_owned();
    let shown = page
        .run("return document.getElementById('link').value;")
        .await?;
    ensure!(shown == copied, "copied is {copied}, shown is {shown}");
    Ok(copied)
}
