//! Forking a run: two panes in lock-step, one thing changed in one of them, and the difference.

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::{Page, Visit, visit};

use super::link::replay;
use super::support::keyboard::{Key, press};
use super::support::layout::assert_layout;
use super::support::lesson::{self, Moment, SHARDING, moment, open_panel, seek};
use super::support::run::copy_share_link;

/// How much more of a metric the changed run has, as the table says it.
async fn difference(page: &Page, metric: &str) -> Result<String> {
    lesson::content(page, &format!("[data-difference='{metric}']")).await
}

/// Fails unless every figure is the same in both panes.
async fn assert_equal(page: &Page, when: &str) -> Result<()> {
    let script = "return [...document.querySelectorAll('[data-difference]')].map(
        (cell) => [cell.dataset.difference, cell.textContent].join(' '));";
    let found: Vec<String> = serde_json::from_value(page.run(script).await?)?;
    ensure!(found.len() > 5, "{when}, there are {found:?}");
    let differ: Vec<_> = found.iter().filter(|cell| !cell.ends_with(" =")).collect();
    ensure!(differ.is_empty(), "{when}, {differ:?}");
    Ok(())
}

#[tokio::test]
async fn a_fork_is_compared_in_lock_step_and_its_link_holds_both_runs() -> Result<()> {
    // Smooth scrolling would move an element away from a click.
    let reduced_motion = Visit {
        reduced_motion: true,
        ..Visit::default()
    };
    visit("compare", reduced_motion, async |page| {
        lesson::open_with_figures(page, SHARDING).await?;
        let original = (fork_and_change(page).await).context("making a fork")?;
        let link = copy_share_link(page).await?;
        press(page, [Key::Escape.into()]).await?;
        page.click("#keep-b").await?;
        page.wait_for("body:not(:has(.compare))").await?;
        (the_link_holds_both_runs(page, &link, &original).await).context("opening its link")?;
        (long_titles_fit_a_phone(page).await).context("with long titles")
    })
    .await
}

async fn fork_and_change(page: &Page) -> Result<Moment> {
    seek(page, 3_000).await?;
    press(page, ['b']).await?;
    page.wait_for(".compare").await?;
    assert_equal(page, "at the fork").await?;

    // A command applies only to the changed pane, and both panes advance together.
    open_panel(page, "#panel-faults").await?;
    lesson::choose_command(page, "add").await?;
    page.click("[data-command='add [node]'] button").await?;
    page.wait_for(".mark[aria-label^='Changed: add']").await?;
    open_panel(page, "#tab-figures").await?;
    page.click("#show-result").await?;
    seek(page, 9_000).await?;
    lesson::expect_metrics(page, "a", &[("node.D.keys", "251")]).await?;
    let delta = difference(page, "node.D.keys").await?;
    ensure!(delta.starts_with('\u{2212}'), "D has {delta} keys");
    let later = moment(page).await?;
    ensure!(
        later.pictures[0] != later.pictures[1],
        "the pictures are equal"
    );
    page.assert_accessible().await?;
    page.resize(390, 844).await?;
    assert_layout(page, ".compare", true, "compared on a phone").await?;
    page.resize(1280, 800).await?;
    Ok(later)
}

async fn the_link_holds_both_runs(page: &Page, link: &str, original: &Moment) -> Result<()> {
    let native = replay(link)?;
    ensure!(
        native["fingerprint"] == original.fingerprint.as_str(),
        "the page has {}, the command line {}",
        original.fingerprint,
        native["fingerprint"]
    );
    let panes = native["panes"].as_array().context("no panes")?;
    ensure!(panes.len() == 2, "{} panes", panes.len());

    let (_, fragment) = link.split_once('#').context("no fragment")?;
    lesson::reopen_with_empty_storage(page, &format!("#{fragment}")).await?;
    page.wait_for(".mark[aria-label^='Changed: add']").await?;
    open_panel(page, "#tab-figures").await?;
    page.wait_for("[data-fingerprint='run']").await?;
    let opened = (lesson::time(page).await?, lesson::fingerprint(page).await?);
    ensure!(
        (&opened.0, &opened.1) == (&original.time, &original.fingerprint),
        "made as {original:?}\nopened as {opened:?}"
    );
    Ok(())
}

/// A title can quote a command, which need not have a space at which to wrap.
async fn long_titles_fit_a_phone(page: &Page) -> Result<()> {
    page.click("#show-mechanism").await?;
    page.wait_for("#follow-1").await?;
    page.resize(360, 640).await?;
    page.updated().await?;
    page.run(
        "const titles = document.querySelectorAll('.runs button, .segment + .segment span');
        for (const title of titles) title.textContent = 'Partition Reader,DB|Cache,Writer';",
    )
    .await?;
    assert_layout(page, ".view-switch", false, "the switch").await?;
    assert_layout(page, ".compare", false, "the comparison").await
}
