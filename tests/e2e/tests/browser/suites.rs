//! The Tests tab: failing, showing a failure, stopping and passing, and what progress makes of it.

use std::fs;
use std::path::Path;

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::{Page, Visit, visit};
use serde_json::Value;

use super::code::{paste, run_by_keys, until_written, written};
use super::support::cli::faultline_output;
use super::support::course::COURSE;
use super::support::keyboard::{Key, press};
use super::support::layout::assert_sound;
use super::support::lesson::{self, content, step};

const ECHO: &str = "31-echo";
const RESULTS: &str = "document.querySelector('test-results')?.shadowRoot";
const COUNT: &str = "document.querySelector('test-count').shadowRoot";

const WRONG: &str = "def on_message(node, message):\n    node.reply(message, {'echo': 'wrong'})";
/// Backtracks for hours, within one operation that only ending the worker can stop.
const STUCK: &str = "import re\n\ndef on_message(node, message):\n    re.match('(a+)+b', 'a' * 60)";
/// Fails several scenarios, one of them because its number is too big.
const UNBOUNDED_HASH: &str =
    "def hash(key):\n    h = 0\n    for c in key:\n        h = h * 31 + ord(c)\n    return h";

fn laptop() -> Visit {
    Visit {
        size: (1366, 680),
        still: true,
        ..Visit::default()
    }
}

async fn open_exercise(page: &Page, slug: &str) -> Result<()> {
    lesson::open(page, &format!("#/{slug}")).await?;
    while !lesson::is_exercise(page).await? {
        lesson::go_on(page).await?;
    }
    until_written(page, "").await
}

/// Waits for a part of the tab, and returns its text.
async fn part(page: &Page, root: &str, selector: &str) -> Result<String> {
    let found = format!("{root}?.querySelector({selector:?})");
    page.until(&found).await?;
    let text = page.run(&format!("return {found}.textContent;")).await?;
    Ok(text.as_str().unwrap_or_default().to_owned())
}

/// Presses a button of the tab by keyboard.
async fn act(page: &Page, root: &str, action: &str) -> Result<()> {
    let button = format!("[data-action={action}]");
    part(page, root, &button).await?;
    page.run(&format!("{root}.querySelector({button:?}).focus();"))
        .await?;
    press(page, [Key::Enter.into()]).await
}

async fn fail(page: &Page, program: &str) -> Result<()> {
    paste(page, program).await?;
    run_by_keys(page).await?;
    part(page, COUNT, ".failed").await?;
    page.wait_for("#code-said:not(:has(progress))").await?;
    Ok(())
}

async fn tile(page: &Page) -> Result<String> {
    page.open("").await?;
    page.text(&format!("[data-lesson='{ECHO}']")).await
}

/// What `faultline grade` makes of a program.
fn graded(name: &str, program: &str) -> Result<Value> {
    let file = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    fs::write(&file, program)?;
    let output = faultline_output(&["grade", ECHO, &file.to_string_lossy(), "--format", "json"])?;
    Ok(serde_json::from_slice(&output.stdout)?)
}

#[tokio::test]
async fn a_failure_is_shown_and_only_a_pass_solves_the_exercise() -> Result<()> {
    let lesson = COURSE.lesson(ECHO).context("the lesson")?;
    let exercise = lesson.steps.iter().find(|step| step.by_code);
    let suite = exercise.and_then(|step| lesson.suite(&step.id));
    let suite = suite.context("its suite")?;
    visit("suite-solved", laptop(), async |page| {
        open_exercise(page, ECHO).await?;
        let at = step(page).await?;
        page.click("#tab-tests").await?;
        let specification = part(page, RESULTS, "section").await?;
        ensure!(specification.contains(&suite.requirements[0].text));

        paste(page, WRONG).await?;
        run_by_keys(page).await?;
        part(page, COUNT, ".failed").await?;
        let (shown, native) = (
            content(page, "#goal").await?,
            graded("wrong-echo.py", WRONG)?,
        );
        let grade = &native["hand_ins"][0];
        let count = format!("{} of {} run", grade["runs_passed"], grade["runs"]);
        let found = grade["scenarios"][0]["failure"]["found"].as_str();
        let found = found.context("a failure")?;
        ensure!(
            shown.starts_with(&count) && shown.ends_with(found),
            "the page says {shown:?}, and the command line {grade}"
        );
        page.assert_accessible().await?;
        assert_sound(page, "body", false, "a failed test").await?;

        // The failed run is of the program as it was tested, and the edited one stays.
        let edited = format!("{WRONG}\n# an idea");
        paste(page, &edited).await?;
        ensure!(
            part(page, RESULTS, ".banner")
                .await?
                .contains("out of date")
        );
        act(page, RESULTS, "show").await?;
        page.wait_for_text("#event", ", seed ").await?;
        page.wait_for("#code-said:not(:has(progress))").await?;
        ensure!(written(page).await? == edited && step(page).await? == at);
        part(page, RESULTS, ".open").await?;

        paste(page, &format!("{}# mine", lesson.solution(exercise))).await?;
        run_by_keys(page).await?;
        part(page, RESULTS, ".banner.passed").await?;
        page.wait_for(".workspace:has(#standing.solved)").await?;
        ensure!(step(page).await? == at, "passing has left the exercise");
        page.assert_accessible().await?;
        act(page, RESULTS, "continue").await?;
        page.until("!document.getElementById('tab-tests')").await?;
        ensure!(step(page).await?.0 == at.0 + 1);
        ensure!(written(page).await?.ends_with("# mine"));
        ensure!(tile(page).await?.contains(", solved"));
        Ok(())
    })
    .await
}

