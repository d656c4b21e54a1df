//! A minute of traffic through twenty machines in the studio, and ten times that traffic.

use std::time::Duration;

use anyhow::{Result, ensure};
use faultline_e2e::Page;
use faultline_run::Run;
use faultline_session::sharing::Address;
use serde_json::json;
use tokio::time::sleep;

use super::{memory, print};

const DESIGN: &str = include_str!("../../../../crates/protocols/studio/tests/benchmark.toml");
const MINUTE_MS: u32 = 60_000;
/// The budget for each 1,000 requests a second.
const BUDGET_MS: f64 = 1_500.0;
/// Input that is answered within this time feels immediate.
const FRAME_BUDGET_MS: f64 = 100.0;
const MEMORY_BUDGET_MB: f64 = 200.0;

pub async fn minutes(page: &Page) -> Result<()> {
    memory::watch(page).await?;
    page.before_load(include_str!("studio.js")).await?;
    minute(page, 1).await?;
    minute(page, 10).await
}

async fn minute(page: &Page, thousands: u32) -> Result<()> {
    let rate = (1_000 * thousands).to_string();
    let run = Run {
        params: vec![
            ("design".into(), DESIGN.into()),
            ("Users.rate".into(), rate),
        ],
        // A link to a moment opens paused.
        at: 1_000_000,
        ..Run::of_system("studio", 1)
    };
    let address = Address::of_run(&run, false)?.to_string();
    let mut times = Vec::new();
    let mut frames = Vec::new();
    let mut megabytes = 0.0_f64;
    for _ in 0..5 {
        // A new page each time, so that there are no checkpoints.
        page.open(&address).await?;
        page.wait_for("#scrub").await?;
        sleep(Duration::from_secs(2)).await;
        let from = page
            .run("return document.getElementById('scrub').valueAsNumber;")
            .await?;
        ensure!(
            from.as_f64().is_some_and(|ms| ms < 100.0),
            "the run has already played to {from} ms"
        );
        let script = "measureSeek(arguments[0]).then(arguments[1]);";
        let seek = page
            .client
            .execute_async(script, vec![json!(MINUTE_MS)])
            .await?;
        ensure!(
            seek["reachedMs"] == MINUTE_MS,
            "the run stopped short: {seek}"
        );
        megabytes = megabytes.max(memory::megabytes(page).await?);
        times.push(seek["ms"].clone());
        frames.push(seek["longestMs"].clone());
    }
    let label = format!("studio, {thousands},000 requests/s");
    print(
        &format!("{label}: a minute"),
        Some(BUDGET_MS * f64::from(thousands)),
        &times.into(),
    )?;
    print(
        &format!("{label}: longest frame"),
        Some(FRAME_BUDGET_MS),
        &frames.into(),
    )?;
    let memory = json!({
        "figure": format!("{label}: memory"), "megabytes": megabytes, "budget_mb": MEMORY_BUDGET_MB,
    });
    println!("{memory}");
    Ok(())
}
