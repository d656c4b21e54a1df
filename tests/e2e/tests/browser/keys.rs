//! The keyboard: every control is reached, hot-keys work, and dialogs give the focus back.

use anyhow::{Result, ensure};
use faultline_e2e::{Visit, visit};

use super::support::keyboard::{self, Key, is_on, press, tab_to};
use super::support::lesson::{self, SHARDING};
use super::support::{clock, layout};

#[tokio::test]
async fn every_control_is_reached_and_dialogs_give_the_focus_back() -> Result<()> {
    visit("keyboard-round", Visit::default(), async |page| {
        lesson::open(page, SHARDING).await?;
        // The lesson opens on its results alone.
        press(page, ['u']).await?;
        // Once round: every stop is seen, and every kind of control is among them.
        for control in [
            ".skip",
            ".logo",
            "#title",
            "#article",
            "#compare",
            "#help",
            "#more summary",
            "#mechanism .target",
            "#go",
            "#press-play",
            "#press-forward",
            "#speed",
            ".mark-group",
            "#scrub",
            "#door-break",
            "#door-code",
        ] {
            tab_to(page, control).await?;
        }

        // The keys of the help do what it says.
        let before = lesson::time(page).await?;
        press(page, ['q', 'k']).await?;
        ensure!(lesson::plays(page).await?, "K does not play");
        lesson::until_changed(page, "[data-time]", &before).await?;
        press(page, ['k']).await?;
        lesson::rest(page).await?;
        ensure!(lesson::time(page).await? != before, "time did not run");

        for (button, dialog) in [("#help", "#help-dialog"), ("#jump", "#steps-dialog")] {
            for close in ["Escape", "the button"] {
                tab_to(page, button).await?;
                press(page, [Key::Enter.into()]).await?;
                page.wait_for(&format!("{dialog}[open]:not(:has([aria-busy]))"))
                    .await?;
                page.assert_accessible().await?;
                layout::assert_sound(page, dialog, false, dialog).await?;
                if close == "Escape" {
                    press(page, [Key::Escape.into()]).await?;
                } else {
                    tab_to(page, &format!("{dialog} [aria-label='Close']")).await?;
                    press(page, [' ']).await?;
                }
                page.wait_for(&format!("body:not(:has({dialog}))")).await?;
                ensure!(
                    is_on(page, button).await?,
                    "closed by {close}, {dialog} leaves the focus on {:?}, not on {button}",
                    keyboard::focus(page).await?.name
                );
            }
        }
        Ok(())
    })
    .await
}

/// Who speaks to the computer switches letters off; who writes Russian has them all the same.
#[tokio::test]
async fn letters_work_on_other_keyboards_and_can_be_switched_off() -> Result<()> {
    visit("letters", Visit::default(), async |page| {
        lesson::open(page, SHARDING).await?;
        page.run(
            "document.dispatchEvent(new KeyboardEvent('keydown', { key: 'л', code: 'KeyK' }));",
        )
        .await?;
        ensure!(lesson::plays(page).await?, "the key of K does not play");
        press(page, ['k']).await?;
        lesson::rest(page).await?;
        page.click("#more summary").await?;
        page.click("#letter-keys").await?;
        page.run("document.activeElement.blur()").await?;
        press(page, ['k']).await?;
        ensure!(!lesson::plays(page).await?, "a letter still plays");
        press(page, [' ']).await?;
        ensure!(lesson::plays(page).await?, "Space does not play");
        lesson::open(page, SHARDING).await?;
        press(page, ['k']).await?;
        ensure!(!lesson::plays(page).await?, "the choice is forgotten");
        Ok(())
    })
    .await
}

#[tokio::test]
async fn space_plays_rather_than_pressing_the_button_that_was_clicked() -> Result<()> {
    visit("space-after-click", Visit::default(), async |page| {
        clock::stop_frames(page).await?;
        lesson::open(page, "#/09-bully?step=mended").await?;
        page.click("#back").await?;
        let before = lesson::step(page).await?;
        press(page, [' ']).await?;
        ensure!(lesson::plays(page).await?, "Space does not play");
        ensure!(lesson::step(page).await? == before, "Space goes back");
        Ok(())
    })
    .await
}
