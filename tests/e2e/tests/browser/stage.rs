//! The live stage: playing into a lesson, faults by pointer, and the playground.

use anyhow::{Context as _, Result, ensure};
use faultline_compiler::screens::{SCREENS, Screen};
use faultline_e2e::{Page, Visit, visit};

use super::support::keyboard::{Key, press};
use super::support::layout::assert_layout;
use super::support::lesson::{self, content, until_commands_are};
use super::support::stage::{self, MECHANISM, target};
use super::support::{clock, overprint};

const LAPTOP: (u32, u32) = (1366, 680);
const BULLY: &str = "#/09-bully";

/// Waits until a node other than `excluded` leads, and gives its name.
async fn leader(page: &Page, excluded: &str) -> Result<String> {
    let leader =
        format!("{MECHANISM} .target[aria-label*=', Leader']:not([data-target='{excluded}'])");
    // Buttons are reused as messages come and go, so finding and reading one must be a single step.
    let find = format!("window.leader = document.querySelector({leader:?})?.dataset.target");
    page.until(&find).await?;
    let name = page.run("return window.leader;").await?;
    Ok(name.as_str().context("a node has a name")?.to_owned())
}

#[tokio::test]
async fn playgrounds_are_broken_and_tuned() -> Result<()> {
    let laptop = Visit {
        size: LAPTOP,
        ..Visit::at_start()
    };
    visit("playground", laptop, async |page| {
        (a_leader_is_crashed_replaced_and_cut_off(page).await).context("Raft")?;
        // Reduced motion pauses the run, which leaves the processor free for the test.
        page.prefer(&[("prefers-reduced-motion", "reduce")]).await?;
        page.resize(1280, 800).await?;
        (n_r_and_w_have_sliders(page).await).context("quorums")?;
        (more_settings_stays_as_it_was_left(page).await).context("More settings")?;
        (a_drag_and_a_question_are_answered_at_once(page).await).context("gossip")?;
        (a_steps_slider_keeps_its_step(page).await).context("a step")
    })
    .await
}

async fn a_leader_is_crashed_replaced_and_cut_off(page: &Page) -> Result<()> {
    page.wait_for("#begin").await?;
    page.click(".site-menu [href='#/playgrounds']").await?;
    page.wait_for("#playgrounds .thumbnail img[src]").await?;
    page.assert_accessible().await?;
    page.click("#playgrounds [href='#/raft']").await?;
    lesson::until_shown(page).await?;
    ensure!(lesson::is_playing(page).await?, "time does not run");
    // Faster, and without slow motion.
    press(page, "q++".chars()).await?;
    let first = leader(page, "").await?;
    page.wait_for_text("#say", "without a leader").await?;

    stage::click(page, &first).await?;
    page.wait_for("#popover").await?;
    page.assert_accessible().await?;
    page.click("[data-item=Crash]").await?;
    until_commands_are(page, &format!("crash {first}")).await?;
    let second = leader(page, &first).await?;
    lesson::open_panel(page, "#tab-figures").await?;
    page.wait_for_text(".holds", "leader").await?;
    page.wait_for_text("#events", &second).await?;
    lesson::open_panel(page, "#panel-settings").await?;

    stage::cut(page, 0.58).await?;
    page.wait_for(".mark[aria-label^=partition]").await?;
    page.wait_for(&format!(
        "{MECHANISM} canvas[aria-label*='network is partitioned']"
    ))
    .await?;
    page.wait_for(&target("heal")).await?;
    assert_layout(page, "body", false, "the playground").await?;

    // On the projector, time can still be stopped and moved.
    press(page, ['f']).await?;
    page.until("document.querySelector('.room #scrub')?.checkVisibility()")
        .await?;
    overprint::assert_none(page, "on the projector").await?;
    page.resize(1280, 720).await?;
    page.click(".room:has(#settings) #show-both").await?;
    page.wait_for("#stages[data-shown=both]").await?;
    overprint::assert_none(page, "with both pictures").await?;
    press(page, ['f']).await?;
    page.until("!document.querySelector('.room')").await
}

async fn n_r_and_w_have_sliders(page: &Page) -> Result<()> {
    lesson::follow(page, "#/quorum").await?;
    for (name, key, rule) in [
        ("n", Key::Up, "R + W = 4 ≤ N = 4"),
        ("r", Key::Up, "R + W = 5 > N = 4"),
        ("w", Key::Down, "R + W = 4 ≤ N = 4"),
    ] {
        let field = format!("#param-{name}-slider");
        ensure!(
            page.wait_for(&field).await?.is_displayed().await?,
            "{field} is hidden"
        );
        page.run(&format!("document.querySelector({field:?}).focus();"))
            .await?;
        press(page, [key.into()]).await?;
        page.wait_for(&format!("{MECHANISM} canvas[aria-label*='{rule}']"))
            .await?;
    }
    page.assert_accessible().await
}

