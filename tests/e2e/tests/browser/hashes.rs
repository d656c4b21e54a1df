//! The hash playground: its worker, dropped keys, its link and its layouts.

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::{Page, Visit, eventually, visit};
use faultline_run::link::{LINK_VERSION, decode};

use super::code::{paste, until_editor_has};
use super::share::drop_file;
use super::support::keyboard::{Key, press};
use super::support::layout::assert_layout;
use super::support::pixels;

const CRC32: &str = "import zlib\n\ndef hash(key):\n    return zlib.crc32(key.encode())\n";
const SUM: &str = "def hash(key):\n    return sum(key.encode())\n";

#[tokio::test]
async fn two_hashes_are_compared_on_dropped_keys_and_their_link_reopens() -> Result<()> {
    let laptop = Visit {
        size: (1366, 680),
        reduced_motion: true,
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
                pixels::is_painted(page, "#hash-yours canvas").await?,
                "no ring"
            );
            Ok(())
        })
        .await?;
        assert_layout(page, ".hash-results", false, "on a laptop").await?;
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
        page.click("#hash-share-keys").await?;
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
        until_editor_has(page, "sum(key").await?;
        page.wait_for_text("#hash-yours .hash-groups", "<b>no")
            .await?;
        page.wait_for_text("#hash-theirs", "0 collisions").await?;
        settled(page).await?;
        assert_layout(page, ".hash-results", false, "on a phone").await?;
        page.assert_accessible().await?;

        a_column_is_chosen_and_a_paste_keeps_typed_keys(page).await?;
        keys_are_shared_only_on_request(page).await
    })
    .await
}

async fn a_column_is_chosen_and_a_paste_keeps_typed_keys(page: &Page) -> Result<()> {
    drop_file(page, "people.csv", "id,email\n1,ada@x\n2,alan@x\n").await?;
    page.wait_for_text("#hash-columns", "Which column").await?;
    page.assert_accessible().await?;
    page.click(".hash-column + .hash-column").await?;
    page.wait_for_text(".hash-sample", "ada@x, alan@x").await?;
    page.until("!document.querySelector('dialog')").await?;

    // Wait before clicking, because the verdict's arrival moves the button, and so does a resize.
    page.wait_for_text("body", "On 2 keys").await?;
    settled(page).await?;
    page.click("#hash-own-keys").await?;
    page.wait_for("#hash-keys-use").await?;
    page.resize(390, 420).await?;
    page.until(
        "document.getElementById('hash-keys-use')?.getBoundingClientRect().bottom
            < document.querySelector('dialog')?.getBoundingClientRect().bottom",
    )
    .await?;
    page.run(
        "const area = document.getElementById('hash-keys-text'), clipboardData = new DataTransfer();
        area.setSelectionRange(area.value.length, area.value.length);
        clipboardData.setData('text/plain', 'a-long-paste\\n'.repeat(3000));
        area.dispatchEvent(
            new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));",
    )
    .await?;
    page.wait_for_text(".hash-sample", "ada@x, alan@x, a-long-paste")
        .await?;
    page.resize(390, 750).await
}

async fn keys_are_shared_only_on_request(page: &Page) -> Result<()> {
    page.click("#share-run").await?;
    // The link must follow keys that arrive while the dialog is open.
    drop_file(page, "keys.txt", "ada@clinic\ngrace@clinic\nalan@clinic").await?;
    page.wait_for_text("#hash-share-about", "numbered keys")
        .await?;
    settled(page).await?;
    let link = "return document.getElementById('hash-link').value;";
    for script in [link, "return location.hash;"] {
        let contents = unpacked(page, script).await?;
        ensure!(!contents.contains("clinic"), "{script} gives {contents}");
    }
    page.click("#hash-share-keys").await?;
    page.wait_for_text("#hash-share-about", "contains your 3 keys")
        .await?;
    ensure!(unpacked(page, link).await?.contains("alan@clinic"));
    press(page, [Key::Escape.into()]).await?;

    // These keys would not even fit in a link. The tab remembers them, and the chosen key.
    let long_keys = (0..1_000).map(|index| format!("{index:0>300}\n"));
    let keys = long_keys.collect::<String>() + "edsger@clinic";
    drop_file(page, "keys.txt", &keys).await?;
    page.click("#hash-tab-key").await?;
    let is_chosen = "document.getElementById('hash-key')?.value === 'edsger@clinic'";
    page.until(is_chosen).await?;
    settled(page).await?;
    let contents = unpacked(page, "return location.hash;").await?;
    ensure!(!contents.contains("clinic"), "the address has {contents}");
    page.run("window.isOld = true; location.reload();").await?;
    page.until(&format!("!window.isOld && {is_chosen}")).await
}

/// The decompressed contents of the link that a script returns.
async fn unpacked(page: &Page, script: &str) -> Result<String> {
    let link = page.run(script).await?;
    let (_, body) = (link.as_str().and_then(|link| link.rsplit_once('.'))).context("no code")?;
    let (_, bytes) = decode(&format!("{LINK_VERSION}.{body}"))?;
    Ok(String::from_utf8_lossy(&bytes).into_owned())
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
