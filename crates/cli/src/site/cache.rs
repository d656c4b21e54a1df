//! Builds the page into the user's cache, for an executable that came without one.
//!
//! A page is stored under the hash of its source, so each version of Faultline has its own. Folders
//! take their final names only when they are complete, so an interrupted build is resumed and never
//! served.

use std::fs::{self, File, TryLockError};
use std::path::{self, Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Instant;
use std::{env, io};

use faultline_release::{Source, node};
use faultline_site::live::{Live, spoken};
use faultline_site::{Site, short_hash};
use sha2::{Digest as _, Sha256};

use crate::failure::{Failure, say};

/// The use for which a page is built.
#[derive(Clone, Copy, PartialEq)]
pub enum Purpose {
    /// Serving it on this machine, where its size does not matter.
    Preview,
    /// Putting it on the web. Making it small takes much longer.
    Publishing,
}

impl Purpose {
    /// The arguments of cargo that build such a page into the folder that follows them.
    fn arguments(self) -> &'static str {
        match self {
            Self::Preview => "run --locked --package xtask -- page --local --out",
            // Run `xtask-publish` directly, to avoid compiling the main xtask only for it to
            // delegate.
            Self::Publishing => {
                "run --locked --package xtask --features publish --bin xtask-publish -- page --out"
            }
        }
    }

    fn expected_duration(self) -> &'static str {
        match self {
            Self::Preview => "a quarter of an hour",
            Self::Publishing => "half an hour",
        }
    }
}

/// The place of one source's page in the cache.
pub struct Entry {
    source: Source,
    pages: PathBuf,
    hash: String,
    has_npm: bool,
    purpose: Purpose,
}

impl Entry {
    pub fn new(source: Source, purpose: Purpose) -> Result<Self, Failure> {
        let cache = faultline_release::cache_folder().ok_or_else(|| {
            Failure::Failed("there is no home folder for the page; set XDG_CACHE_HOME".to_owned())
        })?;
        let mut hash = Sha256::new();
        for (name, content) in source.files() {
            hash.update(format!("{name} {}\n", content.len()));
            hash.update(content);
        }
        Ok(Self {
            source,
            pages: cache.join("pages"),
            hash: short_hash(hash),
            has_npm: has_npm(),
            purpose,
        })
    }

    /// The cached page, if it has been built. A page built without npm is used only until npm and
    /// cargo are available to rebuild it.
    pub fn read(&self) -> Option<Site> {
        if let Some(page) = self.read_built(true) {
            return Some(page);
        }
        let page = self
            .read_built(false)
            .filter(|_| !self.has_npm || !has_cargo())?;
        say(
            "note: this page was built without npm, so it loads more slowly, and its code editor \
             is a plain text area with no Tests tab; install npm to have it built again",
        );
        Some(page)
    }

    /// Reads a page built for this purpose. One built for publishing also serves as a preview.
    fn read_built(&self, with_npm: bool) -> Option<Site> {
        let read = |purpose| Site::read(&self.folder(purpose, with_npm)).ok();
        read(Purpose::Publishing).or_else(|| read(self.purpose))
    }

    fn folder(&self, purpose: Purpose, with_npm: bool) -> PathBuf {
        let local = if purpose == Purpose::Preview {
            "-local"
        } else {
            ""
        };
        let npm = if with_npm { "" } else { "-without-npm" };
        self.pages.join(format!("{}{local}{npm}", self.hash))
    }

    /// Builds the page. If that fails, an earlier page without npm is better than none.
    pub fn build(&self, live: &Live) -> Result<Site, Failure> {
        self.build_once(live).or_else(|why| {
            let Some(page) = self.read_built(false) else {
                return Err(why);
            };
            say(&format!("warning: {why}"));
            say("note: using the page that was built without npm");
            Ok(page)
        })
    }

