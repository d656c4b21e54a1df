//! A step's slider at both ends, on every screen: its labels are legible, nothing moves, and the
//! stage is as large as the one on which the page's native test paints the step's chart.

use anyhow::{Context as _, Result, ensure};
use faultline_compiler::as_shown;
use faultline_compiler::course_files::read_folder;
use faultline_compiler::screens::{SLIDER_SCREENS, Screen};
use faultline_e2e::Page;
use serde_json::json;

use super::{LAPTOP, SMALL_PHONE, fit_problems, open_step};
use crate::browser::support::course::{self, COURSE};
use crate::browser::support::keyboard::press;
use crate::browser::support::lesson::{self, SHARDING};

/// The window of each of [`SLIDER_SCREENS`].
const WINDOWS: [(u32, u32); 4] = [LAPTOP, (390, 664), SMALL_PHONE, (1280, 720)];

/// The stage's size in its pictures' units, and the places of the stage and the slider's track.
const MEASURE: &str = "const [stage, track] = ['stages', 'step-slider']
        .map((id) => document.getElementById(id));
    const zoom = Math.max(parseFloat(getComputedStyle(stage).fontSize) / 14, 1);
    const places = [stage, track].map((one) => one.getBoundingClientRect())
        .map((box) => [box.x, box.y, box.width, box.height].map(Math.round).join(' '));
    return [stage.clientWidth / zoom, stage.clientHeight / zoom, places.join(', ')];";

pub async fn check(page: &Page) -> Result<()> {
    page.before_load("Element.prototype.requestFullscreen = async () => {};")
        .await?;
    lesson::open(page, SHARDING).await?;
    let steps = steps_with_sliders()?;
    let mut problems = Vec::new();
    for (screen, (width, height)) in SLIDER_SCREENS.iter().zip(WINDOWS) {
        let touch = json!({ "enabled": is_phone(screen) });
        page.devtools("Emulation.setTouchEmulationEnabled", touch)
            .await?;
        page.resize(width, height).await?;
        if screen.name == "presenter" {
            press(page, ['f']).await?;
            page.wait_for("#main.room").await?;
        }
        for address in &steps {
            open_step(page, address).await?;
            for problem in step_problems(page, screen).await? {
                problems.push(format!("{address} on the {}: {problem}", screen.name));
            }
        }
    }
    ensure!(problems.is_empty(), "{}", problems.join("\n"));
    (a_faulty_slider_is_noticed(page).await).context("testing the check")
}

fn is_phone(screen: &Screen) -> bool {
    screen.name.ends_with("phone")
}

fn steps_with_sliders() -> Result<Vec<String>> {
    let files = read_folder(&course::checkout().join("lessons")).unwrap();
    let mut steps = Vec::new();
    for address in course::changed_and(&["04-rate-limiting"]) {
        let lesson = COURSE.lesson(&address[2..]).context("a lesson")?;
        let shown = as_shown(&files, lesson).steps.into_iter();
        let with_sliders = shown.filter(|step| step.slider.is_some());
        steps.extend(with_sliders.map(|step| format!("{address}?step={}", step.id)));
    }
    ensure!(!steps.is_empty(), "no step has a slider");
    Ok(steps)
}

async fn step_problems(page: &Page, screen: &Screen) -> Result<Vec<String>> {
    page.wait_for("#step-slider").await?;
    let labels = format!(
        "{} return sliderFaults();",
        include_str!("../support/slider.js")
    );
    let mut problems = Vec::new();
    let mut first_places = None;
    for to in ["slider.value", "0", "slider.max"] {
        slide(page, to).await?;
        let (width, height, places): (f32, f32, String) =
            serde_json::from_value(page.run(MEASURE).await?)?;
        if width + 1.0 < screen.widths.1 || height + 1.0 < screen.height {
            problems.push(format!("the stage is only {width} x {height}"));
        }
        let first = first_places.get_or_insert_with(|| places.clone());
        if *first != places {
            problems.push(format!("the stage and track move from {first} to {places}"));
        }
        problems.extend(serde_json::from_value::<Vec<String>>(
            page.run(&labels).await?,
        )?);
        if is_phone(screen) {
            problems.extend(fit_problems(page).await?);
        }
    }
    Ok(problems)
}

/// Moves the slider to the value of a JavaScript expression, and waits for the result.
async fn slide(page: &Page, to: &str) -> Result<()> {
    page.run(&format!(
        "const slider = document.getElementById('step-slider'), to = String({to});
        if (slider.value !== to) {{
            slider.value = to;
            slider.dispatchEvent(new Event('input', {{ bubbles: true }}));
        }}"
    ))
    .await?;
    lesson::until_painted(page).await?;
    page.until("!document.querySelector('#say[aria-busy]')")
        .await?;
    lesson::until_painted(page).await
}

async fn a_faulty_slider_is_noticed(page: &Page) -> Result<()> {
    page.run(
        "const sheet = new CSSStyleSheet();
        sheet.replaceSync(`
            .notch { left: 0 !important; }
            #stages { min-height: 0; max-height: 150px; }
            .rail[style='--at:0'] { margin-left: 9px; }`);
        document.adoptedStyleSheets = [sheet];",
    )
    .await?;
    let problems = step_problems(page, &SLIDER_SCREENS[3]).await?.join("\n");
    for expected in ["overlaps", "the stage is only", "the stage and track move"] {
        ensure!(problems.contains(expected), "{expected}: {problems}");
    }
    Ok(())
}
