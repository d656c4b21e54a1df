//! Run files: they survive a round trip, and no input causes a crash.

use faultline_lesson::Course;
use faultline_run::format::run_file::RunFileError;
use faultline_run::{Pane, Panes, Run, TimedCommand};
use faultline_session::Session;
use faultline_testing::seeds;

use crate::fuzz::{Random, any_run};
use crate::tiny::{commands, pairs};

/// A run file as version 1 originally wrote it. It must stay readable.
const V1: &str = r#"{
  "product": "Faultline",
  "version": 1,
  "system": "sharding",
  "lesson": "05-sharding",
  "seed": 18446744073709551615,
  "params": {
    "strategy": "ring",
    "nodes": "4"
  },
  "panes": [
    { "id": "modulo", "title": "Remainder rule", "term": "hash mod n", "set": { "strategy": "modulo" } },
    { "id": "ring" }
  ],
  "commands": [
    { "at": "1s", "command": "crash A" },
    { "at": "1.5s", "command": "lookup \"ünïcödé\"", "pane": "ring" }
  ],
  "at": "1m",
  "steps": 3,
  "step": "grow",
  "code": "def hash(key):\n\treturn 1\n"
}
"#;

fn v1() -> Run {
    let ring = Pane {
        id: "ring".into(),
        ..Pane::default()
    };
    let modulo = Pane {
        id: "modulo".into(),
        title: "Remainder rule".into(),
        term: "hash mod n".into(),
        set: pairs(&[("strategy", "modulo")]),
    };
    let mut commands = commands(&[
        (1_000_000_000, "crash A"),
        (1_500_000_000, "lookup \"ünïcödé\""),
    ]);
    commands[1].panes = Panes::Only(1);
    Run {
        lesson: "05-sharding".into(),
        params: pairs(&[("strategy", "ring"), ("nodes", "4")]),
        panes: vec![modulo, ring],
        code: "def hash(key):\n\treturn 1\n".into(),
        commands,
        at: 60_000_000_000,
        steps: 3,
        step: "grow".into(),
        ..Run::of_system("sharding", u64::MAX)
    }
}

#[test]
fn the_file_format_is_pinned() {
    assert_eq!(
        v1().to_file(),
        Ok(V1.replace("\"version\": 1", "\"version\": 3"))
    );
    assert_eq!(Run::from_file(V1), Ok(v1()));
    assert_eq!(Run::from_file(&format!("\u{feff}{V1}")), Ok(v1()));
}

#[test]
fn a_file_written_by_hand_needs_little_and_its_commands_come_in_order() {
    let run = Run::from_file(
        r#"{"version": 1, "product": "Faultline", "seed": 2, "system": "sharding", "commands": [
            {"command": "heal", "at": "2s"}, {"at": "500ms", "command": "crash A"},
            {"at": "2s", "command": "restart A"}]}"#,
    )
    .expect("a run");
    let commands: Vec<_> = run
        .commands
        .iter()
        .map(|command| (command.at, &*command.text))
        .collect();
    assert_eq!(
        commands,
        [
            (500_000_000, "crash A"),
            (2_000_000_000, "heal"),
            (2_000_000_000, "restart A")
        ]
    );
    assert_eq!((run.seed, run.at, run.panes.len()), (2, 0, 0));
}