#[tokio::test]
async fn a_graders_link_explains_its_failure_until_the_program_changes() -> Result<()> {
    let grades = graded("linked-echo.py", WRONG)?;
    let scenario = &grades["hand_ins"][0]["scenarios"][0];
    let name = scenario["name"].as_str().context("a scenario")?;
    let failure = |field| scenario["failure"][field].as_str().context(field);
    visit("suite-feedback", laptop(), async |page| {
        page.open(failure("link")?).await?;
        page.wait_for_text("#event", name).await?;
        for field in ["expected", "found"] {
            page.wait_for_text("#test-feedback", failure(field)?)
                .await?;
        }
        page.wait_for("#code-said:not(:has(progress))").await?;
        page.assert_accessible().await?;

        paste(page, &WRONG.replace("'wrong'", "message.echo")).await?;
        run_by_keys(page).await?;
        page.until("!document.getElementById('test-feedback') && !location.hash.includes('&test=')")
            .await
    })
    .await
}

#[tokio::test]
async fn a_graders_link_keeps_its_programs_error_in_view() -> Result<()> {
    let grades = graded(
        "broken-echo.py",
        "def on_message(node, message):\n    1 / 0",
    )?;
    let link = grades["hand_ins"][0]["scenarios"][0]["failure"]["link"].as_str();
    let link = link.context("a link")?;
    visit("suite-feedback-error", laptop(), async |page| {
        page.open(link).await?;
        page.wait_for_text("#event", "the program has an error")
            .await?;
        page.wait_for("#code-said:not(:has(progress))").await?;
        page.wait_for_text(".code-error", "ZeroDivisionError")
            .await?;
        Ok(())
    })
    .await
}

#[tokio::test]
async fn stopped_tests_are_undecided_and_a_viewed_solution_is_not_solving() -> Result<()> {
    visit("suite-viewed", laptop(), async |page| {
        open_exercise(page, ECHO).await?;
        paste(page, STUCK).await?;
        run_by_keys(page).await?;
        page.until(&format!("{COUNT}.textContent.startsWith('0 of')"))
            .await?;
        act(page, COUNT, "stop").await?;
        part(page, RESULTS, ".banner.undecided").await?;
        page.click("#code-stop").await?;
        page.wait_for("#task:not(:has(#standing))").await?;

        page.click("#code-solution").await?;
        run_by_keys(page).await?;
        part(page, RESULTS, ".banner.passed").await?;
        ensure!(content(page, "#standing").await? == "Solution viewed");
        ensure!(tile(page).await?.contains(", solution viewed"));
        page.click("#your-progress").await?;
        page.wait_for_text("#exercises", "1 with the solution viewed")
            .await?;
        Ok(())
    })
    .await
}

#[tokio::test]
async fn a_reload_keeps_edits_and_results_but_a_link_brings_its_program() -> Result<()> {
    visit("suite-reloaded", laptop(), async |page| {
        let (theirs, edited) = (format!("{WRONG}\n# theirs"), format!("{WRONG}\n# an idea"));
        open_exercise(page, ECHO).await?;
        fail(page, &theirs).await?;
        let link = lesson::address(page).await?;
        fail(page, WRONG).await?;
        let failure = part(page, RESULTS, ".found").await?;
        paste(page, &edited).await?;
        lesson::address(page).await?;

        page.client.refresh().await?;
        lesson::shown(page).await?;
        until_written(page, &edited).await?;
        page.click("#tab-tests").await?;
        assert_eq!(part(page, RESULTS, ".stale .found").await?, failure);
        page.click("#code-staged").await?;
        part(page, COUNT, ".failed").await?;
        assert_eq!(written(page).await?, WRONG);
        page.click("#code-own").await?;
        until_written(page, &edited).await?;

        lesson::follow(page, &link[link.find('#').context("a fragment")?..]).await?;
        until_written(page, &theirs).await?;
        page.click("#tab-tests").await?;
        part(page, RESULTS, ".rows:not(:has(.failed))").await?;
        page.click("#code-own").await?;
        until_written(page, &edited).await
    })
    .await
}

#[tokio::test]
async fn failures_come_first_can_all_be_seen_and_leave_the_task_readable() -> Result<()> {
    visit("suite-room", laptop(), async |page| {
        open_exercise(page, "13-hash").await?;
        fail(page, UNBOUNDED_HASH).await?;
        part(page, RESULTS, ".open:first-child + li .failed").await?;
        let key = part(page, RESULTS, ".key").await?;
        assert!(
            key.contains("Seed: ") && key.contains("Efficiency: "),
            "{key}"
        );
        act(page, COUNT, "expand").await?;
        page.until(&format!(
            "{RESULTS}.querySelector('.rows').getBoundingClientRect().bottom
                <= document.getElementById('code-tests').getBoundingClientRect().bottom"
        ))
        .await?;
        page.assert_accessible().await?;
        act(page, COUNT, "expand").await?;
        page.until("getComputedStyle(document.querySelector('.stages')).visibility === 'visible'")
            .await?;

        page.click("#tab-task").await?;
        page.wait_for_text("#goal", "runs passed").await?;
        let hidden = "const words = document.querySelector('.sentence > .words');
            return words.scrollHeight - words.clientHeight;";
        assert_eq!(page.run(hidden).await?, 0);
        Ok(())
    })
    .await
}
