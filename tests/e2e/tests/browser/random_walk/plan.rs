//! Which pages are walked, on which devices, and for how long.

use std::env;

use anyhow::{Context as _, Result, ensure};
use faultline_e2e::Visit;
use rand::seq::IndexedRandom as _;
use rand::{RngExt as _, SeedableRng as _};
use rand_pcg::Pcg32;

use crate::browser::support::course::COURSE;

const DEFAULT_SEED: u64 = 1;
const DEFAULT_PRESSES: usize = 30;

/// The walks of the default tests.
const SAMPLE: [&str; 6] = [
    "laptop/01-nodes",
    "laptop/studio",
    "phone/09-bully",
    "phone/10-breaker",
    "presenter/03-balancing",
    "presenter/raft",
];

/// An element that a page has once its run is on the stage.
const STAGE_READY: &str = "#app:not(:has([aria-busy])) #stages";

/// The other pages: name, address, an element that shows that it is ready, and whether it has a
/// presenter mode. The node tester is given a module first.
#[rustfmt::skip]
const TOOLS: [(&str, &str, &str, bool); 17] = [
    ("home", "#/", "#find", false),
    ("practice", "#/practice", ".link-card", false),
    ("problem", "#/practice?problem=09-bully.winner.1", "#question", true),
    ("playgrounds", "#/playgrounds", ".link-card", false),
    ("tools", "#/tools", ".link-card", false),
    ("teach", "#/teach", "#teach-lesson", false),
    ("glossary", "#/glossary", "#main dt", false),
    ("studio", "#/studio", STAGE_READY, true),
    ("hash", "#/hash", "#hash-sentence", true),
    ("history", "#/history", "#history-example", false),
    (TESTER, "#/test", "#test-choose", false),
    (TESTED_RUN, "#/test", "#test-choose", true),
    ("editor", "#/09-bully?edit", "#edit-heading", false),
    ("story", "#/story?story=course.production", STAGE_READY, true),
    ("story-editor", "#/story?story=course.production&edit", "#edit-heading", false),
    ("embed", "#/09-bully?embed&text", STAGE_READY, false),
    ("article", "read/03-balancing/", "figure", false),
];
pub const TESTER: &str = "tester";
pub const TESTED_RUN: &str = "tested-run";

#[derive(Clone, Copy, PartialEq)]
pub enum Device {
    Laptop,
    Phone,
    /// Presenter mode, on a projector.
    Presenter,
}

impl Device {
    const ALL: [Self; 3] = [Self::Laptop, Self::Phone, Self::Presenter];

    fn name(self) -> &'static str {
        match self {
            Self::Laptop => "laptop",
            Self::Phone => "phone",
            Self::Presenter => "presenter",
        }
    }

    pub fn size(self) -> (u32, u32) {
        match self {
            Self::Laptop => (1366, 680),
            Self::Phone => (390, 750),
            Self::Presenter => (1280, 720),
        }
    }
}

/// One walk.
pub struct Plan {
    pub seed: u64,
    pub device: Device,
    pub page: &'static str,
    pub address: String,
    /// An element that shows that the page is ready.
    pub ready: &'static str,
    pub presses: usize,
}

impl Plan {
    pub fn name(&self) -> String {
        format!("{}/{}", self.device.name(), self.page)
    }

    /// A separate random stream for each purpose, so that a press that goes differently does not
    /// change the later presses' numbers.
    pub fn random(&self, purpose: &str) -> Pcg32 {
        let name = format!("{} {purpose}", self.name());
        let stream = u64::from(crc32fast::hash(name.as_bytes()));
        Pcg32::seed_from_u64(self.seed.rotate_left(32) ^ stream)
    }

    pub fn visitor(&self) -> Visit {
        let mut random = self.random("visitor");
        Visit {
            size: self.device.size(),
            dark: random.random_bool(0.3),
            reduced_motion: random.random_bool(0.3),
            has_tools: random.random_bool(0.7),
            ..Visit::default()
        }
    }

    /// The shell command that repeats this walk.
    pub fn command(&self) -> String {
        format!(
            "FAULTLINE_SEED={} FAULTLINE_WALK={} FAULTLINE_PRESSES={} \
             cargo xtask test site e2e --only random_walk::no_press",
            self.seed,
            self.name(),
            self.presses
        )
    }
}

/// Every page on every device that it has a mode for.
pub fn all(seed: u64, presses: usize) -> Vec<Plan> {
    let lessons = COURSE.lessons.iter().map(|lesson| &*lesson.slug);
    let systems = COURSE.systems().into_iter();
    let playgrounds = systems.filter(|system| !system.takes_design());
    let runs = lessons.chain(playgrounds.map(|system| system.name));
    let runs = runs.map(|name| (name, format!("#/{name}"), STAGE_READY, true));
    let tools =
        TOOLS.map(|(name, address, ready, presents)| (name, address.into(), ready, presents));
    let mut plans = Vec::new();
    for (page, address, ready, presents) in runs.chain(tools) {
        for device in Device::ALL {
            let mut plan = Plan {
                seed,
                device,
                page,
                address: address.clone(),
                ready,
                presses,
            };
            // Start some walks at a later step, since few would reach a lesson's goals and
            // exercises unaided.
            let mut random = plan.random("step");
            if let Some(lesson) = COURSE.lesson(page).filter(|_| random.random_bool(0.65))
                && let Some(step) = lesson.steps.choose(&mut random)
            {
                plan.address = format!("{address}?step={}", step.id);
            }
            plans.extend((presents || device != Device::Presenter).then_some(plan));
        }
    }
    plans
}

/// The walks that the environment asks for: those that it names, all in a full sweep, or a sample.
pub fn requested() -> Result<Vec<Plan>> {
    let seed = number("FAULTLINE_SEED")?.unwrap_or(DEFAULT_SEED);
    let presses = number("FAULTLINE_PRESSES")?.unwrap_or(DEFAULT_PRESSES);
    let mut plans = all(seed, presses);
    let Ok(names) = env::var("FAULTLINE_WALK") else {
        if env::var_os("FAULTLINE_SWEEP").is_none() {
            plans.retain(|plan| SAMPLE.contains(&&*plan.name()));
            ensure!(plans.len() == SAMPLE.len(), "{SAMPLE:?} names a lost page");
        }
        return Ok(plans);
    };
    let is_named = |plan: &Plan, name: &str| {
        name == plan.name() || name == plan.page || name == plan.device.name()
    };
    for name in names.split(',') {
        ensure!(
            plans.iter().any(|plan| is_named(plan, name)),
            "FAULTLINE_WALK has {name:?}, which should be a device, a page or both, such as {}",
            SAMPLE[0]
        );
    }
    plans.retain(|plan| names.split(',').any(|name| is_named(plan, name)));
    Ok(plans)
}

fn number<N: std::str::FromStr<Err = std::num::ParseIntError>>(name: &str) -> Result<Option<N>> {
    let parse = |text: String| {
        let number = text.parse();
        number.with_context(|| format!("{name} is {text:?}, but should be a whole number"))
    };
    env::var(name).ok().map(parse).transpose()
}
