//! The home page: its tour, paths and search, and the review of goals and closing questions.

use std::fs;

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::{Page, Visit, visit};
use faultline_lesson::question::Question;
use serde_json::json;

use super::support::course::{self, COURSE, checkout};
use super::support::keyboard::{Key, press, press_after_pause};
use super::support::lesson::{self, content};
use super::support::stage::{drag, middle};
use super::support::{clock, route};

const LAST_STEP_OF_BULLY: &str = "#/09-bully?step=patience";
const RESULTS: &str = "localStorage['/faultline.results.v1.09-bully']";

#[tokio::test]
async fn a_newcomer_looks_around_and_then_follows_a_path() -> Result<()> {
    visit("home", Visit::default(), async |page| {
        clock::stop_frames(page).await?;
        page.open("").await?;
        take_the_tour(page).await.context("the tour")?;
        check_the_paths(page).await.context("the paths")?;
        check_the_course(page).await.context("the whole course")?;
        search(page).await.context("the search")?;
        follow_a_path(page).await.context("the chosen path")?;
        continue_a_lesson(page).await.context("Continue")
    })
    .await
}

/// Takes the tour, and leaves the stage paused.
async fn take_the_tour(page: &Page) -> Result<()> {
    page.wait_for_text("#live-move", "Crash the leader").await?;
    page.until("document.querySelector('.ideas').getBoundingClientRect().bottom <= innerHeight")
        .await?;
    let leader = middle(page, "#live .target[aria-label*=', Leader']").await?;
    drag(page, &[leader]).await?;
    page.wait_for_text("#live-status", "You crashed the leader.")
        .await?;
    // Make each frame count as 100 ms, the most that playback allows, so that the election ends
    // soon.
    page.run("window.frameMs = 100;").await?;
    page.wait_for_text("#live-status", "Node 4 takes over")
        .await?;
    drag(page, &[leader]).await?;
    page.wait_for_text("#live-status", "Node 5 takes the lead")
        .await?;
    page.click("#idea-sharding").await?;
    page.wait_for_text("#live-move", "Add a node").await?;
    page.click("#live-move").await?;
    page.wait_for_text("#live-status", "24.6% of the keys move")
        .await?;
    page.wait_for("#live-lesson[href='#/05-sharding']").await?;
    page.click("#live-play").await?;
    page.wait_for_text("#live-play", "Play").await?;
    page.run("window.frameMs = 0;").await.map(drop)
}

async fn check_the_paths(page: &Page) -> Result<()> {
    page.wait_for("#path-key-ideas[aria-pressed=true]").await?;
    page.until("document.querySelectorAll('.tile').length <= 10")
        .await?;
    page.assert_accessible().await?;
    page.run("location.hash = '#/?path=workshop';").await?;
    page.wait_for_text(".path h2", "A one-day workshop").await?;
    page.wait_for(".path [data-lesson='17-agreement']").await?;
    page.click("#path-cascades").await?;
    page.wait_for("#follow-path[href='#/95-you-may-also-like']")
        .await?;
    page.click("#path-architect").await?;
    page.wait_for("#follow-path[href='#/81-launch-day']")
        .await?;
    page.wait_for("#free-design a[href='#/studio']").await?;
    page.assert_accessible().await
}

/// Checks that the home page lists every lesson, and that no track has a lone tile on its last row.
async fn check_the_course(page: &Page) -> Result<()> {
    const LISTED: &str = "return [...document.querySelectorAll('[data-lesson]')]
        .map((one) => `#/${one.dataset.lesson}`).sort();";
    const LONE_TILES: &str = "return [...document.querySelectorAll('.track ul > :last-child')]
        .filter((tile) => tile.offsetTop !== tile.previousElementSibling.offsetTop)
        .filter((tile) => tile.offsetWidth < tile.parentElement.offsetWidth - 1)
        .map((tile) => tile.dataset.lesson);";
    page.click("#path-all").await?;
    page.wait_for(".tracks").await?;
    page.wait_for_text("[data-lesson='13-hash']", "Optional")
        .await?;
    let mut all = course::all();
    all.sort();
    assert_eq!(page.run(LISTED).await?, json!(all));
    for width in [390, 768, 1024, 1366, 1920] {
        page.resize(width, 800).await?;
        assert_eq!(page.run(LONE_TILES).await?, json!([]), "at {width}");
    }
    page.click("#path-write-the-code").await?;
    page.wait_for(".path [data-lesson='31-echo']").await?;
    page.resize(1280, 800).await
}

