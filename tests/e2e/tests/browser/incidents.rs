//! Being on call, from the alert to the post-mortem.

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::{Page, Visit, visit};
use serde_json::json;

use super::support::cli::faultline_output;
use super::support::clock;
use super::support::goal::{open, until_ready};
use super::support::keyboard::{Key, press, tab_to};
use super::support::lesson::{self, content};

const INCIDENT: &str = "91-table-errors";

async fn choose(page: &Page, command: &str) -> Result<()> {
    page.click(&format!(".option-card[data-move='{command}']"))
        .await?;
    until_ready(page).await
}

async fn the_cause_is_found_by_keyboard(page: &Page) -> Result<()> {
    open(page, &format!("#/{INCIDENT}?step=diagnose")).await?;
    page.wait_for_text("#alert", "Alert:").await?;
    page.assert_accessible().await?;
    tab_to(page, "[data-look=Logs]").await?;
    press(page, [Key::Enter.into()]).await?;
    page.wait_for(".log-lines [data-level=error]").await?;
    page.assert_accessible().await?;
    press(page, [Key::Home.into()]).await?;
    page.wait_for_text("#alert", "No alerts.").await?;

    tab_to(page, "#first-offer").await?;
    press(page, [Key::Enter.into()]).await?;
    page.wait_for_text("#verdict", "The evidence rules that out.")
        .await?;
    tab_to(page, "[data-move='answer retries']").await?;
    press(page, [Key::Enter.into()]).await?;
    page.wait_for_text("#verdict", "found in 2 tries").await?;
    page.click("#jump").await?;
    page.wait_for_text("#steps-dialog li:last-child", "After the diagnosis")
        .await
        .map(drop)
}

async fn two_rows_of_buttons_never_cover_the_focus(page: &Page) -> Result<()> {
    // At this width, the buttons take two rows in any font.
    page.resize(320, 640).await?;
    for (address, control) in [
        ("#/93-slow-site?step=respond", ".option-card:last-child"),
        ("#/05-sharding?step=one-place", "#goal-card summary"),
    ] {
        open(page, address).await?;
        let script = format!(
            "const control = document.querySelector({control:?});
             const buttons = [...document.querySelectorAll('.turn-actions button')].filter((one) => one.checkVisibility());
             const bottom = () => control.getBoundingClientRect().bottom;
             scrollBy(0, bottom() - innerHeight + 60);
             control.focus();
             return buttons.length > 0 && buttons.every((one) => bottom() <= one.getBoundingClientRect().top);"
        );
        ensure!(page.run(&script).await? == true, "{control} is covered");
    }
    Ok(())
}

#[tokio::test]
async fn on_a_phone_the_cause_is_found_by_keyboard_and_the_focus_stays_in_sight() -> Result<()> {
    let phone = Visit {
        size: (390, 750),
        reduced_motion: true,
        ..Visit::default()
    };
    visit("incident-diagnosis", phone, async |page| {
        the_cause_is_found_by_keyboard(page)
            .await
            .context("the diagnosis")?;
        two_rows_of_buttons_never_cover_the_focus(page)
            .await
            .context("a narrow phone")
    })
    .await
}

async fn the_first_step_needs_no_console_and_hides_the_trigger(page: &Page) -> Result<()> {
    lesson::open(page, &format!("#/{INCIDENT}")).await?;
    let shown =
        "return document.querySelectorAll('#alert, .marks, #tools, #column, #show-result').length;";
    ensure!(page.run(shown).await? == 0, "something gives it away");
    page.click("#go").await?;
    page.wait_for_text("#alert", "Alert:").await.map(drop)
}

/// Leaves the page at the incident's response step.
async fn a_console_that_does_not_load_gives_nothing_away(page: &Page) -> Result<()> {
    let block = |urls: &[&str]| page.devtools("Network.setBlockedURLs", json!({ "urls": urls }));
    block(&["*.incident.bin"]).await?;
    page.open(&format!("#/{INCIDENT}?step=respond")).await?;
    page.wait_for_text("#main.sorry #why", "did not load")
        .await?;
    page.console().await?;
    block(&[]).await?;
    page.click("#retry").await?;
    page.wait_for_text("#alert", "Alert:").await?;
    until_ready(page).await
}

/// Returns the number of requests that have failed.
async fn a_response_is_scored_and_graded(page: &Page) -> Result<String> {
    choose(page, "reboot Ops").await?;
    page.wait_for_text("[data-kind=action]", "Restart").await?;
    page.assert_accessible().await?;
    page.click("#goal-undo").await?;
    until_ready(page).await?;
    for command in ["suspend Ops", "grow Ops", "allow Ops"] {
        choose(page, command).await?;
    }
    page.click("#finish").await?;
    page.wait_for("#verdict.won").await?;
    let failed = content(page, "#scores .own td").await?;
    page.wait_for_text("#scores tbody tr:nth-child(2)", "Not recovered")
        .await?;
    page.wait_for_text("#scores tbody tr:nth-child(3)", &failed)
        .await?;
    let graded = faultline_output(&["grade", INCIDENT, &lesson::address(page).await?])?;
    ensure!(String::from_utf8(graded.stdout)?.contains(&failed));
    Ok(failed)
}

async fn the_post_mortem_has_the_response_after_a_reload(page: &Page, failed: &str) -> Result<()> {
    page.open(&format!("#/{INCIDENT}?step=post-mortem")).await?;
    page.wait_for_text("#post-mortem .own", failed).await?;
    page.wait_for_text(".attribution", "modelled on").await?;
    let timeline = content(page, "#own-timeline").await?;
    ensure!(
        timeline.contains("Switch checks on") && !timeline.contains("Restart"),
        "{timeline}"
    );
    page.assert_accessible().await
}

async fn the_post_mortem_and_a_lessons_recap_lead_to_each_other(page: &Page) -> Result<()> {
    page.click("#post-mortem a[href='#/10-breaker']").await?;
    page.wait_for("#main:not(.on-call) #jump").await?;
    for button in [
        "#jump",
        "#steps-dialog li:last-child button",
        "#go",
        "#quiz-skip",
    ] {
        page.click(button).await?;
    }
    page.wait_for(&format!(".recap a[href='#/{INCIDENT}']"))
        .await
        .map(drop)
}

#[tokio::test]
async fn a_shift_leads_from_the_briefing_to_the_post_mortem() -> Result<()> {
    let reduced_motion = Visit {
        reduced_motion: true,
        ..Visit::default()
    };
    visit("incident-response", reduced_motion, async |page| {
        clock::hurry_frames(page).await?;
        the_first_step_needs_no_console_and_hides_the_trigger(page)
            .await
            .context("the briefing")?;
        a_console_that_does_not_load_gives_nothing_away(page)
            .await
            .context("without the console")?;
        let failed = a_response_is_scored_and_graded(page)
            .await
            .context("the response")?;
        the_post_mortem_has_the_response_after_a_reload(page, &failed)
            .await
            .context("the post-mortem")?;
        the_post_mortem_and_a_lessons_recap_lead_to_each_other(page)
            .await
            .context("reading on")
    })
    .await
}
