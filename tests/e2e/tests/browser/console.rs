//! The terminal: typed commands advance the run, and their output appears.

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::{Page, Visit, visit};

use super::support::keyboard::{Key, press};
use super::support::layout::assert_layout;
use super::support::lesson;

const FIELD: &str = "#console-line";
const ANSWER: &str = "#console-log > div:last-child";

/// Types a line, and waits until its answer says this.
async fn type_command(page: &Page, line: &str, answer: &str) -> Result<()> {
    page.keys(&format!("{line}{}", char::from(Key::Enter)))
        .await?;
    page.wait_for_text(ANSWER, &format!("$ {line}")).await?;
    page.wait_for_text(ANSWER, answer).await?;
    Ok(())
}

#[tokio::test]
async fn the_terminal_works_in_presenter_mode_and_outside_it() -> Result<()> {
    let projector = Visit {
        size: (1280, 720),
        ..Visit::default()
    };
    visit("console", projector, async |page| {
        lesson::open(page, "#/18-chat").await?;
        (the_chat_is_tested_in_presenter_mode(page).await).context("before a room")?;
        page.resize(1280, 800).await?;
        lesson::follow(page, "#/09-bully").await?;
        (a_line_is_corrected_completed_and_undone(page).await).context("editing a line")?;
        (a_pasted_guide_opens_its_clusters(page).await).context("pasting a guide")
    })
    .await
}

async fn the_chat_is_tested_in_presenter_mode(page: &Page) -> Result<()> {
    // Faster, and without slow motion.
    press(page, "q++".chars()).await?;
    press(page, ['f']).await?;
    page.wait_for("#main.room").await?;
    press(page, ['5']).await?;
    page.wait_for(FIELD).await?;
    assert_layout(page, "#main", false, "with a terminal, for a room").await?;
    page.assert_accessible().await?;

    type_command(page, "status", "Node 3  ● Online").await?;
    // The answer takes time, for which the timeline has to grow.
    lesson::seek(page, 90_000).await?;
    type_command(page, "test", "Test passed.").await?;

    page.run("document.activeElement.blur()").await?;
    press(page, ['f']).await?;
    page.wait_for("#main:not(.room)").await?;
    Ok(())
}

async fn a_line_is_corrected_completed_and_undone(page: &Page) -> Result<()> {
    lesson::open_panel(page, "#panel-terminal").await?;
    page.wait_for(FIELD).await?;
    type_command(page, "crsh 3", "did you mean \"crash\"?").await?;

    page.keys(&format!("cra{}3", char::from(Key::Tab))).await?;
    page.keys(&char::from(Key::Enter).to_string()).await?;
    page.wait_for_text(ANSWER, "$ crash 3").await?;
    page.wait_for_text(ANSWER, "Done.").await?;
    page.click("#undo").await?;
    page.wait_for("#said").await?;
    ensure!(lesson::content(page, "#said").await? == "Undone.");
    Ok(())
}

async fn a_pasted_guide_opens_its_clusters(page: &Page) -> Result<()> {
    page.click(FIELD).await?;
    let line = "python3 workshop_materials/visualize_gossip.py";
    type_command(page, line, "Node 1 | 7001 |").await?;
    page.until("location.hash.startsWith('#/gossip')").await?;
    page.click("#console-stop").await?;
    page.wait_for_text(ANSWER, "^C").await?;

    // The queued lines and the earlier answers follow the terminal from page to page.
    let lines = "bully_node.py --id 2\\nstatus\\nvisualize_rebalancing.py";
    page.run(&format!(
        "document.querySelector('{FIELD}').value = '{lines}'"
    ))
    .await?;
    page.click("#console-enter").await?;
    page.wait_for_text(ANSWER, "24.6%").await?;
    page.until("location.hash.startsWith('#/sharding')").await?;
    page.wait_for("#show-result[aria-pressed=true]").await?;
    for earlier in ["Node 1 | 7001 |", "Node 2 runs on port 8002", "is down"] {
        page.wait_for_text("#console-log", earlier).await?;
    }
    Ok(())
}
