//! The page's surroundings: being embedded in another page, and a newer version of the site.

use std::fs;
use std::path::Path;

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::{Page, visit};

use super::support::clock;
use super::support::lesson::{self, SHARDING, open_panel};
use super::support::site::SiteCopy;

/// The two checks share one test because they share a copy of the site, which takes seconds to
/// make.
#[tokio::test]
async fn the_page_copes_with_a_sandbox_and_with_a_new_release() -> Result<()> {
    let site = SiteCopy::new("around")?;
    fs::write(site.folder().join("host.html"), HOST)?;
    visit("around", site.visit(), async |page| {
        (a_frame_that_runs_no_programs_says_so(page).await).context("in a sandbox")?;
        (a_new_release_reloads_the_page_and_keeps_the_run(page, &site).await)
            .context("after a release")
    })
    .await
}

/// A host page that embeds a lesson with a program in a restrictive sandbox.
const HOST: &str = "<!doctype html><html lang=en><title>A host</title><link rel=icon href=data:,>
    <iframe title=Lesson sandbox=allow-scripts src=index.html#/13-hash width=1000 height=700></iframe>";

async fn a_frame_that_runs_no_programs_says_so(page: &Page) -> Result<()> {
    page.open("host.html").await?;
    page.client.enter_frame(0).await?;
    page.wait_for_text("#refused", "in its own window").await?;
    page.client.enter_parent_frame().await?;
    // The check of a new release ends by discarding the console, so check it now.
    page.assert_clean().await
}

/// A script that records when the page parses the site's start page, which it does to look for a
/// newer version.
const WATCH_VERSION_CHECK: &str = "const { parseFromString } = DOMParser.prototype;
    DOMParser.prototype.parseFromString = function (...values) {
        window.hasCheckedVersion = true;
        return parseFromString.apply(this, values);
    };";

/// Gives the site another version.
fn set_version(folder: &Path, version: &str) -> Result<()> {
    let start = folder.join("index.html");
    let text = fs::read_to_string(&start)?;
    let (head, rest) = text
        .split_once("<meta name=\"version\" content=\"")
        .context("the page has no version")?;
    let (_, tail) = rest.split_once('"').context("the version has no end")?;
    let meta = format!("{head}<meta name=\"version\" content=\"{version}\"{tail}");
    Ok(fs::write(start, meta)?)
}

async fn a_new_release_reloads_the_page_and_keeps_the_run(
    page: &Page,
    site: &SiteCopy,
) -> Result<()> {
    set_version(site.folder(), "old")?;
    lesson::open(page, SHARDING).await?;
    lesson::seek(page, 1_050).await?;
    let before = lesson::time(page).await?;
    lesson::address(page).await?;
    page.run("window.old = true;").await?;
    site.remove_asset("code/editor.js")?;
    set_version(site.folder(), "new")?;
    lesson::press_tab(page, "#panel-code").await?;
    page.until("!window.old").await?;
    lesson::until_shown(page).await?;
    let after = lesson::time(page).await?;
    ensure!(after == before, "it was {before}, now it is {after}");
    // The file is now missing for good, so the page must not keep reloading.
    page.run(WATCH_VERSION_CHECK).await?;
    page.run("window.old = true;").await?;
    open_panel(page, "#panel-code").await?;
    page.wait_for("#code-text").await?;
    page.until("window.hasCheckedVersion").await?;
    clock::after_timers(page, 1_500).await?;
    ensure!(
        page.run("return window.old === true;").await? == true,
        "the page keeps reloading"
    );
    page.console().await?;
    Ok(())
}
