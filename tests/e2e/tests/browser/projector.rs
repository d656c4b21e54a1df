//! Panels and votes can be read in presenter mode, and a remote control leads through it.

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::{Page, Visit, eventually, visit};
use serde_json::json;

use super::code::until_editor_has;
use super::support::clock;
use super::support::keyboard::{Key, press, skip_to_the_answer};
use super::support::{course, lesson, overprint};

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

const QUESTION: &str = "#/17-agreement?step=written";

/// A visit with reduced motion, under which playback advances furthest in each frame.
fn reduced_motion_visit() -> Visit {
    Visit {
        reduced_motion: true,
        ..Visit::default()
    }
}

/// Presents a lesson, and those that follow it.
async fn present(page: &Page, address: &str) -> Result<()> {
    page.before_load("Element.prototype.requestFullscreen = async () => {};")
        .await?;
    clock::hurry_frames(page).await?;
    lesson::open(page, address).await?;
    press(page, ['f']).await?;
    page.until("!!document.getElementById('room/panels.css')")
        .await
}

/// Records calls to the keyboard lock. The test checks those, because WebDriver's Escape never
/// leaves full screen.
const WATCH_KEYBOARD_LOCK: &str = "
    Object.defineProperty(navigator, 'keyboard', { configurable: true, value: {
        async lock(keys) { window.lockedKeys = keys.join(); },
        unlock() { window.lockedKeys = ''; },
    } });";

#[tokio::test]
async fn panels_leave_the_question_the_vote_and_the_remote_alone() -> Result<()> {
    visit("projector", reduced_motion_visit(), async |page| {
        page.before_load(WATCH_KEYBOARD_LOCK).await?;
        present(page, QUESTION).await?;
        (escape_belongs_to_the_page_only_while_presenting(page).await).context("Escape")?;
        (panels_fit(page, "#answers").await).context("beside a question")?;
        press(page, ['a']).await?;
        (panels_fit(page, "#vote").await).context("beside a vote")?;
        page.resize(1280, 800).await?;
        (a_panel_opens_while_a_total_is_being_typed(page).await).context("typing a total")?;
        (the_terminal_does_not_trap_the_remote_control(page).await).context("the terminal")?;
        (a_room_votes_on_a_goals_decision(page).await).context("a decision")?;
        page.resize(1280, 720).await?;
        lesson::follow(page, &course::story_link()?).await?;
        overprint::assert_none(page, "a story").await
    })
    .await
}

async fn escape_belongs_to_the_page_only_while_presenting(page: &Page) -> Result<()> {
    page.until("document.querySelector('.reminder')?.textContent.includes('Exit (F)')")
        .await?;
    page.until("window.lockedKeys === 'Escape'").await?;
    press(page, [Key::Escape.into()]).await?;
    page.until("window.lockedKeys === '' && !document.querySelector('.room')")
        .await?;
    press(page, ['f']).await?;
    page.until("window.lockedKeys === 'Escape'").await
}

/// The page does not scroll, and each part has its height and is visible from top to bottom.
async fn assert_in_view(page: &Page, parts: &[(&str, u32)]) -> Result<()> {
    let script = format!(
        "const isInView = ([selector, height]) => {{
            const part = document.querySelector(selector), box = part?.getBoundingClientRect();
            const shows = (y) => part.contains(document.elementFromPoint(box.left + 20, y));
            return box?.height >= height && shows(box.top + 4) && shows(box.bottom - 4);
        }};
        const faults = {}.filter((part) => !isInView(part)).map(([selector]) => selector);
        if (document.documentElement.scrollHeight > innerHeight) faults.push('the whole page');
        return faults.join(', ');",
        json!(parts)
    );
    eventually(async || {
        let problems = page.run(&script).await?;
        ensure!(problems == "", "not in view: {problems}");
        Ok(())
    })
    .await
}

async fn panels_fit(page: &Page, choices: &str) -> Result<()> {
    let mut screens = SCREENS;
    for (key, part, min_height) in PANELS {
        press(page, [key]).await?;
        for (width, height) in screens {
            page.resize(width, height).await?;
            (assert_in_view(page, &[(part, min_height), (".told", 24), (choices, 40)]).await)
                .with_context(|| format!("after {key} at {width}x{height}"))?;
        }
        overprint::assert_none(page, &format!("after {key}")).await?;
        // The next panel starts at the screen size at which this one ended, which saves a repaint.
        screens.reverse();
    }
    page.click("#close-panel").await
}

async fn a_panel_opens_while_a_total_is_being_typed(page: &Page) -> Result<()> {
    page.click("#vote input").await?;
    press(page, ['3', '0', 'g']).await?;
    page.wait_for("#space-time").await?;
    page.until("document.querySelector('#vote input').value === '30'")
        .await
}

async fn the_terminal_does_not_trap_the_remote_control(page: &Page) -> Result<()> {
    press(page, ['/']).await?;
    page.wait_for("#console-line:focus").await?;
    press(page, [Key::Escape.into()]).await?;
    page.wait_for(".room:has(#vote):not(:has(#column))").await?;
    press(page, ['/']).await?;
    page.wait_for("#console-line:focus").await?;
    click_through(page).await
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

async fn a_room_votes_on_a_goals_decision(page: &Page) -> Result<()> {
    lesson::follow(page, "#/03-balancing?step=overloaded").await?;
    page.wait_for("#first-offer").await?;
    press(page, ['a']).await?;
    page.until(
        "document.querySelector('.reminder')?.textContent.includes('1 to add a vote for A')",
    )
    .await?;
    assert_in_view(page, &[("#vote", 40)]).await?;
    press(page, ['1', '2', '2']).await?;
    skip_to_the_answer(page).await?;
    page.wait_for(".turn:has(#vote .right) #verdict.won")
        .await?;
    Ok(())
}

/// A program that fails the echo lesson's tests.
const PREPARED: &str = "def on_message(node, message): node.reply(message, {'prepared': 1})";

#[tokio::test]
async fn a_presenter_shows_a_program_failing_its_tests() -> Result<()> {
    visit("projector-tests", reduced_motion_visit(), async |page| {
        let store_program = format!("localStorage['faultline.code.31-echo'] = {PREPARED:?};");
        page.before_load(&store_program).await?;
        present(page, "#/31-echo").await?;
        lesson::follow(page, "#/31-echo?step=empty").await?;
        // The class first sees the starter.
        page.click("#code-own").await?;
        (until_editor_has(page, PREPARED).await).context("bringing back a prepared program")?;
        (the_narration_describes_the_failed_test_on_the_stage(page).await)
            .context("staging a failure")?;
        (a_failed_tests_button_is_in_view(page).await).context("a long list of results")
    })
    .await
}

async fn the_narration_describes_the_failed_test_on_the_stage(page: &Page) -> Result<()> {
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
}

async fn a_failed_tests_button_is_in_view(page: &Page) -> Result<()> {
    lesson::follow(page, "#/34-cut-cable?step=joined").await?;
    until_editor_has(page, "").await?;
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
}
