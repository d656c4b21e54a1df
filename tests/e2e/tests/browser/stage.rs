//! The live stage: playing into a lesson, faults by pointer, and the playground.

use anyhow::{Context as _, Result, ensure};
use faultline_course::author::screens::SCREENS;
use faultline_e2e::{Page, Visit, visit};

use super::support::clock;
use super::support::keyboard::{Key, press};
use super::support::layout::assert_sound;
use super::support::lesson::{self, comes_to, content, door};
use super::support::stage::{self, MECHANISM, target};

const LAPTOP: (u32, u32) = (1366, 680);
const BULLY: &str = "#/09-bully";

/// Waits until a node other than `not` leads, and gives its name.
async fn leader(page: &Page, not: &str) -> Result<String> {
    let leader = format!("{MECHANISM} .target[aria-label*=', Leader']:not([data-target='{not}'])");
    // Buttons are reused as messages come and go, so finding and reading one must be a single step.
    let find = format!("window.leader = document.querySelector({leader:?})?.dataset.target");
    page.until(&find).await?;
    let name = page.run("return window.leader;").await?;
    Ok(name.as_str().context("a node has a name")?.to_owned())
}

#[tokio::test]
async fn in_the_raft_playground_a_leader_is_crashed_replaced_and_cut_off() -> Result<()> {
    visit("playground", Visit::at_start(), async |page| {
        page.resize(LAPTOP.0, LAPTOP.1).await?;
        page.wait_for("#begin").await?;
        page.click("#playground").await?;
        lesson::shown(page).await?;
        ensure!(lesson::plays(page).await?, "time does not run");
        // Faster, and without slow motion.
        press(page, "q++".chars()).await?;
        let first = leader(page, "").await?;
        page.wait_for_text("#invariants", "leader").await?;

        stage::click(page, &first).await?;
        page.wait_for("#popover").await?;
        page.assert_accessible().await?;
        page.click("[data-item=Crash]").await?;
        comes_to(page, &format!("crash {first}")).await?;
        let second = leader(page, &first).await?;
        page.wait_for_text("#events", &second).await?;

        stage::cut(page, 0.58).await?;
        page.wait_for(".mark[aria-label^=partition]").await?;
        page.wait_for(&format!(
            "{MECHANISM} canvas[aria-label*='network is partitioned']"
        ))
        .await?;
        page.wait_for(&target("heal")).await?;
        assert_sound(page, "body", false, "the playground").await?;

        // On the projector, time can still be stopped and moved.
        press(page, ['f']).await?;
        page.until("document.querySelector('.room #scrub')?.checkVisibility()")
            .await?;
        press(page, ['f']).await
    })
    .await
}

#[tokio::test]
async fn a_lesson_plays_into_its_first_step_and_a_fault_offers_the_way_back() -> Result<()> {
    visit("lead-in", Visit::default(), async |page| {
        clock::stop_frames(page).await?;
        page.open(BULLY).await?;
        page.wait_for("#main[data-lead-in] .answer").await?;
        ensure!(lesson::plays(page).await?, "the lesson opens on a still");
        press(page, ['q']).await?;
        page.run("window.frameMs = 100;").await?;
        lesson::rest(page).await?;
        ensure!(lesson::time(page).await? == "11.0 s", "it stops elsewhere");
        let (said, before) = (content(page, "#say").await?, lesson::done(page).await?);

        // In presenter mode, and on the full-size stage.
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
        ensure!(content(page, "#say").await? != said, "the narration stays");
        page.click(&target("heal")).await?;
        comes_to(page, &format!("{before}; pause 1; heal")).await?;

        page.click("#go").await?;
        page.wait_for_text("#say", &said).await?;
        comes_to(page, &before).await?;
        press(page, ['f']).await
    })
    .await
}

#[tokio::test]
async fn what_is_typed_into_the_chat_is_committed_as_text() -> Result<()> {
    visit("chat-window", Visit::default(), async |page| {
        lesson::open(page, "#/18-chat").await?;
        page.click(&target("write")).await?;
        let field = page.wait_for("#popover input").await?;
        field.send_keys(&format!("{}\n", "x".repeat(41))).await?;
        page.wait_for_text("#refused", "40").await?;
        field.clear().await?;
        field.send_keys("<b>lunch?</b>\n").await?;
        let committed = "canvas[aria-label*='<b>lunch?</b>\u{201d} (to everybody) is committed']";
        page.wait_for(&format!("{MECHANISM} {committed}")).await?;
        Ok(())
    })
    .await
}

