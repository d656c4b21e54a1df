//! The download size of a first visit, against its budget.

use std::collections::BTreeSet;
use std::env;
use std::path::PathBuf;

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::size::{ENGINE_BYTES_MAX, engine_gzip_bytes, gzip_bytes};
use faultline_e2e::{Broker, Site, Visit, visit};

use super::offline::until_kept;
use crate::browser::support::{course, lesson};

/// The most bytes, after gzip, that may be downloaded before a lesson is live.
const BYTES_MAX: usize = 800_000;
/// The same for a design brief, which needs the studio's system.
const BRIEF_BYTES_MAX: usize = 900_000;
/// The same for a phone that joins a live room.
const PHONE_BYTES_MAX: usize = 150_000;
/// The most bytes that a lesson without code may download unasked, for its offline copy too.
const UNASKED_BYTES_MAX: usize = 3_000_000;
/// How many files a first visit may load.
const REQUESTS_MAX: usize = 30;

const LOADED: &str = "return performance.getEntriesByType('resource')
    .map((file) => new URL(file.name).pathname.slice(1))
    .filter((path) => !path.includes('/code/'));";

fn dist() -> Result<PathBuf> {
    Ok(env::var_os("FAULTLINE_DIST")
        .context("FAULTLINE_DIST is not set")?
        .into())
}

#[tokio::test]
async fn every_first_visit_is_within_its_budget() -> Result<()> {
    let dist = dist()?;
    let mut over_budget = Vec::new();
    for address in [String::new()].into_iter().chain(course::all()) {
        visit("first-visit", Visit::default(), async |page| {
            page.open(&address).await?;
            if address.is_empty() {
                page.until(
                    "performance.getEntries().some(({ name }) => name.endsWith('thumbnails.bin'))",
                )
                .await?;
            } else {
                lesson::until_shown(page).await?;
                let has_run = "!document.querySelector('.program .loading, #code-said progress')";
                page.until(has_run).await?;
            }
            let mut files: Vec<String> = serde_json::from_value(page.run(LOADED).await?)?;
            // A brief opens on a run of the studio's system, but without its editor.
            let lesson = course::COURSE.lesson(address.trim_start_matches("#/"));
            let is_brief = lesson.is_some_and(|lesson| lesson.opening.system == "studio");
            let is_needless = |file: &String| {
                let is_system = matches!(file.split_once('/'), Some((_, "studio.bin")));
                file.contains("studio") && !(is_brief && is_system)
            };
            ensure!(
                !files.iter().any(is_needless),
                "{address:?} loads part of the studio: {files:?}"
            );
            files.push("index.html".to_owned());
            let sizes = files.iter().map(|file| gzip_bytes(&dist.join(file)));
            let bytes = sizes.sum::<Result<usize>>()?;
            let count = files.len();
            eprintln!("{address:<20} {bytes:>8} bytes in {count} requests");
            let budget = if is_brief { BRIEF_BYTES_MAX } else { BYTES_MAX };
            if bytes > budget || count > REQUESTS_MAX {
                over_budget.push(address.clone());
            }
            Ok(())
        })
        .await?;
    }
    ensure!(
        over_budget.is_empty(),
        "over {BYTES_MAX} bytes ({BRIEF_BYTES_MAX} for a brief) or {REQUESTS_MAX} requests: {over_budget:?}"
    );
    Ok(())
}

#[tokio::test]
async fn a_visit_without_code_is_within_its_budget_with_the_offline_copy() -> Result<()> {
    let dist = dist()?;
    // The service worker keeps the same for all the lessons of a system, so one of each will do.
    let mut systems = BTreeSet::new();
    let lessons = course::COURSE.lessons.iter().filter(|lesson| {
        !lesson.has_protocol
            && lesson.opening.code.is_empty()
            && systems.insert(&lesson.opening.system)
    });
    let addresses: Vec<_> = lessons.map(|lesson| format!("#/{}", lesson.slug)).collect();
    let mut over_budget = Vec::new();
    for address in [String::new()].into_iter().chain(addresses) {
        let keeping = Visit {
            stores_offline_copy: true,
            ..Visit::default()
        };
        visit("unasked", keeping, async |page| {
            // The page's own list of requests lacks the service worker's, so the server counts.
            let site = Site::new(&dist, "/")?;
            let page = page.at(site.address());
            page.open(&address).await?;
            until_kept(&page).await?;
            let files = site.sent();
            let bytes = files
                .iter()
                .map(|file| gzip_bytes(file))
                .sum::<Result<usize>>()?;
            eprintln!(
                "{address:<20} {bytes:>8} bytes in {} requests, with the offline copy",
                files.len()
            );
            if bytes > UNASKED_BYTES_MAX {
                over_budget.push(address.clone());
            }
            page.assert_clean().await
        })
        .await?;
    }
    ensure!(
        over_budget.is_empty(),
        "over {UNASKED_BYTES_MAX} bytes: {over_budget:?}"
    );
    Ok(())
}

#[tokio::test]
async fn the_phones_page_is_within_its_budget() -> Result<()> {
    let dist = dist()?;
    let broker = Broker::start()?;
    visit("phone-size", Visit::default(), async |page| {
        let link = format!("join/#XMT482QX7HPD@{}", broker.address());
        page.open(&link).await?;
        page.wait_for_text("#leave", "Change the code").await?;
        let mut files: Vec<String> = serde_json::from_value(page.run(LOADED).await?)?;
        files.push("join/index.html".to_owned());
        let sizes = files.iter().map(|file| gzip_bytes(&dist.join(file)));
        let bytes = sizes.sum::<Result<usize>>()?;
        eprintln!("the phone's page: {bytes} bytes");
        ensure!(bytes <= PHONE_BYTES_MAX, "{bytes} bytes in {files:?}");
        page.assert_clean_apart_from(Some(&broker)).await
    })
    .await
}

#[test]
fn the_engine_is_within_its_budget() -> Result<()> {
    let bytes = engine_gzip_bytes(&dist()?)?;
    eprintln!("engine and editor: {bytes} bytes");
    ensure!(bytes <= ENGINE_BYTES_MAX, "{bytes} bytes");
    Ok(())
}
