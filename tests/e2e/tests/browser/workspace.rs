//! The coding workspace: its size, tabs, help and files, and the way from a message to its line.

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::fantoccini::actions::{
    InputSource as _, MOUSE_BUTTON_LEFT, MouseActions, PointerAction,
};
use faultline_e2e::{Page, Visit, visit};
use serde_json::json;

use super::code::{editor_text, paste, run_by_keys, until_editor_has, until_status_has, write};
use super::support::clock;
use super::support::keyboard::{Key, has_focus, press};
use super::support::layout::assert_layout;
use super::support::lesson::{self, SHARDING, open_panel};
use super::support::saved;

const EDITOR: &str = "document.getElementById('code-editor').shadowRoot";
const EXERCISE: &str = "#/31-echo?step=empty";

fn laptop() -> Visit {
    Visit {
        size: (1366, 680),
        reduced_motion: true,
        ..Visit::default()
    }
}

#[tokio::test]
async fn the_editor_fits_a_laptop_and_a_phone() -> Result<()> {
    visit("workspace-size", laptop(), async |page| {
        lesson::open(page, "#/31-echo").await?;
        lesson::complete_step(page).await?;
        ready(page).await?;
        (the_editor_shows_80_columns_and_25_lines_and_can_be_resized(page).await)
            .context("on a laptop")?;
        (a_phone_has_a_full_width_editor_with_indent_keys(page).await).context("on a phone")
    })
    .await
}

#[tokio::test]
async fn programs_are_opened_written_run_and_debugged() -> Result<()> {
    visit("workspace", laptop(), async |page| {
        saved::intercept_downloads(page).await?;
        lesson::open(page, EXERCISE).await?;
        ready(page).await?;
        (a_file_is_opened_and_downloaded_and_nothing_is_lost(page).await).context("files")?;
        (the_api_is_completed_explained_and_listed(page).await).context("help")?;
        (a_failed_run_shows_its_traceback_and_a_message_its_line(page).await)
            .context("debugging")?;
        (a_ring_written_with_a_class_moves_246_of_1000_keys(page).await).context("the ring")
    })
    .await
}

/// Waits until the workspace has its editor.
async fn ready(page: &Page) -> Result<()> {
    page.wait_for(".workspace").await?;
    until_editor_has(page, "").await
}

/// Waits until an element of the editor has a text.
async fn until_editor_shows(page: &Page, selector: &str, text: &str) -> Result<()> {
    let all = format!("[...{EDITOR}.querySelectorAll({selector:?})]");
    let condition = format!("{all}.some((one) => one.textContent.includes({text:?}))");
    page.until(&condition).await
}

/// How many whole columns and lines of a long program are in view.
async fn visible_size(page: &Page) -> Result<(u32, u32)> {
    lesson::until_painted(page).await?;
    let script = format!(
        "const box = {EDITOR}.querySelector('.cm-scroller'), edge = box.getBoundingClientRect();
        box.scrollTo(0, 0);
        const lines = [...box.querySelectorAll('.cm-line')], range = document.createRange();
        range.selectNodeContents(lines[0]);
        const text = range.getBoundingClientRect(), letter = text.width / lines[0].textContent.length;
        const fits = (line) => line.getBoundingClientRect().bottom <= edge.top + box.clientHeight;
        return [Math.floor((edge.left + box.clientWidth - text.left) / letter), lines.filter(fits).length];"
    );
    serde_json::from_value(page.run(&script).await?).context("two numbers")
}

async fn the_editor_shows_80_columns_and_25_lines_and_can_be_resized(page: &Page) -> Result<()> {
    let long = format!("{}\n", "#".repeat(200)).repeat(60);
    page.assert_accessible().await?;
    assert_layout(page, "body", false, "the workspace").await?;
    paste(page, &long).await?;
    let (columns, lines) = visible_size(page).await?;
    ensure!(columns >= 80 && lines >= 25, "{columns} x {lines}");

    page.click("#code-maximise").await?;
    let maximised = visible_size(page).await?;
    ensure!(maximised.0 > 140 && maximised.1 > lines, "{maximised:?}");
    page.click("#code-maximise").await?;

    let divider = page.wait_for("#code-divider").await?;
    let button = MOUSE_BUTTON_LEFT;
    let duration = None;
    let drag = MouseActions::new("mouse".to_owned())
        .then(PointerAction::MoveToElement {
            element: divider,
            duration,
            x: 0.0,
            y: 0.0,
        })
        .then(PointerAction::Down { button })
        .then(PointerAction::MoveBy {
            duration,
            x: -200.0,
            y: 0.0,
        })
        .then(PointerAction::Up { button });
    page.client.perform_actions(drag).await?;
    let dragged = visible_size(page).await?.0;
    ensure!(dragged + 20 < columns, "{dragged} columns");
    press(page, [Key::Right.into()]).await?;
    let nudged = visible_size(page).await?.0;
    ensure!((dragged + 1..dragged + 6).contains(&nudged), "{nudged}");

    lesson::open(page, EXERCISE).await?;
    ready(page).await?;
    paste(page, &long).await?;
    ensure!(
        visible_size(page).await?.0 == nudged,
        "the width is forgotten"
    );
    Ok(())
}

