//! What earlier releases stored opens in the page. The data is in `tests/compat`.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::{Page, Visit, visit};
use serde_json::Value;

use super::code::{until_said, until_written};
use super::support::course::checkout;
use super::support::keyboard::press;
use super::support::layout::assert_sound;
use super::support::lesson::{self, door};
use super::support::run::shared;
use super::support::{goal, saved};

/// What the page says of a run that was saved without a fingerprint.
const OLDER: &str = "saved by an earlier version";

fn pinned(file: &str) -> PathBuf {
    checkout().join("tests/compat").join(file)
}

/// Opens the course page in a browser that has stored these values, given as JSON.
async fn come_back_with(page: &Page, values: &str) -> Result<()> {
    page.wait_for("#begin").await?;
    page.run(&format!(
        "localStorage.clear(); Object.assign(localStorage, {values});"
    ))
    .await?;
    page.open("").await
}

async fn choose(page: &Page, field: &str, file: &Path) -> Result<()> {
    Ok(page
        .wait_for(field)
        .await?
        .send_keys(&file.to_string_lossy())
        .await?)
}

async fn story_is_called(page: &Page, title: &str) -> Result<()> {
    let shown = "document.getElementById('story-title')?.value";
    page.until(&format!("{shown} === {title:?}")).await
}

#[tokio::test]
async fn stored_work_travels_through_a_backup() -> Result<()> {
    visit("stored-backup", Visit::at_start(), async |page| {
        let stored = fs::read_to_string(pinned("1386b63/storage.json"))?;
        saved::catch(page).await?;
        come_back_with(page, &stored).await?;
        page.click("#your-progress").await?;
        let (_, backup) = saved::by(page, "#save-progress").await?;
        let file = Path::new(env!("CARGO_TARGET_TMPDIR")).join("backup.json");
        fs::write(&file, backup)?;

        come_back_with(page, "{}").await?;
        page.click("#your-progress").await?;
        choose(page, "#open-progress", &file).await?;
        page.wait_for_text("#kept", "Backup restored: 15 steps done.")
            .await?;
        assert_eq!(
            page.run("return { ...localStorage };").await?,
            serde_json::from_str::<Value>(&stored)?
        );
        page.wait_for("html[data-theme='dark']").await?;
        page.wait_for_text("[data-lesson='34-cut-cable']", ", done")
            .await?;

        lesson::open(page, "#/27-your-design").await?;
        page.wait_for_text("#code-designs .best", "57").await?;
        page.click("#code-history").await?;
        page.wait_for_text("#history-code", "# my second design")
            .await?;
        lesson::open(page, "#/09-bully").await?;
        door(page, "#door-break").await?;
        page.wait_for_text("#drawer", "Your best: 1 fault").await?;
        Ok(())
    })
    .await
}

#[tokio::test]
async fn the_third_releases_work_is_there_and_its_backup_restores_it() -> Result<()> {
    visit("stored-third", Visit::at_start(), async |page| {
        let stored = fs::read_to_string(pinned("84052046/storage.json"))?;
        come_back_with(page, &stored).await?;
        page.wait_for("html[data-theme='dark']").await?;
        for (slug, state) in [
            ("31-echo", "done, solved"),
            ("32-unique-ids", "done, solution viewed"),
            ("05-sharding", "3 of"),
            ("27-your-design", "1 of"),
        ] {
            page.wait_for_text(&format!("[data-lesson='{slug}']"), state)
                .await?;
        }

        come_back_with(page, "{}").await?;
        page.click("#your-progress").await?;
        choose(page, "#open-progress", &pinned("84052046/backup.json")).await?;
        page.wait_for_text("#kept", "Backup restored: 16 steps done.")
            .await?;
        assert_eq!(
            page.run("return { ...localStorage };").await?,
            serde_json::from_str::<Value>(&stored)?
        );

        lesson::open(page, "#/27-your-design").await?;
        page.wait_for_text("#code-designs .best", "112").await?;
        page.click("#code-history").await?;
        page.wait_for_text("#history-code", "# second design")
            .await?;
        lesson::open(page, "#/47-paxos").await?;
        page.click("#door-code").await?;
        page.wait_for_text(".code-head h2", "protocol.py").await?;
        page.click("#code-history").await?;
        page.wait_for_text("#history-code", "# my copy of Paxos")
            .await?;
        lesson::open(page, "#/17-agreement").await?;
        press(page, ['s']).await?;
        story_is_called(page, "Who leads after node 2?").await
    })
    .await
}

