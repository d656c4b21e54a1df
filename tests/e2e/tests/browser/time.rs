//! Tests the controls of time: playing, pausing, stepping back to exactly the same state, and
//! dragging the slider.

use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::fantoccini::actions::{
    InputSource as _, MOUSE_BUTTON_LEFT, MouseActions, PointerAction,
};
use faultline_e2e::{Page, Visit, eventually, visit};

use super::support::keyboard::{Key, press};
use super::support::lesson::{self, SHARDING, STAGE, moment};
use super::support::pixels;

#[tokio::test]
async fn the_controls_of_time_and_parameters_work() -> Result<()> {
    visit("time", Visit::default(), async |page| {
        lesson::open_with_figures(page, SHARDING).await?;
        (the_slider_goes_anywhere_and_back(page).await).context("the slider")?;
        (an_event_forward_and_back_is_the_same_moment(page).await).context("stepping")?;
        (the_clock_takes_a_time(page).await).context("the clock")?;
        (one_button_plays_and_pauses(page).await).context("playing")?;
        lesson::reopen_with_empty_storage(page, SHARDING).await?;
        (a_parameter_is_changed_and_taken_back(page).await).context("a parameter")?;
        lesson::reopen_with_empty_storage(page, "#/raft").await?;
        (playback_does_not_wipe_out_a_number_that_is_being_typed(page).await).context("typing")
    })
    .await
}

/// Drags the slider of time from one part of its length to another, each between 0 and 1.
async fn drag(page: &Page, from: f64, to: f64) -> Result<()> {
    let scrub = page.wait_for("#scrub").await?;
    let (_, _, width, _) = scrub.rectangle().await?;
    let move_to = |fraction: f64| PointerAction::MoveToElement {
        element: scrub.clone(),
        duration: Some(Duration::from_millis(30)),
        x: ((fraction - 0.5) * (width - 4.0)).round(),
        y: 0.0,
    };
    let mouse = MouseActions::new("mouse".to_owned())
        .then(move_to(from))
        .then(PointerAction::Down {
            button: MOUSE_BUTTON_LEFT,
        })
        .then(move_to(to))
        .then(PointerAction::Up {
            button: MOUSE_BUTTON_LEFT,
        });
    Ok(page.client.perform_actions(mouse).await?)
}

async fn the_slider_goes_anywhere_and_back(page: &Page) -> Result<()> {
    drag(page, 1.0, 0.0).await?;
    let start = moment(page).await?;
    ensure!(
        start.time.starts_with('0'),
        "the left end is {}",
        start.time
    );
    drag(page, 0.0, 1.0).await?;
    lesson::until_paused(page).await?;
    let end = moment(page).await?;
    ensure!(end.time.starts_with("20"), "the right end is {}", end.time);
    lesson::seek(page, 1_100).await?;
    let middle = moment(page).await?;
    ensure!(end.pictures != middle.pictures, "the same picture");
    lesson::seek_to_end(page).await?;
    ensure!(moment(page).await? == end, "the end is not the end");
    lesson::seek(page, 1_100).await?;
    let again = moment(page).await?;
    ensure!(again == middle, "first {middle:?}\nthen {again:?}");

    // The address holds the same moment.
    let address = lesson::address(page).await?;
    let (_, fragment) = address.split_once('#').context("no fragment")?;
    lesson::reopen(page, &format!("#{fragment}")).await?;
    page.wait_for("[data-fingerprint='run']").await?;
    let opened = moment(page).await?;
    ensure!(
        opened == middle,
        "{address} opens as {opened:?}, not {middle:?}"
    );
    Ok(())
}

async fn an_event_forward_and_back_is_the_same_moment(page: &Page) -> Result<()> {
    let step = async |button| {
        page.click(button).await?;
        moment(page).await
    };
    // Seek to a time at which keys are moving, so that each event changes the picture.
    lesson::seek(page, 1_060).await?;
    // Stepping back lands on an event, so the first moment has to be one too.
    let first = step("#press-forward").await?;
    let second = step("#press-forward").await?;
    ensure!(
        first.fingerprint != second.fingerprint,
        "it is still {first:?}"
    );
    let back = step("#press-back").await?;
    ensure!(
        back == first,
        "forward it was {first:?}\nback it is {back:?}"
    );
    for _ in 0..10 {
        if step("#press-forward").await?.pictures != first.pictures {
            return Ok(());
        }
    }
    anyhow::bail!("stepping changes nothing on the stage")
}

