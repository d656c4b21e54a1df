//! The version history of the learner's program.

use anyhow::Result;
use faultline_e2e::{Visit, visit};
use serde_json::json;

use super::code::{HASH, until_editor_has, write};
use super::support::keyboard::press;
use super::support::layout::assert_layout;
use super::support::{lesson, saved};

#[tokio::test]
async fn no_answer_keystroke_or_second_tab_destroys_a_program() -> Result<()> {
    visit("history", Visit::default(), async |page| {
        let mine = "def hash(key): return 31";
        let other = "# from another tab";
        saved::intercept_downloads(page).await?;
        lesson::open(page, HASH).await?;
        write(page, mine).await?;
        lesson::complete_step(page).await?;
        until_editor_has(page, "ord(").await?;
        page.click("#code-editor").await?;
        press(page, ['#']).await?;

        let first = page.client.window().await?;
        let second = page.client.new_window(true).await?.handle;
        page.client.switch_to_window(second).await?;
        page.resize(1280, 800).await?;
        lesson::open(page, HASH).await?;
        page.click("#code-own").await?;
        until_editor_has(page, mine).await?;
        write(page, other).await?;
        page.client.close_window().await?;
        page.client.switch_to_window(first).await?;

        page.click("#code-history").await?;
        page.wait_for_text("#history-code", other).await?;
        page.assert_accessible().await?;
        assert_layout(page, "#history-dialog", false, "the history").await?;
        page.click(".versions label:nth-child(3)").await?;
        page.click("#history-restore").await?;
        until_editor_has(page, mine).await?;
        page.until("!document.querySelector('dialog, #code-own')")
            .await?;

        page.click("#more summary").await?;
        page.click("#backup").await?;
        let (_, backup) = saved::download_by_clicking(page, "#save-progress").await?;
        let backup: serde_json::Value = serde_json::from_str(&backup)?;
        assert_eq!(backup["storage"]["faultline.code.13-hash"], mine);
        Ok(())
    })
    .await
}

#[tokio::test]
async fn a_site_adopts_earlier_work_and_keeps_its_own_apart_from_its_neighbours() -> Result<()> {
    const STORED: &str = "if (location.host && !localStorage.length) Object.assign(localStorage, {
        'faultline.code.31-echo': '# earlier', '/cs101/faultline.code.31-echo': '# neighbour',
    });";
    let in_folder = Visit {
        base: "/cs425/",
        has_tools: false,
        ..Visit::default()
    };
    visit("two-sites", in_folder, async |page| {
        page.before_load(STORED).await?;
        lesson::open(page, "#/31-echo?step=empty").await?;
        until_editor_has(page, "# earlier").await?;
        write(page, "mine = 425").await?;
        let programs = "return ['', '/cs101/', '/cs425/']
            .map((site) => localStorage[`${site}faultline.code.31-echo`]);";
        assert_eq!(
            page.run(programs).await?,
            json!(["# earlier", "# neighbour", "mine = 425"])
        );
        Ok(())
    })
    .await
}
