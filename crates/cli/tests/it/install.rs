//! An executable without a page beside it, as `cargo install` leaves it. A script stands in for cargo.

use std::io::{self, BufRead, BufReader, Write as _};
use std::net::{TcpListener, TcpStream};
use std::process::{Child, Command, Stdio};
use std::{env, fs};

use crate::scratch::Scratch;

const SITE: &str = "site --only 01-nodes --out public";

/// A stand-in for cargo. It logs each call, waits or fails if the file `hold` or `fail` exists, and
/// builds a page from the source in its working directory.
const CARGO: &str = r#"#!/bin/sh
set -e
PATH=$TOOLS
for out; do :; done
if [ -d "$CARGO_TARGET_DIR" ]; then echo warm; else echo cold; fi >> "$HERE/calls"
case "$*" in *--local*) echo local ;; *) echo small ;; esac >> "$HERE/pages"
mkdir -p "$CARGO_TARGET_DIR" "$out"
cp index.html static/sw.js "$out"
touch "$out/app.js"
echo "Compiling the page"
while [ -e "$HERE/hold" ]; do sleep 0.1; done
if [ -e "$HERE/fail" ]; then echo "error: the disk is full" >&2; exit 101; fi
"#;

struct Installed(Scratch);

impl Installed {
    fn new(name: &str) -> Self {
        let scratch = Scratch::new(name);
        scratch.write("script", CARGO);
        scratch.write("calls", "");
        // A shell installs the executables. If this process wrote them, another test's child could
        // inherit the open file, and running it would fail with "text file busy".
        let script = r#"mkdir bin && install script bin/cargo && (ln "$0" bin || cp "$0" bin)"#;
        let mut shell = Command::new("sh");
        shell.args(["-c", script, env!("CARGO_BIN_EXE_faultline")]);
        assert!(
            shell
                .current_dir(&scratch.0)
                .output()
                .unwrap()
                .status
                .success()
        );
        Self(scratch)
    }

    fn path(&self, name: &str) -> std::path::PathBuf {
        self.0.0.join(name)
    }

    fn command(&self, args: &str) -> Command {
        let mut command = Command::new(self.path("bin/faultline"));
        command
            .args(args.split(' '))
            .current_dir(self.path(""))
            .env("HERE", self.path(""))
            .env("TOOLS", env::var_os("PATH").unwrap())
            .env("PATH", self.path("bin"))
            .env("XDG_CACHE_HOME", self.path("cache"))
            .env_remove("CARGO_TARGET_DIR")
            .stdout(Stdio::piped())
            .stderr(Stdio::piped());
        command
    }

    #[track_caller]
    fn expect(&self, args: &str, code: i32, message: &str) {
        let output = self.command(args).output().unwrap();
        let error_text = String::from_utf8_lossy(&output.stderr);
        assert_eq!(output.status.code(), Some(code), "{args}: {error_text}");
        assert!(error_text.contains(message), "{args}: {error_text}");
        assert!(!String::from_utf8_lossy(&output.stdout).contains("Compiling"));
    }
}

struct Running(Child);

