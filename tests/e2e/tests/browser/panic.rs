//! Tests that when the page's WebAssembly panics, the page says so and keeps a link to the run.

use anyhow::{Result, ensure};
use faultline_e2e::{Visit, visit};

use super::support::keyboard::press;
use super::support::layout;
use super::support::lesson::{self, SHARDING};

/// The space between the link's field and a reason that is short enough to fit beside it.
const GAP: &str =
    "const box = (selector) => document.querySelector(selector).getBoundingClientRect();
    document.querySelector('#panic [role=alert]').textContent = 'Short';
    return box('#panic [role=alert]').top - box('#panic input').bottom;";

#[tokio::test]
async fn a_panic_leaves_a_page_with_a_link_to_the_run() -> Result<()> {
    visit("panic", Visit::default(), async |page| {
        lesson::open_with_figures(page, SHARDING).await?;
        for _ in 0..5 {
            page.click("#press-forward").await?;
        }
        let before = lesson::moment(page).await?;
        let address = lesson::address(page).await?;
        // Acts like a browser extension: removes an element before which the program will insert
        // another.
        page.run("document.querySelector('.sentence').remove();")
            .await?;
        press(page, ['b']).await?;
        page.wait_for("#panic").await?;
        let console_errors = page.console().await?;
        ensure!(
            console_errors.iter().any(|line| line.contains("panicked")),
            "{console_errors:?}"
        );
        page.assert_accessible().await?;
        for (width, height) in [(390, 750), (1280, 800)] {
            page.resize(width, height).await?;
            layout::assert_layout(page, "body", false, "the panic page").await?;
            let gap = page.run(GAP).await?;
            ensure!(gap.as_f64() > Some(8.0), "{gap} px below the link");
        }
        let link = page
            .run("return document.querySelector('#panic input').value;")
            .await?;
        ensure!(link == address, "it keeps {link}, not {address}");
        page.click("#panic button").await?;
        page.until("!document.getElementById('panic')").await?;
        lesson::until_shown(page).await?;
        let after = lesson::moment(page).await?;
        ensure!(after == before, "before {before:?}, opened again {after:?}");
        Ok(())
    })
    .await
}
