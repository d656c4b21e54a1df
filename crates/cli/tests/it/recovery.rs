//! Liveness in Python protocols, random faults that end, and exercises with stages.

use faultline_compiler::compile;
use faultline_compiler::course_files::read_folder;
use faultline_lesson::test_runner::Case;
use faultline_sim::{Purpose, Stream};
use serde_json::{Value, json};

use crate::scratch::{Scratch, call, pinned};

const PROTOCOL: &str = include_str!("../protocol/courier.py");
const TESTS: &str = include_str!("../protocol/courier.toml");
const LESSON: &str = r#"
track = "tests"
title = "Courier"
promise = "An exercise for the tests of recovery."
teaches = ["retry"]
minutes = 1
system = "courier"
opening = { seed = 1 }
steps = [
  { id = "first", button = "Run tests", by_code = true },
  { id = "second", button = "Run tests", by_code = true },
  { id = "end" },
]
"#;

fn sender(methods: &str) -> String {
    format!("import protocol\nclass Sender(protocol.Sender):\n    {methods}\n")
}

fn course(name: &str) -> Scratch {
    let scratch = Scratch::new(name);
    let text = include_str!("../graded/01-ids/lesson.md");
    let text = text.replace("{#write}", "{#first}\n\nDeliver.\n\n## Stop. {#second}");
    scratch.write("lessons/course.toml", include_str!("../graded/course.toml"));
    for (file, contents) in [
        ("lesson.toml", LESSON),
        ("lesson.md", &text),
        ("protocol.py", PROTOCOL),
        ("tests.toml", TESTS),
        ("starter.py", &sender("def flush(self): pass")),
        ("solution.py", &sender("pass")),
    ] {
        scratch.write(&format!("lessons/01-courier/{file}"), contents);
    }
    scratch
}

fn grade(scratch: &Scratch, methods: &str, options: &str) -> Value {
    scratch.write("mine.py", sender(methods));
    let reply = scratch.call(&format!("grade 01-courier mine.py --format json{options}"));
    reply.json()["hand_ins"][0].take()
}

#[test]
fn the_last_stage_fails_on_the_same_run_as_the_one_that_it_includes() {
    let scratch = course("recovery-stages");
    let right = grade(&scratch, "pass", "");
    assert_eq!(
        (&right["verdict"], &right["runs"]),
        (&json!("passed"), &json!(7))
    );

    let sends_once = "def say(self, word): self.send('Store', 'put', word=word)";
    let last = grade(&scratch, sends_once, "");
    assert_eq!(
        [&last["liveness"], &last["efficiency"]],
        ["failed", "passed"]
    );
    let row = &last["scenarios"][1];
    assert_eq!(
        [&row["id"], &row["name"]],
        ["first.recovery", "Delivery: Random faults"]
    );
    let found = row["failure"]["found"].as_str().unwrap();
    assert!(found.starts_with("Store lacks "), "{found}");
    assert!(
        found.ends_with("2 s after the last fault or repair."),
        "{found}"
    );
    let replayed = scratch.call(&format!(
        "replay {}",
        row["failure"]["link"].as_str().unwrap()
    ));
    assert_eq!(replayed.json()["properties"]["all_stored"], "violated");

    let first = grade(&scratch, sends_once, " --step first");
    assert_eq!(first["scenarios"][0]["runs"], row["runs"]);
    assert_eq!(
        first["scenarios"][0]["failure"]["schedule"],
        row["failure"]["schedule"]
    );
}

#[test]
fn a_checker_receives_its_limit_and_reports_the_time_of_the_violation() {
    let graded = grade(
        &course("recovery-checker"),
        "def on_put_ok(self, msg): pass",
        "",
    );
    let failure = &graded["scenarios"][0]["failure"];
    assert_eq!(failure["found"], "A sent hi yet again. That was at 3 s.");
    assert_eq!(failure["at_ms"], 3_000);
}

