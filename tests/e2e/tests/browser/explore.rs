//! The search for faults that break a rule, and the puzzle of doing it oneself.

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::{Page, Visit, visit};
use faultline_run::{Panes, Run};
use faultline_session::sharing::Address;

use super::support::keyboard::{Key, press};
use super::support::lesson::{self, open_panel};
use super::support::{clock, goal, stage};

/// A run of the quorum lesson in which a search soon finds a stale read.
pub fn weak_quorums() -> Result<String> {
    let mut run = Run {
        lesson: "06-quorums".to_owned(),
        ..Run::of_system("quorum", 1)
    };
    let params = [("scenario", "workload"), ("r", "1"), ("w", "1")];
    run.set(
        Panes::All,
        &params.map(|(name, value)| (name.to_owned(), value.to_owned())),
    );
    Ok(Address::of_run(&run, false)?.to_string())
}

#[tokio::test]
async fn a_puzzle_is_solved_by_hand_and_by_the_search() -> Result<()> {
    // Smooth scrolling would move an element away from a click.
    let reduced_motion = Visit {
        reduced_motion: true,
        ..Visit::default()
    };
    visit("puzzle", reduced_motion, async |page| {
        clock::hurry_frames(page).await?;
        lesson::open(page, "#/06-quorums").await?;
        (solve_by_hand(page).await).context("by hand")?;
        (search_while_the_panel_is_closed(page).await).context("by the search")
    })
    .await
}

async fn solve_by_hand(page: &Page) -> Result<()> {
    open_panel(page, "#panel-faults").await?;
    page.click("[data-puzzle] button").await?;
    goal::until_ready(page).await?;
    for (at_ms, key) in [(7_000, Key::Delete.into()), (7_500, 'o')] {
        lesson::seek(page, at_ms).await?;
        stage::click(page, "1").await?;
        press(page, [key]).await?;
        goal::until_ready(page).await?;
    }
    ensure!(goal::finish(page).await?.starts_with("Solved in 2 moves."));
    page.assert_accessible().await?;
    page.click("#go").await?;
    open_panel(page, "#panel-faults").await?;
    let best = page.wait_for("[data-puzzle] a").await?.attr("href").await?;

    lesson::reopen_with_empty_storage(page, &best.context("the best has no link")?).await?;
    page.wait_for_text("#verdict", "Solved in 2 moves.").await?;
    Ok(())
}

async fn search_while_the_panel_is_closed(page: &Page) -> Result<()> {
    lesson::follow(page, &weak_quorums()?).await?;
    open_panel(page, "#panel-faults").await?;
    // The published site loads the panel's contents on demand.
    page.wait_for("#explore").await?;
    // The panel reopens when the search ends, so an observer in the page records that it was
    // closed.
    page.run(
        "new MutationObserver(() => { window.wasClosed ||= !document.getElementById('column'); })
            .observe(document.body, { subtree: true, childList: true });
        for (const id of ['explore', 'close-panel']) document.getElementById(id).click();",
    )
    .await?;
    page.until("window.wasClosed").await?;
    page.wait_for("#column").await?;
    page.wait_for_text("#explored", "see the timeline").await?;
    page.wait_for(".holds .violated").await?;
    Ok(())
}
