//! The five guides as acceptance tests. Four are transcripts, which are replayed in `faultline
//! repl`. The fifth, a proposal for a simulator, is tested by running its program.
//!
//! | line | meaning |
//! | --- | --- |
//! | `@ name...` | starts a section, which is typed once in each of these systems or lessons |
//! | `$ line`, `> line` | types a command, and its continuation |
//! | `= text`, `! text` | the answer contains, or does not contain, this text |
//! | `3 text` | the answer contains this text exactly that many times |
//! | `~ label a..b` | the label occurs, and is always followed by a number in this range |
//! | `-` | the answer is empty |
//!
//! Every command needs an expectation other than `!`.

use std::fs;
use std::path::Path;

use faultline_testing::seeds;

use crate::common::repl;
use crate::scratch::Scratch;

const WORKSHOP: &str = include_str!("../guides/workshop.txt");
const CANARY: &str = include_str!("../guides/canary.txt");
const CHAT: &str = include_str!("../guides/chat.txt");
const GO_LAB: &str = include_str!("../guides/go-lab.txt");

/// Types a transcript into a terminal, and returns its unmet expectations.
fn failures(transcript: &str, terminal: impl Fn(&str, &str) -> String) -> Vec<String> {
    let is_content = |line: &&str| !line.is_empty() && !line.starts_with('#');
    let lines: Vec<&str> = transcript.lines().filter(is_content).collect();
    if !lines.iter().any(|line| line.starts_with("$ ")) {
        return vec!["nothing is typed".into()];
    }
    let mut failures = Vec::new();
    let sections = lines.chunk_by(|_, next| !next.starts_with("@ "));
    let starts = sections.flat_map(|section| {
        let names = section[0].strip_prefix("@ ");
        let names = names.expect("a transcript starts with @").split(' ');
        names.map(move |name| (name, section))
    });
    for (name, section) in starts {
        let input: Vec<&str> = section.iter().copied().filter_map(typed).collect();
        let printed = format!("\n{}", terminal(name, &(input.join("\n") + "\n")));
        // The terminal echoes each line; an expectation must not be met by the echo.
        let mut answers = printed
            .split("\n$ ")
            .skip(1)
            .map(|echoed| echoed.split_once('\n').map_or("", |(_, answer)| answer));
        for command in section[1..].chunk_by(|_, next| !next.starts_with("$ ")) {
            let length = command.iter().copied().map_while(typed).count();
            let mut fail = |why: &str| failures.push(format!("{name}: {}: {why}", command[0]));
            let Some(answer) = answers.nth(length - 1) else {
                fail("never ran");
                break;
            };
            let expectations = &command[length..];
            if expectations.iter().all(|line| line.starts_with('!')) {
                fail("expects nothing");
            }
            for unmet in expectations.iter().filter(|line| !holds(line, answer)) {
                fail(&format!("expected `{unmet}`, got:\n{answer}"));
            }
        }
    }
    failures
}

fn typed(line: &str) -> Option<&str> {
    line.strip_prefix("$ ").or(line.strip_prefix("> "))
}

fn holds(expectation: &str, answer: &str) -> bool {
    match expectation.split_once(' ') {
        Some(("=", text)) => !text.is_empty() && answer.contains(text),
        Some(("!", text)) => !answer.contains(text),
        Some(("~", rest)) => {
            let (label, range) = rest.rsplit_once(' ').expect("a label and a range");
            let (low, high) = range.split_once("..").expect("a range");
            let range = low.parse::<u32>().unwrap()..high.parse().unwrap();
            let is_within = |after: &str| {
                let digits: String = after
                    .trim_start()
                    .chars()
                    .take_while(char::is_ascii_digit)
                    .collect();
                digits
                    .parse::<u32>()
                    .is_ok_and(|number| range.contains(&number))
            };
            answer.contains(label) && answer.split(label).skip(1).all(is_within)
        }
        Some((count, text)) => count.parse() == Ok(answer.matches(text).count()),
        None => expectation == "-" && answer.trim().is_empty(),
    }
}

fn replay(transcript: &str) {
    let failures = failures(transcript, repl);
    assert!(failures.is_empty(), "{}", failures.join("\n\n"));
}

