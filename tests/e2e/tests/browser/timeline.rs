//! The timeline: its marks are moved, rewritten and taken off; searches stop where they should.

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::{Page, Visit, visit};
use serde_json::json;

use super::support::keyboard::{Key, has_focus, press, tab_to};
use super::support::layout::assert_layout;
use super::support::lesson::{self, SHARDING, until_commands_are};

/// The mark of the lesson's own second command.
const ADDED: &str = ".mark[aria-label^='add']";

#[tokio::test]
async fn marks_are_edited_and_conditions_searched_for() -> Result<()> {
    // The playgrounds stand still, and leave the processor to the test.
    let reduced_motion = Visit {
        reduced_motion: true,
        ..Visit::default()
    };
    visit("timeline", reduced_motion, async |page| {
        lesson::open_with_figures(page, SHARDING).await?;
        (a_mark_is_moved_by_keyboard(page).await).context("moving a mark")?;
        (a_mark_is_rewritten_and_removed_by_keyboard(page).await).context("rewriting a mark")?;
        lesson::reopen(page, SHARDING).await?;
        (a_search_stops_where_its_condition_holds(page).await).context("a search")?;
        lesson::follow(page, "#/raft").await?;
        (a_long_condition_stays_in_its_column(page).await).context("a long condition")?;
        page.resize(1280, 800).await?;
        lesson::reopen_with_empty_storage(page, "#/quorum").await?;
        (close_marks_are_gathered_and_can_still_be_edited(page).await).context("close marks")
    })
    .await
}

#[tokio::test]
async fn an_events_editor_fits_the_window_and_labels_its_fields() -> Result<()> {
    const SEEN_LABELS: &str = "return [...document.querySelectorAll('.mark-editor input')]
        .map((field) => field.labels[0]?.innerText.trim());";
    let phone = Visit {
        size: (390, 750),
        has_tools: false,
        ..Visit::default()
    };
    visit("event-editor", phone, async |page| {
        lesson::open(page, "#/10-breaker").await?;
        for control in ["#tools", ".mark-group", ".mark[aria-label^='fail']"] {
            page.wait_for(control).await?;
            page.run(&format!("document.querySelector({control:?}).click();"))
                .await?;
        }
        page.wait_for(".mark-editor").await?;
        let labels = page.run(SEEN_LABELS).await?;
        ensure!(labels == json!(["Time (s)", "Command"]), "{labels}");
        for (width, height) in [(390, 750), (320, 568), (768, 1024), (1366, 680)] {
            page.resize(width, height).await?;
            lesson::until_painted(page).await?;
            assert_layout(page, ".mark-editor", false, &format!("at {width} px")).await?;
        }
        // The marks follow a window that shrinks while the run stands still.
        page.resize(390, 750).await?;
        page.until("document.documentElement.scrollWidth === 390")
            .await?;

        // They still do once the editor has closed.
        page.resize(1366, 680).await?;
        page.click("#mark-close").await?;
        page.until("!document.querySelector('.mark-editor')")
            .await?;
        lesson::until_painted(page).await?;
        page.resize(390, 750).await?;
        page.until("document.documentElement.scrollWidth === 390")
            .await?;
        Ok(())
    })
    .await
}

async fn a_mark_is_moved_by_keyboard(page: &Page) -> Result<()> {
    let before = lesson::label(page, ADDED).await?;
    // The mark is grouped with the command before it.
    page.run("document.querySelector('.mark-group').focus();")
        .await?;
    press(page, [Key::Enter.into()]).await?;
    tab_to(page, ADDED).await?;
    press(page, [Key::Left.into(), Key::Left.into()]).await?;
    page.wait_for(&format!("{ADDED}:not([aria-label='{before}'])"))
        .await?;
    ensure!(
        has_focus(page, ADDED).await?,
        "a moved mark loses the focus"
    );
    press(page, ['z', 'z']).await?;
    page.wait_for(&format!(".mark[aria-label='{before}']"))
        .await?;
    Ok(())
}

async fn a_mark_is_rewritten_and_removed_by_keyboard(page: &Page) -> Result<()> {
    // An invalid command is refused with a message, and the form stays open.
    tab_to(page, ".mark-group").await?;
    press(page, [Key::Enter.into()]).await?;
    tab_to(page, ADDED).await?;
    press(page, [Key::Enter.into()]).await?;
    page.wait_for(".mark-editor").await?;
    ensure!(
        has_focus(page, "#mark-text").await?,
        "the form has no focus"
    );
    assert_layout(page, ".strip", false, "with a mark's form").await?;
    page.assert_accessible().await?;
    press(page, "explode B\u{e007}".chars()).await?;
    page.wait_for_text(".mark-editor [role=alert]", "crash")
        .await?;
    let field = page.wait_for("#mark-text").await?;
    field.clear().await?;
    field.send_keys("crash B\u{e007}").await?;
    until_commands_are(page, "lookup user_123; crash B").await?;

    // A command that has no effect says why.
    press(page, [Key::Enter.into()]).await?;
    let field = page.wait_for("#mark-text").await?;
    field.clear().await?;
    field.send_keys("restart B\u{e007}").await?;
    page.wait_for(".mark.refused").await?;
    let name = lesson::label(page, ".mark.refused").await?;
    ensure!(name.contains("had no effect: node B is up"), "{name}");
    press(page, [Key::Delete.into()]).await?;
    until_commands_are(page, "lookup user_123").await
}

async fn a_search_stops_where_its_condition_holds(page: &Page) -> Result<()> {
    press(page, [Key::Home.into()]).await?;
    let metric = page.wait_for("#until-what").await?;
    metric.select_by_label("keys_moved").await?;
    let value = page.wait_for("#until-value").await?;
    value.send_keys("40\u{e007}").await?;
    page.wait_for_text("#found", "keys_moved is 40").await?;
    lesson::expect_metrics(page, "modulo", &[("keys_moved", "40")]).await?;
    Ok(())
}

async fn a_long_condition_stays_in_its_column(page: &Page) -> Result<()> {
    let script = "const list = document.getElementById('until-what');
        const right = (element) => element.getBoundingClientRect().right;
        return right(list) - right(list.form);";
    for (width, height) in [(1366, 680), (390, 750)] {
        page.resize(width, height).await?;
        page.wait_for("#until-what").await?;
        let excess: f64 = serde_json::from_value(page.run(script).await?)?;
        ensure!(excess < 1.0, "{excess} px too wide at {width} px");
    }
    Ok(())
}

async fn close_marks_are_gathered_and_can_still_be_edited(page: &Page) -> Result<()> {
    page.wait_for(".main-actions .btn").await?;
    // In one task, so that all three fall on one moment.
    page.run("for (let n = 0; n < 3; n++) document.querySelector('.main-actions .btn').click();")
        .await?;
    page.wait_for_text(".mark-group", "3 events").await?;
    page.click(".mark-group").await?;
    page.assert_accessible().await?;
    page.click(".mark-list .mark").await?;
    page.click("#mark-remove").await?;
    page.wait_for_text(".mark-group", "2 events").await?;
    Ok(())
}
