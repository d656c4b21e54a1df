//! A protocol written in Python: edited, searched for a violation, and kept apart from the exercise.

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::{Visit, visit};
use faultline_run::EngineRequest;
use faultline_session::Session;

use super::code::{paste, until_editor_has};
use super::support::course::COURSE;
use super::support::lesson::{self, open_panel};

const PAXOS: &str = "47-paxos";
/// The lines of `on_accept` that the lesson asks the learner to delete.
const PROMISE_CHECK: &str = r#"
        # The promise check. Delete it, and two values can be chosen.
        if msg.ballot < self.disk["promised"]:
            self.reply(msg, "reject", promised=self.disk["promised"])
            return"#;
/// Freezes `performance.now`. The page ends a search after a minute on that clock, and a slow
/// machine may need longer.
const STOP_CLOCK: &str = "const now = performance.now(); performance.now = () => now;";

#[tokio::test]
async fn paxos_chooses_two_values_without_its_promise_check() -> Result<()> {
    let reduced_motion = Visit {
        reduced_motion: true,
        ..Visit::default()
    };
    visit("protocol", reduced_motion, async |page| {
        let source = COURSE.lesson(PAXOS).context("the lesson")?.protocol();
        ensure!(source.contains(PROMISE_CHECK), "there is no promise check");
        lesson::open(page, &format!("#/{PAXOS}")).await?;
        lesson::press_tab(page, "#panel-code").await?;
        page.wait_for_text(".code-head h2", "protocol.py").await?;
        until_editor_has(page, "class Acceptor").await?;
        paste(page, &source.replace(PROMISE_CHECK, "")).await?;
        page.click("#code-run").await?;
        page.click("#tools").await?;
        page.wait_for("#panel-code[title$=edited]").await?;
        page.click("#panel-code").await?;
        page.wait_for("#stages:not(:has(#waiting))").await?;
        page.assert_accessible().await?;

        open_panel(page, "#panel-faults").await?;
        page.run(STOP_CLOCK).await?;
        page.click("#explore").await?;
        page.wait_for_text("#explored", "see the timeline").await?;
        page.run("delete performance.now;").await?;
        page.wait_for(".holds .violated").await?;
        open_panel(page, "#tab-figures").await?;
        lesson::expect_metrics(page, "run", &[("values_chosen", "2")]).await?;

        let read_storage =
            "return [localStorage['/faultline.code.protocol:paxos'].includes('promise check'),
            Object.keys(localStorage).filter((key) => key.startsWith('/faultline.code.')).length];";
        assert_eq!(page.run(read_storage).await?, serde_json::json!([false, 1]));
        Ok(())
    })
    .await
}

const NOTE_WORKER: &str = "window.Worker = class extends Worker {
    constructor(address, options) {
        super(address, options);
        if (address.endsWith('code/worker.js')) window.engineAddress = address;
    }
};";
/// Sends all `requests` to one worker and each to a fresh one, and sets `compared`.
const COMPARE_WORKERS: &str = "
    const start = () => new Worker(engineAddress, { type: 'module', name: 'unhurried' });
    const ask = (worker, id) => new Promise((resolve) => {
        worker.onmessage = ({ data }) => data.id === id && !('done' in data) && resolve(data.bytes?.join());
        worker.postMessage({ id, bytes: Uint8Array.from(requests[id - 1]) });
    });
    (async () => {
        const [resuming, agreed] = [start(), new Set()];
        for (let id = 1; id <= requests.length; id++) {
            const fresh = start();
            const [resumed, whole] = await Promise.all([ask(resuming, id), ask(fresh, id)]);
            if (resumed && resumed === whole) agreed.add(resumed);
            fresh.terminate();
        }
        window.compared = { agreed: agreed.size };
    })();";

#[tokio::test]
async fn a_resumed_recording_equals_a_fresh_one() -> Result<()> {
    const SLUG: &str = "46-primary-backup";
    let opening = COURSE.lesson(SLUG).context("the lesson")?.opening.clone();
    let session = Session::open(&COURSE, opening)?;
    let mut requests = Vec::new();
    // A change in the past, a longer run, and Undo.
    for (seconds, commands) in [(61, 0), (41, 1), (91, 1), (51, 0)] {
        let mut request = session.wanted_recording().context("a recording")?;
        request.until = seconds * 1_000_000_000;
        request.panes[0].commands = vec![(30_000_000_000, "loss 30".to_owned()); commands];
        requests.push(postcard::to_vec(&EngineRequest::Record(request))?);
    }
    visit("resuming", Visit::default(), async |page| {
        page.before_load(NOTE_WORKER).await?;
        lesson::open(page, &format!("#/{SLUG}")).await?;
        page.until("'engineAddress' in window").await?;
        page.run(&format!("const requests = {requests:?}; {COMPARE_WORKERS}"))
            .await?;
        page.until("'compared' in window").await?;
        assert_eq!(page.run("return compared.agreed;").await?, requests.len());
        Ok(())
    })
    .await
}
