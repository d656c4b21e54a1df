//! Loads the well-known hash functions of the system `sharding`. They are a separate download,
//! because the system's first lesson can open without them.
//!
//! Only a lesson that does not use these functions may [`defer`] loading them. The reader could
//! still switch to a run that needs them, so anything that can put another run on the stage, such
//! as the tools, a link, a goal or a sweep, first awaits [`stop_deferring`].

use std::cell::Cell;

use faultline_systems::sharding::on_demand;

use super::LoadFailed;
use crate::lazy::lazy;

/// The system's name, as a literal because referring to the system would link its code into every
/// page.
pub const SYSTEM: &str = "sharding";

thread_local! {
    /// Whether a lesson has opened without the code. Both flags are global, because loading code
    /// affects the whole program.
    static IS_DEFERRED: Cell<bool> = const { Cell::new(false) };
    static MAY_DEFER: Cell<bool> = const { Cell::new(true) };
}

lazy! { known_hashes:
    pub fn load() -> Result<(), LoadFailed> {
        on_demand::install();
        Ok(())
    }
}

/// Postpones loading the hash functions. They are loaded at once if something that can change the
/// run has already called `stop_deferring`.
pub async fn defer() -> Result<(), LoadFailed> {
    IS_DEFERRED.set(true);
    load_if_due().await
}

/// Loads the hash functions if a lesson has deferred them, and stops later lessons from deferring
/// them.
pub async fn stop_deferring() -> Result<(), LoadFailed> {
    MAY_DEFER.set(false);
    load_if_due().await
}

async fn load_if_due() -> Result<(), LoadFailed> {
    if IS_DEFERRED.get() && !MAY_DEFER.get() {
        load().await?;
    }
    Ok(())
}
