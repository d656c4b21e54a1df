//! Learner code: written in the page, run, stopped, shared.

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::fantoccini::actions::{InputSource as _, KeyAction, KeyActions};
use faultline_e2e::{Page, Visit, eventually, visit};
use serde_json::Value;

use super::charts;
use super::link::replay;
use super::support::clock;
use super::support::keyboard::{Key, is_on, press, tab_to};
use super::support::lesson::{self, door, metric};
use super::support::run::shared;
use super::support::saved;

/// The lessons in which a hash and a policy are written.
pub const HASH: &str = "#/13-hash";
const POLICY: &str = "#/14-policy";
/// The lesson in which the first data centre is built.
const SERVER: &str = "#/20-one-server";
const ROOMY: Visit = Visit {
    folder: None,
    base: "/",
    size: (1440, 900),
    dark: false,
    still: false,
    at_start: false,
    keeps: false,
    has_tools: true,
};
/// Beside the stage, the editor loads by itself after a timer of at least this length.
const EDITOR_TIMER_MS: u32 = 2_000;

/// Keeps orders from reaching the workers until `sendOrders()`, so that their work cannot end.
const HOLD_ORDERS: &str = "const { postMessage } = Worker.prototype;
    window.orders = [];
    Worker.prototype.postMessage = function (...values) {
        orders.push(() => postMessage.apply(this, values));
    };
    window.sendOrders = () => {
        Worker.prototype.postMessage = postMessage;
        for (const send of orders) send();
    };";

