//! Takes one random walk: chooses each press, and checks the page after it.

use std::fmt::Write as _;

use anyhow::{Context as _, Result, bail, ensure};
use faultline_e2e::Page;
use faultline_page::keys::HOT_KEYS;
use rand::RngExt as _;
use rand::seq::IndexedRandom as _;
use rand_pcg::Pcg32;
use serde::Deserialize;
use serde_json::json;

use super::plan::{Device, Plan, TESTED_RUN, TESTER};
use super::press::{Press, Target};
use crate::browser::node_test;
use crate::browser::support::saved;

const SCRIPTS: [&str; 4] = [
    include_str!("clock.js"),
    include_str!("fence.js"),
    include_str!("aim.js"),
    include_str!("look.js"),
];

/// Keys that move the focus or act on it, and chords.
#[rustfmt::skip]
const FOCUS_KEYS: [&str; 20] = [
    "Tab", "Tab", "Shift+Tab", "Enter", " ", "Escape", "Escape", "ArrowUp", "ArrowDown",
    "ArrowLeft", "ArrowRight", "Shift+ArrowLeft", "Shift+ArrowRight", "Shift+Enter", "Shift+a",
    "Shift+b", "Shift+i", "Shift+q", "Control+z", "Control+Enter",
];

/// Keys that replace or hide parts of the page, and perhaps the one that has the focus.
const REARRANGING_KEYS: [&str; 6] = ["u", "u", "b", "z", "PageUp", "PageDown"];

#[rustfmt::skip]
const TEXTS: [&str; 12] = [
    "", "0", "1", "3", "12", "-1", "0.5", "1e99", "help", "crash 1", "<b>ü 漢 🙂",
    "a_word_that_is_far_too_long_for_a_phone_and_has_nowhere_to_break_0123456789_0123456789",
];

/// A small phone, a phone upright and on its side, a tablet both ways, a laptop and a monitor.
#[rustfmt::skip]
const SIZES: [(u32, u32); 7] = [
    (360, 640), (390, 750), (750, 390), (768, 1024), (1024, 768), (1366, 680), (1920, 1080),
];

/// The page after a press, as `look.js` reports it.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct PageReport {
    fault: Option<String>,
    /// Whether the walk has left the page on which it began.
    is_away: bool,
    is_presenting: bool,
    /// The history offsets that stay within the site, and the offset that returns to the walk's own
    /// page.
    steps: Vec<i32>,
    step_home: Option<i32>,
}

/// Prepares a tab for walks.
pub async fn prepare_tab(page: &Page, device: Device) -> Result<()> {
    saved::intercept_downloads(page).await?;
    page.before_load(&SCRIPTS.concat()).await?;
    let touch = json!({ "enabled": device == Device::Phone });
    page.devtools("Emulation.setTouchEmulationEnabled", touch)
        .await
        .map(drop)
}

/// Takes a walk in a tab that [`prepare_tab`] has prepared, and lists the presses. An error lists
/// them too, and says how to repeat them.
pub async fn walk(page: &Page, plan: &Plan) -> Result<String> {
    let mut walker = Walker {
        page,
        plan,
        size: plan.device.size(),
        presses: Vec::new(),
    };
    let outcome = walker.run().await;
    let mut list = format!("  seed {}: open {}", plan.seed, plan.address);
    for (number, press) in (1..).zip(&walker.presses) {
        write!(list, "\n  {number:3}. {press}")?;
    }
    if let Err(problem) = outcome {
        bail!("{problem:#}\n{list}\n  To repeat it: {}", plan.command());
    }
    Ok(list)
}

struct Walker<'a> {
    page: &'a Page,
    plan: &'a Plan,
    size: (u32, u32),
    presses: Vec<String>,
}

