//! From *Run* to the results in the hash playground, with the Python engine loaded.

use anyhow::Result;
use faultline_e2e::Page;
use faultline_systems::sharding::known::KnownHash;
use serde_json::{Value, json};

use super::print;

pub async fn runs(page: &Page) -> Result<()> {
    page.before_load(include_str!("hashes.js")).await?;
    page.open("#/hash").await?;
    page.until("document.getElementById('code-editor')?.shadowRoot")
        .await?;
    run(page, "def hash(key):\n    return 1\n").await?;
    for hash in [KnownHash::Fnv1a, KnownHash::Murmur3] {
        let [spread, grid, _] = repeat(page, hash).await?;
        print(
            &format!("{}: 1,000 keys", hash.title()),
            Some(500.0),
            &spread,
        )?;
        print(
            &format!("{}: the avalanche grid", hash.title()),
            Some(2_000.0),
            &grid,
        )?;
    }
    page.wait_for("#hash-count")
        .await?
        .select_by_label("100,000")
        .await?;
    page.wait_for("#main:not([data-busy])").await?;
    let [spread, _, longest] = repeat(page, KnownHash::Fnv1a).await?;
    print("FNV-1a: 100,000 keys", None, &spread)?;
    print("the longest gap between frames meanwhile", None, &longest)
}

/// Times five runs of a hash. A comment makes each run a new program, which the page cannot replace
/// with its built-in hash.
async fn repeat(page: &Page, hash: KnownHash) -> Result<[Value; 3]> {
    let mut runs = Vec::new();
    for number in 0..5 {
        runs.push(run(page, &format!("{}# Run {number}\n", hash.python())).await?);
    }
    Ok(["spread", "avalanche", "longest"]
        .map(|name| runs.iter().map(|times| times[name].clone()).collect()))
}

async fn run(page: &Page, program: &str) -> Result<Value> {
    page.run(&format!(
        "delete window.hashTimes; measureHash({});",
        json!(program)
    ))
    .await?;
    page.until("window.hashTimes").await?;
    page.run("return hashTimes;").await
}
