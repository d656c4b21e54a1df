//! Measures the command line's CPU time and memory on a small input, and on one ten times as large.

use std::fs::{self, File};
use std::path::Path;
use std::process::Stdio;

use anyhow::{Result, ensure};

use super::usage;
use crate::context::Context;
use crate::process;

/// Each command, with the smaller value of its `N`, or none if it has no size. The files that it
/// names have `N` items, and so has its standard input.
const CASES: [(&str, Option<usize>); 12] = [
    ("list", None),
    ("handout 09-bully", None),
    ("article 09-bully", None),
    ("quiz 09-bully --seed 1 --variants N", Some(1)),
    ("repl quorum", Some(100)),
    (
        "run sharding --keys keys.txt --set strategy=modulo --set nodes=20 --set replicas=3",
        Some(10_000),
    ),
    ("grade 34-cut-cable class", Some(1)),
    ("run service --set rate=N", Some(1_000)),
    (
        "run gossip --set anti_entropy=100ms --set nodes=N",
        Some(100),
    ),
    ("run bully --seeds 1..N", Some(100)),
    (
        "sweep service --vary rate=10,20 --metric latency_ms_p95 --seeds 1..N",
        Some(10),
    ),
    ("check raft --runs N", Some(32)),
];

/// Measures every case, and prints a table in Markdown.
pub fn run(context: &Context, program: Option<&Path>) -> Result<()> {
    let program = super::command_line(context, program)?;
    let folder = context.target().join("bench-commands");
    let solution = fs::read(context.root.join("lessons/34-cut-cable/solution.py"))?;
    let measure = |line: &str, size: usize| -> Result<String> {
        let folder = folder.join(size.to_string());
        fs::create_dir_all(folder.join("class"))?;
        let lines = |line: fn(usize) -> String| (0..size).map(line).collect::<String>();
        fs::write(
            folder.join("keys.txt"),
            lines(|key| format!("user_{key}\n")),
        )?;
        let request = |index| match index % 2 {
            0 => format!("write {index}\n"),
            _ => "read\n".to_owned(),
        };
        fs::write(folder.join("input.txt"), lines(request))?;
        for student in (0..size).filter(|_| line.starts_with("grade")) {
            // Identical programs would be tested only once.
            let program = [&solution, format!("STUDENT = {student}\n").as_bytes()].concat();
            fs::write(folder.join(format!("class/{student}.py")), program)?;
        }
        let mut command = process::command(&program, &folder);
        command
            .args(line.replace('N', &size.to_string()).split_whitespace())
            .stdin(File::open(folder.join("input.txt"))?)
            .stdout(Stdio::null());
        let (usage, status) = usage::measure(&mut command)?;
        ensure!(status.success(), "`faultline {line}` ended with {status}");
        let seconds = usage.cpu_seconds + usage.children_cpu_seconds;
        Ok(format!("{seconds:.2} | {:.0}", usage.peak_megabytes))
    };
    println!("| command | N | CPU (s) | MB | ten times N: CPU (s) | MB |");
    println!("| --- | --- | --- | --- | --- | --- |");
    for (line, size) in CASES {
        let cells = match size {
            Some(size) => format!(
                "{size} | {} | {}",
                measure(line, size)?,
                measure(line, 10 * size)?
            ),
            None => format!("- | {} | - | -", measure(line, 0)?),
        };
        println!("| `{line}` | {cells} |");
    }
    Ok(())
}
