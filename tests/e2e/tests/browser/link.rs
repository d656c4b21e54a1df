//! A run's link opens the same run everywhere.

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::{Page, Visit, visit};
use serde_json::Value;

use super::support::cli::faultline;
use super::support::lesson::{self, Moment};
use super::support::run::{copy_share_link, make_a_run};

/// Runs a link again by the command line.
pub(super) fn replay(link: &str) -> Result<Value> {
    serde_json::from_str(&faultline(&["replay", link])?).context("what faultline printed")
}

/// Every figure that the table of measurements shows.
async fn figures(page: &Page) -> Result<Value> {
    page.run(
        "return [...document.querySelectorAll('td[data-metric]')].map((cell) =>
            [cell.dataset.pane, cell.dataset.metric, cell.textContent.trim()]);",
    )
    .await
}

/// A run as the page showed it when its link was made.
struct SharedRun {
    link: String,
    moment: Moment,
    figures: Value,
}

#[tokio::test]
async fn a_link_is_the_run_everywhere() -> Result<()> {
    let mut shared_run = None;
    visit("link-made", Visit::default(), async |page| {
        shared_run = Some(make_a_link(page).await?);
        Ok(())
    })
    .await?;
    let shared_run = shared_run.context("no link")?;
    replays_natively(&shared_run).context("the command line")?;

    // A browser that has never seen the page, on another host, where the site has a folder.
    let in_a_folder = Visit {
        base: "/faultline/",
        ..Visit::default()
    };
    visit("link-opened", in_a_folder, async |page| {
        opens_the_same(page, &shared_run).await?;
        keeps_a_followed_link(page)
            .await
            .context("following a link")
    })
    .await
}

async fn make_a_link(page: &Page) -> Result<SharedRun> {
    make_a_run(page).await?;
    let moment = lesson::moment(page).await?;
    let link = copy_share_link(page).await?;
    let fingerprint = lesson::content(page, "[data-fingerprint='shared']").await?;
    ensure!(
        fingerprint == moment.fingerprint,
        "the dialog has {fingerprint}"
    );
    let address = lesson::address(page).await?;
    ensure!(
        address == link,
        "the address bar has {address}, the link is {link}"
    );
    Ok(SharedRun {
        link,
        moment,
        figures: figures(page).await?,
    })
}

/// The command line has the same fingerprint and figures.
fn replays_natively(shared_run: &SharedRun) -> Result<()> {
    let native = replay(&shared_run.link)?;
    ensure!(
        native["fingerprint"] == shared_run.moment.fingerprint.as_str(),
        "the page has {}, faultline replay {} has {}",
        shared_run.moment.fingerprint,
        shared_run.link,
        native["fingerprint"]
    );
    let panes = native["panes"].as_array().context("no panes")?;
    for pane in panes {
        let metrics = &pane["metrics"];
        for row in shared_run.figures.as_array().context("no figures")? {
            if row[0] != pane["pane"] {
                continue;
            }
            let name = row[1].as_str().unwrap_or_default();
            let shown = row[2].as_str().unwrap_or_default();
            let same = match &metrics[name] {
                Value::String(text) => text == shown,
                // The page shows three decimals.
                number => {
                    let value: f64 = shown.parse().with_context(|| format!("{name} {shown}"))?;
                    (number.as_f64().context("no number")? - value).abs() <= 0.000_5
                }
            };
            ensure!(
                same,
                "{name}: the page has {shown}, native {}",
                metrics[name]
            );
        }
    }
    Ok(())
}

async fn opens_the_same(page: &Page, shared_run: &SharedRun) -> Result<()> {
    let (_, fragment) = shared_run.link.split_once('#').context("no fragment")?;
    lesson::open_with_figures(page, &format!("#{fragment}")).await?;
    let opened = lesson::moment(page).await?;
    let original = &shared_run.moment;
    ensure!(
        opened == *original,
        "made as {original:?}\nopened as {opened:?}"
    );
    let opened = figures(page).await?;
    let original = &shared_run.figures;
    ensure!(
        opened == *original,
        "made with {original}\nopened with {opened}"
    );
    let reshared = copy_share_link(page).await?;
    ensure!(
        // Only a published site has a page for each lesson.
        reshared.replace("/05-sharding.html#", "/#") == format!("{}#{fragment}", page.site()),
        "shared again it is {reshared}"
    );
    page.click("#close").await?;
    page.until("!document.querySelector('dialog')").await
}

/// The page does not write its run over a link that has just been followed.
async fn keeps_a_followed_link(page: &Page) -> Result<()> {
    // `pushState` holds the page in the moment between a navigation and its `hashchange`.
    page.run(
        "document.getElementById('press-back').click();
        history.pushState(null, '', '#/09-bully');",
    )
    .await?;
    let address = lesson::address(page).await?;
    ensure!(address.ends_with("#/09-bully"), "{address}");
    Ok(())
}
