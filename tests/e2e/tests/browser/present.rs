//! Presenting to a room: the layout, the speaker view, votes and drawing.

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::fantoccini::actions::{InputSource as _, MouseActions, PointerAction};
use faultline_e2e::{Page, Visit, visit};

use super::support::keyboard::{Key, press, press_after_pause, skip_to_the_answer};
use super::support::layout::assert_layout;
use super::support::lesson::{self, SHARDING, step};
use super::support::{clock, course, overprint};

/// A step with a question of three options. It is the second step of its lesson.
const QUESTION: &str = "#/17-agreement?step=written";
/// Disables full screen, for a test that presents more than once. Otherwise a late exit from full
/// screen would end the next presentation too.
const NO_FULL_SCREEN: &str = "Element.prototype.requestFullscreen = async () => {};";

/// A visit with reduced motion, under which playback advances furthest in each frame.
fn reduced_motion_visit(size: (u32, u32)) -> Visit {
    Visit {
        size,
        reduced_motion: true,
        ..Visit::default()
    }
}

#[tokio::test]
async fn a_lesson_is_presented_from_one_window_or_two() -> Result<()> {
    visit("present", reduced_motion_visit((1280, 720)), async |page| {
        clock::hurry_frames(page).await?;
        lesson::open(page, SHARDING).await?;
        (a_room_sees_the_stage_in_large_letters_and_its_own_colours(page).await)
            .context("presenter mode")?;
        lesson::follow(page, QUESTION).await?;
        (either_window_drives_and_only_the_speaker_sees_the_answer(page).await)
            .context("the speaker view")
    })
    .await
}

async fn theme(page: &Page) -> Result<String> {
    let found = page
        .run("return document.documentElement.dataset.theme;")
        .await?;
    Ok(found.as_str().unwrap_or_default().to_owned())
}

/// A script that returns the smallest font size outside the pictures, in pixels.
const SMALLEST: &str = "
    const texts = document.createTreeWalker(document.getElementById('main'), NodeFilter.SHOW_TEXT);
    let least = Infinity;
    while (texts.nextNode()) {
        const one = texts.currentNode.parentElement;
        const seen = one.checkVisibility({ visibilityProperty: true }) && !one.closest('.said, .targets');
        if (seen && texts.currentNode.data.trim()) {
            least = Math.min(least, parseFloat(getComputedStyle(one).fontSize));
        }
    }
    return least;";

async fn a_room_sees_the_stage_in_large_letters_and_its_own_colours(page: &Page) -> Result<()> {
    let before = theme(page).await?;
    press(page, ['f']).await?;
    page.wait_for("#main.room").await?;
    ensure!(theme(page).await? == "projector");
    assert_layout(page, "#main", false, "for a room").await?;
    page.assert_accessible().await?;
    let smallest = page.run(SMALLEST).await?;
    ensure!(smallest.as_f64() >= Some(24.0), "letters of {smallest} px");

    press(page, ['1']).await?;
    page.wait_for("#column:not(:has([aria-busy]))").await?;
    assert_layout(page, "#main", false, "with a panel open").await?;
    press(page, ['1']).await?;

    // Full screen is left by Escape too, but by the browser itself.
    page.run("return document.exitFullscreen().catch(() => {});")
        .await?;
    press(page, [Key::Escape.into()]).await?;
    page.wait_for("#main:not(.room)").await?;
    ensure!(theme(page).await? == before, "the colours stay");
    Ok(())
}

async fn either_window_drives_and_only_the_speaker_sees_the_answer(page: &Page) -> Result<()> {
    let projected = page.client.window().await?;
    let before = page.client.windows().await?;
    press(page, ['r']).await?;
    page.wait_for(".room:not(:has(.verdict, .prose))").await?;
    let mut windows = page.client.windows().await?;
    windows.retain(|window| !before.contains(window));
    ensure!(windows.len() == 1, "new windows: {windows:?}");
    page.client.switch_to_window(windows[0].clone()).await?;
    page.resize(1180, 760).await?;
    page.wait_for_text("#answer h3", "Three").await?;
    page.wait_for(".speaker:has(#notes p):has(#next p):has(#clock)")
        .await?;
    page.assert_accessible().await?;
    press_after_pause(page, Key::PageDown).await?;

    page.client.switch_to_window(projected.clone()).await?;
    page.wait_for_text(".verdict", "Three").await?;
    press_after_pause(page, Key::PageDown).await?;

    page.client.switch_to_window(windows[0].clone()).await?;
    page.wait_for_text("#place", "Step 4").await?;
    page.click("#own-question").await?;
    page.wait_for("#own-text:focus").await?;
    page.assert_accessible().await?;
    page.keys(&format!("<b>Ready?{}", Key::Enter)).await?;
    page.wait_for_text("#vote h3", "<b>Ready?").await?;
    page.client.close_window().await?;
    Ok(page.client.switch_to_window(projected).await?)
}

/// How many pixels of the narration and its buttons are below the window.
const OVERFLOW: &str = "
    const parts = [...document.querySelectorAll('.sentence :is(.told, .go), .duty, .studio-sentence')];
    const bottom = Math.max(...parts.map((one) => one.getBoundingClientRect().bottom));
    return Math.max(0, Math.round(bottom + scrollY - innerHeight));";

