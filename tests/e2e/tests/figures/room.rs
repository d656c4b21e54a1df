//! Five hundred devices vote at once through mosquitto, while the projector's stage plays.

use std::io::{BufRead as _, BufReader, Write as _};
use std::process::{Command, Stdio};

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::{Broker, Page};
use serde_json::{Value, json};

use super::print;

const DEVICES: u32 = 500;
const BUDGET_MS: f64 = 2_000.0;
const CLASS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../live/class.js");

pub async fn vote(page: &Page) -> Result<()> {
    let broker = Broker::start()?;
    page.before_load(include_str!("room.js")).await?;
    page.open("#/06-quorums?step=one-down").await?;
    let link = call(page, "openVote", json!(broker.address())).await?;
    // The simulated class exits when its input closes, so a failure here leaves nothing running.
    let mut class = Command::new("node")
        .args([
            CLASS,
            link.as_str().context("no link")?,
            &DEVICES.to_string(),
        ])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()?;
    let mut lines = BufReader::new(class.stdout.take().context("no output")?).lines();
    let mut report =
        || -> Result<Value> { Ok(lines.next().context("the class gave up")??.parse()?) };
    let joined = report()?;

    call(page, "playAndWatch", json!(DEVICES)).await?;
    writeln!(class.stdin.as_ref().context("no input")?, "vote")?;
    let voted = report()?;
    page.until("window.counted").await?;
    let counted = page.run("return window.counted;").await?;
    class.wait()?;
    ensure!(
        counted["votes"] == voted["votes"],
        "the class sent {voted}, but the room has {counted}"
    );
    ensure!(counted["wasPlaying"] == true, "the stage stood still");

    page.assert_clean_apart_from(Some(&broker)).await?;
    let times = counted["at"].as_f64().zip(voted["lastVoteAt"].as_f64());
    let (shown_at, voted_at) = times.context("no times")?;
    print(
        &format!("room: {DEVICES} devices join"),
        None,
        &json!([joined["joinMs"]]),
    )?;
    print(
        "room: last vote to exact count on screen",
        Some(BUDGET_MS),
        &json!([shown_at - voted_at]),
    )?;
    print(
        "room: last vote to last receipt",
        None,
        &json!([voted["receiptsMs"]]),
    )?;
    print("room: between frames meanwhile", None, &counted["gaps"])
}

/// Awaits a function of room.js.
async fn call(page: &Page, function: &str, argument: Value) -> Result<Value> {
    page.run(&format!(
        "window.called = null; {function}({argument}).then((value) => window.called = [value]);"
    ))
    .await?;
    page.until("window.called").await?;
    page.run("return window.called[0];").await
}
