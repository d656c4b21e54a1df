//! The home page: its live cluster, paths and search, and the review of goals and closing questions.

use std::fs;

use anyhow::{Result, ensure};
use faultline_e2e::{Page, Visit, visit};
use serde_json::json;

use super::support::course::checkout;
use super::support::keyboard::{Key, press, press_deliberately};
use super::support::lesson::{self, content};
use super::support::stage::{drag, middle};

const RESULTS: &str = "localStorage['faultline.results.v1.09-bully']";

#[tokio::test]
async fn a_click_crashes_the_live_clusters_leader_and_another_takes_over() -> Result<()> {
    visit("home-cluster", Visit::at_start(), async |page| {
        let before = page
            .wait_for_text("#live-status", "5 of 5 nodes up, node")
            .await?;
        let leader = middle(page, "#live .target[aria-label*=', Leader']").await?;
        drag(page, &[leader]).await?;
        let after = page
            .wait_for_text("#live-status", "4 of 5 nodes up, node")
            .await?;
        ensure!(before[1..] != after[1..], "{after}");
        drag(page, &[leader]).await?;
        page.wait_for_text("#live-status", "5 of 5").await?;
        page.click("#live-play").await?;
        page.wait_for_text("#live-play", "Play").await?;
        page.assert_accessible().await
    })
    .await
}

#[tokio::test]
async fn the_search_ranks_lessons_and_says_why_they_match() -> Result<()> {
    visit("home-search", Visit::at_start(), async |page| {
        let field = page.wait_for("#find").await?;
        field.send_keys("half-open").await?;
        page.wait_for(".results li:first-child[data-lesson='10-breaker']")
            .await?;
        page.wait_for_text(".results dt", "Half-open").await?;
        assert_eq!(content(page, ".reason").await?, "Teaches: half-open");
        page.assert_accessible().await?;
        field.send_keys(" <img src=x>").await?;
        page.wait_for_text("#found", "No lessons").await?;
        field.send_keys(" Jepsen").await?;
        page.wait_for(".results #check-history").await?;
        Ok(())
    })
    .await
}

#[tokio::test]
async fn no_track_leaves_one_tile_on_its_last_row() -> Result<()> {
    const LONELY: &str = "return [...document.querySelectorAll('.track ul > :last-child')]
        .filter((tile) => tile.offsetTop !== tile.previousElementSibling.offsetTop)
        .filter((tile) => tile.offsetWidth < tile.parentElement.offsetWidth - 1)
        .map((tile) => tile.dataset.lesson);";
    visit("home-grid", Visit::at_start(), async |page| {
        page.click("#path-all").await?;
        page.wait_for_text("[data-lesson='13-hash']", "Optional")
            .await?;
        for width in [390, 768, 1024, 1366, 1920] {
            page.resize(width, 800).await?;
            assert_eq!(page.run(LONELY).await?, json!([]), "at {width}");
        }
        Ok(())
    })
    .await
}

#[tokio::test]
async fn a_chosen_path_is_remembered_and_leads_on_from_the_recap() -> Result<()> {
    visit("home-paths", Visit::at_start(), async |page| {
        page.wait_for("#path-key-ideas[aria-pressed=true]").await?;
        page.until("document.querySelectorAll('.tile').length <= 10")
            .await?;
        page.click("#path-write-the-code").await?;
        page.wait_for(".path [data-lesson='31-echo']").await?;

        lesson::open(page, "#/01-nodes?step=bob").await?;
        page.click("#go").await?;
        page.click("#quiz-skip").await?;
        page.wait_for("#next-lesson[href='#/28-ball'] + #go-deeper")
            .await?;
        page.assert_accessible().await?;
        page.open("").await?;
        page.wait_for("#begin[href='#/01-nodes?step=bob']")
            .await
            .map(drop)
    })
    .await
}

#[tokio::test]
async fn the_architects_path_leads_to_the_briefs_and_the_studio() -> Result<()> {
    visit("home-architect", Visit::at_start(), async |page| {
        page.click("#path-architect").await?;
        page.wait_for("#follow-path[href='#/81-launch-day']")
            .await?;
        page.wait_for("#free-design a[href='#/studio']").await?;
        page.assert_accessible().await
    })
    .await
}

#[tokio::test]
async fn a_debrief_leads_to_the_closing_questions() -> Result<()> {
    visit("home-debrief", Visit::at_start(), async |page| {
        lesson::open(page, "#/81-launch-day?step=debrief").await?;
        page.wait_for_text("#go", "Check yourself").await.map(drop)
    })
    .await
}

