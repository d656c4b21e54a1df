//! The paths of the checkout, its target folders and the tool cache.

use std::env;
use std::fs::{self, File};
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result, bail};

use crate::layout::Layout;

/// The subfolder for wasm32 builds, which may use another compiler than native ones. In one folder,
/// the two would wait for each other and throw away each other's work.
const WASM: &str = "wasm";

/// The folders every task works with.
pub struct Context {
    /// The checkout.
    pub root: PathBuf,
    /// Tools, shared by all checkouts.
    pub cache: PathBuf,
    pub layout: Layout,
}

impl Context {
    /// Finds the folders; the cache follows the XDG base directory rules.
    pub fn new() -> Result<Self> {
        // Prefer the folder that cargo sets at run time to the one compiled in, because the
        // checkout may have moved since xtask was built.
        let package = env::var_os("CARGO_MANIFEST_DIR")
            .map_or_else(|| env!("CARGO_MANIFEST_DIR").into(), PathBuf::from);
        let root = package
            .ancestors()
            .nth(2)
            .context("crates/xtask lies two folders below the checkout")?
            .to_path_buf();
        let cache = faultline_release::cache_folder()
            .context("no home folder; set XDG_CACHE_HOME to a folder for tools")?;
        let layout = Layout::of(&root);
        Ok(Self {
            root,
            cache,
            layout,
        })
    }

    /// Cargo's target folder for native builds.
    pub fn target(&self) -> PathBuf {
        self.layout.target.clone()
    }

    /// One of our native programs, as it was built last.
    pub fn program(&self, name: &str) -> PathBuf {
        self.layout.program("debug", name)
    }

    /// Like `program`, for a build with `--release`.
    pub fn release_program(&self, name: &str) -> PathBuf {
        self.layout.program("release", name)
    }

    /// Cargo's target folder for wasm32 builds.
    pub fn wasm_target(&self) -> PathBuf {
        self.layout.target.join(WASM)
    }

    /// Cargo's folder for the intermediate files of wasm32 builds.
    pub fn wasm_build(&self) -> PathBuf {
        self.layout.build.join(WASM)
    }

    /// The folder of the finished static site.
    pub fn dist(&self) -> PathBuf {
        self.root.join("dist")
    }

    /// The version of a package in `Cargo.lock`.
    pub fn locked_version(&self, package: &str) -> Result<String> {
        #[derive(serde::Deserialize)]
        struct Lock {
            package: Vec<Package>,
        }
        #[derive(serde::Deserialize)]
        struct Package {
            name: String,
            version: String,
        }
        let path = self.root.join("Cargo.lock");
        let text = fs::read_to_string(&path).with_context(|| format!("reading {path:?}"))?;
        let lock: Lock = toml::from_str(&text).with_context(|| format!("parsing {path:?}"))?;
        match lock.package.into_iter().find(|found| found.name == package) {
            Some(found) => Ok(found.version),
            None => bail!("Cargo.lock has no package named {package}"),
        }
    }

    /// Waits until no other xtask holds `name`, then holds it until dropped.
    ///
    /// Two builds at once would write the same `dist` or install the same tool.
    pub fn lock(&self, folder: &Path, name: &str) -> Result<File> {
        fs::create_dir_all(folder).with_context(|| format!("creating {folder:?}"))?;
        let path = folder.join(format!("{name}.lock"));
        let file = File::create(&path).with_context(|| format!("creating {path:?}"))?;
        if file.try_lock().is_err() {
            eprintln!("  waiting for another xtask that holds {}", path.display());
            file.lock().with_context(|| format!("locking {path:?}"))?;
        }
        Ok(file)
    }
}
