//! Finding and identifying the program that `--bin` names.

use std::borrow::Cow;
use std::env::consts::EXE_SUFFIX;
use std::fs::File;
use std::io::{self, Read};
use std::path::{Path, PathBuf};

use faultline_nodes::{Mistake, MistakeKind};
use faultline_systems::text::shortened;
use faultline_wasi::Module;

use super::processes::Executable;
use crate::input;

/// How much of a file is read to tell what kind it is.
const HEAD_BYTES: u64 = 8 << 10;

pub struct Program {
    /// The program as the user named it.
    pub name: String,
    pub args: Vec<String>,
    pub language: Option<&'static str>,
    pub kind: Kind,
}

pub enum Kind {
    Native(Executable),
    Wasi(Module),
}

impl Program {
    /// Finds and inspects a program without starting it.
    pub fn open(given: &Path, args: &[String]) -> Result<Self, Mistake> {
        let name = given.display().to_string();
        let path = locate(given, &name, !args.is_empty())?;
        let unreadable =
            |why: String| cannot_start(format!("{name} cannot be read: {why}."), "Check the file.");
        let head = head(&path).map_err(|why| unreadable(why.to_string()))?;
        let language = language(&path, &head);
        let kind = if Module::is_wasm(&head) {
            let bytes = input::bytes(&path, "a WASI module", Module::BYTES_MAX);
            Kind::Wasi(Module::new(&bytes.map_err(unreadable)?)?)
        } else {
            Kind::Native(Executable::new(path, &name, &head)?)
        };
        Ok(Self {
            name,
            args: args.to_vec(),
            language,
            kind,
        })
    }

    /// The program's name with its arguments, since the name may be only an interpreter's.
    pub fn title(&self) -> String {
        if self.args.is_empty() {
            self.name.clone()
        } else {
            format!("{} {}", self.name, shortened(&self.args.join(" "), 60))
        }
    }

    pub const fn is_wasi(&self) -> bool {
        matches!(self.kind, Kind::Wasi(_))
    }

    /// The hash of a WASI module.
    pub fn hash(&self) -> Option<String> {
        match &self.kind {
            Kind::Native(_) => None,
            Kind::Wasi(module) => Some(module.hash()),
        }
    }

    /// The shell command that runs this program through a recorded test.
    pub fn replay_command(&self, recording: &Path) -> String {
        let recording = recording.to_string_lossy();
        let mut words = vec!["faultline", "replay", &recording, "--bin", &self.name];
        if !self.args.is_empty() {
            words.push("--");
            words.extend(self.args.iter().map(String::as_str));
        }
        words.into_iter().map(quoted).collect::<Vec<_>>().join(" ")
    }
}

/// A word as it must be typed into a shell.
pub fn quoted(word: &str) -> Cow<'_, str> {
    shlex::try_quote(word).unwrap_or(Cow::Borrowed(word))
}

pub fn cannot_start(cause: String, advice: impl Into<String>) -> Mistake {
    Mistake::new(MistakeKind::CannotStart, cause, advice)
}

/// Finds the program, looking in the current folder as Maelstrom does. Only a program with
/// arguments, such as an interpreter, is also looked up on the `PATH`, so that an unbuilt `node` or
/// `echo` does not start the system's command of that name.
fn locate(given: &Path, name: &str, has_args: bool) -> Result<PathBuf, Mistake> {
    if let Some(file) = file_named(given, EXE_SUFFIX) {
        return Ok(Path::new(".").join(file));
    }
    if given.exists() {
        let kind = if given.is_dir() {
            "a directory"
        } else {
            "a device or pipe"
        };
        let advice = "Build your node, and give --bin the executable file.";
        return Err(cannot_start(
            format!("{name} is {kind}, not a program."),
            advice,
        ));
    }
    let on_path = which::which(given).ok().filter(|_| has_args);
    on_path.ok_or_else(|| {
        let advice = match name.split_once(' ') {
            Some((program, rest)) if which::which(program).is_ok() => {
                format!("Give the arguments separately, at the end: --bin {program} -- {rest}")
            }
            _ => "Build the program first, and check its path from the current folder.".into(),
        };
        cannot_start(format!("{name} does not exist."), advice)
    })
}

/// The file of this name, or else the one with the suffix that the platform gives to executables.
fn file_named(given: &Path, suffix: &str) -> Option<PathBuf> {
    let mut suffixed = given.as_os_str().to_owned();
    suffixed.push(suffix);
    let names: [PathBuf; 2] = [given.into(), suffixed.into()];
    names.into_iter().find(|name| name.is_file())
}

fn head(path: &Path) -> io::Result<Vec<u8>> {
    let mut head = Vec::new();
    File::open(path)?.take(HEAD_BYTES).read_to_end(&mut head)?;
    Ok(head)
}

fn language(path: &Path, head: &[u8]) -> Option<&'static str> {
    let head = String::from_utf8_lossy(head);
    match path.extension().and_then(|extension| extension.to_str()) {
        Some("py") => Some("Python"),
        Some("js" | "mjs" | "cjs") => Some("JavaScript"),
        Some("rb") => Some("Ruby"),
        // Go's linker puts a build ID near the start: a note in ELF, and text elsewhere.
        _ if head.contains("Go build ID:") || head.contains("\x04\0\0\0Go\0\0") => Some("Go"),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_suffix_of_an_executable_may_be_left_out() {
        let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("src");
        let found = |name, suffix| file_named(&folder.join(name), suffix);
        assert_eq!(found("main", ".rs"), Some(folder.join("main.rs")));
        assert_eq!(found("main.rs", ".rs"), Some(folder.join("main.rs")));
        assert_eq!(found("main", ""), None);
        // A folder of the same name does not hide the file.
        assert_eq!(found("test", ".rs"), Some(folder.join("test.rs")));
    }
}
