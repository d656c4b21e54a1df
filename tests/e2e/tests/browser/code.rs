//! Learner code: written in the page, run, stopped, shared.

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::fantoccini::actions::{InputSource as _, KeyAction, KeyActions};
use faultline_e2e::{Page, Visit, eventually, visit};
use serde_json::{Value, json};

use super::charts;
use super::link::replay;
use super::support::clock;
use super::support::keyboard::{Key, has_focus, press, tab_to};
use super::support::lesson::{self, metric, open_panel};
use super::support::run::copy_share_link;
use super::support::saved;

/// The lessons in which a hash and a policy are written.
pub const HASH: &str = "#/13-hash";
const POLICY: &str = "#/14-policy";
/// The lesson in which the first data centre is built, at the step that reveals its program.
const SERVER: &str = "#/20-one-server?step=machines";
const LARGE_SCREEN: Visit = Visit {
    folder: None,
    base: "/",
    size: (1440, 900),
    dark: false,
    reduced_motion: false,
    at_start: false,
    stores_offline_copy: false,
    has_tools: true,
};
/// The learner's own hash, which spreads the keys differently from the starter.
const OWN_HASH: &str = "def hash(key): return ord(key[4])";
/// Beside the stage, the editor loads by itself after a timer of at least this length.
const EDITOR_TIMER_MS: u32 = 2_000;

/// Holds back requests to the workers until `sendOrders()` is called, so that their work cannot
/// finish.
const HOLD_WORKER_REQUESTS: &str = "const { postMessage } = Worker.prototype;
    window.orders = [];
    Worker.prototype.postMessage = function (...values) {
        orders.push(() => postMessage.apply(this, values));
    };
    window.sendOrders = () => {
        Worker.prototype.postMessage = postMessage;
        for (const send of orders) send();
    };";

/// The text in the editor.
pub async fn editor_text(page: &Page) -> Result<String> {
    let script = "const root = document.getElementById('code-editor')?.shadowRoot;
        const lines = root ? [...root.querySelectorAll('.cm-line')] : [];
        return lines.map((line) => line.textContent).join('\\n');";
    Ok(page
        .run(script)
        .await?
        .as_str()
        .unwrap_or_default()
        .to_owned())
}

/// Moves the pointer over the plain text area, if it is still there, so that the editor replaces it
/// at once.
async fn trigger_editor_load(page: &Page) -> Result<()> {
    let script = "document.getElementById('code-text')
        ?.dispatchEvent(new PointerEvent('pointermove', { bubbles: true }));";
    page.run(script).await.map(drop)
}

/// Waits until the editor is there, with some words in it.
pub async fn until_editor_has(page: &Page, expected_text: &str) -> Result<()> {
    trigger_editor_load(page).await?;
    eventually(async || {
        let found = editor_text(page).await?;
        ensure!(
            !found.is_empty() && found.contains(expected_text),
            "the editor has {found:?}"
        );
        Ok(())
    })
    .await
}

/// Types a program over the one in the editor, as a person does.
pub async fn write(page: &Page, program: &str) -> Result<()> {
    until_editor_has(page, "").await?;
    page.run(
        "document.getElementById('code-editor').shadowRoot.querySelector('.cm-content').focus();",
    )
    .await?;
    type_in_focused_editor(page, program).await
}

/// Pastes a program over the one in the editor, which would indent typed lines by itself.
pub async fn paste(page: &Page, program: &str) -> Result<()> {
    let content =
        "document.getElementById('code-editor')?.shadowRoot?.querySelector('.cm-content')";
    trigger_editor_load(page).await?;
    page.until(content).await?;
    page.run(&format!("{content}.focus();")).await?;
    with_control(page, 'a').await?;
    press(page, [Key::Backspace.into()]).await?;
    let script = format!(
        "const clipboardData = new DataTransfer();
        clipboardData.setData('text/plain', {});
        {content}.dispatchEvent(new ClipboardEvent('paste', {{ clipboardData }}));",
        Value::from(program)
    );
    page.run(&script).await.map(drop)
}

/// Presses a key together with Ctrl.
async fn with_control(page: &Page, value: char) -> Result<()> {
    let control = Key::Control.into();
    let keys = KeyActions::new("keyboard".to_owned())
        .then(KeyAction::Down { value: control })
        .then(KeyAction::Down { value })
        .then(KeyAction::Up { value })
        .then(KeyAction::Up { value: control });
    Ok(page.client.perform_actions(keys).await?)
}

