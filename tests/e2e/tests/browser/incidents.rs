//! Being on call, from the alert to the post-mortem.

use anyhow::{Result, ensure};
use faultline_e2e::{Page, Visit, visit};
use serde_json::json;

use super::support::cli::faultline_output;
use super::support::goal::{open, ready};
use super::support::keyboard::{Key, press, tab_to};
use super::support::lesson::{self, content};

const INCIDENT: &str = "91-table-errors";

async fn choose(page: &Page, command: &str) -> Result<()> {
    page.click(&format!(".option-card[data-move='{command}']"))
        .await?;
    ready(page).await
}

#[tokio::test]
async fn the_cause_is_found_by_keyboard_on_a_phone() -> Result<()> {
    let phone = Visit {
        size: (390, 750),
        still: true,
        ..Visit::default()
    };
    visit("incident-diagnosis", phone, async |page| {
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
            .await?;
        Ok(())
    })
    .await
}

#[tokio::test]
async fn two_rows_of_buttons_never_cover_the_focus() -> Result<()> {
    // At this width, the buttons take two rows in any font.
    let phone = Visit {
        size: (320, 640),
        still: true,
        ..Visit::default()
    };
    visit("covered-focus", phone, async |page| {
        for (address, control) in [
            ("#/93-slow-site?step=respond", ".option-card:last-child"),
            ("#/58-shuffle-sharding?step=everyone", "#goal-card summary"),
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
    })
    .await
}

#[tokio::test]
async fn a_response_is_scored_graded_and_kept_for_the_post_mortem() -> Result<()> {
    visit("incident-response", Visit::default(), async |page| {
        open(page, &format!("#/{INCIDENT}?step=respond")).await?;
        choose(page, "reboot Ops").await?;
        page.wait_for_text("[data-kind=action]", "Restart").await?;
        page.assert_accessible().await?;
        page.click("#goal-undo").await?;
        ready(page).await?;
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

        page.open(&format!("#/{INCIDENT}?step=post-mortem")).await?;
        page.wait_for_text("#post-mortem .own", &failed).await?;
        page.wait_for_text(".attribution", "modelled on").await?;
        let timeline = content(page, "#own-timeline").await?;
        ensure!(
            timeline.contains("Switch checks on") && !timeline.contains("Restart"),
            "{timeline}"
        );
        page.assert_accessible().await?;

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
            .await?;
        Ok(())
    })
    .await
}

#[tokio::test]
async fn a_console_that_does_not_load_gives_nothing_away() -> Result<()> {
    visit("incident-unloaded", Visit::default(), async |page| {
        page.devtools("Network.enable", json!({})).await?;
        page.devtools(
            "Network.setBlockedURLs",
            json!({ "urls": ["*.incident.bin"] }),
        )
        .await?;
        page.open(&format!("#/{INCIDENT}?step=diagnose")).await?;
        page.wait_for_text("#main.sorry #why", "did not load")
            .await?;
        page.console().await?;
        page.devtools("Network.setBlockedURLs", json!({ "urls": [] }))
            .await?;
        page.click("#retry").await?;
        page.wait_for_text("#alert", "Alert:").await?;
        Ok(())
    })
    .await
}

#[tokio::test]
async fn the_first_step_needs_no_console_and_hides_the_trigger() -> Result<()> {
    visit("incident-briefing", Visit::default(), async |page| {
        lesson::open(page, &format!("#/{INCIDENT}")).await?;
        let shown =
            "return document.querySelectorAll('#alert, .marks, [id^=door-], #show-result').length;";
        assert_eq!(page.run(shown).await?, 0);
        page.click("#go").await?;
        page.wait_for_text("#alert", "Alert:").await.map(drop)
    })
    .await
}
