//! The page that tests a WASI module, and steps through its run or a recording.

use std::fs;
use std::path::Path;

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::{Page, Visit, visit};
use serde_json::Value;

use super::support::cli::faultline_output;
use super::support::course::checkout;
use super::support::keyboard::press;
use super::support::{lesson, route, saved};

const VERDICT: &str = "#test-verdict";
const MESSAGE: &str = "#test-message";
const REPORT: &str = "document.querySelector('#test-report')?.contentDocument";
const REPORTED_FINGERPRINT: &str =
    "return document.querySelector('#test-report').dataset.fingerprint;";

/// A module that passes without faults, and loses values in a partition.
fn module() -> Result<Vec<u8>> {
    Ok(wat::parse_file(checkout().join(
        "crates/tester/wasi/tests/nodes/broadcast-no-retry.wat",
    ))?)
}

async fn drop_bytes(page: &Page, name: &str, bytes: &[u8]) -> Result<()> {
    drop_on(page, "document", name, bytes).await
}

async fn drop_on(page: &Page, document: &str, name: &str, bytes: &[u8]) -> Result<()> {
    let script = format!(
        "const dataTransfer = new DataTransfer();
        const {{ File }} = {document}.defaultView;
        dataTransfer.items.add(new File([new Uint8Array({bytes:?})], {name:?}));
        {document}.body.dispatchEvent(new DragEvent('drop', {{ dataTransfer, bubbles: true }}));"
    );
    page.run(&script).await.map(drop)
}

/// Starts a test with these fields of the form.
async fn start(page: &Page, fields: &[(&str, &str)]) -> Result<()> {
    page.wait_for("#test-form:not([hidden])").await?;
    for (name, value) in fields {
        let script = format!(
            "const field = document.getElementById('test-{name}');
            field.value = {value:?};
            field.dispatchEvent(new Event('change', {{ bubbles: true }}));"
        );
        page.run(&script).await?;
    }
    page.click("#test-run").await
}

async fn until_reported(page: &Page, expected_text: &str) -> Result<()> {
    page.until(&format!(
        "document.querySelector('#test-activity[hidden]') && {REPORT}?.readyState === 'complete'
            && {REPORT}.querySelector('#step')
            && {REPORT}.querySelector('#verdict').textContent.includes({expected_text:?})"
    ))
    .await
}

async fn step_through(page: &Page) -> Result<()> {
    page.run(&format!("{REPORT}.querySelector('#step').click();"))
        .await?;
    page.wait_for(VERDICT).await.map(drop)
}

/// Drops a module on the tester's page, and waits for the form.
pub async fn give_module(page: &Page) -> Result<()> {
    drop_bytes(page, "node.wasm", &module()?).await?;
    page.wait_for("#test-form:not([hidden])").await.map(drop)
}

/// Tests that module, and puts its run on the stage.
pub async fn stage_module(page: &Page) -> Result<()> {
    give_module(page).await?;
    start(page, &[("preset", "3c: Broadcast with partitions")]).await?;
    until_reported(page, "").await?;
    step_through(page).await
}

/// Runs three seeds of challenge 3c on the command line, and returns the recording of the failure.
fn test_natively() -> Result<Vec<u8>> {
    let store = Path::new(env!("CARGO_TARGET_TMPDIR")).join("node-module");
    let _ = fs::remove_dir_all(&store);
    fs::create_dir_all(&store)?;
    fs::write(store.join("node.wasm"), module()?)?;
    let command = "test -w broadcast --node-count 5 --time-limit 20 --rate 10 \
                   --nemesis partition --test-count 3";
    let [bin, folder] = [&store.join("node.wasm"), &store].map(|path| path.display().to_string());
    let arguments = command
        .split(' ')
        .chain(["--bin", &bin, "--store", &folder]);
    let output = faultline_output(&arguments.collect::<Vec<_>>())?;
    ensure!(output.status.code() == Some(1), "{output:?}");
    Ok(fs::read(store.join("latest/run.faultline"))?)
}

async fn last_fingerprint(page: &Page) -> Result<String> {
    lesson::seek_to_end(page).await?;
    lesson::open_panel(page, "#tab-figures").await?;
    lesson::fingerprint(page).await
}

/// Returns the fingerprint of the run that the report is about.
async fn a_module_dropped_on_the_home_page_is_tested(page: &Page) -> Result<Value> {
    page.open("#/").await?;
    page.wait_for("#begin").await?;
    drop_bytes(page, "node.wasm", &module()?).await?;
    let fields = [("preset", "3c: Broadcast with partitions"), ("seeds", "3")];
    start(page, &fields).await?;
    until_reported(page, "of 3 runs").await?;
    let (name, html) = saved::download_by_clicking(page, "#test-save-report").await?;
    ensure!(name == "report.html" && html.contains("<style>"), "{name}");
    page.run(REPORTED_FINGERPRINT).await
}

/// The history checker's page takes most dropped files for itself, but must pass on a recording.
async fn a_recording_opens_and_cannot_be_changed(page: &Page, recording: &[u8]) -> Result<()> {
    route::go(page, "#/history").await?;
    page.wait_for("#history-example").await?;
    drop_bytes(page, "run.faultline", recording).await?;
    let verdict = page.wait_for_text(VERDICT, "A recording of").await?;
    ensure!(verdict.contains("Failed"), "{verdict}");
    press(page, ['j']).await?;
    page.wait_for_text("#refused", ".wasm module")
        .await
        .map(drop)
}

