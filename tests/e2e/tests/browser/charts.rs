//! Charts: the picture, its table, its file and the command line have the same numbers.

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::{Page, Visit, eventually, visit};
use serde_json::Value;

use super::support::cli::faultline;
use super::support::keyboard::{Key, press, tab_to};
use super::support::lesson::{self, SHARDING, open_panel};
use super::support::{pixels, saved};

#[tokio::test]
async fn a_run_is_charted_as_the_command_line_measures_it() -> Result<()> {
    // Smooth scrolling would move an element away from a click.
    let reduced_motion = Visit {
        reduced_motion: true,
        ..Visit::default()
    };
    visit("charts", reduced_motion, async |page| {
        saved::intercept_downloads(page).await?;
        lesson::open(page, SHARDING).await?;
        lesson::seek_to_end(page).await?;
        open_panel(page, "#tab-charts").await?;
        page.wait_for("#chart-metric").await?;
        until_measured(page).await?;
        (the_table_the_file_and_the_command_line_agree(page).await).context("the table")?;
        (a_change_is_measured_from_there_on(page).await).context("a change")?;
        (the_chart_is_read_by_keyboard_and_leads_into_the_run(page).await).context("the chart")?;
        page.run("document.activeElement.blur()").await?;
        lesson::seek_to_end(page).await?;
        (check_many_runs(page, "move_ms", async |_| Ok(())).await).context("many runs")
    })
    .await
}

/// Waits until everything is measured.
async fn until_measured(page: &Page) -> Result<()> {
    let is_done = "document.querySelector('.charts-progress').textContent === ''";
    page.until(is_done).await.context("never measured")
}

async fn choose(page: &Page, metric: &str) -> Result<()> {
    let list = page.wait_for("#chart-metric").await?;
    list.select_by_value(metric).await?;
    Ok(())
}

/// The table on the page, its head first.
async fn table(page: &Page) -> Result<Vec<Vec<String>>> {
    let rows = page
        .run(
            "return [...document.querySelectorAll('#chart-table tr')].map((row) =>
                [...row.cells].map((cell) => cell.textContent.trim()));",
        )
        .await?;
    serde_json::from_value(rows).context("rows of texts")
}

/// The run's address as the page has it.
async fn link(page: &Page) -> Result<String> {
    let address = lesson::address(page).await?;
    ensure!(address.contains("?run="), "{address} holds no run");
    Ok(address)
}

fn cells(line: &str) -> Vec<&str> {
    line.split(',').collect()
}

async fn the_table_the_file_and_the_command_line_agree(page: &Page) -> Result<()> {
    eventually(async || {
        ensure!(pixels::is_painted(page, ".plot canvas").await?, "no chart");
        Ok(())
    })
    .await?;
    page.assert_accessible().await?;
    choose(page, "keys_misplaced").await?;
    page.click("#as-table").await?;
    page.wait_for("#chart-table").await?;
    page.assert_accessible().await?;

    let (name, file) = saved::download_by_clicking(page, "#chart-csv").await?;
    let lines: Vec<Vec<&str>> = file.lines().map(cells).collect();
    let end = lines.last().context("an empty file")?[0];
    let expected = format!("faultline-sharding-seed42-until-{end}ms-over-time.csv");
    ensure!(name == expected, "{name}");
    let column = lines[0].iter().position(|head| *head == "keys_misplaced");
    let column = column.context("no such column")?;
    // The file has a row for every pane, the table a column.
    let panes = table(page).await?[0].len() - 1;
    ensure!(panes == 2, "{panes} panes");
    let from_file: Vec<Vec<String>> = lines[1..]
        .chunks(panes)
        .map(|rows| {
            let millis: f64 = rows[0][0].parse().unwrap_or(-1.0);
            let seconds = [(millis / 1e3).to_string()];
            let numbers = rows.iter().map(|row| row[column].to_owned());
            seconds.into_iter().chain(numbers).collect()
        })
        .collect();
    let displayed = eventually(async || {
        let displayed = table(page).await?;
        ensure!(
            displayed[1..] == from_file,
            "shown {displayed:?}\nfile {from_file:?}"
        );
        Ok(displayed)
    })
    .await?;
    let varies = displayed[1..].iter().any(|row| row[1] != displayed[1][1]);
    ensure!(varies && displayed.len() > 100, "there is nothing to see");

    let every = format!("{}ms", lines[3][0]);
    let link = link(page).await?;
    let native = faultline(&["replay", &link, "--format", "csv", "--every", &every])?;
    ensure!(
        native == file,
        "the command line has another file, every {every}"
    );
    Ok(())
}