/// Runs what is in the editor that has the focus.
pub async fn run_by_keys(page: &Page) -> Result<()> {
    with_control(page, Key::Enter.into()).await
}

/// Types a program over the one in the editor that has the focus.
async fn type_in_focused_editor(page: &Page, program: &str) -> Result<()> {
    with_control(page, 'a').await?;
    press(page, program.chars()).await?;
    let found = editor_text(page).await?;
    ensure!(found == program, "typed {program:?}, there is {found:?}");
    Ok(())
}

/// The tab's status message for the last run.
async fn status(page: &Page) -> Result<String> {
    lesson::content(page, "#code-said").await
}

/// Waits until the tab's status message contains some words.
pub async fn until_status_has(page: &Page, expected_text: &str) -> Result<()> {
    eventually(async || {
        let status = status(page).await?;
        ensure!(
            status.contains(expected_text),
            "it should say {expected_text:?}, but says {status:?}"
        );
        Ok(())
    })
    .await
}

/// Checks that a click is handled and frames are drawn, while `running` shows that a program runs.
/// A page that waited for the program could do neither until that had ended.
async fn assert_responsive(page: &Page, running: &str) -> Result<()> {
    let script = format!(
        "document.getElementById('more-help').click();
        const dialog = () => document.querySelector('dialog[open]');
        do await new Promise(requestAnimationFrame); while (!dialog());
        dialog().close();
        return Boolean({running});"
    );
    let still_runs = page.run(&script).await?;
    ensure!(still_runs == true, "the click was answered after the run");
    Ok(())
}

/// The figures of the learner's pane.
async fn figures(page: &Page) -> Result<Vec<String>> {
    let mut found = Vec::new();
    for name in ["chi_square", "avalanche", "node.A.keys", "node.D.keys"] {
        found.push(metric(page, "yours", name).await?);
    }
    Ok(found)
}

/// Opens an address of the lesson on hashes, and returns the figures that it opens with.
async fn open_hash(page: &Page, address: &str) -> Result<Vec<String>> {
    lesson::open_with_figures(page, address).await?;
    page.wait_for("td[data-metric='chi_square']").await?;
    figures(page).await
}

/// Pastes a program, and runs it with the button.
async fn run(page: &Page, program: &str) -> Result<()> {
    paste(page, program).await?;
    page.click("#code-run").await?;
    until_status_has(page, "Ran in").await
}

/// The page's timers are held, so only the pointer can have made the editor load.
async fn the_editor_loads_as_soon_as_the_pointer_is_over_it(page: &Page) -> Result<()> {
    page.wait_for("#code-text").await?;
    let script = "const scripts = () => document.querySelectorAll('#code-editor-script').length;
        const field = document.getElementById('code-text'), counts = [scripts()];
        for (const move of [1, 2]) {
            field.dispatchEvent(new PointerEvent('pointermove', { bubbles: true }));
            await new Promise((resolve) => setTimeout(resolve));
            counts.push(scripts());
        }
        return counts;";
    let counts = page.run(script).await?;
    ensure!(counts == json!([0, 1, 1]), "scripts: {counts}");
    clock::release_timers(page).await?;
    until_editor_has(page, "").await
}

async fn an_error_is_reported_with_its_line_and_nothing_is_lost(page: &Page) -> Result<()> {
    let before = figures(page).await?;
    let program = "def hash(key): return key.nosuch";
    tab_to(page, "#code-editor").await?;
    type_in_focused_editor(page, program).await?;
    run_by_keys(page).await?;
    until_status_has(page, "Line 1, column 23: AttributeError: 'str' object").await?;
    ensure!(figures(page).await? == before, "the run has changed");
    ensure!(editor_text(page).await? == program, "the text has changed");
    // The error stays after the editor has checked the text, which finds nothing wrong.
    clock::after_timers(page, 1_000).await?;
    until_status_has(page, "has no attribute 'nosuch'").await?;
    page.assert_accessible().await?;

    // The error is in a live region, and the editor keeps the focus.
    let live = "return document.getElementById('code-said').getAttribute('role');";
    ensure!(
        page.run(live).await? == "status",
        "the error is not announced"
    );
    press(page, ['x', Key::Backspace.into()]).await?;
    // F8 selects the error, so the next key replaces it.
    press(page, [Key::Home.into(), Key::F8.into(), 'z']).await?;
    let found = editor_text(page).await?;
    ensure!(
        found == "def hash(key): return z",
        "F8 does not select what is wrong: {found:?}"
    );
    Ok(())
}

