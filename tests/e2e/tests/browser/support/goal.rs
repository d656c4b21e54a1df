//! Helpers that open a goal, make moves in it and read its verdict.

use anyhow::{Result, bail};
use faultline_e2e::Page;

use super::{lesson, stage};

/// The most times that [`finish`] presses the main button. No goal pauses this often.
const STOPS_MAX: usize = 40;

pub async fn open(page: &Page, address: &str) -> Result<()> {
    lesson::follow(page, address).await?;
    until_ready(page).await
}

/// Waits until the run has paused for the learner's move.
pub async fn until_ready(page: &Page) -> Result<()> {
    page.updated().await?;
    page.wait_for("#goal-card:not([aria-busy])").await?;
    lesson::until_paused(page).await
}

/// Clicks a node or a message, and then a move in its menu.
pub async fn make_move(page: &Page, target: &str, command: &str) -> Result<()> {
    stage::click(page, target).await?;
    page.click(&format!("#popover [data-move='{command}']"))
        .await?;
    until_ready(page).await
}

/// Presses the main button until the attempt is over, and returns its verdict.
pub async fn finish(page: &Page) -> Result<String> {
    for _ in 0..STOPS_MAX {
        until_ready(page).await?;
        if let Ok(verdict) = lesson::content(page, "#verdict").await {
            page.wait_for("#go[aria-disabled=false]").await?;
            return Ok(verdict);
        }
        page.click("#go").await?;
    }
    bail!("the attempt does not end")
}
