//! The Tests tab: failing, showing a failure, stopping and passing, and what progress makes of it.

use std::fs;
use std::path::Path;

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::{Page, Visit, visit};
use faultline_lesson::{Lesson, Step};
use serde_json::Value;

use super::code::{editor_text, paste, run_by_keys, until_editor_has};
use super::support::cli::faultline_output;
use super::support::course::COURSE;
use super::support::keyboard::{Key, press};
use super::support::layout::assert_layout;
use super::support::lesson::{self, content, step};
use super::support::route;

const ECHO: &str = "31-echo";
const RESULTS: &str = "document.querySelector('test-results')?.shadowRoot";
const EDITOR: &str = "document.getElementById('code-editor').shadowRoot";
const COUNT: &str = "document.querySelector('test-count').shadowRoot";

const WRONG: &str = "def on_message(node, message):\n    node.reply(message, {'echo': 'wrong'})";
/// A program whose regular expression backtracks for hours, within one operation that only ending
/// the worker can stop.
const STUCK: &str = "import re\n\ndef on_message(node, message):\n    re.match('(a+)+b', 'a' * 60)";
/// A hash that fails several scenarios, one of them because its number is too big.
const UNBOUNDED_HASH: &str =
    "def hash(key):\n    h = 0\n    for c in key:\n        h = h * 31 + ord(c)\n    return h";

fn laptop() -> Visit {
    Visit {
        size: (1366, 680),
        reduced_motion: true,
        ..Visit::default()
    }
}

/// The exercise of the lesson on the echo server.
fn exercise() -> Result<(&'static Lesson, &'static Step)> {
    let lesson = COURSE.lesson(ECHO).context("the lesson")?;
    let step = lesson.steps.iter().find(|step| step.by_code);
    Ok((lesson, step.context("its exercise")?))
}

/// [`WRONG`] after an edit that changes nothing about it.
fn edited() -> String {
    format!("{WRONG}\n# an idea")
}

/// Waits for a part of the tab, and returns its text.
async fn text_of_part(page: &Page, root: &str, selector: &str) -> Result<String> {
    let found = format!("{root}?.querySelector({selector:?})");
    page.until(&found).await?;
    let text = page.run(&format!("return {found}.textContent;")).await?;
    Ok(text.as_str().unwrap_or_default().to_owned())
}

/// Presses a button of the tab by keyboard.
async fn press_action(page: &Page, root: &str, action: &str) -> Result<()> {
    let button = format!("[data-action={action}]");
    text_of_part(page, root, &button).await?;
    page.run(&format!("{root}.querySelector({button:?}).focus();"))
        .await?;
    press(page, [Key::Enter.into()]).await
}

async fn run_failing_program(page: &Page, program: &str) -> Result<()> {
    paste(page, program).await?;
    run_by_keys(page).await?;
    text_of_part(page, COUNT, ".failed").await?;
    page.wait_for("#code-said:not(:has(progress))").await?;
    Ok(())
}

/// Waits until the lesson's tile on the home page says something.
async fn until_tile_says(page: &Page, expected_text: &str) -> Result<()> {
    let tile = format!("[data-lesson='{ECHO}']");
    page.wait_for_text(&tile, expected_text).await.map(drop)
}

/// The result of `faultline grade` for a program as a hand-in.
fn graded(name: &str, program: &str) -> Result<Value> {
    let file = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    fs::write(&file, program)?;
    let output = faultline_output(&["grade", ECHO, &file.to_string_lossy(), "--format", "json"])?;
    Ok(serde_json::from_slice::<Value>(&output.stdout)?["hand_ins"][0].take())
}

async fn the_specification_is_there_before_any_run(page: &Page) -> Result<()> {
    let (lesson, exercise) = exercise()?;
    let suite = lesson.suite(&exercise.id).context("its suite")?;
    until_editor_has(page, "").await?;
    page.click("#tab-tests").await?;
    let specification = text_of_part(page, RESULTS, "section").await?;
    ensure!(specification.contains(&suite.requirements[0].text));
    Ok(())
}

async fn the_failure_matches_the_command_lines(page: &Page) -> Result<()> {
    run_failing_program(page, WRONG).await?;
    let shown = content(page, "#goal").await?;
    let grade = graded("wrong-echo.py", WRONG)?;
    let count = format!("{} of {} run", grade["runs_passed"], grade["runs"]);
    let found = grade["scenarios"][0]["failure"]["found"].as_str();
    ensure!(
        shown.starts_with(&count) && shown.ends_with(found.context("a failure")?),
        "the page says {shown:?}, and the command line {grade}"
    );
    page.assert_accessible().await?;
    assert_layout(page, "body", false, "a failed test").await
}

