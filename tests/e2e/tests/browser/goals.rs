//! Goals, played with a real mouse and keyboard.

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::{Page, Visit, visit};

use super::support::cli::{faultline, faultline_output};
use super::support::goal::{finish, make_move, open, until_ready};
use super::support::keyboard::{Key, has_focus, press, tab_to};
use super::support::lesson::{self, content, step};
use super::support::{clock, layout, route, stage};

const STALE_READ: &str = "#/06-quorums?step=in-both";
const PINGS: &str = "#/09-bully?step=pings";

/// A visit with reduced motion, under which playback advances furthest in each frame.
fn reduced_motion_visit() -> Visit {
    Visit {
        reduced_motion: true,
        ..Visit::default()
    }
}

async fn marks(page: &Page) -> Result<String> {
    let script = "return [...document.querySelectorAll('#checklist .sign')].map((sign) => sign.dataset.mark).join(' ');";
    Ok(serde_json::from_value(page.run(script).await?)?)
}

#[tokio::test]
async fn a_stale_read_is_caused_by_hand_and_its_link_is_graded() -> Result<()> {
    visit("goal-break", reduced_motion_visit(), async |page| {
        clock::hurry_frames(page).await?;
        open(page, STALE_READ).await?;
        (fail_and_take_it_back(page).await).context("the first attempt")?;
        (solve_by_keyboard(page).await).context("the second attempt")?;
        let solved = lesson::address(page).await?;
        faultline(&["grade", "06-quorums", &solved])?;
        (the_solution_is_kept(page, &solved).await).context("after a reload")
    })
    .await
}

async fn fail_and_take_it_back(page: &Page) -> Result<()> {
    page.wait_for_text("#coach", "Time waits").await?;
    ensure!(marks(page).await? == "met open open");
    make_move(page, "Alice.2", "hold Alice.2").await?;
    let verdict = finish(page).await?;
    ensure!(
        verdict.starts_with("Not yet. You kept v1 on node"),
        "{verdict}"
    );
    ensure!(marks(page).await? == "met met missed");
    page.assert_accessible().await?;
    let graded = faultline_output(&["grade", "06-quorums", &lesson::address(page).await?])?;
    ensure!(graded.status.code() == Some(1), "{graded:?}");

    page.click("#goal-hint").await?;
    page.wait_for_text("#hint", "Hint 1 of 3").await?;
    for _ in ["the wait", "the move"] {
        page.click("#goal-undo").await?;
        until_ready(page).await?;
    }
    ensure!(content(page, "#tally b").await? == "0");
    Ok(())
}

async fn solve_by_keyboard(page: &Page) -> Result<()> {
    // Put the focus where it is when a goal begins.
    page.run("document.getElementById('main').focus();").await?;
    tab_to(page, "#mechanism .target").await?;
    for _ in 0..10 {
        if has_focus(page, &stage::target("Alice.3")).await? {
            break;
        }
        press(page, [Key::Right.into()]).await?;
    }
    press(page, [Key::Enter.into()]).await?;
    page.wait_for("#popover [data-move='hold Alice.3']:focus")
        .await?;
    press(page, [Key::Enter.into()]).await?;
    page.until("document.getElementById('said').textContent.includes('Moves made: 1.')")
        .await?;
    tab_to(page, "#go").await?;
    press(page, [Key::Enter.into()]).await?;
    page.until("document.getElementById('said').textContent.startsWith('Solved in 1 move.')")
        .await?;
    page.wait_for_text("#verdict", "Solved in 1 move.").await?;
    Ok(())
}

async fn the_solution_is_kept(page: &Page, solved: &str) -> Result<()> {
    page.client.refresh().await?;
    page.wait_for("#verdict.won").await?;
    open(page, STALE_READ).await?;
    page.click("#jump").await?;
    page.wait_for_text("#steps-dialog [aria-current]", "Solved in 1 move")
        .await?;
    press(page, [Key::Escape.into()]).await?;
    page.click("#saved-solution").await?;
    page.wait_for("#goal-copy").await?;
    let saved = lesson::address(page).await?;
    ensure!(saved == solved, "{solved} was saved as {saved}");
    route::home(page).await?;
    page.wait_for_text("[data-lesson='06-quorums']", "1 of")
        .await?;
    Ok(())
}

#[tokio::test]
async fn unsolved_goals_are_listed_and_come_up_for_review() -> Result<()> {
    visit("goal-list", reduced_motion_visit(), async |page| {
        clock::hurry_frames(page).await?;
        open(page, STALE_READ).await?;
        (a_solution_is_shown(page).await).context("Show me")?;
        (the_list_of_steps_leads_to_a_challenge(page).await).context("challenges")?;
        (the_list_of_steps_marks_an_exercise(page).await).context("exercises")?;
        (shown_and_skipped_goals_come_up_for_review(page).await).context("the review")
    })
    .await
}

