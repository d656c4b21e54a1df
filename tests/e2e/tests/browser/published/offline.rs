//! Offline use: the page is stored on the device, announces a new version, and retries what did not
//! load.

use std::fs;
use std::path::Path;

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::{Page, SAVES_DATA, Visit, eventually, visit};
use serde_json::json;

use crate::browser::support::course;
use crate::browser::support::keyboard::press;
use crate::browser::support::lesson::{self, SHARDING};
use crate::browser::support::site::SiteCopy;
use crate::browser::{code, story};

/// A visit to a copy of the site that may store itself for offline use.
fn offline_visit(site: &SiteCopy) -> Visit {
    Visit {
        base: "/faultline/",
        at_start: true,
        stores_offline_copy: true,
        ..site.visit()
    }
}

/// Runs JavaScript that gives a promise, and waits for what it gives.
async fn await_promise(page: &Page, promise: &str) -> Result<serde_json::Value> {
    let script = format!("({promise}).then(arguments[0], (error) => arguments[0](String(error)));");
    Ok(page.client.execute_async(&script, Vec::new()).await?)
}

/// Waits until the service worker answers the page's requests.
async fn until_controlled(page: &Page) -> Result<()> {
    let controlled = "new Promise((done) => {
        const worker = navigator.serviceWorker;
        if (worker.controller) done(true);
        else worker.addEventListener('controllerchange', () => done(true));
    })";
    let is_stored = await_promise(page, controlled).await?;
    ensure!(is_stored == true, "the site is not kept: {is_stored}");
    Ok(())
}

/// The names of the browser's caches for the site.
async fn versions(page: &Page) -> Result<Vec<String>> {
    Ok(serde_json::from_value(
        await_promise(page, "caches.keys()").await?,
    )?)
}

async fn go_offline(page: &Page, site: &SiteCopy) -> Result<()> {
    let offline = json!({
        "offline": true, "latency": 0, "downloadThroughput": 0, "uploadThroughput": 0,
    });
    page.devtools("Network.emulateNetworkConditions", offline)
        .await?;
    // The emulated network conditions do not apply to the service worker's own requests.
    site.remove("")
}

/// Waits until the service worker has downloaded all that it wants to.
pub async fn until_kept(page: &Page) -> Result<()> {
    until_controlled(page).await?;
    // The icon is among the files that every lesson needs. The count then stops when the last arrives.
    let is_over = "(async () => {
        const files = async () => (await (await caches.open((await caches.keys())[0])).keys());
        for (let before = -1; ; await new Promise((done) => setTimeout(done, 1500))) {
            const now = await files();
            if (now.length === before && now.some(({ url }) => url.endsWith('/icon.svg'))) return true;
            before = now.length;
        }
    })()";
    ensure!(await_promise(page, is_over).await? == true);
    Ok(())
}

#[tokio::test]
async fn a_lesson_that_was_opened_can_be_finished_without_a_network() -> Result<()> {
    let site = SiteCopy::new("offline-opened")?;
    let at_lesson = Visit {
        at_start: false,
        ..offline_visit(&site)
    };
    visit("offline-opened", at_lesson, async |page| {
        lesson::open(page, SHARDING).await?;
        until_kept(page).await?;
        go_offline(page, &site).await?;
        page.client.refresh().await?;
        lesson::until_shown(page).await?;
        let steps = course::COURSE
            .lesson("05-sharding")
            .context("no lesson")?
            .steps
            .iter();
        for step in steps {
            lesson::follow(page, &format!("{SHARDING}?step={}", step.id)).await?;
        }
        page.click("#more summary").await?;
        page.click("#share").await?;
        page.wait_for("dialog input").await?;
        page.assert_clean().await?;

        page.open("#/09-bully").await?;
        page.wait_for_text("#why", "did not load").await?;
        page.console().await.map(drop)
    })
    .await
}

#[tokio::test]
async fn a_story_that_was_opened_can_be_presented_after_a_reload_without_a_network() -> Result<()> {
    let site = SiteCopy::new("offline-story")?;
    let at_story = Visit {
        at_start: false,
        ..offline_visit(&site)
    };
    visit("offline-story", at_story, async |page| {
        lesson::open(page, story::READY_MADE).await?;
        until_kept(page).await?;
        // The engine is so large that its download looks like the end.
        let has_engine = "(async () => {
            const files = await (await caches.open((await caches.keys())[0])).keys();
            return files.some(({ url }) => url.endsWith('/engine_bg.wasm'));
        })()";
        eventually(async || {
            ensure!(await_promise(page, has_engine).await? == true, "no engine");
            Ok(())
        })
        .await?;
        until_kept(page).await?;
        go_offline(page, &site).await?;
        page.client.refresh().await?;
        lesson::until_shown(page).await?;
        press(page, ['f']).await?;
        story::present_to_the_end(page).await?;
        page.assert_clean().await
    })
    .await
}

/// Only the page is told to save data here; `tests/offline` has what the worker then downloads.
#[tokio::test]
async fn a_browser_that_saves_data_keeps_what_was_opened() -> Result<()> {
    let site = SiteCopy::new("offline-thrifty")?;
    let at_lesson = Visit {
        at_start: false,
        ..offline_visit(&site)
    };
    visit("offline-thrifty", at_lesson, async |page| {
        page.before_load(SAVES_DATA).await?;
        lesson::open(page, SHARDING).await?;
        until_kept(page).await?;
        go_offline(page, &site).await?;
        page.client.refresh().await?;
        lesson::until_shown(page).await
    })
    .await
}