async fn a_recording_is_shared_as_a_file(page: &Page) -> Result<()> {
    page.click("#share-run").await?;
    let (name, text) = saved::download_by_clicking(page, "#test-save-run").await?;
    ensure!(
        name == "run.faultline" && text.starts_with("faultline-recording"),
        "{name}"
    );
    page.click("#close").await
}

/// The page acts as its own `window.opener`.
async fn the_opener_can_hand_over_a_recording_but_not_a_module(
    page: &Page,
    recording: &[u8],
) -> Result<()> {
    let opener = "window.opener = window;
        addEventListener('message', ({ data }) => window.heard = data.type);";
    page.before_load(opener).await?;
    page.open("#/test").await?;
    page.until("window.heard === 'faultline-ready'").await?;
    let send = |bytes: &[u8]| {
        format!(
            "const bytes = new Uint8Array({bytes:?});
            postMessage({{ type: 'faultline-recording', bytes, moment: 1.5e9 }});"
        )
    };
    page.run(&send(&module()?)).await?;
    page.wait_for_text(MESSAGE, "not a recording").await?;
    page.run(&send(recording)).await?;
    page.wait_for_text("[data-time]", "1.5").await.map(drop)
}

#[tokio::test]
async fn a_module_fails_and_shrinks_exactly_as_in_the_command_lines_recording() -> Result<()> {
    let recording = test_natively()?;
    visit("node-module", Visit::default(), async |page| {
        saved::intercept_downloads(page).await?;
        let reported = a_module_dropped_on_the_home_page_is_tested(page)
            .await
            .context("testing the module")?;
        a_recording_opens_and_cannot_be_changed(page, &recording)
            .await
            .context("opening the recording")?;
        assert_eq!(reported, last_fingerprint(page).await?, "the recording");
        a_recording_is_shared_as_a_file(page)
            .await
            .context("sharing")?;

        drop_bytes(page, "node.wasm", &module()?).await?;
        page.wait_for_text(VERDICT, "it runs again").await?;
        assert_eq!(reported, last_fingerprint(page).await?, "its module");
        the_opener_can_hand_over_a_recording_but_not_a_module(page, &recording)
            .await
            .context("opened by a report")
    })
    .await
}

async fn a_lost_run_and_bad_files_are_explained(page: &Page) -> Result<()> {
    page.open("#/test?step=run").await?;
    page.wait_for_text(MESSAGE, "not kept in its address")
        .await?;
    page.wait_for("#test-choose").await?;
    page.assert_accessible().await?;
    for (name, text, why) in [
        ("empty.wasm", "", "is empty"),
        ("node", "\x7fELF", "Compile your program for WASI"),
        ("cut.wasm", "\0asm\x01\0\0\0\x01", "Could not open cut.wasm"),
        ("run.faultline", "faultline-recording 4\nx", "cut short"),
    ] {
        drop_bytes(page, name, text.as_bytes()).await?;
        page.wait_for_text(MESSAGE, why).await?;
    }
    Ok(())
}

async fn a_long_test_can_be_stopped(page: &Page) -> Result<()> {
    drop_bytes(page, "node.wasm", &module()?).await?;
    let fields = [("preset", "3d, 3e: Efficient broadcast"), ("seeds", "1000")];
    start(page, &fields).await?;
    page.click("#test-stop").await?;
    page.wait_for_text(MESSAGE, "Stopped").await?;
    page.assert_accessible().await
}

async fn a_module_dropped_on_its_report_is_tested_with_the_same_settings(
    page: &Page,
) -> Result<()> {
    let preset = ("preset", "3b: Broadcast on five nodes");
    start(page, &[preset, ("time", "5"), ("seeds", "1")]).await?;
    until_reported(page, "no anomaly").await?;
    let first = page.run(REPORTED_FINGERPRINT).await?;
    drop_on(page, REPORT, "rebuilt.wasm", &module()?).await?;
    page.wait_for_text("#test-name", "rebuilt.wasm").await?;
    until_reported(page, "no anomaly").await?;
    ensure!(
        page.run(REPORTED_FINGERPRINT).await? == first,
        "it is another run"
    );
    Ok(())
}

async fn a_fault_by_hand_runs_the_module_again_and_can_be_undone(page: &Page) -> Result<()> {
    step_through(page).await?;
    lesson::seek(page, 2_000).await?;
    page.wait_for_text("#test-log", "stored").await?;
    page.assert_accessible().await?;

    lesson::open_panel(page, "#panel-faults").await?;
    lesson::choose_command(page, "isolate").await?;
    page.click("[data-command^='isolate'] button").await?;
    page.wait_for_text(VERDICT, "Never repaired: n0").await?;
    lesson::seek(page, 4_000).await?;
    press(page, ['j']).await?;
    page.wait_for_text(VERDICT, "Failed").await?;
    page.click("#undo").await?;
    page.click("#undo").await?;
    page.wait_for_text(VERDICT, "Passed").await?;
    lesson::seek(page, 0).await?;
    page.wait_for_text("#test-log", "Nothing has been logged yet")
        .await?;
    page.click("#test-back").await?;
    until_reported(page, "no anomaly").await
}

#[tokio::test]
async fn after_bad_files_and_a_stopped_test_a_module_is_broken_by_hand() -> Result<()> {
    visit("node-fault", Visit::default(), async |page| {
        a_lost_run_and_bad_files_are_explained(page)
            .await
            .context("refusals")?;
        a_long_test_can_be_stopped(page).await.context("stopping")?;
        a_module_dropped_on_its_report_is_tested_with_the_same_settings(page)
            .await
            .context("a rebuilt module")?;
        a_fault_by_hand_runs_the_module_again_and_can_be_undone(page)
            .await
            .context("a fault by hand")
    })
    .await
}
