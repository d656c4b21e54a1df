//! The timeline: its marks are moved, rewritten and taken off; searches stop where they should.

use anyhow::{Result, ensure};
use faultline_e2e::{Visit, visit};

use super::support::keyboard::{Key, is_on, press, tab_to};
use super::support::layout::assert_sound;
use super::support::lesson::{self, SHARDING, comes_to, moment};

/// The mark of the lesson's own second command.
const ADDED: &str = ".mark[aria-label^='add']";

#[tokio::test]
async fn a_mark_is_moved_rewritten_and_removed_by_keyboard() -> Result<()> {
    visit("timeline", Visit::default(), async |page| {
        lesson::open_with_figures(page, SHARDING).await?;
        let placed = moment(page).await?;
        let label = async || lesson::label(page, ADDED).await;
        let before = label().await?;

        // It is gathered with the command before it.
        tab_to(page, ".mark-group").await?;
        press(page, [Key::Enter.into()]).await?;
        // Moved by the arrow keys, it keeps the focus, and the run is another.
        tab_to(page, ADDED).await?;
        press(page, [Key::Left.into(), Key::Left.into()]).await?;
        page.wait_for(&format!(".mark:not([aria-label='{before}'])"))
            .await?;
        ensure!(is_on(page, ADDED).await?, "a moved mark loses the focus");
        ensure!(label().await? != before, "it has not moved");
        let moved = moment(page).await?;
        ensure!(moved.fingerprint != placed.fingerprint, "the run stays");
        press(page, ['z', 'z']).await?;
        page.wait_for(&format!(".mark[aria-label='{before}']"))
            .await?;
        ensure!(moment(page).await? == placed, "undone, it is another run");

        // Rewritten: what is not a command is refused in words, and the form stays.
        tab_to(page, ".mark-group").await?;
        press(page, [Key::Enter.into()]).await?;
        tab_to(page, ADDED).await?;
        press(page, [Key::Enter.into()]).await?;
        page.wait_for(".mark-editor").await?;
        ensure!(is_on(page, "#mark-text").await?, "the form has no focus");
        assert_sound(page, ".strip", false, "with a mark's form").await?;
        page.assert_accessible().await?;
        press(page, "explode B\u{e007}".chars()).await?;
        page.wait_for_text(".mark-editor [role=alert]", "crash")
            .await?;
        let field = page.wait_for("#mark-text").await?;
        field.clear().await?;
        field.send_keys("crash B\u{e007}").await?;
        comes_to(page, "lookup user_123; crash B").await?;

        // What does nothing says why.
        press(page, [Key::Enter.into()]).await?;
        let field = page.wait_for("#mark-text").await?;
        field.clear().await?;
        field.send_keys("restart B\u{e007}").await?;
        page.wait_for(".mark.refused").await?;
        let name = lesson::label(page, ".mark.refused").await?;
        ensure!(name.contains("had no effect: node B is up"), "{name}");
        press(page, [Key::Delete.into()]).await?;
        comes_to(page, "lookup user_123").await
    })
    .await
}

#[tokio::test]
async fn a_search_stops_where_its_condition_holds() -> Result<()> {
    visit("until", Visit::default(), async |page| {
        lesson::open_with_figures(page, SHARDING).await?;
        press(page, [Key::Home.into()]).await?;
        let metric = page.wait_for("#until-what").await?;
        metric.select_by_label("keys_moved").await?;
        let value = page.wait_for("#until-value").await?;
        value.send_keys("40\u{e007}").await?;
        page.wait_for_text("#found", "keys_moved is 40").await?;
        lesson::expect(page, "modulo", &[("keys_moved", "40")]).await?;
        Ok(())
    })
    .await
}

#[tokio::test]
async fn a_long_condition_stays_in_its_column() -> Result<()> {
    visit("until-width", Visit::default(), async |page| {
        lesson::open_with_figures(page, "#/raft").await?;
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
    })
    .await
}

#[tokio::test]
async fn close_marks_are_gathered_and_can_still_be_edited() -> Result<()> {
    visit("timeline-group", Visit::default(), async |page| {
        lesson::open(page, "#/quorum").await?;
        // In one task, so that all three fall on one moment.
        page.run(
            "for (let n = 0; n < 3; n++) document.querySelector('.toolbar .primary').click();",
        )
        .await?;
        page.wait_for_text(".mark-group", "3 events").await?;
        page.click(".mark-group").await?;
        page.assert_accessible().await?;
        page.click(".mark-list .mark").await?;
        page.click("#mark-remove").await?;
        page.wait_for_text(".mark-group", "2 events").await?;
        Ok(())
    })
    .await
}
