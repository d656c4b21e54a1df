//! The hash playground: its worker, dropped keys, its link and its layouts.

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::{Page, Visit, eventually, visit};

use super::code::{paste, until_written};
use super::share::drop_file;
use super::support::layout::assert_sound;
use super::support::pixels;

const CRC32: &str = "import zlib\n\ndef hash(key):\n    return zlib.crc32(key.encode())\n";
const SUM: &str = "def hash(key):\n    return sum(key.encode())\n";

#[tokio::test]
async fn two_hashes_are_compared_on_dropped_keys_and_their_link_reopens() -> Result<()> {
    let laptop = Visit {
        size: (1366, 680),
        still: true,
        ..Visit::default()
    };
    visit("hashes", laptop, async |page| {
        page.open("#/hash").await?;
        page.wait_for_text("#hash-sentence", "node C 514 keys")
            .await?;
        run(page, CRC32).await?;
        page.wait_for_text("#hash-yours", "26.4%").await?;
        settled(page).await?;
        eventually(async || {
            ensure!(
                pixels::painted(page, "#hash-yours canvas").await?,
                "no ring"
            );
            Ok(())
        })
        .await?;
        assert_sound(page, ".hash-results", false, "on a laptop").await?;
        page.assert_accessible().await?;

        run(page, "def hash(key):\n    return missing\n").await?;
        page.wait_for_text("#hash-status", "Line 2").await?;
        run(page, SUM).await?;
        page.wait_for_text("#hash-yours header", "version 3")
            .await?;
        page.wait_for("#hash-other")
            .await?
            .select_by_label("Your version 2")
            .await?;
        page.wait_for_text("#hash-theirs", "26.4%").await?;

        drop_file(page, "keys.csv", "\u{feff}<b>on\r\n<b>no\r\n\r\n<b>on\r\n").await?;
        page.wait_for_text("#hash-keys-note", "1 repeated key")
            .await?;
        page.click("#hash-tab-collisions").await?;
        page.click("#share-run").await?;
        page.wait_for_text("#hash-share-about", "contains your 2 keys")
            .await?;
        settled(page).await?;
        let link = page
            .run(
                "localStorage.clear(); sessionStorage.clear();
                return new URL(document.getElementById('hash-link').value).hash;",
            )
            .await?;

        page.resize(390, 750).await?;
        page.open(link.as_str().context("a link")?).await?;
        until_written(page, "sum(key").await?;
        page.wait_for_text("#hash-yours .hash-groups", "<b>no")
            .await?;
        page.wait_for_text("#hash-theirs", "0 collisions").await?;
        settled(page).await?;
        assert_sound(page, ".hash-results", false, "on a phone").await?;
        page.assert_accessible().await
    })
    .await
}

async fn run(page: &Page, program: &str) -> Result<()> {
    paste(page, program).await?;
    page.click("#code-run").await
}

async fn settled(page: &Page) -> Result<()> {
    page.wait_for(":root:not([data-address-stale]) #main:not([data-busy])")
        .await
        .map(drop)
}