#[tokio::test]
async fn the_fourth_releases_results_are_there_and_its_backup_restores_them() -> Result<()> {
    visit("stored-fourth", Visit::at_start(), async |page| {
        let stored = fs::read_to_string(pinned("d0ac6bed/storage.json"))?;
        come_back_with(page, &stored).await?;
        for (place, text) in [
            ("#goals-solved", "5 of"),
            ("[data-lesson='06-quorums']", "2 of"),
            ("[data-lesson='31-echo']", "3 of"),
            ("#review-begin", "2 missed questions"),
        ] {
            page.wait_for_text(place, text).await?;
        }
        page.wait_for("#review a[href='#/09-bully?step=two-leaders']")
            .await?;

        come_back_with(page, "{}").await?;
        page.click("#your-progress").await?;
        choose(page, "#open-progress", &pinned("d0ac6bed/backup.json")).await?;
        page.wait_for_text("#kept", "Backup restored: 4 steps done.")
            .await?;
        assert_eq!(
            page.run("return { ...localStorage };").await?,
            serde_json::from_str::<Value>(&stored)?
        );

        goal::open(page, "#/06-quorums?step=in-both").await?;
        page.click("#saved-solution").await?;
        page.wait_for_text("#verdict.won", "Solved in 1 move.")
            .await?;
        for (slug, failed, action) in [
            ("91-table-errors", "160,115", "Add metadata servers"),
            ("93-slow-site", "3,942", "Make E1 the primary"),
        ] {
            page.open(&format!("#/{slug}?step=post-mortem")).await?;
            page.wait_for_text("#post-mortem .own", failed).await?;
            page.wait_for_text("#own-timeline", action).await?;
        }
        Ok(())
    })
    .await
}

#[tokio::test]
async fn the_first_releases_progress_and_programs_are_there() -> Result<()> {
    visit("stored-first", Visit::at_start(), async |page| {
        let stored = r##"{
            "faultline.progress": "14-policy first turn write grow first=1\n",
            "faultline.progress.unreadable": "05-sharding look-up add-node\n<damaged>",
            "faultline.ran.14-policy": "# ran long ago"
        }"##;
        come_back_with(page, stored).await?;
        page.wait_for_text("[data-lesson='14-policy']", ", done")
            .await?;
        page.wait_for_text("[data-lesson='05-sharding']", "2 of")
            .await?;
        lesson::open(page, "#/14-policy").await?;
        page.click("#code-history").await?;
        page.wait_for_text("#history-code", "# ran long ago")
            .await?;
        Ok(())
    })
    .await
}

/// The rows of the table of designs: the cells of each, with spaces between.
async fn designs(page: &Page) -> Result<Vec<String>> {
    page.wait_for("#code-designs").await?;
    let script = "return [...document.querySelectorAll('#code-designs .design')]
        .map((row) => [...row.cells].map((cell) => cell.textContent).join(' '));";
    Ok(serde_json::from_value(page.run(script).await?)?)
}

