//! The device's preferences and storage: theme, motion, and storage that fails.

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::{Page, Visit, visit};

use super::support::keyboard::press;
use super::support::lesson::{self, SHARDING, STAGE, open_panel};
use super::support::{clock, pixels, route};

async fn theme(page: &Page) -> Result<String> {
    let theme = page
        .run("return document.documentElement.dataset.theme;")
        .await?;
    Ok(theme.as_str().unwrap_or_default().to_owned())
}

#[tokio::test]
async fn the_page_follows_the_readers_preferences() -> Result<()> {
    visit("wishes", Visit::default(), async |page| {
        clock::stop_frames(page).await?;
        remembers_the_theme(page).await.context("the theme")?;
        reduced_motion_advances_in_jumps(page)
            .await
            .context("motion")?;
        forced_colours_mark_the_selected_tab(page)
            .await
            .context("forced colours")
    })
    .await
}

async fn remembers_the_theme(page: &Page) -> Result<()> {
    lesson::open(page, SHARDING).await?;
    ensure!(theme(page).await? == "light", "the device is light");
    let light = pixels::hashes(page, STAGE).await?;
    press(page, ['t']).await?;
    ensure!(theme(page).await? == "dark", "the button changes nothing");
    let dark = pixels::hashes(page, STAGE).await?;
    ensure!(light != dark, "the stage keeps its light colours");
    page.assert_accessible().await?;
    lesson::open(page, SHARDING).await?;
    ensure!(theme(page).await? == "dark", "the choice is forgotten");
    ensure!(
        pixels::hashes(page, STAGE).await? == dark,
        "the stage is not dark"
    );
    Ok(())
}

async fn reduced_motion_advances_in_jumps(page: &Page) -> Result<()> {
    let full_motion_count = count_distinct_positions(page).await?;
    ensure!(
        full_motion_count >= 10,
        "only {full_motion_count} pictures in 1.5 s"
    );
    page.prefer(&[("prefers-reduced-motion", "reduce")]).await?;
    lesson::follow(page, &format!("{SHARDING}?step=joined")).await?;
    let reduced_count = count_distinct_positions(page).await?;
    ensure!(
        (2..=5).contains(&reduced_count),
        "{reduced_count} pictures in 1.5 s"
    );
    Ok(())
}

/// Counts the distinct positions of the time slider over 30 frames of 50 ms each.
async fn count_distinct_positions(page: &Page) -> Result<u64> {
    const COUNT: &str = "const done = arguments[0];
        const times = new Set();
        let frames = 0;
        window.frameMs = 50;
        const look = () => {
            times.add(document.getElementById('scrub').value);
            if (frames++ < 30) return requestAnimationFrame(look);
            window.frameMs = 0;
            done(times.size);
        };
        look();";
    // The lesson opens on a message in flight, which would play in slow motion.
    press(page, ['q']).await?;
    page.click("#press-play").await?;
    let count = page.client.execute_async(COUNT, Vec::new()).await?;
    count.as_u64().context("a number")
}

async fn forced_colours_mark_the_selected_tab(page: &Page) -> Result<()> {
    const PAPER: &str = "const probe = document.createElement('i');
        probe.style.cssText = 'forced-color-adjust: none; background: var(--paper)';
        document.body.append(probe);
        const { backgroundColor } = getComputedStyle(probe);
        probe.remove();
        return backgroundColor;";
    page.prefer(&[("forced-colors", "active")]).await?;
    open_panel(page, "#tab-log").await?;
    let border = |selector: &str| {
        format!(
            "const {{ borderTopWidth, borderTopStyle }} = getComputedStyle(document.querySelector('{selector}'));
            return borderTopStyle === 'none' ? '0px' : borderTopWidth;"
        )
    };
    let chosen = page.run(&border("#tab-log")).await?;
    let other = page.run(&border("#tab-charts")).await?;
    ensure!(
        chosen != other,
        "the chosen tab looks like the others: {chosen}, {other}"
    );
    // A picture has its theme's colours, so it needs that theme's background.
    let background = page
        .run("return getComputedStyle(document.querySelector('#stage canvas')).backgroundColor;")
        .await?;
    let paper = page.run(PAPER).await?;
    ensure!(
        background == paper,
        "a picture for {paper} stands on {background}"
    );
    Ok(())
}