impl Walker<'_> {
    async fn run(&mut self) -> Result<()> {
        self.open().await?;
        let mut report = self.check(2).await?;
        if self.plan.device == Device::Presenter {
            report = self.perform(Press::Key("f".to_owned())).await?;
            ensure!(report.is_presenting, "F does not start presenter mode");
        }
        while self.presses.len() < self.plan.presses {
            let mut random = self.plan.random(&self.presses.len().to_string());
            let press = match self
                .returning_press(&report)
                .filter(|_| random.random_bool(0.4))
            {
                Some(press) => press,
                None => self.choose(&report, &mut random).await?,
            };
            report = self.perform(press).await?;
        }
        self.page.assert_clean().await
    }

    async fn open(&self) -> Result<()> {
        let Self { page, plan, .. } = self;
        page.open(&plan.address).await?;
        page.wait_for(&format!("{}, #panic", plan.ready)).await?;
        match plan.page {
            TESTER => node_test::give_module(page).await?,
            TESTED_RUN => node_test::stage_module(page).await?,
            _ => {}
        }
        page.run("walk.start();").await.map(drop)
    }

    async fn perform(&mut self, press: Press) -> Result<PageReport> {
        self.presses.push(press.to_string());
        press.perform(self.page, self.plan.device).await?;
        if let Press::Resize(width, height) = press {
            self.size = (width, height);
        }
        self.check(press.frames()).await
    }

    async fn check(&self, frames: u32) -> Result<PageReport> {
        let script = format!("return walk.settle({frames});");
        let report: PageReport = serde_json::from_value(self.page.run(&script).await?)?;
        if let Some(problem) = report.fault {
            bail!(problem);
        }
        let console_errors = self.page.console().await?.join("\n");
        ensure!(
            console_errors.is_empty(),
            "the console says: {console_errors}"
        );
        Ok(report)
    }

    /// A press that returns to the walk's own page, size or mode, where most presses belong.
    fn returning_press(&self, report: &PageReport) -> Option<Press> {
        let device = self.plan.device;
        let (width, height) = device.size();
        if report.is_away {
            Some(report.step_home.map_or(Press::Reopen, Press::Traverse))
        } else if self.size != (width, height) {
            Some(Press::Resize(width, height))
        } else {
            let has_other_mode = report.is_presenting != (device == Device::Presenter);
            has_other_mode.then(|| Press::Key("f".to_owned()))
        }
    }

    async fn choose(&self, report: &PageReport, random: &mut Pcg32) -> Result<Press> {
        let salt = random.random::<u32>();
        let text = pick(&TEXTS, random);
        let find_target = async |kind: &str| -> Result<Option<Target>> {
            let script = format!("return walkAim({kind:?}, {salt});");
            serde_json::from_value(self.page.run(&script).await?).context("a spot")
        };
        let use_control = |target: Target| match target {
            Target {
                option: Some(_), ..
            } => Press::Choose(target),
            Target { is_field: true, .. } => Press::Type(target, text),
            _ => Press::Click(target),
        };
        let key = if random.random_bool(0.65) {
            HOT_KEYS[random.random_range(..HOT_KEYS.len())].keys[0]
        } else {
            pick(&FOCUS_KEYS, random)
        };
        let focused_key = pick(&[key, pick(&REARRANGING_KEYS, random)], random);
        let key_on = |target| Press::KeyOn(target, focused_key.to_owned());
        let press = match random.random_range(0..100) {
            0..20 => Some(Press::Key(key.to_owned())),
            20..29 => find_target("target").await?.map(key_on),
            29..34 => find_target("control").await?.map(key_on),
            34..42 => find_target("target").await?.map(Press::Click),
            42..44 => find_target("surface").await?.map(Press::Click),
            44..48 => find_target("surface").await?.map(Press::Drag),
            48..52 => find_target("handle").await?.map(Press::Drag),
            52..54 => find_target("control").await?.map(Press::DoubleClick),
            54..58 => Some(pick(&SIZES, random))
                .filter(|size| *size != self.size)
                .map(|(width, height)| Press::Resize(width, height)),
            58..60 => report.steps.choose(random).copied().map(Press::Traverse),
            60..62 => Some(Press::Wait),
            _ => None,
        };
        Ok(match press {
            Some(press) => press,
            None => {
                (find_target("control").await?).map_or(Press::Key("Escape".to_owned()), use_control)
            }
        })
    }
}

fn pick<T: Copy>(choices: &[T], random: &mut Pcg32) -> T {
    choices[random.random_range(..choices.len())]
}