async fn more_settings_stays_as_it_was_left(page: &Page) -> Result<()> {
    for state in ["[open]", ":not([open])"] {
        page.run("document.querySelector('#more-settings > summary').click();")
            .await?;
        lesson::until_painted(page).await?;
        lesson::open_panel(page, "#panel-faults").await?;
        page.wait_for("#column:not(:has(#more-settings))").await?;
        lesson::open_panel(page, "#panel-settings").await?;
        page.wait_for(&format!("#more-settings{state}")).await?;
    }
    Ok(())
}

/// Drags a slider's thumb from its left end to a share of its width.
async fn drag_slider(page: &Page, slider: &str, share: f64) -> Result<()> {
    let (left, _, width, _) = page.wait_for(slider).await?.rectangle().await?;
    let (_, y) = stage::middle(page, slider).await?;
    let points = [0.02, share / 2.0, share].map(|share| (left + share * width, y));
    stage::drag(page, &points).await
}

async fn a_drag_and_a_question_are_answered_at_once(page: &Page) -> Result<()> {
    lesson::follow(page, "#/gossip").await?;
    drag_slider(page, "#param-fanout-slider", 0.6).await?;
    page.wait_for_text("#say mark", "fanout of").await?;
    // The whole drag is compared with its start, and is one change.
    page.wait_for("#stage canvas[aria-label*='with a fanout of 1']")
        .await?;
    page.click("#undo").await?;
    page.until("document.getElementById('param-fanout').value === '1'")
        .await?;

    page.click("#questions .question").await?;
    page.wait_for_text("#say", "If ").await?;
    page.wait_for_text("#run-name", "What happens if").await?;
    assert_layout(page, "body", false, "an answered question").await
}

async fn a_steps_slider_keeps_its_step(page: &Page) -> Result<()> {
    lesson::follow(page, "#/05-sharding?step=three-points").await?;
    let narration = content(page, "#say").await?;
    let step = lesson::step(page).await?;
    drag_slider(page, "#step-slider", 0.4).await?;
    page.wait_for_text("#say mark", "10").await?;
    ensure!(lesson::step(page).await? == step, "it is another step");
    page.assert_accessible().await?;
    page.click("#slider-back").await?;
    page.wait_for_text("#say", &narration).await?;
    Ok(())
}

#[tokio::test]
async fn a_lessons_stage_plays_and_takes_faults_and_text() -> Result<()> {
    visit("lead-in", Visit::default(), async |page| {
        (a_lesson_plays_into_its_first_step(page).await).context("the lead-in")?;
        (a_fault_offers_the_way_back(page).await).context("a fault")?;
        (the_ring_responds_to_dragging_and_keys(page).await).context("the ring")?;
        (a_chat_message_is_committed_as_text(page).await).context("the chat")
    })
    .await
}

async fn a_lesson_plays_into_its_first_step(page: &Page) -> Result<()> {
    clock::stop_frames(page).await?;
    page.open(BULLY).await?;
    page.wait_for("#main[data-lead-in] .answers.reserved")
        .await?;
    let set_up = content(page, "#say").await?;
    ensure!(!set_up.contains("took over"), "too early: {set_up}");
    ensure!(
        lesson::is_playing(page).await?,
        "the lesson opens on a still"
    );
    // Faster for now, and without slow motion.
    press(page, "q++".chars()).await?;
    page.run("window.frameMs = 100;").await?;
    lesson::until_paused(page).await?;
    ensure!(lesson::time(page).await? == "11.0 s", "it stops elsewhere");
    page.wait_for_text("#say", "took over").await?;
    press(page, "--".chars()).await
}

async fn a_fault_offers_the_way_back(page: &Page) -> Result<()> {
    let narration = content(page, "#say").await?;
    let before = lesson::timeline_commands(page).await?;

    // Use presenter mode and the full-size stage. Full screen is disabled, because the browser
    // would enter it at an unpredictable time.
    page.run("Element.prototype.requestFullscreen = async () => {};")
        .await?;
    press(page, "f1".chars()).await?;
    press(page, ['1']).await?;
    let size = "return document.getElementById('stages').clientHeight;";
    let height = page.run(size).await?;
    page.click(&target("1")).await?;
    page.wait_for("#popover").await?;
    ensure!(
        page.run(size).await? == height,
        "the stage has another size"
    );
    page.click("[data-item=Pause]").await?;
    page.wait_for_text("#go", "Back to the lesson").await?;
    ensure!(
        content(page, "#say").await? != narration,
        "the narration stays"
    );
    page.click(&target("heal")).await?;
    until_commands_are(page, &format!("{before}; pause 1; heal")).await?;

    page.click("#go").await?;
    page.wait_for_text("#say", &narration).await?;
    until_commands_are(page, &before).await?;
    press(page, ['f']).await?;
    page.until("!document.querySelector('.room')").await
}