#[test]
fn a_program_cannot_forge_evidence() {
    let scratch = course("recovery-forged");
    for (forgery, expected_text) in [
        ("self.record('stored', word=word)", "Store lacks"),
        ("self._runtime.node.record('send', {})", "recorded already"),
    ] {
        let graded = grade(&scratch, &format!("def say(self, word): {forgery}"), "");
        assert!(
            graded["verdict"] == "failed" && graded.to_string().contains(expected_text),
            "{graded}"
        );
    }
}

#[test]
fn a_suite_without_evidence_gets_a_note() {
    let verify = ["verify", "60-mutex", "--solution-only"];
    let without_evidence = call(&pinned("84052046"), &verify, b"");
    assert!(
        without_evidence.code == 0 && without_evidence.err.contains("only pretends"),
        "{without_evidence:?}"
    );
    assert_eq!(
        course("recovery-note").call("verify --solution-only").err,
        ""
    );
}

#[test]
fn an_exception_names_the_node_the_operation_and_the_time() {
    let scratch = course("recovery-exception");
    for (method, expected_text) in [
        ("on_start(self)", "At 0.00 s, the nodes were starting."),
        (
            "flush(self)",
            "At 0.50 s, A was handling the command “say”.",
        ),
        (
            "on_put_ok(self, msg)",
            "A was handling “put_ok” from Store.",
        ),
    ] {
        let graded = grade(
            &scratch,
            &format!("def {method}: raise ValueError('no')"),
            "",
        );
        let failure = &graded["scenarios"][0]["failure"];
        assert!(
            failure["found"].as_str().unwrap().ends_with(expected_text),
            "{failure}"
        );
        assert!(failure["at_ms"].as_u64().unwrap() < 600, "{failure}");
    }
}

#[test]
fn the_search_blames_a_protocol_only_after_every_fault_is_repaired() {
    let scratch = course("recovery-search");
    let search = |options: &str| {
        let line = format!("check courier --runs 32 --budget 30m --format json {options}");
        scratch.call(&line).json()
    };
    assert_eq!(search("--set retry=on")["found"], 0);
    let found = search("--set retry=off --faults crash");
    assert_eq!([&found["property"], &found["at"]], ["all_stored", "8s"]);
    assert!(
        found["schedule"].to_string().contains("restart Store"),
        "{found}"
    );
    let replayed = scratch.call(&format!("replay {}", found["link"].as_str().unwrap()));
    assert_eq!(replayed.json()["properties"]["all_stored"], "violated");
}

#[test]
fn the_search_gives_waiting_nodes_something_to_do_or_says_that_it_could_not() {
    let check = |options: &[&str]| {
        let args = ["check", "mutex", "--runs=1", "--budget=30m", "--exit-code"];
        call(&pinned("84052046"), &[&args, options].concat(), b"")
    };
    let tie = check(&[]);
    assert!(tie.code == 1 && tie.out.contains("want B"), "{tie:?}");
    assert_eq!(check(&["--at", "1s", "want A"]).code, 0);
    assert_eq!(
        check(&["--at", "1s", "want A", "--at", "1s", "want C"]).code,
        1
    );
    for (at, command, expected_text) in
        [("1s", "crash A", "--faults"), ("99s", "want A", "--until")]
    {
        let reply = check(&["--at", at, command]);
        assert!(
            reply.code == 2 && reply.err.contains(expected_text),
            "{reply:?}"
        );
    }

    let scratch = course("recovery-idle");
    let unprompted = PROTOCOL
        .replace("\"1s say A hi\", ", "")
        .replace(", example=\"A hi\"", "");
    scratch.write("lessons/01-courier/protocol.py", unprompted);
    let reply = scratch.call("check courier --runs 1 --budget 30m");
    assert!(reply.out.contains("send no messages"), "{reply:?}");
}