async fn a_reload_keeps_edits_and_results(page: &Page) -> Result<()> {
    let failure = text_of_part(page, RESULTS, ".found").await?;
    paste(page, &edited()).await?;
    let banner = text_of_part(page, RESULTS, ".banner").await?;
    ensure!(banner.contains("out of date"), "{banner}");
    lesson::address(page).await?;

    page.client.refresh().await?;
    lesson::until_shown(page).await?;
    until_editor_has(page, &edited()).await?;
    page.click("#tab-tests").await?;
    let stale_failure = text_of_part(page, RESULTS, ".stale .found").await?;
    ensure!(
        stale_failure == failure,
        "{failure:?} has become {stale_failure:?}"
    );
    page.click("#code-staged").await?;
    text_of_part(page, COUNT, ".failed").await?;
    ensure!(
        editor_text(page).await? == WRONG,
        "another program is shown"
    );
    page.click("#code-own").await?;
    until_editor_has(page, &edited()).await
}

/// The stage shows the program as it was tested, while the editor keeps the later edits.
async fn a_failure_is_shown_on_the_stage(page: &Page) -> Result<()> {
    let at = step(page).await?;
    press_action(page, RESULTS, "show").await?;
    page.wait_for_text("#event", ", run ").await?;
    page.wait_for("#code-said:not(:has(progress))").await?;
    ensure!(editor_text(page).await? == edited() && step(page).await? == at);
    page.wait_for_text(".debug-status", "You have edited")
        .await?;
    page.click("#tab-tests").await?;
    text_of_part(page, RESULTS, ".open").await.map(drop)
}

async fn a_link_brings_its_program_without_results(
    page: &Page,
    link: &str,
    program: &str,
) -> Result<()> {
    lesson::follow(page, &link[link.find('#').context("a fragment")?..]).await?;
    until_editor_has(page, program).await?;
    page.click("#tab-tests").await?;
    text_of_part(page, RESULTS, ".rows:not(:has(.failed))").await?;
    page.click("#code-own").await?;
    until_editor_has(page, &edited()).await
}

async fn a_pass_solves_the_exercise_and_the_learner_goes_on(page: &Page) -> Result<()> {
    let (lesson, exercise) = exercise()?;
    let at = step(page).await?;
    let solution = lesson.solution(Some(exercise));
    paste(page, &format!("{solution}def spare():\n    pass\n# mine")).await?;
    run_by_keys(page).await?;
    text_of_part(page, RESULTS, ".banner.passed").await?;
    let line = text_of_part(page, RESULTS, ".untested button").await?;
    ensure!(line == (solution.lines().count() + 2).to_string(), "{line}");
    ensure!(text_of_part(page, EDITOR, ".cm-untested").await?.trim() == "pass");
    page.wait_for(".workspace:has(#standing.solved)").await?;
    ensure!(step(page).await? == at, "passing has left the exercise");
    page.assert_accessible().await?;
    press_action(page, RESULTS, "continue").await?;
    page.until("!document.getElementById('tab-tests')").await?;
    ensure!(step(page).await?.0 == at.0 + 1);
    ensure!(editor_text(page).await?.ends_with("# mine"));
    page.open("").await?;
    until_tile_says(page, ", solved").await?;

    // The learner comes back another day.
    page.run("sessionStorage.clear();").await?;
    page.open(&format!("#/{ECHO}?step={}", exercise.id)).await?;
    until_editor_has(page, "# mine").await?;
    page.wait_for_text("#code-said", "passed the tests").await?;
    page.click("#code-history").await?;
    page.wait_for_text(".versions label", "Passed the tests")
        .await
        .map(drop)
}

#[tokio::test]
async fn a_failure_is_shown_and_kept_and_only_a_pass_solves_the_exercise() -> Result<()> {
    let address = format!("#/{ECHO}?step={}", exercise()?.1.id);
    visit("suite-solved", laptop(), async |page| {
        lesson::open(page, &address).await?;
        the_specification_is_there_before_any_run(page)
            .await
            .context("before any run")?;
        let other_program = format!("{WRONG}\n# theirs");
        run_failing_program(page, &other_program).await?;
        let link = lesson::address(page).await?;
        the_failure_matches_the_command_lines(page)
            .await
            .context("failing")?;
        a_reload_keeps_edits_and_results(page)
            .await
            .context("reloading")?;
        a_failure_is_shown_on_the_stage(page)
            .await
            .context("showing the failure")?;
        a_link_brings_its_program_without_results(page, &link, &other_program)
            .await
            .context("following a link")?;
        a_pass_solves_the_exercise_and_the_learner_goes_on(page)
            .await
            .context("passing")
    })
    .await
}

async fn a_graders_link_explains_its_failure_until_the_program_changes(page: &Page) -> Result<()> {
    let grade = graded("linked-echo.py", WRONG)?;
    let scenario = &grade["scenarios"][0];
    let failure = |field| scenario["failure"][field].as_str().context(field);
    page.open(failure("link")?).await?;
    let name = scenario["name"].as_str().context("a scenario")?;
    page.wait_for_text("#event", name).await?;
    for field in ["expected", "found"] {
        page.wait_for_text("#test-feedback", failure(field)?)
            .await?;
    }
    page.wait_for("#code-said:not(:has(progress))").await?;
    page.assert_accessible().await?;

    run_failing_program(page, &edited()).await?;
    page.wait_for_text("#event", &format!("Failed: {name}"))
        .await?;
    page.until("!document.getElementById('test-feedback')")
        .await?;
    page.click("#case-leave").await?;
    page.until("!location.hash.includes('&test=')").await
}