async fn search(page: &Page) -> Result<()> {
    let field = page.wait_for("#find").await?;
    field.send_keys("half-open").await?;
    page.wait_for(".results li:first-child[data-lesson='10-breaker']")
        .await?;
    page.wait_for_text(".results dt", "Half-open").await?;
    assert_eq!(content(page, ".reason").await?, "Teaches: half-open");
    page.assert_accessible().await?;
    field.send_keys(" <img src=x>").await?;
    page.wait_for_text("#found", "No lessons").await?;
    field.send_keys(" Jepsen").await?;
    page.wait_for(".results #check-history").await.map(drop)
}

/// The path that was chosen last survives a reload, and decides the recap's next lesson.
async fn follow_a_path(page: &Page) -> Result<()> {
    lesson::open(page, "#/01-nodes?step=bob").await?;
    page.click("#go").await?;
    page.click("#quiz-skip").await?;
    page.wait_for("#next-lesson[href='#/28-ball'] + #go-deeper")
        .await?;
    page.assert_accessible().await?;
    route::home(page).await?;
    page.wait_for(".welcome #begin[href='#/01-nodes?step=bob']")
        .await
        .map(drop)
}

async fn continue_a_lesson(page: &Page) -> Result<()> {
    route::to_lesson(page, "#/17-agreement").await?;
    lesson::complete_step(page).await?;
    page.open("").await?;
    page.wait_for_text("#begin[href^='#/17-agreement']", "Continue: ")
        .await?;
    page.click("#begin").await?;
    page.wait_for(".dots[aria-label^='Step 2 ']").await?;
    Ok(())
}

#[tokio::test]
async fn the_home_page_reviews_missed_questions_and_counts_goals() -> Result<()> {
    let right = right_answers()?;
    visit("home-review", Visit::default(), async |page| {
        ask_in_presenter_mode(page, right[0])
            .await
            .context("presenting")?;
        miss_the_second_question(page, right)
            .await
            .context("the quiz")?;
        review(page).await.context("the review")?;
        count_goals(page).await.context("the goals")
    })
    .await
}

fn bully_questions() -> Result<Vec<Question>> {
    let lesson = COURSE.lesson("09-bully").context("no lesson")?;
    Ok(lesson.questions.clone())
}

/// The keys that answer the closing questions on the bully algorithm.
fn right_answers() -> Result<[char; 3]> {
    let questions = bully_questions()?;
    Ok([0, 1, 2].map(|index| ['a', 'b', 'c', 'd'][questions[index].answer]))
}

async fn check_yourself(page: &Page) -> Result<()> {
    page.wait_for_text("#go", "Check yourself").await?;
    page.click("#go").await?;
    page.wait_for("#quiz-ask:focus, .closing").await.map(drop)
}

/// In presenter mode, the right answer is shown and nothing is saved.
async fn ask_in_presenter_mode(page: &Page, right: char) -> Result<()> {
    const MARKED: &str = "const options = [...document.querySelectorAll('.ballot')];
        return 'abcd'[options.findIndex((one) => one.matches('.right'))];";
    lesson::open(page, LAST_STEP_OF_BULLY).await?;
    press(page, ['f']).await?;
    page.wait_for(".room").await?;
    check_yourself(page).await?;
    press_after_pause(page, Key::PageDown).await?;
    page.wait_for(".ballot.right").await?;
    assert_eq!(page.run(MARKED).await?, json!(right));
    press_after_pause(page, Key::PageDown).await?;
    page.wait_for(".closing:not(:has(.ballot.right))").await?;
    page.click(".closing .row > .quiet").await?;
    page.wait_for("#slide:not(:has(.closing))").await?;
    page.wait_for_text("#recap-page", "Page 1 of").await?;
    press_after_pause(page, Key::PageDown).await?;
    page.wait_for_text("#recap-page", "Page 2 of").await?;
    page.until(
        "((pages) => pages.scrollLeft > 0 && pages.scrollHeight <= pages.clientHeight)(
            document.querySelector('.recap-pages'))",
    )
    .await?;
    let stored = page.run(&format!("return {RESULTS} ?? null;")).await?;
    ensure!(stored.is_null(), "{stored} was saved");
    // Leaving the lesson ends presenter mode.
    route::home(page).await
}

