//! A step as a newcomer sees it: few controls, and everything important on one screen.

mod sliders;

use std::collections::BTreeSet;

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::{Page, Visit, visit};
use serde_json::json;

use super::support::course::{self, COURSE};
use super::support::layout::assert_layout;
use super::support::lesson::{self, SHARDING};

const LAPTOP: (u32, u32) = (1366, 680);
const PHONE: (u32, u32) = (390, 750);
const SMALL_PHONE: (u32, u32) = (360, 640);

fn newcomer(size: (u32, u32)) -> Visit {
    Visit {
        size,
        reduced_motion: true,
        has_tools: false,
        ..Visit::default()
    }
}

#[tokio::test]
async fn a_newcomer_sees_only_the_controls_that_a_step_needs() -> Result<()> {
    visit("calm", newcomer(LAPTOP), async |page| {
        lesson::open(page, SHARDING).await?;
        (one_button_shows_the_tools_and_the_choice_is_remembered(page).await)
            .context("the tools")?;
        (a_decision_shows_its_answers_but_no_idle_button(page).await).context("a decision")?;
        (a_goal_shows_its_checklist_and_its_moves(page).await).context("a goal on a phone")
    })
    .await
}

/// The ids of the controls in sight, apart from those in the picture and on the timeline.
async fn controls(page: &Page) -> Result<Vec<String>> {
    let script = "return [...document.querySelectorAll('#app :is(a, button, select, summary)[id]')]
        .filter((one) => one.checkVisibility() && !one.closest('#stages, .timeline, #say'))
        .map((one) => one.id);";
    serde_json::from_value(page.run(script).await?).context("a list of ids")
}

async fn one_button_shows_the_tools_and_the_choice_is_remembered(page: &Page) -> Result<()> {
    assert_eq!(
        controls(page).await?.join(" "),
        "title hash-playground article add-to-story more-toggle go jump press-play tools"
    );
    assert_layout(page, "body", false, "without the tools").await?;
    page.assert_accessible().await?;

    page.click("#more-toggle").await?;
    let menu = controls(page).await?.join(" ");
    let moved = ["undo", "compare", "words", "help", "playground"];
    ensure!(
        moved.iter().all(|id| menu.contains(&format!("more-{id}"))),
        "{menu}"
    );
    page.click("#more-toggle").await?;

    let height = "document.getElementById('stages').clientHeight";
    let before = page.run(&format!("return {height};")).await?;
    page.click("#tools").await?;
    page.wait_for("#tools[aria-expanded=true]:focus").await?;
    page.until(&is_in_sight("#column .control")).await?;
    page.wait_for("#show-both").await?;
    for tab in ["#panel-faults", "#tab-log", "#panel-settings"] {
        lesson::open_panel(page, tab).await?;
        assert_eq!(
            page.run(&format!("return {height};")).await?,
            before,
            "{tab}"
        );
    }
    (the_sheet_leaves_the_picture_in_view(page).await).context("on a phone")?;

    // Each lesson reads the choice from the storage.
    lesson::follow(page, "#/10-breaker").await?;
    page.wait_for("#main:not([data-tools-hidden])").await?;
    page.click("#tools").await?;
    page.wait_for("#column").await?;
    page.click("#tools").await?;
    page.wait_for("[data-tools-hidden]:not(:has(#column))")
        .await?;
    Ok(())
}

async fn the_sheet_leaves_the_picture_in_view(page: &Page) -> Result<()> {
    page.resize(PHONE.0, PHONE.1).await?;
    for tab in [
        "#panel-faults",
        "#tab-log",
        "#panel-code",
        "#panel-settings",
    ] {
        lesson::open_panel(page, tab).await?;
        page.until(
            "(() => {
                const [stage, sheet] = ['stages', 'column']
                    .map((id) => document.getElementById(id).getBoundingClientRect());
                return stage.top >= 0 && stage.height >= 340 && stage.bottom <= sheet.top
                    && sheet.height >= 250 && sheet.bottom <= innerHeight + 1;
            })()",
        )
        .await?;
    }
    page.until(&is_in_sight("#column .control")).await?;
    page.resize(LAPTOP.0, LAPTOP.1).await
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

