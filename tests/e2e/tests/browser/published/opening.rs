//! Opening a lesson with an empty cache. `cargo xtask bench --page` checks that it takes at most a
//! second.

use anyhow::Result;
use faultline_e2e::{Page, Visit, visit};
use serde_json::json;

use crate::browser::support::lesson::{self, SHARDING};
use crate::browser::support::{clock, layout};

/// The longest that the page waits for its still before it downloads the program's smaller files.
const LONGEST_WAIT_MS: u32 = 500;
const HOLD_STILL: &str = "{
    const released = new Promise((resolve) => (window.releaseStill = resolve));
    const { fetch } = window;
    window.fetch = async (address, options) => {
        if (String(address).endsWith('.still.json')) await released;
        return fetch(address, options);
    };
}";
const HAS_MAIN_MODULE: &str =
    "performance.getEntriesByType('resource').some(({ name }) => name.endsWith('/app.bin'))";
const SMALL_FILES: &str = r"return performance.getEntriesByType('resource')
    .map(({ name }) => name.split('/').pop())
    .filter((name) => /^(app|loader|parts)\.js$|^index\.bin$|\.woff2$/.test(name));";

async fn open_without_still(page: &Page) -> Result<()> {
    clock::hold_timers(page, LONGEST_WAIT_MS).await?;
    page.before_load(HOLD_STILL).await?;
    page.open(SHARDING).await?;
    page.until(HAS_MAIN_MODULE).await
}

#[tokio::test]
async fn only_the_main_module_downloads_beside_the_first_words() -> Result<()> {
    visit("first-words", Visit::default(), async |page| {
        open_without_still(page).await?;
        assert_eq!(page.run(SMALL_FILES).await?, json!([]));
        page.run("releaseStill();").await?;
        page.wait_for(".stage canvas[width]").await?;
        assert_ne!(page.run(SMALL_FILES).await?, json!([]));
        Ok(())
    })
    .await
}

#[tokio::test]
async fn a_still_that_never_arrives_does_not_hold_up_the_lesson() -> Result<()> {
    visit("stalled-still", Visit::default(), async |page| {
        open_without_still(page).await?;
        clock::release_timers(page).await?;
        lesson::until_shown(page).await
    })
    .await
}

#[tokio::test]
async fn the_lesson_is_drawn_with_nothing_cached() -> Result<()> {
    visit("opening", Visit::default(), async |page| {
        page.devtools("Network.setCacheDisabled", json!({ "cacheDisabled": true }))
            .await?;
        lesson::open(page, SHARDING).await?;
        layout::assert_layout(page, ".lesson", false, "opened").await?;
        page.assert_accessible().await
    })
    .await
}

#[tokio::test]
async fn a_playground_has_its_settings_before_the_other_tools() -> Result<()> {
    visit("first-settings", Visit::default(), async |page| {
        page.before_load(&HOLD_STILL.replace(".still.json", "/tools.bin"))
            .await?;
        page.open("#/quorum").await?;
        page.wait_for(".stage canvas[width]").await?;
        let shown = "return [...document.querySelectorAll('#settings, .loading')]
            .filter((part) => part.checkVisibility()).map((part) => part.className);";
        assert_eq!(page.run(shown).await?, json!(["settings"]));
        Ok(())
    })
    .await
}