async fn the_ring_responds_to_dragging_and_keys(page: &Page) -> Result<()> {
    lesson::follow(page, "#/05-sharding?step=three").await?;
    let narration = content(page, "#say").await?;
    let before = lesson::timeline_commands(page).await?;
    let shows = async |expected_text: &str| {
        let canvas = format!("{MECHANISM} canvas[aria-label*='{expected_text}']");
        page.wait_for(&canvas).await.map(drop)
    };
    let key = target("ring-key");
    let from = stage::middle(page, &key).await?;
    let canvas = format!("{MECHANISM} canvas");
    let node = target("B");
    let (x, y) = stage::middle(page, &canvas).await?;
    let node = stage::middle(page, &node).await?;

    // The top of the ring belongs to node B, and node A's arc begins about 70 degrees further on.
    stage::drag(page, &[from, (x + 100.0, y), (x, y - 100.0)]).await?;
    shows("Its owner is node B").await?;
    page.run(&format!("document.querySelector({key:?}).focus();"))
        .await?;
    press(page, [char::from(Key::Up); 8]).await?;
    shows("Its owner is node A").await?;

    // This stroke crosses a link, but starts on a node.
    stage::drag(page, &[node, (x + 60.0, y + 60.0), (x - 150.0, y + 60.0)]).await?;

    stage::click(page, "locate").await?;
    let field = page.wait_for("#popover input").await?;
    field.send_keys("key_528\n").await?;
    shows("key_528 walks clockwise to node C").await?;
    ensure!(
        content(page, "#say").await? == narration,
        "the text has changed"
    );
    ensure!(
        lesson::timeline_commands(page).await? == before,
        "the run has changed"
    );
    Ok(())
}

async fn a_chat_message_is_committed_as_text(page: &Page) -> Result<()> {
    lesson::follow(page, "#/18-chat").await?;
    press(page, ['q']).await?;
    page.click(&target("write")).await?;
    let field = page.wait_for("#popover input").await?;
    field.send_keys(&format!("{}\n", "x".repeat(41))).await?;
    page.wait_for_text("#refused", "40").await?;
    field.clear().await?;
    field.send_keys("<b>lunch?</b>\n").await?;
    let committed = "canvas[aria-label*='<b>lunch?</b>\u{201d} (to everybody) is committed']";
    page.wait_for(&format!("{MECHANISM} {committed}")).await?;
    Ok(())
}

/// The native test of legibility assumes these sizes, so the page must give at least as much.
#[tokio::test]
async fn the_stage_is_as_large_as_the_layout_test_assumes() -> Result<()> {
    let reduced_motion = Visit {
        reduced_motion: true,
        ..Visit::default()
    };
    visit("stage-sizes", reduced_motion, async |page| {
        lesson::open(page, BULLY).await?;
        (assert_large_enough(page, |screen| (screen.widths.0, screen.height)).await)
            .context("without a program")?;

        let beside_program = |screen: &Screen| (screen.widths.1, screen.height);
        lesson::follow(page, "#/13-hash").await?;
        (assert_large_enough(page, beside_program).await).context("beside a program")?;

        while !lesson::is_exercise(page).await? {
            lesson::complete_step(page).await?;
        }
        let in_workspace = |screen: &Screen| screen.workspace.unwrap_or(beside_program(screen));
        (assert_large_enough(page, in_workspace).await).context("at an exercise")
    })
    .await
}

/// Measures the stage on every screen, with a panel and without.
async fn assert_large_enough(
    page: &Page,
    minimum_size: impl Fn(&Screen) -> (f32, f32),
) -> Result<()> {
    const SIZE: &str = "await new Promise(requestAnimationFrame);
        await new Promise(requestAnimationFrame);
        await new Promise((resolve) => setTimeout(resolve));
        const stage = document.getElementById('stages');
        const zoom = parseFloat(getComputedStyle(stage).fontSize) / 14;
        const box = stage.getBoundingClientRect();
        return [box.width / zoom, box.height / zoom];";
    let check = async |name: &str, keys: &str| {
        let screen = SCREENS.iter().find(|screen| screen.name == name);
        let minimum_size = minimum_size(screen.context("a screen")?);
        if !keys.is_empty() {
            press(page, keys.chars()).await?;
        }
        let (width, height): (f32, f32) = serde_json::from_value(page.run(SIZE).await?)?;
        ensure!(
            width + 0.5 >= minimum_size.0 && height + 0.5 >= minimum_size.1,
            "on {name} after {keys:?}, the stage is {width} x {height}"
        );
        Ok(())
    };
    for (window, mode, name, with_panel) in [
        (LAPTOP, "", "laptop", "laptop-panel"),
        ((390, 750), "", "phone", "phone"),
        ((1920, 1080), "", "desktop", "desktop-panel"),
        ((1280, 720), "f", "presenter", "presenter"),
    ] {
        page.resize(window.0, window.1).await?;
        check(name, mode).await?;
        check(with_panel, "2").await?;
        press(page, format!("2{mode}").chars()).await?;
    }
    Ok(())
}