/// Opens "Check yourself" from the last step of the lesson on the bully algorithm.
async fn check_yourself(page: &Page, presents: bool) -> Result<()> {
    lesson::open(page, "#/09-bully?step=patience").await?;
    if presents {
        press(page, ['f']).await?;
        page.wait_for(".room").await?;
    }
    page.wait_for_text("#go", "Check yourself").await?;
    page.click("#go").await?;
    page.wait_for("#quiz-ask:focus, .closing").await.map(drop)
}

/// Answers by key, moves on, and returns the key of the right answer.
async fn answer(page: &Page, key: char) -> Result<char> {
    page.wait_for("#quiz-ask:focus").await?;
    press(page, [key]).await?;
    page.wait_for("#quiz-next:focus").await?;
    let right: char = content(page, ".quiz .btn.right b")
        .await?
        .to_lowercase()
        .parse()?;
    let verdict = if key == right {
        "Correct."
    } else {
        "Not quite"
    };
    page.wait_for_text("#quiz-feedback", verdict).await?;
    page.assert_accessible().await?;
    press(page, [Key::Enter.into()]).await?;
    Ok(right)
}

#[tokio::test]
async fn a_missed_question_is_asked_again_on_the_home_page() -> Result<()> {
    visit("home-questions", Visit::default(), async |page| {
        // Nothing is saved while presenting, so this is a way to learn the answers.
        check_yourself(page, true).await?;
        let mut right = Vec::new();
        for _ in 0..3 {
            press_deliberately(page, Key::PageDown).await?;
            page.wait_for(".ballot.right").await?;
            let letter = "const options = [...document.querySelectorAll('.ballot')];
                return 'abcd'[options.findIndex((one) => one.matches('.right'))];";
            right.push(serde_json::from_value::<char>(page.run(letter).await?)?);
            press_deliberately(page, Key::PageDown).await?;
        }
        assert_eq!(
            page.run(&format!("return {RESULTS} ?? null;")).await?,
            json!(null)
        );

        page.open("").await?;
        check_yourself(page, false).await?;
        page.until("!document.querySelector('.recap')").await?;
        let wrong = if right[1] == 'a' { 'b' } else { 'a' };
        for key in [right[0], wrong, right[2]] {
            answer(page, key).await?;
        }
        page.wait_for_text("#standing", "2 of 3 answered correctly")
            .await?;
        page.wait_for("#standing a[href='#/09-bully?step=two-leaders']")
            .await?;

        page.open("").await?;
        page.wait_for_text("#review-begin", "Review 1 missed question")
            .await?;
        page.click("#review-begin").await?;
        answer(page, right[1]).await?;
        page.wait_for_text("#review", "Nothing to review").await?;
        Ok(())
    })
    .await
}

#[tokio::test]
async fn continue_leads_to_the_step_that_the_learner_has_reached() -> Result<()> {
    visit("home-continue", Visit::default(), async |page| {
        lesson::open(page, "#/17-agreement").await?;
        lesson::go_on(page).await?;
        page.open("").await?;
        page.wait_for_text("#begin", "Continue: ").await?;
        page.click("#begin").await?;
        page.wait_for(".dots[aria-label^='Step 2 ']").await?;
        Ok(())
    })
    .await
}

#[tokio::test]
async fn goals_and_old_puzzle_scores_are_counted_until_progress_is_reset() -> Result<()> {
    visit("home-goals", Visit::at_start(), async |page| {
        let stored = fs::read_to_string(checkout().join("tests/compat/1386b63/storage.json"))?;
        page.wait_for("#begin").await?;
        page.run(&format!(
            "Object.assign(localStorage, {stored});
             {RESULTS} = 'goal pings solved 1 -\\ngoal two-leaders shown';"
        ))
        .await?;
        page.open("").await?;
        page.wait_for_text("#goals-solved", "2 of").await?;
        page.wait_for_text("[data-lesson='09-bully']", "2 of 4 goals solved")
            .await?;
        page.wait_for("#review a[href='#/09-bully?step=two-leaders']")
            .await?;
        page.assert_accessible().await?;
        for button in ["#your-progress", "#forget", "#forget-yes"] {
            page.click(button).await?;
        }
        page.until("!document.getElementById('review')").await
    })
    .await
}