async fn the_clock_takes_a_time(page: &Page) -> Result<()> {
    let type_in = async |text: &str| -> Result<()> {
        page.click("[data-time]").await?;
        page.run("getSelection().selectAllChildren(document.querySelector('[data-time]'));")
            .await?;
        page.keys(text).await?;
        press(page, [Key::Enter.into()]).await?;
        lesson::until_paused(page).await
    };
    type_in("1.25").await?;
    ensure!(
        lesson::time(page).await? == "1.2 s",
        "it shows {}",
        lesson::time(page).await?
    );
    type_in("soon").await?;
    page.wait_for_text("#refused", "Enter seconds").await?;
    ensure!(
        lesson::time(page).await? == "1.2 s",
        "nonsense leads somewhere"
    );
    Ok(())
}

async fn one_button_plays_and_pauses(page: &Page) -> Result<()> {
    let seconds = |time: &str| time.trim_end_matches(" s").parse::<f64>();
    // A message in flight would play in slow motion.
    page.run("document.activeElement.blur()").await?;
    press(page, ['q']).await?;
    let before = lesson::time(page).await?;
    page.click("#press-play").await?;
    lesson::until_changed(page, "[data-time]", &before).await?;
    ensure!(lesson::is_playing(page).await?, "Play does not play");
    page.click("#press-play").await?;
    lesson::until_paused(page).await?;
    let paused_at = lesson::time(page).await?;
    ensure!(
        seconds(&paused_at)? > seconds(&before)?,
        "time stands at {paused_at}"
    );
    Ok(())
}

/// The stage's pictures, once they differ from `old`.
async fn changed_pictures(page: &Page, old: &[String]) -> Result<Vec<String>> {
    eventually(async || {
        // The other pane may be a frame later.
        let new = pixels::steady_hashes(page, STAGE).await?;
        ensure!(new != old, "the stage stays as it was");
        Ok(new)
    })
    .await
}

/// Changing a parameter gives another run, and undoing the change restores the previous one.
async fn a_parameter_is_changed_and_taken_back(page: &Page) -> Result<()> {
    lesson::open_panel(page, "#panel-settings").await?;
    let before = pixels::hashes(page, STAGE).await?;
    lesson::set(page, "virtual_nodes", "1").await?;
    let other = changed_pictures(page, &before).await?;
    ensure!(other.last() != before.last(), "the ring is the same");
    // In the field, the hot-key would be typed as a letter.
    page.run("document.activeElement.blur()").await?;
    press(page, ['z']).await?;
    ensure!(
        changed_pictures(page, &other).await? == before,
        "not undone"
    );
    press(page, ['y']).await?;
    ensure!(
        changed_pictures(page, &before).await? == other,
        "not done again"
    );

    // A value that is not allowed is refused in words, and the run stays.
    lesson::set(page, "virtual_nodes", "5000").await?;
    page.wait_for_text("[data-param='virtual_nodes'] .fault", "1,000")
        .await?;
    ensure!(
        pixels::hashes(page, STAGE).await? == other,
        "a refused value"
    );
    page.assert_accessible().await
}

async fn playback_does_not_wipe_out_a_number_that_is_being_typed(page: &Page) -> Result<()> {
    const FIELD: &str = "document.querySelector('#param-timeout_randomness')";
    page.run(&format!("{FIELD}.focus(); {FIELD}.select();"))
        .await?;
    page.keys("37").await?;
    // This draws the page again, as playback does several times a second.
    page.run("document.querySelector('#press-forward').click();")
        .await?;
    page.updated().await?;
    let typed = page.run(&format!("return {FIELD}.value;")).await?;
    ensure!(typed == "37", "the field holds {typed}");
    press(page, [char::from(Key::Enter)]).await?;
    page.until(&format!("{FIELD}.value === '37%'")).await?;
    Ok(())
}
