//! The studio by mouse, by keyboard and on a phone.

use anyhow::{Result, ensure};
use faultline_e2e::{Page, Visit, visit};

use super::support::keyboard::{Key, press, tab_to};
use super::support::{layout, lesson, saved, stage};

/// The button over a part, or a connection's +.
fn item(id: &str) -> String {
    format!(".items [data-item='{id}']")
}

async fn seek(page: &Page, millis: u32) -> Result<()> {
    lesson::seek(page, millis).await?;
    lesson::until_shown(page).await
}

async fn open_paused(page: &Page) -> Result<()> {
    lesson::open(page, "#/studio").await?;
    page.wait_for("#press-play[aria-label=Pause]").await?;
    seek(page, 3_000).await
}

/// Waits until all these are within the window at once.
async fn in_view(page: &Page, selectors: &[&str]) -> Result<()> {
    page.until(&format!(
        "{selectors:?}.every((selector) => {{
            const box = document.querySelector(selector).getBoundingClientRect();
            return box.height > 20 && box.top >= 0 && box.bottom <= innerHeight + 1 && box.right <= innerWidth + 1;
        }})"
    ))
    .await
}

#[tokio::test]
async fn a_cache_is_put_before_two_shards_and_one_of_them_dies() -> Result<()> {
    visit("studio-journey", Visit::default(), async |page| {
        open_paused(page).await?;
        page.click("#add-shard-router").await?;
        page.wait_for(&item("B")).await?;
        let from = stage::middle(page, "#add-cache").await?;
        let to = stage::middle(page, &item("Shop.ShardRouter")).await?;
        stage::drag(page, &[from, (from.0, from.1 - 40.0), to]).await?;
        page.wait_for_text("#item-title", "Cache").await?;
        page.click(&item("A")).await?;
        page.click("[data-command='crash A1']").await?;
        lesson::until_commands_are(page, "crash A1").await?;
        seek(page, 4_500).await?;
        page.wait_for_text("#say", "A1").await?;
        page.wait_for("#results .before").await?;
        page.assert_accessible().await?;

        page.click("[data-result=served_percent] button").await?;
        page.wait_for("#follow-title:focus").await?;
        page.click("#test-design").await?;
        page.wait_for_text("#test-verdict", "broke the design")
            .await?;

        page.click("#add-service").await?;
        page.wait_for("[data-command='slow-part Service 40']")
            .await?;
        page.click("#zoom-in").await?;
        page.wait_for("#viewport[data-scrolls]").await?;
        page.click("#zoom-fit").await?;
        page.wait_for("#viewport:not([data-scrolls])").await?;
        lesson::until_painted(page).await?;
        page.click(&item("Shop")).await?;
        page.wait_for_text("#item-title", "Shop").await?;
        page.click("#calls").await?;
        tab_to(page, "[aria-label='Call Service earlier']").await?;
        press(page, [Key::Enter.into()]).await?;
        page.wait_for_text("#call-list li:first-child", "Service")
            .await?;
        page.click("[data-zones]").await?;
        page.click("[aria-label='Increase: Zones']").await?;
        page.wait_for("[data-command='lose-zone b']").await?;
        Ok(())
    })
    .await
}

#[tokio::test]
async fn a_part_is_added_by_keyboard_and_its_name_stays_text_through_a_reload() -> Result<()> {
    const NAME: &str = "<img src=x>";
    visit("studio-keyboard", Visit::default(), async |page| {
        saved::intercept_downloads(page).await?;
        open_paused(page).await?;
        for control in [
            &*item("Customers.LoadBalancer"),
            "#insert-rate-limiter",
            "#more-settings",
        ] {
            page.wait_for(control).await?;
            tab_to(page, control).await?;
            press(page, [Key::Enter.into()]).await?;
            lesson::until_painted(page).await?;
        }
        tab_to(page, "#part-name").await?;
        press(page, NAME.chars().chain([Key::Enter.into()])).await?;
        page.wait_for_text("#item-title", NAME).await?;
        page.click("#close-inspector").await?;
        page.wait_for(".part#selected-item:focus").await?;

        let link = page.run("return location.hash;").await?;
        lesson::open(page, link.as_str().unwrap_or_default()).await?;
        page.wait_for(&format!(".part[aria-label*='{NAME}']"))
            .await?;
        page.wait_for("#app:not(:has(img))").await?;
        page.click("#designs").await?;
        page.wait_for_text("#saved-designs", "5 parts").await?;
        page.assert_accessible().await?;
        let (name, text) =
            saved::download_by_clicking(page, "#designs-dialog .row > :last-child").await?;
        ensure!(
            name.ends_with(".toml") && text.contains(NAME),
            "{name}: {text}"
        );
        Ok(())
    })
    .await
}

#[tokio::test]
async fn a_phone_shows_the_picture_with_the_sentence_and_the_settings() -> Result<()> {
    visit("studio-phone", Visit::default(), async |page| {
        open_paused(page).await?;
        for (width, height) in [(390, 750), (360, 640)] {
            page.resize(width, height).await?;
            page.wait_for("#viewport:not([data-scrolls])").await?;
            in_view(
                page,
                &[
                    "#results",
                    "#sheet",
                    "#say",
                    "#add-shard-router",
                    "#test-design",
                    "#press-play",
                ],
            )
            .await?;
            layout::assert_layout(page, ".top", false, "the header").await?;
            lesson::until_painted(page).await?;
            page.click(&item("A")).await?;
            page.wait_for("#item-settings").await?;
            in_view(
                page,
                &[
                    "#results",
                    "#selected-item",
                    "#say",
                    "#press-play",
                    "#item-settings",
                ],
            )
            .await?;
            page.assert_accessible().await?;
            page.click("#close-inspector").await?;
        }
        Ok(())
    })
    .await
}