async fn the_api_is_completed_explained_and_listed(page: &Page) -> Result<()> {
    let start = "class A(Node):\n    def on_start(self):\n        self.";
    for (before, typed, offered) in [
        ("import ", "has", "hashlib"),
        ("", "sor", "sorted"),
        ("def on_start(node):\n    node.", "set", "set_timer"),
        (start, "ev", "every"),
    ] {
        paste(page, before).await?;
        press(page, typed.chars()).await?;
        until_editor_shows(page, "[role=option][aria-selected]", offered).await?;
    }
    page.wait_for_text("#code-fault", "'Node'").await?;
    // CodeMirror accepts no completion in the first 75 ms after its list has opened.
    clock::after_timers(page, 150).await?;
    press(page, [Key::Tab.into()]).await?;
    until_editor_has(page, "self.every").await?;

    let word = format!(
        "const box = {EDITOR}.querySelector('.cm-cursor').getBoundingClientRect();
        return [Math.round(box.left - 20), Math.round(box.top + 8)];"
    );
    lesson::until_painted(page).await?;
    let (x, y) = serde_json::from_value(page.run(&word).await?)?;
    let hover = PointerAction::MoveTo {
        duration: None,
        x,
        y,
    };
    let hover = MouseActions::new("mouse".to_owned()).then(hover);
    page.client.perform_actions(hover).await?;
    until_editor_shows(page, ".cm-tooltip-hover", "self.every(seconds").await?;

    page.click("#tab-task").await?;
    press(page, [Key::Right.into()]).await?;
    let listed = "document.querySelector('api-reference')?.shadowRoot?.textContent";
    let only_lab = format!("{listed}?.includes('self.send(') && !{listed}.includes('Worker(')");
    page.until(&only_lab).await?;
    let root = "document.querySelector('api-reference').shadowRoot";
    page.run(&format!("{root}.querySelector('input').focus();"))
        .await?;
    press(page, "sleep".chars()).await?;
    page.until(&format!(
        "{root}.querySelector('.entry').textContent.startsWith('self.sleep(')
        && !{listed}.includes('self.log(')"
    ))
    .await?;
    page.assert_accessible().await
}

async fn a_failed_run_shows_its_traceback_and_a_message_its_line(page: &Page) -> Result<()> {
    let program = |value: &str| {
        format!(
            "def answer(node, message):\n    node.reply(message, {{'echo': {value}}})\n\n\
             def on_message(node, message):\n    answer(node, message)\n"
        )
    };
    paste(page, &program("1 / 0")).await?;
    run_by_keys(page).await?;
    page.wait_for_text("#code-out", "ZeroDivisionError").await?;
    page.wait_for_text("#code-error", "Line 2, in answer")
        .await?;
    page.assert_accessible().await?;
    page.click("#code-error li:first-child button").await?;
    until_editor_shows(page, ".cm-activeLine", "    answer(node, message)").await?;

    paste(page, &program("'wrong'")).await?;
    run_by_keys(page).await?;
    page.wait_for("#tab-tests[aria-selected=true]").await?;
    until_status_has(page, "Click a message on the stage").await?;
    press(page, [Key::Escape.into()]).await?;
    ensure!(has_focus(page, "#code-editor[tabindex='-1']").await?);
    press(page, [Key::Home.into()]).await?;
    page.click("#show-mechanism").await?;
    let reply = "document.querySelector(\"#mechanism .target[aria-label^='echo_ok']\")";
    for _ in 0..40 {
        if page.run(&format!("return Boolean({reply});")).await? == true {
            break;
        }
        press(page, ['.']).await?;
        lesson::until_painted(page).await?;
    }
    page.run(&format!("{reply}.click();")).await?;
    page.click("[data-item='Show the line']").await?;
    until_editor_shows(
        page,
        ".cm-lit[data-note='n1 sends echo_ok to c1']",
        "node.reply(",
    )
    .await
}