async fn pasted_tabs_become_spaces_except_in_strings(page: &Page) -> Result<()> {
    paste(page, "if True:\n\ttext = '''a\tb\n\tc'''").await?;
    until_editor_has(page, "if True:\n    text = '''a\tb\n\tc'''").await
}

async fn stopped_tests_are_undecided(page: &Page) -> Result<()> {
    paste(page, STUCK).await?;
    run_by_keys(page).await?;
    page.until(&format!("/^0 of \\d+ runs made/.test({COUNT}.textContent)"))
        .await?;
    press_action(page, COUNT, "stop").await?;
    text_of_part(page, RESULTS, ".banner.undecided").await?;
    page.click("#code-stop").await?;
    page.wait_for("#task:not(:has(#standing))").await.map(drop)
}

async fn a_viewed_solution_is_not_solving(page: &Page) -> Result<()> {
    page.click("#code-solution").await?;
    run_by_keys(page).await?;
    text_of_part(page, RESULTS, ".banner.passed").await?;
    let status = content(page, "#standing").await?;
    ensure!(status == "Solution viewed", "{status}");
    Ok(())
}

async fn a_graders_link_keeps_its_programs_error_in_view(page: &Page) -> Result<()> {
    // This program fails before its run has anything to show.
    let program = "def on_start(node):\n    1 / 0\ndef on_message(node, message):\n    pass";
    let grade = graded("broken-echo.py", program)?;
    let link = grade["scenarios"][0]["failure"]["link"].as_str();
    page.open(link.context("a link")?).await?;
    page.wait_for_text("#event", "the program has an error")
        .await?;
    page.wait_for("#code-said:not(:has(progress))").await?;
    page.wait_for_text(".code-error", "ZeroDivisionError")
        .await
        .map(drop)
}

/// The page has been reloaded since the solution was viewed, so that fact must come from the
/// storage.
async fn another_lessons_solution_needs_its_own_attempt(page: &Page) -> Result<()> {
    page.wait_for("#code-solution:enabled").await?;
    route::to_lesson(page, "#/32-unique-ids?step=forgot").await?;
    page.wait_for("#code-solution:disabled").await.map(drop)
}

async fn the_home_page_knows_that_the_solution_was_viewed(page: &Page) -> Result<()> {
    route::go(page, "#/").await?;
    until_tile_says(page, ", solution viewed").await?;
    page.click("#your-progress").await?;
    page.wait_for_text("#exercises", "1 with the solution viewed")
        .await
        .map(drop)
}

#[tokio::test]
async fn a_graders_link_is_explained_and_neither_stopping_nor_viewing_solves_it() -> Result<()> {
    visit("suite-viewed", laptop(), async |page| {
        a_graders_link_explains_its_failure_until_the_program_changes(page)
            .await
            .context("a grader's link")?;
        pasted_tabs_become_spaces_except_in_strings(page)
            .await
            .context("pasting tabs")?;
        stopped_tests_are_undecided(page)
            .await
            .context("stopping the tests")?;
        a_viewed_solution_is_not_solving(page)
            .await
            .context("viewing the solution")?;
        another_lessons_solution_needs_its_own_attempt(page)
            .await
            .context("another lesson's solution")?;
        a_graders_link_keeps_its_programs_error_in_view(page)
            .await
            .context("a grader's link to an error")?;
        the_home_page_knows_that_the_solution_was_viewed(page)
            .await
            .context("the home page")
    })
    .await
}

#[tokio::test]
async fn failures_come_first_can_all_be_seen_and_leave_the_task_readable() -> Result<()> {
    visit("suite-room", laptop(), async |page| {
        lesson::open(page, "#/13-hash?step=ring").await?;
        run_failing_program(page, UNBOUNDED_HASH).await?;
        text_of_part(page, RESULTS, ".open:first-child + li .failed").await?;
        let key = text_of_part(page, RESULTS, ".key").await?;
        assert!(
            key.contains("Seed: ") && key.contains("Efficiency: "),
            "{key}"
        );
        press_action(page, COUNT, "expand").await?;
        page.until(&format!(
            "{RESULTS}.querySelector('.rows').getBoundingClientRect().bottom
                <= document.getElementById('code-tests').getBoundingClientRect().bottom"
        ))
        .await?;
        page.assert_accessible().await?;
        press_action(page, COUNT, "expand").await?;
        page.until("getComputedStyle(document.querySelector('.stages')).visibility === 'visible'")
            .await?;

        page.click("#tab-task").await?;
        page.wait_for_text("#goal", "runs passed").await?;
        let hidden = "const words = document.querySelector('.sentence > .words');
            return words.scrollHeight - words.clientHeight;";
        assert_eq!(page.run(hidden).await?, 0);

        // A step after an exercise that was skipped explains why its stage differs.
        lesson::follow(page, &format!("#/{ECHO}?step=back")).await?;
        page.wait_for_text("#elsewhere", "follows an exercise")
            .await
            .map(drop)
    })
    .await
}
