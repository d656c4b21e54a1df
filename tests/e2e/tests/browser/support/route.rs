//! Going from one page to another as a link does, which is much quicker than loading the site again.

use anyhow::Result;
use faultline_e2e::Page;
use serde_json::json;

use super::lesson;

/// Changes the fragment of a page that has started, and waits for its `hashchange` event.
pub async fn go(page: &Page, fragment: &str) -> Result<()> {
    let script = format!(
        "const before = location.href;
        const went = new Promise((resolve) => addEventListener('hashchange', resolve, {{ once: true }}));
        location.hash = {};
        if (location.href !== before) await went;",
        json!(fragment)
    );
    page.run(&script).await.map(drop)
}

/// Goes to a lesson from any page, and waits until it is there.
pub async fn to_lesson(page: &Page, fragment: &str) -> Result<()> {
    lesson::navigate_by(page, go(page, fragment)).await
}

/// Goes to the home page.
pub async fn home(page: &Page) -> Result<()> {
    go(page, "#/").await?;
    page.wait_for("#begin").await.map(drop)
}
