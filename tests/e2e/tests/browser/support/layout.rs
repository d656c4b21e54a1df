//! Checks of the page's layout: nothing is too wide, no text is cut off, and controls are large
//! enough and not covered.

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::Page;
use serde_json::json;

const SCRIPT: &str = include_str!("layout.js");

/// The layout problems in the part of the page that a selector names, a line for each. `touch`
/// applies the rules for a touch screen.
pub async fn problems(page: &Page, part: &str, touch: bool) -> Result<Vec<String>> {
    let call = format!("{SCRIPT} return layoutFaults({}, {touch});", json!(part));
    serde_json::from_value(page.run(&call).await?).context("a list of faults")
}

/// Fails if anything is wrong with the layout of a part of the page.
pub async fn assert_layout(page: &Page, part: &str, touch: bool, when: &str) -> Result<()> {
    let found = problems(page, part, touch).await?;
    ensure!(found.is_empty(), "{when}:\n  {}", found.join("\n  "));
    Ok(())
}
