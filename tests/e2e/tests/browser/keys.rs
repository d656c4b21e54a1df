//! The keyboard: every control is reached, hot-keys work, and dialogs give the focus back.

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::{Page, Visit, visit};

use super::support::keyboard::{self, Key, has_focus, press, tab_to};
use super::support::lesson::{self, SHARDING};
use super::support::{clock, layout};

#[tokio::test]
async fn the_page_is_worked_by_keyboard() -> Result<()> {
    visit("keyboard", Visit::default(), async |page| {
        lesson::open(page, SHARDING).await?;
        (every_control_is_reached(page).await).context("going round")?;
        (letters_work_on_other_keyboards(page).await).context("letter keys")?;
        (letters_can_be_switched_off(page).await).context("without letter keys")?;

        clock::stop_frames(page).await?;
        lesson::open(page, "#/09-bully?step=mended").await?;
        press(page, ['k']).await?;
        ensure!(!lesson::is_playing(page).await?, "letter keys are on again");
        (space_plays_rather_than_pressing_a_clicked_button(page).await).context("after a click")
    })
    .await
}

/// Tabs once through the page, checking that the focus is visible at every stop and reaches every
/// kind of control.
async fn every_control_is_reached(page: &Page) -> Result<()> {
    // The lesson opens on its results alone.
    press(page, ['u']).await?;
    for control in [
        ".skip",
        ".logo",
        "#title",
        "#article",
        "#compare",
        "#share-run",
        "#more summary",
    ] {
        tab_to(page, control).await?;
    }
    press(page, ['?']).await?;
    page.wait_for("#help-dialog[open]:not(:has([aria-busy]))")
        .await?;
    page.assert_accessible().await?;
    layout::assert_layout(page, "#help-dialog", false, "the help").await?;
    press(page, [Key::Escape.into()]).await?;
    page.wait_for("#more-toggle:focus").await?;
    for control in ["#mechanism .target", "#go", "#jump"] {
        tab_to(page, control).await?;
    }
    a_dialog_gives_the_focus_back(page, "#jump", "#steps-dialog").await?;
    for control in [
        "#press-play",
        "#press-forward",
        "#speed",
        ".mark-group",
        "#scrub",
        "#tools",
    ] {
        tab_to(page, control).await?;
    }
    press(page, [Key::Enter.into()]).await?;
    for control in [
        "#panel-faults",
        "#panel-code",
        "#more-tools",
        "#close-panel",
    ] {
        tab_to(page, control).await?;
    }
    press(page, [Key::Enter.into()]).await?;
    page.wait_for("#tools[aria-expanded=false]:focus").await?;
    Ok(())
}

/// Expects the focus to be on the button that opens the dialog.
async fn a_dialog_gives_the_focus_back(page: &Page, button: &str, dialog: &str) -> Result<()> {
    for close in ["Escape", "the button"] {
        press(page, [Key::Enter.into()]).await?;
        page.wait_for(&format!("{dialog}[open]:not(:has([aria-busy]))"))
            .await?;
        if close == "Escape" {
            page.assert_accessible().await?;
            layout::assert_layout(page, dialog, false, dialog).await?;
            press(page, [Key::Escape.into()]).await?;
        } else {
            tab_to(page, &format!("{dialog} [aria-label='Close']")).await?;
            press(page, [' ']).await?;
        }
        page.wait_for(&format!("body:not(:has({dialog}))")).await?;
        ensure!(
            has_focus(page, button).await?,
            "closed by {close}, {dialog} leaves the focus on {:?}, not on {button}",
            keyboard::focus(page).await?.name
        );
    }
    Ok(())
}

/// The hot-keys also work with a Russian keyboard layout.
async fn letters_work_on_other_keyboards(page: &Page) -> Result<()> {
    let before = lesson::time(page).await?;
    press(page, ['q']).await?;
    page.run("document.dispatchEvent(new KeyboardEvent('keydown', { key: 'л', code: 'KeyK' }));")
        .await?;
    ensure!(
        lesson::is_playing(page).await?,
        "the key of K does not play"
    );
    lesson::until_changed(page, "[data-time]", &before).await?;
    press(page, ['k']).await?;
    ensure!(!lesson::is_playing(page).await?, "K does not pause");
    lesson::until_painted(page).await?;
    ensure!(lesson::time(page).await? != before, "time did not run");
    Ok(())
}

/// Users of speech input need this setting.
async fn letters_can_be_switched_off(page: &Page) -> Result<()> {
    page.click("#more summary").await?;
    page.click("#letter-keys").await?;
    page.run("document.activeElement.blur()").await?;
    press(page, ['k']).await?;
    ensure!(!lesson::is_playing(page).await?, "a letter still plays");
    press(page, [' ']).await?;
    ensure!(lesson::is_playing(page).await?, "Space does not play");
    Ok(())
}

async fn space_plays_rather_than_pressing_a_clicked_button(page: &Page) -> Result<()> {
    page.click("#back").await?;
    let before = lesson::step(page).await?;
    press(page, [' ']).await?;
    ensure!(lesson::is_playing(page).await?, "Space does not play");
    ensure!(lesson::step(page).await? == before, "Space goes back");
    Ok(())
}
