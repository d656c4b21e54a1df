//! The report that `faultline test` writes, opened as a file.

use std::fs;
use std::path::Path;

use anyhow::{Result, ensure};
use faultline_e2e::{Visit, visit};
use serde_json::json;
use url::Url;

use super::support::cli::faultline_output;
use super::support::course::checkout;
use super::support::keyboard::{Key, press};

const LABELS_ARE_APART: &str = "[...document.querySelectorAll('.plot text')]
    .map((text) => text.getBoundingClientRect())
    .every((a, index, all) => all.slice(0, index).every((b) =>
        a.right <= b.left || b.right <= a.left || Math.abs(a.top - b.top) > 13))";

fn report() -> Result<Url> {
    let store = Path::new(env!("CARGO_TARGET_TMPDIR")).join("node-report");
    let _ = fs::remove_dir_all(&store);
    fs::create_dir_all(&store)?;
    let source = checkout().join("crates/tester/wasi/tests/nodes/broadcast-no-retry.wat");
    let [bin, folder] = [&store.join("node.wasm"), &store].map(|path| path.display().to_string());
    fs::write(&bin, wat::parse_file(source)?)?;
    let arguments = "test -w broadcast --time-limit 10 --rate 10 --nemesis partition --seed 1"
        .split(' ')
        .chain(["--bin", &bin, "--store", &folder]);
    let output = faultline_output(&arguments.collect::<Vec<_>>())?;
    ensure!(output.status.code() == Some(1), "{output:?}");
    Ok(Url::from_file_path(store.join("latest/report.html")).expect("the path is absolute"))
}

#[tokio::test]
async fn the_report_works_by_keyboard_and_on_a_phone_without_a_server() -> Result<()> {
    let address = report()?;
    visit("node-report", Visit::default(), async |page| {
        page.devtools("Page.navigate", json!({ "url": address.as_str() }))
            .await?;
        page.wait_for_text("#detail", "a partition dropped it")
            .await?;
        page.run("document.querySelector('.message[tabindex=\"0\"]').focus();")
            .await?;
        press(page, [Key::Home.into()]).await?;
        page.until("/ s c\\d+ sent/.test(document.getElementById('detail').textContent)")
            .await?;
        page.wait_for_text("#log [aria-current]", "stored 16")
            .await?;
        page.until(LABELS_ARE_APART).await?;
        page.assert_accessible().await?;

        page.resize(390, 750).await?;
        page.click("#show-all").await?;
        page.wait_for(".message.other").await?;
        page.until(LABELS_ARE_APART).await?;
        page.until("document.documentElement.scrollWidth <= innerWidth")
            .await?;
        page.until("performance.getEntriesByType('resource').length === 0")
            .await
    })
    .await
}