/// The bodies of a transcript's sections.
fn sections(transcript: &str) -> Vec<&str> {
    let sections = transcript.split("\n@ ").skip(1);
    sections
        .map(|section| section.split_once('\n').unwrap().1)
        .collect()
}

#[test]
fn the_workshop_works_from_start_to_end() {
    replay(&format!("@ 05-sharding\n{}", sections(WORKSHOP).join("\n")));
}

#[test]
#[ignore = "long; --full runs it"]
fn each_module_of_the_workshop_works_in_its_own_lesson() {
    replay(WORKSHOP);
}

#[test]
fn the_canary_deployment_works() {
    replay(CANARY);
}

#[test]
fn the_chat_demo_works() {
    replay(CHAT);
}

#[test]
fn the_go_lab_points_to_the_node_tester() {
    replay(GO_LAB);
}

#[test]
fn the_guides_work_in_any_lesson() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../lessons");
    let entries = fs::read_dir(folder).unwrap().map(Result::unwrap);
    let mut slugs: Vec<String> = entries
        .filter(|entry| entry.path().join("lesson.toml").is_file())
        .map(|entry| entry.file_name().into_string().unwrap())
        .collect();
    slugs.sort();
    let sections = [WORKSHOP, CANARY, CHAT].map(sections).concat();
    for seed in seeds(2, slugs.len() as u64) {
        let slug = &slugs[slugs.len() - seed as usize];
        let section = sections[seed as usize % sections.len()];
        replay(&format!("@ {slug}\n{section}"));
    }
}

#[test]
fn a_lone_simulation_that_outlasts_its_test_is_told_to_raise_its_rate() {
    let folder = Scratch::new("slowest-rate");
    folder.write("slow.py", "Simulation(Worker(Database())).run(1)\n");
    let reply = folder.call("grade 20-one-server slow.py --format csv");
    assert!(
        reply.code == 1 && reply.out.contains("Try a higher rate."),
        "{reply:?}"
    );
}

#[test]
fn the_proposals_program_runs_as_written() {
    let folder = Scratch::new("proposal");
    folder.write(
        "design.py",
        "import simulator\n\ndb = Database()\nw = Worker(db)\nsim = Simulation(w)\nsim.run()\n\
         print(sim.lookup(\"peter\", db))\n",
    );
    let call = |options: &str| folder.call(&format!("run datacenter --code design.py {options}"));
    let run = |options: &str| {
        let reply = call(options);
        reply.out + &reply.err
    };
    let fault_free = run("");
    for line in [
        "W1 received \"alexandra\"",
        "DB1 updated \"alexandra\"",
        "W1 finished \"alexandra\"",
        "Simulation complete, runtime",
        "city=",
    ] {
        assert!(
            fault_free.contains(line),
            "{line} is missing from {fault_free}"
        );
    }
    assert!(!fault_free.contains("Maximum throughput"), "{fault_free}");
    assert!(run("--set rate=60").contains("W1's queue overflowed"));

    let json = call("--set rate=max --format json").json();
    let capacity = json["metrics"]["max_rate"].as_f64().unwrap();
    let search = run("--set rate=max");
    let result = format!(
        "Maximum throughput: {capacity} requests/s. At {} requests/s, W1",
        capacity + 1.0
    );
    assert!(
        search.contains(&result),
        "{result} is missing from {search}"
    );
}

#[test]
fn answers_stay_true_after_faults_and_with_other_options() {
    replay(include_str!("../guides/terminal.txt"));
}

#[test]
fn a_wrong_or_missing_expectation_fails() {
    let count = |lines: &str| {
        let terminal = |_: &str, _: &str| "$ ping\ntook 5ms\ntook 9ms\n".to_owned();
        failures(&format!("@ any\n{lines}"), terminal).len()
    };
    assert_eq!(count("$ ping\n= took\n! lost\n2 took\n~ took 5..10"), 0);
    assert_eq!(count(""), 1);
    for wrong in [
        "",
        "! lost",
        "= lost",
        "= ping",
        "= took\n! 9ms",
        "1 took",
        "~ took 5..9",
        "~ lost 0..9",
        "-",
        "=took",
        "= took\n$ pong\n-",
    ] {
        assert_eq!(count(&format!("$ ping\n{wrong}")), 1, "{wrong:?}");
    }
}
