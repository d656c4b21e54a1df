//! Keys, pressed as a keyboard presses them: whatever has the focus gets them.

use anyhow::{Context as _, Result, bail, ensure};
use faultline_e2e::Page;
use faultline_e2e::fantoccini::actions::{InputSource as _, KeyAction, KeyActions};

use super::{clock, lesson};

pub use faultline_e2e::fantoccini::key::Key;

const SCRIPT: &str = include_str!("focus.js");

/// The focused element.
#[derive(Debug)]
pub struct Focus {
    /// The element's kind and label; empty when nothing has the focus.
    pub name: String,
    /// The reasons why a reader cannot see the focus.
    pub problems: Vec<String>,
}

/// Presses keys, one after the other.
pub async fn press(page: &Page, keys: impl IntoIterator<Item = char>) -> Result<()> {
    page.updated().await?;
    let mut actions = KeyActions::new("keyboard".to_owned());
    for value in keys {
        actions = actions
            .then(KeyAction::Down { value })
            .then(KeyAction::Up { value });
    }
    Ok(page.client.perform_actions(actions).await?)
}

/// Ends a vote without a discussion.
pub async fn skip_to_the_answer(page: &Page) -> Result<()> {
    page.keys(&format!("{}{}", Key::Shift, Key::Enter)).await
}

/// Presses a key after a pause. Presenter mode ignores one that follows another, or a new question,
/// too closely.
pub async fn press_after_pause(page: &Page, key: impl Into<char>) -> Result<()> {
    clock::after_timers(page, 1_000).await?;
    press(page, [key.into()]).await
}

/// The focused element.
pub async fn focus(page: &Page) -> Result<Focus> {
    Ok(focus_at(page, "body").await?.0)
}

/// The focused element, and whether it matches a selector.
async fn focus_at(page: &Page, selector: &str) -> Result<(Focus, bool)> {
    let on = format!("on: document.activeElement?.matches({selector:?}) ?? false");
    let script = format!("{SCRIPT} return {{ ...focusReport(), {on} }};");
    let found = page.run(&script).await?;
    let name = found["name"].as_str().context("the focus has no name")?;
    let focus = Focus {
        name: name.to_owned(),
        problems: serde_json::from_value(found["faults"].clone())?,
    };
    Ok((focus, found["on"] == true))
}

/// Whether the focus is on the element that a selector names.
pub async fn has_focus(page: &Page, selector: &str) -> Result<bool> {
    let script = format!("return document.activeElement?.matches({selector:?}) ?? false;");
    Ok(page.run(&script).await? == true)
}

/// How often a hidden focus is checked again. Each round waits for the page's own timers and
/// frames, so a slow machine gets as many rounds as a fast one.
const SCROLL_ROUNDS: usize = 20;

/// Presses Tab until the focus is on an element, and checks that the focus is visible at every
/// stop.
pub async fn tab_to(page: &Page, selector: &str) -> Result<()> {
    let mut visited = Vec::new();
    let mut has_arrived = has_focus(page, selector).await?;
    while !has_arrived {
        press(page, [Key::Tab.into()]).await?;
        let mut focus;
        (focus, has_arrived) = focus_at(page, selector).await?;
        // The page may still be scrolling there.
        for _ in 0..SCROLL_ROUNDS {
            if focus.problems.is_empty() {
                break;
            }
            clock::after_timers(page, 50).await?;
            lesson::until_painted(page).await?;
            focus = self::focus(page).await?;
        }
        ensure!(
            focus.problems.is_empty(),
            "{} has the focus, but: {}",
            focus.name,
            focus.problems.join(", ")
        );
        visited.push(focus.name);
        if visited.len() > 150 {
            bail!("Tab never reaches {selector}; it goes to {visited:#?}");
        }
    }
    Ok(())
}