/// Breaks the storage with a script, and checks that the lesson still works and that a notice says
/// what is wrong.
async fn assert_works_with_notice(
    page: &Page,
    break_storage: &str,
    expected_text: &str,
) -> Result<()> {
    // A blank page has no storage.
    page.before_load(&format!("if (location.host) {{ {break_storage} }}"))
        .await?;
    lesson::open(page, SHARDING).await?;
    lesson::complete_step(page).await?;
    page.wait_for_text(".notice", expected_text).await.map(drop)
}

async fn dismiss(page: &Page) -> Result<()> {
    page.click(".notice [aria-label='Dismiss']").await?;
    page.wait_for("body:not(:has(.notice))").await.map(drop)
}

#[tokio::test]
async fn storage_that_is_forbidden_is_survived() -> Result<()> {
    const FORBID: &str = "Object.defineProperty(window, 'localStorage', {
        get() { throw new DOMException('forbidden', 'SecurityError'); },
    });";
    visit("storage-forbidden", Visit::default(), async |page| {
        assert_works_with_notice(page, FORBID, "cannot be saved").await?;
        page.assert_accessible().await?;
        dismiss(page).await
    })
    .await
}

#[tokio::test]
async fn the_warning_of_full_storage_goes_once_there_is_room() -> Result<()> {
    const FILL: &str = "const { setItem } = Storage.prototype;
        Storage.prototype.setItem = function (key, text) {
            if (!window.hasRoom) throw new DOMException('full', 'QuotaExceededError');
            setItem.call(this, key, text);
        };";
    visit("storage-freed", Visit::default(), async |page| {
        assert_works_with_notice(page, FILL, "cannot be saved").await?;
        page.run("window.hasRoom = true;").await?;
        lesson::complete_step(page).await?;
        page.wait_for("body:not(:has(.notice))").await.map(drop)
    })
    .await
}

#[tokio::test]
async fn storage_that_is_full_or_corrupt_is_survived() -> Result<()> {
    const FILL: &str = "Storage.prototype.setItem = () => {
        throw new DOMException('full', 'QuotaExceededError');
    };";
    for (break_storage, expected_text, keeps_progress) in [
        (
            r#"localStorage['/faultline.progress'] = '{"05-sharding": [null]}';"#,
            "could not be read",
            true,
        ),
        (
            r"localStorage['faultline.theme'] = '\0\uffff';",
            "could not be read",
            true,
        ),
        (FILL, "cannot be saved", false),
    ] {
        visit("storage-broken", Visit::default(), async |page| {
            assert_works_with_notice(page, break_storage, expected_text).await?;
            dismiss(page).await?;
            if keeps_progress {
                has_stored_progress(page, &["05-sharding"]).await?;
            }
            Ok(())
        })
        .await
        .with_context(|| break_storage.to_owned())?;
    }
    Ok(())
}

/// Fails unless the storage, and not just the open page, has steps done in each of these lessons.
async fn has_stored_progress(page: &Page, slugs: &[&str]) -> Result<()> {
    // On this event, the page replaces its own progress with what is stored.
    page.run("dispatchEvent(new Event('storage'));").await?;
    route::home(page).await?;
    for slug in slugs {
        let tile = format!("[data-lesson='{slug}']");
        page.wait_for_text(&tile, "steps done").await?;
    }
    Ok(())
}

/// Two tabs of one browser do not overwrite each other's progress.
#[tokio::test]
async fn two_tabs_keep_what_both_have_done() -> Result<()> {
    visit("two-tabs", Visit::default(), async |page| {
        lesson::open(page, SHARDING).await?;
        let first = page.client.window().await?;
        let second = page.client.new_window(true).await?.handle;
        page.client.switch_to_window(second).await?;
        page.resize(1280, 800).await?;
        lesson::open(page, "#/08-gossip").await?;
        lesson::complete_step(page).await?;
        page.client.switch_to_window(first).await?;
        lesson::complete_step(page).await?;
        has_stored_progress(page, &["05-sharding", "08-gossip"]).await
    })
    .await
}