/// Expects the table to be open. Undoes its change at the end.
async fn a_change_is_measured_from_there_on(page: &Page) -> Result<()> {
    let before = table(page).await?;
    let commands = lesson::timeline_commands(page).await?;
    // Without the node that joins, its keys are where they were.
    page.click(".mark-group").await?;
    page.run("document.querySelector(\".mark[aria-label^='add']\").focus()")
        .await?;
    press(page, [Key::Delete.into()]).await?;
    until_measured(page).await?;
    eventually(async || {
        ensure!(table(page).await? != before, "the table stays as it was");
        Ok(())
    })
    .await?;
    page.click("#undo").await?;
    lesson::until_commands_are(page, &commands).await
}

async fn the_chart_is_read_by_keyboard_and_leads_into_the_run(page: &Page) -> Result<()> {
    page.click("#as-chart").await?;
    until_measured(page).await?;
    tab_to(page, "#chart").await?;
    press(
        page,
        [Key::Home.into(), Key::PageUp.into(), Key::Right.into()],
    )
    .await?;
    let value = "return document.getElementById('chart').getAttribute('aria-valuetext');";
    let value_text = page.run(value).await?;
    let value_text = value_text.as_str().context("a text")?.to_owned();
    ensure!(value_text.contains("Modulo hashing: "), "{value_text}");
    let displayed = page.text(".plot-reading").await?;
    let seconds = value_text.split(' ').next().unwrap_or_default().to_owned();
    ensure!(
        displayed.starts_with(&format!("{seconds} s")),
        "{displayed} is not {value_text}"
    );
    press(page, [Key::Enter.into()]).await?;
    let expected: f64 = seconds.parse().context("seconds")?;
    page.wait_for_text("[data-time]", &format!("{expected:.0}"))
        .await?;
    Ok(())
}

/// Asks for twenty runs of a metric, checks them against the command line's, and follows the link
/// to the largest. `meanwhile` is called as soon as they are running.
pub(super) async fn check_many_runs(
    page: &Page,
    metric: &str,
    meanwhile: impl AsyncFnOnce(&Page) -> Result<()>,
) -> Result<()> {
    choose(page, metric).await?;
    page.click("#as-many").await?;
    page.wait_for("#many-runs")
        .await?
        .select_by_index(0)
        .await?;
    page.click("#many-run").await?;
    meanwhile(page).await?;
    page.wait_for_text("#many-said", "20 runs with seeds 1 to 20")
        .await?;
    page.assert_accessible().await?;
    eventually(async || {
        let is_painted = pixels::is_painted(page, ".histograms canvas").await?;
        ensure!(is_painted, "no histogram");
        Ok(())
    })
    .await?;
    let displayed = page
        .run(
            "return [...document.querySelectorAll('#many-table tbody tr')].map((row) =>
                [...row.cells].map((cell) => cell.firstChild.textContent.trim()));",
        )
        .await?;
    let displayed: Vec<Vec<String>> = serde_json::from_value(displayed)?;

    // Save the run as a file, since replaying a link uses only one seed.
    let (_, file) = {
        page.run("document.activeElement.blur()").await?;
        press(page, ['s']).await?;
        saved::download_by_clicking(page, "#save-run").await?
    };
    let name = format!("faultline-{}-{metric}.json", std::process::id());
    let path = std::env::temp_dir().join(name);
    std::fs::write(&path, file)?;
    let path = path.to_string_lossy();
    let native = faultline(&["run", &path, "--seeds", "1..20", "--format", "json"])?;
    std::fs::remove_file(&*path)?;
    let native: Value = serde_json::from_str(&native)?;
    let panes = native["panes"].as_array().context("panes")?;
    ensure!(panes.len() == displayed.len(), "{} panes", panes.len());
    for (row, pane) in displayed.iter().zip(panes) {
        let summary = &pane["metrics"][metric];
        let names = ["mean", "standard_deviation", "min", "p50", "p95", "max"];
        for (cell, name) in row[1..].iter().zip(names) {
            let value: f64 = cell.parse().with_context(|| format!("{name} is {cell}"))?;
            let expected = summary[name].as_f64().context("a number")?;
            ensure!(
                (value - expected).abs() < 0.000_51,
                "{name}: {value}, not {expected}"
            );
        }
    }
    press(page, [Key::Escape.into()]).await?;

    let seed = page.text("#many-table tbody td:last-child a").await?;
    lesson::navigate_by(page, page.click("#many-table tbody td:last-child a")).await?;
    open_panel(page, "#panel-settings").await?;
    page.wait_for("#seed").await?;
    let opened = page
        .run("return document.getElementById('seed').value;")
        .await?;
    ensure!(
        seed == format!("seed {}", opened.as_str().unwrap_or_default()),
        "{seed}"
    );
    Ok(())
}