#[test]
#[ignore = "long; --full runs it"]
fn the_search_finds_paxos_bugs_that_need_messages_out_of_order() {
    let scratch = Scratch::new("recovery-paxos");
    let paxos = include_str!("../../../../lessons/47-paxos/protocol.py").replace("\r\n", "\n");
    for (right, wrong) in [
        (
            "\"Preparing\" or msg.ballot != self.ballot",
            "\"Preparing\"",
        ),
        (
            "self.disk[\"promised\"] = msg.ballot\n        self.disk[\"accepted\"]",
            "self.disk[\"accepted\"]",
        ),
    ] {
        assert!(paxos.contains(right), "{right}");
        scratch.write("bug.py", paxos.replace(right, wrong));
        for seed in faultline_testing::seeds(1, 3) {
            let options = format!("--seed {seed} --runs 256 --budget 30m --format json");
            let found = scratch
                .call(&format!("check paxos --code bug.py {options}"))
                .json();
            assert_eq!(found["property"], "one_value", "{wrong}, seed {seed}");
            let replayed = scratch.call(&format!("replay {}", found["link"].as_str().unwrap()));
            assert_eq!(replayed.json()["metrics"]["values_chosen"], 2);
        }
    }
}

#[test]
fn mistakes_in_stages_timelines_and_declarations_are_reported() {
    let scratch = course("recovery-mistakes");
    let files = read_folder(&scratch.0.join("lessons")).unwrap();
    let stage = "name = \"Delivery\"";
    for (old, new, problem) in [
        ("4..6 times", "6..4 times", "not a number of repeats"),
        ("4..6 times", "201 times", "up to 200"),
        ("crash loss", "crash fire", "\"fire\" is not a fault type"),
        ("crash loss on", "on", "needs kinds of fault"),
        ("nemesis:", "aftershocks:", "allowed: crash, pause"),
        ("on Store", "on Shop", "no node 'Shop'"),
        (", for = \"{length}\"", "", "with for but no then"),
        ("at = \"0s\"", "at = \"0s, 2 times\"", "only one nemesis"),
        ("{word.any}", "{verb.any}", "no entry for {verb.any}"),
        (
            "\"first\"\nname",
            "\"second\"\nname",
            "no earlier suite \"second\"",
        ),
        (
            stage,
            "name = 'D'\nexcept = ['calm']",
            "no scenario \"calm\"",
        ),
        (
            stage,
            "name = 'D'\nwithout = ['x']",
            "checker or metric \"x\"",
        ),
        (stage, "name = 'D'\nseed = 1", "unknown field `seed`"),
        (
            "\"falls_silent\"",
            "\"silent\"",
            "allowed: all_stored, falls_silent",
        ),
        ("within=2, ", "", "within"),
        ("within=2", "within=0", "600"),
        ("def falls_silent", "def all_stored", "already taken"),
    ] {
        let mut files = files.clone();
        for text in files.values_mut() {
            *text = text.replace("\r\n", "\n").replace(old, new);
        }
        let problems = compile(&files).expect_err(new);
        assert!(
            problems.iter().any(|found| found.message.contains(problem)),
            "{new}: {problems:?}"
        );
    }
}

#[test]
fn damaged_timelines_never_panic_and_stay_within_their_run() {
    let scratch = course("recovery-damaged");
    let course = compile(&read_folder(&scratch.0.join("lessons")).unwrap()).unwrap();
    let suite = course.lessons[0].suite("first").unwrap();
    let pieces = [
        "{",
        "}",
        "..",
        ",",
        "0",
        "9999999999",
        "#",
        "é",
        "+",
        " ",
        "",
    ];
    let mut accepted = 0;
    for seed in faultline_testing::seeds(2_000, 50_000) {
        let mut random = Stream::derive(seed, Purpose::Chaos, 0);
        let mut scenario = suite.scenarios[0].clone();
        scenario.until.clone_from(&suite.until);
        let event = &mut scenario.timeline[random.index(2)];
        let texts = [
            &mut event.at,
            &mut event.lasts,
            &mut event.command.0[0],
            &mut scenario.until,
        ];
        let text = texts.into_iter().nth(random.index(4)).unwrap();
        let at = random.index(text.len() + 1);
        let end = text.len().min(at + random.index(3));
        text.replace_range(at..end, pieces[random.index(pieces.len())]);
        if let Ok(case) = Case::new(&suite, &scenario, seed) {
            accepted += 1;
            assert!(
                case.commands()
                    .iter()
                    .all(|command| command.at <= case.until),
                "{scenario:?}"
            );
        }
    }
    assert!(accepted > 0 || std::env::var_os("FAULTLINE_SEED").is_some());
}
