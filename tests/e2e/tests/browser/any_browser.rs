//! Every lesson opens, plays, takes its first step and runs its program.

mod styles;

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::{Page, eventually, visit_in_any_browser};

use super::support::course;
use super::support::lesson::{self, complete_step, content, open_panel, time};

/// Selects the last option of every `select` that has no preselected option.
const CHOOSE: &str = "
    for (const list of document.querySelectorAll('select:not(:has([selected]))')) {
        list.selectedIndex = list.options.length - 1;
        list.dataset.chosen = list.value;
        list.dispatchEvent(new Event('change', { bubbles: true }));
    }";

/// Finds the `select` elements that do not show the chosen option.
const FIND_WRONG_SELECTS: &str = "
    const wrong = (list) => {
        if (list.dataset.chosen) return list.value !== list.dataset.chosen;
        const chosen = [...list.options].findIndex((option) => option.hasAttribute('selected'));
        return chosen >= 0 && chosen !== list.selectedIndex;
    };
    return [...document.querySelectorAll('select')].filter(wrong).map((list) => list.outerHTML);";

async fn assert_selects_show_choice(page: &Page) -> Result<()> {
    let wrong = page.run(FIND_WRONG_SELECTS).await?;
    ensure!(
        wrong == serde_json::json!([]),
        "they show something else than is chosen: {wrong}"
    );
    Ok(())
}

/// Plays the run, and pauses it again.
async fn play_and_pause(page: &Page) -> Result<()> {
    let before = time(page).await?;
    page.click("#press-play").await?;
    lesson::until_changed(page, "[data-time]", &before).await?;
    if lesson::is_playing(page).await? {
        page.click("#press-play").await?;
    }
    lesson::until_paused(page).await
}

/// Runs the program that is in the editor.
async fn runs_a_program(page: &Page) -> Result<()> {
    // In a window as narrow as WebKit's, an open panel takes the editor's place.
    page.click("#close-panel").await?;
    page.click("#code-run").await?;
    eventually(async || {
        let status = content(page, "#code-said").await?;
        let has_run = status.starts_with("Ran in") || status.contains("has already run");
        ensure!(has_run, "the program does not run: {status:?}");
        Ok(())
    })
    .await
}

#[tokio::test]
async fn every_lesson_opens_plays_and_goes_on() -> Result<()> {
    visit_in_any_browser("any-browser", async |page| {
        for address in course::all() {
            let check_lesson = async {
                lesson::open(page, &address).await?;
                play_and_pause(page).await?;
                complete_step(page).await?;
                // A goal has no panels.
                loop {
                    page.until("!document.querySelector('#go[aria-busy]')")
                        .await?;
                    if page
                        .run("return !document.getElementById('goal-skip');")
                        .await?
                        == true
                    {
                        break;
                    }
                    complete_step(page).await?;
                }
                // An incident has no panels at any step.
                if page
                    .run("return !!document.querySelector('.on-call, .briefing');")
                    .await?
                    == true
                {
                    return Ok(());
                }
                open_panel(page, "#panel-faults").await?;
                lesson::choose_command(page, "crash").await?;
                page.run(CHOOSE).await?;
                // The page renders again, and must keep the choices.
                page.run("document.getElementById('press-back').click();")
                    .await?;
                lesson::until_painted(page).await?;
                assert_selects_show_choice(page).await?;
                if page
                    .run("return document.querySelector('.program') !== null;")
                    .await?
                    == true
                {
                    runs_a_program(page).await?;
                }
                anyhow::Ok(())
            };
            check_lesson.await.context(address.clone())?;
        }
        Ok(())
    })
    .await
}