async fn a_run_changes_the_figures_and_the_picture(page: &Page) -> Result<()> {
    let before = figures(page).await?;
    let pictures = lesson::moment(page).await?.pictures;
    type_in_focused_editor(page, OWN_HASH).await?;
    run_by_keys(page).await?;
    until_status_has(page, "Ran in").await?;
    ensure!(figures(page).await? != before, "the figures stay");
    let moment = lesson::moment(page).await?;
    ensure!(moment.pictures != pictures, "the picture stays");
    // Tab indents; after Escape it moves on.
    press(page, [Key::Escape.into(), Key::Tab.into()]).await?;
    ensure!(
        !has_focus(page, "#code-editor").await?,
        "the focus is trapped"
    );
    page.assert_accessible().await
}

/// Shares the run, and returns the link's fragment.
async fn the_command_line_replays_the_link(page: &Page) -> Result<String> {
    let fingerprint = lesson::fingerprint(page).await?;
    let link = copy_share_link(page).await?;
    press(page, [Key::Escape.into()]).await?;
    let native = replay(&link)?;
    ensure!(
        native["fingerprint"] == fingerprint.as_str(),
        "the page has {fingerprint}, faultline replay {link} has {}",
        native["fingerprint"]
    );
    Ok(link[link.find('#').context("no fragment")?..].to_owned())
}

/// Neither Reset nor closing the page loses the learner's program, and the program that is shown is
/// the one that runs.
async fn the_program_survives_reset_and_reload(page: &Page) -> Result<()> {
    let own_figures = figures(page).await?;
    page.click("#code-reset").await?;
    until_editor_has(page, "return len(key)\n").await?;
    open_hash(page, HASH).await?;
    until_editor_has(page, "").await?;
    let list = page.wait_for("#code-load").await?;
    list.select_by_label("Your latest code").await?;
    until_editor_has(page, OWN_HASH).await?;
    page.click("#code-run").await?;
    until_status_has(page, "Ran in").await?;
    ensure!(figures(page).await? == own_figures, "other figures");
    Ok(())
}

/// The editor replaces a plain text area, in which somebody may be typing. Expects the page's
/// timers to be held.
async fn typing_continues_when_the_editor_loads(page: &Page) -> Result<()> {
    page.wait_for("#code-text").await?;
    let start = "const field = document.getElementById('code-text');
        field.focus();
        field.setSelectionRange(0, 0);
        return document.getElementById('code-editor').shadowRoot === null;";
    ensure!(
        page.run(start).await? == true,
        "the editor is there at once"
    );
    press(page, "# a".chars()).await?;
    // Without a pointer nearby, the editor loads on a timer.
    clock::release_timers(page).await?;
    page.until("document.getElementById('code-editor').shadowRoot")
        .await?;
    until_editor_has(page, "# a").await?;
    press(page, "b ".chars()).await?;
    until_editor_has(page, "# ab ").await
}

async fn a_long_program_is_stopped_while_the_page_answers(page: &Page) -> Result<()> {
    // Each call stays within the per-call limit, but a thousand keys take very long.
    let program = "def hash(key):\n    n = 0\n    while n < 200_000:\n        n += 1\n    return n";
    paste(page, program).await?;
    page.click("#code-run").await?;
    page.wait_for("#code-said progress").await?;
    assert_responsive(page, "document.querySelector('#code-said progress')").await?;
    page.run("document.getElementById('code-stop').click()")
        .await?;
    until_status_has(page, "Stopped.").await?;
    ensure!(editor_text(page).await? == program, "the text has changed");
    // The next run works.
    run(page, "def hash(key): return 7").await?;
    let keys = metric(page, "yours", "node.D.keys").await?;
    ensure!(keys == "1000", "node D has {keys} keys");
    Ok(())
}

