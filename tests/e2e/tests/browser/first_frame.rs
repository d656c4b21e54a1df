//! Tests the still, which is the static first frame shown until the page's WebAssembly has started,
//! and each lesson's own HTML page.

use anyhow::{Error, Result, ensure};
use faultline_e2e::{Page, Visit, eventually, visit};
use faultline_site::{Site, output};

use super::support::keyboard::{Key, press};
use super::support::lesson::{self, SHARDING};
use super::support::site::SiteCopy;

const WITH_PROGRAM: &str = "#/31-echo";
/// A script that holds back three things until the test releases them: the course's index, which
/// the program needs first; the editor's code, which is a separate file only on a published site;
/// and the requests to the worker that fetches the tapes.
const HOLD: &str = "{
    const held = (name) => new Promise((resolve) => (window[name] = resolve));
    const [program, editor, tapes] = ['releaseProgram', 'releaseEditor', 'releaseTapes'].map(held);
    const [{ fetch }, { postMessage }] = [window, Worker.prototype];
    window.fetch = async (address, options) => {
        if (String(address).endsWith('/index.bin')) await program;
        if (String(address).endsWith('/code_tools.bin')) await editor;
        return fetch(address, options);
    };
    Worker.prototype.postMessage = function (...values) {
        tapes.then(() => postMessage.apply(this, values));
    };
}";
const STILL: &str = "document.querySelector('.first-frame')?.shadowRoot";
/// A script that returns the texts of a step's parts, and their positions.
const LAYOUT: &str = "((root) => {
    const all = (selector) => [...root.querySelectorAll(selector)];
    const words = '#title h1, #hash-playground, #article, #event, #say, #go, .answer, #jump, #tools';
    const box = (part) => Object.values(part.getBoundingClientRect().toJSON()).map(Math.round);
    return [all(words).map((part) => part.textContent), all(`${words}, #stages, #press-play`).map(box)];
})";

async fn open_still(page: &Page, address: &str) -> Result<()> {
    page.open(address).await?;
    page.wait_for(".first-frame.covering").await.map(drop)
}

async fn go_live(page: &Page) -> Result<()> {
    page.run("releaseProgram(); releaseEditor(); releaseTapes();")
        .await?;
    page.until(&format!("!{STILL}")).await
}

#[tokio::test]
async fn the_live_page_takes_the_stills_place_exactly() -> Result<()> {
    for (address, size, has_tools) in [
        (SHARDING, (1366, 680), false),
        (SHARDING, (390, 750), true),
        ("#/09-bully", (390, 750), false),
        (WITH_PROGRAM, (1366, 680), true),
        ("#/91-table-errors", (1366, 680), false),
    ] {
        let visitor = Visit {
            size,
            has_tools,
            reduced_motion: true,
            dark: has_tools,
            ..Visit::default()
        };
        visit("first-frame", visitor, async |page| {
            page.before_load(HOLD).await?;
            open_still(page, address).await?;
            page.assert_accessible().await?;
            let before = page.run(&format!("return {LAYOUT}({STILL});")).await?;
            if address == WITH_PROGRAM {
                stays_until_the_run_is_drawn(page).await?;
            }
            go_live(page).await?;
            eventually(async || {
                let after = page.run(&format!("return {LAYOUT}(document);")).await?;
                ensure!(after == before, "{address} at {size:?}:\n{before}\n{after}");
                Ok(())
            })
            .await
        })
        .await?;
    }
    Ok(())
}

/// The still's text stays until the editor is there, and its picture until the program's run is.
async fn stays_until_the_run_is_drawn(page: &Page) -> Result<()> {
    page.run("releaseProgram();").await?;
    page.wait_for("#program").await?;
    let has_text = "return Boolean(document.querySelector('.covering, .code-editor'));";
    assert_eq!(page.run(has_text).await?, true);
    page.run("releaseEditor();").await?;
    page.wait_for("#code-run").await?;
    let fills_stage = format!(
        "Math.abs({STILL}.querySelector('#app > svg').getBoundingClientRect().width
            - document.getElementById('stages').clientWidth) < 1"
    );
    page.until(&fills_stage).await?;
    go_live(page).await?;
    lesson::until_shown(page).await
}

#[tokio::test]
async fn early_presses_take_one_step() -> Result<()> {
    visit("early-press", Visit::default(), async |page| {
        page.before_load(HOLD).await?;
        for is_by_key in [false, true] {
            open_still(page, SHARDING).await?;
            for _ in 0..3 {
                if is_by_key {
                    press(page, [Key::Enter.into()]).await?
                } else {
                    drop(
                        page.run(&format!("{STILL}.getElementById('go').click();"))
                            .await?,
                    )
                }
            }
            go_live(page).await?;
            page.wait_for("#back").await?;
            lesson::until_paused(page).await?;
            assert_eq!(lesson::step(page).await?.0, 2);
        }
        Ok(())
    })
    .await
}

#[tokio::test]
async fn the_address_is_the_open_lessons_own_page() -> Result<()> {
    // The development site has no lesson pages until it is converted to a preview.
    let site = SiteCopy::new("own-pages")?;
    let files = Site::read(site.folder()).map_err(Error::msg)?.preview();
    site.remove("")?;
    output::write(site.folder(), &files).map_err(Error::msg)?;
    let in_a_folder = Visit {
        base: "/lab/",
        ..site.visit()
    };
    visit("own-pages", in_a_folder, async |page| {
        let until_at = async |path: &str| {
            page.until(&format!("location.pathname === '/lab/{path}'"))
                .await
        };
        lesson::open(page, "05-sharding.html").await?;
        lesson::follow(page, "#/09-bully").await?;
        until_at("09-bully.html").await?;
        page.click(".logo").await?;
        page.wait_for("#begin").await?;
        until_at("").await?;
        page.run("history.go(-2);").await?;
        page.wait_for_text("#title", "Consistent hashing").await?;
        until_at("05-sharding.html").await
    })
    .await
}
