//! A step as a newcomer meets it: few controls, and all that matters on one screen.

use std::collections::BTreeSet;

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::{Page, Visit, visit};
use serde_json::json;

use super::support::course::{self, COURSE};
use super::support::layout::assert_sound;
use super::support::lesson::{self, SHARDING};

const PHONES: [(u32, u32); 2] = [(390, 750), (360, 640)];

fn newcomer(size: (u32, u32)) -> Visit {
    Visit {
        size,
        still: true,
        has_tools: false,
        ..Visit::default()
    }
}

/// The ids of the controls in sight, apart from those in the picture and on the timeline.
async fn controls(page: &Page) -> Result<Vec<String>> {
    let script = "return [...document.querySelectorAll('#app :is(a, button, select, summary)[id]')]
        .filter((one) => one.checkVisibility() && !one.closest('#stages, .timeline, #say'))
        .map((one) => one.id);";
    serde_json::from_value(page.run(script).await?).context("a list of ids")
}

#[tokio::test]
async fn the_tools_wait_behind_one_button_that_remembers() -> Result<()> {
    visit("calm-tools", newcomer((1366, 680)), async |page| {
        lesson::open(page, SHARDING).await?;
        assert_eq!(
            controls(page).await?.join(" "),
            "title article more-toggle go jump press-play tools"
        );
        assert_sound(page, "body", false, "without the tools").await?;
        page.assert_accessible().await?;

        page.click("#more-toggle").await?;
        let menu = controls(page).await?.join(" ");
        let moved = "more-undo more-compare more-words more-help";
        ensure!(
            menu.contains(moved) && menu.contains("more-playground"),
            "{menu}"
        );
        page.click("#more-toggle").await?;

        page.click("#tools").await?;
        page.wait_for("#tools[aria-expanded=true]:focus").await?;
        lesson::open(page, "#/10-breaker").await?;
        page.click("#door-change").await?;
        page.wait_for("#drawer").await?;
        page.click("#tools").await?;
        page.wait_for("[data-tools-hidden]:not(:has(#drawer))")
            .await?;
        Ok(())
    })
    .await
}

async fn fit_faults(page: &Page) -> Result<Vec<String>> {
    lesson::frames(page).await?;
    let script = format!("{} return fitFaults();", include_str!("support/fit.js"));
    serde_json::from_value(page.run(&script).await?).context("a list of faults")
}

async fn use_fingers(page: &Page) -> Result<()> {
    let touch = json!({ "enabled": true });
    page.devtools("Emulation.setTouchEmulationEnabled", touch)
        .await?;
    Ok(())
}

/// Unlike [`lesson::follow`], it does not wait for a painted stage, which a post-mortem lacks.
async fn open_step(page: &Page, address: &str) -> Result<()> {
    let leave =
        format!("window.oldStage = document.getElementById('stage'); location.hash = {address:?};");
    page.run(&leave).await?;
    page.until("!window.oldStage.isConnected").await?;
    page.wait_for("#app:has(#stage):not(:has([aria-busy], #waiting))")
        .await?;
    lesson::rest(page).await
}

/// The three lessons have every kind of step between them; a full sweep takes all the others too.
#[tokio::test]
async fn every_step_fits_a_phone() -> Result<()> {
    visit("calm-phone", newcomer(PHONES[0]), async |page| {
        use_fingers(page).await?;
        lesson::open(page, SHARDING).await?;
        let mut misfits = BTreeSet::new();
        for address in course::changed_and(&["10-breaker", "13-hash", "91-table-errors"]) {
            for step in &COURSE.lesson(&address[2..]).context("a lesson")?.steps {
                let address = format!("{address}?step={}", step.id);
                open_step(page, &address).await?;
                for (width, height) in PHONES {
                    page.resize(width, height).await?;
                    for fault in fit_faults(page).await? {
                        // A full sweep takes many minutes, so each fault is shown at once.
                        eprintln!("{address} at {width} px: {fault}");
                        misfits.insert(address.clone());
                    }
                }
            }
        }
        ensure!(misfits.is_empty(), "these do not fit: {misfits:?}");
        Ok(())
    })
    .await
}

#[tokio::test]
async fn a_step_that_does_not_fit_is_noticed() -> Result<()> {
    visit("calm-broken", newcomer(PHONES[1]), async |page| {
        use_fingers(page).await?;
        lesson::open(page, SHARDING).await?;
        assert_sound(page, "body", true, "on a small phone").await?;
        page.assert_accessible().await?;
        for (style, expected) in [
            ("margin-top: 200px", "the main button is cut off"),
            (
                "position: fixed; inset: 80px 0 auto; height: 200px",
                "the picture is covered",
            ),
        ] {
            page.run(&format!(
                "document.querySelector('.go').style.cssText = {style:?};"
            ))
            .await?;
            let faults = fit_faults(page).await?.join("\n");
            ensure!(faults.contains(expected), "{style}: {faults}");
        }
        Ok(())
    })
    .await
}

/// A condition that holds once nothing covers or clips the middle of an element.
fn is_in_sight(selector: &str) -> String {
    format!(
        "[document.querySelector({selector:?})].every((one) => {{
            const box = one?.getBoundingClientRect();
            return one?.contains(document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2));
        }})"
    )
}

#[tokio::test]
async fn a_goal_shows_its_checklist_and_its_moves_but_no_idle_button() -> Result<()> {
    visit("calm-goal", newcomer(PHONES[0]), async |page| {
        lesson::open(page, "#/17-agreement?step=three").await?;
        page.until(&is_in_sight("#checklist li:last-child")).await?;
        let wrapping = "return getComputedStyle(document.querySelector('#say mark')).whiteSpace;";
        assert_eq!(page.run(wrapping).await?, "nowrap");
        page.run("document.querySelector('#all-moves summary').click();")
            .await?;
        page.until(&is_in_sight("#all-moves button")).await?;

        page.resize(1366, 680).await?;
        open_step(page, "#/03-balancing?step=overloaded").await?;
        page.until(&is_in_sight(".offer")).await?;
        page.until(&format!("!{}", is_in_sight("#go"))).await?;
        Ok(())
    })
    .await
}
