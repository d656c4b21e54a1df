//! Terms open their definitions where they are used, and have a page of their own.

use anyhow::Result;
use faultline_e2e::{Visit, visit};

use super::support::keyboard::{Key, press, tab_to};
use super::support::lesson::{self, SHARDING};

const TERM: &str = "#say [popovertarget=term-sharding]";
const OPEN: &str = "#term-sharding:popover-open";

#[tokio::test]
async fn a_term_opens_by_pointer_and_keyboard_and_leads_to_the_glossary() -> Result<()> {
    visit("glossary", Visit::default(), async |page| {
        lesson::open(page, SHARDING).await?;
        tab_to(page, TERM).await?;
        press(page, [Key::Enter.into()]).await?;
        page.wait_for_text(OPEN, "Splitting data").await?;
        page.assert_accessible().await?;
        assert_eq!(lesson::step(page).await?.0, 1, "Enter also took a step");
        press(page, [Key::Escape.into()]).await?;
        page.wait_for("#term-sharding:not(:popover-open)").await?;

        // The title leads to the article, which has the same terms.
        page.click("#title").await?;
        page.click("article [popovertarget=term-sharding]").await?;
        page.click(&format!("{OPEN} a")).await?;
        page.wait_for_text(".entry.chosen:focus", "Consistent hashing")
            .await?;
        page.click(".entry.chosen a[href='#/05-sharding']").await?;
        lesson::until_shown(page).await
    })
    .await
}
