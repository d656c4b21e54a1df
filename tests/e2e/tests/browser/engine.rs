//! The Python engine: lessons start without it, and the page survives whatever it runs.

use anyhow::{Result, ensure};
use faultline_e2e::{Visit, visit};

use super::code::{HASH, editor_text, paste, run_by_keys, until_status_has};
use super::support::lesson::{self, metric};
use super::support::site::SiteCopy;

const ECHO: &str = "#/31-echo";

/// Notes the furthest that the engine's progress bar has got.
const WATCH_PROGRESS: &str = "new MutationObserver(() => {
    const bar = document.querySelector('progress[aria-label=\"Loading Python\"]');
    if (bar) window.engineProgress = Math.max(window.engineProgress ?? 0, bar.position);
}).observe(document, { subtree: true, childList: true, attributes: true });";

/// Programs that must be stopped, each with the message that it gets.
const RUNAWAY: [(&str, &str); 4] = [
    (
        "def hash(key):\n    try:\n        while True:\n            pass\n    except:\n        return 1",
        "too many steps",
    ),
    ("def hash(key):\n    return hash(key)", "RecursionError"),
    (
        "def hash(key):\n    return len(bytearray(2_000_000_000))",
        "Line 2, column 1: this exceeds the memory limit",
    ),
    // This recurses inside the interpreter, until the browser's own stack overflows.
    (
        "x = iter([1])\nfor _ in range(100_000):\n    x = map(abs, x)\nnext(x)",
        "ran out of stack space",
    ),
];

/// A program that uses much memory and deep recursion, but stays within the limits. It sends every
/// key to the last of four nodes.
pub const DEMANDING: &str = "numbers = list(range(1000, 101_000))
def depth(n):
    return 0 if n == 0 else 1 + depth(n - 1)
answer = len(numbers) + depth(190) + 1
def hash(key):
    return answer";

#[tokio::test]
async fn a_lab_lesson_plays_to_its_end_without_the_engine() -> Result<()> {
    let site = SiteCopy::new("no-engine")?;
    site.remove_asset("code/engine_bg.wasm")?;
    visit("no-engine", site.visit(), async |page| {
        lesson::open(page, ECHO).await?;
        let (_, steps) = lesson::step(page).await?;
        for _ in 1..steps {
            lesson::complete_step(page).await?;
        }
        ensure!(lesson::step(page).await? == (steps, steps));
        // No tape (a recording that replaces the engine) exists for the learner's own program.
        let own_program = "# My own program.";
        paste(page, own_program).await?;
        run_by_keys(page).await?;
        until_status_has(page, "engine did not load").await?;
        ensure!(
            editor_text(page).await? == own_program,
            "the text has changed"
        );
        let mut console_errors = page.console().await?;
        console_errors.retain(|message| !message.contains("engine_bg.wasm"));
        ensure!(console_errors.is_empty(), "{console_errors:?}");
        Ok(())
    })
    .await
}

#[tokio::test]
async fn the_engine_loads_by_itself_and_recovers_from_runaway_programs() -> Result<()> {
    visit("runaway", Visit::default(), async |page| {
        page.before_load(WATCH_PROGRESS).await?;
        lesson::open_with_figures(page, HASH).await?;
        page.until("window.engineProgress > 0").await?;
        for (program, message) in RUNAWAY {
            paste(page, program).await?;
            run_by_keys(page).await?;
            until_status_has(page, message).await?;
            ensure!(editor_text(page).await? == program, "the text has changed");
        }
        paste(page, DEMANDING).await?;
        run_by_keys(page).await?;
        until_status_has(page, "Ran in").await?;
        let keys = metric(page, "yours", "node.D.keys").await?;
        ensure!(keys == "1000", "node D has {keys} keys");
        Ok(())
    })
    .await
}
