//! Whole lessons, from their first sentence to their last, by mouse and by keyboard.

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::{Page, Visit, eventually, visit};

use super::support::keyboard::{Key, press, tab_to};
use super::support::lesson::{self, complete_step, content, step};
use super::support::{clock, course, route};

/// Goes through an open lesson from its first step to its last.
async fn walk(page: &Page, address: &str) -> Result<()> {
    let (mut at, last) = step(page).await?;
    let mut events = Vec::new();
    let mut steps = Vec::new();
    while at < last {
        events.push(content(page, "#event").await?);
        steps.push(at);
        complete_step(page).await?;
        at = step(page).await?.0;
    }
    events.dedup();
    steps.dedup();
    ensure!(events.len() == steps.len(), "{address}: {events:?}");
    let is_replaced = |event: &String| event.starts_with("Your program in the lesson");
    ensure!(!events.iter().any(is_replaced), "{address}: {events:?}");
    ensure!(steps.len() + 1 >= last, "{address}: only {steps:?}");
    Ok(())
}

/// Reaches the end of every second lesson. The tests of `faultline-page` walk the whole sample
/// natively, so here an unchanged lesson opens at its last step.
async fn to_the_end(name: &str, odd: bool) -> Result<()> {
    let walked = course::changed_and(&[]);
    visit(name, Visit::default(), async |page| {
        let all = course::sample().into_iter().enumerate();
        for (_, address) in all.filter(|(index, _)| (index % 2 == 1) == odd) {
            if walked.contains(&address) {
                lesson::follow(page, &address).await?;
                walk(page, &address).await?;
            } else {
                let steps = &course::COURSE
                    .lesson(&address[2..])
                    .context("a lesson")?
                    .steps;
                let last = steps.last().context("a step")?;
                lesson::follow(page, &format!("{address}?step={}", last.id)).await?;
            }
            page.assert_accessible().await?;
            page.click("#go").await?;
            page.click("#quiz-skip").await?;
            page.wait_for("#end-page dt").await?;
            page.wait_for("#next-lesson").await?;
            (the_ending_fits_a_phone(page).await).context(address)?;
        }
        page.assert_accessible().await?;
        page.client.refresh().await?;
        page.wait_for("#completion-title").await?;
        // The browser's Back button stays in the lesson.
        page.client.back().await?;
        page.wait_for("#main:not(:has(#end-page)) #go:focus")
            .await?;
        Ok(())
    })
    .await
}

async fn the_ending_fits_a_phone(page: &Page) -> Result<()> {
    const FITS: &str = "return ['.thumbnail > *', '#takeaways li:nth-child(3)', '#next-lesson']
        .map((selector) => document.querySelector(selector).getBoundingClientRect())
        .every(({ height, bottom }) => height > 0 && bottom + scrollY <= innerHeight);";
    page.wait_for("#end-page .thumbnail > *").await?;
    page.resize(390, 750).await?;
    ensure!(page.run(FITS).await? == true, "Next is out of sight");
    let (width, height) = Visit::default().size;
    page.resize(width, height).await
}

#[tokio::test]
async fn every_lesson_leads_to_its_end() -> Result<()> {
    to_the_end("lessons-even", false).await
}

#[tokio::test]
async fn every_other_lesson_leads_to_its_end() -> Result<()> {
    to_the_end("lessons-odd", true).await
}

#[tokio::test]
async fn a_lesson_is_worked_by_keyboard_alone() -> Result<()> {
    visit("by-keyboard", Visit::default(), async |page| {
        // Stop playback, or a step could finish just before the key that skips it, and that key
        // would take the next step.
        clock::stop_frames(page).await?;
        page.open("").await?;
        page.wait_for("#begin").await?;
        tab_to(page, "[data-lesson='05-sharding'] h3 a").await?;
        press(page, [Key::Enter.into()]).await?;
        lesson::until_shown(page).await?;
        let lesson = course::COURSE.lesson("05-sharding").context("a lesson")?;
        let (_, last) = step(page).await?;
        for at in 1..last {
            let id = &lesson.steps[at - 1].id;
            take_step_by_keys(page, at)
                .await
                .with_context(|| format!("at {id}"))?;
            if id == "four" {
                // This step's first answer is wrong.
                let verdict = "Not quite: the answer was “80%”.";
                let feedback = page.wait_for_text("#feedback", verdict).await?;
                ensure!(feedback.contains("one key in five"), "{feedback}");
            }
        }
        // And back by one key.
        press(page, [Key::PageUp.into()]).await?;
        ensure!(step(page).await?.0 == last - 1, "Page Up leads nowhere");

        route::home(page).await?;
        page.wait_for_text("[data-lesson='05-sharding']", ", done")
            .await?;
        page.assert_accessible().await
    })
    .await
}

/// Gives the first answer or presses the main button. At the end of the main part, it continues
/// into the optional "Go deeper" part.
async fn take_step_by_keys(page: &Page, at: usize) -> Result<()> {
    ensure!(step(page).await?.0 == at, "not at step {at}");
    page.until("!document.querySelector('#go[aria-busy]')")
        .await?;
    let asks = "return document.getElementById('answers') !== null;";
    if page.run(asks).await? == true {
        tab_to(page, ".answer").await?;
        press(page, [' ']).await?;
    } else {
        tab_to(page, "#goal-skip, #main:not(.turn) #go").await?;
        press(page, [Key::Enter.into()]).await?;
    }
    if lesson::label(page, ".dots").await? == format!("Step {at} of {at}") {
        for button in ["#quiz-skip", "#go-deeper"] {
            page.wait_for(button).await?;
            tab_to(page, button).await?;
            press(page, [Key::Enter.into()]).await?;
        }
    }
    eventually(async || {
        // The same key skips playback, wherever the focus is.
        if content(page, "#go").await.unwrap_or_default() == "Skip ahead" {
            press(page, [Key::PageDown.into()]).await?;
        }
        ensure!(step(page).await?.0 != at, "stuck at {at}");
        Ok(())
    })
    .await
}