/// Answers by key, corrects a wrong answer, and waits for the verdict.
async fn answer(page: &Page, key: char, right: char) -> Result<()> {
    page.wait_for("#quiz-ask:focus").await?;
    press(page, [key]).await?;
    if key != right {
        page.wait_for_text("#quiz-feedback", "another try").await?;
        page.wait_for(".quiz:has(.btn.wrong):not(:has(.right))")
            .await?;
        press(page, [right]).await?;
    }
    page.wait_for("#quiz-next:focus").await?;
    let marked = content(page, ".quiz .btn.right b").await?.to_lowercase();
    ensure!(marked == right.to_string(), "{marked} is marked as right");
    page.wait_for_text("#quiz-feedback", "Correct.").await?;
    Ok(())
}

async fn miss_the_second_question(page: &Page, right: [char; 3]) -> Result<()> {
    route::to_lesson(page, LAST_STEP_OF_BULLY).await?;
    check_yourself(page).await?;
    page.until("!document.querySelector('.recap')").await?;
    answer(page, right[0], right[0]).await?;
    press(page, [Key::Enter.into()]).await?;
    let wrong = if right[1] == 'a' { 'b' } else { 'a' };
    for (key, right) in [(wrong, right[1]), (right[2], right[2])] {
        answer(page, key, right).await?;
        page.assert_accessible().await?;
        press(page, [Key::Enter.into()]).await?;
    }
    page.wait_for_text("#completion", "1 of them on the second try")
        .await?;
    page.wait_for("#completion-title:focus").await?;
    page.wait_for("#more-to-try a[href='#/09-bully?step=two-leaders']")
        .await
        .map(drop)
}

async fn review(page: &Page) -> Result<()> {
    // Stop the tour's animation, which this test does not need.
    clock::stop_frames(page).await?;
    page.open("").await?;
    page.wait_for_text("#review-begin", "Review 1 missed question")
        .await?;
    page.click("#review-begin").await?;
    page.until("document.querySelector('.quiz')?.getBoundingClientRect().bottom <= innerHeight")
        .await?;
    let missed = &bully_questions()?[1];
    let script = r"return [...document.querySelectorAll('.quiz .space')]
        .map((option) => option.textContent.replace(/\s/g, ' '));";
    let shown: Vec<String> = serde_json::from_value(page.run(script).await?)?;
    ensure!(shown != missed.options, "the options have not moved");
    let is_right = |option: &String| *option == missed.options[missed.answer];
    let right = ['a', 'b', 'c', 'd'][shown.iter().position(is_right).context("no right option")?];
    answer(page, right, right).await?;
    page.assert_accessible().await?;
    press(page, [Key::Enter.into()]).await?;
    page.wait_for_text("#review", "Nothing to review").await?;
    Ok(())
}

/// Goals and an earlier release's puzzle scores count, until progress is reset.
async fn count_goals(page: &Page) -> Result<()> {
    let stored = fs::read_to_string(checkout().join("tests/compat/1386b63/storage.json"))?;
    page.run(&format!(
        "localStorage.clear();
        Object.assign(localStorage, {stored});
        {RESULTS} = 'goal pings solved 1 -\\ngoal two-leaders shown';"
    ))
    .await?;
    page.open("").await?;
    page.wait_for_text("#goals-solved", "2 goals").await?;
    page.wait_for_text(
        "[data-lesson='09-bully']",
        "1 of 2 goals solved, and 1 optional one",
    )
    .await?;
    page.wait_for("#review a[href='#/09-bully?step=two-leaders']")
        .await?;
    page.assert_accessible().await?;
    for button in ["#your-progress", "#forget", "#forget-yes"] {
        page.click(button).await?;
    }
    page.until("!document.getElementById('review')").await
}
