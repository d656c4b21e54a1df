//! Data stored by earlier releases reaches the page through `localStorage`, files and addresses.
//!
//! The data is in `tests/compat`. The modules called `released` in the tests of `faultline-integration`
//! and `faultline-saved-work` check what becomes of it, so each journey here loads the page only
//! once.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::{Page, Visit, visit};
use serde_json::Value;

use super::code::{until_editor_has, until_status_has};
use super::support::course::checkout;
use super::support::keyboard::{Key, press};
use super::support::layout::assert_layout;
use super::support::lesson::{self, open_panel};
use super::support::{route, saved};

/// The page's notice for a run that was saved without a fingerprint.
const OLDER_VERSION_NOTICE: &str = "saved by an earlier version";

/// Progress in the steps of release 0.0.1, some of it set aside as damaged, and a program.
const FIRST_RELEASE: &str = r##"{
    "faultline.progress": "14-policy first turn write grow first=1\n",
    "faultline.progress.unreadable": "05-sharding look-up add-node\n<damaged>",
    "faultline.ran.14-policy": "# ran long ago"
}"##;

fn pinned(file: &str) -> PathBuf {
    checkout().join("tests/compat").join(file)
}

fn read(file: &str) -> Result<String> {
    fs::read_to_string(pinned(file)).with_context(|| file.to_owned())
}

async fn choose(page: &Page, field: &str, file: &Path) -> Result<()> {
    Ok(page
        .wait_for(field)
        .await?
        .send_keys(&file.to_string_lossy())
        .await?)
}

/// Closes the home page's dialog, and goes to a lesson without loading the page again.
async fn leave_home_for(page: &Page, address: &str) -> Result<()> {
    press(page, [Key::Escape.into()]).await?;
    route::to_lesson(page, address).await
}

async fn tile_says(page: &Page, slug: &str, expected_text: &str) -> Result<()> {
    let tile = format!("[data-lesson='{slug}']");
    page.wait_for_text(&tile, expected_text).await.map(drop)
}

async fn history_has(page: &Page, program: &str) -> Result<()> {
    page.click("#code-history").await?;
    page.wait_for_text("#history-code", program).await?;
    press(page, [Key::Escape.into()]).await
}

/// Opens the editor's list of copies and stories.
async fn open_copies(page: &Page) -> Result<()> {
    page.click("#more-toggle").await?;
    page.click("#edit-copy").await?;
    page.click("#edit-copies").await
}

async fn story_is_called(page: &Page, title: &str) -> Result<()> {
    page.wait_for_text(".editor h1", title).await.map(drop)
}

/// The rows of the table of designs: the cells of each, with spaces between.
async fn designs(page: &Page) -> Result<Vec<String>> {
    page.wait_for("#code-designs").await?;
    let script = "return [...document.querySelectorAll('#code-designs .design')]
        .map((row) => [...row.cells].map((cell) => cell.textContent).join(' '));";
    Ok(serde_json::from_value(page.run(script).await?)?)
}

#[tokio::test]
async fn stored_work_is_there_and_its_results_are_flagged_until_they_run_again() -> Result<()> {
    visit("stored-work", Visit::default(), async |page| {
        let stored = read("1386b63/storage.json")?;
        // A blank page has no storage.
        let fill =
            format!("try {{ Object.assign(localStorage, {stored}, {FIRST_RELEASE}); }} catch {{}}");
        page.before_load(&fill).await?;
        saved::intercept_downloads(page).await?;
        page.open("").await?;
        page.wait_for("html[data-theme='dark']").await?;
        tile_says(page, "14-policy", ", done").await?;
        tile_says(page, "05-sharding", "2 of").await?;

        page.click("#your-progress").await?;
        let (_, backup) = saved::download_by_clicking(page, "#save-progress").await?;
        let backup: Value = backup.parse()?;
        let stored: serde_json::Map<String, Value> = serde_json::from_str(&stored)?;
        for (key, text) in stored {
            let is_kept = key == "faultline.progress" || backup["storage"][&key] == text;
            ensure!(is_kept, "the backup has lost {key}");
        }
        let progress = backup["storage"]["faultline.progress"].to_string();
        ensure!(
            progress.contains("14-policy") && progress.contains("05-sharding"),
            "the backup's progress is {progress}"
        );

        leave_home_for(page, "#/34-cut-cable").await?;
        assert_eq!(designs(page).await?, ["1* best 5.5 0 Load"]);
        page.wait_for_text("#code-older", "earlier version").await?;
        assert_layout(page, "#main", false, "older-designs").await?;
        page.assert_accessible().await?;

        page.click("#code-designs button").await?;
        until_editor_has(page, "# Homework 3").await?;
        page.click("#code-run").await?;
        until_status_has(page, "Ran in").await?;
        page.wait_for("#code-designs:not(:has(#code-older))")
            .await?;
        let rerun = designs(page).await?;
        ensure!(rerun.len() == 1 && !rerun[0].contains('*'), "{rerun:?}");

        lesson::follow(page, "#/27-your-design").await?;
        let rows = ["57* best 68 59,000 100 Load", "35* 39 34,000 99 Load"];
        assert_eq!(designs(page).await?, rows);
        history_has(page, "# my second design").await?;

        lesson::follow(page, "#/34-cut-cable").await?;
        assert_eq!(designs(page).await?, rerun);

        lesson::follow(page, "#/14-policy").await?;
        history_has(page, "# ran long ago").await?;

        lesson::follow(page, "#/09-bully").await?;
        open_panel(page, "#panel-faults").await?;
        page.wait_for_text(".puzzles", "Your best: 1 fault, in an earlier version")
            .await?;
        lesson::navigate_by(page, page.click(".puzzles a")).await?;
        open_panel(page, "#panel-faults").await?;
        page.wait_for_text(".puzzles", "Violated at").await?;
        let shown_text = page.wait_for_text(".puzzles", "Your best: 1 fault").await?;
        ensure!(!shown_text.contains("earlier version"), "{shown_text}");
        Ok(())
    })
    .await
}

