//! Sharing: files that are saved, opened again, and read by other programs; the embedded stage.

use std::fs;
use std::path::Path;

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::{Page, Visit, eventually, visit};
use serde_json::json;

use super::link::replay;
use super::support::keyboard::{Key, press};
use super::support::lesson::{self, Moment, SHARDING};
use super::support::run::make_a_run;
use super::support::{clock, route, saved};

/// Opens the share dialog.
async fn share(page: &Page) -> Result<()> {
    page.run("document.activeElement.blur()").await?;
    press(page, ['s']).await?;
    page.wait_for("#save-run").await?;
    Ok(())
}

/// Waits until the page shows this moment.
async fn until_moment_is(page: &Page, expected: &Moment) -> Result<()> {
    eventually(async || {
        page.wait_for("[data-fingerprint=run]").await?;
        lesson::until_shown(page).await?;
        let found = lesson::moment(page).await?;
        ensure!(found == *expected, "{found:?} is not {expected:?}");
        Ok(())
    })
    .await
}

/// Drops a file onto the page.
pub async fn drop_file(page: &Page, name: &str, text: &str) -> Result<()> {
    let script = format!(
        "const data = new DataTransfer();
        data.items.add(new File([{}], {}, {{ type: 'application/json' }}));
        for (const type of ['dragover', 'drop'])
            document.getElementById('main').dispatchEvent(
                new DragEvent(type, {{ dataTransfer: data, bubbles: true, cancelable: true }}));",
        json!(text),
        json!(name)
    );
    page.run(&script).await?;
    Ok(())
}

#[tokio::test]
async fn a_run_is_saved_exported_and_embedded_and_its_file_opens_elsewhere() -> Result<()> {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join("saved-run.json");
    let mut saved_moment = None;
    visit("share-saved", Visit::default(), async |page| {
        saved::intercept_downloads(page).await?;
        make_a_run(page).await?;
        let moment = lesson::moment(page).await?;
        refuses_other_files(page, &moment)
            .await
            .context("odd files")?;
        share(page).await?;
        page.wait_for("#link").await?;
        page.assert_accessible().await?;
        save_the_run(page, &path).await.context("the run file")?;
        save_pictures(page).await.context("pictures")?;
        save_an_animation(page).await.context("the animation")?;
        save_a_shiviz_log(page).await.context("the ShiViz log")?;
        save_data(page).await.context("metrics and events")?;
        embed(page, &moment).await.context("the frame")?;
        embed_in_slides(page).await.context("the slides")?;
        saved_moment = Some(moment);
        Ok(())
    })
    .await?;
    let moment = saved_moment.context("no run")?;

    let native = replay(&path.to_string_lossy())?;
    ensure!(
        native["fingerprint"] == moment.fingerprint.as_str(),
        "{native}"
    );

    visit("share-opened", Visit::default(), async |page| {
        lesson::open_with_figures(page, SHARDING).await?;
        share(page).await?;
        let field = page.wait_for("#open-run").await?;
        field.send_keys(&path.to_string_lossy()).await?;
        until_moment_is(page, &moment)
            .await
            .context("the chosen file")?;
        // A fresh page has yet to load the part that reads files.
        page.open("").await?;
        page.wait_for("#begin").await?;
        drop_file(page, "run.json", &fs::read_to_string(&path)?).await?;
        until_moment_is(page, &moment)
            .await
            .context("the dropped file")
    })
    .await
}

/// A file that is not a run file is refused with a reason, and leaves the run as it is.
async fn refuses_other_files(page: &Page, before: &Moment) -> Result<()> {
    let other = r#"{"product":"Faultline","version":1,"system":"none","seed":1}"#;
    for (text, why) in [
        ("no json at all", "is not a run file"),
        ("{\"product\":\"Faultline\",\"version\":9}", "newer"),
        (other, "no lesson here"),
        ("<script>alert(1)</script>", "is not a run file"),
    ] {
        drop_file(page, "odd.json", text).await?;
        page.wait_for_text(".notice", why).await?;
        page.click("#dismiss").await?;
    }
    let after = lesson::moment(page).await?;
    ensure!(after == *before, "{before:?} has changed to {after:?}");
    Ok(())
}

