//! A browser that may delete a learner's work offers a backup.

use std::fs;
use std::path::Path;

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::{Page, Visit, visit};
use serde_json::Value;

use super::code::until_editor_has;
use super::support::keyboard::press;
use super::support::layout::assert_layout;
use super::support::{lesson, saved};

const CODE_KEY: &str = "faultline.code.31-echo";
const EXERCISE: &str = "#/31-echo?step=empty";
const SAFARI: &str = "AppleWebKit/605.1.15 (KHTML, like Gecko) Version/18.0 Safari/605.1.15";
const IOS_CHROME: &str = "AppleWebKit/605.1.15 (KHTML, like Gecko) CriOS/130.0 Safari/604.1";
const CHROME: &str = "AppleWebKit/537.36 (KHTML, like Gecko) Chrome/130.0 Safari/537.36";
const PERSIST_GRANTED: &str = "{ persist: async () => true }";
const PERSIST_REFUSED: &str = "{ persist: async () => false }";
const PERSIST_THROWS: &str = "{ persist() { throw new TypeError(); } }";

/// From the next load on, the browser has this user agent and `navigator.storage`.
async fn emulate_browser(page: &Page, agent: &str, storage: &str) -> Result<()> {
    page.before_load(&format!(
        "Object.defineProperties(navigator, {{
            userAgent: {{ value: {agent:?}, configurable: true }},
            storage: {{ value: {storage}, configurable: true }},
        }});"
    ))
    .await
}

/// Loads the home page with this user agent and `navigator.storage`, and returns whether it offers
/// a backup.
async fn is_offered_in(page: &Page, agent: &str, storage: &str) -> Result<bool> {
    emulate_browser(page, agent, storage).await?;
    page.open("").await?;
    is_offered(page).await
}

async fn is_offered(page: &Page) -> Result<bool> {
    page.wait_for("#your-progress").await?;
    let script = "return !!document.getElementById('backup-offer');";
    Ok(page.run(script).await? == true)
}

/// Stores a program, as another tab would.
async fn store(page: &Page, code: &str) -> Result<()> {
    let script =
        format!("localStorage['/{CODE_KEY}'] = {code:?}; dispatchEvent(new Event('storage'));");
    page.run(&script).await.map(drop)
}

#[tokio::test]
async fn webkit_without_persistence_offers_a_backup_of_new_work() -> Result<()> {
    visit("backup-offer", Visit::default(), async |page| {
        saved::intercept_downloads(page).await?;
        save_the_first_work(page).await.context("the first work")?;
        ensure!(
            !is_offered_in(page, SAFARI, PERSIST_THROWS).await?,
            "nothing is new"
        );
        store(page, "x = 2").await?;
        ensure!(is_offered(page).await?, "the backup lacks the new program");
        for (agent, storage) in [(SAFARI, PERSIST_GRANTED), (CHROME, PERSIST_REFUSED)] {
            let is_offered = is_offered_in(page, agent, storage).await?;
            ensure!(!is_offered, "the work is safe in {agent}: {storage}");
        }
        decline_in_a_lesson(page).await.context("in a lesson")
    })
    .await
}

async fn save_the_first_work(page: &Page) -> Result<()> {
    let is_offered = is_offered_in(page, IOS_CHROME, "undefined").await?;
    ensure!(!is_offered, "there is no work yet");
    store(page, "x = 1").await?;
    let (_, backup) = saved::download_by_clicking(page, "#backup-now").await?;
    ensure!(serde_json::from_str::<Value>(&backup)?["storage"][CODE_KEY] == "x = 1");
    page.wait_for("#app:not(:has(#backup-offer))").await?;
    page.wait_for_text("#backup-saved", "To restore it").await?;
    Ok(())
}

async fn decline_in_a_lesson(page: &Page) -> Result<()> {
    emulate_browser(page, SAFARI, PERSIST_REFUSED).await?;
    lesson::open(page, lesson::SHARDING).await?;
    assert_layout(page, "#backup-offer", false, "above a lesson").await?;
    page.run("Element.prototype.requestFullscreen = async () => {};")
        .await?;
    press(page, ['f']).await?;
    page.wait_for("#app:has(.room):not(:has(#backup-offer))")
        .await?;
    press(page, ['f']).await?;
    page.click("#backup-later").await?;
    store(page, "x = 3").await?;
    page.open("").await?;
    ensure!(!is_offered(page).await?, "it was declined for today");
    Ok(())
}

#[tokio::test]
async fn a_phone_sees_the_offer_and_its_backup_fills_a_fresh_editor() -> Result<()> {
    let file = Path::new(env!("CARGO_TARGET_TMPDIR")).join("offered-backup.json");
    let phone = Visit {
        size: (390, 750),
        ..Visit::default()
    };
    visit("backup-on-phone", phone.clone(), async |page| {
        Ok(fs::write(&file, save_above_the_editor(page).await?)?)
    })
    .await?;
    visit("backup-restored", phone, async |page| {
        restore(page, &file).await
    })
    .await
}

/// Answers the offer, which keeps the editor in view, and returns the backup.
async fn save_above_the_editor(page: &Page) -> Result<String> {
    const OFFER_STAYS: &str = "(() => {
        scrollTo(0, document.body.scrollHeight);
        const box = (part) => document.querySelector(part).getBoundingClientRect();
        const offer = box('#backup-offer');
        return scrollY > 0 && offer.top > -1 && offer.bottom <= box('.code-body').top + 1;
    })()";
    saved::intercept_downloads(page).await?;
    emulate_browser(page, SAFARI, PERSIST_REFUSED).await?;
    page.before_load(&format!("localStorage[{CODE_KEY:?}] = 'mine = 1';"))
        .await?;
    lesson::open(page, EXERCISE).await?;
    page.wait_for("#code-staged").await?;
    page.until(OFFER_STAYS).await?;

    until_editor_has(page, "mine = 1").await?;
    page.run("document.querySelector('.code-body').scrollIntoView();")
        .await?;
    let (_, backup) = saved::download_by_clicking(page, "#backup-now").await?;
    editor_stays_with_focus_on(page, "#backup-later").await?;
    page.click("#backup-later").await?;
    editor_stays_with_focus_on(page, "#main").await?;
    Ok(backup)
}

async fn editor_stays_with_focus_on(page: &Page, focused: &str) -> Result<()> {
    page.wait_for(&format!("{focused}:focus")).await?;
    let top = page
        .run("return document.querySelector('.code-body').getBoundingClientRect().top;")
        .await?;
    ensure!(
        top.as_f64().is_some_and(|top| top.abs() < 100.0),
        "the focus on {focused} moved the editor to {top}"
    );
    Ok(())
}

async fn restore(page: &Page, backup: &Path) -> Result<()> {
    emulate_browser(page, SAFARI, PERSIST_REFUSED).await?;
    lesson::open(page, EXERCISE).await?;
    page.click("#more summary").await?;
    page.click("#backup").await?;
    let field = page.wait_for("#open-progress").await?;
    field.send_keys(&backup.to_string_lossy()).await?;
    until_editor_has(page, "mine = 1").await?;
    page.wait_for_text("#code-said", "not on the stage yet")
        .await?;
    page.wait_for("#more:not([open])").await?;
    page.open("").await?;
    ensure!(!is_offered(page).await?, "the backup has all the work");
    Ok(())
}