/// Hands the editor a file, whose contents are a JavaScript expression.
async fn open_file(page: &Page, name: &str, contents: &str) -> Result<()> {
    let script = format!(
        "const input = {EDITOR}.querySelector('input'), data = new DataTransfer();
        data.items.add(new File([{contents}], {name:?}));
        input.files = data.files;
        input.dispatchEvent(new Event('change'));"
    );
    page.run(&script).await.map(drop)
}

async fn a_file_is_opened_and_downloaded_and_nothing_is_lost(page: &Page) -> Result<()> {
    write(page, "# mine").await?;
    for (name, contents, why) in [
        ("big.py", "'#'.repeat(70000)", "at most 64 KB"),
        ("binary.py", "new Uint8Array([255, 0])", "not UTF-8"),
        ("notes.txt", "'a'", "ending in .py"),
    ] {
        open_file(page, name, contents).await?;
        until_status_has(page, why).await?;
        ensure!(
            editor_text(page).await? == "# mine",
            "{name} took the editor"
        );
    }
    open_file(page, "old.star", &json!("# é\r\nx = 1\r\n").to_string()).await?;
    until_editor_has(page, "x = 1").await?;
    let file = saved::download_by_clicking(page, "#code-download").await?;
    assert_eq!(file, ("echo.py".to_owned(), "# é\nx = 1\n".to_owned()));
    page.click("#code-history").await?;
    page.click(".versions label:nth-child(2)").await?;
    page.wait_for_text("#history-code", "# mine").await?;
    press(page, [Key::Escape.into()]).await?;
    page.until("!document.querySelector('dialog')").await
}

async fn a_phone_has_a_full_width_editor_with_indent_keys(page: &Page) -> Result<()> {
    let touch = json!({ "enabled": true });
    page.devtools("Emulation.setTouchEmulationEnabled", touch)
        .await?;
    page.resize(390, 750).await?;
    lesson::reopen_with_empty_storage(page, EXERCISE).await?;
    ready(page).await?;
    assert_layout(page, "body", true, "the workspace on a phone").await?;
    page.click("#code-to-editor").await?;
    paste(page, "pass").await?;
    let editor = format!("{EDITOR}.querySelector('.cm-editor')");
    page.until(&format!(
        "{editor}.offsetWidth === document.body.clientWidth
        && getComputedStyle({editor}).fontSize === '16px'
        && {editor}.getBoundingClientRect().top < 300"
    ))
    .await?;
    for (key, text) in [(2, "    pass"), (1, "pass")] {
        let key = format!("{EDITOR}.querySelector('.cm-keys :nth-child({key})')");
        page.run(&format!("if ({key}.checkVisibility()) {key}.click();"))
            .await?;
        assert_eq!(editor_text(page).await?, text);
    }
    page.click("#code-to-task").await?;
    page.until("document.getElementById('stages').getBoundingClientRect().top > 0")
        .await
}

const RING: &str = "\
import bisect, hashlib

def place(name):
    return int(hashlib.sha256(name.encode()).hexdigest(), 16)

class Ring:
    def __init__(self, names):
        self.points = sorted((place(f'{n}-{i}'), n) for n in names for i in range(100))

    def owner(self, key):
        return self.points[bisect.bisect(self.points, (place(key),)) % len(self.points)][1]

ring = Ring(nodes)

def get_node(key):
    return ring.owner(key)
";

async fn a_ring_written_with_a_class_moves_246_of_1000_keys(page: &Page) -> Result<()> {
    lesson::follow(page, SHARDING).await?;
    open_panel(page, "#panel-code").await?;
    paste(page, RING).await?;
    run_by_keys(page).await?;
    until_status_has(page, "Ran in").await?;
    open_panel(page, "#tab-figures").await?;
    page.wait_for("td[data-metric='keys_moved']").await?;
    // Without the pasted program, this pane moves 746 keys.
    lesson::expect_metrics(page, "modulo", &[("keys_moved", "246")]).await
}
