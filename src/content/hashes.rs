//! Loads the well-known hash functions of the system `sharding`. They are a separate download,
//! because the system's first lesson can open without them.
//!
//! Only a lesson that does not use this code may [`defer`] it. Anything that can then put another
//! run on the stage, such as the tools, a link, a goal or a sweep, waits for [`stop_deferring`].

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

/// Puts the loading off, unless something that can change a run has loaded already.
pub async fn defer() -> Result<(), LoadFailed> {
    IS_DEFERRED.set(true);
    load_if_due().await
}

/// Loads the part if a lesson has deferred it, and keeps later lessons from doing so.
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
