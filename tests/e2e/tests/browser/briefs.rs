//! A design brief by keyboard, and on a phone.

use anyhow::{Result, ensure};
use faultline_e2e::{Page, Visit, visit};

use super::support::keyboard::{Key, press, tab_to};
use super::support::lesson;

fn reduced_motion_visit(size: (u32, u32)) -> Visit {
    Visit {
        size,
        reduced_motion: true,
        ..Visit::default()
    }
}

async fn activate(page: &Page, control: &str) -> Result<()> {
    page.wait_for(control).await?;
    tab_to(page, control).await?;
    press(page, [Key::Enter.into()]).await
}

#[tokio::test]
async fn the_first_brief_is_won_by_keyboard_and_its_link_proves_it() -> Result<()> {
    visit(
        "brief-keyboard",
        reduced_motion_visit((1366, 680)),
        async |page| {
            lesson::open(page, "#/81-launch-day").await?;
            lesson::complete_step(page).await?;
            page.wait_for("[data-pointed]").await?;
            lesson::until_shown(page).await?;
            page.assert_accessible().await?;
            activate(page, "#add-load-balancer").await?;
            page.wait_for("#item-settings:focus").await?;
            activate(page, ".items [data-item=Shop]").await?;
            page.wait_for("#item-settings:focus #setting-instances")
                .await?;
            page.wait_for("#item-settings:not(:has(#setting-service_time)) #fixed-settings")
                .await?;
            let read_position = "const { x, y } = document.getElementById('setting-instances')
            .getBoundingClientRect(); return [x, y];";
            let before = page.run(read_position).await?;
            activate(page, "[aria-label='Increase: Instances']").await?;
            page.until("document.getElementById('setting-instances').value === '2'")
                .await?;
            press(page, [Key::Enter.into()]).await?;
            page.until("document.getElementById('setting-instances').value === '3'")
                .await?;
            ensure!(
                page.run(read_position).await? == before,
                "an edit moved its control"
            );
            activate(page, "#go").await?;
            page.wait_for_text("#brief-scores", "This design").await?;
            page.assert_accessible().await?;

            let link = page
                .run("localStorage.clear(); return location.hash;")
                .await?;
            lesson::follow(page, "#/81-launch-day").await?;
            lesson::follow(page, link.as_str().unwrap_or_default()).await?;
            page.wait_for_text("#verdict.won", "shared in a link")
                .await?;
            page.resize(390, 750).await?;
            page.wait_for_text("[data-win] h2", "passed the test")
                .await?;
            page.until("document.getElementById('viewport').offsetHeight >= 290")
                .await?;
            page.click("#go").await?;
            page.wait_for("#main:not(.architect)").await?;
            lesson::until_shown(page).await
        },
    )
    .await
}

#[tokio::test]
async fn a_phone_follows_the_lost_order_without_being_told_the_remedy() -> Result<()> {
    visit(
        "brief-phone",
        reduced_motion_visit((390, 750)),
        async |page| {
            page.open("#/86-missing-orders?step=design").await?;
            page.click("#show-terms").await?;
            page.wait_for_text("#brief-panel[data-open]", "Demand")
                .await?;
            page.click("#go").await?;
            page.wait_for("#verdict.lost").await?;
            page.wait_for("#promises [data-mark=missed]").await?;
            page.assert_accessible().await?;
            page.click("#follow-request").await?;
            page.wait_for("#follow:not(:has(#follow-remedy)) .follow-causes")
                .await?;
            Ok(())
        },
    )
    .await
}
