//! A story of one's own: written, kept, exported, and presented from its link.

use std::path::Path;

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::fantoccini::wd::PrintSize;
use faultline_e2e::{Page, Visit, visit};

use super::handout::printed;
use super::support::keyboard::{Key, press, press_deliberately};
use super::support::layout::assert_sound;
use super::support::{lesson, saved};

const BULLY: &str = "#/09-bully";
const STEPS: [(u32, &str); 3] = [
    (1_000, "All is <calm>."),
    (1_500, "Does it last?"),
    (2_000, "It has."),
];

async fn write(page: &Page, field: &str, text: &str) -> Result<()> {
    Ok(page.wait_for(field).await?.send_keys(text).await?)
}

/// The fragment of the link in the dialog, once there is a story.
async fn link(page: &Page) -> Result<String> {
    page.click("#story-copy").await?;
    let link = page
        .run("return new URL(document.getElementById('link').value).hash;")
        .await?;
    Ok(link.as_str().context("no link")?.to_owned())
}

#[tokio::test]
async fn a_story_is_written_shared_and_presented_by_keyboard() -> Result<()> {
    let mut shared = String::new();
    let zip = Path::new(env!("CARGO_TARGET_TMPDIR")).join("story.zip");
    visit("story-written", Visit::default(), async |page| {
        saved::catch(page).await?;
        for (index, (at_ms, say)) in STEPS.into_iter().enumerate() {
            if index == 1 {
                page.click("#close").await?;
                page.until("!document.querySelector('dialog')").await?;
            } else {
                // Loaded afresh for the last step: the device keeps what is half written.
                lesson::open(page, BULLY).await?;
            }
            lesson::seek(page, at_ms).await?;
            press(page, ['s']).await?;
            page.click("#story-add").await?;
            page.keys(say).await?;
        }
        page.wait_for_text("#story-lacks", "title is empty").await?;
        write(page, "#story-title", "A quiet day").await?;
        page.click("#story-2-ask").await?;
        write(page, "#story-2-choice-1", "No").await?;
        write(page, "#story-2-choice-2", "Yes").await?;
        page.click("#story-2-right-2").await?;
        page.click("#story-1-remove").await?;
        page.click("#story-undo").await?;
        page.assert_accessible().await?;
        shared = link(page).await?;
        saved::by(page, "#story-export").await?;
        let bytes = page
            .run("return saved[0][1].bytes().then((bytes) => [...bytes]);")
            .await?;
        Ok(std::fs::write(
            &zip,
            serde_json::from_value::<Vec<u8>>(bytes)?,
        )?)
    })
    .await?;
    visit("story-presented", Visit::default(), async |page| {
        lesson::open(page, &shared).await?;
        page.wait_for(".top:not(:has([href^=read]))").await?;
        let paper = printed(page, PrintSize::A4).await?.concat();
        ensure!(paper.contains("Doesitlast?"), "{paper}");
        press(page, ['f']).await?;
        page.wait_for_text(".room #event", "A quiet day").await?;
        for (_, say) in &STEPS[1..] {
            press_deliberately(page, Key::Enter).await?;
            page.wait_for_text("#say", say).await?;
            assert_sound(page, "#main", false, say).await?;
        }
        page.wait_for_text("#feedback", "The answer was “Yes”")
            .await?;
        ensure!(lesson::time(page).await? == "2.0 s");
        ensure!(lesson::address(page).await?.contains("&story="));
        press(page, ['f']).await?;

        lesson::follow(page, &format!("{shared}&embed")).await?;
        page.wait_for_text("#say", STEPS[0].1).await?;

        lesson::follow(page, BULLY).await?;
        press(page, ['s']).await?;
        write(page, "#story-import", &zip.to_string_lossy()).await?;
        lesson::follow(page, &link(page).await?).await?;
        page.wait_for_text("#say", STEPS[0].1).await?;
        Ok(())
    })
    .await
}
