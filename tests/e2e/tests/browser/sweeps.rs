//! Sweeps: *Plot a sweep*, a lesson's chart, and the chart of a goal.

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::{Page, Visit, visit};

use super::support::cli::faultline;
use super::support::keyboard::{Key, press, tab_to};
use super::support::{clock, goal, lesson, saved, stage};

const COMPLETE: &str = ".sweep[data-complete] canvas";
const SLIDER: &str = ".sliding input";

/// A visit with reduced motion, so that playgrounds stay paused and leave the processor to the
/// sweep.
fn reduced_motion_visit() -> Visit {
    Visit {
        reduced_motion: true,
        ..Visit::default()
    }
}

#[tokio::test]
async fn links_to_sweeps_open_with_the_command_lines_results() -> Result<()> {
    const GOSSIP: &str =
        "gossip --vary nodes=4,8 --vary mode=push,pull --metric spread_ms --seeds 1..2";
    const PROGRAM: &str = "sharding --code lessons/05-sharding/fnv.py --vary keys=20,40 \
                           --metric chi_square --until 1s";
    visit("sweep-links", reduced_motion_visit(), async |page| {
        saved::intercept_downloads(page).await?;
        page.open(&link(GOSSIP)?).await?;
        (saves_what_the_command_line_writes(page, GOSSIP).await).context("a system")?;
        follow(page, &link(PROGRAM)?).await?;
        (saves_what_the_command_line_writes(page, PROGRAM).await).context("a program")?;
        (a_damaged_link_says_so(page).await).context("a damaged link")?;
        (a_click_on_a_point_opens_its_run(page).await).context("a point")
    })
    .await
}

#[tokio::test]
async fn sweeps_are_made_in_what_if_in_a_step_and_in_a_goal() -> Result<()> {
    visit("sweeps", reduced_motion_visit(), async |page| {
        clock::hurry_frames(page).await?;
        (what_if_refuses_mistakes_stops_and_survives_a_reload(page).await)
            .context("Plot a sweep")?;
        (a_steps_chart_leads_to_a_run_and_back_by_keyboard(page).await).context("a step")?;
        (a_tested_setting_leaves_a_point_beside_the_theory(page).await).context("a goal")
    })
    .await
}

fn sweep(flags: &str) -> Result<String> {
    faultline(&Vec::from_iter(
        ["sweep"].into_iter().chain(flags.split(' ')),
    ))
}

fn link(flags: &str) -> Result<String> {
    Ok(sweep(&format!("{flags} --link"))?.trim().to_owned())
}

/// Follows a link. Unlike [`lesson::follow`], this does not wait for the stage, which the chart
/// covers.
async fn follow(page: &Page, address: &str) -> Result<()> {
    let leave =
        format!("window.oldStage = document.getElementById('stage'); location.hash = {address:?};");
    page.run(&leave).await?;
    page.until("!window.oldStage.isConnected").await
}

async fn set(page: &Page, field: &str, value: &str) -> Result<()> {
    page.wait_for(field).await?;
    let script = format!(
        "const field = document.querySelector({field:?});
        field.value = {value:?};
        field.dispatchEvent(new Event('change', {{ bubbles: true }}));"
    );
    page.run(&script).await?;
    page.updated().await
}

async fn saves_what_the_command_line_writes(page: &Page, flags: &str) -> Result<()> {
    page.wait_for(COMPLETE).await?;
    for format in ["csv", "svg"] {
        let (_, file) =
            saved::download_by_clicking(page, &format!("[data-action={format}]")).await?;
        ensure!(
            file == sweep(&format!("{flags} --format {format}"))?,
            "{file}"
        );
    }
    Ok(())
}

async fn a_damaged_link_says_so(page: &Page) -> Result<()> {
    follow(page, "#/gossip?sweep=3.eJyr").await?;
    page.wait_for_text("#sweep-note", "cut off or damaged")
        .await?;
    Ok(())
}

async fn a_click_on_a_point_opens_its_run(page: &Page) -> Result<()> {
    let address = link("sharding --vary keys=10,50,100 --metric keys_total")?;
    follow(page, &address).await?;
    page.wait_for(COMPLETE).await?;
    page.wait_for(".sliding input[style*=margin-left]").await?;
    // The last point is at the top of the plot, above the end of the slider.
    let (left, _, width, _) = page.wait_for(SLIDER).await?.rectangle().await?;
    let (_, top, ..) = page.wait_for(COMPLETE).await?.rectangle().await?;
    stage::drag(page, &[(left + width - 12.0, top + 32.0)]).await?;
    page.wait_for_text(".way-back", "in this run: 100").await?;
    lesson::until_shown(page).await?;
    lesson::open_panel(page, "#tab-figures").await?;
    lesson::expect_metrics(page, "run", &[("keys_total", "100")]).await?;
    page.client.back().await?;
    page.wait_for_text(".sweep[data-complete] .sweep-at", "100")
        .await?;
    Ok(())
}

async fn what_if_refuses_mistakes_stops_and_survives_a_reload(page: &Page) -> Result<()> {
    page.open("#/gossip").await?;
    page.click("#what-if").await?;
    set(page, "#sweep-values", "9..3").await?;
    page.wait_for_text("#sweep-note", "put the lower value first")
        .await?;
    set(page, "#sweep-values", "400..999").await?;
    page.click(".sweep-stop").await?;
    page.wait_for_text(".sweep-status", "Stopped after").await?;
    set(page, "#sweep-values", "3, 7").await?;
    page.wait_for(COMPLETE).await?;
    page.assert_accessible().await?;
    let before = lesson::label(page, COMPLETE).await?;
    page.client.refresh().await?;
    page.wait_for(COMPLETE).await?;
    ensure!(lesson::label(page, COMPLETE).await? == before);
    page.click("[data-action=table]").await?;
    page.wait_for_text(".sweep-table tbody tr:last-child th", "7")
        .await?;
    page.click("#close").await?;
    page.until("!location.hash.includes('sweep=')").await
}

async fn a_steps_chart_leads_to_a_run_and_back_by_keyboard(page: &Page) -> Result<()> {
    follow(page, "#/05-sharding?step=balance-curve").await?;
    page.wait_for(COMPLETE).await?;
    page.assert_accessible().await?;
    tab_to(page, SLIDER).await?;
    press(page, [Key::Right.into()]).await?;
    page.wait_for_text(".sweep-at", "200").await?;
    tab_to(page, ".sweep-values button").await?;
    press(page, [Key::Enter.into()]).await?;
    page.wait_for_text(".way-back", "200 (4 nodes)").await?;
    page.click("#back-to-chart").await?;
    page.wait_for_text(".sweep-at", "200").await?;
    lesson::complete_step(page).await?;
    page.until("!document.querySelector('.sweep')").await
}

async fn a_tested_setting_leaves_a_point_beside_the_theory(page: &Page) -> Result<()> {
    goal::open(page, "#/05-sharding?step=one-place").await?;
    tab_to(page, SLIDER).await?;
    press(page, [Key::Right.into()]).await?;
    goal::until_ready(page).await?;
    goal::finish(page).await?;
    let label = lesson::label(page, ".sliding canvas").await?;
    ensure!(
        label.contains("321 at 2.") && label.contains("Theory:"),
        "{label}"
    );
    Ok(())
}
