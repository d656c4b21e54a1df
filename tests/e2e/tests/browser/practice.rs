//! The practice page: its focus, its addresses and its layouts.

use anyhow::{Result, ensure};
use faultline_e2e::{Visit, visit};

use super::support::keyboard::{Key, has_focus, press};
use super::support::layout::assert_layout;
use super::support::{lesson, overprint, pixels};

#[tokio::test]
async fn problems_follow_one_another_by_keyboard_and_each_has_an_address() -> Result<()> {
    let laptop = Visit {
        size: (1366, 680),
        reduced_motion: true,
        ..Visit::default()
    };
    visit("practice", laptop, async |page| {
        page.open("#/practice").await?;
        page.wait_for_text("#practice .kinds-solved", "0 of")
            .await?;
        page.assert_accessible().await?;

        page.open("#/practice?problem=04-rate-limiting.burst.1")
            .await?;
        let first = page.wait_for_text("#question", "token").await?;
        page.until("document.activeElement.id == 'first-offer'")
            .await?;
        press(page, "999".chars().chain([Key::Enter.into()])).await?;
        page.wait_for_text("#verdict", "Not quite").await?;
        ensure!(has_focus(page, "#go").await?, "the focus is lost");
        ensure!(
            pixels::is_painted(page, "#mechanism canvas").await?,
            "no picture"
        );
        assert_layout(page, "#main", false, "on a laptop").await?;
        page.assert_accessible().await?;

        page.run("Element.prototype.requestFullscreen = async () => {};")
            .await?;
        press(page, ['f']).await?;
        overprint::assert_none(page, "on the projector").await?;
        press(page, ['f']).await?;

        page.until("!document.querySelector('.room, [data-button-new]')")
            .await?;
        press(page, [Key::Enter.into()]).await?;
        lesson::until_changed(page, "#question", &first).await?;
        let second = page.text("#question").await?;
        page.resize(390, 750).await?;
        page.client.refresh().await?;
        page.wait_for_text("#question", &second).await?;
        assert_layout(page, "#main", false, "on a phone").await?;

        page.click("#topics summary").await?;
        page.click("#topics a[href$='09-bully']").await?;
        page.until("location.hash.includes('problem=09-bully.')")
            .await?;
        page.wait_for_text("#topics summary", "Bully").await?;
        page.assert_accessible().await
    })
    .await
}
