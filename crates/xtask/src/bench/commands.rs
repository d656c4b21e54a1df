//! Measures the command line's CPU time and memory on a small input, and on one ten times as large.

use std::fs::{self, File};
use std::path::Path;
use std::process::Stdio;

use anyhow::{Result, ensure};

use super::usage;
use crate::context::Context;
use crate::process;

/// The commands that have no size. `ROOT` is the checkout.
const FIXED: [&str; 8] = [
    "list",
    "handout 09-bully",
    "article 09-bully",
    "storyboard 09-bully",
    "goal 09-bully",
    "lint ROOT/lessons/09-bully",
    "check studio --design shop --exit-code=false",
    "grade 34-cut-cable resends.py",
];

/// The other commands, each after the smaller value of its `N`. The files that it names have `N`
/// items, and so has its standard input.
const SIZED: [(usize, &str); 18] = [
    (1, "quiz 09-bully --seed 1 --variants N"),
    (100, "repl quorum"),
    (1, "grade 34-cut-cable class"),
    (4, "handout story.edits.toml"),
    (10_000, "history history.txt"),
    (
        10_000,
        "run sharding --keys keys.txt --set strategy=modulo --set nodes=20 --set replicas=3",
    ),
    (10_000, "run sharding --set load_bound=1.25 --set keys=N"),
    (1_000, "run service --set rate=N"),
    (
        1_000,
        "run service --set policy=round-robin --set work=1ms --set rate=N",
    ),
    (
        100,
        "run rate-limit --set servers=10 --set count=atomic --set bad_every=5ms --until Ns",
    ),
    (20, "run breaker --set rule=rate --set clients=N"),
    (100, "run gossip --set anti_entropy=100ms --set nodes=N"),
    (3, "run swim --set nodes=N"),
    (60, "run raft --format jsonl --until Ns"),
    (60, "run raft --format shiviz --until Ns"),
    (1_000, "run bully --seeds 1..N"),
    (
        10,
        "sweep service --vary rate=10,20 --metric latency_ms_p95 --seeds 1..N",
    ),
    // The first 32 runs are of a cheaper kind.
    (320, "check raft --runs N"),
];

/// Measures every case, and prints a table in Markdown.
pub fn run(context: &Context, program: Option<&Path>) -> Result<()> {
    let program = super::command_line(context, program)?;
    let measure = |line: &str, size: usize| -> Result<String> {
        let folder = context.target().join(format!("bench-commands/{size}"));
        write_inputs(&context.root, &folder, size, line.starts_with("grade"))?;
        let line = line.replace('N', &size.to_string());
        let root = context.root.to_string_lossy();
        let mut command = process::command(&program, &folder);
        command
            .args(line.split(' ').map(|word| word.replace("ROOT", &root)))
            .stdin(File::open(folder.join("input.txt"))?)
            .stdout(Stdio::null());
        let (usage, status) = usage::measure(&mut command)?;
        let expected = i32::from(line.contains("resends.py"));
        ensure!(
            status.code() == Some(expected),
            "`faultline {line}` ended with {status}"
        );
        let seconds = usage.cpu_seconds + usage.children_cpu_seconds;
        Ok(format!("{seconds:.2} | {:.0}", usage.peak_megabytes))
    };
    println!("| command | N | CPU (s) | MB | ten times N: CPU (s) | MB |");
    println!("| --- | --- | --- | --- | --- | --- |");
    for line in FIXED {
        println!("| `{line}` | - | {} | - | - |", measure(line, 0)?);
    }
    for (size, line) in SIZED {
        let [small, large] = [measure(line, size)?, measure(line, 10 * size)?];
        println!("| `{line}` | {size} | {small} | {large} |");
    }
    Ok(())
}

fn write_inputs(root: &Path, folder: &Path, size: usize, has_class: bool) -> Result<()> {
    fs::create_dir_all(folder.join("class"))?;
    let write = |name: &str, head: &str, item: &dyn Fn(usize) -> String| {
        let items: String = (0..size).map(item).collect();
        fs::write(folder.join(name), format!("{head}{items}"))
    };
    write("keys.txt", "", &|key| format!("user_{key}\n"))?;
    write("input.txt", "", &|index| match index % 2 {
        0 => format!("write {index}\n"),
        _ => "read\n".to_owned(),
    })?;
    write("history.txt", "", &|value| {
        format!("0 :invoke :write {value}\n0 :ok :write {value}\n")
    })?;

    let story = root.join("crates/teaching/compiler/src/stories/production.edits.toml");
    let story = fs::read_to_string(story)?;
    let mut parts = story.split("[[steps]]\nid = \"");
    let head = parts.next().unwrap_or_default();
    let steps: Vec<&str> = parts.collect();
    write("story.edits.toml", head, &|index| {
        format!(
            "[[steps]]\nid = \"step-{index}-{}",
            steps[index % steps.len()]
        )
    })?;

    let solution = fs::read_to_string(root.join("lessons/34-cut-cable/solution.py"))?;
    let handler = "def on_news(self, msg):\n";
    let resends = solution.replace(&format!("{handler}        self.reply(msg)\n"), handler);
    fs::write(folder.join("resends.py"), resends)?;
    for student in (0..size).filter(|_| has_class) {
        // Identical programs would be tested only once.
        let program = format!("{solution}STUDENT = {student}\n");
        fs::write(folder.join(format!("class/{student}.py")), program)?;
    }
    Ok(())
}
