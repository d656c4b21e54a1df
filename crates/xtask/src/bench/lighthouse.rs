//! `cargo xtask bench --lighthouse`: installs Lighthouse and runs `lighthouse/measure.mjs`.

use std::num::NonZero;
use std::path::PathBuf;
use std::{env, fs};

use anyhow::{Context as _, Result, ensure};
use faultline_site::INDEX;

use crate::context::Context;
use crate::process;
use crate::setup::browser;

/// The version of Lighthouse. It is fixed, because scores differ between versions.
const VERSION: &str = "13.9.1";

/// Prints the scores of the site in `dist/`.
pub fn run(context: &Context, runs: NonZero<u8>) -> Result<()> {
    let dist = context.dist();
    ensure!(
        dist.join(INDEX).is_file(),
        "there is no site in dist/; run `cargo xtask build` first"
    );
    // This installs Chromium as well.
    browser::chromedriver()?;
    let mut node = process::from_line("node crates/xtask/lighthouse/measure.mjs", &context.root);
    node.arg(install(context)?).arg(dist).arg(runs.to_string());
    node.envs(env::var_os("FAULTLINE_CHROMIUM").map(|program| ("CHROME_PATH", program)));
    println!("\nLighthouse {VERSION} with its mobile preset; each figure is the median of {runs}");
    process::run(&mut node)?;
    super::fail_if_over_budget(&[])
}

/// Installs Lighthouse if necessary, and returns its folder. It is not in `package.json`, because
/// it brings 200 other packages that no build or test needs.
fn install(context: &Context) -> Result<PathBuf> {
    let folder = context.cache.join(format!("lighthouse-{VERSION}"));
    let _lock = context.lock(&folder, "install")?;
    let stamp = folder.join("installed");
    if !stamp.is_file() {
        println!("  installing Lighthouse in {}", folder.display());
        let npm = process::find("npm").context("Lighthouse needs Node.js with npm")?;
        process::run(
            process::command(npm, &folder)
                .args(["install", "--prefix=.", "--ignore-scripts"])
                .args(["--no-audit", "--no-fund", "--loglevel=error"])
                .arg(format!("lighthouse@{VERSION}")),
        )?;
        fs::write(&stamp, "").with_context(|| format!("writing {stamp:?}"))?;
    }
    Ok(folder.join("node_modules/lighthouse"))
}