/// The text in the editor.
pub async fn written(page: &Page) -> Result<String> {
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

/// Points at the plain field, if it is still there, so that the editor takes its place at once.
async fn summon_editor(page: &Page) -> Result<()> {
    let script = "document.getElementById('code-text')
        ?.dispatchEvent(new PointerEvent('pointermove', { bubbles: true }));";
    page.run(script).await.map(drop)
}

/// Waits until the editor is there, with some words in it.
pub async fn until_written(page: &Page, words: &str) -> Result<()> {
    summon_editor(page).await?;
    eventually(async || {
        let found = written(page).await?;
        ensure!(
            !found.is_empty() && found.contains(words),
            "the editor has {found:?}"
        );
        Ok(())
    })
    .await
}

/// Types a program over the one in the editor, as a person does.
pub async fn write(page: &Page, program: &str) -> Result<()> {
    until_written(page, "").await?;
    page.run(
        "document.getElementById('code-editor').shadowRoot.querySelector('.cm-content').focus();",
    )
    .await?;
    write_here(page, program).await
}

/// Pastes a program over the one in the editor, which would indent typed lines by itself.
pub async fn paste(page: &Page, program: &str) -> Result<()> {
    let content =
        "document.getElementById('code-editor')?.shadowRoot?.querySelector('.cm-content')";
    summon_editor(page).await?;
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
async fn write_here(page: &Page, program: &str) -> Result<()> {
    with_control(page, 'a').await?;
    press(page, program.chars()).await?;
    let found = written(page).await?;
    ensure!(found == program, "typed {program:?}, there is {found:?}");
    Ok(())
}

/// What the tab says of the last run.
async fn said(page: &Page) -> Result<String> {
    lesson::content(page, "#code-said").await
}

/// Waits until the tab says something.
pub async fn until_said(page: &Page, words: &str) -> Result<()> {
    eventually(async || {
        let said = said(page).await?;
        ensure!(
            said.contains(words),
            "it should say {words:?}, but says {said:?}"
        );
        Ok(())
    })
    .await
}

/// Sees that a click is answered and frames are drawn, while `running` shows that a program runs.
/// A page that waited for the program could do neither until that had ended.
async fn answers(page: &Page, running: &str) -> Result<()> {
    let script = format!(
        "document.getElementById('help').click();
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

#[tokio::test]
async fn a_hash_is_typed_and_run_and_its_link_shows_the_same() -> Result<()> {
    let mut made: Option<(String, String, Vec<String>)> = None;
    visit("code-made", ROOMY, async |page| {
        lesson::open_with_figures(page, HASH).await?;
        page.wait_for("td[data-metric='chi_square']").await?;
        let before = figures(page).await?;
        ensure!(
            before[2..] == ["0", "900"],
            "the length of the keys gives {before:?}"
        );
        let pictures = lesson::moment(page).await?.pictures;
        write(page, "def hash(key): return len(key) * 7 + ord(key[4])").await?;
        page.click("#code-run").await?;
        until_said(page, "Ran in").await?;
        let after = figures(page).await?;
        ensure!(before != after, "the figures stay {before:?}");
        let moment = lesson::moment(page).await?;
        ensure!(moment.pictures != pictures, "the picture stays");
        page.assert_accessible().await?;
        let link = shared(page).await?;
        made = Some((link, moment.fingerprint, after));
        Ok(())
    })
    .await?;
    let (link, fingerprint, there) = made.context("no link")?;
    let native: Value = replay(&link)?;
    ensure!(
        native["fingerprint"] == fingerprint.as_str(),
        "the page has {fingerprint}, faultline replay {link} has {}",
        native["fingerprint"]
    );
    let part = link.split_once('#').context("no fragment")?.1.to_owned();
    visit("code-opened", Visit::default(), async |page| {
        lesson::open_with_figures(page, &format!("#{part}")).await?;
        page.wait_for("td[data-metric='chi_square']").await?;
        let here = figures(page).await?;
        ensure!(here == there, "made with {there:?}, opened with {here:?}");
        Ok(())
    })
    .await
}

#[tokio::test]
async fn what_is_wrong_is_said_with_its_line_and_nothing_is_lost() -> Result<()> {
    visit("code-wrong", ROOMY, async |page| {
        lesson::open_with_figures(page, HASH).await?;
        page.wait_for("td[data-metric='chi_square']").await?;
        let before = figures(page).await?;
        let program = "def hash(key): return key.nosuch";
        write(page, program).await?;
        page.click("#code-run").await?;
        until_said(page, "Line 1, column 23: AttributeError: 'str' object").await?;
        ensure!(figures(page).await? == before, "the run has changed");
        ensure!(written(page).await? == program, "the text has changed");
        // It stays said when the text has been read, which finds nothing wrong.
        clock::after_timers(page, 1_000).await?;
        until_said(page, "has no attribute 'nosuch'").await?;
        page.assert_accessible().await
    })
    .await
}

#[tokio::test]
async fn a_program_without_end_is_stopped_while_the_page_answers() -> Result<()> {
    visit("code-endless", ROOMY, async |page| {
        lesson::open_with_figures(page, HASH).await?;
        page.wait_for("td[data-metric='chi_square']").await?;
        // Within the limit of each call, but for a thousand keys it takes very long.
        let program =
            "def hash(key):\n    n = 0\n    while n < 200_000:\n        n += 1\n    return n";
        paste(page, program).await?;
        page.click("#code-run").await?;
        page.wait_for("#code-said progress").await?;
        answers(page, "document.querySelector('#code-said progress')").await?;
        page.run("document.getElementById('code-stop').click()")
            .await?;
        until_said(page, "Stopped.").await?;
        ensure!(written(page).await? == program, "the text has changed");
        // The next run works.
        write(page, "def hash(key): return 7").await?;
        page.click("#code-run").await?;
        until_said(page, "Ran in").await?;
        ensure!(
            metric(page, "yours", "node.D.keys").await? == "1000",
            "{:?}",
            figures(page).await?
        );
        Ok(())
    })
    .await
}

/// A data centre of one server that so many users a second come to. In one line: the editor would
/// indent others.
fn server(rate: u32) -> String {
    format!("db = Database(); w = Worker(db); sim = Simulation(w); sim.run({rate})")
}

/// Runs what is written, to the end of the timeline; gives its score there.
async fn score(page: &Page) -> Result<String> {
    page.run("document.activeElement.blur()").await?;
    lesson::seek_to_end(page).await?;
    lesson::content(page, "td[data-metric='score']").await
}

#[tokio::test]
async fn a_data_centre_overflows_is_mended_kept_and_proved_by_its_link() -> Result<()> {
    let mut made: Option<(String, String)> = None;
    visit("code-server", ROOMY, async |page| {
        lesson::open_with_figures(page, SERVER).await?;
        page.wait_for("td[data-metric='score']").await?;
        write(page, &server(40)).await?;
        page.click("#code-run").await?;
        until_said(page, "Ran in").await?;
        // Its overflow is marked on the timeline, and the way there.
        ensure!(score(page).await? == "0", "too many are served");
        page.click(".broken").await?;
        lesson::rest(page).await?;
        let time = lesson::time(page).await?;
        ensure!(time.starts_with("0."), "the line is full at {time}");
        page.wait_for("#stage [aria-label*='queue overflowed']")
            .await?;
        // What is selected shows who made it.
        page.run("document.querySelector(\"#stages .target[aria-label^='W1']\").click()")
            .await?;
        let lit = "return document.getElementById('code-editor').shadowRoot
            .querySelector('.cm-lit')?.textContent;";
        ensure!(page.run(lit).await? == server(40).as_str());
        // Mended, it is the best so far, also after the page was closed.
        write(page, &server(22)).await?;
        page.click("#code-run").await?;
        until_said(page, "Ran in").await?;
        let best = "#code-designs .best td:nth-child(2)";
        page.wait_for_text(best, "22").await?;
        let score = score(page).await?;
        let link = shared(page).await?;
        lesson::open(page, SERVER).await?;
        page.wait_for_text(best, "22").await?;
        made = Some((link, score));
        Ok(())
    })
    .await?;
    let (link, there) = made.context("no link")?;
    let part = link.split_once('#').context("no fragment")?.1.to_owned();
    visit("code-proved", ROOMY, async |page| {
        lesson::open_with_figures(page, &format!("#{part}")).await?;
        page.wait_for("td[data-metric='score']").await?;
        let here = score(page).await?;
        ensure!(here == there, "made with {there}, opened with {here}");
        Ok(())
    })
    .await
}

#[tokio::test]
async fn many_runs_of_a_program_come_to_what_the_command_line_comes_to() -> Result<()> {
    visit("code-many", ROOMY, async |page| {
        saved::catch(page).await?;
        lesson::open_with_figures(page, POLICY).await?;
        page.wait_for("td[data-metric='latency_ms_p95']").await?;
        // The file of a run says how far it has come.
        lesson::seek_to_end(page).await?;
        door(page, "#tab-charts").await?;
        page.wait_for("#chart-metric").await?;
        page.run(HOLD_ORDERS).await?;
        charts::many(page, "latency_ms_p95", async |page| {
            page.until("orders.length > 0").await?;
            answers(
                page,
                "!document.querySelector('#many-said').textContent.includes('20 runs with')",
            )
            .await?;
            page.run("sendOrders();").await.map(drop)
        })
        .await
    })
    .await
}

/// The editor takes the place of a plain field, in which somebody may be writing.
#[tokio::test]
async fn who_writes_before_the_editor_is_there_goes_on_writing() -> Result<()> {
    visit("code-early", ROOMY, async |page| {
        clock::hold_timers(page, EDITOR_TIMER_MS).await?;
        page.open(HASH).await?;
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
        // With no pointer near, it comes by itself.
        clock::release_timers(page).await?;
        page.until("document.getElementById('code-editor').shadowRoot")
            .await?;
        until_written(page, "# a").await?;
        press(page, "b ".chars()).await?;
        until_written(page, "# ab ").await
    })
    .await
}

#[tokio::test]
async fn the_editor_loads_as_soon_as_the_pointer_comes() -> Result<()> {
    visit("code-pointed", ROOMY, async |page| {
        clock::hold_timers(page, EDITOR_TIMER_MS).await?;
        page.open(HASH).await?;
        page.wait_for("#code-text").await?;
        let script =
            "const scripts = () => document.querySelectorAll('#code-editor-script').length;
            const field = document.getElementById('code-text'), counts = [scripts()];
            for (const move of [1, 2]) {
                field.dispatchEvent(new PointerEvent('pointermove', { bubbles: true }));
                await new Promise((resolve) => setTimeout(resolve));
                counts.push(scripts());
            }
            return counts;";
        assert_eq!(page.run(script).await?, serde_json::json!([0, 1, 1]));
        Ok(())
    })
    .await
}

#[tokio::test]
async fn a_program_is_written_and_run_by_keyboard_alone() -> Result<()> {
    visit("code-keyboard", ROOMY, async |page| {
        lesson::open_with_figures(page, HASH).await?;
        page.wait_for("td[data-metric='chi_square']").await?;
        until_written(page, "").await?;
        tab_to(page, "#code-editor").await?;
        write_here(page, "def hash(key): return key.nosuch").await?;
        run_by_keys(page).await?;
        until_said(page, "Line 1, column 23: AttributeError: 'str' object").await?;
        // What is wrong is in a live region, and the text is still where the keys go.
        let live = "return document.getElementById('code-said').getAttribute('role');";
        ensure!(page.run(live).await? == "status", "nobody hears of it");
        press(page, ['x', Key::Backspace.into()]).await?;
        // To where it is: the next key takes its place.
        press(page, [Key::Home.into(), Key::F8.into(), 'z']).await?;
        ensure!(
            written(page).await? == "def hash(key): return z",
            "F8 does not select what is wrong: {:?}",
            written(page).await?
        );
        write_here(page, "def hash(key): return ord(key[4])").await?;
        run_by_keys(page).await?;
        until_said(page, "Ran in").await?;
        // Tab indents; after Escape it moves on.
        press(page, [Key::Escape.into(), Key::Tab.into()]).await?;
        ensure!(!is_on(page, "#code-editor").await?, "nobody gets out");
        page.assert_accessible().await
    })
    .await
}

/// What the learner wrote is theirs: neither an example nor another tab takes it away, and what is
/// shown is what runs.
#[tokio::test]
async fn nothing_takes_the_learners_program_away() -> Result<()> {
    visit("code-kept", ROOMY, async |page| {
        lesson::open_with_figures(page, HASH).await?;
        page.wait_for("td[data-metric='chi_square']").await?;
        let own = "def hash(key): return len(key) * 31";
        write(page, own).await?;
        page.click("#code-run").await?;
        until_said(page, "Ran in").await?;
        let figures_of_own = figures(page).await?;
        page.click("#code-reset").await?;
        until_written(page, "return len(key)\n").await?;
        // Back by the menu, also after the page was closed.
        lesson::open_with_figures(page, HASH).await?;
        until_written(page, "").await?;
        let list = page.wait_for("#code-load").await?;
        list.select_by_label("Your latest code").await?;
        until_written(page, own).await?;
        page.click("#code-run").await?;
        until_said(page, "Ran in").await?;
        ensure!(figures(page).await? == figures_of_own, "other figures");
        Ok(())
    })
    .await
}

#[tokio::test]
async fn skipping_an_exercise_explains_why_the_stage_differs() -> Result<()> {
    visit("code-skipped", Visit::default(), async |page| {
        // The step before this lesson's exercise loads a program other than the starter.
        lesson::open(page, "#/31-echo?step=back").await?;
        page.wait_for_text("#elsewhere", "follows an exercise")
            .await?;
        Ok(())
    })
    .await
}