async fn save_the_run(page: &Page, path: &Path) -> Result<()> {
    let (name, file) = saved::download_by_clicking(page, "#save-run").await?;
    ensure!(name == "faultline-sharding-seed42-run.json", "{name}");
    page.wait_for_text("#saved", &name).await?;
    Ok(fs::write(path, file)?)
}

async fn save_pictures(page: &Page) -> Result<()> {
    let (name, svg) = saved::download_by_clicking(page, "#save-svg").await?;
    ensure!(name.starts_with("faultline-sharding-seed42-"), "{name}");
    let script = format!(
        "const svg = new DOMParser().parseFromString({}, 'image/svg+xml');
        return [svg.querySelector('parsererror')?.textContent ?? null,
            [...svg.querySelectorAll('text')].map((text) => text.textContent)];",
        json!(svg)
    );
    let result = page.run(&script).await?;
    ensure!(result[0].is_null(), "{}", result[0]);
    let texts = result[1].to_string();
    for node in ["Node A", "Node B", "Node C", "Node D"] {
        ensure!(
            texts.contains(&format!("\"{node}\"")),
            "{node} is not in {texts}"
        );
    }

    let (name, _) = saved::download_by_clicking(page, "#save-png").await?;
    ensure!(name.ends_with(".png"), "{name}");
    let script = "const done = arguments[0];
        createImageBitmap(window.saved.at(-1)[1]).then(
            (image) => done([image.width, image.height]), done);";
    let size = page.client.execute_async(script, Vec::new()).await?;
    ensure!(size[0].as_u64() > Some(2_000), "{size}");
    Ok(())
}

/// Saves a GIF, and checks that the browser's own decoder can read it.
async fn save_an_animation(page: &Page) -> Result<()> {
    const READ: &str = "const blob = window.saved.at(-1)[1];
        const decoder = new ImageDecoder({ type: blob.type, data: await blob.arrayBuffer() });
        const { image } = await decoder.decode({ frameIndex: 20 });
        return [image.displayWidth, decoder.tracks.selectedTrack.repetitionCount === Infinity];";
    page.click("#save-results-gif").await?;
    page.until("window.saved.at(-1)[0].endsWith('.gif')")
        .await?;
    assert_eq!(page.run(READ).await?, json!([1280, true]));
    Ok(())
}

/// Saves a ShiViz log, and parses it as ShiViz does, in JavaScript.
async fn save_a_shiviz_log(page: &Page) -> Result<()> {
    const READ: &str = r"
        const [parser, log] = (await window.saved.at(-1)[1].text()).split('\n\n');
        const found = [...log.matchAll(new RegExp(`^${parser}$`, 'gm'))];
        const own = {};
        let faults = 0;
        for (const { host, clock } of found.map((match) => match.groups)) {
            own[host] = (own[host] ?? 0) + 1;
            if (JSON.parse(clock)[host] !== own[host]) faults += 1;
        }
        return [found.length, log.trim().split('\n').length / 2, faults];";
    saved::download_by_clicking(page, "#save-shiviz").await?;
    let result = page.run(READ).await?;
    ensure!(result[0] == result[1] && result[2] == 0, "{result}");
    ensure!(result[0].as_u64() > Some(100), "{result}");
    Ok(())
}

async fn save_data(page: &Page) -> Result<()> {
    for (button, ending) in [
        ("#save-csv", "-figures.csv"),
        ("#save-json", "-figures.json"),
        ("#save-jsonl", "-events.jsonl"),
    ] {
        let (name, text) = saved::download_by_clicking(page, button).await?;
        ensure!(name.ends_with(ending) && !text.is_empty(), "{name}");
    }
    let field = page.wait_for("#save-every").await?;
    field.clear().await?;
    field.send_keys("soon\t").await?;
    page.click("#save-csv-over-time").await?;
    page.wait_for_text("#saved", "soon").await.map(drop)
}

