//! The debugger between the page, the editor and its worker. Its logic is tested natively.

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::{Page, Visit, visit};

use super::code::{paste, run_by_keys, until_editor_has};
use super::support::keyboard::{Key, press};
use super::support::layout::assert_layout;
use super::support::lesson;

const EDITOR: &str = "document.getElementById('code-editor').shadowRoot";
const RESULTS: &str = "document.querySelector('test-results')?.shadowRoot";

/// An echo server whose third and later responses are wrong.
const WRONG_THIRD_ECHO: &str = r#"from faultline import Node

class Echo(Node):
    def on_start(self):
        self.count = 0

    def on_echo(self, msg):
        self.count += 1
        text = msg.echo
        if self.count > 2:
            text = "<b>tired</b>"
        self.reply(msg, echo=text)
"#;

async fn until_annotated(page: &Page, expected_text: &str) -> Result<()> {
    let notes = format!("[...{EDITOR}.querySelectorAll('.note')]");
    page.until(&format!(
        "{notes}.some(note => note.textContent.includes({expected_text:?}))"
    ))
    .await
}

async fn run_case(page: &Page, program: &str) -> Result<()> {
    paste(page, program).await?;
    let marks = page
        .run(&format!(
            "return {EDITOR}.querySelectorAll('.cm-ran, .note').length;"
        ))
        .await?;
    ensure!(marks == 0, "the edited program has {marks} annotations");
    page.click("#code-run-case").await
}

async fn show_me_opens_the_call_and_keys_step(page: &Page) -> Result<()> {
    paste(page, WRONG_THIRD_ECHO).await?;
    run_by_keys(page).await?;
    page.until("document.querySelector('test-count').shadowRoot.querySelector('.failed')")
        .await?;
    page.wait_for("#code-said:not(:has(progress))").await?;
    ensure!(page.run("return performance.getEntriesByType('resource').some(file => file.name.includes('/debugger/'));").await? == false, "the debugger loaded unasked");
    page.run(&format!("{RESULTS}.querySelector('.show').focus();"))
        .await?;
    press(page, [Key::Enter.into()]).await?;
    until_annotated(page, "3 > 2 → True").await?;
    until_annotated(page, "<b>tired</b>").await?;
    page.wait_for_text("#code-state .changed", "was 2").await?;

    let lines = format!(
        "const box = {EDITOR}.querySelector('.cm-scroller'); return box.clientHeight / parseFloat(getComputedStyle(box).lineHeight);"
    );
    let lines = page.run(&lines).await?.as_f64().context("a number")?;
    ensure!(lines >= 20.0, "the editor has room for {lines} lines");
    page.assert_accessible().await?;
    assert_layout(page, "body", false, "the debugger").await?;

    page.wait_for(".debug-controls:focus").await?;
    press(page, [Key::Left.into()]).await?;
    until_annotated(page, "2 > 2 → False").await
}

async fn an_exception_keeps_its_run_and_prints_lead_back(page: &Page) -> Result<()> {
    let raises = WRONG_THIRD_ECHO
        .replace("\"<b>tired</b>\"", "1 / 0")
        .replace("+= 1", "+= 1; print('request', self.count)");
    run_case(page, &raises).await?;
    until_annotated(page, "ZeroDivisionError").await?;
    page.wait_for("#code-error[data-staged]").await?;
    page.wait_for_text("#code-out .debug-variables", "text")
        .await?;
    page.wait_for_text("#case-finding", "ZeroDivisionError")
        .await?;
    page.click("#code-out samp button").await?;
    until_annotated(page, "printed request 1").await
}

/// The tabs are widest while the debugger is open on an error.
async fn the_tabs_fit_a_phone(page: &Page) -> Result<()> {
    page.resize(360, 640).await?;
    page.updated().await?;
    page.wait_for(".code-tabs:has(.fault) #tab-calls").await?;
    assert_layout(page, ".code-tabs", false, "the tabs on a phone").await?;
    page.resize(1366, 680).await
}

#[tokio::test]
async fn a_failure_is_traced_to_its_line_and_stays_until_it_is_left() -> Result<()> {
    let laptop = Visit {
        size: (1366, 680),
        reduced_motion: true,
        ..Visit::default()
    };
    visit("debugger", laptop, async |page| {
        lesson::open(page, "#/31-echo?step=empty").await?;
        until_editor_has(page, "").await?;
        show_me_opens_the_call_and_keys_step(page).await?;
        an_exception_keeps_its_run_and_prints_lead_back(page).await?;
        the_tabs_fit_a_phone(page).await?;

        run_case(page, &WRONG_THIRD_ECHO.replace("> 2", "> 2000")).await?;
        page.wait_for_text("#event", "This case now passes").await?;
        page.wait_for(".workspace:not(:has(#standing.solved))")
            .await?;
        page.click("#case-leave").await?;
        page.wait_for_text("#event", "Your program in the lesson")
            .await?;
        Ok(())
    })
    .await
}
