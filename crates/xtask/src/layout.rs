//! Where Cargo puts what it compiles, which the user's configuration can change.

use std::env;
use std::path::{Path, PathBuf};

use crate::process;

/// The folders of native builds.
pub struct Layout {
    /// `build.target-dir`.
    pub target: PathBuf,
    /// `build.build-dir`, for intermediate files.
    pub build: PathBuf,
    /// The folder with `debug` and `release`, which is a subfolder if `build.target` is set.
    profiles: PathBuf,
}

#[derive(serde::Deserialize)]
struct Metadata {
    target_directory: PathBuf,
    build_directory: PathBuf,
}

impl Layout {
    /// Asks Cargo for the folders, or falls back to `target`. If Cargo cannot answer, it cannot
    /// build either, and the first build will say why.
    pub fn of(checkout: &Path) -> Self {
        let line = "cargo metadata --format-version 1 --no-deps";
        let json = process::output(&mut process::from_line(line, checkout));
        let (target, build) = match json.map(|json| serde_json::from_str::<Metadata>(&json)) {
            Some(Ok(metadata)) => (metadata.target_directory, metadata.build_directory),
            _ => (checkout.join("target"), checkout.join("target")),
        };
        Self {
            profiles: platform_folder(&target).unwrap_or_else(|| target.clone()),
            target,
            build,
        }
    }

    /// The executable of a native build with a profile.
    pub fn program(&self, profile: &str, name: &str) -> PathBuf {
        let file = format!("{name}{}", env::consts::EXE_SUFFIX);
        self.profiles.join(profile).join(file)
    }
}

/// The platform's subfolder of `target`, if `build.target` is set. Cargo does not report that
/// setting, but it then puts this program in `TARGET/PLATFORM/debug`.
fn platform_folder(target: &Path) -> Option<PathBuf> {
    let program = env::current_exe().ok()?.canonicalize().ok()?;
    let below = program.strip_prefix(target.canonicalize().ok()?).ok()?;
    match Vec::from_iter(below)[..] {
        [platform, profile, _] if profile == "debug" => Some(target.join(platform)),
        _ => None,
    }
}