async fn a_solution_is_shown(page: &Page) -> Result<()> {
    page.click("#goal-show").await?;
    page.wait_for_text("#verdict", "That is one solution.")
        .await?;
    ensure!(content(page, "#tally b").await? == "1");
    page.click("#jump").await?;
    page.wait_for_text("#steps-dialog [aria-current]", "Solution shown")
        .await?;
    page.click("#steps-dialog li:first-child button").await?;
    page.wait_for("#main:not(.turn)").await?;
    ensure!(step(page).await?.0 == 1);
    Ok(())
}

async fn the_list_of_steps_leads_to_a_challenge(page: &Page) -> Result<()> {
    page.click("#jump").await?;
    page.wait_for_text(".challenge", "Not solved yet").await?;
    page.assert_accessible().await?;
    page.click(".challenge a").await?;
    page.wait_for_text("#event", "Challenge").await?;
    page.until("!document.querySelector('dialog[open]')").await
}

async fn the_list_of_steps_marks_an_exercise(page: &Page) -> Result<()> {
    lesson::follow(page, "#/31-echo").await?;
    page.click("#jump").await?;
    page.wait_for_text("#steps-dialog li:nth-child(2)", "Exercise, not solved yet")
        .await?;
    Ok(())
}

async fn shown_and_skipped_goals_come_up_for_review(page: &Page) -> Result<()> {
    open(page, PINGS).await?;
    page.click("#goal-skip").await?;
    page.wait_for(".dots[aria-label^='Step 4 ']").await?;
    route::home(page).await?;
    for address in [STALE_READ, PINGS] {
        page.wait_for(&format!("#review a[href='{address}']"))
            .await?;
    }
    Ok(())
}

#[tokio::test]
async fn decisions_are_made_and_settings_tested() -> Result<()> {
    visit("goal-decide", reduced_motion_visit(), async |page| {
        clock::hurry_frames(page).await?;
        (requests_are_routed_by_clicking_servers(page).await).context("routing")?;
        page.resize(390, 750).await?;
        (a_decision_shows_the_focus_of_the_button_that_it_hides(page).await)
            .context("a decision on a phone")?;
        (a_setting_is_tested(page).await).context("a setting on a phone")
    })
    .await
}

async fn requests_are_routed_by_clicking_servers(page: &Page) -> Result<()> {
    open(page, "#/03-balancing?step=overloaded").await?;
    page.wait_for(".offer").await?;
    page.assert_accessible().await?;
    page.click("[data-move='answer 3']").await?;
    page.wait_for_text("#verdict", "Not quite.").await?;
    page.click("#goal-undo").await?;
    page.wait_for(".offer").await?;
    until_ready(page).await?;
    stage::click(page, "2").await?;
    page.wait_for_text("#verdict", "Right.").await?;
    Ok(())
}

async fn a_decision_shows_the_focus_of_the_button_that_it_hides(page: &Page) -> Result<()> {
    open(page, "#/05-sharding?step=owner").await?;
    page.wait_for(".offer").await?;
    let ring = "return getComputedStyle(document.querySelector('.asking')).outlineStyle;";
    page.run("document.querySelector('#goal-help > summary').focus();")
        .await?;
    ensure!(page.run(ring).await? == "none");
    press(page, [Key::Tab.into()]).await?;
    ensure!(page.run(ring).await? == "solid");
    press(page, [Key::Enter.into()]).await?;
    page.wait_for("#first-offer:focus").await?;
    Ok(())
}

async fn a_setting_is_tested(page: &Page) -> Result<()> {
    open(page, "#/06-quorums?step=dials").await?;
    page.click("[data-move='r=3']").await?;
    let verdict = finish(page).await?;
    ensure!(
        verdict.starts_with("Not yet: 1 of 3 runs failed."),
        "{verdict}"
    );
    page.wait_for_text("#turn-state", "node 3 crashes").await?;
    ensure!(marks(page).await? == "met missed");
    layout::assert_layout(page, "#goal-card", true, "after a failed test").await?;
    page.assert_accessible().await?;

    page.click("[data-move='r=2']").await?;
    page.click("[data-move='w=2']").await?;
    ensure!(finish(page).await?.starts_with("Solved"));
    page.wait_for("#solved-checklist:not([open])").await?;
    let overflow = "const words = document.querySelector('.words');
        return words.scrollHeight - words.clientHeight;";
    ensure!(page.run(overflow).await? == 0, "the verdict is cut off");
    Ok(())
}

/// With full motion, so that one goal is played as most learners see it.
#[tokio::test]
async fn paxos_proposers_in_python_are_made_to_duel() -> Result<()> {
    visit("goal-python", Visit::default(), async |page| {
        open(page, "#/47-paxos?step=duel").await?;
        // Faster, and without slow motion.
        press(page, "q++++".chars()).await?;
        for proposer in ["Q", "P", "Q"] {
            page.click("#go").await?;
            until_ready(page).await?;
            // A proposer has only one move, so there is no menu.
            stage::click(page, proposer).await?;
            until_ready(page).await?;
        }
        ensure!(finish(page).await?.starts_with("Solved in 3 moves."));
        let link = lesson::address(page).await?;
        faultline(&["grade", "47-paxos", "--goal", "duel", &link])?;
        Ok(())
    })
    .await
}
