//! The site menu and its pages, as part of a journey that has the site open.

use anyhow::Result;
use faultline_e2e::Page;

use super::support::keyboard::{Key, press};
use super::support::layout::assert_layout;
use super::support::lesson;

/// Follows the menu on a small phone, from a page without a bar of its own.
pub async fn leads_everywhere(page: &Page) -> Result<()> {
    page.resize(360, 740).await?;
    open(page, "#/tools", "Tools").await?;
    page.click("#check-history").await?;
    page.wait_for(".drop-zone #history-choose").await?;
    page.assert_accessible().await?;

    page.click("#menu-toggle").await?;
    offers_offline_use(page, "#menu-offline").await?;
    page.wait_for("#menu-toggle:focus").await?;

    open(page, "#/teach", "Teach").await?;
    page.wait_for("#path-workshop[href='#/?path=workshop']")
        .await?;
    page.click("#teach-lesson [value='09-bully']").await?;
    page.click("#present-lesson[href='#/09-bully']").await?;
    page.wait_for("#main.room").await?;
    page.run("history.back();").await?;
    page.wait_for(":root:not([data-theme=projector]) #teach")
        .await?;

    page.click("#edit-lesson").await?;
    page.wait_for("#edit-heading").await?;
    page.click("#more-toggle").await?;
    press(page, [Key::Escape.into()]).await?;
    page.wait_for("#more:not([open])").await?;

    lesson::open(page, "#/09-bully").await?;
    page.click("#more-toggle").await?;
    assert_layout(page, "#more", false, "a lesson's menu").await?;
    offers_offline_use(page, "#more-offline").await?;
    page.click("#more [href='#/?search']").await?;
    page.wait_for("#find:focus").await?;
    // Search also works on the home page itself, each time.
    follow(page, "#/?search").await?;
    page.wait_for("#find:focus").await.map(drop)
}

async fn offers_offline_use(page: &Page, item: &str) -> Result<()> {
    page.click(item).await?;
    page.wait_for("#offline-status:not(:empty)").await?;
    assert_layout(page, "#offline-dialog", false, "Use offline").await?;
    page.click("#offline-close").await?;
    page.wait_for("body:not(:has(#offline-dialog))")
        .await
        .map(drop)
}

async fn follow(page: &Page, address: &str) -> Result<()> {
    page.click("#menu-toggle").await?;
    page.click(&format!(":popover-open [href='{address}']"))
        .await?;
    page.wait_for("#site-links:not(:popover-open)")
        .await
        .map(drop)
}

async fn open(page: &Page, address: &str, title: &str) -> Result<()> {
    follow(page, address).await?;
    page.wait_for(&format!(".site-menu [aria-current][href='{address}']"))
        .await?;
    page.wait_for(".section-page").await?;
    page.until(&format!("document.title.startsWith('{title}')"))
        .await?;
    assert_layout(page, "body", false, title).await?;
    page.assert_accessible().await
}
