//! The behaviour of `cargo xtask` on machines that lack a tool, tested with a PATH of our own.
#![cfg(unix)]

use std::fs;
use std::net::TcpListener;
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};
use std::process::Command;

/// A checkout and a PATH with nothing in them but what a test puts there.
struct Machine {
    root: PathBuf,
}

impl Machine {
    fn new(name: &str) -> Self {
        let root = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
        let _ = fs::remove_dir_all(&root);
        fs::create_dir_all(root.join("bin")).unwrap();
        Self { root }
    }

    /// Adds a program, as a script of the shell's own commands.
    fn with(self, name: &str, script: &str) -> Self {
        let path = self.root.join("bin").join(name);
        fs::write(&path, format!("#!/bin/sh\n{script}\n")).unwrap();
        fs::set_permissions(&path, fs::Permissions::from_mode(0o755)).unwrap();
        self
    }

    /// Runs a task that must fail; gives what it prints.
    fn failure(&self, arguments: &[&str], rustup_installs: bool) -> String {
        let output = Command::new(env!("CARGO_BIN_EXE_xtask"))
            .args(arguments)
            .env("CARGO_MANIFEST_DIR", self.root.join("crates/xtask"))
            // This is not a folder, so nothing can really be installed.
            .env("XDG_CACHE_HOME", self.root.join("bin/id"))
            .env("PATH", self.root.join("bin"))
            .env(
                "RUSTUP_AUTO_INSTALL",
                if rustup_installs { "1" } else { "0" },
            )
            .env_remove("CARGO_TARGET_DIR")
            .env_remove("CHROMEDRIVER")
            .env_remove("CHROMEWEBDRIVER")
            .output()
            .unwrap();
        let text = [output.stdout, output.stderr].concat();
        let text = String::from_utf8_lossy(&text).into_owned();
        assert!(!output.status.success(), "{text}");
        text
    }
}

#[test]
fn without_a_browser_the_tests_say_what_to_install_before_anything_is_built() {
    let machine = Machine::new("no-browser").with("id", "echo 1000");
    let text = machine.failure(&["test", "clippy", "e2e"], true);
    let advice = "apt-get install chromium chromium-driver";
    assert!(text.contains(advice), "{text}");
    assert!(!text.contains("== clippy"), "{text}");
}

#[test]
fn a_missing_npm_is_named_before_anything_is_built() {
    let machine = Machine::new("no-npm")
        .with("id", "echo 1000")
        .with("chromium", "")
        .with("chromedriver", "");
    fs::write(machine.root.join("package-lock.json"), "{}").unwrap();
    let text = machine.failure(&["test", "clippy", "e2e"], true);
    assert!(text.contains("Node.js with npm is missing"), "{text}");
    assert!(!text.contains("== clippy"), "{text}");
}

#[test]
fn rustup_is_asked_for_the_target_where_it_may_install() {
    let machine = Machine::new("no-target");
    let rustup_log = machine.root.join("asked");
    let machine = machine.with("rustc", "exit 1").with(
        "rustup",
        &format!("echo \"$*\" >> '{}'", rustup_log.display()),
    );
    // rustup does not add the target, and there is no micromamba for conda-forge's compiler.
    let text = machine.failure(&["wasm", "check"], false);
    assert!(text.contains("put micromamba on PATH"), "{text}");
    assert!(!rustup_log.exists());
    machine.failure(&["wasm", "check"], true);
    let rustup_log = fs::read_to_string(rustup_log).unwrap();
    assert_eq!(rustup_log, "target add wasm32-unknown-unknown\n");
}

#[test]
fn a_port_in_use_is_named_before_anything_is_built() {
    let taken = TcpListener::bind("127.0.0.1:0").unwrap();
    let port = taken.local_addr().unwrap().port().to_string();
    let text = Machine::new("taken-port").failure(&["serve", "--port", &port], true);
    assert!(
        text.contains(&format!("no server on port {port}")),
        "{text}"
    );
}
