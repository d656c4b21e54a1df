//! Checking that a file can be run, and explaining why not. The operating system's own errors
//! rarely name the cause: a script with Windows line endings, for example, is reported as missing.

use std::env::consts::{ARCH, OS};
use std::io;
use std::path::{Path, PathBuf};
use std::process::Command;

use faultline_nodes::Mistake;
use faultline_systems::text::excerpt;

use super::os;
use crate::test::program::{cannot_start, quoted};

/// A file that looks as if it will run.
pub struct Executable {
    path: PathBuf,
    name: String,
    /// Whether it is a script without a `#!` line. Maelstrom runs those with `sh`, as Java does.
    needs_shell: bool,
}

impl Executable {
    /// Checks the file that starts with these bytes.
    pub fn new(path: PathBuf, name: &str, head: &[u8]) -> Result<Self, Mistake> {
        let this = Self {
            path,
            name: name.into(),
            needs_shell: cfg!(unix) && !head.contains(&0) && !head.starts_with(b"#!"),
        };
        this.check_contents(head)?;
        if !os::is_executable(&this.path) {
            let advice = format!("Allow it to run: chmod +x {}", quoted(name));
            return Err(this.mistake("is not executable", advice));
        }
        Ok(this)
    }

    pub(super) fn command(&self) -> Command {
        if !self.needs_shell {
            return Command::new(&self.path);
        }
        let mut command = Command::new("/bin/sh");
        command.arg(&self.path);
        command
    }

    /// A possible reason why the program did not start properly.
    pub(super) fn caveat(&self) -> Option<String> {
        self.needs_shell.then(|| {
            format!(
                "{} has no #! line, so it was run by sh. If it is in another language, start it \
                 with a line such as #!/usr/bin/env python3.",
                self.name
            )
        })
    }

    fn mistake(&self, problem: &str, advice: impl Into<String>) -> Mistake {
        cannot_start(format!("{} {problem}.", self.name), advice)
    }

    fn check_contents(&self, head: &[u8]) -> Result<(), Mistake> {
        if let Some(platform) = foreign_platform(head) {
            return Err(self.mistake(&format!("was built for {platform}"), rebuild_advice()));
        }
        let text = String::from_utf8_lossy(head);
        let name = quoted(&self.name);
        let first_line = text.split('\n').next().unwrap_or_default();
        // `#![` is not a shebang: a Rust file may start with an attribute such as
        // `#![allow(unused)]`.
        let shebang = first_line
            .strip_prefix("#!")
            .filter(|rest| !rest.starts_with('['));
        if let Some(command) = shebang.filter(|_| cfg!(unix)) {
            return self.check_interpreter(command);
        }
        let source = |advice: &str| self.mistake("is source code, not an executable", advice);
        let extension = self
            .path
            .extension()
            .and_then(|extension| extension.to_str());
        Err(match extension.unwrap_or_default() {
            _ if head.is_empty() => self.mistake("is empty", "Build or save the program again."),
            _ if text.starts_with("\u{feff}#!") => self.mistake(
                "has a byte order mark before its #! line",
                "Save it as UTF-8 without a BOM.",
            ),
            _ if text.starts_with("!<arch>") => self.mistake(
                "is a library, not an executable",
                "In Go, the node must be in package main.",
            ),
            "go" => source(&format!(
                "Run go build -o node {name}, then use --bin ./node."
            )),
            "rs" => source("Run cargo build, then give --bin the file in target/debug."),
            "c" | "cc" | "cpp" | "cs" | "hs" | "java" | "kt" | "ts" | "zig" => {
                source("Compile it, then give --bin the result.")
            }
            "jar" => self.mistake(
                "needs Java to run it",
                format!("Use --bin java -- -jar {name}"),
            ),
            "wasm" => self.mistake(
                "is not a WebAssembly module",
                "Build it for WASI; in Go, set GOOS=wasip1 and GOARCH=wasm.",
            ),
            "py" => self.needs_interpreter("python3"),
            "js" | "mjs" | "cjs" => self.needs_interpreter("node"),
            "rb" => self.needs_interpreter("ruby"),
            "sh" if !cfg!(unix) => self.needs_interpreter("bash"),
            _ if self.needs_shell && first_line.ends_with('\r') => self.mistake(
                "has Windows line endings (CRLF), which sh cannot read",
                "Save it with LF line endings.",
            ),
            _ => return Ok(()),
        })
    }

    fn needs_interpreter(&self, interpreter: &str) -> Mistake {
        let option = format!("--bin {interpreter} {}", quoted(&self.name));
        if cfg!(unix) {
            let advice = format!("Start it with #!/usr/bin/env {interpreter}, or use {option}");
            self.mistake("has no #! line to name its interpreter", advice)
        } else {
            self.mistake("needs an interpreter", format!("Use {option}"))
        }
    }

    fn check_interpreter(&self, command: &str) -> Result<(), Mistake> {
        if command.ends_with('\r') {
            let problem = "has Windows line endings (CRLF), which break its #! line";
            return Err(self.mistake(problem, "Save it with LF line endings."));
        }
        let missing = match command.split_whitespace().collect::<Vec<_>>()[..] {
            [path, ..] if !Path::new(path).is_file() => path,
            [env, name] if env.ends_with("/env") && which::which(name).is_err() => name,
            _ => return Ok(()),
        };
        let problem = format!(
            "needs the interpreter {}, which was not found",
            excerpt(missing)
        );
        Err(self.mistake(&problem, "Install it, or correct the #! line."))
    }

    /// Explains why the operating system refused to start the program.
    pub(super) fn explain(&self, error: &io::Error) -> Mistake {
        if os::is_wrong_format(error) {
            self.mistake(
                "is damaged, or was built for another processor",
                rebuild_advice(),
            )
        } else if error.kind() == io::ErrorKind::NotFound && self.path.exists() {
            self.mistake(
                "needs a dynamic loader that this system lacks",
                rebuild_advice(),
            )
        } else {
            let advice = "Check that it runs from a shell, or try fewer nodes.";
            self.mistake(&format!("could not be started: {error}"), advice)
        }
    }
}

fn rebuild_advice() -> String {
    format!("Build it again for this machine ({OS}, {ARCH}).")
}

fn foreign_platform(head: &[u8]) -> Option<&'static str> {
    let is_wsl = || std::env::var_os("WSL_DISTRO_NAME").is_some();
    match head {
        [0x7f, b'E', b'L', b'F', ..] if matches!(OS, "macos" | "windows") => Some("Linux"),
        [0xcf, 0xfa, 0xed, 0xfe, ..] if OS != "macos" => Some("macOS"),
        [b'M', b'Z', ..] if OS != "windows" && !is_wsl() => Some("Windows"),
        _ => None,
    }
}