#[tokio::test]
async fn a_hash_is_written_by_keyboard_fixed_shared_and_saved() -> Result<()> {
    let mut shared: Option<(String, Vec<String>)> = None;
    visit("code-made", LARGE_SCREEN, async |page| {
        clock::hold_timers(page, EDITOR_TIMER_MS).await?;
        let starter = open_hash(page, HASH).await?;
        ensure!(
            starter[2..] == ["0", "900"],
            "the length of the keys gives {starter:?}"
        );
        the_editor_loads_as_soon_as_the_pointer_is_over_it(page)
            .await
            .context("pointing at the field")?;
        an_error_is_reported_with_its_line_and_nothing_is_lost(page)
            .await
            .context("a wrong program")?;
        a_run_changes_the_figures_and_the_picture(page)
            .await
            .context("the mended program")?;
        let link = the_command_line_replays_the_link(page).await;
        shared = Some((link.context("sharing")?, figures(page).await?));
        the_program_survives_reset_and_reload(page)
            .await
            .context("coming back")
    })
    .await?;

    let (link, original_figures) = shared.context("no link")?;
    visit("code-opened", LARGE_SCREEN, async |page| {
        clock::hold_timers(page, EDITOR_TIMER_MS).await?;
        let reopened_figures = open_hash(page, &link).await?;
        ensure!(
            reopened_figures == original_figures,
            "made with {original_figures:?}, opened with {reopened_figures:?}"
        );
        typing_continues_when_the_editor_loads(page)
            .await
            .context("writing early")?;
        a_long_program_is_stopped_while_the_page_answers(page)
            .await
            .context("stopping a program")
    })
    .await
}

/// A data centre with one server, which receives `rate` users a second.
fn server(rate: u32) -> String {
    format!("db = Database(); w = Worker(db); sim = Simulation(w); sim.run({rate})")
}

async fn the_program_comes_with_the_step_that_quotes_it(page: &Page) -> Result<()> {
    lesson::open(page, "#/20-one-server").await?;
    page.wait_for("#program[hidden]").await?;
    lesson::open_with_figures(page, SERVER).await?;
    until_editor_has(page, "Database()").await?;
    page.until(
        "[...document.getElementById('code-editor').shadowRoot.querySelectorAll('.cm-quoted')]
            .map((quote) => quote.textContent).join('') === 'db = Database()w = Worker(db)'",
    )
    .await
    .map(drop)
}

async fn an_overflow_leads_to_its_moment_and_a_node_to_its_line(page: &Page) -> Result<()> {
    run(page, &server(40)).await?;
    page.run("document.activeElement.blur()").await?;
    lesson::seek_to_end(page).await?;
    let score = lesson::content(page, "td[data-metric='score']").await?;
    ensure!(score == "0", "too many are served: {score}");
    page.click(".broken").await?;
    lesson::until_paused(page).await?;
    let time = lesson::time(page).await?;
    ensure!(time.starts_with("0."), "the line is full at {time}");
    page.wait_for("#stage [aria-label*='queue overflowed']")
        .await?;

    page.run("document.querySelector(\"#stages .target[aria-label^='W1']\").click()")
        .await?;
    let highlighted_line = "return document.getElementById('code-editor').shadowRoot
        .querySelector('.cm-lit')?.textContent;";
    ensure!(page.run(highlighted_line).await? == server(40).as_str());
    Ok(())
}

async fn the_best_design_outlasts_the_page(page: &Page) -> Result<()> {
    run(page, &server(22)).await?;
    let best = "#code-designs .best td:nth-child(2)";
    page.wait_for_text(best, "22").await?;
    lesson::open(page, SERVER).await?;
    page.wait_for_text(best, "22").await.map(drop)
}

async fn many_runs_match_the_command_line(page: &Page) -> Result<()> {
    lesson::follow(page, POLICY).await?;
    page.wait_for("td[data-metric='latency_ms_p95']").await?;
    // Seek to the end first, because a saved run includes its cursor.
    lesson::seek_to_end(page).await?;
    open_panel(page, "#tab-charts").await?;
    page.wait_for("#chart-metric").await?;
    page.run(HOLD_WORKER_REQUESTS).await?;
    charts::check_many_runs(page, "latency_ms_p95", async |page| {
        page.until("orders.length > 0").await?;
        assert_responsive(
            page,
            "!document.querySelector('#many-said').textContent.includes('20 runs with')",
        )
        .await?;
        page.run("sendOrders();").await.map(drop)
    })
    .await
}

#[tokio::test]
async fn a_data_centre_is_fixed_and_saved_and_a_policy_is_run_many_times() -> Result<()> {
    visit("code-server", LARGE_SCREEN, async |page| {
        saved::intercept_downloads(page).await?;
        the_program_comes_with_the_step_that_quotes_it(page)
            .await
            .context("the quoted lines")?;
        page.wait_for("td[data-metric='score']").await?;
        an_overflow_leads_to_its_moment_and_a_node_to_its_line(page)
            .await
            .context("too much traffic")?;
        the_best_design_outlasts_the_page(page)
            .await
            .context("the mended data centre")?;
        many_runs_match_the_command_line(page)
            .await
            .context("many runs of a policy")
    })
    .await
}
