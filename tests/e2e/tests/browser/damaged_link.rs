//! A damaged link shows an explanation, and a way to continue.

use anyhow::{Context as _, Result, ensure};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use faultline_e2e::{Page, Visit, visit};
use faultline_session::Session;
use faultline_session::sharing::Address;
use miniz_oxide::inflate::decompress_to_vec_zlib;

use super::support::course::COURSE;
use super::support::{layout, lesson, route};

/// Copies of an address with one character damaged: replaced by a valid character, replaced by an
/// invalid one, or removed.
fn mangled(address: &str) -> Vec<String> {
    let characters: Vec<char> = address.chars().collect();
    let replaced = |index: usize, new: &str| {
        let before = &characters[..index];
        let after = &characters[index + 1..];
        before.iter().collect::<String>() + new + &after.iter().collect::<String>()
    };
    let mut addresses = Vec::new();
    for (index, character) in characters.iter().enumerate() {
        addresses.push(replaced(index, if *character == 'a' { "b" } else { "a" }));
        addresses.push(replaced(index, "\u{fffd}"));
        addresses.push(replaced(index, ""));
    }
    addresses
}

/// An address up to its compressed run, and the bytes of that run.
fn contents(address: &str) -> Option<(&str, Vec<u8>)> {
    let (start, code) = address.rsplit_once('.')?;
    let packed = URL_SAFE_NO_PAD.decode(code).ok()?;
    Some((start, decompress_to_vec_zlib(&packed).ok()?))
}

/// A link as *Share* makes it, from after its `#`.
fn intact_link() -> Result<String> {
    let lesson = COURSE.lesson("05-sharding").context("no lesson")?;
    let session = Session::open(&COURSE, lesson.opening.clone())?;
    let address = Address::of_saved(&session.saved(), false)?.to_string();
    Ok(address.trim_start_matches('#').to_owned())
}

/// Follows a link, and says whether the page explains why it does not open, and offers a way on.
async fn is_explained(page: &Page, address: &str) -> Result<bool> {
    route::go(page, address).await?;
    page.until("document.querySelector('#why, #stage')").await?;
    let script = "return document.getElementById('afresh') !== null
        && document.getElementById('why').textContent.trim().length > 20;";
    Ok(page.run(script).await? == true)
}

#[tokio::test]
async fn a_damaged_link_says_so() -> Result<()> {
    let link = intact_link()?;
    visit("link-damaged", Visit::default(), async |page| {
        open_a_broken_run(page, &link)
            .await
            .context("a broken run")?;
        page.open("#/99-none").await?;
        page.wait_for_text("#why", "99-none").await?;
        layout::assert_layout(page, "body", false, "an unknown lesson").await?;
        page.assert_accessible().await?;
        damage_every_part(page, &link).await
    })
    .await
}

async fn open_a_broken_run(page: &Page, link: &str) -> Result<()> {
    // A fresh load, as for the recipient of such a link.
    page.open(&format!("#{}", &link[..link.len() - 9])).await?;
    page.wait_for("#why").await?;
    page.assert_accessible().await?;
    layout::assert_layout(page, "body", false, "a link cut short").await?;
    // The same page, with other reasons.
    for bad in ["/05-sharding?run=1.!", "/05-sharding?run=9.abc"] {
        ensure!(is_explained(page, bad).await?, "{bad} says nothing");
        layout::assert_layout(page, "body", false, bad).await?;
    }
    page.click("#afresh").await?;
    lesson::until_shown(page).await
}

async fn damage_every_part(page: &Page, link: &str) -> Result<()> {
    let mut addresses = mangled(link);
    // Deflate pads its last byte with bits that carry nothing, so a change there is no damage.
    let intact = contents(link).context("the link has no run")?;
    addresses.retain(|address| contents(address).as_ref() != Some(&intact));
    // The tests of `faultline-page` try them all natively. This sample covers every part of the
    // address.
    let addresses: Vec<_> = addresses.into_iter().step_by(17).collect();
    ensure!(addresses.len() > 17, "only {} addresses", addresses.len());
    for address in addresses {
        ensure!(
            is_explained(page, &address).await?,
            "{address} says nothing"
        );
    }
    // The intact link has no message, so the check does not pass for every address.
    ensure!(
        !is_explained(page, link).await?,
        "the link itself is refused"
    );
    Ok(())
}
