//! Seeded random presses never stop the page, make it log an error or make it scroll sideways.

mod plan;
mod press;
mod walker;

use std::num::NonZero;
use std::thread;

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::{Page, Site, visit};
use futures_util::{StreamExt as _, stream};
use serde_json::json;

use super::support::course::checkout;
use super::support::keyboard::{Key, press};
use super::support::lesson::{self, SHARDING};
use plan::Plan;

/// Fewer walks than this share one browser, because other tests run beside them.
const PARALLEL_WALKS_MIN: usize = 10;

#[tokio::test]
async fn no_press_stops_the_page() -> Result<()> {
    let plans = plan::requested()?;
    let cores = thread::available_parallelism().map_or(1, NonZero::get);
    // A walk spends much of its time waiting for the next frame.
    let browsers = if plans.len() < PARALLEL_WALKS_MIN {
        1
    } else {
        2 * cores.min(4)
    };
    let run_walk = async |plan: &Plan| {
        let name = format!("walk-{}", plan.name().replace('/', "-"));
        let outcome = visit(&name, plan.visitor(), async |page| {
            walker::prepare_tab(page, plan.device).await?;
            let presses = walker::walk(page, plan).await?;
            if plans.len() == 1 {
                println!("{presses}");
            } else if browsers > 1 {
                println!("{name} passed");
            }
            Ok(())
        });
        let problem = outcome.await.err()?;
        eprintln!("{problem:#}\n");
        Some(plan.name())
    };
    let outcomes = stream::iter(&plans)
        .map(run_walk)
        .buffer_unordered(browsers);
    let failed: Vec<_> = outcomes.filter_map(async |name| name).collect().await;
    ensure!(
        failed.is_empty(),
        "{} of {} walks failed, with the presses that are listed above: {}",
        failed.len(),
        plans.len(),
        failed.join(",")
    );
    let presses: usize = plans.iter().map(|plan| plan.presses).sum();
    println!("{} random walks made {presses} presses", plans.len());
    Ok(())
}

fn plan_of(name: &str) -> Result<Plan> {
    let mut plans = plan::all(1, 30).into_iter();
    plans.find(|plan| plan.name() == name).context("a walk")
}

/// Faults that the first click sets off, each with the expected report.
const PLANTED: [(&str, &str); 4] = [
    (
        // Yew panics when it cannot add an element.
        "Node.prototype.insertBefore = () => { throw new Error(); };",
        "the page has stopped",
    ),
    ("console.error('planted');", "the console says"),
    ("throw new Error('planted');", "Uncaught Error: planted"),
    (
        "document.body.insertAdjacentHTML('beforeend', '<hr id=wide style=width:2000px>');",
        "because of <hr id=\"wide\"",
    ),
];

#[tokio::test]
async fn a_walk_reports_each_kind_of_planted_fault() -> Result<()> {
    let plan = plan_of("laptop/05-sharding")?;
    for (problem, expected) in PLANTED {
        visit("walk-planted", plan.visitor(), async |page| {
            walker::prepare_tab(page, plan.device).await?;
            let plant = format!("addEventListener('pointerdown', () => {{ {problem} }});");
            page.before_load(&plant).await?;
            let outcome = walker::walk(page, &plan).await;
            let report = outcome.err().context("the walk passed")?.to_string();
            for part in [expected, "seed 1: open #/05", "  1. ", &plan.command()] {
                ensure!(report.contains(part), "no {part:?} in: {report}");
            }
            // Leave the page, since a crashed page keeps logging errors.
            page.client.goto("about:blank").await?;
            page.console().await.map(drop)
        })
        .await
        .context(problem)?;
    }
    Ok(())
}

#[tokio::test]
async fn a_walk_can_neither_leave_the_site_nor_open_a_room() -> Result<()> {
    let plan = plan_of("laptop/05-sharding")?;
    visit("walk-fenced", plan.visitor(), async |page| {
        walker::prepare_tab(page, plan.device).await?;
        lesson::open(page, SHARDING).await?;
        a_link_to_another_server_does_nothing(page).await?;
        press(page, ['I']).await?;
        let room = "document.getElementById('live-room')?.contentDocument";
        page.until(&format!(
            "{room}?.readyState === 'complete' && {room}.forms[0]"
        ))
        .await?;
        // Choose a rehearsal, which has no broker, so that no other host is contacted even if
        // `fence.js` fails to block the form.
        let script = format!(
            "const room = {room};
            room.getElementById('broker-rehearsal').checked = true;
            room.getElementById('open').click();
            room.forms[0]?.requestSubmit();
            return Object.keys(localStorage).filter((key) => key.includes('room-setup'));"
        );
        let saved = page.run(&script).await?;
        ensure!(saved == json!([]), "the form was sent, and saved {saved}");
        Ok(())
    })
    .await
}

async fn a_link_to_another_server_does_nothing(page: &Page) -> Result<()> {
    let other = Site::new(&checkout().join("static"), "/")?;
    let link = format!("<a id=away href={}icon.svg>Away</a>", other.address());
    page.run(&format!(
        "document.body.insertAdjacentHTML('afterbegin', {link:?});"
    ))
    .await?;
    page.click("#away").await?;
    page.run("document.getElementById('away').focus();").await?;
    press(page, [Key::Enter.into()]).await?;
    page.assert_clean().await
}
