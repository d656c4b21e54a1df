//! Running other programs: a clean environment, and errors that name the command.

use std::env;
use std::ffi::{OsStr, OsString};
use std::panic::resume_unwind;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::thread;

use anyhow::{Context as _, Result, bail};

/// A command that runs in `folder`, without the variables that `cargo run` left in the environment.
///
/// Cargo sets variables that describe xtask's own package. A nested cargo must not mistake them for
/// its own, nor use the outer cargo's binary.
pub fn command(program: impl AsRef<OsStr>, folder: &Path) -> Command {
    let mut command = Command::new(program);
    command.current_dir(folder);
    for (name, _) in env::vars_os() {
        let text = name.to_string_lossy();
        if text == "CARGO"
            || text.starts_with("CARGO_PKG_")
            || text.starts_with("CARGO_MANIFEST_")
            || text.starts_with("CARGO_BIN_")
        {
            command.env_remove(name);
        }
    }
    // With huge pages, rustc's allocator makes it about 5% faster.
    if cfg!(target_os = "linux") && env::var_os("MALLOC_CONF").is_none() {
        command.env("MALLOC_CONF", "thp:always,metadata_thp:always");
    }
    command
}

/// Parses a command as one would type it: environment variables, then the program and its
/// arguments, separated by whitespace.
pub fn from_line(line: &str, folder: &Path) -> Command {
    let mut words = line.split_whitespace();
    let mut settings = Vec::new();
    let program = loop {
        match words.next().map(|word| (word, word.split_once('='))) {
            Some((_, Some(setting))) => settings.push(setting),
            Some((program, None)) => break program,
            None => break "",
        }
    };
    let mut command = command(program, folder);
    command.args(words).envs(settings);
    command
}

/// The same command, which gets only the processor time that others leave unused. None where that
/// is not possible.
pub fn at_low_priority(command: &Command) -> Option<Command> {
    let mut nice = Command::new(find("nice").filter(|_| cfg!(unix))?);
    nice.args(["-n", "19"])
        .arg(command.get_program())
        .args(command.get_args())
        .current_dir(command.get_current_dir()?);
    for (name, value) in command.get_envs() {
        match value {
            Some(value) => nice.env(name, value),
            None => nice.env_remove(name),
        };
    }
    Some(nice)
}

/// Runs a build on the cores that some other work leaves idle, or else after that work.
pub fn run_on_idle_cores(mut cargo: Command, work: impl FnOnce() -> Result<()>) -> Result<()> {
    match at_low_priority(&cargo) {
        // Do not run both at once if the user has limited cargo's jobs, which suggests a shortage
        // of memory.
        Some(mut cargo) if env::var_os("CARGO_BUILD_JOBS").is_none() => {
            both(move || run(&mut cargo), work)
        }
        _ => work().and_then(|()| run(&mut cargo)),
    }
}

/// Runs a command with its output shown, and fails if it fails.
pub fn run(command: &mut Command) -> Result<()> {
    let status = command
        .status()
        .with_context(|| format!("could not start: {}", describe(command)))?;
    if !status.success() {
        bail!("failed ({status}): {}", describe(command));
    }
    Ok(())
}

/// Runs a command, gives its standard output, and fails if it fails; its errors are shown.
pub fn capture(command: &mut Command) -> Result<String> {
    let output = command
        .stderr(Stdio::inherit())
        .output()
        .with_context(|| format!("could not start: {}", describe(command)))?;
    let text = String::from_utf8_lossy(&output.stdout).into_owned();
    if !output.status.success() {
        bail!("failed ({}): {}\n{text}", output.status, describe(command));
    }
    Ok(text)
}

/// Runs a command and gives its standard output, or nothing if it fails.
pub fn output(command: &mut Command) -> Option<String> {
    let output = command.stderr(Stdio::null()).output().ok()?;
    output
        .status
        .success()
        .then(|| String::from_utf8_lossy(&output.stdout).trim().to_owned())
}

/// The command as one would type it, without the environment.
pub fn describe(command: &Command) -> String {
    let mut text = quoted(command.get_program());
    for argument in command.get_args() {
        text.push(' ');
        text.push_str(&quoted(argument));
    }
    text
}

fn quoted(text: &OsStr) -> String {
    let text = text.to_string_lossy();
    let plain =
        |character: char| character.is_ascii_alphanumeric() || "-_./=:,+@".contains(character);
    if !text.is_empty() && text.chars().all(plain) {
        text.into_owned()
    } else {
        format!("'{}'", text.replace('\'', r"'\''"))
    }
}

/// The first executable called `name` on PATH.
pub fn find(name: &str) -> Option<PathBuf> {
    find_all(name).into_iter().next()
}

/// Every executable called `name` on PATH, in order.
pub fn find_all(name: &str) -> Vec<PathBuf> {
    let path = env::var_os("PATH").unwrap_or_default();
    let names = file_names(name, cfg!(windows));
    env::split_paths(&path)
        .flat_map(|folder| names.iter().map(move |name| folder.join(name)))
        .filter(|candidate| candidate.is_file())
        .collect()
}

/// The possible file names of a program. On Windows npm is `npm.cmd`; the `npm` beside it is a
/// shell script that cannot be started.
fn file_names(name: &str, windows: bool) -> Vec<String> {
    let suffixes: &[&str] = if windows {
        &[".exe", ".cmd", ".bat"]
    } else {
        &[""]
    };
    suffixes
        .iter()
        .map(|suffix| format!("{name}{suffix}"))
        .collect()
}

/// PATH with `folders` put before everything else.
pub fn path_with(folders: &[PathBuf]) -> Result<OsString> {
    let path = env::var_os("PATH").unwrap_or_default();
    let all = folders.iter().cloned().chain(env::split_paths(&path));
    env::join_paths(all).context("a folder on PATH has a name that PATH cannot hold")
}

/// Runs two closures concurrently, and waits for both.
pub fn both(
    first: impl FnOnce() -> Result<()> + Send,
    second: impl FnOnce() -> Result<()>,
) -> Result<()> {
    thread::scope(|scope| {
        let first = scope.spawn(first);
        second().and(first.join().unwrap_or_else(|panic| resume_unwind(panic)))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_is_settings_a_program_and_arguments() {
        let command = from_line("A=1 B= cargo doc --config x=1", Path::new("/"));
        assert_eq!(describe(&command), "cargo doc --config x=1");
        let set = |name: &str| {
            let mut all = command.get_envs();
            all.any(|(found, value)| found == name && value.is_some())
        };
        assert!(set("A") && set("B") && !set("--config"));
    }

    #[cfg(unix)]
    #[test]
    fn at_low_priority_a_command_keeps_its_folder_and_environment() {
        let mut shell = from_line("WORD=a sh -c", Path::new("/"));
        shell.arg("echo $WORD$(pwd) $(nice)");
        let printed = output(&mut at_low_priority(&shell).unwrap());
        assert_eq!(printed.as_deref(), Some("a/ 19"));
    }

    #[test]
    fn on_windows_a_program_may_be_a_batch_file() {
        assert_eq!(file_names("npm", true), ["npm.exe", "npm.cmd", "npm.bat"]);
        assert_eq!(file_names("npm", false), ["npm"]);
    }

    #[test]
    fn a_described_command_can_be_typed_into_a_shell() {
        let mut command = Command::new("my program");
        command.args(["it's", "--a=b", ""]);
        assert_eq!(describe(&command), r"'my program' 'it'\''s' --a=b ''");
    }
}