#[tokio::test]
async fn older_results_are_listed_and_flagged_until_they_run_again() -> Result<()> {
    visit("stored-older", Visit::at_start(), async |page| {
        come_back_with(page, &fs::read_to_string(pinned("1386b63/storage.json"))?).await?;
        lesson::open(page, "#/34-cut-cable").await?;
        assert_eq!(designs(page).await?, ["1* best 5.5 0 Load"]);
        page.wait_for_text("#code-older", "earlier version").await?;
        assert_sound(page, "#main", false, "older-designs").await?;
        page.assert_accessible().await?;

        page.click("#code-designs button").await?;
        until_written(page, "# Homework 3").await?;
        page.click("#code-run").await?;
        until_said(page, "Ran in").await?;
        page.wait_for("#code-designs:not(:has(#code-older))")
            .await?;
        let rerun = designs(page).await?;
        ensure!(rerun.len() == 1 && !rerun[0].contains('*'), "{rerun:?}");
        lesson::open(page, "#/34-cut-cable").await?;
        assert_eq!(designs(page).await?, rerun);

        lesson::open(page, "#/27-your-design").await?;
        let rows = ["57* best 68 59,000 100 Load", "35* 39 34,000 99 Load"];
        assert_eq!(designs(page).await?, rows);

        lesson::open(page, "#/09-bully").await?;
        door(page, "#door-break").await?;
        page.wait_for_text(".puzzles", "1 fault, in an earlier version")
            .await?;
        lesson::leave(page, page.click(".puzzles a")).await?;
        door(page, "#door-break").await?;
        page.wait_for_text(".puzzles", "Violated at").await?;
        let said = page.wait_for_text(".puzzles", "Your best: 1 fault").await?;
        ensure!(!said.contains("earlier version"), "{said}");
        Ok(())
    })
    .await
}

async fn has_no_notice(page: &Page) -> Result<()> {
    lesson::frames(page).await?;
    let said = "return document.querySelector('.notice')?.textContent;";
    let said = page.run(said).await?;
    ensure!(said.is_null(), "the page says {said}");
    Ok(())
}

/// Waits until the page shows the fingerprint that the command line gets from a link or file.
async fn agrees_with_replay(page: &Page, source: &str) -> Result<()> {
    let native = super::link::replay(source)?;
    let shown = "document.querySelector('[data-fingerprint=run]')?.textContent.trim()";
    page.until(&format!("{shown} === {}", native["fingerprint"]))
        .await
}

#[tokio::test]
async fn pinned_links_open_with_the_command_lines_fingerprint() -> Result<()> {
    visit("stored-links", Visit::default(), async |page| {
        lesson::open_with_figures(page, lesson::SHARDING).await?;
        let links = fs::read_to_string(pinned("1386b63/links.tsv"))?;
        for (link, _) in links.lines().filter_map(|line| line.split_once('\t')) {
            lesson::follow(page, link).await?;
            agrees_with_replay(page, link).await?;
            page.wait_for_text(".notice", OLDER).await?;
        }
        let links = fs::read_to_string(pinned("4f50318/links.txt"))?;
        let lines: Vec<_> = links.lines().collect();
        // The other two never opened; see tests/compat/README.md.
        for index in [1, 2, 5, 6, 7] {
            let (code, run) = lines[index].split_once(' ').unwrap();
            let run: Value = serde_json::from_str(run)?;
            let link = format!("#/{}?run={code}", run["of"].as_str().unwrap());
            lesson::follow(page, &link).await?;
            agrees_with_replay(page, &link).await?;
            page.wait_for_text(".notice", OLDER).await?;
        }
        // The link that the page makes of the same run has a fingerprint, which matches.
        let link = shared(page).await?;
        let (_, part) = link.split_once('#').context("no fragment")?;
        lesson::follow(page, "#/09-bully").await?;
        has_no_notice(page).await?;
        lesson::follow(page, &format!("#{part}")).await?;
        has_no_notice(page).await?;
        Ok(())
    })
    .await
}

#[tokio::test]
async fn the_third_releases_links_open_with_the_command_lines_fingerprint() -> Result<()> {
    visit("stored-third-links", Visit::default(), async |page| {
        lesson::open_with_figures(page, lesson::SHARDING).await?;
        let links = fs::read_to_string(pinned("84052046/links.tsv"))?;
        for (link, _) in links.lines().filter_map(|line| line.split_once('\t')) {
            lesson::follow(page, link).await?;
            agrees_with_replay(page, link).await?;
        }
        Ok(())
    })
    .await
}

