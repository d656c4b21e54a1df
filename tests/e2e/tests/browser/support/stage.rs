//! Helpers that click and drag on the mechanism, the stage's picture of the cluster at work.

use std::time::Duration;

use anyhow::{Context as _, Result};
use faultline_e2e::Page;
use faultline_e2e::fantoccini::actions::{
    InputSource as _, MOUSE_BUTTON_LEFT, MouseActions, PointerAction,
};

/// The pane whose mechanism is shown.
pub const MECHANISM: &str = "#mechanism .pane:not([hidden])";

/// The selector of a node, a message or a button in the mechanism.
pub fn target(id: &str) -> String {
    format!("{MECHANISM} .target[data-target='{id}']")
}

/// The middle of an element in the window.
pub async fn middle(page: &Page, selector: &str) -> Result<(f64, f64)> {
    page.wait_for(selector).await?;
    let script = format!(
        "const box = document.querySelector({selector:?}).getBoundingClientRect();
        return [box.x + box.width / 2, box.y + box.height / 2];"
    );
    serde_json::from_value(page.run(&script).await?).context("a point")
}

/// Drags the mouse through points of the window.
pub async fn drag(page: &Page, points: &[(f64, f64)]) -> Result<()> {
    let to = |&(x, y): &(f64, f64)| PointerAction::MoveTo {
        duration: Some(Duration::from_millis(20)),
        x: x.round(),
        y: y.round(),
    };
    let button = MOUSE_BUTTON_LEFT;
    let mouse = MouseActions::new("mouse".to_owned()).then(to(&points[0]));
    let mouse = mouse.then(PointerAction::Down { button });
    let mouse = points[1..].iter().map(to).fold(mouse, MouseActions::then);
    Ok(page
        .client
        .perform_actions(mouse.then(PointerAction::Up { button }))
        .await?)
}

/// Drags straight down across the mechanism, at a fraction of its width.
pub async fn cut(page: &Page, across: f64) -> Result<()> {
    let canvas = format!("{MECHANISM} canvas");
    let (_, _, width, height) = page.wait_for(&canvas).await?.rectangle().await?;
    let (x, y) = middle(page, &canvas).await?;
    let x = x + (across - 0.5) * width;
    drag(
        page,
        &[(x, y - height * 0.47), (x, y), (x, y + height * 0.47)],
    )
    .await
}

/// Clicks at a node's position rather than on its button, which may be reused for another target at
/// any moment during playback.
pub async fn click(page: &Page, node: &str) -> Result<()> {
    drag(page, &[middle(page, &target(node)).await?]).await
}
