//! Tests that the page starts without a gap, even when it is hosted in a subfolder.

use anyhow::Result;
use faultline_e2e::{Visit, visit};

use super::support::lesson::SHARDING;

/// A script that counts each moment with no page, two pages, or only "Loading…".
const WATCH_GAPS: &str = "window.gaps = 0;
addEventListener('DOMContentLoaded', () => new MutationObserver(() => {
    if (document.querySelectorAll('#app main:not(:has(> #loading))').length !== 1) window.gaps++;
}).observe(document.body, { subtree: true, childList: true }));";

/// This test serves the site from a subfolder, because nearly every other test has it at the root
/// of its host.
#[tokio::test]
async fn in_a_folder_of_its_host_the_first_page_replaces_the_first_words_at_once() -> Result<()> {
    let in_a_folder = Visit {
        base: "/faultline/",
        ..Visit::default()
    };
    visit("no-gap", in_a_folder, async |page| {
        page.before_load(WATCH_GAPS).await?;
        for address in ["", SHARDING] {
            page.open(address).await?;
            page.wait_for(".stage canvas[width]").await?;
            page.wait_for("#app:not(:has(#starting)) h1").await?;
            assert_eq!(page.run("return window.gaps;").await?, 0, "{address:?}");
        }
        Ok(())
    })
    .await
}
