//! Panels and votes can be read in presenter mode, and a remote control leads through it.

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::{Page, Visit, eventually, visit};

use super::code::until_written;
use super::support::keyboard::{Key, press};
use super::support::lesson;

const SCREENS: [(u32, u32); 4] = [(1280, 720), (1366, 680), (1024, 768), (1920, 1080)];

/// Each panel's key, its main part, and how many pixels of height that needs.
const PANELS: [(char, &str, u32); 6] = [
    ('g', "#space-time", 340),
    ('v', ".plot", 340),
    ('l', ".log-body", 340),
    ('m', ".measured tbody tr:nth-child(10)", 24),
    ('w', ".in-words", 340),
    ('/', ".console", 340),
];

/// Presents a lesson from one of its steps, counted from 1.
async fn present(page: &Page, address: &str, step: usize) -> Result<()> {
    page.before_load("Element.prototype.requestFullscreen = async () => {};")
        .await?;
    lesson::open(page, address).await?;
    for _ in 1..step {
        lesson::go_on(page).await?;
    }
    press(page, ['f']).await?;
    page.until("!!document.getElementById('room/panels.css')")
        .await
}

/// The page does not scroll, and a part of it is high enough and visible from top to bottom.
async fn assert_in_view(page: &Page, part: &str, height: u32) -> Result<()> {
    page.until(&format!(
        "(() => {{
            const part = document.querySelector({part:?}), box = part?.getBoundingClientRect();
            const shows = (y) => part.contains(document.elementFromPoint(box.left + 20, y));
            return box?.height >= {height} && shows(box.top + 4) && shows(box.bottom - 4)
                && document.documentElement.scrollHeight <= innerHeight;
        }})()"
    ))
    .await
}

async fn assert_panels_fit(page: &Page, choices: &str) -> Result<()> {
    for (key, part, least) in PANELS {
        press(page, [key]).await?;
        for (width, height) in SCREENS {
            page.resize(width, height).await?;
            for (part, least) in [(part, least), (".told", 24), (choices, 40)] {
                (assert_in_view(page, part, least).await)
                    .with_context(|| format!("{part} after {key} at {width}x{height}"))?;
            }
        }
    }
    page.click("#close-door").await
}

#[tokio::test]
async fn panels_leave_the_question_and_the_vote_in_view() -> Result<()> {
    visit("projector-panels", Visit::default(), async |page| {
        present(page, "#/17-agreement", 2).await?;
        assert_panels_fit(page, "#answers").await?;
        press(page, ['a']).await?;
        assert_panels_fit(page, "#vote").await
    })
    .await
}

/// Presses Page Down until the lesson has left its step.
async fn click_through(page: &Page) -> Result<()> {
    let (before, _) = lesson::step(page).await?;
    eventually(async || {
        press(page, [Key::PageDown.into()]).await?;
        ensure!(lesson::step(page).await?.0 > before, "stuck at {before}");
        Ok(())
    })
    .await
}

#[tokio::test]
async fn a_presenter_can_bring_back_a_prepared_program() -> Result<()> {
    visit("projector-restore", Visit::default(), async |page| {
        page.before_load("localStorage['faultline.code.31-echo'] = 'prepared = 1';")
            .await?;
        present(page, "#/31-echo?step=empty", 1).await?;
        page.click("#code-own").await?;
        until_written(page, "prepared = 1").await
    })
    .await
}

#[tokio::test]
async fn a_failed_tests_button_is_in_view() -> Result<()> {
    visit("projector-failure", Visit::default(), async |page| {
        present(page, "#/34-cut-cable?step=joined", 1).await?;
        until_written(page, "").await?;
        page.click("#go").await?;
        page.wait_for_text("#goal", "runs passed").await?;
        for (width, height) in SCREENS {
            page.resize(width, height).await?;
            page.until(
                "(() => {
                    const results = document.querySelector('test-results');
                    const box = results.shadowRoot.querySelector('.show')?.getBoundingClientRect();
                    const panel = results.closest('.code-panel').getBoundingClientRect();
                    return box?.top >= panel.top && box.bottom <= panel.bottom;
                })()",
            )
            .await
            .with_context(|| format!("at {width}x{height}"))?;
        }
        Ok(())
    })
    .await
}

