//! The search for faults that break a rule, and the puzzle of doing it oneself.

use anyhow::{Context as _, Result};
use faultline_e2e::{Visit, visit};

use super::support::keyboard::{Key, press};
use super::support::lesson::{self, door};

#[tokio::test]
async fn a_puzzle_is_solved_by_hand_and_by_the_search() -> Result<()> {
    // What scrolls smoothly is not where it is clicked.
    let still = Visit {
        still: true,
        ..Visit::default()
    };
    visit("puzzle", still, async |page| {
        lesson::open(page, "#/06-quorums").await?;
        door(page, "#door-break").await?;
        page.click("[data-puzzle] button").await?;
        page.wait_for_text(".attempt", "0 faults").await?;
        for (at_ms, key) in [(7_000, Key::Delete.into()), (7_500, 'o')] {
            lesson::seek(page, at_ms).await?;
            page.run("document.querySelector(`#mechanism [data-target='1']`).click();")
                .await?;
            press(page, [key]).await?;
        }
        lesson::seek(page, 9_000).await?;
        page.wait_for_text(".attempt", "you matched the search")
            .await?;
        page.assert_accessible().await?;
        let best = page.wait_for("[data-puzzle] a").await?.attr("href").await?;

        page.run("localStorage.clear();").await?;
        lesson::open(page, &best.context("the best has no link")?).await?;
        door(page, "#door-break").await?;
        page.wait_for_text(".attempt", "with 2 faults").await?;

        page.click("[data-puzzle] button").await?;
        lesson::seek(page, 0).await?;
        page.click("#explore").await?;
        page.wait_for_text("#explored", "see the timeline").await?;
        page.wait_for(".holds .violated").await?;
        Ok(())
    })
    .await
}
