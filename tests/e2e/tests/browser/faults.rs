//! Machines, messages and the network are broken by keyboard, by pointer and by command.

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::{Page, Visit, visit};

use super::support::keyboard::{Key, focus, press, tab_to};
use super::support::lesson::{self, SHARDING, open_panel, until_commands_are};
use super::support::stage::{self, MECHANISM as MAP};

#[tokio::test]
async fn nodes_messages_and_the_network_are_broken() -> Result<()> {
    // Smooth scrolling would move an element away from a click.
    let reduced_motion = Visit {
        reduced_motion: true,
        ..Visit::default()
    };
    visit("faults", reduced_motion, async |page| {
        lesson::open(page, SHARDING).await?;
        (crash_by_keyboard_alone(page).await).context("crashing a node")?;
        (commands_do_what_their_fields_show(page).await).context("giving commands")?;
        (lose_and_delay_a_message(page).await).context("breaking a message")?;
        (draw_a_partition(page).await).context("drawing a partition")
    })
    .await
}

async fn crash_by_keyboard_alone(page: &Page) -> Result<()> {
    press(page, ['1']).await?;
    page.wait_for(&format!("{MAP} .target")).await?;
    tab_to(page, &format!("{MAP} .target")).await?;
    for _ in 0..5 {
        if focus(page).await?.name.contains("Node B") {
            break;
        }
        press(page, [Key::Right.into()]).await?;
    }
    let at = focus(page).await?.name;
    ensure!(at.contains("Node B"), "the arrow keys go to {at}");
    press(page, [Key::Enter.into()]).await?;
    page.wait_for_text("#inspector", "is up").await?;
    page.assert_accessible().await?;

    let before = lesson::timeline_commands(page).await?;
    press(page, [Key::Delete.into()]).await?;
    page.wait_for_text("#inspector", "is down").await?;
    until_commands_are(page, &format!("{before}; crash B")).await?;
    press(page, [Key::Escape.into()]).await?;
    let open = "return document.querySelector('#inspector .fault-buttons') !== null;";
    ensure!(page.run(open).await? == false, "Escape closes nothing");
    Ok(())
}

async fn commands_do_what_their_fields_show(page: &Page) -> Result<()> {
    open_panel(page, "#panel-faults").await?;
    let before = lesson::timeline_commands(page).await?;
    for (usage, word) in [("remove <node>", "remove"), ("crash <node>", "crash")] {
        lesson::choose_command(page, usage).await?;
        let form = format!("[data-command='{usage}']");
        let script = format!("return document.querySelector(\"{form} select\").value;");
        let shown = page.run(&script).await?;
        page.click(&format!("{form} button")).await?;
        let expected = format!("{before}; {word} {}", shown.as_str().unwrap_or_default());
        until_commands_are(page, &expected).await?;
        page.click(".done li:last-child .undo").await?;
        until_commands_are(page, &before).await?;
    }

    // A command is typed and sent with Enter. Markup in it is treated as plain text.
    lesson::choose_command(page, "lookup").await?;
    let key = page.wait_for("[data-command='lookup <key>'] input").await?;
    key.send_keys("<b>x</b>\n").await?;
    until_commands_are(page, &format!("{before}; lookup <b>x</b>")).await?;

    // An empty key is refused with a message, and no command is added.
    key.clear().await?;
    page.click("[data-command='lookup <key>'] button").await?;
    let refused = page.text("#refused").await?;
    ensure!(refused.contains("lookup"), "it is refused with {refused:?}");
    until_commands_are(page, &format!("{before}; lookup <b>x</b>")).await
}

async fn lose_and_delay_a_message(page: &Page) -> Result<()> {
    lesson::follow(page, "#/09-bully").await?;
    open_panel(page, "#panel-faults").await?;
    page.wait_for(&format!("{MAP} .target")).await?;
    // The panel has narrowed the stage, whose buttons move only when it is next painted.
    lesson::until_painted(page).await?;
    // A message is named by its sender and a number.
    let message = format!("{MAP} .target[data-target*='.']");
    let find_message_in_flight =
        format!("return document.querySelector({message:?})?.dataset.target ?? null;");
    let mut id = page.run(&find_message_in_flight).await?;
    for _ in 0..200 {
        if !id.is_null() {
            break;
        }
        page.click("#press-forward").await?;
        id = page.run(&find_message_in_flight).await?;
    }
    let id = id.as_str().context("no message is on its way")?.to_owned();
    page.click(&message).await?;
    page.wait_for_text("#inspector", &id).await?;
    page.wait_for_text("#inspector", "arrives").await?;
    page.assert_accessible().await?;

    page.click("[data-item=Inspect]").await?;
    page.click("[data-fault='Drop']").await?;
    page.wait_for_text("#inspector", "lost").await?;
    let after = lesson::timeline_commands(page).await?;
    ensure!(after.contains(&format!("drop {id}")), "{after}");
    // A lost message cannot be dropped again: the button is still there, and says so.
    page.click("[data-fault='Drop']").await?;
    page.wait_for_text("#refused", "The message is already lost.")
        .await?;

    page.run("document.activeElement.blur()").await?;
    press(page, ['z']).await?;
    page.wait_for_text("#inspector", "arrives").await?;
    page.click("[data-fault='Delay']").await?;
    let after = lesson::timeline_commands(page).await?;
    ensure!(after.contains(&format!("delay {id} ")), "{after}");
    Ok(())
}

async fn draw_a_partition(page: &Page) -> Result<()> {
    lesson::follow(page, "#/16-election").await?;
    open_panel(page, "#panel-faults").await?;
    page.click("#partition").await?;
    page.wait_for_text("#column", "Draw a line").await?;
    page.assert_accessible().await?;
    stage::cut(page, 0.45).await?;
    page.wait_for(".mark[aria-label^='partition ']").await?;
    page.click("#heal[aria-disabled=false]").await?;
    page.wait_for(".mark[aria-label^=heal]").await?;

    // One press loses messages, and the chooser takes any other rate.
    page.click("[data-loss='20']").await?;
    page.wait_for("[data-loss='20'][aria-pressed=true]").await?;
    lesson::choose_command(page, "loss").await?;
    let rate = page.wait_for("#loss[value='20']").await?;
    rate.clear().await?;
    rate.send_keys("35\n").await?;
    page.wait_for_text(".network", "now 35%").await?;
    Ok(())
}
