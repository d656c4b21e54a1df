//! Replays transcripts in `faultline repl` and checks every answer.
//!
//! | line | meaning |
//! | --- | --- |
//! | `@ name` | opens a system or a lesson |
//! | `$ line`, `> line` | types a command, and its continuation |
//! | `= text`, `! text` | the answer contains, or does not contain, this text |
//! | `~ label a..b` | the label occurs, and is always followed by a number in this range |
//! | `-` | the answer is empty |
//!
//! Every command needs an expectation other than `!`.

use crate::common::repl;

/// What is wrong with a transcript, given a terminal to type it into.
fn failures(transcript: &str, terminal: impl Fn(&str, &str) -> String) -> Vec<String> {
    let is_content = |line: &&str| !line.is_empty() && !line.starts_with('#');
    let lines: Vec<&str> = transcript.lines().filter(is_content).collect();
    if !lines.iter().any(|line| line.starts_with("$ ")) {
        return vec!["nothing is typed".into()];
    }
    let mut failures = Vec::new();
    for section in lines.chunk_by(|_, next| !next.starts_with("@ ")) {
        let name = section[0]
            .strip_prefix("@ ")
            .expect("a transcript starts with @");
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
        _ => expectation == "-" && answer.trim().is_empty(),
    }
}

fn replay(transcript: &str) {
    let failures = failures(transcript, repl);
    assert!(failures.is_empty(), "{}", failures.join("\n\n"));
}

#[test]
fn every_line_of_the_hand_outs_is_answered() {
    replay(include_str!("../hand_outs.txt"));
}

#[test]
fn answers_stay_true_after_faults_and_with_other_options() {
    replay(include_str!("../terminal.txt"));
}

#[test]
fn a_wrong_or_missing_expectation_fails() {
    let count = |lines: &str| {
        let terminal = |_: &str, _: &str| "$ ping\ntook 5ms\ntook 9ms\n".to_owned();
        failures(&format!("@ any\n{lines}"), terminal).len()
    };
    assert_eq!(count("$ ping\n= took\n! lost\n~ took 5..10"), 0);
    assert_eq!(count(""), 1);
    for wrong in [
        "",
        "! lost",
        "= lost",
        "= ping",
        "= took\n! 9ms",
        "~ took 5..9",
        "~ lost 0..9",
        "-",
        "=took",
        "= took\n$ pong\n-",
    ] {
        assert_eq!(count(&format!("$ ping\n{wrong}")), 1, "{wrong:?}");
    }
}
