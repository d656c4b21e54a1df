//! Faults reach the real processes, and none of them outlives the command.

use std::process::{Command, Stdio};
use std::time::{Duration, Instant};
use std::{fs, thread};

use nix::sys::signal::{Signal, kill};
use nix::unistd::Pid;

use super::{assert_reply, folder, for_each_in_parallel, is_full_sweep};
use crate::scratch::Scratch;

/// A node with a child and a detached daemon, which ignore both their input and SIGHUP, SIGINT and
/// SIGTERM.
const WRAPPER: &str = "trap '' HUP INT TERM; sleep 600 &
daemon=$(python3 -c 'from subprocess import *
print(Popen([\"sleep\", \"600\"], stdout=DEVNULL, start_new_session=True).pid)')
echo $$ $! $daemon >> pids; exec ./echo.py";
const TEST: &str = "test -w echo --node-count 1 --rate 20 --bin sh wrapper";

/// The first letter of each surviving process's state. Zombies have ended.
fn states(folder: &Scratch) -> String {
    let pids = fs::read_to_string(folder.0.join("pids")).unwrap_or_default();
    let state = |pid: &str| {
        let state = if cfg!(target_os = "linux") {
            let stat = fs::read_to_string(format!("/proc/{pid}/stat")).ok()?;
            stat.rsplit_once(") ")?.1.to_owned()
        } else {
            let listed = Command::new("ps").args(["-o", "stat=", "-p", pid]).output();
            String::from_utf8(listed.unwrap().stdout).unwrap()
        };
        state.chars().next().filter(|letter| *letter != 'Z')
    };
    pids.split_whitespace().filter_map(state).collect()
}

fn eventually(condition: impl Fn() -> bool) -> bool {
    let deadline = Instant::now() + Duration::from_secs(60);
    while Instant::now() < deadline {
        if condition() {
            return true;
        }
        thread::sleep(Duration::from_millis(20));
    }
    false
}

#[test]
fn even_paused_descendants_end_however_the_command_does() {
    use Signal::{SIGHUP, SIGINT, SIGKILL, SIGTERM};
    for_each_in_parallel(&[SIGINT, SIGTERM, SIGHUP, SIGKILL], |signal| {
        let folder = folder(signal.as_str());
        folder.write("wrapper", WRAPPER);
        let mut command = crate::common::command()
            .args(TEST.split(' '))
            .args(["--nemesis", "pause", "--nemesis-interval", "0.5"])
            .current_dir(&folder.0)
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .spawn()
            .unwrap();
        let was_paused = eventually(|| states(&folder) == "TTT");
        kill(Pid::from_raw(command.id().cast_signed()), *signal).unwrap();
        let status = command.wait().unwrap();
        assert!(was_paused, "{signal}");
        assert!(eventually(|| states(&folder).is_empty()), "{signal}");
        if *signal == SIGINT {
            assert_eq!(status.code(), Some(130));
        }
    });
}

#[test]
fn a_crashed_node_starts_afresh_and_leaves_nothing_behind() {
    let folder = folder("restart");
    folder.write("wrapper", WRAPPER);
    let reply = folder.call(&format!(
        "{TEST} --time-limit 2 --nemesis crash --nemesis-interval 0.6"
    ));
    assert_reply(&reply, 0, &["n0 crashes, then restarts"]);
    assert!(folder.read("pids").lines().count() > 1);
    assert!(eventually(|| states(&folder).is_empty()));
}

#[test]
fn a_stalled_machine_excuses_only_what_slowness_could_cause() {
    if !is_full_sweep() {
        return;
    }
    let cases = [
        (
            "echo --bin sh wrapper ./echo.py",
            0,
            "warning: this machine fell",
        ),
        (
            "unique-ids --bin sh wrapper ./store.py",
            1,
            "warning: this machine fell",
        ),
        (
            "broadcast --bin sh wrapper ./store.py",
            2,
            "may be why the test failed",
        ),
    ];
    for_each_in_parallel(&cases, |(args, code, part)| {
        let folder = folder(&format!("stalled-{code}"));
        // The wrapper's parent is the command under test.
        folder.write(
            "wrapper",
            "mkdir once && { kill -STOP $PPID; sleep 4; kill -CONT $PPID; }; exec $1",
        );
        let reply = folder.call(&format!(
            "test --node-count 2 --time-limit 1 --rate 50 -w {args}"
        ));
        assert_reply(&reply, *code, &[part]);
    });
}

#[test]
#[cfg(target_os = "linux")]
fn a_descendant_in_a_group_of_its_own_ends_too() {
    let folder = folder("own-group");
    folder.write("inner", WRAPPER);
    folder.write("wrapper", "timeout 600 sh inner; echo done >&2");
    assert_reply(&folder.call(&format!("{TEST} --time-limit 1")), 0, &[]);
    assert_eq!(folder.read("pids").lines().count(), 1);
    assert!(eventually(|| states(&folder).is_empty()));
}

#[test]
fn a_slow_start_does_not_use_up_the_time_limit() {
    let folder = folder("slow-start");
    folder.write("wrapper", "sleep 2; exec ./echo.py");
    let reply = folder.call(&format!("{TEST} --time-limit 1"));
    assert_reply(&reply, 0, &[]);
    assert!(!reply.err.contains("flush"), "{reply:?}");
    let history = folder.read("store/latest/history.edn");
    assert!(history.matches(":type :ok").count() > 5, "{history}");
}