#[test]
fn each_error_has_its_own_message() {
    let with = |old: &str, new: &str| {
        assert!(V1.contains(old), "{old}");
        V1.replacen(old, new, 1)
    };
    let name = format!("\"{}\"", "x".repeat(65));
    for (text, expected) in [
        ("", "not a run file"),
        ("{", "line 1 column 1"),
        ("null", "invalid type: null"),
        ("[]", "not a run file"),
        ("{\"id\":1,\"cause\":null}", "missing field `product`"),
        (
            &with("Faultline", "Fault Line"),
            "its \"product\" field does not match",
        ),
        (
            &with("\"version\": 1", "\"version\": \"1\""),
            "invalid type: string \"1\"",
        ),
        (
            &with("\"version\": 1", "\"version\": 0"),
            "not a positive whole number",
        ),
        (
            &with("\"version\": 1", "\"version\": 4, \"new\": 1"),
            "version 4, made by a newer Faultline; this one reads versions up to 3",
        ),
        (
            &with("\"pane\": \"ring\"", "\"pane\": \"x\""),
            "pane \"x\", which does not exist",
        ),
        (
            &with("\"id\": \"ring\"", "\"ix\": \"ring\""),
            "unknown field `ix`, expected one of `id`, `title`",
        ),
        (
            &with("\"step\"", "\"stop\""),
            "unknown field `stop`, expected one of `product`",
        ),
        (&with("18446744073709551615", "-1"), "invalid value"),
        (&with("18446744073709551615", "18446744073709551616"), "u64"),
        (
            &with("  \"system\": \"sharding\",\n", ""),
            "missing field `system`",
        ),
        (
            &with("\"sharding\"", "\"sharding\", \"system\": \"x\""),
            "duplicate field `system`",
        ),
        (&with("\"sharding\"", &name), "65 bytes; at most 64"),
        (&with("\"sharding\"", "\"../x\""), "names may contain only"),
        (&with("\"nodes\"", "\"strategy\""), "strategy is set twice"),
        (&with("\"4\"", "4"), "expected a string at line 9"),
        (&with("\"1s\"", "\"soon\""), "\"soon\" is not a time"),
        (&with("\"1s\"", "1"), "expected a string at line 16"),
        (&with("\"at\": \"1s\", ", ""), "missing field `at`"),
        (
            &with("\"1m\"", "\"1000000001s\""),
            "the latest time allowed is 1000000s",
        ),
        (&with("crash A", "crash\\nA"), "control character"),
        (&with("crash A", "crash\nA"), "control character"),
        (
            &with("\"crash A\"", "\"crash A\", \"if\": 1"),
            "unknown field `if`, expected one of `at`, `command`",
        ),
        (
            &with("\"commands\": [", "\"commands\": [7, "),
            "invalid type: integer `7`",
        ),
        (&with("\"steps\": 3", "\"steps\": 2000000"), "steps"),
        (&V1[..V1.len() - 4], "EOF while parsing"),
        (&format!("{V1}x"), "trailing characters"),
        (&"[".repeat(200_000), "not a run file"),
        (&" ".repeat((1 << 20) + 1), "1048577 bytes"),
    ] {
        let error = Run::from_file(text).expect_err(text).to_string();
        assert!(
            error.contains(expected),
            "{error:?} does not say {expected:?}"
        );
        assert!(!error.contains(char::is_control), "{error:?}");
        assert!(error.len() < 500, "{error:?}");
    }
}

#[test]
fn a_run_that_is_too_large_is_not_written() {
    let mut run = v1();
    run.commands = vec![TimedCommand::new(1, "\"".repeat(1_000)); 1_000];
    assert!(matches!(run.to_file(), Err(RunFileError::TooLarge { given }) if given > 2_000_000));
    run.commands = vec![TimedCommand::new(1, "x"); 1_001];
    assert!(matches!(run.to_file(), Err(RunFileError::Limit(_))));
}

#[test]
fn what_is_written_is_read_back() {
    for seed in seeds(500, 5_000) {
        let random = &mut Random::new(seed);
        let run = any_run(random);
        let text = run.to_file().expect("it fits");
        assert_eq!(Run::from_file(&text).as_ref(), Ok(&run), "{text}");
        let link = run.to_link().expect("it fits in a link too");
        assert_eq!(Run::from_link(&link), Ok(run));
    }
}

#[test]
fn a_damaged_file_is_a_run_or_a_clear_error() {
    for seed in seeds(1_000, 20_000) {
        let random = &mut Random::new(seed);
        let mut text: Vec<char> = any_run(random)
            .to_file()
            .expect("it fits")
            .chars()
            .collect();
        let junk: Vec<char> = "{}[]\",:0919eE.-+ \\untrfls\n\u{0}é".chars().collect();
        for _ in 0..=random.below(4) {
            if text.is_empty() {
                break;
            }
            let at = random.below(text.len());
            match random.below(4) {
                0 => drop(text.remove(at)),
                1 => text.insert(at, *random.pick(&junk)),
                2 => text[at] = *random.pick(&junk),
                _ => text.truncate(at.max(1)),
            }
        }
        let text: String = text.into_iter().collect();
        match Run::from_file(&text) {
            // The run must either open or return an error.
            Ok(run) => drop(Session::open(&Course::default(), Run { at: 0, ..run })),
            Err(error) => {
                let message = error.to_string();
                assert!(
                    !message.contains(char::is_control) && message.len() < 500,
                    "{message:?}"
                );
            }
        }
    }
}

#[test]
fn a_session_comes_back_from_its_file_event_for_event() {
    let run = Run {
        params: pairs(&[("nodes", "5")]),
        commands: commands(&[(1_000_000_000, "crash A"), (1_200_000_000, "restart A")]),
        at: 1_234_000_000,
        ..Run::of_system("sharding", 11)
    };
    let mut session = Session::open(&Course::default(), run).expect("it opens");
    for _ in 0..40 {
        let file = session.run().to_file().expect("it fits");
        let again = Run::from_file(&file).expect("a run");
        let again = Session::open(&Course::default(), again).expect("it opens again");
        assert_eq!(again.now(), session.now());
        assert_eq!(again.fingerprints(), session.fingerprints(), "{file}");
        session.step();
    }
}