#[tokio::test]
async fn after_one_button_the_whole_course_needs_no_network() -> Result<()> {
    let site = SiteCopy::new("offline")?;
    visit("offline", offline_visit(&site), async |page| {
        page.click("#use-offline").await?;
        page.wait_for_text("#offline-status", " MB").await?;
        page.assert_accessible().await?;
        page.click("#keep-whole").await?;
        page.wait_for_text("#offline-status", "The whole course is on this device")
            .await?;
        page.assert_clean().await?;
        let parts =
            "caches.keys().then(([name]) => caches.open(name)).then((cache) => cache.keys())
            .then((files) => files.map(({ url }) => url.split('/').pop()))";
        let parts: Vec<String> = serde_json::from_value(await_promise(page, parts).await?)?;
        let has = |name: &str| parts.iter().any(|part| part == name);
        ensure!(
            has("lesson_copy.bin") && !has("editor.bin"),
            "a learner needs to open edited lessons, but not their editor"
        );
        go_offline(page, &site).await?;

        page.open("").await?;
        page.wait_for("#app:not(:has(#starting)) h1").await?;
        lesson::open(page, SHARDING).await?;
        lesson::complete_step(page).await?;
        let at = lesson::step(page).await?;
        lesson::address(page).await?;
        page.client.refresh().await?;
        lesson::until_shown(page).await?;
        ensure!(lesson::step(page).await? == at, "progress is lost");

        // An article's figure plays, even at an address without its final slash.
        page.open("read/10-breaker").await?;
        page.click(".play").await?;
        page.wait_for("figure.live").await?;
        page.click("button.try").await?;
        page.until("!!frames[0]?.document.querySelector('.turn #go')")
            .await?;

        page.open("#/practice?topic=05-sharding").await?;
        page.wait_for(".practice #question").await?;

        // The editor and the Python engine are there too, though no lesson has used them yet.
        lesson::open(page, code::HASH).await?;
        code::paste(page, "def hash(key): return key.nosuch").await?;
        code::run_by_keys(page).await?;
        code::until_status_has(page, "AttributeError").await?;

        // So are the test suites.
        lesson::open(page, "#/31-echo").await?;
        while !lesson::is_exercise(page).await? {
            lesson::complete_step(page).await?;
        }
        page.click("#code-run").await?;
        page.until("document.getElementById('goal')?.textContent.includes(' passed. ')")
            .await
    })
    .await
}

#[tokio::test]
async fn a_new_version_waits_until_the_reader_accepts_it() -> Result<()> {
    let site = SiteCopy::new("new-version")?;
    visit("new-version", offline_visit(&site), async |page| {
        until_controlled(page).await?;
        lesson::open_with_figures(page, SHARDING).await?;
        until_kept(page).await?;
        for _ in 0..3 {
            page.click("#press-forward").await?;
        }
        let before = lesson::moment(page).await?;
        lesson::address(page).await?;
        let old = versions(page).await?;
        ensure!(old.len() == 1, "kept: {old:?}");

        set_version(&site.folder().join("sw.js"), "newer")?;
        // A file that has not changed must come from the old copy.
        site.remove_asset("app.js")?;
        await_promise(
            page,
            "navigator.serviceWorker.getRegistration().then((found) => found.update())",
        )
        .await?;
        page.wait_for_text(".notice", "new version").await?;
        page.assert_accessible().await?;
        // The notice takes some room from the picture, and nothing else changes.
        ensure!(
            lesson::time(page).await? == before.time,
            "the page changed before the reader said so"
        );
        page.run("window.old = true;").await?;
        page.click("#take-over").await?;
        page.until("!window.old").await?;
        lesson::until_shown(page).await?;
        let after = lesson::moment(page).await?;
        ensure!(
            after == before,
            "before {before:?}, in the new version {after:?}"
        );
        let new = versions(page).await?;
        ensure!(new.len() == 1 && new[0].ends_with("newer"), "kept: {new:?}");
        Ok(())
    })
    .await
}

/// Gives the service worker of a site another version.
fn set_version(script: &Path, version: &str) -> Result<()> {
    let text = fs::read_to_string(script)?;
    let (head, rest) = text.split_once("VERSION").context("no version")?;
    let (between, rest) = rest.split_once('"').context("no version")?;
    let (_, tail) = rest.split_once('"').context("no version")?;
    Ok(fs::write(
        script,
        format!("{head}VERSION{between}\"{version}\"{tail}"),
    )?)
}

#[tokio::test]
async fn a_part_that_did_not_load_is_asked_for_again() -> Result<()> {
    visit("part-unloaded", Visit::default(), async |page| {
        let bypass = json!({ "bypass": true });
        page.devtools("Network.setBypassServiceWorker", bypass)
            .await?;
        page.devtools("Network.setCacheDisabled", json!({ "cacheDisabled": true }))
            .await?;
        let block = |urls: &[&str]| json!({ "urls": urls });
        page.devtools(
            "Network.setBlockedURLs",
            block(&["*/course/05-sharding.bin"]),
        )
        .await?;
        page.open(SHARDING).await?;
        page.wait_for_text("#why", "did not load").await?;
        page.assert_accessible().await?;
        // Another try without a network gives the same answer, and no harm is done.
        page.click("#retry").await?;
        page.wait_for_text("#why", "did not load").await?;
        page.console().await?;
        page.devtools("Network.setBlockedURLs", block(&[])).await?;
        page.click("#retry").await?;
        lesson::until_shown(page).await
    })
    .await
}