#[tokio::test]
async fn the_narration_describes_the_failed_test_on_the_stage() -> Result<()> {
    visit("projector-staged", Visit::default(), async |page| {
        present(page, "#/31-echo?step=empty", 1).await?;
        until_written(page, "").await?;
        page.click("#go").await?;
        page.wait_for_text("#goal", "One client:").await?;
        page.run(
            "const results = document.querySelector('test-results').shadowRoot;
             const names = [...results.querySelectorAll('.name')];
             names.find((name) => name.textContent === 'Three servers').click();
             queueMicrotask(() => {
                 results.querySelector('.show').focus();
                 results.querySelector('.show').click();
             });",
        )
        .await?;
        page.wait_for_text("#event", "Three servers").await?;
        page.wait_for_text("#goal", "Three servers:").await?;
        page.wait_for("#main:focus").await?;
        Ok(())
    })
    .await
}

#[tokio::test]
async fn the_terminal_traps_no_remote() -> Result<()> {
    visit("projector-terminal", Visit::default(), async |page| {
        present(page, "#/17-agreement", 2).await?;
        page.until("document.querySelector('.reminder')?.textContent.includes('Exit (F)')")
            .await?;
        press(page, ['a', '/']).await?;
        page.wait_for("#console-line:focus").await?;
        press(page, [Key::Escape.into()]).await?;
        page.wait_for(".room:has(#vote):not(:has(#drawer))").await?;
        press(page, ['/']).await?;
        page.wait_for("#console-line:focus").await?;
        click_through(page).await
    })
    .await
}

#[tokio::test]
async fn a_room_votes_on_a_goals_decision() -> Result<()> {
    visit("projector-decision", Visit::default(), async |page| {
        present(page, "#/03-balancing?step=overloaded", 1).await?;
        page.wait_for("#first-offer").await?;
        press(page, ['a']).await?;
        page.until(
            "document.querySelector('.reminder')?.textContent.includes('number to add a vote')",
        )
        .await?;
        assert_in_view(page, "#vote", 40).await?;
        press(page, ['1', '2', '2', Key::PageDown.into()]).await?;
        page.wait_for(".turn:not(:has(#vote)) #verdict.won").await?;
        Ok(())
    })
    .await
}

/// A driver's Escape never leaves full screen, so this watches the keyboard lock instead.
#[tokio::test]
async fn escape_belongs_to_the_page_only_while_presenting() -> Result<()> {
    visit("projector-escape", Visit::default(), async |page| {
        page.before_load(
            "Object.defineProperty(navigator, 'keyboard', { configurable: true, value: {
                async lock(keys) { window.lockedKeys = keys.join(); },
                unlock() { window.lockedKeys = ''; },
            } });",
        )
        .await?;
        present(page, "#/17-agreement", 2).await?;
        page.until("window.lockedKeys === 'Escape'").await?;
        press(page, [Key::Escape.into()]).await?;
        page.until("window.lockedKeys === '' && !document.querySelector('.room')")
            .await?;
        Ok(())
    })
    .await
}

#[tokio::test]
async fn a_panel_opens_while_a_total_is_being_typed() -> Result<()> {
    visit("projector-total", Visit::default(), async |page| {
        present(page, "#/17-agreement", 2).await?;
        press(page, ['a']).await?;
        page.click("#vote input").await?;
        press(page, ['3', '0', 'g']).await?;
        page.wait_for("#space-time").await?;
        page.until("document.querySelector('#vote input').value === '30'")
            .await
    })
    .await
}