impl Drop for Running {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

#[track_caller]
fn wait_for(output: &mut impl BufRead, text: &str) -> String {
    let mut lines = output.lines().map(Result::unwrap);
    lines.find(|line| line.contains(text)).expect(text)
}

#[test]
fn a_failed_build_is_resumed_and_a_finished_one_is_kept() {
    let installed = Installed::new("install-once");
    installed
        .0
        .write("cache/faultline/pages/work/older/target", "");
    installed.0.write("fail", "");
    installed.expect(SITE, 1, "the disk is full");
    assert!(!installed.path("cache/faultline/pages/work/older").exists());
    fs::remove_file(installed.path("fail")).unwrap();
    installed.expect(SITE, 0, "Built the page");
    assert!(installed.path("public/read/01-nodes/index.html").is_file());
    assert!(!installed.path("cache/faultline/pages/work").exists());
    installed.expect(SITE, 0, "built without npm");
    assert_eq!(installed.0.read("calls"), "cold\nwarm\n");

    fs::hard_link(installed.path("bin/cargo"), installed.path("bin/npm")).unwrap();
    let output = installed
        .command(SITE)
        .env("CARGO_TARGET_DIR", "kept")
        .output();
    assert!(output.unwrap().status.success() && installed.path("kept").is_dir());
    fs::remove_file(installed.path("bin/cargo")).unwrap();
    installed.expect(SITE, 0, "");
    assert_eq!(installed.0.read("calls"), "cold\nwarm\ncold\n");
}

#[test]
fn a_failed_rebuild_leaves_the_earlier_page_in_use() {
    let installed = Installed::new("install-rebuild");
    installed.expect(SITE, 0, "Built the page");
    fs::hard_link(installed.path("bin/cargo"), installed.path("bin/npm")).unwrap();
    installed.0.write("fail", "");
    installed.expect(SITE, 0, "using the page that was built without npm");
}

#[test]
fn mistakes_are_reported_before_anything_is_built() {
    let installed = Installed::new("install-mistakes");
    let busy = TcpListener::bind("127.0.0.1:0").unwrap();
    let port = busy.local_addr().unwrap().port();
    installed.expect(&format!("serve --port {port}"), 1, "cannot listen");
    installed.expect("serve --only unknown", 2, "--only");
    installed.expect("serve --lessons missing", 2, "not a folder");
    installed.expect("site --only 01-nodes --out calls", 1, "not a folder");
    installed.0.write("public/index.html", "Mine");
    installed.expect(SITE, 1, "not written by Faultline");
    installed.0.write("course/course.toml", "title = 'Empty'");
    installed.expect("site --lessons course --out new", 1, "no lessons");
    installed.0.write("course/course.toml", "title =");
    installed.expect("site --lessons course --out new", 1, "course.toml");
    fs::remove_file(installed.path("bin/cargo")).unwrap();
    installed.expect("serve", 1, "no cargo on PATH");
    assert!(!installed.path("cache").exists());
}

#[test]
fn the_address_shows_progress_while_a_second_command_waits() {
    let installed = Installed::new("install-serve");
    installed.0.write("hold", "");
    let start = |args| {
        let mut running = Running(installed.command(args).spawn().unwrap());
        let messages = BufReader::new(running.0.stderr.take().unwrap());
        (running, messages)
    };
    let (mut server, mut messages) = start("serve --only 01-nodes --port 0");
    let mut output = BufReader::new(server.0.stdout.take().unwrap());
    let line = wait_for(&mut output, "http://");
    let get = |target: &str| {
        let mut connection = TcpStream::connect(line.split('/').nth(2).unwrap()).unwrap();
        write!(connection, "GET {target} HTTP/1.1\r\n\r\n").unwrap();
        io::read_to_string(connection).unwrap()
    };
    wait_for(&mut messages, "Compiling the page");
    assert!(get("/news").contains("Building the page"));
    let (mut second, mut second_messages) = start(SITE);
    wait_for(&mut second_messages, "Waiting for another");

    fs::remove_file(installed.path("hold")).unwrap();
    wait_for(&mut messages, "up to date");
    assert!(get("/preview/course/titles.json").contains("01-nodes"));
    let lab = get("/");
    assert!(get("/read/01-nodes/").contains("<article"));
    assert_eq!(get("/"), lab, "an open lab must not reload");
    assert!(get("/").contains("preview/app.js"));
    assert!(second.0.wait().unwrap().success());
    assert_eq!(installed.0.read("pages"), "local\nsmall\n");
}

#[test]
fn a_page_is_built_once_and_a_published_one_serves_for_previews_too() {
    for (name, first, built) in [("local", None, "local\n"), ("small", Some(SITE), "small\n")] {
        let installed = Installed::new(&format!("install-{name}"));
        first.inspect(|site| installed.expect(site, 0, "Built the page"));
        for _ in 0..2 {
            let mut serve = installed.command("serve --only 01-nodes --port 0");
            let mut server = Running(serve.spawn().unwrap());
            wait_for(
                &mut BufReader::new(server.0.stderr.take().unwrap()),
                "up to date",
            );
        }
        assert_eq!(installed.0.read("pages"), built);
    }
}

#[test]
fn a_command_that_has_waited_uses_the_page_that_the_other_built() {
    let installed = Installed::new("install-wait");
    installed.0.write("hold", "");
    let start = |args, message| {
        let mut running = Running(installed.command(args).spawn().unwrap());
        let mut messages = BufReader::new(running.0.stderr.take().unwrap());
        wait_for(&mut messages, message);
        (running, messages)
    };
    let _first = start(SITE, "Compiling the page");
    let (_second, mut messages) = start("serve --only 01-nodes --port 0", "Waiting for another");
    fs::remove_file(installed.path("hold")).unwrap();
    wait_for(&mut messages, "up to date");
    assert_eq!(installed.0.read("calls"), "cold\n");
}
