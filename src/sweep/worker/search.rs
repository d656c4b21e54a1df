//! The fault search for a design. The Python engine, which searches every other system, leaves the
//! studio out.

use std::cell::RefCell;
use std::error::Error;

use faultline_run::explore::{Exploration, ExploreRequest, Explored};
use faultline_systems::SystemInfo;

use crate::content::Unloaded;
use crate::lazy::lazy;

type Progress = Result<Explored, Box<dyn Error>>;
type Advance = fn(&'static SystemInfo, ExploreRequest) -> Progress;

lazy! { design_search:
    pub fn load() -> Result<Advance, Unloaded> {
        Ok(advance)
    }
}

/// Makes the next batch of runs. Each search has a worker of its own.
fn advance(system: &'static SystemInfo, request: ExploreRequest) -> Progress {
    thread_local! {
        static SEARCH: RefCell<Option<Exploration>> = const { RefCell::new(None) };
    }
    let mut search = match SEARCH.take() {
        Some(search) => search,
        None => {
            let mut calm = request.run.start(&[system], 0, None)?;
            Exploration::new(request, &mut calm)?
        }
    };
    let mut outcomes = Vec::new();
    for trial in search.trials() {
        outcomes.push(trial.outcome(&mut trial.run.start(&[system], 0, None)?));
    }
    search.take(outcomes);
    let explored = search.explored();
    SEARCH.set(Some(search));
    Ok(explored)
}
