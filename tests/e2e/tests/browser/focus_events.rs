//! Tests that the page defers its focus handlers. The browser reports a change of focus in the
//! middle of the call that caused it, so a handler that ran at once could find its state already
//! borrowed.

use std::fs;
use std::path::Path;

use anyhow::{Result, ensure};
use faultline_e2e::{Visit, visit};

use super::support::course::checkout;
use super::support::keyboard::press;
use super::support::lesson;
use super::support::stage;

#[tokio::test]
async fn the_cluster_is_hidden_while_one_of_its_nodes_has_the_focus() -> Result<()> {
    let laptop = Visit {
        size: (1366, 680),
        ..Visit::default()
    };
    visit("focused-node-hidden", laptop, async |page| {
        lesson::open(page, "#/03-balancing").await?;
        stage::click(page, "1").await?;
        page.wait_for("#popover :focus").await?;
        // The key closes the menu, which gives the focus to the node, and then hides the cluster.
        press(page, ['u']).await?;
        page.wait_for("#mechanism:not(:has(.target)), #panic")
            .await?;
        page.assert_clean().await?;
        press(page, ['u']).await?;
        page.wait_for(&stage::target("1")).await?;
        Ok(())
    })
    .await
}

/// The lines that listen for the focus without `app::deferred`.
fn undeferred(source: &str) -> Vec<&str> {
    let listens = |line: &str| {
        ["focus", "blur", "focusin", "focusout"].iter().any(|name| {
            let spellings = ["\"@\"", "on@=", "on@::"];
            spellings
                .iter()
                .any(|spelling| line.contains(&spelling.replace('@', name)))
        })
    };
    let lines = source.lines();
    lines
        .filter(|line| listens(line) && !line.contains("deferred::"))
        .collect()
}

fn assert_deferred(path: &Path) -> Result<()> {
    if path.is_dir() {
        fs::read_dir(path)?.try_for_each(|entry| assert_deferred(&entry?.path()))?;
    } else if path.extension().is_some_and(|extension| extension == "rs") {
        let source = fs::read_to_string(path)?;
        let lines = undeferred(&source);
        ensure!(
            lines.is_empty(),
            "{} must listen through app::deferred: {lines:?}",
            path.display()
        );
    }
    Ok(())
}

#[test]
fn every_listener_for_the_focus_is_deferred() -> Result<()> {
    for direct in [
        r#"EventListener::new(&canvas, "blur", leave)"#,
        r#"("focusout", on_blur),"#,
        "html! { <input onfocus={select} /> }",
        "yew::html::onblur::Wrapper::new(callback)",
    ] {
        assert_eq!(undeferred(direct), [direct]);
    }
    assert_deferred(&checkout().join("src"))
}
