//! First impressions: a large picture and a sound layout, at every size of screen.

use std::ops::Range;

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::{Page, Visit, eventually, visit};
use serde_json::json;

use super::support::keyboard::press;
use super::support::layout::assert_layout;
use super::support::lesson::{self, SHARDING};
use super::support::{course, route};

/// The smallest percentage of the screen that the pictures may take.
const PICTURE_PERCENT_MIN: u64 = 33;
/// How many rows the log may render. It has thousands, and should render only those in view.
const LOG_ROWS: Range<u64> = 5..100;

/// The pictures' share of the screen in percent.
const SHARE: &str = "
    const area = (one) => one.clientWidth * one.clientHeight;
    const program = document.querySelector('.program');
    const pictures = [...document.querySelectorAll('#stages .pane, .graphs')].map(area);
    const stage = pictures.reduce((sum, one) => sum + one, program ? area(program) : 0);
    return Math.round(100 * stage / innerWidth / innerHeight);";

/// Sets the size of the screen, and whether it is a touch screen.
async fn set_screen(page: &Page, width: u32, height: u32, touch: bool) -> Result<()> {
    let touch = json!({ "enabled": touch });
    page.devtools("Emulation.setTouchEmulationEnabled", touch)
        .await?;
    page.resize(width, height).await
}

/// Checks the layout and accessibility of a part of the page, and saves a picture on a failure.
async fn check_part(page: &Page, part: &str, touch: bool, name: &str) -> Vec<String> {
    // The layout may take a moment to settle after a resize.
    let layout_result = eventually(async || assert_layout(page, part, touch, name).await).await;
    let accessible = page.assert_accessible().await;
    let found = [layout_result, accessible.with_context(|| name.to_owned())];
    let found: Vec<_> = found.into_iter().filter_map(Result::err).collect();
    if !found.is_empty() {
        let _ = page.picture(&format!("e2e-{name}")).await;
    }
    found.iter().map(|problem| format!("{problem:#}")).collect()
}

#[tokio::test]
async fn every_lesson_begins_with_a_large_picture() -> Result<()> {
    let reduced_motion = Visit {
        reduced_motion: true,
        size: (1440, 900),
        ..Visit::default()
    };
    visit("first-sight", reduced_motion, async |page| {
        let mut problems = Vec::new();
        for address in course::sample() {
            set_screen(page, 1440, 900, false).await?;
            lesson::follow(page, &address).await?;
            let name = address.trim_start_matches("#/").to_owned();
            let share = page.run(SHARE).await?.as_u64().context("a number")?;
            if share < PICTURE_PERCENT_MIN {
                problems.push(format!("{name}: pictures on {share} %"));
            }
            let wide = format!("{name}-wide");
            let phone = format!("{name}-phone");
            problems.extend(check_part(page, "body", false, &wide).await);
            set_screen(page, 390, 844, true).await?;
            problems.extend(check_part(page, "body", true, &phone).await);
        }
        ensure!(problems.is_empty(), "{}", problems.join("\n"));
        Ok(())
    })
    .await
}

/// Every panel at every size, 200 % zoom on a laptop among them: the stage stays legible.
#[tokio::test]
async fn every_panel_opens_on_every_screen() -> Result<()> {
    let reduced_motion = Visit {
        reduced_motion: true,
        dark: true,
        ..Visit::default()
    };
    visit("panels", reduced_motion, async |page| {
        let mut problems = Vec::new();
        page.open("").await?;
        page.wait_for("#begin").await?;
        let sizes = [
            (360, 740, true),
            (768, 1024, true),
            (720, 450, false),
            (1440, 900, false),
            (2560, 1440, false),
        ];
        for (width, height, touch) in sizes {
            set_screen(page, width, height, touch).await?;
            problems.extend(check_part(page, "body", touch, &format!("course-{width}")).await);
        }
        route::to_lesson(page, SHARDING).await?;
        for (width, height, touch) in sizes {
            set_screen(page, width, height, touch).await?;
            for (key, panel) in [
                ('1', "faults"),
                ('2', "settings"),
                ('3', "messages"),
                ('l', "log"),
                ('v', "charts"),
                ('4', "code"),
                ('w', "words"),
            ] {
                page.run("document.activeElement.blur()").await?;
                press(page, [key]).await?;
                page.wait_for("#column:not(:has([aria-busy]))").await?;
                let name = format!("{panel}-{width}");
                problems.extend(check_part(page, "#main", touch, &name).await);
                let height = page
                    .run("return document.querySelector('#stages').clientHeight;")
                    .await?;
                if height.as_u64() < Some(340) {
                    problems.push(format!("{name}: the stage is {height} px high"));
                }
                if panel == "log" {
                    let count = "return document.querySelectorAll('.log-row').length;";
                    let rows = page.run(count).await?.as_u64().context("a number")?;
                    if !LOG_ROWS.contains(&rows) {
                        problems.push(format!("{name}: the log draws {rows} rows"));
                    }
                }
                page.run("document.activeElement.blur()").await?;
                press(page, [key]).await?;
            }
        }
        ensure!(problems.is_empty(), "{}", problems.join("\n"));
        Ok(())
    })
    .await
}