    /// Builds the page, unless another command does so first.
    fn build_once(&self, live: &Live) -> Result<Site, Failure> {
        let _lock = self.lock().map_err(|why| self.unwritable(&why))?;
        if let Some(page) = self.read() {
            return Ok(page);
        }
        say(&format!(
            "Building the page into {}.\n\
             This happens once, and can take {}. If you stop it, it resumes next time.",
            self.pages.display(),
            self.purpose.expected_duration()
        ));
        if !self.has_npm {
            say("note: for the full code editor, stop now and install a recent Node.js with npm");
        }
        let start = Instant::now();
        let work = self.pages.join("work");
        let root = work.join(&self.hash);
        let built = work.join("page");
        self.unpack(&work, &root)
            .map_err(|why| self.unwritable(&why))?;
        compile(&root, &built, self.purpose, live).map_err(|why| {
            Failure::Failed(format!(
                "the page could not be built ({why}); fix the cause shown and run this command \
                 again, or delete {} to start afresh",
                work.display()
            ))
        })?;
        let page = Site::read(&built).map_err(Failure::Failed)?;
        let folder = self.folder(self.purpose, self.has_npm);
        let moved = remove(&folder).and_then(|()| fs::rename(&built, &folder));
        moved.map_err(|why| self.unwritable(&why))?;
        if let Err(why) = remove(&work) {
            say(&format!("warning: cannot delete {}: {why}", work.display()));
        }
        say(&format!("Built the page in {}.", spoken(start.elapsed())));
        Ok(page)
    }

    /// Takes the lock that lets only one command build at a time. The operating system releases it
    /// however the command ends.
    fn lock(&self) -> io::Result<File> {
        fs::create_dir_all(&self.pages)?;
        let file = File::create(self.pages.join("lock"))?;
        // Other errors are ignored, so that the build goes ahead on a file system without locks,
        // such as some network drives.
        if let Err(TryLockError::WouldBlock) = file.try_lock() {
            say("Waiting for another faultline, which is building the page.");
            file.lock()?;
        }
        Ok(file)
    }

    /// Unpacks the source, unless an earlier attempt has. Rewriting the files would make Cargo
    /// compile them again.
    fn unpack(&self, work: &Path, root: &Path) -> io::Result<()> {
        if (self.source.files().keys()).all(|name| root.join(name).is_file()) {
            return Ok(());
        }
        // An unfinished build of another version may have left gigabytes.
        remove(work)?;
        let partial = work.join("partial");
        self.source.write(&partial)?;
        fs::rename(partial, root)
    }

    fn unwritable(&self, why: &io::Error) -> Failure {
        Failure::Failed(format!(
            "cannot write to {}: {why}; XDG_CACHE_HOME chooses another folder",
            self.pages.display()
        ))
    }
}

fn has_npm() -> bool {
    let note = |why: &String| say(&format!("note: {why}"));
    which::which("npm").is_ok() && node::check_version().inspect_err(note).is_ok()
}

pub fn has_cargo() -> bool {
    which::which("cargo").is_ok()
}

fn compile(root: &Path, out: &Path, purpose: Purpose, live: &Live) -> io::Result<()> {
    remove(out)?;
    let target = match env::var_os("CARGO_TARGET_DIR").filter(|value| !value.is_empty()) {
        Some(folder) => path::absolute(folder)?,
        None => root.join("target"),
    };
    let mut cargo = Command::new("cargo");
    cargo
        .args(purpose.arguments().split(' '))
        .arg(out)
        .current_dir(root);
    // The user's configuration may name other folders, where gigabytes would be left behind.
    cargo.env("CARGO_TARGET_DIR", &target);
    cargo.env("CARGO_BUILD_BUILD_DIR", &target);
    // In production mode, npm would skip the build tools.
    cargo.env_remove("NODE_ENV");
    match live.run(cargo.stdin(Stdio::null()).stdout(io::stderr()))? {
        status if status.success() => Ok(()),
        status => Err(io::Error::other(format!("cargo ended with {status}"))),
    }
}

fn remove(folder: &Path) -> io::Result<()> {
    match fs::remove_dir_all(folder) {
        Err(why) if why.kind() == io::ErrorKind::NotFound => Ok(()),
        result => result,
    }
}
