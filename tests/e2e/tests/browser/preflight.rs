//! The browser is fit for the other tests. xtask runs the first test alone, and stops if it fails.

use std::env;
use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::{Page, TIMEOUT, Visit, visit, visit_in_any_browser};

/// How many frames must be drawn. A hidden page may still get one frame, but not a series.
const FRAMES: u64 = 3;

/// Fails unless the browser draws frames, without which the stage stays blank in every test.
async fn draws_frames(page: &Page, within: Duration) -> Result<()> {
    let script = format!(
        "let frames = 0;
        await new Promise((resolve) => {{
            const count = () => ++frames < {FRAMES} ? requestAnimationFrame(count) : resolve();
            requestAnimationFrame(count);
            setTimeout(resolve, {});
        }});
        return [frames, document.visibilityState, `${{outerWidth}} x ${{outerHeight}}`];",
        within.as_millis()
    );
    let (frames, state, size): (u64, String, String) =
        serde_json::from_value(page.run(&script).await?)?;
    ensure!(
        frames == FRAMES,
        "the browser does not draw frames: an empty page got {frames} in {} s. The page is \
         {state}, in a window of {size} pixels. The fault is in the browser or in how it is \
         started (tests/e2e/src/browsers.rs), not in Faultline's page",
        within.as_secs()
    );
    Ok(())
}

#[tokio::test]
async fn the_browser_draws_frames() -> Result<()> {
    let check = async |page: &Page| draws_frames(page, TIMEOUT / 3).await;
    match env::var("FAULTLINE_BROWSER").as_deref() {
        Ok("firefox" | "webkit") => visit_in_any_browser("preflight", check).await,
        _ => visit("preflight", Visit::default(), check).await,
    }
}

#[tokio::test]
async fn a_browser_that_draws_no_frames_is_caught() -> Result<()> {
    // In a browser of its own, so that the minimised window does not pass to another test.
    visit_in_any_browser("preflight-hidden", async |page| {
        page.client.minimize_window().await?;
        page.until("document.hidden").await?;
        let found = draws_frames(page, Duration::from_secs(1)).await;
        let message = found.err().context("a hidden page passes")?.to_string();
        ensure!(
            message.contains("does not draw frames") && message.contains("is hidden"),
            "{message}"
        );
        Ok(())
    })
    .await
}

/// An editor shows its focus only in a page that has it.
#[tokio::test]
async fn a_visit_begins_with_the_focus_in_its_page() -> Result<()> {
    visit("preflight-focus", Visit::default(), async |page| {
        page.until("document.hasFocus()").await
    })
    .await
}
