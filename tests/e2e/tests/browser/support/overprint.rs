//! Checks that nothing in presenter mode is printed over the stage, or over other text.

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::Page;

use super::lesson;

/// The overprints on the screen, a line for each.
pub async fn problems(page: &Page) -> Result<Vec<String>> {
    // Presenter mode loads this sheet, which the layout needs.
    page.until("!!document.querySelector('#main.room') && !!document.getElementById('room/panels.css')?.sheet")
        .await?;
    lesson::until_painted(page).await?;
    let script = format!("{} return overprints();", include_str!("overprint.js"));
    serde_json::from_value(page.run(&script).await?).context("a list of faults")
}

/// Fails if anything on the presenter's screen is overprinted.
pub async fn assert_none(page: &Page, when: &str) -> Result<()> {
    let found = problems(page).await?;
    ensure!(found.is_empty(), "{when}:\n  {}", found.join("\n  "));
    Ok(())
}