#[tokio::test]
async fn a_search_goes_on_while_its_panel_is_closed() -> Result<()> {
    visit("search-closed", Visit::default(), async |page| {
        lesson::open(page, &super::explore::weak_quorums()?).await?;
        door(page, "#door-break").await?;
        // The published site loads the panel's contents on demand.
        page.wait_for("#explore").await?;
        // The panel opens again when the search ends, so the page itself must see it closed.
        page.run(
            "new MutationObserver(() => { window.wasClosed ||= !document.getElementById('drawer'); })
                .observe(document.body, { subtree: true, childList: true });
            for (const id of ['explore', 'close-door']) document.getElementById(id).click();",
        )
        .await?;
        page.until("window.wasClosed").await?;
        page.wait_for("#drawer").await?;
        page.wait_for_text("#explored", "see the timeline").await?;
        Ok(())
    })
    .await
}

/// The native test of legibility assumes these sizes, so the page must give at least as much.
#[tokio::test]
async fn the_stage_is_as_large_as_the_layout_test_assumes() -> Result<()> {
    const SIZE: &str = "const stage = document.getElementById('stages');
        const zoom = parseFloat(getComputedStyle(stage).fontSize) / 14;
        const box = stage.getBoundingClientRect();
        return [box.width / zoom, box.height / zoom];";
    let still = Visit {
        still: true,
        ..Visit::default()
    };
    visit("stage-sizes", still, async |page| {
        let hash = "#/13-hash";
        for (address, has_program, is_coding) in [
            (BULLY, false, false),
            (hash, true, false),
            (hash, true, true),
        ] {
            if is_coding {
                page.resize(LAPTOP.0, LAPTOP.1).await?;
                lesson::open(page, address).await?;
                while !lesson::is_exercise(page).await? {
                    lesson::go_on(page).await?;
                }
            } else {
                lesson::follow(page, address).await?;
            }
            for (name, window, keys) in [
                ("laptop", LAPTOP, ""),
                ("laptop-panel", LAPTOP, "2"),
                ("phone", (390, 750), ""),
                ("phone", (390, 750), "2"),
                ("desktop", (1920, 1080), ""),
                ("desktop-panel", (1920, 1080), "2"),
                ("presenter", (1280, 720), "f"),
                ("presenter", (1280, 720), "f2"),
            ] {
                page.resize(window.0, window.1).await?;
                press(page, keys.chars()).await?;
                lesson::frames(page).await?;
                let (width, height): (f32, f32) = serde_json::from_value(page.run(SIZE).await?)?;
                let screen = SCREENS
                    .iter()
                    .find(|screen| screen.name == name)
                    .context("a screen")?;
                let least = if has_program {
                    screen.widths.1
                } else {
                    screen.widths.0
                };
                let workspace = screen.workspace.filter(|_| is_coding);
                let least = workspace.unwrap_or((least, screen.height));
                ensure!(
                    width + 0.5 >= least.0 && height + 0.5 >= least.1,
                    "{address} on {name} after {keys:?}: the stage is {width} x {height}"
                );
                press(page, keys.chars().rev()).await?;
            }
        }
        Ok(())
    })
    .await
}

#[tokio::test]
async fn the_quorum_playground_has_sliders_for_n_r_and_w() -> Result<()> {
    visit("playground-sliders", Visit::default(), async |page| {
        lesson::open(page, "#/quorum").await?;
        for (row, key, rule) in [
            (1, Key::Right, "R + W = 4 ≤ N = 4"),
            (2, Key::Right, "R + W = 5 > N = 4"),
            (3, Key::Left, "R + W = 4 ≤ N = 4"),
        ] {
            let slider = format!("#settings .control:nth-child({row}) [type=range]");
            ensure!(
                page.wait_for(&slider).await?.is_displayed().await?,
                "{slider} is hidden"
            );
            page.run(&format!("document.querySelector({slider:?}).focus();"))
                .await?;
            press(page, [key.into()]).await?;
            page.wait_for(&format!("{MECHANISM} canvas[aria-label*='{rule}']"))
                .await?;
        }
        page.assert_accessible().await
    })
    .await
}