#[tokio::test]
async fn every_step_fits_a_low_screen() -> Result<()> {
    visit(
        "present-low",
        reduced_motion_visit((1366, 680)),
        async |page| {
            page.before_load(NO_FULL_SCREEN).await?;
            let mut problems = Vec::new();
            // These lessons have the widest switches and the longest text. The recap of
            // 12-discovery hangs Chromium unless its columns have a minimum height.
            let sample = ["02-scaling", "10-breaker", "12-discovery", "47-paxos"];
            for address in course::changed_and(&sample) {
                lesson::follow(page, &address).await?;
                press(page, ['f']).await?;
                page.wait_for("#main.room").await?;
                loop {
                    let (at, last) = step(page).await?;
                    let overflow = page.run(OVERFLOW).await?;
                    if overflow != 0 {
                        problems.push(format!("{address}, step {at}: {overflow} px too high"));
                    }
                    for problem in overprint::problems(page).await? {
                        problems.push(format!("{address}, step {at}: {problem}"));
                    }
                    if at == last {
                        break;
                    }
                    lesson::complete_step(page).await?;
                }
                // The next lesson opens in the same document, where presenting would carry over.
                page.run("document.activeElement.blur()").await?;
                press(page, ['f']).await?;
                page.until("!document.querySelector('.room')").await?;
            }
            ensure!(problems.is_empty(), "{}", problems.join("\n"));
            Ok(())
        },
    )
    .await
}

#[tokio::test]
async fn a_room_votes() -> Result<()> {
    visit("vote", reduced_motion_visit((1280, 800)), async |page| {
        page.before_load(NO_FULL_SCREEN).await?;
        clock::hurry_frames(page).await?;
        lesson::open(page, QUESTION).await?;
        (totals_are_typed_and_survive_a_reload(page).await).context("typing totals")?;
        (hands_are_counted_and_what_was_drawn_goes_with_the_step(page).await)
            .context("counting hands")?;
        lesson::follow(page, "#/09-bully?step=patience").await?;
        (a_closing_question_is_voted_on_and_the_screen_blanked(page).await)
            .context("a closing question")
    })
    .await
}

async fn until_counted(page: &Page, totals: &str) -> Result<()> {
    let counts = "[...document.querySelectorAll('.ballot input')].map((one) => one.value)";
    page.until(&format!("{counts}.join() === {totals:?}")).await
}

async fn totals_are_typed_and_survive_a_reload(page: &Page) -> Result<()> {
    press(page, ['a']).await?;
    page.click(".ballot:nth-child(2) input").await?;
    press(page, ['1', '2', 'x', '0', Key::Tab.into(), '1', '5']).await?;
    press(page, [Key::Enter.into(), '1']).await?;
    until_counted(page, "1,120,15").await?;
    page.client.refresh().await?;
    lesson::until_shown(page).await?;
    until_counted(page, "1,120,15").await
}

/// Counted hands are added to the totals that were typed.
async fn hands_are_counted_and_what_was_drawn_goes_with_the_step(page: &Page) -> Result<()> {
    const HEIGHT: &str = "return document.getElementById('stage').clientHeight;";
    press(page, "fm".chars()).await?;
    page.wait_for_text("#column .panels", "Who leads").await?;
    press(page, "m".chars()).await?;
    page.wait_for(".ballot").await?;
    press(page, "122234".chars()).await?;
    until_counted(page, "2,123,16").await?;
    page.wait_for(".room:not(:has(.right, .verdict, #column))")
        .await?;
    let height = page.run(HEIGHT).await?;

    let to = |x, y| PointerAction::MoveTo {
        duration: None,
        x,
        y,
    };
    let stroke = MouseActions::new("mouse".to_owned())
        .then(to(300.0, 250.0))
        .then(PointerAction::Down { button: 0 })
        .then(to(400.0, 300.0))
        .then(PointerAction::Up { button: 0 });
    page.client.perform_actions(stroke).await?;
    page.wait_for(".ink path[d^=M]").await?;

    skip_to_the_answer(page).await?;
    page.wait_for_text(".vote-chart .right", "87%").await?;
    page.wait_for(".ink path[d='']").await?;
    let now = page.run(HEIGHT).await?;
    ensure!(
        now.as_u64() >= height.as_u64(),
        "the stage had {height} px, and has {now}"
    );
    assert_layout(page, "#main", false, "with the bars").await?;
    overprint::assert_none(page, "with the bars").await?;
    page.assert_accessible().await?;
    press(page, ['f']).await?;
    page.until("!document.querySelector('.room')").await
}

async fn a_closing_question_is_voted_on_and_the_screen_blanked(page: &Page) -> Result<()> {
    press(page, ['f', Key::PageDown.into()]).await?;
    page.wait_for(".closing").await?;
    press(page, "a22.".chars()).await?;
    page.until("!!document.elementFromPoint(300, 300).closest('#blank')")
        .await?;
    press(page, [Key::PageDown.into()]).await?;
    page.wait_for("#app:not(:has(#blank)) #ending #vote:not(:has(.right))")
        .await?;
    skip_to_the_answer(page).await?;
    page.wait_for_text(".vote-legend", "2 votes").await?;
    page.wait_for_text(".ballot:nth-child(2)", "100%").await?;
    page.assert_accessible().await?;
    press(page, ['f']).await
}
