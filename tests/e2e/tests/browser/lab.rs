//! Tests a live room's lab, in which an instructor watches students work, with three windows: the
//! instructor's lesson, the lab view and a student. The room is a rehearsal, which uses no broker,
//! because `lecture.rs` covers the broker.

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::fantoccini::key::Key;
use faultline_e2e::fantoccini::wd::WindowHandle;
use faultline_e2e::{Page, Visit, visit};

use super::lecture::{enter_dialog, press_in_dialog};
use super::support::keyboard::press;
use super::support::{clock, goal, lesson, saved};

const ROW: &str = "[data-step=in-both]";
const SAVED_WORK: &str = "return Object.entries(localStorage).sort();";
const HAS_KEPT_FAILURE: &str = r"Object.entries(localStorage).some(([key, value]) =>
    key.startsWith('/faultline-labs.') && /,in-both,.*,1,.+,1\r/.test(JSON.parse(value).csv))";

async fn open_window(page: &Page, address: &str) -> Result<WindowHandle> {
    let window = page.client.new_window(false).await?.handle;
    page.client.switch_to_window(window.clone()).await?;
    page.resize(1280, 720).await?;
    page.prefer(&[("prefers-reduced-motion", "reduce")]).await?;
    page.client.goto(address).await?;
    Ok(window)
}

async fn click_all(page: &Page, controls: &[&str]) -> Result<()> {
    for control in controls {
        page.click(control).await?;
    }
    Ok(())
}

/// Returns the addresses of the lab view and of the students' page.
async fn open_room(page: &Page) -> Result<[String; 2]> {
    lesson::open(page, "#/06-quorums").await?;
    press(page, ['i']).await?;
    enter_dialog(page, "#broker-rehearsal").await?;
    press_in_dialog(page, &["#broker-rehearsal", "#open"]).await?;
    page.wait_for("#lab").await?;
    let links = page
        .run("return ['lab', 'link'].map((id) => document.getElementById(id).href);")
        .await?;
    press_in_dialog(page, &["#close"]).await?;
    Ok(serde_json::from_value(links)?)
}

async fn fail_and_ask_for_help(page: &Page) -> Result<()> {
    page.wait_for_text(".lab-terms", "your code are never sent")
        .await?;
    clock::hurry_frames(page).await?;
    page.click("#lab-agree").await?;
    page.wait_for("#lab-bar[data-sharing]").await?;
    lesson::until_shown(page).await?;
    goal::open(page, "#/06-quorums?step=in-both").await?;
    goal::make_move(page, "Alice.2", "hold Alice.2").await?;
    goal::finish(page).await?;
    click_all(page, &["#lab-help", "#lab-attach", "#lab-desk"]).await?;
    page.keys("<i>14").await?;
    page.click("#lab-ask").await?;
    page.wait_for_text("#lab-status", "next in the queue")
        .await
        .map(drop)
}

async fn replay_and_project(page: &Page) -> Result<()> {
    page.wait_for_text("#headline", "1 student is on step 3.")
        .await?;
    page.wait_for_text(ROW, "Most often unmet").await?;
    page.wait_for_text("#queue", "Desk <i>14").await?;
    page.assert_accessible().await?;
    // The figures are stored up to a second after they are shown.
    page.until(HAS_KEPT_FAILURE).await?;
    let saved = page.run(SAVED_WORK).await?;
    page.click("#queue [id^=open]").await?;
    page.until(&in_replay("#verdict")).await?;
    page.run("frames[0].document.getElementById('goal-skip').click();")
        .await?;
    page.until("frames[0].localStorage.getItem('/faultline.results.v1.06-quorums')")
        .await?;
    ensure!(
        page.run(SAVED_WORK).await? == saved,
        "the replay changed the instructor's work"
    );
    page.click("#project").await?;
    page.wait_for("#stop").await.map(drop)
}

/// The first lab's only student withdrew, so just the second is left.
async fn download_and_discard(page: &Page) -> Result<()> {
    saved::intercept_downloads(page).await?;
    page.client.refresh().await?;
    lesson::until_shown(page).await?;
    click_all(page, &["#more-toggle", "#more-labs"]).await?;
    page.wait_for("#kept-labs li:only-child").await?;
    let (name, csv) = saved::download_by_clicking(page, "[id^=kept-csv]").await?;
    ensure!(
        name == "faultline-lab-06-quorums.csv" && csv.contains(",1,0,0,0,0,0,0,,"),
        "{name}: {csv}"
    );
    page.run("window.confirm = () => true;").await?;
    page.click("[id^=kept-discard]").await?;
    page.wait_for("body:not(:has(#kept-labs, #more-labs))")
        .await
        .map(drop)
}

fn in_replay(selector: &str) -> String {
    format!("document.getElementById('lab-replay')?.contentDocument?.querySelector({selector:?})")
}

#[tokio::test]
async fn a_stuck_student_is_seen_replayed_and_forgotten() -> Result<()> {
    let reduced_motion = Visit {
        reduced_motion: true,
        ..Visit::default()
    };
    visit("lab", reduced_motion, async |page| {
        let go_to =
            async |window: &WindowHandle| page.client.switch_to_window(window.clone()).await;
        let projector = page.client.window().await?;
        let [view, join] = open_room(page).await.context("opening the room")?;
        let view = open_window(page, &view).await?;
        page.click("#start").await?;
        let student = open_window(page, &join).await?;
        fail_and_ask_for_help(page).await.context("the student")?;
        go_to(&view).await?;
        replay_and_project(page).await.context("the lab view")?;
        go_to(&projector).await?;
        page.until(&in_replay(".embed canvas")).await?;
        ensure!(page.text("#lab-dialog h2").await? == "A run from the class");

        go_to(&student).await?;
        click_all(page, &["#lab-sharing", "#lab-leave"]).await?;
        page.wait_for_text("#lab-status", "You have left").await?;
        page.client.close_window().await?;
        go_to(&view).await?;
        page.wait_for_text("#headline", "Nobody is sharing").await?;
        page.wait_for_text("#requests", "Nobody is waiting").await?;
        page.until(&format!("!{HAS_KEPT_FAILURE}")).await?;
        go_to(&projector).await?;
        page.wait_for("body:not(:has(#lab-replay))").await?;

        go_to(&view).await?;
        click_all(page, &["#end", "#end-confirm", "#start"]).await?;
        open_window(page, &join).await?;
        page.click("#lab-agree").await?;
        lesson::until_shown(page).await?;
        go_to(&view).await?;
        page.wait_for_text("#headline", "1 student is on step")
            .await?;
        click_all(page, &["#end", "#end-confirm"]).await?;
        page.wait_for_text("#kept-labs", "a rehearsal").await?;
        page.assert_accessible().await?;
        for window in page.client.windows().await? {
            if window != projector {
                go_to(&window).await?;
                page.client.close_window().await?;
            }
        }
        go_to(&projector).await?;
        page.keys(&format!("{}i", Key::Shift)).await?;
        enter_dialog(page, "#end").await?;
        press_in_dialog(page, &["#end", "#end-confirm"]).await?;
        page.wait_for("#open").await?;
        go_to(&projector).await?;
        download_and_discard(page).await.context("afterwards")
    })
    .await
}
