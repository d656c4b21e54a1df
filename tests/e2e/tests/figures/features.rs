//! The features that have no benchmark of their own, each on a small input and on one ten times as
//! large. `features.js` lists them.

use std::fs;
use std::path::Path;

use anyhow::{Context as _, Result};
use faultline_e2e::Page;
use serde::Deserialize;
use serde_json::{Value, json};

use super::print;

const ROUNDS: usize = 3;

#[derive(Deserialize)]
struct Feature {
    name: String,
    address: String,
    /// The smaller value of the `N` in its name.
    size: Option<usize>,
}

pub async fn gestures(page: &Page) -> Result<()> {
    let crates = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../crates");
    let story = crates.join("teaching/compiler/src/stories/production.edits.toml");
    let module = crates.join("tester/wasi/tests/nodes/broadcast-no-retry.wat");
    let samples =
        json!({ "story": fs::read_to_string(story)?, "module": wat::parse_file(module)? });
    page.before_load(&format!("window.samples = {samples};"))
        .await?;
    page.before_load(include_str!("features.js")).await?;
    page.open("").await?;
    let features = page.run("return JSON.parse(JSON.stringify(features));");
    let features: Vec<Feature> = serde_json::from_value(features.await?)?;
    for (index, feature) in features.iter().enumerate() {
        let sizes = feature.size.map_or(vec![0], |size| vec![size, 10 * size]);
        for size in sizes {
            let name = feature.name.replace(" N ", &format!(" {size} "));
            let mut rounds = Vec::new();
            for _ in 0..ROUNDS {
                let times = measure(page, &feature.address, index, size).await;
                rounds.push(times.with_context(|| name.clone())?);
            }
            let column = |field: &str| rounds.iter().map(|times| times[field].clone()).collect();
            print(&name, None, &column("resultMs"))?;
            print("  its longest frame", None, &column("longestFrameMs"))?;
        }
    }
    Ok(())
}

async fn measure(page: &Page, address: &str, index: usize, size: usize) -> Result<Value> {
    page.open(address).await?;
    page.run(&format!("void measureFeature({index}, {size});"))
        .await?;
    page.until("window.featureTimes").await?;
    page.run("localStorage.clear(); sessionStorage.clear(); return featureTimes;")
        .await
}
