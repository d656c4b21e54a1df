//! The link decoders. They load on demand, since most visits begin without a link.

use std::pin::Pin;
use std::sync::{Mutex, PoisonError};

use faultline_lesson::Lesson;
use faultline_lesson::suite::Feedback;
use faultline_page::link::{LinkContents, read};
use faultline_run::{LinkError, Run, RunError};
use faultline_session::playground;
use faultline_session::sharing::Address;
use faultline_systems::code::CodeSpec;
use faultline_systems::{Playground, Scenario, SystemInfo};

use super::{LoadFailed, fetch, systems};
use crate::lazy::lazy;

type Loading = Pin<Box<dyn Future<Output = Result<&'static SystemInfo, LoadFailed>>>>;

/// The entry points of the lazily loaded link decoders.
pub struct Reader {
    pub read: fn(&Address, &Lesson) -> Result<LinkContents, LinkError>,
    pub feedback: fn(&str) -> Option<Feedback>,
    pub first_run: fn(&Address) -> Result<Run, RunError>,
    pub with_programs: fn(&'static SystemInfo) -> Loading,
    pub playground: fn(&SystemInfo) -> Run,
    pub standalone: fn(&Run, &SystemInfo) -> Lesson,
}

pub async fn load() -> Result<Reader, LoadFailed> {
    super::hashes::stop_deferring().await?;
    load_reader().await
}

lazy! { link:
    fn load_reader() -> Result<Reader, LoadFailed> {
        Ok(Reader {
            read,
            feedback: Feedback::from_link,
            first_run,
            with_programs: |system| Box::pin(with_programs(system)),
            playground: playground::opening,
            standalone: Lesson::standalone,
        })
    }
}

/// Fills in the Python programs of a system's playground scenarios. They are fetched from the
/// course's files, so that a site published without solutions can withhold some. A scenario whose
/// program is withheld is left out.
async fn with_programs(system: &'static SystemInfo) -> Result<&'static SystemInfo, LoadFailed> {
    // Cached because a system is `'static` and never freed, and a story's preview reopens often.
    static CACHE: Mutex<Vec<&SystemInfo>> = Mutex::new(Vec::new());
    let cache = || CACHE.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some(cached) = cache().iter().find(|cached| cached.name == system.name) {
        return Ok(cached);
    }
    let scenarios = system.playground.scenarios;
    if system.protocol.is_some() || scenarios.iter().all(|scenario| scenario.code.is_empty()) {
        return Ok(system);
    }
    let programs: Vec<Option<String>> = fetch(&format!("{}.programs.bin", system.name)).await?;
    let scenarios = scenarios
        .iter()
        .zip(programs)
        .filter_map(|(scenario, code)| {
            let code = code?.leak();
            Some(Scenario { code, ..*scenario })
        });
    let system = Box::leak(Box::new(SystemInfo {
        playground: Playground {
            scenarios: scenarios.collect::<Vec<_>>().leak(),
            ..system.playground
        },
        code: system.code.as_ref().map(|code| CodeSpec { ..*code }),
        ..*system
    }));
    cache().push(system);
    Ok(system)
}

/// The run in an address, or else the first one of its story.
fn first_run(address: &Address) -> Result<Run, RunError> {
    let run = match (address.run()?, address.saved_story()?, address) {
        (Some(run), ..) => run,
        (None, Some(mut story), Address::Lesson { slug, .. }) => Run {
            lesson: slug.clone(),
            ..story.steps.swap_remove(0).moment
        },
        _ => return Err(LinkError::NoRun.into()),
    };
    // Take the names from the course's index, because using the registry of systems would link
    // every system's code into this lazily loaded module.
    let names: Vec<&str> = systems().iter().map(|(name, _)| name.as_str()).collect();
    if names.contains(&run.system.as_str()) {
        return Ok(run);
    }
    Err(RunError::UnknownSystem {
        given: run.system,
        allowed: names.join(", "),
    })
}
