//! A slider in each key playground: the time until the whole run's result is painted, and the
//! memory after a minute of dragging.

use std::time::Duration;

use anyhow::Result;
use faultline_e2e::Page;
use serde_json::{Value, json};
use tokio::time::{Instant, sleep};

use super::{memory, print};

const SYSTEMS: [&str; 7] = [
    "service",
    "rate-limit",
    "sharding",
    "quorum",
    "gossip",
    "bully",
    "breaker",
];
const RESULT_BUDGET_MS: f64 = 100.0;
/// A drag goes this many stops to either side of the playground's own value.
const DRAG_STOPS: u32 = 5;
/// The largest allowed ratio of memory after a minute of dragging to memory after the first round.
const GROWTH_MAX: f64 = 1.1;

pub async fn drags(page: &Page) -> Result<()> {
    memory::watch(page).await?;
    page.before_load(include_str!("sliders.js")).await?;
    for system in SYSTEMS {
        open(page, system).await?;
        let times = drag_each_slider(page, DRAG_STOPS).await?;
        let budget = Some(RESULT_BUDGET_MS);
        print(&format!("{system}: result"), budget, &times["resultsMs"])?;
        let times = drag_each_slider(page, u32::MAX).await?;
        print(
            &format!("{system}, end to end: result"),
            None,
            &times["resultsMs"],
        )?;
        print(
            &format!("{system}, end to end: frame"),
            None,
            &times["framesMs"],
        )?;
    }

    open(page, "gossip").await?;
    // The trace grows with the cursor, so both readings are taken where it is longest.
    page.run("pauseAtEnd();").await?;
    drag_each_slider(page, DRAG_STOPS).await?;
    let first = settled_megabytes(page).await?;
    let start = Instant::now();
    while start.elapsed() < Duration::from_secs(60) {
        drag_each_slider(page, DRAG_STOPS).await?;
    }
    let figure = json!({
        "figure": "memory after a minute of dragging",
        "megabytes": settled_megabytes(page).await?,
        "budget_mb": first * GROWTH_MAX,
    });
    println!("{figure}");
    Ok(())
}

/// Opens a playground, which plays until it is paused.
async fn open(page: &Page, system: &str) -> Result<()> {
    page.open(&format!("#/{system}")).await?;
    page.wait_for("#settings input[type=range]").await?;
    page.wait_for("#say.finding:not([aria-busy=true])").await?;
    sleep(Duration::from_secs(3)).await;
    Ok(())
}

/// Drags each slider in a separate script call, because a drag to the largest settings is slow.
async fn drag_each_slider(page: &Page, stops: u32) -> Result<Value> {
    let count = page.run("return sliders().length;").await?;
    page.run("window.times = { resultsMs: [], framesMs: [] };")
        .await?;
    for index in 0..count.as_u64().unwrap_or_default() {
        page.run(&format!("await drag(sliders()[{index}], {stops}, times);"))
            .await?;
    }
    page.run("return times;").await
}

async fn settled_megabytes(page: &Page) -> Result<f64> {
    page.devtools("HeapProfiler.collectGarbage", json!({}))
        .await?;
    memory::megabytes(page).await
}