/// Opens the address in the dialog's frame, which shows the stage alone.
async fn embed(page: &Page, moment: &Moment) -> Result<()> {
    const SOURCE: &str = "const box = document.createElement('div');
        box.innerHTML = document.getElementById('frame').value;
        return box.firstChild.src;";
    let source = page.run(SOURCE).await?;
    let source = source.as_str().context("no address")?;
    let (_, fragment) = source.split_once('#').context("no fragment")?;
    ensure!(fragment.ends_with("&embed"), "{fragment}");
    lesson::open(page, &format!("#{fragment}")).await?;
    ensure!(lesson::time(page).await? == moment.time, "another moment");
    let others = "return document.querySelectorAll('.sentence, #tools, header').length;";
    ensure!(page.run(others).await? == 0, "more than the stage");
    page.click("#press-back").await?;
    page.assert_accessible().await
}

/// The page stands in for slides around a frame of itself.
async fn embed_in_slides(page: &Page) -> Result<()> {
    const EMBED: &str = "const frame = document.createElement('iframe');
        frame.src = '?slide#/09-bully?embed&text';
        document.body.prepend(frame);
        addEventListener('keydown', (event) => {
            window.heard = event.key;
            event.stopPropagation();
        }, true);";
    page.run(EMBED).await?;
    page.until("!!frames[0].document.querySelector('.embed #say')")
        .await?;
    page.run("frames[0].document.getElementById('press-play').focus();")
        .await?;
    press(page, [Key::PageDown.into()]).await?;
    page.until("window.heard === 'PageDown' && !document.activeElement.matches('iframe')")
        .await
}

#[tokio::test]
async fn progress_goes_along_as_a_file_and_can_be_forgotten() -> Result<()> {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join("progress.json");
    visit("progress", Visit::default(), async |page| {
        // Stop the home page's animation, which this test does not need.
        clock::stop_frames(page).await?;
        saved::intercept_downloads(page).await?;
        lesson::open(page, SHARDING).await?;
        lesson::complete_step(page).await?;
        route::home(page).await?;
        save_progress(page, &path).await.context("saving")?;
        forget_progress(page).await.context("resetting")?;
        restore_progress(page, &path).await.context("restoring")
    })
    .await
}

async fn save_progress(page: &Page, path: &Path) -> Result<()> {
    page.click("#your-progress").await?;
    page.wait_for("#save-progress").await?;
    page.assert_accessible().await?;
    let (name, file) = saved::download_by_clicking(page, "#save-progress").await?;
    ensure!(name == "faultline-progress.json", "{name}");
    Ok(fs::write(path, file)?)
}

async fn forget_progress(page: &Page) -> Result<()> {
    for button in ["#forget", "#forget-no", "#forget", "#forget-yes"] {
        page.click(button).await?;
    }
    page.wait_for_text("#kept", "Progress reset.").await?;
    let stored = page
        .run("return localStorage.getItem('/faultline.progress');")
        .await?;
    ensure!(stored == "", "{stored} is still there");
    Ok(())
}

async fn restore_progress(page: &Page, path: &Path) -> Result<()> {
    let wrong = path.with_file_name("no-progress.json");
    let text = fs::read_to_string(path)?;
    fs::write(&wrong, text.replace("Faultline progress", "Something"))?;
    for (file, expected_text) in [(&*wrong, "not a Faultline backup"), (path, "1 step done")] {
        let field = page.wait_for("#open-progress").await?;
        field.send_keys(&file.to_string_lossy()).await?;
        page.wait_for_text("#kept", expected_text).await?;
    }
    page.open("").await?;
    page.wait_for_text("[data-lesson='05-sharding']", "steps done")
        .await
        .map(drop)
}