#[tokio::test]
async fn the_fourth_releases_links_open_with_the_command_lines_fingerprint() -> Result<()> {
    visit("stored-fourth-links", Visit::default(), async |page| {
        lesson::open_with_figures(page, lesson::SHARDING).await?;
        let links = fs::read_to_string(pinned("d0ac6bed/links.tsv"))?;
        // The last two are incidents, whose pages show no fingerprint.
        let links = links.lines().take(10);
        for (link, _) in links.filter_map(|line| line.split_once('\t')) {
            lesson::follow(page, link).await?;
            agrees_with_replay(page, link).await?;
        }
        Ok(())
    })
    .await
}

#[tokio::test]
async fn pinned_links_to_a_goal_a_sweep_and_a_failed_test_open() -> Result<()> {
    visit("stored-link-kinds", Visit::default(), async |page| {
        let goals = fs::read_to_string(pinned("d0ac6bed/goals.tsv"))?;
        let first = goals.lines().find_map(|line| line.split('\t').nth(2));
        page.open(first.context("no goal")?).await?;
        page.wait_for_text("#verdict.won", "5 of 5").await?;

        let sweep = fs::read_to_string(pinned("d0ac6bed/sweep-link.txt"))?;
        page.open(sweep.trim()).await?;
        page.wait_for(".sweep[data-complete] canvas").await?;
        page.click("[data-action=table]").await?;
        page.wait_for_text(".sweep-table tbody tr:last-child", "6,786")
            .await?;

        let failure = fs::read_to_string(pinned("d0ac6bed/test-link.txt"))?;
        page.open(failure.trim()).await?;
        page.wait_for_text("#test-feedback", "it has no field echo")
            .await?;
        Ok(())
    })
    .await
}

#[tokio::test]
async fn pinned_files_and_stories_open() -> Result<()> {
    visit("stored-files", Visit::at_start(), async |page| {
        page.click("#your-progress").await?;
        choose(page, "#open-progress", &pinned("1386b63/progress.json")).await?;
        page.wait_for_text("#kept", "Backup restored: 15 steps done.")
            .await?;

        for (release, address, title, question) in [
            (
                "1386b63",
                "#/09-bully",
                "Who leads when two die?",
                "Who leads if 2 dies too?",
            ),
            (
                "84052046",
                "#/17-agreement",
                "Who leads after node 2?",
                "What happens if it crashes?",
            ),
        ] {
            let folder = pinned(release);
            lesson::open_with_figures(page, address).await?;
            press(page, ['s']).await?;
            choose(page, "#story-import", &folder.join("story.zip")).await?;
            story_is_called(page, title).await?;
            let story = fs::read_to_string(folder.join("story-link.txt"))?;
            lesson::follow(page, story.trim()).await?;
            page.wait_for_text("#say", question).await?;
            if release == "1386b63" {
                page.wait_for_text(".notice", OLDER).await?;
            }
        }

        for release in ["4f50318", "1386b63", "84052046"] {
            let file = pinned(release).join("run.json");
            press(page, ['s']).await?;
            lesson::leave(page, choose(page, "#open-run", &file)).await?;
            agrees_with_replay(page, &file.to_string_lossy()).await?;
            if release == "84052046" {
                has_no_notice(page).await?;
            } else {
                page.wait_for_text(".notice", OLDER).await?;
            }
        }

        // Whoever edits a file by hand deletes its fingerprint.
        let mut run: Value = serde_json::from_str(&fs::read_to_string(pinned("v3/run.json"))?)?;
        run.as_object_mut().context("no run")?.remove("fingerprint");
        let file = Path::new(env!("CARGO_TARGET_TMPDIR")).join("edited.json");
        fs::write(&file, run.to_string())?;
        press(page, ['s']).await?;
        lesson::leave(page, choose(page, "#open-run", &file)).await?;
        agrees_with_replay(page, &file.to_string_lossy()).await?;
        has_no_notice(page).await
    })
    .await
}