/// Everything that a site in the root folder has stored, under the keys that a backup uses.
const SITES_WORK: &str = "return Object.fromEntries(Object.entries(localStorage)
    .map(([key, text]) => [key.replace('/', ''), text])
    .filter(([key]) => key.startsWith('faultline.')));";

/// Restores a backup, after which `steps` steps must be done.
async fn restore(page: &Page, file: &str, steps: usize) -> Result<()> {
    choose(page, "#open-progress", &pinned(file)).await?;
    let expected_text = format!("Backup restored: {steps} steps done.");
    page.wait_for_text("#kept", &expected_text).await.map(drop)
}

#[tokio::test]
async fn each_releases_backup_adds_its_work() -> Result<()> {
    visit("stored-backups", Visit::at_start(), async |page| {
        page.click("#your-progress").await?;
        restore(page, "84052046/backup.json", 16).await?;
        assert_eq!(
            page.run(SITES_WORK).await?,
            read("84052046/storage.json")?.parse::<Value>()?
        );
        page.wait_for("html[data-theme='dark']").await?;
        tile_says(page, "31-echo", "done, solved").await?;
        tile_says(page, "32-unique-ids", "done, solution viewed").await?;
        tile_says(page, "05-sharding", "3 of").await?;

        restore(page, "1386b63/progress.json", 28).await?;
        tile_says(page, "34-cut-cable", ", done").await?;

        restore(page, "d0ac6bed/backup.json", 29).await?;
        tile_says(page, "06-quorums", "2 of").await?;
        page.wait_for_text("#goals-solved", "5 goals").await?;
        page.wait_for_text("#review-begin", "2 missed questions")
            .await?;
        page.wait_for("#review a[href='#/09-bully?step=two-leaders']")
            .await?;

        restore(page, "01aeb788/backup.json", 30).await?;
        page.wait_for_text("#goals-solved", "7 goals").await?;

        restore(page, "cc79062b/backup.json", 32).await?;
        page.wait_for_text("#goals-solved", "8 goals").await?;

        restore(page, "b49450f4/backup.json", 51).await?;
        restore(page, "432c1697/backup.json", 81).await?;

        leave_home_for(page, "#/27-your-design").await?;
        page.wait_for_text("#code-designs .best", "112").await?;
        history_has(page, "# second design").await?;

        lesson::follow(page, "#/47-paxos").await?;
        lesson::press_tab(page, "#panel-code").await?;
        page.wait_for_text(".code-head h2", "protocol.py").await?;
        history_has(page, "# my copy of Paxos").await?;

        lesson::follow(page, "#/17-agreement").await?;
        open_copies(page).await?;
        page.wait_for_text(".copies", "Rumores").await?;
        page.click(".copies li:last-child button").await?;
        story_is_called(page, "Who leads after node 2?").await?;

        lesson::follow(page, "#/studio").await?;
        page.click("#designs").await?;
        page.wait_for_text("#saved-designs", "Zoë’s shop").await?;
        page.wait_for_text("#saved-designs", "Zoë’s three zones")
            .await?;
        Ok(())
    })
    .await
}

async fn has_no_notice(page: &Page) -> Result<()> {
    lesson::until_painted(page).await?;
    let shown_text = "return document.querySelector('.notice')?.textContent;";
    let shown_text = page.run(shown_text).await?;
    ensure!(shown_text.is_null(), "the page says {shown_text}");
    Ok(())
}

/// Waits until the page shows the fingerprint that the command line gets from a link or file.
async fn agrees_with_replay(page: &Page, source: &str) -> Result<()> {
    let native = super::link::replay(source)?;
    let shown = "document.querySelector('[data-fingerprint=run]')?.textContent.trim()";
    page.until(&format!("{shown} === {}", native["fingerprint"]))
        .await
}

fn links(release: &str) -> Result<Vec<String>> {
    let table = read(&format!("{release}/links.tsv"))?;
    let links = table.lines().filter_map(|line| line.split('\t').next());
    // The pages of incidents show no fingerprint.
    let links = links.filter(|link| !link.starts_with("#/9"));
    Ok(links.map(str::to_owned).collect())
}

