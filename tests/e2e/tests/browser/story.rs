//! A story: built from a playground and the hash playground, edited, and presented from its link.

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::fantoccini::wd::PrintSize;
use faultline_e2e::{Page, Visit, visit};

use super::handout::printed;
use super::support::keyboard::{Key, press, press_after_pause};
use super::support::{lesson, overprint};

const RESULT: &str = "three servers each enforce the limit,";
pub const READY_MADE: &str = "#/story?story=course.production";
const OWN_KEY: &str = "ada@clinic";

async fn add_a_comparison(page: &Page) -> Result<()> {
    lesson::open(page, "#/rate-limit").await?;
    page.click("#questions li:nth-child(2) button").await?;
    page.wait_for_text("#say", RESULT).await?;
    page.click("#add-to-story").await?;
    page.wait_for_text("#story-added", "“My story”").await?;
    page.assert_accessible().await?;
    page.wait_for("#story-heading")
        .await?
        .send_keys(" <b>")
        .await?;
    page.click("#story-done").await?;
    page.until("!document.querySelector('dialog')").await
}

async fn add_hashes_without_own_keys(page: &Page) -> Result<()> {
    page.run("location.hash = '#/hash';").await?;
    page.click("#hash-own-keys").await?;
    page.wait_for("#hash-keys-text")
        .await?
        .send_keys(OWN_KEY)
        .await?;
    page.click("#hash-keys-use").await?;
    page.wait_for_text(".hash-sample", OWN_KEY).await?;
    page.until("!document.querySelector('dialog')").await?;
    page.click("#add-to-story").await?;
    page.click("#story-without-keys").await?;
    page.wait_for_text("#story-added", "2 steps").await?;
    page.click("#story-open").await
}

/// Takes the first step to its playground and back, and returns the story's link.
async fn edit(page: &Page) -> Result<String> {
    page.click(".places li:first-child [data-id]").await?;
    page.wait_for_text("#edit-result", RESULT).await?;
    page.assert_accessible().await?;
    page.click("#reopen").await?;
    page.wait_for_text("#say", RESULT).await?;
    page.click("#put-back").await?;
    page.wait_for_text(".places [aria-current]", "<b>").await?;
    // The page closes in the task of the last keystroke, before Yew has heard of it.
    let is_saved = "const heading = document.getElementById('edit-heading');
        heading.value += '!';
        heading.dispatchEvent(new InputEvent('input', { bubbles: true }));
        dispatchEvent(new Event('pagehide'));
        return Object.values(localStorage).join().includes('<b>!');";
    ensure!(page.run(is_saved).await? == true, "a keystroke was lost");
    page.client.refresh().await?;
    page.wait_for_text(".places [aria-current]", "<b>!").await?;
    page.click("#edit-share").await?;
    page.wait_for("#link").await?;
    let link = "return new URL(document.getElementById('link').value).hash;";
    Ok(page
        .run(link)
        .await?
        .as_str()
        .context("no link")?
        .to_owned())
}

/// Takes the presented story to its end with the forward key, and checks each step's screen.
pub async fn present_to_the_end(page: &Page) -> Result<()> {
    page.wait_for(".room").await?;
    loop {
        lesson::until_shown(page).await?;
        page.until("!!document.querySelector('#say')?.textContent.trim()")
            .await?;
        let (step, count) = lesson::step(page).await?;
        overprint::assert_none(page, &format!("step {step}")).await?;
        if step == count {
            return Ok(());
        }
        press_after_pause(page, Key::PageDown).await?;
    }
}

#[tokio::test]
async fn a_story_is_built_across_systems_and_presented_from_its_link() -> Result<()> {
    visit("story", Visit::default(), async |page| {
        add_a_comparison(page).await?;
        add_hashes_without_own_keys(page).await?;
        let link = edit(page).await?;

        lesson::reopen_with_empty_storage(page, &link).await?;
        page.wait_for_text("#say", RESULT).await?;
        let paper = printed(page, PrintSize::A4).await?.concat();
        ensure!(
            paper.contains("threeserverseachenforcethelimit,"),
            "{paper}"
        );
        press(page, ['f']).await?;
        page.wait_for_text(".room #event", "<b>").await?;
        press_after_pause(page, Key::PageDown).await?;
        // The numbered keys are a thousand, and the sender's own are one.
        page.wait_for_text(".scene-cover #hash-sentence", "514 keys")
            .await?;
        press(page, ['f']).await?;

        page.run("location.hash = '#/gossip?edit';").await?;
        page.wait_for("#add-from-playground").await?;

        page.resize(1280, 720).await?;
        page.run("location.hash = '#/teach';").await?;
        page.click("#present-story-production").await?;
        page.wait_for_text(".room #say", "least connections")
            .await?;
        present_to_the_end(page).await
    })
    .await
}
