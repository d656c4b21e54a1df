//! The first start: a site that is served while it is being built.

use std::net::TcpListener;
use std::path::PathBuf;
use std::sync::Arc;
use std::{env, fs, thread};

use anyhow::{Result, ensure};
use faultline_e2e::{Visit, visit};
use faultline_site::live::Live;

use super::code::{HASH, editor_text, paste, run_by_keys, until_status_has};

const PAGE: &str = "Building the page";
const ENGINE: &str = "Building the engine";
const PROGRAM: &str = "def hash(key):\n    return 3";

const STRIP_COVERS_NOTHING: &str = "(() => {
    const [strip, top, player] = ['#build-strip', '.top', '#scrub']
        .map((selector) => document.querySelector(selector).getBoundingClientRect());
    return strip.height > 0 && strip.bottom <= top.top + 1 && player.bottom <= innerHeight;
})()";

/// Serves the finished site as if it were still to be built, and returns its address.
fn serve(live: Arc<Live>) -> Result<String> {
    let folder = PathBuf::from(env::var("FAULTLINE_DIST")?);
    let listener = TcpListener::bind("127.0.0.1:0")?;
    let address = format!("http://{}/", listener.local_addr()?);
    live.plan(&[PAGE, ENGINE]);
    live.withhold(ENGINE, &["code/engine"]);
    let answer = move |target: &str| {
        // The published site keeps its engine in a folder that is named by a hash.
        let engine = target.find("/code/engine").map(|start| &target[start..]);
        live.answer(engine.unwrap_or(target), |name| {
            fs::read(folder.join(engine.map_or(name, |_| &target[1..]))).ok()
        })
    };
    thread::spawn(move || faultline_site::http::serve(&listener, answer));
    Ok(address)
}

#[tokio::test]
async fn the_progress_page_becomes_the_lesson_whose_code_waits_for_the_engine() -> Result<()> {
    visit("first-build", Visit::default(), async |page| {
        let live = Arc::new(Live::default());
        let page = &page.at(serve(Arc::clone(&live))?);
        page.open(HASH).await?;
        page.wait_for_text("#build-steps", ENGINE).await?;
        let _ = live.step(PAGE, || Err::<(), _>("expected Vec<u8>"));
        page.wait_for_text("#build-errors", "Vec<u8>").await?;
        page.assert_accessible().await?;

        live.step(PAGE, || anyhow::Ok(()))?;
        live.reload();
        let (finish, finished) = std::sync::mpsc::channel();
        thread::spawn(move || live.step(ENGINE, || finished.recv()));
        page.wait_for("#code-said").await?;
        paste(page, PROGRAM).await?;
        run_by_keys(page).await?;
        until_status_has(page, "Waiting for the build").await?;
        page.until(STRIP_COVERS_NOTHING).await?;

        page.run("window.isSamePage = true;").await?;
        finish.send(())?;
        until_status_has(page, "Ran in").await?;
        page.until("window.isSamePage && document.getElementById('build-strip').hidden")
            .await?;
        ensure!(editor_text(page).await? == PROGRAM, "the text has changed");
        // Leave the page to end its long polls, which the visit would count as requests to another
        // host.
        page.client.goto("about:blank").await?;
        page.assert_clean().await
    })
    .await
}
