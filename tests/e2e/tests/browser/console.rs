//! The terminal: a hand-out is typed line by line, and does what it says.

use anyhow::{Result, ensure};
use faultline_e2e::{Page, Visit, visit};

use super::support::keyboard::{Key, press};
use super::support::layout::assert_sound;
use super::support::lesson;

const FIELD: &str = "#console-line";
const ANSWER: &str = "#console-log > div:last-child";

/// Types a line, and waits until its answer says this.
async fn types(page: &Page, line: &str, answer: &str) -> Result<()> {
    page.keys(&format!("{line}{}", char::from(Key::Enter)))
        .await?;
    page.wait_for_text(ANSWER, &format!("$ {line}")).await?;
    page.wait_for_text(ANSWER, answer).await?;
    Ok(())
}

#[tokio::test]
async fn the_chats_scenario_is_typed_before_a_room() -> Result<()> {
    visit("console-chat", Visit::default(), async |page| {
        page.resize(1280, 720).await?;
        lesson::open(page, "#/18-chat").await?;
        // A test of a chat that is dead takes ten seconds, and slow motion would add to every line.
        press(page, "q+++".chars()).await?;
        press(page, ['f']).await?;
        page.wait_for("#main.room").await?;
        press(page, ['5']).await?;
        page.wait_for(FIELD).await?;
        assert_sound(page, "#main", false, "with a terminal, for a room").await?;
        page.assert_accessible().await?;

        types(page, "status", "Node 3  ● Online").await?;
        types(page, "test", "Test passed.").await?;
        types(page, "fail 3", "Done.").await?;
        types(page, "status", "Node 3  ○ Offline").await?;
        types(page, "test", "Test passed.").await?;
        types(page, "start 3", "Done.").await?;
        types(page, "fail 1", "Done.").await?;
        types(page, "fail 4", "Done.").await?;
        types(page, "test", "Test passed.").await?;
        types(page, "fail 5", "Done.").await?;
        types(page, "test", "Test failed.").await?;
        types(page, "start 1", "Done.").await?;
        types(page, "start 4", "Done.").await?;
        types(page, "start 5", "Done.").await?;
        types(page, "test", "Test passed.").await?;
        types(page, "fail 2", "Done.").await?;
        types(page, "test", "Test passed.").await?;
        Ok(())
    })
    .await
}

#[tokio::test]
async fn a_line_of_another_lesson_opens_it_and_what_is_typed_can_be_undone() -> Result<()> {
    visit("console-lines", Visit::default(), async |page| {
        lesson::open(page, "#/09-bully").await?;
        lesson::door(page, "#door-type").await?;
        page.wait_for(FIELD).await?;
        types(page, "crsh 3", "did you mean \"crash\"?").await?;

        // Completed by Tab, recalled by the arrow.
        page.keys(&format!("cra{}3", char::from(Key::Tab))).await?;
        page.keys(&char::from(Key::Enter).to_string()).await?;
        page.wait_for_text(ANSWER, "$ crash 3").await?;
        page.wait_for_text(ANSWER, "Done.").await?;
        page.click("#undo").await?;
        page.wait_for("#said").await?;
        ensure!(lesson::content(page, "#said").await? == "Undone.");

        page.click(FIELD).await?;
        types(
            page,
            "python3 workshop_materials/visualize_gossip.py",
            "Node 1 | 7001 |",
        )
        .await?;
        page.until("location.hash.startsWith('#/08-gossip')")
            .await?;
        page.wait_for("#console-stop").await?;
        page.click("#console-stop").await?;
        page.wait_for_text(ANSWER, "^C").await?;
        Ok(())
    })
    .await
}
