//! A copy of a lesson: edited beside its preview, kept, downloaded, and presented from its link.

use std::path::Path;

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::fantoccini::wd::PrintSize;
use faultline_e2e::{Page, Visit, visit};

use super::handout::printed;
use super::support::keyboard::{Key, press, press_after_pause};
use super::support::{lesson, saved};

const HEADING: &str = "Wer <führt>?";

/// Replaces a field's text, as typing would.
async fn write(page: &Page, field: &str, text: &str) -> Result<()> {
    let element = page.wait_for(field).await?;
    page.run(&format!("document.querySelector({field:?}).select();"))
        .await?;
    Ok(element.send_keys(text).await?)
}

async fn preview_says(page: &Page, selector: &str, text: &str) -> Result<()> {
    let frame = "document.getElementById('preview')?.contentDocument";
    page.until(&format!(
        "{frame}?.querySelector({selector:?})?.textContent.includes({text:?})"
    ))
    .await
}

/// Rewords the first step, skips the second and adds one, and returns the copy's link and file.
async fn edit(page: &Page) -> Result<(String, String)> {
    saved::intercept_downloads(page).await?;
    lesson::open(page, "#/09-bully").await?;
    page.click("#more-toggle").await?;
    page.click("#edit-copy").await?;
    preview_says(page, "#say", "Which leader steps down").await?;
    write(page, "#edit-heading", HEADING).await?;
    preview_says(page, "#event", HEADING).await?;
    write(page, "#edit-narration", "Does **server 3** step down?").await?;
    page.wait_for_text("#edit-narration-notes", "is not on the stage")
        .await?;
    page.until("document.activeElement.id === 'edit-narration'")
        .await?;
    page.click("#edit-narration-notes button").await?;
    preview_says(page, "#say", "node 3").await?;
    page.click("#edit-more").await?;
    write(page, "#edit-notes", "Ask the back row.").await?;

    page.click("#add-step").await?;
    page.click("#edit-share").await?;
    page.wait_for_text("#edit-heading-notes", "cannot be empty")
        .await?;
    write(page, "#edit-heading", "My own step").await?;
    write(page, "#edit-narration", "Look again.").await?;
    preview_says(page, "#say", "Look again.").await?;
    page.click("[data-id=healed]").await?;
    page.click("#skip").await?;
    preview_says(page, "#event", "make node 1 the leader").await?;

    page.client.refresh().await?;
    page.wait_for("[data-id=healed][data-skipped][aria-current]")
        .await?;
    preview_says(page, "#event", "make node 1 the leader").await?;
    page.assert_accessible().await?;
    let (_, file) = saved::download_by_clicking(page, "#edit-download").await?;
    page.click("#edit-share").await?;
    page.wait_for("#link").await?;
    let link = page
        .run("return new URL(document.getElementById('link').value).hash;")
        .await?;
    let has_progress = "return localStorage.getItem('/faultline.progress')?.includes('added');";
    ensure!(page.run(has_progress).await? != true);
    Ok((link.as_str().context("no link")?.to_owned(), file))
}

#[tokio::test]
async fn a_copy_is_edited_shared_presented_and_reopened() -> Result<()> {
    let (mut link, mut file) = Default::default();
    visit("copy-edited", Visit::default(), async |page| {
        (link, file) = edit(page).await?;
        Ok(())
    })
    .await?;
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join("09-bully.edits.toml");
    std::fs::write(&path, &file)?;
    visit("copy-presented", Visit::default(), async |page| {
        saved::intercept_downloads(page).await?;
        lesson::open(page, &link).await?;
        page.wait_for_text("#copy-label", "Edited copy").await?;
        let paper = printed(page, PrintSize::A4).await?.concat();
        ensure!(paper.contains("stepdown?"), "{paper}");
        press(page, ['f']).await?;
        page.wait_for_text(".room #event", HEADING).await?;
        press_after_pause(page, Key::Enter).await?;
        lesson::until_paused(page).await?;
        page.wait_for_text("#say", "Look again.").await?;
        ensure!(lesson::address(page).await?.contains("&story=9."));
        press(page, ['f']).await?;
        page.click("#go").await?;
        lesson::until_paused(page).await?;
        page.run("location.hash = '#/';").await?;
        page.wait_for("#begin[href*='story=9.']").await?;

        lesson::follow(page, "#/09-bully").await?;
        page.wait_for_text("#say", "Which leader steps down")
            .await?;
        press(page, ['s']).await?;
        page.wait_for("#open-run")
            .await?
            .send_keys(&path.to_string_lossy())
            .await?;
        page.wait_for_text(".places", "My own step").await?;
        let (_, again) = saved::download_by_clicking(page, "#edit-download").await?;
        ensure!(
            again == file && file.contains("Ask the back row."),
            "{again}"
        );
        Ok(())
    })
    .await
}