async fn a_decision_shows_its_answers_but_no_idle_button(page: &Page) -> Result<()> {
    open_step(page, "#/03-balancing?step=overloaded").await?;
    page.until(&is_in_sight(".offer")).await?;
    page.until(&format!("!{}", is_in_sight("#go"))).await
}

async fn a_goal_shows_its_checklist_and_its_moves(page: &Page) -> Result<()> {
    page.resize(PHONE.0, PHONE.1).await?;
    lesson::follow(page, "#/17-agreement?step=three").await?;
    page.until(&is_in_sight("#checklist li:last-child")).await?;
    let wrapping = "return getComputedStyle(document.querySelector('#say mark')).whiteSpace;";
    assert_eq!(page.run(wrapping).await?, "nowrap");
    page.until(&format!("!{}", is_in_sight("#goal-hint")))
        .await?;
    page.click("#goal-help > summary").await?;
    page.until(&is_in_sight("#goal-hint")).await?;
    page.run("document.querySelector('#all-moves summary').click();")
        .await?;
    page.until(&is_in_sight("#all-moves button")).await?;
    page.click("#all-moves button").await?;
    page.wait_for("#goal-help:not([open])").await.map(drop)
}

/// Checks three lessons that have every kind of step between them. A full sweep checks all lessons.
#[tokio::test]
async fn every_step_fits_a_phone() -> Result<()> {
    visit("calm-phone", newcomer(SMALL_PHONE), async |page| {
        let touch = json!({ "enabled": true });
        page.devtools("Emulation.setTouchEmulationEnabled", touch)
            .await?;
        lesson::open(page, SHARDING).await?;
        assert_layout(page, "body", true, "on a small phone").await?;
        page.assert_accessible().await?;
        (a_step_that_does_not_fit_is_noticed(page).await).context("testing the check")?;

        // Each step starts at the phone size at which the previous one ended, which saves a resize.
        let mut phone = SMALL_PHONE;
        let mut other = PHONE;
        let mut failing_steps = BTreeSet::new();
        for address in course::changed_and(&["10-breaker", "13-hash", "91-table-errors"]) {
            for step in &COURSE.lesson(&address[2..]).context("a lesson")?.steps {
                let address = format!("{address}?step={}", step.id);
                open_step(page, &address).await?;
                let first = (phone.0, fit_problems(page).await?);
                (phone, other) = (other, phone);
                page.resize(phone.0, phone.1).await?;
                lesson::until_painted(page).await?;
                for (width, problems) in [first, (phone.0, fit_problems(page).await?)] {
                    for problem in problems {
                        // A full sweep takes many minutes, so each problem is printed at once.
                        eprintln!("{address} at {width} px: {problem}");
                        failing_steps.insert(address.clone());
                    }
                }
            }
        }
        ensure!(
            failing_steps.is_empty(),
            "these do not fit: {failing_steps:?}"
        );
        Ok(())
    })
    .await
}

/// Checks a lesson with long labels and up to three runs. A full sweep checks all lessons.
#[tokio::test]
async fn every_step_holds_still_with_its_slider_at_both_ends() -> Result<()> {
    visit("calm-sliders", newcomer(LAPTOP), async |page| {
        sliders::check(page).await
    })
    .await
}

async fn fit_problems(page: &Page) -> Result<Vec<String>> {
    let script = format!("{} return fitFaults();", include_str!("support/fit.js"));
    serde_json::from_value(page.run(&script).await?).context("a list of faults")
}

/// Opens a step. Unlike [`lesson::follow`], this does not wait for a painted stage, which a
/// post-mortem lacks.
async fn open_step(page: &Page, address: &str) -> Result<()> {
    let leave =
        format!("window.oldStage = document.getElementById('stage'); location.hash = {address:?};");
    page.run(&leave).await?;
    page.until(
        "!window.oldStage.isConnected
        && document.querySelector('#app:has(#stage):not(:has([aria-busy], #waiting))')",
    )
    .await?;
    lesson::until_paused(page).await
}

async fn a_step_that_does_not_fit_is_noticed(page: &Page) -> Result<()> {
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
        lesson::until_painted(page).await?;
        let problems = fit_problems(page).await?.join("\n");
        ensure!(problems.contains(expected), "{style}: {problems}");
    }
    Ok(())
}
