//! Lets cargo commands that run at the same time share the machine's cores.
//!
//! Each would otherwise start a compiler for every core, and compilers that take turns on a core
//! need about a tenth more CPU time.

use std::env;
use std::num::NonZero;
use std::process::Command;
use std::thread;

use anyhow::{Context as _, Result};

use crate::process;

/// A jobserver with one token for each core.
pub struct Cores(jobserver::Client);

impl Cores {
    /// All cores, or as many as `CARGO_BUILD_JOBS` allows, which cargo ignores under a jobserver.
    pub fn new() -> Result<Self> {
        let allowed = env::var("CARGO_BUILD_JOBS").ok();
        let allowed = allowed.and_then(|count| count.parse().ok());
        let count = allowed.or_else(|| thread::available_parallelism().ok());
        Self::with(count.map_or(1, NonZero::get))
    }

    fn with(count: usize) -> Result<Self> {
        let client = jobserver::Client::new(count).context("starting a jobserver")?;
        Ok(Self(client))
    }

    /// Runs a cargo command once a core is free, and fails if it fails.
    pub fn run(&self, cargo: &mut Command) -> Result<()> {
        // Cargo starts its first job without asking for a token.
        let _first = self.0.acquire().context("waiting for a core")?;
        self.0.configure(cargo);
        process::run(cargo)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_command_is_told_of_the_jobserver_and_frees_its_core_even_if_it_fails() {
        let cores = Cores::with(2).unwrap();
        let mut cargo = process::parsed("cargo --no-such-option", &env::temp_dir());
        assert!(cores.run(&mut cargo).is_err());
        assert!(cargo.get_envs().any(|(name, _)| name == "CARGO_MAKEFLAGS"));
        assert_eq!(cores.0.available().unwrap(), 2);
    }
}
