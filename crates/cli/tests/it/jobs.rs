//! The processes in which `grade` runs programs.

use crate::grade::course;

fn handler(lines: &str) -> String {
    let lines = lines.replace('\n', "\n        ");
    format!(
        "from faultline import Node\nclass N(Node):\n    def on_generate(self, msg):\n        {lines}\n"
    )
}

#[test]
fn a_loop_over_a_growing_list_fails_at_its_line() {
    let scratch = course("jobs-loop");
    let suite = crate::grade::TESTS.replacen("[[suites]]\n", "[[suites]]\nsteps = 100_000\n", 1);
    scratch.write("lessons/01-ids/tests.toml", suite);
    scratch.write(
        "loop.py",
        handler("seen = [0]\nfor one in seen: seen.append(len(set(seen)))"),
    );
    let grade = scratch.call("grade 01-ids loop.py --format json").json()["hand_ins"][0].take();
    let failure = &grade["scenarios"][0]["failure"];
    assert_eq!(
        (&grade["verdict"], &failure["line"]),
        (&"failed".into(), &5.into()),
        "{grade}"
    );
    assert!(
        failure["found"].as_str().unwrap().contains("infinite loop"),
        "{failure}"
    );
}

#[cfg(target_os = "linux")]
#[test]
fn a_worker_ends_when_grade_is_killed() {
    use std::process::Stdio;
    use std::time::{Duration, Instant};
    use std::{fs, thread};

    /// Waits for something that must happen. The limit is only a guard against hanging.
    fn eventually<T>(what: &str, mut find: impl FnMut() -> Option<T>) -> T {
        let start = Instant::now();
        loop {
            if let Some(found) = find() {
                return found;
            }
            assert!(start.elapsed() < Duration::from_secs(120), "{what}");
            thread::sleep(Duration::from_millis(20));
        }
    }
    /// A running process's parent and number of threads.
    fn status(id: u32) -> Option<(u32, u32)> {
        let stat = fs::read_to_string(format!("/proc/{id}/stat")).ok()?;
        let fields: Vec<_> = stat.rsplit_once(") ")?.1.split(' ').collect();
        (fields[0] != "Z").then_some((fields[1].parse().ok()?, fields[17].parse().ok()?))
    }

    // Each call stays within the limit for one call, so only the suite's much larger total of steps
    // would end this program.
    let scratch = course("jobs-killed");
    let suite =
        crate::grade::TESTS.replacen("[[suites]]\n", "[[suites]]\nsteps = 400_000_000\n", 1);
    scratch.write("lessons/01-ids/tests.toml", suite);
    scratch.write(
        "slow.py",
        handler("self.every(0.001, sum, range(1_000_000))"),
    );
    let mut command = crate::common::command();
    command
        .args(["grade", "01-ids", "slow.py"])
        .current_dir(&scratch.0);
    let mut grade = command.stdout(Stdio::null()).spawn().unwrap();
    // A worker starts its other threads once it has read its job.
    let is_worker =
        |id: &u32| status(*id).is_some_and(|(parent, threads)| parent == grade.id() && threads > 1);
    let worker = eventually("no worker starts", || {
        let names = fs::read_dir("/proc").unwrap().flatten();
        names
            .filter_map(|entry| entry.file_name().to_str()?.parse().ok())
            .find(is_worker)
    });
    grade.kill().unwrap();
    grade.wait().unwrap();
    eventually("the worker lives on", || {
        status(worker).is_none().then_some(())
    });
}
