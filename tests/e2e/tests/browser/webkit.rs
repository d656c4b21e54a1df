//! The Python engine on the 512 KB of stack that Safari gives a worker. xtask sets the same limit
//! for WebKit.

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::{Page, visit_in_any_browser};

use super::code::{HASH, paste, run_by_keys, until_status_has};
use super::engine::DEMANDING;
use super::support::course::COURSE;
use super::support::lesson;

/// Counts the calls that fit on a worker's stack.
const COUNT_FRAMES: &str = "const source = `let frames = 0;
        const descend = () => { frames++; descend(); frames--; };
        try { descend(); } catch { postMessage(frames); }`;
    const worker = new Worker(URL.createObjectURL(new Blob([source], { type: 'text/javascript' })));
    return new Promise((resolve) => worker.onmessage = ({ data }) => resolve(data));";
/// The most calls that may fit, to confirm that the stack is small. About 4,000 fit in 512 KB, and
/// 55,000 in Linux's usual stack.
const FRAMES_MAX: u64 = 7_000;

/// The depths that `docs/learner-code.md` gives for Safari. They leave a margin, because a frame's
/// size depends on which of WebKit's compilers has reached its function.
const DIRECT_DEPTH: usize = 120;
const INDIRECT_DEPTH: usize = 40;
/// Within the limit on call depth, but far too much indirect recursion for the stack.
const OVERFLOWING_DEPTH: usize = 195;
const OVERFLOW: &str = "ran out of stack space in this browser";

const IMPORTS: &str = "import abc, array, base64, binascii, bisect, collections, copy, ctypes
import dataclasses, enum, functools, hashlib, heapq, itertools, json, logging
import math, mmh3, operator, pprint, random, re, string, struct, sys
import textwrap, threading, time, typing, uuid, xxhash, zlib
";

/// Recurses through a built-in, a constructor, a property and a generator in turn.
fn indirect_recursion(depth: usize) -> String {
    format!(
        "def by_key(n):
    return sorted([n - 1], key=by_key)[0] if n else 0
class Link:
    def __init__(self, n):
        self.next = Link(n - 1) if n else None
    @property
    def length(self):
        return self.next.length + 1 if self.next else 0
def count(n):
    if n:
        yield from count(n - 1)
        yield n
by_key({depth})
assert Link({depth}).length == len(list(count({depth})))
def hash(key):
    return 0"
    )
}

/// Opens a lesson. Workers that start from now on have no time limit.
async fn open(page: &Page, address: &str) -> Result<()> {
    lesson::open(page, address).await?;
    page.run(include_str!("../../src/timers.js")).await?;
    Ok(())
}

async fn run(page: &Page, program: &str) -> Result<()> {
    paste(page, program).await?;
    run_by_keys(page).await
}

#[tokio::test]
async fn a_worker_has_as_little_stack_as_in_safari() -> Result<()> {
    visit_in_any_browser("worker-stack", async |page| {
        // The page's security policy would refuse this worker.
        page.open("icon.svg").await?;
        let frames = page.run(COUNT_FRAMES).await?.as_u64().context("a count")?;
        ensure!(frames < FRAMES_MAX, "a worker has room for {frames} calls");
        Ok(())
    })
    .await
}

#[tokio::test]
async fn recursion_reaches_the_promised_depths_and_an_overflow_is_explained() -> Result<()> {
    visit_in_any_browser("recursion", async |page| {
        open(page, HASH).await?;
        // This comes first, because it replaces the worker that still has a time limit.
        run(page, &indirect_recursion(OVERFLOWING_DEPTH)).await?;
        until_status_has(page, OVERFLOW).await?;
        run(page, &indirect_recursion(INDIRECT_DEPTH)).await?;
        until_status_has(page, "Ran in").await?;

        // A depth of 190 fills the stack almost exactly, so the run may overflow or succeed. A
        // success is recognised by its six-digit count of steps, which the previous run did not
        // have.
        run(page, DEMANDING).await?;
        let status = "document.getElementById('code-said').textContent";
        page.until(&format!(
            r"/{OVERFLOW}|\d{{3}},\d{{3}} steps/.test({status})"
        ))
        .await?;

        // This sends every key to the third node.
        let shallower = format!("depth({DIRECT_DEPTH}) + 2");
        run(page, &DEMANDING.replace("depth(190) + 1", &shallower)).await?;
        lesson::open_panel(page, "#tab-figures").await?;
        lesson::expect_metrics(page, "yours", &[("node.C.keys", "1000")]).await
    })
    .await
}

#[tokio::test]
async fn a_solution_that_imports_every_module_passes_its_tests() -> Result<()> {
    const ECHO: &str = "31-echo";
    let echo = COURSE.lesson(ECHO).context("the lesson")?;
    let exercise = echo.steps.iter().find(|step| step.by_code);
    let address = format!("#/{ECHO}?step={}", exercise.context("its exercise")?.id);
    let program = format!("{IMPORTS}{}", echo.solution(exercise));
    visit_in_any_browser("imports", async |page| {
        open(page, &address).await?;
        run(page, &program).await?;
        page.wait_for("#standing.solved").await.map(drop)
    })
    .await
}
