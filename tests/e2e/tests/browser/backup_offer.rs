//! A browser that may delete a learner's work offers a backup.

use std::fs;
use std::path::Path;

use anyhow::{Result, ensure};
use faultline_e2e::{Page, Visit, visit};
use serde_json::Value;

use super::code::until_written;
use super::support::keyboard::press;
use super::support::layout::assert_sound;
use super::support::{lesson, saved};

const CODE: &str = "faultline.code.31-echo";
const SAFARI: &str = "AppleWebKit/605.1.15 (KHTML, like Gecko) Version/18.0 Safari/605.1.15";
const IOS_CHROME: &str = "AppleWebKit/605.1.15 (KHTML, like Gecko) CriOS/130.0 Safari/604.1";
const CHROME: &str = "AppleWebKit/537.36 (KHTML, like Gecko) Chrome/130.0 Safari/537.36";
const REFUSES: &str = "{ persist: async () => false }";

/// Opens the home page with another user agent and `navigator.storage`.
async fn open_as(page: &Page, agent: &str, storage: &str) -> Result<()> {
    page.before_load(&format!(
        "Object.defineProperties(navigator, {{
            userAgent: {{ value: {agent:?}, configurable: true }},
            storage: {{ value: {storage}, configurable: true }},
        }});"
    ))
    .await?;
    page.open("").await
}

async fn is_offered(page: &Page) -> Result<bool> {
    page.wait_for("#your-progress").await?;
    let script = "return !!document.getElementById('backup-offer');";
    Ok(page.run(script).await? == true)
}

async fn come_back_with(page: &Page, code: &str) -> Result<()> {
    page.run(&format!("localStorage[{CODE:?}] = {code:?};"))
        .await?;
    page.open("").await
}

#[tokio::test]
async fn only_webkit_without_persistence_offers_a_backup() -> Result<()> {
    visit("backup-browsers", Visit::at_start(), async |page| {
        page.run(&format!("localStorage[{CODE:?}] = 'x = 1';"))
            .await?;
        for (agent, storage, offers) in [
            (IOS_CHROME, "undefined", true),
            (SAFARI, "{ persist() { throw new TypeError(); } }", true),
            (SAFARI, "{ persist: async () => true }", false),
            (CHROME, REFUSES, false),
        ] {
            open_as(page, agent, storage).await?;
            ensure!(is_offered(page).await? == offers, "{agent}: {storage}");
        }
        Ok(())
    })
    .await
}

#[tokio::test]
async fn the_offer_saves_the_work_and_returns_only_for_new_work() -> Result<()> {
    visit("backup-offer", Visit::default(), async |page| {
        saved::catch(page).await?;
        open_as(page, SAFARI, REFUSES).await?;
        ensure!(!is_offered(page).await?, "there is no work yet");
        come_back_with(page, "x = 1").await?;
        let (_, backup) = saved::by(page, "#backup-now").await?;
        ensure!(serde_json::from_str::<Value>(&backup)?["storage"][CODE] == "x = 1");
        page.wait_for("#app:not(:has(#backup-offer))").await?;
        page.wait_for_text("#backup-saved", "To restore it").await?;
        page.open("").await?;
        ensure!(!is_offered(page).await?, "nothing is new");

        come_back_with(page, "x = 2").await?;
        ensure!(is_offered(page).await?, "the backup lacks the new program");
        lesson::open(page, lesson::SHARDING).await?;
        assert_sound(page, "#backup-offer", false, "above a lesson").await?;
        page.run("Element.prototype.requestFullscreen = async () => {};")
            .await?;
        press(page, ['f']).await?;
        page.wait_for("#app:has(.room):not(:has(#backup-offer))")
            .await?;
        press(page, ['f']).await?;
        page.click("#backup-later").await?;
        come_back_with(page, "x = 3").await?;
        ensure!(!is_offered(page).await?, "it was declined for today");
        Ok(())
    })
    .await
}

#[tokio::test]
async fn a_phone_sees_the_offer_and_its_backup_fills_a_fresh_editor() -> Result<()> {
    const EXERCISE: &str = "#/31-echo?step=empty";
    visit("backup-restored", Visit::default(), async |page| {
        saved::catch(page).await?;
        open_as(page, SAFARI, REFUSES).await?;
        come_back_with(page, "mine = 1").await?;
        page.resize(390, 750).await?;
        lesson::open(page, EXERCISE).await?;
        page.wait_for("#code-own").await?;
        page.until(
            "(() => {
                scrollTo(0, document.body.scrollHeight);
                const box = (part) => document.querySelector(part).getBoundingClientRect();
                const offer = box('#backup-offer');
                return scrollY > 0 && offer.top > -1 && offer.bottom <= box('.code-body').top + 1;
            })()",
        )
        .await?;
        let file = Path::new(env!("CARGO_TARGET_TMPDIR")).join("offered-backup.json");
        fs::write(&file, saved::by(page, "#backup-now").await?.1)?;

        page.run("localStorage.clear();").await?;
        lesson::open(page, EXERCISE).await?;
        page.click("#more summary").await?;
        page.click("#backup").await?;
        let field = page.wait_for("#open-progress").await?;
        field.send_keys(&file.to_string_lossy()).await?;
        until_written(page, "mine = 1").await?;
        page.wait_for_text("#code-said", "not on the stage yet")
            .await?;
        page.wait_for("#more:not([open])").await?;
        page.open("").await?;
        ensure!(!is_offered(page).await?, "the backup has all the work");
        Ok(())
    })
    .await
}

#[tokio::test]
async fn answering_the_offer_keeps_the_editor_in_view() -> Result<()> {
    visit("backup-scroll", Visit::default(), async |page| {
        saved::catch(page).await?;
        open_as(page, SAFARI, REFUSES).await?;
        come_back_with(page, "mine = 1").await?;
        page.resize(390, 750).await?;
        lesson::open(page, "#/31-echo?step=empty").await?;
        until_written(page, "class Echo").await?;
        page.run("document.querySelector('.code-body').scrollIntoView();")
            .await?;
        for (button, focused) in [("backup-now", "#backup-later"), ("backup-later", "#main")] {
            // The driver's own click may scroll.
            page.run(&format!(
                "document.activeElement.blur(); document.getElementById('{button}').click();"
            ))
            .await?;
            page.wait_for(&format!("{focused}:focus")).await?;
            let top = page
                .run("return document.querySelector('.code-body').getBoundingClientRect().top;")
                .await?;
            ensure!(
                top.as_f64().is_some_and(|top| top.abs() < 100.0),
                "{button} moved the editor to {top}"
            );
        }
        Ok(())
    })
    .await
}