async fn open_links(page: &Page) -> Result<()> {
    for release in ["1386b63", "84052046", "d0ac6bed"] {
        for link in links(release)? {
            lesson::follow(page, &link).await?;
            agrees_with_replay(page, &link).await?;
            if release == "1386b63" {
                page.wait_for_text(".notice", OLDER_VERSION_NOTICE).await?;
            }
        }
    }

    let links = read("4f50318/links.txt")?;
    let lines: Vec<_> = links.lines().collect();
    // The other two links never worked; see `tests/compat/README.md`.
    for index in [1, 2, 5, 6, 7] {
        let (code, run) = lines[index].split_once(' ').context("no code")?;
        let run: Value = run.parse()?;
        let link = format!("#/{}?run={code}", run["of"].as_str().context("no name")?);
        lesson::follow(page, &link).await?;
        agrees_with_replay(page, &link).await?;
        page.wait_for_text(".notice", OLDER_VERSION_NOTICE).await?;
    }
    Ok(())
}

/// The studio opens without the figures, so the fingerprint comes from *Share*.
async fn open_designs(page: &Page) -> Result<()> {
    let links = read("01aeb788/links.tsv")? + &read("cc79062b/links.tsv")?;
    for line in links.lines() {
        let (link, fingerprint) = line.split_once('\t').context("no fingerprint")?;
        lesson::follow(page, link).await?;
        press(page, ['s']).await?;
        page.wait_for_text("[data-fingerprint=shared]", fingerprint)
            .await?;
    }
    Ok(())
}

async fn open_stories(page: &Page) -> Result<()> {
    for (release, address, title, question) in [
        (
            "84052046",
            "#/17-agreement",
            "Who leads after node 2?",
            "What happens if it crashes?",
        ),
        (
            "1386b63",
            "#/09-bully",
            "Who leads when two die?",
            "Who leads if 2 dies too?",
        ),
    ] {
        lesson::follow(page, address).await?;
        has_no_notice(page).await?;
        open_copies(page).await?;
        choose(page, "#open-edits", &pinned(release).join("story.zip")).await?;
        story_is_called(page, title).await?;
        lesson::follow(page, read(&format!("{release}/story-link.txt"))?.trim()).await?;
        page.wait_for_text("#say", question).await?;
    }
    page.wait_for_text(".notice", OLDER_VERSION_NOTICE)
        .await
        .map(drop)
}

async fn open_run_files(page: &Page) -> Result<()> {
    // A user who edits a file by hand deletes its fingerprint.
    let mut run: Value = read("v3/run.json")?.parse()?;
    run.as_object_mut().context("no run")?.remove("fingerprint");
    let edited = Path::new(env!("CARGO_TARGET_TMPDIR")).join("edited.json");
    fs::write(&edited, run.to_string())?;

    for (file, is_older) in [
        (pinned("4f50318/run.json"), true),
        (pinned("1386b63/run.json"), true),
        (pinned("84052046/run.json"), false),
        (edited, false),
    ] {
        press(page, ['s']).await?;
        lesson::navigate_by(page, choose(page, "#open-run", &file)).await?;
        agrees_with_replay(page, &file.to_string_lossy()).await?;
        if is_older {
            page.wait_for_text(".notice", OLDER_VERSION_NOTICE).await?;
        } else {
            has_no_notice(page).await?;
        }
    }
    Ok(())
}

#[tokio::test]
async fn a_tab_carries_on_with_its_copy_and_its_hashes() -> Result<()> {
    visit("stored-tab", Visit::default(), async |page| {
        let tab = read("b49450f4/tab.json")?;
        // A blank page has no storage.
        let fill = format!(
            "try {{
                for (const [name, items] of Object.entries({tab})) Object.assign(window[name], items);
            }} catch {{}}"
        );
        page.before_load(&fill).await?;
        page.open("").await?;
        page.wait_for("#begin[href^='#/34-cut-cable?step=open&story=9.']")
            .await?;

        route::go(page, "#/hash").await?;
        until_editor_has(page, "# Not run yet").await?;
        page.until("document.getElementById('hash-key')?.value === 'ada@example.org'")
            .await?;
        page.wait_for_text("#hash-yours header", "version 3")
            .await?;

        let link = read("b49450f4/hash-link.txt")?;
        let (_, address) = link.trim().split_once('#').context("no fragment")?;
        route::go(page, address).await?;
        until_editor_has(page, "0.6180339887").await?;
        page.wait_for_text("#hash-keys", "500").await.map(drop)
    })
    .await
}

#[tokio::test]
async fn links_and_files_open_with_the_command_lines_fingerprints() -> Result<()> {
    visit("stored-links", Visit::default(), async |page| {
        lesson::open_with_figures(page, lesson::SHARDING).await?;
        open_links(page).await?;
        open_stories(page).await?;
        open_run_files(page).await?;
        open_designs(page).await?;

        lesson::follow(page, read("d0ac6bed/sweep-link.txt")?.trim()).await?;
        page.wait_for(".sweep[data-complete] canvas").await?;
        page.click("[data-action=table]").await?;
        page.wait_for_text(".sweep-table tbody tr:last-child", "6,786")
            .await?;
        Ok(())
    })
    .await
}
